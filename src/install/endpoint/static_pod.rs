//! The static pod of a load balancer. The kubelet runs it without an API server, and restarts it when its manifest changes.

use std::time::Duration;

use serde_json::{Map, Value};

use crate::digest::Digest;
use crate::host::part::{Absent, Part};
use crate::install::{Inputs, InstallError};

/// A pod that reads its configuration when it starts.
pub(super) struct StaticPod {
    /// The pod name; its template and manifest are `NAME.yaml`.
    pub name: &'static str,
    /// The image, without its tag.
    pub image: &'static str,
    /// Its directory on the host.
    pub folder: &'static str,
}

impl StaticPod {
    fn file(&self) -> String {
        format!("/etc/kubernetes/manifests/{}.yaml", self.name)
    }

    /// Runs the pod with these files in its directory. `values` are the template's variables besides image and checksum.
    pub fn runs(
        &self,
        inputs: &Inputs,
        files: Vec<Part>,
        mut values: Map<String, Value>,
    ) -> Result<Vec<Part>, InstallError> {
        let checksum = checksum(&files, &values);
        values.insert("image".into(), inputs.image_in(self.image)?.into());
        values.insert("checksum".into(), checksum.clone().into());
        let pod = inputs.templates.render(&format!("{}.yaml", self.name), Value::Object(values))?;
        let mut parts = Vec::new();
        if !files.is_empty() {
            parts.push(Part::directory(self.folder));
            parts.extend(files);
        }
        parts.extend([Part::directory("/etc/kubernetes/manifests"), Part::file(self.file(), pod)]);
        parts.push(self.runs_with(&checksum));
        Ok(parts)
    }

    /// Updates the files of a running pod; needs no bundle. Only the checksum changes in the manifest.
    pub fn follows(&self, files: Vec<Part>, values: &Map<String, Value>) -> Vec<Part> {
        let (checksum, file, name) = (checksum(&files, values), self.file(), self.name);
        let mut parts = files;
        parts.push(Part::command(
            format!("Start {name} with it"),
            format!("grep -q 'kk.dev/config-sha256: {checksum}$' {file}"),
            // Write outside the manifest directory, then rename: the kubelet may read the directory at any time.
            format!(
                "sed 's|\\(kk.dev/config-sha256: \\).*|\\1{checksum}|' {file} > /etc/kubernetes/kk-{name}.yaml\n\
                 sync -- /etc/kubernetes/kk-{name}.yaml 2>/dev/null || sync\n\
                 mv -f /etc/kubernetes/kk-{name}.yaml {file}"
            ),
        ));
        parts.push(self.runs_with(&checksum));
        parts
    }

    /// Removes the pod and its files.
    pub fn gone(&self) -> Vec<Part> {
        [self.file(), self.folder.to_owned()].map(|path| Part::Absent(Absent { path })).into()
    }

    /// Waits until the kubelet has started the pod from the new manifest; until then, the old pod responds.
    fn runs_with(&self, checksum: &str) -> Part {
        let name = self.name;
        Part::wait(
            format!("Wait until {name} runs with this configuration"),
            format!(
                "crictl pods --name {name} --state ready -q 2>/dev/null | while read -r pod; do crictl inspectp \"$pod\"; done | grep -q {checksum}"
            ),
            Duration::from_secs(120),
        )
    }
}

/// Returns a checksum of all files and of the pod's own values, so that a change in any of them restarts the pod.
fn checksum(files: &[Part], values: &Map<String, Value>) -> String {
    let settings = if values.is_empty() { String::new() } else { Value::Object(values.clone()).to_string() };
    let texts = files.iter().filter_map(|part| match part {
        Part::File(file) => Some(file.content.expose()),
        _ => None,
    });
    Digest::of(texts.chain([settings.as_str()]).collect::<String>().as_bytes()).hex()
}
