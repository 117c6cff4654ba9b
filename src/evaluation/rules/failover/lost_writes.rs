//! FLV-02: acknowledged writes can be lost although the RPO is 0.

use crate::evaluation::numbers::failover::lag_of;
use crate::evaluation::rules::prelude::*;
use crate::text::agree;

rule!(
    "FLV-02" "zero-rpo-not-kept" Error Never Data, "acknowledged writes can be lost although the RPO is 0", topic LostInFailover, breaks [NoLoss],
    headline "{part} can lose acknowledged writes"
);

/// How many nodes may be lost at the same time, as far as that is tolerated; at least one.
fn losses(w: &System<'_>, d: &DatasetView<'_>, t: &mut Provenance) -> u64 {
    let name = d.at.to_string();
    let mut most = 1;
    for f in w.failures().filter(|f| *f.stated().mode() == Some(FailureMode::NodeLoss)) {
        let here = f.stated().scope().as_ref().is_none_or(|s| s.iter().any(|x| **x == *name));
        if here && w.tolerates(FailureMode::NodeLoss, &d.at) && f.stated().concurrent_max().is_some_and(|n| n > most) {
            most = t.take(f.concurrent_max()).unwrap_or(most);
        }
    }
    most
}

/// Why acknowledged writes can be lost.
enum Gap {
    /// Only the leader may have a write when it is acknowledged: the reason, and the field that allows it.
    LeaderOnly(&'static str, &'static str),
    /// The promotion can choose a replica without the write: the reason.
    Missed(Phrase),
}

/// Why a failover can lose acknowledged writes. None if the replicas that have a write and those that the promotion
/// contacts overlap among the `n - 1` that are left.
fn gap(w: &System<'_>, d: &DatasetView<'_>, n: u64, t: &mut Provenance) -> Option<Gap> {
    let r = d.replication();
    let scheme = r.scheme().value?;
    let mode = t.take(r.failover_mode())?;
    let dynamic = r.in_sync_set().value == Some(InSyncSet::Dynamic);
    let mut inner = Provenance::new();
    if scheme.is_single_leader() {
        let acked = r.w().value?;
        if r.w().stated() {
            inner.take(r.w());
        }
        let empty = match scheme {
            Scheme::SingleLeaderAsync if acked < 2 && r.may_be_one_instance() => Some((
                "no replication is stated, and by default writes are acknowledged before they are replicated",
                "replication.scheme",
            )),
            Scheme::SingleLeaderAsync if acked < 2 => {
                Some(("writes are acknowledged before they are replicated", "replication.scheme"))
            }
            _ if inner.take(r.sync_degrade()) == Some(true) => Some((
                "replication falls back to asynchronous when standbys are unavailable",
                "replication.sync_degrade",
            )),
            Scheme::SingleLeaderSyncall if dynamic && matches!(r.acks().value, Some(Or::A(_))) && acked < 2 => {
                inner.take(r.acks());
                Some(("writes wait only for the leader", "replication.acks"))
            }
            _ if dynamic && inner.take(r.in_sync_min()).is_none_or(|min| min < 2) => {
                inner.take(r.in_sync_set());
                let text = if r.in_sync_min().origin == Origin::Stated {
                    "the in-sync set can shrink to the leader alone"
                } else {
                    "by default the in-sync set can shrink to the leader alone"
                };
                Some((text, "replication.in_sync.min"))
            }
            _ if acked < 2 => Some(("writes wait only for the leader", "replication.w")),
            _ => None,
        };
        // Without failover, the leader comes back with its data, unless its disk is lost.
        let gone = [FailureMode::NodeLoss, FailureMode::DiskLoss, FailureMode::ZoneLoss];
        let comes_back = mode == FailoverMode::None && !gone.iter().any(|m| w.tolerates(*m, &d.at));
        if let Some((why, field)) = empty.filter(|_| !comes_back) {
            t.extend(&inner);
            return Some(Gap::LeaderOnly(why, field));
        }
        if mode == FailoverMode::None || empty.is_some() {
            return None;
        }
    } else if mode == FailoverMode::None {
        return None;
    }
    let chosen = t.take(r.failover_promote_rule())?;
    t.extend(&inner);
    let any = matches!(chosen, PromoteRule::AnyAlive | PromoteRule::AnyAfterFence);
    if dynamic {
        // Every member of the set has the write.
        let why = "a replica outside the in-sync set can become leader";
        return (chosen == PromoteRule::AnyAlive).then(|| Gap::Missed(why.into()));
    }
    let with = t.take(r.w())?.saturating_sub(1);
    let asked = match chosen {
        PromoteRule::AnyAlive | PromoteRule::AnyAfterFence => 1,
        PromoteRule::MajorityElection => majority(n),
        PromoteRule::MostAdvancedAfterFence => n.saturating_sub(losses(w, d, t)),
    };
    // Without an in-sync replica there is no new leader, so nothing is lost.
    let in_sync_only = r.promotes_in_sync() && !any;
    if with + asked > n - 1 || in_sync_only || (scheme.is_consensus() && !any) {
        return None;
    }
    let (left, have) = (n - 1, agree(with, "has", "have"));
    let reach = match chosen {
        PromoteRule::MajorityElection => format!("{asked} votes are enough to win the election"),
        PromoteRule::MostAdvancedAfterFence => format!("the promotion may reach only {asked}"),
        _ => "any of them can become leader".to_owned(),
    };
    Some(Gap::Missed(phrase!("only {with} of {left} followers {have} the write, and {reach}")))
}

/// How many writes can be lost: rate times lag, if both are known.
fn at_risk(d: &DatasetView<'_>, t: &mut Provenance) -> Option<String> {
    let mut inner = Provenance::new();
    let (lag, _) = lag_of(d, &mut inner)?;
    let rate = served::peak_writes(d, &mut inner);
    t.mention_all(&inner);
    let lost = (rate * lag / 1000.0).ceil();
    let (rate, lag) = (Amount::PerSecond(rate), show_ms(lag));
    let r = d.replication();
    let (bound, kind) = match (r.async_lag_p99().value, r.async_lag_max().value) {
        (Some(_), _) => ("about", "p99 lag"),
        (None, Some(Or::A(_))) => ("up to", "lag"),
        _ => ("about", "median lag"),
    };
    (lost >= 1.0).then(|| format!("; {bound} {} writes can be lost ({rate} x {lag} of {kind})", Amount::Count(lost)))
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let r = d.replication();
    let Some(scheme) = t.take(r.scheme()) else { return };
    if scheme == Scheme::LeaderlessQuorum {
        return on_one_replica(rule, d, t, out);
    }
    if !scheme.is_single_leader() && !scheme.is_consensus() || !zero_rpo(d, &mut t) {
        return;
    }
    let mut replicas = out.trace();
    let Some(n) = replicas.take(r.n()).filter(|n| *n > 1) else { return };
    let Some(gap) = gap(d.system(), d, n, &mut t) else { return };
    t.include(&replicas, matches!(gap, Gap::Missed(_)) && r.in_sync_set().value != Some(InSyncSet::Dynamic));
    let (why, field) = match gap {
        Gap::LeaderOnly(why, field) => (phrase!("{why}{}", at_risk(d, &mut t).unwrap_or_default()), field),
        Gap::Missed(why) => (why, "replication.failover.promote_rule"),
    };
    out.report(rule, &[&d.at], t, |finding| {
        let mut finding = finding.about(phrase!("the RPO is 0, but {why}")).fields([field, "rpo"]);
        if field.ends_with("promote_rule") && !r.failover_promote_rule().stated() {
            finding = finding.condition("a failover can promote a follower that is behind");
        }
        let lag = lag_of(d, &mut Provenance::new()).map_or(2500.0, |(lag, _)| lag);
        let accepted = exact_span((2.0 * lag).max(1000.0));
        let accept = vec![set(&d.at, "rpo", accepted.to_string())];
        with_fix(finding, d.system(), d, n).fix(1, phrase!("accept the loss with an RPO of {accepted}"), accept)
    });
}

/// Without a leader, a write that one replica acknowledges is lost with its disk.
fn on_one_replica(rule: &'static Rule, d: &DatasetView<'_>, mut t: Provenance, out: &mut Out<'_>) {
    let r = d.replication();
    if !zero_rpo(d, &mut t) || r.stated().quorum().is_some() || t.take(r.w()) != Some(1) {
        return;
    }
    let Some(n) = t.take(r.n()).filter(|n| *n > 1) else { return };
    out.report(rule, &[&d.at], t, |finding| {
        let (mut words, mut edits) = ("wait for 2 replicas".to_owned(), vec![set(&d.at, "replication.w", 2)]);
        if n == 2 {
            words += ", and add a third so that writes continue while one is down";
            edits.extend(d.more_replicas(3));
        }
        finding
            .says(phrase!("a write to {} waits for 1 of {n} replicas, and is lost with that disk; the RPO is 0", d.id))
            .fields(["replication.w", "rpo"])
            .condition("one replica acknowledges a write")
            .fix(1, words, edits)
            .set(1, "accept the loss with an RPO of 5s", "rpo", "5s")
    });
}

/// Adds the edits that let every new leader have all acknowledged writes.
fn with_fix(finding: Finding, w: &System<'_>, d: &DatasetView<'_>, n: u64) -> Finding {
    if d.replication().scheme().value.is_some_and(Scheme::is_consensus) {
        let edits = vec![set(&d.at, "replication.failover.promote_rule", "majority_election")];
        return finding.fix(1, "promote by majority election", edits);
    }
    let f = losses(w, d, &mut Provenance::new());
    if f >= n {
        return finding.advise(format!("add replicas: {n} cannot tolerate {f} failures"));
    }
    keep_writes(finding, d, f)
}
