//! The static pod of a load balancer: the kubelet runs it without an API server, and starts it again when its file changes.

use std::time::Duration;

use serde_json::{Map, Value};

use crate::digest::Digest;
use crate::host::part::{Absent, Part};
use crate::install::{Inputs, InstallError};

/// A pod that reads its configuration when it starts.
pub(super) struct StaticPod {
    /// Name of the pod; `NAME.yaml` is its template and its file.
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

    /// The pod with these files in its directory; `values` are what its template wants besides image and checksum.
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

    /// Other files for a pod that runs, without a bundle: of the pod only the checksum of its files changes.
    pub fn follows(&self, files: Vec<Part>, values: &Map<String, Value>) -> Vec<Part> {
        let (checksum, file, name) = (checksum(&files, values), self.file(), self.name);
        let mut parts = files;
        parts.push(Part::command(
            format!("Start {name} with it"),
            format!("grep -q 'kk.dev/config-sha256: {checksum}$' {file}"),
            // Beside its place and then renamed: the kubelet reads the directory at any time.
            format!(
                "sed 's|\\(kk.dev/config-sha256: \\).*|\\1{checksum}|' {file} > /etc/kubernetes/kk-{name}.yaml\n\
                 sync -- /etc/kubernetes/kk-{name}.yaml 2>/dev/null || sync\n\
                 mv -f /etc/kubernetes/kk-{name}.yaml {file}"
            ),
        ));
        parts.push(self.runs_with(&checksum));
        parts
    }

    /// Neither the pod nor its files are there.
    pub fn gone(&self) -> Vec<Part> {
        [self.file(), self.folder.to_owned()].map(|path| Part::Absent(Absent { path })).into()
    }

    /// The kubelet has seen the pod's new text and started it: before that, the old one answers.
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

/// Of the content of all files, and of what the pod is told itself: when one of them changes, it must be started again.
fn checksum(files: &[Part], values: &Map<String, Value>) -> String {
    let settings = if values.is_empty() { String::new() } else { Value::Object(values.clone()).to_string() };
    let texts = files.iter().filter_map(|part| match part {
        Part::File(file) => Some(file.content.expose()),
        _ => None,
    });
    Digest::of(texts.chain([settings.as_str()]).collect::<String>().as_bytes()).hex()
}
