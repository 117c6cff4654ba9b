//! Whether a system recovers after a fault, up to which load, and with which change. `reference/simulate.md` gives the semantics.
//!
//! `build` turns a `System` into the plain model of `engine`, `effects` turns a fault into a plan, and `experiment` runs both.

pub(crate) mod bars;
mod build;
mod catalogue;
mod cause;
mod collapse;
mod effects;
mod experiment;
mod fault;
mod fixes;
mod load_limit;
mod measured;
mod options;
mod scenario;
mod stability;
mod study;
mod timeline;

pub use catalogue::{default_faults, faults_for};
pub(crate) use collapse::Collapse;
pub use dsbench_core::simulation::engine;
pub use fault::{Fault, Kind, kinds_help};
pub use fixes::{Fix, fixes};
pub use load_limit::{LoadLimit, highest_load};
pub use measured::Measured;
pub use options::{Control, Error, Options, parse_rate, parse_span};
pub use scenario::{Scenario, Verdict, simulate};
pub use stability::StabilityMap;
pub use study::{Request, Study, study};
pub use timeline::{PartSeries, Timeline};

/// The model of a system as text, to see whether a change of the brief reaches it.
#[cfg(test)]
pub(crate) fn model_text(system: &crate::system::System<'_>) -> String {
    build::Design::new(system).map_or_else(|_| String::new(), |design| format!("{:?}", design.model))
}
