//! One normal form for distributions, which OSV, os-release, Syft, Trivy and Red Hat each spell differently.

use crate::sbom::purl::PackageUrl;
use crate::sbom::release::family_of;

/// The package URL types of system packages.
pub const TYPES: [&str; 3] = ["apk", "deb", "rpm"];

/// Other names for the `ID` of os-release.
const ALIASES: [(&str, &str); 13] = [
    ("redhat", "rhel"),
    ("red hat", "rhel"),
    ("rocky linux", "rocky"),
    ("rocky-linux", "rocky"),
    ("alma", "almalinux"),
    ("oracle", "ol"),
    ("amazon", "amzn"),
    ("azure linux", "azurelinux"),
    ("mariner", "azurelinux"),
    ("photon os", "photon"),
    ("suse", "sles"),
    ("opensuse-leap", "opensuse"),
    ("opensuse-tumbleweed", "opensuse"),
];

const CODENAMES: [(&str, &str); 10] = [
    ("stretch", "9"),
    ("buster", "10"),
    ("bullseye", "11"),
    ("bookworm", "12"),
    ("trixie", "13"),
    ("xenial", "16.04"),
    ("bionic", "18.04"),
    ("focal", "20.04"),
    ("jammy", "22.04"),
    ("noble", "24.04"),
];

/// A release of a distribution. An empty field means "any" in a query, and "unknown" for a package.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct System {
    /// As `ID` in os-release.
    id: String,
    /// Numbers with dots. A service pack is the last number.
    release: String,
}

impl System {
    fn new(id: &str, release: &str) -> Self {
        let id = id.to_lowercase();
        let id = ALIASES.iter().find(|(alias, _)| *alias == id).map_or(id, |(_, id)| (*id).to_owned());
        let release = release.to_lowercase();
        let words = || release.split([':', '-', ' ']);
        let number = words().map(|word| word.trim_start_matches('v')).find(|word| starts_with_digit(word));
        let named = || words().find_map(|word| Some(CODENAMES.iter().find(|(name, _)| *name == word)?.1));
        let mut numbers: Vec<&str> = number.or_else(named).into_iter().flat_map(|number| number.split('.')).collect();
        // Point releases share their packages and advisories.
        numbers.truncate(match id.as_str() {
            "debian" | "rocky" | "almalinux" => 1,
            "wolfi" | "chainguard" | "minimos" => 0,
            _ => 2,
        });
        let service_pack = words().find_map(|word| word.strip_prefix("sp"));
        numbers.extend(service_pack.or((id == "openeuler" && release.ends_with("lts")).then_some("0")));
        Self { release: numbers.join("."), id }
    }

    /// Returns the package type and the release that an OSV ecosystem such as `Debian:12` names.
    pub fn of_ecosystem(ecosystem: &str) -> Option<(&'static str, Self)> {
        let (name, release) = ecosystem.split_once(':').unwrap_or((ecosystem, ""));
        let mut system = Self::new(name, release);
        // A CPE follows "Red Hat". The version of a layered product, as in openshift:4.12::el9, is not the OS version.
        if system.id == "rhel" && !release.starts_with("rhel_") {
            let major = system.release.split('.').next().filter(|_| release.starts_with("enterprise_linux"));
            let platform = release.rsplit(':').next().and_then(|last| last.strip_prefix("el"));
            system.release = major.or(platform).unwrap_or_default().to_owned();
        }
        Some((family_of(&system.id)?.purl_type(), system))
    }

    /// Returns the release of a system package. `distro` may be `debian-12.5`, `3.19.1` or `bookworm`.
    pub fn of_purl(purl: &PackageUrl) -> Self {
        let distro = purl.qualifier("distro").unwrap_or_default();
        let named = distro.rsplit_once('-').map_or("", |(id, _)| id);
        let mut system = Self::new(if purl.namespace.is_empty() { named } else { &purl.namespace }, distro);
        // The dist tag in the version, such as el9 or oe2203sp4, supplies what the qualifier omits.
        let tag = |prefix| {
            purl.version
                .split(['.', '+'])
                .find_map(|word| word.strip_prefix(prefix).filter(|rest| starts_with_digit(rest)))
        };
        if let Some(tag) = tag("oe").filter(|_| system.id == "openeuler") {
            let (date, service_pack) = tag.split_once("sp").unwrap_or((tag, "0"));
            system.release = date
                .split_at_checked(2)
                .map_or(system.release, |(year, month)| format!("{year}.{month}.{service_pack}"));
        } else if let Some(tag) = tag("el").filter(|_| system.release.is_empty()) {
            system.release = tag.chars().take_while(char::is_ascii_digit).collect();
        }
        system
    }

    /// Drops the minor release of Red Hat: the same build of a package is installed on several of them.
    pub fn without_minor(mut self) -> Self {
        if let Some(dot) = self.release.find('.').filter(|_| self.id == "rhel") {
            self.release.truncate(dot);
        }
        self
    }

    /// Whether both may be the same release.
    pub fn overlaps(&self, other: &Self) -> bool {
        let is_id = self.id.is_empty() || other.id.is_empty() || self.id == other.id;
        is_id && self.numbers().zip(other.numbers()).all(|(one, other)| one == other)
    }

    /// Whether a statement about this release certainly applies to a package of the other one.
    pub fn includes(&self, package: &Self) -> bool {
        self.overlaps(package)
            && (self.id.is_empty() || !package.id.is_empty())
            && self.numbers().count() <= package.numbers().count()
    }

    fn numbers(&self) -> impl Iterator<Item = &str> {
        self.release.split_terminator('.')
    }
}

fn starts_with_digit(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ecosystems_include_the_packages_of_their_release_in_every_spelling() {
        for (ecosystem, purl, included) in [
            ("Debian:12", "pkg:deb/debian/a@1?distro=debian-12.5", true),
            ("Debian:12", "pkg:deb/debian/a@1?distro=bookworm", true),
            ("Debian:1", "pkg:deb/debian/a@1?distro=debian-12", false),
            ("Debian:12", "pkg:deb/debian/a@1?distro=debian", false),
            ("Debian", "pkg:deb/ubuntu/a@1?distro=ubuntu-22.04", false),
            ("Ubuntu:Pro:22.04:LTS", "pkg:deb/ubuntu/a@1?distro=ubuntu-22.04", true),
            ("Alpine:v3.19", "pkg:apk/alpine/a@1?distro=3.19.1", true),
            ("Alpine:v3.1", "pkg:apk/alpine/a@1?distro=alpine-3.19.1", false),
            ("Wolfi", "pkg:apk/wolfi/a@1?distro=wolfi-20230201", true),
            ("Red Hat:enterprise_linux:9::baseos", "pkg:rpm/redhat/a@1?distro=redhat-9.4", true),
            ("Red Hat:enterprise_linux:10.0", "pkg:rpm/rhel/a@1?distro=rhel-10.1", true),
            ("Red Hat:enterprise_linux:8::baseos", "pkg:rpm/redhat/a@1-2.el9_4", false),
            ("Red Hat:rhel_eus:9.2::baseos", "pkg:rpm/rhel/a@1?distro=rhel-9.4", false),
            ("Red Hat:openshift:4.12::el9", "pkg:rpm/rhel/a@1?distro=rhel-9.4", true),
            ("Rocky Linux:9", "pkg:rpm/rocky/a@1?distro=rocky-9.3", true),
            ("openEuler:22.03-LTS-SP4", "pkg:rpm/openeuler/a@1-2.oe2203sp4?distro=openeuler-22.03", true),
            ("openEuler:22.03-LTS", "pkg:rpm/openeuler/a@1-2.oe2203sp4?distro=openeuler-22.03", false),
            ("SUSE:Linux Enterprise Server 15 SP5", "pkg:rpm/sles/a@1?distro=sles-15.5", true),
            ("openSUSE:Leap 15.5", "pkg:rpm/opensuse-leap/a@1?distro=opensuse-leap-15.5", true),
        ] {
            let (parsed, (kind, system)) = (PackageUrl::parse(purl).unwrap(), System::of_ecosystem(ecosystem).unwrap());
            assert_eq!(
                (kind, system.includes(&System::of_purl(&parsed))),
                (parsed.kind.as_str(), included),
                "{ecosystem} {purl}"
            );
        }
    }
}
