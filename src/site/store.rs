//! The site's files: readable only by the operator, and written atomically.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use secrecy::{ExposeSecret, SecretString};

use crate::disk::{self, DocumentKind, FileAccess};
use crate::install::certs::KeyStore;

/// A directory whose files are secrets.
pub struct SecretFolder(pub PathBuf);

impl KeyStore for SecretFolder {
    fn load(&self, name: &str) -> Result<Option<String>, io::Error> {
        match disk::read_text(&self.0.join(name), DocumentKind::Note) {
            Ok(text) => Ok(Some(text)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        }
    }

    fn save(&self, name: &str, text: &SecretString) -> Result<(), io::Error> {
        write_private(&self.0.join(name), text)
    }

    fn remove(&self, name: &str) -> Result<(), io::Error> {
        match fs::remove_file(self.0.join(name)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
            _ => Ok(()),
        }
    }
}

/// An in-memory overlay on a directory. Writes never reach the disk.
pub struct FolderDraft {
    folder: SecretFolder,
    /// `None` marks a removed file.
    written: RefCell<BTreeMap<String, Option<SecretString>>>,
}

impl FolderDraft {
    /// Creates an empty overlay on a directory.
    pub fn over(folder: SecretFolder) -> Self {
        Self { folder, written: RefCell::default() }
    }
}

impl KeyStore for FolderDraft {
    fn load(&self, name: &str) -> Result<Option<String>, io::Error> {
        match self.written.borrow().get(name) {
            Some(text) => Ok(text.as_ref().map(|text| text.expose_secret().to_owned())),
            None => self.folder.load(name),
        }
    }

    fn save(&self, name: &str, text: &SecretString) -> Result<(), io::Error> {
        self.written.borrow_mut().insert(name.to_owned(), Some(text.clone()));
        Ok(())
    }

    fn remove(&self, name: &str) -> Result<(), io::Error> {
        self.written.borrow_mut().insert(name.to_owned(), None);
        Ok(())
    }
}

/// Makes a directory with mode 0700, parents included.
pub fn private_folder(path: &Path) -> io::Result<()> {
    disk::own_folder(path, FileAccess::Private)
}

/// Writes a file with mode 0600 atomically: to a temporary file, synced, then renamed.
pub fn write_private(path: &Path, text: &SecretString) -> io::Result<()> {
    disk::replace_synced(path, text.expose_secret().as_bytes(), FileAccess::Private)
}
