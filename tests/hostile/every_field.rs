//! Hostile texts in every field that takes a text: either the file is refused, or nothing that hosts run is led astray by them, and
//! every file on a host says what the field says.

use std::collections::{BTreeSet, HashMap};

use kk::bundle::Inventory;
use kk::install::InstallError;
use serde_json::{Value, json};

use super::fields::{Field, PLAIN, fields, load};
use super::ground::{self, Named, SHELLS, asking, scripts_of};
use super::plans::{Kept, Steps, all_steps, questions};
use super::read_back;

/// Each of them runs `canary` or reaches files of others where it is not taken for what it is.
const HOSTILE: &[&str] = &[
    "a b",
    "$(canary)",
    "`canary`",
    "; canary;",
    "' ; canary ; '",
    "\"; canary; \"",
    "\\\"; canary; \\'",
    "'\"$(canary)\"'",
    "| canary & canary &&canary",
    "\ncanary\n",
    "x\r\n\tcanary",
    "\u{85}canary\u{2028}canary\u{7f}\u{1b}]0;x\u{7}\u{202e}\u{200b}",
    "../../srv",
    "--help",
    "-rf",
    "* /srv/* /*/kept ?",
    "${IFS}canary$IFS{a,b}~",
    "%h %n $HOME $$ %%",
    "#x: {y: [z]} & *a !b |",
    "# END kk hosts",
    "# BEGIN kk hosts",
    "{{ name }}{% if %}",
    "canary)",
    "<(canary) >/srv/kept",
    "KK_CONFIG\ncanary\nCONFIG\ncanary\nKK_TOKEN",
];

pub fn hostile() -> Vec<String> {
    let long = "a".repeat(4096);
    HOSTILE.iter().map(|text| (*text).to_owned()).chain([long]).collect()
}

/// A file with all that `kk` installs switched on.
pub fn sample() -> Value {
    let host = |number: u8| json!({ "name": format!("node{number}"), "address": format!("192.0.2.1{number}") });
    json!({
        "apiVersion": "kubekey.kubesphere.io/v1alpha2",
        "kind": "Cluster",
        "metadata": { "name": "sample" },
        "spec": {
            "hosts": [host(1), host(2), host(3), host(4)],
            "roleGroups": {
                "etcd": ["node1", "node2"], "control-plane": ["node1", "node2"], "worker": ["node3"], "registry": ["node4"],
            },
            "controlPlaneEndpoint": { "internalLoadbalancer": "haproxy" },
            "kubernetes": { "version": "v1.35.4", "autoRenewCerts": true },
            "network": { "plugin": "flannel" },
            "etcd": { "backupPeriod": 30 },
        },
    })
}

pub fn inventory() -> Value {
    let digest = "sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
    let component = |(name, version): (&str, &str)| {
        json!({
            "name": name, "version": version, "arch": "amd64", "source": "https://example.org/x",
            "path": format!("files/{name}/{version}/amd64/{name}"), "size": 0, "sha256": digest, "blake3": "",
        })
    };
    let image = |reference: &str| {
        let platform = json!({ "platform": "linux/amd64", "manifest": digest, "blobs": [] });
        json!({ "reference": reference, "digest": digest, "mediaType": "x", "platforms": [platform] })
    };
    let components = [
        ("cni", "v1.9.1"),
        ("containerd", "v2.2.9"),
        ("crictl", "v1.36.0"),
        ("docker-registry", "v3.1.2"),
        ("etcd", "v3.6.15"),
        ("kubeadm", "v1.35.4"),
        ("kubectl", "v1.35.4"),
        ("kubelet", "v1.35.4"),
        ("runc", "v1.4.3"),
    ];
    let images = [
        "docker.io/library/haproxy:2.6.12",
        "ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel1",
        "ghcr.io/flannel-io/flannel:v0.28.4",
        "registry.k8s.io/coredns/coredns:v1.13.1",
        "registry.k8s.io/kube-apiserver:v1.35.4",
        "registry.k8s.io/kube-controller-manager:v1.35.4",
        "registry.k8s.io/kube-proxy:v1.35.4",
        "registry.k8s.io/kube-scheduler:v1.35.4",
        "registry.k8s.io/pause:3.10.1",
    ];
    json!({
        "format": 1, "name": "x", "arches": ["amd64"], "components": components.map(component), "images": images.map(image),
        "blobs": [], "files": [],
    })
}

/// Whether `kk` goes on with a file: it loads, and registries accept the names that it gives to images.
fn is_taken(file: &Value) -> bool {
    let image = "docker.io/library/haproxy:2.6.12";
    load(file).is_some_and(|cluster| kk::install::registry::places(&cluster, image).is_ok())
}

/// As many of the fields as take this text at once.
fn taking(base: &Value, fields: &[Field], text: &str) -> Vec<Field> {
    let mut taking = Vec::new();
    let mut groups = vec![fields.to_vec()];
    while let Some(group) = groups.pop() {
        let more = [taking.as_slice(), &group].concat();
        if is_taken(&with(base, &more, text)) {
            taking = more;
        } else if group.len() > 1 {
            let (first, second) = group.split_at(group.len() / 2);
            groups.extend([second.to_vec(), first.to_vec()]);
        }
    }
    taking
}

/// The file with this text in these fields.
fn with(base: &Value, fields: &[Field], text: &str) -> Value {
    let mut file = base.clone();
    for field in fields {
        field.set(&mut file, text);
    }
    file
}

fn steps(file: &Value, inventory: &Inventory, keys: &Kept) -> Steps {
    let cluster = load(file).unwrap_or_else(|| panic!("it is refused: {file}"));
    all_steps(&cluster, inventory, keys).unwrap_or_else(|error| panic!("{error:?}: {file}"))
}

/// What hosts would run for a file, as far as it is not known yet.
fn scripts(file: &Value, steps: &Steps, known: &mut BTreeSet<String>) -> Vec<Named> {
    let mut scripts = scripts_of(steps, known);
    let questions = questions(&load(file).unwrap());
    scripts.extend(questions.into_iter().filter_map(|(name, text)| asking(&name, &text, known)));
    scripts
}

pub fn run(scripts: &[Named]) {
    std::thread::scope(|scope| {
        for shell in SHELLS {
            scope.spawn(move || ground::run(shell, "", scripts).assert_harmless());
        }
    });
}

/// The fields that `kk` acts on when it installs, and all others that it takes.
fn groups(base: &Value, fields: Vec<Field>) -> [Vec<Field>; 2] {
    let acted_on = |field: &Field| {
        let cluster = load(&with(base, std::slice::from_ref(field), PLAIN)).unwrap();
        kk::install::concerns::unsupported(&cluster).is_empty()
    };
    let (acted_on, others) = fields.into_iter().partition(acted_on);
    [acted_on, others]
}

#[test]
fn no_field_of_a_cluster_file_leads_a_host_astray() {
    let (base, inventory, keys) = (sample(), serde_json::from_value(inventory()).unwrap(), Kept::default());
    let groups = groups(&base, fields(&base));
    let names: Vec<String> = groups[0].iter().map(Field::name).collect();
    for name in [
        "spec.etcd.dataDir",
        "spec.etcd.backupDir",
        "spec.registry.registryDataDir",
        "spec.kubernetes.containerd.config",
    ] {
        assert!(names.iter().any(|one| one == name), "{name} is not among {names:?}");
    }
    let mut known = BTreeSet::new();
    let mut all = scripts(&base, &steps(&base, &inventory, &keys), &mut known);
    // Most texts are taken by the same fields.
    let mut plain: HashMap<String, Steps> = HashMap::new();
    for text in hostile() {
        for fields in &groups {
            let fields = taking(&base, fields, &text);
            let file = with(&base, &fields, &text);
            let hostile = steps(&file, &inventory, &keys);
            let plain = plain
                .entry(fields.iter().map(Field::name).collect())
                .or_insert_with(|| steps(&with(&base, &fields, PLAIN), &inventory, &keys));
            read_back::compare(plain, &hostile, &text);
            all.extend(scripts(&file, &hostile, &mut known));
        }
    }
    run(&all);
}

/// The inventory with this text in the names of its images.
fn with_image_names(inventory: &Value, text: &str) -> Value {
    let mut inventory = inventory.clone();
    let images = inventory["images"].as_array_mut().unwrap();
    for image in images.iter_mut() {
        let reference = image["reference"].as_str().unwrap();
        let (repository, _) = reference.split_once(':').unwrap();
        // Those of Kubernetes are asked for by their version.
        if !reference.ends_with(":v1.35.4") {
            image["reference"] = json!(format!("{repository}:{text}"));
        }
    }
    let stranger = json!({ "reference": format!("{text}/x:v1"), "digest": images[0]["digest"], "mediaType": "x", "platforms": [] });
    images.push(stranger);
    inventory
}

#[test]
fn no_name_of_an_inventory_leads_a_host_astray() {
    let (base, keys) = (sample(), Kept::default());
    let cluster = load(&base).unwrap();
    let mut known = BTreeSet::new();
    let mut all = Vec::new();
    for text in hostile() {
        let mut inventory = inventory();
        inventory["arches"] = json!([text]);
        for component in inventory["components"].as_array_mut().unwrap() {
            component["arch"] = json!(text);
            component["path"] = json!(format!("files/{text}"));
            component["source"] = json!(text);
            // Those of Kubernetes are asked for by their version.
            if !component["name"].as_str().unwrap().starts_with("kube") {
                component["version"] = json!(format!("v1{text}"));
            }
        }
        inventory["files"] = json!([{ "path": format!("files/{text}"), "size": 0, "sha256": inventory["images"][0]["digest"], "blake3": "" }]);
        for image in inventory["images"].as_array_mut().unwrap() {
            image["mediaType"] = json!(text);
        }
        let names = with_image_names(&inventory, &text);
        let refused = all_steps(&cluster, &serde_json::from_value(names).unwrap(), &keys);
        assert!(matches!(refused, Err(InstallError::Place { .. })), "an image is named after {text:?}");
        let steps = steps(&base, &serde_json::from_value(inventory).unwrap(), &keys);
        all.extend(scripts_of(&steps, &mut known));
    }
    run(&all);
}

#[test]
fn every_shell_reads_every_text() {
    let steps = steps(&sample(), &serde_json::from_value(inventory()).unwrap(), &Kept::default());
    for shell in SHELLS {
        assert_eq!(ground::unreadable(shell, &steps), "", "{shell}");
    }
}
