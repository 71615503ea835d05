//! Saves a plan for approval, and compares a plan with the saved one.

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::plan::SavedPlan;
use crate::{files, printable};

/// A plan that has not been run.
#[derive(Debug)]
pub struct ShownPlan {
    pub plan: SavedPlan,
    /// Its changes, in the operator's language.
    pub changes: String,
    pub saved_in: Option<PathBuf>,
}

impl ShownPlan {
    pub(super) fn save(mut self, path: PathBuf) -> Result<Self, JobError> {
        let json = serde_json::to_string(&self.plan)
            .map_err(|source| JobError::internal("the plan cannot be written", source))?;
        files::write_whole(&path, printable::json(&json).as_bytes(), FileAccess::Private)?;
        self.saved_in = Some(path);
        Ok(self)
    }
}

/// The file of a saved plan. It is read once, so the bytes that are compared are those whose signature was checked.
#[derive(Clone, Debug)]
pub struct PlanFile {
    pub path: PathBuf,
    bytes: Arc<OnceLock<Vec<u8>>>,
}

impl PlanFile {
    pub fn new(path: PathBuf) -> Self {
        Self { path, bytes: Arc::default() }
    }

    pub(super) fn bytes(&self) -> Result<&[u8], JobError> {
        if let Some(bytes) = self.bytes.get() {
            return Ok(bytes);
        }
        let bytes = disk::read(&self.path, DocumentKind::SavedPlan).map_err(|source| self.unreadable(source))?;
        Ok(self.bytes.get_or_init(|| bytes))
    }

    pub(super) fn read(&self) -> Result<SavedPlan, JobError> {
        let no_plan = || JobError::new(Kind::File, format!("{} is not a saved plan", self.path.display()));
        let text = disk::decode(self.bytes()?.to_vec()).map_err(|source| self.unreadable(source))?;
        let saved: SavedPlan = serde_json::from_str(&text)
            .map_err(|source| no_plan().because(source).hint("--save-plan FILE makes one"))?;
        if saved.format != SavedPlan::FORMAT {
            let (its, known) = (saved.format, SavedPlan::FORMAT);
            return Err(no_plan().details([format!("its format is {its}, but this kk supports {known}")]));
        }
        Ok(saved)
    }

    pub(super) fn require_same(&self, plan: &SavedPlan) -> Result<(), JobError> {
        let differences = self.read()?.differences(plan);
        if differences.is_empty() {
            return Ok(());
        }
        let message = format!("the plan is no longer the one in {}; nothing was changed", self.path.display());
        Err(JobError::new(Kind::Preflight, message)
            .details(differences)
            .hint("check what has changed at the site; --save-plan makes a new plan for approval"))
    }

    fn unreadable(&self, source: impl std::error::Error + Send + Sync + 'static) -> JobError {
        JobError::new(Kind::File, format!("{} cannot be read", self.path.display())).because(source)
    }
}
