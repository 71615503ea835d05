//! Where indicatif draws: a text, which then reaches the terminal at once, so that nothing flickers.

use std::io::Result;
use std::sync::{Arc, Mutex, PoisonError};

use indicatif::TermLike;

/// What was drawn and is not written yet.
#[derive(Clone, Debug, Default)]
pub struct Drawn(Arc<Mutex<String>>);

impl Drawn {
    /// Never fails; the result is what [`TermLike`] wants.
    pub fn add(&self, text: &str) -> Result<()> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push_str(text);
        Ok(())
    }

    pub fn take(&self) -> String {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl TermLike for Drawn {
    /// More than a terminal has, as is the height: lines come cut and counted, and indicatif shall neither break nor omit one.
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

    /// indicatif fills each line with blanks up to the edge, where a terminal goes on in the next row by itself. All lines would
    /// be one to the terminal, which breaks it again when the window changes. So a line end takes the place of the blanks.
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
