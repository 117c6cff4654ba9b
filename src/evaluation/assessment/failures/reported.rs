//! The findings that report the harm in a row of the table of failures. "(risk 2)" and JSON both follow from these.

use super::{Harm, Kind, Row};
use crate::evaluation::assessment::risks::is_unsafe_repeat;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::Lacking;
use crate::evaluation::rules::wording::deepest_call;
use crate::evaluation::rules::{Concern, Finding, PromiseKind, STOPPED, Topic};

impl Row {
    pub fn shows_data_harm_of(&self, finding: &Finding, w: &System<'_>) -> bool {
        if !self.effect.is_tolerated {
            return false;
        }
        self.harms.iter().any(|harm| match harm {
            Harm::Lost(at) => is_about(finding, at) && self.loses_data_by(finding, w),
            // Replicas that lag are no cause where none is left.
            Harm::LostAll(at) => {
                let is_of_loss = matches!(finding.rule.topic, Topic::LostPlace | Topic::LostMachine);
                is_about(finding, at)
                    && self.loses_data_by(finding, w)
                    && (is_of_loss || !failures_of(finding, w).is_empty())
            }
            Harm::Twice(at) => is_about(finding, at) && is_unsafe_repeat(finding),
        })
    }

    fn loses_data_by(&self, finding: &Finding, w: &System<'_>) -> bool {
        let is_of_loss = match finding.rule.topic {
            Topic::LostPlace => true,
            // Surviving the loss of a machine would not save the data of a lost region.
            Topic::LostMachine => self.causes.iter().any(|(kind, _)| *kind != Kind::Region),
            _ => false,
        };
        (is_of_loss || finding.rule.breaks.contains(&PromiseKind::NoLoss))
            && self.causes.iter().any(|(kind, _)| bears_on(finding, *kind, w))
    }

    /// Whether a finding is about the part that is short of something here, or about its threads, limiters or pools.
    fn is_caused_by_limit_of(&self, finding: &Finding, w: &System<'_>) -> bool {
        let Some(culprit) = self.culprit.filter(|culprit| culprit.lacks != Lacking::Availability) else { return false };
        is_about(finding, &culprit.part) || finding.at.iter().any(|at| owner(at, w) == Some(culprit.part))
    }

    /// Whether the calls of a finding make users wait in this row.
    fn waits_by(&self, finding: &Finding) -> bool {
        let mut calls = finding.at.iter().filter(|at| at.kind == "call");
        if finding.rule.topic == Topic::LongWait {
            // A call that outlasts its caller wastes work, but users wait only for that caller.
            return calls.count() == 1;
        }
        calls.all(|call| self.retried.contains(call))
    }

    pub fn shows_user_harm_of(&self, finding: &Finding, w: &System<'_>) -> bool {
        // A part that lacks something at the peak still does so after a loss.
        let is_short = finding.rule.breaks.contains(&PromiseKind::Load) && self.is_caused_by_limit_of(finding, w);
        if self.is_peak() {
            return is_short;
        }
        self.causes.iter().any(|(kind, part)| match (kind, part) {
            (Kind::Hangs, Some(part)) => self.waits_by(finding) && waits_for(finding, part, w),
            (Kind::Machine, Some(part)) => {
                self.effect.is_harmful && is_about(finding, part) && stops(finding) && bears_on(finding, *kind, w)
            }
            (Kind::Instance | Kind::Zone | Kind::Region, _) => {
                let mut culprits = self.culprit.iter().map(|culprit| &culprit.part).chain(&self.further);
                let is_cause = culprits.any(|part| is_about(finding, part)) || self.is_caused_by_limit_of(finding, w);
                let is_of_loss =
                    finding.rule == &STOPPED || finding.rule.breaks.contains(&PromiseKind::of_failure(kind.mode()));
                self.effect.is_tolerated && (is_short || is_cause && is_of_loss && bears_on(finding, *kind, w))
            }
            _ => false,
        })
    }
}

fn is_about(finding: &Finding, entity: &FieldRef) -> bool {
    finding.at.iter().any(|at| at.kind == entity.kind && at.id == entity.id)
}

/// The service that has a limit or a limiter, or that makes a call.
pub(super) fn owner(at: &FieldRef, w: &System<'_>) -> Option<FieldRef> {
    let place = match at.kind {
        "limit" => w.limit(at.name())?.stated().service().as_ref()?.id,
        "limiter" => w.limiter(at.name())?.stated().on().as_ref()?.id,
        "call" => return Some(w.call(at.name())?.caller()?.at),
        _ => return None,
    };
    Some(w.service(&place).or_else(|| w.call(&place)?.caller())?.at)
}

/// Whether a finding is about the calls that wait for a part.
fn waits_for(finding: &Finding, part: &FieldRef, w: &System<'_>) -> bool {
    if !matches!(finding.rule.topic, Topic::RetryLoad | Topic::MultipliedRetries | Topic::LongWait) {
        return false;
    }
    let Some(call) = deepest_call(&finding.at, w) else { return false };
    // A stall holds the workers of a consumer, and so sends fewer calls.
    if finding.rule.topic == Topic::RetryLoad && call.caller().is_none_or(|s| s.only_consumes()) {
        return false;
    }
    call.callee().is_some_and(|callee| callee.at.id == part.id)
}

/// Whether a finding says that a part stops. A slow restore is about a failure that no row shows.
fn stops(finding: &Finding) -> bool {
    let is_of_restore = finding.trace.inputs.iter().any(|input| input.at.field == "backup.restore_time");
    finding.rule.concern == Concern::Outage && !finding.rule.breaks.is_empty() && !is_of_restore
}

/// The kinds of the stated failures that a finding has read.
fn failures_of(finding: &Finding, w: &System<'_>) -> Vec<PromiseKind> {
    let mut kinds = Vec::new();
    for at in finding.trace.inputs.iter().map(|input| &input.at).chain(&finding.paths) {
        if at.kind == "failure"
            && let Some(failure) = w.failure(at.name())
        {
            kinds.extend(failure.stated().mode().map(PromiseKind::of_failure));
        }
    }
    kinds
}

/// A finding about the loss of a region says nothing about that of a zone or a machine.
fn bears_on(finding: &Finding, kind: Kind, w: &System<'_>) -> bool {
    let own = PromiseKind::of_failure(kind.mode());
    !own.is_smaller_than(&failures_of(finding, w)) && !own.is_smaller_than(finding.rule.breaks)
}
