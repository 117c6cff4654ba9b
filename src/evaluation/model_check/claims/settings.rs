//! The effective settings of an operation: its overrides, or else those of its dataset.

use crate::evaluation::numbers::prelude::*;
use crate::model::system::fact::Show;

/// How a dataset is written and read. A value is read only when it matters, so that a verdict lists only its real
/// inputs.
#[derive(Debug, Clone)]
pub(super) struct Settings {
    pub scheme: Scheme,
    /// Replicas that must answer a write.
    pub w: Known<u64>,
    pub ack: Known<AckLevel>,
    /// None if no read makes this claim; it then concerns only the order of writes, observed at the source.
    pub reads: Option<ReadSettings>,
}

/// The read settings.
#[derive(Debug, Clone)]
pub(super) struct ReadSettings {
    pub r: Known<u64>,
    pub path: Known<ReadPath>,
    pub dirty: Known<bool>,
    pub token: Known<ReplicationSessionToken>,
}

/// The settings of a dataset; None if one is missing.
pub(super) fn of_dataset(d: &DatasetView<'_>, t: &mut Provenance) -> Option<Settings> {
    let r = d.replication();
    Some(Settings { scheme: t.take(r.scheme())?, w: r.w(), ack: r.ack_level(), reads: Some(whole(d)) })
}

fn whole(d: &DatasetView<'_>) -> ReadSettings {
    let r = d.replication();
    ReadSettings { r: r.r(), path: r.read_path(), dirty: r.dirty_reads(), token: r.session_token() }
}

/// The settings of an operation. Reads are paired only with writes that make the same claim, and vice versa; operations
/// with weaker guarantees are irrelevant.
pub(super) fn of_operation(o: &OperationView<'_>, t: &mut Provenance) -> Option<Settings> {
    let d = &o.dataset;
    let alike =
        |other: &OperationView<'_>| other.id != o.id && *other.stated().consistency() == *o.stated().consistency();
    let writes = o.writes() || o.stated().kind().is_none();
    let writer = if writes { Some(o.clone()) } else { d.operations().find(|x| x.writes() && alike(x)) };
    let reader = if looks(o) { Some(o.clone()) } else { d.operations().find(|x| looks(x) && alike(x)) };
    let (scheme, w, ack) = match &writer {
        Some(x) => (x.scheme(), x.w(), x.ack_level()),
        None => (o.scheme(), d.replication().w(), d.replication().ack_level()),
    };
    let reads = match &reader {
        Some(x) => {
            Some(ReadSettings { r: x.r(), path: x.read_path(), dirty: x.dirty_reads(), token: x.session_token() })
        }
        None if d.operations().any(|x| looks(&x)) => None,
        None => Some(whole(d)),
    };
    Some(Settings { scheme: t.take(scheme)?, w, ack, reads })
}

/// Whether an operation reads stored data. A compare-and-set does not count: it runs where writes are ordered.
fn looks(o: &OperationView<'_>) -> bool {
    o.stated().kind().is_none() || (o.reads() && *o.stated().kind() != Some(OperationKind::Cas))
}

/// A value that affects the verdict only when stated, because its default has no effect.
pub(super) fn if_stated<T: Show + Clone>(known: &Known<T>, t: &mut Provenance) -> Option<T> {
    if known.stated() { t.take(known.clone()) } else { known.value.clone() }
}

/// Whether an acknowledged write is on disk at the replicas that acknowledged it.
pub(super) fn durable(ack: AckLevel) -> bool {
    matches!(ack, AckLevel::LeaderFsync | AckLevel::KFsync | AckLevel::KApplied)
}

/// Whether the leader alone holds it when it acknowledges.
pub(super) fn leader_alone(ack: AckLevel) -> bool {
    matches!(ack, AckLevel::LeaderMem | AckLevel::LeaderReceived | AckLevel::LeaderFsync)
}

/// Whether the brief claims to tolerate a failure that loses data held only in memory or the page cache.
pub(super) fn forgets(w: &System<'_>, ack: AckLevel, t: &mut Provenance) -> bool {
    if durable(ack) {
        return false;
    }
    let memory = matches!(ack, AckLevel::LeaderMem | AckLevel::KMem);
    let takes = |mode: FailureMode| match mode {
        FailureMode::OsCrash | FailureMode::PowerLoss => true,
        FailureMode::ProcessCrash => memory,
        _ => false,
    };
    tolerated(w, takes, t)
}

/// Whether some failure of these modes is stated and tolerated.
pub(super) fn tolerated(w: &System<'_>, takes: impl Fn(FailureMode) -> bool, t: &mut Provenance) -> bool {
    w.failures().any(|f| {
        f.stated().mode().is_some_and(&takes)
            && matches!(*f.stated().stance(), Some(Stance::TolerateTransparent | Stance::TolerateDegraded))
            && t.take(f.mode()).is_some()
    })
}

/// Whether a replica that lost its disk serves and votes again immediately. Both conditions must be stated.
pub(super) fn wiped(d: &DatasetView<'_>, t: &mut Provenance) -> bool {
    let rejoin = d.replication().rejoin();
    rejoin.stated()
        && t.take(rejoin) == Some(Rejoin::VoteImmediately)
        && tolerated(d.system(), |mode| mode == FailureMode::DiskLoss, t)
}
