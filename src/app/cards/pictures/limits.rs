//! One limit in each scenario, and all limits in one.

use super::View;
use super::canvas::{Line, Picture, Tone, table, text, verdict, wrapped};
use crate::collect::CollectVec;
use crate::documents::decision::typeset::spaced;
use crate::evaluation::assessment::tables::capacity::main_rows;
use crate::evaluation::numbers::checks::{Check, Standing, percent, usage_with_changes, with_changes, worksheet};
use crate::evaluation::numbers::sizing::{Row, sizing};
use crate::evaluation::promises::tolerated_event;
use crate::model::brief::Id;
use crate::model::system::System;
use crate::order::Order;
use crate::text::clip::{truncate, width};

/// The use at which a bar ends.
const WIDEST: f64 = 1.5;
const WITH_CHANGES: &str = "with the changes";

struct Gauge {
    label: String,
    usage: f64,
    /// "117 of 200".
    sides: String,
}

impl Gauge {
    fn new(label: impl Into<String>, usage: f64, [need, limit]: [&str; 2]) -> Self {
        Self { label: label.into(), usage, sides: format!("{need} of {limit}") }
    }

    fn of_row(label: impl Into<String>, row: &Row, need: f64) -> Option<Self> {
        let has = row.has?;
        let [shown, limit] = [need, has].map(|size| spaced(&row.measure.show(size)));
        Some(Self::new(label, if need == has { 1.0 } else { need / has }, [&shown, &limit]))
    }
}

/// Bars whose limits are in one column. One that `has_risk` gets no tick, although it is within its limit.
fn gauges(all: &[Gauge], has_risk: bool, cells: usize) -> Vec<Line> {
    let sides = all.iter().map(|gauge| width(&gauge.sides)).max().unwrap_or(0).min(cells * 2 / 5);
    let labels = all.iter().map(|gauge| width(&gauge.label)).max().unwrap_or(0).min(cells * 2 / 5);
    let room = cells.saturating_sub(labels + sides + 7).clamp(6, 45);
    let limit = (room as f64 / WIDEST) as usize;
    let mut rows = Vec::new();
    for gauge in all {
        let is_exceeded = gauge.usage > 1.0;
        let used = ((gauge.usage.min(WIDEST) * limit as f64).ceil() as usize).min(room);
        let bar = vec![
            ("█".repeat(used.min(limit)), if is_exceeded { Tone::Error } else { Tone::Accent }),
            ("·".repeat(limit.saturating_sub(used)), Tone::Muted),
            ("│".to_owned(), Tone::Plain),
            (format!("{:1$}", "▒".repeat(used.saturating_sub(limit)), room - limit), Tone::Error),
        ];
        let mut value = text(truncate(&gauge.sides, sides, "…"), Tone::Plain);
        if is_exceeded || !has_risk {
            value.push(verdict(!is_exceeded));
        }
        rows.push(vec![text(truncate(&gauge.label, labels, "…"), Tone::Plain), bar, value]);
    }
    table(rows)
}

fn picture(title: &str, all: &[Gauge], has_risk: bool, cells: usize) -> Picture {
    let worst = all.iter().enumerate().max_by(|a, b| a.1.usage.total_cmp(&b.1.usage)).map(|(place, _)| place);
    let changed = all.iter().position(|gauge| gauge.label == WITH_CHANGES);
    Picture::new(truncate(title, cells, "…"), gauges(all, has_risk, cells)).around(changed.or(worst))
}

pub(super) fn of(w: &System<'_>, view: Option<View>, cells: usize) -> Option<Picture> {
    match view? {
        View::Check(place) => Some(of_check(w, worksheet(w).checks.get(place)?, cells)),
        View::Limit(id) => of_built_in(w, sizing(w).rows.iter().find(|row| row.id() == *id)?, cells),
        View::Scenario(id) => of_scenario(w, id, cells),
        _ => None,
    }
}

fn of_check(w: &System<'_>, check: &Check, cells: usize) -> Picture {
    let (Some(worst), Standing::Kept | Standing::Broken) = (&check.worst, &check.standing) else {
        let test = w.written().check.get(check.at.name()).and_then(|own| own.test.as_ref());
        let mut lines = test.map(|test| wrapped(test.text(), Tone::Plain, cells)).unwrap_or_default();
        if let Standing::Open(why) | Standing::Absent(why) = &check.standing {
            lines.extend(wrapped(&format!("Open: {}.", why.replace('`', "")), Tone::Muted, cells));
        }
        return Picture::new(truncate(&check.text, cells, "…"), lines);
    };
    let mut all = Vec::new();
    for outcome in &check.outcomes {
        let words = check.scenario_of(outcome).replace('`', "");
        let label = if words.is_empty() { "as stated".to_owned() } else { words };
        all.push(Gauge::new(label, outcome.usage, outcome.shown.each_ref().map(String::as_str)));
    }
    let Some(effect) = usage_with_changes(w, Some(check), None) else {
        return picture(&worst.sides()[0], &all, false, cells);
    };
    if let Some(after) = with_changes(w).and_then(|sheet| sheet.check(check.at.name())?.worst.as_ref()) {
        all.push(Gauge::new(WITH_CHANGES, effect.after, after.outcome.shown.each_ref().map(String::as_str)));
    }
    picture(&format!("{}: {effect}", check.text), &all, false, cells)
}

fn of_built_in(w: &System<'_>, row: &Row, cells: usize) -> Option<Picture> {
    let mut all = Vec::new();
    for (failure, need) in &row.by_failure {
        match failure.and_then(|at| w.failure(at.name())) {
            None => all.extend(Gauge::of_row("at the peak", row, *need)),
            Some(failure) if Some(*need) != row.usual => {
                all.extend(Gauge::of_row(format!("in {}", tolerated_event(&failure)), row, *need));
            }
            Some(_) => {}
        }
    }
    if all.is_empty() {
        all.push(Gauge::of_row("as stated", row, row.need?)?);
    }
    for own in worksheet(w).built_in.iter().filter(|own| own.scenario.is_some() && own.is_of(row)) {
        all.extend(Gauge::of_row(&*own.words, &own.row, own.row.need?));
    }
    let mut title = spaced(&row.title().replace('`', ""));
    if let Some(effect) = usage_with_changes(w, None, Some(row)) {
        let after = with_changes(w)?.built_in.iter().find(|own| own.is_of(row) && own.usage == effect.after)?;
        all.extend(Gauge::of_row(WITH_CHANGES, &after.row, after.row.need?));
        title = format!("{title}: {effect}");
    }
    Some(picture(&title, &all, row.is_problem(), cells))
}

fn of_scenario(w: &System<'_>, id: Id, cells: usize) -> Option<Picture> {
    let at = format!("scenario.{id}");
    let sheet = worksheet(w);
    let mut all = Vec::new();
    for check in &sheet.checks {
        let same = check.outcomes.iter().find(|own| own.scenario == at);
        if let Some(outcome) = same.or(check.outcomes.first()) {
            all.push(Gauge::new(&check.text, outcome.usage, outcome.shown.each_ref().map(String::as_str)));
        }
    }
    for own in sheet.built_in.iter().filter(|own| own.scenario_id == at) {
        all.extend(Gauge::of_row(own.row.title().replace('`', ""), &own.row, own.row.need?));
    }
    let words = w.written().scenario.get(&id)?.text.as_deref().unwrap_or(&id);
    tightest_first(&format!("The limits {words}"), all, cells)
}

/// Each limit in its worst scenario.
pub(super) fn all(w: &System<'_>, cells: usize) -> Option<Picture> {
    let mut all = Vec::new();
    for check in &worksheet(w).checks {
        if let (Some(worst), Standing::Kept | Standing::Broken) = (&check.worst, &check.standing) {
            all.push(Gauge {
                label: check.text.clone(),
                usage: worst.outcome.usage,
                sides: percent(worst.outcome.usage),
            });
        }
    }
    for row in main_rows(w) {
        let in_scenarios = worksheet(w).built_in.iter().filter(|own| own.is_required && own.is_of(row));
        let gauge = row.need.and_then(|need| Gauge::of_row(row.title().replace('`', ""), row, need));
        if let Some(gauge) = gauge {
            let usage = in_scenarios.map(|own| own.usage).fold(gauge.usage, f64::max);
            all.push(Gauge { usage, sides: percent(usage), ..gauge });
        }
    }
    tightest_first("Each limit in its worst scenario", all, cells)
}

fn tightest_first(title: &str, mut all: Vec<Gauge>, cells: usize) -> Option<Picture> {
    const MOST: usize = 12;
    all.order_by(|a, b| b.usage.total_cmp(&a.usage));
    let all = all.into_iter().take(MOST).collect_vec();
    if all.is_empty() { None } else { Some(picture(title, &all, true, cells)) }
}
