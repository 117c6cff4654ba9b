//! Planned files against those on disk: whether each is up to date, whether it may be replaced, and writing all or none.

use std::path::{Path, PathBuf};

use super::briefs::WriteLog;
use super::failure::Failure;
use crate::app::report::files::FileState;
use crate::app::store::Error;
use crate::app::store::export_target::{Existing, OutDir, Written};
use crate::documents::export::{Standing, format_of, links_in, origin};
use crate::documents::generate::stamp;

/// A file that is rendered but not yet written.
pub(crate) struct Planned<'a> {
    pub brief: &'a Path,
    /// Its path within the output folder.
    pub name: String,
    pub text: String,
}

/// The names and texts of the files of one brief.
pub(crate) fn plan(brief: &Path, files: impl IntoIterator<Item = (String, String)>) -> Vec<Planned<'_>> {
    files.into_iter().map(|(name, text)| Planned { brief, name, text }).collect()
}

/// The file on disk in the place of a planned one.
pub(crate) struct Compared {
    pub state: FileState,
    pub old: Option<String>,
    /// The brief that it belongs to, if that is another one.
    pub other_brief: Option<PathBuf>,
    /// The format of a document that is up to date, but in the words of another version.
    pub other_version: Option<u32>,
}

/// Classifies an existing file as written by dsbench, edited by hand or foreign.
pub fn judge(name: &str, text: &str) -> Existing {
    match stamp::standing(name, text) {
        Standing::Ours { source, .. } => Existing::Ours(source),
        Standing::Edited => Existing::EditedByHand,
        Standing::Foreign => Existing::Foreign,
    }
}

impl Planned<'_> {
    fn check_replaceable(&self, dir: &OutDir) -> Result<(), Error> {
        dir.look(self.brief, &self.name, &self.text, |old| judge(&self.name, old))
    }

    pub(crate) fn compare(&self, folder: &Path) -> Result<Compared, Error> {
        let mut found = Compared { state: FileState::Missing, old: None, other_brief: None, other_version: None };
        let Some(dir) = OutDir::find(folder)? else { return Ok(found) };
        let Some(old) = dir.read(&self.name)? else { return Ok(found) };
        // The path of the brief in a stamp depends on the working directory, so only the content is compared.
        let content = |text: &str| stamp::read(text).map(|stamp| stamp.content);
        let is_same = old == self.text || content(&old).is_some_and(|old| Some(old) == content(&self.text));
        let has_same_source = || origin(&old).is_some_and(|of| Some(of) == origin(&self.text));
        found.state = match self.check_replaceable(&dir) {
            Ok(()) if is_same => FileState::UpToDate,
            Ok(()) if has_same_source() && links_in(&old) == links_in(&self.text) => {
                found.other_version = format_of(&old);
                FileState::UpToDate
            }
            Ok(()) => FileState::OutOfDate,
            Err(Error::EditedByHand { .. }) => FileState::Edited,
            Err(Error::Foreign { .. }) => FileState::Foreign,
            Err(Error::OfAnother { brief, .. }) => {
                found.other_brief = Some(brief);
                FileState::OtherBrief
            }
            Err(error) => return Err(error),
        };
        Ok(Compared { old: Some(old), ..found })
    }
}

/// Why no file was written.
pub(crate) enum NotWritten {
    /// Each of these files was edited by hand, is foreign, or belongs to another brief; `force` replaces them.
    Protected(Vec<Error>),
    Failed(Error),
}

impl From<Error> for NotWritten {
    fn from(error: Error) -> Self {
        match error {
            Error::EditedByHand { .. } | Error::Foreign { .. } | Error::OfAnother { .. } => {
                Self::Protected(vec![error])
            }
            _ => Self::Failed(error),
        }
    }
}

impl From<NotWritten> for Failure {
    fn from(why: NotWritten) -> Self {
        match why {
            NotWritten::Protected(all) => all.into_iter().map(Self::from).fold(Self::at(Vec::new()), Self::and),
            NotWritten::Failed(error) => error.into(),
        }
    }
}

/// Writes all files into a folder or none, and returns the path and the state of each.
pub(crate) fn write(
    files: &[Planned<'_>],
    folder: &Path,
    force: bool,
    log: &mut dyn WriteLog,
) -> Result<Vec<(PathBuf, FileState)>, NotWritten> {
    if files.is_empty() {
        return Ok(Vec::new());
    }
    if let Some(dir) = OutDir::find(folder)?.filter(|_| !force) {
        let mut protected = Vec::new();
        for error in files.iter().filter_map(|file| file.check_replaceable(&dir).err()) {
            match NotWritten::from(error) {
                NotWritten::Protected(one) => protected.extend(one),
                failed @ NotWritten::Failed(_) => return Err(failed),
            }
        }
        if !protected.is_empty() {
            return Err(NotWritten::Protected(protected));
        }
    }
    let all: Vec<(&Path, &str, &str)> = files.iter().map(|file| (file.brief, &*file.name, &*file.text)).collect();
    let noted = |(path, written): (PathBuf, Written)| {
        let state = match written {
            Written::Created => FileState::Created,
            Written::Replaced => FileState::Replaced,
            Written::Unchanged => return (path, FileState::Unchanged),
        };
        log.wrote(&path);
        (path, state)
    };
    Ok(OutDir::make(folder)?.write_all(&all, force, judge)?.into_iter().map(noted).collect())
}
