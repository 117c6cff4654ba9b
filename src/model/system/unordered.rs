//! The long end of the time in flight, where the brief does not say whether calls run in parallel or in turn.

use super::fact::FieldRef;
use super::facts::ServiceView;
use super::load::exceeds;
use super::resolved::System;
use super::timing::{Path, Reading, Site, Target};

#[derive(Debug, Clone, Copy)]
pub(crate) struct Unordered {
    /// The field `parallel` of a call that adds to the time if it runs in turn.
    pub field: FieldRef,
    /// The mean time that all such calls then add to a request, ms.
    pub more_ms: f64,
}

/// By service.
fn unordered(w: &System<'_>) -> Vec<Option<Unordered>> {
    let count = w.graph.services.len();
    let (mut all, mut loads): (Vec<Option<Unordered>>, _) = (vec![None; count], vec![0.0; count]);
    for flow in &w.graph.flows {
        let Some(parallel) = w.usual_times(flow.workloads.first().copied()) else { continue };
        let path = Path::of_flow(w, flow, Reading { in_turn: true, ..Reading::USUAL });
        for service in (0..count).filter(|service| flow.reaches(*service)) {
            let load = flow.loads.base[service];
            loads[service] += load;
            let sites = path.sites_of(service).len() as f64;
            let ms: f64 = path.sites_of(service).map(|site| site.usual.ms / sites).sum();
            if exceeds(ms, parallel.whole[service])
                && let Some(field) = path.sites_of(service).find_map(|site| open_field(w, &path, site))
            {
                let own = all[service].get_or_insert(Unordered { field, more_ms: 0.0 });
                own.more_ms += load * (ms - parallel.whole[service]);
            }
        }
    }
    for (own, load) in all.iter_mut().zip(loads) {
        if let Some(own) = own {
            own.more_ms /= load;
        }
    }
    all
}

/// The longest call without an order at a site, else the first below its longest call.
fn open_field<'a>(w: &System<'_>, path: &'a Path<'_>, mut site: &'a Site) -> Option<FieldRef> {
    loop {
        let mut longest_open: Option<(f64, FieldRef)> = None;
        let mut longest_callee = None;
        let timed = site.waits.iter().filter(|wait| wait.mean_ms() > 0.0).count();
        for wait in &site.waits {
            let Target::Call { call, site: callee } = wait.target else { continue };
            let (call, ms) = (w.call_at(call)?, wait.mean_ms());
            let is_open = call.stated_in_turn().is_none() && (timed > 1 || wait.count > 1.0);
            if is_open && ms > longest_open.map_or(0.0, |(most, _)| most) {
                longest_open = Some((ms, call.at.field("parallel")));
            }
            if let Some(callee) = callee
                && !path.site(callee).waits.is_empty()
                && ms > longest_callee.map_or(0.0, |(most, _)| most)
            {
                longest_callee = Some((ms, callee));
            }
        }
        if let Some((_, field)) = longest_open {
            return Some(field);
        }
        site = path.site(longest_callee?.1);
    }
}

impl ServiceView<'_> {
    /// `None` unless it limits its threads, and the order of the calls changes the time for which they are held.
    pub(crate) fn unordered(&self) -> Option<Unordered> {
        let w = self.system();
        w.threads_of(self.id)?;
        if !w.lacks_order_of_calls() {
            return None;
        }
        w.memo.unordered.get_or_init(|| unordered(w))[*w.graph.index.get(self.id)?]
    }
}
