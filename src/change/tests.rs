use std::path::Path;

use tempfile::TempDir;

use super::*;
use crate::cluster::Cluster;
use crate::error::Kind;
use crate::event;
use crate::host::part::Part;
use crate::host::{Step, quote};
use crate::plan::{self, Plan};
use crate::site::{ConfigFile, Connected, Site};

const NOBODY: Answers = Answers::Nobody(|_| {});

/// A cluster whose one host is this machine.
struct Local {
    directory: TempDir,
    cluster: Cluster,
}

impl Local {
    fn new() -> Self {
        let directory = tempfile::tempdir().unwrap();
        let cluster = Cluster::of_kubeconfig("local".into(), directory.path().join("kubeconfig"));
        Self { directory, cluster }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    fn has(&self, name: &str) -> bool {
        self.path(name).exists()
    }

    /// A plan that creates this file.
    fn plan(&self, name: &str) -> Plan {
        let file = quote(self.path(name).to_str().unwrap()).to_string();
        let part = Part::command("Create a file", format!("[ -e {file} ]"), format!("touch {file}"));
        plan::on_control_plane(&self.cluster, &self.cluster.spec.hosts[0].name, Step::new("file", "File", vec![part]))
    }

    async fn connect(&self, driver: &Driver) -> Connected {
        let site = Site::open(&self.cluster).unwrap();
        driver.connect(Command::AppRestart, &self.cluster, site, Reach::All).await.unwrap()
    }

    async fn run(&self, intent: Intent, answers: Answers, question: Question, file: &str) -> Result<(), Halt> {
        let driver = driver(intent, answers);
        driver.run(&self.connect(&driver).await, Proposal::new([&self.plan(file)], question)).await
    }
}

fn driver(intent: Intent, answers: Answers) -> Driver {
    let connect = ConnectOptions {
        accept_new_host_keys: false,
        known_hosts: None,
        ssh_config: ConfigFile::None,
        ask: None,
        concurrency: 1,
        moved: false,
        peers: false,
        stop: Default::default(),
    };
    Driver::new(intent, answers, connect, event::silent())
}

fn saved(path: &Path) -> Intent {
    Intent::RunSaved(PlanFile::new(path.to_owned()))
}

fn required() -> Question {
    Question::Required("Continue?".into())
}

fn failure(result: Result<(), Halt>) -> Kind {
    match result {
        Err(Halt::Failed(error)) => error.kind,
        other => panic!("expected a failure: {other:?}"),
    }
}

#[tokio::test]
async fn a_plan_runs_only_with_the_answer_that_its_question_needs() {
    let at_terminal: fn() -> Question = || Question::AtTerminal("Continue?".into());
    let (yes, no) = (Answers::Person(|_| true), Answers::Person(|_| false));
    let cases: [(fn() -> Question, _, _); 9] = [
        (|| Question::None, NOBODY, true),
        (|| Question::None, no, true),
        (required, Answers::Yes, true),
        (required, yes, true),
        (required, no, false),
        (required, NOBODY, false),
        (at_terminal, yes, true),
        (at_terminal, no, false),
        (at_terminal, NOBODY, true),
    ];
    for (row, (question, answers, runs)) in cases.into_iter().enumerate() {
        let local = Local::new();
        let result = local.run(Intent::Run, answers, question(), "made").await;
        assert_eq!(local.has("made"), runs, "row {row}: {result:?}");
        if !runs {
            assert_eq!(failure(result), Kind::Declined, "row {row}");
        }
    }
}

#[tokio::test]
async fn a_plan_that_is_shown_or_saved_does_not_run_even_with_yes() {
    let local = Local::new();
    for intent in [Intent::Show, Intent::Save(local.path("plan.json"))] {
        let result = local.run(intent, Answers::Yes, Question::None, "made").await;
        assert!(matches!(&result, Err(Halt::Shown(shown)) if shown.changes.contains("Create a file")), "{result:?}");
    }
    assert!(local.has("plan.json") && !local.has("made"));
}

#[tokio::test]
async fn a_saved_plan_runs_if_it_is_the_same_and_is_confirmed() {
    let local = Local::new();
    let file = local.path("plan.json");
    local.run(Intent::Save(file.clone()), NOBODY, required(), "made").await.unwrap_err();
    assert_eq!(failure(local.run(saved(&file), Answers::Yes, required(), "other").await), Kind::Preflight);
    assert_eq!(failure(local.run(saved(&file), NOBODY, required(), "made").await), Kind::Declined);
    assert!(!local.has("made") && !local.has("other"));
    local.run(saved(&file), Answers::Yes, required(), "made").await.unwrap();
    assert!(local.has("made"));
}

#[tokio::test]
async fn only_declared_plans_follow_the_approved_one() {
    // Whether a later plan may run before and after the approved one.
    let cases = [
        (Later::None, false, false),
        (Later::Previewed, true, true),
        (Later::Unknown, false, true),
        (Later::Recovery, false, true),
    ];
    for (later, before, after) in cases {
        let (local, driver) = (Local::new(), driver(Intent::Run, Answers::Yes));
        let (connected, first, second) = (local.connect(&driver).await, local.plan("first"), local.plan("second"));
        let mut approval = driver.approve(&connected, Proposal::new([&first], required()).later(later)).await.unwrap();
        assert_eq!(approval.later(&second).is_ok(), before, "{later:?}");
        approval.next_plan().unwrap().execute(&connected).await.unwrap();
        assert_eq!(approval.later(&second).is_ok(), after, "{later:?}");
        assert!(approval.next_plan().is_err());
    }
}

#[tokio::test]
async fn a_saved_plan_does_not_cover_steps_that_were_unknown() {
    let local = Local::new();
    let (file, first) = (local.path("plan.json"), local.plan("first"));
    local.run(Intent::Save(file.clone()), NOBODY, required(), "first").await.unwrap_err();
    let driver = driver(saved(&file), Answers::Yes);
    let connected = local.connect(&driver).await;
    let proposal = Proposal::new([&first], required()).later(Later::Unknown);
    let mut approval = driver.approve(&connected, proposal).await.unwrap();
    approval.next_plan().unwrap().execute(&connected).await.unwrap();
    assert!(approval.later(&local.plan("second")).is_err());
}
