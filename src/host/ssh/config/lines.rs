//! Parses one configuration file into blocks, each with the conditions under which it applies.

use std::sync::Arc;

use super::words::{arguments, keyword};

/// The conditions and settings of one block.
#[derive(Clone, Debug)]
pub(super) struct SshConfigBlock {
    /// All must match. A file included from a block inherits that block's conditions.
    pub conditions: Vec<Condition>,
    pub entries: Vec<SshConfigSetting>,
}

/// The condition in the first line of a block.
#[derive(Clone, Debug)]
pub(super) enum Condition {
    /// A `Host` line: at least one pattern matches, and no pattern that starts with `!` does.
    Host(Arc<[String]>),
    /// A `Match` line with unsupported criteria.
    Never,
}

/// A supported setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SshConfigSetting {
    HostName(String),
    Port(u16),
    User(String),
    IdentityFile(String),
    /// A `ProxyCommand` is stored as `none`, because whichever of the two options comes first overrides the other.
    ProxyJump(String),
}

/// An item of a file, in file order.
#[derive(Debug)]
pub(super) enum SshConfigItem {
    Block(SshConfigBlock),
    /// Files to include here, with the conditions of the enclosing block.
    Include {
        conditions: Vec<Condition>,
        patterns: Vec<String>,
    },
}

/// A line that cannot be parsed.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct BadLine {
    /// 1-based.
    pub line: usize,
    pub reason: String,
}

/// Parses a file. `outer` has the conditions of the block that includes it.
pub(super) fn pieces(text: &str, outer: &[Condition]) -> Result<Vec<SshConfigItem>, BadLine> {
    let mut pieces = Vec::new();
    let mut block = SshConfigBlock { conditions: outer.to_vec(), entries: Vec::new() };
    for (index, line) in text.lines().enumerate() {
        let bad = |reason: &str| BadLine { line: index + 1, reason: reason.to_owned() };
        let Some((keyword, rest)) = keyword(line) else { continue };
        let known =
            ["host", "match", "include", "hostname", "port", "user", "identityfile", "proxyjump", "proxycommand"];
        if !known.contains(&keyword.as_str()) {
            continue;
        }
        // Do not split a command: its quoting follows shell rules.
        if keyword == "proxycommand" {
            block.entries.push(SshConfigSetting::ProxyJump("none".into()));
            continue;
        }
        let words = arguments(rest).map_err(|_| bad("a quote is not closed"))?;
        let Some(first) = words.first().cloned() else { return Err(bad("there is nothing behind the keyword")) };
        let next = |condition: Option<Condition>| {
            let conditions = outer.iter().cloned().chain(condition).collect();
            SshConfigBlock { conditions, entries: Vec::new() }
        };
        match keyword.as_str() {
            "host" => {
                let begun = next(Some(Condition::Host(words.into())));
                pieces.push(SshConfigItem::Block(std::mem::replace(&mut block, begun)));
            }
            "match" => {
                let all = words.len() == 1 && first.eq_ignore_ascii_case("all");
                let begun = next((!all).then_some(Condition::Never));
                pieces.push(SshConfigItem::Block(std::mem::replace(&mut block, begun)));
            }
            "include" => {
                let conditions = block.conditions.clone();
                let rest = SshConfigBlock { conditions: conditions.clone(), entries: Vec::new() };
                pieces.push(SshConfigItem::Block(std::mem::replace(&mut block, rest)));
                pieces.push(SshConfigItem::Include { conditions, patterns: words });
            }
            "port" => match first.parse::<u16>() {
                Ok(port) if port > 0 => block.entries.push(SshConfigSetting::Port(port)),
                _ => return Err(bad("a port is a number from 1 to 65535")),
            },
            "hostname" => block.entries.push(SshConfigSetting::HostName(first)),
            "user" => block.entries.push(SshConfigSetting::User(first)),
            "identityfile" => block.entries.push(SshConfigSetting::IdentityFile(first)),
            "proxyjump" => block.entries.push(SshConfigSetting::ProxyJump(first)),
            _ => {}
        }
    }
    pieces.push(SshConfigItem::Block(block));
    pieces.retain(|piece| !matches!(piece, SshConfigItem::Block(block) if block.entries.is_empty()));
    Ok(pieces)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_line_that_cannot_be_read_is_told() {
        let bad = |text: &str| pieces(text, &[]).map(|_| ()).unwrap_err();
        assert_eq!(
            bad("Host a\n\nPort ssh\n"),
            BadLine { line: 3, reason: "a port is a number from 1 to 65535".into() }
        );
        assert_eq!(bad("Host \"a\nPort 22").line, 1);
        assert_eq!(bad("User # ann").reason, "there is nothing behind the keyword");
        // Unsupported settings are not validated.
        assert!(pieces("SendEnv \"LANG\nProxyCommand sh -c \"x'\nFrobnicate", &[]).is_ok());
    }

    #[test]
    fn an_include_splits_its_block() {
        let read = pieces("Host a\nUser ann\nInclude b c\nPort 2222\n", &[]).unwrap();
        let kinds: Vec<&str> = read
            .iter()
            .map(|piece| match piece {
                SshConfigItem::Block(_) => "block",
                SshConfigItem::Include { .. } => "include",
            })
            .collect();
        assert_eq!(kinds, ["block", "include", "block"]);
    }

    proptest! {
        #[test]
        fn nothing_makes_it_panic(text in "(?s).{0,200}", likely in "((Host|Match|Include|Port|User) [a*?! 0-9]{0,6}\n){0,8}") {
            let _ = (pieces(&text, &[]), pieces(&likely, &[Condition::Never]));
        }
    }
}
