//! Finds fixes for violated claims by changing the model's settings, singly and then in pairs, and searching again. A
//! fix is suggested only if a search confirms it and it causes no error.

use crate::evaluation::model_check::claims::remedy::STATES;
use crate::evaluation::model_check::claims::{Checked, Remedy, Size, check, sized};
use crate::evaluation::model_check::models::Verdict;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::{Judged, Method, can_lose, try_change};
use crate::model::system::resolved::Simulates;

/// How many changes are suggested for one claim.
const MOST: usize = 3;
/// State budgets for one entity and for the whole brief, worth a few seconds.
const STATES_PER_ENTITY: usize = 400_000;
const STATES_PER_BRIEF: usize = 2_000_000;

/// The number of changes to try. Each needs a new analysis of the brief, which is slow for a large one.
fn tries(brief: &Brief) -> usize {
    20_000 / (brief.call.len() + brief.service.len() + 50)
}

/// The remaining search budget for a brief.
struct SearchBudget {
    tries: usize,
    states: usize,
    /// The size of the models that confirm a fix.
    size: Size,
}

/// Settings that affect claims, by path below their entity, with the values to try; the easiest to revert come first.
/// `majority` is replaced by the size of a majority.
const SETTINGS: &[(&str, &[&str])] = &[
    ("replication.term_start_barrier", &["true"]),
    ("replication.dirty_reads", &["false"]),
    ("replication.lease_recheck_after_read", &["true"]),
    ("replication.unclean_election", &["false"]),
    ("replication.sync_degrade", &["false"]),
    ("replication.failover.fence_old", &["true"]),
    ("replication.vote_rule", &["term_index"]),
    ("replication.rejoin", &["catch_up_before_vote"]),
    ("replication.reconfig", &["single_server"]),
    ("replication.election_quorum", &["majority"]),
    ("replication.r", &["majority"]),
    ("replication.w", &["majority"]),
    ("replication.read_repair", &["blocking"]),
    ("replication.sloppy_quorum", &["false"]),
    ("replication.session_token", &["epoch_index"]),
    ("replication.read_path", &["leader_local", "read_index"]),
    ("read_path", &["leader_local", "read_index"]),
    ("replication.ack_level", &["k_fsync"]),
    ("replication.acks", &["all"]),
    ("replication.in_sync.min", &["2"]),
    ("replication.failover.promote_rule", &["most_advanced_after_fence", "majority_election"]),
    ("replication.commit_wait", &["true"]),
    ("replication.scheme", &["single_leader_syncall", "consensus_raft"]),
    ("auto_retry", &["rerun"]),
    ("locking_reads", &["true"]),
    ("isolation", &["snapshot", "serializable", "strict_serializable"]),
    ("marker_fence", &["epoch_per_txn"]),
    ("connections", &["one"]),
    ("on_loss", &["self_fence"]),
    ("fencing.token", &["monotonic"]),
    ("idempotency.atomic_with_effect", &["true"]),
];

/// Searches for fixes entity by entity, and stores them with the violated claims.
pub fn remedies(brief: &Brief, checked: &mut [Checked], cancelled: &dyn Fn() -> bool) {
    remedies_of_size(brief, checked, Size::Full, cancelled);
}

pub(super) fn remedies_of_size(brief: &Brief, checked: &mut [Checked], size: Size, cancelled: &dyn Fn() -> bool) {
    let places: Vec<FieldRef> = checked.iter().filter(|c| c.steps().is_some()).map(|c| c.claim.at).collect_vec();
    let mut done: Vec<FieldRef> = Vec::new();
    let before = Judged::new(brief, method());
    let mut left = SearchBudget { tries: tries(brief), states: STATES_PER_BRIEF, size };
    for at in places {
        if done.contains(&at) || cancelled() {
            continue;
        }
        let all = of_entity(brief, checked, &at, &before, &mut left, cancelled);
        for c in checked.iter_mut().filter(|c| c.claim.at == at && c.steps().is_some()) {
            c.remedies.clone_from(&all);
        }
        done.push(at);
    }
}

fn method() -> Method {
    Method::new(None, Simulates::Fully)
}

fn of_entity(
    brief: &Brief,
    checked: &[Checked],
    at: &FieldRef,
    before: &Judged<'_>,
    left: &mut SearchBudget,
    cancelled: &dyn Fn() -> bool,
) -> Vec<Remedy> {
    let broken: Vec<&Checked> = checked.iter().filter(|c| c.claim.at == *at && c.steps().is_some()).collect_vec();
    let mut singles: Vec<Vec<Edit>> = candidates(brief, &broken).into_iter().map(|edit| vec![edit]).collect_vec();
    // Another protocol is the last resort.
    let place = singles.iter().position(|edits| edits[0].path().ends_with(".scheme")).unwrap_or(singles.len());
    singles.splice(place..place, lossless_failover(&before.system, at));
    let pairs = singles.iter().enumerate().flat_map(|(i, a)| {
        let others = singles[i + 1..].iter().filter(move |b| !share_a_field(a, b));
        others.map(move |b| [&a[..], b].concat())
    });
    let (mut out, mut searched) = (Vec::<Remedy>::new(), 0);
    for (place, edits) in singles.iter().cloned().chain(pairs).enumerate() {
        // A pair of changes is suggested only if no single change suffices, and only the first pair that works.
        let enough = if place >= singles.len() { usize::from(!out.is_empty()) } else { out.len() / MOST };
        if enough > 0 || searched > STATES_PER_ENTITY || left.tries == 0 || left.states == 0 || cancelled() {
            break;
        }
        // Keep only the first working value of each setting.
        if out.iter().any(|r| share_a_field(&r.edits, &edits)) {
            continue;
        }
        let tried = try_change(brief, &edits, method(), |after| {
            let (holds, states) = holds(&after, at, &broken, left.size, cancelled);
            (holds && !brings_up_an_error(before, &after) && !stops_at_once(&before.system, &after.system, at), states)
        });
        let Ok((works, states)) = tried else { continue };
        searched += states;
        *left = SearchBudget { tries: left.tries - 1, states: left.states.saturating_sub(states), ..*left };
        if works {
            out.push(Remedy { edits, states });
        }
    }
    out
}

fn share_a_field(a: &[Edit], b: &[Edit]) -> bool {
    a.iter().any(|one| b.iter().any(|other| one.path() == other.path()))
}

/// The settings that only together keep acknowledged writes through the failover of a single leader.
fn lossless_failover(system: &System<'_>, at: &FieldRef) -> Option<Vec<Edit>> {
    let d = system.dataset(at.name()).filter(|d| at.kind == "dataset" && !d.is_only_asynchronous())?;
    can_lose(&d, &mut Provenance::new())?;
    let edits = [d.spare_replica(1).unwrap_or_default(), d.synchronous_writes(1), d.safe_promotion()].concat();
    (edits.len() > 1).then_some(edits)
}

/// Whether a value belongs to another protocol than that of a named product.
fn replaces_protocol(system: &System<'_>, at: &FieldRef, value: &str) -> bool {
    let Some(d) = system.dataset(at.name()).filter(|d| at.kind == "dataset" && d.has_known_product()) else {
        return false;
    };
    let is_voted = d.replication().scheme().value.is_some_and(Scheme::is_consensus);
    at.field == "replication.scheme" || !is_voted && matches!(value, "read_index" | "majority_election")
}

/// The single changes worth trying, among the inputs of these claims' models.
fn candidates(brief: &Brief, broken: &[&Checked]) -> Vec<Edit> {
    let system = System::new(brief);
    let mut out: Vec<Edit> = Vec::new();
    for (field, values) in SETTINGS {
        for c in broken {
            let inputs = c.claim.trace.inputs.iter().filter(|i| i.at.field == *field);
            let now: Vec<(FieldRef, String)> = inputs.map(|i| (i.at, i.shown.to_string())).collect_vec();
            for (at, shown) in now {
                // `w` matters only to quorum schemes; other schemes imply it.
                if *field == "replication.w" && !counts(&system, &at) {
                    continue;
                }
                for value in values.iter().filter(|value| !replaces_protocol(&system, &at, value)) {
                    let Some(value) = written(&system, &at, value) else { continue };
                    let edit = Edit::set(at.to_string(), value.clone());
                    let same = value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned) == shown;
                    if !same && !out.contains(&edit) && system.unavailable(&edit).is_none() {
                        out.push(edit);
                    }
                }
            }
        }
    }
    out
}

/// Whether the scheme of a dataset is one of quorums.
fn counts(system: &System<'_>, at: &FieldRef) -> bool {
    let scheme = at.id.as_deref().and_then(|d| system.dataset(d)).and_then(|d| d.replication().scheme().value);
    scheme.is_some_and(|s| s.is_consensus() || s == Scheme::LeaderlessQuorum)
}

fn written(system: &System<'_>, at: &FieldRef, value: &str) -> Option<Value> {
    Some(match value {
        "majority" => {
            let d = system.dataset(at.id.as_deref()?)?;
            Value::from(i64::try_from(majority(d.replication().n().value?)).ok()?)
        }
        "true" | "false" => Value::from(value == "true"),
        number => number.parse::<i64>().map_or_else(|_| Value::from(value), Value::from),
    })
}

/// Whether all claims of an entity hold in a brief, and the number of states searched. A claim that disappears or loses
/// its model does not count as fixed, except that fencing turns a lock's exclusion claim into an order claim.
fn holds(
    changed: &Judged<'_>,
    at: &FieldRef,
    broken: &[&Checked],
    size: Size,
    cancelled: &dyn Fn() -> bool,
) -> (bool, usize) {
    let about = sized(&changed.system, changed.figures(), size).into_iter().filter(|c| c.at == *at).collect_vec();
    let gone = |c: &&Checked| at.kind != "lock" && !about.iter().any(|x| x.id == c.claim.id);
    if about.is_empty() || about.iter().any(|c| c.case.is_err()) || broken.iter().any(gone) {
        return (false, 0);
    }
    let all = check(about, STATES, cancelled, &mut |_, _| ());
    let states = all.iter().filter_map(|c| c.found.as_ref()).map(|(_, states)| states).sum();
    (all.iter().all(|c| matches!(c.found, Some((Verdict::Held, _)))), states)
}

/// Whether a dataset that tolerated a failure would now stop at the first one, avoiding data loss only by being
/// unavailable.
fn stops_at_once(before: &System<'_>, after: &System<'_>, at: &FieldRef) -> bool {
    let survives = |system: &System<'_>| {
        let dataset = at.id.as_ref().filter(|_| at.kind == "dataset").and_then(|id| system.dataset(id));
        dataset.and_then(|d| d.quorums(&mut Provenance::new())).is_none_or(|q| q.tolerance() > 0)
    };
    survives(before) && !survives(after)
}

fn brings_up_an_error(before: &Judged<'_>, after: &Judged<'_>) -> bool {
    after.findings().contradictions().any(|key| !before.findings().contradictions().any(|known| known == key))
}
