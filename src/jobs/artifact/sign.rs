//! `kk artifact sign`: adds a signature to an existing bundle.

use std::path::PathBuf;
use std::time::Instant;

use serde::Serialize;

use crate::bundle::parts::BundleLocation;
use crate::bundle::{self, ArchiveFormat, SignError};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{self, Event, Events};
use crate::files;
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::open_bundle;
use crate::jobs::key;
use crate::jobs::password::Passphrase;
use crate::trust::{Endorsement, Namespace, SignatureFile, SigningKey};

/// The options of `kk artifact sign`.
pub struct SignOptions {
    pub bundle: Vec<PathBuf>,
    pub signing: Signing,
    /// Write to this file instead of replacing the bundle.
    pub output: Option<PathBuf>,
    /// Replace an output that exists.
    pub overwrite: bool,
}

/// What was signed.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Signed {
    pub path: PathBuf,
    /// The digest of the inventory, which covers the whole bundle. This is what is signed.
    pub digest: Digest,
    /// Fingerprint and name of the key.
    pub signer: String,
    /// The fingerprints and names of the keys that endorse the signer. Their endorsements are included.
    pub endorsed_by: Vec<String>,
}

/// The signing key, as specified by the user.
#[derive(Clone, Debug)]
pub struct Signing {
    pub key: PathBuf,
    pub passphrase: Passphrase,
}

/// A signing key with its endorsements.
pub struct Signer {
    key: SigningKey,
    endorsements: Vec<Endorsement>,
}

impl Signer {
    /// Reads the key, prompts for its passphrase, and loads the endorsements next to it.
    pub fn read(signing: &Signing) -> Result<Self, JobError> {
        let endorsements = key::endorsements(&signing.key)?;
        let key = key::signing_key(&signing.key, &signing.passphrase)?;
        if let Some(first) = endorsements.first().filter(|first| !first.key().is(key.public())) {
            let message = format!("the endorsement beside the key is for another one, {}", first.key());
            return Err(JobError::new(Kind::File, message));
        }
        Ok(Self { key, endorsements })
    }

    /// Returns the content of `bundle.sig` for these bytes of `bundle.json`.
    pub fn sign(&self, inventory: &[u8]) -> Result<Vec<u8>, JobError> {
        let signature = self.key.sign(Namespace::Bundle, inventory);
        let signature = signature.map_err(|source| JobError::internal("the key cannot sign", source))?;
        Ok(SignatureFile { signature, endorsements: self.endorsements.clone() }.to_bytes())
    }
}

/// Signs a bundle: rewrites its first entries, copies all others unchanged, and verifies the copy before renaming it into place.
pub fn run(options: &SignOptions, events: &Events) -> Result<Signed, JobError> {
    let output = options.output.as_ref();
    let place = output.map(|output| files::refuse_output(output, options.overwrite)).transpose()?;
    let bundle = match open_bundle::sources(&options.bundle, &event::silent())?.as_slice() {
        [source @ BundleLocation::File(_)] => open_bundle::open_source(source, &Demand::default())?.0,
        [BundleLocation::Parts(_)] => {
            return Err(JobError::new(Kind::Usage, "a split bundle cannot be signed")
                .hint("join the parts with kk artifact join, sign the bundle, and split it again"));
        }
        _ => return Err(JobError::new(Kind::Usage, "name one bundle with -a")),
    };
    let format = bundle.format();
    if let Some(output) = output.filter(|output| ArchiveFormat::of_name(output) != Ok(format)) {
        let message = format!("{} does not end with {}", output.display(), format.ending());
        return Err(JobError::new(Kind::Usage, message).hint("signing does not change the bundle's format"));
    }
    let signer = Signer::read(&options.signing)?;
    let signature = signer.sign(bundle.inventory_bytes())?;
    let path = files::look_at_output(place.as_deref().unwrap_or(bundle.path()))?.path;
    files::refuse_full(&path, "the signed copy has", bundle.size(), "choose another path with -o")?;
    let title = "Sign and verify the bundle".to_owned();
    let started = Instant::now();
    events.emit(Event::PhaseStarted { name: "sign-bundle".into(), title: title.clone() });
    bundle::sign(&bundle, &signature, &path, events).map_err(|error| match error {
        SignError::Damaged(damage) => open_bundle::damaged(&damage).hint("it was not signed"),
        SignError::Changed { .. } | SignError::Unreadable(_) => {
            JobError::new(Kind::Bundle, "the bundle was not signed").because(error)
        }
        error => JobError::new(Kind::Internal, "the bundle was not signed").because(error),
    })?;
    events.emit(Event::PhaseDone { name: "sign-bundle".into(), title, seconds: started.elapsed().as_secs_f64() });
    Ok(Signed {
        path,
        digest: bundle.digest(),
        signer: signer.key.public().to_string(),
        endorsed_by: signer.endorsements.iter().map(|one| one.by().to_string()).collect(),
    })
}
