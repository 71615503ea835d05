//! The volumes that are lost with a node.

use crate::cluster::Cluster;
use crate::event::{Event, Events};
use crate::install::release::{HelmHome, Tools};
use crate::jobs::app::list;
use crate::jobs::app::reached::Api;
use crate::kube::volumes::{LocalVolume, local_volumes};
use crate::site::Hosts;

/// Warns about the volumes that exist only on this node, and explains how applications get their data back. `rest` is the cluster without
/// the node.
pub async fn warn_about_volumes(rest: &Cluster, hosts: &Hosts, node: &str, events: &Events) {
    let warn = |message| events.emit(Event::Warning { message });
    let api = Api { cluster: rest, hosts, tools: &Tools::on_control_plane(HelmHome::Applications) };
    let Ok(Some(mut lost)) = api.ask("default", async |kubectl| local_volumes(&kubectl).await).await else {
        return warn(format!("It is not known which volumes are on {node}, because the API does not answer."));
    };
    lost.retain(|volume| volume.nodes == [node]);
    if lost.is_empty() {
        return;
    }
    let names: Vec<String> =
        lost.iter().map(|LocalVolume { namespace, claim, .. }| format!("{namespace}/{claim}")).collect();
    warn(format!("These volumes are only on {node}, and their data is lost with it: {}", names.join(", ")));
    let Ok(applications) = list::of(api).await else {
        return warn("The applications could not be listed, so it is not known whether they have backups.".to_owned());
    };
    for application in applications.iter().filter(|one| lost.iter().any(|volume| volume.namespace == one.name)) {
        let name = &application.name;
        warn(match &application.last_backup {
            Some(time) => format!(
                "Afterwards, restore {name} with kk app restore {name} BACKUP. Its newest backup outside the cluster is of {time}."
            ),
            None => format!(
                "{name} has no backup outside the cluster. If {node} still runs, take one first: kk app backup {name} --to FILE"
            ),
        });
    }
}
