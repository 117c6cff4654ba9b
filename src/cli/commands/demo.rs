//! `dsbench demo`: shows the goals, risks, fix and document of an embedded example. On a terminal it
//! opens the example in the session.

use crate::app::store::create_new;
use crate::app::store::export_target::OutDir;
use crate::app::tasks::files;
use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::goals::goals;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::rules::Listed;
use crate::model::brief::Date;
use crate::model::templates::{DEMO, EXAMPLE_FILE};

/// Show a finished example with one risk to fix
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
    let risks = before.risks(&before.report().open);
    intro(&loaded, &path, out)?;
    list_risks(&before, &risks, out)?;
    list_goals(&before, out)?;
    the_fix(&loaded, &before, &risks, today, out)?;
    let planned = super::export::planned(&loaded, &path, &dir.path, false)?;
    let written = files::write(&planned, &dir.path, true, &mut Vec::<String>::new())?;
    heading("4. The exported document", out)?;
    for (file, _) in &written {
        writeln!(out, "{}", shown(file))?;
    }
    writeln!(out, "\nTo describe your own system, run dsbench in a terminal. Each step: dsbench reference tutorial")?;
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

fn say(indent: usize, text: &str, out: &mut Out) -> io::Result<()> {
    wrapped(indent, text.split(' ')).iter().try_for_each(|line| writeln!(out, "{line}"))
}

fn intro(loaded: &Loaded, path: &Path, out: &mut Out) -> io::Result<()> {
    let title = loaded.brief.brief.as_ref().and_then(|b| b.title.as_deref()).unwrap_or("Untitled");
    let title = out.paint(Style::Bold, title);
    writeln!(out, "{title}: {}", shown(path))?;
    writeln!(out, "A shop that takes orders and charges cards, with one deliberate mistake.")
}

fn list_risks(facts: &Assessment, risks: &[Risk], out: &mut Out) -> io::Result<()> {
    heading("1. Risks", out)?;
    let system = facts.system();
    for risk in risks {
        let lead = risk.lead();
        let label = out.paint(super::check::style(lead.severity), &format!("{} {}", lead.grade().word(), lead.rule.id));
        writeln!(out, "  {label}: {}", clean(&risk.headline(&system)))?;
        say(4, &risk.consequence(&system), out)?;
        risk.fix.iter().try_for_each(|fix| say(4, &format!("fix: {}", fix.says()), out))?;
    }
    Ok(())
}

fn list_goals(facts: &Assessment, out: &mut Out) -> io::Result<()> {
    heading("2. Goals", out)?;
    for goal in goals(&facts.system(), &facts.figures, facts.promises()) {
        say(2, &format!("{}: {}", goal.heading.words(), goal.target), out)?;
        say(4, format!("{}: {}", goal.state().words(), goal.reason).trim_end_matches([':', ' ']), out)?;
    }
    say(0, &format!("Design: {}", facts.verdict()), out)
}

/// Prints the effect of the first fix that has edits.
fn the_fix(loaded: &Loaded, before: &Assessment, risks: &[Risk], today: Date, out: &mut Out) -> Result<(), Failure> {
    let fix = risks.iter().find_map(|risk| Some((risk.lead(), risk.fix.as_ref().filter(|fix| !fix.edits.is_empty())?)));
    let Some((finding, fix)) = fix else { return Ok(()) };
    heading(&format!("3. After the fix of {}", finding.rule.id), out)?;
    let after = loaded.edited(&fix.edits)?;
    effects::write(&assessment::difference(before, &assessment::of(&after.brief, Some(today))), out)?;
    writeln!(out, "  to apply it: dsbench fix {} --rule {}", clean(&loaded.name), finding.rule.id)?;
    Ok(())
}
