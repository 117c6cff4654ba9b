//! Writes exported files: never outside the chosen folder, even through links, and never over a foreign file unless
//! forced. The caller decides from the content whether a file is foreign.

use std::fs;
use std::io::ErrorKind;
use std::path::{Component, Path, PathBuf};

use super::atomic::{kind, replace, sweep, there};
use super::error::Error;
use super::identity::resolve;
use super::load::{self, LIMIT};
use super::source_link::other_brief;
use crate::collect::CollectVec;

/// A folder for exported files.
#[derive(Debug, Clone)]
pub struct OutDir {
    /// As the user named it.
    pub path: PathBuf,
    root: PathBuf,
}

/// The caller's classification of the file that would be overwritten.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Existing {
    /// Written by the program and unchanged since, from the brief of this path; empty where the file does not name it.
    Ours(String),
    EditedByHand,
    Foreign,
}

/// The outcome of a write.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Written {
    Created,
    Replaced,
    /// The content was there already; the file was not touched.
    Unchanged,
}

impl OutDir {
    /// Makes the folder if need be.
    pub fn make(path: &Path) -> Result<Self, Error> {
        fs::create_dir_all(path).map_err(|e| match e.kind() {
            ErrorKind::AlreadyExists => {
                Error::in_folder("make the folder", path, path, ErrorKind::NotADirectory.into())
            }
            _ => Error::io("make the folder", path, e),
        })?;
        let root = fs::canonicalize(path).map_err(|e| Error::io("open", path, e))?;
        Ok(Self { path: path.into(), root })
    }

    /// An existing folder, without creating it; `None` if there is none.
    pub fn find(path: &Path) -> Result<Option<Self>, Error> {
        match fs::canonicalize(path) {
            Ok(root) => Ok(Some(Self { path: path.into(), root })),
            Err(e) if e.kind() == ErrorKind::NotFound => Ok(None),
            Err(e) => Err(Error::io("open", path, e)),
        }
    }

    /// Writes `name` (a relative path without `..`; folders in it are made), which is made from `brief`, and returns
    /// its path.
    ///
    /// # Errors
    /// `Outside`, `Foreign`, `EditedByHand`, `OfAnother` (the last three not with `force`): then nothing was written.
    pub fn write(
        &self,
        brief: &Path,
        name: &str,
        content: &str,
        force: bool,
        judge: impl FnOnce(&str) -> Existing,
    ) -> Result<(PathBuf, Written), Error> {
        let path = self.path.join(name);
        let target = self.target(name, true)?;
        // Leftovers of a killed export.
        sweep(&target);
        let Some(meta) = there("read", &target, &path)? else {
            replace(&target, &path, content.as_bytes())?;
            return Ok((path, Written::Created));
        };
        if !meta.is_file() {
            return Err(Error::NotAFile { path, what: kind(&meta) });
        }
        // A binary or huge file is not one of our exports.
        let old = load::bytes(&target, LIMIT).ok().and_then(|b| String::from_utf8(b).ok());
        if old.as_deref() == Some(content) {
            return Ok((path, Written::Unchanged));
        }
        if !force {
            replaceable(brief, &path, old.as_deref().map_or(Existing::Foreign, judge))?;
        }
        replace(&target, &path, content.as_bytes())?;
        Ok((path, Written::Replaced))
    }

    /// Writes several files or none of them: all places are looked at first, and a write that fails undoes those before
    /// it.
    ///
    /// # Errors
    /// Those of `write`.
    pub fn write_all(
        &self,
        files: &[(&Path, &str, &str)],
        force: bool,
        judge: impl Fn(&str, &str) -> Existing,
    ) -> Result<Vec<(PathBuf, Written)>, Error> {
        for (brief, name, content) in files.iter().filter(|_| !force) {
            self.look(brief, name, content, |old| judge(name, old))?;
        }
        let mut done: Vec<(PathBuf, Written, Option<Vec<u8>>)> = Vec::new();
        for (brief, name, content) in files {
            let old = fs::read(self.path.join(name)).ok();
            match self.write(brief, name, content, force, |old| judge(name, old)) {
                Ok((path, written)) => done.push((path, written, old)),
                Err(error) => {
                    for (path, written, old) in done.iter().rev().filter(|(_, w, _)| *w != Written::Unchanged) {
                        // The first error is the one to report.
                        let _ = match (written, old) {
                            (Written::Replaced, Some(old)) => fs::write(path, old),
                            _ => fs::remove_file(path),
                        };
                    }
                    return Err(error);
                }
            }
        }
        Ok(done.into_iter().map(|(path, written, _)| (path, written)).collect_vec())
    }

    /// Checks whether `write` would fail without `force`, so that several files can be checked before the first is
    /// written.
    ///
    /// # Errors
    /// Those of `write`.
    pub fn look(
        &self,
        brief: &Path,
        name: &str,
        content: &str,
        judge: impl FnOnce(&str) -> Existing,
    ) -> Result<(), Error> {
        match self.read(name)? {
            Some(old) if old != content => replaceable(brief, &self.path.join(name), judge(&old)),
            _ => Ok(()),
        }
    }

    /// The content of the file `name`; `None` if there is none.
    pub fn read(&self, name: &str) -> Result<Option<String>, Error> {
        let target = match self.target(name, false) {
            Err(e) if e.is_missing() => return Ok(None),
            other => other?,
        };
        let path = self.path.join(name);
        match there("read", &target, &path)? {
            None => Ok(None),
            // Through `load`, so that what cannot be compared is an error with a line and a column.
            Some(_) => load::read(&target).map(|t| Some(if t.bom { format!("\u{feff}{}", t.body) } else { t.body })),
        }
    }

    /// The file behind all links, proved to be below the root at every step.
    fn target(&self, name: &str, make: bool) -> Result<PathBuf, Error> {
        let outside = || Error::Outside { path: self.path.join(name), root: self.path.clone() };
        let mut parts = Path::new(name).components().collect_vec();
        let plain = parts.iter().all(|c| matches!(c, Component::Normal(_)));
        let (true, Some(last)) = (plain, parts.pop()) else { return Err(outside()) };
        let mut dir = self.root.clone();
        for part in parts {
            let next = dir.join(part);
            if make && next.symlink_metadata().is_err() {
                fs::create_dir(&next).map_err(|e| Error::in_folder("make the folder", &next, &dir, e))?;
            }
            dir = fs::canonicalize(&next).map_err(|e| Error::io("open", &next, e))?;
            if !dir.starts_with(&self.root) {
                return Err(outside());
            }
        }
        let target = resolve(&dir.join(last))?;
        if target.starts_with(&self.root) { Ok(target) } else { Err(outside()) }
    }
}

/// A file is replaced where it was exported from the same brief and not changed since.
fn replaceable(brief: &Path, path: &Path, existing: Existing) -> Result<(), Error> {
    let path = path.to_path_buf();
    match existing {
        Existing::Foreign => Err(Error::Foreign { path }),
        Existing::EditedByHand => Err(Error::EditedByHand { path }),
        Existing::Ours(source) => match other_brief(&path, &source, brief) {
            Some(brief) => Err(Error::OfAnother { path, brief }),
            None => Ok(()),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ours(text: &str) -> Existing {
        match text {
            t if t.starts_with("ours") => Existing::Ours("a.brief.toml".into()),
            t if t.starts_with("edited") => Existing::EditedByHand,
            _ => Existing::Foreign,
        }
    }

    #[test]
    fn own_files_are_replaced_others_are_not() {
        let dir = tempfile::tempdir().unwrap();
        let out = OutDir::make(&dir.path().join("docs/deep")).unwrap();
        let brief = dir.path().join("docs/a.brief.toml");
        let put = |text: &str, force| out.write(&brief, "a/b.md", text, force, ours).map(|(_, w)| w);
        assert_eq!(put("ours 1", false).unwrap(), Written::Created);
        assert_eq!(put("ours 1", false).unwrap(), Written::Unchanged);
        assert_eq!(put("ours 2", false).unwrap(), Written::Replaced);
        for (text, want) in [("edited", "edited by hand"), ("theirs", "not created by dsbench")] {
            fs::write(out.path.join("a/b.md"), text).unwrap();
            let e = put("ours 3", false).unwrap_err();
            assert!(e.to_string().contains(want) && e.hint().contains("--force"), "{e}");
            assert_eq!(out.read("a/b.md").unwrap().as_deref(), Some(text));
            assert_eq!(put("ours 3", true).unwrap(), Written::Replaced);
        }
        fs::write(out.path.join("a/b.md"), [0xff, 0xfe]).unwrap();
        assert!(matches!(put("ours 4", false), Err(Error::Foreign { .. })));
        assert_eq!(put("ours 5", true).unwrap(), Written::Replaced);
        // The brief that it names is there now, and another one.
        fs::write(out.path.join("a.brief.toml"), "").unwrap();
        assert!(matches!(put("ours 6", false), Err(Error::OfAnother { .. })));
        assert!(matches!(out.look(&brief, "a/b.md", "ours 6", ours), Err(Error::OfAnother { .. })));
        assert_eq!(put("ours 6", true).unwrap(), Written::Replaced);
    }

    #[test]
    fn several_files_are_written_or_none() {
        let dir = tempfile::tempdir().unwrap();
        let out = OutDir::make(dir.path()).unwrap();
        let brief = dir.path().join("a.brief.toml");
        let all = |text| out.write_all(&[(&brief, "a.md", text), (&brief, "a/b.md", text)], false, |_, old| ours(old));
        assert_eq!(all("ours 1").unwrap().len(), 2);
        // The second place is taken by a folder, which only the write finds out.
        fs::remove_file(out.path.join("a/b.md")).unwrap();
        fs::create_dir(out.path.join("a/b.md")).unwrap();
        assert!(all("ours 2").is_err());
        assert_eq!(out.read("a.md").unwrap().as_deref(), Some("ours 1"));
        fs::remove_file(out.path.join("a.md")).unwrap();
        assert!(all("ours 3").is_err());
        assert_eq!(out.read("a.md").unwrap(), None, "half an export was left");
    }

    #[test]
    fn names_that_climb_are_refused() {
        let dir = tempfile::tempdir().unwrap();
        let out = OutDir::make(&dir.path().join("out")).unwrap();
        for name in ["../x.md", "/tmp/x.md", "a/../../x.md", "", "."] {
            let e = out.write(dir.path(), name, "x", true, ours).unwrap_err();
            assert!(matches!(e, Error::Outside { .. }), "{name:?}: {e}");
        }
        assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 1);
    }

    #[cfg(unix)]
    #[test]
    fn links_that_lead_out_are_refused_even_with_force() {
        use std::os::unix::fs::symlink;
        let dir = tempfile::tempdir().unwrap();
        let out = OutDir::make(&dir.path().join("out")).unwrap();
        let away = dir.path().join("away");
        fs::create_dir(&away).unwrap();
        fs::write(away.join("there.md"), "theirs").unwrap();
        symlink(&away, out.path.join("folder")).unwrap();
        symlink(away.join("there.md"), out.path.join("file.md")).unwrap();
        symlink(away.join("new.md"), out.path.join("dangling.md")).unwrap();
        for name in ["folder/x.md", "folder/deep/x.md", "file.md", "dangling.md"] {
            let e = out.write(dir.path(), name, "x", true, ours).unwrap_err();
            assert!(matches!(e, Error::Outside { .. }), "{name}: {e}");
        }
        assert_eq!(fs::read_dir(&away).unwrap().count(), 1);
        assert_eq!(fs::read_to_string(away.join("there.md")).unwrap(), "theirs");
    }

    #[test]
    fn what_is_not_there_reads_as_nothing_and_is_not_made() {
        let dir = tempfile::tempdir().unwrap();
        assert!(OutDir::find(&dir.path().join("no")).unwrap().is_none());
        let out = OutDir::find(dir.path()).unwrap().unwrap();
        assert_eq!(out.read("deep/x.md").unwrap(), None);
        assert!(!dir.path().join("deep").exists());
    }
}
