//! Lists of the manual's topics and sections.

use super::table::table;
use crate::manual::Section;
use crate::say;

pub fn manual_index(sections: &[Section]) -> String {
    let rows = sections.iter().map(|section| [section.name(), section.heading.clone()]);
    let list = table(&["topic", "title"], rows);
    say!("{list}\n\nkk docs TOPIC prints one.", list)
}
