//! Validates a cluster file beyond its schema. Pure: problems refer to YAML paths, not to positions in the file.

mod addons;
mod addresses;
mod artifact;
pub mod backups;
mod endpoint;
mod etc_hosts;
mod etcd;
mod folders;
mod harbor;
mod hosts;
mod kubernetes;
mod monitoring;
mod network;
mod registry;
mod roles;
mod system;

use super::{ClusterFile, names};
use crate::yaml::{Problem, YamlPath};
pub use hosts::architecture;
pub use registry::auths;
pub use roles::MASTER;

/// The `apiVersion` of both kinds.
pub const API_VERSION: &str = "kubekey.kubesphere.io/v1alpha2";

/// The `apiVersion` of KubeKey 1, whose files have nearly the same fields.
const KUBEKEY_1: &str = "kubekey.kubesphere.io/v1alpha1";

/// Returns all problems in the file of a cluster that is not installed yet.
pub fn validate_new(file: &ClusterFile) -> Vec<Problem> {
    let mut problems = Problems(validate(file));
    problems.0.extend(guards(file));
    problems.0
}

/// Returns the problems that are errors only for new clusters. Earlier releases accepted these values, so every command must keep working
/// on clusters that use them.
pub fn guards(file: &ClusterFile) -> Vec<Problem> {
    let mut problems = Problems::default();
    endpoint::guard(&file.spec, &mut problems);
    etc_hosts::guard(file, &mut problems);
    folders::guard(&file.spec, &mut problems);
    problems.0
}

/// Returns the problems that are errors for both new and existing clusters.
pub fn validate(file: &ClusterFile) -> Vec<Problem> {
    let spec = &file.spec;
    let mut problems = Problems::default();
    header(&file.api_version, &file.metadata.name, &mut problems);
    if let (KUBEKEY_1, Some(problem)) = (file.api_version.as_str(), problems.0.first_mut()) {
        let hint = "this file is for KubeKey 1: write v1alpha2, and remove the unknown keys";
        problem.hint = Some(hint.into());
    }
    hosts::check(spec, &mut problems);
    roles::check(spec, &mut problems);
    endpoint::check(spec, &mut problems);
    kubernetes::check(spec, &mut problems);
    etcd::check(spec, &mut problems);
    folders::check(spec, &mut problems);
    network::check(spec, &mut problems);
    registry::check(spec, &mut problems);
    system::check(spec, &mut problems);
    monitoring::check(spec, &mut problems);
    addons::check(spec, &mut problems);
    artifact::check(spec, &mut problems);
    backups::check(spec, &mut problems);
    problems.0
}

/// Checks the `apiVersion` and name, which every kind has.
pub fn header(api_version: &str, name: &str, problems: &mut Problems) {
    if api_version != API_VERSION {
        problems.add(YamlPath::of("apiVersion"), format!("apiVersion must be {API_VERSION}"));
    }
    if !names::is_object_name(name) {
        let hint = "letters, digits, \"-\", \"_\" and \".\", at most 63 of them, a letter or digit first and last";
        problems.add(YamlPath::of("metadata.name"), format!("{name:?} cannot be a name")).hint = Some(hint.into());
    }
}

/// Collects problems.
#[derive(Default)]
pub struct Problems(pub Vec<Problem>);

impl Problems {
    pub fn push(&mut self, problem: Problem) {
        self.0.push(problem);
    }

    /// Adds a problem and returns it, so that the caller can add a hint.
    pub fn add(&mut self, path: YamlPath, message: impl Into<String>) -> &mut Problem {
        self.0.push(Problem::new(path, message));
        let last = self.0.len() - 1;
        &mut self.0[last]
    }

    /// Checks that a value is in `known`. An empty value is valid only if `known` lists it.
    pub fn one_of(&mut self, path: YamlPath, given: &str, known: &[&str]) {
        if !known.contains(&given) {
            let named: Vec<&str> = known.iter().copied().filter(|known| !known.is_empty()).collect();
            let message = format!("{path} cannot be {given:?}; supported: {}", named.join(", "));
            self.push(Problem::new(path, message).did_you_mean(given, named));
        }
    }

    /// Checks that a port is not 0.
    pub fn port(&mut self, path: YamlPath, port: u16) {
        if port == 0 {
            let message = format!("{path} must be between 1 and 65535");
            self.add(path, message);
        }
    }

    /// Checks that a host path is absolute.
    pub fn absolute(&mut self, path: YamlPath, given: &str) {
        if !given.starts_with('/') || given.split('/').any(|part| part == "..") {
            let message = format!("{path} must be a path that begins with \"/\" and has no \"..\" in it");
            self.add(path, message);
        }
    }

    /// Checks command-line flags written as `flag=value` without the dashes.
    pub fn flags(&mut self, path: &YamlPath, flags: &[String]) {
        for (index, flag) in flags.iter().enumerate() {
            let path = path.index(index);
            let name = flag.split('=').next().unwrap_or_default();
            if let Some(bare) = name.strip_prefix('-') {
                let bare = bare.trim_start_matches('-').to_owned();
                let problem = self.add(path.clone(), format!("{path} must not begin with dashes"));
                problem.hint = Some(format!("write {bare}=…"));
            } else if name.is_empty() || !flag.contains('=') || name.contains(char::is_whitespace) {
                self.add(path.clone(), format!("{path} must look like flag=value"));
            }
        }
    }
}
