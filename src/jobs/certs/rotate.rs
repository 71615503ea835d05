//! `kk certs rotate-ca`: replaces a site's CAs while the cluster keeps running.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use time::OffsetDateTime;

use super::{renew, site_certificates};
use crate::change::{AllowedHosts, Driver, Halt, Later, Proposal, Question, Reach};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::install::certs::on_hosts::KUBELET;
use crate::install::certs::{Authority, Certificate, Keys, Pass, Rotation, read_pem};
use crate::install::kubernetes;
use crate::install::renew::{DueCertificate, Renewal};
use crate::install::rotate::RotationPass;
use crate::language::message;
use crate::plan::expiry::{self, Expiry};
use crate::plan::{self, Plan};
use crate::run::Command;
use crate::site::{Connected, NewKeys, Site, supplied_certificates};
use crate::{files, say};

const PAUSED: &str = "all hosts trust the new CA; restart everything that talks to the API server, then run the same \
                      command again";

/// The options of `kk certs rotate-ca`.
pub struct RotateCaOptions {
    pub cluster_file: PathBuf,
    /// Only these CAs; empty means all of the site's.
    pub only: BTreeSet<Authority>,
    /// Do not restart pods outside the system namespaces, and stop once all hosts trust the new CA.
    pub leave_workloads: bool,
}

/// Runs the remaining passes. Returns the certificates afterwards, or `None` if it pauses for `--leave-workloads`.
pub async fn run(driver: &Driver, options: &RotateCaOptions) -> Result<Option<Expiry>, Halt> {
    let (cluster, events) = (files::cluster(&options.cluster_file)?, &driver.events);
    let locked = driver.lock(Command::CertsRotateCa, &cluster, Site::of_cluster(&cluster)?)?;
    let under_way = locked.site.rotation()?;
    let mut rotation = wanted(options, &cluster, under_way.as_ref())?;
    if options.only.is_empty()
        && let Some(message) = supplied_certificates::left_alone(&cluster)
    {
        events.emit(Event::Note { message });
    }
    let connected = locked.connect(&cluster, Reach::All, AllowedHosts::Own).await?;
    let site = &connected.site;
    let work = RotationWork { options, cluster: &cluster, connected: &connected };
    let mut seen = work.look().await;
    if under_way.is_none() {
        refuse_half_made(&cluster, &seen)?;
    }
    let changes = async {
        let keys = site.rotated_keys(&cluster, &rotation, NewKeys::Forget)?;
        connected.would_replace(&work.plan(&rotation, &keys, &seen)?).await
    };
    let question = Question::Required(question(&cluster, &rotation, under_way.is_some(), options.leave_workloads));
    let approval =
        driver.approve(&connected, Proposal::new([], question).later(Later::Previewed).preview(changes)).await?;
    if under_way.is_none() {
        site.clear_rotation(&rotation)?;
    }
    loop {
        // Store the keys before any host gets them.
        let keys = site.rotated_keys(&cluster, &rotation, NewKeys::Keep)?;
        events.emit(Event::Note { message: title(rotation.pass).into() });
        let plan = work.plan(&rotation, &keys, &seen)?;
        approval.later(&plan)?.execute(&connected).await?;
        seen = work.look().await;
        refuse_leftovers(&rotation, &keys, &seen)?;
        let passed = rotation.pass;
        match passed.next() {
            Some(next) => rotation.pass = next,
            None => break,
        }
        if passed == Pass::Trust && options.leave_workloads && rotation.authorities.contains(&Authority::KubernetesCa) {
            // Report the pause before the next pass can begin.
            events.emit(Event::Note { message: PAUSED.into() });
            site.rotated_keys(&cluster, &rotation, NewKeys::Keep)?;
            return Ok(None);
        }
    }
    site.end_rotation(&rotation)?;
    let now = OffsetDateTime::now_utc().unix_timestamp();
    let after =
        expiry::expiry(&cluster.name, site_certificates::own(&cluster, site), &seen, now, renew::DEFAULT_WITHIN);
    Ok(Some(after))
}

/// Returns the rotation in progress, or else the requested one.
fn wanted(options: &RotateCaOptions, cluster: &Cluster, under_way: Option<&Rotation>) -> Result<Rotation, JobError> {
    let mut asked = options.only.clone();
    if let Some(rotation) = under_way {
        if asked.is_empty() || asked == rotation.authorities {
            return Ok(rotation.clone());
        }
        let names: Vec<&str> = rotation.authorities.iter().map(|authority| authority.as_str()).collect();
        let message = format!("{} of cluster {} are being rotated", names.join(", "), cluster.name);
        return Err(JobError::new(Kind::Preflight, message).hint("run the command without --only: it continues there"));
    }
    let left_alone = supplied_certificates::left_alone(cluster);
    if let Some(message) = left_alone.as_ref().filter(|_| asked.contains(&Authority::RegistryCa)) {
        return Err(JobError::new(Kind::Usage, message));
    }
    let has_registry = !cluster.registry_hosts().is_empty() && left_alone.is_none();
    if asked.contains(&Authority::RegistryCa) && !has_registry {
        let message = format!("cluster {} has no registry that kk installed, so kk has no CA for it", cluster.name);
        return Err(JobError::new(Kind::Usage, message));
    }
    if asked.is_empty() {
        asked.extend(Authority::ALL.into_iter().filter(|one| *one != Authority::RegistryCa || has_registry));
    }
    Ok(Rotation::new(asked))
}

struct RotationWork<'a> {
    options: &'a RotateCaOptions,
    cluster: &'a Cluster,
    connected: &'a Connected,
}

impl RotationWork<'_> {
    /// Inspects the hosts' certificates. One inspection serves both to check a pass and to plan the next.
    async fn look(&self) -> Vec<expiry::HostCertificates> {
        site_certificates::hosts(self.cluster, &self.connected.hosts, &BTreeMap::new(), &self.connected.connect).await
    }

    /// Plans the pass from the hosts' current certificates.
    fn plan(&self, rotation: &Rotation, keys: &Keys, seen: &[expiry::HostCertificates]) -> Result<Plan, JobError> {
        let (names, due) = (rotation.names(), due(rotation, keys, seen)?);
        let kubelets = renew::kubelets(keys, &due)?;
        let stamp = renew::stamp()?;
        let cluster = self.cluster;
        let renewal = Renewal { cluster, keys, names: &names, due: &due, kubelets: &kubelets, stamp: &stamp };
        let turn = RotationPass { cluster, rotation, keys, leave_workloads: self.options.leave_workloads };
        let fail = |source| JobError::new(Kind::Internal, "no plan can be made").because(source);
        let kubeconfig = match rotation.authorities.contains(&Authority::KubernetesCa) {
            true => {
                let content = kubernetes::kubeconfig(cluster, &keys.kubernetes_ca, &keys.operator).map_err(fail)?;
                Some((self.connected.site.kubeconfig(), content))
            }
            false => None,
        };
        plan::rotate(&turn, &renewal, kubeconfig).map_err(fail)
    }
}

/// Requires all hosts to have joined: a rotation covers all hosts, and none can join once it has started.
fn refuse_half_made(cluster: &Cluster, seen: &[expiry::HostCertificates]) -> Result<(), JobError> {
    let nodes: BTreeSet<&str> = cluster.nodes().iter().map(|host| host.name.as_str()).collect();
    let joined =
        |host: &expiry::HostCertificates| host.seen.as_ref().is_ok_and(|seen| seen.files.contains_key(KUBELET));
    let missing = seen.iter().filter(|host| nodes.contains(host.name.as_str()) && !joined(host));
    let missing: Vec<&str> = missing.map(|host| host.name.as_str()).collect();
    if missing.is_empty() {
        return Ok(());
    }
    let message =
        format!("{} of the cluster file are not nodes of the cluster yet, or cannot be checked", missing.join(", "));
    Err(JobError::new(Kind::Preflight, message)
        .hint("add them with kk add nodes, or remove them from the cluster file until the rotation is complete"))
}

/// Returns the certificates not signed by this pass's signing CA. Certificates stored by the operator are copied as stored.
fn due(
    rotation: &Rotation,
    keys: &Keys,
    seen: &[expiry::HostCertificates],
) -> Result<BTreeMap<String, Vec<DueCertificate>>, JobError> {
    let mut signers = BTreeMap::new();
    for authority in &rotation.authorities {
        let pair = match authority {
            Authority::KubernetesCa => &keys.kubernetes_ca,
            Authority::FrontProxyCa => &keys.front_proxy_ca,
            Authority::EtcdCa => &keys.etcd_ca,
            Authority::RegistryCa => &keys.registry_ca,
        };
        let read = read_pem(&pair.certificate)
            .map_err(|source| JobError::new(Kind::File, format!("{authority} cannot be read")).because(source))?;
        signers.extend(authority.signs().iter().map(|name| (*name, read.clone())));
    }
    let other = |name, certificate: &Certificate| signers.get(&name).is_some_and(|signer| !certificate.is_of(signer));
    renew::due(seen, |name| signers.contains_key(&name), other).map_err(|unreadable| {
        JobError::new(Kind::Host, "some certificates cannot be read, so the CA that signed them is not known")
            .details(unreadable)
            .hint("repair the file, then run the same command again")
    })
}

/// Checks that nothing this pass replaces remains before the next pass starts. A controller manager that had not restarted yet may have
/// renewed a kubelet's certificate.
fn refuse_leftovers(rotation: &Rotation, keys: &Keys, seen: &[expiry::HostCertificates]) -> Result<(), JobError> {
    let due = due(rotation, keys, seen)?;
    if due.is_empty() {
        return Ok(());
    }
    let left = due.iter().flat_map(|(host, due)| due.iter().map(move |one| format!("{host}: {}", one.path)));
    Err(JobError::new(Kind::Host, "the old CA has signed some certificates again, so it stays trusted")
        .details(left)
        .hint("run the same command again: it continues here"))
}

fn title(pass: Pass) -> &'static str {
    match pass {
        Pass::Trust => "pass 1 of 3: trust the new CA too",
        Pass::Sign => "pass 2 of 3: sign everything with the new CA",
        Pass::Forget => "pass 3 of 3: remove the old CA",
    }
}

/// Builds the confirmation prompt.
fn question(cluster: &Cluster, rotation: &Rotation, goes_on: bool, leave_workloads: bool) -> String {
    let names: Vec<&str> = rotation.authorities.iter().map(|authority| authority.as_str()).collect();
    let (name, list) = (&cluster.name, names.join(", "));
    let first = match goes_on {
        true => say!("The rotation of {list} continues with {pass}.", list, pass = message(title(rotation.pass))),
        false => say!("These CAs of cluster {name} are replaced: {list}.", name, list),
    };
    let pods = match (rotation.authorities.contains(&Authority::KubernetesCa), leave_workloads) {
        (false, _) => say!("Pods keep running."),
        (true, false) => say!(
            "All Deployments, DaemonSets and StatefulSets restart their pods in a rolling update, and kk waits for them. You must \
             restart pods of Jobs, of paused Deployments and of workloads that update OnDelete, and pods without a controller."
        ),
        (true, true) => say!(
            "The cluster's own pods are restarted. The command ends after the first pass, so that you can restart yours."
        ),
    };
    say!(
        "{first}\nAll certificates that they signed are replaced. Each of three passes restarts etcd members and control planes one \
         by one, and kubelets. {pods}\nOther kubeconfigs of this cluster stop working at the end.\nReplace them?",
        first,
        pods
    )
}
