//! The shards of datasets with a stated capacity, as stations behind the services that use them.

use dsbench_simulation::model::{Balancing, Call, Station, Use};

use super::scale::resize;
use super::stations::small;
use super::{Design, StationPart};
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::numbers::partitioning::hottest_share;
use crate::evaluation::numbers::served::Model;
use crate::model::brief::HotKey;
use crate::model::system::backing::dataset_capacity;
use crate::model::system::facts::{DatasetView, QueueView, WorkloadView};
use crate::model::system::{Known, System};

/// Most stores answer within this time, ms; a shard that does fewer than 200 requests/s takes longer.
const SERVICE_MS: f64 = 5.0;

/// The share of the requests of some workloads that are for the most popular key. Only a stated skew counts.
pub(super) fn hot_share<'a>(w: &System<'_>, workloads: impl Iterator<Item = (WorkloadView<'a>, f64)>) -> f64 {
    let (mut hottest, mut all) = (0.0_f64, 0.0);
    for (x, per_s) in workloads {
        let share = x.stated().skew().as_ref().and_then(|_| hottest_share(&x, &mut w.trace())?.ok());
        (hottest, all) = (hottest.max(per_s * share.unwrap_or(0.0)), all + per_s);
    }
    if all > 0.0 { hottest / all } else { 0.0 }
}

/// Each kind of operation that has a limit, with the rate that all shards can do.
fn capacities(d: &DatasetView<'_>, shards: f64) -> Vec<(&'static str, f64)> {
    // The limit of a partition says nothing about a table that its provider splits as needed.
    let p = d.partitioning();
    if p.stated().shards().is_none()
        && p.stated().shard_cap().is_none()
        && d.replication().fact(|fact| fact.limit).is_some()
        && p.shard_cap_rps_w().stated()
    {
        return Vec::new();
    }
    let writes = Some(d.partitioning().shard_cap_rps_w()).filter(Known::stated).and_then(|cap| cap.value);
    let reads = dataset_capacity(d).filter(|found| found.at != d.node_rate().at || d.uncounted_nodes().is_none());
    let both = [("reads", reads.map(|found| found.per_s)), ("writes", writes.map(|each| each.get() * shards))];
    both.into_iter().filter_map(|(operations, per_s)| Some((operations, per_s.filter(|x| *x > 0.0)?))).collect_vec()
}

impl Design {
    /// The stations that read and write a dataset: those that list it and call no other that does.
    fn holders(&self, w: &System<'_>, d: &DatasetView<'_>) -> Vec<usize> {
        let holds = |i: usize| {
            let s = self.stations[i].service.and_then(|id| w.node(&id));
            s.is_some_and(|s| s.stated().datasets().elements().any(|held| held.id == *d.id))
        };
        let passes_on = |i: usize| {
            let calls = self.model.stations[i].calls.iter().map(|call| &self.model.calls[*call]);
            calls.filter(|call| super::is_awaited(call)).any(|call| holds(call.to))
        };
        let mut all: Vec<usize> = (0..self.stations.len()).filter(|i| holds(*i) && !passes_on(*i)).collect_vec();
        // A log stores a message once, however many consumer groups read it.
        let group = |i: usize| {
            let is_own = |q: &QueueView<'_>| q.consumer().map(|s| *s.id) == self.stations[i].service;
            w.queues().filter(is_own).find(|q| q.topic().is_some_and(|topic| topic.id == d.id))
        };
        let is_further =
            |q: &QueueView<'_>| w.network().part(&q.at).is_some_and(|part| Model::of(w).is_further_group(part));
        let has_producer = all.iter().any(|i| group(*i).is_none());
        all.retain(|i| group(*i).is_none_or(|q| !has_producer && !is_further(&q)));
        all
    }

    /// Leads the services that only list a dataset to its station, where it has one.
    pub(super) fn connect_stores(&mut self, w: &System<'_>) {
        for (station, node) in w.nodes().enumerate().filter(|(_, node)| node.at.kind == "dataset") {
            let Some(d) = node.at.id.and_then(|id| w.dataset(&id)) else { continue };
            let only_lists = |i: &usize| {
                self.stations[*i].service.and_then(|id| w.service(&id)).is_some_and(|s| !s.calls_dataset(*d.id))
            };
            let users: Vec<usize> = self.holders(w, &d).into_iter().filter(only_lists).collect_vec();
            let is_used = |id: &crate::model::brief::Id| {
                w.stated().workload().get_index_of(id).is_none_or(|place| w.graph.reach[place].datasets.contains(d.id))
            };
            let shares: Vec<f64> = self.workloads.iter().map(|id| f64::from(u8::from(is_used(id)))).collect_vec();
            self.add_plain_calls(&users, station, &shares);
        }
    }

    /// Adds a call without a policy from each of some stations, which the workloads make for these shares of their requests.
    fn add_plain_calls(&mut self, callers: &[usize], to: usize, shares: &[f64]) {
        for caller in callers {
            let call = self.model.calls.len();
            self.model.calls.push(Call { selector: call as u32, ..Call::to(to) });
            self.model.stations[*caller].calls.push(call);
            for (workload, share) in self.model.workloads.iter_mut().zip(shares) {
                workload.uses.push(Use { per_request: *share, cacheable: 0.0 });
            }
        }
    }

    /// Each request at a holder of a dataset is one read or one write of it.
    pub(super) fn add_datasets(&mut self, w: &System<'_>) {
        for d in w.datasets() {
            let (p, shards) = (d.partitioning(), d.partitioning().stated().shards().unwrap_or(1));
            let limited = capacities(&d, shards as f64);
            let holders = if limited.is_empty() { Vec::new() } else { self.holders(w, &d) };
            let user = |id: &crate::model::brief::Id| {
                let place = w.stated().workload().get_index_of(id).filter(|_| !holders.is_empty())?;
                w.workload(id).filter(|_| w.graph.reach[place].datasets.contains(d.id))
            };
            let users = self.workloads.iter().map(user).collect_vec();
            for (operations, per_s) in limited.into_iter().filter(|_| users.iter().any(Option::is_some)) {
                let share = |x: &WorkloadView<'_>| {
                    let writes = w.trace().num(x.mix_writes()).unwrap_or(0.0);
                    if operations == "writes" { writes } else { 1.0 - writes }
                };
                let rates = users
                    .iter()
                    .zip(&self.model.workloads)
                    .filter_map(|(user, workload)| user.as_ref().map(|x| (x.clone(), workload.per_s * share(x))));
                let is_salted = operations == "writes" && *p.stated().hot_key() == Some(HotKey::Salt);
                let is_cached = operations == "reads" && *p.stated().hot_key() == Some(HotKey::Cache);
                let salts = p.salts().value.filter(|_| is_salted).unwrap_or(1).max(1);
                let hot = if is_cached { 0.0 } else { hot_share(w, rates) / salts as f64 };
                // The shards of a node share its capacity.
                let nodes = p.stated().nodes().filter(|_| operations == "reads" && !p.shard_cap_rps_r().stated());
                let shards = nodes.map_or(shards, |nodes| shards.min(nodes));
                let mut station =
                    Station { replicas: small(shards), balancing: Balancing::Hash, hot, ..Station::default() };
                resize(
                    &mut station,
                    Some((per_s, SERVICE_MS.max(1000.0 * shards as f64 / per_s))),
                    1.0,
                    (f64::INFINITY, f64::INFINITY),
                );
                let shares: Vec<f64> = users.iter().map(|user| user.as_ref().map_or(0.0, share)).collect_vec();
                self.add_plain_calls(&holders, self.stations.len(), &shares);
                self.model.stations.push(station);
                let (dataset, throttles) = (Some((*d.id, operations)), d.throttles());
                self.stations.push(StationPart { dataset, throttles, ..StationPart::default() });
            }
        }
    }
}
