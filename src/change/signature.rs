//! Approval of a saved plan by a second person: an OpenSSH signature beside it, by a key of `spec.approval.keys`.

use std::path::{Path, PathBuf};

use super::{Driver, Intent};
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::trust::{Namespace, PublicKey, Signature};

impl Driver {
    /// Fails if the site requires a signed plan, and there is none.
    pub fn require_signature(&self, cluster: &Cluster) -> Result<(), JobError> {
        self.progress.borrow_mut().approver = approved(cluster, &self.intent)?;
        Ok(())
    }
}

/// Who has approved what is to be run; `None` where the site asks for no approval, or where nothing is changed.
fn approved(cluster: &Cluster, intent: &Intent) -> Result<Option<PublicKey>, JobError> {
    let keys = &cluster.spec.approval.keys;
    let file = match intent {
        Intent::Show | Intent::Save(_) => return Ok(None),
        _ if keys.is_empty() => return Ok(None),
        Intent::Run => {
            let message = format!("{} requires approval of this change; nothing was changed", cluster.path.display());
            return Err(JobError::new(Kind::Preflight, message)
                .hint("save the plan with --save-plan plan.json, have it signed, and run it with --plan plan.json")
                .hint(HOW));
        }
        Intent::RunSaved(file) => file,
    };
    let path = &file.path;
    let refused = |reason: String| {
        let message = format!("{} is not approved: {reason}; nothing was changed", path.display());
        JobError::new(Kind::Preflight, message).hint(HOW)
    };
    let place = signature_of(path);
    let text = disk::read_text(&place, DocumentKind::Receipt)
        .map_err(|error| refused(format!("its signature {} cannot be read", place.display())).because(error))?;
    let plan = file.bytes()?;
    let signature = Signature::parse(&text, Namespace::Plan).map_err(|error| refused(error.to_string()))?;
    signature.check(plan).map_err(|error| refused(error.to_string()))?;
    let signer = signature.signer();
    // The name that the site gives the key says more than its fingerprint.
    let known = keys.iter().filter_map(|line| PublicKey::parse(line).ok()).find(|key| key.is(signer));
    known.map(Some).ok_or_else(|| refused(format!("{signer} is not in spec.approval.keys")))
}

const HOW: &str = "the approver signs it with ssh-keygen -Y sign -n kk-plan -f KEY plan.json";

/// As ssh-keygen names it.
fn signature_of(plan: &Path) -> PathBuf {
    let mut name = plan.as_os_str().to_owned();
    name.push(".sig");
    name.into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::change::PlanFile;
    use crate::plan::tests::cluster;
    use crate::trust::SigningKey;

    fn told(cluster: &Cluster, intent: Intent) -> Result<Option<String>, String> {
        approved(cluster, &intent).map(|key| key.map(|key| key.to_string())).map_err(|error| error.to_string())
    }

    #[test]
    fn only_what_a_second_person_signed_is_run() {
        let folder = tempfile::tempdir().unwrap();
        let plan = folder.path().join("plan.json");
        std::fs::write(&plan, "{}").unwrap();
        let run = || Intent::RunSaved(PlanFile::new(plan.clone()));
        let (head, other) = (SigningKey::generate("head").unwrap(), SigningKey::generate("other").unwrap());
        let mut cluster = cluster();
        assert_eq!(told(&cluster, Intent::Run), Ok(None));
        cluster.spec.approval.keys = vec![head.public().line()];
        assert_eq!(told(&cluster, Intent::Show), Ok(None));
        assert!(told(&cluster, Intent::Run).unwrap_err().contains("requires approval"));
        assert!(told(&cluster, run()).unwrap_err().contains("its signature"));
        let sign = |key: &SigningKey, namespace, text: &[u8]| {
            let signature = key.sign(namespace, text).unwrap().armored();
            std::fs::write(signature_of(&plan), signature).unwrap();
        };
        sign(&other, Namespace::Plan, b"{}");
        assert!(told(&cluster, run()).unwrap_err().contains("not in spec.approval.keys"));
        sign(&head, Namespace::Report, b"{}");
        assert!(told(&cluster, run()).unwrap_err().contains("not for kk-plan"));
        sign(&head, Namespace::Plan, b"{}");
        assert!(told(&cluster, run()).unwrap().unwrap().contains("head"));
        let file = PlanFile::new(plan.clone());
        assert!(told(&cluster, Intent::RunSaved(file.clone())).is_ok());
        std::fs::write(&plan, "{ }").unwrap();
        assert_eq!(file.bytes().unwrap(), b"{}", "the plan that is compared must be the one that was signed");
        assert!(told(&cluster, run()).unwrap_err().contains("does not match"));
    }
}
