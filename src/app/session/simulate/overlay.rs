//! One second of a run, as values and tones on the map.

use crate::app::session::Session;
use crate::evaluation::map::{Item, Label, Look, Mark, Row, Tone};
use crate::evaluation::simulation::PartSeries;
use crate::text::number::{compact_percent, compact_rate};

/// From this share of failed attempts on, a part or a call is red.
const FAILING: f64 = 0.1;

/// A value of a series; after its end, the last one.
fn at(series: &[f64], second: usize) -> f64 {
    series.get(second).or(series.last()).copied().unwrap_or(0.0)
}

/// The attempts in a second, and the share of them that fails.
fn attempts(series: &PartSeries, second: usize) -> (f64, f64) {
    let all = at(&series.attempts, second);
    (all, if all > 0.0 { (at(&series.failures, second) / all).min(1.0) } else { 0.0 })
}

fn rows(series: &PartSeries, second: usize) -> Vec<Row> {
    let ((all, failing), waiting) = (attempts(series, second), at(&series.queue, second));
    let mut rows = vec![Row::text(compact_rate(all), Tone::Plain)];
    rows.extend(series.capacity.filter(|most| *most > 0.0).map(|most| Row::usage(all / most, false)));
    // A queue that one second of work empties is normal.
    if waiting >= series.capacity.unwrap_or(0.0).max(1.0) {
        let waiting = compact_rate(waiting);
        rows[0].value = format!("+{}", waiting.trim_end_matches("/s"));
        rows[0].tone = Tone::Warn;
    }
    rows.extend((failing >= 0.01).then(|| Row::new("failing", compact_percent(failing), Tone::Error)));
    rows
}

impl Session {
    /// The map at the second of the run that is shown.
    pub(crate) fn simulation_look(&self) -> Look {
        let facts = self.map_facts();
        let (graph, mut look) = (&facts.scene().graph, facts.scene().look.unmarked());
        let Some(run) = self.simulation.shown() else { return look };
        let second = self.simulation.second;
        // The loads at the peak would be mistaken for those of the run.
        let is_load = |row: &Row| !row.value.is_empty() || row.text.ends_with("/s");
        look.cards.iter_mut().for_each(|card| card.rows.retain(|row| !is_load(row)));
        look.labels.fill(Label::default());
        for series in &run.timeline.parts {
            let (all, failing) = attempts(series, second);
            let tone = (failing >= FAILING).then_some(Tone::Error);
            match graph.item_at(&series.part) {
                Some(Item::Link(i)) if graph.links[i].path == series.part => {
                    look.labels[i] = Label { texts: [compact_rate(all), String::new()], mark: None, tone };
                }
                Some(Item::Part(i)) if graph.parts[i].path == series.part => {
                    (look.cards[i].rows, look.cards[i].tone) = (rows(series, second), tone);
                }
                _ => {}
            }
        }
        let (from, to) = run.timeline.fault_ms;
        if let Some(on) = Some(run.fault.part().0).filter(|_| (from..to).contains(&(second as f64 * 1000.0))) {
            let paths = ["service", "call", "cache", "queue", "dataset"].map(|table| format!("{table}.{on}"));
            if let Some(path) = paths.iter().find(|path| graph.item_at(path).is_some()) {
                look.mark(graph, path, Mark::Error);
            }
        }
        look
    }
}
