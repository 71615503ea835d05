//! Fills in the vendor's templates, such as `https://{{ domain }}/`, with setting values.

use std::collections::BTreeMap;

/// Placeholder in chart values for the Secret with all secret settings.
pub const SECRETS: &str = "secrets";
/// Placeholder in chart values for the site's registry prefix, such as `hub.example/shop/`. Empty if the nodes have mirrors.
pub const REGISTRY: &str = "registry";
/// Placeholder in chart values for the image pull Secret.
pub const PULL_SECRET: &str = "pullSecret";
/// Placeholder for the name of the application at the site.
pub const NAME: &str = "application";

/// A segment of a template.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TextPart<'a> {
    Text(&'a str),
    /// A `{{ name }}` placeholder and its source text.
    Place {
        name: &'a str,
        text: &'a str,
    },
}

/// Splits a template at `{{ name }}` placeholders. Anything else in braces belongs to another tool and stays literal.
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

/// Whether `text` is a valid setting name. The name becomes part of an environment variable name.
pub fn is_name(text: &str) -> bool {
    let mut bytes = text.bytes();
    bytes.next().is_some_and(|first| first.is_ascii_alphabetic() || first == b'_')
        && bytes.all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

/// Returns the settings that a template refers to.
pub fn named(text: &str) -> Vec<&str> {
    let names = parts(text).into_iter().filter_map(|part| match part {
        TextPart::Place { name, .. } => Some(name),
        TextPart::Text(_) => None,
    });
    names.collect()
}

/// The values available to templates. For secret settings, only the names are known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KnownSettings {
    pub plain: BTreeMap<String, String>,
    pub secret: Vec<String>,
}

/// The value of an environment variable, or of an argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FilledValue {
    Text(String),
    /// Exactly one secret setting.
    Secret(String),
    /// Text with `$(KK_name)` for each secret setting, which Kubernetes expands from the variable of that name.
    WithSecrets {
        text: String,
        secrets: Vec<String>,
    },
}

/// Returns the name of the environment variable for a secret setting.
pub fn variable(secret: &str) -> String {
    format!("KK_{secret}")
}

impl KnownSettings {
    /// Adds the placeholders that chart values can use.
    pub fn add_for_charts(&mut self, secrets: &str, registry: &str, pull_secret: &str) {
        self.plain.extend([(SECRETS.to_owned(), secrets.to_owned()), (REGISTRY.to_owned(), registry.to_owned())]);
        // Earlier releases allowed a setting of this name.
        self.plain.entry(PULL_SECRET.to_owned()).or_insert_with(|| pull_secret.to_owned());
    }

    fn is_secret(&self, name: &str) -> bool {
        self.secret.iter().any(|secret| secret == name)
    }

    /// Fills in a field that Kubernetes expands, where `$(NAME)` is a variable and `$$` is a dollar sign.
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

    /// Fills in a field that Kubernetes does not expand. Placeholders of secret settings are left unchanged.
    pub fn plainly(&self, text: &str) -> String {
        self.with(text, |_| None)
    }

    /// Fills in the text of a file, including the secret values that `secret` returns.
    pub fn with(&self, text: &str, secret: impl Fn(&str) -> Option<String>) -> String {
        let filled = parts(text).into_iter().map(|part| match part {
            TextPart::Text(text) => text.to_owned(),
            TextPart::Place { name, text } => {
                self.plain.get(name).cloned().or_else(|| secret(name)).unwrap_or_else(|| text.to_owned())
            }
        });
        filled.collect()
    }

    /// Fills in and trims a number, name or quantity.
    pub fn word(&self, text: &str) -> String {
        self.plainly(text).trim().to_owned()
    }

    /// Evaluates a `when` condition. An empty condition is true.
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
        // Kubernetes must never expand a setting value as a variable.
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
