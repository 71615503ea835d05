//! Artifacts attached to an image in its registry: signatures, attestations and SBOMs.

use futures::future::try_join_all;
use serde::Deserialize;

use super::auth::TokenScope;
use super::client::RegistryClient;
use super::error::RegistryError;
use super::manifest::ACCEPTED;
use super::pull::head_manifest;
use crate::digest::Digest;

/// Suffixes of the tags that cosign derives from an image digest (cosign, specs/SIGNATURE_SPEC.md, "Discovery").
const ENDINGS: [&str; 3] = ["sig", "att", "sbom"];

/// Maximum number of attachments. Anyone with push access can attach any number.
const MOST: usize = 64;

/// Returns the tags and digests of the artifacts attached to this image.
///
/// Older tools use a tag. Newer ones make the artifact refer to the image, and the registry lists it (distribution specification, "Listing
/// Referrers").
pub async fn attached(client: &RegistryClient, repository: &str, image: &Digest) -> Result<Vec<String>, RegistryError> {
    let (tag, scope) = (image.to_string().replace(':', "-"), TokenScope::pull(repository));
    let tags = ENDINGS.map(|ending| format!("{tag}.{ending}"));
    let there = try_join_all(tags.iter().map(|tag| head_manifest(client, repository, tag, &scope))).await?;
    let mut found: Vec<String> = tags.iter().zip(there).filter_map(|(tag, there)| there.map(|_| tag.clone())).collect();
    match referrers(client, repository, image).await? {
        Some(listed) => found.extend(listed),
        // A registry without the referrers API has an index under the fallback tag from the specification.
        None if head_manifest(client, repository, &tag, &scope).await?.is_some() => found.push(tag),
        None => {}
    }
    Ok(found)
}

/// Returns `None` if the registry does not support the referrers API.
async fn referrers(
    client: &RegistryClient,
    repository: &str,
    image: &Digest,
) -> Result<Option<Vec<String>>, RegistryError> {
    #[derive(Deserialize)]
    struct Page {
        manifests: Vec<Referrer>,
    }
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Referrer {
        media_type: String,
        digest: String,
    }
    let doing = format!("listing what refers to {image}");
    let list = format!("{repository}/referrers/{image}");
    let pages: Vec<Page> = match client.pages(&list, repository, &doing, &TokenScope::pull(repository)).await {
        Ok(pages) => pages,
        // Some registries answer every unknown URL with a web page.
        Err(RegistryError::Protocol { .. } | RegistryError::Refused { .. } | RegistryError::Forbidden { .. }) => {
            return Ok(None);
        }
        Err(error) if error.is_not_found() => return Ok(None),
        Err(error) => return Err(error),
    };
    // A bundle cannot contain older manifest types or digests other than SHA-256.
    let is_known = |one: &Referrer| ACCEPTED.contains(&one.media_type.as_str()) && one.digest.parse::<Digest>().is_ok();
    let found: Vec<String> =
        pages.into_iter().flat_map(|page| page.manifests).filter(is_known).map(|one| one.digest).collect();
    if found.len() > MOST {
        let reason = format!("{} manifests refer to one image; at most {MOST} are carried", found.len());
        return Err(RegistryError::Protocol { subject: Box::new(client.subject(repository, doing)), reason });
    }
    Ok(Some(found))
}
