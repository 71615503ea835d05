//! Size limits for every kind of file that `kk` reads into memory.

/// A kind of file that is read entirely into memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentKind {
    Password,
    Passphrase,
    /// A private key in any format.
    PrivateKey,
    /// Public keys and related files: trust lists and endorsements.
    PublicKeys,
    Receipt,
    /// Certificates, including a system CA bundle.
    Certificates,
    /// A kubeconfig and the files that it refers to.
    Kubeconfig,
    /// The credentials file of `docker login`.
    DockerConfig,
    ClusterFile,
    Manifest,
    Catalog,
    /// The archive of a Helm chart.
    Chart,
    /// Values of a Helm chart.
    Values,
    /// Kubernetes objects as YAML.
    Objects,
    /// Kubernetes objects printed by a command such as `helm template`.
    Rendered,
    /// A file that a user script needs.
    Material,
    /// A site's template that replaces a built-in one.
    Template,
    /// A small internal file of `kk` in a site directory or a cache.
    Note,
    /// The scan result for an image layer.
    Scan,
    SshConfig,
    KnownHosts,
    Lock,
    SavedPlan,
    Inventory,
    Journal,
    /// A CycloneDX bill of materials.
    Bill,
    /// An advisory: an OSV or CycloneDX file.
    Advisory,
}

impl DocumentKind {
    /// Returns the maximum file size in bytes.
    pub const fn limit(self) -> u64 {
        const KIB: u64 = 1 << 10;
        const MIB: u64 = 1 << 20;
        match self {
            Self::Password | Self::Passphrase | Self::PrivateKey | Self::PublicKeys | Self::Receipt => 64 * KIB,
            Self::Certificates | Self::DockerConfig | Self::Template | Self::Note | Self::SshConfig => MIB,
            Self::Bill => 256 * MIB,
            Self::Kubeconfig | Self::ClusterFile | Self::Manifest | Self::Catalog | Self::Values | Self::Objects => {
                4 * MIB
            }
            Self::Chart
            | Self::Rendered
            | Self::Material
            | Self::KnownHosts
            | Self::Scan
            | Self::Lock
            | Self::SavedPlan
            | Self::Inventory
            | Self::Journal
            | Self::Advisory => 64 * MIB,
        }
    }

    /// Whether others must not be able to read it.
    pub(super) fn is_secret(self) -> bool {
        matches!(self, Self::Password | Self::Passphrase | Self::PrivateKey)
    }

    /// Returns the name for messages, as in "a manifest has at most 4 MiB".
    pub fn name(self) -> &'static str {
        match self {
            Self::Password => "a password",
            Self::Passphrase => "a passphrase",
            Self::PrivateKey => "a private key",
            Self::PublicKeys => "a file of public keys",
            Self::Receipt => "a receipt",
            Self::Certificates => "a file of certificates",
            Self::Kubeconfig => "a kubeconfig",
            Self::DockerConfig => "a configuration of Docker",
            Self::ClusterFile => "a cluster file",
            Self::Manifest => "a manifest",
            Self::Catalog => "a catalog",
            Self::Chart => "a chart",
            Self::Values => "a file of values",
            Self::Objects => "a file of Kubernetes objects",
            Self::Rendered => "a stream of Kubernetes objects",
            Self::Material => "a file beside a script",
            Self::Template => "a template",
            Self::Note => "a file of kk's own",
            Self::Scan => "the list of a layer's packages",
            Self::SshConfig => "an SSH configuration",
            Self::KnownHosts => "a known-hosts file",
            Self::Lock => "a lock",
            Self::SavedPlan => "a saved plan",
            Self::Inventory => "an inventory",
            Self::Journal => "a journal",
            Self::Bill => "an SBOM",
            Self::Advisory => "an advisory",
        }
    }
}
