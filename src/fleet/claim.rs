//! Claims from a query or an advisory about one package, image or file, and how they match the items of a release.

use std::str::FromStr;

use super::contents::Item;
use super::range::{VersionRange, VersionRangeError};
use super::system::{self, System};
use super::tag;
use super::version::VersionOrder;
use crate::digest::Digest;
use crate::sbom::purl::PackageUrl;

/// These versions of a subject have this status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    pub subject: Subject,
    pub versions: VersionRange,
    pub status: Status,
}

/// If claims about an item disagree, the earlier variant wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Affected,
    NotAffected,
    /// Under investigation, or not stated.
    Open,
}

/// What a claim is about, in any version.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Subject {
    /// Anything with this name: `openssl`, `kubeadm`, `org.apache.logging.log4j:log4j-core`, `library/nginx`.
    Named(String),
    /// A language package, by the parts of its package URL.
    Package { kind: String, namespace: String, name: String },
    /// A binary or source package of a distribution.
    SystemPackage { kind: String, name: String, system: System },
    /// An image whose repository ends with this.
    Image(String),
    /// A layer, an image or a file with this digest.
    Content(Digest),
}

/// How the subject of a claim relates to an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Same,
    /// The subject is a path inside the item's Go module: one of its packages, or a nested module.
    Inside,
    /// The same package, but too little is known about the item's distribution or release.
    MaybeSameSystem,
    /// The same package in another distribution or release.
    OtherSystem,
}

impl Claim {
    pub fn affected(subject: Subject, versions: VersionRange) -> Self {
        Self { subject, versions, status: Status::Affected }
    }

    /// Parses `NAME`, `NAME@RANGE`, `IMAGE:TAG`, a package URL or a SHA-256.
    pub fn parse(text: &str) -> Result<Vec<Self>, VersionRangeError> {
        let text = text.trim();
        let malformed = || VersionRangeError::Malformed(text.to_owned());
        if text.starts_with("pkg:") {
            return Self::of_purl(&PackageUrl::parse(text).ok_or_else(malformed)?);
        }
        let behind = text.rsplit_once('@').map_or(text, |(_, digest)| digest);
        if let Ok(digest) = Digest::from_str(behind).or_else(|_| Digest::from_hex(behind)) {
            return Ok(vec![Self::affected(Subject::Content(digest), VersionRange::all())]);
        }
        let (name, versions) = match (text.rsplit_once('@'), text.rsplit_once(':')) {
            // An @ at the start belongs to an npm scope.
            (Some((name, versions)), _) if !name.is_empty() => (name, VersionRange::parse(versions)?),
            // Expect a version after the colon: a Maven group is followed by a letter.
            (_, Some((name, tag))) if is_version(tag) => (name, VersionRange::parse(tag)?),
            _ => (text, VersionRange::all()),
        };
        if name.is_empty() || name.contains(['<', '>', '=']) || behind.starts_with("sha256:") {
            return Err(malformed());
        }
        Ok(vec![Self::affected(Subject::Named(name.to_owned()), versions)])
    }

    /// Returns the claims that a package URL stands for. Its version may be a range.
    pub fn of_purl(purl: &PackageUrl) -> Result<Vec<Self>, VersionRangeError> {
        let PackageUrl { kind, namespace, name, version, .. } = purl.clone();
        let range = |version: &str| match version {
            "" => Ok(VersionRange::all()),
            _ if version.starts_with(['<', '>', '=', '!', '*']) || version.contains(',') => {
                VersionRange::parse(version)
            }
            _ => Ok(VersionRange::exactly(version)),
        };
        let subject = match kind.as_str() {
            "oci" | "docker" => {
                let image = Subject::Image(joined(if namespace == "library" { "" } else { &namespace }, &name));
                let tag = purl.qualifier("tag");
                let Ok(digest) = Digest::from_str(&version) else {
                    return Ok(vec![Self::affected(image, range(tag.unwrap_or(&version))?)]);
                };
                // The same tag with another digest may be the same image in another index.
                let tagged =
                    tag.map(|tag| Self { subject: image, versions: VersionRange::exactly(tag), status: Status::Open });
                return Ok(tagged
                    .into_iter()
                    .chain([Self::affected(Subject::Content(digest), VersionRange::all())])
                    .collect());
            }
            "generic" => Subject::Named(name),
            _ if system::TYPES.contains(&kind.as_str()) => {
                Subject::SystemPackage { kind, name, system: System::of_purl(purl).without_minor() }
            }
            _ => Subject::Package { kind, namespace, name },
        };
        let epoch = purl.qualifier("epoch").filter(|_| is_version(&version));
        Ok(vec![Self::affected(subject, range(&epoch.map_or(version.clone(), |epoch| format!("{epoch}:{version}")))?)])
    }

    /// Whether the item has one of the versions. Returns `None` if its version does not decide that.
    pub fn holds(&self, item: &Item) -> Option<bool> {
        if item.is_image() {
            return tag::is_in(&item.version, &self.versions);
        }
        let order = VersionOrder::of(&item.kind);
        let holds = |version: &str| {
            (self.versions.is_all() || order.is_comparable(version)).then(|| self.versions.holds(version, order))
        };
        // A source package has a version of its own, and a binary package may have the same name.
        let name = self.subject.name();
        match item.source.as_ref().filter(|(source, _)| same(source, name)) {
            Some((_, version)) if !same(&item.name, name) => holds(version),
            Some((_, version)) if holds(version) == Some(true) => Some(true),
            _ => holds(&item.version),
        }
    }
}

impl Subject {
    pub fn name(&self) -> &str {
        match self {
            Self::Named(name) | Self::Package { name, .. } | Self::SystemPackage { name, .. } | Self::Image(name) => {
                name
            }
            Self::Content(_) => "",
        }
    }

    pub fn order(&self) -> VersionOrder {
        match self {
            Self::Package { kind, .. } | Self::SystemPackage { kind, .. } => VersionOrder::of(kind),
            _ => VersionOrder::Plain,
        }
    }

    /// Returns the index keys. Any related item has one of them in [`Item::keys`].
    pub fn keys(&self) -> Vec<String> {
        match self {
            Self::Content(_) => Vec::new(),
            Self::Package { kind, namespace, name } if kind == "golang" => {
                let standard = (!namespace.contains('.')).then_some("stdlib");
                namespace.split_terminator('/').chain([name.as_str()]).chain(standard).map(key).collect()
            }
            // The part after a colon is a Maven artifact or an image tag.
            _ => self.name().rsplit('/').next().unwrap_or_default().split(':').map(key).collect(),
        }
    }

    pub fn relation(&self, item: &Item) -> Option<Relation> {
        let is_source = |name: &str| item.source.as_ref().is_some_and(|(source, _)| same(source, name));
        let is_same = match self {
            Self::Named(name) => is_called(item, name) || is_source(name),
            Self::Image(name) => item.is_image() && ends_with_path(&item.label, name),
            Self::Package { kind, .. } if *kind != item.kind => false,
            Self::Package { kind, namespace, name } if kind == "golang" => {
                return go_relation(&joined(namespace, name), item);
            }
            // A JAR does not always state its group. In npm, lodash and @types/lodash are unrelated.
            Self::Package { kind, namespace, name } => {
                let is_vague = kind == "maven" && (namespace.is_empty() || item.namespace.is_empty());
                same(name, &item.name) && (is_vague || same(namespace, &item.namespace))
            }
            Self::SystemPackage { kind, name, system } => {
                let own = item.system.as_ref().filter(|_| same(name, &item.name) || is_source(name))?;
                return Some(match *kind == item.kind {
                    true if system.includes(own) => Relation::Same,
                    true if system.overlaps(own) => Relation::MaybeSameSystem,
                    _ => Relation::OtherSystem,
                });
            }
            Self::Content(_) => false,
        };
        is_same.then_some(Relation::Same)
    }
}

/// Some advisories name a Go package, such as `golang.org/x/net/http2` or `net/http`, instead of its module.
fn go_relation(path: &str, item: &Item) -> Option<Relation> {
    let (path, module) = (path.to_lowercase(), joined(&item.namespace, &item.name).to_lowercase());
    let is_standard = module == "stdlib" && path != "toolchain" && !path.contains('.');
    if path == module || is_standard {
        return Some(Relation::Same);
    }
    let next = path.strip_prefix(&module)?.strip_prefix('/')?.split('/').next()?;
    (!is_major_suffix(next)).then_some(Relation::Inside)
}

/// Whether this part of a Go module path is a major version, such as `v3`.
pub(super) fn is_major_suffix(part: &str) -> bool {
    part.strip_prefix('v').is_some_and(|number| number.parse::<u32>().is_ok())
}

fn is_called(item: &Item, wanted: &str) -> bool {
    let path = joined(&item.namespace, &item.name);
    match item.kind.as_str() {
        "npm" => same(&path, wanted),
        "maven" => match wanted.rsplit_once([':', '/']) {
            Some((group, name)) => {
                same(name, &item.name) && (item.namespace.is_empty() || same(group, &item.namespace))
            }
            None => same(wanted, &item.name),
        },
        "golang" => {
            ends_with_path(&path, wanted) || is_major_suffix(&item.name) && ends_with_path(&item.namespace, wanted)
        }
        "oci" => {
            ends_with_path(&item.label, wanted) || ends_with_path(&format!("{}:{}", item.label, item.version), wanted)
        }
        _ => ends_with_path(&path, wanted) || ends_with_path(&item.label, wanted),
    }
}

/// Whether a path ends with these whole segments.
fn ends_with_path(path: &str, end: &str) -> bool {
    let mut parts = path.rsplit('/');
    end.rsplit('/').all(|wanted| parts.next().is_some_and(|part| same(part, wanted)))
}

fn joined(namespace: &str, name: &str) -> String {
    if namespace.is_empty() { name.to_owned() } else { format!("{namespace}/{name}") }
}

fn is_version(tag: &str) -> bool {
    tag.strip_prefix('v').unwrap_or(tag).starts_with(|first: char| first.is_ascii_digit()) && !tag.contains('/')
}

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(['-', '_', '.']).filter(|word| !word.is_empty())
}

/// Compares names as PEP 503 does: case does not matter, and runs of `-`, `_` and `.` are equal.
fn same(one: &str, other: &str) -> bool {
    let mut others = words(other);
    words(one).all(|word| others.next().is_some_and(|other| word.eq_ignore_ascii_case(other)))
        && others.next().is_none()
}

/// Normalizes the last segment of a name.
pub(super) fn key(name: &str) -> String {
    words(name.rsplit(['/', ':']).next().unwrap_or_default()).collect::<Vec<_>>().join("-").to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    const SSL: &str = "pkg:deb/debian/libssl3@3.0.9-1?arch=amd64&distro=debian-12&upstream=openssl";
    const LDB: &str = "pkg:deb/debian/libldb2@2:2.6.2-1?distro=debian-12&upstream=samba%402:4.17.12-1";
    const RPM: &str =
        "pkg:rpm/rhel/openssl-libs@3.0.7-27.el9?distro=rhel-9.4&epoch=1&upstream=openssl-3.0.7-27.el9.src.rpm";
    const ERRNO: &str = "pkg:rpm/rhel/perl-Errno@1.30-480.el9?distro=rhel-9.4&upstream=perl-5.32.1-480.el9.src.rpm";
    const LOG4J: &str = "pkg:maven/org.apache.logging.log4j/log4j-core@2.14.1";

    #[test]
    fn packages_are_found_by_every_usual_name() {
        let (yes, no) = (Some(true), Some(false));
        for (question, purl, expected) in [
            ("libssl3", SSL, yes),
            ("openssl@<3.0.11", SSL, yes),
            ("openssl@<3.0.9", SSL, no),
            ("ssl", SSL, no),
            ("pkg:deb/debian/libssl3@3.0.9-1?distro=debian-12.5", SSL, yes),
            ("pkg:deb/ubuntu/openssl", SSL, no),
            ("samba@<2:4.3.7", LDB, no),
            ("samba@>=2:4.17", LDB, yes),
            ("openssl@3.0.7", RPM, yes),
            ("pkg:rpm/redhat/openssl-libs@3.0.7-27.el9?distro=redhat-9.2&epoch=1", RPM, yes),
            ("perl@<4:5.32.1-481.el9", ERRNO, yes),
            ("perl@<4:5.32.1-480.el9", ERRNO, no),
            ("Log4J-Core@2.14", LOG4J, yes),
            ("org.apache.logging.log4j:log4j-core@>=2.0,<2.15", LOG4J, yes),
            ("org.apache.logging.log4j:log4j-core:2.14.1", LOG4J, yes),
            ("org.example:log4j-core", LOG4J, no),
            ("pkg:maven/log4j-core@<2.15", LOG4J, yes),
            ("pkg:maven/org.apache.logging.log4j/log4j-core", "pkg:maven/log4j-core@2.14.1", yes),
            ("log4j-core@<2.15", "pkg:maven/log4j-core", None),
            ("log4j-core@>2", "pkg:maven/log4j-core@%24%7Bversion%7D", None),
            ("lodash", "pkg:npm/%40types/lodash@4.0.0", no),
            ("@types/lodash", "pkg:npm/%40types/lodash@4.0.0", yes),
            ("pkg:pypi/zope.interface", "pkg:pypi/zope-interface@5.0.0", yes),
            ("jaraco_context", "pkg:pypi/jaraco.context@5.3.0", yes),
            ("pkg:golang/stdlib@go1.22.1", "pkg:golang/stdlib@v1.22.1", yes),
            ("stdlib@>=1.21.0-0,<1.21.0", "pkg:golang/stdlib@1.21rc2", yes),
            ("pkg:golang/net/http@<1.21", "pkg:golang/stdlib@1.20", yes),
            ("helm@<3.14.1", "pkg:golang/helm.sh/helm/v3@v3.14.0", yes),
            ("pkg:golang/helm.sh/helm/v4", "pkg:golang/helm.sh/helm@v2.0.0", no),
            ("pkg:golang/github.com/BurntSushi/toml", "pkg:golang/github.com/burntsushi/toml@v1.0.0", yes),
        ] {
            let (claim, item) =
                (Claim::parse(question).unwrap().remove(0), Item::of_purl(&PackageUrl::parse(purl).unwrap()));
            let is_indexed = claim.subject.keys().iter().any(|key| item.keys().contains(key));
            let is_same = is_indexed && claim.subject.relation(&item) == Some(Relation::Same);
            assert_eq!(if is_same { claim.holds(&item) } else { no }, expected, "{question} {purl}");
        }
    }

    #[test]
    fn digests_are_recognized_and_invalid_questions_are_refused() {
        let digest = Digest::of(b"");
        for text in [
            digest.to_string(),
            digest.hex(),
            format!("registry.k8s.io/pause@{digest}"),
            format!("pkg:oci/pause@{digest}"),
        ] {
            assert_eq!(Claim::parse(&text).unwrap()[0].subject, Subject::Content(digest));
        }
        for text in ["", "<3", "openssl<3", "openssl@<", "pkg:deb", "sha256:abc", "lodash@^4.0", "lodash@4.x", "a@<b"] {
            assert!(Claim::parse(text).is_err(), "{text}");
        }
    }
}
