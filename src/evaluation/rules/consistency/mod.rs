//! Consistency claims, invariants, isolation and conflicts of concurrent writes (CON).

mod cached_reads;
mod dropped_writes;
mod early_message;
mod impossible_claim;
pub(crate) mod isolation;
mod last_write_wins;
mod late_message;
mod losing_scheme;
mod missed_writes;
mod needs_quorum;
mod no_invariant;
mod no_resolution;
mod overlap;
mod replica_snapshot;
mod session_reads;
mod stale_reads;
mod staleness_bound;
mod token_without_epoch;
mod undecided;
mod unguarded_invariant;
mod weak_isolation;
mod write_skew;

use super::Finding;
use super::Rule;
use super::claims::{at_the_source, named, set, whole};
use crate::evaluation::rules::prelude::*;
use crate::model::brief::catalogue::Ability;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &impossible_claim::RULE,
    &losing_scheme::RULE,
    &stale_reads::RULE,
    &overlap::RULE,
    &missed_writes::RULE,
    &session_reads::RULE,
    &token_without_epoch::RULE,
    &unguarded_invariant::RULE,
    &no_invariant::RULE,
    &write_skew::RULE,
    &no_resolution::RULE,
    &last_write_wins::RULE,
    &undecided::RULE,
    &staleness_bound::RULE,
    &dropped_writes::RULE,
    &weak_isolation::RULE,
    &replica_snapshot::RULE,
    &needs_quorum::RULE,
    &cached_reads::RULE,
    &late_message::RULE,
    &early_message::RULE,
];

/// The guarantees of a session, as a value of `consistency`.
fn session() -> Value {
    Value::Array(vec!["ryw".into(), "mr".into()])
}

/// The entity that states the read path of an operation: itself or its dataset.
fn read_path_of(o: &OperationView<'_>) -> FieldRef {
    let own = o.stated().replication().as_ref().is_some_and(|x| x.read_path.is_some());
    if own { o.at } else { o.dataset.at }
}

/// Adds the fix that lets an operation read the latest data, where the replication has one.
fn latest(finding: Finding, o: &OperationView<'_>) -> Finding {
    let Some(path) = at_the_source(o) else { return finding };
    let r = o.dataset.replication();
    if r.can(Ability::DelayedSearch) {
        return finding.advise("read from the system of record").at_price("a search sees a write only after a refresh");
    }
    let words = if r.can(Ability::NoInstances) {
        "ask for strongly consistent reads"
    } else if path == "leader_local" || !o.scheme().stated() {
        "read from the leader"
    } else {
        "confirm each read with a quorum"
    };
    finding.fix(1, words, vec![set(&o.at, "replication.read_path", path)])
}

/// Sets `r` or `w` of an operation if it states its own, otherwise those of the dataset.
fn counted(o: &OperationView<'_>, field: &'static str, value: u64) -> Edit {
    let own = o.stated().replication().as_ref().is_some_and(|x| match field {
        "replication.r" => x.r.is_some(),
        _ => x.w.is_some(),
    });
    set(if own { &o.at } else { &o.dataset.at }, field, whole(value))
}

/// Whether sessions see their own progress: through a token, or because they stay at one replica.
fn tied(o: &OperationView<'_>, t: &mut Provenance) -> bool {
    let token = t.take(o.session_token());
    let sticky = t.take(o.dataset.replication().sticky_sessions());
    token.is_some_and(|x| x != ReplicationSessionToken::None) || sticky == Some(true)
}

/// The text of an invariant.
fn text_of(i: &Invariant) -> &str {
    i.text.as_deref().unwrap_or("unnamed")
}

/// The transaction that runs an operation.
fn carried_by<'a>(w: &'a System<'a>, o: &OperationView<'_>) -> Option<TransactionView<'a>> {
    let name = named(o);
    w.transactions().find(|t| {
        *t.stated().protocol() != Some(TxnProtocol::None)
            && t.stated().operations().as_ref().is_some_and(|list| list.iter().any(|x| **x == *name))
    })
}

/// Whether several writers can change one key. Sites that all accept writes do, unless each key is stated to have a
/// home.
fn contended(d: &DatasetView<'_>, t: &mut Provenance) -> bool {
    let sites = d.replication().stated().scheme().is_some_and(|s| s.is_multi_writer() && s != Scheme::LeaderlessQuorum);
    let writers = d.concurrent_writers();
    sites && writers.origin == Origin::Assumed || t.take(writers) == Some(ConcurrentWriters::Many)
}
