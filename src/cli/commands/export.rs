//! `dsbench export`: the brief as a markdown document.

use crate::cli::briefs::{all_read, document_name};
use crate::cli::prelude::*;
use crate::export::{RECORD, format_of, links_in, origin};
use crate::report::export::{ExportedFile, FileState};
use crate::store::Error;
use crate::store::export_target::OutDir;
use crate::tasks::export::{Rendered, render, write_files};

/// Export briefs as Markdown documents
///
/// Writes two files for each brief: NAME.md for a design review, and NAME/record.md with all values, formulas and findings. Files
/// in the folder `templates` of your configuration replace the built-in templates of the same name, for example
/// page-5-changes.md.j2.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The briefs.
    #[arg(required = true, value_name = "FILE", add = complete::briefs())]
    pub files: Vec<PathBuf>,

    /// Output folder.
    #[arg(long, value_name = "DIR", default_value = "docs")]
    pub out: PathBuf,

    /// Additional formats, separated by commas; `svg` adds diagrams of the topology, the calls and the charts.
    #[arg(long, value_name = "LIST", value_enum, value_delimiter = ',')]
    pub with: Vec<With>,

    /// Write nothing; exit with 1 if a document is missing or out of date.
    #[arg(long)]
    pub check: bool,

    /// Also overwrite documents that were edited by hand or not created by dsbench.
    #[arg(long, conflicts_with = "check")]
    pub force: bool,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,
}

/// An additional output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum With {
    /// Diagrams, in a folder next to the document.
    Svg,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    reject_name_clashes(&args.files)?;
    let (loaded, unread) = load_each(&args.files);
    let mut rendered = Vec::new();
    for (path, brief) in &loaded {
        let files = files(brief, path, &args.out, args.with.contains(&With::Svg))?;
        rendered.extend(files.into_iter().map(|(name, text)| Rendered { from: path, name, text }));
    }
    if args.check || !unread.is_empty() {
        // Writing is all or nothing, so with an unreadable brief only the states of the others are printed.
        let statuses = check(&rendered, &args.out, context)?;
        if !args.json || unread.is_empty() {
            print(&statuses, args.json, context)?;
            context.out.flush()?;
        }
        let current = statuses.iter().all(|status| status.file.state == FileState::UpToDate);
        return all_read(unread).map(|()| if current { Verdict::Yes } else { Verdict::No });
    }
    let written = write(&rendered, &args.out, args.force, context)?;
    print(&written, args.json, context)?;
    Ok(Verdict::Yes)
}

/// An exported file with its line of the text output.
struct StatusLine {
    file: ExportedFile,
    line: String,
    /// The text output omits a record that has the state of its document.
    hidden: bool,
}

fn print(files: &[StatusLine], json: bool, context: &mut Context) -> io::Result<()> {
    if json {
        return context.out.json(&report::export::report(files.iter().map(|status| &status.file)));
    }
    files.iter().filter(|file| !file.hidden).try_for_each(|file| writeln!(context.out, "{}", clean(&file.line)))
}

/// The files of an export by name, the document first, with the templates of the user.
pub fn files(loaded: &Loaded, path: &Path, folder: &Path, pictures: bool) -> Result<Vec<(String, String)>, Failure> {
    let overrides = crate::store::templates::read(&crate::store::Dirs::from_env()?)?;
    render(loaded, path, folder, &overrides, pictures)
}

/// Fails if two briefs would be exported to the same document.
fn reject_name_clashes(files: &[PathBuf]) -> Result<(), Failure> {
    for (i, a) in files.iter().enumerate() {
        if let Some(b) = files[..i].iter().find(|b| document_name(b) == document_name(a)) {
            let message = format!("{} and {} would both be written to {}", shown(b), shown(a), document_name(a));
            return Err(Failure::new(message).hint("export them separately, to different folders"));
        }
    }
    Ok(())
}

fn check(rendered: &[Rendered<'_>], out: &Path, context: &mut Context) -> Result<Vec<StatusLine>, Failure> {
    let dir = OutDir::find(out)?;
    let mut statuses: Vec<StatusLine> = Vec::new();
    let mut single = None;
    for r in rendered {
        let there = match &dir {
            Some(dir) => dir.read(&r.name)?,
            None => None,
        };
        // A document of format 1 holds everything, so it has no record.
        if there.is_none() && is_record(&r.name) && single == Some(r.from) {
            continue;
        }
        let (state, label) = match (there, &dir) {
            (Some(text), _) if text == r.text => (FileState::UpToDate, "up to date".to_owned()),
            (Some(text), Some(dir)) => match r.check_replaceable(dir) {
                Ok(()) if links_in(&text) != links_in(&r.text) => (FileState::OutOfDate, "out of date".to_owned()),
                // A document that differs only by the wording of another version is up to date.
                Ok(()) if origin(&text).is_some_and(|of| Some(of) == origin(&r.text)) => {
                    let name = shown(&out.join(&r.name));
                    if format_of(&text) == Some(1) {
                        single = Some(r.from);
                        context.say(&format!(
                            "note: {name} was written by another version as a single text; `dsbench export` splits it \
                             into a document and a record"
                        ));
                    } else {
                        context.say(&format!(
                            "note: {name} was written by another version; `dsbench export` updates its wording"
                        ));
                    }
                    (FileState::UpToDate, "up to date".to_owned())
                }
                Ok(()) => (FileState::OutOfDate, "out of date".to_owned()),
                Err(Error::EditedByHand { .. }) => (FileState::Edited, "edited by hand".to_owned()),
                Err(Error::Foreign { .. }) => (FileState::Foreign, "not created by dsbench".to_owned()),
                Err(Error::OfAnother { brief, .. }) => {
                    (FileState::OtherBrief, format!("exported from {}", shown(&brief)))
                }
                Err(error) => return Err(error.into()),
            },
            _ => (FileState::Missing, "not written yet".to_owned()),
        };
        let file = shown(&out.join(&r.name));
        let hidden = is_record(&r.name) && statuses.last().is_some_and(|document| document.file.state == state);
        statuses.push(StatusLine {
            line: format!("{file}: {label}"),
            file: ExportedFile { brief: shown(r.from), file, state },
            hidden,
        });
    }
    Ok(statuses)
}

fn write(
    rendered: &[Rendered<'_>],
    out: &Path,
    force: bool,
    context: &mut Context,
) -> Result<Vec<StatusLine>, Failure> {
    let mut all: Vec<StatusLine> = Vec::new();
    for (r, file) in rendered.iter().zip(write_files(rendered, out, force, context)?) {
        let word = if file.state == FileState::Unchanged { "unchanged" } else { "wrote" };
        let hidden = is_record(&r.name) && all.last().is_some_and(|document| document.line.starts_with(word));
        all.push(StatusLine { line: format!("{word} {}", file.file), file, hidden });
    }
    Ok(all)
}

/// A record is in the folder of its document; a document may have the same file name.
fn is_record(name: &str) -> bool {
    name.strip_suffix(RECORD).is_some_and(|folder| folder.ends_with('/'))
}
