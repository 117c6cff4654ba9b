//! `dsbench check`: the findings of briefs. Exit 1 when a finding is at or above the denied level.

mod baseline;
mod ci;
mod github;
mod json;
mod plan;
mod summary;
mod text;

pub use json::finding as finding_json;
pub use text::style;

use clap::ValueEnum;

use crate::brief::read::Lines;
use crate::cli::briefs::{Source, Unread, all_read, briefs_in};
use crate::cli::prelude::*;
use crate::rules::{Finding, Group, Key, Listed, Report, Severity, by_rule};
use crate::session::facts::{self, Facts};
use crate::store::targets::{Missing, in_repository, missing};
use baseline::Baseline;

/// Check briefs for contradictions, gaps and risks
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

    /// List every finding with its inputs and fixes.
    #[arg(long)]
    pub all: bool,

    /// Lowest severity that causes exit code 1.
    #[arg(long, value_name = "SEVERITY", value_enum, default_value_t)]
    pub deny: Deny,

    /// Report only findings that are not in this baseline file.
    #[arg(long, value_name = "FILE")]
    pub baseline: Option<PathBuf>,

    /// Write the current findings to the baseline file.
    #[arg(long, requires = "baseline")]
    pub update_baseline: bool,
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
    /// Errors only.
    #[default]
    Error,
    /// Errors and warnings.
    Warn,
    /// Everything.
    Info,
}

impl Deny {
    fn severity(self) -> Severity {
        match self {
            Self::Error => Severity::Error,
            Self::Warn => Severity::Warn,
            Self::Info => Severity::Info,
        }
    }
}

/// One brief with its results.
struct Checked<'t> {
    name: &'t str,
    lines: Lines<'t>,
    facts: Facts,
    /// Every finding in words; empty for the short text, which words only the few that it shows.
    report: Report,
    /// Files that its changes name and that do not exist.
    gone: Vec<Missing>,
}

/// The result for all files.
struct Seen<'a> {
    checked: &'a [Checked<'a>],
    unread: &'a [Unread],
    baseline: Option<&'a Baseline>,
}

impl Seen<'_> {
    /// Whether the baseline has a finding of a file.
    fn known(&self, c: &Checked<'_>, key: impl FnOnce() -> String) -> bool {
        self.baseline.is_some_and(|baseline| baseline.holds(c.name, &key()))
    }

    /// The open findings of a file that are not in the baseline, without their words.
    fn new_keys<'c>(&self, c: &'c Checked<'_>) -> Vec<&'c Key> {
        c.facts.keys.open.iter().filter(|k| !self.known(c, || k.text())).collect()
    }

    /// The same in words, in the order in which they are listed.
    fn new_in<'c>(&self, c: &'c Checked<'_>) -> Vec<&'c Finding> {
        ordered(&c.report.open).filter(|f| !self.known(c, || f.key())).collect()
    }
}

/// Findings in the order of the Findings screen.
fn ordered(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    let of = |group| by_rule(findings.iter().filter(move |f| f.group() == group));
    [Group::Stated, Group::Defaults, Group::Missing].into_iter().flat_map(of).flatten()
}

/// The line and the column at which a finding is shown.
fn place(f: &Finding, lines: &Lines<'_>) -> Option<(usize, usize)> {
    f.paths.iter().chain(&f.at).find_map(|at| lines.place(&at.to_string()))
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let today = context.today()?;
    let mut baseline = match &args.baseline {
        Some(path) if !args.update_baseline => Some(Baseline::read(path)?),
        _ => None,
    };
    let format = if args.json { Format::Json } else { args.format };
    let short = format == Format::Text && !args.all;
    let files = briefs_in(&args.files)?;
    // The results borrow from the texts, so each text has a place that outlives the loop.
    let mut sources: Vec<Option<Source>> = files.iter().map(|_| None).collect();
    let (mut checked, mut unread) = (Vec::new(), Vec::new());
    for (path, source) in files.iter().zip(&mut sources) {
        let source = Source::of(path).map(|read| &*source.insert(read));
        match source.and_then(|source| Ok((&source.name, source.read()?))) {
            Ok((name, (brief, lines))) => {
                // Outside a repository the files are rarely at hand, so only the JSON document lists them.
                let looked_for = path != Path::new("-") && (format == Format::Json || in_repository(path));
                let gone = if looked_for { missing(path, &brief) } else { Vec::new() };
                let facts = facts::of_own(brief, Some(today));
                let report = if short { Report::default() } else { facts.offered() };
                checked.push(Checked { name, lines, facts, report, gone });
            }
            Err(one) => unread.push(one),
        }
    }
    // A baseline without the findings of one file would let them fail the next time.
    if let Some(path) = args.baseline.as_ref().filter(|_| args.update_baseline && unread.is_empty()) {
        baseline.insert(Baseline::of(&checked)).write(path)?;
        context.wrote(path);
    }
    let seen = Seen { checked: &checked, unread: &unread, baseline: baseline.as_ref() };
    let denied = args.deny.severity();
    let out = &mut context.out;
    match format {
        Format::Text => text::write(&seen, (args.all, denied), today, out)?,
        Format::Json => out.json(&json::document(&seen))?,
        Format::Github => github::write(&seen, out)?,
        Format::Sarif => ci::sarif(&seen, out)?,
        Format::Junit => ci::junit(&seen, denied, out)?,
        Format::Gitlab => ci::gitlab(&seen, out)?,
    }
    let failed = checked.iter().any(|c| seen.new_keys(c).iter().any(|k| k.severity >= denied));
    context.out.flush()?;
    all_read(unread).map_err(|failure| match &args.baseline {
        Some(path) if args.update_baseline => {
            failure.hint(format_args!("{} is written once every file can be read", shown(path)))
        }
        _ => failure,
    })?;
    Ok(if failed { Verdict::No } else { Verdict::Yes })
}

/// The findings of one brief as the JSON document.
pub fn document(loaded: Loaded, report: Report) -> serde_json::Value {
    let Loaded { name, text, .. } = loaded;
    let checked =
        Checked { name: &name, lines: Lines::of(&text.body), facts: Facts::default(), report, gone: Vec::new() };
    json::document(&Seen { checked: &[checked], unread: &[], baseline: None })
}
