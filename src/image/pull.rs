//! Reading the documents of images: indexes and manifests, by tag or digest.

use reqwest::header::{ACCEPT, CONTENT_TYPE, HeaderValue};
use reqwest::{Method, Response};

use crate::digest::Digest;

pub use super::blob::{fetch_blob, fetch_whole};

use super::auth::TokenScope;
use super::client::RegistryClient;
use super::error::RegistryError;
use super::manifest::{ACCEPTED, DocumentError, LARGEST_DOCUMENT, RawDocument};
use super::transport::Call;

/// Reads an index or manifest by tag or digest; its bytes are checked against the digest where one is expected.
pub async fn fetch_manifest(
    client: &RegistryClient,
    repository: &str,
    target: &str,
    expected: Option<&Digest>,
) -> Result<RawDocument, RegistryError> {
    let subject = client.subject(repository, format!("reading manifest {target}"));
    let url = client.transport().url(&format!("{repository}/manifests/{target}"))?;
    let call = accepting(Call::new(Method::GET, url, subject.clone()));
    let response = client.call(&call, &TokenScope::pull(repository)).await?;
    let announced = announced_digest(&response);
    let media_type = response.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let media_type = media_type.split(';').next().unwrap_or_default().trim().to_string();
    let too_large =
        || RegistryError::Manifest { image: format!("{repository} ({target})"), source: DocumentError::TooLarge };
    let bytes = client.transport().body(response, LARGEST_DOCUMENT, &subject).await?.ok_or_else(too_large)?;
    if bytes.trim_ascii_start().starts_with(b"<") {
        let reason = "it sent a web page, perhaps from a login page or a proxy".into();
        return Err(RegistryError::Protocol { subject: Box::new(subject), reason });
    }
    let digest = Digest::of(&bytes);
    match expected.copied().or(announced) {
        Some(expected) if expected != digest => {
            Err(RegistryError::Digest { subject: Box::new(subject), expected, found: digest })
        }
        _ => Ok(RawDocument { digest, media_type, bytes }),
    }
}

/// Returns the digest that a tag or digest currently resolves to; `None` if it is not in the registry.
pub(super) async fn head_manifest(
    client: &RegistryClient,
    repository: &str,
    target: &str,
    scope: &TokenScope,
) -> Result<Option<Digest>, RegistryError> {
    let subject = client.subject(repository, format!("looking for manifest {target}"));
    let url = client.transport().url(&format!("{repository}/manifests/{target}"))?;
    match client.call(&accepting(Call::new(Method::HEAD, url, subject)), scope).await {
        Ok(response) => match announced_digest(&response) {
            Some(digest) => Ok(Some(digest)),
            // The header is optional; fall back to hashing the manifest.
            None => fetch_manifest(client, repository, target, None).await.map(|document| Some(document.digest)),
        },
        Err(error) if error.is_not_found() => Ok(None),
        Err(error) => Err(error),
    }
}

fn accepting(mut call: Call<'_>) -> Call<'_> {
    for media_type in ACCEPTED {
        call = call.header(ACCEPT, HeaderValue::from_static(media_type));
    }
    call
}

pub(super) fn announced_digest(response: &Response) -> Option<Digest> {
    response.headers().get("docker-content-digest")?.to_str().ok()?.parse().ok()
}

/// Whether a repository has a blob.
pub async fn has_blob(client: &RegistryClient, repository: &str, digest: &Digest) -> Result<bool, RegistryError> {
    let subject = client.subject(repository, format!("looking for blob {digest}"));
    let url = client.transport().url(&format!("{repository}/blobs/{digest}"))?;
    match client.call(&Call::new(Method::HEAD, url, subject), &TokenScope::pull(repository)).await {
        Err(error) if error.is_not_found() => Ok(false),
        answer => answer.map(|_| true),
    }
}
