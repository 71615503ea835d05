//! Two operators with copies of one site's directory, and one host.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use kk::event::silent;
use kk::host::facts;
use kk::host::lease::{HeldLease, Lease, LeaseAction};
use kk::host::part::Part;
use kk::host::part::script::RecordPaths;
use kk::host::{Machine, Step};
use kk::plan::{Order, Plan, Stage, Task};
use kk::run::{Command, Executor, Journal, Leases, Operator, SiteLock, lease};

use super::{Login, Zeros};
use crate::common::sshd::Sshd;

type Machines = BTreeMap<String, Arc<dyn Machine>>;

async fn asked(leases: &Leases) -> Lease {
    let machine = &leases.hosts()["node1"];
    facts::gather_behind(&leases.script(), machine.as_ref()).await.unwrap().lease.unwrap()
}

/// A run that raises a flag on the host.
async fn raise(leases: &Leases, places: &RecordPaths, flag: &Path) -> Result<usize, String> {
    let flag = flag.display();
    let parts = vec![Part::command("Raise the flag", format!("[ -e '{flag}' ]"), format!("touch '{flag}'"))];
    let steps = vec![Step::new("test/flag", "Raise the flag", parts)];
    let tasks = vec![Task::Host { host: "node1".into(), steps }];
    let stage = Stage { name: "test".into(), title: "Test".into(), after: vec![], order: Order::Parallel, tasks };
    let plan = Plan { cluster: "sample".into(), stages: vec![stage] };
    let folder = tempfile::tempdir().unwrap();
    let journal = Journal::begin(folder.path(), Command::CreateCluster, None).unwrap();
    let operator = Operator { registry: Box::new(|_, _| Box::pin(async { Ok(0) })) };
    let executor = Executor::new(leases.hosts().clone(), Arc::new(Zeros(0)), Arc::new(operator), journal, silent());
    let done = executor.places(places.clone()).held_by(leases).execute(&plan).await;
    done.map(|summary| summary.changed).map_err(|error| error.details().join("\n"))
}

#[tokio::test(flavor = "multi_thread")]
async fn copies_of_a_folder_keep_apart_on_the_host() {
    let sshd = Sshd::start("");
    let login = Login::new(&sshd);
    let folder = tempfile::tempdir().unwrap();
    let inside = |name: &str| folder.path().join(name);
    let text = |name: &str| inside(name).display().to_string();
    let places = RecordPaths { state: text("state"), run: text("run"), ..RecordPaths::default() };
    drop(SiteLock::take(&inside("ann"), Command::CreateCluster).unwrap());
    std::fs::create_dir(inside("bob")).unwrap();
    std::fs::copy(inside("ann/lock"), inside("bob/lock")).unwrap();
    let commands = [("ann", Command::Upgrade), ("bob", Command::CertsRenew)];
    let locks = commands.map(|(name, command)| SiteLock::take(&inside(name), command).unwrap());
    let mut runs = Vec::new();
    for lock in &locks {
        let hosts = Machines::from([("node1".to_owned(), Arc::new(login.session().await) as Arc<dyn Machine>)]);
        runs.push(Leases::on(&hosts, lock.holder()).places(places.clone()));
    }

    let both = tokio::join!(asked(&runs[0]), asked(&runs[1]));
    let (first, second, held) = match both {
        (Lease::Own, Lease::Held(held)) => (0, 1, held),
        (Lease::Held(held), Lease::Own) => (1, 0, held),
        both => panic!("one of two should have the host: {both:?}"),
    };
    assert_eq!(held.command, locks[first].holder().command);
    assert_eq!(held.id, locks[first].holder().id);
    let holder = locks[first].holder();
    assert!(held.to_string().starts_with(&format!("{} runs \"kk {}\"", holder.name, holder.command)), "{held}");
    let refused = raise(&runs[second], &places, &inside("flag")).await.unwrap_err();
    assert!(refused.contains("this run no longer holds the host: its lease was broken"), "{refused}");
    assert!(!inside("flag").exists());
    runs[first].change().await;
    assert_eq!(raise(&runs[first], &places, &inside("flag")).await, Ok(1));

    // Killed: nobody renews its lease or gives it back. It is broken, and what is left of the run changes nothing more.
    let holder = locks[first].holder();
    let hosts = runs[second].hosts();
    assert!(matches!(
        lease::ask(hosts, LeaseAction::Break, holder, &places).await[..],
        [(_, Lease::Held(HeldLease { .. }))]
    ));
    let file = inside("run/lease");
    let lines = std::fs::read_to_string(&file).unwrap();
    let lines = lines.lines().map(|line| if line.starts_with("renewed=") { "renewed=0" } else { line });
    std::fs::write(&file, lines.collect::<Vec<_>>().join("\n") + "\n").unwrap();
    assert!(matches!(asked(&runs[second]).await, Lease::Held(held) if held.is_killed()));
    assert_eq!(lease::ask(hosts, LeaseAction::Break, holder, &places).await, [("node1".to_owned(), Lease::Free)]);
    assert_eq!(asked(&runs[second]).await, Lease::Own);
    let refused = raise(&runs[first], &places, &inside("another")).await.unwrap_err();
    assert!(refused.contains("its lease was broken"), "{refused}");

    // A run gives back what it has when it ends.
    drop(runs.remove(second));
    assert_eq!(asked(&runs[0]).await, Lease::Own);
}
