//! The steps of a load test: their rates, their lengths, and which of them must meet the objectives.

use serde_json::{Value, json};

use crate::documents::generate::syntax::{rounded, time};
use crate::model::brief::LoadTestShape;
use crate::text::number::{per_s_grouped, show_short};

/// The share of an overload that k6 may drop while it adds virtual users.
const OVERLOAD_MAY_DROP: f64 = 0.2;

/// The load of a test over time.
pub(super) struct Profile {
    pub shape: LoadTestShape,
    /// The highest load, relative to the peak.
    pub multiple: f64,
    pub length_ms: f64,
    /// Whether the highest load may break the objectives, as long as the system recovers.
    pub probe: bool,
}

pub(super) struct Step {
    name: &'static str,
    /// Requests per second at its start and at its end.
    rates: (f64, f64),
    length_ms: f64,
    role: Role,
}

#[derive(Clone, Copy, PartialEq)]
enum Role {
    /// Must meet the objectives.
    Judged,
    /// Must only be sent.
    Overload,
    /// Leaves time for caches to fill or queues to drain.
    Transition,
}

impl Profile {
    /// The steps for a peak rate. A spike lasts as long as a burst of the workload.
    pub(super) fn steps(&self, peak: f64, burst_ms: f64) -> Vec<Step> {
        let step = |name, rates, share: f64, role| Step { name, rates, length_ms: self.length_ms * share, role };
        let (high, ramp) = (peak * self.multiple, self.shape == LoadTestShape::Ramp);
        if self.multiple <= 1.0 {
            let warm_up = if ramp { 0.5 } else { 0.1 };
            return vec![
                step("warm_up", (0.0, high), warm_up, Role::Transition),
                step("load", (high, high), 1.0 - warm_up, Role::Judged),
            ];
        }
        let raised = if self.shape == LoadTestShape::Spike { (burst_ms / self.length_ms).min(0.3) } else { 0.3 };
        let (name, role) = if self.probe { ("overload", Role::Overload) } else { ("above_peak", Role::Judged) };
        vec![
            step("warm_up", (0.0, peak), 0.1, Role::Transition),
            step("peak", (peak, peak), 0.2, Role::Judged),
            step(name, (if ramp { peak } else { high }, high), raised, role),
            step("settle", (peak, peak), 0.2, Role::Transition),
            step("recovery", (peak, peak), 0.5 - raised, Role::Judged),
        ]
    }
}

impl Step {
    pub(super) fn plan(&self) -> Value {
        let mut plan = json!({
            "name": self.name,
            "seconds": rounded(self.length_ms / 1000.0),
            "startRate": rounded(self.rates.0),
            "rate": rounded(self.rates.1),
            "judged": self.role == Role::Judged,
        });
        match self.role {
            Role::Judged => plan["mayDrop"] = 0.into(),
            Role::Overload => plan["mayDrop"] = OVERLOAD_MAY_DROP.into(),
            Role::Transition => {}
        }
        plan
    }

    pub(super) fn in_words(&self) -> String {
        let how = if self.rates.0 == self.rates.1 { "at" } else { "rising to" };
        let role = match self.role {
            Role::Judged => ", judged".to_owned(),
            Role::Overload => {
                format!("; requests may fail, but k6 must send {}%", show_short(100.0 - OVERLOAD_MAY_DROP * 100.0))
            }
            Role::Transition => String::new(),
        };
        format!("{}: {} {how} {}{role}", self.name, time(self.length_ms), per_s_grouped(self.rates.1))
    }
}
