//! Metrics, alerts and traces (OBS).

mod late_alert;
mod retries;
mod silent_failure;
mod trace;
mod unmonitored;

use super::Rule;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] =
    &[&trace::RULE, &retries::RULE, &silent_failure::RULE, &unmonitored::RULE, &late_alert::RULE];
