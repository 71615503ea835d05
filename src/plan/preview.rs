//! A text preview of what a plan would change, for `--dry-run` and for confirmation prompts. Pure.

use std::borrow::Cow;
use std::fmt::Write as _;

use super::changes::{PartChange, StageChange, StepChange, changes};
use super::survey::Survey;
use super::{OperatorWork, Plan, Task};
use crate::language::{Language, catalogue, message_in};
use crate::say;

/// What a sequence of plans would change, as text and stage by stage.
#[derive(Clone, Debug, Default)]
pub struct Preview {
    /// In English, for saving and later comparison.
    pub text: String,
    /// In the current language.
    pub spoken: String,
    pub stages: Vec<StageChange>,
}

impl Preview {
    /// Previews a plan against the survey of the hosts.
    pub fn new(plan: &Plan, survey: &Survey) -> Self {
        Self::in_language(Language::spoken(), plan, survey)
    }

    pub(super) fn in_language(language: Language, plan: &Plan, survey: &Survey) -> Self {
        let stages = changes(plan, survey);
        let written = |language| {
            let mut text = headline(language, plan, survey);
            stages.iter().for_each(|stage| render_stage(&mut text, stage, language));
            text
        };
        let text = written(Language::English);
        let spoken = if language == Language::English { text.clone() } else { written(language) };
        Self { text, spoken, stages }
    }

    /// Appends the preview of the next plan under a heading. A plan that cannot be surveyed yet gets only the heading.
    pub fn then(mut self, heading: &str, next: Self) -> Self {
        append(&mut self.text, heading, &next.text);
        append(&mut self.spoken, &message_in(Language::spoken(), heading), &next.spoken);
        let under = |stage| StageChange { plan: Some(heading.to_owned()), ..stage };
        self.stages.extend(next.stages.into_iter().map(under));
        self
    }
}

fn append(text: &mut String, heading: &str, next: &str) {
    let gap = if text.is_empty() { "" } else { "\n" };
    let end = if next.is_empty() { '.' } else { ':' };
    let _ = write!(text, "{gap}{heading}{end}\n{next}");
}

fn headline(language: Language, plan: &Plan, survey: &Survey) -> String {
    let (cluster, stages, hosts) = (&plan.cluster, plan.stages.len(), plan.hosts().len());
    let steps: usize = plan.tasks().map(|task| task.steps().len()).sum();
    let actions = plan.tasks().filter_map(|task| match task {
        Task::Operator(OperatorWork::Application(action)) => Some(usize::from(action.changes)),
        Task::Operator(_) | Task::Host { .. } => None,
    });
    let (all, differing) = actions.fold(survey.count(), |(all, differing), changes| (all + 1, differing + changes));
    say!(in language, "Plan for cluster {cluster}: {stages} stages, {steps} steps on {hosts} hosts; {differing} of {all} parts would change\n", cluster, stages, steps, hosts, differing, all)
}

fn render_stage(text: &mut String, stage: &StageChange, language: Language) {
    let after = stage.after.join(", ");
    let after = (!after.is_empty()).then(|| say!(in language, "after {after}", after));
    let order = stage.order.note().map(|note| message_in(language, note).into_owned());
    let notes: Vec<String> = after.into_iter().chain(order).collect();
    let notes = if notes.is_empty() { String::new() } else { format!(" ({})", notes.join("; ")) };
    let title = catalogue::phase_in(language, &stage.name, &stage.title);
    let _ = writeln!(text, "\n{}. {title} [{}]{notes}", stage.number, stage.name);
    for work in &stage.work {
        if matches!(work.steps.as_slice(), [step] if work.hosts.is_empty() && step.title == stage.title) {
            continue;
        }
        let who = match work.hosts.as_slice() {
            [] => message_in(language, "this machine"),
            hosts => Cow::Owned(hosts.join(", ")),
        };
        let _ = writeln!(text, "   {who}");
        work.steps.iter().for_each(|step| render_step(text, step, language));
    }
}

fn render_step(text: &mut String, step: &StepChange, language: Language) {
    let id = step.id.as_ref().map(|id| format!(" [{id}]")).unwrap_or_default();
    let _ = writeln!(text, "     {}{id}", title_in(language, step));
    for part in &step.parts {
        let _ = writeln!(text, "       - {}", message_in(language, &part.what));
        for line in difference(part, language) {
            let _ = writeln!(text, "           {line}");
        }
    }
}

/// A title may say more than its step's name, such as which node is drained.
fn title_in(language: Language, step: &StepChange) -> Cow<'_, str> {
    match (message_in(language, &step.title), &step.id) {
        (Cow::Borrowed(title), Some(id)) => Cow::Owned(catalogue::step_in(language, id, title)),
        (title, _) => title,
    }
}

/// File lines are not translated. Each begins with `+`, `-` or a space.
fn difference(part: &PartChange, language: Language) -> impl Iterator<Item = Cow<'_, str>> {
    part.difference.iter().map(move |line| match line.starts_with(['+', '-', ' ']) {
        true => Cow::Borrowed(line.as_str()),
        false => message_in(language, line),
    })
}

#[cfg(test)]
mod tests {
    use secrecy::SecretString;

    use super::*;
    use crate::host::{Part, Step};
    use crate::install::registry::PlacedImage;
    use crate::plan::{
        OperatorFinding, OperatorWork, Order, PartFinding, PushImages, Stage, StepPlace, Task, TaskPlace,
    };

    #[test]
    fn a_plan_reads_as_a_list_and_hides_secrets() {
        let secret = || SecretString::from("hunter2".to_owned());
        let step = |id: &str, title: &str, parts| Step::new(id, title, parts);
        let configure = |host: &str| Task::Host {
            host: host.into(),
            steps: vec![step(
                "os/configure",
                "Configure the operating system",
                vec![Part::file("/etc/sysctl.d/99-kk.conf", "x = 1"), Part::secret_file("/etc/key", secret())],
            )],
        };
        let stage = |name: &str, title: &str, after: &[&str], order, tasks| Stage {
            name: name.into(),
            title: title.into(),
            after: after.iter().map(|name| name.to_string()).collect(),
            order,
            tasks,
        };
        let mut push = PushImages { registry: Default::default(), runs_on: None, images: vec![], every_blob: false };
        push.registry.host = "dockerhub.kubekey.local".into();
        push.registry.password = Some(secret());
        let pause = "registry.k8s.io/pause:3.10";
        push.images.push(PlacedImage { image: pause.into(), place: pause.parse().unwrap() });
        let plan = Plan {
            cluster: "sample".into(),
            stages: vec![
                stage("os", "Configure hosts", &[], Order::Parallel, vec![configure("a"), configure("b")]),
                stage(
                    "push",
                    "Push images",
                    &["os"],
                    Order::Parallel,
                    vec![Task::Operator(OperatorWork::PushImages(Box::new(push)))],
                ),
                stage(
                    "keep",
                    "Write the kubeconfig",
                    &["os", "push"],
                    Order::OneByOne,
                    vec![Task::Operator(OperatorWork::KeepFile { path: "/site/kubeconfig".into(), content: secret() })],
                ),
            ],
        };
        let mut survey = Survey::default();
        for task in 0..2 {
            let place = StepPlace { stage: 0, task, step: 0 };
            survey.steps.insert(place, vec![PartFinding::Differs(None), PartFinding::Differs(None)]);
        }
        let preview = Preview::new(&plan, &survey);
        insta::assert_snapshot!(preview.text, @r"
        Plan for cluster sample: 3 stages, 2 steps on 2 hosts; 4 of 4 parts would change

        1. Configure hosts [os]
           a, b
             Configure the operating system [os/configure]
               - file /etc/sysctl.d/99-kk.conf
               - file /etc/key

        2. Push images [push] (after os)
           this machine
             Push 1 images to dockerhub.kubekey.local
               - registry.k8s.io/pause:3.10

        3. Write the kubeconfig [keep] (after os, push; one host at a time)
           this machine
             Write /site/kubeconfig
        ");
        let json = serde_json::to_value(&preview.stages).unwrap();
        assert!(!json.to_string().contains("hunter2"));
        assert_eq!(json[0]["work"][0]["hosts"], serde_json::json!(["a", "b"]));
        assert_eq!(json[0]["work"][0]["steps"][0]["parts"][1]["what"], "file /etc/key");
        assert_eq!(json[2]["order"], "one-by-one");
    }

    #[test]
    fn of_images_those_are_listed_that_the_registry_lacks() {
        let mut push = PushImages { registry: Default::default(), runs_on: None, images: vec![], every_blob: false };
        push.registry.host = "registry.example".into();
        let placed = |name: &str| PlacedImage { image: name.to_owned(), place: name.parse().unwrap() };
        push.images = ["library/one:1", "library/two:2"].map(placed).to_vec();
        let stage = Stage {
            name: "push".into(),
            title: "Push images".into(),
            after: vec![],
            order: Order::Parallel,
            tasks: vec![Task::Operator(OperatorWork::PushImages(Box::new(push)))],
        };
        let plan = Plan { cluster: "sample".into(), stages: vec![stage] };
        let listed = |found: OperatorFinding| {
            let operator = [(TaskPlace { stage: 0, task: 0 }, found)].into();
            let text = Preview::new(&plan, &Survey { operator, ..Survey::default() }).text;
            text.lines().skip(4).map(str::trim).collect::<Vec<_>>().join("\n")
        };
        assert_eq!(listed(OperatorFinding::LacksImages(vec![])), "");
        assert_eq!(listed(OperatorFinding::LacksImages(vec![1])), "Push 1 images to registry.example\n- library/two:2");
        let unasked = listed(OperatorFinding::NotAskedYet);
        assert!(unasked.contains("cannot be asked yet") && unasked.contains("library/one:1"), "{unasked}");
    }
}
