//! Hosts that answer with hostile texts: what `kk` has other hosts run does not depend on them.

use std::collections::{BTreeMap, BTreeSet};

use kk::host::facts;
use kk::host::lease::{self, Lease, LeaseAction, LeaseHolder};
use kk::install::etcd::{self, membership};
use kk::install::{drain, upgrade_facts};
use kk::plan::upgrade::{KubernetesRelease, RunningVersions, hops};
use serde_json::{Value, json};

use super::every_field::{hostile, inventory, run, sample};
use super::fields::{PLAIN, load};
use super::ground::{asking, scripts_of};
use super::plans::{Answers, Kept, steps_after};

/// A line for every fact, as `src/host/facts/script.sh` prints it.
const FACTS: &str = r#"system={}
arch={}
kernel={}
hostname={}
resolves=yes
machine-id={}
product-uuid={}
os.ID={}
os.VERSION_ID="{}"
os.PRETTY_NAME='{}'
swap=1024 /{}
disk=1 1 /{}
link=/var/lib/etcd /{}
link=/{} /srv
listen=LISTEN 0 128 {}:22 0.0.0.0:* users:(("{}",pid=1,fd=3))
address={} {}
route=default via 192.0.2.1 dev {}
route-ipv6=default via 2001:db8::1 dev {}
nameserver={}
resolved-nameserver={}
controllers={}
feature={} present
command={}
systemd={}
unit=Id={}
unit=LoadState=loaded
unit=ActiveState=active
unit=FragmentPath=/{}
unit=
selinux={}
kk-unit={}
clearing=node
kubelet={}
etcd-version={}
cni={}
cluster={}
belongs.cluster={}
belongs.site={}
authority={}
"#;

fn answers(text: &str) -> Answers {
    let member = json!({ "ID": 3, "name": text, "peerURLs": [text], "clientURLs": [text] });
    let pods = format!("{text} {text} {text} {text}\nkube-system {text} <none> Running\n");
    Answers {
        facts: FACTS.replace("{}", text),
        arch: None,
        live: None,
        members: membership::parse(&json!({ "members": [member] }).to_string()).unwrap(),
        pods: drain::read_pods(&pods),
    }
}

/// The names of what is empty.
fn empty(value: &Value) -> Vec<&str> {
    let is_empty = |value: &Value| match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.values().any(|value| matches!(value, Value::Null)),
        _ => false,
    };
    let fields = value.as_object().unwrap().iter();
    fields.filter(|(_, value)| is_empty(value)).map(|(name, _)| name.as_str()).collect()
}

#[test]
fn every_fact_takes_a_text() {
    let facts = facts::parse(&FACTS.replace("{}", PLAIN));
    // The difference of the clocks is a number that kk finds.
    assert_eq!(empty(&serde_json::to_value(facts).unwrap()), ["clock_ahead"], "FACTS has no line for them");
}

#[test]
fn nothing_that_a_host_says_of_itself_reaches_a_script() {
    let (cluster, keys) = (load(&sample()).unwrap(), Kept::default());
    let inventory = serde_json::from_value(inventory()).unwrap();
    let mut known = BTreeSet::new();
    // These are among the scripts that are run for cluster files.
    let plain = steps_after(&Answers::default(), &cluster, &inventory, &keys).unwrap();
    assert!(scripts_of(&plain, &mut known).len() > 100);
    for text in hostile() {
        let steps = steps_after(&answers(&text), &cluster, &inventory, &keys).unwrap();
        let others: Vec<String> = scripts_of(&steps, &mut known).into_iter().map(|script| script.name).collect();
        assert_eq!(others, [""; 0], "{text:?}");
        // There is nothing in the bundle for a machine that is none.
        let arch = facts::parse(&format!("arch={text}")).arch;
        let strange = Answers { arch: Some(arch), ..Answers::default() };
        assert!(steps_after(&strange, &cluster, &inventory, &keys).is_err(), "{text:?}");
    }
}

/// What a cluster says of its settings is written back where they change, and is a document wherever a script has it.
#[test]
fn nothing_that_a_cluster_says_leads_a_host_astray() {
    let (cluster, keys) = (load(&sample()).unwrap(), Kept::default());
    let inventory = serde_json::from_value(inventory()).unwrap();
    let mut known = BTreeSet::new();
    let plain = steps_after(&Answers::default(), &cluster, &inventory, &keys).unwrap();
    scripts_of(&plain, &mut known);
    let mut all = Vec::new();
    for text in hostile() {
        let answers = Answers { live: Some(text), ..Answers::default() };
        all.extend(scripts_of(&steps_after(&answers, &cluster, &inventory, &keys).unwrap(), &mut known));
    }
    assert!(!all.is_empty());
    run(&all);
}

#[test]
fn releases_come_from_the_bundle_whatever_hosts_run() {
    let releases = |all: &[&str]| all.iter().filter_map(|text| KubernetesRelease::parse(text)).collect::<Vec<_>>();
    let carried = ["v1.34.8", "v1.35.4"];
    for text in hostile() {
        for version in [text.clone(), format!("v1.33.1{text}"), format!("v1.33.1-{text}"), format!("v1.33.{text}")] {
            let said =
                format!("kubelet {version}\nbegun {version}\napi-server {version}\nnode {text} True {version} \nend\n");
            let said = upgrade_facts::parse(&said).unwrap();
            let of = |text: Option<&str>| -> BTreeMap<String, KubernetesRelease> {
                text.and_then(KubernetesRelease::parse)
                    .map(|release| ("node1".to_owned(), release))
                    .into_iter()
                    .collect()
            };
            let standing =
                RunningVersions { api_servers: of(said.api_server.as_deref()), kubelets: of(said.kubelet.as_deref()) };
            let way =
                hops(&standing, &KubernetesRelease::parse("v1.35.4").unwrap(), &releases(&carried)).unwrap_or_default();
            assert!(way.iter().all(|hop| carried.contains(&hop.as_str())), "{way:?}");
            let carried = ["v3.5.33", "v3.6.15"];
            let through =
                etcd::path::through(&[&version, &format!("3.4.1{text}")], "v3.6.15", &carried).unwrap_or_default();
            assert!(through.iter().all(|one| carried.contains(&one.as_str())), "{through:?}");
        }
    }
}

/// The record of an application comes from the cluster, and steers what is run when the application is rolled back.
#[test]
fn the_holder_of_a_lease_is_only_a_name() {
    let (mut known, mut all) = (BTreeSet::new(), Vec::new());
    for text in hostile() {
        let told = "lease=held\nlease.id={}\nlease.holder={}\nlease.command={}\nlease.since={}\n".replace("{}", &text);
        let Some(Lease::Held(held)) = lease::parse(&told) else { panic!("{told}") };
        let holder = LeaseHolder { id: held.id, name: held.holder, command: held.command, since: held.since };
        for action in [LeaseAction::Take, LeaseAction::Break] {
            all.extend(asking(&format!("{action:?} {text:?}"), &lease::script(action, &holder, "/run/kk"), &mut known));
        }
    }
    assert!(all.len() > 40, "{}", all.len());
    run(&all);
}
