//! rpm's database of installed packages: the SQLite file `rpmdb.sqlite`, whose table `Packages` has a header for each.
//!
//! Databases of Berkeley DB and of ndb, which older distributions have, are not read.

mod header;
mod sqlite;

use super::package::{DatabaseError, Package, PackageList};
pub use sqlite::PageSource;
use sqlite::{SqliteFile, Value};

/// The installed packages of an `rpmdb.sqlite`, sorted.
pub fn read(file: &dyn PageSource) -> Result<Vec<Package>, DatabaseError> {
    let database = SqliteFile::open(file)?;
    let root = database.table("Packages")?.ok_or(DatabaseError::Shape { what: "it has no table Packages" })?;
    let mut list = PackageList::default();
    database.rows(root, &mut |row| match row.get(1) {
        Some(Value::Bytes(blob)) => header::read(blob).map_or(Ok(()), |package| list.add(package)),
        _ => Err(DatabaseError::Shape { what: "a row of its table Packages has no header" }),
    })?;
    Ok(list.finish())
}
