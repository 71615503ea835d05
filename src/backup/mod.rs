//! Application backups outside the cluster: the encrypted file and its destinations.

pub mod archive;
pub mod directory;
pub mod s3;

use std::io::{self, Write};

/// The suffix of a backup file name, after the ID.
pub const SUFFIX: &str = ".tar.age";

/// A file that is being written. It gets its name only on commit, and is discarded if it is dropped before.
pub trait Upload: Write + Send {
    fn commit(&mut self) -> io::Result<()>;
}

/// A backup at a destination.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StoredBackup {
    pub id: String,
    pub size: u64,
}

impl StoredBackup {
    /// Returns `None` for a file that `kk` did not name. Retention never deletes such files.
    pub fn of_file(name: &str, size: u64) -> Option<Self> {
        let id = name.strip_suffix(SUFFIX).filter(|id| taken(id).is_some())?;
        Some(Self { id: id.to_owned(), size })
    }
}

/// A new ID such as `20261226-020000-9f3a`: the time in UTC, and four random digits. IDs sort by time.
pub fn new_id(now: time::OffsetDateTime, random: u16) -> String {
    let format = time::macros::format_description!("[year][month][day]-[hour][minute][second]");
    format!("{}-{random:04x}", now.format(&format).unwrap_or_default())
}

/// Returns the time in an ID as Unix seconds.
pub fn taken(id: &str) -> Option<i64> {
    let (time, random) = id.rsplit_once('-')?;
    let format = time::macros::format_description!("[year][month][day]-[hour][minute][second]");
    let time = time::PrimitiveDateTime::parse(time, &format).ok()?;
    (random.len() == 4 && random.bytes().all(|digit| digit.is_ascii_hexdigit()))
        .then(|| time.assume_utc().unix_timestamp())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_with_an_id_are_backups() {
        let id = new_id(time::OffsetDateTime::from_unix_timestamp(1_798_250_400).unwrap(), 0x9f);
        assert_eq!((id.as_str(), taken(&id)), ("20261226-020000-009f", Some(1_798_250_400)));
        assert!(StoredBackup::of_file(&format!("{id}{SUFFIX}"), 1).is_some());
        for other in ["mine.tar.age", "20261226-020000-009f.tar.age.part", "20261226-020000-../x.tar.age"] {
            assert_eq!(StoredBackup::of_file(other, 1), None, "{other}");
        }
    }
}
