//! Resolves an output path that the user gives, for example with `-o`.

use std::io;
use std::path::{Path, PathBuf};

use rustix::fs::{Access, access};

use super::leftover::{check_link, kind};

/// Maximum number of symlinks to follow.
const MOST_LINKS: usize = 8;

/// Why an output path cannot be written.
#[derive(Debug, thiserror::Error)]
pub enum OutputError {
    #[error("{} is a chain of links without a file", .0.display())]
    Links(PathBuf),
    #[error("{} is {}, but kk writes only plain files", .0.display(), .1)]
    Kind(PathBuf, &'static str),
    #[error("{} cannot be written: there is no directory {}", .0.display(), .1.display())]
    NoFolder(PathBuf, PathBuf),
    #[error("{} cannot be written: in the directory {} nothing can be: {}", .0.display(), .1.display(), .2)]
    Unwritable(PathBuf, PathBuf, #[source] io::Error),
    #[error("{} cannot be read: {}", .0.display(), .1)]
    Unseen(PathBuf, #[source] io::Error),
}

/// Where an output is written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutputFile {
    /// The given path, or its target if it is a symlink.
    pub path: PathBuf,
    /// A file exists at the path and would be replaced.
    pub is_there: bool,
}

/// Resolves an output path. Outputs are written to a temporary file and renamed, so symlinks are followed here: the link stays and its
/// target is replaced. Does not follow a symlink that another user planted.
pub fn find_output(named: &Path) -> Result<OutputFile, OutputError> {
    let mut path = named.to_owned();
    for _ in 0..MOST_LINKS {
        let unseen = |error| OutputError::Unseen(path.clone(), error);
        let is_there = match path.symlink_metadata() {
            Ok(found) if found.is_symlink() => {
                check_link(&path, &found).map_err(unseen)?;
                let target = std::fs::read_link(&path).map_err(unseen)?;
                path = path.parent().map_or(target.clone(), |folder| folder.join(target));
                continue;
            }
            Ok(found) if !found.is_file() => return Err(OutputError::Kind(path, kind(found.file_type()))),
            Ok(_) => true,
            Err(error) if error.kind() == io::ErrorKind::NotFound => false,
            Err(error) => return Err(unseen(error)),
        };
        let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
        if !folder.is_dir() {
            return Err(OutputError::NoFolder(named.to_owned(), folder.to_owned()));
        }
        if let Err(error) = access(folder, Access::WRITE_OK | Access::EXEC_OK) {
            return Err(OutputError::Unwritable(named.to_owned(), folder.to_owned(), error.into()));
        }
        return Ok(OutputFile { path, is_there });
    }
    Err(OutputError::Links(named.to_owned()))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn a_link_leads_to_the_place_and_stays() {
        let folder = tempfile::tempdir().unwrap();
        let (file, link, loops) = (folder.path().join("file"), folder.path().join("link"), folder.path().join("loop"));
        let found = |path: &Path| find_output(path).unwrap();
        assert_eq!(found(&file), OutputFile { path: file.clone(), is_there: false });
        // A dangling symlink.
        symlink("file", &link).unwrap();
        assert_eq!(found(&link), OutputFile { path: file.clone(), is_there: false });
        crate::disk::create_new(&file, crate::disk::FileAccess::Readable).unwrap();
        assert_eq!(found(&link), OutputFile { path: file.clone(), is_there: true });
        symlink("loop", &loops).unwrap();
        assert!(matches!(find_output(&loops), Err(OutputError::Links(_))));
    }

    #[test]
    fn only_a_plain_file_in_a_folder_is_written() {
        let folder = tempfile::tempdir().unwrap();
        let said = |path: &Path| find_output(path).unwrap_err().to_string();
        assert_eq!(said(Path::new("/dev/null")), "/dev/null is a device, but kk writes only plain files");
        assert!(said(folder.path()).ends_with("is a directory, but kk writes only plain files"));
        assert!(said(&folder.path().join("none/file")).contains("none/file cannot be written: there is no directory "));
        // Not even root can write there.
        assert!(said(Path::new("/proc/self/out.tar")).starts_with("/proc/self/out.tar cannot be written: "));
    }
}
