//! `dsbench scan`: the findings that configuration files prove. It asks nothing and writes nothing but a baseline.

use std::collections::BTreeSet;
use std::fs;
use std::time::Duration;

use super::check::{Deny, Format, baseline, github, junit, style};
use crate::app::report::check::baseline::Baseline;
use crate::app::report::check::{gitlab, sarif};
use crate::app::report::scan::{annotations, document};
use crate::app::store::imports::{self, Read, Request};
use crate::app::store::{history, sources};
use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::evaluation::rules::{Grade, Severity};
use crate::evaluation::scan::patch::{Patch, Withheld};
use crate::evaluation::scan::survey::Survey;
use crate::evaluation::scan::text::{Kind, Line, lines};
use crate::model::brief::Span;

/// Report the reliability problems that the configuration in a folder proves
///
/// Reads Kubernetes manifests, Kustomize overlays, Helm charts with their releases, compose files, Terraform and
/// CloudFormation, and follows the calls between the services. Each finding names the lines that cause it. Nothing is written or downloaded.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Files and folders; - reads stdin.
    #[arg(default_value = ".", value_name = "PATH")]
    paths: Vec<PathBuf>,

    /// Environment to read where the files hold several; by default production.
    #[arg(long, value_name = "NAME")]
    env: Option<String>,

    #[command(flatten)]
    rendering: Rendering,

    /// Output format.
    #[arg(long, value_enum, default_value_t)]
    format: Format,

    /// Print one JSON document; the same as --format json.
    #[arg(long, conflicts_with = "format")]
    json: bool,

    /// List every finding with its settings and its fix.
    #[arg(long)]
    all: bool,

    /// Print a patch for git apply with each fix that changes a value, and exit with 0.
    #[arg(long, conflicts_with_all = ["format", "json", "all", "update_baseline"])]
    diff: bool,

    /// Lowest severity that causes exit code 1.
    #[arg(long, value_name = "SEVERITY", value_enum, default_value_t, hide_possible_values = true)]
    deny: Deny,

    /// Report only what the changes since this commit or branch have introduced.
    #[arg(long, value_name = "REF", conflicts_with = "update_baseline")]
    since: Option<String>,

    /// Report only findings that are not in this baseline file.
    #[arg(long, value_name = "FILE")]
    baseline: Option<PathBuf>,

    /// Write the current findings to the baseline file.
    #[arg(long, requires = "baseline")]
    update_baseline: bool,
}

// The options for overlays and charts, which `import` has as well.
#[derive(Debug, Default, clap::Args)]
pub(crate) struct Rendering {
    /// Values for Helm charts; by default those of the environment, such as values-prod.yaml.
    #[arg(long, value_name = "FILE")]
    values: Vec<PathBuf>,

    /// Do not run kustomize, kubectl or helm.
    #[arg(long)]
    no_render: bool,

    /// Time that one run of these programs may take; by default 20s.
    #[arg(long, value_name = "TIME", value_parser = time, conflicts_with = "no_render")]
    render_timeout: Option<Duration>,
}

fn time(text: &str) -> Result<Duration, String> {
    let seconds = Span::parse(text).map_or(f64::NAN, |span| span.get() / 1000.0);
    let time = Duration::try_from_secs_f64(seconds).ok().filter(|_| seconds > 0.0 && seconds <= 86_400.0);
    time.ok_or_else(|| "expected a time of up to a day, such as 60s".to_owned())
}

impl Rendering {
    pub(super) fn request(&self) -> Request {
        let Self { values, no_render, render_timeout } = self;
        Request { values: values.clone(), no_render: *no_render, render_limit: *render_timeout, ..Request::default() }
    }
}

/// The examples and exit codes at the end of the help.
pub(crate) fn help() -> String {
    let examples = ["scan", "scan deploy --env staging", "scan --format sarif", "scan --diff"];
    crate::cli::args::usage(
        &examples,
        "the files prove an error, or a finding reaches --deny; what was not read is a warning",
    )
}

/// The name under which a baseline holds the findings of a scan.
const IN_BASELINE: &str = "scan";

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let Read { found, texts, peers } = read(args)?;
    let mut scan = Survey::new(&found, &peers, &texts);
    if let Some(reference) = &args.since {
        let unread = scan.not_read.len();
        let old = scan.since(&earlier(args, reference)?);
        let known = [(old, "finding"), (unread - scan.not_read.len(), "unread deployment")];
        let known = known.into_iter().filter(|(n, _)| *n > 0);
        scan.notes.extend(known.map(|(n, noun)| format!("{reference} had {} already", count(n, noun))));
    }
    if let Some(path) = &args.baseline {
        let known = if args.update_baseline {
            let known = Baseline::of_keys(IN_BASELINE, scan.keys());
            baseline::write(&known, path)?;
            context.wrote(path);
            known
        } else {
            baseline::read(path)?
        };
        let unread = scan.not_read.len();
        let old = scan.hide(|key| known.contains(IN_BASELINE, key));
        let hidden = [(old, "known finding"), (unread - scan.not_read.len(), "unread deployment")];
        let hidden = hidden.into_iter().filter(|(n, _)| *n > 0);
        scan.notes.extend(hidden.map(|(n, noun)| format!("{} hides {}", shown(path), count(n, noun))));
    }
    if args.diff {
        let stored = |file: &str| sources::stored(Path::new(file));
        let systems = std::iter::once(&found).chain(&peers).collect_vec();
        return diff(&Patch::new(&scan, &systems, &texts, &stored), scan.findings.len(), context);
    }
    let (denied, out) = (args.deny.severity(), &mut context.out);
    let format = if args.json { Format::Json } else { args.format };
    match format {
        Format::Text => text(&scan, args, out)?,
        Format::Json => out.json(&document(&scan))?,
        Format::Sarif => {
            out.json(&sarif::log(&annotations(&scan).map(|one| one.rule).collect(), || annotations(&scan)))?;
        }
        Format::Gitlab => out.json(&annotations(&scan).map(|one| gitlab::issue(one, "")).collect_vec())?,
        Format::Github => {
            for one in annotations(&scan) {
                writeln!(out, "{}", github::command(one.severity, one.file, Some((one.line, 1)), &one.key, &one.text))?;
            }
            github::count_hidden(&annotations(&scan).map(|one| one.severity).collect_vec(), out)?;
        }
        Format::Junit => {
            let failed = annotations(&scan).filter(|one| one.severity >= denied).collect_vec();
            let files: BTreeSet<&str> =
                found.files.iter().map(|file| &**file).chain(failed.iter().map(|one| one.file)).collect();
            junit::suites("scan", files.into_iter(), &failed, &|_| None, out)?;
        }
    }
    context.out.flush()?;
    Ok(if annotations(&scan).any(|one| one.severity >= denied) { Verdict::No } else { Verdict::Yes })
}

/// The scan of the same paths in an earlier commit.
fn earlier(args: &Args, reference: &str) -> Result<Survey, Failure> {
    let tree = history::old_tree(reference).map_err(|why| Failure::new(format_args!("--since: {why}")))?;
    let then = |paths: &[PathBuf]| -> Vec<PathBuf> {
        let all = paths.iter().map(|path| tree.base.join(sources::relative(Path::new("."), path)));
        all.filter(|path| path.exists() && fs::canonicalize(path).is_ok_and(|real| real.starts_with(&tree.root)))
            .collect_vec()
    };
    let now = args.rendering.request();
    let (paths, values, base) = (then(&args.paths), then(&now.values), tree.base.clone());
    let request =
        Request { paths, values, base, environment: args.env.clone(), within: Some(tree.root.clone()), ..now };
    let Read { found, texts, peers } = Progress::during("reading the earlier files", || imports::read(request, true))?;
    Ok(Survey::new(&found, &peers, &texts))
}

fn read(args: &Args) -> Result<Read, Failure> {
    let (stdin, paths): (Vec<_>, Vec<_>) = args.paths.iter().cloned().partition(|path| path == Path::new("-"));
    let text =
        if stdin.is_empty() { None } else { Some(("stdin", sources::stream(io::stdin().lock(), Path::new("stdin"))?)) };
    let request = Request { paths, text, environment: args.env.clone(), ..args.rendering.request() };
    let read = Progress::during("reading", || imports::read(request, true))?;
    let Some(why) = imports::nothing(&read.found, &args.paths) else { return Ok(read) };
    let mut failure = Failure::new(why);
    failure.lines.extend(read.found.not_read().map(|remark| format!("{}: {}", remark.what, remark.text)));
    Err(failure
        .hint("scan reads Kubernetes, Kustomize, Helm, compose, Terraform and CloudFormation: dsbench reference scan"))
}

fn text(scan: &Survey, args: &Args, out: &mut Out) -> io::Result<()> {
    let paths: Vec<String> = args.paths.iter().map(|path| shown(path)).collect_vec();
    let environment = args.env.as_ref().map_or_else(String::new, |name| format!(" --env {name}"));
    let next = format!(
        "Next: dsbench import {}{environment} keeps this as a brief, to add objectives and load.",
        paths.join(" ")
    );
    for Line { kind, text } in lines(scan, args.all).into_iter().chain([Line { kind: Kind::Plain, text: next }]) {
        let rows = match kind {
            Kind::Evidence => vec![format!("  {}", clean(&text))],
            Kind::Detail => wrapped(2, text.split(' ')),
            _ => wrapped(0, text.split(' ')),
        };
        let colour = match kind {
            Kind::System => Some(Style::Bold),
            Kind::Title(Grade::Error) => Some(style(Severity::Error)),
            Kind::Title(Grade::Advice) => Some(style(Severity::Info)),
            Kind::Title(_) => Some(style(Severity::Warn)),
            _ => None,
        };
        for (i, row) in rows.iter().enumerate() {
            match colour.filter(|_| i == 0).zip(row.split_once(": ")) {
                Some((colour, (head, rest))) => {
                    let head = out.paint(colour, head);
                    writeln!(out, "{head}: {rest}")?;
                }
                None => writeln!(out, "{row}")?,
            }
        }
    }
    Ok(())
}

fn diff(patch: &Patch, findings: usize, context: &mut Context) -> Outcome {
    // A line end of Windows is part of the line that a patch must match.
    let parts = patch.diff.split("\r\n").map(clean).collect_vec();
    write!(context.out, "{}", parts.join("\r\n"))?;
    context.out.flush()?;
    for (why, change) in &patch.withheld {
        let why = match why {
            Withheld::Secret => "the patch could show a secret",
            Withheld::Shared => "other parts share the value",
            Withheld::Encoding => "the file has a byte-order mark or is not UTF-8",
        };
        context.say(&format!("change by hand, because {why}: {change}"));
    }
    let rest = if patch.fixed < findings && patch.withheld.is_empty() {
        "; the others need more than a changed value"
    } else {
        ""
    };
    context.say(&format!("the patch fixes {} of {}{rest}", patch.fixed, count(findings, "finding")));
    Ok(Verdict::Yes)
}
