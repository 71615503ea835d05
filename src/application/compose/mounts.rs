//! The volumes, secrets and configs of a service of a Compose file.

use serde_json::Value;

use super::{Converter, Neighbor, dns_name, list, scalar};
use crate::application::{Data, Service, Setting};

/// A directory with more files is not packed into a ConfigMap.
const MOST_FILES: usize = 50;

/// `SOURCE:TARGET[:MODE]`, or the long syntax. An anonymous volume has no source.
struct Mount {
    source: String,
    target: String,
    read_only: bool,
}

impl Converter<'_> {
    pub(super) fn volumes(&mut self, key: &str, name: &str, entries: &Value, service: &mut Service) {
        let mut data = Data::default();
        for entry in list(entries) {
            let Some(Mount { source, target, read_only }) = self.mount(key, entry) else { continue };
            let relative = source.strip_prefix("./").unwrap_or(&source).trim_end_matches('/');
            let neighbor =
                if source.starts_with("./") || source == "." { (self.beside)(relative) } else { Neighbor::Nothing };
            match neighbor {
                _ if source.is_empty() => {
                    self.mention(key, format!("{target} is left out: it is lost when a pod is replaced"))
                }
                _ if source.ends_with("docker.sock") => {
                    self.open(key, format!("{target} is left out: nodes do not run Docker"))
                }
                _ if source.starts_with("..") || source.starts_with('~') => {
                    self.open(
                        key,
                        format!("{target} is left out: copy {source} beside the Compose file, and convert again"),
                    );
                }
                _ if source.starts_with('/') => {
                    service.host_paths.insert(target, format!("{source}{}", if read_only { ":ro" } else { "" }));
                }
                Neighbor::File(_) => drop(service.files.insert(target, relative.to_owned())),
                Neighbor::Directory(files) if files.len() > MOST_FILES => {
                    self.open(key, format!("{target} is left out: {source} has more than {MOST_FILES} files, so put them into the image"));
                }
                Neighbor::Directory(files) if !files.is_empty() => {
                    service.files.extend(files.iter().map(|file| {
                        (format!("{}/{file}", target.trim_end_matches('/')), format!("{relative}/{file}"))
                    }));
                    if !read_only {
                        self.mention(
                            key,
                            format!("the files of {source} are read-only; if the service keeps data there, use data"),
                        );
                    }
                }
                _ if source.starts_with("./") && (read_only || is_file_name(relative)) => {
                    self.open(key, format!("there is no file {source}: create it, and convert again"));
                }
                _ => {
                    self.note_sharing(key, name, &source);
                    let mut directory = dns_name(relative.rsplit('/').next().unwrap_or_default());
                    if data.paths.contains_key(&directory) {
                        directory = format!("{directory}-{}", data.paths.len());
                    }
                    data.paths.insert(directory, target);
                }
            }
        }
        if !data.paths.is_empty() {
            let name = format!("{}_size", dns_name(name).replace('-', "_"));
            data.size = self.setting(Setting { name, default: "10Gi".into(), ..Setting::default() });
            service.data = Some(data);
        }
    }

    fn mount(&mut self, key: &str, entry: &Value) -> Option<Mount> {
        if entry.is_object() {
            let source = if entry.get("source").is_some() { self.fixed(key, &entry["source"])? } else { String::new() };
            return Some(Mount {
                source,
                target: self.fixed(key, &entry["target"])?,
                read_only: entry["read_only"] == true,
            });
        }
        let text = self.fixed(key, entry)?;
        let (source, rest) = text.split_once(':').unwrap_or(("", &text));
        let (target, mode) = rest.split_once(':').unwrap_or((rest, ""));
        Some(Mount {
            source: source.to_owned(),
            target: target.to_owned(),
            read_only: mode.split(',').any(|one| one == "ro"),
        })
    }

    fn note_sharing(&mut self, key: &str, name: &str, source: &str) {
        let mounts = |entry: &Value| {
            entry["source"] == source || entry.as_str().is_some_and(|text| text.split(':').next() == Some(source))
        };
        let others = self.document["services"].as_object().into_iter().flatten();
        let mut others =
            others.filter(|(other, service)| *other != name && list(&service["volumes"]).iter().any(mounts));
        if let Some((other, _)) = others.next() {
            self.open(key, format!("{source} is shared with {other}, and each service gets a volume of its own"));
        }
        if self.document["volumes"][source].as_object().is_some_and(|options| options.keys().any(|key| key != "name")) {
            self.open(key, format!("the options of the volume {source} are left out: use storageClass"));
        }
    }

    /// Converts an item of `secrets` or `configs`.
    pub(super) fn granted(&mut self, key: &str, kind: &str, entry: &Value, service: &mut Service) {
        let Some(source) = scalar(entry.get("source").unwrap_or(entry)) else { return };
        let target = scalar(&entry["target"]).unwrap_or_else(|| source.clone());
        let directory = if kind == "secrets" { "/run/secrets/" } else { "/" };
        let target = if target.starts_with('/') { target } else { format!("{directory}{target}") };
        let content = match (kind, self.document[kind][&source]["file"].as_str()) {
            ("secrets", _) => {
                let name = dns_name(&source).replace('-', "_");
                self.mention(&name, "a secret setting: kk generates a password unless the site gives one");
                self.setting(Setting { name, secret: true, ..Setting::default() })
            }
            (_, Some(file)) => file.trim_start_matches("./").to_owned(),
            _ => return self.open(key, format!("{source} is left out: write it into a file, and name that in files")),
        };
        service.files.insert(target, content);
    }
}

/// Docker creates a directory if the source of a bind mount is missing, but a name such as `app.conf` indicates a file.
fn is_file_name(path: &str) -> bool {
    path.rsplit('/').next().is_some_and(|name| name.trim_start_matches('.').contains('.'))
}
