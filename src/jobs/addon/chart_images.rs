//! Finds the images that a cluster's addons and a bundle's charts use. Charts are rendered with the bundle's helm if the bundle is trusted;
//! manifests are read directly.

use std::collections::BTreeSet;
use std::io::{self, Read};
use std::path::Path;

use super::addon_files::{AddonFiles, ChartArchive, Manifests, OpenEntry, Values};
use super::named_images::NamedImages;
use crate::bundle::Inventory;
use crate::chart::images::{self, FoundImages};
use crate::chart::{ChartContents, Helm, HelmError, RenderOptions, schema, values};
use crate::cluster::{Addon, Cluster};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::local::own_arch;
use crate::jobs::bundle::acceptance::AcceptedBundle;
use crate::jobs::bundle::missing_content;
use crate::plan::InstallExtent;
use crate::plan::suffice::{self, ClusterNeeds};

/// Opens the archive of a binary.
pub type OpenArchive = Box<dyn Fn() -> io::Result<Box<dyn Read + Send>> + Send + Sync>;

/// Whether a bundle's binaries may run on this machine. They are sandboxed: see [`crate::chart::confined`].
pub enum Programs {
    Trusted,
    /// The bundle has no binary for this machine, so one was downloaded; opens its archive.
    Fetched(OpenArchive),
    /// They may not run; contains the reason as a sentence fragment.
    Untrusted(String),
}

impl Programs {
    /// Decides for a bundle submitted to the site: its binaries may run only if someone has vouched for the bundle.
    pub fn of(approval: &AcceptedBundle, cluster_file: &Path) -> Self {
        match &approval.accepted {
            Some(_) => Self::Trusted,
            None => Self::Untrusted(format!(
                "{} names no keys in spec.artifact.trustedKeys, so the bundle is not trusted",
                cluster_file.display()
            )),
        }
    }
}

/// Adds the images used by charts and manifests to `needs`.
pub async fn add(
    needs: &mut ClusterNeeds,
    cluster: &Cluster,
    inventory: &Inventory,
    programs: Programs,
    open: &OpenEntry<'_>,
    events: &Events,
) -> Result<(), JobError> {
    let mut renderer = Renderer::new(cluster, inventory, programs, open, events);
    for (because, reason) in renderer.everything().await? {
        let message = format!("{because} cannot be rendered with its default values ({reason}).");
        events.emit(Event::Warning { message });
    }
    renderer.found.warn(events);
    if let Some(error) = renderer.failed.take() {
        let guessed = renderer.found.named.iter().flat_map(|(_, images)| images).map(|one| one.image.to_string());
        let guessed: BTreeSet<String> = guessed.collect();
        return Err(JobError::new(
            Kind::Internal,
            "helm cannot run on this machine, so the images of the charts cannot be determined",
        )
        .because(error)
        .details(guessed.into_iter().map(|image| format!("{image} (default values or manifests name it)")))
        .hint("use another machine, or export without -f: then the images of charts are not checked"));
    }
    renderer.found.into_needs(needs);
    Ok(())
}

/// Rejects a bundle that lacks an image of an addon, before any host is changed.
///
/// If the bundle's helm may not or cannot run on this machine, nothing is rejected, because the images could only be guessed.
pub async fn refuse_missing(
    cluster: &Cluster,
    inventory: &Inventory,
    programs: Programs,
    open: &OpenEntry<'_>,
    events: &Events,
) -> Result<(), JobError> {
    if cluster.spec.addons.is_empty() {
        return Ok(());
    }
    let fallback = inventory.arches.first().cloned().unwrap_or_default();
    let arch_of =
        |host: &str| cluster.host(host).and_then(|host| host.arch.clone()).unwrap_or_else(|| fallback.clone());
    let arches = ClusterNeeds::of(InstallExtent::Cluster, cluster, inventory, arch_of).arches;
    let mut needs = ClusterNeeds { arches, ..ClusterNeeds::default() };
    let mut renderer = Renderer { guesses: false, ..Renderer::new(cluster, inventory, programs, open, events) };
    renderer.addons().await?;
    renderer.found.warn(events);
    renderer.found.into_needs(&mut needs);
    missing_content::verdict(&cluster.path, &suffice::report(&needs, inventory).missing)
}

/// Finds the images of charts, using a bundle's helm.
pub struct Renderer<'a> {
    cluster: &'a Cluster,
    inventory: &'a Inventory,
    programs: Programs,
    files: AddonFiles<'a>,
    events: &'a Events,
    /// Whether to search the default values for images if a chart cannot be rendered.
    guesses: bool,
    /// Lazily initialized: `None` until first use.
    helm: Option<Option<Helm>>,
    /// Why a trusted helm failed to run on this machine.
    pub failed: Option<HelmError>,
    /// What was found so far.
    pub found: NamedImages,
}

impl<'a> Renderer<'a> {
    /// Creates a renderer that guesses the images of charts that it cannot render.
    pub fn new(
        cluster: &'a Cluster,
        inventory: &'a Inventory,
        programs: Programs,
        open: &'a OpenEntry<'a>,
        events: &'a Events,
    ) -> Self {
        let files = AddonFiles::of(cluster, inventory, open, None);
        let found = NamedImages::default();
        Self { cluster, inventory, programs, files, events, guesses: true, helm: None, failed: None, found }
    }

    /// Renders the cluster file's addons with their values, and all other bundle charts with their defaults. Returns those other charts
    /// that fail to render, with the reason: they may need values from their user.
    pub async fn everything(&mut self) -> Result<Vec<(String, String)>, JobError> {
        let named = self.addons().await?;
        let mut unrendered = Vec::new();
        for chart in self.inventory.charts.iter().filter(|chart| !named.contains(&chart.entry.path)) {
            let bytes = self.files.entry(&chart.entry.path)?;
            let because = format!("chart {} {}", chart.name, chart.version);
            if let Some(reason) = self.with_defaults(&because, &chart.name, &bytes).await? {
                unrendered.push((because, reason));
            }
        }
        Ok(unrendered)
    }

    /// Renders the addons, and returns the bundle paths of their charts.
    async fn addons(&mut self) -> Result<BTreeSet<String>, JobError> {
        let mut named = BTreeSet::new();
        for addon in &self.cluster.spec.addons {
            self.chart_of(addon, &mut named).await?;
            self.manifests_of(addon)?;
        }
        Ok(named)
    }

    async fn chart_of(&mut self, addon: &Addon, named: &mut BTreeSet<String>) -> Result<(), JobError> {
        let Some(chart) = &addon.sources.chart else { return Ok(()) };
        let because = format!("addon {}", addon.name);
        let Some(ChartArchive { bytes, carried }) = self.files.chart(chart)? else {
            let what = format!("chart {} {}", chart.name, chart.version);
            self.found.lacking.push((what.trim_end().to_owned(), because));
            return Ok(());
        };
        named.extend(carried);
        let namespace = if addon.namespace.is_empty() { "default" } else { &addon.namespace };
        let values = self.files.values(addon)?;
        match self.render(&bytes, &addon.name, namespace, values).await? {
            Rendered::Objects(text) => self.objects(&because, &chart.name, &text),
            Rendered::Not(reason) => {
                self.found.fault(format!("chart {} cannot be rendered: {reason}", chart.name), &because);
                self.guess(&because, &bytes, &chart.name)?;
            }
            Rendered::NoHelm if !self.guesses => {}
            Rendered::NoHelm => self.guess(&because, &bytes, &chart.name)?,
        }
        Ok(())
    }

    /// Renders a chart with its default values. If that fails, searches the values instead and returns the reason.
    pub async fn with_defaults(&mut self, because: &str, name: &str, chart: &[u8]) -> Result<Option<String>, JobError> {
        let reason = match self.render(chart, name, "default", Values::default()).await? {
            Rendered::Objects(text) => {
                self.objects(because, name, &text);
                return Ok(None);
            }
            Rendered::Not(reason) => Some(reason),
            Rendered::NoHelm => None,
        };
        self.guess(because, chart, name)?;
        Ok(reason)
    }

    /// Returns the archive of a chart in the bundle.
    pub fn carried_chart(&self, name: &str) -> Result<Vec<u8>, JobError> {
        let chart = self.inventory.charts.iter().find(|chart| chart.name == name);
        self.files.entry(chart.map_or("", |chart| &chart.entry.path))
    }

    /// Renders a release of a chart with one values document.
    pub async fn with_values(
        &mut self,
        chart: &[u8],
        release: &str,
        namespace: &str,
        values: String,
    ) -> Result<Rendered, JobError> {
        self.render(chart, release, namespace, Values { files: vec![values], ..Values::default() }).await
    }

    async fn render(
        &mut self,
        chart: &[u8],
        name: &str,
        namespace: &str,
        values: Values,
    ) -> Result<Rendered, JobError> {
        if self.helm.is_none() {
            self.helm = Some(self.unpack_helm()?);
        }
        let Some(Some(helm)) = &self.helm else { return Ok(Rendered::NoHelm) };
        let failed = |error| JobError::internal("a chart cannot be rendered on this machine", error);
        let path = helm.keep("chart.tgz", chart).map_err(failed)?;
        let mut release = RenderOptions {
            name,
            namespace,
            kubernetes: &self.cluster.spec.kubernetes.version,
            ..RenderOptions::default()
        };
        if let Some(address) = schema::remote_reference(chart) {
            let message = format!(
                "The values of {name} are not validated: its schema refers to {address}, which a site cannot reach."
            );
            self.found.warnings.insert(message);
            release.skip_schema = true;
        }
        for (index, text) in values.files.iter().enumerate() {
            release.values.push(helm.keep(&format!("values-{index}.yaml"), text.as_bytes()).map_err(failed)?);
        }
        release.set = values.set;
        match helm.template(&path, &release).await {
            Ok(text) => Ok(Rendered::Objects(text)),
            Err(error @ HelmError::Confine(_)) => {
                self.failed = Some(error);
                self.helm = Some(None);
                Ok(Rendered::NoHelm)
            }
            Err(error) => Ok(Rendered::Not(error.to_string())),
        }
    }

    /// Adds the images in a chart's rendered output. Before an installation, unparsable output is not an error: Helm decides.
    fn objects(&mut self, because: &str, chart: &str, text: &str) {
        if self.guesses {
            return self.found.objects(because, &format!("what chart {chart} renders to: "), text);
        }
        let FoundImages { images, faults, warnings } = images::in_yaml(text);
        self.found.add(because, images);
        self.found.warnings.extend(warnings);
        for fault in faults {
            let message = format!("What chart {chart} renders to cannot be read in full: {fault}.");
            self.found.warnings.insert(message);
        }
    }

    /// Reports why charts are not rendered, and what is done instead.
    fn guessing(&self, why: &str) {
        if !self.guesses {
            return;
        }
        let message = format!(
            "{why}. Charts are not rendered: kk searches their default values for images, which may miss some."
        );
        self.events.emit(Event::Warning { message });
    }

    /// Unpacks the bundle's helm for this machine.
    fn unpack_helm(&mut self) -> Result<Option<Helm>, JobError> {
        let arch = own_arch();
        let (path, bytes) = match (&self.programs, self.inventory.component("helm", arch)) {
            (Programs::Fetched(helm), _) => {
                let unreadable = |error| JobError::internal("the downloaded helm cannot be read", error);
                ("helm".to_owned(), helm().map_err(unreadable)?)
            }
            (_, None) => {
                self.guessing(&format!("The bundle has no helm for {arch}"));
                return Ok(None);
            }
            (Programs::Untrusted(why), _) => {
                self.guessing(&format!("The bundle's helm is not run: {why}"));
                return Ok(None);
            }
            (Programs::Trusted, Some(component)) => {
                let path = component.entry.path.clone();
                let bytes = self.files.open(&path)?;
                (path, bytes)
            }
        };
        match Helm::unpack(bytes) {
            Ok(helm) => Ok(Some(helm)),
            Err(error @ HelmError::NoPrograms { .. }) => {
                self.failed = Some(error);
                Ok(None)
            }
            Err(error) => {
                Err(JobError::new(Kind::Bundle, format!("{path} of the bundle cannot be used")).because(error))
            }
        }
    }

    /// Searches the default values of a chart that is not rendered.
    pub fn guess(&mut self, because: &str, chart: &[u8], name: &str) -> Result<(), JobError> {
        let wrong = |error| JobError::new(Kind::Bundle, format!("{name} is not a chart")).because(error);
        self.found.add(because, values::images(&ChartContents::read(chart).map_err(wrong)?));
        Ok(())
    }

    /// Adds the images of an addon's plain manifests.
    fn manifests_of(&mut self, addon: &Addon) -> Result<(), JobError> {
        let because = format!("addon {}", addon.name);
        for path in addon.sources.yaml.iter().flat_map(|yaml| &yaml.path) {
            match self.files.manifests(path)? {
                Manifests::Texts(texts) => {
                    for text in texts {
                        self.found.objects(&because, &format!("{path}: "), &text);
                    }
                }
                Manifests::Missing => self.found.fault(format!("file {path}"), &because),
                Manifests::Elsewhere => {
                    self.found.fault(
                        format!("{path}: kk downloads nothing inside the air gap; pack it with files of the manifest"),
                        &because,
                    );
                }
            }
        }
        Ok(())
    }
}

/// The result of rendering a chart.
pub enum Rendered {
    /// YAML documents.
    Objects(String),
    Not(String),
    NoHelm,
}
