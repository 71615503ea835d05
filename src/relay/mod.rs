//! Passes alerts of Alertmanager on to robots of messengers: it signs what they want signed, and reads their answers. They refuse with
//! HTTP 200, which Alertmanager would take for delivered.

mod notification;
mod outbox;
mod robot;
mod serve;

use secrecy::SecretString;
use serde::Deserialize;

use crate::cluster::{Language, ReceiverKind};

pub use serve::serve;

/// What the relay is told, as `kk` writes it into a Secret.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RelayConfig {
    /// Makes the text of a message: `templates/alerts.md`, or what the site has in its place.
    pub template: String,
    pub robots: Vec<ChatRobot>,
}

/// A robot in a group of a messenger.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ChatRobot {
    /// Alertmanager posts to `/name`.
    pub name: String,
    #[serde(rename = "type")]
    pub kind: ReceiverKind,
    /// With its token.
    pub url: SecretString,
    /// Signs messages; empty where the robot wants none signed.
    #[serde(default)]
    pub secret: SecretString,
    #[serde(default)]
    pub language: Language,
}

/// Why an alert did not come to its robot. None of them has the address in it, which has a token.
#[derive(Clone, Debug, thiserror::Error)]
pub enum AlertError {
    #[error("there is no receiver {0:?}")]
    Unknown(String),
    #[error("this is not an Alertmanager notification: {0}")]
    Notification(String),
    #[error("the template of messages cannot be used: {0}")]
    Template(String),
    #[error("the receiver cannot be reached: {0}")]
    Unreachable(String),
    #[error("the receiver rejected the message: {0}")]
    Refused(String),
}
