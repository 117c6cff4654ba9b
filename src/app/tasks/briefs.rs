//! Loads and saves briefs for commands, and reports each problem of a file as `FILE:LINE:COL: ...`.

use std::io;
use std::path::{Path, PathBuf};

use super::escape::clipped;
use super::failure::Failure;
pub use super::files::judge;
use crate::app::report::check::{MissingTarget, ReadProblem, UnreadableFile};
use crate::app::store::{self, Text, error::shown};
use crate::collect::CollectVec;
use crate::documents::export::{self, brief_hash, origin};
use crate::evaluation::flows::{Flows, Mistake};
use crate::model::brief::read::Lines;
use crate::model::brief::states::Stage;
use crate::model::brief::{self, Brief, Edit, Migrated, Problem};

/// Receives the files that a task writes, so that a later failure can name them.
pub trait WriteLog {
    fn wrote(&mut self, path: &Path);

    /// Receives the copy of a file that is about to be overwritten.
    fn backed_up(&mut self, _copy: &Path) {}
}

impl WriteLog for Vec<String> {
    fn wrote(&mut self, path: &Path) {
        self.push(shown(path));
    }
}

/// A brief with the text it came from.
#[derive(Debug)]
pub struct Loaded {
    /// The file, as the user named it.
    pub name: String,
    /// Its text.
    pub text: Text,
    /// The parsed brief.
    pub brief: Brief,
    /// The migration from an older format; saving keeps a backup of the original.
    pub migrated: Option<Migrated>,
}

/// A file that could not be read as a brief.
#[derive(Debug)]
pub struct Unread {
    /// The file, as the user named it.
    pub name: String,
    cause: Cause,
}

#[derive(Debug)]
enum Cause {
    Store(store::Error),
    /// The problems, and the text from which their lines are quoted.
    Problems(Vec<Problem>, String),
}

impl From<Unread> for Failure {
    fn from(unread: Unread) -> Self {
        match unread.cause {
            Cause::Store(error) => error.into(),
            Cause::Problems(problems, _) if is_configuration(&unread.name) => {
                let name = &unread.name;
                Self::at(problems.iter().map(|p| line(name, p)).collect_vec())
                    .hint(format_args!("a brief is TOML; `dsbench import {name}` makes one from this file"))
            }
            Cause::Problems(problems, text) => {
                let lines: Vec<&str> = text.lines().collect_vec();
                let quoted = |p: &Problem| match lines.get(p.line.wrapping_sub(1)).filter(|l| !l.trim().is_empty()) {
                    Some(source) => {
                        format!("{}\n{}", line(&unread.name, p), clipped(&format!("  {} | ", p.line), source))
                    }
                    None => line(&unread.name, p),
                };
                Self::at(problems.iter().map(quoted).collect_vec())
            }
        }
    }
}

/// Whether a name is that of a configuration file, and not that of a brief.
fn is_configuration(name: &str) -> bool {
    let ending = Path::new(name).extension().and_then(|e| e.to_str()).unwrap_or_default().to_ascii_lowercase();
    matches!(ending.as_str(), "yaml" | "yml" | "json" | "conf" | "cfg" | "properties" | "env")
}

impl Unread {
    /// Each problem with its position, if it has one, and a message without the file name.
    pub fn problems(&self) -> Vec<(Option<&Problem>, String)> {
        match &self.cause {
            Cause::Store(error) => vec![(None, format!("{error}; {}", error.hint()))],
            Cause::Problems(problems, _) => problems.iter().map(|p| (Some(p), p.words())).collect_vec(),
        }
    }

    pub(crate) fn for_report(&self) -> UnreadableFile {
        let problems = self.problems().into_iter().map(|(at, text)| ReadProblem {
            line: at.map(|p| p.line),
            column: at.map(|p| p.column),
            path: at.map(|p| p.path.clone()),
            text,
        });
        UnreadableFile { name: self.name.clone(), problems: problems.collect_vec() }
    }
}

/// The files that the changes of the brief at `path` list and that do not exist.
pub(crate) fn missing_targets(path: &Path, brief: &Brief) -> Vec<MissingTarget> {
    let missing = store::targets::missing(path, brief).into_iter();
    missing.map(|m| MissingTarget { change: m.change, target: m.target }).collect_vec()
}

/// Reads a brief; `-` is stdin.
pub fn load(path: &Path) -> Result<Loaded, Failure> {
    read(path).map_err(Failure::from)
}

fn read(path: &Path) -> Result<Loaded, Unread> {
    let source = Source::of(path)?;
    let (brief, _) = source.read()?;
    Ok(Loaded { name: source.name, text: source.text, brief, migrated: source.migrated })
}

/// The text of a file that may be a brief.
#[derive(Debug)]
pub struct Source {
    /// The file, as the user named it.
    pub name: String,
    text: Text,
    migrated: Option<Migrated>,
}

impl Source {
    /// Reads a file; `-` is stdin.
    pub fn of(path: &Path) -> Result<Self, Unread> {
        let stdin = path == Path::new("-");
        // CI systems compare names with those of the repository.
        let name = if stdin { "<stdin>".to_owned() } else { shown(path.strip_prefix(".").unwrap_or(path)) };
        let text = if stdin {
            store::load::read_from(io::stdin().lock(), Path::new("<stdin>"))
        } else {
            store::load::read(path)
        };
        let mut text = match text {
            Ok(text) => text,
            Err(error) => return Err(Unread { name, cause: Cause::Store(error) }),
        };
        let migrated = brief::migrate(&text.body);
        if let Some(new) = &migrated {
            text.body.clone_from(&new.text);
        }
        Ok(Self { name, text, migrated })
    }

    pub(crate) fn warnings(&self) -> Vec<String> {
        warnings(&self.name, &self.text)
    }

    /// The brief in the text, and the lines of its paths.
    pub fn read(&self) -> Result<(Brief, Lines<'_>), Unread> {
        let unread =
            |problems| Unread { name: self.name.clone(), cause: Cause::Problems(problems, self.text.body.clone()) };
        brief::read::with_lines(&self.text.body).map_err(unread)
    }
}

/// Expands each folder into the briefs in it, recursively.
pub fn briefs_in(paths: &[PathBuf]) -> Result<Vec<PathBuf>, Failure> {
    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        let before = files.len();
        collect_briefs(path, &mut files)?;
        if files.len() == before {
            let hint = "`dsbench new NAME.brief.toml` creates one";
            return Err(Failure::new(format_args!("no *.brief.toml in {}", shown(path))).hint(hint));
        }
    }
    Ok(files)
}

/// Sorts by name, and skips hidden folders and build output.
fn collect_briefs(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), Failure> {
    let failed = |error: std::io::Error| Failure::new(format_args!("cannot read {}: {error}", shown(folder)));
    let entries = std::fs::read_dir(folder).map_err(failed)?.collect::<Result<Vec<_>, _>>().map_err(failed)?;
    let mut paths: Vec<PathBuf> = entries.iter().map(std::fs::DirEntry::path).collect_vec();
    paths.sort_unstable();
    for path in paths {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if path.is_dir() && !path.is_symlink() {
            if !name.starts_with('.') && !matches!(name.as_str(), "target" | "node_modules") {
                collect_briefs(&path, files)?;
            }
        } else if store::is_brief(&path) {
            files.push(path);
        }
    }
    Ok(())
}

/// Reads several briefs: those that can be read, each with its path, and the others.
pub fn load_each<P: AsRef<Path>>(paths: &[P]) -> (Vec<(&Path, Loaded)>, Vec<Unread>) {
    let (mut loaded, mut unread) = (Vec::new(), Vec::new());
    for path in paths {
        match read(path.as_ref()) {
            Ok(one) => loaded.push((path.as_ref(), one)),
            Err(one) => unread.push(one),
        }
    }
    (loaded, unread)
}

/// The problems of all files that could not be read, together.
pub fn all_read(unread: Vec<Unread>) -> Result<(), Failure> {
    let failures = unread.into_iter().map(|one| Failure::from(one).with_inline_hints());
    failures.reduce(Failure::and).map_or(Ok(()), Err)
}

impl Failure {
    /// Appends the hints to the last line, so that they stay next to their file when failures are merged.
    fn with_inline_hints(mut self) -> Self {
        if let (Some(last), false) = (self.lines.last_mut(), self.hints.is_empty()) {
            last.push_str("; ");
            last.push_str(&self.hints.join("; "));
            self.hints.clear();
        }
        self
    }
}

/// Formats a problem as one line, with the file name alone if it has no position.
pub fn line(name: &str, problem: &Problem) -> String {
    if problem.line > 0 { format!("{name}:{problem}") } else { format!("{name}: {problem}") }
}

/// A line for each value that may be meant otherwise than it is read.
fn warnings(name: &str, text: &Text) -> Vec<String> {
    brief::read::doubts(&text.body).iter().map(|doubt| format!("warning: {}", line(name, doubt))).collect_vec()
}

impl Loaded {
    pub(crate) fn warnings(&self) -> Vec<String> {
        warnings(&self.name, &self.text)
    }

    /// Fails with the place of an error in the flows.
    pub(crate) fn searched(&self, flows: Flows) -> Result<Flows, Failure> {
        let Some(Mistake { spot, error }) = &flows.mistake else { return Ok(flows) };
        let lines = Lines::of(&self.text.body);
        let (line, column) = crate::app::report::counterexample::place(*spot, &lines).unwrap_or((1, 1));
        let source = clipped(&format!("  {line} | "), lines.source(line));
        Err(Failure::at(vec![format!("{}:{line}:{column}: {}: {error}\n{source}", self.name, spot.field)]))
    }

    pub(crate) fn at(self, stage: Stage) -> Self {
        Self { brief: self.brief.at(stage), ..self }
    }

    /// For `today`, `target` or the name of a phase.
    pub(crate) fn at_named(self, name: Option<&str>) -> Result<Self, Failure> {
        Ok(Self { brief: self.brief.at_named(name).map_err(Failure::new)?, ..self })
    }

    /// Applies edits to a copy in memory; the error names the edit that is invalid.
    pub fn edited(&self, edits: &[Edit]) -> Result<Self, Failure> {
        let body = brief::rewrite::rewrite_filed(&self.text.body, &self.brief.filed(edits)).map_err(Failure::new)?;
        match brief::read(&body) {
            Ok(brief) => Ok(Self {
                name: self.name.clone(),
                text: Text { body, ..self.text.clone() },
                brief: brief.at(self.brief.stage().unwrap_or_default()),
                migrated: self.migrated.clone(),
            }),
            Err(problems) => Err(Failure::at(problems.iter().map(|p| format!("{}: {p}", self.name)).collect_vec())),
        }
    }

    /// Saves the text with the file's line endings. Returns false and writes nothing if the file changed since it was
    /// read.
    pub fn save(&mut self, path: &Path, log: &mut dyn WriteLog) -> Result<bool, Failure> {
        let alone = store::saving(path);
        let there = store::load::read(path)?;
        if there.hash != self.text.hash {
            return Ok(false);
        }
        if self.migrated.take().is_some() {
            store::backup(path, &there.encode(&there.body))?;
        }
        let bytes = self.text.encode(&self.text.body);
        store::write_atomic(path, &bytes)?;
        drop(alone);
        self.text.hash = store::sha256(&bytes);
        log.wrote(path);
        Ok(true)
    }
}

/// Edits and saves a brief. If another program saves it meanwhile, `make` runs again on the new content, so that no
/// change is lost.
pub fn change<T>(
    mut loaded: Loaded,
    path: &Path,
    log: &mut dyn WriteLog,
    mut make: impl FnMut(&Loaded) -> Result<(Loaded, T), Failure>,
) -> Result<(Loaded, T), Failure> {
    loop {
        let (mut after, made) = make(&loaded)?;
        if after.text.body == loaded.text.body || after.save(path, log)? {
            return Ok((after, made));
        }
        loaded = load(path)?.at(loaded.brief.stage().unwrap_or_default());
    }
}

/// The name of the document that is exported from a brief.
pub fn document_name(brief: &Path) -> String {
    export::document_name(&brief.file_name().unwrap_or_default().to_string_lossy())
}

/// The brief that a path refers to: the file itself, or the source of an exported document.
#[derive(Debug)]
pub struct Behind {
    /// The brief's file.
    pub path: PathBuf,
    /// The hash of the brief that the document was written from.
    written_from: Option<String>,
}

impl Behind {
    /// Looks for the brief of an exported document in its folder, the parent folders and the current folder.
    pub fn of(path: &Path) -> Result<Self, Failure> {
        if path.extension().is_none_or(|e| e != "md") {
            return Ok(Self { path: path.into(), written_from: None });
        }
        let text = store::load::read(path)?;
        let Some((source, hash)) = origin(&text.body) else {
            return Err(store::Error::NotExported { path: path.into() }.into());
        };
        match store::brief_of(path, &source) {
            Some(path) => Ok(Self { path, written_from: Some(hash) }),
            None => Err(store::Error::NoBrief { path: path.into(), brief: source }.into()),
        }
    }

    /// A note if the brief has changed since the document was exported.
    pub fn changed(&self, brief: &Brief) -> Option<&'static str> {
        let same = self.written_from.as_ref().is_none_or(|hash| *hash == brief_hash(brief));
        (!same).then_some("The brief has changed since this document was exported; this is the current brief.")
    }
}

/// Rejects `-` for a command that modifies its file.
pub fn not_stdin(path: &Path) -> Result<(), Failure> {
    if path == Path::new("-") {
        return Err(Failure::new("this command modifies the brief, so it needs a file instead of -"));
    }
    Ok(())
}
