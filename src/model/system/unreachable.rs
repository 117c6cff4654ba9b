//! Settings that ask for more replicas than there are. Products accept them, and then reject or block every request.

use super::fact::{Known, Origin};
use super::facts::DatasetView;
use super::replicas::Purpose;
use crate::model::brief::{Or, QuorumScope, Scheme};

/// A stated count that the replicas cannot reach.
#[derive(Debug, Clone)]
pub(crate) struct Unreachable {
    pub purpose: Purpose,
    /// The setting as it is stated.
    pub setting: Known<u64>,
    /// The replicas that it asks for, the leader included.
    pub needed: u64,
    /// The replicas that count.
    pub replicas: Known<u64>,
    /// Whether requests fail; otherwise the setting is only never met.
    pub fails: bool,
}

impl DatasetView<'_> {
    /// Every stated count that exceeds the replicas, those of writes first.
    pub(crate) fn unreachable(&self) -> Vec<Unreachable> {
        let r = self.replication();
        let raw = r.raw;
        let mut found = Vec::new();
        if raw.quorum.is_some() {
            return found;
        }
        let scheme = r.scheme();
        // Without a scheme, `n` is the only stated number of replicas.
        let all = || match (raw.scheme, raw.voters, raw.n) {
            (None, None, Some(n)) => Known { value: Some(n), at: r.at.field("replication.n"), origin: Origin::Stated },
            _ => r.n(),
        };
        let local = raw.quorum_scope == Some(QuorumScope::Local) && r.quorum_scope().origin == Origin::Stated;
        let counted = || if local && raw.n.is_some() { self.counted_copies() } else { all() };
        let writing = || if raw.scheme.is_some_and(Scheme::is_consensus) { r.acknowledging() } else { counted() };
        let mut add = |purpose, setting: Known<u64>, leader: u64, replicas: Known<u64>, fails| {
            let needed = setting.value.unwrap_or(0) + leader;
            if setting.stated() && replicas.value.is_some_and(|n| needed > n) {
                found.push(Unreachable { purpose, setting, needed, replicas, fails });
            }
        };
        if raw.in_sync.is_some() {
            add(Purpose::Write, r.in_sync_min(), 0, all(), r.minimum_binds());
        }
        if let Some(Or::A(acks)) = raw.acks {
            add(Purpose::Write, r.acks().map(|_| acks), 0, all(), true);
        }
        if raw.w.is_some() {
            add(Purpose::Write, r.w(), 0, writing(), true);
        }
        if raw.k.is_some() {
            let waits = scheme.origin != Origin::Stated || scheme.value == Some(Scheme::SingleLeaderSemisync);
            add(Purpose::Write, r.k(), 1, all(), waits && r.leader_goes_on_alone().is_none());
        }
        if raw.election_quorum.is_some() {
            add(Purpose::Election, r.election_quorum(), 0, all(), r.arbiter().is_none());
        }
        if raw.r.is_some() {
            add(Purpose::Read, r.r(), 0, counted(), true);
        }
        for o in self.operations() {
            let Some(own) = &o.raw.replication else { continue };
            if own.w.is_some() {
                add(Purpose::Write, o.w(), 0, writing(), true);
            }
            if own.r.is_some() {
                add(Purpose::Read, o.r(), 0, counted(), true);
            }
        }
        found
    }
}
