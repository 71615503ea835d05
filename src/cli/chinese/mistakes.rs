//! What is wrong with a command line, in Chinese.

use std::error::Error;

use clap::error::{ContextKind, ContextValue, ErrorKind};

use crate::error::{JobError, Kind};
use crate::language::Language::Chinese;
use crate::say;

/// What clap says of a mistake, in Chinese; `None` for what is no mistake, such as `--help`, and for what clap alone has words for.
pub fn explain(error: &clap::Error) -> Option<JobError> {
    let said = |kind| match error.get(kind)? {
        ContextValue::String(text) => Some(text.clone()),
        ContextValue::Strings(texts) => Some(texts.join("、")),
        ContextValue::StyledStr(text) => Some(text.to_string()),
        _ => None,
    };
    let (argument, value) = (said(ContextKind::InvalidArg), said(ContextKind::InvalidValue));
    let message = match error.kind() {
        ErrorKind::UnknownArgument => say!(in Chinese, "unexpected argument {argument}", argument = argument?),
        ErrorKind::InvalidSubcommand => {
            say!(in Chinese, "unknown command {name}", name = said(ContextKind::InvalidSubcommand)?)
        }
        ErrorKind::MissingRequiredArgument => say!(in Chinese, "{argument} is required", argument = argument?),
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => match value?.as_str() {
            "" => say!(in Chinese, "{argument} needs a value", argument = argument?),
            value => say!(in Chinese, "invalid value {value} for {argument}", value, argument = argument?),
        },
        ErrorKind::ArgumentConflict => match said(ContextKind::PriorArg) {
            Some(other) if Some(&other) != argument.as_ref() => {
                say!(in Chinese, "{argument} cannot be used with {other}", other, argument = argument?)
            }
            _ => say!(in Chinese, "{argument} cannot be repeated", argument = argument?),
        },
        _ => return None,
    };
    let mut told = JobError::new(Kind::Usage, message).details(error.source().map(ToString::to_string));
    if let Some(values) = said(ContextKind::ValidValue).filter(|values| !values.is_empty()) {
        told = told.hint(say!(in Chinese, "possible values: {values}", values));
    }
    for kind in [ContextKind::SuggestedSubcommand, ContextKind::SuggestedArg, ContextKind::SuggestedValue] {
        if let Some(close) = said(kind) {
            told = told.hint(say!(in Chinese, "did you mean {close}?", close));
        }
    }
    if let Some(usage) = said(ContextKind::Usage) {
        told = told.hint(say!(in Chinese, "usage: {usage}", usage = usage.trim_start_matches("Usage:").trim()));
    }
    Some(told.hint(say!(in Chinese, "--help explains the command")))
}
