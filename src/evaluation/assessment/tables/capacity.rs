//! The rows of the table of capacity that a reviewer needs, and their place beside the checks in the one table of limits.
//! `dsbench derive --only capacity` has all rows.

use super::limits::{Cell, Limit, Limits, TIGHT};
use crate::evaluation::numbers::checks::{Check, RateKind, Standing, threshold, worksheet};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{Measure, Resource, Row, Subject, Verdict, Weight, sizing};
use crate::evaluation::rules::dismissed::is_row_dismissed;
use crate::order::Order;

/// Without checks of the author, a limit is listed from this use on, and so are the tightest few.
const NOTABLE: f64 = 0.5;
const TIGHTEST: usize = 3;

/// Any machine handles less than these, so such a need says nothing without a stated supply.
const SMALL_RATE: f64 = 30.0;
const SMALL_BACKLOG: f64 = 100_000.0;
const SMALL_BYTES: f64 = 500e9;

pub(crate) fn main_rows<'a>(w: &'a System<'_>) -> Vec<&'a Row> {
    sizing(w).rows.iter().filter(|row| is_informative(w, row) && !is_row_dismissed(w, row)).collect_vec()
}

/// The sentence on the limit that is reached first, unless it is about a part with a dismissed row.
pub(crate) fn first_limit<'a>(w: &'a System<'_>) -> Option<&'a Phrase> {
    let table = sizing(w);
    let sentence = table.first_limit.as_ref()?;
    let is_dismissed = |row: &Row| sentence.names(row.name()) && is_row_dismissed(w, row);
    if w.has_dismissals() && table.rows.iter().any(is_dismissed) { None } else { Some(sentence) }
}

/// A row as a limit that is the same in all variants.
pub(super) fn limit_of(row: &Row, variants: usize) -> Limit {
    let [_, need, has] = row.cells();
    let arithmetic = row.arithmetic_with(None);
    let follows_peak = matches!(row.resource, Resource::Requests | Resource::Partition | Resource::Threads)
        || row.resource == Resource::RateLimit && row.usual.is_some();
    let (scenario, because) = match &row.runs_out_in {
        Some(case) if arithmetic.starts_with(&format!("{case}, ")) => {
            (case.clone(), arithmetic.part(case.len() + 2..arithmetic.len()))
        }
        _ if follows_peak && row.failure.is_none() && row.usual == row.need => (phrase!("at the peak"), arithmetic),
        _ => (Phrase::new(), arithmetic),
    };
    let reached_at =
        row.runs_out_at.filter(|times| follows_peak && times.is_normal() && row.is_exceeded() == (*times < 1.0));
    Limit {
        at: row.at,
        name: row.title(),
        scenario,
        sides: [phrase!("{need} ({})", row.because), has.as_str().into()],
        shown: [need, has],
        because,
        row: Some(row.clone()),
        usage: row.need.zip(row.has).map(|(need, has)| if need == has { 1.0 } else { need / has }),
        remark: Phrase::new(),
        is_open: false,
        threshold: reached_at.map_or_else(String::new, |times| threshold(times, RateKind::Peak)),
        in_variants: vec![Cell::default(); variants],
    }
}

/// All limits of a brief, own and built-in, the tightest first.
#[derive(Debug, Default)]
pub(crate) struct AllLimits {
    /// Those that a reviewer would miss.
    pub main: Vec<Limit>,
    /// The others that have a supply, unless a check of the same part is broken.
    pub minor: Vec<Limit>,
    /// The needs whose supply is not stated.
    pub unconfirmed: Vec<Limit>,
}

impl AllLimits {
    pub fn new(w: &System<'_>, limits: &Limits) -> Self {
        let checks = &worksheet(w).checks;
        let mut all = limits.rows.clone();
        let is_same = |a: &Row, b: &Row| (a.at, a.resource, a.subject) == (b.at, b.resource, b.subject);
        for row in main_rows(w) {
            // Without its worst scenario, a row would seem to hold.
            let is_dismissed =
                worksheet(w).built_in.iter().any(|own| is_same(&own.row, row) && is_row_dismissed(w, &own.row));
            if !is_dismissed && !limits.rows.iter().flat_map(|limit| &limit.row).any(|known| is_same(known, row)) {
                all.push(limit_of(row, limits.variants.len()));
            }
        }
        name_twins(&mut all);
        all.order_by(|a, b| b.rank().total_cmp(&a.rank()));
        let (least, fewest) = if checks.is_empty() { (NOTABLE, TIGHTEST) } else { (TIGHT, 0) };
        let mut sorted = Self::default();
        for limit in all {
            let Some(row) = &limit.row else {
                sorted.main.push(limit);
                continue;
            };
            let is_urgent = row.is_problem() || row.may_fill_within_a_year() || !limit.remark.is_empty();
            let is_tight = limit.rank() >= least || sorted.main.len() < fewest;
            let has_drain = row.drains_in.is_some() && checks.is_empty();
            // One slot is used fully by any load.
            let is_coarse = row.resource == Resource::Threads && row.has < Some(2.0);
            if checks.iter().any(|check| restates(check, row)) {
                continue;
            }
            if is_urgent || has_drain || row.has.is_some() && is_tight && !is_coarse {
                sorted.main.push(limit);
            } else if row.has.is_none() {
                sorted.unconfirmed.push(limit);
            } else if !is_coarse
                && !checks.iter().any(|check| check.standing == Standing::Broken && names_part(check, row))
            {
                sorted.minor.push(limit);
            }
        }
        sorted
    }

    /// All of them, the tightest first.
    pub fn every(&self) -> Vec<&Limit> {
        let mut all = self.main.iter().chain(&self.minor).chain(&self.unconfirmed).collect_vec();
        all.order_by(|a, b| b.rank().total_cmp(&a.rank()));
        all
    }
}

/// Two calls to one part can each have a pool. Their rows are told apart by the names of the calls.
fn name_twins(limits: &mut [Limit]) {
    let rows = limits.iter().flat_map(|limit| &limit.row);
    let of_calls =
        rows.filter(|row| row.field.kind == "call").map(|row| (row.at, row.subject, row.field)).collect_vec();
    for limit in limits {
        let Some(row) = &limit.row else { continue };
        let mut alike = of_calls.iter().filter(|(at, subject, _)| (*at, *subject) == (row.at, row.subject));
        if row.field.kind == "call" && alike.any(|(.., field)| field.id != row.field.id) {
            limit.name = phrase!("{}, call `{}`", limit.name, row.field.name());
        }
    }
}

fn names_part(check: &Check, row: &Row) -> bool {
    check.trace.inputs.iter().any(|input| input.at.kind == row.at.kind && input.at.id == row.at.id)
}

/// Whether a check has the same need and the same limit, for one unit of the part or for all.
fn restates(check: &Check, row: &Row) -> bool {
    let is_close = |a: f64, b: f64| (a - b).abs() <= 0.005 * a.abs();
    let Some((need, has)) = row.need.zip(row.has) else { return false };
    let mut outcomes = check.outcomes.iter();
    outcomes.any(|own| is_close(own.usage, need / has) && (names_part(check, row) || is_close(own.need.size, need)))
}

fn is_informative(w: &System<'_>, row: &Row) -> bool {
    let Some(need) = row.need.filter(|_| row.trace.is_proven() || row.waits_for_item_size()) else { return false };
    match row.resource {
        // Too few workers and too low a rate are one shortage.
        Resource::Threads if row.is_problem() => {
            !sizing(w).problems(&[Resource::Requests]).any(|other| (other.at, other.field) == (row.at, row.field))
        }
        // Whether the RPO covers a mistake is an open question, so it is not missed.
        Resource::DataLoss if row.is_problem() => row.weight > Weight::Advice,
        _ if row.is_problem() => true,
        // The table of goals has the times that are met.
        Resource::Recovery | Resource::DataLoss => {
            row.has.is_some() && row.verdict() != Verdict::Enough || row.has_restore()
        }
        _ if row.has.is_some() => true,
        // The table of calls has the load of a whole part.
        Resource::Requests | Resource::RateLimit
            if matches!(row.subject, Subject::Plain(_)) && row.usual == row.need =>
        {
            let is_finer = |other: &Row| {
                other.at.id == row.at.id
                    && !std::ptr::eq(other, row)
                    && matches!(other.resource, Resource::Requests | Resource::Partition | Resource::Connections)
            };
            need >= SMALL_RATE && row.at.kind == "dataset" && !sizing(w).rows.iter().any(is_finer)
        }
        // A few busy threads need no plan.
        Resource::Threads => need >= SMALL_RATE,
        Resource::Partition if row.measure == Measure::Rate => need >= SMALL_RATE || row.is_risk,
        Resource::Backlog => need >= SMALL_BACKLOG,
        Resource::Requests => need >= SMALL_RATE || w.limits_of(row.name()).next().is_some(),
        Resource::Disk => {
            need >= SMALL_BYTES
                && w.dataset(row.name()).and_then(|d| *d.stated().size()).is_none_or(|size| size.get() != need)
        }
        _ => true,
    }
}
