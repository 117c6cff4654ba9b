//! `dsbench derive`: every number calculated from a brief, with its inputs.

use serde_json::Value;

use crate::app::report::derive::Sensitivity;
use crate::cli::prelude::*;
use crate::cli::progress::sampled;
use crate::evaluation::assessment::tables::limits::limits;
use crate::evaluation::numbers::checks::{LIMITS, worksheet};
use crate::evaluation::numbers::sizing::{CAPACITY, sizing};
use crate::evaluation::numbers::{Amount, Figure, NUMBERS, derive_in, number};
use crate::model::system::provenance::assumed_in;
use crate::model::system::{Input, System};

/// Show the numbers calculated from a brief, and their inputs
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The brief; - reads stdin.
    #[arg(add = complete::briefs())]
    pub file: PathBuf,

    /// Print one JSON document instead of tables.
    #[arg(long)]
    pub json: bool,

    /// Show only this number, by id or name, or the table "capacity" or "limits"; can be repeated.
    #[arg(long, value_name = "ID", add = complete::numbers())]
    pub only: Vec<String>,

    /// Also show which inputs and defaults affect the numbers most.
    #[arg(long)]
    pub sensitivity: bool,

    #[command(flatten)]
    pub at: crate::cli::phases::At,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let is_table = |name: &String| [CAPACITY, LIMITS].iter().any(|table| name.eq_ignore_ascii_case(table));
    let shows = |table: &str| args.only.is_empty() || args.only.iter().any(|name| name.eq_ignore_ascii_case(table));
    let mut selected = Vec::new();
    for name in args.only.iter().filter(|name| !is_table(name)) {
        selected.push(number(name).ok_or_else(|| no_such_number(name))?.id);
    }
    // The block drops the text of the file, which can be large.
    let brief = &{ load(&args.file)?.at_named(args.at.name())?.brief };
    let (system, is_table_alone) = (System::new(brief), !args.only.is_empty() && selected.is_empty());
    let mut figures = if is_table_alone { Vec::new() } else { sampled(&system) };
    if !selected.is_empty() {
        figures.retain(|f| selected.contains(&f.id));
    }
    let capacity = shows(CAPACITY).then(|| sizing(&system));
    let sheet = shows(LIMITS).then(|| worksheet(&system));
    let sensitivity =
        args.sensitivity.then(|| Progress::during("varying inputs", || Sensitivity::analyse(brief, &figures)));
    let out = &mut context.out;
    if args.json {
        out.json(&report::derive::report(&figures, capacity, sheet, sensitivity.as_ref()))?;
    } else {
        let has_limits = sheet.is_some() && write_limits(&system, out)?;
        if has_limits && (capacity.is_some_and(|table| !table.rows.is_empty()) || !figures.is_empty()) {
            writeln!(out)?;
        }
        match capacity.filter(|table| !table.rows.is_empty()) {
            Some(table) => crate::cli::capacity::write(table, out)?,
            None if has_limits => {}
            None if is_table_alone && capacity.is_none() => {
                writeln!(out, "No limits of your own yet: `dsbench limit` lists the templates.")?;
            }
            None if is_table_alone => {
                writeln!(out, "No needs yet: state the peak rate of a workload, or the size of a dataset.")?;
            }
            None if figures.is_empty() => {
                writeln!(out, "No numbers yet: state a request rate, an objective or a replication scheme.")?;
            }
            None => {}
        }
        if capacity.is_some_and(|table| !table.rows.is_empty()) && !figures.is_empty() {
            writeln!(out)?;
        }
        text(&figures, out)?;
        if let Some(sensitivity) = &sensitivity {
            write_sensitivity(&figures, sensitivity, out)?;
        }
    }
    Ok(Verdict::Yes)
}

/// Returns whether the brief has anything to write.
fn write_limits(system: &System<'_>, out: &mut Out) -> io::Result<bool> {
    if !system.written().has_live_text() {
        return Ok(false);
    }
    let limits = limits(system, &derive_in(system), None);
    crate::cli::limits::write(system, limits, out)?;
    Ok(!limits.rows.is_empty() || !system.written().values.is_empty())
}

/// Inputs that are listed for each number.
const MOST_INPUTS: usize = 3;

/// Prints the inputs that affect each number most, and the defaults with the largest effect overall.
fn write_sensitivity(figures: &[Figure], sensitivity: &Sensitivity, out: &mut Out) -> io::Result<()> {
    let heading = out.paint(Style::Bold, "Sensitivity: % change per 1 % increase of the input");
    writeln!(out, "\n{heading}")?;
    let mut table = Table::new();
    for (f, influences) in figures.iter().zip(&sensitivity.influences) {
        for (i, x) in influences.iter().take(MOST_INPUTS).enumerate() {
            let key = if i == 0 { f.key() } else { String::new() };
            let percent = format!("{:+.2}", x.elasticity);
            let origin = if x.origin.word() == "assumed" { "default" } else { x.origin.word() };
            table.row([key, percent, x.at.to_string(), x.shown.to_string(), origin.to_owned()]);
        }
    }
    table.write(out, 2, Some((1, Style::Cyan)))?;
    if !sensitivity.deciding.is_empty() {
        let heading = out.paint(Style::Bold, "Defaults with the largest effect");
        writeln!(out, "\n{heading}")?;
        let mut table = Table::new();
        for d in sensitivity.deciding.iter().take(MOST_INPUTS) {
            let keys: Vec<&str> = d.figures.iter().take(MOST_INPUTS).map(|(key, _)| key.as_str()).collect_vec();
            table.row([d.at.to_string(), format!("= {}", d.shown), format!("affects {}", keys.join(", "))]);
        }
        table.write(out, 2, None)?;
    }
    Ok(())
}

fn no_such_number(name: &str) -> Failure {
    Failure::new(format_args!("unknown number \"{name}\"")).near(
        name,
        NUMBERS.iter().flat_map(|n| [n.id, n.slug]).chain([CAPACITY, LIMITS]),
        "`dsbench reference numbers` lists them",
    )
}

/// A figure in JSON; values are in base units.
pub fn figure(f: &Figure) -> Value {
    report::to_value(&report::figure::Figure::new(f))
}

/// A value in JSON: a number in its base unit, a word, or null if it is undefined.
pub fn value(amount: &Amount) -> Value {
    report::to_value(&report::figure::Scalar::from(amount))
}

/// An input in JSON.
pub fn input(i: &Input) -> Value {
    report::to_value(&report::input::Input::new(i))
}

fn text(figures: &[Figure], out: &mut Out) -> io::Result<()> {
    let mut groups: Vec<&str> = Vec::new();
    for number in NUMBERS {
        if !groups.contains(&number.group) {
            groups.push(number.group);
        }
    }
    let group_of: Vec<&str> = figures.iter().map(|f| number(f.id).map_or("", |n| n.group)).collect_vec();
    for group in groups {
        let mut table = Table::new();
        for (f, _) in figures.iter().zip(&group_of).filter(|(_, name)| **name == group) {
            let target = f.target.as_ref().map(|t| format!("(target {t})"));
            let remark = f.remark.clone().map(|r| format!("({r})"));
            let notes: Vec<String> = target.into_iter().chain(remark).collect_vec();
            table.row([f.id, &f.at.to_string(), f.label, &f.shown(), &notes.join(" ")]);
        }
        if !table.is_empty() {
            out.heading(group)?;
            table.write(out, 2, Some((3, Style::Cyan)))?;
            writeln!(out)?;
        }
    }
    write_defaults(figures, out)
}

/// Lists each default once, and explains the mark `~`.
fn write_defaults(figures: &[Figure], out: &mut Out) -> io::Result<()> {
    let mut table = Table::new();
    for input in assumed_in(figures.iter().map(|f| &f.trace)) {
        let unsure = if input.origin.word() == "unsure" { "(unsure)" } else { "" };
        table.row([input.at.to_string().as_str(), "=", &input.shown.to_string(), unsure]);
    }
    if table.is_empty() {
        return Ok(());
    }
    out.heading("Defaults used")?;
    table.write(out, 2, None)?;
    writeln!(out, "\n{}", clean("~ marks a number that is based on defaults."))
}
