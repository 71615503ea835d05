//! Manifest validation beyond the schema. Pure: problems have YAML paths, not positions.

use reqwest::Url;
use semver::Version;

use super::{ALL, Iso, ManifestEtcd, ManifestFile, ManifestSpec};
use crate::cluster::names;
use crate::cluster::validate::{Problems, architecture, auths, header};
use crate::oci::Reference;
use crate::preset;
use crate::yaml::{Problem, YamlPath};

/// Returns all problems of a manifest.
pub fn validate(file: &ManifestFile) -> Vec<Problem> {
    let spec = &file.spec;
    let all = YamlPath::of("spec");
    let mut problems = Problems::default();
    header(&file.api_version, &file.metadata.name, &mut problems);
    for (index, arch) in spec.arches.iter().enumerate() {
        architecture(all.key("arches").index(index), arch, &mut problems);
    }
    operating_systems(spec, &mut problems);
    distributions(spec, &mut problems);
    addons(spec, &mut problems);
    for (index, runtime) in spec.components.container_runtimes.iter().enumerate() {
        let path = all.key("components").key("containerRuntimes").index(index);
        problems.one_of(path.key("type"), &runtime.kind, &["containerd", "docker"]);
        if runtime.version.is_empty() {
            problems.add(path.key("version"), format!("{path}.version is empty"));
        }
    }
    for (name, version) in spec.components.wanted() {
        // Versions become parts of paths and URLs.
        if !version.is_empty() && !names::is_label_value(&version.replace('+', "-")) {
            let path = all.key("components").key(&name);
            problems.add(path, format!("{version:?} cannot be a version of {name}"));
        }
    }
    etcd_via(&spec.components.etcd, &mut problems);
    for (index, image) in spec.images.iter().enumerate() {
        let path = all.key("images").index(index);
        own_arches(&path, image.arches(), &mut problems);
        if let Err(error) = image.reference().parse::<Reference>() {
            problems.add(path, error.to_string());
        }
    }
    for (index, required) in spec.signatures.iter().flat_map(|signatures| &signatures.required).enumerate() {
        if required.key_files.is_empty() {
            let path = all.key("signatures").key("required").index(index).key("keyFiles");
            problems.add(path.clone(), format!("{path} is empty: no signature could match"));
        }
    }
    auths(&all.key("registry").key("auths"), &spec.registry.auths, &mut problems);
    charts(spec, &mut problems);
    files(spec, &mut problems);
    problems.0
}

/// Validates an image's own architectures. These may be any that a registry has, not only those supported for hosts.
fn own_arches(path: &YamlPath, arches: &[String], problems: &mut Problems) {
    let word = |part: &str| !part.is_empty() && names::is_label_value(part);
    for (index, arch) in arches.iter().enumerate() {
        let place = path.key("arches").index(index);
        if arch == ALL && arches.len() > 1 {
            problems.add(place, format!("{ALL:?} cannot be combined: it means everything in the index of the image"));
        } else if !arch.split('/').all(word) || arch.split('/').count() > 3 {
            problems.add(place, format!("{arch:?} is not an architecture: write amd64, arm64, arm/v7, or {ALL}"));
        }
    }
}

/// Hosts get the highest etcd version, so the intermediate versions must be lower.
fn etcd_via(etcd: &ManifestEtcd, problems: &mut Problems) {
    let path = YamlPath::of("spec.components.etcd");
    let read = |text: &str| Version::parse(text.strip_prefix('v').unwrap_or(text)).ok();
    let version = read(&etcd.version);
    for (index, via) in etcd.via.iter().enumerate() {
        if read(via).is_none_or(|via| version.as_ref().is_none_or(|version| via >= *version)) {
            let message = match etcd.version.is_empty() {
                true => format!("{path}.via is set to {via:?}, but the version is missing"),
                false => format!("{via:?} is not a version of etcd before {}", etcd.version),
            };
            problems.add(path.key("via").index(index), message);
        }
    }
}

fn operating_systems(spec: &ManifestSpec, problems: &mut Problems) {
    for (index, system) in spec.operating_systems.iter().enumerate() {
        let path = YamlPath::of("spec.operatingSystems").index(index);
        architecture(path.key("arch"), &system.arch, problems);
        for (key, text) in [("id", &system.id), ("version", &system.version)] {
            if text.is_empty() || !names::is_label_value(text) {
                problems.add(path.key(key), format!("{path}.{key} must be that of os-release, not {text:?}"));
            }
        }
        // KubeKey writes empty fields for an ISO that does not exist yet.
        let named = |iso: &&Iso| !iso.local_path.is_empty() || !iso.url.is_empty() || !iso.checksum.is_empty();
        if let Some(iso) = system.repository.iso.as_ref().filter(named) {
            let path = path.key("repository").key("iso");
            let Iso { local_path, url, checksum } = iso;
            source(&path, local_path, url, checksum, problems);
        }
    }
}

fn distributions(spec: &ManifestSpec, problems: &mut Problems) {
    let distributions = &spec.kubernetes_distributions;
    for (index, distribution) in distributions.iter().enumerate() {
        let path = YamlPath::of("spec.kubernetesDistributions").index(index);
        problems.one_of(path.key("type"), &distribution.kind, &["kubernetes", "k3s", "k8e"]);
        if let Some(hint) = names::version_trouble(&distribution.version) {
            let message = format!("{:?} is not a version of Kubernetes", distribution.version);
            problems.push(Problem::new(path.key("version"), message).hint(hint));
        }
        if let Some(other) = distributions.first().filter(|first| first.kind != distribution.kind) {
            let message = format!("{path} is of type {}, and the one before of {}", distribution.kind, other.kind);
            problems.push(Problem::new(path, message).hint("write a manifest for each type"));
        }
    }
}

fn addons(spec: &ManifestSpec, problems: &mut Problems) {
    for (index, name) in spec.addons.iter().enumerate() {
        if let Err(error) = preset::text(name) {
            problems.add(YamlPath::of("spec.addons").index(index), error.to_string());
        }
    }
    let Ok(addons) = preset::with_needs(spec.addons.iter().map(String::as_str)) else { return };
    for (index, image) in spec.addon_images.iter().enumerate() {
        let replaces = |(name, _): &(String, _)| !preset::replaced_images(name, std::slice::from_ref(image)).is_empty();
        if image.parse::<crate::oci::Reference>().is_err() || !addons.iter().any(replaces) {
            let message = format!("{image:?} replaces no image of an addon whose chart is part of kk");
            let hint = "write the full name with a tag; for a published chart, list it in spec.charts and its images in spec.images";
            problems.push(Problem::new(YamlPath::of("spec.addonImages").index(index), message).hint(hint));
        }
    }
}

fn charts(spec: &ManifestSpec, problems: &mut Problems) {
    for (index, chart) in spec.charts.iter().enumerate() {
        let path = YamlPath::of("spec.charts").index(index);
        // Both become parts of a path.
        if !names::is_label_value(&chart.name) || chart.name.is_empty() {
            problems.add(path.key("name"), format!("{:?} cannot be the name of a chart", chart.name));
        }
        if names::chart_version(&chart.version).is_none() {
            let message = format!("{:?} is not the version of a chart", chart.version);
            let hint = "charts have versions such as 1.2.3; name one of them, not a range";
            problems.push(Problem::new(path.key("version"), message).hint(hint));
        }
        if chart.repo.is_empty() == chart.path.is_empty() {
            let which = if chart.repo.is_empty() { "neither repo nor path" } else { "both repo and path; name one" };
            problems.add(path.clone(), format!("{path} has {which}"));
        }
        if !chart.repo.is_empty()
            && let Some(trouble) = address_trouble(&chart.repo, &["https://", "http://", "oci://"])
        {
            problems.add(path.key("repo"), format!("{path}.repo {trouble}"));
        }
        checksum_of(&path, &chart.checksum, problems);
    }
}

fn files(spec: &ManifestSpec, problems: &mut Problems) {
    let mut seen: Vec<&str> = Vec::new();
    for (index, file) in spec.files.iter().enumerate() {
        let path = YamlPath::of("spec.files").index(index);
        let part = |part: &str| !part.is_empty() && part != "." && part != ".." && !part.contains(['\\', '\0']);
        if !file.name.split('/').all(part) {
            problems.add(path.key("name"), format!("{:?} cannot be the name of a file below files/", file.name));
        } else if seen.contains(&file.name.as_str()) {
            problems.add(path.key("name"), format!("another file has the name {:?}", file.name));
        }
        seen.push(&file.name);
        source(&path, &file.local_path, &file.url, &file.checksum, problems);
    }
}

/// Checks where a file comes from, and its checksum.
fn source(path: &YamlPath, local_path: &str, url: &str, checksum: &str, problems: &mut Problems) {
    if local_path.is_empty() && url.is_empty() {
        problems.add(path.clone(), format!("{path} has neither localPath nor url"));
    }
    if !url.is_empty()
        && let Some(trouble) = address_trouble(url, &["https://", "http://"])
    {
        problems.add(path.key("url"), format!("{path}.url {trouble}"));
    }
    checksum_of(path, checksum, problems);
}

/// Returns the problem with a URL, if any. Does not quote the URL, which may contain a password.
fn address_trouble(text: &str, schemes: &[&str]) -> Option<String> {
    if !schemes.iter().any(|scheme| text.starts_with(scheme)) {
        let (last, first) = schemes.split_last()?;
        return Some(format!("must begin with {} or {last}", first.join(", ")));
    }
    match Url::parse(text) {
        Err(error) => Some(format!("is not a valid address: {error}")),
        Ok(url) if !url.username().is_empty() || url.password().is_some() => {
            Some("contains a user name or password, and the manifest is part of the bundle: remove them".to_owned())
        }
        Ok(url) if url.host_str().is_none_or(str::is_empty) => Some("has no host".to_owned()),
        Ok(_) => None,
    }
}

fn checksum_of(path: &YamlPath, checksum: &str, problems: &mut Problems) {
    let hex = checksum.strip_prefix("sha256:").unwrap_or(checksum);
    if !hex.is_empty() && !is_hex(hex, 64) {
        problems.add(path.key("checksum"), format!("{path}.checksum must be the 64 hex digits of a SHA-256"));
    }
}

fn is_hex(text: &str, length: usize) -> bool {
    text.len() == length && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_lies_on_the_way_to_an_etcd_is_lower_than_it() {
        let told = |version: &str, via: &[&str]| {
            let mut problems = Problems::default();
            let via = via.iter().map(ToString::to_string).collect();
            etcd_via(&ManifestEtcd { version: version.into(), via }, &mut problems);
            problems.0.into_iter().map(|problem| problem.message).collect::<Vec<_>>().join("\n")
        };
        assert_eq!(told("v3.6.15", &["v3.5.26"]), "");
        assert_eq!(told("v3.5.26", &["v3.6.15"]), "\"v3.6.15\" is not a version of etcd before v3.5.26");
        assert!(told("", &["v3.5.26"]).contains("but the version is missing"));
    }
}
