//! The result of `simulate` as lines of text, the worst scenario first.

use unicode_width::UnicodeWidthStr;

use super::{means, step_of};
use crate::brief::units::show_ms;
use crate::simulation::{Scenario, StabilityMap, Study, amount};
use crate::text::count;

const WIDTH: usize = 80;
const CELLS: usize = 40;
/// The columns before a chart.
const MARGIN: usize = 13;

/// Prose as lines; all but the first begin with `indent`.
fn wrapped(text: &str, indent: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.width() + word.width() < WIDTH => line.extend([" ", word]),
            Some(_) => lines.push(format!("{indent}{word}")),
            None => lines.push(word.to_owned()),
        }
    }
    lines
}

fn padded(text: &str, width: usize) -> String {
    format!("{text}{}", " ".repeat(width.saturating_sub(text.width())))
}

/// Bars from 0 to `top`; a value that is not nearly zero has at least the lowest bar.
fn bars(values: &[f64], top: f64) -> String {
    const BARS: [char; 9] = [' ', '▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
    let bar = |x: &f64| if *x <= top / 200.0 { 0 } else { ((x / top * 8.0).round() as usize).clamp(1, 8) };
    values.iter().map(|x| BARS[bar(x)]).collect()
}

fn chart(s: &Scenario) -> Vec<String> {
    let (timeline, step) = (&s.timeline, step_of(&s.timeline.requests, CELLS));
    let Some(part) = timeline.part(&s.watch) else { return Vec::new() };
    let peak = |values: &[f64]| values.iter().copied().fold(0.0, f64::max);
    let at_end = |seconds: &[f64]| {
        amount(means(&seconds[seconds.len().saturating_sub(20)..], 20).first().map_or(0.0, |x| x.round()))
    };
    let [requests, good, attempts, queue] =
        [&timeline.requests, &timeline.good, &part.attempts, &part.queue].map(|seconds| means(seconds, step));
    // Requests and attempts share a scale unless that would flatten one of them.
    let (low, high) = (peak(&requests), peak(&attempts).max(part.capacity.unwrap_or(0.0)));
    let (top, top_of_attempts) =
        if (0.25..=4.0).contains(&(high / low)) { (low.max(high), low.max(high)) } else { (low, high) };
    let row = |label: &str, bars: String, value: String| format!("  {label:<11}{bars}  {value}");
    let name = s.watch.split_once('.').map_or("", |(_, id)| id);
    let capacity = part.capacity.map(|per_s| format!(" of {}/s", amount(per_s))).unwrap_or_default();
    let mut lines = vec![
        row("requests", bars(&requests, top), format!("{}/s", at_end(&timeline.requests))),
        row("succeeded", bars(&good, top), format!("{}/s", at_end(&timeline.good))),
        row("attempts", bars(&attempts, top_of_attempts), format!("{}/s{capacity}, {name}", at_end(&part.attempts))),
    ];
    if peak(&part.queue) >= 10.0 * s.scale {
        lines.push(row("waiting", bars(&queue, peak(&queue)), format!("up to {}", amount(peak(&part.queue)))));
    }
    let cell = |ms: f64| ms / 1000.0 / step as f64;
    let from = cell(timeline.fault_ms.0) as usize;
    let mark = match (cell(timeline.fault_ms.1).ceil() as usize).saturating_sub(from) {
        0 | 1 => "^".to_owned(),
        cells => format!("└{}┘", "─".repeat(cells - 2)),
    };
    let axis = format!("{}{mark} fault", " ".repeat(MARGIN + from));
    lines.push(format!(
        "{}  after {}",
        padded(&axis, MARGIN + requests.len()),
        show_ms(timeline.requests.len() as f64 * 1000.0)
    ));
    lines
}

/// Two columns; a long first one gets a line to itself.
fn columns(rows: &[(String, &str)]) -> Vec<String> {
    let room = WIDTH.saturating_sub(4 + rows.iter().map(|(_, right)| right.width()).max().unwrap_or(0));
    let width = rows.iter().map(|(left, _)| left.width()).filter(|width| *width <= room).max().unwrap_or(room);
    let mut lines = Vec::new();
    for (left, right) in rows {
        if left.width() > width {
            lines.extend(wrapped(left, "  ").iter().map(|line| format!("  {line}")));
        }
        lines.push(format!("  {}  {right}", padded(if left.width() > width { "" } else { left }, width)));
    }
    lines
}

fn advice(study: &Study, worst: &Scenario) -> Vec<String> {
    let limit = study.load_limit.map(|limit| limit.sentence()).unwrap_or_default();
    let mut lines = [wrapped(&worst.cause, ""), wrapped(&limit, "")].concat();
    if !study.fixes.is_empty() {
        let which = if study.fixes.len() == 1 { "this change" } else { "any one of these changes" };
        lines.extend([String::new(), format!("Every run recovers with {which}:")]);
        let text = |fix: &crate::simulation::Fix| fix.text.clone();
        lines.extend(columns(&study.fixes.iter().map(|fix| (text(fix), fix.outcome.as_str())).collect::<Vec<_>>()));
    } else if worst.verdict.fails() {
        lines.push("None of the changes that were tried makes it recover.".to_owned());
    }
    lines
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

/// Names in the lines are as the brief states them, so a terminal has to clean them.
pub(crate) fn lines(study: &Study) -> Vec<String> {
    let Some((worst, others)) = study.scenarios.split_first() else { return Vec::new() };
    let mut blocks = vec![wrapped(&worst.headline, ""), chart(worst), advice(study, worst)];
    blocks.extend(study.map.as_ref().map(map));
    if !others.is_empty() {
        let failing = others.iter().filter(|s| s.verdict.fails()).count();
        let rows: Vec<_> = others.iter().map(|s| (s.fault.title(), s.outcome.as_str())).collect();
        let head = match failing {
            0 => format!("{}:", count(others.len(), "other fault")),
            _ => format!("{}, {failing} without recovery:", count(others.len(), "other fault")),
        };
        blocks.push([vec![head], columns(&rows)].concat());
    }
    blocks.push(study.notes.iter().flat_map(|note| wrapped(note, "  ")).collect());
    blocks.retain(|block| !block.is_empty());
    blocks.join(&String::new())
}
