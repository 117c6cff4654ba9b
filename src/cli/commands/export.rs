//! `dsbench export`: the brief as a markdown document.

use crate::app::report::export::ExportedFile;
use crate::app::report::files::FileState;
use crate::app::tasks::export::{has_pictures, render, render_into};
use crate::app::tasks::files::{self, Planned};
use crate::cli::briefs::{all_read, document_name};
use crate::cli::prelude::*;
use crate::documents::export::RECORD;
use crate::text::diff::{Line, compare};

/// Write the design document to docs/, or update your own RFC
///
/// Writes two files for each brief: NAME.md for a design review, and NAME/record.md with all values, formulas and findings.
/// Write your own text anywhere in NAME.md: an export replaces only the blocks between its markers (dsbench explain blocks). Files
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

    /// Update only the blocks of this Markdown file, such as an RFC of your team.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["out", "with"])]
    pub into: Option<PathBuf>,

    /// Additional formats, separated by commas; `svg` adds diagrams of the topology, the calls and the charts.
    #[arg(long, value_name = "LIST", value_enum, value_delimiter = ',')]
    pub with: Vec<With>,

    /// Write nothing; exit with 1 if a document is missing or out of date, or if a claim is false.
    #[arg(long)]
    pub check: bool,

    /// Also overwrite edited blocks, and documents without markers; keeps a backup.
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
    if let Some(file) = &args.into {
        return export_into(file, args, context);
    }
    reject_name_clashes(&args.files)?;
    let (loaded, unread) = load_each(&args.files);
    let (mut rendered, pictures) = (Vec::new(), args.with.contains(&With::Svg));
    let only_compares = args.check || !unread.is_empty();
    for (path, brief) in &loaded {
        // A record with pictures is compared with one that has them too, even if the pictures are not asked about.
        let mut all = planned(brief, path, &args.out, pictures || only_compares && has_pictures(path, &args.out))?;
        all.truncate(if pictures { usize::MAX } else { 2 });
        rendered.extend(all);
    }
    if only_compares {
        // Writing is all or nothing, so with an unreadable brief only the states of the others are printed.
        let statuses = check(&rendered, &args.out, context)?;
        if !args.json || unread.is_empty() {
            print(&statuses, args.json, context)?;
            context.out.flush()?;
        }
        let current = statuses.iter().all(StatusLine::is_current);
        return all_read(unread).map(|()| if current { Verdict::Yes } else { Verdict::No });
    }
    let written = write(&rendered, &args.out, args.force, context)?;
    print(&written, args.json, context)?;
    Ok(Verdict::Yes)
}

fn export_into(file: &Path, args: &Args, context: &mut Context) -> Outcome {
    let (loaded, unread) = load_each(&args.files);
    all_read(unread)?;
    let [(path, brief)] = &loaded[..] else {
        return Err(
            Failure::new("--into takes one brief").hint(format_args!("name the brief that {} describes", shown(file)))
        );
    };
    let (folder, planned) = render_into(brief, path, file)?;
    let statuses = if args.check {
        check(&[planned], &folder, context)?
    } else {
        write(&[planned], &folder, args.force, context)?
    };
    print(&statuses, args.json, context)?;
    let is_stale = args.check && !statuses.iter().all(StatusLine::is_current);
    Ok(if is_stale { Verdict::No } else { Verdict::Yes })
}

/// An exported file with its line of the text output.
struct StatusLine {
    file: ExportedFile,
    line: String,
    /// The text output omits a record that has the state of its document.
    hidden: bool,
}

impl StatusLine {
    fn is_current(&self) -> bool {
        self.file.state == FileState::UpToDate && self.file.false_claims.is_empty()
    }
}

fn print(files: &[StatusLine], json: bool, context: &mut Context) -> io::Result<()> {
    if json {
        return context.out.json(&report::export::report(files.iter().map(|status| &status.file)));
    }
    for StatusLine { file, line, .. } in files.iter().filter(|file| !file.hidden) {
        writeln!(context.out, "{}", clean(line))?;
        if matches!(file.state, FileState::OutOfDate | FileState::Edited) {
            print_blocks(file, &mut context.out)?;
        }
        for falsehood in file.wrong_figures.iter().chain(&file.false_claims) {
            writeln!(context.out, "{}", clean(falsehood))?;
        }
        file.notes.iter().for_each(|note| context.say(&format!("note: {note}")));
    }
    Ok(())
}

/// The old and the new lines of each block that differs.
fn print_blocks(file: &ExportedFile, out: &mut Out) -> io::Result<()> {
    for block in &file.blocks {
        let state = if block.edited { FileState::Edited } else { FileState::OutOfDate };
        writeln!(out, "{}", clean(&format!("{}:{}: `{}` is {}", file.file, block.line, block.name, state.words())))?;
        // The padding of a table changes with its widest cell, and with a formatter.
        let [old, new] = [&block.old, &block.new].map(|text| {
            let rows = text.lines().filter(|line| !line.chars().all(|c| "|-: ".contains(c)));
            rows.fold(String::new(), |all, row| all + &row.split_whitespace().collect_vec().join(" ") + "\n")
        });
        for line in compare(&old, &new) {
            match line {
                Line::Gone(text) => writeln!(out, "  - {}", clean(text))?,
                Line::New(text) => writeln!(out, "  + {}", clean(text))?,
                Line::Same(_) => {}
            }
        }
    }
    Ok(())
}

/// The files of an export by name, the document first, with the templates of the user.
pub fn files(loaded: &Loaded, path: &Path, folder: &Path, pictures: bool) -> Result<Vec<(String, String)>, Failure> {
    Ok(planned(loaded, path, folder, pictures)?.into_iter().map(|file| (file.name, file.text)).collect_vec())
}

pub(super) fn planned<'a>(
    loaded: &Loaded,
    path: &'a Path,
    folder: &Path,
    pictures: bool,
) -> Result<Vec<Planned<'a>>, Failure> {
    let overrides = crate::app::store::templates::read(&crate::app::store::Dirs::from_env()?)?;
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

fn check(rendered: &[Planned<'_>], out: &Path, context: &mut Context) -> Result<Vec<StatusLine>, Failure> {
    let mut statuses: Vec<StatusLine> = Vec::new();
    let mut single = None;
    for planned in rendered {
        let (found, file) = (planned.compare(out)?, shown(&planned.path(out)));
        let state = found.state;
        // A document of format 1 holds everything, so it has no record.
        if state == FileState::Missing && is_record(&planned.name) && single == Some(planned.brief) {
            continue;
        }
        match found.other_version {
            Some(1) => {
                single = Some(planned.brief);
                context.say(&format!(
                    "note: {file} was written by another version as a single text; `dsbench export` splits it into a \
                     document and a record"
                ));
            }
            Some(_) => {
                context
                    .say(&format!("note: {file} was written by another version; `dsbench export` updates its wording"));
            }
            None => {}
        }
        let label = found
            .other_brief
            .map_or_else(|| state.words().to_owned(), |brief| format!("exported from {}", shown(&brief)));
        let hidden = is_record(&planned.name) && statuses.last().is_some_and(|document| document.file.state == state);
        let line = match planned.authored.as_ref().map_or(0, |authored| authored.update.skipped.len()) {
            skipped @ 1.. if state == FileState::UpToDate => {
                format!("{file}: {} not checked; the others are {label}", crate::text::count(skipped, "block"))
            }
            _ if state == FileState::UpToDate && !planned.false_claims.is_empty() => {
                format!("{file}: {label}, but with {}", crate::text::count(planned.false_claims.len(), "false claim"))
            }
            _ => format!("{file}: {label}"),
        };
        statuses.push(StatusLine { line, file: planned.reported(file, state), hidden });
    }
    Ok(statuses)
}

fn write(rendered: &[Planned<'_>], out: &Path, force: bool, context: &mut Context) -> Result<Vec<StatusLine>, Failure> {
    let mut all: Vec<StatusLine> = Vec::new();
    for (planned, (path, state)) in rendered.iter().zip(files::write(rendered, out, force, context)?) {
        let is_alike =
            |document: &StatusLine| (document.file.state == FileState::Unchanged) == (state == FileState::Unchanged);
        let hidden = is_record(&planned.name) && all.last().is_some_and(is_alike);
        let file = planned.reported(shown(&path), state);
        all.push(StatusLine { line: format!("{} {}", state.words(), file.file), file, hidden });
    }
    Ok(all)
}

/// A record is in the folder of its document; a document may have the same file name.
fn is_record(name: &str) -> bool {
    name.strip_suffix(RECORD).is_some_and(|folder| folder.ends_with('/'))
}
