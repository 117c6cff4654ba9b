//! The instances that an autoscaler runs for a steady load.

use crate::evaluation::numbers::prelude::*;

/// The default of `scaling.target`.
const USUAL_TARGET: f64 = 0.7;

/// It watches the utilisation, and not the threads or the pools.
#[derive(Debug, Clone, Copy)]
pub(super) struct Autoscaler {
    least: f64,
    most: f64,
    /// The rate of one instance at the target utilisation.
    each_per_s: f64,
}

impl Autoscaler {
    /// `None` without the capacity, which decides how many instances run.
    pub fn of(s: &ServiceView<'_>) -> Option<Self> {
        let stated = s.stated();
        let (least, most) = stated.replicas().zip(*stated.max_replicas()).filter(|(now, most)| now < most)?;
        let capacity = stated.capacity().map(Rate::get).filter(|per_s| *per_s > 0.0)?;
        let target = stated.scaling().as_ref().and_then(|own| own.target).map_or(USUAL_TARGET, Fraction::get);
        Some(Self { least: least as f64, most: most as f64, each_per_s: target * capacity / least as f64 })
    }

    /// The share of its most instances that run at a rate.
    pub fn running(self, per_s: f64) -> f64 {
        (per_s / self.each_per_s - 1e-9).ceil().clamp(self.least, self.most) / self.most
    }
}
