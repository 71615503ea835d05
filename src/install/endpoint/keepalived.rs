//! keepalived: a virtual IP in front of the API servers, on one control plane at a time (VRRP, RFC 5798).
//!
//! Workers use the API server on the host that has the virtual IP; each control plane uses its own.

use serde_json::{Map, json};

use super::static_pod::StaticPod;
use super::virtual_address::runs_on;
use crate::cluster::{Cluster, Host};
use crate::host::Step;
use crate::host::part::{File, Part};
use crate::install::concern::{Concern, ConcernHosts, NOTHING};
use crate::install::kubernetes::bind_port;
use crate::install::needed::Needed;
use crate::install::templates::{Templates, embedded};
use crate::install::vrrp::{self, VirtualAddress};
use crate::install::{Inputs, InstallError};

pub(super) const POD: StaticPod =
    StaticPod { name: "keepalived", image: "docker.io/osixia/keepalived", folder: "/etc/kubekey/keepalived" };

pub const KEEPALIVED: Concern = Concern {
    name: "endpoint/keepalived",
    scope: ConcernHosts::Nodes,
    images: |cluster, host| {
        let image = runs_on(cluster, host).then(|| Needed::any(POD.image, "internalLoadbalancer: keepalived"));
        image.into_iter().collect()
    },
    install,
    templates: embedded!["keepalived-check.sh", "keepalived.conf", "keepalived.yaml"],
    ..NOTHING
};

fn install(inputs: &Inputs, host: &Host) -> Result<Option<Step>, InstallError> {
    if !runs_on(inputs.cluster, host) {
        return Ok(None);
    }
    let interface = vrrp::interface(inputs.interface(host)?);
    let interface = Part::file(format!("{}/interface.conf", POD.folder), interface);
    let mut parts = vec![Part::directory(POD.folder), interface];
    parts.extend(POD.runs(inputs, files(inputs.cluster, inputs.templates, host)?, Map::new())?);
    Ok(Some(Step::new("endpoint/keepalived", "Install keepalived", parts)))
}

/// Updates keepalived with the remaining control planes; needs no bundle.
pub fn follow(cluster: &Cluster, templates: &Templates, host: &Host) -> Result<Option<Step>, InstallError> {
    if !runs_on(cluster, host) {
        return Ok(None);
    }
    let parts = POD.follows(files(cluster, templates, host)?, &Map::new());
    Ok(Some(Step::new("loadbalancer/follow", "Configure keepalived for the control planes", parts)))
}

fn files(cluster: &Cluster, templates: &Templates, host: &Host) -> Result<Vec<Part>, InstallError> {
    let address = VirtualAddress {
        address: &cluster.spec.control_plane_endpoint.address,
        of: "API servers",
        name: "api_server",
        folder: "/etc/keepalived",
        hosts: cluster.control_planes(),
    };
    let settings = address.settings(templates, host)?;
    let check = templates.render("keepalived-check.sh", json!({ "port": bind_port(cluster) }))?;
    let mut check = Part::file(format!("{}/check.sh", POD.folder), check);
    if let Part::File(File { mode, .. }) = &mut check {
        *mode = 0o755;
    }
    Ok(vec![Part::file(format!("{}/keepalived.conf", POD.folder), settings), check])
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;
    use crate::plan::tests::{cluster, with_inputs};

    /// Runs the health check with `wget` as the only client, faking this exit status and output.
    fn check(status: u8, said: &str) -> bool {
        let text = with_inputs(&cluster(), |inputs| {
            inputs.templates.render("keepalived-check.sh", json!({ "port": 6443 })).unwrap()
        });
        // Mimics BusyBox: certificates are verified unless the option disables it, and some builds do not support -T.
        let tools = format!(
            "command() {{ [ \"$2\" != curl ]; }}\nwget() {{ case \" $* \" in *' -T '*) return 139 ;; \
             *' --no-check-certificate '*) ;; *) return 1 ;; esac; echo \"{said}\" >&2; return {status}; }}\n"
        );
        Command::new("sh").args(["-c", &format!("{tools}{text}")]).output().unwrap().status.success()
    }

    #[test]
    fn an_api_server_that_wants_to_know_who_asks_is_there() {
        assert!(check(0, "'/dev/null' saved"));
        // The messages of BusyBox wget and GNU wget.
        assert!(check(1, "wget: server returned error: HTTP/1.1 401 Unauthorized"));
        assert!(check(8, "HTTP request sent, awaiting response... 403 Forbidden"));
        for said in
            ["HTTP/1.1 500 Internal Server Error", "can't connect to remote host (127.0.0.1): Connection refused"]
        {
            assert!(!check(1, &format!("wget: {said}")), "{said}");
        }
    }
}
