//! Mirrors: other places for downloads and images, on the connected side.
//!
//! A rule is `HOST=URL` for one host, `HOST/PATH=URL` for a part of it, or `*=URL` for every host without a rule of its own. A mirror for every host
//! keeps the original host as the first part of its paths, a mirror for one host does not:
//!
//! | rule | `https://dl.k8s.io/v1.36.0/kubectl` becomes | image `registry.k8s.io/pause` becomes |
//! |---|---|---|
//! | `dl.k8s.io=https://m.example/k8s` | `https://m.example/k8s/v1.36.0/kubectl` | (another host) |
//! | `*=http://m.example:8080/all` | `http://m.example:8080/all/dl.k8s.io/v1.36.0/kubectl` | `m.example:8080/all/registry.k8s.io/pause` over HTTP |

use std::str::FromStr;

use reqwest::Url;

/// The active mirror rules. Without rules, everything is fetched from its original location.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MirrorRules {
    rules: Vec<MirrorRule>,
    zone: Vec<MirrorRule>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct MirrorRule {
    /// A host, with or without a path. Empty for `*`.
    prefix: String,
    /// Without a trailing slash.
    base: String,
    url: Url,
}

/// The mirror location of an image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageMirror {
    /// `host` or `host:port` of the registry.
    pub host: String,
    /// The rule's URL begins with `http://`.
    pub plain_http: bool,
    /// The repository's name in that registry.
    pub repository: String,
}

/// An invalid mirror rule.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("\"{rule}\" is not a mirror rule: {reason}. Write HOST=URL, or *=URL for every host")]
pub struct MirrorError {
    pub rule: String,
    pub reason: String,
}

impl MirrorRules {
    /// Parses rules. Each text has one or more, separated by spaces or commas.
    pub fn parse<'a>(texts: impl IntoIterator<Item = &'a str>) -> Result<Self, MirrorError> {
        let mut rules: Vec<MirrorRule> = Vec::new();
        for text in texts {
            for word in
                text.split(|letter: char| letter == ',' || letter.is_whitespace()).filter(|word| !word.is_empty())
            {
                let rule: MirrorRule = word.parse()?;
                if rules.iter().any(|other| other.prefix == rule.prefix && other.base != rule.base) {
                    return Err(MirrorError {
                        rule: word.into(),
                        reason: "the same host has another mirror already".into(),
                    });
                }
                rules.push(rule);
            }
        }
        Ok(Self { rules, zone: Vec::new() })
    }

    pub fn is_empty(&self) -> bool {
        self.rules.is_empty()
    }

    /// Adds a zone's rules as a fallback for anything that these rules do not cover.
    pub fn over(self, zone: Self) -> Self {
        Self { zone: zone.rules, ..self }
    }

    /// Whether one of the user's own rules covers this URL.
    pub fn is_users_choice(&self, url: &str) -> bool {
        url.split_once("://").is_some_and(|(_, name)| longest(&self.rules, name).is_some())
    }

    /// Returns the rule for `host/path` and the rest after its prefix. `None` if no rule matches or the host is that rule's mirror.
    fn rule<'a>(&self, name: &'a str) -> Option<(&MirrorRule, &'a str)> {
        let found = longest(&self.rules, name).or_else(|| longest(&self.zone, name));
        found.filter(|(rule, _)| rule.prefix.contains('/') || name.split('/').next() != Some(&rule.authority()))
    }

    /// Returns the mirror URL for a file, or the URL unchanged if no rule matches or it already points to the mirror.
    pub fn file(&self, url: &str) -> String {
        let name = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
        match name.and_then(|name| self.rule(name)) {
            Some((rule, "")) => rule.base.clone(),
            Some((rule, rest)) => format!("{}/{rest}", rule.base),
            None => url.to_string(),
        }
    }

    /// Returns the mirror for an image, or `None` if no rule matches or the host is the mirror itself.
    pub fn image(&self, host: &str, repository: &str) -> Option<ImageMirror> {
        let name = format!("{host}/{repository}");
        let (rule, rest) = self.rule(&name)?;
        // The colon of a port in the original host would end the repository name.
        let repository = format!("{}/{rest}", rule.url.path().trim_matches('/')).trim_matches('/').replace(':', "-");
        Some(ImageMirror { host: rule.authority(), plain_http: rule.url.scheme() == "http", repository })
    }
}

/// The rule with the longest prefix of whole path segments.
fn longest<'r, 'a>(rules: &'r [MirrorRule], name: &'a str) -> Option<(&'r MirrorRule, &'a str)> {
    let rest = |rule: &MirrorRule| match name.strip_prefix(&rule.prefix)? {
        rest if rest.is_empty() || rule.prefix.is_empty() => Some(rest),
        rest => rest.strip_prefix('/'),
    };
    rules.iter().filter_map(|rule| Some((rule, rest(rule)?))).max_by_key(|(rule, _)| rule.prefix.len())
}

impl MirrorRule {
    fn authority(&self) -> String {
        let host = self.url.host_str().unwrap_or_default();
        match self.url.port() {
            Some(port) => format!("{host}:{port}"),
            None => host.to_string(),
        }
    }
}

impl FromStr for MirrorRule {
    type Err = MirrorError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        // A rule may contain a password by mistake, so show only the part before the URL.
        let shown = text.split_once('=').map_or(text, |(host, _)| host).to_string();
        let refuse = |reason: &str| MirrorError { rule: shown.clone(), reason: reason.into() };
        let (host, base) = text.split_once('=').ok_or_else(|| refuse("it has no \"=\""))?;
        if host.split('/').any(str::is_empty) {
            return Err(refuse("before the \"=\" write a host name, with its port if it is not 443, or *"));
        }
        let url = Url::parse(base).map_err(|_| refuse("after the \"=\" write a URL"))?;
        if !matches!(url.scheme(), "http" | "https") || url.host_str().is_none() {
            return Err(refuse("the URL begins with http:// or https:// and a host"));
        }
        if url.query().is_some() || url.fragment().is_some() || !url.username().is_empty() || url.password().is_some() {
            return Err(refuse(
                "the URL is only a host and a path; credentials belong into the manifest or ~/.docker/config.json",
            ));
        }
        let prefix = if host == "*" { String::new() } else { host.to_string() };
        Ok(Self { prefix, base: url.as_str().trim_end_matches('/').to_string(), url })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rules(texts: &[&str]) -> MirrorRules {
        MirrorRules::parse(texts.iter().copied()).unwrap()
    }

    #[test]
    fn without_rules_nothing_changes() {
        let none = rules(&["", " , "]);
        assert!(none.is_empty());
        assert_eq!(none.file("https://dl.k8s.io/a?b=c"), "https://dl.k8s.io/a?b=c");
        assert_eq!(none.image("quay.io", "a/b"), None);
    }

    #[test]
    fn a_rule_for_one_host_drops_the_host() {
        let one = rules(&["dl.k8s.io=https://m.example/k8s/"]);
        assert_eq!(one.file("https://dl.k8s.io/v1/kubectl"), "https://m.example/k8s/v1/kubectl");
        assert_eq!(one.file("https://get.helm.sh/x"), "https://get.helm.sh/x");
    }

    #[test]
    fn a_rule_for_every_host_keeps_it() {
        let all = rules(&["*=http://127.0.0.1:8080", "quay.io=https://q.example/proxy,dl.k8s.io=https://m.example"]);
        assert_eq!(all.file("https://get.helm.sh/x.tgz"), "http://127.0.0.1:8080/get.helm.sh/x.tgz");
        assert_eq!(all.file("https://dl.k8s.io/v1"), "https://m.example/v1");
        assert_eq!(all.file("http://127.0.0.1:8080/get.helm.sh/x"), "http://127.0.0.1:8080/get.helm.sh/x");
        let image = all.image("registry.k8s.io", "pause").unwrap();
        let expected =
            ImageMirror { host: "127.0.0.1:8080".into(), plain_http: true, repository: "registry.k8s.io/pause".into() };
        assert_eq!(image, expected);
        let image = all.image("quay.io", "a/b").unwrap();
        assert_eq!((image.host.as_str(), image.repository.as_str()), ("q.example", "proxy/a/b"));
        assert!(!image.plain_http);
        assert_eq!(all.image("127.0.0.1:8080", "x"), None);
    }

    #[test]
    fn the_longest_path_wins_and_a_zone_comes_last() {
        let zone = rules(&["quay.io/calico=https://zone.example/quay.io/calico", "dl.k8s.io=https://zone.example/dl"]);
        let all = rules(&[
            "registry.k8s.io=https://m.example/k8s",
            "registry.k8s.io/coredns/coredns=https://m.example/k8s/coredns",
        ])
        .over(zone);
        let at =
            |host, repository| all.image(host, repository).map(|found| format!("{}/{}", found.host, found.repository));
        assert_eq!(at("registry.k8s.io", "coredns/coredns").unwrap(), "m.example/k8s/coredns");
        assert_eq!(at("registry.k8s.io", "coredns/coredns-x").unwrap(), "m.example/k8s/coredns/coredns-x");
        assert_eq!(at("quay.io", "calico/node").unwrap(), "zone.example/quay.io/calico/node");
        assert_eq!(at("quay.io", "vendor/product"), None, "a public mirror never learns a private name");
        assert_eq!(all.file("https://dl.k8s.io/x"), "https://zone.example/dl/x");
        assert!(!all.is_users_choice("https://dl.k8s.io/x") && all.is_users_choice("https://registry.k8s.io/x"));
    }

    #[test]
    fn a_bad_rule_is_named_without_its_secrets() {
        for text in
            ["nonsense", "=https://x", "https://a=https://x", "a=ftp://x", "a=x", "a=https://x?y", "a=https://u:pw@x"]
        {
            let message = MirrorRules::parse([text]).unwrap_err().to_string();
            assert!(message.contains("is not a mirror rule"), "{message}");
            assert!(!message.contains("pw"), "{message}");
        }
        assert!(MirrorRules::parse(["a=https://x a=https://y"]).is_err());
    }
}
