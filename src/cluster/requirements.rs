//! Requirements for bundles and for changes.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Requirements for bundles, checked before they are read. (kk)
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct BundleRequirements {
    /// Public keys, as lines such as `ssh-ed25519 AAAA… release key`. One of them, or a key that they endorsed, must
    /// have signed the bundle. Without this list, bundles need no signature.
    pub trusted_keys: Vec<String>,
    /// Public keys that are always refused, even if a trusted key endorsed them.
    pub revoked_keys: Vec<String>,
}

/// Approval of changes to applications by a second person. (kk)
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Approval {
    /// Public keys, as lines such as `ssh-ed25519 AAAA… head of operations`. `kk app deploy`, `restore` and `remove` then run only a saved plan
    /// that one of these keys has signed. Going back needs no approval.
    pub keys: Vec<String>,
}
