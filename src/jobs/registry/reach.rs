//! Connects to a registry through the SSH session to its host, and checks that `kk` can log in.

use std::error::Error;

use crate::error::{JobError, Kind};
use crate::host::relay::{RelaySocket, RelaySocketError};
use crate::image::RegistryError;
use crate::image::client::RegistryClient;
use crate::image::registry::RegistryAccess;
use crate::jobs::artifact::images::push;
use crate::plan::{OperatorWork, Plan, Task};
use crate::site::Hosts;

/// An error from the tunnel or the registry.
pub type TunnelFailure = Box<dyn Error + Send + Sync>;

/// Opens a tunnel to the registry on this host and port if a jump host is in between. It closes when the result is dropped.
pub async fn open_tunnel(
    registry: &mut RegistryAccess,
    runs_on: Option<&(String, u16)>,
    hosts: &Hosts,
) -> Result<Option<RelaySocket>, RelaySocketError> {
    let Some((host, port)) = runs_on else { return Ok(None) };
    let Some(machine) = hosts.get(host) else { return Ok(None) };
    let relay = RelaySocket::open(machine.clone(), *port).await?;
    registry.socket = relay.as_ref().map(|relay| relay.socket().to_owned());
    Ok(relay)
}

/// Logs in to each existing registry that this plan pushes to, skipping one that `kk` has yet to install. `by_flags`: the registry comes
/// from flags, not from a cluster file.
pub async fn refuse_silent(plan: &Plan, by_flags: bool) -> Result<(), JobError> {
    for task in plan.stages.iter().flat_map(|stage| &stage.tasks) {
        if let Task::Operator(OperatorWork::PushImages(work)) = task
            && work.runs_on.is_none()
        {
            login(&work.registry).await.map_err(|error| refused(&work.registry, error, by_flags))?;
        }
    }
    Ok(())
}

async fn login(registry: &RegistryAccess) -> Result<(), RegistryError> {
    RegistryClient::new(registry)?.login().await
}

fn refused(registry: &RegistryAccess, error: RegistryError, by_flags: bool) -> JobError {
    let hint = if by_flags { push::hint(&error).map(str::to_owned) } else { hint(&registry.host, &error) };
    let message = format!("cannot log in to the registry {}; no host was changed", registry.host);
    let mut refused = JobError::new(Kind::Preflight, message);
    refused.hints.extend(hint);
    refused.source = Some(TunnelFailure::from(error));
    refused
}

/// What to change in the cluster file, or at the registry.
fn hint(host: &str, error: &RegistryError) -> Option<String> {
    use crate::image::error::CertificateProblem as Problem;
    Some(match error {
        RegistryError::Certificate { problem: Problem::Client, .. } => {
            format!("name a client certificate in spec.registry.auths.\"{host}\": certFile and keyFile, or certsPath")
        }
        RegistryError::Certificate { problem: Problem::UnknownIssuer, .. } => {
            format!("name the CA of its certificate in spec.registry.auths.\"{host}\".caFile")
        }
        RegistryError::Certificate { problem: Problem::NotTls, .. } => {
            format!("if it uses HTTP without TLS, set spec.registry.auths.\"{host}\".plainHTTP: true")
        }
        RegistryError::Unauthorized { credentials: false, .. } => {
            format!("write the user name and password into spec.registry.auths.\"{host}\"")
        }
        RegistryError::Unauthorized { .. } => {
            format!("correct the user name and password in spec.registry.auths.\"{host}\"")
        }
        RegistryError::Forbidden { .. } => "give this account the right to push, at the registry".into(),
        RegistryError::Barred { .. } => {
            format!("if that host belongs to the registry, add it to spec.registry.auths.\"{host}\".allowedHosts")
        }
        RegistryError::Connect { .. } | RegistryError::Timeout { .. } => {
            "check spec.registry.privateRegistry, and that this machine reaches the registry".into()
        }
        _ => return None,
    })
}
