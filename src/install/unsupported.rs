//! Cluster file settings that `kk` does not support, and rejects before it touches any host.
//!
//! Every field is either used by the planner or rejected by its concern. Settings of an option that is not selected, such as Calico's with
//! `plugin: flannel`, have no effect and are ignored.

use std::fmt;

use crate::yaml::YamlPath;

/// A field that is parsed and shown, but not implemented.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unsupported {
    /// The path in the cluster file, such as `spec.registry.type`.
    pub path: YamlPath,
    /// The explanation, as a full sentence.
    pub sentence: String,
}

impl fmt::Display for Unsupported {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.path, self.sentence)
    }
}

/// The fields that concerns reject or ignore.
#[derive(Default)]
pub struct Refusals {
    pub(super) refused: Vec<Unsupported>,
    pub(super) noted: Vec<Unsupported>,
}

impl Refusals {
    /// Refuses the field.
    pub fn add(&mut self, path: YamlPath, sentence: impl Into<String>) {
        self.refused.push(Unsupported { path, sentence: sentence.into() });
    }

    /// Refuses the field if it is set.
    pub fn when(&mut self, set: bool, path: &str, sentence: &str) {
        if set {
            self.add(YamlPath::of(path), sentence);
        }
    }

    /// Reports a field that has no effect, if it is set. The cluster behaves as the user expects without it.
    pub fn note(&mut self, set: bool, path: &str, sentence: &str) {
        if set {
            self.noted.push(Unsupported { path: YamlPath::of(path), sentence: sentence.into() });
        }
    }

    /// Refuses an option that `kk` does not install; `installed` lists the supported ones.
    pub fn choice(&mut self, path: &str, chosen: &str, installed: &[&str]) {
        let known = installed.join(" and ");
        let verb = if installed.len() == 1 { "is" } else { "are" };
        self.add(YamlPath::of(path), format!("kk does not install {chosen} yet; {known} {verb} what it installs."));
    }
}

#[cfg(test)]
mod tests;
