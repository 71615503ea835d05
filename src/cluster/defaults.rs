//! Converts a cluster file to a [`Cluster`] by filling in all defaults.

use std::path::Path;

use secrecy::ExposeSecret;

use super::validate::MASTER;
use super::{Cluster, ClusterFile, Distribution, EtcdKind, PULL_PORT, RegistryKind, Role, folders, ranges};

/// Returns the cluster for a file, with all defaults filled in.
pub fn resolve(file: ClusterFile, path: &Path) -> Cluster {
    let ClusterFile { metadata, spec, .. } = filled(file);
    Cluster { name: metadata.name, spec, path: path.to_owned() }
}

/// The file with every default written out.
pub fn filled(mut file: ClusterFile) -> ClusterFile {
    let spec = &mut file.spec;
    for host in &mut spec.hosts {
        // Treat an empty value as unset.
        for secret in [&mut host.password, &mut host.private_key, &mut host.private_key_passphrase] {
            secret.take_if(|secret| secret.expose_secret().is_empty());
        }
        host.private_key_path.take_if(|path| path.is_empty());
        host.proxy_jump.take_if(|jump| jump.is_empty());
        if host.address.is_empty() {
            host.address_left_out = true;
            host.address = host.internal_ipv4().to_owned();
        }
        if host.internal_address.is_empty() {
            host.internal_address = host.address.clone();
        }
    }

    // KubeKey treats this address as unset, and no other host can reach it.
    if spec.control_plane_endpoint.address == "127.0.0.1" {
        spec.control_plane_endpoint.address.clear();
    }

    let mut masters = Vec::new();
    for (role, names) in std::mem::take(&mut spec.role_groups.0) {
        let names = names.iter().flat_map(|name| ranges::expand(name).unwrap_or_else(|_| vec![name.clone()]));
        if role == MASTER {
            masters.extend(names);
        } else {
            let mut unique: Vec<String> = Vec::new();
            for name in names {
                if !unique.contains(&name) {
                    unique.push(name);
                }
            }
            spec.role_groups.0.insert(role, unique);
        }
    }
    if !masters.is_empty() {
        let control_planes = spec.role_groups.0.entry(Role::ControlPlane.name().to_owned()).or_default();
        for master in masters {
            if !control_planes.contains(&master) {
                control_planes.push(master);
            }
        }
    }

    // Unless kk manages etcd itself, this overrides the hosts that the file lists for the role.
    let members = match spec.etcd.kind {
        EtcdKind::Kubekey => None,
        EtcdKind::Kubeadm => Some(spec.role_groups.0.get(Role::ControlPlane.name()).cloned().unwrap_or_default()),
        EtcdKind::External => Some(Vec::new()),
    };
    if let Some(members) = members {
        spec.role_groups.0.insert(Role::Etcd.name().to_owned(), members);
    }

    let has_registry = spec.role_groups.0.get(Role::Registry.name()).is_some_and(|hosts| !hosts.is_empty());
    let registry = &mut spec.registry;
    if has_registry && registry.kind == RegistryKind::Unset {
        registry.kind = RegistryKind::Distribution;
    }
    if has_registry && registry.private_registry.is_empty() {
        let mut hosts = registry.auths.keys();
        registry.private_registry = match (hosts.next(), hosts.next()) {
            (Some(only), None) => only.clone(),
            _ => "dockerhub.kubekey.local".into(),
        };
    }
    let name = registry.private_registry.split('/').next().unwrap_or_default();
    if registry.pull.port == PULL_PORT && name.ends_with(&format!(":{PULL_PORT}")) {
        registry.pull.port += 1;
    }

    for distribution in [Distribution::K3s, Distribution::K8e] {
        if spec.kubernetes.version.ends_with(&format!("-{distribution}")) {
            spec.kubernetes.distribution = distribution;
        }
    }
    // As in KubeKey, the default does not depend on the cluster name. An existing cluster may use another domain.
    spec.kubernetes.dns_domain_is_usual = spec.kubernetes.dns_domain.is_none();
    spec.kubernetes.dns_domain.get_or_insert_with(|| "cluster.local".into());
    if spec.kubernetes.version.starts_with(|letter: char| letter.is_ascii_digit()) {
        spec.kubernetes.version.insert(0, 'v');
    }
    let (etcd, registry) = (&mut spec.etcd, &mut spec.registry);
    for folder in [
        &mut etcd.data_dir,
        &mut etcd.backup_dir,
        &mut etcd.backup_script,
        &mut registry.registry_data_dir,
        &mut registry.containerd_data_dir,
    ] {
        // Normalize the paths, so that directories can be compared.
        if let Some(plain) = folders::plain(folder) {
            *folder = plain;
        }
    }
    let network = &mut spec.network;
    let kubernetes = &mut spec.kubernetes;
    kubernetes.nodelocaldns.get_or_insert(false);
    for switch in
        [&mut kubernetes.node_feature_discovery, &mut kubernetes.kata, &mut kubernetes.audit, &mut network.multus_cni]
    {
        switch.enabled.get_or_insert(false);
    }
    file
}
