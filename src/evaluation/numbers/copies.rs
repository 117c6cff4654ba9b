//! Read and write availability of a dataset's replicas, from its scheme and placement or its quorum expressions.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Mutex;

use super::cache::ResultCache;
use super::fact::{Base, FieldRef, Origin, Shown};
use super::facts::{DatasetView, ReplicationView, majority, region_of};
use super::figure::show_availability;
use super::provenance::Provenance;
use super::resolved::System;
use crate::collect::CollectVec;
use crate::formulas::availability::{Availability, Zone, k_of_n, zoned};
use crate::formulas::quorum::avail::QuorumAvailability;
use crate::formulas::quorum::avail_sample::{Sampled, SampledAvailability};
use crate::formulas::quorum::{self, Fates, System as QuorumSystem};
use crate::model::brief::{FailoverMode, FailureMode, Id, QuorumScope, ReadPath, Scheme};

/// The replicas that must be up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Needs {
    /// Any this many of the replicas.
    Any(usize),
    /// The leader's node and this many others: there is no automatic failover.
    Leader(usize),
}

impl Needs {
    /// Replicas that must be up.
    pub fn count(self) -> usize {
        match self {
            Self::Any(k) => k,
            Self::Leader(others) => others + 1,
        }
    }
}

/// An availability, or why there is none, in the user's words.
pub type Answer = Result<Availability, String>;

/// The replicas of a dataset and their availability.
#[derive(Debug, Clone)]
pub struct Copies {
    /// The number of replicas that count.
    pub n: usize,
    /// The replicas that a read needs; None if quorum expressions define them.
    pub reads: Option<Needs>,
    /// The replicas that a write needs.
    pub writes: Option<Needs>,
    /// Read availability, with both zone and node failures.
    pub read: Answer,
    /// The same for writes.
    pub write: Answer,
    /// Writes with nodes that fail alone and zones that never do; an upper bound to compare with.
    pub write_alone: Answer,
    /// The zone of each replica, in order of placement.
    pub zones: Vec<Id>,
    /// The inputs.
    pub trace: Provenance,
    /// Describes the sampling, if the availability was estimated rather than computed exactly.
    pub sampled: Option<String>,
}

/// The replicas of every dataset, in file order.
pub fn all_copies<'a>(w: &'a System<'_>) -> &'a [Option<Copies>] {
    w.memo.copies.get_or_init(|| w.datasets().map(|d| compute(&d)).collect_vec())
}

/// The replicas of a dataset. None when its store is managed elsewhere, or a needed input is missing.
pub fn copies<'a>(d: &DatasetView<'a>) -> Option<&'a Copies> {
    let place = d.system().stated().dataset().get_index_of(d.id)?;
    all_copies(d.system()).get(place)?.as_ref()
}

fn compute(d: &DatasetView<'_>) -> Option<Copies> {
    let system = d.system();
    let r = d.replication();
    let mut t = system.trace();
    let scheme = t.take(r.scheme())?;
    if matches!(scheme, Scheme::ExternalManaged | Scheme::Custom) {
        return None;
    }
    if let Some(pair) = r.stated().quorum()
        && let (Some(reads), Some(writes)) = (&pair.reads, &pair.writes)
    {
        let at = r.at.field("replication.quorum");
        t.note(at, Origin::Stated, Shown::Text(format!("reads {reads}, writes {writes}").into()));
        return expressions(system, &r, &reads.0, &writes.0, t);
    }
    if let Some(sets) = witnessed(&r, scheme, &mut t) {
        return expressions(system, &r, &sets, &sets, t);
    }
    let n = usize::try_from(t.take(r.n())?).ok()?;
    let mut zones = r.zones(&mut t)?;
    let local = scheme == Scheme::LeaderlessQuorum && t.take(r.quorum_scope()) == Some(QuorumScope::Local);
    let home = if local { d.workloads().next().and_then(|w| t.take(w.main_region())) } else { None };
    // Without clients, the region with the fewest replicas is the weakest.
    let home = home.or_else(|| zones.as_ref().ok().filter(|_| local).and_then(|list| fewest(list)));
    if let (Some(home), Ok(list)) = (&home, &mut zones) {
        list.retain(|z| region_of(z) == home.as_ref());
    }
    let count = if local { zones.as_ref().map_or(n, Vec::len) } else { n };
    let (reads, writes) = needs(&r, scheme, count, &mut t)?;
    let node = t.num(system.topology().node_availability())?;
    let answers = zones.and_then(|list| {
        if list.is_empty() {
            return Err("no replica in the clients' region".to_owned());
        }
        let leader = leader_zone(&r, &list, &mut t);
        let replaced = after_promotions(d, (writes, count), node, &mut t);
        let leader = leader.as_ref().map(|zone| (zone, replaced.map_or(node, |up| up.max(node))));
        let up: Vec<(f64, &Id)> = list.iter().map(|z| (zone_up(system, z, &mut t), z)).collect_vec();
        let read = answer(reads, &up, node, leader);
        let write = answer(writes, &up, node, leader);
        Ok((read, write, list))
    });
    let write_alone = k_of_n(writes.count(), count.max(1), node).map_err(|why| why.to_string());
    let (read, write, zones) = match answers {
        Ok(found) => found,
        Err(why) => (Err(why.clone()), Err(why), Vec::new()),
    };
    Some(Copies {
        n: count,
        reads: Some(reads),
        writes: Some(writes),
        read,
        write,
        write_alone,
        zones,
        trace: t,
        sampled: None,
    })
}

/// The availability of a leader that a person replaces in a stated time, whenever its machine is lost.
fn after_promotions(d: &DatasetView<'_>, (writes, n): (Needs, usize), node: f64, t: &mut Provenance) -> Option<f64> {
    let failure = (writes.count() < n).then(|| d.system().failure_of(&[FailureMode::NodeLoss], &d.at))?;
    let ms = super::failover::manual_failover_ms(d, failure.as_ref(), t)?;
    let Some(failure) = failure else {
        t.wait_for(FieldRef::entity("failure", &Id::from("node-loss")).field("rate"));
        return None;
    };
    Some((1.0 - t.num(failure.rate())? * ms / 1000.0) * k_of_n(writes.count(), n, node).ok()?.up())
}

fn fewest(zones: &[Id]) -> Option<Id> {
    let there = |zone: &&Id| zones.iter().filter(|z| region_of(z) == region_of(zone)).count();
    zones.iter().min_by_key(there).map(|zone| Id::from(region_of(zone)))
}

/// The availability of at least k replicas, for k from 1 to n; None if counting does not apply.
pub fn by_count(d: &DatasetView<'_>) -> Option<Vec<Availability>> {
    let found = copies(d).filter(|c| c.reads.is_some())?;
    let mut t = d.system().trace();
    let node = t.num(d.system().topology().node_availability())?;
    let up: Vec<(f64, &Id)> = found.zones.iter().map(|z| (zone_up(d.system(), z, &mut t), z)).collect_vec();
    (1..=found.n).map(|k| answer(Needs::Any(k), &up, node, None).ok()).collect()
}

fn zone_up(system: &System<'_>, zone: &str, t: &mut Provenance) -> f64 {
    t.num(system.zone_availability(zone)).unwrap_or(1.0)
}

fn leader_zone(r: &ReplicationView<'_>, zones: &[Id], t: &mut Provenance) -> Option<Id> {
    let leads = r.stated().scheme().is_some_and(Scheme::is_single_leader);
    if !leads {
        return None;
    }
    t.take(r.leader_home()).map(|z| z.id).filter(|z| zones.contains(z))
}

/// The sets that serve where members vote and do not acknowledge writes: enough replicas with data, and enough votes.
fn witnessed(r: &ReplicationView<'_>, scheme: Scheme, t: &mut Provenance) -> Option<String> {
    let (n, data) = (r.n().value?, r.acknowledging().value?);
    if !scheme.is_consensus() || data >= n {
        return None;
    }
    let (n, w, elect) = (t.take(r.n())?, t.take(r.w())?, t.take(r.election_quorum())?);
    let names = |count: u64| (1..=count).map(|i| format!("r{i}")).collect_vec().join(", ");
    Some(format!("choose({w}, [{}]) * choose({elect}, [{}])", names(data), names(n)))
}

/// The replicas that reads and writes need under a scheme, out of `n`.
fn needs(r: &ReplicationView<'_>, scheme: Scheme, n: usize, t: &mut Provenance) -> Option<(Needs, Needs)> {
    let small = |x: u64| usize::try_from(x).unwrap_or(usize::MAX);
    let from_copy =
        matches!(*r.stated().read_path(), Some(ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest));
    if from_copy {
        t.take(r.read_path());
    }
    let w = if r.stated().w().is_none() && scheme == Scheme::LeaderlessQuorum {
        t.take(r.w())?;
        small(majority(n as u64))
    } else if scheme.is_single_leader() {
        small(t.take(r.needed_by_leader())?)
    } else {
        small(t.take(r.w())?)
    };
    let (reads, writes) = if scheme.is_consensus() {
        // A quorum that commits but cannot elect serves only until its leader is lost.
        let k = w.max(small(t.take(r.election_quorum())?));
        (Needs::Any(k), Needs::Any(k))
    } else if scheme.is_single_leader() {
        let stands = t.take(r.failover_mode()) != Some(FailoverMode::Auto);
        let write = if stands { Needs::Leader(w.saturating_sub(1)) } else { Needs::Any(w) };
        (if stands { Needs::Leader(0) } else { Needs::Any(1) }, write)
    } else if scheme == Scheme::LeaderlessQuorum {
        let stated = t.take(r.r())?;
        (Needs::Any(if r.stated().r().is_some() { small(stated) } else { small(majority(n as u64)) }), Needs::Any(w))
    } else {
        (Needs::Any(r.stated().r().map_or(1, small)), Needs::Any(w))
    };
    Some((if from_copy { Needs::Any(1) } else { reads }, writes))
}

/// `leader` has its zone, and its availability while that is up.
fn answer(needs: Needs, up: &[(f64, &Id)], node: f64, leader: Option<(&Id, f64)>) -> Answer {
    let mut zones: Vec<(&Id, Zone)> = Vec::new();
    for (p, id) in up {
        match zones.iter_mut().find(|(z, _)| z == id) {
            Some((_, zone)) => zone.nodes.push(node),
            None => zones.push((id, Zone { up: *p, nodes: vec![node] })),
        }
    }
    let plain = |zones: Vec<(&Id, Zone)>| zones.into_iter().map(|(_, z)| z).collect_vec();
    match (needs, leader) {
        (Needs::Leader(others), Some((home, own))) => {
            let Some((_, zone)) = zones.iter_mut().find(|(z, _)| *z == home) else {
                return Err(format!("no replica in {home}, the leader's home zone"));
            };
            let leads = zone.up * own;
            zone.up = 1.0;
            zone.nodes.pop();
            if others == 0 {
                return Availability::new(leads).map_err(|why| why.to_string());
            }
            let rest = zoned(others, &plain(zones)).map_err(|why| why.to_string())?;
            let leads = Availability::new(leads).map_err(|why| why.to_string())?;
            Ok(crate::formulas::availability::serial(&[leads, rest]))
        }
        (needs, _) => zoned(needs.count(), &plain(zones)).map_err(|why| why.to_string()),
    }
}

/// Exact, or drawn at random where the structure is too large for that.
#[derive(Debug, Clone)]
enum ExactOrSampled {
    Exact(QuorumAvailability),
    Sampled(SampledAvailability),
}

/// Cached availabilities, keyed by the expressions and the failure model.
static KNOWN: ResultCache<quorum::Result<ExactOrSampled>> = ResultCache(Mutex::new(BTreeMap::new()));

/// States drawn where the exact method gives up.
const TRIALS: u32 = 50_000;

fn available(system: &QuorumSystem, fates: &Fates) -> quorum::Result<ExactOrSampled> {
    match system.availability(fates) {
        Ok(exact) => Ok(ExactOrSampled::Exact(exact)),
        Err(quorum::Error::TooLarge { .. }) => {
            system.sampled_availability(fates, TRIALS, 1).map(ExactOrSampled::Sampled)
        }
        Err(why) => Err(why),
    }
}

fn estimate(s: &Sampled) -> Answer {
    Availability::new(s.up).map_err(|why| why.to_string())
}

fn interval(s: &Sampled) -> String {
    let side = |x: f64| show_availability(x, 1.0 - x);
    format!("{} to {}", side(s.low), side(s.high))
}

/// Availability from quorum expressions. Nodes map to the placement in order of first appearance.
fn expressions(
    system: &System<'_>,
    r: &ReplicationView<'_>,
    reads: &str,
    writes: &str,
    mut t: Provenance,
) -> Option<Copies> {
    let node = t.take(system.topology().node_availability())?.base();
    let placement = system.zones_of(&t.take(r.placement())?);
    let mut found = Copies {
        n: 0,
        reads: None,
        writes: None,
        read: Err(String::new()),
        write: Err(String::new()),
        write_alone: Err(String::new()),
        zones: Vec::new(),
        trace: system.trace(),
        sampled: None,
    };
    let quorums = QuorumSystem::from_both(reads, writes);
    let short = quorums.as_ref().ok().and_then(|quorums| r.placement_short_of(quorums.names().len()));
    let answers = quorums.and_then(|quorums| {
        found.n = quorums.names().len();
        let mut zones: Vec<Id> = Vec::new();
        let mut fates = Fates::independent(found.n, node);
        found.write_alone = quorums.availability(&fates).map(|a| a.write).map_err(|why| why.to_string());
        for i in 0..found.n {
            // Without a stated placement, replicas are assigned to zones round-robin.
            let place = placement.get(i % placement.len().max(1)).map(|zone| {
                found.zones.push(*zone);
                zones.iter().position(|z| z == zone).unwrap_or_else(|| {
                    zones.push(*zone);
                    fates.zones.push(zone_up(system, zone, &mut t));
                    zones.len() - 1
                })
            });
            fates.zone_of.push(place);
        }
        let mut hash = DefaultHasher::new();
        format!("{reads} {writes} {fates:?}").hash(&mut hash);
        KNOWN.get(hash.finish(), 0, |_, _| available(&quorums, &fates))
    });
    match answers {
        Ok(ExactOrSampled::Exact(a)) => (found.read, found.write) = (Ok(a.read), Ok(a.write)),
        Ok(ExactOrSampled::Sampled(a)) => {
            (found.read, found.write) = (estimate(&a.read), estimate(&a.write));
            found.sampled = Some(format!(
                "too large to compute exactly: {} sampled states, seed {}, 95 % intervals: reads {}, writes {}",
                a.read.trials,
                a.seed,
                interval(&a.read),
                interval(&a.write)
            ));
        }
        Err(why) => (found.read, found.write) = (Err(why.to_string()), Err(why.to_string())),
    }
    if let Some(why) = short {
        (found.read, found.write, found.zones) = (Err(why.clone()), Err(why), Vec::new());
    }
    found.trace = t;
    Some(found)
}
