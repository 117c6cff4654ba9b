//! Maps leader-based replication in a brief to models: consensus, leader and followers, a chain, a single replica.

use super::case::{Case, Machine};
use super::claim::NoModel;
use super::scope::{Scope, count, longest, scripts};
use super::settings::{ReadSettings, Settings, durable, forgets, if_stated, leader_alone, wiped};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::model_check::models::leader::chain::{Chain, Membership};
use crate::evaluation::model_check::models::leader::{Acks, Bounds, Candidate, Election, Leader, Reads, VoteCheck};
use crate::evaluation::model_check::models::script;
use crate::evaluation::numbers::prelude::*;

/// The most replicas that the model supports.
const ROOM: u64 = 6;
/// The fewest replicas that represent a larger group: a leader, an up-to-date follower and a lagging one.
const LEAST: u64 = 3;

/// Consensus by votes.
pub(super) fn consensus(
    asked: Property,
    s: &Settings,
    d: &DatasetView<'_>,
    scope: Scope,
    t: &mut Provenance,
) -> Result<Case, NoModel> {
    let r = d.replication();
    let (n, w, e) = counts(s, &r, scope, t)?;
    let check = vote_check(&r, t);
    let ack = if_stated(&s.ack, t).ok_or(MISSING)?;
    // Losing a disk is modelled as a power loss that can drop any part of the log.
    let wiped = wiped(d, t);
    let power_losses = if wiped || forgets(d.system(), ack, t) { scope.faults } else { 0 };
    // A read that a quorum orders like a write follows a commit in the term of its leader.
    let reads_by_log = !r.term_start_barrier().stated()
        && s.reads.as_ref().is_some_and(|reads| reads.path.value == Some(ReadPath::Quorum));
    let model = Leader {
        acks: Acks::Followers(if leader_alone(ack) { 0 } else { w.saturating_sub(1) }),
        durable: durable(ack) && !wiped,
        election: Election::Vote { quorum: e, check },
        catch_up_before_vote: power_losses > 0 && catches_up(&r, t),
        // A barrier entry has no timestamp for a clock-based vote to compare.
        barrier: check != VoteCheck::Clock && (reads_by_log || t.take(r.term_start_barrier()) == Some(true)),
        reads: if reads_matter(asked) { reads(s.reads.as_ref(), &r, true, t)? } else { Reads::Confirmed },
        bounds: Bounds { terms: 3, crashes: 0, power_losses },
        ..Leader::consensus(n, script::ONE_WRITE)
    };
    Ok(played(&[model], asked, scope))
}

/// Replicas, commit quorum and election quorum of the model. A majority of more replicas than the bound allows is
/// reduced to a majority of fewer.
fn counts(s: &Settings, r: &ReplicationView<'_>, scope: Scope, t: &mut Provenance) -> Result<(u8, u8, u8), NoModel> {
    if r.stated().reconfig().is_some() && t.take(r.reconfig()) == Some(Reconfig::Gossip) {
        // Each node uses its own membership view, and majorities of two views need not intersect.
        return Ok((4, 2, 2));
    }
    if r.stated().witnesses().is_some_and(|n| n > 0) {
        // The model would wrongly treat a witness as storing the writes it acknowledges.
        return Err(NoModel::NotCovered("witnesses".into()));
    }
    let counts = (t.take(r.n()), t.take(s.w.clone()), t.take(r.election_quorum()));
    let (Some(n), Some(w), Some(e)) = counts else { return Err(MISSING) };
    let most = u64::from(scope.replicas(n, LEAST, ROOM)?);
    if n <= most {
        return Ok((n as u8, w as u8, e as u8));
    }
    if w != majority(n) || e != w {
        return Err(NoModel::TooLarge { size: format!("{n} replicas with quorums of {w} and {e}"), most });
    }
    let fewer = if most % 2 == 0 { most - 1 } else { most };
    Ok((fewer as u8, majority(fewer) as u8, majority(fewer) as u8))
}

fn vote_check(r: &ReplicationView<'_>, t: &mut Provenance) -> VoteCheck {
    match t.take(r.vote_rule()) {
        Some(VoteRule::Clock) => VoteCheck::Clock,
        Some(VoteRule::Priority | VoteRule::None) => VoteCheck::Nothing,
        Some(VoteRule::TermIndex) | None => VoteCheck::TermAndIndex,
    }
}

fn catches_up(r: &ReplicationView<'_>, t: &mut Provenance) -> bool {
    matches!(t.take(r.rejoin()), Some(Rejoin::CatchUpBeforeVote | Rejoin::WipeAndLearn))
}

/// One leader with followers.
pub(super) fn single(
    asked: Property,
    s: &Settings,
    d: &DatasetView<'_>,
    scope: Scope,
    t: &mut Provenance,
) -> Result<Case, NoModel> {
    let r = d.replication();
    let (Some(copies), Some(w), Some(ack)) = (t.take(r.n()), t.take(s.w.clone()), if_stated(&s.ack, t)) else {
        return Err(MISSING);
    };
    let n = scope.replicas(copies.max(1), LEAST, ROOM)?;
    if copies > u64::from(n) && w != 1 && w != copies {
        let size = format!("{copies} replicas with {w} acknowledgements");
        return Err(NoModel::TooLarge { size, most: u64::from(n) });
    }
    let dynamic = if_stated(&r.in_sync_set(), t) == Some(InSyncSet::Dynamic);
    let acks = if leader_alone(ack) || (dynamic && !matches!(t.take(r.acks()), Some(Or::B(_)))) {
        Acks::Followers(0)
    } else if dynamic {
        Acks::InSync { min: t.take(r.in_sync_min()).unwrap_or(1).clamp(1, u64::from(n)) as u8 }
    } else {
        Acks::Followers(if w == copies { n - 1 } else { w.saturating_sub(1).min(u64::from(n) - 1) as u8 })
    };
    let forgetting = forgets(d.system(), ack, t);
    let model = Leader {
        acks,
        durable: durable(ack),
        current_term_only: true,
        barrier: r.term_start_barrier().stated() && t.take(r.term_start_barrier()) == Some(true),
        degrades: w > 1 && if_stated(&r.sync_degrade(), t) == Some(true),
        reads: if reads_matter(asked) { reads(s.reads.as_ref(), &r, false, t)? } else { Reads::LeaderCommitted },
        ..Leader::single(n, 0, script::ONE_WRITE)
    };
    // Faults are crashes; with failure detection, one false suspicion can replace a crash.
    let bounds = |crashes: u8, votes: bool| Bounds {
        terms: if votes { 3 } else { 1 + scope.faults.clamp(1, 3) },
        crashes: if forgetting { 0 } else { crashes },
        power_losses: if forgetting { crashes } else { 0 },
    };
    let variants: Vec<Leader> = elections(&r, n, dynamic, t)
        .into_iter()
        .map(|(election, alarms)| {
            let votes = matches!(election, Election::Vote { .. });
            Leader {
                election,
                // Promotion involves no vote.
                catch_up_before_vote: forgetting && votes && catches_up(&r, t),
                bounds: bounds(scope.faults.saturating_sub(alarms), votes),
                ..model
            }
        })
        .collect_vec();
    Ok(played(&variants, asked, scope))
}

/// The ways to replace a leader, each with the number of false suspicions it needs.
fn elections(r: &ReplicationView<'_>, n: u8, dynamic: bool, t: &mut Provenance) -> Vec<(Election, u8)> {
    let mode = t.take(r.failover_mode());
    if mode == Some(FailoverMode::None) {
        return vec![(Election::Never, 0)];
    }
    let rule = t.take(r.failover_promote_rule());
    if rule == Some(PromoteRule::MajorityElection) {
        let quorum = t.take(r.election_quorum()).unwrap_or(u64::from(n) / 2 + 1).min(u64::from(n)) as u8;
        return vec![(Election::Vote { quorum, check: vote_check(r, t) }, 0)];
    }
    // Promoting any live replica includes those outside the in-sync set.
    let any = rule == Some(PromoteRule::AnyAlive) && r.failover_promote_rule().stated();
    let of = match rule {
        _ if dynamic && (any || t.take(r.unclean_election()) == Some(true)) => Candidate::InSyncElseAny,
        _ if dynamic => Candidate::InSync,
        Some(PromoteRule::MostAdvancedAfterFence) => Candidate::MostAdvanced,
        _ => Candidate::Any,
    };
    let old_fenced = t.take(r.failover_fence_old()) == Some(true);
    let promotion = |while_old_lives| Election::Promotion { of, while_old_lives, old_fenced };
    // An operator checks the leader before promoting; automatic failover treats silence as a crash.
    let mut all = vec![(promotion(false), 0)];
    if mode == Some(FailoverMode::Auto) {
        all.push((promotion(true), 1));
    }
    all
}

/// A single replica without failover.
pub(super) fn alone(
    asked: Property,
    s: &Settings,
    d: &DatasetView<'_>,
    scope: Scope,
    t: &mut Provenance,
) -> Result<Case, NoModel> {
    let ack = if_stated(&s.ack, t).ok_or(MISSING)?;
    let forgetting = forgets(d.system(), ack, t);
    let (crashes, power_losses) = if forgetting { (0, scope.faults) } else { (scope.faults, 0) };
    let bounds = Bounds { terms: 1, crashes, power_losses };
    let model = Leader { durable: durable(ack), bounds, ..Leader::single(1, 0, script::ONE_WRITE) };
    Ok(played(&[model], asked, scope))
}

/// Where clients read.
fn reads(
    looks: Option<&ReadSettings>,
    r: &ReplicationView<'_>,
    voted: bool,
    t: &mut Provenance,
) -> Result<Reads, NoModel> {
    let Some(ReadSettings { path, dirty, token, .. }) = looks else { return Ok(Reads::Confirmed) };
    let path = t.take(path.clone());
    if matches!(path, Some(ReadPath::Follower | ReadPath::Nearest)) && *r.stated().sticky_sessions() == Some(true) {
        return Err(NoModel::NotCovered("sessions bound to one replica".into()));
    }
    Ok(match path {
        Some(ReadPath::LeaderLocal) if if_stated(dirty, t) == Some(true) => Reads::LeaderDirty,
        Some(ReadPath::LeaderLocal) => Reads::LeaderCommitted,
        Some(ReadPath::LeaderLease) => Reads::LeaderLease { safe: lease_holds(r, t) },
        Some(ReadPath::FollowerSession) => match t.take(token.clone()) {
            Some(ReplicationSessionToken::Index) => Reads::AnySession { epoch: false },
            Some(ReplicationSessionToken::EpochIndex) => Reads::AnySession { epoch: true },
            _ => anywhere(voted),
        },
        Some(ReadPath::Follower | ReadPath::Nearest) => anywhere(voted),
        _ => Reads::Confirmed,
    })
}

/// Consensus followers serve only committed entries; other followers serve their whole log.
fn anywhere(voted: bool) -> Reads {
    if voted { Reads::AnyCommitted } else { Reads::Any }
}

/// Whether no election can succeed while a leader considers its lease valid. Unbounded clock drift breaks this, and so
/// does an unbounded pause between the lease check and the answer.
fn lease_holds(r: &ReplicationView<'_>, t: &mut Provenance) -> bool {
    let clock = r.system().clock();
    let drifts = !matches!(t.take(clock.drift()), Some(Or::A(_)));
    let pauses = !r.lease_by_clock() && !matches!(t.take(clock.max_pause()), Some(Or::A(_)));
    !drifts && (!pauses || t.take(r.lease_recheck_after_read()) == Some(true))
}

/// Whether a property concerns client reads.
fn reads_matter(asked: Property) -> bool {
    !matches!(asked, Property::NoLoss | Property::OneLeader | Property::OneLeaderPerTerm)
}

/// Every variant of the model, combined with every script that is relevant to the property.
fn played(variants: &[Leader], asked: Property, scope: Scope) -> Case {
    let scripts = if reads_matter(asked) { scripts(scope, false) } else { vec![script::ONE_WRITE, script::TWO_WRITES] };
    let most = longest(&scripts);
    let all = variants.iter().flat_map(|v| scripts.iter().map(|script| Leader { script, ..*v })).collect_vec();
    let mut bounds = Vec::new();
    if let Some(first) = variants.first() {
        bounds.extend([count(usize::from(first.nodes), "replica"), count(most, "operation")]);
        if first.election != Election::Never {
            bounds.push(count(usize::from(first.bounds.terms), "term"));
        }
        let alarm = if variants.len() > 1 { " or false alarm" } else { "" };
        bounds.push(match (first.bounds.crashes, first.bounds.power_losses) {
            (0, 0) => "any message may be lost or delayed".to_owned(),
            (0, losses) => count(usize::from(losses), "power loss") + alarm,
            (crashes, _) => count(usize::from(crashes), "crash") + alarm,
        });
    }
    Case { machine: Machine::Leader(all), bounds: bounds.join(", ") }
}

/// A chain: writes at the head, acknowledgements at the tail.
pub(super) fn chain(s: &Settings, d: &DatasetView<'_>, scope: Scope, t: &mut Provenance) -> Result<Case, NoModel> {
    let r = d.replication();
    let Some(n) = t.take(r.n()) else { return Err(MISSING) };
    let n = scope.replicas(n.max(1), LEAST, 5)?;
    let own = t.take(r.reconfig()) == Some(Reconfig::Gossip);
    let path = s.reads.as_ref().and_then(|looks| t.take(looks.path.clone()));
    let anywhere = matches!(path, Some(ReadPath::Follower | ReadPath::Nearest | ReadPath::FollowerSession));
    let model = Chain {
        reads_anywhere: anywhere,
        membership: if own { Membership::OwnView } else { Membership::Outside },
        changes: scope.faults,
        ..Chain::new(n, script::ONE_READER)
    };
    let scripts = scripts(scope, false);
    let most = longest(&scripts);
    let all = scripts.into_iter().map(|script| Chain { script, ..model }).collect_vec();
    let (replicas, operations) = (count(usize::from(n), "replica"), count(most, "operation"));
    let bounds = format!("{replicas}, {operations}, {}", count(usize::from(scope.faults), "reconfiguration"));
    Ok(Case { machine: Machine::Chain(all), bounds })
}

const MISSING: NoModel = NoModel::NotStated("the number of replicas");
