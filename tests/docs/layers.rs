//! Modules import from their own layer or from a lower one, as the table of `docs/architecture.md` says.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::pages::checkout;

#[test]
fn every_module_has_a_layer_and_imports_nothing_from_a_higher_one() {
    let layers = layers(&fs::read_to_string(checkout().join("docs/architecture.md")).unwrap());
    let mut faults = Vec::new();
    for entry in fs::read_dir(checkout().join("src")).unwrap() {
        let path = entry.unwrap().path();
        let module = path.file_stem().unwrap().to_str().unwrap().to_owned();
        if ["lib", "main"].contains(&module.as_str()) {
            continue;
        }
        let Some(own) = layers.get(&module) else {
            faults.push(format!("module {module} has no row in the table of docs/architecture.md"));
            continue;
        };
        for file in sources(&path) {
            let text = fs::read_to_string(&file).unwrap();
            for other in imports(&text) {
                if layers.get(&other).is_some_and(|layer| layer > own) {
                    faults.push(format!("{} (layer {own}) imports {other}, which is above", file.display()));
                }
            }
        }
    }
    assert!(layers.len() > 20, "the table of docs/architecture.md was not read: {layers:?}");
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_inside_imports_nothing_of_the_connected_side() {
    let connected = connected(&fs::read_to_string(checkout().join("docs/architecture.md")).unwrap());
    assert!(connected.len() > 7, "the sides in docs/architecture.md were not read: {connected:?}");
    let of_them = |path: &str| connected.iter().any(|one| path == one || path.starts_with(&format!("{one}::")));
    let mut faults = Vec::new();
    for file in sources(&checkout().join("src")) {
        let own = module(&file);
        let starts_both = ["cli", "ui", "lib", "main"].iter().any(|one| own.split("::").next() == Some(one));
        if starts_both || of_them(&own) {
            continue;
        }
        let text = fs::read_to_string(&file).unwrap();
        let wrong = paths(&text, &own).into_iter().filter(|path| of_them(path));
        faults.extend(wrong.map(|path| format!("{} imports {path}", file.display())));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn only_the_driver_uses_the_executor() {
    let uses = |file: &PathBuf| fs::read_to_string(file).unwrap().contains("Executor");
    let users: Vec<String> =
        sources(&checkout().join("src")).into_iter().filter(uses).map(|file| module(&file)).collect();
    assert_eq!(users.iter().filter(|user| !user.starts_with("run")).collect::<Vec<_>>(), ["change::execute"]);
}

/// The modules that the page calls connected: in rows of the table, and in lines of their own.
fn connected(page: &str) -> Vec<String> {
    let row = |line: &str| {
        let cells: Vec<&str> = line.split('|').map(str::trim).collect();
        (cells.get(3) == Some(&"connected")).then(|| cells[2].trim_matches('`').to_owned())
    };
    let line = |line: &str| Some(line.strip_prefix("- connected: `")?.strip_suffix('`')?.to_owned());
    page.lines().filter_map(|text| row(text).or_else(|| line(text))).collect()
}

/// `src/jobs/artifact/mod.rs` is `jobs::artifact`.
fn module(file: &Path) -> String {
    let path = file.strip_prefix(checkout().join("src")).unwrap().with_extension("");
    let names: Vec<&str> = path.iter().filter_map(|name| name.to_str()).filter(|name| *name != "mod").collect();
    names.join("::")
}

/// What a file names by `crate::…` and `super::…`, with each name between braces.
fn paths(text: &str, own: &str) -> Vec<String> {
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let lines: Vec<&str> = code.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    let code = lines.join(" ");
    let is_part = |letter: char| letter.is_alphanumeric() || "_:".contains(letter);
    let mut found = Vec::new();
    for root in ["crate::", "super::"] {
        for (at, _) in code.match_indices(root) {
            // The middle of `super::super::` belongs to the path that begins before it.
            if code[..at].ends_with(is_part) {
                continue;
            }
            let path: String = code[at..].chars().take_while(|letter| is_part(*letter)).collect();
            let rest = &code[at + path.len()..];
            let several =
                rest.strip_prefix('{').and_then(|rest| rest.split('}').next()).filter(|_| path.ends_with("::"));
            let names = several.map_or_else(|| vec![""], |names| names.split(',').map(str::trim).collect());
            found.extend(names.into_iter().map(|name| absolute(&format!("{path}{name}"), own)));
        }
    }
    found
}

fn absolute(path: &str, own: &str) -> String {
    let (mut rest, mut base): (&str, Vec<&str>) = match path.strip_prefix("crate::") {
        Some(rest) => (rest, Vec::new()),
        None => (path, own.split("::").collect()),
    };
    while let Some(above) = rest.strip_prefix("super::") {
        base.pop();
        rest = above;
    }
    base.extend(rest.split("::"));
    base.join("::")
}

#[test]
fn a_path_is_found_however_it_is_written() {
    let text = "use crate::{ui, catalog::Catalog};\nuse super::super::artifact::{check, export};\n// crate::fetch\nf(super::one());";
    assert_eq!(
        paths(text, "jobs::registry::push"),
        ["ui", "catalog::Catalog", "jobs::artifact::check", "jobs::artifact::export", "jobs::registry::one"]
    );
}

/// Module → layer, from rows such as `| 3 | `plan` | … |`.
fn layers(page: &str) -> BTreeMap<String, u32> {
    let row = |line: &str| {
        let mut cells = line.strip_prefix('|')?.split('|').map(str::trim);
        let layer = cells.next()?.parse().ok()?;
        Some((cells.next()?.trim_matches('`').to_owned(), layer))
    };
    page.lines().filter_map(row).collect()
}

/// Every Rust file of a module but its tests.
pub fn sources(path: &Path) -> Vec<PathBuf> {
    if path.is_file() {
        return vec![path.to_owned()];
    }
    let mut files = Vec::new();
    for entry in fs::read_dir(path).unwrap() {
        let path = entry.unwrap().path();
        let tests = path.file_stem().is_some_and(|name| name == "tests");
        if !tests && (path.is_dir() || path.extension().is_some_and(|end| end == "rs")) {
            files.extend(sources(&path));
        }
    }
    files
}

/// The modules that a file names by `crate::NAME`, comments and the tests at its end aside.
fn imports(text: &str) -> Vec<String> {
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
    let names = lines.flat_map(|line| line.split("crate::").skip(1));
    names.map(|rest| rest.chars().take_while(|letter| letter.is_alphanumeric() || *letter == '_').collect()).collect()
}

#[test]
fn imports_are_found_where_they_stand() {
    let text = "//! [`crate::ui`]\nuse crate::plan::Plan;\nfn f() { crate::jobs::run() }\n#[cfg(test)]\nmod tests {\nuse crate::cli;\n}";
    assert_eq!(imports(text), ["plan", "jobs"]);
}
