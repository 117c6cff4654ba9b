//! The engine with the input types of earlier releases, which programs build field by field.

pub use dsbench_simulation::{Counts, LAST_SECONDS, Log, StationLog, Stop, Tally};

/// Simulates one run. The same arguments always give the same result.
pub fn run(model: &model::Model, plan: &model::Plan, seed: u64, cancelled: &dyn Fn() -> bool) -> Result<Log, Stop> {
    dsbench_simulation::run(&model.into(), &plan.into(), seed, cancelled)
}

pub mod model {
    use dsbench_simulation::model as full;
    pub use full::{
        Backoff, Balancing, Breaker, Broker, Budget, Cache, Deadline, Dependency, Discipline, Ejection, Failure, Gate,
        Guards, Hedge, Jitter, Limit, NEVER, Pool, SECOND, Time, UNLIMITED, Use, time,
    };

    /// A struct with some fields of its namesake, and the conversions between the two; `$rest` has the other fields.
    macro_rules! part_of {
        ($name:ident, $rest:expr, { $($field:ident: $type:ty),* }) => {
            #[derive(Debug, Clone, PartialEq)]
            pub struct $name { $(pub $field: $type),* }

            impl From<&$name> for full::$name {
                fn from(own: &$name) -> Self {
                    Self { $($field: own.$field.clone(),)* ..$rest }
                }
            }

            impl From<full::$name> for $name {
                fn from(all: full::$name) -> Self {
                    Self { $($field: all.$field),* }
                }
            }
        };
    }

    part_of!(Workload, Default::default(), {
        entry: usize, per_s: f64, deadline: Time, cv: f64, entry_work: f64, measured: bool, uses: Vec<Use>
    });
    part_of!(Station, Default::default(), {
        replicas: u32, servers: u32, service_time: Time, bound: u32, shed_from: u32, discipline: Discipline, max_age: Time,
        drops_abandoned: bool, balancing: Balancing, gates: Vec<Gate>, broker: Option<Broker>, calls: Vec<usize>
    });
    part_of!(Call, full::Call::to(0), {
        to: usize, dependency: Dependency, selector: u32, cache: Option<usize>, timeout: Time, attempts: u32,
        retry_on: Vec<Failure>, backoff: Backoff, deadline: Deadline, cancels: bool, hedge: Option<Hedge>, clients: u32,
        guards: Guards
    });

    impl Default for Station {
        fn default() -> Self {
            full::Station::default().into()
        }
    }

    impl Station {
        pub fn capacity(&self) -> Option<f64> {
            full::Station::from(self).capacity()
        }
    }

    impl Call {
        pub fn to(station: usize) -> Self {
            full::Call::to(station).into()
        }
    }

    #[derive(Debug, Clone, Default, PartialEq)]
    pub struct Model {
        pub stations: Vec<Station>,
        pub calls: Vec<Call>,
        pub caches: Vec<Cache>,
        pub workloads: Vec<Workload>,
    }

    impl From<&Model> for full::Model {
        fn from(own: &Model) -> Self {
            Self {
                stations: own.stations.iter().map(Into::into).collect(),
                calls: own.calls.iter().map(Into::into).collect(),
                caches: own.caches.clone(),
                workloads: own.workloads.iter().map(Into::into).collect(),
            }
        }
    }

    #[derive(Debug, Clone, Copy, PartialEq)]
    pub struct Disturbance {
        pub from: Time,
        pub until: Time,
        pub effect: Effect,
    }

    #[derive(Debug, Clone, Copy, PartialEq)]
    pub enum Effect {
        Station(usize, Harm),
        Load(usize, f64),
        Cold(usize),
    }

    #[derive(Debug, Clone, Copy, PartialEq)]
    pub enum Harm {
        Capacity(f64),
        Slow(f64),
        Fails(f64, Failure),
        Silent(f64),
        Lost(u32),
        Avoided(u32),
    }

    impl From<&Disturbance> for full::Disturbance {
        fn from(own: &Disturbance) -> Self {
            let harm = |harm| match harm {
                Harm::Capacity(left) => full::Harm::Capacity(left),
                Harm::Slow(factor) => full::Harm::Slow(factor),
                Harm::Fails(share, failure) => full::Harm::Fails(share, failure),
                Harm::Silent(share) => full::Harm::Silent(share),
                Harm::Lost(replicas) => full::Harm::Lost(replicas),
                Harm::Avoided(replicas) => full::Harm::Avoided(replicas),
            };
            let effect = match own.effect {
                Effect::Station(station, own) => full::Effect::Station(station, harm(own)),
                Effect::Load(workload, factor) => full::Effect::Load(workload, factor),
                Effect::Cold(cache) => full::Effect::Cold(cache, 1.0),
            };
            Self { from: own.from, until: own.until, effect }
        }
    }

    #[derive(Debug, Clone, PartialEq)]
    pub struct Plan {
        pub disturbances: Vec<Disturbance>,
        pub fault: (Time, Time),
        pub seconds: u32,
        pub may_end_from: Option<u32>,
        pub max_events: u64,
        pub max_in_flight: usize,
    }

    impl From<&Plan> for full::Plan {
        fn from(own: &Plan) -> Self {
            let Plan { fault, seconds, may_end_from, max_events, max_in_flight, .. } = *own;
            let disturbances = own.disturbances.iter().map(Into::into).collect();
            Self { disturbances, fault, seconds, may_end_from, may_fail_from: None, max_events, max_in_flight }
        }
    }
}
