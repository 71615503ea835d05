//! A draw target for indicatif: a buffer that is written to the terminal in one piece, to avoid flicker.

use std::io::Result;
use std::sync::{Arc, Mutex, PoisonError};

use indicatif::TermLike;

/// Output that was drawn but not written yet.
#[derive(Clone, Debug, Default)]
pub struct Drawn(Arc<Mutex<String>>);

impl Drawn {
    /// Never fails. Returns a `Result` because [`TermLike`] requires one.
    pub fn add(&self, text: &str) -> Result<()> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push_str(text);
        Ok(())
    }

    pub fn take(&self) -> String {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl TermLike for Drawn {
    /// Larger than any terminal, as is the height. Lines are already truncated and counted, so indicatif must neither wrap nor omit one.
    fn width(&self) -> u16 {
        4096
    }

    fn height(&self) -> u16 {
        4096
    }

    fn move_cursor_up(&self, rows: usize) -> Result<()> {
        self.add(&"\u{1b}[A".repeat(rows))
    }

    fn move_cursor_down(&self, rows: usize) -> Result<()> {
        self.add(&"\u{1b}[B".repeat(rows))
    }

    fn move_cursor_right(&self, columns: usize) -> Result<()> {
        self.add(&"\u{1b}[C".repeat(columns))
    }

    fn move_cursor_left(&self, columns: usize) -> Result<()> {
        self.add(&"\u{1b}[D".repeat(columns))
    }

    fn write_line(&self, text: &str) -> Result<()> {
        self.add(&format!("{text}\n"))
    }

    /// indicatif pads each line with spaces to the edge and relies on the terminal to wrap. The terminal would treat all lines as one, and
    /// rewrap it on resize. So the padding is replaced with a newline.
    fn write_str(&self, text: &str) -> Result<()> {
        self.add(if text.trim().is_empty() { "\n" } else { text })
    }

    fn clear_line(&self) -> Result<()> {
        self.add("\r\u{1b}[2K")
    }

    fn flush(&self) -> Result<()> {
        Ok(())
    }
}
