//! The tails of single calls that follow from the paths behind them, for deadlines and timeouts.

use crate::evaluation::numbers::prelude::*;
use crate::model::system::timing::{Path, Reading};

/// For each call of the file, the p99 that stated values prove for its slowest workload; 0 where they prove none.
fn proven_tails(w: &System<'_>) -> Vec<f64> {
    let mut tails = vec![0.0_f64; w.graph.ends.len()];
    for flow in &w.graph.flows {
        let path = Path::of_flow(w, flow, Reading::PROVEN);
        for (call, tail) in tails.iter_mut().enumerate() {
            for wait in path.waits_for(call) {
                *tail = tail.max(wait.one.percentile(0.99));
            }
        }
    }
    tails
}

/// The time that a healthy call needs at its p99, as far as stated values prove it, ms.
pub(crate) fn healthy_ms(c: &CallView<'_>) -> f64 {
    let w = c.system();
    let tails = w.memo.call_tails.get_or_init(|| proven_tails(w));
    let calculated = w.stated().call().get_index_of(c.id).map_or(0.0, |number| tails[number]);
    // A timeout or a hedged request shortens the calculated time, and not that of the callee.
    let stated = c.latency();
    calculated.max(stated.p99.or(stated.p50).unwrap_or(0.0))
}

/// For each call of the file, the long end of the estimated p99 of its callee, for its slowest workload and region.
fn estimated_tails(w: &System<'_>) -> Vec<f64> {
    let mut tails = vec![0.0_f64; w.graph.ends.len()];
    for flow in &w.graph.flows {
        let path = Path::of_flow(w, flow, Reading::LONG);
        for link in &w.graph.links {
            if path.waits_for(link.call).next().is_none() {
                continue;
            }
            for site in path.sites_of(link.to) {
                tails[link.call] = tails[link.call].max(site.time.estimate(0.99));
            }
        }
    }
    tails
}

/// The estimated p99 of the callee of a call, by its number in the file, without the round trip to it, ms.
pub(crate) fn callee_tail_ms(w: &System<'_>, call: usize) -> f64 {
    w.memo.callee_tails.get_or_init(|| estimated_tails(w))[call]
}
