//! The variables of the environment.

use std::fs;
use std::path::Path;

use super::agree;
use crate::docs::pages::checkout;

/// Variable → who reads it, and purpose.
const VARIABLES: &[(&str, &str, &str)] = &[
    ("COLUMNS", "kk", "Width of help texts if the output is not a terminal. Default: 100."),
    (
        "DOCKER_CONFIG",
        "kk",
        "Directory of Docker's `config.json`, whose logins are used for registries without another login. Default: `~/.docker`.",
    ),
    ("HOME", "kk", "Where `~/.ssh/known_hosts`, `~/.ssh/config`, the default SSH keys and the cache are looked for."),
    ("HTTP_PROXY, HTTPS_PROXY, ALL_PROXY, NO_PROXY", "kk", "`kk artifact export` downloads through these proxies."),
    (
        "KK_CACHE",
        "kk, scripts",
        "Directory for everything that can be fetched or built again. `kk artifact export` keeps downloads in its `export` directory. Default: `kk` in `$XDG_CACHE_HOME`, or in `~/.cache`.",
    ),
    (
        "KK_LANG",
        "kk",
        "Language of texts on the terminal: `zh` for Chinese, `en` for English. JSON output is always English. Default: Chinese if `LC_ALL`, `LC_MESSAGES` or `LANG` asks for it in UTF-8, else English. The Linux console has no Chinese characters, so English is the default there.",
    ),
    ("KKLOCALIP", "kk", "The same as `--address` of `kk create cluster` without a cluster file, as with KubeKey."),
    (
        "KKZONE",
        "kk",
        "`cn`: download what `kk` pins [through public mirrors in China](../guide/export.md#mirrors-and-proxies).",
    ),
    ("KK_MIRROR", "kk", "The same as `--mirror` of `kk artifact export`: rules, separated by spaces or commas."),
    (
        "KK_OUTPUT",
        "kk",
        "The same as `--output`: `text` or `json`. `kk artifact export`, whose `--output` is a file, takes it from here.",
    ),
    (
        "KK_SITES",
        "kk",
        "The same as `--sites` of `kk sites` and `kk artifact export`: the directory with the records of your sites.",
    ),
    ("LC_ALL, LC_MESSAGES, LANG", "kk", "The locale. See `KK_LANG`."),
    ("LOGNAME, USER", "kk", "Name of the operator in the site's lock; default user for jump hosts."),
    ("NO_COLOR", "kk", "No colours, if it is set."),
    ("PATH", "kk", "Directories with programs named `kk-*`, each of which is a command."),
    (
        "REGISTRY_AUTH_FILE",
        "kk",
        "A file of logins in podman's format. It has priority over those of Docker and podman.",
    ),
    ("SSH_AUTH_SOCK", "kk", "The SSH agent whose keys are tried."),
    ("TERM", "kk", "`dumb`: plain lines instead of progress bars."),
    ("XDG_CACHE_HOME", "kk", "See `KK_CACHE`."),
    ("XDG_RUNTIME_DIR, XDG_CONFIG_HOME", "kk", "Where podman's logins are looked for: `containers/auth.json`."),
    ("KK_BUNDLE", "scripts/quickstart", "Where the bundle is written. Default: in the lab's directory."),
    (
        "KK_HEADLAMP_IMAGE",
        "scripts/upstream",
        "Copy of Headlamp's image that `build --console` takes, such as `oci-archive:FILE`. Default: the published one.",
    ),
    (
        "KK_LAB",
        "scripts",
        "Directory for the files of labs. Default: `kk/lab` in `$XDG_STATE_HOME`, or in `~/.local/state`.",
    ),
    ("KK_LAB_GATEWAY", "scripts/lab", "If set, hosts have a default route, which leads nowhere."),
    ("KK_LAB_NAMESERVER", "scripts/lab", "What the hosts' `/etc/resolv.conf` names; `none` leaves it empty."),
    ("KK_LAB_SUBNET", "scripts/lab", "The first 24 bits of the lab's addresses. Default: `198.51.100.0`."),
    ("NOTIFY_SOCKET", "kk", "Where a service of systemd says that it is ready. Set by systemd."),
];

#[test]
fn the_environment() {
    let mut page =
        String::from("# Variables of the environment\n\n| variable | who reads it | purpose |\n|---|---|---|\n");
    for (names, reader, meaning) in VARIABLES {
        let names: Vec<String> = names.split(", ").map(|name| format!("`{name}`")).collect();
        page.push_str(&format!("| {} | {reader} | {meaning} |\n", names.join(", ")));
    }
    agree("environment.md", page);
}

#[test]
fn every_variable_that_the_code_reads_is_listed() {
    let mut texts = Vec::new();
    collect(&checkout().join("src"), &mut texts);
    let mut unknown = Vec::new();
    for text in texts {
        for (start, _) in
            ["env::var(\"", "env::var_os(\"", "set(\"", "env = \""].iter().flat_map(|call| text.match_indices(call))
        {
            let name = text[start..].split('"').nth(1).unwrap_or_default();
            let variable = !name.is_empty() && name.chars().all(|letter| letter.is_ascii_uppercase() || letter == '_');
            let listed = VARIABLES.iter().any(|(names, ..)| names.split(", ").any(|known| known == name));
            if variable && !listed && !name.starts_with("CARGO_") && !name.starts_with("KK_TEST_") {
                unknown.push(name.to_owned());
            }
        }
    }
    assert!(unknown.is_empty(), "tests/docs/reference/environment.rs does not know {}", unknown.join(", "));
}

fn collect(folder: &Path, texts: &mut Vec<String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            collect(&path, texts);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            texts.push(fs::read_to_string(path).unwrap());
        }
    }
}
