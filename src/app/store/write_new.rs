//! Making a file that must not exist yet, and the copy kept before a migration.

use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use super::atomic::{filled, sync_folder, write_atomic};
use super::error::Error;
use super::identity::{folder, resolve};
use crate::model::brief::schema::{SCHEMA, SCHEMA_FILE, refers_to_schema};

/// Writes a new file, whole or not at all. Where something has that name already, it stays as it is, unless `force`.
///
/// # Errors
/// `Error::Exists` when the name is taken, also by a link.
pub fn create_new(path: &Path, bytes: &[u8], force: bool) -> Result<(), Error> {
    if force { write_atomic(path, bytes) } else { create(path, path, bytes) }
}

/// The same for `target`, which the user calls `path`.
pub(crate) fn create(target: &Path, path: &Path, bytes: &[u8]) -> Result<(), Error> {
    // Claim the name itself: a link there counts as existing, wherever it leads.
    let dir = folder(target);
    if target.symlink_metadata().is_ok() {
        return Err(Error::Exists { path: path.into() });
    }
    let temp = filled(target, path, bytes, None)?;
    match temp.persist_noclobber(target) {
        Ok(_) => sync_folder(dir).map_err(|e| Error::io("save", path, e)),
        Err(e) if e.error.kind() == ErrorKind::AlreadyExists => Err(Error::Exists { path: path.into() }),
        Err(e) => Err(Error::in_folder("save", path, dir, e.error)),
    }
}

/// Writes the schema for editors beside a new brief that refers to it, and returns its path. A foreign or up-to-date
/// file is kept.
pub fn schema_beside(brief: &Path, text: &str) -> Result<Option<PathBuf>, Error> {
    let path = brief.with_file_name(SCHEMA_FILE);
    let replaced = match std::fs::read_to_string(&path) {
        Ok(old) => old != SCHEMA && old.contains("\"title\": \"dsbench brief\""),
        Err(error) => error.kind() == ErrorKind::NotFound,
    };
    if !replaced || !refers_to_schema(text) {
        return Ok(None);
    }
    write_atomic(&path, SCHEMA.as_bytes())?;
    Ok(Some(path))
}

/// Keeps `bytes`, the content of `path` before a change of format, as `NAME.bak`, `NAME.2.bak`, ... beside it.
/// Returns the name taken.
pub fn backup(path: &Path, bytes: &[u8]) -> Result<PathBuf, Error> {
    let target = resolve(path)?;
    let mut last = Error::Exists { path: target.clone() };
    for n in 1..1000 {
        let mut name: OsString = target.file_name().unwrap_or_default().to_os_string();
        name.push(if n == 1 { ".bak".to_string() } else { format!(".{n}.bak") });
        let copy = target.with_file_name(name);
        match create_new(&copy, bytes, false) {
            Ok(()) => return Ok(copy),
            Err(e @ Error::Exists { .. }) => last = e,
            Err(e) => return Err(e),
        }
    }
    Err(last)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn what_exists_stays_unless_forced() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("a");
        create_new(&file, b"one", false).unwrap();
        assert!(matches!(create_new(&file, b"two", false), Err(Error::Exists { .. })));
        assert_eq!(fs::read(&file).unwrap(), b"one");
        create_new(&file, b"two", true).unwrap();
        assert_eq!(fs::read(&file).unwrap(), b"two");
    }

    #[test]
    fn the_schema_stands_beside_a_brief_that_refers_to_it() {
        let dir = tempfile::tempdir().unwrap();
        let (brief, schema) = (dir.path().join("a.brief.toml"), dir.path().join(SCHEMA_FILE));
        assert_eq!(schema_beside(&brief, "schema = 1\n").unwrap(), None);
        let text = crate::model::brief::schema::with_directive("schema = 1\n");
        assert_eq!(schema_beside(&brief, &text).unwrap(), Some(schema.clone()));
        assert_eq!(schema_beside(&brief, &text).unwrap(), None, "it is up to date");
        fs::write(&schema, "{ \"title\": \"dsbench brief\" }").unwrap();
        assert!(schema_beside(&brief, &text).unwrap().is_some(), "an older one is replaced");
        fs::write(&schema, "{}").unwrap();
        assert_eq!(schema_beside(&brief, &text).unwrap(), None, "a foreign file stays");
    }

    #[cfg(unix)]
    #[test]
    fn a_link_to_nothing_counts_as_taken() {
        let dir = tempfile::tempdir().unwrap();
        let link = dir.path().join("a");
        std::os::unix::fs::symlink("elsewhere", &link).unwrap();
        assert!(matches!(create_new(&link, b"x", false), Err(Error::Exists { .. })));
        assert!(!dir.path().join("elsewhere").exists());
    }

    #[test]
    fn a_second_backup_does_not_take_the_place_of_the_first() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("a.toml");
        assert!(backup(&file, b"1").unwrap().ends_with("a.toml.bak"));
        assert!(backup(&file, b"2").unwrap().ends_with("a.toml.2.bak"));
        assert_eq!(fs::read(dir.path().join("a.toml.bak")).unwrap(), b"1");
    }
}
