//! OVL-24: requests fail at the peak load in a simulation without any fault.

use super::simulated::{is_explained, overload_at_peak, with_changes, worded};
use crate::evaluation::rules::prelude::*;
use crate::evaluation::simulation::Fault;
use crate::evaluation::simulation::evidence::{Outcome, evidence};

rule!(
    "OVL-24" "fails-at-the-peak" Error Justified Overload, "requests fail at the peak without any fault", topic NoRecovery,
    breaks [Load]; looks_back
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let (grade, result, collapse) = match &evidence(w).at_peak {
        Some(Outcome::Fails(collapse)) => (Grade::Error, "fails at the peak without any fault", collapse),
        Some(Outcome::Near(collapse)) => {
            (Grade::Warning, "is within 10% of the load at which it fails without any fault", collapse)
        }
        _ => return,
    };
    let Some(at) = collapse.parts.first().filter(|_| !is_explained(rule, w, out, collapse, grade)) else { return };
    out.report_at(super::error_if(grade == Grade::Error), rule, &[at], out.trace(), |finding| {
        let Some(harm) = overload_at_peak(w, &[*at]) else {
            return worded(finding, w, &phrase!("in a simulation, the system {result}"), &Fault::none(), collapse);
        };
        // The run only confirms the arithmetic, so this gives the figures of the goal and of the tables.
        with_changes(finding.says(harm.text).because(harm.field), w, &Fault::none(), collapse)
            .advise("add capacity for that load")
    });
}
