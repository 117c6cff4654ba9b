//! `dsbench demo`: shows the answers, numbers, findings, fix and document of an embedded example. On a terminal it
//! opens the example in the session.

use crate::app::store::create_new;
use crate::app::store::export_target::OutDir;
use crate::app::tasks::files;
use crate::cli::asking::known;
use crate::cli::prelude::*;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::questions::{Route, State, Walk};
use crate::model::brief::Date;
use crate::model::templates::{DEMO, EXAMPLE_FILE};

/// The numbers that the demo shows, in this order.
const KEY_NUMBERS: [&str; 9] = ["D01", "D04", "D08", "D10", "D12", "D14", "D20", "D24", "D28"];
/// The most values that are shown for one number.
const MOST_OF_ONE: usize = 3;

/// Show an example: questions, numbers, findings and the exported document
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Output folder; by default a new temporary folder.
    #[arg(long, value_name = "DIR")]
    pub out: Option<PathBuf>,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let today = context.today()?;
    if let Some(verdict) = session(args, context)? {
        return Ok(verdict);
    }
    let (dir, path) = write(args)?;
    context.wrote(&path);
    let loaded = load(&path)?;
    let before = assessment::of(&loaded.brief, Some(today));
    let out = &mut context.out;
    intro(&loaded, &path, &before, out)?;
    answers(&loaded, &before, out)?;
    numbers(&before, out)?;
    findings(&before, out)?;
    the_fix(&loaded, &before, today, out)?;
    let planned = super::export::planned(&loaded, &path, &dir.path, false)?;
    let written = files::write(&planned, &dir.path, true, &mut Vec::<String>::new())?;
    heading("5. The exported document", out)?;
    for (file, _) in &written {
        writeln!(out, "{}", shown(file))?;
    }
    writeln!(out, "\nTo start your own brief: dsbench new NAME.brief.toml, then dsbench ask NAME.brief.toml")?;
    Ok(Verdict::Yes)
}

/// Writes the example into its folder.
fn write(args: &Args) -> Result<(OutDir, PathBuf), Failure> {
    let dir = folder(args.out.as_deref())?;
    let path = dir.path.join(EXAMPLE_FILE);
    if args.out.is_some() {
        create_new(&path, DEMO.as_bytes(), true)?;
    } else {
        // A temporary copy of the example need not wait for the disk.
        std::fs::write(&path, DEMO).map_err(|e| crate::app::store::Error::io("save", &path, e))?;
    }
    Ok((dir, path))
}

fn folder(out: Option<&Path>) -> Result<OutDir, Failure> {
    if let Some(path) = out {
        return Ok(OutDir::make(path)?);
    }
    let dir = tempfile::Builder::new().prefix("dsbench-demo-").tempdir();
    let dir = dir.map_err(|e| {
        Failure::new(format_args!("cannot create a temporary folder: {e}")).hint("choose a folder with --out")
    })?;
    Ok(OutDir::make(&dir.keep())?)
}

/// In a terminal the demo is the session on the same brief.
#[cfg(feature = "tui")]
fn session(args: &Args, context: &mut Context) -> Result<Option<Verdict>, Failure> {
    use crate::tui::{run, terminal};
    if terminal::refusal().is_some() {
        return Ok(None);
    }
    let options = run::Options {
        dirs: crate::app::store::Dirs::from_env()?,
        // A folder that the user chose may hold unsaved work, which the session offers to recover at its start.
        file: args.out.as_ref().map(|_| write(args)).transpose()?.map(|(_, path)| path),
        today: context.today()?,
        no_color: context.no_color,
        hint: Some(crate::model::templates::EXAMPLE_HINT.to_owned()),
    };
    let said = |failure: Failure| [failure.lines, failure.hints].concat().join("\n").replacen("error: ", "", 1);
    let make = || write(args).map(|(_, path)| path).map_err(said);
    Ok(Some(Verdict::Session(if options.file.is_some() { run::run(options) } else { run::example(&options, &make) })))
}

#[cfg(not(feature = "tui"))]
#[allow(clippy::unnecessary_wraps)]
fn session(_: &Args, _: &mut Context) -> Result<Option<Verdict>, Failure> {
    Ok(None)
}

fn heading(text: &str, out: &mut Out) -> io::Result<()> {
    let text = out.paint(Style::Bold, text);
    writeln!(out, "\n{text}")
}

fn intro(loaded: &Loaded, path: &Path, facts: &Assessment, out: &mut Out) -> io::Result<()> {
    let title = loaded.brief.brief.as_ref().and_then(|b| b.title.as_deref()).unwrap_or("Untitled");
    let title = out.paint(Style::Bold, title);
    writeln!(out, "{title}: {}", shown(path))?;
    writeln!(out, "A shop that takes orders and charges cards, with one deliberate mistake.")?;
    let Some((found, _)) = facts.lead(&facts.system()) else { return Ok(()) };
    writeln!(out, "  {}", clean(found.text.lines().next().unwrap_or_default()))?;
    found.fix.iter().try_for_each(|fix| writeln!(out, "  fix: {}", clean(&fix.text)))
}

fn answers(loaded: &Loaded, facts: &Assessment, out: &mut Out) -> Result<(), Failure> {
    let figure = |id: &str, place: &str| facts.figure(id, place);
    let known = known(&loaded.brief, facts, &figure);
    let route = Route::new(&known, &Walk::default(), "quick").map_err(Failure::new)?;
    heading("1. Questions and answers", out)?;
    for step in route.steps.iter().filter(|s| !matches!(s.state, State::Moot(_)) && !s.is_follow_up()) {
        let answer = step.shown_answer(&known);
        writeln!(out, "  {}", clean(&step.text(&loaded.brief)))?;
        let answer = if answer.is_empty() { "not stated" } else { &answer };
        let answer = out.paint(Style::Cyan, answer);
        writeln!(out, "    {answer}")?;
    }
    Ok(())
}

fn numbers(facts: &Assessment, out: &mut Out) -> io::Result<()> {
    heading("2. Calculated numbers", out)?;
    let mut table = Table::new();
    for id in KEY_NUMBERS {
        for n in facts.figures.iter().filter(|f| f.id == id).take(MOST_OF_ONE).map(assessment::number) {
            table.row([n.id.as_str(), &n.place, &n.name, &n.value]);
        }
    }
    table.write(out, 2, Some((3, Style::Cyan)))?;
    writeln!(out, "  {} in total: dsbench derive", facts.figures.len())
}

fn findings(facts: &Assessment, out: &mut Out) -> io::Result<()> {
    heading("3. Findings", out)?;
    let (missing, others): (Vec<_>, Vec<_>) =
        facts.report().open.iter().partition(|f| f.rule.id == crate::evaluation::rules::UNSTATED);
    for f in others.into_iter().filter(|f| f.rule.id != crate::evaluation::rules::UNPLANNED) {
        let word = out.paint(super::check::style(f.severity), f.severity.word());
        writeln!(out, "  {word} {}: {}", clean(&f.key()), clean(f.rule.title))?;
        if f.severity == crate::evaluation::rules::Severity::Error {
            for line in f.text.lines() {
                writeln!(out, "    {}", clean(line))?;
            }
        }
    }
    if !missing.is_empty() {
        writeln!(out, "  error MET-02: {} required answers missing", missing.len())?;
    }
    Ok(())
}

/// Prints the first automatic fix and its effect.
fn the_fix(loaded: &Loaded, before: &Assessment, today: Date, out: &mut Out) -> Result<(), Failure> {
    let report = before.offered();
    let fix = report.open.iter().find_map(|f| f.fixes.iter().find(|x| !x.edits.is_empty()).map(|x| (f, x)));
    let Some((finding, fix)) = fix else { return Ok(()) };
    heading("4. The suggested fix", out)?;
    writeln!(out, "  {}: {}", clean(&finding.key()), clean(&fix.text))?;
    let after = loaded.edited(&fix.edits)?;
    effects::write(&assessment::difference(before, &assessment::of(&after.brief, Some(today))), out)?;
    writeln!(out, "  to apply it: dsbench fix {} --rule {}", clean(&loaded.name), finding.rule.id)?;
    Ok(())
}
