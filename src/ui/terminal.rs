//! Progress on a terminal: lines for finished work, and below them a live line for each busy host and one for transferred bytes.

use std::io::{Stderr, Write};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::{Duration, Instant};

use console::{measure_text_width, truncate_str};

use super::narrator::Narrator;
use super::screen::{Screen, Size};
use super::style::Style;
use crate::event::{Event, Sink};
use crate::language::catalogue;
use crate::{printable, say};

/// Redraw interval of the live lines.
const TICK: Duration = Duration::from_millis(100);
/// A phase gets its own live line after this time, if nothing else is shown.
const SLOW: Duration = Duration::from_secs(1);
/// Spinner frames, each shown for 250 ms.
const SPINNER: [char; 8] = ['⠋', '⠙', '⠸', '⠴', '⠦', '⠇', '⠏', '⠹'];
/// Maximum width of the progress bar, in columns.
const BAR: usize = 30;

/// The progress display on stderr. There is one per process, and all writers must coordinate with its live lines.
static SHOWN: Mutex<Weak<Terminal<Stderr>>> = Mutex::new(Weak::new());

/// Shows progress on stderr from now on.
pub fn start(style: Style) -> Arc<Terminal<Stderr>> {
    let terminal = Arc::new(Terminal::on(std::io::stderr(), size_of_stderr, style));
    *SHOWN.lock().unwrap_or_else(PoisonError::into_inner) = Arc::downgrade(&terminal);
    let drawn = Arc::downgrade(&terminal);
    // Without this thread the live lines would not update, but permanent lines still appear.
    let _ = std::thread::Builder::new().name("progress".into()).spawn(move || {
        while drawn.upgrade().is_some_and(|terminal| terminal.tick(Instant::now())) {
            std::thread::sleep(TICK);
        }
    });
    terminal
}

/// Clears the live lines permanently, when the command is done.
pub fn close() {
    if let Some(terminal) = shown() {
        terminal.end();
    }
}

/// Hides the live lines while something else is written to the terminal.
pub fn aside() -> AsideWriter {
    let terminal = shown();
    if let Some(terminal) = &terminal {
        terminal.state().screen.pause((terminal.size)());
    }
    AsideWriter(terminal)
}

/// See [`aside`].
pub struct AsideWriter(Option<Arc<Terminal<Stderr>>>);

impl Drop for AsideWriter {
    fn drop(&mut self) {
        if let Some(terminal) = &self.0 {
            terminal.state().screen.resume();
        }
    }
}

fn shown() -> Option<Arc<Terminal<Stderr>>> {
    SHOWN.lock().unwrap_or_else(PoisonError::into_inner).upgrade()
}

fn size_of_stderr() -> Size {
    let size = rustix::termios::tcgetwinsize(std::io::stderr()).ok();
    // A terminal of unknown size reports 0.
    let size = size.filter(|size| size.ws_col > 0 && size.ws_row > 0);
    size.map_or(Size { columns: 80, rows: 24 }, |size| Size { columns: size.ws_col.into(), rows: size.ws_row.into() })
}

/// Draws on a terminal. Clears the live lines on drop.
pub struct Terminal<W: Write> {
    size: Box<dyn Fn() -> Size + Send + Sync>,
    style: Style,
    state: Mutex<TerminalState<W>>,
}

struct TerminalState<W> {
    screen: Screen<W>,
    narrator: Narrator,
    /// Hosts and their current steps, in start order.
    busy: Vec<BusyHost>,
    /// The running phases, outermost first.
    phases: Vec<(String, Instant)>,
    begun: Instant,
    ended: bool,
}

struct BusyHost {
    host: String,
    title: String,
    since: Instant,
}

impl<W: Write> Terminal<W> {
    fn on(out: W, size: impl Fn() -> Size + Send + Sync + 'static, style: Style) -> Self {
        let now = Instant::now();
        let state = TerminalState {
            screen: Screen::new(out),
            narrator: Narrator::default(),
            busy: Vec::new(),
            phases: Vec::new(),
            begun: now,
            ended: false,
        };
        Self { size: Box::new(size), style, state: Mutex::new(state) }
    }

    fn state(&self) -> MutexGuard<'_, TerminalState<W>> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Redraws the live lines. Returns false once the display is closed.
    fn tick(&self, now: Instant) -> bool {
        let mut state = self.state();
        state.draw("", now, (self.size)());
        !state.ended
    }

    fn end(&self) {
        let mut state = self.state();
        state.ended = true;
        state.draw("", Instant::now(), (self.size)());
    }

    fn take(&self, event: &Event, now: Instant) {
        let mut state = self.state();
        let line = state.narrator.line(event, now);
        match event {
            Event::StepStarted { host, step, title } => {
                let busy = BusyHost { host: host.clone(), title: catalogue::step(step, title), since: now };
                match state.busy.iter_mut().find(|busy| busy.host == *host) {
                    Some(before) => *before = busy,
                    None => state.busy.push(busy),
                }
            }
            Event::StepDone { host, .. } | Event::StepFailed { host, .. } => {
                state.busy.retain(|busy| busy.host != *host);
            }
            Event::PhaseStarted { name, title } => state.phases.push((catalogue::phase(name, title), now)),
            Event::PhaseDone { name, title, .. } => {
                let title = catalogue::phase(name, title);
                state.phases.retain(|(running, _)| *running != title);
            }
            _ => {}
        }
        // A step without changes needs no permanent line, because the user sees it pass in the live lines.
        let quiet = matches!(event, Event::StepDone { changed: 0, .. });
        if let Some(line) = line.filter(|_| !quiet) {
            let text = self.style.apply(&line) + "\n";
            state.draw(&text, now, (self.size)());
        }
    }
}

impl<W: Write> TerminalState<W> {
    fn draw(&mut self, stays: &str, now: Instant, size: Size) {
        let live = if self.ended { Vec::new() } else { self.live(now, size) };
        self.screen.draw(stays, &live, size);
    }

    /// The live lines, each narrower than the terminal, and fewer than it has rows.
    fn live(&self, now: Instant, size: Size) -> Vec<String> {
        let columns = size.columns.saturating_sub(1);
        let turn = now.duration_since(self.begun).as_millis() / 250;
        let sign = SPINNER[turn as usize % SPINNER.len()];
        let lasting = |text: &str, since: Instant| {
            let time = format!(" ({} s)", now.duration_since(since).as_secs());
            let text = fit(&format!("{sign} {text}"), columns.saturating_sub(measure_text_width(&time)));
            fit(&(text + &time), columns)
        };
        let bytes = Some(self.narrator.bytes()).filter(|bytes| bytes.is_under_way());
        // Reserve one row for the cursor, and at least one for finished work.
        let room = size.rows.saturating_sub(2 + usize::from(bytes.is_some()));
        let named = if self.busy.len() > room { room.saturating_sub(1) } else { self.busy.len() };
        let title = |busy: &BusyHost| format!("{}: {}", printable::value(&busy.host), printable::value(&busy.title));
        let mut lines: Vec<String> =
            self.busy.iter().take(named).map(|busy| lasting(&title(busy), busy.since)).collect();
        if named < self.busy.len() && room > 0 {
            let more = self.busy.len() - named;
            lines.push(fit(&say!("{sign} and {more} more hosts", sign, more), columns));
        }
        if let Some(bytes) = bytes {
            let text = bytes.describe(now);
            let bar = BAR.min(columns.saturating_sub(measure_text_width(&text) + 3));
            lines.push(fit(&(filled(bar, bytes.moved, bytes.total.saturating_add(bytes.later)) + &text), columns));
        }
        let slow = self.phases.last().filter(|(_, since)| now.duration_since(*since) >= SLOW);
        if let Some((phase, since)) = slow.filter(|_| lines.is_empty()) {
            lines.push(lasting(&printable::value(phase), *since));
        }
        lines
    }
}

/// Truncates the text to `columns`.
fn fit(text: &str, columns: usize) -> String {
    truncate_str(text, columns, "…").into_owned()
}

/// Returns `[=====>    ] `, or an empty string if the width is too small for a bar.
fn filled(width: usize, moved: u64, total: u64) -> String {
    if width < 5 {
        return String::new();
    }
    let done = (moved as f64 / total.max(1) as f64 * width as f64) as usize;
    let done = done.min(width);
    let head = if done < width { ">" } else { "" };
    format!("[{}{head}{}] ", "=".repeat(done), " ".repeat(width - done - head.len()))
}

impl<W: Write + Send> Sink for Terminal<W> {
    fn emit(&self, event: Event) {
        self.take(&event, Instant::now());
    }
}

impl<W: Write> Drop for Terminal<W> {
    fn drop(&mut self) {
        self.end();
    }
}

#[cfg(test)]
mod tests;
