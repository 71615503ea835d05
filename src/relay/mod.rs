//! Relays Alertmanager alerts to chat bots: signs requests if required, and parses the responses. Bots reject messages with HTTP 200, which
//! Alertmanager would count as delivered.

mod notification;
mod outbox;
mod robot;
mod serve;

use secrecy::SecretString;
use serde::Deserialize;

use crate::cluster::{Language, ReceiverKind};

pub use serve::serve;

/// The relay's configuration, which `kk` writes into a Secret.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RelayConfig {
    /// The message template: `templates/alerts.md`, or the site's override.
    pub template: String,
    pub robots: Vec<ChatRobot>,
}

/// A bot in a chat group.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ChatRobot {
    /// Alertmanager posts to `/name`.
    pub name: String,
    #[serde(rename = "type")]
    pub kind: ReceiverKind,
    /// Includes the bot's token.
    pub url: SecretString,
    /// The signing secret; empty if the bot needs no signature.
    #[serde(default)]
    pub secret: SecretString,
    #[serde(default)]
    pub language: Language,
}

/// Why an alert was not delivered to its bot. No variant includes the URL, which contains a token.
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
