//! Replicas during a network partition: the sides that accept writes, and conflict resolution.

use super::fact::FieldRef;
use super::facts::{DatasetView, OperationView, majority};
use super::provenance::Provenance;
use crate::model::brief::{CapStance, QuorumScope, ReadPath, Scheme, StoreProduct};

impl DatasetView<'_> {
    /// The field that makes a read fail where too few replicas are left for a write. Without an operation, the settings of
    /// the dataset count.
    pub fn read_needs_quorum(&self, read: Option<&OperationView<'_>>, t: &mut Provenance) -> Option<FieldRef> {
        let r = self.replication();
        let path = read.map_or_else(|| r.read_path(), OperationView::read_path);
        if !matches!(path.value, Some(ReadPath::ReadIndex | ReadPath::Quorum | ReadPath::LeaderLease)) {
            return None;
        }
        match t.take(r.scheme())? {
            Scheme::LeaderlessQuorum => {
                // Each region has a separate quorum.
                let apart = *r.stated().quorum_scope() == Some(QuorumScope::Local) && r.spans_regions();
                let (reads, writes) = read.map_or_else(|| (r.r(), r.w()), |o| (o.r(), o.w()));
                let field = reads.at;
                let strict = !apart && *r.stated().sloppy_quorum() != Some(true);
                (strict && t.take(reads)? >= t.take(writes)?.max(2)).then_some(field)
            }
            scheme if scheme.is_consensus() && path.stated() => {
                let field = path.at;
                t.take(path).map(|_| field)
            }
            _ => None,
        }
    }

    /// The write quorum and the number of replicas, if only one side of a partition can accept writes.
    pub fn write_majority(&self, t: &mut Provenance) -> Option<(u64, u64)> {
        let r = self.replication();
        let scheme = t.take(r.scheme()).filter(|_| r.scheme().stated())?;
        let strict = match scheme {
            // With a quorum in each region, every region can accept writes.
            Scheme::LeaderlessQuorum => {
                r.stated().w().is_some()
                    && *r.stated().sloppy_quorum() != Some(true)
                    && *r.stated().quorum_scope() != Some(QuorumScope::Local)
            }
            Scheme::Chain | Scheme::MultiLeaderCertified => true,
            scheme => scheme.is_consensus(),
        };
        let (n, w) = (t.take(r.n())?, t.take(r.w())?);
        (strict && n > 1 && w >= majority(n)).then_some((w, n))
    }

    /// Whether concurrent versions of a value can be kept and merged; some products keep only one.
    pub fn can_keep_versions(&self) -> bool {
        self.stated().product().is_none_or(StoreProduct::keeps_versions)
    }

    /// The stated behaviour during a partition, as far as the replicas allow it: where a write needs a majority, one side
    /// rejects writes.
    pub fn cap_stance(&self) -> Option<CapStance> {
        match *self.stated().cap_on_partition() {
            Some(CapStance::Ap) if self.write_majority(&mut Provenance::default()).is_some() => Some(CapStance::Cp),
            stated => stated,
        }
    }
}
