//! Chinese descriptions of file fields, loaded from `manifests/text/fields.zh.yaml` and keyed by the schema's English text.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::OnceLock;

use super::Language;

const TEXT: &str = include_str!("../../manifests/text/fields.zh.yaml");

/// English text → Chinese text.
pub type FieldTexts = BTreeMap<String, String>;

/// The texts that this `kk` was built with.
pub fn built_in() -> Result<FieldTexts, serde_saphyr::Error> {
    serde_saphyr::from_str(TEXT)
}

/// Returns a field's description in the current language.
pub fn meaning(english: &str) -> Cow<'_, str> {
    static READ: OnceLock<Option<FieldTexts>> = OnceLock::new();
    let texts = match Language::spoken() {
        Language::English => None,
        Language::Chinese => READ.get_or_init(|| built_in().ok()).as_ref(),
    };
    texts.and_then(|texts| texts.get(english)).map_or(Cow::Borrowed(english), |chinese| Cow::Borrowed(chinese))
}
