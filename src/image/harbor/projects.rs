//! Harbor projects: visibility, quota and tag retention.

use std::collections::{BTreeMap, BTreeSet};

use reqwest::Method;
use serde::Deserialize;
use serde_json::{Value, json};

use super::HarborClient;
use crate::image::error::RegistryError;

/// The desired state of a project. `None` keeps the value in Harbor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Project {
    /// Whether anonymous pulls are allowed.
    pub public: Option<bool>,
    /// The storage quota in bytes, or [`NO_LIMIT`].
    pub quota: Option<i64>,
    /// The number of newest tags to keep in each repository.
    pub keep_tags: Option<u32>,
}

/// Every night. Harbor's cron format starts with seconds.
const NIGHTLY: &str = "0 0 2 * * *";

/// Harbor's value for an unlimited quota.
pub const NO_LIMIT: i64 = -1;

#[derive(Deserialize)]
struct FoundProject {
    project_id: u64,
    /// All values are strings, including booleans.
    #[serde(default)]
    metadata: BTreeMap<String, String>,
}

#[derive(Deserialize)]
struct Quota {
    id: u64,
    #[serde(default)]
    hard: BTreeMap<String, i64>,
}

impl HarborClient {
    /// Creates the missing projects. A project that the account may not query is left for the push to handle.
    pub async fn make_projects(&self, names: &BTreeSet<String>) -> Result<(), RegistryError> {
        for project in names {
            let refused = |error: &RegistryError| {
                matches!(error, RegistryError::Unauthorized { .. } | RegistryError::Forbidden { .. })
            };
            match self.has_project(project).await {
                Ok(true) => {}
                Ok(false) => {
                    self.make_project(project).await.map_err(|error| match refused(&error) {
                        true => RegistryError::NoProject {
                            host: self.access.host.clone(),
                            project: project.clone(),
                            source: Box::new(error),
                        },
                        false => error,
                    })?;
                }
                Err(error) if refused(&error) => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Creates the project if it is missing, private by default, and applies the desired settings. Returns the number of changes.
    pub(super) async fn project(&self, name: &str, wanted: &Project) -> Result<usize, RegistryError> {
        let mut changed = usize::from(!self.has_project(name).await? && self.make_project(name).await?);
        if *wanted == Project::default() {
            return Ok(changed);
        }
        let found: FoundProject = self.read(&format!("projects/{name}"), format!("looking at project {name}")).await?;
        if let Some(public) = wanted.public
            && found.metadata.get("public").is_some_and(|now| now == "true") != public
        {
            let change = json!({ "metadata": { "public": public.to_string() } });
            self.ask(Method::PUT, &format!("projects/{name}"), Some(change), format!("changing project {name}"), &[])
                .await?;
            changed += 1;
        }
        if let Some(quota) = wanted.quota {
            changed += usize::from(self.limit(name, found.project_id, quota).await?);
        }
        if let Some(keep) = wanted.keep_tags {
            let policy = found.metadata.get("retention_id").and_then(|id| id.parse().ok());
            changed += usize::from(self.keep_tags(name, found.project_id, policy, keep).await?);
        }
        Ok(changed)
    }

    async fn has_project(&self, name: &str) -> Result<bool, RegistryError> {
        let doing = format!("looking for project {name}");
        Ok(self.ask(Method::HEAD, &format!("projects?project_name={name}"), None, doing, &[404]).await?.is_some())
    }

    /// Returns false if another client created the project in the meantime.
    async fn make_project(&self, name: &str) -> Result<bool, RegistryError> {
        let project = json!({ "project_name": name, "metadata": { "public": "false" }, "storage_limit": NO_LIMIT });
        let made = self.ask(Method::POST, "projects", Some(project), format!("making project {name}"), &[409]).await?;
        Ok(made.is_some())
    }

    /// Sets the project's quota. Returns false if it was already set.
    async fn limit(&self, name: &str, project: u64, bytes: i64) -> Result<bool, RegistryError> {
        let doing = || format!("setting the quota of project {name}");
        let quotas: Vec<Quota> =
            self.read(&format!("quotas?reference=project&reference_id={project}"), doing()).await?;
        let Some(quota) = quotas.first() else {
            let subject = Box::new(self.client.subject("", doing()));
            return Err(RegistryError::Protocol { subject, reason: "the project has no quota".into() });
        };
        if quota.hard.get("storage") == Some(&bytes) {
            return Ok(false);
        }
        let change = json!({ "hard": { "storage": bytes } });
        self.ask(Method::PUT, &format!("quotas/{}", quota.id), Some(change), doing(), &[]).await?;
        Ok(true)
    }

    /// Sets a policy that keeps the newest tags of each repository. `policy` is the project's current one. Returns false if it already
    /// matches.
    async fn keep_tags(&self, name: &str, project: u64, policy: Option<u64>, keep: u32) -> Result<bool, RegistryError> {
        let doing = || format!("setting which tags project {name} keeps");
        let wanted = retention(project, keep);
        let Some(id) = policy else {
            self.ask(Method::POST, "retentions", Some(wanted), doing(), &[]).await?;
            return Ok(true);
        };
        let now: Value = self.read(&format!("retentions/{id}"), doing()).await?;
        if keeps_as(&now, &wanted) {
            return Ok(false);
        }
        let mut change = wanted;
        change["id"] = json!(id);
        self.ask(Method::PUT, &format!("retentions/{id}"), Some(change), doing(), &[]).await?;
        Ok(true)
    }
}

/// Whether Harbor's policy matches the desired one: a single rule with the same count and tag selector.
fn keeps_as(now: &Value, wanted: &Value) -> bool {
    let same = |path: &str| now.pointer(path) == wanted.pointer(path);
    now.pointer("/rules").and_then(Value::as_array).is_some_and(|rules| rules.len() == 1)
        && same("/rules/0/params/latestPushedK")
        && same("/rules/0/tag_selectors/0/extras")
}

/// Builds a policy with one rule for all repositories of a project (`src/pkg/retention/policy`). By default the rule counts untagged images
/// among the newest too, so a tag that moves with every push would displace all others.
fn retention(project: u64, keep: u32) -> Value {
    let all = |decoration: &str| json!({ "kind": "doublestar", "decoration": decoration, "pattern": "**" });
    let mut tagged = all("matches");
    tagged["extras"] = r#"{"untagged":false}"#.into();
    json!({
        "algorithm": "or",
        "scope": { "level": "project", "ref": project },
        "trigger": { "kind": "Schedule", "settings": { "cron": NIGHTLY } },
        "rules": [{
            "action": "retain", "template": "latestPushedK", "params": { "latestPushedK": keep },
            "tag_selectors": [tagged], "scope_selectors": { "repository": [all("repoMatches")] },
        }],
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn untagged_images_take_no_tags_place() {
        let wanted = retention(7, 20);
        assert_eq!(wanted["rules"][0]["tag_selectors"][0]["extras"], r#"{"untagged":false}"#);
        assert!(keeps_as(&wanted, &wanted));
        let mut before = wanted.clone();
        before["rules"][0]["tag_selectors"][0].as_object_mut().unwrap().remove("extras");
        assert!(!keeps_as(&before, &wanted), "a policy that an earlier kk made is corrected");
        assert!(!keeps_as(&retention(7, 10), &wanted));
    }
}
