//! Image references, parsed as Docker and containerd parse them.
//!
//! The grammar is that of the distribution project (`reference` package): `[host[:port]/]path[:tag][@digest]`. The host defaults to
//! docker.io, and a docker.io namespace defaults to `library`.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::digest::Digest;
use crate::printable;

/// The default registry.
pub const DOCKER_HUB: &str = "docker.io";

/// The longest repository name, host included, that registries accept.
const LONGEST_NAME: usize = 255;

/// The longest tag (distribution specification, "Pulling manifests").
const LONGEST_TAG: usize = 128;

/// A fully qualified image reference. Its `Display` is the name under which the image is known everywhere in `kk`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Reference {
    host: String,
    path: RegistryPath,
}

/// The name of an image inside one registry: `library/nginx:1.29`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RegistryPath {
    repository: String,
    tag: Option<String>,
    digest: Option<Digest>,
}

/// An invalid image reference.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("\"{text}\" is not an image reference: {reason}")]
pub struct ReferenceError {
    /// The invalid text as shown in messages: truncated, and without credentials.
    pub text: String,
    pub reason: String,
}

impl ReferenceError {
    fn new(text: &str, reason: String) -> Self {
        // Only a text with a slash can have credentials before its host.
        let shown = if text.contains('/') { printable::address(text) } else { printable::value(text) };
        Self { text: shown, reason }
    }
}

impl Reference {
    /// The registry as written in references: `docker.io`, `localhost:5000`.
    pub fn host(&self) -> &str {
        &self.host
    }

    /// The name inside the registry: `library/nginx`.
    pub fn repository(&self) -> &str {
        &self.path.repository
    }

    /// Registry and repository, without tag and digest: `docker.io/library/nginx`.
    pub fn name(&self) -> String {
        format!("{}/{}", self.host, self.path.repository)
    }

    /// The tag; `latest` if the text had neither tag nor digest.
    pub fn tag(&self) -> Option<&str> {
        self.path.tag()
    }

    pub fn digest(&self) -> Option<&Digest> {
        self.path.digest.as_ref()
    }

    /// Returns what to request from a registry: the digest if there is one, otherwise the tag.
    pub fn target(&self) -> String {
        self.path.target()
    }

    /// Returns a reference to the same repository with only this digest.
    pub fn pinned(&self, digest: Digest) -> Self {
        let path = RegistryPath { repository: self.path.repository.clone(), tag: None, digest: Some(digest) };
        Self { host: self.host.clone(), path }
    }

    /// Returns a reference to the same repository with another tag or digest.
    pub fn with_target(&self, target: &str) -> Result<Self, ReferenceError> {
        let separator = if target.contains(':') { '@' } else { ':' };
        format!("{}{separator}{target}", self.name()).parse()
    }
}

impl RegistryPath {
    /// Without tag and digest: `library/nginx`.
    pub fn repository(&self) -> &str {
        &self.repository
    }

    /// The first path component of the repository, which Harbor calls a project.
    pub fn project(&self) -> Option<&str> {
        self.repository.split_once('/').map(|(project, _)| project)
    }

    pub fn tag(&self) -> Option<&str> {
        self.tag.as_deref()
    }

    /// Returns what to request from a registry: the digest if there is one, otherwise the tag.
    pub fn target(&self) -> String {
        match (&self.digest, &self.tag) {
            (Some(digest), _) => digest.to_string(),
            (None, Some(tag)) => tag.clone(),
            (None, None) => "latest".into(),
        }
    }
}

impl fmt::Display for Reference {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}/{}", self.host, self.path)
    }
}

impl fmt::Display for RegistryPath {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.repository)?;
        if let Some(tag) = &self.tag {
            write!(formatter, ":{tag}")?;
        }
        if let Some(digest) = &self.digest {
            write!(formatter, "@{digest}")?;
        }
        Ok(())
    }
}

impl FromStr for Reference {
    type Err = ReferenceError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        parse(text).map_err(|reason| ReferenceError::new(text, reason))
    }
}

impl FromStr for RegistryPath {
    type Err = ReferenceError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        parse_path(text).map_err(|reason| ReferenceError::new(text, reason))
    }
}

/// Splits a text into name, tag and digest without validation, such as `registry.example:5000/web`, `1.2` and `None`.
pub fn split(text: &str) -> (&str, Option<&str>, Option<&str>) {
    let (rest, digest) = text.split_once('@').map_or((text, None), |(rest, digest)| (rest, Some(digest)));
    match rest.rsplit_once(':') {
        // A colon before a slash introduces a port.
        Some((name, tag)) if !tag.contains('/') => (name, Some(tag), digest),
        _ => (rest, None, digest),
    }
}

fn parse(text: &str) -> Result<Reference, String> {
    if text.contains("://") {
        return Err("it begins with a scheme; write only host/name:tag".into());
    }
    if text.split_once('/').is_some_and(|(host, _)| host.contains('@')) {
        return Err("it has credentials before the registry; write only host/name:tag".into());
    }
    let (name, tag, digest) = parse_target(text)?;
    if name.len() == 64 && name.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')) {
        return Err("64 hex digits are an image ID, and no registry can be asked for one".into());
    }
    let (host, repository) = match name.split_once('/') {
        Some((first, path)) if names_a_host(first) => (first, path),
        _ => (DOCKER_HUB, name),
    };
    let host = if host == "index.docker.io" { DOCKER_HUB } else { host };
    let repository = match host == DOCKER_HUB && !repository.contains('/') {
        true => format!("library/{repository}"),
        false => repository.to_owned(),
    };
    check_host(host)?;
    check_repository(&repository)?;
    check_length(host.len() + 1 + repository.len())?;
    Ok(Reference { host: host.to_owned(), path: RegistryPath { repository, tag, digest } })
}

fn parse_path(text: &str) -> Result<RegistryPath, String> {
    let (repository, tag, digest) = parse_target(text)?;
    check_repository(repository)?;
    check_length(repository.len())?;
    Ok(RegistryPath { repository: repository.to_owned(), tag, digest })
}

/// Returns the name, still unvalidated, the tag and the digest. With neither tag nor digest, the tag is `latest`.
fn parse_target(text: &str) -> Result<(&str, Option<String>, Option<Digest>), String> {
    if text.is_empty() {
        return Err("it is empty".into());
    }
    if let Some(odd) = text.chars().find(|letter| letter.is_whitespace() || letter.is_control()) {
        return Err(format!("it contains {odd:?}"));
    }
    let (name, tag, digest) = split(text);
    let digest = digest.map(parse_digest).transpose()?;
    let tag = tag.map(parse_tag).transpose()?;
    let tag = if tag.is_none() && digest.is_none() { Some("latest".to_owned()) } else { tag };
    Ok((name, tag, digest))
}

fn check_length(length: usize) -> Result<(), String> {
    if length > LONGEST_NAME { Err(format!("its name is longer than {LONGEST_NAME} characters")) } else { Ok(()) }
}

/// Whether the part before the first slash is a registry rather than a namespace of Docker Hub.
fn names_a_host(first: &str) -> bool {
    first == "localhost" || first.contains(['.', ':', '[']) || first.bytes().any(|byte| byte.is_ascii_uppercase())
}

fn parse_digest(text: &str) -> Result<Digest, String> {
    match text.split_once(':') {
        Some(("sha256", _)) => text.parse::<Digest>().map_err(|error| error.to_string()),
        Some((algorithm, _)) => Err(format!("its digest is of the kind \"{algorithm}\"; only sha256 is supported")),
        None => Err("a digest must follow the \"@\": sha256: and 64 lower-case hex digits".into()),
    }
}

/// A tag is at most 128 letters, digits, `_`, `.` and `-`, and does not begin with `.` or `-`.
pub(crate) fn parse_tag(tag: &str) -> Result<String, String> {
    if tag.is_empty() {
        return Err("its tag is empty".into());
    }
    if tag.len() > LONGEST_TAG {
        return Err(format!("its tag is longer than {LONGEST_TAG} characters"));
    }
    if tag.starts_with(['.', '-']) {
        return Err(format!("its tag begins with \"{}\"", &tag[..1]));
    }
    match tag.chars().find(|letter| !(letter.is_ascii_alphanumeric() || matches!(letter, '_' | '.' | '-'))) {
        Some(odd) => Err(format!("its tag contains {odd:?}")),
        None => Ok(tag.to_string()),
    }
}

fn check_host(host: &str) -> Result<(), String> {
    if host.bytes().any(|byte| byte.is_ascii_uppercase()) {
        return Err(format!("the registry's name \"{host}\" has upper-case letters; write it in lower case"));
    }
    let (name, port) = match host.strip_prefix('[') {
        Some(rest) => {
            let (address, after) = rest.split_once(']').ok_or("the registry's IPv6 address has no \"]\"")?;
            if address.parse::<std::net::Ipv6Addr>().is_err() {
                return Err(format!("\"{address}\" is not an IPv6 address"));
            }
            let port = match after {
                "" => None,
                after => Some(after.strip_prefix(':').ok_or("only a port may follow the registry's IPv6 address")?),
            };
            (None, port)
        }
        None => match host.split_once(':') {
            Some((name, port)) => (Some(name), Some(port)),
            None => (Some(host), None),
        },
    };
    if let Some(port) = port
        && !(port.bytes().all(|byte| byte.is_ascii_digit()) && port.parse::<u16>().is_ok_and(|port| port > 0))
    {
        return Err(format!("the registry's port \"{port}\" is not a number from 1 to 65535"));
    }
    let labels_fit = |name: &str| {
        name.split('.').all(|label| {
            !label.is_empty()
                && !label.starts_with('-')
                && !label.ends_with('-')
                && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
        })
    };
    match name {
        Some(name) if !labels_fit(name) => Err(format!("\"{name}\" is not a host name")),
        _ => Ok(()),
    }
}

/// Path components are lower-case letters and digits, separated by `.`, `_`, `__` or dashes.
pub(crate) fn check_repository(repository: &str) -> Result<(), String> {
    if repository.bytes().any(|byte| byte.is_ascii_uppercase()) {
        return Err("its name has upper-case letters; registries accept lower case only".into());
    }
    repository.split('/').try_for_each(check_component)
}

fn check_component(component: &str) -> Result<(), String> {
    if component.is_empty() {
        return Err("its name has an empty part between slashes".into());
    }
    let word = |byte: &u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    if let Some(odd) = component
        .chars()
        .find(|letter| !(letter.is_ascii_lowercase() || letter.is_ascii_digit() || matches!(letter, '.' | '_' | '-')))
    {
        return Err(format!("its name contains {odd:?}"));
    }
    let bytes = component.as_bytes();
    if !bytes.first().is_some_and(word) || !bytes.last().is_some_and(word) {
        return Err(format!("\"{component}\" begins or ends with a separator"));
    }
    let separators = component.split(|letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit());
    for separator in separators.filter(|separator| !separator.is_empty()) {
        let dashes = separator.bytes().all(|byte| byte == b'-');
        if !(dashes || matches!(separator, "." | "_" | "__")) {
            return Err(format!("\"{component}\" has the separators \"{separator}\" in a row"));
        }
    }
    Ok(())
}

impl Serialize for Reference {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Reference {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    /// A path component of a repository name. Never looks like a host.
    const COMPONENT: &str = "[a-z0-9]{1,6}((_|__|-{1,3})[a-z0-9]{1,5}){0,2}";

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), ..ProptestConfig::default() })]

        #[test]
        fn any_text_is_read_or_refused(text in "\\PC{0,80}", named in "[a-z.:/@\\[\\]_-]{1,40}(:[a-zA-Z.-]{1,9})?") {
            for text in [text, named] {
                if let Ok(found) = text.parse::<Reference>() {
                    prop_assert_eq!(found.to_string().parse::<Reference>().unwrap(), found);
                }
            }
        }

        #[test]
        fn every_legal_reference_is_read_in_its_parts(
            host in prop::sample::select(vec!["", "docker.io", "index.docker.io", "localhost", "hub.example:5000", "[fd00::1]:5000"]),
            path in prop::collection::vec(COMPONENT, 1..4),
            tag in prop::option::of("[A-Za-z0-9_][A-Za-z0-9_.-]{0,20}"),
            digest in prop::option::of(any::<[u8; 32]>().prop_map(Digest::from_bytes)),
        ) {
            let path = path.join("/");
            let target = match (&tag, &digest) {
                (None, None) => String::new(),
                (tag, digest) => {
                    let tag = tag.as_ref().map(|tag| format!(":{tag}"));
                    tag.unwrap_or_default() + &digest.map(|digest| format!("@{digest}")).unwrap_or_default()
                }
            };
            let written = if host.is_empty() { format!("{path}{target}") } else { format!("{host}/{path}{target}") };
            let found: Reference = written.parse().unwrap();
            let is_hub = ["", "docker.io", "index.docker.io"].contains(&host);
            let repository = if is_hub && !path.contains('/') { format!("library/{path}") } else { path };
            prop_assert_eq!((found.host(), found.repository()), (if is_hub { DOCKER_HUB } else { host }, &*repository));
            prop_assert_eq!(found.digest(), digest.as_ref());
            prop_assert_eq!(found.tag(), tag.as_deref().or(digest.is_none().then_some("latest")));
            let inside: RegistryPath = format!("{repository}{target}").parse().unwrap();
            prop_assert_eq!(&inside, &found.path);
            prop_assert_eq!(found.to_string(), format!("{}/{inside}", found.host()));
            prop_assert_eq!(found.with_target(&found.target()).unwrap().target(), found.target());
        }
    }

    const HEX: &str = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    #[test]
    fn short_names_are_completed_as_docker_does() {
        for (text, full) in [
            ("nginx", "docker.io/library/nginx:latest"),
            ("nginx:1.29", "docker.io/library/nginx:1.29"),
            ("bitnami/etcd", "docker.io/bitnami/etcd:latest"),
            ("docker.io/nginx", "docker.io/library/nginx:latest"),
            ("index.docker.io/a/b", "docker.io/a/b:latest"),
            ("localhost/a", "localhost/a:latest"),
            ("localhost:5000/a/b", "localhost:5000/a/b:latest"),
            ("localhost:5000", "docker.io/library/localhost:5000"),
            ("registry.k8s.io/pause:3.10.1", "registry.k8s.io/pause:3.10.1"),
            ("registry.k8s.io/coredns/coredns:v1.12.4", "registry.k8s.io/coredns/coredns:v1.12.4"),
            ("[::1]:5000/a__b/c--d", "[::1]:5000/a__b/c--d:latest"),
            ("10.0.0.1/a.b_c", "10.0.0.1/a.b_c:latest"),
            ("10.0.0.1:5000/x", "10.0.0.1:5000/x:latest"),
            ("registry:5000/x__y/z-w:v1_2", "registry:5000/x__y/z-w:v1_2"),
            ("[fd00::1]:5000/x:1", "[fd00::1]:5000/x:1"),
        ] {
            assert_eq!(text.parse::<Reference>().unwrap().to_string(), full, "{text}");
        }
    }

    #[test]
    fn digests_stand_alone_or_beside_a_tag() {
        let pinned: Reference = format!("quay.io/a/b@sha256:{HEX}").parse().unwrap();
        assert_eq!(pinned.to_string(), format!("quay.io/a/b@sha256:{HEX}"));
        assert_eq!(pinned.tag(), None);
        let both: Reference = format!("quay.io:443/a/b:v1@sha256:{HEX}").parse().unwrap();
        assert_eq!(both.to_string(), format!("quay.io:443/a/b:v1@sha256:{HEX}"));
        assert_eq!((both.host(), both.repository(), both.tag()), ("quay.io:443", "a/b", Some("v1")));
        assert_eq!(both.target(), format!("sha256:{HEX}"));
    }

    #[test]
    fn a_full_name_reads_as_itself() {
        for text in ["nginx", "a.example:1/b/c:d", &format!("a/b@sha256:{HEX}")] {
            let once: Reference = text.parse().unwrap();
            assert_eq!(once.to_string().parse::<Reference>().unwrap(), once);
        }
    }

    fn reason(text: &str) -> String {
        text.parse::<Reference>().unwrap_err().reason
    }

    #[test]
    fn what_is_illegal_is_explained() {
        insta::assert_snapshot!(reason("Nginx"), @"its name has upper-case letters; registries accept lower case only");
        insta::assert_snapshot!(reason("quay.io/A/b"), @"its name has upper-case letters; registries accept lower case only");
        insta::assert_snapshot!(reason("Quay.io/a"), @r#"the registry's name "Quay.io" has upper-case letters; write it in lower case"#);
        insta::assert_snapshot!(reason("https://quay.io/a"), @"it begins with a scheme; write only host/name:tag");
        insta::assert_snapshot!(reason("a b"), @"it contains ' '");
        insta::assert_snapshot!(reason("a/b:"), @"its tag is empty");
        insta::assert_snapshot!(reason("a/b:-x"), @r#"its tag begins with "-""#);
        insta::assert_snapshot!(reason("a/b:é"), @"its tag contains 'é'");
        insta::assert_snapshot!(reason("a//b"), @"its name has an empty part between slashes");
        insta::assert_snapshot!(reason("quay.io/"), @"its name has an empty part between slashes");
        insta::assert_snapshot!(reason("a/b_-c"), @r#""b_-c" has the separators "_-" in a row"#);
        insta::assert_snapshot!(reason("a/.."), @r#"".." begins or ends with a separator"#);
        insta::assert_snapshot!(reason("host.example:99999/a"), @r#"the registry's port "99999" is not a number from 1 to 65535"#);
        insta::assert_snapshot!(reason("-x.example/a"), @r#""-x.example" is not a host name"#);
        insta::assert_snapshot!(reason("a@sha512:00"), @r#"its digest is of the kind "sha512"; only sha256 is supported"#);
        insta::assert_snapshot!(reason("a@sha256:00"), @r#""00" is not a digest: expected sha256: and 64 lower-case hex digits"#);
        insta::assert_snapshot!(reason(HEX), @"64 hex digits are an image ID, and no registry can be asked for one");
        insta::assert_snapshot!(reason(&format!("a/{}", "b".repeat(300))), @"its name is longer than 255 characters");
        for text in ["", "x:", "x/", "X/y:1", "host:port/x", "a/../b", "x/y@sha256:00"] {
            assert!(text.parse::<Reference>().is_err(), "{text}");
        }
        assert!(format!("a:{}", "t".repeat(129)).parse::<Reference>().is_err());
    }

    #[test]
    fn a_login_is_refused_and_not_repeated() {
        for text in
            ["ann:geheim@hub.example/web:1", "https://ann:geheim@hub.example/web", "ann:gehe/im@hub.example/web"]
        {
            let error = text.parse::<Reference>().unwrap_err().to_string();
            assert!(!error.contains("gehe") && !error.contains("ann"), "{error}");
        }
    }

    #[test]
    fn a_place_in_a_registry_has_no_host() {
        let place: RegistryPath = "reg.example/library/nginx:1.29".parse().unwrap();
        assert_eq!((place.project(), place.repository()), (Some("reg.example"), "reg.example/library/nginx"));
        assert_eq!("web".parse::<RegistryPath>().unwrap().to_string(), "web:latest");
        assert_eq!("web".parse::<RegistryPath>().unwrap().project(), None);
        assert!("reg.example:5000/web:1".parse::<RegistryPath>().is_err());
    }
}
