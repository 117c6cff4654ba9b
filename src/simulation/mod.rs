//! Whether a system recovers after a fault, up to which load, and with which change. `reference/simulate.md` gives the semantics.
//!
//! `build` turns a `System` into the plain model of `engine`, `effects` turns a fault into a plan, and `experiment` runs both.

pub(crate) mod bars;
mod build;
mod catalogue;
mod cause;
mod collapse;
mod effects;
pub mod engine;
mod experiment;
mod fault;
mod fixes;
mod load_limit;
mod measured;
mod options;
mod parallel;
mod scenario;
mod stability;
mod study;
mod timeline;

pub use catalogue::{default_faults, faults_for};
pub(crate) use collapse::Collapse;
pub use fault::{Fault, Kind, kinds_help};
pub use fixes::{Fix, fixes};
pub use load_limit::{LoadLimit, highest_load};
pub use measured::Measured;
pub use options::{Control, Error, Options, parse_rate, parse_span};
pub use scenario::{Scenario, Verdict, simulate};
pub use stability::StabilityMap;
pub use study::{Request, Study, study};
pub use timeline::{PartSeries, Timeline};

/// A rate or a count with three significant digits.
pub(crate) fn amount(x: f64) -> String {
    use crate::brief::units::{show_number, significant};
    show_number(significant(x))
}

/// A measured rate or count with two significant digits, which is the accuracy of one run.
pub(crate) fn about(x: f64) -> String {
    let step = 10_f64.powf(x.max(1.0).log10().floor() - 1.0);
    amount((x / step).round() * step)
}

/// A share in whole per cent.
pub(crate) fn percent(share: f64) -> String {
    format!("{:.0}%", share * 100.0)
}

/// A measured time, no more exact than the runs: "14s", "2min".
pub(crate) fn roughly(ms: f64) -> String {
    match ms / 1000.0 {
        s if s < 100.0 => format!("{}s", s.ceil()),
        s if s < 6000.0 => format!("{}min", (s / 60.0).round()),
        s => format!("{}h", (s / 3600.0).round()),
    }
}
