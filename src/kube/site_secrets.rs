//! Secrets that belong to the site and not to a version: the credentials for the registry, and the certificate. A rollback keeps them.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::ExposeSecret;
use serde_json::{Value, json};

use super::Application;
use super::objects::{RELEASE, items};
use crate::application::objects::{INSTANCE, tls_secret};
use crate::event::Event;
use crate::install::release::Release;
use crate::ledger::Failure;

/// The Secret that pods pull images with.
pub const PULL: &str = "kk-registry";

fn pulls(pod_or_account: &Value) -> bool {
    items(&pod_or_account["imagePullSecrets"]).iter().any(|entry| entry["name"] == PULL)
}

impl Application {
    /// Stores the delivery's site secrets, and returns whether anything changed.
    pub async fn store_site_secrets(&self) -> Result<bool, Failure> {
        let mut changed = false;
        if let Some(credentials) = &self.delivery.pull {
            let data = json!({ ".dockerconfigjson": BASE64.encode(credentials.expose_secret()) });
            changed |= self.store(PULL, "kubernetes.io/dockerconfigjson", data).await?;
            changed |= self.let_pull("default", json!({ "name": "default" })).await?;
        }
        if let Some(pair) = &self.delivery.certificate {
            let data = json!({ "tls.crt": BASE64.encode(&pair.certificate), "tls.key": BASE64.encode(pair.key.expose_secret()) });
            changed |= self.store(&tls_secret(self.name()), "kubernetes.io/tls", data).await?;
        }
        Ok(changed)
    }

    /// The certificate that the cluster has for the application's addresses, as PEM.
    pub async fn certificate(&self) -> Result<Option<String>, Failure> {
        let secret: Option<Value> = self.kubectl.get(&["secret", &tls_secret(self.name())]).await?;
        Ok(secret.and_then(|secret| String::from_utf8(BASE64.decode(secret["data"]["tls.crt"].as_str()?).ok()?).ok()))
    }

    /// Whether the namespace has credentials for the registry, from this delivery or an earlier one.
    pub async fn has_pull_secret(&self) -> Result<bool, Failure> {
        Ok(self.kubectl.get::<Value>(&["secret", PULL]).await?.is_some())
    }

    async fn store(&self, name: &str, kind: &str, data: Value) -> Result<bool, Failure> {
        match self.kubectl.get::<Value>(&["secret", name]).await? {
            Some(secret) if secret["data"] == data => return Ok(false),
            Some(_) => self.kubectl.patch(&format!("secret/{name}"), &json!({ "data": data })).await?,
            None => {
                let metadata = json!({ "name": name, "labels": { INSTANCE: self.name() } });
                let object =
                    json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": kind, "data": data });
                self.kubectl.create(&object.to_string()).await?;
            }
        }
        Ok(true)
    }

    /// Adds the credentials to a ServiceAccount, or creates it with them and this metadata.
    async fn let_pull(&self, name: &str, metadata: Value) -> Result<bool, Failure> {
        let own = json!({ "name": PULL });
        let Some(account) = self.kubectl.get::<Value>(&["serviceaccount", name]).await? else {
            let object = json!({ "apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata, "imagePullSecrets": [own] });
            return self.kubectl.create(&object.to_string()).await;
        };
        if pulls(&account) {
            return Ok(false);
        }
        // A patch replaces the whole list, so the site's own entries are repeated.
        let names = [items(&account["imagePullSecrets"]), &[own]].concat();
        self.kubectl
            .patch(&format!("serviceaccount/{name}"), &json!({ "imagePullSecrets": names }))
            .await
            .map(|()| true)
    }

    /// A pod inherits its ServiceAccount's pull credentials at creation. So a chart's accounts get them first, and Helm adopts the
    /// accounts.
    pub(super) async fn let_chart_pull(&self, release: &Release) -> Result<(), Failure> {
        if !self.delivery.has_pull_secret {
            return Ok(());
        }
        let objects = self.rendered(release).await?;
        for account in objects.iter().filter(|object| object["kind"] == "ServiceAccount" && !pulls(object)) {
            let Some(name) = account["metadata"]["name"].as_str() else { continue };
            // Helm replaces an account that is a hook, and any `imagePullSecrets` that the chart sets.
            if account["metadata"]["annotations"].get("helm.sh/hook").is_some()
                || !items(&account["imagePullSecrets"]).is_empty()
            {
                let message = format!(
                    "kk cannot give the registry's credentials to the ServiceAccount {name}: its pods need {{{{ pullSecret }}}} in the chart's values."
                );
                self.events.emit(Event::Warning { message });
                continue;
            }
            let annotations = json!({ RELEASE: release.name, "meta.helm.sh/release-namespace": self.name() });
            let labels = json!({ "app.kubernetes.io/managed-by": "Helm" });
            self.let_pull(name, json!({ "name": name, "labels": labels, "annotations": annotations })).await?;
        }
        Ok(())
    }
}
