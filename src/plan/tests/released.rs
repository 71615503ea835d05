//! Tests that templates copied from earlier releases, modified or not, still render the same.

use std::collections::BTreeMap;
use std::io::Read;

use super::{cluster, found, with_found};
use crate::cluster::{Cluster, ContainerManager, LoadBalancer, RegistryKind};
use crate::install::concerns::{built_in_templates, templates};
use crate::install::{Inputs, NodeState};
use crate::plan::create;

const RELEASES: [(&str, &[u8]); 2] = [
    ("db9a17f", include_bytes!("../../../tests/released/db9a17f.tar.gz")),
    ("f0e80b9", include_bytes!("../../../tests/released/f0e80b9.tar.gz")),
];

/// The templates in the archive of a release, by name.
fn templates_of(archive: &[u8]) -> BTreeMap<String, String> {
    let mut archive = tar::Archive::new(flate2::read::GzDecoder::new(archive));
    let known: Vec<&str> = built_in_templates().iter().map(|(name, _)| *name).collect();
    let mut found = BTreeMap::new();
    for entry in archive.entries().unwrap() {
        let mut entry = entry.unwrap();
        let path = entry.path().unwrap().into_owned();
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default().to_owned();
        if path.starts_with("./templates") && known.contains(&name.as_str()) {
            let mut text = String::new();
            entry.read_to_string(&mut text).unwrap();
            found.insert(name, text);
        }
    }
    found
}

#[test]
fn templates_of_earlier_releases_render() {
    let with = |change: fn(&mut Cluster)| {
        let mut cluster = cluster();
        change(&mut cluster);
        cluster
    };
    let clusters = [
        cluster(),
        with(|cluster| {
            cluster.spec.control_plane_endpoint.internal_loadbalancer = LoadBalancer::Keepalived;
            cluster.spec.control_plane_endpoint.address = "192.0.2.100".into();
            cluster.spec.kubernetes.auto_renew_certs = true;
        }),
        with(|cluster| cluster.spec.kubernetes.container_manager = ContainerManager::Docker),
        with(|cluster| cluster.spec.registry.kind = RegistryKind::Harbor),
    ];
    for (release, archive) in RELEASES {
        let old = templates_of(archive);
        assert!(old.len() >= 19, "{release}: {old:?}");
        let old = templates(&old).unwrap();
        for cluster in &clusters {
            let plan = with_found(
                cluster,
                |_| found(NodeState::Absent),
                |inputs| create(&Inputs { templates: &old, ..*inputs }, false).map(drop),
            );
            assert!(plan.is_ok(), "{release}: {:?}", plan.map_err(|error| (error.to_string(), error)));
        }
    }
}
