//! The connections that the pools of all callers can open.

use super::cases::Cases;
use super::measure::{Measure, number};
use super::row::{Resource, Row, Weight};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::resources::Pool;
use crate::text::count;

/// The terms of a sum that are written out.
const NAMED: usize = 5;
/// The share of its instances that a Deployment of Kubernetes adds in a rollout by default.
const USUAL_SURGE: f64 = 0.25;

pub(super) fn of_dataset(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>) -> Option<Row> {
    let (w, mut trace, mut pools, mut doubt) = (cases.w, Provenance::new(), Vec::new(), None);
    for edge in std::iter::once(part)
        .chain(cases.held_by(part))
        .flat_map(|part| &cases.incoming[part])
        .map(|edge| w.network().edges[*edge])
    {
        let call = edge.call.and_then(|number| w.call_at(number));
        if let Some(pool) = call.as_ref().and_then(|call| call.connections(&mut trace)) {
            pools.push(pool);
        } else if doubt.is_none() {
            let caller = cases.model.at(edge.from).name();
            let implied = || FieldRef::entity("call", &format!("{caller}-{}", d.id).into());
            doubt = Some(call.map_or_else(implied, |call| call.at).field("max_concurrency"));
        }
    }
    let has = d.stated().max_connections().and_then(|_| trace.take(d.max_connections())).map(|most| most as f64);
    let row = Row {
        has,
        doubt,
        trace,
        ..Row::new(d.at, Resource::Connections, "connections", Measure::Count, d.at.field("max_connections"))
    };
    (!pools.is_empty() || has.is_some() && doubt.is_some()).then(|| with_pools(row, &pools))
}

/// The same for a service that states its connections as a limit.
pub(super) fn of_service(s: &ServiceView<'_>) -> Vec<Row> {
    let of_limit = |l: LimitView<'_>| {
        let mut trace = Provenance::new();
        let pools = Some(l.pools(&mut trace)).filter(|pools| !pools.is_empty())?;
        let (Or::A(each), copies) = (trace.take(l.limit())?, l.copies(&mut trace)?) else { return None };
        let has = Some(each as f64 * copies.most).filter(|has| has.is_finite());
        let is_descriptors = *l.stated().kind() == Some(ResourceLimitKind::Descriptors);
        let subject = if is_descriptors { "descriptors of the pools" } else { "connections of the pools" };
        let row = Row::new(s.at, Resource::Connections, subject, Measure::Count, l.at.field("limit"));
        Some(with_pools(Row { has, doubt: copies.open, trace, ..row }, &pools))
    };
    s.system().limits_of(s.id).filter_map(of_limit).collect_vec()
}

fn with_pools(mut row: Row, pools: &[Pool]) -> Row {
    if pools.is_empty() {
        return Row { because: phrase!("instances x pool"), ..row };
    }
    let open: f64 = pools.iter().map(|pool| pool.size * pool.instances.least).sum();
    let need = open + pools.iter().map(|pool| pool.size * pool.surge.0).sum::<f64>();
    let running: f64 = pools.iter().map(|pool| pool.size * pool.running).sum();
    let term = |pool: &Pool| phrase!("{} x {}", number(pool.instances.least + pool.surge.0), number(pool.size));
    let sum = match pools.len() {
        many if many > NAMED => phrase!("the sum of {many} calls"),
        _ => pools.iter().map(term).joined(" + "),
    };
    for pool in pools {
        row.trace.extend(&pool.surge.1);
    }
    let doubt = row.doubt.or_else(|| pools.iter().find_map(|pool| pool.instances.open));
    // One instance stands for an unknown number, which shows a shortage and nothing else.
    if let Some(pool) = pools.iter().find(|pool| pool.instances.open.is_some() && row.has.is_none_or(|has| need <= has))
    {
        let because = match row.has.map(|has| ((has - need) / pool.size).floor() + 1.0) {
            Some(most) => {
                phrase!("that allows {} with a pool of {}", count(number(most), "instance"), number(pool.size))
            }
            None => phrase!("instances x a pool of {}", number(pool.size)),
        };
        return Row { because, doubt, ..row };
    }
    let unstated = pools.iter().filter(|pool| pool.unstated_surge.is_some());
    let in_rollout = need + unstated.map(|pool| pool.size * (USUAL_SURGE * pool.instances.least).ceil()).sum::<f64>();
    let mut doubt = doubt;
    if doubt.is_none() && row.has.is_some_and(|has| need <= has && in_rollout > has) {
        doubt = pools.iter().find_map(|pool| pool.unstated_surge);
        row.remarks.push(phrase!("{} if a rollout adds a quarter of the instances", number(in_rollout)));
    }
    Row {
        usual: Some(running),
        need: Some(need),
        because: phrase!(
            "{}{} x pool: {sum}",
            if need > open { "during a rollout, " } else { "" },
            if open > running { "most instances" } else { "instances" }
        ),
        weight: if row.has.is_some_and(|has| open > has) { Weight::Error } else { Weight::Warning },
        // Callers that autoscale are counted at their maximum already.
        runs_out_at: row
            .has
            .filter(|has| pools.iter().all(|pool| !pool.is_capped) || need > *has)
            .map(|has| has / need),
        doubt,
        ..row
    }
}
