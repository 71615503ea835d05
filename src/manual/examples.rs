//! The command lines that the manual shows. They are also the examples of `--help`, and the tests of the docs run them.

use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

use super::{ENGLISH, files, render};

/// These pages walk through commands that other pages explain.
const WALKTHROUGHS: [&str; 5] = ["adopt", "first-delivery", "from-kubekey", "from-kubesphere", "getting-started"];

/// What the manual has about one command.
#[derive(Debug, PartialEq, Eq)]
pub struct CommandPage<'a> {
    pub topic: &'static str,
    pub examples: Vec<&'a str>,
}

/// The `kk` command lines of each page.
pub struct Examples(Vec<(&'static str, Vec<String>)>);

impl Examples {
    pub fn of_manual() -> Self {
        Self(ENGLISH.iter().flat_map(files).map(|(topic, markdown)| (topic, command_lines(markdown))).collect())
    }

    /// The page that explains a command such as `etcd backup`. Lines of its `subcommands` are not its examples.
    pub fn page(&self, command: &str, subcommands: &[&str]) -> Option<CommandPage<'_>> {
        let is_example = |line: &&str| {
            let mut words = line.split(' ').skip(1);
            command.split(' ').all(|word| words.next() == Some(word))
                && words.next().is_none_or(|next| !subcommands.contains(&next))
        };
        let pages = self.0.iter().map(|(topic, lines)| CommandPage {
            topic,
            examples: lines.iter().map(String::as_str).filter(is_example).collect(),
        });
        let is_named = |topic: &str| command.split(' ').filter(|word| topic.contains(word)).count();
        pages
            .filter(|page| !page.examples.is_empty())
            .min_by_key(|page| (std::cmp::Reverse(is_named(page.topic)), WALKTHROUGHS.contains(&page.topic)))
    }
}

fn command_lines(markdown: &str) -> Vec<String> {
    let (mut lines, mut prompt) = (Vec::new(), None);
    for event in render::parser(markdown) {
        match (event, prompt) {
            (Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))), _) => {
                prompt =
                    [("sh", ""), ("console", "$ ")].into_iter().find(|(name, _)| **name == *language).map(|one| one.1);
            }
            (Event::End(TagEnd::CodeBlock), _) => prompt = None,
            (Event::Text(text), Some(prompt)) => {
                for line in text.replace("\\\n", " ").lines().filter_map(|line| line.strip_prefix(prompt)) {
                    let words = line.split_whitespace().take_while(|word| *word != "#");
                    let line = words.collect::<Vec<_>>().join(" ");
                    if line.starts_with("kk ") && !lines.contains(&line) {
                        lines.push(line);
                    }
                }
            }
            _ => {}
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_gets_its_own_lines_from_the_page_that_explains_it() {
        let page = "```sh\nkk history \\\n  -f a # all\ncat a\n```\n```console\n$ kk history show 2\nkk history b\n```\n`kk history c`";
        let examples = Examples(vec![("first-delivery", vec!["kk history".into()]), ("nodes", command_lines(page))]);
        let own = CommandPage { topic: "nodes", examples: vec!["kk history -f a"] };
        assert_eq!(examples.page("history", &["show"]), Some(own));
        assert_eq!(examples.page("history show", &[]).unwrap().examples, ["kk history show 2"]);
        assert_eq!(examples.page("hist", &[]), None);
    }
}
