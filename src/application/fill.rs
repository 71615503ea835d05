//! Texts of the vendor with places for answers: `https://{{ domain }}/`.

use std::collections::BTreeMap;

/// The name that stands for the Secret with all secret answers, in values of charts.
pub const SECRETS: &str = "secrets";
/// The name that stands for the site's registry before the names of images, in values of charts: `hub.example/shop/`, or nothing where nodes
/// have mirrors.
pub const REGISTRY: &str = "registry";
/// The name that stands for the Secret that pods pull images with, in values of charts.
pub const PULL_SECRET: &str = "pullSecret";
/// The name that stands for the application's own name at the site.
pub const NAME: &str = "application";

/// A part of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TextPart<'a> {
    Text(&'a str),
    /// `{{ name }}`, with its text.
    Place {
        name: &'a str,
        text: &'a str,
    },
}

/// What `{{ name }}` between braces is. Anything else between them belongs to another program.
fn parts(text: &str) -> Vec<TextPart<'_>> {
    let (mut parts, mut rest, mut from) = (Vec::new(), text, 0);
    while let Some(at) = rest[from..].find("{{").map(|at| at + from) {
        let place = rest[at + 2..].find("}}").map(|end| (rest[at + 2..at + 2 + end].trim(), at + 4 + end));
        match place.filter(|(name, _)| is_name(name)) {
            Some((name, end)) => {
                parts.push(TextPart::Text(&rest[..at]));
                parts.push(TextPart::Place { name, text: &rest[at..end] });
                (rest, from) = (&rest[end..], 0);
            }
            None => from = at + 2,
        }
    }
    parts.push(TextPart::Text(rest));
    parts.retain(|part| *part != TextPart::Text(""));
    parts
}

/// Whether a setting can be called so: its name is part of the name of an environment variable.
pub fn is_name(text: &str) -> bool {
    let mut bytes = text.bytes();
    bytes.next().is_some_and(|first| first.is_ascii_alphabetic() || first == b'_')
        && bytes.all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

/// The settings that a text names.
pub fn named(text: &str) -> Vec<&str> {
    let names = parts(text).into_iter().filter_map(|part| match part {
        TextPart::Place { name, .. } => Some(name),
        TextPart::Text(_) => None,
    });
    names.collect()
}

/// What is known of the settings when texts are filled in. Names of secret answers are known, their values are not.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KnownSettings {
    pub plain: BTreeMap<String, String>,
    pub secret: Vec<String>,
}

/// The value of an environment variable, or of an argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FilledValue {
    Text(String),
    /// A secret answer and nothing else.
    Secret(String),
    /// With `$(KK_name)` for secret answers, which Kubernetes replaces by the variables of that name.
    WithSecrets {
        text: String,
        secrets: Vec<String>,
    },
}

/// The name of the variable that has a secret answer.
pub fn variable(secret: &str) -> String {
    format!("KK_{secret}")
}

impl KnownSettings {
    /// Adds the names that the values of charts can use.
    pub fn add_for_charts(&mut self, secrets: &str, registry: &str, pull_secret: &str) {
        self.plain.extend([(SECRETS.to_owned(), secrets.to_owned()), (REGISTRY.to_owned(), registry.to_owned())]);
        // Earlier releases allowed a setting of this name.
        self.plain.entry(PULL_SECRET.to_owned()).or_insert_with(|| pull_secret.to_owned());
    }

    fn is_secret(&self, name: &str) -> bool {
        self.secret.iter().any(|secret| secret == name)
    }

    /// A text for a field that Kubernetes expands: `$(NAME)` is a variable there, and `$$` a dollar sign.
    pub fn fill(&self, text: &str) -> FilledValue {
        let parts = parts(text);
        if let [TextPart::Place { name, .. }] = parts.as_slice()
            && self.is_secret(name)
        {
            return FilledValue::Secret((*name).to_owned());
        }
        let (mut filled, mut secrets) = (String::new(), Vec::new());
        for part in parts {
            match part {
                TextPart::Text(text) => filled.push_str(text),
                TextPart::Place { name, .. } if self.is_secret(name) => {
                    filled.push_str(&format!("$({})", variable(name)));
                    secrets.push(name.to_owned());
                }
                TextPart::Place { name, text } => match self.plain.get(name) {
                    Some(answer) => filled.push_str(&answer.replace('$', "$$")),
                    None => filled.push_str(text),
                },
            }
        }
        secrets.sort();
        secrets.dedup();
        if secrets.is_empty() { FilledValue::Text(filled) } else { FilledValue::WithSecrets { text: filled, secrets } }
    }

    /// A text for a field that nobody expands. Secret answers have no place there, and stay as they are written.
    pub fn plainly(&self, text: &str) -> String {
        self.with(text, |_| None)
    }

    /// The text of a file, with the secret answers that `secret` knows.
    pub fn with(&self, text: &str, secret: impl Fn(&str) -> Option<String>) -> String {
        let filled = parts(text).into_iter().map(|part| match part {
            TextPart::Text(text) => text.to_owned(),
            TextPart::Place { name, text } => {
                self.plain.get(name).cloned().or_else(|| secret(name)).unwrap_or_else(|| text.to_owned())
            }
        });
        filled.collect()
    }

    /// A text without surrounding spaces, for a number, a name or a quantity.
    pub fn word(&self, text: &str) -> String {
        self.plainly(text).trim().to_owned()
    }

    /// Whether a text that says when something is installed says yes. An empty one does.
    pub fn is_wanted(&self, when: &str) -> bool {
        !matches!(self.plainly(when).trim().to_ascii_lowercase().as_str(), "false" | "no" | "off" | "0")
            && (when.trim().is_empty() || !self.plainly(when).trim().is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known() -> KnownSettings {
        let plain = [("domain", "shop.example"), ("price", "5$(HOME)"), ("off", "false"), ("none", "")];
        KnownSettings {
            plain: plain.map(|(name, answer)| (name.to_owned(), answer.to_owned())).into(),
            secret: vec!["password".into()],
        }
    }

    #[test]
    fn answers_stand_where_the_vendor_names_them() {
        let known = known();
        assert_eq!(
            known.fill("https://{{ domain }}/{{domain}}"),
            FilledValue::Text("https://shop.example/shop.example".into())
        );
        assert_eq!(known.fill("{{ password }}"), FilledValue::Secret("password".into()));
        let url =
            FilledValue::WithSecrets { text: "pg://a:$(KK_password)@db".into(), secrets: vec!["password".into()] };
        assert_eq!(known.fill("pg://a:{{ password }}@db"), url);
        // An answer is no variable of Kubernetes, whatever somebody writes.
        assert_eq!(known.fill("{{ price }}$(POD)"), FilledValue::Text("5$$(HOME)$(POD)".into()));
    }

    #[test]
    fn what_belongs_to_other_programs_stays() {
        let known = known();
        for text in ["{{ .Values.a }}", "{{ unknown }}", "{{", "{{}}", "a {{ b", "{{ a b }} }}", "{{{ 1 }}}"] {
            assert_eq!(known.plainly(text), text);
        }
        assert_eq!(known.plainly("{{ .a {{ domain }}"), "{{ .a shop.example");
        let secret = |name: &str| (name == "password").then(|| "geheim".to_owned());
        assert_eq!(known.with("pw={{ password }} of {{ domain }}", secret), "pw=geheim of shop.example");
        assert_eq!(named("{{ a }} {{ b }} {{ .c }}"), ["a", "b"]);
    }

    #[test]
    fn a_part_that_a_site_leaves_out_is_not_wanted() {
        let known = known();
        let wanted =
            ["", "yes", "{{ domain }}", "{{ off }}", "{{ none }}", "No", " 0 "].map(|when| known.is_wanted(when));
        assert_eq!(wanted, [true, true, true, false, false, false, false]);
    }
}
