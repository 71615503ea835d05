//! `kk sites add`: creates the records of a site, with the key that signs its receipts.

use std::path::PathBuf;

use super::failed;
use crate::cluster::Language;
use crate::disk::{self, FileAccess};
use crate::error::{JobError, Kind};
use crate::fleet::{Records, site};
use crate::jobs::key;

/// The options of `kk sites add`.
pub struct AddSiteOptions {
    /// The records directory; initialized if it has no records.
    pub records: PathBuf,
    pub name: String,
    /// The site's public key.
    pub key: PathBuf,
    pub contact: String,
    pub language: Language,
}

/// Creates the site's directory and returns its path.
pub fn run(options: &AddSiteOptions) -> Result<PathBuf, JobError> {
    if !site::is_name(&options.name) {
        let message = format!("{:?} cannot be the name of a site", options.name);
        return Err(JobError::new(Kind::Usage, message).hint("use letters, digits, \"-\", \"_\" and \".\""));
    }
    let key = key::public_key(&options.key)?;
    let records = Records::at(&options.records);
    records.begin().map_err(failed)?;
    let known = records.sites().map_err(failed)?.found;
    if let Some(other) =
        known.iter().find(|one| one.name != options.name && one.keys.iter().any(|known| known.is(&key)))
    {
        let message = format!("the site {} has this key already", other.name);
        return Err(
            JobError::new(Kind::Usage, message).hint("each site has a key of its own: .kk/CLUSTER/receipt-key.pub")
        );
    }
    let folder = records.site_folder(&options.name);
    if folder.symlink_metadata().is_ok() {
        let message = format!("{} exists already", folder.display());
        let hint = format!("to give this site a further key, add it as a line to {}", folder.join(site::KEY).display());
        return Err(JobError::new(Kind::Declined, message).hint(hint));
    }
    let failed = |source| JobError::internal(format!("{} cannot be written", folder.display()), source);
    disk::make_folders(&folder, FileAccess::Readable).map_err(failed)?;
    disk::replace(&folder.join(site::KEY), (key.line() + "\n").as_bytes(), FileAccess::Readable).map_err(failed)?;
    disk::replace(&folder.join(site::FILE), file(options).as_bytes(), FileAccess::Readable).map_err(failed)?;
    Ok(folder)
}

/// A `site.yaml` that documents its fields.
const SITE: &str = include_str!("site.yaml");

fn file(options: &AddSiteOptions) -> String {
    let contact = serde_json::Value::from(options.contact.as_str());
    SITE.replace("LANGUAGE", options.language.name()).replace("CONTACT", &contact.to_string())
}
