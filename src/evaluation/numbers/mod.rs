//! Derived numbers: the functions of `formulas`, applied to a brief. Every value carries its inputs.
//!
//! Each number is a file in the folder of its family, which declares its values and calculates them.

pub mod achievable;
pub(crate) mod availability;
mod bisection;
mod cache;
pub(crate) mod capacity;
pub mod charts;
pub(crate) mod checks;
mod consistency;
pub mod copies;
pub(crate) mod cost;
mod deadlines;
pub mod distance;
pub(crate) mod durability;
pub(crate) mod failover;
pub mod figure;
pub(crate) mod horizon;
mod idempotency;
mod keyed;
pub(crate) mod latency;
mod legacy_labels;
mod locks;
pub(crate) mod needs;
mod objectives;
pub(crate) mod outcome;
mod overload;
pub(crate) mod partitioning;
pub(crate) mod queues;
mod quorums;
mod ramp;
pub mod registry;
mod retries;
mod rollout;
pub mod sensitivity;
pub(crate) mod served;
pub(crate) mod sizing;
pub mod staleness;

mod tails;
mod transactions;

pub use crate::model::system::{fact, facts, graph, provenance, resolved};

pub use crate::number;
pub(crate) use availability::{composite, factors, needed_by, stated_factors};
pub use fact::{Base, FieldRef, Input, Known, Origin, Shown};
pub use facts::{
    CacheView, CallView, ChangePathView, ChangeView, DatasetView, ExperimentView, FailureView, LimitView, LockView,
    OperationView, PhaseView, QueueView, ReplicationView, ServiceView, ShedView, SloView, TransactionView,
    WorkloadView, majority, region_of,
};
pub use figure::{Amount, Better, Change, Figure, by_distance, changes, worst_first};
pub use figure::{show_availability, show_ms, show_short};
pub(crate) use latency::commit_from;
pub(crate) use legacy_labels::former;
pub(crate) use needs::dependencies;
pub use provenance::Provenance;
pub use registry::{Direction, Figures, Number, Part, derive, derive_in, number, or_undefined};
pub use resolved::System;
pub use staleness::{derive_known, derive_whole, derive_whole_telling};

/// Imports that all numbers share.
pub(crate) mod prelude {
    pub use super::*;
    pub(crate) use crate::collect::{CollectVec, OptionalList};
    pub(crate) use crate::model::brief::names::Name;
    pub use crate::model::brief::*;
    pub(crate) use crate::text::{Joined, Named, Phrase, phrase};
}

/// The numbers by family.
const FAMILIES: &[&[&Number]] = &[
    objectives::NUMBERS,
    failover::NUMBERS,
    availability::NUMBERS,
    quorums::NUMBERS,
    latency::NUMBERS,
    durability::NUMBERS,
    capacity::NUMBERS,
    retries::NUMBERS,
    deadlines::NUMBERS,
    overload::NUMBERS,
    queues::NUMBERS,
    tails::NUMBERS,
    partitioning::NUMBERS,
    locks::NUMBERS,
    consistency::NUMBERS,
    transactions::NUMBERS,
    idempotency::NUMBERS,
    rollout::NUMBERS,
    cost::NUMBERS,
    checks::NUMBERS,
];

/// Every number in the order of ids, in which they are listed and computed.
pub static NUMBERS: &[&Number] = &ALL;

static ALL: [&Number; count(FAMILIES)] = by_id(FAMILIES);

/// How many records there are in all families.
pub(crate) const fn count<T>(families: &[&[&T]]) -> usize {
    let (mut all, mut i) = (0, 0);
    while i < families.len() {
        all += families[i].len();
        i += 1;
    }
    all
}

/// The numbers of all families; ids have three characters.
const fn by_id<const N: usize>(families: &[&[&'static Number]]) -> [&'static Number; N] {
    let mut all = [families[0][0]; N];
    let (mut n, mut i) = (0, 0);
    while i < families.len() {
        let mut k = 0;
        while k < families[i].len() {
            let number = families[i][k];
            let mut place = n;
            while place > 0 && rank(number) < rank(all[place - 1]) {
                all[place] = all[place - 1];
                place -= 1;
            }
            all[place] = number;
            n += 1;
            k += 1;
        }
        i += 1;
    }
    all
}

const fn rank(number: &Number) -> u16 {
    let id = number.id.as_bytes();
    u16::from_be_bytes([id[1], id[2]])
}

// Names of earlier releases.
#[doc(hidden)]
pub use crate::model::system::{At, Trace, World, trace, world};
