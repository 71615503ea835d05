//! Work in the private registry that needs no bundle.

use futures::future::BoxFuture;

use super::reach::{TunnelFailure, open_tunnel};
use crate::error::{JobError, Kind};
use crate::image::client::RegistryClient;
use crate::image::error::RegistryError;
use crate::image::harbor::HarborClient;
use crate::plan::{ManageRegistry, RegistryTask};
use crate::run::{RegistryFunction, RegistryWork};
use crate::site::Hosts;

/// Returns the registry callback for runs without a bundle, which cannot push.
pub fn function(hosts: Hosts) -> RegistryFunction {
    Box::new(move |work, _| {
        let hosts = hosts.clone();
        let done: BoxFuture<'static, Result<usize, TunnelFailure>> = Box::pin(async move {
            match work {
                RegistryWork::Manage(work) => manage(work, &hosts).await,
                RegistryWork::Push(_) => Err("this run has no bundle to push from".into()),
            }
        });
        done
    })
}

/// Builds the error for a failed registry request.
pub fn network(what: &str, source: TunnelFailure) -> JobError {
    let mut error = JobError::new(Kind::Network, what).hint("kk registry status shows the state of the registry");
    error.source = Some(source);
    error
}

/// Runs a registry task and returns the number of changes.
pub async fn manage(mut work: ManageRegistry, hosts: &Hosts) -> Result<usize, TunnelFailure> {
    let _relay = open_tunnel(&mut work.registry, work.runs_on.as_ref(), hosts).await?;
    let registry = &work.registry;
    match work.task {
        RegistryTask::PrepareHarbor(wanted) => {
            HarborClient::new(registry)?.prepare(&wanted).await.map_err(other_password)
        }
        RegistryTask::ReplicateHarbor(peer) => Ok(HarborClient::new(registry)?.replicate_to(&peer).await?),
        RegistryTask::RemoveImages(images) => {
            let client = RegistryClient::new(registry)?;
            let mut removed = 0;
            for image in &images {
                removed += client.remove(image).await?;
            }
            Ok(removed)
        }
        RegistryTask::CollectHarborGarbage => {
            let freed = HarborClient::new(registry)?.collect_garbage().await?;
            Ok(usize::try_from(freed).unwrap_or(usize::MAX))
        }
    }
}

fn other_password(error: RegistryError) -> TunnelFailure {
    match error {
        RegistryError::Unauthorized { .. } => OtherPassword(error).into(),
        error => error.into(),
    }
}

/// Harbor reads the cluster file's password only on its first start, and uses its own copy afterwards.
#[derive(Debug, thiserror::Error)]
#[error(
    "the password of Harbor's administrator was changed: write the new one into spec.registry.auths of the cluster file"
)]
struct OtherPassword(#[source] RegistryError);
