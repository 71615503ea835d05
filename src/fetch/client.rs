//! The HTTP client of the connected side: proxies from the environment, mirrors, retries.

use futures::StreamExt;
use reqwest::header::CONTENT_LENGTH;
use reqwest::{Method, Url};

use super::FetchError;
use super::body::{ask, paced};
use super::download::LARGEST_UNKNOWN;
use super::mirror::MirrorRules;
use super::retry::{Retry, refused};
use crate::image::proxy::Proxies;
use crate::image::tls::{ServerTrust, client_config};
use crate::printable;

/// Maximum size of a checksum file.
const LONGEST_TEXT: usize = 4 << 20;

/// Fetches files over HTTP and HTTPS.
#[derive(Clone, Debug)]
pub struct DownloadClient {
    pub(super) http: reqwest::Client,
    mirrors: MirrorRules,
    pub(super) retry: Retry,
    proxies: Proxies,
}

/// The server's information about a file, before it is downloaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Probe {
    /// Size in bytes, if the server reports it.
    pub size: Option<u64>,
}

impl DownloadClient {
    pub fn new(mirrors: MirrorRules, retry: Retry) -> Result<Self, FetchError> {
        let tls = client_config(ServerTrust::Public).map_err(|error| FetchError::Setup(error.into()))?;
        let proxies = Proxies::of_environment();
        let http = proxies
            .apply(reqwest::Client::builder())
            .tls_backend_preconfigured(tls)
            .user_agent(concat!("kk/", env!("CARGO_PKG_VERSION")))
            .connect_timeout(retry.silence)
            .read_timeout(retry.silence)
            .build()
            .map_err(|error| FetchError::Setup(error.into()))?;
        Ok(Self { http, mirrors, retry, proxies })
    }

    pub fn mirrors(&self) -> &MirrorRules {
        &self.mirrors
    }

    /// Checks that the file exists and gets its size. Both stay unknown if the server does not support such requests.
    pub async fn probe(&self, url: &str) -> Result<Probe, FetchError> {
        let target = self.target(url)?;
        let shown = self.shown(&target);
        let probe = self
            .retry
            .run(async || {
                let answer = ask(self.http.request(Method::HEAD, target.clone()), &shown).await?;
                match answer.status().as_u16() {
                    200..=299 => {
                        // Read the header: a HEAD response has an empty body, so its body length is 0.
                        let length = answer.headers().get(CONTENT_LENGTH).and_then(|value| value.to_str().ok());
                        Ok(Probe { size: length.and_then(|text| text.parse().ok()) })
                    }
                    400 | 401 | 403 | 405 | 501 => Ok(Probe { size: None }),
                    _ => Err(refused(&shown, answer.status(), answer.headers())),
                }
            })
            .await?;
        if probe.size.is_some_and(|size| size > LARGEST_UNKNOWN) {
            return Err(FetchError::TooLong { url: shown, limit: LARGEST_UNKNOWN });
        }
        Ok(probe)
    }

    /// Fetches a small text, such as a checksum file.
    pub async fn text(&self, url: &str) -> Result<String, FetchError> {
        self.text_up_to(url, LONGEST_TEXT).await
    }

    /// Fetches a text of at most `limit` bytes.
    pub async fn text_up_to(&self, url: &str, limit: usize) -> Result<String, FetchError> {
        let target = self.target(url)?;
        let shown = self.shown(&target);
        let bytes = self
            .retry
            .run(async || {
                let answer = ask(self.http.get(target.clone()), &shown).await?;
                if !answer.status().is_success() {
                    return Err(refused(&shown, answer.status(), answer.headers()));
                }
                let mut bytes = Vec::new();
                let mut body = paced(answer, self.retry.rate());
                while let Some(chunk) = body.next().await {
                    bytes.extend_from_slice(&chunk.map_err(|broke| broke.miss(&shown))?);
                    if bytes.len() > limit {
                        let limit = limit as u64;
                        return Err(FetchError::TooLong { url: shown.clone(), limit }.into());
                    }
                }
                Ok(bytes)
            })
            .await?;
        // A checksum list or an index never starts with `<`.
        if bytes.trim_ascii_start().starts_with(b"<") {
            return Err(FetchError::Html { url: shown });
        }
        String::from_utf8(bytes).map_err(|_| FetchError::NotText { url: shown })
    }

    /// Formats a URL for messages, including the proxy that is used for it.
    pub(super) fn shown(&self, target: &Url) -> String {
        let address = printable::address(target.as_str());
        match self.proxies.of(target) {
            Some(proxy) => format!("{address} (through the proxy {proxy})"),
            None => address,
        }
    }

    /// Returns the URL to request: the mirror's, if there is one.
    pub(super) fn target(&self, url: &str) -> Result<Url, FetchError> {
        let target = self.mirrors.file(url);
        match Url::parse(&target) {
            Ok(parsed) if matches!(parsed.scheme(), "http" | "https") && parsed.username().is_empty() => Ok(parsed),
            _ => Err(FetchError::Address { url: printable::address(&target) }),
        }
    }
}
