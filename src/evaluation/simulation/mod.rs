//! Whether a system recovers after a fault, up to which load, and with which change. `reference/simulate.md` gives the semantics.
//!
//! `build` turns a `System` into the plain model of the engine in `core`, `effects` turns a fault into a plan, and `experiment` runs both.
//! `study` is the work of the command, and `evidence` the bounded part of it that every verdict includes.

mod backlog;
pub(crate) mod bars;
mod build;
mod catalogue;
mod cause;
mod changes;
mod dependence;
mod effects;
pub mod engine;
pub(crate) mod evidence;
mod experiment;
mod fault;
mod fixes;
mod load_limit;
mod measured;
mod options;
mod protections;
mod risk;
mod scenario;
mod stability;
mod study;
mod timeline;
mod wording;

pub use catalogue::{default_faults, faults_for};
pub use fault::{Fault, Kind, kinds_help};
pub use fixes::{Fix, fixes};
pub use load_limit::{LoadLimit, highest_load};
pub use measured::Measured;
pub use options::{Control, Error, Options, parse_rate, parse_span};
pub use scenario::{Scenario, Verdict, simulate};
pub use stability::StabilityMap;
pub use study::{Request, Study, study};
pub(crate) use study::{Stage, study_in_stages, worst_scenario};
pub use timeline::{PartSeries, Timeline};

/// The model of a system as text, to see whether a change of the brief reaches it.
#[cfg(test)]
pub(crate) fn model_text(system: &crate::model::system::System<'_>) -> String {
    build::Design::new(system).map_or_else(|_| String::new(), |design| format!("{:?}", design.model))
}
