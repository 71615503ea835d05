//! Kubernetes version numbers, as far as an upgrade needs them.

use std::fmt;

/// A Kubernetes 1.x release. Ordered by minor and patch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct KubernetesRelease {
    /// 35 in `v1.35.4`.
    pub minor: u32,
    /// 4 in `v1.35.4`; 0 in `v1.36.0-rc.1`.
    pub patch: u32,
    text: String,
}

impl KubernetesRelease {
    /// Parses `v1.35.4`. `None` if the text is not a Kubernetes 1.x release.
    pub fn parse(text: &str) -> Option<Self> {
        let mut numbers = text.strip_prefix('v')?.splitn(3, '.');
        let (major, minor, patch) = (numbers.next()?, numbers.next()?, numbers.next()?);
        // A suffix after the patch number marks a pre-release or a distribution.
        let patch = patch.split(['-', '+']).next()?;
        let plain = text.len() <= 64 && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-+".contains(&byte));
        (major == "1" && plain).then_some(())?;
        Some(Self { minor: minor.parse().ok()?, patch: patch.parse().ok()?, text: text.to_owned() })
    }

    /// Includes the leading `v`.
    pub fn as_str(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for KubernetesRelease {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn releases_are_ordered_as_numbers() {
        let release = |text| KubernetesRelease::parse(text).unwrap();
        assert!(release("v1.9.11") < release("v1.35.4"));
        assert!(release("v1.35.4") < release("v1.35.10"));
        assert_eq!((release("v1.36.0-rc.1").minor, release("v1.36.0-rc.1").patch), (36, 0));
        assert_eq!(release("v1.35.4+k3s1").to_string(), "v1.35.4+k3s1");
    }

    #[test]
    fn what_is_no_release_is_none() {
        for text in ["", "1.35.4", "v1.35", "v2.0.0", "v1.x.0", "v1.35.4;reboot", "v1.35.-1"] {
            assert_eq!(KubernetesRelease::parse(text), None, "{text}");
        }
    }
}
