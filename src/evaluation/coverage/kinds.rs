//! The failure modes, experiments and metrics that apply to each kind of promise.

use crate::model::brief::{Brief, FailureMode, Property};

/// A guarantee that the brief makes.
#[derive(Debug, Clone, PartialEq)]
pub struct Claim {
    pub kind: &'static Kind,
    /// Stable name: the kind and the entity, as `linearizable/dataset.orders.operation.place`.
    pub id: String,
    /// The path of the entity that makes the claim.
    pub at: String,
    /// The claim as a phrase: "recovers within 5min".
    pub text: String,
    /// The failure modes that can violate it: those of its kind, unless the claim names one.
    pub threats: Vec<FailureMode>,
}

#[derive(Debug)]
pub struct Kind {
    /// The name of the kind in the id of a claim.
    pub slug: &'static str,
    /// The failure modes that can violate such a claim.
    pub threats: &'static [FailureMode],
    /// Experiments of the catalogue that test it.
    pub experiments: &'static [&'static str],
    /// Metrics of the catalogue that detect a violation.
    pub metrics: &'static [&'static str],
    /// Properties of a bounded model check that cover it.
    pub properties: &'static [Property],
}

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        self.slug == other.slug
    }
}

impl Kind {
    /// The kind with the first part of the id of a promise.
    pub(super) fn named(slug: &str) -> &'static Self {
        KINDS.iter().chain(LATER_KINDS).find(|kind| kind.slug == slug).unwrap_or(&OTHER)
    }

    pub(crate) fn claim(&'static self, brief: &Brief, at: String, text: String) -> Claim {
        let own = at.strip_prefix("failure.").and_then(|id| brief.failure.get(id)?.mode);
        let threats = own.map_or_else(|| self.threats.to_vec(), |mode| vec![mode]);
        Claim { kind: self, id: format!("{}/{at}", self.slug), at, text, threats }
    }
}

use FailureMode as M;

/// The kinds of the first release.
pub static KINDS: [Kind; 9] = [
    Kind { slug: "survives", threats: &[], experiments: &[], metrics: &[], properties: &[] },
    Kind {
        slug: "objective",
        threats: &[M::Overload, M::DepDown, M::DepSlow, M::NodeLoss, M::ZoneLoss, M::ProcessCrash],
        experiments: &["E01", "E04", "E14", "E15"],
        metrics: &["K01"],
        properties: &[],
    },
    Kind {
        slug: "one-order",
        threats: &[M::PartitionFull, M::PartitionPartial, M::ClockStep, M::ClockDrift, M::ProcessPause],
        experiments: &["E05", "E06", "E07", "E10"],
        metrics: &["K13", "K18", "K20"],
        properties: &[Property::Lin, Property::Ser, Property::Strict, Property::OneLeader],
    },
    Kind {
        slug: "session",
        threats: &[M::NodeLoss, M::PartitionFull, M::PartitionPartial, M::LinkSlow, M::MsgReorder],
        experiments: &["E03", "E05", "E06", "E08"],
        metrics: &["K15", "K18"],
        properties: &[Property::Ryw, Property::Mono],
    },
    Kind {
        slug: "bounded-age",
        threats: &[M::LinkSlow, M::PartitionFull, M::Overload, M::DiskStall],
        experiments: &["E06", "E08", "E12"],
        metrics: &["K15"],
        properties: &[],
    },
    Kind {
        slug: "no-loss",
        threats: &[M::PowerLoss, M::NodeLoss, M::DiskLoss, M::ZoneLoss, M::PartitionFull, M::MembershipChange],
        experiments: &["E02", "E03", "E05", "E13", "E19", "E20", "E23"],
        metrics: &["K15", "K16", "K18", "K31"],
        properties: &[Property::Noloss],
    },
    Kind {
        slug: "back-within",
        threats: &[M::NodeLoss, M::ZoneLoss, M::RegionLoss, M::ProcessCrash],
        experiments: &["E02", "E03", "E04", "E20", "E23"],
        metrics: &["K12", "K14"],
        properties: &[],
    },
    Kind {
        slug: "one-holder",
        threats: &[M::ProcessPause, M::ClockStep, M::ClockDrift, M::PartitionFull],
        experiments: &["E10", "E11"],
        metrics: &["K21", "K22", "K23"],
        properties: &[Property::Excl, Property::Order],
    },
    Kind {
        slug: "once",
        threats: &[M::MsgDup, M::MsgLoss, M::ProcessCrash, M::DepSlow],
        experiments: &["E09", "E21"],
        metrics: &["K27"],
        properties: &[Property::Once],
    },
];

/// They are apart because the length of [`KINDS`] is a part of its released type.
static LATER_KINDS: &[Kind] = &[
    Kind {
        slug: "isolation",
        threats: &[M::ProcessCrash, M::NodeLoss, M::PartitionFull],
        experiments: &["E01", "E03", "E05"],
        metrics: &["K18"],
        properties: &[],
    },
    Kind {
        slug: "invariant",
        threats: &[M::PartitionFull, M::PartitionPartial, M::MsgDup, M::ProcessPause],
        experiments: &["E05", "E06", "E07", "E21"],
        metrics: &["K18", "K19"],
        properties: &[],
    },
    Kind {
        slug: "atomic",
        threats: &[M::ProcessCrash, M::DepDown, M::DepSlow, M::MsgLoss, M::PartitionFull],
        experiments: &["E01", "E09", "E14"],
        metrics: &["K28", "K29", "K30"],
        properties: &[],
    },
    Kind { slug: "residency", threats: &[M::RegionLoss], experiments: &["E20"], metrics: &[], properties: &[] },
    Kind {
        slug: "peak",
        threats: &[M::Overload, M::NodeLoss, M::ZoneLoss],
        experiments: &["E04", "E15", "E17"],
        metrics: &["K02", "K07", "K08", "K10"],
        properties: &[],
    },
    // Only its author knows which test and which metric show a limit.
    Kind {
        slug: "check",
        threats: &[M::Overload, M::NodeLoss, M::ZoneLoss],
        experiments: &[],
        metrics: &[],
        properties: &[],
    },
];

/// A promise without a record is still listed, with no suggestions.
static OTHER: Kind = Kind { slug: "other", threats: &[], experiments: &[], metrics: &[], properties: &[] };
