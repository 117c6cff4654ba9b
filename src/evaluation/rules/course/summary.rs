//! The phases of a change with their lengths and problems, as every output lists them.

use crate::text::{Joined, Named, Phrase, phrase};
use serde::Serialize;

use super::{Course, course};
use crate::collect::CollectVec;
use crate::evaluation::numbers::checks::live::filled;
use crate::evaluation::rules::{Finding, Grade, Listed};
use crate::model::brief::states::{Row, RowKind, Timeline};
use crate::model::brief::{Id, PhaseKind, Span};
use crate::model::system::System;
use crate::text::number::roughly;

#[derive(Debug, Clone, Serialize)]
pub(crate) struct Summary {
    pub phases: Vec<PhaseSummary>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub point_of_no_return: Option<NoReturn>,
    pub pause_ms: Option<f64>,
    pub today: Vec<ProblemOfToday>,
}

#[derive(Debug, Clone, Serialize)]
pub(crate) struct PhaseSummary {
    pub id: &'static str,
    pub does: Phrase,
    pub duration_ms: Option<f64>,
    pub gate: Option<String>,
    pub rollback: Option<String>,
    /// The rules of the errors, and of the warnings and open points, that begin in it.
    pub errors: Vec<&'static str>,
    pub doubts: Vec<&'static str>,
}

#[derive(Debug, Clone, Serialize)]
pub(crate) struct NoReturn {
    pub phase: &'static str,
    pub why: Phrase,
}

#[derive(Debug, Clone, Serialize)]
pub(crate) struct ProblemOfToday {
    pub key: String,
    pub text: Phrase,
    pub repaired_in: Option<&'static str>,
}

fn step_words(kind: PhaseKind, [from, to]: &[Phrase; 2]) -> Phrase {
    match kind {
        PhaseKind::Replicate => phrase!("log the changes of {from}"),
        PhaseKind::DualWrite => phrase!("write to {from}, then to {to}"),
        PhaseKind::Backfill => phrase!("copy all rows to {to}"),
        PhaseKind::Compare => phrase!("compare {from} and {to}"),
        PhaseKind::PauseWrites => phrase!("pause the writes"),
        PhaseKind::CatchUp => phrase!("apply the log to {to}"),
        PhaseKind::SwitchReads => phrase!("read from {to}"),
        PhaseKind::SwitchWrites => phrase!("write to {to}"),
        PhaseKind::ReplicateBack => phrase!("replicate {to} back to {from}"),
        _ => phrase!("remove {from}"),
    }
}

/// The step of a phase in words.
pub(crate) fn phase_words(timeline: &Timeline<'_>, rows: &[Row], place: usize) -> Phrase {
    let Some(&id) = timeline.phases.get(place) else { return Phrase::new() };
    let rows = || rows.iter().filter(|row| row.phase == Some(id));
    let steps = timeline.file.r#move.keys().filter_map(|own| {
        let (_, kind) = timeline.steps_of(*own).into_iter().find(|(own, _)| *own == place)?;
        (kind != PhaseKind::Cleanup || rows().all(|row| row.kind != RowKind::Removed))
            .then(|| step_words(kind, &timeline.names_of(*own)))
    });
    let steps = steps.collect_vec();
    let others = rows().filter(|row| row.kind != RowKind::Moved || steps.is_empty()).map(|row| row.words.clone());
    let share = timeline.file.phase.get(&id).and_then(|own| own.share).map(|share| phrase!("{share} of the traffic"));
    others.chain(steps.iter().cloned()).chain(share).joined("; ")
}

impl Course {
    fn phase_summary(&self, timeline: &Timeline<'_>, rows: &[Row], place: usize, findings: &[Finding]) -> PhaseSummary {
        let id: Id = self.phases[place];
        let stated = timeline.file.phase.get(&id).cloned().unwrap_or_default();
        let calculated =
            self.moves.iter().flat_map(|own| &own.times.phases).filter(|(own, _)| *own == place).map(|(_, ms)| *ms);
        let rules = |is_error: bool| {
            let own = findings
                .iter()
                .filter(|f| f.phase() == Some(id) && f.grade().is_problem() && (f.grade() == Grade::Error) == is_error);
            own.map(|f| f.rule.id).collect::<indexmap::IndexSet<_>>().into_iter().collect_vec()
        };
        PhaseSummary {
            id: id.text(),
            does: phase_words(timeline, rows, place),
            duration_ms: calculated.chain(stated.bake.map(Span::get)).reduce(f64::max),
            gate: stated.exit_gate,
            rollback: stated.rollback.and_then(|back| back.how),
            errors: rules(true),
            doubts: rules(false),
        }
    }
}

/// A call is named by its ends of today, since the change can lead it elsewhere.
fn problem_words(key: &super::FindingSummary, today: &System<'_>) -> Phrase {
    let headline = key.rule.headline_for(&key.at, today);
    let Some(at) = key.at.first().filter(|at| at.id.is_some() && headline == key.rule.title) else { return headline };
    let call = today.call(at.name()).filter(|call| call.at == *at);
    match call.and_then(|call| call.caller().zip(call.callee())) {
        Some((from, to)) => phrase!("{headline} (calls from {} to {})", from.id, to.id),
        None => phrase!("{headline} ({})", at.named()),
    }
}

impl Summary {
    /// `None` unless the system is the target of a change. `findings` are its open ones.
    pub fn new(system: &System<'_>, findings: &[Finding]) -> Option<Self> {
        let (course, timeline) = (course(system)?, Timeline::new(system.written()));
        let rows = timeline.rows();
        let calculated = course.no_return.first().map(|(_, own)| (own.phase, own.text.clone()));
        let is_marked =
            |id: &&Id| timeline.file.get(&format!("phase.{id}.rollback.point_of_no_return")) == Some(true.into());
        let stated = course.phases.iter().find(is_marked).map(|id| (*id, Phrase::from("the brief states so")));
        let before = std::cell::LazyCell::new(|| System::new(&course.states[0]));
        // A problem that outlasts its store has moved with the data.
        let moved = |key: &super::FindingSummary| {
            let at = key.at.first().filter(|at| at.kind == "dataset" && system.dataset(at.name()).is_none())?;
            let mut ends = timeline.file.r#move.keys().filter_map(|id| timeline.ends_of(*id));
            ends.find(|(from, _)| at.id == Some(*from)).map(|(_, to)| phrase!(", and {to} has the same problem"))
        };
        // The phases get fewer runs than the target, which can clear what their arithmetic suspects.
        let is_cleared = |(key, phase): &&(super::FindingSummary, Option<Id>)| {
            let is_reported = |finding: &Finding| finding.rule == key.rule && finding.grade().is_proven();
            phase.is_none() && key.rule.topic.is_simulated() && !findings.iter().any(is_reported)
        };
        let today = course.today.iter().filter(|own| !is_cleared(own)).map(|(key, phase)| ProblemOfToday {
            key: key.text(),
            text: problem_words(key, &before) + &moved(key).filter(|_| phase.is_none()).unwrap_or_default(),
            repaired_in: phase.map(|id| id.text()),
        });
        let mut phases = Vec::new();
        for place in 0..course.phases.len() {
            let mut phase = course.phase_summary(&timeline, &rows, place, findings);
            for text in [&mut phase.gate, &mut phase.rollback].into_iter().flatten() {
                *text = filled(system, text, false);
            }
            phases.push(phase);
        }
        Some(Self {
            phases,
            point_of_no_return: calculated
                .into_iter()
                .chain(stated)
                .min_by_key(|(id, _)| timeline.place(*id))
                .map(|(id, why)| NoReturn { phase: id.text(), why }),
            pause_ms: course.moves.iter().filter_map(|own| own.times.pause).reduce(f64::max),
            today: today.collect_vec(),
        })
    }

    /// The length, the pause, the way back, and the fate of today's problems.
    pub fn sentences(&self) -> Vec<Phrase> {
        let mut all = self.achievements();
        let remaining = self.today.iter().filter(|own| own.repaired_in.is_none());
        all.extend(listed("These problems of today remain", remaining));
        all
    }

    /// The same without the problems that remain.
    pub fn achievements(&self) -> Vec<Phrase> {
        let mut all = Vec::new();
        if let Some(ms) = self.phases.iter().filter_map(|phase| phase.duration_ms).reduce(|a, b| a + b) {
            let least = if self.phases.iter().all(|phase| phase.duration_ms.is_some()) { "" } else { "at least " };
            all.push(phrase!("The change takes {least}{}.", roughly(ms)));
        }
        if let Some(ms) = self.pause_ms {
            all.push(phrase!("Writes pause for {}.", roughly(ms)));
        }
        if let Some(NoReturn { phase, why }) = &self.point_of_no_return {
            all.push(phrase!("The point of no return is the phase {}: {why}.", Named(phase)));
        }
        // A contradiction in the brief is no problem of the system.
        let repaired = self.today.iter().filter(|own| own.repaired_in.is_some() && !own.key.starts_with("MET-"));
        all.extend(listed("The change repairs these problems of today", repaired));
        all
    }
}

fn listed<'a>(label: &str, problems: impl Iterator<Item = &'a ProblemOfToday>) -> Option<Phrase> {
    let texts: indexmap::IndexSet<&Phrase> = problems.map(|own| &own.text).collect();
    if texts.is_empty() { None } else { Some(phrase!("{label}: {}.", texts.into_iter().joined("; "))) }
}
