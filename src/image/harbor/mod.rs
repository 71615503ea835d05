//! Harbor-specific features: projects, accounts, replication and online garbage collection.
//!
//! Requests and fields follow version 2.0 of its API (`api/v2.0/swagger.yaml` in Harbor's repository).

mod garbage;
mod password;
mod projects;
mod replication;
mod robots;

use std::collections::BTreeMap;

use bytes::Bytes;
use reqwest::Method;
use reqwest::header::{CONTENT_TYPE, HeaderName, HeaderValue};
use secrecy::SecretString;
use serde::de::DeserializeOwned;
use serde_json::Value;

pub use projects::{NO_LIMIT, Project};
pub use replication::Peer;
pub use robots::RobotAccount;

use super::client::RegistryClient;
use super::error::RegistryError;
use super::registry::RegistryAccess;
use super::transport::{Call, CallBody};

/// The header that says that a project is given by name, not by ID.
const BY_NAME: HeaderName = HeaderName::from_static("x-is-resource-name");

/// Response size limit, larger than any response that is expected here.
const LARGEST_ANSWER: u64 = 1 << 20;

/// The desired state of a Harbor.
#[derive(Clone, Debug)]
pub struct HarborSetup {
    /// By name. New projects are private by default.
    pub projects: BTreeMap<String, Project>,
    pub robots: Vec<RobotAccount>,
    /// The previous administrator password, if it may differ from the current one.
    pub password_before: Option<SecretString>,
}

/// A Harbor client with administrator credentials.
pub struct HarborClient {
    access: RegistryAccess,
    client: RegistryClient,
}

impl HarborClient {
    /// Creates the client without connecting. `access` has the administrator's name and password.
    pub fn new(access: &RegistryAccess) -> Result<Self, RegistryError> {
        Ok(Self { access: access.clone(), client: RegistryClient::new(access)? })
    }

    /// Returns a client if the registry is a Harbor, and `None` otherwise.
    pub async fn find(access: &RegistryAccess) -> Result<Option<Self>, RegistryError> {
        let harbor = Self::new(access)?;
        let said = harbor.ask(Method::GET, "ping", None, "asking whether it is a Harbor".into(), &[]).await;
        Ok(said.is_ok_and(|said| said.is_some_and(|text| text.as_ref() == b"Pong")).then_some(harbor))
    }

    /// Creates whatever is missing, and returns the number of changes.
    pub async fn prepare(&self, wanted: &HarborSetup) -> Result<usize, RegistryError> {
        let mut changed = usize::from(self.take_password(wanted.password_before.as_ref()).await?);
        for (name, project) in &wanted.projects {
            changed += self.project(name, project).await?;
        }
        for robot in &wanted.robots {
            changed += self.robot(robot).await?;
        }
        Ok(changed)
    }

    /// Sends one request. Returns `None` if the status is one of `but`.
    async fn ask(
        &self,
        method: Method,
        path: &str,
        body: Option<Value>,
        doing: String,
        but: &[u16],
    ) -> Result<Option<Bytes>, RegistryError> {
        let subject = self.client.subject("", doing);
        let mut call = Call::new(method, self.client.transport().beside(&format!("api/v2.0/{path}"))?, subject.clone());
        // Otherwise Harbor treats a numeric project name as an ID.
        call = call.header(BY_NAME, HeaderValue::from_static("true"));
        if let Some(body) = body {
            call = call.header(CONTENT_TYPE, HeaderValue::from_static("application/json"));
            call.body = CallBody::Bytes(Bytes::from(body.to_string()));
        }
        let response = self.client.call_with_password(&call, but).await?;
        if !response.status().is_success() {
            return Ok(None);
        }
        Ok(Some(self.client.transport().body(response, LARGEST_ANSWER, &subject).await?.unwrap_or_default()))
    }

    /// Fetches a path and parses the known fields of the response.
    async fn read<T: DeserializeOwned>(&self, path: &str, doing: String) -> Result<T, RegistryError> {
        let said = self.ask(Method::GET, path, None, doing.clone(), &[]).await?.unwrap_or_default();
        serde_json::from_slice(&said).map_err(|error| {
            let subject = Box::new(self.client.subject("", doing));
            RegistryError::Protocol { subject, reason: format!("its answer is not understood: {error}") }
        })
    }
}
