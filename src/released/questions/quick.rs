//! The quick path: of all questions that apply to a brief, the twelve whose answers can change the verdict most. The
//! choice follows from the brief alone, so that the session and `ask` agree.

use super::{
    facts::Known,
    flow::{Walk, steps_of},
    names::Names,
    step::{State, Step, covers},
    table::{ABOUT_A_LOCK, ABOUT_A_TRANSACTION},
    writes::holds,
};
use crate::collect::CollectVec;
use crate::model::system::hazards::is_record;
use crate::order::Order;

/// The number of questions.
const LENGTH: usize = 12;

/// The most that an answer can change, the least first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stake {
    /// Only what a review needs written down.
    Review,
    /// A promise that few findings read.
    Detail,
    Overload,
    Outage,
    Data,
    /// The finding that the purpose of the brief points to.
    Topic,
    /// Most other questions depend on it.
    Base,
}

/// A question that the quick path may ask.
struct Candidate {
    id: &'static str,
    stake: Stake,
    /// A condition in addition to the question's own.
    when: &'static str,
}

const fn ask(id: &'static str, stake: Stake) -> Candidate {
    Candidate { id, stake, when: "true" }
}

impl Candidate {
    const fn when(self, when: &'static str) -> Self {
        Self { when, ..self }
    }
}

/// In the order of asking: objectives, consistency, quorums and retries, then the rest by stake.
const CANDIDATES: [Candidate; 28] = [
    ask("Q49", Stake::Base),
    ask("Q50", Stake::Base),
    ask("Q05", Stake::Base),
    ask("Q52", Stake::Outage),
    ask("Q09", Stake::Base),
    ask("Q53", Stake::Outage),
    ask("Q54", Stake::Outage)
        .when("not (stated(service.{callee}.availability) and service.{callee}.availability > 0.9995)"),
    ask("Q10", Stake::Detail),
    ask("Q14", Stake::Base).when(r#"(stated(brief.purpose) and brief.purpose says ["regions"]) or any(failure.*; mode = "region_loss")"#),
    ask("Q13", Stake::Overload),
    ask("Q51", Stake::Base),
    // The replication of these products is fixed and known, and that across regions comes from a plan.
    ask("Q22", Stake::Base).when(
        r#"not (dataset.{dataset}.product is_in ["@no_instances"]) and not (count(region.*) > 1 and stated(brief.purpose) and brief.purpose says ["regions"])"#,
    ),
    ask("Q07", Stake::Topic).when("stated(workload.{workload}.mix) and workload.{workload}.rate_peak > 2000"),
    ask("Q18", Stake::Detail),
    ask("Q29", Stake::Base),
    ask("Q32", Stake::Outage).when("not (call.{call}.async is true)"),
    ask("Q37", Stake::Topic).when(ABOUT_A_LOCK),
    ask("Q55", Stake::Topic),
    ask("Q56", Stake::Topic),
    ask("Q57", Stake::Topic),
    ask("Q42", Stake::Topic).when(ABOUT_A_TRANSACTION),
    ask("Q58", Stake::Topic),
    ask("Q59", Stake::Data),
    ask("Q60", Stake::Data),
    ask("Q30", Stake::Data).when("exists(dataset.{repeated_dataset})"),
    ask("Q61", Stake::Outage),
    ask("Q62", Stake::Data),
    ask("Q63", Stake::Overload),
];

/// Asked last, if there is room.
const FILLERS: [Candidate; 2] = [ask("Q02", Stake::Review), ask("Q43", Stake::Review)];

/// The ids of all questions that the path may ask, in order.
pub(super) const IDS: [&str; CANDIDATES.len() + FILLERS.len()] = {
    let mut ids = [""; CANDIDATES.len() + FILLERS.len()];
    let mut i = 0;
    while i < ids.len() {
        ids[i] = if i < CANDIDATES.len() { CANDIDATES[i].id } else { FILLERS[i - CANDIDATES.len()].id };
        i += 1;
    }
    ids
};

/// The conditions of the candidates.
pub(super) fn conditions() -> impl Iterator<Item = &'static str> {
    CANDIDATES.iter().map(|candidate| candidate.when)
}

/// The steps of the path. A question that has an answer keeps its place; the open ones compete for the rest.
pub(super) fn steps(known: &Known, walk: &Walk) -> Vec<Step> {
    let awaited = known.missing.map(super::Missing::awaited).unwrap_or_default();
    // Each question with its follow-ups.
    let mut all: Vec<(Stake, Vec<Step>)> = Vec::new();
    for candidate in CANDIDATES.iter().chain(&FILLERS) {
        let Some(question) = super::find(candidate.id) else { continue };
        let applies = |step: &Step| {
            !matches!(step.state, State::Moot(_)) && holds(known, &step.names, None, candidate.when, false)
        };
        let (mut first, mut kept) = (true, false);
        for step in steps_of(known, walk, question, "quick") {
            if step.is_follow_up() {
                all.last_mut().filter(|_| kept).into_iter().for_each(|(_, steps)| steps.push(step.clone()));
                continue;
            }
            kept = applies(&step);
            if kept {
                let mut stake =
                    if std::mem::take(&mut first) { candidate.stake } else { further(known, candidate, &step.names) };
                if stake < Stake::Outage && is_awaited(known, &step, &awaited) {
                    stake = Stake::Outage;
                }
                all.push((stake, vec![step]));
            }
        }
    }
    // Where tolerating the loss of a region raises the question of the regions, it follows that answer.
    let position = |id| all.iter().position(|(_, steps)| steps[0].question.id == id);
    if let Some((regions, failures)) = position("Q14").zip(position("Q13"))
        && !holds(
            known,
            &all[regions].1[0].names,
            None,
            r#"stated(brief.purpose) and brief.purpose says ["regions"]"#,
            false,
        )
    {
        all.swap(regions, failures);
    }
    let is_open = |i: &usize| all[*i].1[0].state == State::Open;
    let mut open: Vec<usize> = (0..all.len()).filter(is_open).collect_vec();
    let room = LENGTH.saturating_sub(all.len() - open.len());
    open.order_by_key(|i| std::cmp::Reverse(all[*i].0));
    let left_out = open.split_off(room.min(open.len()));
    all.into_iter().enumerate().filter(|(i, _)| !left_out.contains(i)).flat_map(|(_, (_, steps))| steps).collect_vec()
}

/// The stake of a question about a further entity. A store that only holds copies decides little.
fn further(known: &Known, candidate: &Candidate, names: &Names) -> Stake {
    let dataset = names.entity.strip_prefix("dataset.").and_then(|id| known.brief.dataset.get(id));
    candidate.stake.min(match dataset {
        Some(dataset) if !is_record(dataset) => Stake::Detail,
        // A promise is not asked for without the replication that has to keep it.
        Some(_) if candidate.id == "Q51" => Stake::Overload,
        _ => Stake::Outage,
    })
}

/// Whether an open point waits for the answer to an open step.
fn is_awaited(known: &Known, step: &Step, awaited: &[String]) -> bool {
    let waits = |field: &String| awaited.iter().any(|path| covers(field, path));
    !awaited.is_empty() && step.state == State::Open && step.decisive(known).iter().any(waits)
}
