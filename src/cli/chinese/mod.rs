//! The help of every command in Chinese. clap builds the tree as always, and its texts are replaced here.

mod mistakes;
#[cfg(test)]
mod tests;

use std::ffi::OsString;

use clap::builder::{PossibleValue, StyledStr};
use clap::{Arg, Command, CommandFactory, FromArgMatches, Parser};

use super::{Cli, examples, overview};
use crate::error::JobError;
use crate::language::catalogue::{ClapHeadings, HelpTexts};
use crate::language::lines::{cells, wrap};

/// clap's indentation of help text that is below its flag.
const INDENT: usize = 10;

/// What clap has around the column of flags.
const AROUND_FLAGS: usize = 4;

/// Reads a command line as [`clap::Parser::parse_from`] does, with help in Chinese. A mistake comes back as an error.
pub fn parse(arguments: &[OsString]) -> Result<Cli, JobError> {
    // Most command lines are right and ask for no help, so nothing needs translation.
    if let Ok(cli) = Cli::try_parse_from(arguments) {
        return Ok(cli);
    }
    let width = overview::terminal_width();
    let command = translate(examples::add(Cli::command()).term_width(width), width);
    let read = command.try_get_matches_from(arguments);
    let read = read.and_then(|mut matches| Cli::from_arg_matches_mut(&mut matches));
    read.map_err(|error| mistakes::explain(&error).unwrap_or_else(|| error.exit()))
}

/// The tree with Chinese texts, in lines of at most so many cells. It stays English where the catalogue cannot be read.
pub fn translate(mut command: Command, width: usize) -> Command {
    // Only this adds what clap has by itself: `--help`, `--version`, and `help` as a command.
    command.build();
    match HelpTexts::built_in() {
        Ok(catalogue) => {
            let page = HelpTranslation { catalogue, width };
            let root = page.command(command, "");
            let template = overview::template(&root, &overview_headings(&page.catalogue.headings), width);
            root.help_template(template)
        }
        Err(_) => command,
    }
}

fn overview_headings(headings: &ClapHeadings) -> overview::OverviewHeadings<'_> {
    overview::OverviewHeadings {
        usage: &headings.usage,
        first_delivery: &headings.first_delivery,
        prepare: &headings.prepare,
        install: &headings.install,
        operate: &headings.operate,
        program: &headings.program,
        options: &headings.options,
        colon: "：",
        colon_in_line: "：",
    }
}

/// What all commands are translated with.
struct HelpTranslation {
    catalogue: HelpTexts,
    width: usize,
}

impl HelpTranslation {
    fn command(&self, command: Command, above: &str) -> Command {
        let headings = &self.catalogue.headings;
        if command.get_name() == "help" {
            return command.about(headings.help_of_commands.clone());
        }
        let name = name_of(&command, above);
        let text = self.catalogue.commands.get(&name).map_or("", |texts| &texts.help);
        let template = template(&command, headings);
        let positionals_below = self.is_below(command.get_positionals(), &name);
        let options_below = self.is_below(command.get_arguments().filter(|arg| !arg.is_positional()), &name);
        command
            .about(first_line(text).to_owned())
            .long_about(wrap(text, self.width))
            .help_template(template)
            .mut_args(|arg| {
                let below = if arg.is_positional() { positionals_below } else { options_below };
                self.argument(arg, &name, below)
            })
            .mut_subcommands(|child| self.command(child, &name))
    }

    fn argument(&self, arg: Arg, command: &str, below: bool) -> Arg {
        let room = self.width.saturating_sub(INDENT);
        let (short, long) = self.texts(&arg, command);
        let short = if below { wrap(&short, room) } else { short };
        let arg = arg.hide_default_value(true).hide_possible_values(true).hide_env(true);
        arg.next_line_help(below).help(short).long_help(wrap(&long, room))
    }

    /// Whether the texts of these arguments do not fit beside them: clap breaks lines by characters, and not by cells.
    fn is_below<'a>(&self, arguments: impl Iterator<Item = &'a Arg>, command: &str) -> bool {
        let visible: Vec<&Arg> = arguments.filter(|arg| !arg.is_hide_set()).collect();
        let short = |arg: &Arg| if arg.get_long().is_some() { "-f, ".len() } else { 0 };
        let flags = visible.iter().map(|arg| cells(&arg.to_string()) + short(arg)).max().unwrap_or_default();
        let texts = visible.iter().map(|arg| cells(&self.texts(arg, command).0)).max().unwrap_or_default();
        flags + AROUND_FLAGS + texts > self.width
    }

    /// What `-h` and `--help` say about an argument.
    fn texts(&self, arg: &Arg, command: &str) -> (String, String) {
        let headings = &self.catalogue.headings;
        match arg.get_id().as_str() {
            "help" if arg.get_long_help().is_some() => (headings.help.clone(), headings.help_in_full.clone()),
            "help" => (headings.help_alone.clone(), headings.help_alone.clone()),
            "version" => (headings.version.clone(), headings.version.clone()),
            id => {
                let text = self.catalogue.argument(command, id).unwrap_or_default();
                let short = [vec![first_line(text).to_owned()], notes(arg, headings, false)].concat();
                let long = [vec![format!("{text}\n")], notes(arg, headings, true)].concat();
                (short.join(" "), long.join("\n").trim_end().to_owned())
            }
        }
    }
}

/// `create cluster`, but `kk` for the root.
fn name_of(command: &Command, above: &str) -> String {
    match above {
        "" | "kk" => command.get_name().to_owned(),
        _ => format!("{above} {}", command.get_name()),
    }
}

fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or_default()
}

/// What clap adds to the text of an argument: its variable, its default, and the values that it may have, unless the
/// long text describes them.
fn notes(arg: &Arg, headings: &ClapHeadings, long: bool) -> Vec<String> {
    let mut notes = Vec::new();
    let mut note = |heading: &str, value: String| notes.push(format!("[{heading}：{value}]"));
    if let (Some(variable), false) = (arg.get_env(), arg.is_hide_env_set()) {
        note(&headings.environment, variable.to_string_lossy().into_owned());
    }
    if !arg.get_action().takes_values() {
        return notes;
    }
    let defaults: Vec<_> = arg.get_default_values().iter().map(|value| value.to_string_lossy()).collect();
    if !defaults.is_empty() && !arg.is_hide_default_value_set() {
        note(&headings.default, defaults.join(" "));
    }
    let values = arg.get_possible_values();
    let described = long && values.iter().any(|value| value.get_help().is_some());
    let values: Vec<_> = values.iter().filter(|value| !value.is_hide_set()).map(PossibleValue::get_name).collect();
    if !values.is_empty() && !described && !arg.is_hide_possible_values_set() {
        note(&headings.values, values.join(", "));
    }
    notes
}

/// clap's own order, with Chinese headings.
fn template(command: &Command, headings: &ClapHeadings) -> StyledStr {
    let styles = command.get_styles();
    let (usage, header) = (styles.get_usage(), styles.get_header());
    let mut template = format!("{{about-with-newline}}\n{usage}{}：{usage:#}{{usage}}", headings.usage);
    let mut section = |heading: &str, content: &str| {
        template.push_str(&format!("\n\n{header}{heading}：{header:#}\n{{{content}}}"));
    };
    if command.get_subcommands().any(|child| !child.is_hide_set()) {
        section(&headings.commands, "subcommands");
    }
    if command.get_positionals().any(|arg| !arg.is_hide_set()) {
        section(&headings.arguments, "positionals");
    }
    section(&headings.options, "options");
    template.push_str("{after-help}");
    template.into()
}
