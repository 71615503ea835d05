//! The Secret `kk-ledger`. It has two documents, each written with compare-and-swap and independently of the other: the ledger, and the
//! log of backups outside the cluster. So a scheduled backup never makes a deployment fail.

use std::collections::BTreeMap;
use std::io::Read;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::Kubectl;
use crate::application::objects::INSTANCE;
use crate::digest::Digest;
use crate::ledger::{Failure, Ledger};

pub const SECRET: &str = "kk-ledger";
const LEDGER: &str = "ledger";
const ARCHIVES: &str = "archives";
const FORMAT: u32 = 1;
/// Maximum uncompressed size of a document. The Secret is limited to 1 MiB.
const LARGEST: u64 = 64 << 20;

/// Backups outside the cluster.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct ArchiveLog {
    /// Oldest first.
    pub entries: Vec<ArchiveEntry>,
    /// When the schedule was installed, and the seconds between two backups.
    pub schedule: Option<(i64, u64)>,
    /// The failure of the last scheduled backup, if any.
    pub failure: Option<FailedBackup>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ArchiveEntry {
    pub id: String,
    pub taken: i64,
    pub version: Option<String>,
    /// `node1:/directory/file`, `s3://bucket/key`, or a path on the operator's machine.
    pub location: String,
    /// Whether it is at the destination of `spec.backups`.
    pub at_destination: bool,
    pub size: u64,
    pub sha256: Digest,
    pub covers: Vec<String>,
    pub left_out: Vec<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FailedBackup {
    pub time: i64,
    pub reason: String,
    pub details: Vec<String>,
}

#[derive(Serialize, Deserialize)]
struct Document<T> {
    format: u32,
    content: T,
}

/// The state of the Secret as this run last read or wrote it.
#[derive(Clone, Debug, Default)]
pub struct Stored {
    /// For each document, the digest of its content. `None` if the Secret does not exist.
    digests: Option<BTreeMap<String, String>>,
    pub archives: ArchiveLog,
}

#[derive(Deserialize)]
struct Secret {
    #[serde(default)]
    data: BTreeMap<String, String>,
}

fn digest_key(document: &str) -> String {
    format!("{document}.sha256")
}

impl Stored {
    pub(super) async fn read(kubectl: &Kubectl) -> Result<(Self, Option<Ledger>), Failure> {
        let Some(Secret { data }) = kubectl.get(&["secret", SECRET]).await? else { return Ok((Self::default(), None)) };
        let digest = |name: &str| (name.to_owned(), data.get(&digest_key(name)).cloned().unwrap_or_default());
        let archives = decode(data.get(ARCHIVES))?.unwrap_or_default();
        Ok((Self { digests: Some([LEDGER, ARCHIVES].map(digest).into()), archives }, decode(data.get(LEDGER))?))
    }

    /// Fails if another client has written the ledger since this run read it.
    pub(super) async fn refuse_changed(&self, kubectl: &Kubectl) -> Result<(), Failure> {
        let (now, _) = Self::read(kubectl).await?;
        if now.digest(LEDGER) == self.digest(LEDGER) {
            return Ok(());
        }
        Err(Failure::new("the application was changed during the backup"))
    }

    pub(super) async fn save_ledger(&mut self, kubectl: &Kubectl, ledger: &Ledger) -> Result<(), Failure> {
        self.save(kubectl, LEDGER, encode(ledger)?).await
    }

    /// Reads the log of backups again, changes it, and writes it back.
    pub async fn update_archives(
        &mut self,
        kubectl: &Kubectl,
        change: impl FnOnce(&mut ArchiveLog),
    ) -> Result<(), Failure> {
        let (mut now, _) = Self::read(kubectl).await?;
        change(&mut now.archives);
        now.save(kubectl, ARCHIVES, encode(&now.archives)?).await?;
        self.archives = now.archives;
        Ok(())
    }

    /// Reads the log of backups again.
    pub async fn reload_archives(&mut self, kubectl: &Kubectl) -> Result<(), Failure> {
        self.archives = Self::read(kubectl).await?.0.archives;
        Ok(())
    }

    fn digest(&self, document: &str) -> &str {
        self.digests.as_ref().and_then(|digests| digests.get(document)).map_or("", String::as_str)
    }

    async fn save(&mut self, kubectl: &Kubectl, document: &str, content: String) -> Result<(), Failure> {
        let (key, digest) = (digest_key(document), BASE64.encode(Digest::of(content.as_bytes()).hex()));
        if self.digests.is_none() {
            let data = json!({ digest_key(LEDGER): "", digest_key(ARCHIVES): "" });
            let metadata = json!({ "name": SECRET, "labels": { INSTANCE: kubectl.namespace } });
            let secret = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data });
            kubectl.create(&secret.to_string()).await?;
        }
        let patch = json!([
            { "op": "test", "path": format!("/data/{key}"), "value": self.digest(document) },
            { "op": "add", "path": format!("/data/{key}"), "value": digest },
            { "op": "add", "path": format!("/data/{document}"), "value": content },
        ]);
        let arguments = ["patch", "secret", SECRET, "--type", "json", "--patch-file", "/dev/stdin"];
        if let Err(failure) = kubectl.run(&kubectl.command_with(arguments, &patch.to_string())).await {
            if !failure.certain {
                return Err(failure);
            }
            // The first attempt may have succeeded, with only its response lost.
            let (now, _) = Self::read(kubectl).await?;
            if now.digest(document) == self.digest(document) {
                return Err(Failure::unknown(format!("the ledger cannot be saved: {failure}")));
            } else if now.digest(document) != digest {
                return Err(Failure::unknown("another kk has changed the application, and this one stops"));
            }
        }
        self.digests.get_or_insert_default().insert(document.to_owned(), digest);
        Ok(())
    }
}

fn encode(content: &impl Serialize) -> Result<String, Failure> {
    let json = serde_json::to_vec(&Document { format: FORMAT, content }).map_err(std::io::Error::other);
    // Versions are mostly identical, and zstd's window is large enough to exploit that, unlike gzip's.
    let packed = json.and_then(|json| zstd::bulk::compress(&json, 3));
    packed
        .map(|packed| BASE64.encode(packed))
        .map_err(|error| Failure::unknown(format!("the ledger cannot be saved: {error}")))
}

fn decode<T: DeserializeOwned>(text: Option<&String>) -> Result<Option<T>, Failure> {
    let Some(text) = text else { return Ok(None) };
    let damaged =
        || Failure::new(format!("the Secret {SECRET} is damaged")).hint("restore the Secret from an etcd snapshot");
    let (packed, mut json) = (BASE64.decode(text).map_err(|_| damaged())?, Vec::new());
    let decoder = zstd::stream::Decoder::new(packed.as_slice());
    decoder.and_then(|decoder| decoder.take(LARGEST).read_to_end(&mut json)).map_err(|_| damaged())?;
    let document: Document<serde_json::Value> = serde_json::from_slice(&json).map_err(|_| damaged())?;
    if document.format != FORMAT {
        return Err(Failure::new(format!("the ledger has format {}, which needs a newer kk", document.format)));
    }
    serde_json::from_value(document.content).map(Some).map_err(|_| damaged())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_damaged_or_newer_ledger_is_an_error_and_not_an_empty_one() {
        let text = encode(&Ledger { removed: true, ..Ledger::default() }).unwrap();
        assert!(decode::<Ledger>(Some(&text)).unwrap().unwrap().removed);
        let newer = BASE64.encode(zstd::bulk::compress(br#"{"format":2,"content":{}}"#, 1).unwrap());
        assert!(decode::<Ledger>(Some(&newer)).unwrap_err().message.contains("format 2"));
        for damaged in ["", "????", &text[..text.len() - 8]] {
            assert!(decode::<Ledger>(Some(&damaged.to_owned())).is_err(), "{damaged}");
        }
    }
}
