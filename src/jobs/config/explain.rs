//! `kk explain`: one field of the cluster file, the manifest or an Application.

use serde::Serialize;

use super::view;
use crate::error::{JobError, Kind};
use crate::install::concerns;
use crate::install::fields::FieldChange;
use crate::yaml::{self, Unknown, YamlField};

/// A field, and the kind of file that it belongs to.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Explained {
    /// `Cluster`, `Manifest` or `Application`.
    pub kind: &'static str,
    #[serde(flatten)]
    pub field: YamlField,
    /// The effect of changing the field on a running cluster, if kk uses the field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_change: Option<String>,
}

/// Explains the field at a path such as `spec.network.calico`. A `cluster.`, `manifest.` or `application.` prefix selects the kind; without
/// one, the kinds are searched in this order.
pub fn run(path: &str) -> Result<Explained, JobError> {
    let kinds = [
        ("Cluster", view::cluster_schema()),
        ("Manifest", view::manifest_schema()),
        ("Application", view::application_schema()),
    ];
    let (first, rest) = path.split_once('.').unwrap_or((path, ""));
    let named = kinds.iter().find(|(kind, _)| kind.eq_ignore_ascii_case(first));
    let (kinds, path) = match named {
        Some(one) => (std::slice::from_ref(one), rest),
        None => (kinds.as_slice(), path),
    };
    let mut unknown = Vec::new();
    for (kind, schema) in kinds {
        match yaml::field(schema, path) {
            Ok(field) => {
                let after_change = after_change(&field.path).filter(|_| *kind == "Cluster");
                return Ok(Explained { kind, field, after_change });
            }
            Err(one) => unknown.push((*kind, one)),
        }
    }
    Err(no_such_field(&unknown))
}

/// Describes the effect of changing the field, from its row in its concern.
fn after_change(path: &str) -> Option<String> {
    let row = concerns::all().flat_map(|concern| concern.fields).find(|row| row.path == path)?;
    let text = match row.change {
        FieldChange::Followed(how) => format!("kk apply: {how}"),
        FieldChange::Fixed(fixed) => format!("refused: {}. Instead: {}", fixed.because, fixed.instead),
        FieldChange::Elsewhere(whom) => format!("nothing: {whom}"),
    };
    Some(text.replace('`', ""))
}

/// Builds the error for an unknown path: where it stops matching in the best-matching file, and similar fields.
fn no_such_field(unknown: &[(&str, Unknown)]) -> JobError {
    let Some((kind, furthest)) = unknown.iter().rev().max_by_key(|(_, one)| one.parent.len()) else {
        return JobError::new(Kind::Usage, "there is no such field");
    };
    let parent = if furthest.parent.is_empty() { format!("the {kind} file") } else { furthest.parent.clone() };
    let mut error = JobError::new(Kind::Usage, format!("{parent} has no field {:?}", furthest.name));
    // Suggest fields with exactly this name, if any file has one; otherwise those with a similar spelling.
    let exact = |one: &Unknown, near: &str| near.rsplit('.').next() == Some(one.name.as_str());
    let any_exact = unknown.iter().any(|(_, one)| one.near.iter().any(|near| exact(one, near)));
    for (kind, one) in unknown {
        for near in one.near.iter().filter(|near| !any_exact || exact(one, near)).take(5) {
            error = error.hint(format!("did you mean kk explain {}.{near}?", kind.to_lowercase()));
        }
    }
    match error.hints.is_empty() {
        true => error.hint("kk explain cluster.spec, manifest.spec and application.spec list the fields"),
        false => error,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::language::fields::built_in;

    /// Collects all texts of a field and its descendants.
    fn texts(field: &YamlField, found: &mut BTreeSet<String>) {
        found.insert(field.meaning.clone());
        found.extend(field.choices.iter().map(|choice| choice.meaning.clone()));
        field.fields.iter().for_each(|below| texts(below, found));
    }

    #[test]
    fn every_field_has_a_chinese_text_and_no_text_is_left_over() {
        let mut wanted = BTreeSet::new();
        for kind in ["cluster", "manifest", "application"] {
            texts(&run(kind).unwrap().field, &mut wanted);
        }
        let changes = concerns::all().flat_map(|concern| concern.fields).filter_map(|row| match row.change {
            FieldChange::Followed(text) | FieldChange::Elsewhere(text) => Some(text.replace('`', "")),
            // Error messages use the same texts: see `messages.zh.yaml`.
            FieldChange::Fixed(_) => None,
        });
        wanted.extend(changes);
        wanted.remove("");
        let known = built_in().unwrap();
        let missing: Vec<String> =
            wanted.iter().filter(|text| !known.contains_key(*text)).map(|text| format!("{text:?}: ")).collect();
        let over: Vec<&String> = known.keys().filter(|text| !wanted.contains(*text)).collect();
        assert!(
            missing.is_empty() && over.is_empty(),
            "manifests/text/fields.zh.yaml does not fit the fields. Missing:\n{}\nLeft over: {over:#?}",
            missing.join("\n")
        );
        let han = |text: &str| text.chars().any(|letter| ('\u{4e00}'..='\u{9fff}').contains(&letter));
        // Lists of values and names are the same in both languages.
        let same = known.iter().filter(|(english, chinese)| !han(chinese) && english.split(' ').count() > 9);
        assert_eq!(same.map(|(english, _)| english).collect::<Vec<_>>(), Vec::<&String>::new());
    }

    #[test]
    fn the_kind_is_found_by_the_field() {
        let kind = |path: &str| run(path).map(|explained| explained.kind).map_err(|error| error.hints);
        assert_eq!(kind("spec.network.plugin"), Ok("Cluster"));
        assert_eq!(kind("spec.kubernetesDistributions"), Ok("Manifest"));
        assert_eq!(kind("spec"), Ok("Cluster"));
        assert_eq!(kind("Manifest.spec"), Ok("Manifest"));
        assert_eq!(
            kind("zebra"),
            Err(vec!["kk explain cluster.spec, manifest.spec and application.spec list the fields".into()])
        );
        assert_eq!(kind("calico"), Err(vec!["did you mean kk explain cluster.spec.network.calico?".into()]));
        assert!(run("spec.network.calico.ipipMode").unwrap().after_change.is_some());
    }
}
