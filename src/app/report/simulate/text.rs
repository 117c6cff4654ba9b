//! The result of `simulate` as lines of text, the worst scenario first.

use unicode_width::UnicodeWidthStr;

use super::step_of;
use crate::collect::CollectVec;
use crate::evaluation::simulation::bars::{bars, bracket, means, peak};
use crate::evaluation::simulation::{Fault, Fix, Scenario, StabilityMap, Stage, Study, Verdict};
use crate::model::brief::units::show_ms;
use crate::text::clip::wrap;
use crate::text::number::{about, amount, whole_percent};
use crate::text::{count, some_of};

const WIDTH: usize = 80;
const CELLS: usize = 40;

fn padded(text: &str, width: usize) -> String {
    format!("{text}{}", " ".repeat(width.saturating_sub(text.width())))
}

fn chart(s: &Scenario) -> Vec<String> {
    let (timeline, step) = (&s.timeline, step_of(&s.timeline.requests, CELLS));
    let Some(part) = timeline.part(&s.watch) else { return Vec::new() };
    let final_rate = |seconds: &[f64]| peak(&means(&seconds[seconds.len().saturating_sub(20)..], 20));
    let at_end = |seconds: &[f64]| about(final_rate(seconds));
    let [requests, good, attempts, queue] =
        [&timeline.requests, &timeline.good, &part.attempts, &part.queue].map(|seconds| means(seconds, step));
    // Requests and attempts share a scale unless that would flatten one of them.
    let (low, high) = (peak(&requests), peak(&attempts).max(part.capacity.unwrap_or(0.0)));
    let (top, top_of_attempts) =
        if (0.25..=4.0).contains(&(high / low)) { (low.max(high), low.max(high)) } else { (low, high) };
    let row = |label: &str, bars: String, value: String| format!("  {label:<11}{bars}  {value}");
    let name = s.watch.split('.').nth(1).unwrap_or_default();
    let capacity = part.capacity.map(|per_s| format!(" of {}/s", amount(per_s))).unwrap_or_default();
    let mut lines = vec![
        row("requests", bars(&requests, top), format!("{}/s", at_end(&timeline.requests))),
        row("succeeded", bars(&good, top), format!("{}/s", at_end(&timeline.good))),
        row("attempts", bars(&attempts, top_of_attempts), format!("{}/s{capacity}, {name}", at_end(&part.attempts))),
    ];
    if peak(&part.queue) >= 10.0 * s.scale {
        lines.push(row("waiting", bars(&queue, peak(&queue)), format!("up to {}", about(peak(&part.queue)))));
    }
    if let Some(serving) = timeline.serving(&s.watch) {
        let at_end = whole_percent(serving.last().copied().unwrap_or(0.0));
        lines.push(row(
            "instances",
            bars(&means(serving, step), peak(serving).max(1.0)),
            format!("{at_end} in service"),
        ));
    }
    let axis = padded(&(bracket(timeline.fault_ms, step) + " fault"), requests.len());
    lines.push(row("", axis, format!("after {}s", timeline.requests.len())));
    let is_above_capacity = |seconds: &[f64]| part.capacity.is_some_and(|per_s| final_rate(seconds) > per_s);
    // A request that only publishes does not wait for the consumers.
    if !s.watch.starts_with("queue.") && is_above_capacity(&timeline.good) && is_above_capacity(&part.load) {
        lines.push("  A request counts when it arrives, also if it succeeds only after a long wait.".to_owned());
    }
    lines
}

/// A long headline is broken between the fault and the outcome.
fn headline(s: &Scenario) -> Vec<String> {
    match s.headline.rsplit_once(": ").filter(|_| s.headline.width() > WIDTH) {
        Some((fault, outcome)) => [wrap(&format!("{fault}:"), WIDTH, ""), wrap(outcome, WIDTH, "")].concat(),
        None => wrap(&s.headline, WIDTH + 1, ""),
    }
}

/// Two columns. The second goes to the next line behind a first one that is too long.
fn columns(rows: &[(String, &str)]) -> Vec<String> {
    let room = WIDTH.saturating_sub(4 + rows.iter().map(|(_, right)| right.width()).max().unwrap_or(0));
    let fitting = rows.iter().filter(|(_, right)| !right.is_empty()).map(|(left, _)| left.width());
    let width = fitting.filter(|width| *width <= room).max().unwrap_or(2);
    let mut lines = Vec::new();
    for (left, right) in rows {
        let fits = left.width() <= width;
        lines.push(format!("  {}  {}", padded(left, width), if fits { right } else { "" }).trim_end().to_owned());
        lines.extend((!fits && !right.is_empty()).then(|| format!("  {}  {right}", padded("", width))));
    }
    lines
}

/// One row for each edit of a fix, the last with the outcome.
fn rows_of(fix: &Fix) -> Vec<(String, &str)> {
    let mut lines = Vec::new();
    for (i, edit) in fix.lines().iter().enumerate() {
        let line = format!("{} {edit}", if i == 0 { "-" } else { "  and" });
        match line.rsplit_once(", ").filter(|_| line.width() + 2 > WIDTH) {
            Some((first, last)) => lines.extend([format!("{first},"), format!("      {last}")]),
            None => lines.push(line),
        }
    }
    let last = lines.len() - 1;
    let row = |(i, line)| (line, if i == last { fix.outcome.as_str() } else { "" });
    let mut rows = lines.into_iter().enumerate().map(row).collect_vec();
    if !fix.still_fails.is_empty() {
        let text = format!("but not if {}", some_of(fix.still_fails.iter().map(Fault::title), 2));
        rows.extend(wrap(&text, WIDTH - 4, "").iter().map(|line| (format!("  {line}"), "")));
    }
    rows
}

fn limit(study: &Study) -> Vec<String> {
    let mut limit = study.load_limit.map(|limit| limit.sentence()).unwrap_or_default();
    if let Some(fault) = &study.limiting_fault {
        limit += &format!(" Above that, it does not recover if {}.", fault.title());
    }
    wrap(&limit, WIDTH, "")
}

fn changes(study: &Study, worst: &Scenario) -> Vec<String> {
    if !study.fixes.is_empty() {
        let which = if study.fixes.len() == 1 { "this change" } else { "any one of these changes" };
        let rows = columns(&study.fixes.iter().flat_map(rows_of).collect_vec());
        return [vec![format!("Every run recovers with {which}:")], rows].concat();
    }
    worst
        .verdict
        .fails()
        .then(|| "None of the changes that were tried makes it recover.".to_owned())
        .into_iter()
        .collect_vec()
}

fn other_faults(worst: &Scenario, others: &[Scenario]) -> Vec<String> {
    // No fault matters while the system fails without one.
    if others.is_empty() || worst.verdict == Verdict::FailsWithoutFault {
        return Vec::new();
    }
    let head = match others.iter().filter(|s| s.verdict.fails()).count() {
        0 => format!("{}:", count(others.len(), "other fault")),
        failing => format!("{} as designed, {failing} without recovery:", count(others.len(), "other fault")),
    };
    let (long, short): (Vec<_>, Vec<_>) = others.iter().partition(|s| s.outcome.width() > WIDTH / 2);
    let long = long.iter().flat_map(|s| wrap(&format!("{}: {}", s.fault.title(), s.outcome), WIDTH - 2, "  "));
    let short = short.iter().map(|s| (s.fault.title(), s.outcome.as_str())).collect_vec();
    let failing = others.iter().take_while(|s| s.verdict.fails()).count().min(short.len());
    let (first, last) = (columns(&short[..failing]), columns(&short[failing..]));
    let long: Vec<String> = long.map(|line| format!("  {line}")).collect_vec();
    if long.is_empty() { [vec![head], columns(&short)].concat() } else { [vec![head], first, long, last].concat() }
}

fn map(map: &StabilityMap) -> Vec<String> {
    let row = |head: &str, cells: &mut dyn Iterator<Item = String>| {
        let cells = cells.fold(String::new(), |all, cell| format!("{all}{cell:>8}"));
        format!("  {head:>10}{cells}").trim_end().to_owned()
    };
    let mut lines = vec![
        format!("Runs of {} that recover, by load and length of the fault; [ ] is this design:", map.runs),
        row("requests/s", &mut map.loads.iter().map(|load| format!("{} ", amount(*load)))),
    ];
    for (i, (length, cells)) in map.lengths_ms.iter().zip(&map.cells).enumerate() {
        let mut cells = cells.iter().enumerate().map(|(j, cell)| {
            let runs = cell.map_or_else(|| "-".to_owned(), |runs| runs.to_string());
            if (i, j) == map.present { format!("[{runs}]") } else { format!("{runs} ") }
        });
        lines.push(row(&show_ms(*length), &mut cells));
    }
    lines
}

/// The lines that a stage adds. Names in them are as the brief states them, so a terminal has to clean them.
pub(crate) fn lines(study: &Study, stage: Stage) -> Vec<String> {
    let Some((worst, others)) = study.scenarios.split_first() else { return Vec::new() };
    let after_a_gap = |blocks: Vec<Vec<String>>| {
        let filled = blocks.into_iter().filter(|block| !block.is_empty());
        filled.flat_map(|block| [String::new()].into_iter().chain(block)).collect_vec()
    };
    match stage {
        Stage::Verdict => [headline(worst), after_a_gap(vec![chart(worst), wrap(&worst.cause, WIDTH, "")])].concat(),
        Stage::Limit if worst.cause.is_empty() => after_a_gap(vec![limit(study)]),
        Stage::Limit => limit(study),
        Stage::Changes => after_a_gap(vec![
            changes(study, worst),
            study.map.as_ref().map(map).unwrap_or_default(),
            other_faults(worst, others),
            study.notes.iter().flat_map(|note| wrap(note, WIDTH, "  ")).collect_vec(),
        ]),
    }
}
