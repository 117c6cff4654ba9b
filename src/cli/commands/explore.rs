//! `dsbench explore`: sweeps fields over ranges, and finds the smallest changes that reach a goal.

use std::ops::ControlFlow;

use crate::app::report::explore::Sweep;
use crate::cli::Progress;
use crate::cli::prelude::*;
use crate::evaluation::whatif::{self, LIMIT, Plan, Point, cost};

/// Rows of a sweep that are printed; JSON has all of them.
const MOST_ROWS: usize = 60;
/// Changes of the front that are printed in full.
const MOST_CHANGES: usize = 5;

/// Vary fields, and find the smallest changes that reach a goal
///
/// A range is a list (`1,2,3`), `FROM..TO`, `FROM..TO:STEP`, `FROM..TO:x2`, or `*` for all values of a field with a fixed set of
/// values. A goal is `no errors`, `no RTY-02`, `warnings <= 3`, or a number compared with a value: `D20 <= 4x`,
/// `D08/dataset.cart#write >= 99.99 %`, `write availability >= 99.99 %`; join several with `and`. Missing required answers are not
/// counted as errors here. Without `--vary`, each field with a number or a fixed set of values is varied alone, then in pairs of
/// those that help.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The brief.
    #[arg(add = complete::briefs())]
    pub file: PathBuf,

    /// A field and its values, such as `call.a-b.timeout=100ms..500ms:100ms`; can be repeated.
    #[arg(long, value_name = "PATH=RANGE", add = complete::varied())]
    pub vary: Vec<String>,

    /// The goal, such as `no errors and D20 <= 4x`.
    #[arg(long, value_name = "GOAL")]
    pub goal: Vec<String>,

    /// Maximum number of combinations.
    #[arg(long, value_name = "N", default_value_t = LIMIT)]
    pub limit: usize,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,

    #[command(flatten)]
    pub at: crate::cli::phases::At,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let today = Some(context.today()?);
    let loaded = load(&args.file)?.at_named(args.at.name())?;
    let plan = Plan::read(&loaded.brief, &args.vary, &args.goal, args.limit)
        .map_err(|all| Failure::at(all.into_iter().map(|p| format!("error: {p}")).collect_vec()))?;
    let progress = Progress::start("combinations");
    let outcome = whatif::run(&loaded.brief, &plan, today, &mut |done, total| {
        progress.parts(done, total);
        ControlFlow::Continue(())
    });
    drop(progress);
    let Some(outcome) = outcome else { return Ok(Verdict::Yes) };
    let sweep = Sweep { file: &loaded.name, brief: &loaded.brief, plan: &plan, outcome: &outcome, today };
    if args.json {
        context.out.json(&report::explore::report(&sweep))?;
    } else {
        write_text(&sweep, &mut context.out)?;
    }
    Ok(if plan.goals.is_empty() || outcome.reached() > 0 { Verdict::Yes } else { Verdict::No })
}

fn write_text(sweep: &Sweep<'_>, out: &mut Out) -> io::Result<()> {
    let total = sweep.outcome.points.len();
    let fields = count(sweep.plan.axes.len(), "field");
    let fields = if sweep.plan.search { format!("{fields} one at a time") } else { fields };
    let mut first = format!("{}: {fields}, {}", clean(sweep.file), count(total, "combination"));
    if sweep.outcome.refused() > 0 {
        first.push_str(&format!(", {} invalid", sweep.outcome.refused()));
    }
    writeln!(out, "{first}")?;
    // A search has too many fields for a table.
    if !sweep.plan.search {
        let mut table = Table::new();
        table.row(headings(sweep));
        for point in sweep.outcome.points.iter().take(MOST_ROWS) {
            table.row(row(sweep, point));
        }
        table.write(out, 2, None)?;
        if total > MOST_ROWS {
            writeln!(out, "  and {} more; --json has all", total - MOST_ROWS)?;
        }
    }
    if sweep.plan.goals.is_empty() {
        return Ok(());
    }
    let goal: Vec<&str> = sweep.plan.goals.iter().map(|g| g.text.as_str()).collect_vec();
    let goal = clean(&goal.join(" and ")).into_owned();
    if sweep.outcome.reached() == 0 {
        let line = out.paint(Style::Red, &format!("No combination reaches the goal: {goal}"));
        return writeln!(out, "{line}");
    }
    out.heading(&format!("Smallest changes that reach the goal: {goal}"))?;
    let front = sweep.outcome.front();
    for point in front.iter().take(MOST_CHANGES) {
        write_change(sweep, point, out)?;
    }
    if front.len() > MOST_CHANGES {
        writeln!(out, "and {} more; --json has all", front.len() - MOST_CHANGES)?;
    }
    Ok(())
}

fn headings(sweep: &Sweep<'_>) -> Vec<String> {
    let mut out = vec![String::new()];
    out.extend(sweep.plan.axes.iter().map(|a| a.path.clone()));
    out.extend(["errors".to_owned(), "warnings".to_owned()]);
    out.extend(sweep.plan.goals.iter().filter(|g| !is_finding_count(&g.heading())).map(whatif::Goal::heading));
    out.extend(sweep.outcome.columns.iter().map(|(_, name)| name.clone()));
    out
}

fn row(sweep: &Sweep<'_>, point: &Point) -> Vec<String> {
    let mark = match (&point.result, point.front) {
        (_, true) => "*",
        (Ok(result), _) if !sweep.plan.goals.is_empty() && result.reached() => "+",
        _ => "",
    };
    let mut out = vec![mark.to_owned()];
    out.extend(sweep.plan.axes.iter().zip(&point.values).map(|(axis, value)| {
        let now = if value.is_none() { " (current)" } else { "" };
        format!("{}{now}", axis.shown(value.as_ref()))
    }));
    match &point.result {
        Ok(result) => {
            out.extend([result.errors.to_string(), result.warnings.to_string()]);
            let goals = sweep.plan.goals.iter().zip(&result.goals).filter(|(g, _)| !is_finding_count(&g.heading()));
            out.extend(goals.map(|(_, met)| met.shown.clone()));
            out.extend(result.shown.iter().cloned());
        }
        Err(why) => out.push(format!("invalid: {why}")),
    }
    out
}

fn write_change(sweep: &Sweep<'_>, point: &Point, out: &mut Out) -> io::Result<()> {
    if point.cost.fields == 0 {
        return writeln!(out, "no change needed: the brief already reaches the goal");
    }
    let parts: Vec<String> = sweep
        .plan
        .axes
        .iter()
        .zip(&point.values)
        .filter(|(_, v)| v.is_some())
        .map(|(a, v)| format!("{} {} -> {}", a.path, a.shown(None), a.shown(v.as_ref())))
        .collect_vec();
    let fields = count(point.cost.fields, "field");
    let change = out.paint(Style::Cyan, &parts.join(", "));
    writeln!(out, "{change}  ({fields}, {})", cost::words(point.cost.weight))?;
    if let Some(difference) = sweep.difference(point) {
        effects::write(&difference, out)?;
    }
    Ok(())
}

/// The counts of errors and warnings always have a column, so a goal on them needs none.
fn is_finding_count(heading: &str) -> bool {
    matches!(heading, "error" | "warn")
}
