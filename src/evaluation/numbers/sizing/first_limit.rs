//! The one line that names the stated limit which is reached first.

use super::Subject;
use super::cases::Cases;
use super::measure::{Measure, YEAR_MS, number, time_left, to_digits};
use super::row::{Resource, Row, Verdict, Weight};
use crate::model::system::FieldRef;
use crate::model::system::System;
use crate::text::number::whole_percent;
use crate::text::{Phrase, phrase};

/// The time until the load is so many times today's, ms.
fn time_to_grow(times: f64, growth: Option<f64>) -> Option<f64> {
    growth.filter(|_| times > 1.0).map(|growth| YEAR_MS * times.ln() / growth.ln_1p())
}

/// A wait that is too long today comes before any limit that only growth reaches.
pub(super) fn sentence(cases: &Cases<'_>, rows: &[Row]) -> Option<Phrase> {
    let is_short = |row: &&Row| row.verdict() == Verdict::Short && row.weight > Weight::Advice;
    let is_used_up = |row: &Row| {
        row.runs_out_at.is_some_and(|times| times < 1.0) || matches!(row.resource, Resource::Disk | Resource::Backlog)
    };
    let late = rows.iter().filter(is_short).find(|row| row.subject == Subject::BurstWait);
    let Some(late) = late.filter(|_| !rows.iter().filter(is_short).any(is_used_up)) else {
        return of_resources(cases, rows);
    };
    let [_, wait, _] = late.cells();
    let today = phrase!("{} drains too slowly after a burst: messages wait {wait}.", late.name());
    Some(today + &of_resources(cases, rows).map_or_else(Phrase::new, |text| phrase!(" Other limits: {text}")))
}

fn of_resources(cases: &Cases<'_>, rows: &[Row]) -> Option<Phrase> {
    let least = |of: fn(&Row) -> Option<f64>| {
        rows.iter().filter_map(|row| Some((of(row)?, row))).min_by(|a, b| a.0.total_cmp(&b.0))
    };
    // A multiple of the peak needs that peak. Other values that are not stated can only lower it.
    let by_load =
        least(|row| row.runs_out_at.filter(|_| row.doubt.is_none_or(|at| at.kind != "workload") || row.is_exceeded()));
    let is_full = |row: &&Row| {
        matches!(row.resource, Resource::Disk | Resource::Backlog)
            && row.verdict() == Verdict::Short
            && row.weight > Weight::Advice
    };
    let is_first = |row: &&Row| {
        by_load.is_none_or(|(times, _)| {
            times >= 1.0 || row.has.zip(row.need).is_some_and(|(has, need)| has / need < times)
        })
    };
    if let Some(row) = rows.iter().filter(is_full).find(is_first) {
        let content = if row.resource == Resource::Disk { "data".into() } else { row.subject };
        return Some(phrase!("{} has no room for its {content}.", row.name()));
    }
    let part = by_load.and_then(|(_, row)| cases.w.network().part(&row.at));
    let is_of_writes = by_load.is_some_and(|(_, row)| matches!(row.resource, Resource::Disk | Resource::Bandwidth));
    let parts = part.map_or(0..cases.incoming.len(), |part| part..part + 1);
    let growth = parts.filter_map(|part| cases.growth(part, is_of_writes)).reduce(f64::max);
    let disk = |(ms, row): (f64, &Row)| {
        let condition = if row.full_in.is_none() { " if each write adds an item" } else { "" };
        phrase!("{} fills its {} in {}{condition}", row.name(), row.medium, time_left(ms))
    };
    let text = match (by_load, least(|row| row.full_in.or(row.may_fill_in))) {
        (None, by_date) => disk(by_date?),
        (Some((times, row)), Some(by_date)) if times >= 1.0 => match time_to_grow(times, growth) {
            Some(ms) if by_date.0 >= ms => at_load(cases.w, row, times, growth),
            Some(_) if by_date.1.full_in.is_some() => disk(by_date),
            None if by_date.1.is_risk => disk(by_date),
            _ => phrase!("{}; {}", at_load(cases.w, row, times, growth), disk(by_date)),
        },
        (Some((times, row)), _) => at_load(cases.w, row, times, growth),
    };
    let is_open = |row: &Row| {
        row.has.is_none() && matches!(row.resource, Resource::Requests | Resource::RateLimit | Resource::Connections)
    };
    let suspect = by_load.and_then(|(_, row)| suspect_inputs(row)).unwrap_or_default();
    Some(phrase!("{text}.{suspect}{}", if rows.iter().any(is_open) { " Not all limits are stated." } else { "" }))
}

/// No running system exceeds a limit so many times at every peak.
const IMPLAUSIBLE: f64 = 3.0;

fn suspect_inputs(row: &Row) -> Option<Phrase> {
    if !matches!(row.measure, Measure::Rate | Measure::Count) || row.usual? <= IMPLAUSIBLE * row.has? {
        return None;
    }
    let mut fields: indexmap::IndexSet<FieldRef> = row.trace.inputs.iter().map(|input| input.at).collect();
    fields.insert(row.field);
    Some(phrase!(" With so large a gap, an input is probably wrong: check {}.", Phrase::listed(fields, 4)))
}

fn at_load(w: &System<'_>, row: &Row, times: f64, growth: Option<f64>) -> Phrase {
    if row.resource == Resource::Connections && times < 1.0 {
        let [_, need, has] = row.cells();
        return phrase!("{} first: its callers can open {need}, and it accepts {has}", shortage(row));
    }
    let case = row.runs_out_in.as_ref().map_or_else(Phrase::new, |case| phrase!(" ({case})"));
    let load = if row.resource == Resource::Disk { "writes" } else { "peak" };
    let fleet = if row.resource == Resource::Connections { " if its callers grow with it" } else { "" };
    let date = time_to_grow(times, growth).zip(growth).map_or_else(String::new, |(ms, growth)| {
        format!(": in {} at a growth of {} a year", time_left(ms), whole_percent(growth))
    });
    let is_untimed = row.resource == Resource::Threads && w.calls_from(row.at.name()).any(|c| c.holds_thread_untimed());
    let sooner = if (row.doubt.is_some() || is_untimed) && times >= 1.0 { " or sooner" } else { "" };
    phrase!("{} first, {} today's {load}{sooner}{case}{fleet}{date}", shortage(row), multiple(times))
}

/// "at 2.4 times", rounded down.
fn multiple(times: f64) -> String {
    match (100.0 * times + 1e-6).floor() {
        ..1.0 => "below 1% of".to_owned(),
        percent @ ..100.0 => format!("at {percent}% of"),
        ..101.0 => "at".to_owned(),
        percent @ ..110.0 => format!("{}% above", percent - 100.0),
        _ => format!("at {} times", number(to_digits(times, 2, f64::floor))),
    }
}

/// "postgres runs out of connections".
fn shortage(row: &Row) -> Phrase {
    let name = row.name();
    match (row.resource, row.subject) {
        (Resource::Bandwidth, _) if name.is_empty() => phrase!("The link between regions is full"),
        (Resource::Delay, _) => phrase!("{name} reaches its limit on the wait after a burst"),
        (Resource::Partition, _) => phrase!("{name} reaches the limit of one partition"),
        (Resource::RateLimit, quota) if row.measure == Measure::Count => phrase!("{name} uses up its {quota}"),
        (Resource::RateLimit, Subject::Gate { callee: Some(callee), .. }) => {
            phrase!("{name} reaches its rate limit for {callee}")
        }
        (Resource::RateLimit, units) if row.at.kind == "dataset" => phrase!("{name} reaches its quota of {units}"),
        (Resource::RateLimit, _) => phrase!("{name} reaches its rate limit"),
        (_, Subject::Gate { noun, callee: Some(callee), .. }) => phrase!("{name} fills its {noun} for {callee}"),
        (_, Subject::Gate { .. }) if row.field.kind == "limiter" => phrase!("{name} reaches its concurrency limit"),
        (_, Subject::Gate { noun, .. }) => phrase!("{name} runs out of {noun}"),
        (Resource::Requests, _) => phrase!("{name} runs out of capacity"),
        (Resource::Disk, _) => phrase!("{name} runs out of {}", row.medium),
        (other, _) => phrase!("{name} runs out of {}", other.word()),
    }
}
