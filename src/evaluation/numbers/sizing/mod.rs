//! The table of capacity: the need of each part in its worst tolerated world, its stated supply, and when that runs out.
//!
//! Needs come from stated values alone. They are minimums at full utilisation and without retries.

mod backlog;
mod cases;
mod connections;
mod data_loss;
mod drain;
mod first_limit;
mod gates;
mod link;
mod measure;
mod quotas;
mod recovery;
mod responses;
mod row;
mod services;
mod storage;
mod stores;
mod subject;

pub(crate) use cases::is_specific;
pub(crate) use measure::Measure;
pub(crate) use recovery::Step;
pub(crate) use row::{NeededRate, Occupancy, Relief, Resource, Row, Verdict, Weight};
pub(crate) use subject::{Member, Subject};

use super::prelude::*;
use crate::order::Order;
use cases::Cases;

/// The name of the table among those of the numbers.
pub(crate) const CAPACITY: &str = "capacity";

/// The remark of a row that knows no size of an item.
const ITEM_AS_REQUEST: &str = "an item is taken to be as large as a request";
/// The note that goes with the table.
pub(crate) const MINIMUMS: &str =
    "Needs are minimums at full utilisation, rounded up, without retries or catching up. Add headroom.";

#[derive(Debug, Clone, Default)]
pub(crate) struct Sizing {
    /// Those that fall short first, then in the order in which requests reach the parts.
    pub rows: Vec<Row>,
    /// "postgres runs out of connections first, at 2.4 times today's peak."
    pub first_limit: Option<Phrase>,
    /// Those of the queues whose consumers have a known rate.
    pub outflows: Vec<backlog::Outflow>,
}

pub(crate) fn sizing<'a>(w: &'a System<'_>) -> &'a Sizing {
    w.memo.sizing.get_or_init(|| Sizing::new(w))
}

impl Sizing {
    fn new(w: &System<'_>) -> Self {
        let (cases, network, mut rows) = (Cases::new(w), w.network(), Vec::new());
        let mut by_part: Vec<Vec<Row>> = (0..network.parts.len()).map(|part| of_part(&cases, part)).collect_vec();
        let mut outflows = Vec::new();
        // A backlog drains only as fast as the other parts allow.
        for (part, at) in cases.model.in_order().filter(|(_, at)| at.kind == "queue") {
            let q = at.id.and_then(|id| w.queue(&id)).filter(|q| !q.is_awaited());
            let flow = q.as_ref().and_then(|q| backlog::Flow::new(&cases, part, q, &by_part, &outflows));
            outflows.extend(flow.as_ref().and_then(backlog::Flow::outflow));
            let overrun = flow.as_ref().and_then(backlog::Flow::overrun);
            let bulk_loads = flow.as_ref().map(backlog::Flow::bulk_loads).unwrap_or_default();
            by_part[part] = flow.map_or_else(Vec::new, |flow| flow.rows());
            if let Some((provider, remark)) = overrun
                && let Some(row) = by_part[provider].iter_mut().find(|row| row.is_of_provider())
            {
                row.remarks.push(remark);
            }
            for load in bulk_loads {
                load.raise(&mut by_part);
            }
            drain::buffer_bursts(&cases, part, &mut by_part);
        }
        for part in network.order.iter().copied().chain(0..network.parts.len()) {
            // A broker has no caller of its own, so it goes with its queue.
            let holder = cases.model.holder(part);
            if cases.held_by(part).next().is_some() && !cases.is_called(part) && holder.is_none() {
                continue;
            }
            for part in holder.into_iter().chain([part]) {
                rows.append(&mut by_part[part]);
            }
        }
        rows.extend(link::row(&cases));
        rows.extend(recovery::of_traffic(&cases, &rows));
        rows.order_by_key(|row| (!row.is_problem(), row.is_problem() && row.weight == Weight::Advice));
        let mut first_limit = first_limit::sentence(&cases, &rows);
        if let Some(text) = &mut first_limit
            && !w.written().check.is_empty()
        {
            // A check can be reached sooner.
            *text += " This does not count the brief's own limits.";
        }
        Self { rows, first_limit, outflows }
    }

    /// The stated limit on the requests of a part that its usual peak uses most, with that utilisation.
    pub fn fullest(&self, part: &FieldRef) -> Option<(f64, &Row)> {
        let mut fullest: Option<(f64, &Row)> = None;
        for row in self.rows.iter().filter(|row| row.at == *part && row.resource == Resource::Requests) {
            let (Some(usual), Some(has)) = (row.usual, row.has) else { continue };
            if has > 0.0 && fullest.is_none_or(|(most, _)| usual / has > most) {
                fullest = Some((usual / has, row));
            }
        }
        fullest
    }

    /// The times for which a request takes one unit of the limit in a field. That of the peak comes first.
    pub fn occupancy(&self, field: FieldRef) -> &[Occupancy] {
        let row = self.rows.iter().find(|row| row.field == field && row.resource == Resource::Threads);
        row.map_or(&[], |row| &row.occupancy)
    }

    /// That time at the peak, ms.
    pub fn usual_ms(&self, field: FieldRef) -> Option<f64> {
        Some(self.occupancy(field).iter().find(|own| own.failure.is_none())?.ms)
    }

    /// The rows that fall short or are a risk, for some resources.
    pub fn problems<'a>(&'a self, of: &'a [Resource]) -> impl Iterator<Item = &'a Row> {
        self.rows.iter().filter(|row| of.contains(&row.resource) && row.is_problem())
    }
}

fn of_part(cases: &Cases<'_>, part: usize) -> Vec<Row> {
    let (w, at) = (cases.w, cases.model.at(part));
    let id = at.name();
    let mut rows = Vec::new();
    if let Some(s) = w.service(id).filter(|s| s.at == at && *s.stated().role() != Some(ServiceRole::Client)) {
        rows.extend(services::requests(cases, part, &s));
        rows.extend(gates::of_service(cases, part, &s));
        rows.extend(gates::daily_quotas(cases, part, &s));
        rows.extend(connections::of_service(&s));
        rows.extend(responses::row(cases, part, &s));
    } else if let Some(d) = w.dataset(id).filter(|d| d.at == at) {
        rows.extend(stores::load(cases, part, &d));
        rows.extend(connections::of_dataset(cases, part, &d));
        rows.extend(storage::rows(cases, part, &d));
        rows.extend(recovery::of_dataset(cases, part, &d));
        rows.extend(data_loss::rows(cases, part, &d));
        for row in &mut rows {
            storage::name_item_size(&d, row);
        }
    }
    if let Some(load) = rows.first_mut().filter(|row| row.measure == Measure::Rate) {
        load.remarks.extend(cases.incoming[part].iter().find_map(|edge| cases.uncounted_cache(*edge)));
    }
    rows
}
