//! The findings that report the harm in a row of the table of failures. "(risk 2)" and JSON both follow from these.

use super::{Harm, Kind, Row};
use crate::evaluation::assessment::risks::is_unsafe_repeat;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Culprit, Lacking, Model};
use crate::evaluation::promises::{Promises, State};
use crate::evaluation::rules::wording::deepest_call;
use crate::evaluation::rules::{Finding, PromiseKind, STOPPED, TAKES_ALL_THREADS, Topic};

impl Row {
    pub fn shows_data_harm_of(&self, finding: &Finding, w: &System<'_>) -> bool {
        self.effect.is_tolerated && self.has_data_harm_of(finding, w)
    }

    /// Whether it is printed from the same calculation as a finding, whatever the goals are.
    pub(super) fn repeats(&self, finding: &Finding, w: &System<'_>) -> bool {
        let rule = finding.rule;
        let is_of_failure = |kind: Kind| {
            let is_of_loss = rule == &STOPPED || rule.breaks.contains(&PromiseKind::of_failure(kind.mode()));
            is_of_loss && kind != Kind::Down && bears_on(finding, kind, w)
        };
        let is_same = |cause: &Culprit| {
            let is_short = !matches!(cause.lacks, Lacking::Availability | Lacking::Failover);
            reports(finding, cause, w)
                && (is_short && rule.breaks.contains(&PromiseKind::Load)
                    || self.causes.iter().any(|(kind, _)| is_of_failure(*kind)))
        };
        self.waits_by(finding, w)
            || self.has_data_harm_of(finding, w)
            || self.culprit.iter().chain(&self.further).any(is_same)
    }

    fn has_data_harm_of(&self, finding: &Finding, w: &System<'_>) -> bool {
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

    /// Whether a finding reports the requests that fail or wait: it is about a cause of the row, and about its failure.
    pub fn shows_user_harm_of(&self, finding: &Finding, promises: &Promises, w: &System<'_>) -> bool {
        if self.waits_by(finding, w) {
            return true;
        }
        let is_reported = |cause: &&Culprit| reports(finding, cause, w) && !self.assumes_spread_of(&cause.part, w);
        let mut causes = self.culprit.iter().chain(&self.further).filter(is_reported).peekable();
        if causes.peek().is_none() {
            return false;
        }
        // A part that lacks something at the peak still does so after a loss. No size is enough for a hang.
        let is_short = causes.any(|cause| cause.lacks != Lacking::Availability)
            && self.causes.iter().all(|(kind, _)| !matches!(kind, Kind::Hangs | Kind::Down));
        let mut citing = promises.broken_by(finding.rule.id, &finding.at);
        is_short && citing.any(|promise| promise.kind == PromiseKind::Load)
            || self.causes.iter().any(|(kind, _)| self.is_cited_for(*kind, finding, promises, w))
    }

    /// Whether it is about a place, and only assumes what an optional service loses there. The finding on that service
    /// is then sized for one lost instance, and its fix can leave the row as it is.
    fn assumes_spread_of(&self, part: &FieldRef, w: &System<'_>) -> bool {
        let Some(service) = w.service(part.name()).filter(|service| service.at == *part) else { return false };
        let is_optional = w.network().part(part).is_some_and(|part| !Model::of(w).is_needed[part]);
        is_optional && !service.placement().stated() && self.causes.iter().any(|(_, struck)| struck.is_none())
    }

    /// A broken goal has chosen the findings for its failure, and the row cites no others. Without one, the rule says
    /// which losses it is about.
    fn is_cited_for(&self, kind: Kind, finding: &Finding, promises: &Promises, w: &System<'_>) -> bool {
        let promised = PromiseKind::of_failure(kind.mode());
        let mut has_broken_goal = false;
        for (_, at) in self.goals.iter().filter(|(own, _)| *own == kind) {
            let Some(goal) = promises.of(promised, at).filter(|goal| goal.state == State::Broken) else { continue };
            if goal.findings.iter().any(|cited| cited.id() == (finding.rule.id, &finding.at[..])) {
                return true;
            }
            has_broken_goal = true;
        }
        let is_expected = match kind {
            Kind::Machine => true,
            Kind::Instance | Kind::Zone | Kind::Region => self.effect.is_tolerated,
            _ => false,
        };
        let is_of_loss = finding.rule == &STOPPED || finding.rule.breaks.contains(&promised);
        !has_broken_goal && is_expected && is_of_loss && bears_on(finding, kind, w)
    }

    /// Whether the calls of a finding make users wait for a part that hangs. Briefs seldom have a goal for that.
    fn waits_by(&self, finding: &Finding, w: &System<'_>) -> bool {
        let mut calls = finding.at.iter().filter(|at| at.kind == "call");
        let are_its_calls = match finding.rule.topic {
            // A call that outlasts its caller wastes work, but users wait only for that caller.
            Topic::LongWait => calls.count() == 1,
            Topic::RetryLoad | Topic::MultipliedRetries => calls.all(|call| self.retried.contains(call)),
            _ => false,
        };
        are_its_calls && awaited(finding, w).is_some_and(|callee| self.hangs(callee))
    }

    fn hangs(&self, name: Id) -> bool {
        self.causes.iter().any(|(kind, part)| *kind == Kind::Hangs && part.is_some_and(|part| part.id == Some(name)))
    }

    /// Whether the text of a finding that it cites has its arithmetic too. That of an instance or a place can be about
    /// another failure, and one on a deadline or on retries does not count threads.
    pub fn is_explained_by(&self, finding: &Finding) -> bool {
        let is_explained = |(kind, part): &(Kind, Option<FieldRef>)| match kind {
            Kind::Hangs => finding.rule == &TAKES_ALL_THREADS,
            Kind::Machine => part.is_some_and(|part| is_about(finding, &part)),
            _ => false,
        };
        !self.is_peak() && self.causes.iter().all(is_explained)
    }
}

/// Whether a finding is about the part of a cause, or about its threads, limiters or pools.
fn reports(finding: &Finding, cause: &Culprit, w: &System<'_>) -> bool {
    let is_of_limit = || finding.at.iter().any(|at| owner(at, w) == Some(cause.part));
    let is_of_part = is_about(finding, &cause.part) || cause.lacks != Lacking::Availability && is_of_limit();
    is_of_part && finding.rule.topic.explains(cause.lacks)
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

/// The part that the calls of a finding wait for.
fn awaited(finding: &Finding, w: &System<'_>) -> Option<Id> {
    let call = deepest_call(&finding.at, w)?;
    // A stall holds the workers of a consumer, and so sends fewer calls.
    if finding.rule.topic == Topic::RetryLoad && call.caller().is_none_or(|s| s.only_consumes()) {
        return None;
    }
    call.callee()?.at.id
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
