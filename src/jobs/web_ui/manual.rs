//! The manual as HTML: `/en/docs/` lists or searches it, and `/en/docs/TOPIC` is a page. Pure.

use minijinja::value::Value;
use minijinja::{Error, context};
use percent_encoding::percent_decode_str;
use time::UtcOffset;

use crate::html::Page;
use crate::language::Language;
use crate::manual;

/// Renders a topic, or the index if it is empty. `query` is that of the URL. Returns `None` for an unknown topic.
pub fn page(topic: &str, query: &str, language: Language) -> Option<Result<String, Error>> {
    let words = query.strip_prefix("q=").unwrap_or_default().replace('+', " ");
    let words = percent_decode_str(&words).decode_utf8_lossy();
    let (body, listed) = match (topic, words.trim()) {
        ("", "") => (String::new(), manual::pages(language)),
        ("", words) => (String::new(), manual::search(words, language)),
        (topic, _) => (manual::html(&manual::find(topic, language)?), Vec::new()),
    };
    let listed: Vec<Value> =
        listed.iter().map(|one| context! { name => one.name(), heading => one.heading.clone() }).collect();
    let values = context! {
        topic => topic,
        words => words.to_string(),
        body => Value::from_safe_string(body),
        listed => listed,
    };
    Some(Page::Manual.render(values, language, UtcOffset::UTC))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(topic: &str, query: &str) -> Option<String> {
        page(topic, query, Language::Chinese).map(Result::unwrap)
    }

    #[test]
    fn pages_and_search_results_are_shown_and_the_query_stays_text() {
        assert!(shown("etcd", "").unwrap().contains("<h2 id=\"灾难恢复\">"));
        assert!(shown("", "q=%E7%AB%AF%E5%8F%A3").unwrap().contains("href=\"create-cluster#端口\""));
        assert!(!shown("", "q=%22%3E%3Cscript%3E").unwrap().contains("<script>"));
        assert_eq!(shown("../../etc/passwd", ""), None);
    }
}
