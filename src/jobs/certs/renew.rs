//! `kk certs renew`: renews certificates, including expired ones.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use time::OffsetDateTime;
use time::macros::format_description;

use super::site_certificates;
use crate::change::{Driver, Halt, Later, Proposal, Question, Reach};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::install::certs::{Certificate, CertificateName, Keys, Pair, Renew};
use crate::install::renew::{DueCertificate, Renewal};
use crate::install::{concerns, kubernetes};
use crate::plan::expiry::{self, CertificateUse, CertificateValidity, Expiry};
use crate::plan::{self, Plan};
use crate::run::Command;
use crate::site::{Connected, NewKeys, Site, supplied_certificates};
use crate::{files, say};

/// The options of `kk certs renew`.
pub struct RenewCertsOptions {
    pub cluster_file: PathBuf,
    /// Renew certificates that expire within this time.
    pub within: Duration,
    /// Renew all certificates, regardless of expiry.
    pub all: bool,
    /// Only these certificates; empty means all.
    pub only: BTreeSet<CertificateName>,
}

/// Renews what is due, and returns the certificates as they are afterwards.
pub async fn run(driver: &Driver, options: &RenewCertsOptions) -> Result<Expiry, Halt> {
    let cluster = files::cluster(&options.cluster_file)?;
    let names = wanted(options, &cluster, &driver.events)?;
    let connected = driver.connect(Command::CertsRenew, &cluster, Site::of_cluster(&cluster)?, Reach::All).await?;
    let site = &connected.site;
    let found = look_at(&cluster, &connected, options).await;
    let before = if options.all { i64::MAX } else { found.moment.saturating_add(found.within) };
    let ends = |_, certificate: &Certificate| certificate.not_after < before;
    let due = due(&found.hosts, |name| names.contains(&name), ends).map_err(|unreadable| {
        JobError::new(Kind::Host, "some certificates cannot be read; nothing was changed")
            .details(unreadable)
            .hint("repair the file by hand, or name the others with --only")
    })?;
    let renew = Renew { names: names.clone(), before };
    let plan = |keys| make_plan(&cluster, site, &names, &due, &site.renewed_keys(&cluster, &renew, keys)?);
    let proposal = Proposal::new([], Question::Required(question(&cluster, &found.expiry, &due, &names, before)))
        .later(Later::Previewed)
        .preview(async { connected.would_replace(&plan(NewKeys::Forget)?).await });
    driver.approve(&connected, proposal).await?.later(&plan(NewKeys::Keep)?)?.execute(&connected).await?;
    let after = look_at(&cluster, &connected, options).await.expiry;
    refuse_leftovers(&after, &names)?;
    Ok(after)
}

/// Returns the selected certificates. The registry's is excluded if the cluster file supplies it.
fn wanted(
    options: &RenewCertsOptions,
    cluster: &Cluster,
    events: &Events,
) -> Result<BTreeSet<CertificateName>, JobError> {
    let asked = if options.only.is_empty() { CertificateName::ALL.into_iter().collect() } else { options.only.clone() };
    let Some(message) =
        supplied_certificates::left_alone(cluster).filter(|_| asked.contains(&CertificateName::Registry))
    else {
        return Ok(asked);
    };
    let left: BTreeSet<CertificateName> = asked.into_iter().filter(|name| *name != CertificateName::Registry).collect();
    if left.is_empty() {
        return Err(JobError::new(Kind::Usage, message));
    }
    events.emit(Event::Note { message });
    Ok(left)
}

/// The current state of all certificates.
struct FoundCertificates {
    hosts: Vec<expiry::HostCertificates>,
    expiry: Expiry,
    moment: i64,
    within: i64,
}

async fn look_at(cluster: &Cluster, connected: &Connected, options: &RenewCertsOptions) -> FoundCertificates {
    let hosts = site_certificates::hosts(cluster, &connected.hosts, &BTreeMap::new(), &connected.connect).await;
    let moment = OffsetDateTime::now_utc().unix_timestamp();
    let within = i64::try_from(options.within.as_secs()).unwrap_or(i64::MAX);
    let expiry =
        expiry::expiry(&cluster.name, site_certificates::own(cluster, &connected.site), &hosts, moment, within);
    FoundCertificates { hosts, expiry, moment, within }
}

fn make_plan(
    cluster: &Cluster,
    site: &Site,
    names: &BTreeSet<CertificateName>,
    due: &BTreeMap<String, Vec<DueCertificate>>,
    keys: &Keys,
) -> Result<Plan, JobError> {
    let (kubelets, stamp) = (kubelets(keys, due)?, stamp()?);
    let renewal = Renewal { cluster, keys, names, due, kubelets: &kubelets, stamp: &stamp };
    let fail = |source| JobError::new(Kind::Internal, "no plan can be made").because(source);
    let kubeconfig = match names.contains(&CertificateName::Operator) {
        true => {
            let content = kubernetes::kubeconfig(cluster, &keys.kubernetes_ca, &keys.operator).map_err(fail)?;
            Some((site.kubeconfig(), content))
        }
        false => None,
    };
    plan::renew(&renewal, kubeconfig).map_err(fail)
}

/// Builds the confirmation prompt, which names the certificates to renew.
fn question(
    cluster: &Cluster,
    found: &Expiry,
    due: &BTreeMap<String, Vec<DueCertificate>>,
    names: &BTreeSet<CertificateName>,
    before: i64,
) -> String {
    let mut lines: Vec<String> = due
        .iter()
        .map(|(host, due)| {
            format!("  {host}: {}", due.iter().map(|due| due.name.as_str()).collect::<Vec<_>>().join(", "))
        })
        .collect();
    for row in &found.certificates {
        let kept =
            row.renewable.is_some_and(CertificateName::is_kept) || row.name == CertificateName::Operator.as_str();
        let named = names.iter().any(|name| name.as_str() == row.name);
        if kept && named && row.not_after.is_none_or(|end| end < before) {
            lines.push(format!("  {}: {}", row.place(), row.name));
        }
    }
    let name = &cluster.name;
    match lines.join("\n") {
        list if list.is_empty() => say!(
            "No certificate of cluster {name} needs renewal. Services that still use an older certificate are restarted, one host at \
             a time. Continue?",
            name
        ),
        list => say!(
            "These certificates of cluster {name} are renewed:\n{list}\nThe services that use them are restarted: etcd members and \
             control planes one by one, kubelets and the registry too. Pods keep running.\nRenew them?",
            name,
            list
        ),
    }
}

/// Checks that the renewed certificates are valid and in use. What cannot be checked from here was checked on the hosts.
fn refuse_leftovers(after: &Expiry, names: &BTreeSet<CertificateName>) -> Result<(), JobError> {
    let named = |name: &str| names.iter().any(|one| one.as_str() == name);
    let mut left: Vec<String> = Vec::new();
    for row in after.certificates.iter().filter(|row| named(&row.name)) {
        if matches!(row.state, CertificateValidity::Expired | CertificateValidity::Unreadable) {
            left.push(format!("{}: {} is not valid", row.place(), row.file));
        }
    }
    // The steps already waited for the services on the hosts, so one that is restarting right now is not a problem.
    let older = [CertificateUse::BeganBefore, CertificateUse::OtherShown];
    for row in after.unused().into_iter().filter(|row| older.contains(&row.used) && named(&row.name)) {
        left.push(format!("{}: the running service does not use {}", row.place(), row.file));
    }
    if left.is_empty() {
        return Ok(());
    }
    Err(JobError::new(Kind::Host, "the certificates were renewed, but some are not in use").details(left))
}

/// The default warning period before expiry, in seconds: 30 days.
pub const DEFAULT_WITHIN: i64 = 30 * 86_400;

/// Issues new pairs for the kubelets that are due.
pub fn kubelets(keys: &Keys, due: &BTreeMap<String, Vec<DueCertificate>>) -> Result<BTreeMap<String, Pair>, JobError> {
    let mut kubelets = BTreeMap::new();
    for (host, due) in due {
        if due.iter().any(|due| due.name == CertificateName::Kubelet) {
            let pair = keys
                .kubelet(host)
                .map_err(|source| JobError::new(Kind::Internal, format!("cannot sign for {host}")).because(source))?;
            kubelets.insert(host.clone(), pair);
        }
    }
    Ok(kubelets)
}

/// Returns the current time in the kubelet's file name format.
pub fn stamp() -> Result<String, JobError> {
    OffsetDateTime::now_utc()
        .format(format_description!("[year]-[month]-[day]-[hour]-[minute]-[second]"))
        .map_err(|source| JobError::internal("cannot write the time", source))
}

/// Returns the certificates to reissue on hosts: those selected by `asked` that are `old`. Certificates stored by the operator are copied
/// as stored. Fails with one line per selected certificate that cannot be read.
pub fn due(
    hosts: &[expiry::HostCertificates],
    asked: impl Fn(CertificateName) -> bool,
    old: impl Fn(CertificateName, &Certificate) -> bool,
) -> Result<BTreeMap<String, Vec<DueCertificate>>, Vec<String>> {
    let mut due: BTreeMap<String, Vec<DueCertificate>> = BTreeMap::new();
    let mut unreadable = Vec::new();
    for host in hosts {
        let seen = match &host.seen {
            Ok(seen) => seen,
            Err(reason) => {
                unreadable.push(format!("{}: {reason}", host.name));
                continue;
            }
        };
        for place in concerns::certificates() {
            let (Some(name), Some(file)) = (place.renewable, seen.files.get(place.path)) else { continue };
            if !asked(name) || name.is_kept() {
                continue;
            }
            match &file.certificate {
                Ok(certificate) if old(name, certificate) => {
                    let one = DueCertificate { name, path: place.path, digest: file.digest };
                    due.entry(host.name.clone()).or_default().push(one);
                }
                Ok(_) => {}
                Err(problem) => unreadable.push(format!("{}: {}: {problem}", host.name, place.path)),
            }
        }
    }
    if unreadable.is_empty() { Ok(due) } else { Err(unreadable) }
}
