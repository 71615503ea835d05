//! The checks of a service or store that do not depend on a site's setting values.

use std::collections::{BTreeMap, BTreeSet};

use super::{LONGEST, object_name, text, variables};
use crate::application::{ApplicationSpec, Data, PatchTarget, Port, ProbeEntry, Resources, Service, fill};
use crate::cluster::names;
use crate::cluster::validate::Problems;
use crate::quantity;
use crate::yaml::{Problem, YamlPath};

/// The Kubernetes limit for the length of a container port name.
const LONGEST_PORT_NAME: usize = 15;

pub(super) fn check(spec: &ApplicationSpec, path: &YamlPath, name: &str, service: &Service, problems: &mut Problems) {
    object_name(path.clone(), name, LONGEST, problems);
    if service.image.is_empty() {
        problems.add(path.key("image"), format!("{path} has no image"));
    } else if !fill::named(&service.image).is_empty() {
        let hint = "the bundle must have the image: write one service for each, and use `when`";
        problems.push(Problem::new(path.key("image"), "an image cannot depend on a setting").hint(hint));
    }
    for (key, value) in [("copies", &service.copies), ("schedule", &service.schedule), ("when", &service.when)] {
        text(spec, &path.key(key), value, true, problems);
    }
    if fill::named(&service.schedule).is_empty() && !service.schedule.is_empty() && !is_schedule(&service.schedule) {
        let message = format!("invalid schedule {:?}", service.schedule);
        let hint = "write one such as \"0 3 * * *\": minute, hour, day, month, weekday";
        problems.push(Problem::new(path.key("schedule"), message).hint(hint));
    }
    for (key, words) in [("run", &service.run), ("args", &service.args)] {
        words.iter().enumerate().for_each(|(at, word)| text(spec, &path.key(key).index(at), word, false, problems));
    }
    variables(spec, &path.key("env"), &service.env, problems);
    resources(spec, &path.key("resources"), &service.resources, problems);
    ports(spec, path, service, problems);
    mounts(spec, path, service, problems);
    for (key, probe) in [("ready", &service.ready), ("alive", &service.alive)] {
        one_probe(spec, &path.key(key), probe, service, problems);
    }
    if let Some(metrics) = &service.metrics {
        page(&path.key("metrics"), &metrics.path, metrics.port.or(service.first_tcp_port()), problems);
    }
    for (key, value) in &service.node_selector {
        text(spec, &path.key("nodeSelector").key(key), value, true, problems);
        if !names::is_label_key(key) {
            problems.add(path.key("nodeSelector").key(key), format!("{key:?} cannot be the name of a label"));
        }
    }
    patches(spec, &path.key("patch"), service, problems);
}

pub(super) fn resources(spec: &ApplicationSpec, path: &YamlPath, resources: &Resources, problems: &mut Problems) {
    let limits = resources.limits.iter().flat_map(|limits| [&limits.cpu, &limits.memory]);
    limits.chain([&resources.cpu, &resources.memory]).for_each(|value| text(spec, path, value, true, problems));
}

/// Returns each port with its YAML path.
pub(super) fn located_ports(path: &YamlPath, service: &Service) -> Vec<(YamlPath, Port)> {
    let single = service.all_ports().into_iter().take(usize::from(service.port.is_some()));
    let listed =
        service.ports.iter().enumerate().filter_map(|(at, one)| Some((path.key("ports").index(at), one.port()?)));
    single.map(|port| (path.clone(), port)).chain(listed).collect()
}

fn ports(spec: &ApplicationSpec, path: &YamlPath, service: &Service, problems: &mut Problems) {
    if service.port.is_some() && !service.ports.is_empty() {
        problems.add(path.key("port"), "a service has either port or ports");
    }
    for (key, given) in [("address", &service.address), ("nodePort", &service.node_port)] {
        if !given.is_empty() && service.port.is_none() {
            let problem = problems.add(path.key(key), format!("{path} has no port to forward to"));
            problem.hint = (!service.ports.is_empty()).then(|| format!("move {key} into an item of ports"));
        }
    }
    for index in (0..service.ports.len()).filter(|index| service.ports[*index].port().is_none()) {
        let hint = "write 8080, 1700/udp, or {port: 8080, nodePort: 30080}";
        problems.push(Problem::new(path.key("ports").index(index), "invalid port").hint(hint));
    }
    let (mut names, mut numbers) = (BTreeSet::new(), BTreeSet::new());
    for (path, port) in located_ports(path, service) {
        problems.port(path.key("port"), port.port);
        object_name(path.key("name"), &port.name, LONGEST_PORT_NAME, problems);
        for (key, value) in [("address", &port.address), ("nodePort", &port.node_port), ("path", &port.path)] {
            text(spec, &path.key(key), value, true, problems);
        }
        if !names.insert(port.name.clone()) || !numbers.insert((port.port, port.protocol)) {
            problems.add(path.clone(), "another port of the service has this name or number");
        }
        if !port.address.is_empty() && !port.protocol.is_tcp() {
            problems.add(path.key("address"), "an address serves HTTP: use nodePort for UDP");
        }
        if port.address.is_empty() && !port.path.is_empty() {
            problems.add(path.key("path"), "a path needs an address");
        }
    }
}

fn mounts(spec: &ApplicationSpec, path: &YamlPath, service: &Service, problems: &mut Problems) {
    for (place, source) in &service.files {
        let path = path.key("files").key(place);
        problems.absolute(path.clone(), place);
        if source.starts_with('/') || source.split('/').any(|part| part == "..") {
            problems.add(path.clone(), format!("{source} must be beside the Application, or in a directory there"));
        }
        text(spec, &path, source, false, problems);
    }
    for (place, source) in &service.host_paths {
        problems.absolute(path.key("hostPaths").key(place), place);
        text(spec, &path.key("hostPaths").key(place), source, true, problems);
    }
    if let Some(data) = &service.data {
        volume(spec, &path.key("data"), data, problems);
        if !service.schedule.is_empty() {
            problems.add(path.key("data"), "a service with a schedule cannot have a volume of its own");
        }
    }
    let of_data = service.data.iter().flat_map(|data| data.paths.values().chain([&data.path]));
    let mut counts: BTreeMap<&String, usize> = BTreeMap::new();
    of_data
        .chain(service.files.keys())
        .chain(service.host_paths.keys())
        .for_each(|one| *counts.entry(one).or_default() += 1);
    for (place, _) in counts.into_iter().filter(|(_, count)| *count > 1) {
        problems.add(path.clone(), format!("{place} is mounted twice"));
    }
}

fn volume(spec: &ApplicationSpec, path: &YamlPath, data: &Data, problems: &mut Problems) {
    if data.paths.is_empty() {
        problems.absolute(path.key("path"), &data.path);
    } else if !data.path.is_empty() {
        problems.add(path.key("path"), "a volume has either path or paths");
    }
    for (name, place) in &data.paths {
        object_name(path.key("paths").key(name), name, LONGEST, problems);
        problems.absolute(path.key("paths").key(name), place);
    }
    text(spec, &path.key("size"), &data.size, true, problems);
    text(spec, &path.key("storageClass"), &data.storage_class, true, problems);
    if fill::named(&data.size).is_empty() && quantity::parse_quantity(&data.size).is_none_or(|size| size == 0) {
        let message = format!("invalid volume size {:?}", data.size);
        problems.push(Problem::new(path.key("size"), message).hint("write one such as 10Gi"));
    }
}

fn one_probe(spec: &ApplicationSpec, path: &YamlPath, entry: &ProbeEntry, service: &Service, problems: &mut Problems) {
    match entry {
        ProbeEntry::Path(page) => as_it_is(path, page, problems),
        ProbeEntry::Long(probe) if probe.run.is_empty() => {
            page(path, &probe.path, probe.port.or(service.first_tcp_port()), problems);
        }
        ProbeEntry::Long(probe) => {
            probe.run.iter().for_each(|word| text(spec, &path.key("run"), word, true, problems));
            if probe.port.is_some() || !probe.path.is_empty() {
                problems.add(path.clone(), "a probe has either run, or port and path");
            }
        }
    }
}

fn page(path: &YamlPath, page: &str, port: Option<u16>, problems: &mut Problems) {
    if !page.is_empty() {
        problems.absolute(path.key("path"), page);
        as_it_is(&path.key("path"), page, problems);
    }
    match port {
        Some(port) => problems.port(path.key("port"), port),
        None => drop(problems.add(path.clone(), format!("{path} needs a TCP port, and the service has none"))),
    }
}

/// Checks that a URL path contains no placeholders.
pub(super) fn as_it_is(path: &YamlPath, value: &str, problems: &mut Problems) {
    if !fill::named(value).is_empty() {
        problems.add(path.clone(), format!("{path} is used unchanged: settings cannot be used there"));
    }
}

fn patches(spec: &ApplicationSpec, path: &YamlPath, service: &Service, problems: &mut Problems) {
    let ports = if service.schedule.is_empty() { service.all_ports() } else { Vec::new() };
    let mut targets = vec![PatchTarget::Pod, service.workload()];
    targets.extend((!ports.is_empty()).then_some(PatchTarget::Service));
    targets.extend(ports.iter().any(|port| !port.address.is_empty()).then_some(PatchTarget::Ingress));
    let kinds: Vec<&str> = targets.into_iter().map(PatchTarget::kind).collect();
    for (kind, patch) in &service.patch {
        let path = path.key(kind);
        if !kinds.contains(&kind.as_str()) {
            problems.add(path.clone(), format!("the service has no {kind} to patch, only {}", kinds.join(", ")));
        }
        let is_part =
            |(key, value): (&String, &serde_json::Value)| ["metadata", "spec"].contains(&&**key) && value.is_object();
        let renames = ["name", "namespace"].iter().any(|key| patch["metadata"].get(key).is_some());
        if renames || !patch.as_object().is_some_and(|fields| fields.iter().all(is_part)) {
            problems.add(path.clone(), "a patch has metadata and spec, and cannot change a name or a namespace");
        }
        text(spec, &path, &patch.to_string(), true, problems);
    }
}

/// Whether `text` has five cron fields or is a macro such as `@daily`.
pub(super) fn is_schedule(text: &str) -> bool {
    let field = |field: &str| field.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"*,-/?".contains(&byte));
    text.starts_with('@') || (text.split_ascii_whitespace().count() == 5 && text.split_ascii_whitespace().all(field))
}
