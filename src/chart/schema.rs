//! The JSON schemas of a chart's values. Helm downloads what they refer to, which fails inside the air gap.

use std::io::Read;
use std::sync::LazyLock;

use flate2::read::MultiGzDecoder;
use regex::Regex;

use super::archive::{LONGEST_FILE, MOST_UNPACKED};
use crate::printable;

/// The flag with which Helm 3.16 and later ignore schemas.
pub const SKIP: &str = "--skip-schema-validation";
/// Maximum nesting depth of subcharts.
const DEEPEST: usize = 4;

/// The first URL that a schema of this archive, or of a chart in it, refers to.
pub fn remote_reference(chart: &[u8]) -> Option<String> {
    let mut budget = MOST_UNPACKED;
    search(chart, 0, &mut budget)
}

/// `budget`: how many bytes may still be unpacked.
fn search(chart: &[u8], depth: usize, budget: &mut u64) -> Option<String> {
    static REFERENCE: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r#""\$ref"\s*:\s*"(https?:[^"]*)""#).ok());
    let mut archive = tar::Archive::new(MultiGzDecoder::new(chart).take(*budget));
    for entry in archive.entries().ok()?.map_while(Result::ok) {
        let (path, mut bytes) = (String::from_utf8_lossy(&entry.path_bytes()).into_owned(), Vec::new());
        *budget = budget.checked_sub(entry.size().saturating_add(512))?;
        let is_chart = path.ends_with(".tgz") && depth < DEEPEST;
        if !(is_chart || path.ends_with("/values.schema.json"))
            || entry.take(LONGEST_FILE).read_to_end(&mut bytes).is_err()
        {
            continue;
        }
        let found = match is_chart {
            true => search(&bytes, depth + 1, budget),
            false => REFERENCE
                .as_ref()?
                .captures(&String::from_utf8_lossy(&bytes))
                .map(|found| printable::address(&found[1])),
        };
        if found.is_some() {
            return found;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chart::folder::archive;

    #[test]
    fn a_reference_is_found_in_a_packed_dependency() {
        let chart = |path: &str, content: &[u8]| archive("web", [(path.to_owned(), content)]).unwrap();
        let local = br##"{"$schema": "https://json-schema.org/draft-07/schema", "$ref": "#/a"}"##;
        assert_eq!(remote_reference(&chart("values.schema.json", local)), None);
        let inner = chart("values.schema.json", br#"{"a": {"$ref" : "https://schemas.example/k8s.json"}}"#);
        assert_eq!(remote_reference(&chart("charts/db-1.tgz", &inner)).unwrap(), "https://schemas.example/k8s.json");
    }
}
