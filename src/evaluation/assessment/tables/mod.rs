//! The tables that describe a design, as rows of plain text. `check` and the document print the same rows.
//!
//! A cell holds stated values, the defaults of a named product, and what follows from those. The defaults of dsbench
//! never appear: such a cell is [`Cell::NotStated`], or is empty where the value does not matter.

pub(crate) mod calls;
pub(crate) mod capacity;
pub(crate) mod coordination;
pub(crate) mod goals;
pub(crate) mod limits;
pub(crate) mod own_goals;
pub(crate) mod partitions;
pub(crate) mod quorums;
pub(crate) mod request_paths;
pub(crate) mod request_times;
pub(crate) mod safeguards;
pub(crate) mod stores;
pub(crate) mod test_plan;

use std::fmt;

use indexmap::IndexMap;

use crate::evaluation::numbers::prelude::*;
use crate::text::Placeholder;

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Cell {
    Known(Phrase),
    NotStated,
    /// The value does not matter, so the cell is empty.
    Irrelevant,
}

impl Cell {
    pub fn known(&self) -> Option<&Phrase> {
        if let Self::Known(words) = self { Some(words) } else { None }
    }

    /// A value that the brief should state.
    pub fn stated(value: Option<impl fmt::Display>) -> Self {
        value.map_or(Self::NotStated, |value| Self::Known(Phrase::of(value)))
    }
}

impl fmt::Display for Cell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Known(words) => words.fmt(f),
            Self::NotStated => Placeholder("not stated").fmt(f),
            Self::Irrelevant => Ok(()),
        }
    }
}

/// The replicas of a dataset in each region; empty unless their number and their zones are stated.
fn replicas_by_region(d: &DatasetView<'_>) -> IndexMap<&'static str, u64> {
    let (mut t, mut regions) = (Provenance::new(), IndexMap::new());
    let zones = d
        .replication()
        .zones(&mut t)
        .and_then(Result::ok)
        .filter(|_| t.is_proven() && d.replication().placement().stated());
    for zone in zones.into_iter().flatten() {
        *regions.entry(region_of(zone.text())).or_default() += 1;
    }
    regions
}

/// The longest stated round trip between two regions.
pub(crate) fn longest_round_trip(w: &System<'_>) -> Option<Span> {
    let rows = w.stated().topology().as_ref()?.rtt.elements();
    let crosses = |row: &&Rtt| matches!(row.between.as_deref(), Some([a, b]) if region_of(a) != region_of(b));
    rows.filter(crosses).filter_map(|row| row.p50).max_by(|a, b| a.get().total_cmp(&b.get()))
}

/// The strictest availability objective, as the share of requests that may fail and its window in ms.
pub(crate) fn error_budget(w: &System<'_>) -> Option<(f64, f64)> {
    let objectives = w.slos().filter(|slo| slo.sli().value == Some(Sli::Availability));
    let budgets =
        objectives.filter_map(|slo| Some((1.0 - slo.stated().objective().as_ref()?.get(), slo.window().value?.get())));
    budgets.min_by(|a, b| a.0.total_cmp(&b.0))
}
