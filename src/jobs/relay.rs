//! `kk relay`: forwards alerts to chat bots.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use tokio::net::TcpListener;

use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::image::tls::{ServerTrust, client_config};
use crate::relay::{self, RelayConfig};

/// Timeout for a request to a bot.
const PATIENCE: Duration = Duration::from_secs(20);

pub struct RelayOptions {
    /// The file that lists the bots.
    pub config: PathBuf,
    pub listen: SocketAddr,
}

/// Serves until the process ends.
pub async fn run(options: &RelayOptions, events: Events) -> Result<(), JobError> {
    let path = options.config.display();
    let unusable = || JobError::new(Kind::File, format!("the configuration {path} cannot be used"));
    let text = disk::read(&options.config, DocumentKind::Note).map_err(|error| unusable().because(error))?;
    let config: RelayConfig = serde_json::from_slice(&text).map_err(|error| unusable().because(error))?;
    let setup = |error: Box<dyn std::error::Error + Send + Sync>| {
        JobError::new(Kind::Internal, "the client for webhooks cannot be set up").details([error.to_string()])
    };
    let tls = client_config(ServerTrust::Public).map_err(|error| setup(error.into()))?;
    let client = reqwest::Client::builder()
        .tls_backend_preconfigured(tls)
        .timeout(PATIENCE)
        // A redirect would leak the token to its target.
        .redirect(reqwest::redirect::Policy::none())
        .build()
        .map_err(|error| setup(error.into()))?;
    let listener = TcpListener::bind(options.listen).await.map_err(|error| {
        JobError::new(Kind::Internal, format!("cannot listen on {}", options.listen)).because(error)
    })?;
    relay::serve(listener, config, client, events).await;
    Ok(())
}
