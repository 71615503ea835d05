//! OpenVEX documents, in the formats of versions 0.0.1 and 0.2.

use std::collections::BTreeMap;

use serde::Deserialize;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use super::{Advisory, AdvisoryError, Product, Resolver, first_line};
use crate::fleet::claim::Status;

#[derive(Deserialize)]
struct Document {
    timestamp: Option<String>,
    statements: Vec<Statement>,
}

#[derive(Deserialize)]
struct Statement {
    vulnerability: Vulnerability,
    timestamp: Option<String>,
    #[serde(default)]
    products: Vec<Component>,
    #[serde(default)]
    subcomponents: Vec<Component>,
    status: String,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Vulnerability {
    Name(String),
    Described {
        name: String,
        #[serde(default)]
        description: String,
        #[serde(default)]
        aliases: Vec<String>,
    },
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Component {
    Id(String),
    Described {
        #[serde(rename = "@id")]
        id: Option<String>,
        #[serde(default)]
        identifiers: BTreeMap<String, String>,
        #[serde(default)]
        hashes: BTreeMap<String, String>,
        #[serde(default)]
        subcomponents: Vec<Component>,
    },
}

pub(super) fn read(bytes: &[u8]) -> Result<Vec<Advisory>, AdvisoryError> {
    let mut document: Document = serde_json::from_slice(bytes)?;
    let issued = document.timestamp.as_ref();
    document
        .statements
        .sort_by_cached_key(|one| OffsetDateTime::parse(one.timestamp.as_ref().or(issued)?, &Rfc3339).ok());
    // A later statement about the same product and subcomponents replaces an earlier one.
    type Statements<'d> = BTreeMap<(&'d str, Vec<&'d str>), Status>;
    let mut vulnerabilities: BTreeMap<&str, (Advisory, Statements<'_>)> = BTreeMap::new();
    for statement in &document.statements {
        let (Vulnerability::Name(name) | Vulnerability::Described { name, .. }) = &statement.vulnerability;
        let (advisory, statements) = vulnerabilities.entry(name).or_default();
        advisory.id.clone_from(name);
        if let Vulnerability::Described { description, aliases, .. } = &statement.vulnerability {
            advisory.summary = first_line(description);
            advisory.aliases.extend(aliases.iter().cloned());
        }
        let status = match statement.status.as_str() {
            "affected" => Status::Affected,
            "not_affected" | "fixed" => Status::NotAffected,
            _ => Status::Open,
        };
        for product in &statement.products {
            statements.insert(
                (product.identifier(), product.subcomponents().iter().map(Component::identifier).collect()),
                status,
            );
        }
        for part in statement.subcomponents.iter().filter(|_| status != Status::NotAffected) {
            statements.insert((part.identifier(), Vec::new()), status);
        }
    }
    let mut resolver = Resolver::default();
    let mut advisories = Vec::new();
    for (mut advisory, statements) in vulnerabilities.into_values() {
        for ((product, parts), status) in statements {
            // A library that is harmless in one product may still be vulnerable in another.
            for identifier in parts.into_iter().filter(|_| status != Status::NotAffected).chain([product]) {
                let purl = is_searchable(identifier).then_some(identifier);
                advisory.add_resolved(resolver.claims(identifier, Product { purl, ..Product::default() }), status)?;
            }
        }
        advisories.push(advisory);
    }
    Ok(advisories)
}

/// Whether it is a package URL or a SHA-256, and not an IRI or a CPE.
fn is_searchable(identifier: &str) -> bool {
    identifier.starts_with("pkg:") || crate::digest::Digest::from_hex(identifier).is_ok()
}

impl Component {
    fn identifier(&self) -> &str {
        match self {
            Self::Id(id) => id,
            Self::Described { id, identifiers, hashes, .. } => {
                let all = || {
                    [identifiers.get("purl"), id.as_ref(), hashes.get("sha-256")]
                        .into_iter()
                        .flatten()
                        .chain(identifiers.values())
                };
                all().find(|one| is_searchable(one)).or(all().next()).map_or("", String::as_str)
            }
        }
    }

    fn subcomponents(&self) -> &[Self] {
        match self {
            Self::Id(_) => &[],
            Self::Described { subcomponents, .. } => subcomponents,
        }
    }
}
