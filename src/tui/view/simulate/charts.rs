//! The time charts of a run: requests that succeed, and the attempts and the queue of one part. A run with trial values
//! is drawn below each chart, on the same scales.

use ratatui::text::{Line, Span};

use crate::session::Session;
use crate::simulation::Scenario;
use crate::text::number::{compact_percent, compact_rate};
use crate::tui::text;
use crate::tui::theme::{Role, Theme};

/// The cells of the names on the left, and of the values on the right.
const NAME: usize = 11;
const VALUE: usize = 8;

/// Higher charts show no more.
const MOST_ROWS: usize = 5;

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

/// One quantity of one run.
struct Series {
    values: Vec<f64>,
    /// A value is red below the first limit or above the second.
    sound: (f64, f64),
}

/// Below this share of good requests, a system counts as not recovered.
const RECOVERED: f64 = 0.9;

fn series(run: &Scenario, part: &str, quantity: usize) -> Series {
    let (line, own) = (&run.timeline, run.timeline.part(part));
    let sound = (0.0, own.and_then(|own| own.capacity).unwrap_or(f64::INFINITY));
    let share = |(good, all): (&f64, &f64)| if *all > 0.0 { good / all } else { 1.0 };
    match quantity {
        0 => Series { values: line.good.iter().zip(&line.requests).map(share).collect(), sound: (RECOVERED, 1.0) },
        1 => Series { values: own.map_or_else(Vec::new, |own| own.attempts.clone()), sound },
        _ => Series { values: own.map_or_else(Vec::new, |own| own.queue.clone()), sound },
    }
}

pub(super) fn lines(s: &Session, run: &Scenario, (cells, rows): (u16, usize), t: &Theme) -> Vec<Line<'static>> {
    let state = &s.simulation;
    let cells = usize::from(cells).saturating_sub(NAME + VALUE).max(1);
    let axis = Axis { cells, seconds: state.seconds().max(1), now: state.second };
    let part = s.selected().filter(|part| run.timeline.part(part).is_some()).unwrap_or(&run.watch);
    let runs: Vec<&Scenario> = [run].into_iter().chain(&state.tried).collect();
    let quantities = (rows.saturating_sub(1) / runs.len()).clamp(1, 3);
    let height = (rows.saturating_sub(1) / (quantities * runs.len())).clamp(1, MOST_ROWS);
    let name = part.split_once('.').map_or(part, |(_, name)| name);
    let mut out = Vec::new();
    for (quantity, label) in ["succeeded", "attempts", "waiting"].into_iter().enumerate().take(quantities) {
        let all: Vec<Series> = runs.iter().map(|run| series(run, part, quantity)).collect();
        let top = all.iter().flat_map(|series| &series.values).copied().fold(1.0, f64::max);
        // A few waiting requests must not look like a full queue.
        let top = if quantity == 2 { top.max(run.load) } else { top * 1.1 };
        for (i, series) in all.iter().enumerate() {
            let now = series.values.get(axis.now).or(series.values.last()).copied().unwrap_or(0.0);
            let now = if quantity == 0 { compact_percent(now) } else { compact_rate(now) };
            let now = if quantity == 2 { now.trim_end_matches("/s") } else { &now };
            for row in 0..height {
                let (label, role) = match (i, row) {
                    (0, 0) => (label, Role::Text),
                    (0, 1) if quantity > 0 => (name, Role::Muted),
                    (1, 0) => ("  trial", Role::Changed),
                    _ => ("", Role::Text),
                };
                let label = text::pad(&format!(" {label}"), NAME, t.glyphs.ellipsis);
                let mut spans = vec![Span::styled(label, t.style(role))];
                spans.extend(bars(series, axis, (top, height - 1 - row, height), t));
                spans.push(Span::raw(text::pad_left(if row == 0 { now } else { "" }, VALUE, t.glyphs.ellipsis)));
                out.push(Line::from(spans));
            }
        }
    }
    out.push(scale(run, axis, if height == 1 { name } else { "" }, t));
    out
}

/// One row of the bars of a series, counted from the bottom. The seconds that the map has not reached are muted.
fn bars(series: &Series, axis: Axis, (top, row, rows): (f64, usize, usize), t: &Theme) -> Vec<Span<'static>> {
    let signs: Vec<char> = if t.glyphs.rule.is_ascii() { " __..:::#" } else { " ▁▂▃▄▅▆▇█" }.chars().collect();
    let bar = |column: usize| {
        let Some(value) = axis.mean(&series.values, column) else { return Span::raw(" ") };
        let eighths = ((value / top * (rows * 8) as f64).round() as usize).max(1);
        let role = match value {
            _ if column > axis.column(axis.now as f64 + 0.99) => Role::Muted,
            value if value < series.sound.0 || value > series.sound.1 => Role::Danger,
            _ => Role::Good,
        };
        Span::styled(signs[eighths.saturating_sub(row * 8).min(8)].to_string(), t.style(role))
    };
    (0..axis.cells).map(bar).collect()
}

/// The time of the fault and the length of the run.
fn scale(run: &Scenario, axis: Axis, part: &str, t: &Theme) -> Line<'static> {
    let (from, to) = run.timeline.fault_ms;
    let (from, to) = (axis.column(from / 1000.0), axis.column(to / 1000.0));
    let fault = format!("{} fault", t.glyphs.rule.repeat((to - from).max(1)));
    let lead =
        text::pad(&if part.is_empty() { String::new() } else { format!(" at {part}") }, NAME + from, t.glyphs.ellipsis);
    let rest = axis.cells.saturating_sub(from + text::width(&fault));
    Line::from(vec![
        Span::styled(lead, t.style(Role::Muted)),
        Span::styled(fault, t.style(Role::Warn)),
        Span::styled(text::pad_left(&format!("{}s", axis.seconds), rest, ""), t.style(Role::Muted)),
    ])
}
