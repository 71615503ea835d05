//! Finds the images of an Application's charts by rendering each with the vendor's values, for every setting value that may change the
//! result.

use std::collections::BTreeSet;
use std::path::Path;

use crate::application::answers::Answers;
use crate::application::fill::named;
use crate::application::variants::{self, MOST, PLACEHOLDER, PlainAnswers, Variants};
use crate::application::{AppChart, ApplicationFile};
use crate::chart::documents;
use crate::chart::images::{FoundImages, in_yaml};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::jobs::addon::chart_images::{Rendered, Renderer};

/// Adds the images of the charts to the renderer's findings. `directory` is the Application's directory.
pub(super) async fn search(
    renderer: &mut Renderer<'_>,
    file: &ApplicationFile,
    directory: &Path,
) -> Result<(), JobError> {
    let (mut services, mut all_rendered) = (BTreeSet::new(), true);
    for chart in &file.spec.charts {
        let path = directory.join(&chart.values);
        let values =
            if chart.values.is_empty() { Ok(String::new()) } else { disk::read_text(&path, DocumentKind::Values) };
        let values = values
            .map_err(|error| JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(error))?;
        all_rendered &= one_chart(renderer, file, chart, &values, &mut services).await?;
    }
    let check =
        file.spec.check.as_ref().filter(|check| all_rendered && !file.spec.services.contains_key(&check.service));
    if let Some((name, port)) = check.and_then(|check| Some((check.service.clone(), u64::from(check.port?))))
        && !services.contains(&(name.clone(), port))
    {
        // A Kubernetes operator may create it.
        renderer
            .found
            .warnings
            .insert(format!("No chart has a Service {name} with the port {port}, which spec.check names."));
    }
    Ok(())
}

/// Returns whether the chart was rendered. Adds the name and ports of each Service to `services`.
async fn one_chart(
    renderer: &mut Renderer<'_>,
    file: &ApplicationFile,
    chart: &AppChart,
    values: &str,
    services: &mut BTreeSet<(String, u64)>,
) -> Result<bool, JobError> {
    let (name, settings) = (&file.metadata.name, &file.spec.settings);
    let (because, archive) = (format!("chart {} {}", chart.name, chart.version), renderer.carried_chart(&chart.name)?);
    let used: BTreeSet<&str> = named(values).into_iter().chain(named(&chart.when)).collect();
    let Variants { answers, complete } = variants::variants(settings, &used);
    if !complete {
        let message =
            format!("The settings of {because} have more than {MOST} combinations: each answer is checked alone.");
        renderer.found.warnings.insert(message);
    }
    let invented =
        settings.iter().filter(|one| used.contains(&*one.name) && !one.secret && variants::given(one).is_none());
    let invented: Vec<&str> = invented.map(|setting| setting.name.as_str()).collect();
    let (mut seen, mut rendered, mut refusals) = (BTreeSet::new(), false, Vec::new());
    for variant in &answers {
        let mut known = Answers { plain: variant.clone(), ..Answers::default() }.known(name);
        known.add_for_charts(&format!("{name}-settings-1"), "", "");
        let filled = known.plainly(values);
        if !known.is_wanted(&chart.when) || !seen.insert(filled.clone()) {
            continue;
        }
        let differences = differences(&answers[0], variant);
        let because = if differences.is_empty() { because.clone() } else { format!("{because} with {differences}") };
        match renderer.with_values(&archive, &format!("{name}-{}", chart.name), name, filled).await? {
            Rendered::Objects(text) => {
                rendered = true;
                services.extend(ports_of_services(&text));
                add(renderer, &because, in_yaml(&text), &invented);
            }
            Rendered::Not(reason) => refusals.push((because, reason)),
            Rendered::NoHelm => return renderer.guess(&because, &archive, &chart.name).map(|()| false),
        }
    }
    for (because, reason) in refusals {
        // A chart may reject some setting values on purpose, but must work with at least one.
        if rendered {
            renderer.found.warnings.insert(format!("A site cannot install {because}: {reason}"));
        } else if invented.is_empty() {
            renderer.found.fault(reason, &because);
        } else {
            renderer.found.fault(
                format!("{reason}; if it needs a real value, give {} an example", invented.join(", ")),
                &because,
            );
        }
    }
    Ok(rendered)
}

fn add(
    renderer: &mut Renderer<'_>,
    because: &str,
    FoundImages { mut images, faults, warnings }: FoundImages,
    invented: &[&str],
) {
    let found = &mut renderer.found;
    if images.iter().any(|one| one.certain && one.image.to_string().contains(PLACEHOLDER)) {
        found.fault(format!("an image depends on the value of {}, which has no choices", invented.join(", ")), because);
    }
    images.retain(|one| !one.image.to_string().contains(PLACEHOLDER));
    // Attribute each image to the first setting values that produce it.
    images.retain(|one| !found.named.iter().any(|(_, known)| known.contains(one)));
    found.add(because, images);
    found.warnings.extend(warnings);
    faults.into_iter().for_each(|fault| found.fault(fault, because));
}

/// Formats the values that differ: `withCache=true, size=large`.
fn differences(usual: &PlainAnswers, variant: &PlainAnswers) -> String {
    let differing = variant.iter().filter(|(name, answer)| usual.get(*name) != Some(answer));
    differing.map(|(name, answer)| format!("{name}={answer}")).collect::<Vec<_>>().join(", ")
}

fn ports_of_services(objects: &str) -> Vec<(String, u64)> {
    let documents = documents::split(objects).into_iter().filter(|text| text.contains("Service"));
    let objects = documents.filter_map(|text| documents::read(&text).ok()).map(|document| document.value);
    let ports = |service: serde_json::Value| -> Vec<(String, u64)> {
        let ports = service["spec"]["ports"].as_array().into_iter().flatten();
        ports
            .filter_map(|port| Some((service["metadata"]["name"].as_str()?.to_owned(), port["port"].as_u64()?)))
            .collect()
    };
    objects.filter(|object| object["kind"] == "Service").flat_map(ports).collect()
}
