//! Removing images from a registry.

use reqwest::Method;

use super::client::RegistryClient;
use super::error::RegistryError;
use super::transport::Call;
use crate::digest::Digest;

/// The unused images of one repository.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnneededImages {
    pub repository: String,
    /// The image names, for display.
    pub names: Vec<String>,
    /// Each index comes before its manifests, because Harbor does not delete manifests that are still referenced.
    pub manifests: Vec<Digest>,
}

impl RegistryClient {
    /// Deletes these manifests with all their tags and returns their number. Their layers remain until garbage collection.
    pub async fn remove(&self, unneeded: &UnneededImages) -> Result<usize, RegistryError> {
        let mut removed = 0;
        for digest in &unneeded.manifests {
            let subject = self.subject(&unneeded.repository, format!("removing manifest {digest}"));
            let url = self.transport().url(&format!("{}/manifests/{digest}", unneeded.repository))?;
            let response = self.call_with_password(&Call::new(Method::DELETE, url, subject), &[404]).await?;
            removed += usize::from(response.status().is_success());
        }
        Ok(removed)
    }
}
