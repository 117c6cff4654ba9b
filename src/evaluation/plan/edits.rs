//! The edits that give a brief a placement. They replace the shape of the replication, and keep every other stated value.

use super::problem::Problem;
use super::products::Offer;
use super::search::{Group, home_of};
use super::shapes::Spread;
use crate::collect::CollectVec;
use crate::evaluation::numbers::prelude::{DatasetView, OperationView, region_of};
use crate::model::brief::{Brief, Consistency, Edit, Level, Scheme, ServiceRole, Value};
use crate::model::system::System;

/// The fields of a replication that belong to its shape.
const SHAPE: &[&str] = &[
    "scheme",
    "voters",
    "witnesses",
    "witness_acks",
    "learners",
    "n",
    "r",
    "w",
    "k",
    "acks",
    "quorum",
    "quorum_scope",
    "election_quorum",
    "in_sync.set",
    "in_sync.min",
    "sync_degrade",
    "ack_level",
    "read_path",
    "placement",
    "leader_home",
    "failover.mode",
    "failover.arbiter",
    "failover.arbiter_placement",
    "failover.promote_rule",
    "failover.fence_old",
];

pub(super) fn whole(n: usize) -> Value {
    Value::from(i64::try_from(n).unwrap_or(i64::MAX))
}

/// A zone of a site, in turn.
fn zone(problem: &Problem, site: usize, turn: usize) -> String {
    let site = &problem.sites[site];
    format!("{}/{}", site.name, site.zones[turn % site.zones.len()])
}

/// The replicas at each site of a group.
pub(super) fn counts<'a>(offer: &'a Offer, group: &'a Group) -> impl Iterator<Item = (usize, usize)> + 'a {
    group.iter().copied().zip(offer.shape.replicas.iter().copied().cycle())
}

/// The reads that any replica may answer.
fn stale_reads<'a>(d: &'a DatasetView<'a>) -> impl Iterator<Item = OperationView<'a>> {
    let is_weak = |claim: Consistency| matches!(claim, Consistency::Bounded(_) | Consistency::Level(Level::Eventual));
    d.operations().filter(move |o| o.reads() && !o.writes() && o.claimed().value.is_some_and(is_weak))
}

/// The sites near clients that get a replica without a vote, for stale reads.
pub(super) fn read_sites(problem: &Problem, d: &DatasetView<'_>, offer: &Offer, group: &Group) -> Vec<usize> {
    /// A read has to get this much faster for another replica, ms.
    const WORTH_MS: f64 = 20.0;
    let mut all: Vec<usize> = Vec::new();
    if problem.family.record.read_replicas
        && offer.shape.spread == Spread::AroundLeader
        && stale_reads(d).next().is_some()
    {
        for clients in &problem.clients {
            let serving = counts(offer, group).filter(|(_, n)| *n > 0).map(|(site, _)| site).chain(all.iter().copied());
            let now = serving.map(|site| clients.ms[site]).fold(f64::INFINITY, f64::min);
            all.extend(home_of(problem, clients).filter(|home| clients.ms[*home] + WORTH_MS < now));
        }
    }
    all
}

/// The replication of one dataset in one group of sites.
pub(super) fn replication(problem: &Problem, d: &DatasetView<'_>, offer: &Offer, group: &Group) -> Vec<Edit> {
    let (brief, zone) = (d.system().written(), |site, turn| zone(problem, site, turn));
    let mut fields: Vec<(&str, Value)> = offer.fields().collect_vec();
    let setting = |name: &str| offer.fields().find(|(path, _)| *path == name).map(|(_, value)| value);
    let scheme = setting("scheme").and_then(|word| word.as_str()?.parse().ok()).unwrap_or(Scheme::ConsensusRaft);
    let mut zones: Vec<String> =
        counts(offer, group).flat_map(|(site, n)| (0..n).map(move |i| zone(site, i))).collect_vec();
    let count = if scheme.is_consensus() { "voters" } else { "n" };
    fields.push((count, whole(zones.len() - usize::from(setting("witnesses").is_some()))));
    let readers = read_sites(problem, d, offer, group);
    fields.extend((!readers.is_empty()).then(|| ("learners", whole(readers.len()))));
    zones.extend(readers.iter().map(|site| zone(*site, 0)));
    fields.extend(scheme.has_leader().then(|| ("leader_home", Value::from(zone(group[0], 0)))));
    fields.push(("placement", Value::from(zones)));
    if setting("failover.arbiter").is_some_and(|arbiter| arbiter.as_str() != Some("provider")) {
        let members: Vec<String> = (0..3).map(|i| zone(group[i % group.len()], i / group.len())).collect_vec();
        fields.push(("failover.arbiter_placement", Value::from(members)));
    }
    // The manual of etcd asks for ten round trips; other products have their own timers.
    let widest = group.iter().flat_map(|a| group.iter().map(|b| problem.ms[*a][*b])).fold(0.0, f64::max);
    if scheme.is_consensus() && d.replication().election_timeout().value.is_some_and(|ms| ms.get() < 10.0 * widest) {
        fields.push(("election_timeout", Value::from(format!("{}s", (widest / 100.0).ceil()))));
    }
    let path = |field: &str| format!("{}.replication.{field}", d.at);
    let is_replaced = |field: &&&str| fields.iter().all(|(own, _)| own != *field) && brief.has(&path(field));
    let mut edits: Vec<Edit> = SHAPE.iter().filter(is_replaced).map(|field| Edit::unset(path(field))).collect_vec();
    let is_free = |(field, _): &(&str, Value)| SHAPE.contains(field) || !brief.has(&path(field));
    edits.extend(fields.into_iter().filter(is_free).map(|(field, value)| Edit::set(path(field), value)));
    let mut implied: Vec<(String, &str)> = Vec::new();
    if scheme.has_leader() && group.len() + readers.len() > 1 {
        implied.extend(stale_reads(d).map(|o| (o.at.field("replication.read_path").to_string(), "follower")));
    }
    if scheme.is_multi_writer() {
        implied.push((format!("{}.conflict_policy", d.at), if scheme == Scheme::Crdt { "crdt" } else { "lww" }));
    }
    edits.extend(implied.into_iter().filter(|(path, _)| !brief.has(path)).map(|(path, word)| Edit::set(path, word)));
    edits
}

/// Declares the sites with their zones, and the regions of clients.
pub(super) fn regions(problem: &Problem, brief: &Brief, sites: &[usize]) -> Vec<Edit> {
    let sites = || sites.iter().map(|site| &problem.sites[*site]);
    let zones = sites().flat_map(|site| site.zones.iter().map(|zone| format!("region.{}.zone.{zone}", site.name)));
    let others = problem.clients.iter().filter(|clients| sites().all(|site| site.name != clients.region));
    let all = zones.chain(others.map(|clients| format!("region.{}", clients.region)));
    all.filter(|path| !brief.has(path)).map(Edit::create).collect_vec()
}

/// Places the services of a dataset's workloads at some sites. Stated zones stay, and get more only if they must.
pub(super) fn services(problem: &Problem, w: &System<'_>, sites: &[usize]) -> Vec<Edit> {
    let reaches = || w.graph.reach.iter().filter(|reach| reach.datasets.contains(&problem.dataset));
    let used = w.services().enumerate().filter(|(i, _)| reaches().any(|reach| reach.services[*i]));
    let mut edits = Vec::new();
    for (_, s) in used.filter(|(_, s)| !s.is_external() && *s.stated().role() != Some(ServiceRole::Client)) {
        let stated = s.stated().placement().clone().unwrap_or_default();
        let regions: indexmap::IndexSet<String> = w.zones_of(&stated).iter().map(|z| region_of(z).to_owned()).collect();
        if stated.iter().any(|zone| region_of(zone) == "*") || regions.len() as u64 > problem.regions_lost {
            continue;
        }
        let more = sites.iter().map(|site| &problem.sites[*site].name).filter(|name| !regions.contains(*name));
        let all = stated.iter().map(ToString::to_string).chain(more.map(|name| format!("{name}/*")));
        edits.push(Edit::set(s.at.field("placement").to_string(), all.collect_vec()));
    }
    edits
}
