//! The load of each part. Rules, numbers, the map, the document and the simulation all read it here.
//!
//! [`Routes`] has the calls that one request makes, and [`walk`] carries rates along them. The loads at the peak, the table
//! of capacity and the table of failures differ only in the [`Limits`] that they give to that walk.

mod admitted;
mod ceilings;
mod routes;
mod service;
mod uses;
mod walk;

pub(crate) use admitted::{Admitted, Load};
pub(crate) use routes::{Routes, Source};
pub(crate) use service::ServiceLoad;
pub(crate) use uses::Use;
pub(crate) use walk::{Limits, Rates, walk};

/// Whether a value is above a limit by more than the error of binary fractions.
pub(crate) fn exceeds(value: f64, limit: f64) -> bool {
    value > limit * (1.0 + 1e-9)
}
