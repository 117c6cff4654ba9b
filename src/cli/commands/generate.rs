//! `dsbench generate`: files that other tools run.

use clap::builder::{PossibleValue, PossibleValuesParser};

use crate::cli::briefs::document_name;
use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::generate::{self, File, Input, KINDS, stamp};
use crate::report::generate::{GenerateReport, GeneratedFile, State};
use crate::store::export_target::{Existing, OutDir, Written};
use crate::store::{Error, listing, source_of};
use crate::system::System;
use crate::text::{agree, count};

/// Write alert rules, a load test, chaos experiments or decision records
///
/// The files work as they are. If the brief lacks an input, its question is printed and the files that need it are not
/// written. `dsbench reference generate` describes each kind.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The kind of files.
    #[arg(value_parser = kinds())]
    pub kind: String,

    /// The brief.
    #[arg(add = complete::briefs())]
    pub file: PathBuf,

    /// Output folder [default: docs/NAME/KIND, next to the exported document].
    #[arg(long, value_name = "DIR")]
    pub out: Option<PathBuf>,

    /// Write nothing; exit with 1 if a file is missing, out of date or no longer generated.
    #[arg(long)]
    pub check: bool,

    /// Also overwrite files that were edited by hand or not created by dsbench.
    #[arg(long, conflicts_with = "check")]
    pub force: bool,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,
}

fn kinds() -> PossibleValuesParser {
    PossibleValuesParser::new(KINDS.map(|kind| PossibleValue::new(kind.name).help(kind.about)))
}

/// The examples and exit codes at the end of the help.
pub(crate) fn help() -> String {
    let examples = [
        "generate alerts checkout.brief.toml",
        "generate load-test checkout.brief.toml --out tests/load",
        "generate chaos checkout.brief.toml --check",
    ];
    crate::cli::args::usage(&examples, "an input is missing, or with --check, a file is not up to date")
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let kind = generate::kind(&args.kind).ok_or_else(|| Failure::new(format!("there is no kind {}", args.kind)))?;
    let loaded = load(&args.file)?;
    let document = document_name(&args.file);
    let name = document.strip_suffix(".md").unwrap_or(&document);
    let folder = args.out.clone().unwrap_or_else(|| Path::new("docs").join(kind.folder(name)));
    let (system, existing) = (System::new(&loaded.brief), listing::file_names(&folder));
    let progress = Progress::start("generating");
    let output =
        kind.generate(&Input { system: &system, name, source: &source_of(&folder, &args.file), existing: &existing });
    drop(progress);

    let states = if args.check {
        check(&output.files, &folder, &args.file)?
    } else {
        write(&output.files, &folder, args, context)?
    };
    let mut report = GenerateReport::new(kind.name, shown(&args.file), output.missing, output.notes);
    let row = |name: &str, state, about: &str| GeneratedFile {
        file: shown(&folder.join(name)),
        state,
        about: about.to_owned(),
    };
    report.files.extend(output.files.iter().zip(states).map(|(file, state)| row(&file.name, state, &file.about)));
    // While an input is missing, an earlier file may only be waiting for it.
    if report.missing.is_empty() {
        let earlier = listing::generated(&folder, 0, &args.file, stamp::origin);
        let obsolete =
            earlier.iter().filter(|(of, name)| of == kind.name && output.files.iter().all(|f| f.name != *name));
        report.files.extend(obsolete.map(|(_, name)| row(name, State::Obsolete, "")));
    }
    report.next = output.files.first().filter(|_| !args.check && !kind.command.is_empty()).map(|first| {
        kind.command.replace("{dir}", &quoted(&folder)).replace("{file}", &quoted(&folder.join(&first.name)))
    });

    if args.json {
        context.out.json(&report)?;
    } else {
        print(&report, args, &mut context.out)?;
    }
    let stale = args.check && report.files.iter().any(|file| file.state != State::UpToDate);
    Ok(if stale || !report.missing.is_empty() { Verdict::No } else { Verdict::Yes })
}

/// Classifies an existing file by its stamp.
fn judge(text: &str) -> Existing {
    match stamp::read(text) {
        Some(stamp) if stamp.edited => Existing::EditedByHand,
        Some(stamp) => Existing::Ours(stamp.source),
        None => Existing::Foreign,
    }
}

fn check(files: &[File], folder: &Path, brief: &Path) -> Result<Vec<State>, Failure> {
    let Some(dir) = OutDir::find(folder)? else { return Ok(vec![State::Missing; files.len()]) };
    let state = |file: &File| {
        let Some(old) = dir.read(&file.name)? else { return Ok(State::Missing) };
        // The path of the brief in the stamp depends on the working directory, so only the content is compared.
        let content = |text: &str| stamp::read(text).map(|stamp| stamp.content);
        match dir.look(brief, &file.name, &file.text, judge) {
            Ok(()) if content(&old) == content(&file.text) => Ok(State::UpToDate),
            Ok(()) => Ok(State::OutOfDate),
            Err(Error::EditedByHand { .. }) => Ok(State::Edited),
            Err(Error::Foreign { .. }) => Ok(State::Foreign),
            Err(Error::OfAnother { .. }) => Ok(State::OtherBrief),
            Err(error) => Err(Failure::from(error)),
        }
    };
    files.iter().map(state).collect()
}

/// Writes all files or none.
fn write(files: &[File], folder: &Path, args: &Args, context: &mut Context) -> Result<Vec<State>, Failure> {
    if files.is_empty() {
        return Ok(Vec::new());
    }
    if let Some(dir) = OutDir::find(folder)?.filter(|_| !args.force) {
        let refused = files.iter().filter_map(|file| dir.look(&args.file, &file.name, &file.text, judge).err());
        refused.map(Failure::from).reduce(Failure::and).map_or(Ok(()), Err)?;
    }
    let all: Vec<(&Path, &str, &str)> = files.iter().map(|file| (&*args.file, &*file.name, &*file.text)).collect();
    let written = OutDir::make(folder)?.write_all(&all, args.force, |_, old| judge(old))?;
    let state = |(path, written): (PathBuf, Written)| {
        if written == Written::Unchanged {
            return State::Unchanged;
        }
        context.wrote(&path);
        if written == Written::Created { State::Created } else { State::Replaced }
    };
    Ok(written.into_iter().map(state).collect())
}

/// A path as one word of a shell.
fn quoted(path: &Path) -> String {
    let text = shown(path);
    let plain = text.chars().all(|c| c.is_alphanumeric() || "/\\:._-".contains(c));
    if plain { text } else { format!("'{}'", text.replace('\'', r"'\''")) }
}

fn print(report: &GenerateReport, args: &Args, out: &mut Out) -> io::Result<()> {
    // Only a text at the margin needs a hanging indent.
    let prose = |indent: usize, text: &str| {
        let lines = wrapped(indent, text.split(' ')).join("\n");
        if indent == 0 { lines } else { lines.replace("\n  ", "\n") }
    };
    let mut blocks: Vec<String> = Vec::new();
    let files = report.files.iter().map(|file| {
        let (path, words) = (clean(&file.file), file.state.words());
        if args.check || file.state == State::Obsolete {
            format!("{path}: {words}")
        } else {
            format!("{words} {path}\n{}", out.paint(Style::Dim, &prose(2, &file.about)))
        }
    });
    blocks.push(files.collect::<Vec<_>>().join("\n"));
    if !report.missing.is_empty() {
        let n = report.missing.len();
        let effect = if report.files.is_empty() { "nothing is generated" } else { "some files are not generated" };
        let heading =
            format!("{} {} missing in {}, so {effect}:", count(n, "input"), agree(n, "is", "are"), shown(&args.file));
        blocks.push(out.paint(Style::Bold, &clean(&heading)));
    }
    for missing in &report.missing {
        let [field, question, example] = missing.lines();
        blocks.push([prose(0, &field), prose(2, &question), format!("  {}", clean(&example))].join("\n"));
    }
    if !args.check {
        blocks.push(report.notes.iter().map(|note| prose(0, &format!("note: {note}"))).collect::<Vec<_>>().join("\n"));
    }
    blocks.extend(report.next.iter().map(|next| format!("Next: {}", clean(next))));
    blocks.retain(|block| !block.is_empty());
    writeln!(out, "{}", blocks.join("\n\n"))
}
