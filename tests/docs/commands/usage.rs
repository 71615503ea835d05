//! A command line reduced to its subcommand and flags, so that the docs and the tests can be compared whatever their values are.

use std::collections::BTreeSet;

use clap::{Command, CommandFactory};

#[derive(Debug)]
pub struct Usage {
    subcommand: Vec<String>,
    /// The ID of a known flag, so that `-f` equals `--filename`; any other as it is written.
    flags: BTreeSet<String>,
}

/// The definition of all commands. It is large, so it is built once.
pub struct Commands(Command);

impl Commands {
    pub fn new() -> Self {
        Self(kk::cli::Cli::command())
    }

    /// Reduces the words that follow `kk`.
    pub fn usage(&self, words: &[String]) -> Usage {
        let mut command = &self.0;
        let mut subcommand = Vec::new();
        for word in words {
            let Some(inner) = command.find_subcommand(word) else { break };
            subcommand.push(inner.get_name().to_owned());
            command = inner;
        }
        let flags = words.iter().filter(|word| word.starts_with('-')).map(|word| flag_id(command, word)).collect();
        Usage { subcommand, flags }
    }
}

fn flag_id(command: &Command, word: &str) -> String {
    let flag = word.split('=').next().unwrap_or(word);
    let known = command.get_arguments().find(|argument| {
        let short = argument.get_short().map(|short| format!("-{short}"));
        let long = argument.get_long().map(|long| format!("--{long}"));
        [short, long].iter().flatten().any(|name| name == flag)
    });
    known.map_or(flag, |argument| argument.get_id().as_str()).to_owned()
}

impl Usage {
    /// Tells whether running this also tests `other`. It may have more flags, but none that makes it stop before the work.
    pub fn covers(&self, other: &Self) -> bool {
        let stops_early = |flag: &String| ["dry_run", "save_plan", "--help", "-h"].contains(&flag.as_str());
        self.subcommand == other.subcommand
            && self.flags.is_superset(&other.flags)
            && !self.flags.difference(&other.flags).any(stops_early)
    }
}

#[test]
fn a_command_covers_only_what_it_runs() {
    let commands = Commands::new();
    let covers = |ran: &str, shown: &str| {
        commands.usage(&super::line::words(ran)).covers(&commands.usage(&super::line::words(shown)))
    };
    assert!(covers("delete node --filename --gone --yes", "delete node node3 -f cluster.yaml --gone"));
    assert!(!covers("delete node -f --yes", "delete node node3 -f cluster.yaml --gone"));
    assert!(!covers("delete cluster -f --yes", "delete registry -f cluster.yaml"));
    assert!(!covers("delete cluster -f --dry-run", "delete cluster -f cluster.yaml"));
    assert!(!covers("app deploy -a -f --save-plan", "app deploy -a shop.tar.gz -f cluster.yaml"));
    assert!(!covers("history show -f", "history -f cluster.yaml"));
}
