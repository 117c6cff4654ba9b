//! `dsbench check`: the findings of briefs. Exit 1 when a finding is at or above the denied level.

pub(super) mod baseline;
pub(super) mod github;
pub(super) mod junit;
mod page;
mod plan;
mod summary;
mod tables;
mod text;

pub use page::style;

use clap::ValueEnum;

use crate::app::report::check::baseline::Baseline;
use crate::app::report::check::{CheckRun, CheckedBrief, Detail, gitlab, json, sarif};
use crate::app::store::targets::in_repository;
use crate::cli::briefs::{Source, Unread, all_read, briefs_in, missing_targets};
use crate::cli::prelude::*;
use crate::evaluation::rules::{Finding, Report, Severity};
use crate::model::brief::read::Lines;

/// List the risks of a brief, and the answers that it still lacks
#[derive(Debug, Default, clap::Args)]
pub struct Args {
    /// Briefs, or folders with briefs; - reads stdin.
    #[arg(required = true, value_name = "FILE", add = complete::briefs())]
    pub files: Vec<PathBuf>,

    /// Output format.
    #[arg(long, value_enum, default_value_t)]
    pub format: Format,

    /// Print one JSON document; the same as --format json.
    #[arg(long, conflicts_with = "format")]
    pub json: bool,

    /// List every finding with its inputs and fixes, and the tables of the document.
    #[arg(long)]
    pub all: bool,

    /// Judge the design alone: missing answers are neither reported nor a reason to fail.
    #[arg(long)]
    pub design: bool,

    /// Lowest severity that causes exit code 1.
    #[arg(long, value_name = "SEVERITY", value_enum, default_value_t)]
    pub deny: Deny,

    /// Report only findings that are not in this baseline file.
    #[arg(long, value_name = "FILE")]
    pub baseline: Option<PathBuf>,

    /// Write the current findings to the baseline file.
    #[arg(long, requires = "baseline")]
    pub update_baseline: bool,

    #[command(flatten)]
    pub at: crate::cli::phases::At,
}

/// Output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum Format {
    /// For people.
    #[default]
    Text,
    /// One JSON document.
    Json,
    /// Annotations of a GitHub workflow.
    Github,
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// JUnit XML, for test reports.
    Junit,
    /// Code quality report of GitLab.
    Gitlab,
}

/// The severity from which findings fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum Deny {
    /// Errors, and required answers that are missing.
    #[default]
    Error,
    /// Also warnings, open points and optional answers that are missing.
    Warn,
    /// Also advice.
    Info,
}

impl Deny {
    pub(super) fn severity(self) -> Severity {
        match self {
            Self::Error => Severity::Error,
            Self::Warn => Severity::Warn,
            Self::Info => Severity::Info,
        }
    }
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let today = context.today()?;
    let mut baseline = match &args.baseline {
        Some(path) if !args.update_baseline => Some(baseline::read(path)?),
        _ => None,
    };
    let format = if args.json { Format::Json } else { args.format };
    let detail = match (format, args.all, &args.baseline) {
        (Format::Text, false, None) => Detail::FirstOfEachRule(text::MAX_PER_RULE),
        // A baseline can hide the first findings of a rule, so all of them need a message.
        (Format::Text, false, Some(_)) => Detail::FirstOfEachRule(usize::MAX),
        (Format::Text, true, _) => Detail::Full,
        _ => Detail::Streamed,
    };
    let files = briefs_in(&args.files)?;
    // Reading comes first, so that no progress line disturbs typing on stdin.
    let texts: Vec<Result<Source, Unread>> = files.iter().map(|path| Source::of(path)).collect_vec();
    // The results borrow from the texts, which must therefore outlive the loop.
    let mut sources: Vec<Option<Source>> = files.iter().map(|_| None).collect_vec();
    let (mut briefs, mut unread) = (Vec::new(), Vec::new());
    let progress = Progress::start("checking");
    for (i, ((path, text), slot)) in files.iter().zip(texts).zip(&mut sources).enumerate() {
        if files.len() > 1 {
            progress.parts(i, files.len());
        }
        let source = text.map(|source| &*slot.insert(source));
        let read = source.and_then(|source| {
            let read = source.read()?;
            crate::cli::loading::warn(&source.warnings());
            Ok((&source.name, read))
        });
        match read {
            Ok((name, (brief, lines))) => {
                let brief =
                    brief.at_named(args.at.name()).map_err(|why| Failure::new(format_args!("{name}: {why}")))?;
                let mut checked = CheckedBrief::check(name, brief, lines, today, detail);
                // Outside a repository the listed files are rarely present, so only JSON reports them.
                if path != Path::new("-") && (format == Format::Json || in_repository(path)) {
                    checked.missing_targets = missing_targets(path, checked.facts.brief());
                }
                // A statement about the target need not exist in an earlier state.
                if args.at.name().is_some() {
                    checked.notices.clear();
                }
                if matches!(format, Format::Sarif | Format::Gitlab) {
                    crate::cli::loading::warn(&checked.notices.iter().map(|own| own.in_file(name)).collect_vec());
                }
                briefs.push(checked);
            }
            Err(file) => unread.push(file),
        }
    }
    drop(progress);
    // A baseline that lacks a file would report all findings of that file as new.
    if let Some(path) = args.baseline.as_ref().filter(|_| args.update_baseline && unread.is_empty()) {
        baseline::write(baseline.insert(Baseline::new(&briefs)), path)?;
        context.wrote(path);
    }
    let unreadable = unread.iter().map(Unread::for_report).collect_vec();
    let run =
        CheckRun { briefs: &briefs, unreadable: &unreadable, baseline: baseline.as_ref(), design_only: args.design };
    let denied = args.deny.severity();
    let out = &mut context.out;
    match format {
        Format::Text => Progress::during("trying fixes", || text::page(run, args.all, denied, today)).print(out)?,
        Format::Json if args.all => out.json(&json::report(run).with_failures(run))?,
        Format::Json => out.json(&json::report(run))?,
        Format::Github => github::write(run, out)?,
        Format::Sarif => out.json(&sarif::report(run))?,
        Format::Junit => junit::write(run, denied, out)?,
        Format::Gitlab => out.json(&gitlab::report(run, &shown(&std::env::current_dir().unwrap_or_default())))?,
    }
    context.out.flush()?;
    all_read(unread).map_err(|failure| match &args.baseline {
        Some(path) if args.update_baseline => {
            failure.hint(format_args!("{} is written once every file can be read", shown(path)))
        }
        _ => failure,
    })?;
    Ok(if run.fails_at(denied) { Verdict::No } else { Verdict::Yes })
}

/// The findings of one brief as the JSON document.
pub fn document(loaded: Loaded, report: Report) -> serde_json::Value {
    let Loaded { name, text, brief, .. } = loaded;
    let briefs = [CheckedBrief::from_report(&name, &brief, &text.body, report)];
    report::to_value(&json::report(CheckRun::unfiltered(&briefs)))
}

/// A finding of a file as JSON.
pub fn finding_json(f: &Finding, file: &str, lines: &Lines<'_>) -> serde_json::Value {
    report::to_value(&report::finding::Finding::new(f, file, lines))
}
