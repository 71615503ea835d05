//! The Chinese pages show what `kk` prints in Chinese.

use kk::language::{Language, word_in};

use super::pages;

/// What only lines of progress and remarks in English have.
const ENGLISH: [&str; 8] =
    [": done in ", " changed, ", ": no change", "==> Connect", "note: ", "warning: ", "error: ", "hint: "];

#[test]
fn samples_of_output_are_chinese_where_kk_is() {
    let mut faults = Vec::new();
    let pages = pages::all();
    let chinese =
        pages.iter().filter(|page| page.path.starts_with("docs/zh") || page.path.ends_with("README.zh-CN.md"));
    for page in chinese {
        for block in page.blocks().into_iter().filter(|block| ["text", "console"].contains(&block.language.as_str())) {
            for line in block.text.lines().filter(|line| !line.starts_with("$ ")) {
                if let Some(wanted) = in_chinese(line) {
                    faults.push(format!("{}:{}: {line}\n  {wanted}", page.path.display(), block.line));
                }
            }
        }
    }
    assert!(faults.is_empty(), "kk prints these in Chinese:\n{}", faults.join("\n"));
}

/// The line in Chinese; `None` where it is already, or is no text of `kk`.
fn in_chinese(line: &str) -> Option<String> {
    if ENGLISH.iter().any(|english| line.contains(english)) {
        return Some("KK_LANG=zh shows it".to_owned());
    }
    let cells: Vec<&str> = line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect();
    let is_header = line.chars().any(char::is_alphabetic) && *line == line.to_uppercase();
    let told = |cell: &&str| {
        // Roles are names.
        if *cell == "control-plane" {
            return None;
        }
        let cell = if is_header { cell.to_lowercase() } else { (*cell).to_owned() };
        let told = word_in(Language::Chinese, &cell).into_owned();
        (told != cell).then_some(told)
    };
    let all: Vec<Option<String>> = cells.iter().map(told).collect();
    // Headers of other programs have words of their own.
    let is_ours = if is_header { all.iter().all(Option::is_some) } else { all.iter().any(Option::is_some) };
    is_ours.then(|| all.into_iter().flatten().collect::<Vec<_>>().join("  "))
}

#[test]
fn english_output_is_found() {
    assert!(in_chinese("HOST   WHAT    STATE     DETAIL").is_some());
    assert!(in_chinese("node1  -  healthy  123 files, directories, links and units are unchanged").is_some());
    assert!(in_chinese("Connect to 5 hosts: done in 0.6 s").is_some());
    for line in [
        "NAME    STATUS   ROLES           AGE   VERSION",
        "node1   Ready    control-plane   39s   v1.34.3",
        "主机  状态",
    ] {
        assert_eq!(in_chinese(line), None, "{line}");
    }
}
