//! How a command goes about changing hosts: shows what it would do, holds it against what was approved, asks.

use std::future::Future;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use super::ConnectOptions;
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::plan::{Plan, Preview, SavedPlan};
use crate::run::Invocation;
use crate::{files, printable, say};

/// What a command that changes hosts is given beside its own options.
pub struct ChangeOptions {
    pub intent: Intent,
    /// A plan that is shown is shown as JSON.
    pub json: bool,
    /// Asks the user a question; always yes with `--yes`.
    pub confirm: Box<dyn Fn(&str) -> bool>,
    pub connect: ConnectOptions,
}

/// What is to become of the plan once it is made.
#[derive(Clone, Debug)]
pub enum Intent {
    /// It is run.
    Run,
    /// What it would change is shown, and nothing is changed.
    Show,
    /// What it would change is shown, and it is kept in this file; nothing is changed.
    Save(PathBuf),
    /// It is run if it does what the plan in this file does.
    RunSaved(PlanFile),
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

    pub fn bytes(&self) -> Result<&[u8], JobError> {
        if let Some(bytes) = self.bytes.get() {
            return Ok(bytes);
        }
        let bytes = disk::read(&self.path, DocumentKind::SavedPlan).map_err(|source| self.unreadable(source))?;
        Ok(self.bytes.get_or_init(|| bytes))
    }

    fn unreadable(&self, source: impl std::error::Error + Send + Sync + 'static) -> JobError {
        JobError::new(Kind::File, format!("{} cannot be read", self.path.display())).because(source)
    }
}

impl Intent {
    /// Whether hosts may be changed in the end.
    pub fn changes_hosts(&self) -> bool {
        matches!(self, Self::Run | Self::RunSaved(_))
    }
}

impl ChangeOptions {
    /// The text that the command ends with where it only shows what it would do; `None` where it is to go on.
    ///
    /// `changes` says what the work would change. `plans` are run one after the other; none where what they put in place is
    /// recreated for every run, as certificates are, and only what `changes` says can be held against another day.
    ///
    /// # Errors
    /// The plan does something else than the one that was approved.
    pub async fn shown(
        &self,
        command: impl Into<Invocation>,
        cluster: &Cluster,
        plans: &[&Plan],
        bundle: Option<Digest>,
        changes: impl Future<Output = Result<Preview, JobError>>,
    ) -> Result<Option<String>, JobError> {
        let command = command.into().to_string();
        let made = |preview: &Preview| SavedPlan::new(&command, &cluster.name, plans, bundle, preview);
        match &self.intent {
            Intent::Run => Ok(None),
            Intent::Show => {
                let preview = changes.await?;
                if self.json { to_json(&made(&preview)).map(Some) } else { Ok(Some(preview.spoken)) }
            }
            Intent::Save(path) => {
                let preview = changes.await?;
                let (text, json) = (&preview.spoken, to_json(&made(&preview))?);
                files::write_whole(path, json.as_bytes(), FileAccess::Private)?;
                let file = path.display();
                let kept = say!("{text}\nThis plan is saved in {file}; --plan {file} runs it.\n", text, file);
                Ok(Some(if self.json { json } else { kept }))
            }
            Intent::RunSaved(file) => {
                let (approved, path) = (read(file)?, &file.path);
                let differences = approved.differences(&made(&changes.await?));
                if differences.is_empty() {
                    return Ok(None);
                }
                let message = format!("the plan is no longer the one in {}; nothing was changed", path.display());
                Err(JobError::new(Kind::Preflight, message)
                    .details(differences)
                    .hint("check what has changed at the site; --save-plan makes a new plan for approval"))
            }
        }
    }

    /// Fails under `--plan`, before a further plan that could not be made when the first was approved.
    pub fn refuse_unapproved(&self) -> Result<(), JobError> {
        if !matches!(self.intent, Intent::RunSaved(_)) {
            return Ok(());
        }
        let message = "the API answers again, and the next steps are not in the approved plan";
        Err(JobError::new(Kind::Host, message).hint("make a new plan and have it approved"))
    }

    /// Asks; a no is an error, and nothing has been changed by then.
    pub fn agree(&self, question: &str) -> Result<(), JobError> {
        match (self.confirm)(question) {
            true => Ok(()),
            false => Err(JobError::new(Kind::Declined, say!("nothing was changed"))),
        }
    }
}

fn to_json(plan: &SavedPlan) -> Result<String, JobError> {
    let text = serde_json::to_string(plan);
    text.map(|text| printable::json(&text)).map_err(|source| JobError::internal("the plan cannot be written", source))
}

fn read(file: &PlanFile) -> Result<SavedPlan, JobError> {
    let no_plan = || JobError::new(Kind::File, format!("{} is not a saved plan", file.path.display()));
    let text = disk::decode(file.bytes()?.to_vec()).map_err(|source| file.unreadable(source))?;
    let approved: SavedPlan =
        serde_json::from_str(&text).map_err(|source| no_plan().because(source).hint("--save-plan FILE makes one"))?;
    if approved.format != SavedPlan::FORMAT {
        let (its, known) = (approved.format, SavedPlan::FORMAT);
        return Err(no_plan().details([format!("its format is {its}, but this kk supports {known}")]));
    }
    Ok(approved)
}
