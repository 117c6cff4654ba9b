//! Maps transactions in a brief to models: isolation, read location, end markers and timestamps.

use super::case::{Case, Machine};
use super::claim::{Claim, NoModel};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::model_check::models::transactions::clocks::Clocks;
use crate::evaluation::model_check::models::transactions::markers::Markers;
use crate::evaluation::model_check::models::transactions::{Isolation, ReplicaOrder, Script, Transactions, script};
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::{Isolation as Word, ReplicaOrder as Order};

/// The claims of each transaction: the strongest level of its operations, and atomicity if markers end it.
pub(super) fn claims(w: &System<'_>) -> Vec<Claim> {
    let mut out = Vec::new();
    for x in w.transactions() {
        let operations: Vec<OperationView<'_>> =
            x.stated().operations().elements().filter_map(|o| w.operation(&o.id)).collect_vec();
        if let Some(property) = strongest(&operations) {
            let mut claim = Claim::new(&x.at, x.id, property);
            // With two fixed keys there are no phantoms, so the levels are equivalent.
            if property == Property::RepeatableRead {
                claim.judged = Property::Serializable;
            }
            claim.paths = vec![x.at.field("isolation")];
            for o in operations.iter().filter(|o| promised(o) == Some(property)) {
                claim.paths.push(o.at.field("consistency"));
                claim.trace.take(o.consistency());
            }
            let case = apart(&x, &operations, property, &mut claim.trace);
            out.push(claim.case(case));
        }
        let markers = x.stated().marker_fence().filter(|f| *f != TransactionMarkerFence::EpochPerTxn);
        if markers.is_some() && *x.stated().connections() != Some(TransactionConnections::One) {
            let mut claim = Claim::new(&x.at, x.id, Property::TornFree);
            claim.paths = vec![x.at.field("marker_fence"), x.at.field("connections")];
            claim.trace.take(x.marker_fence());
            let machine = Machine::Markers(Markers { numbered: false });
            out.push(
                claim.case(Ok(Case { machine, bounds: "2 transactions over 2 partitions, 1 late marker".into() })),
            );
        }
    }
    out
}

/// The strongest multi-key level among the promises of some operations.
fn strongest(operations: &[OperationView<'_>]) -> Option<Property> {
    let order =
        [Property::StrictSerializable, Property::Serializable, Property::SnapshotIsolation, Property::RepeatableRead];
    order.into_iter().find(|level| operations.iter().any(|o| promised(o) == Some(*level)))
}

/// The multi-key level that an operation promises.
fn promised(o: &OperationView<'_>) -> Option<Property> {
    use crate::model::brief::Consistency::Level as Is;
    match o.stated().consistency().as_ref()? {
        Is(Level::StrictSerializable) => Some(Property::StrictSerializable),
        Is(Level::Serializable | Level::StrongSessionSerializable) => Some(Property::Serializable),
        Is(Level::Snapshot) => Some(Property::SnapshotIsolation),
        Is(Level::RepeatableRead) => Some(Property::RepeatableRead),
        _ => None,
    }
}

fn apart(
    x: &TransactionView<'_>,
    operations: &[OperationView<'_>],
    property: Property,
    t: &mut Provenance,
) -> Result<Case, NoModel> {
    // Inside one store, and where an isolation is stated, the store isolates transactions.
    let one_store =
        matches!(*x.stated().span(), Some(TxnSpan::SingleKey | TxnSpan::SingleShard | TxnSpan::MultiShardOneStore));
    let inside = x.stated().protocol().is_none() && (x.stated().isolation().is_some() || one_store);
    let protocol = if inside { None } else { t.take(x.protocol()) };
    if let Some(other) = protocol.filter(|p| !keeps_apart(*p)) {
        return Err(NoModel::NotCovered(format!("the isolation of {}", other.word()).into()));
    }
    if property == Property::StrictSerializable
        && let Some(case) = stamped(x, operations, t)
    {
        return Ok(case);
    }
    let locks = t.take(x.locking_reads()) == Some(true);
    let isolation = match t.take(x.isolation()) {
        Some(Word::ReadUncommitted) => Isolation::ReadUncommitted,
        Some(Word::ReadCommitted | Word::MysqlRr | Word::Snapshot) if locks => Isolation::TwoPhaseLocking,
        Some(Word::ReadCommitted) => Isolation::ReadCommitted,
        Some(Word::MysqlRr) => Isolation::RepeatableRead,
        // Repeatable read allows only phantoms, which the model does not have.
        Some(Word::RepeatableRead) if property == Property::RepeatableRead => Isolation::TwoPhaseLocking,
        Some(Word::Snapshot) => Isolation::Snapshot,
        Some(Word::Serializable | Word::StrongSessionSerializable) => Isolation::SerializableSnapshot,
        Some(Word::StrictSerializable) => Isolation::Strict,
        Some(other) => return Err(NoModel::NotCovered(format!("what provides {}", other.word()).into())),
        None => return Err(NoModel::NotStated("its isolation")),
    };
    let copies = operations.iter().any(|o| {
        o.reads()
            && matches!(t.take(o.read_path()), Some(ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest))
    });
    let order = operations.iter().find_map(|o| t.take(o.dataset.replication().replica_order()));
    let mut scripts: Vec<Script> =
        vec![script::TWO_UPDATES, script::WRITE_SKEW, script::READ_SKEW, script::ROLLED_BACK];
    if copies {
        scripts.extend([script::LONG_FORK, script::REPLICA_READ]);
    }
    let model = Transactions {
        blind_retry: t.take(x.auto_retry()) == Some(TransactionAutoRetry::Blind),
        replica_order: if order == Some(Order::Own) { ReplicaOrder::Own } else { ReplicaOrder::SameAsLeader },
        ..Transactions::new(isolation, script::TWO_UPDATES)
    };
    let all = scripts.iter().map(|script| Transactions { script, ..model }).collect_vec();
    let most = scripts.iter().map(|s| s.len()).max().unwrap_or(0);
    let replica = if copies { ", reads at a replica" } else { "" };
    Ok(Case { machine: Machine::Transactions(all), bounds: format!("{most} transactions on 2 keys{replica}") })
}

/// Whether the protocol preserves the stated isolation level.
fn keeps_apart(protocol: TxnProtocol) -> bool {
    use TxnProtocol as P;
    matches!(protocol, P::Cas | P::LocalAcid | P::TwoPcDbInternal | P::TwoPcXa | P::Percolator | P::Calvin)
}

/// Commits over several shards that are ordered by clocks: within their bound the order may still contradict real time.
fn stamped(x: &TransactionView<'_>, operations: &[OperationView<'_>], t: &mut Provenance) -> Option<Case> {
    if t.take(x.span()) != Some(TxnSpan::MultiShardOneStore) {
        return None;
    }
    let r = operations.iter().map(|o| o.dataset.replication()).find(|r| {
        matches!(
            *r.stated().version_source(),
            Some(VersionSource::Hlc | VersionSource::Truetime | VersionSource::ServerClock)
        )
    })?;
    t.take(r.version_source());
    let machine = Clocks { bound: 2, ahead: 2, commit_wait: t.take(r.commit_wait()) == Some(true), horizon: 6 };
    Some(Case {
        machine: Machine::Clocks(machine),
        bounds: "3 transactions on 2 keys, clocks within their bound".into(),
    })
}
