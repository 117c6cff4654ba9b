//! Burn-rate alerts that fit an objective and its window.

use crate::evaluation::rules::prelude::*;
use crate::formulas::alert_windows::{AlertPair, fitting_pairs};
use crate::formulas::slo::max_burn;

/// The standard pairs of the SRE Workbook, scaled to a window, without those that cannot fire.
pub(super) fn fitting(objective: f64, window: f64) -> Vec<AlertPair> {
    let most = max_burn(objective).unwrap_or(f64::MAX);
    fitting_pairs(window).unwrap_or_default().into_iter().filter(|p| p.threshold < most).collect_vec()
}

/// A burn rate as a brief states it.
pub(super) fn rounded(burn: f64) -> f64 {
    (burn * 100.0).round() / 100.0
}

/// The pairs as a value of `alert_pairs`.
pub(super) fn value(pairs: &[AlertPair]) -> Value {
    let row = |p: &AlertPair| {
        table([
            ("burn", Value::from(rounded(p.threshold))),
            ("long", Value::from(Span::natural(p.long_ms).to_string())),
            ("short", Value::from(Span::natural(p.short_ms).to_string())),
            ("budget", Value::from(percent(p.budget_share))),
        ])
    };
    Value::Array(pairs.iter().map(row).collect_vec())
}
