//! The questions of earlier releases as plain data, for their clients. The session does not use it.

use std::collections::BTreeSet;

use crate::app::session::Error;
use crate::app::session::view_model::{Opt, Reply, State, Step, Stop, Wanted};
use crate::collect::CollectVec;
use crate::evaluation::assessment::Assessment;
use crate::model::brief::Brief;
use crate::released::questions::writes::What;
use crate::released::questions::{
    self, Answered, Given, Known, Route, SkipReason, Stands, Walk, current_answer, entry,
};

/// The questions of the current path, with the answers given in this session.
#[derive(Debug, Clone, Default)]
pub struct Asking {
    route: Option<Route>,
    walk: Walk,
    /// Describes the questions that the last change added or dropped.
    pub changes: Vec<String>,
}

impl Asking {
    /// The questions of a path; moot ones are left out. An unknown path has none.
    pub fn stops(&mut self, brief: &Brief, facts: &Assessment, path: &str) -> Vec<Stop> {
        let figure = questions::facts::figure_in(&facts.figures);
        let known = facts.known(brief, &figure);
        let before = self.route.take();
        self.route = Route::new(&known, &self.walk, path).ok();
        if let (Some(before), Some(after)) = (&before, &mut self.route)
            && before.path.name == after.path.name
            && ["required", "change"].contains(&after.path.name)
        {
            after.keep_answered(before, &known);
        }
        self.changes = match (&before, &self.route) {
            (Some(before), Some(after)) if before.path.name == after.path.name => before.changes(after),
            _ => Vec::new(),
        };
        let steps = self.route.iter().flat_map(|r| &r.steps);
        steps.filter(|s| !matches!(s.state, questions::State::Moot(_))).map(stop).collect_vec()
    }

    /// A question of the path in full.
    pub fn step(&self, brief: &Brief, facts: &Assessment, key: &str) -> Option<Step> {
        let figure = questions::facts::figure_in(&facts.figures);
        self.route.as_ref()?.step(key).map(|s| step_view(&facts.known(brief, &figure), &self.walk, s))
    }

    /// The current answer to a question, as text.
    pub fn shown(&self, brief: &Brief, facts: &Assessment, key: &str) -> String {
        let figure = questions::facts::figure_in(&facts.figures);
        let step = self.route.as_ref().and_then(|r| r.step(key));
        let known = facts.known(brief, &figure);
        step.map(|s| marked(&known, s, s.shown_answer(&known))).unwrap_or_default()
    }

    pub fn text(&self, brief: &Brief, key: &str) -> String {
        self.route.as_ref().and_then(|r| r.step(key)).map(|s| s.spoken(brief)).unwrap_or_default()
    }

    /// The path that continues with the remaining questions.
    pub fn then(&self) -> Option<&'static str> {
        self.route.as_ref().and_then(|r| r.path.then)
    }

    fn asked(&self, key: &str) -> Result<&questions::Step, Error> {
        self.route.as_ref().and_then(|r| r.step(key)).ok_or_else(|| Error::NotAsked(key.to_owned()))
    }

    /// The edits of an answer, or why it is invalid. Changes nothing.
    pub fn answer(&self, brief: &Brief, facts: &Assessment, key: &str, reply: &Reply) -> Result<Answered, Error> {
        let step = self.asked(key)?;
        let figure = questions::facts::figure_in(&facts.figures);
        questions::answer(&facts.known(brief, &figure), &self.walk, step, &to_given(reply)).map_err(Error::Answer)
    }

    /// A copy of the brief with the answer applied.
    pub fn tried(&self, brief: &Brief, facts: &Assessment, key: &str, reply: &Reply) -> Result<Brief, Error> {
        let step = self.asked(key)?;
        let figure = questions::facts::figure_in(&facts.figures);
        let outcome = questions::outcome(&facts.known(brief, &figure), &self.walk, step, &to_given(reply));
        outcome.map(|(_, brief)| brief).map_err(Error::Answer)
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
        questions::same_for_others(&facts.known(brief, &figure), &self.walk, route, step, &to_given(reply))
    }

    /// Empty: no answer applies to other entities unasked.
    pub fn others(&self, _key: &str) -> Vec<&str> {
        Vec::new()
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
            typed: entries.iter().map(|(_, text)| text.clone()).collect_vec(),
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
                .collect_vec(),
        })
        .collect_vec();
    let words = |list: &[&str]| list.iter().map(|s| (*s).to_owned()).collect_vec();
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
