//! `dsbench verify`: bounded model checking of the claims of a brief. It prints a counterexample and exits with 1 if
//! one is violated.

mod invariants;
mod replay;

use crate::app::report::verify::{VerdictCounts, all_claims};
use crate::cli::Progress;
use crate::cli::prelude::*;
use crate::evaluation::assessment;
use crate::evaluation::flows::{self, Depth};
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::model_check::models::{CAP, Verdict as ModelVerdict};
use crate::evaluation::rules::{self, Finding};
use crate::model::system::{FieldRef, System};

/// Search for races and for violations of consistency
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The brief; - reads stdin.
    #[arg(add = complete::briefs())]
    pub file: PathBuf,

    /// Print one JSON document instead of text.
    #[arg(long)]
    pub json: bool,

    /// Check only this claim, or the claims of this entity; can be repeated.
    #[arg(long, value_name = "ID", add = complete::claims())]
    pub claim: Vec<String>,

    /// Maximum number of states per model; a model that exceeds it is inconclusive.
    #[arg(long, value_name = "N", default_value_t = CAP, value_parser = states)]
    pub max_states: usize,

    /// Number of faults in one counterexample of the flows.
    #[arg(long, value_name = "N", default_value_t = Depth::VERIFY.faults, value_parser = clap::value_parser!(u8).range(..=i64::from(Depth::MOST_FAULTS)))]
    pub faults: u8,

    /// Memory for the search of one invariant; a search that exceeds it is inconclusive.
    #[arg(long, value_name = "MB", default_value_t = Depth::VERIFY.megabytes as u16, value_parser = clap::value_parser!(u16).range(1..))]
    pub max_memory: u16,

    /// Run each counterexample of the flows on a temporary PostgreSQL; needs initdb, postgres and psql.
    #[arg(long)]
    pub replay: bool,
    /// Also replay up to N random schedules for each invariant that holds.
    #[arg(long, value_name = "N", requires = "replay")]
    pub samples: Option<u8>,

    #[command(flatten)]
    pub at: crate::cli::phases::At,
}

fn states(text: &str) -> Result<usize, String> {
    match text.replace('_', "").parse() {
        Ok(n @ 1..=MAX_STATES) => Ok(n),
        _ => Err(format!("expected a number of states from 1 to {MAX_STATES}")),
    }
}

/// More states would exhaust the memory of a typical machine.
const MAX_STATES: usize = 50_000_000;

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let loaded = load(&args.file)?.at_named(args.at.name())?;
    let mut claims = assessment::claims::all(&loaded.brief);
    let system = System::new(&loaded.brief);
    let invariants: Vec<FieldRef> = system.invariant_texts().map(|(at, _)| at).collect_vec();
    let is_known =
        |name: &str| claims.iter().any(|c| c.is_named(name)) || invariants.iter().any(|at| is_named(at, name));
    if let Some(name) = args.claim.iter().find(|name| !is_known(name)) {
        let ids: Vec<String> =
            invariants.iter().map(ToString::to_string).chain(claims.iter().map(|c| c.id.clone())).collect_vec();
        return Err(no_such_claim(name, &ids));
    }
    claims.retain(|c| args.claim.is_empty() || args.claim.iter().any(|name| c.is_named(name)));
    let flows = loaded.searched({
        let progress = Progress::start("searching states");
        let depth = Depth { faults: args.faults, states: args.max_states, megabytes: args.max_memory.into() };
        let is_wanted = |at: &FieldRef| args.claim.is_empty() || args.claim.iter().any(|name| is_named(at, name));
        flows::deep(&system, depth, &is_wanted, &mut |states| {
            progress.parts(states, args.max_states);
            true
        })
    })?;
    let checked = {
        let progress = Progress::start("searching");
        assessment::claims::verified(&loaded.brief, claims, args.max_states, &|| false, &mut |done, of| {
            progress.parts(done, of);
        })
    };
    let today = if flows.invariants.is_empty() { None } else { Some(context.today()?) };
    let violations = rules::violations(&flows, &loaded.brief, today);
    let findings = [violations.open.clone(), rules::counterexamples(&checked)].concat();
    let replays = args
        .replay
        .then(|| Progress::during("replaying", || replay::all(&system, &flows, &violations.open, args.samples)))
        .transpose()?;
    let all = all_claims(&flows, &checked);
    if args.json {
        context
            .out
            .json(&report::verify::report(&loaded.name, &loaded.text.body, all, &findings).with_replays(replays))?;
    } else {
        for judged in &flows.invariants {
            invariants::write(judged, &violations, replays.as_deref().unwrap_or_default(), &loaded, &mut context.out)?;
        }
        if replays.as_ref().is_some_and(Vec::is_empty) {
            writeln!(context.out, "The flows have no counterexample to replay.")?;
        }
        text(&checked, &findings, &VerdictCounts::new(&all), &mut context.out)?;
        replay::write_differences(replays.as_deref().unwrap_or_default(), &mut context.out)?;
    }
    Ok(if findings.is_empty() { Verdict::Yes } else { Verdict::No })
}

fn is_named(invariant: &FieldRef, name: &str) -> bool {
    name == invariant.kind || invariant.reads(name.trim_start_matches("invariant/"))
}

fn no_such_claim(name: &str, ids: &[String]) -> Failure {
    let failure = Failure::new(format_args!("the brief has no claim \"{name}\" that can be checked"));
    let otherwise = match ids.first() {
        Some(first) => format!("its claims start with {first}"),
        None => "it has no claims that can be model-checked".to_owned(),
    };
    failure.near(name, ids.iter().map(String::as_str), otherwise)
}

fn text(checked: &[Checked], findings: &[Finding], counts: &VerdictCounts, out: &mut Out) -> io::Result<()> {
    let (held, violated, open) = (counts.held, counts.violated, counts.inconclusive + counts.no_model);
    if held + violated + open == 0 {
        return writeln!(
            out,
            "The brief has no claims that can be model-checked. Such claims are: consistency of operations, an rpo of 0s, \
             consensus,\ncorrectness locks, transaction isolation, keyed idempotency and the invariants of flows."
        );
    }
    for c in checked {
        write_claim(c, out)?;
    }
    for f in findings.iter().filter(|f| !f.rests_on().is_empty()) {
        writeln!(out, "{}", clean(&format!("{} is based on the defaults {}", f.key(), f.rests_on().join(", "))))?;
    }
    writeln!(out, "{}, {violated} violated, {open} undecided. A bounded check is not a proof.", counts.held_in_words())
}

/// Prints a claim with its verdict, and the counterexample if it is violated.
fn write_claim(c: &Checked, out: &mut Out) -> io::Result<()> {
    let id = clean(&c.claim.id).into_owned();
    match (&c.found, &c.claim.case) {
        (Some((ModelVerdict::Held, states)), Ok(case)) => {
            let mark = out.paint(Style::Green, "held ");
            writeln!(out, "{mark} {id}: no violation with {} ({states} states)", case.bounds)?;
        }
        (Some((ModelVerdict::Broken(way), states)), Ok(case)) => {
            let mark = out.paint(Style::Red, "false");
            writeln!(
                out,
                "{mark} {id}: violated after {}, with {} ({states} states)",
                count(way.steps.len(), "step"),
                case.bounds
            )?;
            for (n, step) in way.steps.iter().enumerate() {
                writeln!(out, "      {}. {}", n + 1, clean(step))?;
            }
            for remedy in &c.remedies {
                writeln!(out, "      fix: {} (no violation in {} states)", clean(&remedy.text()), remedy.states)?;
            }
        }
        (Some((ModelVerdict::Inconclusive, states)), Ok(case)) => {
            let mark = out.paint(Style::Yellow, "open ");
            writeln!(out, "{mark} {id}: inconclusive after {states} states with {}; raise --max-states", case.bounds)?;
        }
        (_, case) => {
            let why = case.as_ref().err().map_or_else(|| "no model covers it".to_owned(), ToString::to_string);
            writeln!(out, "{} {id}: not checked: {}", out.paint(Style::Yellow, "open "), clean(&why))?;
        }
    }
    Ok(())
}
