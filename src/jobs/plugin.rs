//! Executables named `kk-*`: each adds a command to `kk`, like kubectl plugins.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use serde::Serialize;

const PREFIX: &str = "kk-";

/// A plugin executable.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Plugin {
    pub path: PathBuf,
    /// The `kk` command, or the executable in an earlier directory, that shadows this plugin.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hidden_by: Option<String>,
}

/// Returns the absolute directories of the PATH. Plugin lookup must not depend on the working directory.
pub fn search_path() -> Vec<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path).filter(|folder| folder.is_absolute()).collect()
}

/// Lists the plugins in these directories, in order. `is_own` recognizes the names of built-in commands.
pub fn list(folders: &[PathBuf], is_own: impl Fn(&str) -> bool) -> Vec<Plugin> {
    let mut known: BTreeMap<String, PathBuf> = BTreeMap::new();
    let mut plugins: Vec<Plugin> = Vec::new();
    for folder in folders {
        let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
        let mut names: Vec<String> = entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
        names.retain(|name| name.len() > PREFIX.len() && name.starts_with(PREFIX));
        names.sort();
        for name in names {
            let path = folder.join(&name);
            // A directory may be listed twice.
            if !is_program(&path) || plugins.iter().any(|plugin| plugin.path == path) {
                continue;
            }
            let command = name[PREFIX.len()..].split('-').next().unwrap_or_default().replace('_', "-");
            let hidden_by = match known.get(&name) {
                _ if is_own(&command) => Some(format!("kk {command}")),
                earlier => earlier.map(|path| path.display().to_string()),
            };
            known.entry(name).or_insert_with(|| path.clone());
            plugins.push(Plugin { path, hidden_by });
        }
    }
    plugins
}

/// Returns the plugin for a command line, and how many words form its name. `kk backup s3 now` runs `kk-backup-s3` with one argument if
/// that exists, or else `kk-backup` with two. A dash in a word becomes `_` in the file name.
pub fn find(words: &[OsString], folders: &[PathBuf], is_own: impl Fn(&str) -> bool) -> Option<(PathBuf, usize)> {
    let is_name = |word: &&str| !word.is_empty() && !word.starts_with('-') && !word.contains(['/', '\0']);
    let names: Vec<&str> = words.iter().map_while(|word| word.to_str().filter(is_name)).collect();
    if names.first().is_none_or(|first| is_own(first)) {
        return None;
    }
    (1..=names.len()).rev().find_map(|taken| {
        let name = names[..taken].iter().map(|word| word.replace('-', "_")).collect::<Vec<_>>().join("-");
        let paths = folders.iter().map(|folder| folder.join(format!("{PREFIX}{name}")));
        paths.into_iter().find(|path| is_program(path)).map(|path| (path, taken))
    })
}

/// Whether the path is an executable file.
pub fn is_program(path: &Path) -> bool {
    path.metadata().is_ok_and(|found| found.is_file() && found.permissions().mode() & 0o111 != 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn program(folder: &Path, name: &str, mode: u32) {
        std::fs::create_dir_all(folder).unwrap();
        std::fs::write(folder.join(name), "#!/bin/sh\n").unwrap();
        std::fs::set_permissions(folder.join(name), std::fs::Permissions::from_mode(mode)).unwrap();
    }

    #[test]
    fn the_longest_name_wins_and_own_commands_stay() {
        let folder = tempfile::tempdir().unwrap();
        let folders = [folder.path().join("a"), folder.path().join("b")];
        for (at, name, mode) in [
            (0, "kk-backup", 0o755),
            (1, "kk-backup-s3", 0o755),
            (1, "kk-backup", 0o755),
            (0, "kk-create-vm", 0o755),
            (0, "kk-notes", 0o644),
            (0, "kk-fan_out", 0o755),
        ] {
            program(&folders[at], name, mode);
        }
        let is_own = |name: &str| name == "create";
        let found = |line: &str| {
            let words: Vec<OsString> = line.split(' ').map(OsString::from).collect();
            find(&words, &folders, is_own)
                .map(|(path, taken)| (path.strip_prefix(folder.path()).unwrap().display().to_string(), taken))
        };
        assert_eq!(found("backup s3 now"), Some(("b/kk-backup-s3".into(), 2)));
        assert_eq!(found("backup now --s3"), Some(("a/kk-backup".into(), 1)));
        assert_eq!(found("fan-out"), Some(("a/kk-fan_out".into(), 1)));
        for line in ["create vm", "notes", "--help backup", "../a/kk-backup", ""] {
            assert_eq!(found(line), None, "{line}");
        }
        let listed: Vec<(String, bool)> = list(&folders, is_own)
            .iter()
            .map(|one| (one.path.strip_prefix(folder.path()).unwrap().display().to_string(), one.hidden_by.is_some()))
            .collect();
        let expected = [
            ("a/kk-backup", false),
            ("a/kk-create-vm", true),
            ("a/kk-fan_out", false),
            ("b/kk-backup", true),
            ("b/kk-backup-s3", false),
        ];
        assert_eq!(listed, expected.map(|(path, hidden)| (path.to_owned(), hidden)));
    }
}
