//! Replication of pushed images to the Harbor on another host.

use reqwest::Method;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};

use super::HarborClient;
use crate::image::error::RegistryError;

/// The Harbor on another host, with an account that may push and create projects.
#[derive(Clone, Debug)]
pub struct Peer {
    /// The host's name in the cluster file.
    pub host: String,
    /// `https://198.51.100.16:443`.
    pub url: String,
    /// The CA of its certificate, in PEM. Harbor supports this since 2.15.
    pub ca_pem: String,
    pub username: String,
    pub password: SecretString,
}

/// Harbor's cron format starts with the seconds.
const HOURLY: &str = "0 17 * * * *";

/// One run of a replication.
#[derive(Deserialize)]
struct Execution {
    /// `manual`, `event_based`, `scheduled`.
    #[serde(default)]
    trigger: String,
    /// `InProgress`, `Succeed`, `Failed`, `Stopped`.
    #[serde(default)]
    status: String,
}

#[derive(Deserialize)]
struct RemoteRegistry {
    id: u64,
    name: String,
    #[serde(default)]
    url: String,
}

impl HarborClient {
    /// Replicates every push and deletion to the peer, and copies existing images once. Returns the number of changes made.
    pub async fn replicate_to(&self, peer: &Peer) -> Result<usize, RegistryError> {
        let mut changed = 0;
        let registry = match self.named("registries", &peer.host).await? {
            Some(found) if found.url == peer.url && self.reaches(&found).await? => found.id,
            Some(found) => {
                self.change_registry(&found, peer).await?;
                changed += 1;
                found.id
            }
            None => {
                self.make_registry(peer).await?;
                changed += 1;
                let made = self.named("registries", &peer.host).await?;
                made.ok_or_else(|| self.lost(&format!("registry {}", peer.host)))?.id
            }
        };
        // Events alone would miss images that are pushed while the peer is down.
        let hourly = json!({ "type": "scheduled", "trigger_settings": { "cron": HOURLY } });
        changed += usize::from(self.policy(&format!("kk-to-{}-hourly", peer.host), registry, hourly).await?);
        let name = format!("kk-to-{}", peer.host);
        let made = self.policy(&name, registry, json!({ "type": "event_based" })).await?;
        let policy = self.named("replication/policies", &name).await?;
        let policy = policy.ok_or_else(|| self.lost(&format!("replication {name}")))?;
        if made || self.has_failed(&policy).await? {
            let now = json!({ "policy_id": policy.id });
            let doing = format!("starting replication {name}");
            self.ask(Method::POST, "replication/executions", Some(now), doing, &[]).await?;
            changed += 1;
        }
        Ok(changed)
    }

    /// Creates a policy that replicates all images. Returns false if a policy with this name exists.
    async fn policy(&self, name: &str, registry: u64, trigger: Value) -> Result<bool, RegistryError> {
        if self.named("replication/policies", name).await?.is_some() {
            return Ok(false);
        }
        let policy = json!({
            "name": name, "description": "made by kk", "enabled": true, "override": true, "dest_registry": { "id": registry },
            // With -1, no level of the repository path is replaced.
            "dest_namespace_replace_count": -1, "trigger": trigger,
            // Until 2.15, Harbor uses the first of these two fields when it creates a policy.
            "deletion": true, "replicate_deletion": true,
        });
        let doing = format!("making replication {name}");
        self.ask(Method::POST, "replication/policies", Some(policy), doing, &[]).await?;
        Ok(true)
    }

    /// Whether a replication failed and no full replication has run since.
    async fn has_failed(&self, policy: &RemoteRegistry) -> Result<bool, RegistryError> {
        let query = format!("replication/executions?policy_id={}&page_size=100&sort=-start_time", policy.id);
        let runs: Vec<Execution> = self.read(&query, format!("looking at replication {}", policy.name)).await?;
        let since = runs.iter().take_while(|run| run.trigger != "manual" || run.status == "Failed");
        Ok(since.into_iter().any(|run| run.status == "Failed"))
    }

    /// Returns the object with exactly this name.
    async fn named(&self, kind: &str, name: &str) -> Result<Option<RemoteRegistry>, RegistryError> {
        let found: Vec<RemoteRegistry> =
            self.read(&format!("{kind}?q=name%3D{name}&page_size=100"), format!("looking for {name}")).await?;
        Ok(found.into_iter().find(|found| found.name == name))
    }

    /// Whether Harbor can reach a registry with the stored address, password and CA.
    async fn reaches(&self, registry: &RemoteRegistry) -> Result<bool, RegistryError> {
        let doing = format!("asking for registry {}", registry.name);
        // Harbor returns 500 for an untrusted certificate.
        let asked = json!({ "id": registry.id });
        Ok(self.ask(Method::POST, "registries/ping", Some(asked), doing, &[400, 500]).await?.is_some())
    }

    async fn make_registry(&self, peer: &Peer) -> Result<(), RegistryError> {
        let registry = json!({
            "name": peer.host, "description": "made by kk", "type": "harbor", "url": peer.url, "insecure": false,
            "ca_certificate": peer.ca_pem,
            "credential": {
                "type": "basic", "access_key": peer.username, "access_secret": peer.password.expose_secret(),
            },
        });
        let doing = format!("making registry {}", peer.host);
        self.ask(Method::POST, "registries", Some(registry), doing, &[]).await.map(|_| ())
    }

    async fn change_registry(&self, found: &RemoteRegistry, peer: &Peer) -> Result<(), RegistryError> {
        let registry = json!({
            "url": peer.url, "insecure": false, "ca_certificate": peer.ca_pem, "credential_type": "basic",
            "access_key": peer.username, "access_secret": peer.password.expose_secret(),
        });
        let doing = format!("changing registry {}", peer.host);
        self.ask(Method::PUT, &format!("registries/{}", found.id), Some(registry), doing, &[]).await.map(|_| ())
    }

    fn lost(&self, what: &str) -> RegistryError {
        let subject = Box::new(self.client.subject("", format!("looking for {what}")));
        RegistryError::Protocol { subject, reason: "it is not there after it was made".into() }
    }
}
