//! The services for which requests wait.

use foldhash::HashSet;

use super::prelude::*;

/// Each service of our own that a workload needs, once, with the first such workload and the share of its requests.
pub(super) fn on_request_paths<'a>(w: &'a System<'a>) -> Vec<(WorkloadView<'a>, ServiceView<'a>, f64)> {
    let (mut seen, mut out) = (HashSet::default(), Vec::new());
    for x in w.workloads() {
        for need in dependencies(w, &x).into_iter().flat_map(|needs| needs.services) {
            let s = need.service;
            let own = !s.is_external() && *s.stated().role() != Some(ServiceRole::Client);
            if own && seen.insert(s.at) {
                out.push((x.clone(), s, need.share));
            }
        }
    }
    out
}

/// The members that a store needs for a quorum, if all its instances vote.
pub(super) fn quorum_of(s: &ServiceView<'_>, instances: u64) -> Option<u64> {
    let votes = |d: DatasetView<'_>| {
        let r = d.replication();
        let members = r.stated().voters().or(*r.stated().n());
        let by_product = d.stated().product().is_some_and(StoreProduct::coordinates);
        r.stated().scheme().map_or(by_product, Scheme::is_consensus) && members.is_none_or(|n| n == instances)
    };
    let datasets = s.stated().datasets().elements();
    (instances >= 3 && s.stores_data() && datasets.filter_map(|d| s.system().dataset(d)).any(votes))
        .then_some(instances / 2 + 1)
}
