//! The load at which a check reaches its limit.

use dsbench_arithmetic::{Calculation, Test};

use super::facts::Facts;

/// The search stays within these multiples of the peak.
const LOWEST: f64 = 1e-4;
const HIGHEST: f64 = 1e6;

/// The relative width at which it ends.
const PRECISION: f64 = 1e-7;

/// The multiple of the peak up to which a test holds, nearest to the load of the scenario. `None` if no load decides it.
pub(super) fn reached_at(facts: &Facts<'_>, test: &Test, usage: f64) -> Option<f64> {
    let holds = |load: f64| match Calculation::new(&facts.at_load(load)).sides(test) {
        Ok([need, limit]) => !need.exceeds(&limit),
        Err(_) => false,
    };
    // Most needs are proportional to the load.
    let guess = facts.load() / usage;
    if (LOWEST..HIGHEST).contains(&guess) && holds(guess) && !holds(guess * (1.0 + PRECISION)) {
        return Some(guess);
    }
    let start = facts.load().clamp(LOWEST, HIGHEST);
    let mut low = start;
    let mut high = start;
    if usage > 1.0 {
        while !holds(low) {
            (low, high) = (low / 4.0, low);
            if low < LOWEST {
                return None;
            }
        }
    } else {
        while holds(high) {
            (low, high) = (high, high * 4.0);
            if high > HIGHEST {
                return None;
            }
        }
    }
    while high > low * (1.0 + PRECISION) {
        let middle = (low * high).sqrt();
        if holds(middle) { low = middle } else { high = middle }
    }
    Some(low)
}
