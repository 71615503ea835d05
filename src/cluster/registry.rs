//! The private registry.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};

use super::texts::{one_or_several, one_or_several_schema};
use super::{Harbor, NamespacePolicy, RegistryKind, expose};

/// The private registry: its type, its hosts (role `registry`), and how nodes use it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Registry {
    /// `registry` (the distribution registry) or `harbor`. Default: `registry`.
    #[serde(rename = "type")]
    pub kind: RegistryKind,
    /// Host name of the registry, with the port if it is not 443, and the directory of all images if there is one:
    /// `registry.example:5000/platform`.
    pub private_registry: String,
    /// Use HTTP without TLS for the private registry. Files for KubeKey 2 have `auths.*.plainHTTP` instead.
    #[serde(rename = "plainHTTP")]
    pub plain_http: bool,
    /// A namespace in which every image is also available, under the last part of its name.
    pub namespace_override: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub namespace_rewrite: Option<NamespaceRewrite>,
    /// Mirrors of Docker Hub, as URLs. Nodes ask them for images that the private registry does not have.
    pub registry_mirrors: Vec<String>,
    /// Registries without TLS, or with a certificate that is not checked.
    pub insecure_registries: Vec<String>,
    /// Registry host → its mirrors. Nodes ask them for images that the private registry does not have.
    pub remote_mirrors: BTreeMap<String, RemoteMirror>,
    /// Address of Docker's bridge.
    #[serde(rename = "bridgeIP")]
    pub bridge_ip: String,
    /// Data directory of containerd, for images and containers. Default: `/var/lib/containerd`.
    pub containerd_data_dir: String,
    /// Data directory of Docker, for images and containers.
    pub docker_data_dir: String,
    /// The name of `dockerDataDir` and `containerdDataDir` in KubeKey 3.0.
    pub data_root: String,
    /// Data directory of the registry.
    pub registry_data_dir: String,
    /// Registry host → credentials. kk pushes images with them. Nodes have another account: see `pull`.
    pub auths: BTreeMap<String, RegistryAuth>,
    /// How nodes pull images. (kk)
    pub pull: RegistryPull,
    /// A free address that the registry's name leads to. If the host that has it goes down, another registry host takes it.
    /// For registries on two or more hosts. (kk)
    pub virtual_address: String,
    /// Settings for `type: harbor`. (kk)
    pub harbor: Harbor,
}

/// Port on which nodes pull from the registry that kk installs. Next to the ports that the distribution registry has by
/// default: 5000 for clients, 5001 for metrics.
pub const PULL_PORT: u16 = 5002;

/// How nodes pull from the private registry. Anyone who can read files of a node gets only this account.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct RegistryPull {
    /// Port for pulls by nodes on the registry that kk installs. It accepts no pushes.
    pub port: u16,
    /// Account of nodes. Default: `nodes`; for a registry that kk does not install, the one in `auths`.
    pub username: String,
    /// Password of this account. Default: random, for the registry that kk installs.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub password: Option<SecretString>,
}

impl Default for RegistryPull {
    fn default() -> Self {
        Self { port: PULL_PORT, username: String::new(), password: None }
    }
}

impl Registry {
    /// Returns the additional names that files written for KubeKey use for an image. `path` is the image name without a registry:
    /// `library/nginx:1.29`.
    pub fn further_names(&self, path: &str) -> Vec<String> {
        let (namespace, name) = path.rsplit_once('/').unwrap_or(("", path));
        let below = |namespace: &str| match namespace.trim_matches('/') {
            "" => name.to_owned(),
            namespace => format!("{namespace}/{name}"),
        };
        let overridden = Some(self.namespace_override.as_str()).filter(|namespace| !namespace.is_empty()).map(below);
        let rewritten = self.namespace_rewrite.as_ref().map(|rewrite| below(&rewrite.namespace(namespace)));
        overridden.into_iter().chain(rewritten).collect()
    }
}

impl NamespaceRewrite {
    /// Rewrites a namespace: `dest` replaces a match from `src`, and is otherwise prepended.
    fn namespace(&self, namespace: &str) -> String {
        match self.policy {
            NamespacePolicy::ChangePrefix => {
                let found = self.src.iter().find(|src| !src.is_empty() && namespace.contains(src.as_str()));
                found.map_or_else(|| format!("{}/{namespace}", self.dest), |src| namespace.replacen(src, &self.dest, 1))
            }
        }
    }
}

impl Default for Registry {
    fn default() -> Self {
        Self {
            kind: RegistryKind::Unset,
            private_registry: String::new(),
            plain_http: false,
            namespace_override: String::new(),
            namespace_rewrite: None,
            registry_mirrors: Vec::new(),
            insecure_registries: Vec::new(),
            remote_mirrors: BTreeMap::new(),
            bridge_ip: String::new(),
            containerd_data_dir: String::new(),
            docker_data_dir: String::new(),
            data_root: String::new(),
            registry_data_dir: "/mnt/registry".into(),
            auths: BTreeMap::new(),
            pull: RegistryPull::default(),
            virtual_address: String::new(),
            harbor: Harbor::default(),
        }
    }
}

/// Replaces the namespace of images.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct NamespaceRewrite {
    /// `changePrefix`.
    pub policy: NamespacePolicy,
    pub src: Vec<String>,
    pub dest: String,
}

/// Other addresses for a registry.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct RemoteMirror {
    /// A URL, or several URLs that are tried in order.
    #[serde(deserialize_with = "one_or_several")]
    #[schemars(schema_with = "one_or_several_schema")]
    pub endpoint: Vec<String>,
}

/// Credentials and TLS settings for one registry host.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct RegistryAuth {
    pub username: String,
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub password: Option<SecretString>,
    /// Do not check the registry's certificate.
    #[serde(rename = "skipTLSVerify")]
    pub skip_tls_verify: bool,
    /// Use HTTP without TLS.
    #[serde(rename = "plainHTTP")]
    pub plain_http: bool,
    /// Directory with the files of `caFile`, `certFile` and `keyFile` as Docker names them: `ca.crt`, `client.cert`, `client.key`.
    pub certs_path: String,
    /// PEM file of the CA that signed the registry's certificate.
    pub ca_file: String,
    /// PEM file of a certificate: for the registry that kk installs, the one that it presents; for another one, that of the client.
    pub cert_file: String,
    /// PEM file of its key.
    pub key_file: String,
    /// Other hosts that belong to this registry, such as its token server or blob store. Inside the air gap, `kk`
    /// connects only to hosts in this list and to hosts of the cluster. On the connected side, a token server in this
    /// list may get the password over plain HTTP if the registry itself uses plain HTTP. (kk)
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub allowed_hosts: Vec<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn images_have_the_names_that_kubekeys_files_use() {
        let mut registry = Registry::default();
        assert!(registry.further_names("library/nginx:1.29").is_empty());
        registry.namespace_override = "kubesphereio".into();
        assert_eq!(registry.further_names("coredns/coredns:v1"), ["kubesphereio/coredns:v1"]);
        assert_eq!(registry.further_names("pause:3.10"), ["kubesphereio/pause:3.10"]);
        registry.namespace_override.clear();
        let src = vec!["kubesphere".into(), "library".into()];
        registry.namespace_rewrite =
            Some(NamespaceRewrite { policy: NamespacePolicy::ChangePrefix, src, dest: "mirror".into() });
        assert_eq!(registry.further_names("library/nginx:1.29"), ["mirror/nginx:1.29"]);
        assert_eq!(registry.further_names("calico/cni:v3"), ["mirror/calico/cni:v3"]);
        assert_eq!(registry.further_names("pause:3.10"), ["mirror/pause:3.10"]);
        registry.namespace_rewrite.as_mut().unwrap().dest.clear();
        assert_eq!(registry.further_names("library/nginx:1.29"), ["nginx:1.29"]);
        assert_eq!(registry.further_names("pause:3.10"), ["pause:3.10"]);
    }
}
