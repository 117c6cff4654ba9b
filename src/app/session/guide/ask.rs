//! Adapts `crate::evaluation::questions` to the guide: a path becomes rows, and an answer becomes edits.

use std::collections::BTreeSet;

use crate::app::session::error::Error;
use crate::app::session::view_model::{Opt, Reply, State, Step, Stop, Wanted};
use crate::evaluation::assessment::Assessment;
use crate::evaluation::questions::writes::What;
use crate::evaluation::questions::{
    self, Answered, Given, Known, Route, SkipReason, Stands, Walk, current_answer, entry,
};
use crate::evaluation::rules::UNSTATED;
use crate::model::brief::Brief;

/// The fields of open points, the worst first, that have a say in the choice of questions.
const AWAITED: usize = 64;

/// The questions of the current path, with the answers given in this session.
#[derive(Debug, Clone, Default)]
pub struct Asking {
    route: Option<Route>,
    walk: Walk,
    /// Fields to ask about instead of the path.
    pub(in crate::app::session) fields: Vec<String>,
    /// Describes the questions that the last change added or dropped.
    pub changes: Vec<String>,
}

impl Asking {
    /// The questions of a path; moot ones are left out. An unknown path has none.
    pub fn stops(&mut self, brief: &Brief, facts: &Assessment, path: &str) -> Vec<Stop> {
        let figure = questions::facts::figure_in(&facts.figures);
        let known = question_context(brief, facts, &figure);
        let before = self.route.take();
        self.route = if self.fields.is_empty() {
            Route::new(&known, &self.walk, path).ok()
        } else {
            Some(Route::about(&known, &self.walk, &self.fields))
        };
        if let (Some(before), Some(after)) = (&before, &mut self.route)
            && before.path.name == after.path.name
            && [super::REQUIRED, "change"].contains(&after.path.name)
        {
            after.keep_answered(before, &known);
        }
        self.changes = match (&before, &self.route) {
            (Some(before), Some(after)) if before.path.name == after.path.name => before.changes(after),
            _ => Vec::new(),
        };
        let steps = self.route.iter().flat_map(|r| &r.steps);
        steps.filter(|s| !matches!(s.state, questions::State::Moot(_))).map(stop).collect()
    }

    /// A question of the path in full.
    pub fn step(&self, brief: &Brief, facts: &Assessment, key: &str) -> Option<Step> {
        let figure = questions::facts::figure_in(&facts.figures);
        self.route.as_ref()?.step(key).map(|s| step_view(&question_context(brief, facts, &figure), &self.walk, s))
    }

    /// The current answer to a question, as text.
    pub fn shown(&self, brief: &Brief, facts: &Assessment, key: &str) -> String {
        let figure = questions::facts::figure_in(&facts.figures);
        let step = self.route.as_ref().and_then(|r| r.step(key));
        let known = question_context(brief, facts, &figure);
        step.map(|s| marked(&known, s, s.shown_answer(&known))).unwrap_or_default()
    }

    pub fn text(&self, brief: &Brief, key: &str) -> String {
        self.route.as_ref().and_then(|r| r.step(key)).map(|s| s.spoken(brief)).unwrap_or_default()
    }

    /// The topics that a review waits for; `None` if there are none.
    pub(super) fn topics_left(&self, brief: &Brief, facts: &Assessment, is_at_end: bool) -> Option<String> {
        let route = self.route.as_ref().filter(|_| self.fields.is_empty())?;
        if route.path.name == super::REQUIRED || !is_at_end {
            return route.topics_left();
        }
        let figure = questions::facts::figure_in(&facts.figures);
        Route::required(&question_context(brief, facts, &figure), &self.walk).topics_left()
    }

    /// The path that continues with the remaining questions.
    pub fn then(&self) -> Option<&'static str> {
        self.route.as_ref().and_then(|r| r.path.then)
    }

    fn asked(&self, key: &str) -> Result<&questions::Step, Error> {
        self.route.as_ref().and_then(|r| r.step(key)).ok_or_else(|| Error::NotAsked(key.to_owned()))
    }

    /// The fields that a question is about, if it was made for them.
    pub(super) fn fields_of(&self, key: &str) -> Vec<String> {
        self.asked(key).map(|step| step.names.fields.clone()).unwrap_or_default()
    }

    /// The edits of an answer, or why it is invalid. Changes nothing.
    pub fn answer(&self, brief: &Brief, facts: &Assessment, key: &str, reply: &Reply) -> Result<Answered, Error> {
        let step = self.asked(key)?;
        let figure = questions::facts::figure_in(&facts.figures);
        questions::answer(&question_context(brief, facts, &figure), &self.walk, step, &to_given(reply))
            .map_err(Error::Answer)
    }

    /// A copy of the brief with the answer applied.
    pub fn tried(&self, brief: &Brief, facts: &Assessment, key: &str, reply: &Reply) -> Result<Brief, Error> {
        let step = self.asked(key)?;
        let figure = questions::facts::figure_in(&facts.figures);
        let outcome = questions::outcome(&question_context(brief, facts, &figure), &self.walk, step, &to_given(reply));
        let mut after = outcome.map(|(_, brief)| brief).map_err(Error::Answer)?;
        if !self.others(key).is_empty() {
            let (others, _) = self.same(&after, facts, key, reply);
            for (_, answered) in others {
                // An answer that does not fit one of the others is reported when it is given.
                let _ = crate::model::brief::apply(&mut after, &answered.edits);
            }
        }
        Ok(after)
    }

    /// Records an answer, so that a later one can revert its edits.
    pub fn remember(&mut self, key: &str, answered: Answered) {
        self.walk.remember(key, answered.record);
    }

    /// Applies a reply to the same open question about other entities. Returns their answers and the failures.
    pub fn same(
        &self,
        brief: &Brief,
        facts: &Assessment,
        key: &str,
        reply: &Reply,
    ) -> (Vec<(String, Answered)>, Vec<String>) {
        let figure = questions::facts::figure_in(&facts.figures);
        let Some((route, step)) = self.route.as_ref().and_then(|r| r.step(key).map(|s| (r, s))) else {
            return (Vec::new(), Vec::new());
        };
        questions::same_for_others(&question_context(brief, facts, &figure), &self.walk, route, step, &to_given(reply))
    }

    /// The other entities that the answer to a field prompt applies to.
    pub fn others(&self, key: &str) -> Vec<&str> {
        let route = self.route.as_ref().filter(|_| !self.fields.is_empty());
        let others = route.into_iter().filter_map(|route| Some(route.others(route.step(key)?))).flatten();
        others.map(|s| s.names.entity.rsplit('.').next().unwrap_or_default()).collect()
    }

    /// The edits that confirm the suggested values of an answer.
    pub(super) fn confirmed(&self, brief: &Brief, key: &str) -> Vec<crate::model::brief::Edit> {
        self.asked(key).map(|step| questions::answer::confirmed(&Known::new(brief), step)).unwrap_or_default()
    }

    pub(super) fn takes_markdown(&self, key: &str) -> bool {
        self.asked(key).is_ok_and(|step| step.question.takes_markdown())
    }

    /// Whether a question takes the whole system as one line.
    pub(super) fn takes_parts(&self, key: &str) -> bool {
        self.asked(key).is_ok_and(|step| matches!(step.question.other.parses, "services" | "afterwards"))
    }
}

/// An answer in words, marked if it was only suggested.
fn marked(known: &Known, step: &questions::Step, answer: String) -> String {
    if step.suggested(known).is_empty() { answer } else { format!("{answer} (suggested)") }
}

fn to_given(reply: &Reply) -> Given {
    match reply {
        Reply::Labels { labels, entries, .. } => Given::Chosen {
            labels: labels.clone(),
            typed: entries.iter().map(|(_, text)| text.clone()).collect(),
            other: None,
        },
        Reply::Other(text) => Given::Other(text.clone()),
        Reply::Unsure => Given::Unsure,
        Reply::Skip { later, text } => Given::Skip {
            reason: if *later { SkipReason::Later } else { SkipReason::NotApplicable },
            text: text.clone(),
        },
    }
}

fn question_context<'a>(brief: &'a Brief, facts: &'a Assessment, figure: questions::facts::FigureOf<'a>) -> Known<'a> {
    Known {
        brief,
        figure,
        errors: Some(facts.keys.count(crate::evaluation::rules::Severity::Error)),
        missing: Some(facts),
    }
}

impl Assessment {
    /// The fields without an answer: the required ones that are not waived, and the optional ones.
    fn unanswered(&self) -> (Vec<String>, Vec<String>) {
        let awaited = self.keys.open.iter().flat_map(|key| key.waits_for.iter().copied()).collect();
        let (mut required, optional) = crate::evaluation::rules::required::unanswered(&self.system(), &awaited);
        let waived = self.keys.waived.iter().filter(|(key, _)| key.rule.id == UNSTATED);
        let waived: Vec<_> = waived.filter_map(|(key, _)| key.at.first()).collect();
        required.retain(|path| !waived.iter().any(|at| at.reads(path)));
        (required, optional)
    }
}

impl questions::Missing for Assessment {
    fn missing(&self) -> Vec<String> {
        self.unanswered().0
    }

    fn optional(&self) -> Vec<String> {
        self.unanswered().1
    }

    fn gaps(&self) -> Vec<&'static str> {
        let required = |key: &&crate::evaluation::rules::FindingSummary| {
            key.rule.reports_missing() && key.severity == crate::evaluation::rules::Severity::Error
        };
        self.keys.open.iter().filter(required).map(|key| key.rule.id).filter(|id| *id != UNSTATED).collect()
    }

    fn awaited(&self) -> Vec<String> {
        self.keys.open.iter().flat_map(|key| key.waits_for.iter()).take(AWAITED).map(ToString::to_string).collect()
    }

    fn for_promises(&self) -> Vec<Vec<String>> {
        let open =
            self.promises().all().iter().filter(|promise| promise.state == crate::evaluation::promises::State::Open);
        open.take(AWAITED).map(|promise| promise.waits_for.iter().map(ToString::to_string).collect()).collect()
    }

    fn fixes(&self, rule: &str) -> Vec<crate::model::brief::Edit> {
        let keys: Vec<_> = self.keys.open.iter().filter(|key| key.rule.id == rule).collect();
        let first =
            |finding: crate::evaluation::rules::Finding| finding.fixes.into_iter().find(|fix| !fix.edits.is_empty());
        self.in_full(&keys).into_iter().filter_map(first).flat_map(|fix| fix.edits).collect()
    }

    fn rollout(&self, brief: &Brief) -> (Vec<crate::model::brief::Edit>, String) {
        match crate::evaluation::plan::rollout::rollout(brief, None) {
            Ok(found) if !found.replaced.is_empty() => {
                let phases = crate::text::join(&found.replaced, "and");
                (
                    Vec::new(),
                    format!(
                        "Not written, because it replaces your {phases}. `dsbench plan --rollout --apply` keeps a copy."
                    ),
                )
            }
            Ok(found) => {
                let all = format!("{}.", crate::text::count(found.summary.phases.len(), "phase"));
                let words: Vec<String> = std::iter::once(all)
                    .chain(found.at_risk)
                    .chain(found.summary.sentences())
                    .take(2)
                    .chain(found.notes)
                    .collect();
                (found.edits, words.join(" "))
            }
            Err(why) => (Vec::new(), why.message),
        }
    }

    fn settings(&self, brief: &Brief, dataset: Option<&str>) -> (Vec<crate::model::brief::Edit>, String) {
        use crate::evaluation::plan::{calls::calls, shard_keys::shard_keys};
        match if dataset.is_some() { shard_keys(brief, dataset) } else { calls(brief, None) } {
            Ok(sheet) => (
                sheet.choices.into_iter().next().unwrap_or_default(),
                sheet.notes.into_iter().next().unwrap_or_default(),
            ),
            Err(why) => (Vec::new(), format!("{why}; {}", why.hint)),
        }
    }

    fn designs(&self, brief: &Brief, dataset: &str) -> (Vec<String>, Option<String>) {
        let words = |one: &crate::evaluation::plan::Candidate| format!("{}: {}.", one.description, one.in_numbers());
        match &*self.plan(brief, dataset) {
            Ok(plan) => (
                plan.designs.iter().map(words).collect(),
                plan.notes.first().filter(|_| plan.designs.iter().all(|own| own.adds_site)).cloned(),
            ),
            Err(why) => (Vec::new(), Some(format!("{}.", crate::text::capital(&why.message)))),
        }
    }

    fn design(&self, brief: &Brief, dataset: &str, number: usize) -> Option<Vec<crate::model::brief::Edit>> {
        (*self.plan(brief, dataset)).as_ref().ok()?.edits(brief, number).ok()
    }
}

fn state(state: &questions::State) -> State {
    match state {
        questions::State::Answered => State::Stated,
        questions::State::Unsure => State::Unsure,
        questions::State::Skipped => State::Skipped,
        questions::State::Open | questions::State::Moot(_) => State::Open,
    }
}

fn stop(step: &questions::Step) -> Stop {
    Stop {
        key: step.key(),
        id: step.question.id,
        group: step.question.group.word(),
        header: step.header(),
        about: step.names.entity.clone(),
        state: state(&step.state),
        follow_up: step.is_follow_up(),
    }
}

fn step_view(known: &Known, walk: &Walk, step: &questions::Step) -> Step {
    let recommended: BTreeSet<&str> = step.recommended(known).iter().copied().collect();
    let now = Stands::of(known, walk, step);
    let chosen: BTreeSet<&str> = match &now {
        Some(now) => now.labels().iter().copied().collect(),
        None => step.chosen(known).into_iter().collect(),
    };
    let options = step
        .on_offer(known)
        .into_iter()
        .map(|offer| (offer.choice, offer.description))
        .map(|(o, description)| Opt {
            label: o.label.to_owned(),
            // The screen shows how to type a value beside its field.
            description: if o.label == questions::fields::UNKNOWN {
                questions::fields::OPENS.to_owned()
            } else {
                description
            },
            recommended: recommended.contains(o.label),
            chosen: chosen.contains(o.label),
            exclusive: step.question.exclusive.contains(&o.label),
            entries: current_answer::entries(known, step, now.as_ref(), o)
                .into_iter()
                .filter_map(|p| match p.what {
                    What::Entry(kind, suggested) => {
                        let example = known.brief.get(&p.path.replace(".{new}", "")).is_none();
                        Some(Wanted { path: p.path, hint: entry::expected(kind).to_owned(), suggested, example })
                    }
                    _ => None,
                })
                .collect(),
        })
        .collect();
    let words = |list: &[&str]| list.iter().map(|s| (*s).to_owned()).collect();
    Step {
        key: step.key(),
        id: step.question.id.to_owned(),
        group: step.question.group.word().to_owned(),
        header: step.header().to_owned(),
        text: step.with_remark(known),
        why: step.question.why.to_owned(),
        multi: step.multi(),
        follow_up: step.is_follow_up(),
        line: step.question.prompt.filter(|_| !step.is_follow_up()),
        options,
        example: questions::fields::example(&step.names.fields).or_else(|| {
            // A hint with names in it is an example for this system.
            step.question.other.hint.contains('{').then(|| format!("Type {}.", step.hint(known.brief)))
        }),
        hint: step.hint(known.brief),
        state: state(&step.state),
        shows: words(step.question.shows),
        answer: match &now {
            Some(Stands::Words(words)) if step.state == questions::State::Answered => step.in_prose(words),
            _ => marked(known, step, step.shown_answer(known)),
        },
        words: now.as_ref().map(|now| now.words().to_owned()).unwrap_or_default(),
        cost: step.question.cost_if_wrong.to_owned(),
    }
}
