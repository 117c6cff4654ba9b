//! Maps leaderless replication in a brief to models: quorums of replicas, and sites that write independently.

use super::case::{Case, Machine};
use super::claim::{Claim, NoModel};
use super::scope::{Scope, count, longest, scripts};
use super::settings::{Settings, forgets, if_stated, wiped};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::model_check::models::merge::{Counter, Counting, Resolution, Times, register as several};
use crate::evaluation::model_check::models::register::{Register, Setup, Versions};
use crate::evaluation::numbers::prelude::*;

/// Clocks that differ: a later write can carry an earlier time.
const SKEWED: [u8; 3] = [10, 5, 1];

/// Quorums of replicas.
pub(super) fn quorum(
    asked_for: Property,
    s: &Settings,
    d: &DatasetView<'_>,
    scope: Scope,
    t: &mut Provenance,
) -> Result<Case, NoModel> {
    let r = d.replication();
    if r.stated().quorum().is_some() {
        return Err(NoModel::NotCovered("quorums given as expressions over named nodes".into()));
    }
    let local = *r.stated().quorum_scope() == Some(QuorumScope::Local);
    let n = if local && one_region(d) { d.counted_copies() } else { r.n() };
    let Some(n) = t.take(n) else { return Err(NoModel::NotStated("the number of replicas")) };
    let most = u64::from(scope.replicas).min(5);
    let asked = match &s.reads {
        Some(looks) => t.take(looks.r.clone()),
        None => Some(n),
    };
    let (Some(asked), Some(w)) = (asked, t.take(s.w.clone())) else {
        return Err(NoModel::NotStated("a read or write quorum"));
    };
    // A write that a small read quorum misses is stale, and not lost.
    let asked = if asked_for == Property::NoLoss { asked.max((n + 1).saturating_sub(w)) } else { asked };
    let (n, asked, w) = reduced(n, asked, w, most)
        .ok_or_else(|| NoModel::TooLarge { size: format!("{n} replicas with R {asked} and W {w}"), most })?;
    let one_writer = t.take(d.concurrent_writers()) == Some(ConcurrentWriters::OnePerKey);
    let clocks = !one_writer && by_clock(d, t);
    let sloppy = t.take(r.sloppy_quorum()) == Some(true);
    if sloppy && asked_for == Property::NoLoss && !one_writer && d.stated().conflict_policy().is_some_and(keeps_both) {
        return Err(NoModel::NotCovered("quorums that keep conflicting versions".into()));
    }
    let setup = Setup {
        fallbacks: u8::from(sloppy),
        write_back: t.take(r.read_repair()) == Some(ReadRepair::Blocking),
        versions: if clocks { Versions::Clocks(SKEWED) } else { Versions::Query },
        amnesia: if wiped(d, t) || if_stated(&s.ack, t).is_some_and(|ack| forgets(d.system(), ack, t)) {
            scope.faults.min(2)
        } else {
            0
        },
        ..Setup::new(n, asked, w)
    };
    let scripts = scripts(scope, one_writer);
    let all: Vec<Register> = scripts.iter().filter_map(|script| Register::new(setup, script)).collect_vec();
    if all.is_empty() {
        return Err(NoModel::Impossible);
    }
    let mut bounds = vec![count(usize::from(n), "replica"), count(longest(&scripts), "operation")];
    if sloppy {
        bounds.push("1 fallback node".to_owned());
    }
    if setup.amnesia > 0 {
        bounds.push(format!("{} losing its data", count(usize::from(setup.amnesia), "replica")));
    }
    Ok(Case { machine: Machine::Register(all), bounds: bounds.join(", ") })
}

/// Whether conflicts are resolved by last write wins. Only a stated policy counts; siblings and merges use no clock.
fn by_clock(d: &DatasetView<'_>, t: &mut Provenance) -> bool {
    if d.stated().conflict_policy().is_some_and(keeps_both) {
        t.take(d.conflict_policy());
        return false;
    }
    let source = d.replication().version_source();
    if !source.stated() {
        return *d.stated().conflict_policy() == Some(ConflictPolicy::Lww) && t.take(d.conflict_policy()).is_some();
    }
    matches!(t.take(source), Some(VersionSource::ClientClock | VersionSource::ServerClock | VersionSource::Hlc))
}

/// Whether both of two concurrent writes survive, as siblings or merged.
fn keeps_both(policy: ConflictPolicy) -> bool {
    !matches!(policy, ConflictPolicy::Lww | ConflictPolicy::Reject)
}

/// Whether all clients are in one region.
fn one_region(d: &DatasetView<'_>) -> bool {
    let mut all = d.workloads().filter_map(|w| w.stated().client_regions().as_ref().map(|shares| shares.0.len()));
    d.system().stated().region().len() <= 1 || all.all(|n| n <= 1)
}

/// Scales quorums down to the size of the model, preserving majorities and non-intersection.
fn reduced(n: u64, r: u64, w: u64, most: u64) -> Option<(u8, u8, u8)> {
    if n <= most {
        return Some((n as u8, r as u8, w as u8));
    }
    if most >= 3 && r == majority(n) && w == r {
        return Some((3, 2, 2));
    }
    (most >= 4 && r + w <= n && 2 * w <= n).then_some((4, r.min(2) as u8, w.min(2) as u8))
}

/// Sites that accept writes independently.
pub(super) fn sites(claim: &mut Claim, d: &DatasetView<'_>, scope: Scope, t: &mut Provenance) -> Result<Case, NoModel> {
    let numeric = matches!(*d.stated().semantics(), Some(Semantics::Counter))
        || d.stated().invariants().elements().any(|i| i.kind == Some(InvariantKind::NonNegative));
    if claim.judged == Property::NoLoss {
        claim.judged = Property::NoLostUpdate;
    }
    let scheme = t.take(d.replication().scheme());
    if claim.judged == Property::NonNegative || (numeric && scheme == Some(Scheme::Crdt)) {
        return Ok(counter(d, scheme, t));
    }
    let one_writer = t.take(d.concurrent_writers()) == Some(ConcurrentWriters::OnePerKey);
    let policy = d.stated().conflict_policy().or(match scheme {
        Some(Scheme::MultiLeaderLww) => Some(ConflictPolicy::Lww),
        Some(Scheme::MultiLeaderVc) => Some(ConflictPolicy::VectorClockSiblings),
        _ => Some(ConflictPolicy::Crdt),
    });
    let resolution = match policy {
        Some(ConflictPolicy::Lww) => Resolution::LastWriter(match t.take(d.replication().version_source()) {
            Some(VersionSource::ClientClock | VersionSource::ServerClock) => Times::Clocks(SKEWED),
            _ => Times::Exact,
        }),
        // A merge keeps every concurrent write, as siblings do.
        Some(ConflictPolicy::VectorClockSiblings | ConflictPolicy::Crdt | ConflictPolicy::AppMerge) => {
            Resolution::Siblings
        }
        _ => return Err(NoModel::NotCovered("sites that reject conflicts".into())),
    };
    let scripts = scripts(scope, one_writer);
    let all: Vec<several::Register> =
        scripts.iter().filter_map(|s| several::Register::new(resolution, s)).collect_vec();
    let bounds = format!("one site for each of 3 clients, {}", count(longest(&scripts), "operation"));
    Ok(Case { machine: Machine::Sites(all), bounds })
}

/// A counter that sites update, with escrow shares if the brief states that guard.
fn counter(d: &DatasetView<'_>, scheme: Option<Scheme>, t: &mut Provenance) -> Case {
    t.take(d.semantics());
    let escrow =
        d.stated().invariants().elements().any(|i| i.guard == Some(crate::model::brief::InvariantGuard::Escrow));
    let counting = match scheme {
        _ if escrow => Counting::Escrow([1, 1]),
        Some(Scheme::MultiLeaderLww) => Counting::Overwritten,
        _ => Counting::PositiveNegative,
    };
    let machine = Machine::Counter(Counter { counting, start: 1, changes: 2 });
    Case { machine, bounds: "2 sites, 2 changes each".to_owned() }
}
