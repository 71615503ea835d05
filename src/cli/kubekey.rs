//! Command lines of KubeKey 3: what `kk` names otherwise is taken as it is meant, or answered with what takes its place.

use std::ffi::OsString;

/// What becomes of a flag.
enum Meaning {
    /// This flag says it.
    Flag(&'static str),
    /// The flag is not needed, for this reason.
    Needless(&'static str),
    /// kk has no equivalent; the text says what to do instead.
    Refused(&'static str),
}
use Meaning::{Flag, Needless, Refused};

const KUBESPHERE: &str =
    "set kubesphere: {enabled: true} in the cluster file, and name the addon kubesphere in the manifest";

/// Flags by the command that has them (an empty one: every command), with whether a value follows.
const FLAGS: &[(&str, &str, bool, Meaning)] = &[
    ("", "--namespace", true, Needless("kk keeps the state of a cluster beside the cluster file")),
    (
        "artifact export",
        "--download-cmd",
        true,
        Refused("kk downloads by itself. Name mirrors with --mirror and a proxy with HTTPS_PROXY"),
    ),
    ("artifact export", "--image-start-index", true, Needless("the next export continues an interrupted one")),
    ("artifact export", "--skip-remove-artifact", false, Needless("downloads stay in the cache; see kk cache")),
    (
        "artifact export",
        "--image-transport",
        true,
        Refused("kk takes images from registries. Push local images to one first"),
    ),
    ("artifact images push", "--images-dir", true, Refused("kk pushes straight from the bundle. Name it with -a")),
    ("artifact images push", "--image-transport", true, Needless("kk pushes straight from the bundle")),
    ("create config", "--with-kubesphere", false, Refused(KUBESPHERE)),
    ("create cluster", "--ignore-err", false, Flag("--skip-failed-hosts")),
    ("create cluster", "--with-kubesphere", false, Refused(KUBESPHERE)),
    ("create cluster", "--skip-pull-images", false, Needless("nodes pull only the images that they need and lack")),
    (
        "create cluster",
        "--with-security-enhancement",
        false,
        Needless("only root can read keys and kubeconfigs that kk writes"),
    ),
    ("create cluster", "--download-cmd", true, Needless("everything comes from the bundle")),
    ("add nodes", "--ignore-err", false, Flag("--skip-failed-hosts")),
    ("add nodes", "--skip-pull-images", false, Needless("nodes pull only the images that they need and lack")),
    (
        "add nodes",
        "--container-manager",
        true,
        Refused("write it into the cluster file: spec.kubernetes.containerManager"),
    ),
    ("add nodes", "--download-cmd", true, Needless("everything comes from the bundle")),
    (
        "add nodes",
        "--skip-etcd",
        false,
        Needless("the hosts of spec.roleGroups.etcd are the etcd members, and existing members stay unchanged"),
    ),
    ("delete cluster", "--with-kubernetes", true, Needless("kk checks the state of the hosts")),
    ("upgrade", "--ignore-err", false, Flag("--skip-failed-hosts")),
    ("upgrade", "--with-kubernetes", true, Refused("write the version into the cluster file: spec.kubernetes.version")),
    ("upgrade", "--with-kubesphere", false, Refused(KUBESPHERE)),
    ("upgrade", "--skip-pull-images", false, Needless("nodes pull only the images that they need and lack")),
    ("upgrade", "--skip-dependency-check", false, Refused("name the checks to skip with --ignore")),
    ("upgrade", "--with-etcd", false, Needless("etcd is upgraded with the cluster")),
    ("upgrade", "--download-cmd", true, Needless("everything comes from the bundle")),
    ("init registry", "--download-cmd", true, Needless("everything comes from the bundle")),
];

/// Commands that `kk` has under another name, or not at all.
const COMMANDS: &[(&str, &str)] = &[
    ("alpha create phase", "run kk create cluster again: it continues where it stopped"),
    ("alpha upgrade phase", "run kk upgrade again: it continues where it stopped"),
    (
        "alpha cri migrate",
        "it is called kk cri migrate. Set spec.kubernetes.containerManager to containerd in the cluster file first",
    ),
    ("cluster-info dump", "kk support-bundle packs logs, states and configurations, without secrets"),
];

/// A command line as `kk` reads it, with what to say about it.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Translated {
    pub arguments: Vec<OsString>,
    pub notes: Vec<String>,
}

/// Reads a command line, the program's name first, as a user of KubeKey may have written it.
///
/// # Errors
/// A sentence that says what takes the place of something that `kk` does not have.
pub fn translate(arguments: impl IntoIterator<Item = OsString>) -> Result<Translated, String> {
    let arguments: Vec<OsString> = arguments.into_iter().collect();
    let words = arguments.iter().skip(1).filter_map(|word| word.to_str()).filter(|word| !word.starts_with('-'));
    let words = words.collect::<Vec<_>>().join(" ");
    let begins = |command: &str| words == command || words.starts_with(&format!("{command} "));
    if let Some((command, answer)) = COMMANDS.iter().find(|(command, _)| begins(command)) {
        return Err(format!("kk has no command {command}: {answer}"));
    }
    // KubeKey takes `image` for `images`.
    let words = words.replacen("artifact image ", "artifact images ", 1);
    let begins = |command: &str| command.is_empty() || words == command || words.starts_with(&format!("{command} "));
    let mut translated = Translated::default();
    let mut rest = arguments.into_iter();
    while let Some(argument) = rest.next() {
        let text = argument.to_str().unwrap_or_default();
        let (name, value) = text.split_once('=').map_or((text, None), |(name, value)| (name, Some(value.to_owned())));
        let Some((_, flag, takes_value, meaning)) =
            FLAGS.iter().find(|(command, flag, ..)| begins(command) && *flag == name)
        else {
            translated.arguments.push(argument);
            continue;
        };
        match meaning {
            Flag(own) => {
                let own = value.map_or_else(|| (*own).to_owned(), |value| format!("{own}={value}"));
                translated.arguments.push(own.into());
            }
            Needless(why) => {
                translated.notes.push(format!("{flag} of KubeKey is not needed: {why}."));
                if *takes_value && value.is_none() {
                    rest.next();
                }
            }
            Refused(instead) => return Err(format!("kk has no flag {flag}: {instead}")),
        }
    }
    Ok(translated)
}

#[cfg(test)]
mod tests {
    use clap::{CommandFactory, Parser};

    use super::*;
    use crate::cli::Cli;

    fn line(text: &str) -> Result<Translated, String> {
        translate(text.split_whitespace().map(OsString::from))
    }

    /// What commands cannot do without.
    fn needed(command: &str) -> &'static str {
        match command {
            "create cluster" | "add nodes" | "upgrade" | "init registry" => "-f c.yaml -a b.tar.gz",
            "delete cluster" => "-f c.yaml",
            "artifact images push" => "-a b.tar.gz -f c.yaml",
            "artifact export" => "-m m.yaml",
            _ => "",
        }
    }

    #[test]
    fn every_row_is_answered_or_parses() {
        for (command, flag, takes_value, meaning) in FLAGS {
            let command = if command.is_empty() { "create cluster" } else { command };
            let value = if *takes_value { "value" } else { "" };
            let said = line(&format!("kk {command} {} {flag} {value}", needed(command)));
            match meaning {
                Refused(_) => assert!(said.unwrap_err().starts_with(&format!("kk has no flag {flag}: "))),
                Needless(_) | Flag(_) => {
                    let translated = said.unwrap();
                    assert_eq!(translated.notes.len(), usize::from(matches!(meaning, Needless(_))));
                    Cli::try_parse_from(&translated.arguments)
                        .unwrap_or_else(|error| panic!("{command} {flag}: {error}"));
                }
            }
        }
        for (command, _) in COMMANDS {
            assert!(line(&format!("kk {command} etcd")).is_err());
        }
    }

    #[test]
    fn what_kk_has_under_the_same_name_parses() {
        for same in [
            "kk completion -t zsh",
            "kk completion --type powerShell",
            "kk plugin list --name-only",
            "kk version -o short",
            "kk version -o yaml --show-supported-k8s",
        ] {
            Cli::try_parse_from(line(same).unwrap().arguments).unwrap_or_else(|error| panic!("{same}: {error}"));
        }
    }

    #[test]
    fn no_flag_of_kks_own_is_taken_for_kubekeys() {
        let root = Cli::command();
        for (command, flag, ..) in FLAGS.iter().filter(|(command, ..)| !command.is_empty()) {
            let own = command.split(' ').try_fold(&root, |command, word| command.find_subcommand(word)).unwrap();
            let has = |long: &str| own.get_arguments().any(|argument| argument.get_long() == Some(long));
            assert!(!has(flag.trim_start_matches('-')), "kk {command} has {flag}");
        }
    }

    #[test]
    fn other_command_lines_stay_as_they_are() {
        let same = "kk create cluster -f a.yaml -a=b --yes";
        let arguments = same.split_whitespace().map(OsString::from).collect();
        assert_eq!(line(same), Ok(Translated { arguments, notes: Vec::new() }));
        let both = line("kk create cluster --skip-pull-images --download-cmd=x -f a.yaml").unwrap();
        assert_eq!((both.arguments.len(), both.notes.len()), (5, 2));
    }
}
