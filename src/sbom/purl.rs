//! Package URLs (ECMA-427): the names by which scanners and advisories know packages.

use std::collections::BTreeMap;
use std::str::FromStr;

use super::package::{Family, Package};
use super::release::OsRelease;
use crate::digest::Digest;

/// Returns the package URL of a package in an image. Without a release, a system package has no namespace.
pub fn of_package(package: &Package, release: Option<&OsRelease>) -> String {
    let kind = package.family.purl_type();
    match package.family {
        Family::Apk | Family::Deb | Family::Rpm => {}
        Family::Maven | Family::Npm | Family::Pypi => {
            return purl(kind, &package.group, &package.name, &package.version, &[]);
        }
        Family::Golang => {
            let (namespace, name) = package.name.rsplit_once('/').unwrap_or(("", &package.name));
            return purl(kind, namespace, name, package.version.trim_start_matches("go"), &[]);
        }
    }
    // rpm names are case-sensitive; the others are not.
    let name = if package.family == Family::Rpm { package.name.clone() } else { package.name.to_lowercase() };
    let distro = release.map(OsRelease::distro).unwrap_or_default();
    let epoch = package.epoch.map(|epoch| epoch.to_string()).unwrap_or_default();
    // An rpm's source is a file name; for the others it is a package name.
    let source = if package.source == package.name { "" } else { package.source.as_str() };
    let upstream = if package.family == Family::Rpm { &package.source } else { source };
    let qualifiers = [("arch", package.arch.as_str()), ("distro", &distro), ("epoch", &epoch), ("upstream", upstream)];
    let namespace = release.map(|release| release.id.as_str()).unwrap_or_default();
    purl(kind, namespace, &name, &package.version, &qualifiers)
}

/// Returns the package URL of an image or one of its platforms, in a repository such as `registry.k8s.io/pause`.
pub fn of_image(repository: &str, digest: &Digest, tag: &str, arch: &str) -> String {
    let name = repository.rsplit('/').next().unwrap_or_default().to_lowercase();
    let qualifiers = [("arch", arch), ("repository_url", repository), ("tag", tag)];
    purl("oci", "", &name, &digest.to_string(), &qualifiers)
}

/// Returns the package URL of a download that comes from no package manager.
pub fn of_download(name: &str, version: &str, source: &str, sha256: &Digest) -> String {
    let url = if source.starts_with("http://") || source.starts_with("https://") { source } else { "" };
    purl("generic", "", name, version, &[("checksum", &sha256.to_string()), ("download_url", url)])
}

/// Empty parts are left out. Returns an empty string if the name is empty.
fn purl(kind: &str, namespace: &str, name: &str, version: &str, qualifiers: &[(&str, &str)]) -> String {
    let build = || {
        let mut purl = packageurl::PackageUrl::new(kind, name)?;
        if !namespace.is_empty() {
            purl.with_namespace(namespace)?;
        }
        if !version.is_empty() {
            purl.with_version(version)?;
        }
        for (key, value) in qualifiers.iter().filter(|(_, value)| !value.is_empty()) {
            purl.add_qualifier(*key, *value)?;
        }
        Ok::<_, packageurl::Error>(purl.to_string())
    };
    build().unwrap_or_default()
}

/// A parsed package URL. Missing parts are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PackageUrl {
    /// `deb`, `maven`, …
    pub kind: String,
    /// `debian`, `org.apache.logging.log4j`, …
    pub namespace: String,
    pub name: String,
    pub version: String,
    pub qualifiers: BTreeMap<String, String>,
}

impl PackageUrl {
    /// Returns `None` if the text is not a valid package URL.
    pub fn parse(text: &str) -> Option<Self> {
        let purl = packageurl::PackageUrl::from_str(text.trim()).ok()?;
        Some(Self {
            kind: purl.ty().to_owned(),
            namespace: purl.namespace().unwrap_or_default().to_owned(),
            name: purl.name().to_owned(),
            version: purl.version().unwrap_or_default().to_owned(),
            qualifiers: purl.qualifiers().iter().map(|(key, value)| (key.to_string(), value.to_string())).collect(),
        })
    }

    /// The value of a qualifier, if it has one.
    pub fn qualifier(&self, key: &str) -> Option<&str> {
        self.qualifiers.get(key).map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn package_urls_are_taken_apart() {
        let told = |text: &str| {
            let purl = PackageUrl::parse(text)?;
            let distro = purl.qualifier("distro").unwrap_or("-").to_owned();
            Some([purl.kind, purl.namespace, purl.name, purl.version, distro].join(" "))
        };
        for (text, parts) in [
            (
                "pkg:deb/debian/libstdc%2B%2B6@12.2.0-14?arch=amd64&distro=debian-12",
                "deb debian libstdc++6 12.2.0-14 debian-12",
            ),
            (
                "pkg:maven/org.apache.logging.log4j/log4j-core@2.14.1",
                "maven org.apache.logging.log4j log4j-core 2.14.1 -",
            ),
            ("pkg:npm/%40angular/core@1.0#src", "npm @angular core 1.0 -"),
            ("pkg:npm/@angular/core", "npm @angular core  -"),
            ("pkg:golang/github.com/a/b@v1.2.3", "golang github.com/a b v1.2.3 -"),
            ("pkg:apk/musl", "apk  musl  -"),
        ] {
            assert_eq!(told(text).as_deref(), Some(parts));
        }
        for text in ["", "pkg:", "pkg:deb", "pkg:/x", "deb/x", "pkg:deb/", "%"] {
            assert_eq!(told(text), None, "{text}");
        }
    }

    #[test]
    fn names_are_those_of_the_definitions() {
        let release =
            |id: &str, version: &str| OsRelease { id: id.into(), version: version.into(), title: String::new() };
        let package = |family, name: &str, version: &str, arch: &str| Package {
            name: name.into(),
            version: version.into(),
            arch: arch.into(),
            ..Package::unknown(family)
        };
        let debian = Package { source: "gcc-12".into(), ..package(Family::Deb, "libstdc++6", "12.2.0-14", "amd64") };
        let rpm = Package { epoch: Some(1), ..package(Family::Rpm, "openssl-libs", "3.0.7-27.el9", "x86_64") };
        let apk = package(Family::Apk, "musl", "1.2.5-r9", "x86_64");
        let digest = Digest::of(b"");
        insta::assert_snapshot!([
            of_package(&debian, Some(&release("debian", "12"))),
            of_package(&rpm, Some(&release("rhel", "9.4"))),
            of_package(&apk, None),
            of_image("registry.k8s.io/pause", &digest, "3.10.1", "amd64"),
            of_package(&Package { group: "org.apache".into(), ..package(Family::Maven, "log4j-core", "2.14.1", "") }, Some(&release("rhel", "9"))),
            of_package(&Package { group: "@angular".into(), ..package(Family::Npm, "core", "1.0.0", "") }, None),
            of_download("kubeadm", "v1.34.2", "https://dl.k8s.io/kubeadm", &digest),
        ].join("\n"), @r"
        pkg:deb/debian/libstdc%2B%2B6@12.2.0-14?arch=amd64&distro=debian-12&upstream=gcc-12
        pkg:rpm/rhel/openssl-libs@3.0.7-27.el9?arch=x86_64&distro=rhel-9.4&epoch=1
        pkg:apk/musl@1.2.5-r9?arch=x86_64
        pkg:oci/pause@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855?arch=amd64&repository_url=registry.k8s.io%2Fpause&tag=3.10.1
        pkg:maven/org.apache/log4j-core@2.14.1
        pkg:npm/%40angular/core@1.0.0
        pkg:generic/kubeadm@v1.34.2?checksum=sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855&download_url=https:%2F%2Fdl.k8s.io%2Fkubeadm
        ");
    }
}
