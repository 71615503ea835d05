//! The tools with which release scripts reach a cluster, and their working directory.

use super::HelmHome;
use crate::host::quote;
use crate::install::kubernetes::{ADMIN_CONF, KUBECTL};
use crate::install::shell;

/// kubectl, Helm and a directory: on a control plane, or on the machine where `kk` runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tools {
    /// The kubectl command with its flags, as shell code.
    kubectl: String,
    /// Path of Helm.
    helm: String,
    kubeconfig: String,
    folder: String,
    /// The owner of the files in the directory.
    owner: String,
}

impl Tools {
    /// Returns the tools of a control plane, with cluster administrator permissions.
    pub fn on_control_plane(home: HelmHome) -> Self {
        Self {
            kubectl: KUBECTL.to_owned(),
            helm: home.helm(),
            kubeconfig: ADMIN_CONF.to_owned(),
            folder: home.folder().to_owned(),
            owner: "root".to_owned(),
        }
    }

    /// Returns tools that use this kubeconfig. Files are owned by the user with ID `user`.
    pub fn with_kubeconfig(kubeconfig: &str, kubectl: &str, helm: &str, folder: &str, user: u32) -> Self {
        let (program, config, cache) = (quote(kubectl), quote(kubeconfig), quote(&format!("{folder}/cache")));
        Self {
            // The user's kuberc preferences are meant for interactive use.
            kubectl: format!("KUBERC=off {program} --kubeconfig {config} --cache-dir {cache} --request-timeout 20s"),
            helm: helm.to_owned(),
            kubeconfig: kubeconfig.to_owned(),
            folder: folder.to_owned(),
            owner: user.to_string(),
        }
    }

    /// Returns the kubectl command with its flags, as shell code.
    pub fn kubectl(&self) -> &str {
        &self.kubectl
    }

    /// Returns the directory for release sources and Helm's own files.
    pub fn folder(&self) -> &str {
        &self.folder
    }

    /// Returns the owner of the files in [`Tools::folder`].
    pub fn owner(&self) -> &str {
        &self.owner
    }

    /// Returns the variables needed by every script that calls Helm: see [`shell::values`].
    pub(in crate::install) fn values(&self) -> [(&'static str, &str); 2] {
        [("program", &self.helm), ("kubeconfig", &self.kubeconfig)]
    }

    /// Returns the shell function `kk_kubectl`.
    pub(in crate::install) fn functions(&self) -> String {
        shell::function("kubectl", &self.kubectl)
    }
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    #[test]
    fn names_of_files_are_words_of_the_shell() {
        let folder = tempfile::tempdir().unwrap();
        let program = folder.path().join("it's kubectl");
        std::fs::write(&program, "#!/bin/sh\nprintf '%s|' \"$KUBERC\" \"$@\"\n").unwrap();
        assert!(Command::new("chmod").arg("+x").arg(&program).status().unwrap().success());
        let tools = Tools::with_kubeconfig("/a b/config", program.to_str().unwrap(), "helm", "/c d", 1000);
        let script = format!("{}kk_kubectl get pods", tools.functions());
        let output = Command::new("sh").args(["-c", &script]).output().unwrap();
        let said = String::from_utf8_lossy(&output.stdout);
        assert_eq!(said, "off|--kubeconfig|/a b/config|--cache-dir|/c d/cache|--request-timeout|20s|get|pods|");
    }
}
