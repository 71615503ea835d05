//! Fields that later KubeKey releases renamed or removed, and their replacements.

use crate::yaml::{ParsedFile, Segment, YamlPath};

/// The path of each former field, with a hint. `[]` means every element of a list.
const FORMER: [(&str, &str); 14] = [
    ("spec.lbKubeapiserver", "write controlPlaneEndpoint"),
    ("spec.enabledAddons", "remove it: kk addon apply NAME installs one addon alone"),
    ("spec.kubernetes.imageRepo", "remove it: the images of the bundle have their own names"),
    ("spec.kubernetes.etcdBackupDir", "write backupDir in spec.etcd"),
    ("spec.kubernetes.etcdBackupPeriod", "write backupPeriod in spec.etcd"),
    ("spec.kubernetes.etcdBackupScript", "write backupScript in spec.etcd"),
    ("spec.network.podNetworkCidr", "write kubePodsCIDR"),
    ("spec.network.serviceNetworkCidr", "write kubeServiceCIDR"),
    ("spec.network.enableMultusCNI", "write multusCNI: {enabled: true}, or remove it"),
    ("spec.storage.defaultStorageClass", "remove it: name the addon local-path in spec.addons"),
    ("spec.storage.localVolume", "remove it: name the addon local-path in spec.addons"),
    ("spec.storage.nfsClient", "remove it: name the addon nfs in spec.addons"),
    ("spec.addons[].sources.chart.release", "remove it: the release has the name of the addon"),
    ("spec.addons[].sources.chart.namespace", "write namespace beside the name of the addon"),
];

/// Returns a hint for each former field in a file, with the position of its key.
pub fn hints(source: &ParsedFile) -> Vec<((usize, usize), &'static str)> {
    let mut found = Vec::new();
    for (place, hint) in FORMER {
        for path in paths(source, place) {
            found.extend(source.key_at(&path).map(|at| ((at.line, at.column), hint)));
        }
    }
    found
}

/// The paths of a field, one for each element of a list.
fn paths(source: &ParsedFile, place: &str) -> Vec<YamlPath> {
    let Some((list, rest)) = place.split_once("[].") else { return vec![YamlPath::of(place)] };
    let list = YamlPath::of(list);
    let elements = (0..).map(|index| list.index(index)).take_while(|element| source.has(element));
    let inside = |mut path: YamlPath| {
        path.0.extend(rest.split('.').map(|key| Segment::Key(key.to_owned())));
        path
    };
    elements.map(inside).collect()
}
