//! The vulnerabilities of a CycloneDX document, such as a VEX.

use std::collections::HashMap;

use serde::Deserialize;

use super::{Advisory, AdvisoryError, Product, Resolver, Severity, first_line};
use crate::fleet::claim::{Claim, Status};
use crate::fleet::range::VersionRange;

#[derive(Deserialize)]
struct Document {
    #[serde(default)]
    metadata: Metadata,
    #[serde(default)]
    components: Vec<Component>,
    vulnerabilities: Vec<Vulnerability>,
}

#[derive(Default, Deserialize)]
struct Metadata {
    component: Option<Component>,
}

#[derive(Deserialize)]
struct Component {
    #[serde(rename = "bom-ref")]
    reference: Option<String>,
    name: Option<String>,
    version: Option<String>,
    purl: Option<String>,
    #[serde(default)]
    components: Vec<Component>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Vulnerability {
    id: String,
    references: Vec<Alias>,
    description: String,
    ratings: Vec<Rating>,
    analysis: Analysis,
    affects: Vec<Affects>,
}

#[derive(Deserialize)]
struct Alias {
    id: Option<String>,
}

#[derive(Deserialize)]
struct Rating {
    severity: Option<String>,
    vector: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Analysis {
    state: String,
}

#[derive(Deserialize)]
struct Affects {
    #[serde(rename = "ref")]
    reference: String,
    #[serde(default)]
    versions: Vec<Versions>,
}

#[derive(Deserialize)]
struct Versions {
    version: Option<String>,
    range: Option<String>,
    status: Option<String>,
}

pub(super) fn read(bytes: &[u8]) -> Result<Vec<Advisory>, AdvisoryError> {
    let document: Document = serde_json::from_slice(bytes)?;
    let mut components = HashMap::new();
    let mut pending: Vec<&Component> = document.components.iter().chain(&document.metadata.component).collect();
    while let Some(component) = pending.pop() {
        components.extend(component.reference.as_deref().map(|reference| (reference, component)));
        pending.extend(&component.components);
    }
    let mut resolver = Resolver::default();
    document.vulnerabilities.into_iter().map(|one| one.advisory(&components, &mut resolver)).collect()
}

impl Vulnerability {
    fn advisory(
        self,
        components: &HashMap<&str, &Component>,
        resolver: &mut Resolver,
    ) -> Result<Advisory, AdvisoryError> {
        let ratings = self.ratings.iter().filter_map(|rating| rating.severity.as_deref().or(rating.vector.as_deref()));
        let mut advisory = Advisory {
            id: self.id,
            aliases: self.references.into_iter().filter_map(|alias| alias.id).collect(),
            summary: first_line(&self.description),
            severity: Severity::highest(ratings),
            ..Advisory::default()
        };
        let status = match self.analysis.state.as_str() {
            "not_affected" | "false_positive" | "resolved" | "resolved_with_pedigree" => Status::NotAffected,
            "in_triage" => Status::Open,
            _ => Status::Affected,
        };
        for affects in &self.affects {
            // A BOM-Link points into another document. Its fragment is percent-encoded, and often a package URL.
            let fragment = affects
                .reference
                .strip_prefix("urn:cdx:")
                .and_then(|link| link.split_once('#'))
                .map(|(_, fragment)| fragment);
            let reference = match fragment {
                Some(fragment) if !fragment.starts_with("pkg:") => {
                    percent_encoding::percent_decode_str(fragment).decode_utf8_lossy()
                }
                _ => fragment.unwrap_or(&affects.reference).into(),
            };
            let product = match components.get(&*reference) {
                Some(one) => {
                    Product { purl: one.purl.as_deref(), name: one.name.as_deref(), version: one.version.as_deref() }
                }
                // SBOMs of kk refer to an image as image:docker.io/library/nginx:1.27.
                None => Product {
                    purl: reference.strip_prefix("image:").or(reference.starts_with("pkg:").then_some(&reference)),
                    ..Product::default()
                },
            };
            if affects.versions.is_empty() {
                advisory.add_resolved(resolver.claims(&affects.reference, product), status)?;
            }
            for versions in &affects.versions {
                let own = match versions.status.as_deref() {
                    Some("unaffected") => Status::NotAffected,
                    Some("unknown") => Status::Open,
                    Some("affected") => Status::Affected,
                    _ => status,
                };
                let claims = resolver.claims(&affects.reference, product);
                advisory.add_resolved(
                    claims.and_then(|claims| claims.into_iter().map(|claim| versions.apply(claim)).collect()),
                    own,
                )?;
            }
        }
        // Single unaffected versions are exceptions to the affected ranges.
        advisory.subtract_unaffected_versions();
        Ok(advisory)
    }
}

impl Versions {
    fn apply(&self, claim: Claim) -> Result<Claim, AdvisoryError> {
        let versions = match (&self.version, &self.range) {
            (Some(version), _) => VersionRange::exactly(version),
            (None, Some(range)) => VersionRange::of_advisory(range, claim.subject.order())?,
            (None, None) => claim.versions,
        };
        Ok(Claim { versions, ..claim })
    }
}
