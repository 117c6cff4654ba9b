//! The rows of the table of capacity that a reviewer needs; `dsbench derive --only capacity` has all.

use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{Resource, Row, Subject, Verdict, Weight, sizing};

/// Any machine handles less than these, so such a need says nothing without a stated supply.
const SMALL_RATE: f64 = 30.0;
const SMALL_BACKLOG: f64 = 100_000.0;
const SMALL_BYTES: f64 = 500e9;

pub(crate) fn main_rows<'a>(w: &'a System<'_>) -> Vec<&'a Row> {
    sizing(w).rows.iter().filter(|row| is_informative(w, row)).collect_vec()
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
        Resource::Backlog => need >= SMALL_BACKLOG,
        Resource::Requests => need >= SMALL_RATE || w.limits_of(row.name()).next().is_some(),
        Resource::Disk => {
            need >= SMALL_BYTES
                && w.dataset(row.name()).and_then(|d| *d.stated().size()).is_none_or(|size| size.get() != need)
        }
        _ => true,
    }
}
