//! The evidence that the system comes back after a failure that it tolerates.

use super::judge::Evidence;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{Subject, sizing};
use crate::evaluation::rules::NO_RECOVERY;
use crate::evaluation::simulation::evidence::{Outcome, Tried, evidence};
use crate::model::system::load::exceeds;
use crate::text::number::{per_s, roughly, whole_percent};

fn waiting_for<'a>(fields: impl IntoIterator<Item = &'a FieldRef>) -> Provenance {
    let mut t = Provenance::new();
    for field in fields {
        t.wait_for(*field);
    }
    t
}

/// `is_subject` says that the promise is about the recovery itself, so that all its inputs have to be stated.
fn of_fault(w: &System<'_>, tried: &Tried, is_subject: bool) -> Evidence {
    let lacks = waiting_for(tried.lacks.iter().filter(|_| is_subject));
    match &tried.outcome {
        Outcome::Fails(collapse) if !collapse.is_passing => {
            let calls = collapse.parts.iter().filter_map(|at| at.id).flat_map(|id| w.calls_to(id.text())).map(|c| c.at);
            let text = phrase!("if {}, it does not recover", tried.fault.in_words());
            let entities = collapse.parts.iter().copied().chain(calls).collect_vec();
            Evidence::Refuted { text, inputs: Provenance::new(), rule: &NO_RECOVERY, entities }
        }
        Outcome::Fails(_) | Outcome::Near(_) => Evidence::NoMethod(phrase!(
            "its recovery is too near the limit for a short simulation; run `dsbench simulate`"
        )),
        Outcome::Unconfirmed(_) => {
            Evidence::NoMethod(phrase!("a short simulation ends before it recovers; run `dsbench simulate`"))
        }
        Outcome::Open(fields) if is_subject => Evidence::pending(waiting_for(fields)),
        // Most clients have a timeout and retry it, so a recovery that may depend on the opposite shows nothing.
        Outcome::Open(fields) => {
            // A consumer takes no new message while it waits, so only its stated retries add load.
            let adds_load = |at: &&FieldRef| {
                w.call(at.name())
                    .is_some_and(|call| call.retries() || call.caller().is_some_and(|s| !s.only_consumes()))
            };
            let of_retries = fields.iter().filter(|at| matches!(at.field, "retry_on" | "timeout"));
            Evidence::pending(waiting_for(of_retries.filter(adds_load)))
        }
        Outcome::NotChecked(why) if is_subject => Evidence::NoMethod(why.as_str().into()),
        Outcome::Recovers(ms, thanks_to) if is_subject => {
            let time = if *ms > 0.0 { phrase!("within {}", roughly(*ms)) } else { phrase!("at once") };
            let reason = thanks_to.as_ref().map(|words| phrase!(", only because of {words}")).unwrap_or_default();
            // The backlog of the whole outage takes longer than that of a short run.
            let mut rows =
                sizing(w).rows.iter().filter(|row| row.failure.is_some_and(|at| tried.failures.contains(&at)));
            let is_cut = rows.any(|row| matches!(row.subject, Subject::Outage(ms) if ms > tried.fault.length_ms));
            let length =
                if is_cut { phrase!(" of its first {}", roughly(tried.fault.length_ms)) } else { Phrase::new() };
            Evidence::Shown(phrase!("a simulation{length} recovers {time}{reason}"), lacks)
        }
        Outcome::Fits(worst) if is_subject => Evidence::Shown(
            phrase!("afterwards retries can raise the utilisation to at most {}", whole_percent(*worst)),
            lacks,
        ),
        _ => Evidence::pending(Provenance::new()),
    }
}

/// Without a simulation, retries have to fit the capacity of the services that a failure strikes.
fn by_arithmetic(failure: &FailureView<'_>) -> Evidence {
    let w = failure.system();
    let overloaded = |s: ServiceView<'_>| {
        let load = s.worst_load(w.graph.loads.as_ref()?.budgeted[w.graph.index[s.id]]);
        // The sender of a message does not notice the failure of its consumer.
        let is_retried = w.calls_to(s.id).any(|call| call.broker().is_none());
        let most = s.load().capacity.filter(|most| exceeds(load, *most) && is_retried)?;
        let (load, most) = (per_s(load), per_s(most));
        Some(phrase!("retries raise the load of {} to {load}, above its {most}; run `dsbench simulate`", s.id))
    };
    let mut struck = w.services().filter(|s| failure.stated().scope().is_none() || failure.names(&s.at));
    struck.find_map(overloaded).map_or_else(|| Evidence::pending(Provenance::new()), Evidence::NoMethod)
}

/// An overload needs this evidence. For other failures, the simulation can only add to theirs or refute it.
pub(super) fn after(failure: &FailureView<'_>, mode: FailureMode) -> Evidence {
    let (w, is_dependency) = (failure.system(), matches!(mode, FailureMode::DepDown | FailureMode::DepSlow));
    let one = |tried: &Tried| {
        let is_measured = is_dependency && tried.lacks.is_empty() && !matches!(tried.outcome, Outcome::Fits(_));
        let found = of_fault(w, tried, mode == FailureMode::Overload || is_measured);
        let decides = matches!(tried.outcome, Outcome::Fails(_) | Outcome::Near(_) | Outcome::Recovers(..));
        match &tried.outcome {
            _ if is_dependency && !decides && !is_measured => found.and(by_arithmetic(failure)),
            // Neither arithmetic nor a run cleared it. Once another fault has shown a collapse, that is the finding.
            Outcome::NotChecked(why) if evidence(w).collapses().next().is_none() => {
                Evidence::NoMethod(why.as_str().into())
            }
            _ => found,
        }
    };
    let own = evidence(w).faults.iter().filter(|tried| tried.failures.contains(&failure.at));
    own.map(one).reduce(Evidence::and).unwrap_or_else(|| match mode {
        FailureMode::Overload => Evidence::NoMethod(phrase!("it needs a full simulation; run `dsbench simulate`")),
        _ if is_dependency => by_arithmetic(failure),
        _ => Evidence::pending(Provenance::new()),
    })
}
