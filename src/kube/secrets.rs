//! The Secrets with a site's secret settings. They never change and are deleted only with the data, so each version and each store finds
//! its own values.

use std::collections::BTreeMap;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use serde_json::json;

use super::kubectl::Deadline;
use super::objects::{Metadata, RELEASE};
use super::{Application, Delivery, Kubectl};
use crate::application::binary;
use crate::application::objects::INSTANCE;
use crate::host::{Script, quote, quote_all};
use crate::install::application::store_pod;
use crate::ledger::{Failure, Ledger, Version};
use crate::redact::Redactor;

const BACKUP_ACCOUNT: &str = "kk-backup";

pub type Values = BTreeMap<String, SecretString>;

/// Name of a Secret → its values.
#[derive(Clone, Debug, Default)]
pub struct Secrets(pub BTreeMap<String, Values>);

#[derive(Deserialize)]
struct Secret {
    metadata: Metadata,
    #[serde(rename = "type", default)]
    kind: String,
    #[serde(default)]
    data: BTreeMap<String, String>,
}

fn decoded(data: &str) -> Option<SecretString> {
    let text = String::from_utf8(BASE64.decode(data).ok()?).ok().filter(|text| !text.contains('\0'));
    Some(text.unwrap_or_else(|| binary::mark(data)).into())
}

fn encoded(value: &SecretString) -> String {
    let text = value.expose_secret();
    binary::base64_of(text).map_or_else(|| BASE64.encode(text), str::to_owned)
}

impl Secrets {
    pub(super) async fn read(kubectl: &Kubectl) -> Result<Self, Failure> {
        let selector = format!("kk.dev/settings={}", kubectl.namespace);
        let secrets: Vec<Secret> = kubectl.list(&["secrets", "--selector", &selector]).await?;
        let values =
            |data: BTreeMap<String, String>| data.into_iter().filter_map(|(key, data)| Some((key, decoded(&data)?)));
        Ok(Self(secrets.into_iter().map(|secret| (secret.metadata.name, values(secret.data).collect())).collect()))
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn value(&self, secret: &str, setting: &str) -> Option<&SecretString> {
        self.0.get(secret)?.get(setting)
    }

    /// The Secrets named `PREFIX1`, `PREFIX2` and so on, oldest first.
    pub fn numbered(&self, prefix: &str) -> Vec<(u32, &str, &Values)> {
        let number = |name: &str| name.strip_prefix(prefix)?.parse::<u32>().ok();
        let mut all: Vec<_> =
            self.0.iter().filter_map(|(name, values)| Some((number(name)?, name.as_str(), values))).collect();
        all.sort_by_key(|(number, ..)| *number);
        all
    }

    /// The oldest Secret of an application in which a setting has the same value as in `secret`.
    pub fn oldest_like(&self, application: &str, secret: &str, setting: &str) -> Option<String> {
        let value = self.value(secret, setting)?.expose_secret();
        let all = self.numbered(&format!("{application}-settings-"));
        let same = |values: &Values| values.get(setting).is_some_and(|other| other.expose_secret() == value);
        all.into_iter().find(|(_, _, values)| same(values)).map(|(_, name, _)| name.to_owned())
    }

    pub(super) fn redactor(&self) -> Redactor {
        Redactor::new(self.0.values().flat_map(BTreeMap::values).cloned())
    }
}

impl Delivery {
    /// Returns the name of the Secret `APPLICATION-KIND-N` with these values. If none of `existing` has them, the next one is created.
    pub fn add_secret(&mut self, application: &str, kind: &str, values: Values, existing: &Secrets) -> String {
        self.values.0.extend(existing.0.clone());
        let (prefix, exposed) =
            (format!("{application}-{kind}-"), |value: &SecretString| value.expose_secret().to_owned());
        let same = |other: &Values| {
            other.keys().eq(values.keys()) && other.values().map(exposed).eq(values.values().map(exposed))
        };
        let numbered = existing.numbered(&prefix);
        if let Some((_, name, _)) = numbered.iter().find(|(_, _, other)| same(other)) {
            return (*name).to_owned();
        }
        let name = format!("{prefix}{}", numbered.last().map_or(1, |(number, ..)| number.saturating_add(1)));
        let data: BTreeMap<_, _> = values.iter().map(|(key, value)| (key, encoded(value))).collect();
        let metadata = json!({ "name": name, "labels": { INSTANCE: application, "kk.dev/settings": application } });
        let object =
            json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "immutable": true, "data": data });
        self.secrets.push(SecretString::from(object.to_string()));
        self.values.0.insert(name.clone(), values);
        name
    }
}

impl Application {
    pub(super) async fn create_secrets(&self) -> Result<bool, Failure> {
        let mut changed = false;
        for secret in &self.delivery.secrets {
            changed |= self.kubectl.create(secret.expose_secret()).await?;
        }
        Ok(changed | self.store_site_secrets().await?)
    }

    /// Runs the vendor's command that gives a store the value of another Secret.
    pub(super) async fn change_secret(&self, setting: &str, from: &str, to: &str, by: &Version) -> Result<(), Failure> {
        let known = by.record.known(self.name());
        let change =
            by.record.application.settings.iter().find(|one| one.name == setting).and_then(|one| one.change.as_ref());
        let store = change.and_then(|change| store_pod(self.name(), &by.record, &known, &change.store));
        // The site has disabled that store.
        let Some((change, store)) = change.zip(store) else { return Ok(()) };
        let value = |secret: &str| {
            let value = self.secrets.value(secret, setting).map(|value| quote(value.expose_secret()));
            value.ok_or_else(|| Failure::new(format!("the Secret {secret} no longer has the setting {setting}")))
        };
        let command = quote_all(change.run.iter().map(|word| known.plainly(word)));
        // Pass the values on standard input, because arguments appear in process lists and in the audit log.
        let input = format!("KK_OLD={} KK_NEW={} {command} </dev/null >/dev/null\n", value(from)?, value(to)?);
        let exec = super::data::exec(&store.pod, &store.container, true, ["sh", "-s"].map(str::to_owned));
        let script = Script::calling(&self.kubectl.command_with(exec, &input), crate::application::duration::START);
        let ended = self.kubectl.machine.run(&script).await?;
        if ended.status == 0 {
            return Ok(());
        }
        let failure = Failure::new(format!("the command failed in {}", store.pod)).details(self.quoted(&ended.stderr));
        Err(self.kubectl.confirm(failure).await)
    }

    /// Returns the Secrets of the application's charts, as JSON that recreates them.
    pub async fn chart_secrets(&self, ledger: &Ledger) -> Result<Vec<SecretString>, Failure> {
        let secrets: Vec<Secret> =
            self.kubectl.list(&["secrets", "--selector", "app.kubernetes.io/managed-by=Helm"]).await?;
        let object = |Secret { metadata, kind, data }: Secret| {
            let release = metadata.annotations.get(RELEASE).filter(|release| ledger.releases.contains_key(*release))?;
            let metadata =
                json!({ "name": metadata.name, "labels": metadata.labels, "annotations": { RELEASE: release } });
            let object =
                json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": kind, "data": data });
            Some(SecretString::from(object.to_string()))
        };
        Ok(secrets.into_iter().filter_map(object).collect())
    }

    /// The token of a ServiceAccount that administers the namespace, for scheduled backups. Creates the account if needed.
    pub async fn backup_token(&self) -> Result<SecretString, Failure> {
        let metadata = json!({ "name": BACKUP_ACCOUNT, "labels": { INSTANCE: self.name() } });
        let mut of_token = metadata.clone();
        of_token["annotations"] = json!({ "kubernetes.io/service-account.name": BACKUP_ACCOUNT });
        let objects = json!({ "apiVersion": "v1", "kind": "List", "items": [
            { "apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata },
            {
                "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": metadata,
                "roleRef": { "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "admin" },
                "subjects": [{ "kind": "ServiceAccount", "name": BACKUP_ACCOUNT, "namespace": self.name() }],
            },
            { "apiVersion": "v1", "kind": "Secret", "metadata": of_token, "type": "kubernetes.io/service-account-token" },
        ]});
        self.kubectl.create(&objects.to_string()).await?;
        let mut deadline = Deadline::after(Duration::from_secs(60));
        loop {
            let secret: Option<Secret> = self.kubectl.get(&["secret", BACKUP_ACCOUNT]).await?;
            if let Some(token) = secret.and_then(|secret| decoded(secret.data.get("token")?)) {
                return Ok(token);
            }
            if !deadline.wait().await {
                return Err(Failure::new("Kubernetes has not issued a token for the backups"));
            }
        }
    }
}
