//! Intermediate results that several numbers share, calculated on first use.
//! A `System` never changes, so they need no invalidation.

use std::any::Any;
use std::hash::Hash;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use foldhash::{HashMap, HashSet};

use super::fact::{FieldRef, Known};
use super::provenance::Provenance;
use super::wait::{Wait, Waiting};
use crate::model::brief::refs::{Ref, ToZone};
use crate::model::brief::{Fraction, Id, NoneWord, Or, Span};

/// A cell for a result of a higher layer, whose type this layer cannot name.
#[derive(Debug, Default)]
pub(crate) struct AnyCell(OnceLock<Box<dyn Any + Send + Sync>>);

impl AnyCell {
    pub fn is_set(&self) -> bool {
        self.0.get().is_some()
    }

    /// The result, calculated on first use. All callers must use the same type.
    pub fn get_or_init<T: Any + Send + Sync>(&self, make: impl FnOnce() -> T) -> &T {
        let value = self.0.get_or_init(|| Box::new(make()));
        value.downcast_ref().unwrap_or_else(|| unreachable!("another type is kept here"))
    }

    /// The same for one of many results. `make` runs without the lock, so it may ask for others.
    pub fn get_or_insert<K, V>(&self, key: K, make: impl FnOnce() -> V) -> V
    where
        K: Any + Send + Hash + Eq,
        V: Any + Send + Clone,
    {
        let all = || self.get_or_init(Mutex::<HashMap<K, V>>::default).lock().unwrap_or_else(PoisonError::into_inner);
        let known = all().get(&key).cloned();
        known.unwrap_or_else(|| {
            let value = make();
            all().insert(key, value.clone());
            value
        })
    }
}

/// The results that depend on the time which a `System` may spend on searches and simulations.
#[derive(Debug, Default)]
pub(crate) struct Searches {
    /// The claims with the results of their model checks.
    pub claims: AnyCell,
    /// The invariants with the results of their search.
    pub flows: AnyCell,
    /// The verdict on the phases of a change.
    pub course: AnyCell,
    /// The results of the simulated faults.
    pub simulated: AnyCell,
}

/// The results that depend on the brief alone, so that each `System` of it can share them. Lists follow the order of the file.
#[derive(Debug, Default)]
pub(crate) struct Memo {
    /// The replicas of each dataset.
    pub copies: AnyCell,
    /// The shortest wait above each service.
    pub waiting: OnceLock<Waiting>,
    /// The hard dependencies of each workload.
    pub dependencies: AnyCell,
    /// For each dataset, the outcome of each case of the tolerated failures.
    pub outcomes: AnyCell,
    /// The parts and all arrows between them.
    pub network: OnceLock<super::network::Network>,
    /// That graph as numbers.
    pub served: AnyCell,
    /// The requests that are served without a failure.
    pub healthy: AnyCell,
    /// The effect of each loss on each dataset.
    pub strikes: AnyCell,
    /// The cases of each failure.
    pub worlds: AnyCell,
    /// The result of each tolerated failure.
    pub tolerance: AnyCell,
    /// The least time of a request, for each latency objective.
    pub request_times: AnyCell,
    /// The estimated time of the requests of each workload.
    pub budgets: AnyCell,
    /// The proven p99 of each call.
    pub call_tails: AnyCell,
    /// The estimated p99 of the callee of each call.
    pub callee_tails: AnyCell,
    /// The entities that the steps of flows use.
    pub uses: OnceLock<Vec<super::flows::Use>>,
    /// The share of its deadline that each call gets.
    pub allotment: AnyCell,
    /// The maximum duration of each call, with its inputs.
    pub waits: OnceLock<Vec<Option<(Wait, Provenance)>>>,
    /// The queues, limiters and caches at each service and call.
    pub attached: OnceLock<super::attached::Attached>,
    /// The services that take messages from a broker.
    pub consumers: OnceLock<HashSet<FieldRef>>,
    /// The time in flight of a request at each service.
    pub held: OnceLock<super::held::InFlight>,
    /// The time that calls without a stated order can add to that.
    pub unordered: OnceLock<Vec<Option<super::unordered::Unordered>>>,
    /// The loads behind limiters, pools and queues.
    pub admitted: OnceLock<super::load::Admitted>,
    /// The load of each service against its capacity.
    pub loads: OnceLock<Vec<super::load::ServiceLoad>>,
    /// The table of calls.
    pub call_rows: AnyCell,
    /// The table of capacity.
    pub sizing: AnyCell,
    /// The checks in their scenarios, and the same with the changes.
    pub worksheet: AnyCell,
    pub changed_worksheet: AnyCell,
    /// The table of limits.
    pub limits: AnyCell,
    /// The findings that the author has dismissed. A copy of the brief with other texts shares them.
    pub dismissed: Arc<AnyCell>,
    /// The defaults of the stack, and the results of the brief with all of them confirmed.
    pub presumed: OnceLock<Vec<super::stack::Presumed>>,
    pub with_defaults: AnyCell,
    /// By call, the default timeout of its library or proxy.
    pub client_timeouts: OnceLock<HashMap<Id, Or<Span, NoneWord>>>,
    /// The zones of each service.
    pub placements: OnceLock<Vec<Option<Vec<Id>>>>,
    /// The outcome of each event for each dataset.
    pub events: AnyCell,
    /// For each workload, the requests that each service gets per user request; None where the calls form a cycle.
    pub calls_of_one: OnceLock<Option<Vec<Vec<f64>>>>,
    /// The availability of each zone, by its name.
    pub zones: OnceLock<HashMap<Id, Known<Fraction>>>,
    /// The name of every zone, `eu/a`, in the order of the file.
    pub zone_names: OnceLock<Vec<Id>>,
    /// The zones of the first region, which are the default placement of a service.
    pub home: OnceLock<Option<Vec<Ref<ToZone>>>>,
}
