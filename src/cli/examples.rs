//! Connects commands with the manual: examples in their help, and their topic below an error.

use std::ffi::OsString;

use clap::builder::StyledStr;
use clap::{Command, CommandFactory};

use super::Cli;
use crate::error::{JobError, Kind};
use crate::manual::{CommandPage, Examples};
use crate::say;

const MOST_EXAMPLES: usize = 3;

/// Adds examples and a topic to the help of every command.
pub fn add(root: Command) -> Command {
    let examples = Examples::of_manual();
    root.mut_subcommands(|command| add_to(command, "", &examples))
}

fn add_to(command: Command, above: &str, examples: &Examples) -> Command {
    let name = format!("{above}{}", command.get_name());
    let command = command.mut_subcommands(|child| add_to(child, &format!("{name} "), examples));
    let Some(page) = page(&command, &name, examples) else { return command };
    let header = command.get_styles().get_header();
    let lines: String = page.examples.iter().take(MOST_EXAMPLES).map(|line| format!("\n  {line}")).collect();
    let (heading, manual, topic) = (say!("Examples:"), say!("Manual:"), page.topic);
    let text = format!("{header}{heading}{header:#}{lines}\n\n{header}{manual}{header:#}\n  kk docs {topic}");
    command.after_help(StyledStr::from(text))
}

fn page<'a>(command: &Command, name: &str, examples: &'a Examples) -> Option<CommandPage<'a>> {
    examples.page(name, &command.get_subcommands().map(Command::get_name).collect::<Vec<_>>())
}

/// Adds the topic of the command in `arguments` to an error that an operator has to look into.
pub fn with_topic(error: JobError, arguments: &[OsString]) -> JobError {
    let also = match error.kind {
        Kind::Host | Kind::Degraded => Some("troubleshooting"),
        Kind::Preflight | Kind::Unwell | Kind::Expiring => None,
        _ => return error,
    };
    let topic = topic(arguments).filter(|topic| Some(*topic) != also);
    let topics: Vec<String> = topic.into_iter().chain(also).map(|topic| format!("kk docs {topic}")).collect();
    if topics.is_empty() { error } else { error.hint(format!("more in the manual: {}", topics.join(", "))) }
}

fn topic(arguments: &[OsString]) -> Option<&'static str> {
    let root = Cli::command();
    let matches = root.clone().try_get_matches_from(arguments).ok()?;
    let (mut command, mut matches, mut words) = (&root, &matches, Vec::new());
    while let Some((word, inner)) = matches.subcommand() {
        (command, matches) = (command.find_subcommand(word)?, inner);
        words.push(word);
    }
    Some(page(command, &words.join(" "), &Examples::of_manual())?.topic)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_has_an_example() {
        fn lacking(command: &Command, above: &str) -> Vec<String> {
            let name = format!("{above}{}", command.get_name());
            let visible = command.get_subcommands().filter(|child| !child.is_hide_set());
            let own = !command.is_subcommand_required_set() && command.get_after_help().is_none();
            visible.flat_map(|child| lacking(child, &format!("{name} "))).chain(own.then(|| name.clone())).collect()
        }
        // Only kk itself starts the relay, in the cluster.
        assert_eq!(lacking(&add(Cli::command()), ""), ["kk relay"]);
    }

    #[test]
    fn an_error_names_the_topic_of_its_command() {
        let hints = |kind| {
            let arguments = ["kk", "--debug", "etcd", "status", "-f", "cluster.yaml"].map(OsString::from);
            with_topic(JobError::new(kind, "failed"), &arguments).hints
        };
        assert_eq!(hints(Kind::Host), ["more in the manual: kk docs etcd, kk docs troubleshooting"]);
        assert_eq!(hints(Kind::Unwell), ["more in the manual: kk docs etcd"]);
        assert!(hints(Kind::Declined).is_empty());
    }
}
