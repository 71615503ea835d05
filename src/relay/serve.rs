//! The server that Alertmanager posts to. Alertmanager resends what is not answered with 200.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{SystemTime, UNIX_EPOCH};

use bytes::Bytes;
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Incoming;
use hyper::{Method, Request, Response, StatusCode};
use tokio::net::TcpListener;

use super::notification::{Message, Notification};
use super::outbox::Outbox;
use super::{AlertError, ChatRobot, RelayConfig, robot};
use crate::event::{Event, Events};
use crate::http_server::serve_http;

/// Maximum concurrent connections. Each Alertmanager keeps one open for every queued alert.
const CONNECTIONS: usize = 256;
/// Maximum size of a notification, in bytes.
const LONGEST: usize = 4 << 20;
/// Maximum size of a bot's response that is read.
const LONGEST_ANSWER: usize = 64 << 10;

struct AlertRelay {
    config: RelayConfig,
    client: reqwest::Client,
    events: Events,
    /// By bot name.
    outboxes: HashMap<String, Outbox>,
}

/// Serves until the process ends. `client` sends the requests to the bots.
pub async fn serve(listener: TcpListener, config: RelayConfig, client: reqwest::Client, events: Events) {
    let outboxes = config.robots.iter().map(|robot| (robot.name.clone(), Outbox::default())).collect();
    let relay = Arc::new(AlertRelay { config, client, events, outboxes });
    let answer = move |request| {
        let relay = relay.clone();
        async move { relay.answer(request).await }
    };
    serve_http(listener, CONNECTIONS, answer).await;
}

impl AlertRelay {
    async fn answer(&self, request: Request<Incoming>) -> Response<Full<Bytes>> {
        let name = request.uri().path().trim_start_matches('/').to_owned();
        if request.method() == Method::GET && name == "healthz" {
            return response(StatusCode::OK, "ok");
        }
        if request.method() != Method::POST {
            return response(StatusCode::METHOD_NOT_ALLOWED, "Alertmanager posts here");
        }
        match self.pass_on(&name, request.into_body()).await {
            Ok(()) => response(StatusCode::OK, "passed on"),
            Err(error) => {
                self.events.emit(Event::Warning { message: format!("{name}: {error}") });
                // Alertmanager retries after the other statuses.
                let status = match error {
                    AlertError::Unknown(_) => StatusCode::NOT_FOUND,
                    AlertError::Notification(_) => StatusCode::BAD_REQUEST,
                    AlertError::Template(_) | AlertError::Unreachable(_) | AlertError::Refused(_) => {
                        StatusCode::BAD_GATEWAY
                    }
                };
                response(status, &error.to_string())
            }
        }
    }

    async fn pass_on(&self, name: &str, body: Incoming) -> Result<(), AlertError> {
        let to = self.config.robots.iter().find(|robot| robot.name == name);
        let to = to.ok_or_else(|| AlertError::Unknown(crate::printable::value(name)))?;
        let body = Limited::new(body, LONGEST).collect().await;
        let body = body.map_err(|error| AlertError::Notification(error.to_string()))?.to_bytes();
        let message = Notification::read(&body)?.message(&self.config.template, to.language)?;
        let outbox = self.outboxes.get(name).ok_or_else(|| AlertError::Unknown(crate::printable::value(name)))?;
        outbox.send(message, robot::most(to.kind), |message| self.send(to, message)).await
    }

    async fn send(&self, to: &ChatRobot, message: Message) -> Result<(), AlertError> {
        // Sign just before sending, because signatures expire quickly.
        let request = robot::request(to, &message, now())?;
        // The URL contains a token.
        let unreachable = |error: reqwest::Error| {
            AlertError::Unreachable(format!("{}: {}", to.name, crate::printable::chain(&error.without_url())))
        };
        let mut answer = self.client.post(request.url).json(&request.body).send().await.map_err(unreachable)?;
        let status = answer.status().as_u16();
        let mut said = Vec::new();
        while let Some(piece) = answer.chunk().await.map_err(unreachable)? {
            if said.len() + piece.len() > LONGEST_ANSWER {
                break;
            }
            said.extend_from_slice(&piece);
        }
        robot::read_answer(status, &said)
    }
}

/// Milliseconds since 1970.
fn now() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}

fn response(status: StatusCode, text: &str) -> Response<Full<Bytes>> {
    let mut response = Response::new(Full::new(Bytes::from(format!("{text}\n"))));
    *response.status_mut() = status;
    response
}
