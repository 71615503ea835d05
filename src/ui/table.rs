//! Borderless tables, readable by people and by `awk`.

use comfy_table::{ContentArrangement, Table, presets};

use crate::language::lines::cells;
use crate::language::word;
use crate::printable;

/// Width of the name column, in terminal cells.
const LABEL: usize = 11;

/// Rows under headers, in aligned columns two spaces apart, never wrapped.
pub fn table<R>(headers: &[&str], rows: impl IntoIterator<Item = R>) -> String
where
    R: IntoIterator<Item: Into<String>>,
{
    let mut table = Table::new();
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Disabled);
    table.set_header(headers.iter().map(|header| word(header).to_uppercase()).collect::<Vec<_>>());
    for row in rows {
        table.add_row(row.into_iter().map(|cell| printable::value(&cell.into())).collect::<Vec<_>>());
    }
    for column in table.column_iter_mut() {
        column.set_padding((0, 2));
    }
    table.trim_fmt()
}

/// Names and values, a line each, with the values in one column.
pub fn labelled<'a>(rows: impl IntoIterator<Item = (&'a str, String)>) -> String {
    let line = |(name, value): (&str, String)| {
        let name = word(name);
        let space = LABEL.saturating_sub(cells(&name)).max(1);
        format!("{name}{:space$}{value}", "")
    };
    rows.into_iter().map(line).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_aligned() {
        let text = table(&["name", "version"], [["kubeadm", "v1.36.2"], ["etcd", "v3.6.1"]]);
        insta::assert_snapshot!(text, @r"
        NAME     VERSION
        kubeadm  v1.36.2
        etcd     v3.6.1
        ");
    }
}
