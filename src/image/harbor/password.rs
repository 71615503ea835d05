//! The administrator's password. Harbor reads it from its settings once, and stores it itself from then on.

use std::time::Duration;

use reqwest::Method;
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;

use super::HarborClient;
use crate::image::client::RegistryClient;
use crate::image::error::RegistryError;
use crate::image::registry::RegistryAccess;

/// The administrator's user ID in every Harbor (`make/migrations/postgresql/0001_initial_schema.up.sql`).
const ADMINISTRATOR: u64 = 1;

impl HarborClient {
    /// Changes the administrator's password to this client's password, if `before` is still in effect. Returns whether it was changed.
    /// Fails if Harbor accepts neither password.
    pub(super) async fn take_password(&self, before: Option<&SecretString>) -> Result<bool, RegistryError> {
        let doing = || "logging in as administrator".to_owned();
        let refused = match self.ask(Method::GET, "users/current", None, doing(), &[]).await {
            Ok(_) => return Ok(false),
            Err(error @ RegistryError::Unauthorized { .. }) => error,
            Err(error) => return Err(error),
        };
        let (Some(before), Some(now)) = (before, &self.access.password) else { return Err(refused) };
        // After a wrong password, Harbor rejects all logins of the user for 1.5 s (`src/core/auth/authenticator.go`).
        tokio::time::sleep(Duration::from_secs(2)).await;
        let access = RegistryAccess { password: Some(before.clone()), ..self.access.clone() };
        let old = Self { client: RegistryClient::new(&access)?, access };
        let change = json!({ "old_password": before.expose_secret(), "new_password": now.expose_secret() });
        let path = format!("users/{ADMINISTRATOR}/password");
        match old.ask(Method::PUT, &path, Some(change), "changing the administrator's password".into(), &[]).await {
            Ok(_) => Ok(true),
            // Both are wrong. Report the error for the password in the cluster file.
            Err(RegistryError::Unauthorized { .. }) => Err(refused),
            Err(error) => Err(error),
        }
    }
}
