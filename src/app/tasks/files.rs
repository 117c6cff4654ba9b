//! Planned files against those on disk: whether each is up to date, whether it may be replaced, and writing all or none.

use std::path::{Path, PathBuf};

use super::authored::Authored;
use super::briefs::WriteLog;
use super::failure::Failure;
use crate::app::report::export::ExportedFile;
use crate::app::report::files::FileState;
use crate::app::store::Error;
use crate::app::store::error::shown;
use crate::app::store::export_target::{Existing, OutDir, Written};
use crate::app::store::staged::Staged;
use crate::app::store::write_new::backup;
use crate::collect::CollectVec;
use crate::documents::export::{Standing, format_of, links_in, origin};
use crate::documents::generate::stamp;

/// A file that is rendered but not yet written.
pub(crate) struct Planned<'a> {
    pub brief: &'a Path,
    /// Its path within the output folder.
    pub name: String,
    pub text: String,
    /// Whether `force` first copies the file that it would not otherwise replace.
    pub keeps_backup: bool,
    /// The existing file, if only its blocks are replaced.
    pub authored: Option<Authored>,
    /// The claims of the file and of its brief that are not true, each with its place.
    pub false_claims: Vec<String>,
    /// The dismissals and references of its brief that fit no result, each with its place.
    pub notices: Vec<String>,
}

/// The names and texts of the files of one brief.
pub(crate) fn plan(brief: &Path, files: impl IntoIterator<Item = (String, String)>) -> Vec<Planned<'_>> {
    files
        .into_iter()
        .map(|(name, text)| Planned {
            brief,
            name,
            text,
            keeps_backup: false,
            authored: None,
            false_claims: Vec::new(),
            notices: Vec::new(),
        })
        .collect_vec()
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
    pub(crate) fn path(&self, folder: &Path) -> PathBuf {
        self.authored.as_ref().map_or_else(|| folder.join(&self.name), |authored| authored.path.clone())
    }

    pub(crate) fn reported(&self, file: String, state: FileState) -> ExportedFile {
        let (blocks, mut notes): (_, Vec<String>) = self
            .authored
            .as_ref()
            .map(|authored| (authored.update.changed.clone(), authored.notes()))
            .unwrap_or_default();
        notes.extend(self.notices.iter().cloned());
        let wrong_figures = self.authored.as_ref().map(Authored::wrong_figures).unwrap_or_default();
        let false_claims = self.false_claims.clone();
        ExportedFile { brief: shown(self.brief), file, state, blocks, notes, false_claims, wrong_figures }
    }

    fn check_replaceable(&self, dir: &OutDir) -> Result<(), Error> {
        if let Some(authored) = &self.authored {
            return authored
                .other_brief
                .clone()
                .map_or(Ok(()), |brief| Err(Error::OfAnother { path: authored.path.clone(), brief }));
        }
        dir.look(self.brief, &self.name, &self.text, |old| judge(&self.name, old))
    }

    pub(crate) fn compare(&self, folder: &Path) -> Result<Compared, Error> {
        let mut found = Compared { state: FileState::Missing, old: None, other_brief: None, other_version: None };
        if let Some(authored) = &self.authored {
            let (old, other_brief) = (Some(authored.old.clone()), authored.other_brief.clone());
            return Ok(Compared { state: authored.state(), old, other_brief, ..found });
        }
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
    /// Blocks that were edited by hand; `force` replaces them.
    EditedBlocks(Failure),
    /// Another program has saved this file since it was read.
    SavedMeanwhile(PathBuf),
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
            NotWritten::EditedBlocks(failure) => {
                failure.hint("--force replaces the block, and keeps a backup of the file")
            }
            NotWritten::SavedMeanwhile(path) => Self::new(format_args!(
                "{} was saved by another program during the export, and is not replaced",
                shown(&path)
            ))
            .hint("export again"),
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
    match OutDir::find(folder)? {
        Some(dir) if force => back_up(files, &dir, log)?,
        Some(dir) => check_unprotected(files, &dir)?,
        None => {}
    }
    // The file of an author is prepared first and replaced last, so that it never has to be restored.
    let mut staged = Vec::new();
    for file in files {
        let authored = file.authored.as_ref().filter(|authored| authored.old != file.text);
        let one = authored.map(|authored| Staged::new(&authored.path, &authored.old, &file.text)).transpose()?;
        if one.as_ref().is_some_and(|one| !one.is_current()) {
            return Err(NotWritten::SavedMeanwhile(file.path(folder)));
        }
        staged.push(one);
    }
    let whole = files.iter().filter(|file| file.authored.is_none());
    let whole: Vec<(&Path, &str, &str)> = whole.map(|file| (file.brief, &*file.name, &*file.text)).collect_vec();
    let mut written = OutDir::make(folder)?.write_all(&whole, force, judge)?.into_iter();
    let mut states = Vec::new();
    for (file, staged) in files.iter().zip(staged) {
        let done = match (&file.authored, staged.map(Staged::commit).transpose()?) {
            (None, _) => written.next(),
            (Some(authored), None) => Some((authored.path.clone(), Written::Unchanged)),
            (Some(authored), Some(true)) => Some((authored.path.clone(), Written::Replaced)),
            (Some(authored), Some(false)) => return Err(NotWritten::SavedMeanwhile(authored.path.clone())),
        };
        states.extend(done.map(|(path, written)| noted(path, written, log)));
    }
    Ok(states)
}

fn noted(path: PathBuf, written: Written, log: &mut dyn WriteLog) -> (PathBuf, FileState) {
    let state = match written {
        Written::Created => FileState::Created,
        Written::Replaced => FileState::Replaced,
        Written::Unchanged => return (path, FileState::Unchanged),
    };
    log.wrote(&path);
    (path, state)
}

fn check_unprotected(files: &[Planned<'_>], dir: &OutDir) -> Result<(), NotWritten> {
    let mut protected = Vec::new();
    for error in files.iter().filter_map(|file| file.check_replaceable(dir).err()) {
        match NotWritten::from(error) {
            NotWritten::Protected(one) => protected.extend(one),
            failed => return Err(failed),
        }
    }
    if !protected.is_empty() {
        return Err(NotWritten::Protected(protected));
    }
    let edited = files.iter().filter_map(|file| file.authored.as_ref()?.edited()).reduce(Failure::and);
    edited.map_or(Ok(()), |failure| Err(NotWritten::EditedBlocks(failure)))
}

/// Copies each document that only `force` can replace.
fn back_up(files: &[Planned<'_>], dir: &OutDir, log: &mut dyn WriteLog) -> Result<(), Error> {
    for file in files.iter().filter(|file| file.keeps_backup) {
        let path = dir.path.join(&file.name);
        match check_unprotected(std::slice::from_ref(file), dir) {
            Ok(()) => {}
            Err(NotWritten::Failed(error @ (Error::Outside { .. } | Error::NotAFile { .. }))) => return Err(error),
            Err(_) => log.backed_up(&backup(&path, &crate::app::store::load::bytes(&path, u64::from(u32::MAX))?)?),
        }
    }
    Ok(())
}
