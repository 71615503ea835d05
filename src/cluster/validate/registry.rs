//! The private registry and how registries are reached.

use std::collections::BTreeMap;

use secrecy::ExposeSecret;

use super::Problems;
use crate::cluster::{ClusterSpec, Host, PULL_PORT, RegistryAuth, Role, names};
use crate::yaml::{Problem, YamlPath};

pub fn check(spec: &ClusterSpec, problems: &mut Problems) {
    let all = YamlPath::of("spec.registry");
    let registry = &spec.registry;
    if !registry.private_registry.is_empty() {
        host(all.key("privateRegistry"), &registry.private_registry, problems);
    }
    for (index, mirror) in registry.registry_mirrors.iter().enumerate() {
        let path = all.key("registryMirrors").index(index);
        let rest = mirror.strip_prefix("https://").or_else(|| mirror.strip_prefix("http://"));
        if rest.is_none_or(str::is_empty) {
            problems.add(path.clone(), format!("{path} must begin with https:// or http://"));
        }
    }
    for (index, insecure) in registry.insecure_registries.iter().enumerate() {
        host(all.key("insecureRegistries").index(index), insecure, problems);
    }
    auths(&all.key("auths"), &registry.auths, problems);
    pull(&all.key("pull"), spec, problems);
    super::harbor::check(&all.key("harbor"), &registry.harbor, problems);
    virtual_address(&all.key("virtualAddress"), spec, problems);
}

/// Checks that the virtual IP can move between the registry hosts and is not already in use.
fn virtual_address(path: &YamlPath, spec: &ClusterSpec, problems: &mut Problems) {
    let address = spec.registry.virtual_address.as_str();
    if address.is_empty() {
        return;
    }
    if address.parse::<std::net::Ipv4Addr>().is_err() {
        problems.add(path.clone(), format!("{path} must be an IPv4 address"));
    }
    let has =
        |host: &Host| host.address == address || host.internal_address.split(',').any(|own| own.trim() == address);
    if let Some(host) = spec.hosts.iter().find(|host| has(host)) {
        problems.add(path.clone(), format!("{path} is the address of {}", host.name));
    }
    if spec.control_plane_endpoint.address == address {
        problems.add(path.clone(), format!("{path} is the address of spec.controlPlaneEndpoint"));
    }
    if spec.role_groups.0.get(Role::Registry.name()).is_none_or(|hosts| hosts.len() < 2) {
        let message = format!("{path} needs two or more hosts of role registry");
        problems.add(path.clone(), message);
    }
}

/// Checks how nodes pull.
fn pull(path: &YamlPath, spec: &ClusterSpec, problems: &mut Problems) {
    let (registry, pull) = (&spec.registry, &spec.registry.pull);
    problems.port(path.key("port"), pull.port);
    let name = registry.private_registry.split('/').next().unwrap_or_default();
    let port = name.rsplit_once(':').and_then(|(_, port)| port.parse().ok()).unwrap_or(443);
    // The default port moves aside on a conflict; see `filled`.
    if pull.port == port && port != PULL_PORT {
        problems.add(path.key("port"), format!("{path}.port cannot be the registry's own port, {port}"));
    }
    if pull.username.contains(':') {
        problems.add(path.key("username"), format!("{path}.username cannot have a colon"));
    }
    let installed = spec.role_groups.0.get(Role::Registry.name()).is_some_and(|hosts| !hosts.is_empty());
    if !installed && pull.username.is_empty() != pull.password.is_none() {
        problems.add(path.clone(), format!("{path} needs username and password together"));
    }
    let same = |auth: &RegistryAuth| match (&auth.password, &pull.password) {
        (Some(one), Some(other)) => one.expose_secret() == other.expose_secret(),
        _ => false,
    };
    if registry.auths.values().any(same) {
        let message = format!("{path}.password is the password of an account in spec.registry.auths");
        problems.add(path.key("password"), message).hint = Some("nodes store it: choose another one".into());
    }
}

/// Checks credentials by registry host.
pub fn auths(path: &YamlPath, auths: &BTreeMap<String, RegistryAuth>, problems: &mut Problems) {
    for (name, auth) in auths {
        let path = path.key(name);
        host(path.clone(), name, problems);
        if auth.username.is_empty() && auth.password.is_some() {
            problems.add(path.clone(), format!("{path} has a password and no username"));
        }
        if auth.plain_http && !auth.ca_file.is_empty() {
            let message = format!("{path} has a caFile, and plainHTTP: true means that there is no TLS");
            problems.add(path.key("caFile"), message);
        }
        for (index, allowed) in auth.allowed_hosts.iter().enumerate().filter(|(_, name)| !names::is_host(name)) {
            let path = path.key("allowedHosts").index(index);
            let message = format!("{allowed:?} is not the name of a host, such as auth.registry.example");
            problems.push(Problem::new(path, message).hint("write only the name, without a scheme, a port or a path"));
        }
        if auth.cert_file.is_empty() != auth.key_file.is_empty() {
            problems.add(path.clone(), format!("{path} needs certFile and keyFile together"));
        }
    }
}

/// Checks a registry name: a host with an optional port and path.
fn host(path: YamlPath, text: &str, problems: &mut Problems) {
    if let Some((_, rest)) = text.split_once("://") {
        let message = format!("{path} must be a host name, without a scheme");
        // Drop the part before `@`: it may be a password.
        let bare = rest.rsplit('@').next().unwrap_or_default().trim_end_matches('/').to_owned();
        problems.push(Problem::new(path, message).hint(format!("write \"{bare}\"")));
        return;
    }
    let name = text.split('/').next().unwrap_or_default();
    if let Some((_, name)) = name.rsplit_once('@') {
        let hint = format!("write \"{name}\", and put the credentials in auths");
        problems
            .push(Problem::new(path.clone(), format!("{path} must be a host name, without credentials")).hint(hint));
    } else if !names::is_host_with_port(name) {
        problems.add(path, format!("{name:?} is not the host name of a registry, such as registry.example:5000"));
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn problems(spec: serde_json::Value) -> String {
        let mut problems = Problems::default();
        check(&serde_json::from_value(spec).unwrap(), &mut problems);
        problems.0.iter().map(|problem| format!("{}: {}\n", problem.path, problem.message)).collect()
    }

    #[test]
    fn the_account_of_nodes_is_none_that_pushes() {
        let ours = json!({"registry": ["a"]});
        let auths = json!({"r.local:5002": {"username": "admin", "password": "hunter2"}});
        insta::assert_snapshot!(problems(json!({
            "roleGroups": ours,
            "registry": {
                "privateRegistry": "r.local:5002", "auths": auths, "pull": {"username": "a:b", "password": "hunter2"},
            },
        })), @"
        spec.registry.pull.username: spec.registry.pull.username cannot have a colon
        spec.registry.pull.password: spec.registry.pull.password is the password of an account in spec.registry.auths
        ");
        insta::assert_snapshot!(problems(json!({
            "registry": {"privateRegistry": "r.local", "pull": {"port": 0, "username": "nodes"}},
        })), @"
        spec.registry.pull.port: spec.registry.pull.port must be between 1 and 65535
        spec.registry.pull: spec.registry.pull needs username and password together
        ");
        assert_eq!(problems(json!({"roleGroups": ours, "registry": {"pull": {"username": "nodes"}}})), "");
        assert_eq!(
            problems(json!({"registry": {"privateRegistry": "r.local:5003", "pull": {"port": 5003}}})),
            "spec.registry.pull.port: spec.registry.pull.port cannot be the registry's own port, 5003\n"
        );
    }
}
