//! The language of user-facing text. Data, JSON and files are the same in every language, except for explanatory comments in files.
//!
//! The English text is in the code, and the Chinese text in `manifests/text`. [`crate::say!`] translates prompts, results and progress when
//! they are created. Errors, warnings and findings are created in English, because journals and JSON store them that way, and [`message`]
//! translates them when they are printed. Commands, stages and steps are translated by name ([`catalogue`]).

pub(crate) mod catalogue;
pub(crate) mod fields;
pub(crate) mod lines;
mod messages;
#[cfg(test)]
mod tests;

use std::sync::atomic::{AtomicBool, Ordering};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use messages::{message, message_in, translated, word, word_in};

/// Whether the current language is Chinese.
static CHINESE: AtomicBool = AtomicBool::new(false);

/// Formats a text in the operator's language, or in the language after `in`. The English template is its ID in the catalog.
///
/// Every placeholder must be passed as an argument, and the compiler checks that: `say!("{host} has {count} pods", host, count =
/// pods.len())`.
#[macro_export]
macro_rules! say {
    (@value $name:ident) => { &$name };
    (@value $name:ident $value:expr) => { &$value };
    (in $language:expr, $template:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        match ($($crate::say!(@value $name $($value)?),)*) {
            ($($name,)*) => $crate::language::translated($language, $template, &[$((stringify!($name), $name)),*])
                // `concat!` keeps `format!` from capturing a variable that is not named.
                .unwrap_or_else(|| format!(concat!($template) $(, $name = $name)*)),
        }
    };
    ($template:literal $($arguments:tt)*) => {
        $crate::say!(in $crate::language::Language::spoken(), $template $($arguments)*)
    };
}

/// A language that `kk` speaks, also in alerts and pages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[schemars(inline, extend("type" = "string"))]
pub enum Language {
    #[default]
    #[serde(rename = "en")]
    English,
    #[serde(rename = "zh")]
    Chinese,
}

impl Language {
    pub const ALL: &'static [Self] = &[Self::English, Self::Chinese];

    /// Returns the name used in files.
    pub const fn name(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Chinese => "zh",
        }
    }

    /// The language that the environment of this process asks for.
    pub fn of_process() -> Self {
        Self::of(|name| std::env::var(name).ok())
    }

    /// Makes this the current language.
    pub fn speak(self) {
        CHINESE.store(self == Self::Chinese, Ordering::Relaxed);
    }

    /// Returns the current language: English until [`Self::speak`] is called.
    pub fn spoken() -> Self {
        if CHINESE.load(Ordering::Relaxed) { Self::Chinese } else { Self::English }
    }

    /// Uses `KK_LANG` if set, otherwise the locale, provided that the terminal can show Chinese.
    fn of(variable: impl Fn(&str) -> Option<String>) -> Self {
        let set = |name: &str| variable(name).filter(|value| !value.is_empty());
        if let Some(wanted) = set("KK_LANG") {
            return if is_chinese(&wanted) { Self::Chinese } else { Self::English };
        }
        // The Linux console has no Chinese glyphs, and shows a box for each.
        let console = set("TERM").is_some_and(|terminal| terminal == "linux");
        let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().find_map(set);
        match locale {
            Some(locale) if is_chinese(&locale) && is_utf8(&locale) && !console => Self::Chinese,
            _ => Self::English,
        }
    }
}

/// `zh`, `zh_CN.UTF-8`, `zh-Hans`
fn is_chinese(locale: &str) -> bool {
    locale.to_ascii_lowercase().starts_with("zh")
}

/// `kk` writes UTF-8. A locale without a character set counts as UTF-8, which most terminals use.
fn is_utf8(locale: &str) -> bool {
    let set = locale.split_once('.').map(|(_, set)| set.to_ascii_lowercase().replace('-', ""));
    set.is_none_or(|set| set.starts_with("utf8"))
}
