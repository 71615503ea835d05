//! What is wrong with a command line, in Chinese.

use std::error::Error;

use clap::error::{ContextKind, ContextValue, ErrorKind};

use crate::error::{JobError, Kind};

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
        ErrorKind::UnknownArgument => format!("没有参数 {}", argument?),
        ErrorKind::InvalidSubcommand => format!("没有命令 {}", said(ContextKind::InvalidSubcommand)?),
        ErrorKind::MissingRequiredArgument => format!("缺少参数 {}", argument?),
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => match value?.as_str() {
            "" => format!("参数 {} 需要一个值", argument?),
            value => format!("参数 {} 的值 {value} 无效", argument?),
        },
        ErrorKind::ArgumentConflict => match said(ContextKind::PriorArg) {
            Some(other) if Some(&other) != argument.as_ref() => format!("参数 {} 不能与 {other} 同时使用", argument?),
            _ => format!("参数 {} 只能使用一次", argument?),
        },
        _ => return None,
    };
    let mut told = JobError::new(Kind::Usage, message).details(error.source().map(ToString::to_string));
    if let Some(values) = said(ContextKind::ValidValue).filter(|values| !values.is_empty()) {
        told = told.hint(format!("可选值：{values}"));
    }
    for kind in [ContextKind::SuggestedSubcommand, ContextKind::SuggestedArg, ContextKind::SuggestedValue] {
        if let Some(close) = said(kind) {
            told = told.hint(format!("是不是想写 {close}？"));
        }
    }
    if let Some(usage) = said(ContextKind::Usage) {
        told = told.hint(format!("用法：{}", usage.trim_start_matches("Usage:").trim()));
    }
    Some(told.hint("加 --help 查看说明"))
}
