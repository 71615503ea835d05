//! Tests what the user sees, by passing every byte through a terminal emulator.

use super::*;
use crate::language::Language;

/// A terminal with its scrollback, as its user sees it.
#[derive(Clone)]
struct Tty(Arc<Mutex<vt100::Parser>>);

impl Tty {
    fn new(columns: u16, rows: u16) -> Self {
        Self(Arc::new(Mutex::new(vt100::Parser::new(rows, columns, 1000))))
    }

    fn size(&self) -> Size {
        let (rows, columns) = self.0.lock().unwrap().screen().size();
        Size { columns: columns.into(), rows: rows.into() }
    }

    /// Returns all lines, including the scrollback, with wrapped lines joined.
    fn transcript(&self) -> Vec<String> {
        let mut parser = self.0.lock().unwrap();
        let columns = parser.screen().size().1;
        parser.screen_mut().set_scrollback(usize::MAX);
        let mut rows = Vec::new();
        for above in (1..=parser.screen().scrollback()).rev() {
            parser.screen_mut().set_scrollback(above);
            rows.push((parser.screen().rows(0, columns).next().unwrap(), parser.screen().row_wrapped(0)));
        }
        parser.screen_mut().set_scrollback(0);
        let screen = parser.screen();
        rows.extend(screen.rows(0, columns).enumerate().map(|(at, row)| (row, screen.row_wrapped(at as u16))));
        let mut lines = vec![String::new()];
        for (row, wrapped) in rows {
            lines.last_mut().unwrap().push_str(&row);
            if !wrapped {
                lines.push(String::new());
            }
        }
        while lines.last().is_some_and(|line| line.trim().is_empty()) {
            lines.pop();
        }
        lines
    }

    /// Resizes and rewraps the lines, as tmux and most terminals do.
    fn resize(&self, columns: u16, rows: u16) {
        let text: String = self.transcript().iter().map(|line| format!("{line}\r\n")).collect();
        let mut parser = vt100::Parser::new(rows, columns, 1000);
        parser.process(text.as_bytes());
        *self.0.lock().unwrap() = parser;
    }

    fn screen(&self) -> String {
        self.0.lock().unwrap().screen().contents()
    }
}

impl Write for Tty {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().process(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

/// A terminal that shows a run, with a clock that the test controls.
struct Play {
    tty: Tty,
    terminal: Terminal<Tty>,
    now: Instant,
}

const LONG: &str = "storage-node-17.rack-4.building-north.datacenter-east.example.com";

impl Play {
    fn new(columns: u16, rows: u16) -> Self {
        let tty = Tty::new(columns, rows);
        let sized = tty.clone();
        let terminal = Terminal::on(tty.clone(), move || sized.size(), Style::plain());
        let now = terminal.state().begun;
        Self { tty, terminal, now }
    }

    fn says(&mut self, event: Event) {
        self.terminal.take(&event, self.now);
    }

    fn begins(&mut self, host: &str, title: &str) {
        self.says(Event::StepStarted { host: host.into(), step: title.into(), title: title.into() });
    }

    fn ends(&mut self, host: &str, title: &str) {
        self.says(Event::StepDone { host: host.into(), step: title.into(), changed: 1, seconds: 1.0 });
    }

    fn waits(&mut self, seconds: u64) {
        (0..seconds * 10).for_each(|_| self.waits_a_tick());
    }

    fn waits_a_tick(&mut self) {
        self.now += TICK;
        self.terminal.tick(self.now);
    }

    /// Plays an installation, calling `between` during it. Returns the permanent lines.
    fn install(&mut self, between: impl Fn(&mut Self, usize)) -> Vec<String> {
        let hosts = ["node1", "node2", LONG, "主机-五", "node5"];
        let steps =
            ["Configure the operating system", "Install containerd v2.2.9", "Pull images from the private registry"];
        self.says(Event::PhaseStarted { name: "work".into(), title: "Work on 5 hosts".into() });
        self.says(Event::BytesTotal { total: 3 << 30 });
        let mut stay = vec!["==> Work on 5 hosts".to_owned()];
        for (at, step) in steps.into_iter().enumerate() {
            for host in hosts {
                self.begins(host, step);
                self.waits(1);
            }
            between(self, at);
            for host in hosts {
                self.says(Event::BytesMoved { bytes: (3 << 30) / 15 });
                self.waits(1);
                self.ends(host, step);
                stay.push(format!("  {host}: {step}: 1 changed, 1.0 s"));
            }
        }
        self.says(Event::PhaseDone { name: "work".into(), title: "Work on 5 hosts".into(), seconds: 42.0 });
        stay.push("Work on 5 hosts: done in 42.0 s".into());
        self.waits(1);
        stay
    }
}

#[test]
fn no_live_line_stays_behind() {
    for (columns, rows) in [(80, 24), (120, 40), (40, 6), (20, 3)] {
        let mut play = Play::new(columns, rows);
        let stay = play.install(|_, _| {});
        assert_eq!(play.tty.transcript(), stay, "{columns}x{rows}");
    }
}

#[test]
fn nor_where_the_window_changes_meanwhile() {
    let sizes = [(80, 24), (50, 12), (120, 40)];
    let mut play = Play::new(120, 40);
    let stay = play.install(|play, at| {
        let (columns, rows) = sizes[at];
        play.tty.resize(columns, rows);
        play.waits(1);
    });
    assert_eq!(play.tty.transcript(), stay);
}

#[test]
fn the_screen_in_the_middle() {
    let show = |columns, rows| {
        let mut play = Play::new(columns, rows);
        play.says(Event::PhaseStarted { name: "work".into(), title: "Work on 3 hosts".into() });
        play.says(Event::BytesTotal { total: 1 << 30 });
        play.says(Event::BytesMoved { bytes: 300 << 20 });
        play.begins("node1", "Install containerd v2.2.9");
        play.waits(4);
        play.begins(LONG, "Pull images from the private registry and import them");
        play.says(Event::Warning { message: "node2: the clock is off".into() });
        play.waits(6);
        play.tty.screen()
    };
    insta::assert_snapshot!(show(80, 24), @r"
    ==> Work on 3 hosts
    warning: node2: the clock is off
    ⠋ node1: Install containerd v2.2.9 (10 s)
    ⠋ storage-node-17.rack-4.building-north.datacenter-east.example.com: Pul… (6 s)
    [========>                     ] 300.0 MiB of 1.0 GiB, 30.0 MiB/s, 24.1 s left
    ");
    insta::assert_snapshot!(show(120, 40), @r"
    ==> Work on 3 hosts
    warning: node2: the clock is off
    ⠋ node1: Install containerd v2.2.9 (10 s)
    ⠋ storage-node-17.rack-4.building-north.datacenter-east.example.com: Pull images from the private registry and i… (6 s)
    [========>                     ] 300.0 MiB of 1.0 GiB, 30.0 MiB/s, 24.1 s left
    ");
}

#[test]
fn more_hosts_than_rows_are_counted() {
    let mut play = Play::new(60, 8);
    (1..=30).for_each(|number| play.begins(&format!("node{number}"), "Join the cluster"));
    play.waits(1);
    insta::assert_snapshot!(play.tty.screen(), @r"
    ⠦ node1: Join the cluster (1 s)
    ⠦ node2: Join the cluster (1 s)
    ⠦ node3: Join the cluster (1 s)
    ⠦ node4: Join the cluster (1 s)
    ⠦ node5: Join the cluster (1 s)
    ⠦ and 25 more hosts
    ");
}

#[test]
fn what_others_write_stands_alone() {
    let mut play = Play::new(80, 24);
    play.begins("node1", "Join the cluster");
    play.waits(2);
    play.terminal.state().screen.pause(play.tty.size());
    play.tty.write_all(b"Trust this key? [y/N] ").unwrap();
    play.says(Event::Note { message: "node2 is there".into() });
    play.waits(2);
    play.tty.write_all(b"y\r\n").unwrap();
    play.terminal.state().screen.resume();
    play.waits(1);
    assert_eq!(
        play.tty.transcript(),
        ["Trust this key? [y/N] y", "note: node2 is there", "⠦ node1: Join the cluster (5 s)"]
    );
    play.terminal.end();
    assert_eq!(play.tty.transcript(), ["Trust this key? [y/N] y", "note: node2 is there"]);
}

#[test]
fn a_prompt_after_an_interruption_stands_alone() {
    let mut play = Play::new(80, 24);
    play.begins("node1", "Join the cluster");
    play.waits(1);
    play.tty.write_all(b"$ ").unwrap();
    assert_eq!(play.tty.transcript(), ["⠦ node1: Join the cluster (1 s)", "$ "]);
}

#[test]
fn bytes_without_a_phase_end_by_themselves() {
    let mut play = Play::new(80, 24);
    play.says(Event::BytesTotal { total: 10 << 20 });
    play.says(Event::BytesMoved { bytes: 9 << 20 });
    play.waits(1);
    assert!(play.tty.screen().contains("9.0 MiB of 10.0 MiB"), "{}", play.tty.screen());
    play.says(Event::BytesMoved { bytes: 1 << 20 });
    play.waits(1);
    assert_eq!(play.tty.screen().trim(), "");
}

/// The variable that selects a test binary's language, which all its tests share.
const SPEAKS: &str = "KK_TEST_LANGUAGE";

/// Events of real runs, each with its milliseconds since the start. Bytes moved within 100 ms are merged into one event.
const RUNS: [(&str, &str); 4] = [
    ("export", include_str!("runs/export.jsonl")),
    ("push", include_str!("runs/push.jsonl")),
    ("create", include_str!("runs/create.jsonl")),
    ("upgrade", include_str!("runs/upgrade.jsonl")),
];

#[derive(serde::Deserialize)]
struct Recorded {
    ms: u64,
    #[serde(flatten)]
    event: Event,
}

/// Returns the screen in the middle of a recorded run. Asserts that no live line remains at its end.
fn middle(run: &str, columns: u16, rows: u16) -> String {
    let events: Vec<Recorded> = run.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let half = events.last().unwrap().ms / 2;
    let mut play = Play::new(columns, rows);
    let begun = play.now;
    let mut screen = None;
    for Recorded { ms, event } in events {
        let at = begun + Duration::from_millis(ms);
        while play.now + TICK <= at {
            play.waits_a_tick();
        }
        if ms > half {
            screen.get_or_insert_with(|| play.tty.screen());
        }
        play.terminal.take(&event, at);
    }
    play.terminal.end();
    let left: Vec<String> =
        play.tty.transcript().into_iter().filter(|line| line.contains(SPINNER) || line.contains("[===")).collect();
    assert_eq!(left, [""; 0], "{columns}x{rows}: live lines stayed behind");
    screen.unwrap()
}

#[test]
fn screens_of_real_runs() {
    let language = std::env::var(SPEAKS).unwrap_or_else(|_| "en".into());
    if language == "zh" {
        Language::Chinese.speak();
    }
    for (name, run) in RUNS {
        for (columns, rows) in [(80, 24), (120, 40)] {
            insta::assert_snapshot!(format!("{name}_{columns}x{rows}_{language}"), middle(run, columns, rows));
        }
    }
}

#[test]
fn screens_of_real_runs_in_chinese() {
    let mut own = std::process::Command::new(std::env::current_exe().unwrap());
    own.args(["--exact", "ui::terminal::tests::screens_of_real_runs"]).env(SPEAKS, "zh");
    let output = own.output().unwrap();
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(
        output.status.success() && told.contains("1 passed"),
        "{told}\n{}",
        String::from_utf8_lossy(&output.stderr)
    );
}
