//! The course of a change: the ordinary rules judge today, each phase and each phase half done, and their findings join
//! those of the target.

mod joining;
mod summary;

pub(super) use joining::join;
pub(crate) use summary::{Summary, phase_words};

use super::FixWords;
use crate::text::{Phrase, phrase};
use std::collections::HashMap;
use std::sync::Arc;

use super::Fix;
use super::keys::in_full;
use super::{Finding, FindingSummary, Grade, Judged, Listed, Method, VIOLATED};
use crate::collect::CollectVec;
use crate::evaluation::flows::moves::{Failure, Move};
use crate::model::brief::Edit;
use crate::model::brief::states::{Alteration, Halfway, Orphan, Stage, Timeline};
use crate::model::brief::{Brief, Id};
use crate::model::system::resolved::Simulates;
use crate::model::system::{FieldRef, Provenance, System};

#[derive(Debug, Default)]
pub(crate) struct Course {
    pub phases: Vec<Id>,
    /// Today, and then the system after each phase.
    pub states: Vec<Brief>,
    /// The problems that the target does not have, or not as badly.
    pub passing: Vec<Finding>,
    /// For the problems of the target, by key, the phase that brings them; those of today are missing.
    since: HashMap<String, Id>,
    /// The errors and warnings of today, each with the phase that repairs it.
    pub today: Vec<(FindingSummary, Option<Id>)>,
    /// With whether it only lasts for a part of its phase.
    pub orphans: Vec<(Id, Orphan, bool)>,
    pub moves: Vec<Move>,
    /// The phases that cannot be rolled back, in their order, each with the entity that causes this.
    pub no_return: Vec<(FieldRef, Failure)>,
}

/// The phase of a finding.
#[derive(Debug, Clone, Copy)]
struct InPhase {
    phase: Id,
    is_passing: bool,
}

impl Finding {
    /// Call it once the message is set.
    #[must_use]
    pub(super) fn in_phase(self, phase: Id) -> Self {
        self.during(phase, &Phrase::new())
    }

    fn during(mut self, phase: Id, moment: &Phrase) -> Self {
        let separator = if moment.is_empty() { "" } else { ", " };
        self = self.at_time(phrase!("in phase {phase}{separator}{moment}"));
        self.trace.attach(InPhase { phase, is_passing: true });
        self
    }

    /// The phase of a change in which it first appears.
    pub(crate) fn phase(&self) -> Option<Id> {
        self.trace.attached::<InPhase>().map(|own| own.phase)
    }

    /// Whether it is about a phase, so that the numbers of the target do not explain it.
    pub(crate) fn is_passing(&self) -> bool {
        self.trace.attached::<InPhase>().is_some_and(|own| own.is_passing)
    }
}

/// `None` unless the system is the target of a change.
pub(crate) fn course<'a>(system: &'a System<'_>) -> Option<&'a Course> {
    let brief = Some(system.written()).filter(|brief| brief.stage() == Some(Stage::Target))?;
    let known: &Arc<Course> = system.searches.course.get_or_init(|| {
        let is_thorough =
            !system.defers_searches && matches!(system.simulates, Simulates::Fully | Simulates::WithoutReasons);
        let judged = |simulates| Arc::new(Course::new(brief, simulates));
        let shared = brief.shared_verdict(|| is_thorough.then(|| judged(Simulates::WithoutReasons)));
        shared
            .cloned()
            .unwrap_or_else(|| judged(if system.defers_searches { Simulates::IfCached } else { system.simulates }))
    });
    Some(known)
}

/// Whether the phases of a change are yet to be simulated.
pub(crate) fn is_pending(system: &System<'_>) -> bool {
    system.written().stage() == Some(Stage::Target) && system.written().shared_verdict::<Arc<Course>>(|| None).is_none()
}

fn problems(judged: &Judged<'_>) -> Vec<FindingSummary> {
    let all = judged.findings().open.iter().chain(judged.findings().waived.iter().map(|(key, _)| key));
    all.filter(|key| key.grade().is_problem() && !key.rule.reports_missing()).cloned().collect_vec()
}

/// The problems of some states, by their first entity, so that comparing two states takes linear time.
pub(crate) struct Problems<'a>(foldhash::HashMap<Option<FieldRef>, Vec<&'a FindingSummary>>);

impl<'a> Problems<'a> {
    pub fn new(all: impl IntoIterator<Item = &'a FindingSummary>) -> Self {
        let mut by_entity = foldhash::HashMap::<_, Vec<_>>::default();
        all.into_iter().for_each(|key| by_entity.entry(key.at.first().copied()).or_default().push(key));
        Self(by_entity)
    }

    fn about(&self, entity: Option<FieldRef>) -> impl Iterator<Item = &'a FindingSummary> {
        self.0.get(&entity).into_iter().flatten().copied()
    }

    /// Whether one has the same cause, at least as badly.
    pub fn covers(&self, key: &FindingSummary) -> bool {
        let mut alike = self.about(key.at.first().copied());
        alike.any(|other| (other.id() == key.id() || key.is_merged_into(other)) && other.grade() <= key.grade())
    }
}

pub(crate) fn problems_of(brief: &Brief, simulates: Simulates) -> Vec<FindingSummary> {
    problems(&Judged::new(brief, Method::new(None, simulates)))
}

fn worded(brief: &Brief, method: Method, keys: &[&FindingSummary]) -> Vec<Finding> {
    if keys.is_empty() {
        return Vec::new();
    }
    let judged = Judged::new(brief, method);
    in_full(&judged.system, judged.figures(), None, judged.findings(), keys)
}

/// A fix of a phase whose edits of running parts take effect one phase earlier, so that they hold throughout it.
fn prepared(
    timeline: &Timeline<'_>,
    place: usize,
    before: &Brief,
    finding: &Finding,
    fix: &Fix,
) -> Option<(Fix, FixWords)> {
    let (earlier, phase) = (timeline.phases[place.checked_sub(1)?], timeline.phases[place]);
    let (old, new): (Vec<Edit>, Vec<Edit>) = fix.edits.iter().cloned().partition(|edit| before.has(edit.path()));
    let first = Some(timeline.file.filed_in(earlier, &old)).filter(|edits| !edits.is_empty())?;
    let edits = [first, timeline.file.filed_in(phase, &new)].concat();
    let words = finding.words_of(fix);
    let words = FixWords { action: phrase!("already in phase {earlier}, {}", words.action), ..words };
    Some((Fix { edits, ..fix.clone() }, words))
}

impl Course {
    fn new(target: &Brief, simulates: Simulates) -> Self {
        let timeline = Timeline::new(target);
        let (states, orphans): (Vec<_>, Vec<_>) =
            (0..=timeline.phases.len()).map(|end| timeline.state(&timeline.within(..end))).unzip();
        // Most phases of a move leave the system as it is.
        let is_new = |place: &usize| *place == 0 || states[*place] != states[*place - 1];
        // The target has the other half of the budget.
        let method = Method::new(None, simulates).among(2 * (0..states.len()).filter(is_new).count());
        let judge = |place: usize| is_new(&place).then(|| problems(&Judged::new(&states[place], method)));
        let mut found: Vec<Vec<FindingSummary>> = Vec::new();
        for own in crate::parallel::map(states.len(), crate::parallel::PAIR, judge) {
            found.push(own.or_else(|| found.last().cloned()).unwrap_or_default());
        }
        let (today, target) = (System::new(&states[0]), System::new(target));
        let moves: Vec<Move> =
            timeline.file.r#move.keys().map(|id| Move::judged(&timeline, *id, &today, &target)).collect_vec();
        let no_return = moves.iter().filter_map(|own| Some((own.at, own.no_return.clone()?))).collect_vec();
        let mut course = Self { phases: timeline.phases.clone(), moves, no_return, ..Self::default() };
        let known: Vec<Problems<'_>> = found.iter().map(Problems::new).collect_vec();
        let last = &known[timeline.phases.len()];
        for (place, &phase) in timeline.phases.iter().enumerate() {
            let new = found[place + 1].iter().filter(|key| !known[place].covers(key));
            let (lasting, passing): (Vec<_>, Vec<_>) = new.partition(|key| last.covers(key));
            course.since.extend(lasting.iter().map(|key| (key.text(), phase)));
            let passing = passing.into_iter().filter(|key| key.grade().is_proven()).collect_vec();
            for mut finding in worded(&states[place + 1], method, &passing) {
                let early =
                    finding.fixes.iter().filter_map(|fix| prepared(&timeline, place, &states[place], &finding, fix));
                let early = early.collect_vec();
                finding.fixes.iter_mut().for_each(|fix| fix.edits = timeline.file.filed_in(phase, &fix.edits));
                for (fix, words) in early {
                    finding.fixes.push(fix);
                    finding.reword_fix(finding.fixes.len() - 1, words);
                }
                // A state has all its calls in full, but a canary divides the requests between an old and a new path.
                let is_partial =
                    timeline.file.phase.get(&phase).and_then(|own| own.share).is_some_and(|share| share.get() < 1.0);
                let has_new_call = states[place + 1].call.keys().any(|id| !states[place].call.contains_key(id));
                if is_partial
                    && has_new_call
                    && matches!(finding.rule.topic, super::Topic::OverCapacity | super::Topic::Shortage)
                {
                    finding.trace.wait_for(FieldRef::entity("phase", &phase).field("share"));
                    finding.severity = finding.severity.min(super::Severity::Warn);
                    finding = finding.condition("the old and the new path both get every request");
                }
                course.pass(
                    finding
                        .in_phase(phase)
                        .advise("reorder the phases")
                        .at_price("`dsbench plan --rollout` looks for a safe order"),
                );
            }
            orphans[place + 1].iter().for_each(|orphan| course.orphan(phase, orphan, false));
            for half in timeline.halfway(place, &states[place], &states[place + 1]) {
                course.judge_halfway(phase, &half, &[&known[place], &known[place + 1], last], method);
            }
            course.note_dropped_data(&timeline, place, &states[place]);
        }
        // A problem that the target of a move may have as well is not repaired.
        let repaired = |key: &FindingSummary| {
            let own = key.at.first().copied();
            let ends = timeline.file.r#move.keys().filter_map(|id| timeline.ends_of(*id));
            let target = ends.filter_map(|(from, to)| {
                own.filter(|at| at.id == Some(from)).map(|at| FieldRef { id: Some(to), ..at })
            });
            let target: Vec<FieldRef> = target.collect_vec();
            let has = |state: &Problems<'_>| {
                let moves_along = |at: &FieldRef| state.about(Some(*at)).any(|new| new.rule == key.rule);
                state.about(own).any(|other| other.id() == key.id()) || target.iter().any(moves_along)
            };
            known.iter().rposition(has).and_then(|place| timeline.phases.get(place).copied())
        };
        course.today =
            found[0].iter().filter(|key| key.grade().is_proven()).map(|key| (key.clone(), repaired(key))).collect_vec();
        crate::order::Order::order_by_key(&mut course.no_return[..], |(_, own)| timeline.place(own.phase));
        Self { states, ..course }
    }

    fn pass(&mut self, finding: Finding) {
        match self.passing.iter_mut().find(|known| known.rule == finding.rule && known.at == finding.at) {
            Some(known) if finding.grade() < known.grade() => *known = finding,
            Some(_) => {}
            None => self.passing.push(finding),
        }
    }

    fn orphan(&mut self, phase: Id, orphan: &Orphan, is_brief: bool) {
        if self.orphans.iter().all(|(_, known, _)| known != orphan) {
            self.orphans.push((phase, orphan.clone(), is_brief));
        }
    }

    /// Only errors count, since a state that lasts for minutes needs no margin.
    fn judge_halfway(&mut self, phase: Id, half: &Halfway, known: &[&Problems<'_>], method: Method) {
        half.orphans.iter().filter(|orphan| orphan.is_removed).for_each(|orphan| self.orphan(phase, orphan, true));
        let found = problems(&Judged::new(&half.brief, method));
        let new = found
            .iter()
            .filter(|key| key.grade() == Grade::Error && !known.iter().any(|state| state.covers(key)))
            .collect_vec();
        for finding in worded(&half.brief, method, &new) {
            let mut finding = Finding { fixes: Vec::new(), ..finding };
            let advice = if let Some(id) = half.group {
                let field = FieldRef::entity("dataset", &id).field("replication.reconfig");
                if !half.brief.has(&field.to_string()) {
                    finding.trace.wait_for(field);
                    finding = Finding {
                        severity: super::Severity::Warn,
                        ..finding.condition("its voters change one by one")
                    };
                }
                "change all voters in one step with joint consensus, or go through a spare failure domain"
            } else if finding.rule == &VIOLATED {
                let (text, repair) = (
                    phrase!("the old flows fail on the data that the new ones write"),
                    "first release readers that take both forms",
                );
                self.no_return.push((
                    finding.at[0],
                    Failure { text, phase, inputs: Provenance::new(), repair: repair.into(), story: None },
                ));
                repair
            } else {
                "split the phase, as `dsbench plan --rollout` does"
            };
            self.pass(finding.during(phase, &half.words).advise(advice));
        }
    }

    fn note_dropped_data(&mut self, timeline: &Timeline<'_>, place: usize, before: &Brief) {
        let is_moved =
            |id: Id| timeline.file.r#move.keys().any(|own| timeline.ends_of(*own).is_some_and(|(from, _)| from == id));
        for (id, dataset) in before.dataset.iter().filter(|(id, _)| !is_moved(**id)) {
            if crate::model::system::hazards::is_record(dataset)
                && timeline.within(place..=place).contains(&&Alteration::Remove(format!("dataset.{id}")))
            {
                let (text, repair) = (phrase!("the data of {id} is gone"), phrase!("keep {id} for longer"));
                let failure =
                    Failure { text, phase: timeline.phases[place], inputs: Provenance::new(), repair, story: None };
                self.no_return.push((FieldRef::entity("dataset", id), failure));
            }
        }
    }

    /// Each phase with the system before it and after it.
    pub fn steps(&self) -> impl Iterator<Item = (Id, &Brief, &Brief)> {
        self.phases.iter().zip(self.states.windows(2)).map(|(phase, ends)| (*phase, &ends[0], &ends[1]))
    }
}
