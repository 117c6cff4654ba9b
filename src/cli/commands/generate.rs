//! `dsbench generate`: files that other tools run.

use clap::builder::{PossibleValue, PossibleValuesParser};

use crate::app::report::files::FileState;
use crate::app::report::generate::{GenerateReport, GeneratedFile};
use crate::app::store::{listing, source_of};
use crate::app::tasks::files;
use crate::cli::briefs::document_name;
use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::documents::generate::{self, Input, KINDS, stamp};
use crate::model::system::System;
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

    let planned = files::plan(&args.file, output.files.iter().map(|file| (file.name.clone(), file.text.clone())));
    let states: Vec<FileState> = if args.check {
        planned.iter().map(|file| file.compare(&folder).map(|found| found.state)).collect::<Result<_, _>>()?
    } else {
        files::write(&planned, &folder, args.force, context)?.into_iter().map(|(_, state)| state).collect_vec()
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
        report.files.extend(obsolete.map(|(_, name)| row(name, FileState::Obsolete, "")));
    }
    report.next = output.files.first().filter(|_| !args.check && !kind.command.is_empty()).map(|first| {
        kind.command.replace("{dir}", &quoted(&folder)).replace("{file}", &quoted(&folder.join(&first.name)))
    });

    if args.json {
        context.out.json(&report)?;
    } else {
        print(&report, args, &mut context.out)?;
    }
    let stale = args.check && report.files.iter().any(|file| file.state != FileState::UpToDate);
    Ok(if stale || !report.missing.is_empty() { Verdict::No } else { Verdict::Yes })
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
        if args.check || file.state == FileState::Obsolete {
            format!("{path}: {words}")
        } else {
            format!("{words} {path}\n{}", out.paint(Style::Dim, &prose(2, &file.about)))
        }
    });
    blocks.push(files.collect_vec().join("\n"));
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
        blocks.push(report.notes.iter().map(|note| prose(0, &format!("note: {note}"))).collect_vec().join("\n"));
    }
    blocks.extend(report.next.iter().map(|next| format!("Next: {}", clean(next))));
    blocks.retain(|block| !block.is_empty());
    writeln!(out, "{}", blocks.join("\n\n"))
}
