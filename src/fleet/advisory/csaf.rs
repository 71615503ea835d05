//! CSAF 2 security advisories and VEX documents (OASIS, "Common Security Advisory Framework").

use std::collections::{BTreeMap, HashMap};

use serde::Deserialize;
use serde_json::Value;

use super::{Advisory, AdvisoryError, LONGEST_IDENTIFIER, Product, Resolver, Severity, first_line};
use crate::fleet::claim::{Claim, Status, Subject};
use crate::fleet::range::{Limit, RangePart, VersionRange};
use crate::fleet::system::System;

#[derive(Deserialize)]
struct Document {
    document: Value,
    #[serde(default)]
    product_tree: Tree,
    #[serde(default)]
    vulnerabilities: Vec<Vulnerability>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Tree {
    branches: Vec<Branch>,
    full_product_names: Vec<FullName>,
    relationships: Vec<Relationship>,
}

#[derive(Deserialize)]
struct Branch {
    category: String,
    name: String,
    product: Option<FullName>,
    #[serde(default)]
    branches: Vec<Branch>,
}

#[derive(Deserialize)]
struct FullName {
    name: String,
    product_id: String,
    #[serde(default)]
    product_identification_helper: Helper,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Helper {
    purl: Option<String>,
    /// Since CSAF 2.1.
    purls: Vec<String>,
    cpe: Option<String>,
}

#[derive(Deserialize)]
struct Relationship {
    full_product_name: FullName,
    product_reference: String,
    relates_to_product_reference: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Vulnerability {
    cve: Option<String>,
    ids: Vec<Id>,
    title: Option<String>,
    scores: Vec<Value>,
    product_status: BTreeMap<String, Vec<String>>,
}

#[derive(Deserialize)]
struct Id {
    text: String,
}

/// A product with what its branches say about it.
#[derive(Clone, Copy, Default)]
struct Entry<'d> {
    product: Product<'d>,
    range: Option<&'d str>,
    /// The CPE of the product, or of the product that it is a component of.
    cpe: Option<&'d str>,
}

pub(super) fn read(bytes: &[u8]) -> Result<Vec<Advisory>, AdvisoryError> {
    let Document { document, product_tree, vulnerabilities } = serde_json::from_slice(bytes)?;
    let text = |pointer: &str| document.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    let (tracking, title) = (first_line(text("/tracking/id")), first_line(text("/title")));
    if vulnerabilities.is_empty() {
        return Err(AdvisoryError::NoPackage { id: tracking });
    }
    let (products, mut resolver) = (product_tree.products(), Resolver::default());
    let read = |vulnerability: Vulnerability| {
        let scores = vulnerability.scores.iter().filter_map(|score| score["cvss_v3"]["vectorString"].as_str());
        let mut advisory = Advisory {
            id: vulnerability.cve.unwrap_or_else(|| tracking.clone()),
            // The document may cover several vulnerabilities, so its ID is not an alias.
            upstream: vulnerability.ids.into_iter().map(|id| id.text).chain([tracking.clone()]).collect(),
            summary: vulnerability.title.map_or_else(|| title.clone(), |own| first_line(&own)),
            severity: Severity::highest(scores.chain([text("/aggregate_severity/text")])),
            ..Advisory::default()
        };
        for (list, ids) in &vulnerability.product_status {
            for id in ids {
                let entry = products.get(id.as_str()).copied().unwrap_or_default();
                let claims = resolver
                    .claims(id, entry.product)
                    .and_then(|claims| claims.into_iter().map(|claim| entry.refine(claim)).collect());
                add(&mut advisory, list, claims)?;
            }
        }
        Ok(advisory)
    };
    vulnerabilities.into_iter().map(read).collect()
}

/// Adds a product from one list of `product_status`.
fn add(advisory: &mut Advisory, list: &str, claims: Result<Vec<Claim>, AdvisoryError>) -> Result<(), AdvisoryError> {
    let status = match list {
        "known_affected" | "first_affected" | "last_affected" => Status::Affected,
        "known_not_affected" | "fixed" | "first_fixed" => Status::NotAffected,
        "recommended" => return Ok(()),
        _ => Status::Open,
    };
    // Distributions list only the fixed build. Within one release, every older build is affected.
    if let Ok([claim @ Claim { subject: Subject::SystemPackage { .. }, versions, .. }]) = claims.as_deref()
        && let ([RangePart::Exactly(version)], true) = (versions.parts.as_slice(), list.ends_with("fixed"))
    {
        let parts =
            vec![RangePart::Between { low: None, high: Some(Limit { version: version.clone(), included: false }) }];
        advisory.claims.push(Claim::affected(claim.subject.clone(), VersionRange { parts, except: Vec::new() }));
        return Ok(());
    }
    advisory.add_resolved(claims, status)
}

impl Tree {
    fn products(&self) -> HashMap<&str, Entry<'_>> {
        let mut products: HashMap<&str, Entry<'_>> = HashMap::new();
        products
            .extend(self.full_product_names.iter().map(|one| (one.product_id.as_str(), one.entry(Entry::default()))));
        let mut pending: Vec<(&Branch, Entry<'_>)> =
            self.branches.iter().map(|branch| (branch, Entry::default())).collect();
        while let Some((branch, mut entry)) = pending.pop() {
            match branch.category.as_str() {
                "product_name" => entry.product.name = Some(&branch.name),
                "product_version" => entry.product.version = Some(&branch.name),
                "product_version_range" => entry.range = Some(&branch.name),
                _ => {}
            }
            products.extend(branch.product.as_ref().map(|one| (one.product_id.as_str(), one.entry(entry))));
            pending.extend(branch.branches.iter().map(|child| (child, entry)));
        }
        for relationship in &self.relationships {
            let find = |id: &str| products.get(id).copied();
            let cpe = find(&relationship.relates_to_product_reference).and_then(|platform| platform.cpe);
            let entry = find(&relationship.product_reference).map(|component| Entry { cpe, ..component });
            products.extend(entry.map(|entry| (relationship.full_product_name.product_id.as_str(), entry)));
        }
        products
    }
}

impl FullName {
    fn entry<'d>(&'d self, branches: Entry<'d>) -> Entry<'d> {
        let helper = &self.product_identification_helper;
        let purl = helper.purl.as_deref().or(helper.purls.first().map(String::as_str));
        // Red Hat puts package names into version branches.
        let version = branches
            .product
            .version
            .filter(|version| version.trim_start_matches('v').starts_with(|first: char| first.is_ascii_digit()));
        let name = branches.product.name.filter(|_| version == branches.product.version).or(Some(&self.name));
        Entry { product: Product { purl, name, version }, cpe: helper.cpe.as_deref(), ..branches }
    }
}

impl Entry<'_> {
    fn refine(&self, mut claim: Claim) -> Result<Claim, AdvisoryError> {
        if let Some(range) = self.range {
            claim.versions = VersionRange::of_advisory(range, claim.subject.order())?;
        }
        let product = self.cpe.filter(|cpe| cpe.len() <= LONGEST_IDENTIFIER).and_then(|cpe| cpe.split_once(":redhat:"));
        let platform = product.and_then(|(_, product)| System::of_ecosystem(&format!("Red Hat:{product}")));
        if let (Subject::SystemPackage { system, .. }, Some((_, platform))) = (&mut claim.subject, platform)
            && system.includes(&platform)
        {
            *system = platform;
        }
        Ok(claim)
    }
}
