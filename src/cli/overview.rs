//! The help of `kk` itself. clap lists all commands from A to Z; here stand those of a first delivery in their order,
//! and then all commands by what they are for.

use clap::builder::StyledStr;
use clap::{Command, CommandFactory, FromArgMatches, Parser};

use super::{Cli, examples};
use crate::language::lines::{cells, wrap};

/// The commands of a first delivery, in the order in which they are run.
const FIRST_DELIVERY: [&str; 5] = ["create manifest", "artifact export", "create config", "create cluster", "status"];

/// On the connected side, before the cluster exists.
const PREPARE: [&str; 7] = ["artifact", "manifest", "config", "explain", "key", "cache", "sites"];

/// From bare hosts, or from a cluster that something else made.
const INSTALL: [&str; 5] = ["create", "precheck", "plan", "init", "adopt"];

/// Everything that a running cluster needs.
const OPERATE: [&str; 20] = [
    "status",
    "ui",
    "apply",
    "upgrade",
    "add",
    "delete",
    "addon",
    "app",
    "registry",
    "certs",
    "etcd",
    "cri",
    "move",
    "kubeconfig",
    "relay",
    "history",
    "lease",
    "report",
    "receipt",
    "support-bundle",
];

/// Commands about `kk` itself.
const PROGRAM: [&str; 6] = ["docs", "completion", "man", "plugin", "version", "help"];

/// The headings of the help.
pub struct OverviewHeadings<'a> {
    pub usage: &'a str,
    pub first_delivery: &'a str,
    pub prepare: &'a str,
    pub install: &'a str,
    pub operate: &'a str,
    pub program: &'a str,
    pub options: &'a str,
    /// After a heading, and after that of the usage, which has its text on the same line.
    pub colon: &'a str,
    pub colon_in_line: &'a str,
}

const ENGLISH: OverviewHeadings<'_> = OverviewHeadings {
    usage: "Usage",
    first_delivery: "A first delivery, in this order",
    prepare: "Prepare a delivery",
    install: "Install a cluster",
    operate: "Operate a cluster",
    program: "Help and shell",
    options: "Options",
    colon: ":",
    colon_in_line: ": ",
};

/// Reads a command line as [`clap::Parser::parse_from`] does, with this help.
pub fn parse(arguments: &[std::ffi::OsString]) -> Cli {
    // Most command lines are valid and ask for no help.
    if let Ok(cli) = Cli::try_parse_from(arguments) {
        return cli;
    }
    let mut command = examples::add(Cli::command());
    let template = template(&command, &ENGLISH, terminal_width());
    command = command.help_template(template);
    let mut matches = command.try_get_matches_from_mut(arguments).unwrap_or_else(|error| error.exit());
    Cli::from_arg_matches_mut(&mut matches).unwrap_or_else(|error| error.format(&mut command).exit())
}

/// The width that clap takes, which it keeps to itself.
pub fn terminal_width() -> usize {
    let size =
        rustix::termios::tcgetwinsize(std::io::stdout()).or_else(|_| rustix::termios::tcgetwinsize(std::io::stderr()));
    let columns = size.ok().map(|size| usize::from(size.ws_col));
    let columns = columns.or_else(|| std::env::var("COLUMNS").ok()?.parse().ok());
    columns.filter(|columns| *columns > 0).unwrap_or(100)
}

/// A template for clap. The commands are in it as text, as clap has one list for all of them.
pub fn template(root: &Command, headings: &OverviewHeadings, width: usize) -> StyledStr {
    let styles = root.get_styles();
    let (usage, header, literal) = (styles.get_usage(), styles.get_header(), styles.get_literal());
    let colon = headings.colon;
    let parts: [(&str, &str, &[&str]); 5] = [
        (headings.first_delivery, "kk ", &FIRST_DELIVERY),
        (headings.prepare, "", &PREPARE),
        (headings.install, "", &INSTALL),
        (headings.operate, "", &OPERATE),
        (headings.program, "", &PROGRAM),
    ];
    let names = parts.iter().flat_map(|(_, before, names)| names.iter().map(|name| before.len() + name.len()));
    let column = names.max().unwrap_or_default() + 4;
    let mut template =
        format!("{{about-with-newline}}\n{usage}{}{}{usage:#}{{usage}}", headings.usage, headings.colon_in_line);
    for (heading, before, names) in parts {
        template.push_str(&format!("\n\n{header}{heading}{colon}{header:#}"));
        for name in names {
            let text = wrap(&purpose(root, name), width.saturating_sub(column).max(20));
            let text = text.replace('\n', &format!("\n{:column$}", ""));
            let space = column - 2 - cells(before) - cells(name);
            template.push_str(&format!("\n  {literal}{before}{name}{literal:#}{:space$}{text}", ""));
        }
    }
    template.push_str(&format!("\n\n{header}{}{colon}{header:#}\n{{options}}", headings.options));
    template.into()
}

/// The first line of a command's help.
fn purpose(root: &Command, name: &str) -> String {
    let found = name.split(' ').try_fold(root, |parent, word| parent.find_subcommand(word));
    match found.and_then(Command::get_about) {
        Some(about) => about.to_string(),
        // clap adds this command only when it parses.
        None => "Show the help of kk or of a command".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_command_stands_in_one_group() {
        let groups = [PREPARE.as_slice(), &INSTALL, &OPERATE, &PROGRAM].concat();
        let listed: BTreeSet<&str> = groups.iter().copied().collect();
        assert_eq!(listed.len(), groups.len(), "a command stands in two groups");
        let mut root = Cli::command();
        root.build();
        let visible = root.get_subcommands().filter(|command| !command.is_hide_set()).map(Command::get_name);
        assert_eq!(visible.collect::<BTreeSet<_>>(), listed);
    }

    #[test]
    fn the_commands_of_a_first_delivery_exist() {
        let root = Cli::command();
        for name in FIRST_DELIVERY {
            let found = name.split(' ').try_fold(&root, |parent, word| parent.find_subcommand(word));
            assert!(found.is_some(), "there is no kk {name}");
        }
    }

    #[test]
    fn no_line_of_the_list_is_wider_than_the_terminal() {
        for width in [60, 80, 100] {
            let root = Cli::command().term_width(width);
            let template = template(&root, &ENGLISH, width);
            let help = root.help_template(template).render_help().to_string();
            let wide: Vec<&str> = help.lines().filter(|line| cells(line) > width).collect();
            assert!(wide.is_empty(), "{wide:#?}");
        }
    }
}
