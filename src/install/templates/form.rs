//! Template file formats, and how a value is escaped for its position in each.

use crate::host::{
    haproxy_escaped, haproxy_word, is_simple, quote, string_literal, unit_escaped, unit_word, yaml_scalar,
};

/// The format of a template's output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TemplateFormat {
    Shell,
    Unit,
    Toml,
    Yaml,
    Haproxy,
    /// Kernel settings, which have no quoting.
    Lines,
}

/// The syntactic position of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValuePosition {
    Bare,
    /// In a YAML flow sequence or mapping, where a comma ends a scalar.
    Flow,
    Double,
    /// In double quotes on a systemd command line, where variables are expanded.
    DoubleOfCommand,
    Single,
    Comment,
    /// Where quotes are ordinary characters: a here-document, a YAML block, a plain systemd setting.
    Literal,
}

impl TemplateFormat {
    /// Returns the format of the template with this name.
    pub fn of(name: &str) -> Self {
        match name.rsplit_once('.').map_or("", |(_, ending)| ending) {
            "sh" => Self::Shell,
            "service" | "timer" => Self::Unit,
            "toml" => Self::Toml,
            "yaml" => Self::Yaml,
            "cfg" => Self::Haproxy,
            _ if name == "10-kubeadm.conf" => Self::Unit,
            _ => Self::Lines,
        }
    }

    /// Escapes a value so that the format's parser reads it back exactly. `whole` means that the value is the entire word. Fails with the
    /// reason if the value cannot be represented at this position.
    pub fn write(self, value: &str, place: ValuePosition, whole: bool) -> Result<String, &'static str> {
        if value.contains('\0') {
            return Err("the value has a zero byte in it");
        }
        if place == ValuePosition::Comment {
            return Ok(on_one_line(value));
        }
        match (self, place) {
            (Self::Shell, ValuePosition::Bare) => Ok(quote(value)),
            (Self::Shell, ValuePosition::Double) => Ok(escaped(value, &['\\', '"', '$', '`'])),
            (Self::Shell, ValuePosition::Single) => Ok(value.replace('\'', r"'\''")),
            (Self::Shell, ValuePosition::Literal) if value.contains(['\\', '$', '`', '\n']) => Err(
                "the value means something to the shell there; give it to a variable before, as in name={{ value }}",
            ),
            (Self::Unit, ValuePosition::Bare) => Ok(unit_word(value)),
            (Self::Unit, ValuePosition::Double | ValuePosition::Single) => Ok(unit_escaped(value)),
            (Self::Unit, ValuePosition::DoubleOfCommand) => Ok(unit_escaped(value).replace('$', "$$")),
            (Self::Unit, ValuePosition::Literal) => as_it_is(&value.replace('%', "%%")),
            (Self::Toml, ValuePosition::Bare) => Ok(string_literal(value)),
            (Self::Toml | Self::Yaml, ValuePosition::Double) => Ok(inside(&string_literal(value)).to_owned()),
            (Self::Yaml, ValuePosition::Bare) if whole => Ok(yaml_scalar(value)),
            (Self::Yaml, ValuePosition::Flow) if whole => Ok(match value.contains(',') {
                true => string_literal(value),
                false => yaml_scalar(value),
            }),
            (Self::Yaml, ValuePosition::Bare | ValuePosition::Flow)
                if is_simple(value) && !(place == ValuePosition::Flow && value.contains(',')) =>
            {
                Ok(value.to_owned())
            }
            (Self::Yaml, ValuePosition::Bare | ValuePosition::Flow) => {
                Err("the value needs quotes, but is part of an unquoted string; put the whole string in double quotes")
            }
            (Self::Yaml, ValuePosition::Single) => as_it_is(&value.replace('\'', "''")),
            (Self::Haproxy, ValuePosition::Bare) => Ok(haproxy_word(value)),
            (Self::Haproxy, ValuePosition::Double) => Ok(haproxy_escaped(value)),
            (Self::Toml | Self::Haproxy, ValuePosition::Single) if value.contains('\'') => {
                Err("the value contains a single quote and is used between single quotes; use double quotes")
            }
            _ => as_it_is(value),
        }
    }
}

/// Strips the surrounding quotes.
fn inside(quoted: &str) -> &str {
    quoted.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(quoted)
}

fn escaped(value: &str, special: &[char]) -> String {
    let mut out = String::with_capacity(value.len());
    for letter in value.chars() {
        if special.contains(&letter) {
            out.push('\\');
        }
        out.push(letter);
    }
    out
}

/// For positions that have no escapes.
fn as_it_is(value: &str) -> Result<String, &'static str> {
    let breaks = |letter: char| letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}' | '\u{feff}');
    match value.contains(breaks) || value.ends_with('\\') {
        true => Err("the value contains characters that are not allowed there"),
        false => Ok(value.to_owned()),
    }
}

/// Keeps a value on one line, because a comment ends at the line break.
fn on_one_line(value: &str) -> String {
    let ends = |letter: char| letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}');
    value.trim_end_matches('\\').chars().map(|letter| if ends(letter) { ' ' } else { letter }).collect()
}
