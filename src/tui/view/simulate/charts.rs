//! The time charts of a run: requests that succeed, and the attempts and the queue of one part. A run with trial values
//! is drawn below each chart, on the same scales.

use ratatui::text::{Line, Span};

use crate::app::session::Session;
use crate::collect::CollectVec;
use crate::evaluation::simulation::Scenario;
use crate::text::number::{compact_percent, compact_rate};
use crate::tui::text;
use crate::tui::theme::{Role, Theme};

/// The cells of the names on the left, of the scale beside them, and of the values on the right.
const NAME: usize = 10;
const SCALE: usize = 7;
const VALUE: usize = 7;

/// The columns of the charts.
#[derive(Clone, Copy)]
struct Axis {
    cells: usize,
    seconds: usize,
    /// The second on the map.
    now: usize,
}

impl Axis {
    fn column(self, second: f64) -> usize {
        ((second * self.cells as f64 / self.seconds as f64) as usize).min(self.cells - 1)
    }

    /// The mean of a series in a column; `None` after its end.
    fn mean(self, series: &[f64], column: usize) -> Option<f64> {
        let from = column * self.seconds / self.cells;
        let values = series.get(from..((column + 1) * self.seconds / self.cells).max(from + 1).min(series.len()))?;
        (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
    }
}

/// The quantities in the order of their charts.
#[derive(Clone, Copy, PartialEq)]
enum Quantity {
    Succeeded,
    Attempts,
    Waiting,
    Instances,
}

impl Quantity {
    fn name(self) -> &'static str {
        match self {
            Self::Succeeded => "succeeded",
            Self::Attempts => "attempts",
            Self::Waiting => "waiting",
            Self::Instances => "instances",
        }
    }

    fn shown(self, value: f64) -> String {
        match self {
            Self::Succeeded | Self::Instances => compact_percent(value),
            Self::Attempts => compact_rate(value),
            Self::Waiting => compact_rate(value).trim_end_matches("/s").to_owned(),
        }
    }
}

/// One quantity of one run.
struct Series {
    values: Vec<f64>,
    /// A value is red below the first limit or above the second.
    sound: (f64, f64),
    /// The height of a line across the chart.
    capacity: Option<f64>,
}

/// Below this share of good requests, a system counts as not recovered.
const RECOVERED: f64 = 0.9;

fn series(run: &Scenario, part: &str, quantity: Quantity) -> Series {
    let (line, own) = (&run.timeline, run.timeline.part(part));
    let capacity = own.and_then(|own| own.capacity);
    let share = |(good, all): (&f64, &f64)| if *all > 0.0 { good / all } else { 1.0 };
    let (values, sound) = match quantity {
        Quantity::Succeeded => (line.good.iter().zip(&line.requests).map(share).collect_vec(), (RECOVERED, 1.0)),
        Quantity::Attempts => {
            (own.map(|own| own.attempts.clone()).unwrap_or_default(), (0.0, capacity.unwrap_or(f64::MAX)))
        }
        // A queue that one second of work empties is normal.
        Quantity::Waiting => {
            (own.map(|own| own.queue.clone()).unwrap_or_default(), (0.0, capacity.unwrap_or(run.load)))
        }
        Quantity::Instances => (own.map(|own| own.serving.clone()).unwrap_or_default(), (RECOVERED, f64::MAX)),
    };
    Series { values, sound, capacity: capacity.filter(|_| quantity == Quantity::Attempts) }
}

/// The top of the scale of a quantity: a round number that all its series and their capacity fit under.
fn top(quantity: Quantity, all: &[Series], axis: Axis, load: f64) -> f64 {
    let columns = all.iter().flat_map(|series| (0..axis.cells).filter_map(|column| axis.mean(&series.values, column)));
    let most = columns.chain(all.iter().filter_map(|series| series.capacity)).fold(1.0, f64::max);
    // A few waiting requests must not look like a full queue.
    let most = if quantity == Quantity::Waiting { most.max(load) } else { most };
    let unit = 10_f64.powf(most.log10().floor()) / 2.0;
    (most / unit).ceil() * unit
}

pub(super) fn lines(s: &Session, run: &Scenario, (cells, rows): (u16, usize), t: &Theme) -> Vec<Line<'static>> {
    use Quantity as Q;
    let state = &s.simulation;
    let cells = usize::from(cells).saturating_sub(NAME + SCALE + 1 + VALUE).max(1);
    let axis = Axis { cells, seconds: state.seconds().max(1), now: state.second };
    let part = s.selected().filter(|part| run.timeline.part(part).is_some()).unwrap_or(&run.watch);
    let runs: Vec<&Scenario> = [run].into_iter().chain(&state.tried).collect_vec();
    let leave = run.timeline.serving(part).is_some();
    let mut quantities = if leave {
        vec![Q::Succeeded, Q::Instances, Q::Attempts, Q::Waiting]
    } else {
        vec![Q::Succeeded, Q::Attempts, Q::Waiting]
    };
    let each = rows.saturating_sub(1) / runs.len();
    quantities.truncate(each.max(1));
    let name = part.split('.').nth(1).unwrap_or(part);
    let mut out = Vec::new();
    for (place, quantity) in quantities.iter().enumerate() {
        // Spare rows go to the chart with the capacity line first.
        let spare =
            (place + quantities.len() - usize::from(quantities.len() > 1)) % quantities.len() < each % quantities.len();
        let height = (each / quantities.len() + usize::from(spare)).max(1);
        let all: Vec<Series> = runs.iter().map(|run| series(run, part, *quantity)).collect_vec();
        let top = top(*quantity, &all, axis, run.load);
        for (i, series) in all.iter().enumerate() {
            let labels = match (i, quantity) {
                (0, Q::Succeeded) => vec![(quantity.name(), Role::Text)],
                (0, _) => vec![(quantity.name(), Role::Text), (name, Role::Muted)],
                _ => vec![("  trial", Role::Changed)],
            };
            out.extend(Chart { quantity: *quantity, series, axis, top, height }.lines(&labels, t));
        }
    }
    out.push(scale(run, axis, if each < 2 * quantities.len() { name } else { "" }, t));
    out
}

/// One series on its scale.
struct Chart<'a> {
    quantity: Quantity,
    series: &'a Series,
    axis: Axis,
    top: f64,
    height: usize,
}

impl Chart<'_> {
    /// The row of the capacity line, counted from the bottom.
    fn capacity_row(&self) -> Option<usize> {
        let row = self.series.capacity? / self.top * self.height as f64;
        (self.height > 1).then(|| (row as usize).min(self.height - 1))
    }

    fn lines(&self, labels: &[(&str, Role)], t: &Theme) -> Vec<Line<'static>> {
        let values = &self.series.values;
        let now = values.get(self.axis.now).or(values.last()).copied().unwrap_or(0.0);
        let (tick, bar) = if t.glyphs.rule.is_ascii() { ("+", "|") } else { ("┤", "│") };
        let line = |from_top: usize| {
            let row = self.height - 1 - from_top;
            let (label, role) = labels.get(from_top).copied().unwrap_or(("", Role::Text));
            let (mark, mark_role) = match self.series.capacity.filter(|_| self.capacity_row() == Some(row)) {
                Some(capacity) => (self.quantity.shown(capacity), Role::Warn),
                None if from_top == 0 => (self.quantity.shown(self.top), Role::Muted),
                None if row == 0 => ("0".to_owned(), Role::Muted),
                None => (String::new(), Role::Muted),
            };
            let edge = if mark.is_empty() { bar } else { tick };
            let mut spans = vec![
                Span::styled(text::pad(&format!(" {label}"), NAME, t.glyphs.ellipsis), t.style(role)),
                Span::styled(text::pad_left(&mark, SCALE, "") + edge, t.style(mark_role)),
            ];
            spans.extend(self.bars(row, t));
            let (note, role) = match from_top {
                0 => (self.quantity.shown(now), Role::Text),
                _ if self.capacity_row() == Some(row) => ("limit".to_owned(), Role::Warn),
                _ => (String::new(), Role::Text),
            };
            spans.push(Span::styled(text::pad_left(&note, VALUE, t.glyphs.ellipsis), t.style(role)));
            Line::from(spans)
        };
        (0..self.height).map(line).collect_vec()
    }

    /// One row of the bars, counted from the bottom. The seconds that the map has not reached are muted.
    fn bars(&self, row: usize, t: &Theme) -> Vec<Span<'static>> {
        let (Self { series, axis, .. }, is_ascii) = (self, t.glyphs.rule.is_ascii());
        let signs: Vec<char> = if is_ascii { " __..:::#" } else { " ▁▂▃▄▅▆▇█" }.chars().collect_vec();
        // A backlog that is gone in the end was a delay, and one that stays is the failure.
        let stays = series.values.last().is_some_and(|last| *last > series.sound.1);
        let bar = |column: usize| {
            let value = axis.mean(&series.values, column);
            // A full chart would touch the one above it.
            let eighths = value.map_or(0, |x| ((x / self.top * (self.height * 8 - 2) as f64).round() as usize).max(1));
            let (sign, value) = (signs[eighths.saturating_sub(row * 8).min(8)], value.unwrap_or(0.0));
            let role = match value {
                _ if sign == ' ' && self.capacity_row() == Some(row) => {
                    return Span::styled(if is_ascii { "-" } else { "╌" }, t.style(Role::Warn));
                }
                _ if column > axis.column(axis.now as f64 + 0.99) => Role::Muted,
                value if value > series.sound.1 && !stays => Role::Warn,
                value if value < series.sound.0 || value > series.sound.1 => Role::Danger,
                _ => Role::Good,
            };
            Span::styled(sign.to_string(), t.style(role))
        };
        (0..axis.cells).map(bar).collect_vec()
    }
}

/// The time of the fault and the length of the run.
fn scale(run: &Scenario, axis: Axis, part: &str, t: &Theme) -> Line<'static> {
    let (from, to) = run.timeline.fault_ms;
    let (from, to) = (axis.column(from / 1000.0), axis.column(to / 1000.0));
    let fault = format!("{} fault", t.glyphs.rule.repeat((to - from).max(1)));
    let lead = text::pad(
        &if part.is_empty() { String::new() } else { format!(" at {part}") },
        NAME + SCALE + 1 + from,
        t.glyphs.ellipsis,
    );
    let rest = axis.cells.saturating_sub(from + text::width(&fault));
    Line::from(vec![
        Span::styled(lead, t.style(Role::Muted)),
        Span::styled(fault, t.style(Role::Warn)),
        Span::styled(text::pad_left(&format!("{}s", axis.seconds), rest, ""), t.style(Role::Muted)),
    ])
}
