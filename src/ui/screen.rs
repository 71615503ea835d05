//! A terminal with live lines at the bottom, drawn by indicatif, and permanent lines scrolling above them.
//!
//! The cursor rests at the start of the line below the live lines. So any other output, including a prompt after Ctrl-C, starts on its own
//! line.

use std::io::Write;

use console::measure_text_width;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use super::draw_target::Drawn;

/// A terminal's size in characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    pub columns: usize,
    pub rows: usize,
}

/// Draws on a stream.
pub struct Screen<W> {
    out: W,
    drawn: Drawn,
    /// Its message is the live lines as currently displayed.
    bar: ProgressBar,
    /// Permanent lines that are queued until no other writer is active.
    waiting: String,
    /// Number of other active writers.
    pauses: usize,
}

impl<W: Write> Screen<W> {
    pub fn new(out: W) -> Self {
        let drawn = Drawn::default();
        let bar = ProgressBar::with_draw_target(None, ProgressDrawTarget::term_like(Box::new(drawn.clone())));
        // The template is constant and valid.
        bar.set_style(ProgressStyle::with_template("{msg}").unwrap_or_else(|_| ProgressStyle::default_spinner()));
        Self { out, drawn, bar, waiting: String::new(), pauses: 0 }
    }

    /// Writes the permanent lines `stays`, each with its newline, and draws `live` below them. Live lines must be non-empty, narrower than
    /// the terminal, and fewer than its rows.
    pub fn draw(&mut self, stays: &str, live: &[String], size: Size) {
        self.waiting.push_str(stays);
        let (before, live) = (self.bar.message(), live.join("\n"));
        if self.pauses > 0 || (self.waiting.is_empty() && before == live) {
            return;
        }
        let waiting = std::mem::take(&mut self.waiting);
        let _ = self.drawn.add(&to_last_line(&before, size));
        // This sets the message without drawing. `suspend` then clears the old lines, writes the permanent ones, and draws the new ones
        // below.
        let _ = self.bar.clone().with_message(live).suspend(|| self.drawn.add(&waiting));
        // Write the carriage return too, for terminals that are configured not to add it.
        let text = self.drawn.take().replace('\n', "\r\n");
        // If the terminal is gone, the error cannot be reported anywhere.
        let _ = self.out.write_all(text.as_bytes()).and_then(|()| self.out.flush());
    }

    /// Hides the live lines until a matching call of [`Self::resume`].
    pub fn pause(&mut self, size: Size) {
        self.draw("", &[], size);
        self.pauses += 1;
    }

    /// Output queued during the pause appears with the next draw.
    pub fn resume(&mut self) {
        self.pauses = self.pauses.saturating_sub(1);
    }
}

/// indicatif expects the cursor on the last live line, and one row per line. But the cursor rests below them, and a terminal that became
/// narrower has wrapped the long lines. This clears the added rows one by one, because tmux keeps the content of a screen that is cleared
/// in one go.
fn to_last_line(live: &str, size: Size) -> String {
    let added = |line| measure_text_width(line).div_ceil(size.columns.max(1)).saturating_sub(1);
    let added: usize = live.lines().map(added).sum();
    if live.is_empty() { String::new() } else { "\r".to_owned() + &"\u{1b}[2K\u{1b}[A".repeat(added + 1) }
}
