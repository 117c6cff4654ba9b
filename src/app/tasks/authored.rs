//! A document in which its author has written. It cannot be made again, so only its blocks are replaced, and only in the
//! text that was read.

use std::path::{Path, PathBuf};

use super::failure::Failure;
use super::files::{self, Planned};
use crate::app::report::files::FileState;
use crate::app::store::export_target::OutDir;
use crate::app::store::source_link::other_brief;
use crate::app::store::{self, error::shown};
use crate::collect::CollectVec;
use crate::documents::export::blocks::{MarkerProblem, Update, has_markers, has_placeholders, skipped};
use crate::documents::export::{Export, Standing, is_same_record, origin, standing, update_of};
use crate::evaluation::assessment::Assessment;
use crate::text::some_of;

pub(crate) struct Authored {
    pub path: PathBuf,
    /// The text that was read.
    pub old: String,
    pub update: Update,
    /// The brief that its front matter names, if that is another one.
    pub other_brief: Option<PathBuf>,
}

/// The text of an exported document, if it has markers. Any other file, also one that
/// cannot be read, is compared and protected as a whole.
pub(crate) fn read(folder: &Path, name: &str) -> Option<String> {
    existing(folder, name).filter(|text| has_markers(text))
}

fn existing(folder: &Path, name: &str) -> Option<String> {
    OutDir::find(folder).ok()??.read(name).ok()?
}

/// The files of an export, which was made for the text `old` of [`read`].
pub(crate) fn plan<'a>(
    brief: &'a Path,
    folder: &Path,
    old: Option<String>,
    export: Export,
) -> Result<Vec<Planned<'a>>, Failure> {
    let mut all = files::plan(brief, export.files);
    let [document, record, ..] = &mut all[..] else { return Ok(all) };
    // Otherwise a formatter and the export would undo each other.
    if let Some(formatted) = existing(folder, &record.name).filter(|old| is_same_record(old, &record.text)) {
        record.text = formatted;
    }
    document.keeps_backup = true;
    record.keeps_backup = true;
    let (Some(old), Some(update)) = (old, export.update) else { return Ok(all) };
    // A document that is still as it was written follows the templates.
    let is_untouched = matches!(standing(&old), Standing::Ours { .. }) && !old.contains(['\r', '\u{feff}']);
    if is_untouched && update.is_err() {
        return Ok(all);
    }
    let mut authored = Authored::new(brief, folder.join(&document.name), old, update)?;
    if is_untouched {
        authored.update.absent.clear();
        // The hash of the whole file is exact, where the checksum of an earlier release can leave a doubt.
        authored.update.changed.iter_mut().for_each(|block| block.edited = false);
    } else {
        document.text.clone_from(&authored.update.text);
    }
    document.false_claims = located(&authored.path, &authored.update.false_claims);
    document.authored = Some(authored);
    Ok(all)
}

/// The folder of a team's own file, and that file with its blocks up to date.
pub(crate) fn plan_into<'a>(
    brief: &'a Path,
    file: &Path,
    assessment: &Assessment,
) -> Result<(PathBuf, Planned<'a>), Failure> {
    let text = store::load::read(file)?;
    let old = if text.bom { format!("\u{feff}{}", text.body) } else { text.body };
    let has_figures = has_placeholders(&old);
    let takes_figures = has_figures && assessment.brief().has_live_text();
    if !has_markers(&old) && !takes_figures {
        if has_figures {
            let failure =
                Failure::new(format_args!("{} has no markers, and braces are text for {}", shown(file), shown(brief)));
            return Err(failure.hint("write `schema = 7` in the brief to have them calculated"));
        }
        let skipped = located(file, &skipped(&old));
        if !skipped.is_empty() {
            return Err(Failure::at(skipped));
        }
        let tables = "add the lines <!-- dsbench: status --> and <!-- /dsbench -->; `dsbench explain blocks` lists the other blocks";
        let figures = "to check a figure of yours, write <!-- dsbench: = FORMULA -->72%<!-- /dsbench -->; see `dsbench explain worksheet`";
        return Err(Failure::new(format_args!("{} has no markers", shown(file))).hint(tables).hint(figures));
    }
    let folder = file.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let update = update_of(assessment, &brief.file_name().unwrap_or_default().to_string_lossy(), &old);
    let mut authored = Authored::new(brief, file.into(), old, update)?;
    // Such a file takes only the blocks that its author wants, but its readers need to know of errors. Claims
    // tell them in the author's words.
    let has_claims = authored.update.has_claims;
    authored.update.absent.retain(|name| *name == "status" && !has_claims);
    let (name, text) =
        (file.file_name().unwrap_or_default().to_string_lossy().into_owned(), authored.update.text.clone());
    let false_claims = located(file, &authored.update.false_claims);
    Ok((
        folder.into(),
        Planned { brief, name, text, keeps_backup: true, authored: Some(authored), false_claims, notices: Vec::new() },
    ))
}

fn located(file: &Path, problems: &[MarkerProblem]) -> Vec<String> {
    problems.iter().map(|problem| format!("{}:{}: {}", shown(file), problem.line, problem.text)).collect_vec()
}

impl Authored {
    fn new(
        brief: &Path,
        path: PathBuf,
        old: String,
        update: Result<Update, Vec<MarkerProblem>>,
    ) -> Result<Self, Failure> {
        let update = update.map_err(|problems| Failure::at(located(&path, &problems)))?;
        let other_brief = origin(&old).and_then(|(source, _)| other_brief(&path, &source, brief));
        Ok(Self { path, old, update, other_brief })
    }

    pub(crate) fn state(&self) -> FileState {
        match &self.update.changed[..] {
            _ if self.other_brief.is_some() => FileState::OtherBrief,
            changed if changed.iter().any(|block| block.edited) => FileState::Edited,
            [] if !self.update.has_new_markers => FileState::UpToDate,
            _ => FileState::OutOfDate,
        }
    }

    /// The blocks that an export must not overwrite unasked.
    pub(crate) fn edited(&self) -> Option<Failure> {
        let edited = self.update.changed.iter().filter(|block| block.edited);
        let lines: Vec<String> = edited
            .map(|block| format!("{}:{}: the block `{}` was edited by hand", shown(&self.path), block.line, block.name))
            .collect_vec();
        let keep = "to keep the text, delete the two markers around it, or move it outside them";
        (!lines.is_empty()).then(|| Failure::at(lines).hint(keep))
    }

    /// A message for each marker that is neither compared nor updated.
    pub(crate) fn skipped(&self) -> Vec<String> {
        located(&self.path, &self.update.skipped)
    }

    pub(crate) fn wrong_figures(&self) -> Vec<String> {
        located(&self.path, &self.update.wrong_figures)
    }

    /// Remarks that do not stop an export.
    pub(crate) fn notes(&self) -> Vec<String> {
        let (file, absent) = (shown(&self.path), &self.update.absent);
        let mut notes = self.skipped();
        if let Some(first) = absent.first() {
            notes.push(format!(
                "{file} has no block for {}. To add one: <!-- dsbench: {first} --><!-- /dsbench -->",
                some_of(absent, 6)
            ));
        }
        for line in &self.update.leading {
            notes.push(format!(
                "{file}:{line}: a marker at the start of a line turns off its Markdown. Keep a word or <wbr> before it in the same line"
            ));
        }
        notes
    }
}
