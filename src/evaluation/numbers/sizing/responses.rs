//! The bytes that an entry service sends to its clients, against the network of its machines.

use super::cases::{Case, Cases};
use super::measure::{Measure, bytes, number, rate};
use super::row::{Resource, Row, Weight};
use crate::evaluation::numbers::prelude::*;
use crate::text::count;

/// `None` without the bandwidth of a node, the number of instances or the size of a response.
pub(super) fn row(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>) -> Option<Row> {
    let (nic, instances) = (cases.w.topology().node_capacity_nic(), s.active_instances()? as f64);
    if !nic.stated() || s.is_external() {
        return None;
    }
    let (mut trace, doubt) = cases.inputs(part);
    let mut terms = Vec::new();
    for x in cases.w.workloads() {
        let enters = x.stated().entry_service().as_ref().is_some_and(|entry| entry.id == *s.id);
        if enters && x.resp_bytes_p50().stated() && x.rate_peak().stated() {
            terms.push((trace.num(x.rate_peak())?, trace.num(x.resp_bytes_p50())?));
        }
    }
    let sent: f64 = terms.iter().map(|(per_s, size)| per_s * size).sum();
    let left = |case: &Case| Some(instances * case.left(part)?);
    let worst = cases.worst(|case| Some(sent * case.world.load / left(case)?))?;
    let sum = terms.iter().map(|(per_s, size)| format!("{} x {}", rate(per_s * worst.case.world.load), bytes(*size)));
    let arithmetic = phrase!("{} share {}", count(number(left(worst.case)?), "instance"), sum.joined(" + "));
    let has = trace.num(nic.clone())?;
    let row = Row::new(s.at, Resource::Bandwidth, "responses of each instance", Measure::Bandwidth, nic.at);
    Some(Row { doubt, trace, weight: Weight::Error, ..row }.needing(worst, Some(has), arithmetic))
}
