//! Robot accounts.

use reqwest::Method;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};

use super::HarborClient;
use crate::image::client::RegistryClient;
use crate::image::error::RegistryError;
use crate::image::registry::RegistryAccess;

/// A robot account for all projects.
#[derive(Clone, Debug)]
pub struct RobotAccount {
    /// The name used to create the account.
    pub name: String,
    /// The user name that clients log in with.
    pub login: String,
    /// 8 to 128 characters, including an uppercase letter, a lowercase letter and a digit.
    pub secret: SecretString,
    pub may_push: bool,
}

#[derive(Deserialize)]
struct FoundRobot {
    id: u64,
    name: String,
    #[serde(default)]
    disable: bool,
}

impl HarborClient {
    /// Creates the account and sets its secret. Returns the number of changes made.
    pub(super) async fn robot(&self, robot: &RobotAccount) -> Result<usize, RegistryError> {
        let doing = |what: &str| format!("{what} account {}", robot.login);
        let query = format!("robots?q=name%3D{}&page_size=100", robot.name);
        let found: Vec<FoundRobot> = self.read(&query, doing("looking for")).await?;
        let found = found.into_iter().find(|found| found.name == robot.login);
        let mut changed = 0;
        let id = match found {
            Some(found) => {
                if found.disable {
                    // The name is taken, so the account cannot be created again. Harbor requires the name in its stored form.
                    let mut enabled = account(robot);
                    enabled["name"] = found.name.into();
                    self.ask(Method::PUT, &format!("robots/{}", found.id), Some(enabled), doing("enabling"), &[])
                        .await?;
                    changed += 1;
                }
                found.id
            }
            None => {
                let made = self.ask(Method::POST, "robots", Some(account(robot)), doing("making"), &[]).await?;
                let made: Option<FoundRobot> = made.and_then(|text| serde_json::from_slice(&text).ok());
                let Some(made) = made else {
                    let subject = Box::new(self.client.subject("", doing("making")));
                    return Err(RegistryError::Protocol { subject, reason: "its answer names no account".into() });
                };
                changed += 1;
                made.id
            }
        };
        if !self.takes(robot).await? {
            // Harbor generates a secret on creation; it can only be replaced afterwards.
            let secret = json!({ "secret": robot.secret.expose_secret() });
            self.ask(Method::PATCH, &format!("robots/{id}"), Some(secret), doing("setting the secret of"), &[]).await?;
            changed += 1;
        }
        Ok(changed)
    }

    /// Whether the account can log in with its secret.
    async fn takes(&self, robot: &RobotAccount) -> Result<bool, RegistryError> {
        let access = RegistryAccess {
            username: Some(robot.login.clone()),
            password: Some(robot.secret.clone()),
            ..self.access.clone()
        };
        match RegistryClient::new(&access)?.login().await {
            Ok(()) => Ok(true),
            Err(RegistryError::Unauthorized { .. } | RegistryError::Forbidden { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }
}

/// Builds a system-level robot account for all projects that never expires.
fn account(robot: &RobotAccount) -> Value {
    let action = |action: &str| json!({ "resource": "repository", "action": action });
    // Clients request both permissions when they push.
    let access = if robot.may_push { vec![action("pull"), action("push")] } else { vec![action("pull")] };
    json!({
        "name": robot.name, "level": "system", "duration": -1, "disable": false,
        "description": "made by kk",
        "permissions": [{ "kind": "project", "namespace": "*", "access": access }],
    })
}
