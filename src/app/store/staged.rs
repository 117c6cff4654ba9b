//! The replacement of a file that an editor may save at any moment.

use std::fs;
use std::path::{Path, PathBuf};

use tempfile::NamedTempFile;

use super::atomic::{prepared, publish, sweep};
use super::error::Error;
use super::identity::resolve;

/// A new text that is complete on disk, beside its file.
pub(crate) struct Staged<'a> {
    temp: NamedTempFile,
    target: PathBuf,
    path: &'a Path,
    /// The text that the new one was made from.
    old: &'a str,
}

impl<'a> Staged<'a> {
    pub(crate) fn new(path: &'a Path, old: &'a str, new: &str) -> Result<Self, Error> {
        let target = resolve(path)?;
        sweep(&target);
        Ok(Self { temp: prepared(&target, path, new.as_bytes())?, target, path, old })
    }

    /// Whether the file still has the text that was read.
    pub(crate) fn is_current(&self) -> bool {
        fs::read(&self.target).is_ok_and(|now| now == self.old.as_bytes())
    }

    /// Replaces the file, and returns false instead if it has changed. Editors take no lock, so the comparison comes
    /// directly before the rename.
    pub(crate) fn commit(self) -> Result<bool, Error> {
        if !self.is_current() {
            return Ok(false);
        }
        publish(self.temp, &self.target, self.path).map(|()| true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_save_of_an_editor_in_between_stays() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("rfc.md");
        fs::write(&path, "old").unwrap();
        let staged = Staged::new(&path, "old", "new").unwrap();
        assert_eq!(fs::read_to_string(&path).unwrap(), "old");
        fs::write(&path, "mine").unwrap();
        assert!(!staged.commit().unwrap());
        assert_eq!(fs::read_to_string(&path).unwrap(), "mine");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }
}
