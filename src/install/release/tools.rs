//! By what scripts about releases reach a cluster, and where they keep files.

use super::HelmHome;
use crate::host::quote;
use crate::install::kubernetes::{ADMIN_CONF, KUBECTL};
use crate::install::shell;

/// kubectl, Helm and a directory: on a control plane, or on the machine where `kk` runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tools {
    /// With its flags; text of the shell.
    kubectl: String,
    /// Path of Helm.
    helm: String,
    kubeconfig: String,
    folder: String,
    /// Who owns the files in there.
    owner: String,
}

impl Tools {
    /// Those of a control plane, with the rights of the cluster's administrator.
    pub fn on_control_plane(home: HelmHome) -> Self {
        Self {
            kubectl: KUBECTL.to_owned(),
            helm: home.helm(),
            kubeconfig: ADMIN_CONF.to_owned(),
            folder: home.folder().to_owned(),
            owner: "root".to_owned(),
        }
    }

    /// Others, with the rights of this kubeconfig. Files are those of the user with this number.
    pub fn with_kubeconfig(kubeconfig: &str, kubectl: &str, helm: &str, folder: &str, user: u32) -> Self {
        let (program, config, cache) = (quote(kubectl), quote(kubeconfig), quote(&format!("{folder}/cache")));
        Self {
            // What the user has set for kubectl in kuberc is for people.
            kubectl: format!("KUBERC=off {program} --kubeconfig {config} --cache-dir {cache} --request-timeout 20s"),
            helm: helm.to_owned(),
            kubeconfig: kubeconfig.to_owned(),
            folder: folder.to_owned(),
            owner: user.to_string(),
        }
    }

    /// kubectl with its flags; text of the shell.
    pub fn kubectl(&self) -> &str {
        &self.kubectl
    }

    /// What releases are made from, and what Helm keeps.
    pub fn folder(&self) -> &str {
        &self.folder
    }

    /// Who owns the files in [`Tools::folder`].
    pub fn owner(&self) -> &str {
        &self.owner
    }

    /// What every script needs that calls Helm: see [`shell::values`].
    pub(in crate::install) fn values(&self) -> [(&'static str, &str); 2] {
        [("program", &self.helm), ("kubeconfig", &self.kubeconfig)]
    }

    /// The function `kk_kubectl`.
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
