//! Determines the position of a value in a text: quoted, in a comment, or bare.
//!
//! Each scanner reads the text one character at a time, and knows only as much of its format as this requires.

use super::form::{TemplateFormat, ValuePosition};

/// Scans a text and tracks the current syntactic position.
pub struct TemplateReader {
    form: TemplateFormat,
    quote: Option<char>,
    comment: bool,
    /// The previous character is a backslash that escapes the next one.
    escaped: bool,
    /// The previous character, or a newline.
    last: char,
    /// The line so far.
    line: String,
    /// The open constructs. Shell: `(` for a command substitution in a string, `"` for a string. YAML: brackets.
    open: Vec<char>,
    here: HereDocument,
    /// YAML: the indentation of the key that owns the current block.
    block: Option<usize>,
    /// systemd: whether this line continues a command line.
    command: bool,
}

/// The scanner's state for shell here-documents.
#[derive(Default)]
struct HereDocument {
    /// The word after `<<`, as far as it has been read.
    named: Option<String>,
    /// The terminating line of a here-document that starts on the next line or has already started.
    end: Option<String>,
    begun: bool,
}

impl TemplateReader {
    pub fn new(form: TemplateFormat) -> Self {
        Self {
            form,
            quote: None,
            comment: false,
            escaped: false,
            last: '\n',
            line: String::new(),
            open: Vec::new(),
            here: HereDocument::default(),
            block: None,
            command: false,
        }
    }

    /// Scans this text.
    pub fn read(&mut self, text: &str) {
        for letter in text.chars() {
            match self.form {
                TemplateFormat::Shell => self.shell(letter),
                TemplateFormat::Unit => self.unit(letter),
                TemplateFormat::Yaml => self.yaml(letter),
                TemplateFormat::Toml | TemplateFormat::Haproxy => self.plain(letter),
                TemplateFormat::Lines => self.comment |= letter == '#' && self.line.trim().is_empty(),
            }
            if letter == '\n' {
                self.end_of_line();
            } else {
                self.line.push(letter);
            }
            self.last = letter;
        }
    }

    /// Notes that a value was written at the current position.
    pub fn pass_value(&mut self) {
        self.last = 'x';
        self.line.push('x');
    }

    /// Returns the position of a value inserted now.
    pub fn place(&self) -> ValuePosition {
        match (self.form, self.quote) {
            _ if self.comment => ValuePosition::Comment,
            _ if self.here.begun || self.block.is_some() => ValuePosition::Literal,
            (TemplateFormat::Unit, Some('"')) if self.is_command("Exec") => ValuePosition::DoubleOfCommand,
            (_, Some('"')) => ValuePosition::Double,
            (_, Some(_)) => ValuePosition::Single,
            (TemplateFormat::Unit, None) if !self.is_command("Exec") && !self.is_command("Environment=") => {
                ValuePosition::Literal
            }
            (TemplateFormat::Yaml, None) if !self.open.is_empty() => ValuePosition::Flow,
            (TemplateFormat::Lines, None) => ValuePosition::Literal,
            (_, None) => ValuePosition::Bare,
        }
    }

    /// YAML: whether the current position is at the start of a word.
    pub fn is_fresh(&self) -> bool {
        let before = self.line.trim_end_matches(' ');
        let gap = before.len() < self.line.len();
        before.is_empty()
            || (!self.open.is_empty() && before.ends_with(['[', '{', ',']))
            || (gap && before.ends_with([':', '-', '?']))
    }

    fn end_of_line(&mut self) {
        let line = std::mem::take(&mut self.line);
        self.comment = false;
        if self.form == TemplateFormat::Unit {
            let continued = line.ends_with('\\');
            self.command = continued && (self.command || line.starts_with("Exec"));
            self.quote = self.quote.filter(|_| continued);
        }
        if self.here.begun && self.here.end.as_deref() == Some(line.trim_start_matches('\t')) {
            self.here = HereDocument::default();
        } else if self.here.end.is_some() {
            self.here.begun = true;
        }
        if self.form == TemplateFormat::Yaml && self.quote.is_none() && self.block.is_none() {
            let begins = line.trim_end().trim_end_matches(['-', '+', '1', '2', '3', '4', '5', '6', '7', '8', '9']);
            if begins.ends_with([' ', '-']) || !begins.ends_with(['|', '>']) || !begins.contains([':', '-']) {
                return;
            }
            self.block = Some(indentation(&line));
        }
    }

    /// Scans TOML and HAProxy, where quotes and comments may appear anywhere.
    fn plain(&mut self, letter: char) {
        let escapes = self.quote != Some('\'') && (self.form == TemplateFormat::Haproxy || self.quote.is_some());
        if std::mem::take(&mut self.escaped) || self.comment {
            return;
        }
        match (letter, self.quote) {
            ('\\', _) if escapes => self.escaped = true,
            ('"' | '\'', None) => self.quote = Some(letter),
            (_, Some(quote)) if quote == letter => self.quote = None,
            ('#', None) => self.comment = true,
            _ => {}
        }
    }

    fn is_command(&self, key: &str) -> bool {
        self.command || self.line.starts_with(key)
    }

    fn unit(&mut self, letter: char) {
        if self.line.trim().is_empty() && matches!(letter, '#' | ';') && !self.command {
            self.comment = true;
        } else if self.is_command("Exec") || self.is_command("Environment=") {
            match (letter, self.quote) {
                _ if std::mem::take(&mut self.escaped) => {}
                ('\\', _) => self.escaped = true,
                ('"' | '\'', None) => self.quote = Some(letter),
                (_, Some(quote)) if quote == letter => self.quote = None,
                _ => {}
            }
        }
    }

    fn yaml(&mut self, letter: char) {
        if let Some(key) = self.block {
            let within = indentation(&self.line) > key || matches!(letter, ' ' | '\n') || !self.line.trim().is_empty();
            if within {
                return;
            }
            self.block = None;
        }
        if std::mem::take(&mut self.escaped) || self.comment {
            return;
        }
        match (letter, self.quote) {
            ('\\', Some('"')) => self.escaped = true,
            (_, Some(quote)) if quote == letter => self.quote = None,
            (_, Some(_)) => {}
            ('"' | '\'', None) if self.is_fresh() => self.quote = Some(letter),
            // Within single quotes, two quotes are one literal quote.
            ('\'', None) if self.last == '\'' => self.quote = Some(letter),
            ('#', None) if self.last.is_whitespace() => self.comment = true,
            ('[' | '{', None) if !self.open.is_empty() || self.is_fresh() => self.open.push(letter),
            (']' | '}', None) => {
                self.open.pop();
            }
            _ => {}
        }
    }

    fn shell(&mut self, letter: char) {
        if self.here.begun || self.comment || std::mem::take(&mut self.escaped) {
            return;
        }
        if let Some(named) = &mut self.here.named {
            match letter {
                '<' if named.is_empty() => self.here.named = None,
                '-' | ' ' if named.is_empty() => return,
                '\'' | '"' | '\\' => return,
                letter if letter.is_alphanumeric() || letter == '_' => return named.push(letter),
                _ => self.here.end = self.here.named.take().filter(|named| !named.is_empty()),
            }
        }
        let word_begins = self.last.is_whitespace() || matches!(self.last, ';' | '(' | ')' | '&' | '|');
        match (letter, self.quote) {
            ('\'', Some('\'')) => self.quote = None,
            (_, Some('\'')) => {}
            ('\\', _) => self.escaped = true,
            ('(', _) if self.last == '$' => {
                self.open.push(self.quote.take().unwrap_or('('));
            }
            ('(', None) if !self.open.is_empty() => self.open.push('('),
            (')', None) => self.quote = self.open.pop().filter(|open| *open == '"'),
            ('"', Some(_)) => self.quote = None,
            ('"' | '\'', None) => self.quote = Some(letter),
            ('#', None) if word_begins => self.comment = true,
            ('<', None) if self.last == '<' => self.here.named = Some(String::new()),
            _ => {}
        }
    }
}

/// Whether a YAML scalar at this position ends when it is followed by `behind`.
pub fn ends_here(place: ValuePosition, behind: &str) -> bool {
    let next = behind.trim_start_matches(' ');
    let gap = next.len() < behind.len();
    next.is_empty()
        || next.starts_with(['\n', '\r'])
        || (place == ValuePosition::Flow && next.starts_with([',', ']', '}']))
        || next.starts_with(": ")
        || next.starts_with(":\n")
        || (gap && next.starts_with('#'))
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}
