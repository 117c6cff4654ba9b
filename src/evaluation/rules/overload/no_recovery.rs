//! OVL-23: the system does not recover from a fault in a simulation.

use super::simulated::{is_explained, worded};
use crate::evaluation::rules::prelude::*;
use crate::evaluation::simulation::evidence::{Outcome, evidence};
use crate::order::Order;

rule!("OVL-23" "no-recovery" Error Justified Overload, "the system does not recover from a fault", topic NoRecovery; looks_back);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut all = Vec::new();
    for tried in &evidence(w).faults {
        all.extend(match &tried.outcome {
            Outcome::Fails(collapse) if collapse.is_passing => {
                Some((Grade::Warning, "takes more than 5min to recover", tried, collapse))
            }
            Outcome::Fails(collapse) => Some((Grade::Error, "does not recover", tried, collapse)),
            Outcome::Near(collapse) => {
                Some((Grade::Warning, "is within 10% of the load at which it does not recover", tried, collapse))
            }
            Outcome::Unconfirmed(collapse) => {
                Some((Grade::Warning, "may not recover (a short run near the peak did not)", tried, collapse))
            }
            _ => None,
        });
    }
    all.order_by_key(|(grade, ..)| *grade);
    for (grade, result, tried, collapse) in all {
        let Some(at) = collapse.parts.first().filter(|_| !is_explained(rule, w, out, collapse, grade)) else {
            continue;
        };
        out.report_at(super::error_if(grade == Grade::Error), rule, &[at], out.trace(), |finding| {
            worded(finding, w, &phrase!("if {}, the system {result}", tried.fault.in_words()), &tried.fault, collapse)
        });
    }
}
