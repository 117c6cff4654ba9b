//! The effect of losing a machine, zone or region: the remaining instances and replicas, their load and their quorums.
//!
//! Rules judge these results, and the session puts them into words.

mod acknowledged;
mod instances;
mod replicas;

pub(crate) use acknowledged::Exposure;
pub(crate) use instances::{Unit, lost_places, utilisation_after};
pub(crate) use replicas::{LostQuorum, RemainingReplicas, stated_zones, worst_place};

use super::facts::{DatasetView, FailureView, region_of};
use super::{FieldRef, System};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::Kind as ProductKind;
use crate::model::brief::{DataClass, Dataset, FailureMode, Id, Scheme, Stance, StoreProduct};

/// A part of the system that can be lost.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Part {
    Zone(String),
    Region(Id),
    /// The leader of a dataset.
    Leader(Id),
    Service(Id),
    Queue(Id),
}

impl Part {
    /// Its name without its kind: `eu/a`.
    pub(crate) fn id(&self) -> &str {
        match self {
            Self::Zone(zone) => zone,
            Self::Region(id) | Self::Leader(id) | Self::Service(id) | Self::Queue(id) => id,
        }
    }

    /// Whether it is a zone or a region.
    pub(crate) fn is_place(&self) -> bool {
        matches!(self, Self::Zone(_) | Self::Region(_))
    }

    pub(crate) fn contains(&self, zone: &str) -> bool {
        matches!(self, Self::Zone(own) if own == zone)
            || matches!(self, Self::Region(id) if id.text() == region_of(zone))
    }

    /// The failure of the brief that describes this loss.
    pub(crate) fn failure<'w>(&self, w: &'w System<'w>) -> Option<FailureView<'w>> {
        let (mode, kind) = match self {
            Self::Zone(_) => (FailureMode::ZoneLoss, None),
            Self::Region(_) => (FailureMode::RegionLoss, None),
            Self::Leader(_) => (FailureMode::NodeLoss, Some("dataset")),
            Self::Service(_) => (FailureMode::DepDown, Some("service")),
            Self::Queue(_) => (FailureMode::DepDown, Some("queue")),
        };
        let covers = |f: &FailureView<'_>| match kind {
            Some(kind) => f.stated().scope().is_none() || f.names(&FieldRef::entity(kind, &self.id().into())),
            None => f.reaches(self),
        };
        w.failures().filter(|f| *f.stated().mode() == Some(mode)).find(covers)
    }
}

impl FailureView<'_> {
    /// Whether its stated stance promises that the system goes on.
    pub(crate) fn is_tolerated(&self) -> bool {
        matches!(self.stated().stance(), Some(Stance::TolerateTransparent | Stance::TolerateDegraded))
    }

    /// "the loss of 2 machines".
    pub(crate) fn event(&self) -> String {
        let some = |noun: &str| match self.stated().concurrent_max().unwrap_or(1) {
            1 => format!("one {noun}"),
            n => crate::text::count(n, noun),
        };
        self.stated().mode().map_or_else(String::new, |mode| mode.event(&some))
    }

    /// Whether it can happen in a zone or region: its scope names that place, or no place at all.
    pub(crate) fn reaches(&self, place: &Part) -> bool {
        let mut named = self.stated().scope().elements().filter(|name| name.contains('/')).peekable();
        let whole = |name: &str| name.ends_with("/*") && ["*", region_of(place.id())].contains(&region_of(name));
        named.peek().is_none() || named.any(|name| place.contains(name) || whole(name))
    }
}

impl DatasetView<'_> {
    /// Whether a provider decides how it is replicated.
    pub(crate) fn is_managed(&self) -> bool {
        self.replication().scheme().value == Some(crate::model::brief::Scheme::ExternalManaged)
    }

    /// Whether it has tables for flows, and the brief says what those must keep.
    pub(crate) fn has_flow_invariants(&self) -> bool {
        self.stated().tables().is_some() && !self.system().stated().invariant().is_empty()
    }

    /// The stated interval of its backups, where an expected failure leaves nothing else: it has one replica whose machine
    /// can be lost, or a deletion by mistake is to be tolerated.
    pub(crate) fn restored_interval(&self) -> Option<crate::model::brief::Span> {
        let (w, r) = (self.system(), self.replication());
        let interval = self
            .stated()
            .backup()
            .as_ref()
            .filter(|backup| backup.kind != Some(crate::model::brief::BackupKind::None))?
            .interval?;
        let is_single = *r.stated().scheme() == Some(Scheme::None) || *r.stated().n() == Some(1) && !self.is_opaque();
        let loses_machine = w.stance_on(FailureMode::NodeLoss, &self.at).value != Some(Stance::OutOfScope)
            || w.tolerates(FailureMode::DiskLoss, &self.at);
        (is_single && loses_machine || w.tolerates(FailureMode::OperatorError, &self.at)).then_some(interval)
    }

    /// Whether it only holds copies, so that a lost replica causes misses and nothing else.
    pub(crate) fn is_cache(&self) -> bool {
        self.raw.is_cache()
    }
}

impl Dataset {
    pub(crate) fn is_cache(&self) -> bool {
        let copies =
            self.class == Some(DataClass::Cache) || self.product.map(StoreProduct::kind) == Some(ProductKind::Cache);
        copies && self.system_of_record != Some(true)
    }
}

/// The zones of the brief.
pub(crate) fn zones(w: &System<'_>) -> Vec<Part> {
    let regions = w.stated().region().iter();
    regions.flat_map(|(id, r)| r.zone.keys().map(move |zone| Part::Zone(format!("{id}/{zone}")))).collect_vec()
}

pub(crate) fn regions(w: &System<'_>) -> Vec<Part> {
    w.stated().region().keys().map(|id| Part::Region(*id)).collect_vec()
}

/// Everything that can be lost.
pub(crate) fn parts(w: &System<'_>) -> Vec<Part> {
    let several = w.stated().region().len() > 1;
    let led = w.datasets().filter(|d| d.replication().scheme().value.is_some_and(Scheme::has_leader));
    zones(w)
        .into_iter()
        .chain(regions(w).into_iter().filter(|_| several))
        .chain(led.map(|d| Part::Leader(*d.id)))
        .chain(w.services().map(|s| Part::Service(*s.id)))
        .chain(w.queues().map(|q| Part::Queue(*q.id)))
        .collect_vec()
}

/// The losses of instances, zones and regions that the brief tolerates.
pub(crate) fn tolerated_losses<'w>(w: &'w System<'w>) -> Vec<FailureView<'w>> {
    use FailureMode::{NodeLoss, ProcessCrash, RegionLoss, ZoneLoss};
    w.failures()
        .filter(|f| matches!(f.stance().value, Some(Stance::TolerateTransparent | Stance::TolerateDegraded)))
        .filter(|f| matches!(*f.stated().mode(), Some(NodeLoss | ProcessCrash | ZoneLoss | RegionLoss)))
        .collect_vec()
}

pub(crate) fn is_zone_up(zone: &str, lost: &[Part]) -> bool {
    !lost.iter().any(|part| part.contains(zone))
}
