//! Accessors for the fields that numbers and rules read: the value in use, stated or default, with its origin.
//! Each field has one default, either here or in the field table.

mod call;
mod dataset;
mod derived_defaults;
mod failure;
mod lock;
mod overload;
mod partitioning;
mod replication;
mod rollout;
mod service;
mod single;
mod transaction;
mod workload;
mod zones;

pub use derived_defaults::{answers_without, majority};
pub use zones::region_of;

use super::fact::{FieldRef, Known, Origin};
use super::resolved::System;
use crate::model::brief::Id;
use crate::model::brief::record::Stated;

mod prelude {
    pub use super::*;
    pub(crate) use crate::collect::{CollectVec, OptionalList};
    pub use crate::facts;
    pub use crate::model::brief::model::*;
    pub use crate::model::brief::record::Defaults;
    pub use crate::model::brief::refs::*;
    pub use crate::model::brief::scalars::{Date, Or};
    pub use crate::model::brief::units::{Bandwidth, DataGrowth, Drift, Fraction, Growth, Rate, Size, Span};
}

/// Resolves one field.
pub(super) fn resolve<T>(
    system: &System<'_>,
    at: FieldRef,
    stated: Option<T>,
    default: impl FnOnce() -> Option<T>,
) -> Known<T> {
    if stated.is_some() {
        let origin = match system.running.as_ref().and_then(|r| r.maker(&at)) {
            // An author who is unsure does not know whether the default of the product is in effect.
            Some(_) if system.set_aside(&at) == Some(Origin::Unsure) => Origin::Unsure,
            maker => maker.map_or(Origin::Stated, Origin::Product),
        };
        return Known { value: stated, at, origin };
    }
    let aside = system.set_aside(&at);
    let value = if aside == Some(Origin::NotApplicable) { None } else { default() };
    let origin = aside.unwrap_or(if value.is_some() { Origin::Assumed } else { Origin::Missing });
    Known { value, at, origin }
}

/// [`resolve`] with the default of the field table. A function pointer keeps it to one instance for each type.
pub(super) fn resolve_field<T: Clone>(
    system: &System<'_>,
    at: FieldRef,
    stated: Option<&T>,
    default: fn() -> &'static Option<T>,
) -> Known<T> {
    resolve(system, at, stated.cloned(), || default().clone())
}

/// Declares the view of a record of the brief.
macro_rules! views {
    ($( $(#[doc = $doc:literal])* $View:ident of $Rec:ident { $( $(#[doc = $about:literal])* $field:ident : $ty:ty, )* } )+) => { $(
        $(#[doc = $doc])*
        #[derive(Debug, Clone)]
        pub struct $View<'a> {
            /// The name of [`Self::system`] in earlier releases.
            #[doc(hidden)]
            pub world: &'a System<'a>,
            $( $(#[doc = $about])* pub $field: $ty, )*
            /// The record without the defaults of the field table.
            pub(in crate::model::system) raw: &'a crate::model::brief::$Rec,
            /// Its path in the brief.
            pub at: FieldRef,
        }

        impl<'a> $View<'a> {
            /// The system that it belongs to.
            #[inline]
            pub fn system(&self) -> &'a System<'a> {
                self.world
            }

            /// Its stated values.
            #[inline]
            pub fn stated(&self) -> Stated<'a, crate::model::brief::$Rec> {
                Stated(self.raw)
            }
        }
    )+ };
    // The short form, for views with an id.
    ($( $(#[doc = $doc:literal])* $View:ident of $Rec:ident ),+ $(,)?) => {
        views! { $( $(#[doc = $doc])* $View of $Rec {
            /// Its id.
            id: &'a Id,
        } )+ }
    };
}

views! {
    /// A workload.
    WorkloadView of Workload,
    /// An SLO.
    SloView of Slo,
    /// An assumed failure.
    FailureView of Failure,
    /// A dataset.
    DatasetView of Dataset,
    /// The replication of a dataset; `id` is the dataset's.
    ReplicationView of Replication,
    /// The partitioning of a dataset; `id` is the dataset's.
    PartitioningView of Partitioning,
    /// A service.
    ServiceView of Service,
    /// A call.
    CallView of Call,
    /// A queue.
    QueueView of Queue,
    /// A cache.
    CacheView of Cache,
    /// A shedding policy.
    ShedView of Shed,
    /// A limiter.
    LimiterView of Limiter,
    /// A finite resource.
    LimitView of ResourceLimit,
    /// A lock.
    LockView of Lock,
    /// A transaction.
    TransactionView of Transaction,
    /// An experiment.
    ExperimentView of Experiment,
    /// A load test.
    LoadTestView of LoadTest,
    /// A metric.
    MetricView of Metric,
    /// An alert.
    AlertView of Alert,
    /// A phase.
    PhaseView of Phase,
    /// A change.
    ChangeView of Change,
    /// A change path.
    ChangePathView of ChangePath,
}

views! {
    /// An operation of a dataset; `id` is the operation's.
    OperationView of Operation {
        /// The dataset.
        dataset: DatasetView<'a>,
        /// Its id.
        id: &'a Id,
    }
    /// The clock assumptions.
    ClockView of Clock {}
    /// Tracing of the whole system.
    ValidationView of Validation {}
    /// The head of the brief.
    HeadView of Head {}
    /// Zones and distances.
    TopologyView of Topology {}
}

/// Declares accessors: `name: Type = {field}` or `{table[Record].field}`, then the path below the entity.
#[doc(hidden)]
#[macro_export]
macro_rules! facts {
    ($View:ident of $Rec:ident { $( $name:ident : $ty:ty = { $($path:tt)+ } $text:literal ; )* }) => {
        impl $View<'_> {
            $(
                #[doc = concat!("`", $text, "`: the value used and where it comes from.")]
                pub fn $name(&self) -> Known<$ty> {
                    $crate::facts!(@get self, $Rec, $text, $($path)+)
                }
            )*
        }
    };
    (@get $s:ident, $Rec:ident, $text:literal, $f:ident) => {
        resolve_field($s.system(), $s.at.field($text), $s.raw.$f.as_ref(), Defaults::<$Rec>::$f)
    };
    (@get $s:ident, $Rec:ident, $text:literal, $a:ident [$A:ident] . $f:ident) => {{
        let stated = if let Some($A { $f: Some(value), .. }) = &$s.raw.$a { Some(value) } else { None };
        resolve_field($s.system(), $s.at.field($text), stated, Defaults::<$A>::$f)
    }};
    (@get $s:ident, $Rec:ident, $text:literal, $a:ident [$A:ident] . $b:ident [$B:ident] . $f:ident) => {{
        let stated = if let Some($A { $b: Some($B { $f: Some(value), .. }), .. }) = &$s.raw.$a { Some(value) } else { None };
        resolve_field($s.system(), $s.at.field($text), stated, Defaults::<$B>::$f)
    }};
}
