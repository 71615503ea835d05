//! A site's values for the settings of an application: one plain file without secrets.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use schemars::JsonSchema;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::fill::{KnownSettings, NAME};
use super::kind::{ApplicationSpec, Setting, SettingType};
use crate::language::{Language, message_in};
use crate::yaml::{self, Diagnostics, ParsedFile, Problem, YamlPath};

/// The settings for the site's TLS certificate and key, for an application with HTTPS.
pub const CERTIFICATE: [&str; 2] = ["tlsCertificate", "tlsKey"];

impl ApplicationSpec {
    /// Returns the application's settings plus those for the site's certificate, which are optional, like passwords.
    pub fn site_settings(&self) -> Vec<Setting> {
        let questions = [
            "The site's certificate for HTTPS, with its chain, as PEM. Default: one from kk's CA",
            "The private key of that certificate, as PEM",
        ];
        let certificate = CERTIFICATE.into_iter().zip(questions).filter(|_| !self.https.is_empty());
        let certificate = certificate.map(|(name, ask)| Setting {
            name: name.into(),
            ask: ask.into(),
            ask_zh: message_in(Language::Chinese, ask).into(),
            secret: true,
            ..Setting::default()
        });
        self.settings.iter().cloned().chain(certificate).collect()
    }
}

/// An answer as a site writes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
#[schemars(inline)]
pub enum GivenAnswer {
    Text(String),
    File(FromFile),
}

/// An answer that is the content of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct FromFile {
    /// Relative to the file of answers.
    pub file: String,
}

/// An answers file: setting name → value.
pub type GivenAnswers = BTreeMap<String, GivenAnswer>;

/// The complete setting values of a site.
#[derive(Clone, Debug, Default)]
pub struct Answers {
    pub plain: BTreeMap<String, String>,
    /// Secret values; `None` if `kk` must generate the value.
    pub secret: BTreeMap<String, Option<SecretString>>,
}

impl Answers {
    /// Returns the template values for the application installed as `name`.
    pub fn known(&self, name: &str) -> KnownSettings {
        let mut plain = self.plain.clone();
        plain.insert(NAME.to_owned(), name.to_owned());
        KnownSettings { plain, secret: self.secret.keys().cloned().collect() }
    }
}

/// Reads an answers file.
pub fn read(source: &ParsedFile, settings: &[Setting]) -> Result<GivenAnswers, Diagnostics> {
    let mistakes = |given: &GivenAnswers| given.iter().filter_map(|(name, one)| mistake(settings, name, one)).collect();
    source.check("Settings", mistakes, |_| Some("a second document; a settings file has one".into()))
}

/// Validates one value. Ignores settings that the application no longer has.
fn mistake(settings: &[Setting], name: &str, given: &GivenAnswer) -> Option<Problem> {
    let setting = settings.iter().find(|setting| setting.name == name)?;
    let path = YamlPath::default().key(name);
    let wrong = |message: String| Some(Problem::new(path.clone(), message));
    match given {
        GivenAnswer::File(_) if setting.secret || setting.file => None,
        GivenAnswer::File(_) => wrong(format!("{name} is neither a secret nor a file: write the value itself")),
        GivenAnswer::Text(_) if setting.secret || setting.file => {
            // Do not print the value: it may be the password.
            let hint = format!("put it into a separate file, and write {name}: {{file: FILE}} here");
            let message = match setting.secret {
                true => format!("{name} is a secret and must not be in this file"),
                false => format!("{name} is the content of a file"),
            };
            Some(Problem::new(path, message).hint(hint))
        }
        GivenAnswer::Text(text) => {
            unfit(setting, text).and_then(|reason| wrong(format!("the value of {name} {reason}")))
        }
    }
}

/// Returns why `text` is not a valid value for the setting, or `None` if it is valid.
pub fn unfit(setting: &Setting, text: &str) -> Option<String> {
    if !setting.choices.is_empty() && !setting.choices.iter().any(|choice| choice == text) {
        return Some(format!("must be one of {}", setting.choices.join(", ")));
    }
    match kind(setting) {
        SettingType::Text => None,
        SettingType::Boolean => boolean(text).is_none().then(|| "must be true or false".to_owned()),
        SettingType::Number => {
            let Ok(number) = text.parse::<i64>() else { return Some("must be an integer".to_owned()) };
            let (low, high) = (setting.min.unwrap_or(i64::MIN), setting.max.unwrap_or(i64::MAX));
            let limits = match (setting.min, setting.max) {
                (Some(min), Some(max)) => format!("must be from {min} to {max}"),
                (Some(min), None) => format!("must be at least {min}"),
                _ => format!("must be at most {high}"),
            };
            (number < low || number > high).then_some(limits)
        }
    }
}

/// Returns the declared type of a setting, or else the type of its default.
pub(super) fn kind(setting: &Setting) -> SettingType {
    setting.kind.unwrap_or(match &setting.default {
        Value::Bool(_) => SettingType::Boolean,
        Value::Number(_) => SettingType::Number,
        _ if setting.min.is_some() || setting.max.is_some() => SettingType::Number,
        _ => SettingType::Text,
    })
}

fn boolean(text: &str) -> Option<bool> {
    match text.to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" | "y" => Some(true),
        "false" | "no" | "off" | "n" => Some(false),
        _ => None,
    }
}

/// Returns the default of a setting as a string, or `None` if it has no default.
pub fn default_of(setting: &Setting) -> Option<String> {
    match &setting.default {
        Value::Null => None,
        Value::String(text) => Some(text.clone()),
        other => Some(other.to_string()),
    }
}

/// Whether a site must set a value before the application can be installed.
pub fn must_be_answered(setting: &Setting) -> bool {
    default_of(setting).is_none() && (setting.file || !setting.secret)
}

/// Returns the required settings that have no value yet.
pub fn unanswered<'a>(settings: &'a [Setting], given: &GivenAnswers) -> Vec<&'a Setting> {
    settings.iter().filter(|one| must_be_answered(one) && !given.contains_key(&one.name)).collect()
}

/// Merges the given values with the defaults. `open` reads a file that a value refers to.
pub fn complete<E>(
    settings: &[Setting],
    given: &GivenAnswers,
    open: impl Fn(&str) -> Result<String, E>,
) -> Result<Answers, E> {
    let mut answers = Answers::default();
    for setting in settings {
        let name = setting.name.clone();
        let text = match given.get(&name) {
            Some(GivenAnswer::Text(text)) => Some(text.clone()),
            // The trailing newline that editors add is not part of a password.
            Some(GivenAnswer::File(from)) if setting.file => Some(open(&from.file)?),
            Some(GivenAnswer::File(from)) => Some(open(&from.file)?.trim_end_matches(['\r', '\n']).to_owned()),
            None => default_of(setting),
        };
        if setting.secret {
            answers.secret.insert(name, text.map(SecretString::from));
            continue;
        }
        let text = text.unwrap_or_default();
        let text = match kind(setting) {
            SettingType::Boolean => boolean(&text).map_or(text, |answer| answer.to_string()),
            SettingType::Text | SettingType::Number => text,
        };
        answers.plain.insert(name, text);
    }
    Ok(answers)
}

/// Returns the prompt of a setting in the current language.
pub fn question(setting: &Setting) -> &str {
    let chinese = Language::spoken() == Language::Chinese && !setting.ask_zh.is_empty();
    let text = if chinese { &setting.ask_zh } else { &setting.ask };
    if text.is_empty() { &setting.name } else { text }
}

/// Renders an answers file with each setting's prompt above it. Settings without a value are commented out.
pub fn lines(settings: &[&Setting], given: &BTreeMap<String, String>) -> String {
    let mut text = String::new();
    for setting in settings {
        let name = &setting.name;
        for line in question(setting).lines() {
            let _ = writeln!(text, "# {line}");
        }
        if !setting.choices.is_empty() {
            let _ = writeln!(text, "# {}", setting.choices.join(", "));
        }
        let _ = match (given.get(name), setting.secret || setting.file) {
            (Some(answer), false) => writeln!(text, "{name}: {}", scalar(answer)),
            (Some(answer), true) => writeln!(text, "{name}: {{file: {}}}", scalar(answer)),
            // kk generates a password where none is given.
            (None, true) => writeln!(text, "#{name}: {{file: FILE}}"),
            (None, false) => writeln!(text, "#{name}:"),
        };
    }
    text
}

/// Replaces one value in the text of an answers file. Keeps comments and other values.
pub fn replace(text: &str, setting: &Setting, answer: &str) -> String {
    let name = &setting.name;
    let new = match setting.secret || setting.file {
        true => format!("{name}: {{file: {}}}\n", scalar(answer)),
        false => format!("{name}: {}\n", scalar(answer)),
    };
    let is_key =
        |line: &str| line.split_once(':').is_some_and(|(key, _)| key.trim_end().trim_matches(['"', '\'']) == name);
    let lines: Vec<&str> = text.lines().collect();
    let found = lines.iter().position(|line| is_key(line));
    let start = found
        .or_else(|| lines.iter().position(|line| line.strip_prefix('#').is_some_and(is_key)))
        .unwrap_or(lines.len());
    // A value may continue on indented lines.
    let after = lines.iter().skip(start + 1).skip_while(|line| found.is_some() && line.starts_with([' ', '\t']));
    let line = |line: &&str| format!("{line}\n");
    lines[..start].iter().map(line).chain([new]).chain(after.map(line)).collect()
}

/// Formats a YAML string, quoted if it would parse as another type. JSON quoting is valid YAML.
fn scalar(text: &str) -> String {
    let plain = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-/@".contains(&byte));
    if plain && !text.starts_with(['-', '@']) { text.to_owned() } else { Value::from(text).to_string() }
}

/// Parses answers from a string. For tests and for files that `kk` wrote itself.
pub fn parse(file: &str, text: &str, settings: &[Setting]) -> Result<GivenAnswers, Diagnostics> {
    // A file with only comments has no YAML document.
    match text.lines().all(|line| line.trim().is_empty() || line.trim_start().starts_with('#')) {
        true => Ok(GivenAnswers::new()),
        false => read(&yaml::parse(file, text.as_bytes())?, settings),
    }
}

#[cfg(test)]
mod tests {
    use secrecy::ExposeSecret;
    use serde_json::json;

    use super::*;

    fn settings() -> Vec<Setting> {
        let setting = |value| serde_json::from_value::<Setting>(value).unwrap();
        vec![
            setting(json!({ "name": "domain", "ask": "Address of the shop" })),
            setting(json!({ "name": "search", "default": true })),
            setting(json!({ "name": "workers", "default": 2, "min": 1, "max": 9 })),
            setting(json!({ "name": "size", "choices": ["small", "large"], "default": "small" })),
            setting(json!({ "name": "password", "secret": true })),
            setting(json!({ "name": "licence", "secret": true, "file": true })),
        ]
    }

    fn mistakes(text: &str) -> String {
        let told = parse("shop.yaml", text, &settings()).unwrap_err().0.into_iter();
        told.map(|one| format!("{}: {}", one.line, one.message)).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn wrong_answers_are_told_where_they_stand_and_no_secret_is_shown() {
        assert_eq!(mistakes("workers: 12\n"), "1: the value of workers must be from 1 to 9");
        assert_eq!(
            mistakes("domain: x\nsearch: perhaps\nsize: huge"),
            "2: the value of search must be true or false\n3: the value of size must be one of small, large"
        );
        let told = mistakes("password: hunter2");
        assert!(told.contains("is a secret") && !told.contains("hunter2"), "{told}");
        assert!(mistakes("domain: {file: x}").contains("write the value itself"));
    }

    #[test]
    fn defaults_and_files_complete_the_answers() {
        let given = parse("a", "domain: 1.10\nsearch: No\nlicence: {file: l.key}\nformer: 1\n", &settings()).unwrap();
        assert!(unanswered(&settings(), &given).is_empty());
        let open = |_: &str| Ok::<_, ()>("a\nb\n".to_owned());
        let answers = complete(&settings(), &given, open).unwrap();
        let plain = [("domain", "1.10"), ("search", "false"), ("size", "small"), ("workers", "2")];
        assert_eq!(answers.plain, plain.map(|(name, text)| (name.to_owned(), text.to_owned())).into());
        assert!(answers.secret["password"].is_none());
        assert_eq!(answers.secret["licence"].as_ref().unwrap().expose_secret(), "a\nb\n");
        let names = |given| unanswered(&settings(), &given).iter().map(|one| one.name.clone()).collect::<Vec<_>>();
        assert_eq!(names(GivenAnswers::new()), ["domain", "licence"]);
    }

    #[test]
    fn a_new_answer_replaces_only_its_own_lines() {
        let (settings, text) = (settings(), "# Address\ndomain: >\n  old\n#workers:\nsize: large");
        assert_eq!(replace(text, &settings[0], "a: b"), "# Address\ndomain: \"a: b\"\n#workers:\nsize: large\n");
        assert_eq!(replace(text, &settings[2], "3"), "# Address\ndomain: >\n  old\nworkers: 3\nsize: large\n");
        assert_eq!(replace("", &settings[4], "/key"), "password: {file: /key}\n");
    }

    #[test]
    fn what_is_written_is_read_again() {
        let settings = settings();
        let all: Vec<&Setting> = settings.iter().collect();
        let answers = [("domain", "a: b # c"), ("workers", "3"), ("licence", "l.key")];
        let answers = answers.map(|(name, text)| (name.to_owned(), text.to_owned())).into();
        let text = lines(&all, &answers);
        assert!(text.starts_with("# Address of the shop\ndomain: \"a: b # c\"\n"), "{text}");
        let given = parse("a", &text, &settings).unwrap();
        assert_eq!(given["domain"], GivenAnswer::Text("a: b # c".into()));
        assert_eq!(given["licence"], GivenAnswer::File(FromFile { file: "l.key".into() }));
        assert_eq!(given.len(), 3, "{text}");
        assert!(parse("a", &lines(&all, &BTreeMap::new()), &settings).unwrap().is_empty());
    }
}
