//! Findings phrased for a reviewer: each headline has a consequence, a requirement and a question. Findings without a
//! headline use the title and the message of their rule.

mod calls;
mod data;
mod hazards;

pub use calls::retrying;
use calls::{applied_twice, multiplied, outlived, overloaded, survivors, too_small, torn, unlimited_retries};
use data::{
    both_claimed, conflicts, invariant, lost_place, lost_writes, missed_writes, own_writes, repeated, slow_failover,
    two_leaders, unavailable,
};

use super::case::{Case, failures};
use super::prose::{self, capital};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::rules::{Rule, Topic};
use crate::text::agree;

/// The texts of one risk. Where the consequence is empty, the message of the finding takes its place.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct RiskText {
    /// "in an outage, retries overload `payments`".
    pub headline: String,
    /// One to four sentences.
    pub consequence: String,
    /// "acknowledged writes must not be lost".
    pub requirement: String,
    /// "How should `config` be backed up?"
    pub question: String,
    /// The question as a task: "how to back up `config`".
    pub task: String,
}

/// The topics and claims that share a headline.
pub struct Headline {
    /// The rules of the first one have the fix that fits best.
    pub topics: &'static [Topic],
    /// Claims that a model check can violate.
    pub claims: &'static [Property],
    /// Whether findings about several entities merge into one risk.
    pub together: bool,
    pub text: fn(&Case<'_>) -> Option<RiskText>,
}

/// Every headline, the most specific first.
pub static HEADLINES: &[Headline] = &[
    Headline { topics: &[Topic::Flows], claims: &[], together: false, text: hazards::violated_invariant },
    Headline {
        topics: &[Topic::OwnWrites, Topic::QuorumOverlap],
        claims: &[Property::ReadYourWrites, Property::MonotonicReads],
        together: false,
        text: own_writes,
    },
    Headline { topics: &[Topic::BothClaimed], claims: &[], together: false, text: both_claimed },
    Headline { topics: &[Topic::NeedsQuorum], claims: &[], together: false, text: unavailable },
    Headline {
        topics: &[Topic::MissedWrites],
        claims: &[Property::Linearizable],
        together: false,
        text: missed_writes,
    },
    Headline { topics: &[Topic::Invariants], claims: &[], together: false, text: invariant },
    Headline {
        topics: &[Topic::Conflicts],
        claims: &[Property::NoLostUpdate, Property::LostUpdateFree],
        together: false,
        text: conflicts,
    },
    Headline {
        topics: &[Topic::Elections, Topic::LostInFailover, Topic::PowerFailure, Topic::InSyncSet],
        claims: &[Property::NoLoss],
        together: false,
        text: lost_writes,
    },
    Headline { topics: &[Topic::LostPlace, Topic::LostMachine], claims: &[], together: false, text: lost_place },
    Headline {
        topics: &[Topic::Fencing, Topic::TwoHolders],
        claims: &[Property::OneLeader, Property::OneHolder, Property::Exclusion, Property::Order],
        together: false,
        text: two_leaders,
    },
    Headline { topics: &[Topic::SlowFailover], claims: &[], together: false, text: slow_failover },
    Headline {
        topics: &[Topic::RetriedWrite, Topic::AppliedTwice],
        claims: &[Property::Once],
        together: true,
        text: applied_twice,
    },
    Headline { topics: &[Topic::MultipliedRetries], claims: &[], together: true, text: multiplied },
    Headline { topics: &[Topic::RetryLoad], claims: &[], together: true, text: unlimited_retries },
    Headline { topics: &[Topic::LongWait], claims: &[], together: true, text: outlived },
    Headline { topics: &[Topic::CalledTwice], claims: &[], together: false, text: hazards::called_twice },
    Headline { topics: &[Topic::TornChange], claims: &[], together: false, text: torn },
    Headline { topics: &[Topic::TwoPhaseCommit], claims: &[], together: false, text: hazards::two_phase_commit },
    Headline { topics: &[Topic::LostMessage], claims: &[], together: false, text: hazards::lost_message },
    Headline { topics: &[Topic::UnrecordedEffect], claims: &[], together: true, text: hazards::unrecorded_effect },
    Headline { topics: &[Topic::SeveralWriters], claims: &[], together: false, text: hazards::several_writers },
    Headline { topics: &[Topic::ColdCache], claims: &[], together: false, text: hazards::cold_cache },
    Headline { topics: &[Topic::UnknownProvider], claims: &[], together: false, text: hazards::unknown_provider },
    Headline { topics: &[Topic::OverCapacity], claims: &[], together: true, text: overloaded },
    Headline { topics: &[Topic::Shortage], claims: &[], together: false, text: too_small },
    Headline { topics: &[Topic::RepeatedRequest], claims: &[], together: false, text: repeated },
    Headline { topics: &[Topic::Survivors], claims: &[], together: true, text: survivors },
    Headline { topics: &[Topic::Backup], claims: &[], together: true, text: no_backup },
    Headline { topics: &[Topic::MissedObjective], claims: &[], together: true, text: missed_objective },
    Headline {
        topics: &[Topic::Undetected, Topic::Untested, Topic::Tracing],
        claims: &[],
        together: true,
        text: undetected,
    },
    Headline { topics: &[Topic::PhaseRollback, Topic::ChangeRollback], claims: &[], together: true, text: no_rollback },
];

pub fn of_rule(rule: &Rule) -> Option<&'static Headline> {
    HEADLINES.iter().find(|h| h.topics.contains(&rule.topic))
}

/// The position of the rule's headline in the table; last if it has none.
pub fn rank(rule: &Rule) -> usize {
    HEADLINES.iter().position(|h| h.topics.contains(&rule.topic)).unwrap_or(HEADLINES.len())
}

pub fn of_claim(property: Property) -> Option<&'static Headline> {
    HEADLINES.iter().find(|h| h.claims.contains(&property))
}

pub const NO_LOSS: &str = "acknowledged writes must not be lost";

#[allow(clippy::unnecessary_wraps)] // One signature for all headlines.
fn no_backup(c: &Case<'_>) -> Option<RiskText> {
    let ids = c.ids("dataset");
    let names = prose::names(&ids, 3);
    let have = agree(ids.len(), "has", "have");
    Some(RiskText {
        headline: format!("{names} {have} no backup"),
        consequence: "Replicas also apply accidental deletes.".to_owned(),
        requirement: format!("{names} must survive accidental deletes"),
        question: format!("How should {names} be backed up?"),
        task: format!("how to back up {names}"),
    })
}

fn missed_objective(c: &Case<'_>) -> Option<RiskText> {
    let slo = c.system.slo(c.ids("slo").first()?)?;
    let objective = slo.objective().value?;
    let at = c.system.workload(&slo.stated().workload().as_ref()?.id)?.at;
    let up = c.number("D04", "", &at)?;
    // The message of the finding leaves out the services whose availability is only a default.
    let figure = c.figures.iter().find(|f| f.id == "D04" && f.part.is_empty() && f.at == at)?;
    let assumed = figure.trace.assumed().any(|input| input.at.kind == "service" && input.at.field == "availability");
    let target = 1.0 - objective.get();
    let month = 30.0 * 86_400_000.0;
    let (down, allowed) = prose::times((1.0 - up) * month, target * month);
    let by_default = if slo.objective().stated() { "" } else { " (default)" };
    let shown = format!("{}{by_default}", prose::stated_share(objective));
    Some(RiskText {
        headline: format!("the design misses its objective of {shown}"),
        consequence: if assumed {
            String::new()
        } else {
            format!(
                "The calculated availability is {}. This is {} of downtime in 30 days instead of {}.",
                prose::availability(1.0 - up, target).beside(&down),
                down.beside(&allowed),
                allowed.beside(&down)
            )
        },
        requirement: format!("the objective of {shown} must be met"),
        question: "What should change: the objective or the design?".to_owned(),
        task: "whether to change the objective or the design".to_owned(),
    })
}

#[allow(clippy::unnecessary_wraps)] // One signature for all headlines.
fn undetected(c: &Case<'_>) -> Option<RiskText> {
    let of = |topic: Topic| -> Vec<String> {
        let found = c.found.iter().filter(|(r, _)| r.topic == topic).flat_map(|(_, at)| at);
        found.filter_map(|at| Some(failures((*c.system.failure(at.id.as_deref()?)?.stated().mode())?))).collect()
    };
    let (unseen, untried) = (of(Topic::Undetected), of(Topic::Untested));
    let say = |which: &[String], what: &str| format!("{} have {what}.", capital(&prose::list(which)));
    let mut text = prose::Paragraph::default();
    match (unseen.is_empty(), untried.is_empty()) {
        (true, true) => {}
        (false, true) => text.say(say(&unseen, "no metric")),
        (true, false) => text.say(say(&untried, "no experiment")),
        _ if unseen == untried => text.say(say(&unseen, "no metric and no experiment")),
        _ => {
            text.say(say(&unseen, "no metric"));
            text.say(say(&untried, "no experiment"));
        }
    }
    let traced = !c.is_about(Topic::Tracing);
    if !traced {
        text.say("Requests cannot be followed from one service to the next.");
    }
    let (headline, how) = match (unseen.is_empty() && traced, untried.is_empty()) {
        (true, _) => ("the response to failures is not tested", "tested"),
        (false, true) => ("failures may go undetected", "detected"),
        (false, false) => ("failures may go undetected", "detected and tested"),
    };
    Some(RiskText {
        headline: headline.to_owned(),
        consequence: text.end(),
        requirement: String::new(),
        question: format!("How should the tolerated failures be {how}?"),
        task: format!("how the tolerated failures are {how}"),
    })
}

fn no_rollback(c: &Case<'_>) -> Option<RiskText> {
    // An irreversible step lacks a backup or a rehearsal, which its own message says.
    if c.has("ROL-02") {
        return None;
    }
    let ids: Vec<&str> = c.places().iter().filter_map(|at| Some(at.id?.text())).collect();
    let names = prose::names(&ids, 3);
    let missing = if c.has("ROL-01") { "An exit gate or a rollback is" } else { "A guardrail or a rollback is" };
    Some(RiskText {
        headline: format!("no safe way to roll back {names} is stated"),
        consequence: format!("{missing} not stated."),
        requirement: "every change must be reversible".to_owned(),
        question: format!("How should {names} be rolled back?"),
        task: format!("how to roll back {names}"),
    })
}
