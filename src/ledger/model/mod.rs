//! A model-based test of the state machine: random commands and faults against a simulated cluster, with the invariants of
//! docs/concepts/ledger.md checked at every action. `KK_MODEL_RUNS` sets the number of sequences, `KK_MODEL_SEED` the first seed.

mod cluster;
mod product;

use std::collections::BTreeMap;
use std::sync::Arc;

use futures::FutureExt;

use super::plan::{self, DeployOptions, Refusal};
use super::{Goal, Ledger, Observed, Pending, Plan, Purpose, Run, Target};
use crate::application::Back;
use cluster::{Cluster, Flaw};
use product::Product;

/// Seeds whose sequences once broke an invariant, about one in a million.
const RARE: [u64; 6] = [77_899, 132_974, 329_774, 705_803, 794_252, 996_020];

/// SplitMix64.
pub struct Random(u64);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % limit as u64) as usize
    }

    fn one_in(&mut self, limit: usize) -> bool {
        self.below(limit) == 0
    }
}

#[derive(Clone, Debug)]
pub enum Command {
    Deploy { version: usize, password: usize },
    Rollback,
    Restore(String),
    Backup { stop: bool },
    Remove { data: bool },
}

fn ready<T>(future: impl Future<Output = T>) -> T {
    future.now_or_never().expect("the simulated cluster never waits")
}

fn make_plan(cluster: &Cluster, command: &Command, ledger: &Ledger, observed: &Observed) -> Result<Plan, Refusal> {
    match command {
        Command::Deploy { version, password } => {
            plan::deploy(ledger, observed, &cluster.product.version(*version, *password), &DeployOptions::default())
        }
        Command::Rollback => plan::rollback(ledger, observed),
        Command::Restore(id) => plan::restore(ledger, observed, ledger.backup(id).ok_or(Refusal::NotDeployed)?),
        Command::Backup { stop } => plan::backup(ledger, cluster.product.all_parts(), Purpose::Manual, *stop),
        Command::Remove { data } => plan::remove(ledger, *data),
    }
}

/// Runs a command as `kk app` does. Returns whether it reached its goal.
fn run(cluster: &mut Cluster, command: &Command) -> Result<bool, Refusal> {
    cluster.begin_command(command);
    let mut ledger = cluster.ledger.clone();
    let observed = cluster.observed(&ledger);
    ledger.reconcile(&observed);
    let plan = make_plan(cluster, command, &ledger, &observed);
    let plan = plan.inspect_err(|refusal| cluster.log(|_| format!("  refused: {refusal}")))?;
    let (rows, had_rollback) = (cluster.rows(), ledger.candidate.is_none() && ledger.running().is_some());
    let promises_rollback = had_rollback && plan.goal == Goal::Deploy && plan.migration() != Some(Back::Never);
    let mut run = Run::new(&mut *cluster, ledger, plan);
    let finish = |run: &mut Run<&mut Cluster>| (0..run.plan.actions.len()).all(|index| ready(run.step(index)).is_ok());
    if finish(&mut run) {
        let plan = run.plan.clone();
        cluster.check_promises(&plan, rows);
        return Ok(true);
    }
    let mut recovered = false;
    if let Ok(Some(Ok(plan))) = ready(run.recovery()) {
        run.target.flaw = Flaw::None;
        run.follow(plan);
        recovered = finish(&mut run);
    }
    if promises_rollback && !cluster.had_fault && cluster.ledger.pending.is_some() {
        cluster.fail("7: the plan promised a rollback, and there was none");
    }
    if recovered && had_rollback && matches!(command, Command::Deploy { .. }) {
        cluster.require(cluster.rows() == rows, "7: the rollback of a failed deployment did not bring all rows back");
    }
    Ok(false)
}

fn draw_command(cluster: &mut Cluster) -> Command {
    let ledger = &cluster.ledger;
    let deployed = ledger.versions().next().map(|version| Product::index_of(version));
    let random = &mut cluster.random;
    match random.below(12) {
        0..=5 => {
            let version = match (deployed, [0, 0, 1, 1, 1, 2][random.below(6)]) {
                (Some(deployed), 0) => deployed,
                (deployed, ahead) => deployed.map_or(0, |deployed| deployed + ahead).max(cluster.newest),
            };
            Command::Deploy { version: version.min(product::VERSIONS - 1), password: usize::from(random.one_in(6)) }
        }
        6..=7 => Command::Rollback,
        8..=9 if !ledger.backups.is_empty() => {
            Command::Restore(ledger.backups[random.below(ledger.backups.len())].id.clone())
        }
        8..=10 => Command::Backup { stop: random.one_in(2) },
        _ => Command::Remove { data: random.one_in(4) },
    }
}

/// Invariant 6: without faults, the commands that kk's errors suggest reach a running state.
fn converge(cluster: &mut Cluster, mut last: Vec<Command>) {
    (cluster.fault_rate, cluster.flaw) = (0, Flaw::None);
    cluster.heal();
    for _ in 0..5 {
        let ledger = &cluster.ledger;
        if ledger.pending.is_none() && ledger.candidate.is_none() && ledger.running().is_some() {
            return cluster.check_running();
        }
        let version = ledger.versions().next().map_or(cluster.newest, |version| Product::index_of(version));
        let mut commands = match ledger.pending {
            Some(Pending::RemoveData) => vec![Command::Remove { data: true }],
            Some(Pending::Backup) => vec![Command::Backup { stop: true }],
            Some(Pending::Restore { .. }) => [Command::Rollback].into_iter().chain(last.drain(..).rev()).collect(),
            _ => vec![Command::Rollback],
        };
        commands.extend([0, 1].map(|password| Command::Deploy { version, password }));
        if cluster.random.one_in(2) {
            commands.reverse();
        }
        for command in commands {
            let result = match (run(cluster, &command), &command) {
                (Err(Refusal::Skipped { needed, .. }), &Command::Deploy { password, .. }) => {
                    run(cluster, &Command::Deploy { version: needed.parse().unwrap(), password })
                }
                (result, _) => result,
            };
            match result {
                Ok(true) => break,
                Ok(false) => cluster.fail("6: a command failed without a fault"),
                Err(_) => {}
            }
        }
    }
    cluster.fail("6: no command reaches a running state");
}

fn sequence(seed: u64, products: &[Arc<Product>], trace: bool) -> Cluster {
    let mut random = Random(seed);
    let product = products[random.below(products.len())].clone();
    let mut cluster = Cluster::new(random, product, trace);
    let mut restores = Vec::new();
    for _ in 0..8 {
        let command = draw_command(&mut cluster);
        cluster.fault_rate = [0, 0, 12, 30][cluster.random.below(4)];
        cluster.flaw =
            [Flaw::None, Flaw::None, Flaw::None, Flaw::Migration, Flaw::Service, Flaw::Store][cluster.random.below(6)];
        if run(&mut cluster, &command).is_ok() && matches!(command, Command::Restore(_)) {
            restores.push(command);
        }
        cluster.live();
    }
    converge(&mut cluster, restores);
    cluster
}

#[test]
fn no_sequence_of_commands_and_faults_loses_data() {
    let number = |name: &str| std::env::var(name).ok().and_then(|text| text.parse::<u64>().ok());
    let (first, runs) = (number("KK_MODEL_SEED").unwrap_or(0), number("KK_MODEL_RUNS").unwrap_or(3000));
    let products: Vec<Arc<Product>> = (0..300).map(|seed| Arc::new(Product::draw(&mut Random(seed)))).collect();
    // For each broken invariant, the sequence that breaks it soonest.
    let (mut violations, mut restores) = (BTreeMap::new(), 0);
    for seed in (first..first + runs).chain(RARE) {
        let cluster = sequence(seed, &products, false);
        if let Some((invariant, time)) = cluster.violation {
            let soonest = violations.entry(invariant).or_insert((time, seed));
            *soonest = (time, seed).min(*soonest);
        }
        restores += cluster.restores;
    }
    let report = |(invariant, (_, seed)): (&String, &(i64, u64))| {
        let traced = sequence(*seed, &products, true);
        format!("seed {seed}: invariant {invariant}\n{}\n{}\n", traced.product.describe(), traced.trace.join("\n"))
    };
    assert!(violations.is_empty(), "{}", violations.iter().map(report).collect::<String>());
    assert!(restores >= runs / 4, "only {restores} restores in {runs} sequences: the model no longer reaches them");
}
