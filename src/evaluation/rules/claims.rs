//! Shared helpers for the guarantees that operations claim and replicas provide. Conditions of single rules are in
//! their files.

use crate::model::brief::{
    ConflictPolicy, Consistency, Edit, FailoverMode, Guarantee, InSyncSet, Level, Or, PromoteRule, ReadPath, Scheme,
    Value, VersionSource,
};
use crate::model::system::facts::{DatasetView, OperationView};
use crate::model::system::{FieldRef, Known, Origin, Provenance};
use crate::text::{Named, Phrase};

/// Writes a field of an entity.
pub(super) fn set(at: &FieldRef, field: &'static str, value: impl Into<Value>) -> Edit {
    Edit::set(at.field(field).to_string(), value)
}

/// A table as a value of the file.
pub(super) fn table<V: Into<Value>, const N: usize>(rows: [(&str, V); N]) -> Value {
    Value::Table(rows.into_iter().map(|(key, value)| (key.to_owned(), value.into())).collect())
}

/// Whether the RPO of a dataset is 0: no acknowledged write may be lost.
pub(super) fn zero_rpo(d: &DatasetView<'_>, t: &mut Provenance) -> bool {
    matches!(t.take(d.promised_rpo()), Some(Or::A(rpo)) if rpo.get() <= 0.0)
}

/// `orders.place`.
pub(super) fn named(o: &OperationView<'_>) -> Phrase {
    Phrase::of(Named(format!("{}.{}", o.dataset.id, o.id)))
}

/// Whether a replica cannot provide a level during a network partition. Classes after Bailis et al., Highly Available
/// Transactions, 2013.
pub(super) fn needs_contact(claim: &Consistency) -> bool {
    match claim {
        Consistency::Level(level) => !matches!(
            level,
            Level::Mav | Level::ReadCommitted | Level::ReadUncommitted | Level::Causal | Level::Eventual
        ),
        Consistency::Session(_) => false,
        Consistency::Bounded(_) => true,
    }
}

/// Whether a client is promised to see what it wrote itself.
pub(super) fn own_writes(claim: &Consistency) -> bool {
    claim.has(Guarantee::Ryw)
        || claim.linearizable()
        || claim.is(Level::Sequential)
        || claim.is(Level::Causal)
        || claim.is(Level::StrongSessionSerializable)
}

/// Whether an operation reads stored data. A compare-and-set is decided where writes are ordered.
pub(super) fn looks(o: &OperationView<'_>) -> bool {
    o.stated().kind().is_none() || (o.reads() && *o.stated().kind() != Some(crate::model::brief::OperationKind::Cas))
}

/// The read path that returns the latest data: through a majority if one decides, else the leader. None with several
/// writers.
pub(super) fn at_the_source(o: &OperationView<'_>) -> Option<&'static str> {
    match o.scheme().value? {
        Scheme::LeaderlessQuorum => Some("quorum"),
        scheme if scheme.is_single_leader() || matches!(scheme, Scheme::None | Scheme::ExternalManaged) => {
            Some("leader_local")
        }
        scheme if scheme.is_consensus() => Some("read_index"),
        _ => None,
    }
}

/// A read that a replica other than the leader may answer.
pub(super) fn from_copy(path: ReadPath) -> bool {
    matches!(path, ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest)
}

/// Why acknowledged writes can be missing after a failover, if they can. Records only the deciding inputs.
pub(super) fn can_lose(d: &DatasetView<'_>, t: &mut Provenance) -> Option<&'static str> {
    let r = d.replication();
    let scheme = t.take(r.scheme())?;
    if !scheme.is_single_leader() || t.take(r.failover_mode()) == Some(FailoverMode::None) {
        return None;
    }
    let mut choice = Provenance::new();
    let rule = choice.take(r.failover_promote_rule());
    t.include(&choice, scheme != Scheme::SingleLeaderAsync);
    let careful = matches!(rule, Some(PromoteRule::MostAdvancedAfterFence | PromoteRule::MajorityElection));
    match scheme {
        Scheme::SingleLeaderAsync => return Some("writes are acknowledged before they are replicated"),
        Scheme::SingleLeaderSemisync if !careful => return Some("a replica without the write may be promoted"),
        _ => {}
    }
    if t.take(r.in_sync_set()) == Some(InSyncSet::Dynamic) {
        let all = scheme == Scheme::SingleLeaderSemisync || matches!(t.take(r.acks()), Some(Or::B(_)));
        let min = t.take(r.in_sync_min()).unwrap_or(1);
        let unclean = t.take(r.unclean_election()) == Some(true) || rule == Some(PromoteRule::AnyAlive);
        if !all || min < 2 || unclean {
            return Some("the in-sync set can shrink to the leader alone");
        }
    }
    (t.take(r.sync_degrade()) == Some(true))
        .then_some("replication falls back to asynchronous when standbys are unavailable")
}

/// Why a scheme cannot be linearizable with any read path.
pub(crate) fn forks(scheme: Scheme, d: &DatasetView<'_>, t: &mut Provenance) -> Option<&'static str> {
    match scheme {
        Scheme::MultiLeaderLww => return Some("last write wins drops one of two concurrent writes"),
        Scheme::MultiLeaderVc => return Some("two sites can acknowledge conflicting writes"),
        Scheme::Crdt => return Some("each site responds before it has received the other sites' writes"),
        Scheme::MultiLeaderCertified => {
            let lww = *d.stated().conflict_policy() == Some(ConflictPolicy::Lww);
            return lww.then_some("last write wins drops one of two concurrent writes");
        }
        s if !s.is_single_leader() => return None,
        _ => {}
    }
    let r = d.replication();
    // No other replica can be promoted.
    if *r.stated().n() == Some(1) && r.stated().learners().is_none() {
        return None;
    }
    let mode = t.take(r.failover_mode())?;
    if mode == FailoverMode::None {
        return None;
    }
    if scheme == Scheme::SingleLeaderAsync {
        return Some("the promoted replica may lack acknowledged writes");
    }
    let (mut fence, mut choice) = (Provenance::new(), Provenance::new());
    let (fenced, promote) = (fence.take(r.failover_fence_old())?, choice.take(r.failover_promote_rule())?);
    let careful = matches!(promote, PromoteRule::MostAdvancedAfterFence | PromoteRule::MajorityElection);
    let careless = scheme == Scheme::SingleLeaderSemisync && !careful;
    if !fenced && (fence.is_proven() || !careless || !choice.is_proven()) {
        t.extend(&fence);
        return Some("the old leader is not fenced and keeps acknowledging writes");
    }
    t.extend(&choice);
    careless.then_some("the promoted replica may not be the one that acknowledged the write")
}

/// The conflict resolution: stated, else implied by the scheme, else the default.
pub(super) fn merge_rule(d: &DatasetView<'_>) -> Known<ConflictPolicy> {
    let known = d.conflict_policy();
    let scheme = d.replication().scheme();
    if known.stated() || !scheme.stated() {
        return known;
    }
    let by_scheme = match scheme.value {
        Some(Scheme::MultiLeaderLww) => ConflictPolicy::Lww,
        Some(Scheme::MultiLeaderVc) => ConflictPolicy::VectorClockSiblings,
        Some(Scheme::MultiLeaderCertified) => ConflictPolicy::Reject,
        Some(Scheme::Crdt) => ConflictPolicy::Crdt,
        _ => return known,
    };
    Known { value: Some(by_scheme), at: scheme.at, origin: Origin::Stated }
}

/// Whether versions depend on a physical clock.
pub(super) fn by_clock(source: VersionSource) -> bool {
    matches!(source, VersionSource::ClientClock | VersionSource::ServerClock)
}

/// A count as a value of the file.
pub(super) fn whole(x: u64) -> i64 {
    i64::try_from(x).unwrap_or(i64::MAX)
}

/// An objective in per cent whose complement has two digits, rounded so that at least `down` may fail: 0.00213 gives
/// "99.78%". None where no objective can be written so.
pub(super) fn objective_text(down: f64) -> Option<String> {
    if !(1e-9..0.5).contains(&down) {
        return None;
    }
    // The last digit kept, as a power of ten; a small tolerance absorbs floating-point rounding.
    let last = down.log10().floor() as i32 - 1;
    let scale = 10f64.powi(-last);
    let rounded = (down * scale * (1.0 - 1e-9)).ceil() / scale;
    if rounded > 0.5 {
        return None;
    }
    let decimals = usize::try_from(-last - 2).unwrap_or(0);
    let text = format!("{:.decimals$}", (1.0 - rounded) * 100.0);
    let text = if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.') } else { &text };
    Some(format!("{text}%"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn objectives_are_rounded_to_what_holds() {
        for (down, text) in
            [(0.001, "99.9%"), (0.0005, "99.95%"), (0.00213, "99.78%"), (0.002_098_9, "99.79%"), (0.5e-5, "99.9995%")]
        {
            assert_eq!(objective_text(down).as_deref(), Some(text), "{down}");
        }
        assert_eq!(objective_text(0.7), None);
        assert_eq!(objective_text(0.0), None);
        assert_eq!(objective_text(f64::NAN), None);
    }
}
