//! File templates, embedded at build time. A file with the same name next to the cluster file overrides one.
//!
//! Values are escaped according to the file format and their position in it: see [`form`]. So templates need not quote values, and quoting
//! one anyway also works.

mod form;
mod place;

use std::collections::BTreeMap;

use minijinja::{
    AutoEscape, Environment, Error, ErrorKind, Output, State, UndefinedBehavior,
    syntax::SyntaxConfig,
    value::{Serde, Value, ValueKind},
};
use serde::Serialize;

use super::InstallError;
use crate::host::printable;
use form::TemplateFormat;
use place::TemplateReader;

/// A template's name and built-in text.
pub type BuiltInTemplate = (&'static str, &'static str);

/// Embeds the named templates from the directory `templates`.
macro_rules! embedded {
    ($($name:literal),+ $(,)?) => {
        &[$(($name, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/templates/", $name)))),+]
    };
}
pub(crate) use embedded;

/// The templates of one site.
pub struct Templates {
    environment: Environment<'static>,
}

impl Templates {
    /// Loads these templates, with those in `overrides` (name → text) replaced; [`super::concerns::templates`] lists the built-in ones.
    /// Fails with the name and line if a user's template is invalid.
    pub fn new(built_in: &[BuiltInTemplate], overrides: &BTreeMap<String, String>) -> Result<Self, InstallError> {
        let mut environment = Environment::new();
        environment.set_auto_escape_callback(|_| AutoEscape::Custom("form".into()));
        environment.set_formatter(set_apart);
        environment.add_filter("tojson", |value: &Value| json(value).map(Value::from_safe_string));
        environment.set_undefined_behavior(UndefinedBehavior::Strict);
        environment.set_syntax(syntax()?);
        for (name, text) in built_in {
            let text = overrides.get(*name).cloned().unwrap_or_else(|| (*text).to_owned());
            if text.contains([BEGIN, END]) {
                let source = Error::new(ErrorKind::SyntaxError, "it has control characters in it");
                return Err(InstallError::Template { name: (*name).into(), source });
            }
            environment
                .add_template_owned(*name, text)
                .map_err(|source| InstallError::Template { name: (*name).into(), source })?;
        }
        Ok(Self { environment })
    }

    /// Returns the source of a template, for rendering elsewhere.
    pub fn source(&self, name: &str) -> Option<String> {
        self.environment.get_template(name).ok().map(|template| template.source().to_owned())
    }

    /// Renders one template.
    pub fn render(&self, name: &str, values: impl Serialize) -> Result<String, InstallError> {
        self.environment
            .get_template(name)
            .and_then(|template| template.render(Value::from(Serde(values))))
            .and_then(|text| written(TemplateFormat::of(name), &text))
            .map_err(|source| InstallError::Template { name: name.into(), source })
    }
}

/// Delimits a value in rendered text until it is escaped for its position. The value is hex-encoded, so that it cannot contain the
/// delimiters.
const BEGIN: char = '\u{1}';
const END: char = '\u{2}';

/// Numbers and booleans are the same in all formats, and values that a template marks as safe are written unchanged.
fn set_apart(out: &mut Output, state: &mut State, value: &Value) -> Result<(), Error> {
    let kind = value.kind();
    if value.is_safe() || matches!(kind, ValueKind::Number | ValueKind::Bool) {
        return write!(out, "{value}").map_err(Error::from);
    }
    let text = match kind {
        // Raises the usual error for undefined values.
        ValueKind::Undefined => return minijinja::escape_formatter(out, state, value),
        ValueKind::Seq | ValueKind::Iterable
            if matches!(TemplateFormat::of(state.name()), TemplateFormat::Yaml | TemplateFormat::Toml) =>
        {
            return write!(out, "{}", json(value)?).map_err(Error::from);
        }
        ValueKind::Map if TemplateFormat::of(state.name()) == TemplateFormat::Yaml => {
            return write!(out, "{}", json(value)?).map_err(Error::from);
        }
        _ => value.to_string(),
    };
    write!(out, "{BEGIN}")?;
    for byte in text.bytes() {
        write!(out, "{byte:02x}")?;
    }
    write!(out, "{END}").map_err(Error::from)
}

/// Serializes a value as JSON, which is also valid YAML.
fn json(value: &Value) -> Result<String, Error> {
    let text = serde_json::to_string(value);
    let text =
        text.map_err(|error| Error::new(ErrorKind::BadSerialization, "no JSON can be made").with_source(error))?;
    Ok(printable(&text))
}

/// Returns the text with every value escaped for its position.
fn written(form: TemplateFormat, text: &str) -> Result<String, Error> {
    let mut reader = TemplateReader::new(form);
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, behind)) = rest.split_once(BEGIN) {
        reader.read(before);
        out.push_str(before);
        let (digits, behind) = behind.split_once(END).unwrap_or((behind, ""));
        let value = decoded(digits).ok_or_else(|| refused(&out, "a value was changed after it was written"))?;
        let place = reader.place();
        let whole = reader.is_fresh() && place::ends_here(place, behind);
        out.push_str(&form.write(&value, place, whole).map_err(|why| refused(&out, why))?);
        reader.pass_value();
        rest = behind;
    }
    out.push_str(rest);
    Ok(out)
}

/// The error omits the value, which may be a secret.
fn refused(before: &str, why: &'static str) -> Error {
    Error::new(ErrorKind::InvalidOperation, format!("line {} of the file: {why}", before.matches('\n').count() + 1))
}

fn decoded(digits: &str) -> Option<String> {
    let byte = |pair: &[u8]| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok();
    let bytes: Option<Vec<u8>> = digits.as_bytes().chunks(2).map(byte).collect();
    String::from_utf8(bytes?).ok()
}

/// Lines that contain only a `{% … %}` are removed; the final newline is kept.
fn syntax() -> Result<SyntaxConfig, InstallError> {
    SyntaxConfig::builder()
        .keep_trailing_newline(true)
        .trim_blocks(true)
        .lstrip_blocks(true)
        .build()
        .map_err(|source| InstallError::Template { name: "syntax".into(), source })
}

#[cfg(test)]
mod tests;
