//! `kk docs`

use crate::error::{JobError, Kind};
use crate::language::Language;
use crate::{manual, printable, ui};

/// Read and search the manual, without a network
///
/// Without arguments, lists the topics. With a topic, such as etcd or create-cluster#ports, prints it. With other words, lists the
/// sections that contain all of them. kk ui shows the manual in a browser.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// A topic, or words to search for
    #[arg(value_name = "TOPIC")]
    words: Vec<String>,
    /// Search for the words even if they are a topic
    #[arg(long, requires = "words")]
    search: bool,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let (query, language) = (args.words.join(" "), Language::spoken());
    if query.is_empty() {
        return ui::print_line(&ui::manual_index(&manual::pages(language)));
    }
    if let Some(section) = manual::find(&query, language).filter(|_| !args.search) {
        return ui::print_line(&manual::text(&section));
    }
    match manual::search(&query, language).as_slice() {
        [] => Err(JobError::new(Kind::Usage, format!("the manual has nothing about {:?}", printable::value(&query)))
            .hint("try fewer words; kk docs lists all topics")),
        [best, ..] if !args.search && best.heading.to_lowercase() == query.to_lowercase() => {
            ui::print_line(&manual::text(best))
        }
        found => ui::print_line(&ui::manual_index(found)),
    }
}
