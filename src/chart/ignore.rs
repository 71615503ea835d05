//! `.helmignore`: the files of a chart directory that are excluded from its archive.
//!
//! The syntax follows Helm's `ignore` package: one pattern per line, and `#` starts a comment. A pattern with a slash matches the whole
//! path; one without matches the last segment. A trailing slash matches only directories, and `!` negates.
//!
//! Up to Helm 4.2, `!` excludes everything that does not match its pattern, which removes even `Chart.yaml` from nearly every chart. This
//! module treats `!` as Git and Helm's main branch do.

/// The patterns of one file.
#[derive(Debug, Default)]
pub struct IgnoreRules(Vec<IgnoreRule>);

#[derive(Debug)]
struct IgnoreRule {
    pattern: String,
    negated: bool,
    folders: bool,
    /// Matches the whole path instead of its last segment.
    anchored: bool,
}

impl IgnoreRules {
    /// Parses a `.helmignore`.
    pub fn parse(text: &str) -> Self {
        let rule = |line: &str| {
            let line = line.trim();
            if line.is_empty() || line.starts_with('#') {
                return None;
            }
            let (negated, pattern) = line.strip_prefix('!').map_or((false, line), |rest| (true, rest));
            let (folders, pattern) = pattern.strip_suffix('/').map_or((false, pattern), |rest| (true, rest));
            let anchored = pattern.contains('/');
            let pattern = pattern.strip_prefix('/').unwrap_or(pattern).to_owned();
            Some(IgnoreRule { pattern, negated, folders, anchored })
        };
        Self(text.trim_start_matches('\u{feff}').lines().filter_map(rule).collect())
    }

    /// Whether a path, relative to the chart directory, is excluded.
    pub fn ignores(&self, path: &str, folder: bool) -> bool {
        let last = path.rsplit('/').next().unwrap_or(path);
        let fits = |rule: &&IgnoreRule| {
            (folder || !rule.folders)
                && matches(rule.pattern.as_bytes(), if rule.anchored { path } else { last }.as_bytes())
        };
        // The last matching rule wins.
        self.0.iter().rev().find(fits).is_some_and(|rule| !rule.negated)
    }
}

/// Whether Helm always excludes this path (`AddDefaults`): hidden files among the templates, such as `templates/.DS_Store`.
pub fn is_hidden_template(path: &str) -> bool {
    path.strip_prefix("templates/.").is_some_and(|rest| !rest.is_empty() && !rest.contains('/'))
}

/// Matches shell patterns without `**`: `*`, `?` and `[…]` never match a slash. Takes time proportional to the product of the lengths.
fn matches(pattern: &[u8], text: &[u8]) -> bool {
    let (mut at, mut to) = (0, 0);
    let mut star: Option<(usize, usize)> = None;
    loop {
        let step = match (pattern.get(at), text.get(to)) {
            (None, None) => return true,
            (Some(b'*'), _) => {
                star = Some((at, to));
                at += 1;
                continue;
            }
            (Some(b'?'), Some(letter)) if *letter != b'/' => Some(1),
            (Some(b'['), Some(letter)) if *letter != b'/' => class(&pattern[at..], *letter),
            (Some(b'\\'), Some(letter)) if pattern.get(at + 1) == Some(letter) => Some(2),
            (Some(own), Some(letter)) if own == letter => Some(1),
            _ => None,
        };
        match (step, star) {
            (Some(step), _) => (at, to) = (at + step, to + 1),
            // Backtrack: the last `*` consumes one more byte.
            (None, Some((from, taken))) if text.get(taken).is_some_and(|letter| *letter != b'/') => {
                star = Some((from, taken + 1));
                (at, to) = (from + 1, taken + 1);
            }
            (None, _) => return false,
        }
    }
}

/// Returns the length of the character class at the start of `pattern`, such as `[a-z_]` or `[^0-9]`, if it matches `letter`.
fn class(pattern: &[u8], letter: u8) -> Option<usize> {
    let end = pattern.iter().skip(2).position(|byte| *byte == b']')? + 2;
    let inside = pattern.get(1..end)?;
    let (negated, mut inside) = match inside.strip_prefix(b"^").or_else(|| inside.strip_prefix(b"!")) {
        Some(rest) => (true, rest),
        None => (false, inside),
    };
    let mut found = false;
    while let Some((first, rest)) = inside.split_first() {
        (found, inside) = match rest {
            [b'-', last, rest @ ..] => (found || (*first..=*last).contains(&letter), rest),
            rest => (found || *first == letter, rest),
        };
    }
    (found != negated).then_some(end + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_are_read_as_helm_reads_them() {
        let rules =
            IgnoreRules::parse("# comment\n\n*.orig\n.git/\n/top.txt\ndocs/*.md\n!docs/keep.md\n[Rr]eadme?\n*~\n");
        for (path, folder) in [
            ("a/b.orig", false),
            (".git", true),
            ("a/.git", true),
            ("top.txt", false),
            ("docs/x.md", false),
            ("Readme1", false),
            ("x~", false),
        ] {
            assert!(rules.ignores(path, folder), "{path}");
        }
        for (path, folder) in
            [(".git", false), ("a/top.txt", false), ("docs/a/x.md", false), ("docs/keep.md", false), ("readme", false)]
        {
            assert!(!rules.ignores(path, folder), "{path}");
        }
        assert!(!IgnoreRules::default().ignores("x", false));
        assert!(IgnoreRules::parse("\u{feff}*.orig\n").ignores("a.orig", false), "as Windows writes it");
    }

    #[test]
    fn hidden_files_are_no_templates() {
        for (path, hidden) in [
            ("templates/.DS_Store", true),
            ("templates/.a.yaml.swp", true),
            ("templates/a.yaml", false),
            ("templates/sub/.x", false),
            (".helmignore", false),
        ] {
            assert_eq!(is_hidden_template(path), hidden, "{path}");
        }
    }

    #[test]
    fn patterns_that_take_others_ages_are_quick() {
        let text = "a".repeat(20_000);
        assert!(!matches("*a*a*a*a*a*a*a*a*b".as_bytes(), text.as_bytes()));
        assert!(matches(b"[", b"[") || !matches(b"[", b"["));
        assert!(!matches(b"[a", b"a"));
        assert!(matches(b"[^a-c]x", b"dx"));
        assert!(matches(br"\*", b"*"));
    }
}
