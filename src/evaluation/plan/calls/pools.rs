//! The pool of each call, for one instance of its caller.

use crate::collect::CollectVec;
use crate::evaluation::rules::allotment::Allotment;
use crate::model::brief::{Or, ResourceLimitKind};
use crate::model::system::facts::CallView;
use crate::model::system::{FieldRef, Provenance, System};

/// Little's law for calls that all take twice their tail, with three standard deviations, while a zone is lost.
fn wanted(c: &CallView<'_>, tail: f64) -> Result<f64, FieldRef> {
    let (w, caller) = (c.system(), c.caller().ok_or(c.at.field("from"))?);
    if let Some(x) = w.workloads().find(|x| c.made_for(x.id) && x.stated().rate_peak().is_none()) {
        return Err(x.at.field("rate_peak"));
    }
    let rate = c.admitted_peak().filter(|rate| *rate > 0.0).ok_or(FieldRef::single("workload", ""))?;
    let all = caller.stated().replicas().or(*c.stated().clients()).ok_or(caller.at.field("replicas"))?;
    let zones = caller.zones(&mut Provenance::new()).map_or(0, |zones| zones.len() as u64);
    let left = all.saturating_sub(if zones > 1 { all.div_ceil(zones) } else { 1 }).max(1);
    let busy = rate * 2.0 * tail / 1000.0 / left as f64;
    Ok((busy + 3.0 * busy.sqrt()).ceil() + 1.0)
}

/// By the place of a call in the file; the error is the field that a pool waits for.
pub(super) fn pools(w: &System<'_>, times: &Allotment) -> Vec<Result<f64, FieldRef>> {
    let mut all = w.calls().zip(&times.calls).map(|(c, own)| wanted(&c, own.tail)).collect_vec();
    for limit in w.limits().filter(|limit| *limit.stated().kind() == Some(ResourceLimitKind::Connections)) {
        if let (Some(Or::A(most)), Some(copies)) = (*limit.stated().limit(), limit.copies(&mut Provenance::new())) {
            shrink(&mut all, &limit.calls(), most as f64 * copies.least);
        }
    }
    for d in w.datasets() {
        if let Some(most) = *d.stated().max_connections() {
            shrink(&mut all, &w.calls_to(d.id).collect_vec(), most as f64);
        }
    }
    all
}

/// Makes the pools of some calls fit into the connections that they share.
fn shrink(all: &mut [Result<f64, FieldRef>], calls: &[CallView<'_>], connections: f64) {
    let mut places = Vec::new();
    let mut open = 0.0;
    for c in calls.iter().filter(|c| c.is_awaited()) {
        let (Some(place), Some(caller)) = (c.system().stated().call().get_index_of(c.id), c.caller()) else { continue };
        let (Ok(size), Some(instances)) = (all[place], caller.max_replicas().value.or(*c.stated().clients())) else {
            continue;
        };
        open += size * (instances + caller.surge(instances, &mut Provenance::new()).unwrap_or(0)) as f64;
        places.push(place);
    }
    // A fifth stays free for operators and migrations.
    let part = (0.8 * connections / open).min(1.0);
    for place in places {
        all[place] = all[place].map(|size| (size * part).floor().max(1.0));
    }
}
