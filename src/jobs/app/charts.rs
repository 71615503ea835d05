//! Vendor charts in a cluster that `kk` did not install. Helm installs them unchanged, so their values must point to the site's registry.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::application::fill::REGISTRY;
use crate::chart::images::in_yaml;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::{Machine, Script};
use crate::install::release::{Release, rendered};

/// The Helm timeout for one chart.
const PATIENCE: Duration = Duration::from_secs(120);

/// Rejects charts whose pods would pull from other registries. `prefix` is the prefix of the site's images.
pub async fn refuse_other_registries(
    charts: &[Release],
    kubernetes: &str,
    prefix: &str,
    machine: &dyn Machine,
    events: &Events,
) -> Result<(), JobError> {
    let mut others = BTreeSet::new();
    for chart in charts {
        let output = machine.run(&Script::calling(&rendered(chart, kubernetes), PATIENCE)).await;
        let said = match output {
            Ok(output) if output.status == 0 => {
                others.extend(strangers(&chart.name, &output.stdout, prefix));
                continue;
            }
            Ok(output) => output.complaint(),
            Err(error) => error.to_string(),
        };
        let message = format!("cannot determine the images of the chart {}: {said}", chart.name);
        events.emit(Event::Warning { message });
    }
    if others.is_empty() {
        return Ok(());
    }
    let message = "charts of the application name images that are not in the site's registry; nothing was changed";
    let hint = format!(
        "the vendor writes {{{{ {REGISTRY} }}}} before the names of images in the file of values; --keep-image-names is for clusters \
         whose nodes have mirrors"
    );
    Err(JobError::new(Kind::Bundle, message).details(others).hint(hint))
}

fn strangers(chart: &str, objects: &str, prefix: &str) -> Vec<String> {
    let found = in_yaml(objects).images.into_iter().filter(|one| one.certain);
    let others = found.filter(|one| !one.image.to_string().starts_with(prefix));
    others.map(|one| format!("{chart}: {} ({})", one.image, one.place)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn images_of_other_registries_are_named() {
        let pod = |image: &str| {
            format!(
                "apiVersion: v1\nkind: Pod\nmetadata: {{name: web}}\nspec: {{containers: [{{name: a, image: '{image}'}}]}}\n"
            )
        };
        let told = |image: &str| strangers("shop-web", &pod(image), "hub.example/shop/");
        assert_eq!(told("hub.example/shop/docker.io/library/nginx:1"), [""; 0]);
        assert_eq!(told("nginx:1"), ["shop-web: docker.io/library/nginx:1 (Pod web)"]);
        assert_eq!(told("hub.example/other/nginx:1").len(), 1);
    }
}
