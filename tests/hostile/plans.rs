//! Everything that `kk` would have hosts run for a cluster file, a bundle, and what was found on the hosts.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::net::SocketAddr;
use std::time::Duration;

use kk::bundle::inventory::Inventory;
use kk::cluster::Cluster;
use kk::digest::Digest;
use kk::host::part::BundleFile;
use kk::host::part::script::{RecordPaths, staging_script};
use kk::host::{Step, facts};
use kk::install::certs::{Authority, CertificateName, KeyStore, Keys, Pass, Rotation, look_script};
use kk::install::concerns::{self, unsupported};
use kk::install::drain::{self, PodOnNode};
use kk::install::etcd::membership::EtcdMember;
use kk::install::etcd::moved::{self, SeenMember};
use kk::install::etcd::{self, Restore, SnapshotName, membership};
use kk::install::renew::{DueCertificate, Renewal};
use kk::install::rotate::RotationPass;
use kk::install::{Account, HostFindings, Inputs, InstallError, NodeState, RegistryAccounts};
use kk::install::{release, status, support, upgrade_facts};
use kk::peer::PeerToken;
use kk::peer::script::PeerFolder;
use kk::plan::leave::{EtcdView, Leaving, leave};
use kk::plan::upgrade::{UpgradeHop, hop, place, put_back};
use kk::plan::{Plan, Task};
use secrecy::{ExposeSecret, SecretString};

use super::fields::PLAIN;
use super::live;

/// Keeps what it is given, so that keys are made once and certificates are the same in all plans.
#[derive(Default)]
pub struct Kept(RefCell<HashMap<String, String>>);

impl KeyStore for Kept {
    fn load(&self, name: &str) -> std::io::Result<Option<String>> {
        Ok(self.0.borrow().get(name).cloned())
    }

    fn save(&self, name: &str, text: &SecretString) -> std::io::Result<()> {
        self.0.borrow_mut().insert(name.to_owned(), text.expose_secret().to_owned());
        Ok(())
    }

    fn remove(&self, name: &str) -> std::io::Result<()> {
        self.0.borrow_mut().remove(name);
        Ok(())
    }
}

/// A step and the host that it is for.
pub type Steps = Vec<(String, Step)>;

fn steps(plan: Plan, all: &mut Steps) {
    for task in plan.stages.into_iter().flat_map(|stage| stage.tasks) {
        if let Task::Host { host, steps } = task {
            all.extend(steps.into_iter().map(|step| (host.clone(), step)));
        }
    }
}

/// What hosts say besides how far `kk` has come with them.
#[derive(Default)]
pub struct Answers {
    /// Lines for [`facts::parse`], before those that say how far it is.
    pub facts: String,
    /// What they say that they are; `None`: what the bundle is for.
    pub arch: Option<String>,
    pub members: Vec<EtcdMember>,
    /// What the running cluster says wherever it can say a text.
    pub live: Option<String>,
    pub pods: Vec<PodOnNode>,
}

impl Answers {
    fn found(&self, cluster: &Cluster, inventory: &Inventory, node: NodeState) -> HostFindings {
        let state = match node {
            NodeState::Absent => "",
            NodeState::Partial => "joined=yes\n",
            NodeState::Joined => {
                "joined=yes\nkubelet-conf=yes\netcd-member=yes\n\
                 unit=Id=etcd.service\nunit=LoadState=loaded\nunit=ActiveState=active\nunit=\n"
            }
        };
        let found = HostFindings::of(cluster, &facts::parse(&format!("{}swap=1024 /swap\n{state}", self.facts)));
        assert_eq!(found.node, node);
        let arch = self.arch.as_ref().or(inventory.arches.first()).expect("it is for some architecture");
        HostFindings { arch: arch.clone(), ..found }
    }
}

/// The steps of every plan. Those that install are left out where the file asks for what `kk` refuses to install.
pub fn all_steps(cluster: &Cluster, inventory: &Inventory, keys: &Kept) -> Result<Steps, InstallError> {
    steps_after(&Answers::default(), cluster, inventory, keys)
}

/// The same where hosts have said this.
pub fn steps_after(
    answers: &Answers,
    cluster: &Cluster,
    inventory: &Inventory,
    keys: &Kept,
) -> Result<Steps, InstallError> {
    let keys = Keys::prepare(cluster, keys).expect("keys can be made");
    let templates = concerns::templates(&BTreeMap::new())?;
    let mut all = Steps::new();
    let live = live::saying(cluster, answers.live.as_deref().unwrap_or(PLAIN));
    if unsupported(cluster).is_empty() {
        for node in [NodeState::Absent, NodeState::Partial, NodeState::Joined] {
            let hosts = cluster.spec.hosts.iter().enumerate().map(|(index, host)| {
                // The first host is ahead of the others, so that they join it.
                let node = if index == 0 && node != NodeState::Absent { NodeState::Joined } else { node };
                (host.name.clone(), answers.found(cluster, inventory, node))
            });
            let inputs = Inputs {
                cluster,
                inventory,
                hosts: &hosts.collect(),
                keys: &keys,
                registry: &RegistryAccounts { operator: login("admin"), nodes: login("nodes"), harbor: None },
                bootstrap_token: &SecretString::from("abcdef.0123456789abcdef".to_owned()),
                templates: &templates,
                live: (node != NodeState::Absent).then_some(&live),
                application_registries: &[],
            };
            installing(answers, &inputs, &mut all)?;
        }
    }
    etcd_and_removal(cluster, &mut all);
    certificates(cluster, &keys, &mut all)?;
    Ok(all)
}

fn login(username: &str) -> Account {
    Account {
        username: username.into(),
        password: SecretString::from("hush".to_owned()),
        htpasswd: SecretString::from(format!("{username}:hushed")),
    }
}

fn installing(answers: &Answers, inputs: &Inputs, all: &mut Steps) -> Result<(), InstallError> {
    let Inputs { cluster, hosts, templates, .. } = *inputs;
    for plan in [kk::plan::create(inputs, true)?, kk::plan::init_os(inputs)?, kk::plan::init_registry(inputs, true)?] {
        steps(plan, all);
    }
    let lead = &cluster.spec.hosts[0].name;
    if hosts.values().all(|found| found.node == NodeState::Joined) {
        let drain = Duration::from_secs(60);
        let through = [];
        let asked = UpgradeHop {
            inputs,
            live: None,
            etcd_through: &through,
            push_images: true,
            max_unavailable: 1,
            drain,
            force: true,
        };
        for plan in [place(&asked)?, hop(&asked)?, put_back(cluster, lead)] {
            steps(plan, all);
        }
        let alone = SeenMember { members: None, revision: Some(1) };
        let together = SeenMember { members: Some(answers.members.clone()), revision: None };
        for seen in [alone, together] {
            let seen = cluster.etcd_hosts().into_iter().map(|host| (host.name.clone(), seen.clone())).collect();
            let way = moved::way(cluster, |_| true, &seen).expect("all members have data or answer");
            steps(kk::plan::moved(inputs, way.as_ref(), "before-restore-20261118T110640Z")?, all);
        }
        let etcd = EtcdView { via: lead.clone(), members: answers.members.clone() };
        for host in cluster.spec.hosts.iter().skip(1) {
            let leaving = Leaving {
                cluster,
                name: &host.name,
                gone: false,
                force: true,
                firewalls: inputs.hosts.iter().map(|(host, found)| (host.clone(), found.firewall.clone())).collect(),
                drain,
                lead,
                etcd: Some(&etcd),
                live: inputs.live,
                pods: &answers.pods,
                templates,
                kubeconfig: None,
            };
            steps(leave(&leaving)?, all);
        }
    }
    Ok(())
}

fn etcd_and_removal(cluster: &Cluster, all: &mut Steps) {
    let name = SnapshotName::new(cluster, time::OffsetDateTime::from_unix_timestamp(1_795_000_000).unwrap());
    steps(kk::plan::snapshot_etcd(cluster, &cluster.spec.hosts[0].name, &name), all);
    let restore = Restore {
        name: "20261118T110640Z-e3b0c44298fc".into(),
        begun: "20261118T110640Z".into(),
        snapshot: BundleFile { path: "sample.db".into(), sha256: Digest::of(b""), size: 0 },
        hash: Some("0012d687".into()),
    };
    steps(kk::plan::restore_etcd(cluster, &restore), all);
    for everything in [false, true] {
        steps(kk::plan::remove(cluster, everything), all);
    }
}

fn certificates(cluster: &Cluster, keys: &Keys, all: &mut Steps) -> Result<(), InstallError> {
    let conf = DueCertificate {
        name: CertificateName::AdminConf,
        path: "/etc/kubernetes/admin.conf",
        digest: Digest::of(b"old"),
    };
    let due = BTreeMap::from([(cluster.spec.hosts[0].name.clone(), vec![conf])]);
    let (names, kubelets): (BTreeSet<CertificateName>, _) =
        (CertificateName::ALL.iter().copied().collect(), BTreeMap::new());
    let renewal = Renewal { cluster, keys, names: &names, due: &due, kubelets: &kubelets, stamp: "now" };
    steps(kk::plan::renew(&renewal, None)?, all);
    for pass in [Pass::Trust, Pass::Sign, Pass::Forget] {
        let rotation = Rotation { authorities: Authority::ALL.iter().copied().collect(), pass };
        let turn = RotationPass { cluster, rotation: &rotation, keys, leave_workloads: false };
        steps(kk::plan::rotate(&turn, &renewal, None)?, all);
    }
    Ok(())
}

/// Scripts that only ask hosts, and those by which hosts give each other what they have.
pub fn questions(cluster: &Cluster) -> Vec<(String, String)> {
    let name = SnapshotName::new(cluster, time::OffsetDateTime::from_unix_timestamp(1_795_000_000).unwrap());
    let mut all = vec![
        ("facts".into(), facts::SCRIPT.to_owned()),
        ("certificates".into(), look_script(&concerns::certificates())),
        ("snapshot".into(), etcd::taken_script(cluster, &name)),
        ("etcd status".into(), etcd::status_script(cluster)),
        ("members".into(), membership::look(cluster)),
        ("moved members".into(), moved::look_script(cluster)),
        ("release".into(), release::made_from_script("monitoring")),
    ];
    for host in &cluster.spec.hosts {
        let of = |what: &str| format!("{}: {what}", host.name);
        all.push((of("pods"), drain::pods(&host.name)));
        all.push((of("status"), status::script(cluster, host)));
        all.push((of("upgrade"), upgrade_facts::script(cluster, host, true)));
        all.extend(support::pieces(cluster, host).into_iter().map(|piece| (of(&piece.path), piece.script)));
    }
    let source = BundleFile { path: "x".into(), sha256: Digest::of(b""), size: 0 };
    let places = RecordPaths::default();
    all.push(("staging".into(), staging_script(&[&source], &places)));
    let (camp, token) = (PeerFolder::new(&places, "run"), PeerToken::random().unwrap());
    let from: SocketAddr = "127.0.0.1:1".parse().unwrap();
    for script in [camp.pitch(), camp.port(), camp.keep(&source), camp.fetch(&source, from, &token), camp.strike()] {
        all.push(("peers".into(), script.expose().to_owned()));
    }
    all
}
