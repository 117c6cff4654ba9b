//! The words for the reach of a search, and for what it could not show.

use dsbench_flows::limits::{EQUAL_MESSAGES, Limit, REPLICA_LAG};
use dsbench_flows::{Assumption, Bounds, Design, Gap, OneWay, Outcome, Program, Verdict};
use indexmap::IndexSet;

use crate::collect::CollectVec;
use crate::text::{count, join, some_of};

const FOUND_ROWS: &str = "JDBC, Django and SQLAlchemy count all that match";

/// "2 requests and 1 fault other than a crash".
pub(super) fn bounds(design: &Design, invariant: usize, flows: &[usize], faults: u8) -> String {
    let flows = || flows.iter().map(|&flow| &design.flows[flow]);
    let requests: Vec<usize> = flows().filter(|flow| flow.on.is_none()).map(|flow| flow.runs).collect_vec();
    let runs = match requests[..] {
        [] => format!("{} at a time", count(flows().map(|flow| flow.runs).sum::<usize>(), "run")),
        [each, _, ..] if requests.iter().all(|runs| *runs == each) => {
            format!("{} of each flow", count(each, "request"))
        }
        _ => count(requests.iter().sum::<usize>(), "request"),
    };
    let faults =
        if design.invariants[invariant].claim == dsbench_flows::design::Claim::Sequential { 0 } else { faults };
    match (faults, &design.invariants[invariant].except[..]) {
        (0, _) => format!("{runs} and no fault"),
        (_, []) => format!("{runs} and {}", count(faults, "fault")),
        (_, except) => format!(
            "{runs} and {} other than a {}",
            count(faults, "fault"),
            join(except.iter().map(|own| own.word()), "or")
        ),
    }
}

fn named(program: &Program, steps: &[usize]) -> String {
    let steps = steps.iter().map(|&step| &program.steps[step]);
    let names = steps.map(|step| format!("\"{}\" in {}", step.summary, program.design.flows[step.flow].name));
    some_of(names.collect::<IndexSet<_>>(), 4)
}

fn assumed(program: &Program, assumption: Assumption, steps: &[usize]) -> String {
    let flows: IndexSet<_> = steps.iter().map(|&step| &program.design.flows[program.steps[step].flow].name).collect();
    let (flows, steps) = (join(flows, "or"), named(program, steps));
    match assumption {
        Assumption::ChangedRows => format!(
            "it needs {steps} to count only the rows that change, but {FOUND_ROWS}; test the old value in `where`, or catch the duplicate key of a plain insert"
        ),
        Assumption::RowOrder => {
            format!("it fails if the rows of {steps} come in another order; end `order by` with a unique column")
        }
        Assumption::UuidOrder => {
            format!("it needs the uuids of {steps} to ascend, which random ones do not; sort by a serial")
        }
        Assumption::DistinctTimes => {
            format!(
                "it fails if {flows} compares two times from the same second, which are stored as equal; use a serial or a version instead"
            )
        }
    }
}

pub(super) fn notes(program: &Program, outcome: &Outcome) -> Vec<String> {
    let (is_held, unlogged) = (outcome.verdict == Verdict::Held, program.unlogged_tables(&outcome.flows));
    let notes = [
        (!outcome.never_ran.is_empty(), format!("never ran: {}", named(program, &outcome.never_ran))),
        (
            !is_held && !outcome.driver_counts.is_empty(),
            format!("{} counts the rows that change, while {FOUND_ROWS}", named(program, &outcome.driver_counts)),
        ),
        (
            is_held && !unlogged.is_empty(),
            format!("assumes no crash of the server, which empties the unlogged {}", join(&unlogged, "and")),
        ),
        (is_held && outcome.has_bounded_lag, format!("a replica lags by at most {REPLICA_LAG} commits")),
        (is_held && outcome.has_held_timer, format!("at most {EQUAL_MESSAGES} equal messages of a timer wait")),
        (
            matches!(outcome.verdict, Verdict::Violated(_)) && !outcome.is_complete,
            "the search was cut off, so there can be more ways to fail".to_owned(),
        ),
    ];
    notes.into_iter().filter_map(|(applies, note)| applies.then_some(note)).collect_vec()
}

pub(super) fn gap(program: &Program, gap: &Gap) -> String {
    match gap {
        Gap::ImpossibleText(text, None) => {
            format!("no step or table gives the text '{text}'; add a row or a flow with it")
        }
        Gap::ImpossibleText(text, Some(near)) => {
            format!("no step or table gives the text '{text}'; the nearest is '{near}'")
        }
        Gap::WholeSeconds(column) => {
            format!("{column} holds whole seconds, so two writes can leave it equal; test only a version number")
        }
        Gap::QuotedVariable(text, name) => {
            format!("'{text}' is a constant text; for the variable, write :{name} without quotes")
        }
        Gap::UnreadValue(flow, name) => format!(
            "no step of {} reads {name}; use it as :{name}, or take it out of `with`",
            program.design.flows[*flow].name
        ),
        Gap::FarFromLimit([least, most], limit) => {
            format!("the search only reaches {least} to {most}, and the limit is {limit}; start one request before it")
        }
        Gap::ViolatedLater => {
            "more requests violate it; to see how, raise `runs`, or leave room for only one request in the initial rows"
                .to_owned()
        }
        Gap::ReachedLater(step) => format!(
            "only more requests reach {}; change the initial rows so that the second request does",
            named(program, &[*step])
        ),
        Gap::NeverWrites(step) => {
            format!("no request reaches {}; change the initial rows so that one does", named(program, &[*step]))
        }
        Gap::HiddenByLimit(step) => format!(
            "only the limit of {} stops a race; to see it, leave room for two requests in the initial rows",
            guard_in_words(program, *step)
        ),
        Gap::SearchedWrite(step) => format!(
            "\"{}\" needs the primary key in its store; select the keys, and write each item",
            program.steps[*step].summary
        ),
        Gap::Assumed(assumption, steps) => assumed(program, *assumption, steps),
        Gap::OneWay(guard) => one_way(program, guard),
        Gap::NoSuccess(flow, Some((step, why))) => format!(
            "no request of {} can succeed (\"{}\" fails: {why})",
            program.design.flows[*flow].name, program.steps[*step].summary
        ),
        Gap::NoSuccess(flow, None) => format!("no request of {} can succeed", program.design.flows[*flow].name),
        Gap::NoChange(tables) if tables.is_empty() => "its condition reads no table".to_owned(),
        Gap::NoChange(tables) => format!("no flow changes {}", join(tables, "or")),
        Gap::ImpliedKey(step) => format!(
            "\"{}\" drops repeats only if `key` is its idempotency key; if so write `key = key`, else rename it, as in `item = key`",
            program.steps[*step].summary
        ),
        Gap::PartialWrite(step) => {
            format!("\"{}\" writes several rows, which its store cannot do at once", program.steps[*step].summary)
        }
    }
}

fn guard_in_words(program: &Program, step: usize) -> String {
    let step = &program.steps[step];
    let text = if step.summary.is_keyword("if") {
        step.text.trim_end_matches(':').to_owned()
    } else {
        step.summary.to_string()
    };
    format!("\"{text}\" in {}", program.design.flows[step.flow].name)
}

fn one_way(program: &Program, guard: &OneWay) -> String {
    let (step, limit) = (guard_in_words(program, guard.step), &guard.limit);
    match (guard.range, guard.last_before_limit) {
        (Some([least, most]), Some(start)) => {
            format!(
                "{step} only sees {least} to {most}, and never reaches its limit; change the initial rows so that the first request just passes, which is when it sees {start}"
            )
        }
        _ => format!("{step} always goes the same way; add the row or flow that changes its comparison with {limit}"),
    }
}

/// With the largest bounds that a search has finished.
pub(super) fn cut_off(limit: &Limit, finished: &[Bounds]) -> String {
    let words = |own: &Bounds| {
        format!(
            "with {} of each flow and {}",
            count(own.runs, "run"),
            if own.faults == 0 { "no fault".to_owned() } else { count(own.faults, "fault") }
        )
    };
    if finished.is_empty() {
        limit.to_string()
    } else {
        format!("{limit}. There is no violation {}", join(finished.iter().map(words), "or"))
    }
}
