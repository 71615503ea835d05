//! `kk config template`: prints the built-in templates, as a reference and a starting point for overrides.

use crate::error::{JobError, Kind};
use crate::install::concerns::built_in_templates;
use crate::yaml::nearest;

/// The names of all templates.
pub fn names() -> impl Iterator<Item = &'static str> {
    built_in_templates().into_iter().map(|(name, _)| name)
}

/// The text of the template of this name.
pub fn text(name: &str) -> Result<&'static str, JobError> {
    let found = built_in_templates().into_iter().find(|(known, _)| *known == name);
    found.map(|(_, text)| text).ok_or_else(|| {
        let error = JobError::new(Kind::Usage, format!("there is no template {name:?}"));
        match nearest(name, names()) {
            Some(near) => error.hint(format!("did you mean {near:?}?")),
            None => error.hint("kk config template lists all of them"),
        }
    })
}
