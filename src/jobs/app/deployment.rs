//! Plans a deployment from a vendor's application and a site's settings, and checks it against the cluster. Changes nothing there.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use secrecy::SecretString;

use super::change::refused;
use super::prepared::{Place, PreparedVersion};
use super::reached::Opened;
use super::settings::SiteSettings;
use super::source::Source;
use super::{certificate, charts, restore};
use crate::backup::archive::Header;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::Script;
use crate::install::application::{self, ClusterState};
use crate::kube::Kubectl;
use crate::language::Language;
use crate::ledger::plan::{DeployOptions, deploy};
use crate::ledger::{Action, BundleId, Failure, Ledger, Plan, Version};
use crate::plan::summary::{self, Certificate, Extras};
use crate::site::{NewKeys, Site};

/// What is to be deployed.
pub struct Request<'a> {
    pub source: &'a Source,
    pub bundle: Option<BundleId>,
    pub settings: &'a SiteSettings,
    pub allowed: &'a DeployOptions,
    /// A new application gets the secrets of this backup.
    pub backup: Option<&'a Header>,
    /// New pull credentials for the registry.
    pub pull: Option<SecretString>,
    pub site: &'a Site,
    pub new_keys: NewKeys,
    pub events: &'a Events,
}

/// A deployment that can run.
pub struct PlannedDeployment {
    pub plan: Plan,
    summaries: BTreeMap<Language, String>,
}

impl PlannedDeployment {
    /// Returns a description of what the deployment does.
    pub fn summary(&self, language: Language) -> String {
        self.summaries.get(&language).cloned().unwrap_or_default()
    }

    /// False if the application is already up to date, except perhaps for the site's Secrets.
    fn changes(&self) -> bool {
        self.plan.actions.iter().any(|action| matches!(action, Action::Begin))
    }
}

/// Plans the deployment, and sets the application's delivery.
pub async fn plan(opened: &mut Opened, request: Request<'_>) -> Result<PlannedDeployment, JobError> {
    let (Opened { application, ledger, observed, .. }, Request { source, events, .. }) = (opened, &request);
    let (name, tools) = (application.name().to_owned(), application.kubectl.tools.clone());
    let state = cluster_state(&application.kubectl).await?;
    let place = Place { name: &name, tools: &tools, state: &state, secrets: &application.secrets, ledger };
    let PreparedVersion { version, mut delivery } =
        PreparedVersion::of(source, request.bundle.clone(), &request.settings.answers, place)?;
    if let Some(backup) = request.backup {
        delivery.secrets.extend(restore::seed(backup, &name, &version)?);
    }
    let refusal = |refusal| refused(format!("{name} {} cannot be deployed", version.name()), &name, ledger, &refusal);
    let plan = deploy(ledger, observed, &version, request.allowed).map_err(refusal)?;
    refuse_troubles(&name, &version, ledger, &state, events)?;
    let of_vendor = delivery.releases.values().filter(|one| one.name != name && one.name != application::stores(&name));
    let of_vendor: Vec<_> = of_vendor.filter(|_| !source.registry.is_empty()).cloned().collect();
    let machine = application.kubectl.machine.as_ref();
    charts::refuse_other_registries(&of_vendor, &state.kubernetes, &source.registry, machine, events).await?;

    let certificate = wanted_certificate(&name, &version, ledger, &request)?;
    let is_new = match &certificate {
        Some(wanted) => application.certificate().await?.as_ref() != Some(&wanted.pair.certificate),
        None => false,
    };
    delivery.certificate = certificate.as_ref().map(|one| one.pair.clone());
    delivery.pull.clone_from(&request.pull);
    application.delivery = delivery;
    let notes = source.bundled.texts.get(&source.bundled.spec.notes).map(String::as_str);
    let extras = Extras { notes, certificate: certificate.as_ref().filter(|_| is_new) };
    let summary = |language| (language, summary::deployment(language, &name, ledger, &plan, &extras));
    let mut planned =
        PlannedDeployment { summaries: [Language::default(), Language::spoken()].map(summary).into(), plan };
    if !planned.changes() && (is_new || application.delivery.pull.is_some()) {
        planned.plan.actions.insert(0, Action::StoreSiteSecrets);
    }
    // Charts are rendered with the Helm of the bundle, which a first deployment has yet to install.
    if planned.changes() && state.has_namespace && (ledger.current().is_some() || source.bundled.spec.charts.is_empty())
    {
        let kind = |failure: &Failure| if failure.certain { Kind::Preflight } else { Kind::Host };
        let validated = application.validate(&version, &planned.plan, ledger).await;
        validated.map_err(|failure| JobError { kind: kind(&failure), ..failure.into() })?;
    }
    Ok(planned)
}

fn wanted_certificate(
    name: &str,
    version: &Version,
    ledger: &Ledger,
    request: &Request<'_>,
) -> Result<Option<Certificate>, JobError> {
    let names = |version: &Version| version.record.secured_addresses(name);
    let own = names(version);
    if own.is_empty() {
        return Ok(None);
    }
    if let Some(files) = &request.settings.certificate {
        return certificate::read(files, &own).map(Some);
    }
    // A rollback keeps the certificate, so it must also cover the names of all versions that a rollback can reach.
    let all: BTreeSet<String> = ledger.versions().flat_map(|version| names(version)).chain(own).collect();
    certificate::issue(request.site, name, all, request.new_keys).map(Some)
}

async fn cluster_state(kubectl: &Kubectl) -> Result<ClusterState, JobError> {
    let script =
        Script::calling(&application::state_script(&kubectl.namespace, &kubectl.tools), Duration::from_secs(120));
    let unknown = || JobError::new(Kind::Host, "the nodes, storage and ports of the cluster cannot be read");
    let output = kubectl.machine.run(&script).await.map_err(|source| unknown().because(source))?;
    ClusterState::read(&output.stdout)
        .filter(|_| output.status == 0)
        .ok_or_else(|| unknown().details([output.complaint()]))
}

fn refuse_troubles(
    name: &str,
    version: &Version,
    ledger: &Ledger,
    state: &ClusterState,
    events: &Events,
) -> Result<(), JobError> {
    let (record, previous) = (&version.record, ledger.current().map(|current| &current.version.record));
    let known = record.known(name);
    let troubles = application::troubles(name, record, &known, previous, state);
    if troubles.is_empty() {
        application::doubts(record, &known, state)
            .into_iter()
            .for_each(|message| events.emit(Event::Warning { message }));
        return Ok(());
    }
    let version = version.name();
    let message = format!("{name} {version} cannot run on this cluster; nothing was changed");
    Err(JobError::new(Kind::Preflight, message).details(troubles))
}
