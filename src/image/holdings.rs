//! Lists the contents of a registry, given full read access (distribution specification, "Content discovery").

use reqwest::Method;
use reqwest::header::LINK;
use serde::Deserialize;

use super::auth::TokenScope;
use super::client::RegistryClient;
use super::error::RegistryError;
use super::manifest::{self, DocumentContent};
use super::pull::fetch_manifest;
use super::transport::Call;
use crate::digest::Digest;
use crate::printable;

/// Enough for a page of a thousand names.
const LARGEST_PAGE: u64 = 4 << 20;

/// Stops a cycle of pagination links. No registry used here has this many pages.
const MOST_PAGES: usize = 1000;

/// A tag of a repository and the image it points to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldTag {
    pub tag: String,
    /// The digest of the index or manifest.
    pub digest: Digest,
    /// The manifests listed in the index.
    pub manifests: Vec<Digest>,
}

#[derive(Deserialize)]
struct RepositoryPage {
    #[serde(default)]
    repositories: Option<Vec<String>>,
}

#[derive(Deserialize)]
struct Tags {
    #[serde(default)]
    tags: Option<Vec<String>>,
}

impl RegistryClient {
    /// The names of all repositories.
    pub async fn repositories(&self) -> Result<Vec<String>, RegistryError> {
        let scope = TokenScope(vec!["registry:catalog:*".into()]);
        let pages = self.pages::<RepositoryPage>("_catalog?n=1000", "", "listing repositories", &scope).await?;
        Ok(pages.into_iter().filter_map(|page| page.repositories).flatten().collect())
    }

    /// Returns the tags of a repository; empty if the repository does not exist.
    pub async fn tags(&self, repository: &str) -> Result<Vec<String>, RegistryError> {
        let path = format!("{repository}/tags/list?n=1000");
        match self.pages::<Tags>(&path, repository, "listing tags", &TokenScope::pull(repository)).await {
            Ok(pages) => Ok(pages.into_iter().filter_map(|page| page.tags).flatten().collect()),
            Err(error) if error.is_not_found() => Ok(Vec::new()),
            Err(error) => Err(error),
        }
    }

    /// Resolves the tags of a repository. Skips tags that were deleted in the meantime.
    pub async fn held(&self, repository: &str) -> Result<Vec<HeldTag>, RegistryError> {
        let mut held = Vec::new();
        for tag in self.tags(repository).await? {
            let document = match fetch_manifest(self, repository, &tag, None).await {
                Ok(document) => document,
                Err(error) if error.is_not_found() => continue,
                Err(error) => return Err(error),
            };
            let manifests = match manifest::read(&document.bytes, &document.media_type) {
                Ok(DocumentContent::Index(index)) => {
                    index.entries.iter().map(|entry| entry.descriptor.digest).collect()
                }
                // Other artifacts, such as charts, list no manifests.
                _ => Vec::new(),
            };
            held.push(HeldTag { tag, digest: document.digest, manifests });
        }
        Ok(held)
    }

    /// Fetches all pages of a list by following the `Link` header (RFC 8288).
    pub(super) async fn pages<T: serde::de::DeserializeOwned>(
        &self,
        first: &str,
        repository: &str,
        doing: &str,
        scope: &TokenScope,
    ) -> Result<Vec<T>, RegistryError> {
        let subject = self.subject(repository, doing);
        let wrong = |reason: String| RegistryError::Protocol { subject: Box::new(subject.clone()), reason };
        let mut url = self.transport().url(first)?;
        let mut pages = Vec::new();
        while pages.len() < MOST_PAGES {
            let call = Call::new(Method::GET, url.clone(), subject.clone());
            // Harbor lists its repositories only with the administrator's password, not with a token.
            let response = match repository.is_empty() && self.inner.auth.has_credentials() {
                true => self.call_with_password(&call, &[]).await?,
                false => self.call(&call, scope).await?,
            };
            let next = response.headers().get(LINK).and_then(|link| next(link.to_str().ok()?));
            let body = self.transport().body(response, LARGEST_PAGE, &subject).await?;
            let body = body.ok_or_else(|| wrong("its list is too long for a page".into()))?;
            pages.push(serde_json::from_slice(&body).map_err(|error| {
                wrong(format!("its list is invalid JSON: {}", printable::value(&error.to_string())))
            })?);
            let Some(next) = next else { return Ok(pages) };
            url = url.join(&next).map_err(|_| wrong("its next page has no address".into()))?;
            if !self.transport().is_own(&url) {
                return Err(wrong("its next page is on another host".into()));
            }
        }
        Err(wrong(format!("its list has more than {MOST_PAGES} pages")))
    }
}

/// The address in `</v2/_catalog?n=1000&last=x>; rel="next"`.
fn next(link: &str) -> Option<String> {
    let (address, rest) = link.trim().strip_prefix('<')?.split_once('>')?;
    rest.contains("next").then(|| address.to_owned())
}

#[cfg(test)]
mod tests {
    use super::next;

    #[test]
    fn the_next_page_is_found() {
        assert_eq!(next("</v2/_catalog?last=a&n=2>; rel=\"next\"").unwrap(), "/v2/_catalog?last=a&n=2");
        assert_eq!(next("</v2/x>; rel=\"prev\""), None);
        assert_eq!(next("nonsense"), None);
    }
}
