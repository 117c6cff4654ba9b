//! The times of single calls that follow from the paths behind them, for deadlines, timeouts and threads.

use super::path::{Path, USUAL};
use super::reading::Reading;
use crate::evaluation::numbers::prelude::*;

/// For each call of the file, the p99 that stated values prove for its slowest workload; 0 where they prove none.
fn proven_tails(w: &System<'_>) -> Vec<f64> {
    let mut tails = vec![0.0_f64; w.graph.ends.len()];
    let services = w.graph.callers_first().map(|link| link.from).collect_vec();
    // Workloads of one flow make the same calls.
    for flow in &w.graph.flows {
        let Some(path) = Path::from(w, flow.workloads.first().copied(), &services, Reading::PROVEN, &USUAL) else {
            break;
        };
        for link in &w.graph.links {
            if flow.loads.base[link.from] > 0.0 {
                let each = path.waits_for(link.call).map(|wait| wait.one.percentile(0.99));
                tails[link.call] = each.fold(tails[link.call], f64::max);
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

/// The requests for which the slowest of several parallel calls takes longer than a usual one.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Stragglers {
    pub share: f64,
    /// Their mean time beyond the usual one.
    pub extra_ms: f64,
}

/// The stragglers of each call of the file, for a workload by its place. Empty if no call is made in parallel to itself.
pub(crate) fn stragglers(w: &System<'_>, workload: Option<usize>) -> Vec<Stragglers> {
    /// They count if they lengthen the mean wait by this share.
    const NOTICEABLE: f64 = 0.05;
    let is_wide = |c: &CallView<'_>| c.stated().per_request().is_some_and(|n| n >= 2.0) && !c.is_in_turn();
    let wide = w.graph.callers_first().filter(|link| w.call_at(link.call).as_ref().is_some_and(is_wide)).collect_vec();
    let callers = wide.iter().map(|link| link.from).collect_vec();
    if wide.is_empty() {
        return Vec::new();
    }
    let Some(path) = Path::from(w, workload, &callers, Reading::PROVEN, &USUAL) else { return Vec::new() };
    let mut all = vec![Stragglers::default(); w.graph.ends.len()];
    for link in wide {
        let Some((c, wait)) = w.call_at(link.call).zip(path.waits_for(link.call).next()) else { continue };
        if wait.in_turn || wait.count < 2.0 {
            continue;
        }
        let timeout = c.stated().timeout().as_ref().and_then(Or::value).map_or(f64::INFINITY, |time| time.get());
        let (usual, slowest) = (wait.one.median().min(timeout), wait.all.capped(timeout));
        let (share, extra) = (slowest.share_above(usual), slowest.mean() - usual);
        if extra > NOTICEABLE * usual && share > 0.0 {
            all[link.call] = Stragglers { share, extra_ms: extra / share };
        }
    }
    all
}
