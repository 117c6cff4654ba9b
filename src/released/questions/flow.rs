//! The steps of a path for a brief: their order, the next and previous one, and the progress. Steps are derived from
//! the brief; the session remembers only the choices that the file cannot show.

use std::collections::HashMap;

use crate::collect::CollectVec;
use crate::model::brief::Trigger;

use super::{
    Error,
    condition::Facts,
    facts::{Known, Missing},
    fields,
    names::Names,
    paths::{self, PathOf},
    quick,
    record::{Group, OptionSet, Question, Scope},
    step::{State, Step},
    subjects::{joined, subjects},
    table::QUESTIONS,
    writes,
};

pub use crate::evaluation::questions::walk::{Done, Record, Walk};

/// The steps of a path for a brief, in order.
#[derive(Debug, Clone)]
pub struct Route {
    pub path: &'static PathOf,
    pub steps: Vec<Step>,

    /// Everything else is answered: these were left open before.
    pub again: bool,
    /// The place of each step by its key.
    places: HashMap<String, usize>,
}

impl Route {
    /// Puts back the questions that left the route because they were answered, so that "Back" reaches them.
    pub(crate) fn keep_answered(&mut self, before: &Self, known: &Known) {
        let mut next = 0;
        for step in &before.steps {
            let key = step.key();
            if let Some(position) = self.steps.iter().position(|own| own.key() == key) {
                next = position + 1;
                continue;
            }
            let step = step.refreshed(known);
            if !matches!(step.state, State::Open | State::Moot(_)) {
                self.steps.insert(next, step);
                next += 1;
            }
        }
        *self = Self::from_steps(self.path, std::mem::take(&mut self.steps));
    }

    /// Works out the steps. `trigger` as a path is the brief's own; an unknown name is an error that lists them.
    pub fn new(known: &Known, walk: &Walk, path: &str) -> Result<Self, Error> {
        let trigger = known.brief.brief.as_ref().and_then(|b| b.trigger).map(Trigger::word);
        let Some(path) = paths::find(path, trigger) else {
            let paths = paths::PATHS.iter().map(|p| p.name).collect_vec();
            return Err(Error::UnknownPath { path: path.to_owned(), paths });
        };
        let mut steps = Vec::new();
        if path.walked() == "quick" {
            steps = quick::steps(known, walk);
        } else if path.name == "change" {
            steps = super::change::steps(known, walk, path);
        } else if path.name == paths::REQUIRED.name {
            return Ok(Self::required(known, walk));
        } else {
            steps.extend(on_path(path).into_iter().flat_map(|question| steps_of(known, walk, question, path.walked())));
        }
        if path.walked() == "full" && !steps.iter().any(|s| s.state == State::Open) {
            steps.extend(fields::steps(known, false));
            steps.extend(fields::optional(known, false));
        }
        Ok(Self::from_steps(path, steps))
    }

    /// The questions that a review still waits for.
    pub(crate) fn required(known: &Known, walk: &Walk) -> Self {
        Self::from_steps(&paths::REQUIRED, super::required::steps(known, walk))
    }

    /// Questions left open or deferred before that are still missing, except those answered in this walk.
    #[must_use]
    pub fn again(&self, known: &Known, walk: &Walk) -> Self {
        let steps = fields::steps(known, true).into_iter().filter(|s| walk.get(&s.key()).is_none());
        Self { again: true, ..Self::from_steps(self.path, steps.collect_vec()) }
    }

    /// Questions for these fields, each about all entities that lack its field, except those answered in this walk.
    #[must_use]
    pub fn about(known: &Known, walk: &Walk, fields: &[String]) -> Self {
        struct Fields(Vec<String>);
        impl Missing for Fields {
            fn missing(&self) -> Vec<String> {
                self.0.clone()
            }
        }
        let missing = Fields(fields.iter().filter(|path| known.brief.get(path).is_none()).cloned().collect_vec());
        let known = Known { missing: Some(&missing), ..*known };
        let before = fields::about(&known, true).into_iter().filter(|s| walk.get(&s.key()).is_none());
        let steps = fields::about(&known, false).into_iter().chain(before).collect_vec();
        Self::from_steps(&paths::FIELDS, steps)
    }

    fn from_steps(path: &'static PathOf, steps: Vec<Step>) -> Self {
        // Of two steps of one key the first counts.
        let mut places = HashMap::with_capacity(steps.len());
        for (i, step) in steps.iter().enumerate() {
            places.entry(step.key()).or_insert(i);
        }
        Self { path, steps, again: false, places }
    }

    /// The first step that is open.
    pub fn next(&self) -> Option<&Step> {
        self.steps.iter().find(|s| s.state == State::Open)
    }

    /// The step before, whatever its answer; moot steps are passed over.
    pub fn back(&self, key: &str) -> Option<&Step> {
        let at = self.position(key).unwrap_or(self.steps.len());
        self.steps[..at].iter().rev().find(|s| !matches!(s.state, State::Moot(_)))
    }

    /// The step of that key.
    pub fn step(&self, key: &str) -> Option<&Step> {
        self.position(key).map(|i| &self.steps[i])
    }

    fn position(&self, key: &str) -> Option<usize> {
        self.places.get(key).copied()
    }

    /// Place of a step and number of steps; moot steps and follow-ups are not counted, a follow-up has its question's
    /// place.
    pub fn progress(&self, key: &str) -> (usize, usize) {
        let counted = |s: &&Step| !s.is_follow_up() && !matches!(s.state, State::Moot(_));
        let total = self.steps.iter().filter(counted).count();
        let at = self.position(key).map_or(total, |i| self.steps[..=i].iter().filter(counted).count());
        (at, total)
    }

    /// Steps that are still open, follow-ups included.
    pub fn open(&self) -> impl Iterator<Item = &Step> {
        self.steps.iter().filter(|s| s.state == State::Open)
    }

    /// Open steps of the same question about other entities: what "same for the others" answers.
    pub fn others<'a>(&'a self, step: &'a Step) -> impl Iterator<Item = &'a Step> {
        let follow = step.set.filter(|s| s.follows()).map(|s| s.name);
        self.open().filter(move |s| {
            s.question.id == step.question.id
                && s.set.filter(|s| s.follows()).map(|s| s.name) == follow
                && s.names.entity != step.names.entity
        })
    }

    /// Describes the steps that appear or vanish in `after`, except those of added or removed entities.
    pub fn changes(&self, after: &Self) -> Vec<String> {
        let mut out = Vec::new();
        for new in &after.steps {
            let Some(old) = self.step(&new.key()) else { continue };
            let about = if new.names.entity == "brief" { String::new() } else { format!(" for {}", new.names.entity) };
            match (&old.state, &new.state) {
                (State::Moot(_), State::Moot(_)) => {}
                // A question that its own answer makes moot needs no explanation.
                (_, State::Moot(_)) if new.question.only_adds() => {}
                (State::Moot(_), _) => out.push(format!("{} is asked now{about}", new.header())),
                (_, State::Moot(why)) => out.push(format!("{} is not asked{about}: {why}", new.header())),
                _ => {}
            }
        }
        out
    }

    /// For each group on the path, in order: steps that are done, and all that are asked.
    pub fn groups(&self) -> Vec<(Group, usize, usize)> {
        let mut out: Vec<(Group, usize, usize)> = Vec::new();
        for step in self.steps.iter().filter(|s| !matches!(s.state, State::Moot(_))) {
            let group = step.question.group;
            let i = out.iter().position(|g| g.0 == group).unwrap_or_else(|| {
                out.push((group, 0, 0));
                out.len() - 1
            });
            out[i].1 += usize::from(step.state != State::Open);
            out[i].2 += 1;
        }
        out
    }
}

/// The questions of a path, in its order.
pub fn on_path(path: &PathOf) -> Vec<&'static Question> {
    path.questions.iter().filter_map(|id| QUESTIONS.into_iter().find(|q| q.id == *id)).collect_vec()
}

/// The steps of one question on a path: one for each entity, each followed by its follow-ups. On the quick path, alike
/// entities share a step.
pub fn steps_of(known: &Known, walk: &Walk, question: &'static Question, path: &str) -> Vec<Step> {
    let (mut out, quick) = (Vec::new(), path == "quick");
    let steps =
        subjects(known, question, quick).into_iter().map(|names| Step::main(known, question, names)).collect_vec();
    for mut step in if quick { joined(known, steps) } else { steps } {
        let follow_ups: Vec<Step> =
            step.members().iter().flat_map(|one| follow_ups(known, walk, one, path)).collect_vec();
        // An answer that only opens a follow-up leaves no trace where the file has no place for it.
        if step.state == State::Open && !follow_ups.is_empty() {
            step.state = State::Answered;
        }
        out.push(step);
        out.extend(follow_ups);
    }
    out
}

/// The follow-ups an answered step opens, and theirs.
fn follow_ups(known: &Known, walk: &Walk, step: &Step, path: &str) -> Vec<Step> {
    if !matches!(step.state, State::Open | State::Answered) {
        return Vec::new();
    }
    let remembered: Option<Vec<&str>> = walk
        .get(&step.key())
        .filter(|r| !r.labels.is_empty())
        .map(|r| r.labels.iter().map(String::as_str).collect_vec());
    let mut out = Vec::new();
    for set in step.question.sets.iter().filter(|s| s.follows() && !s.not_on.contains(&path)) {
        let opened = if set.after == ["*"] {
            !step.is_follow_up() && step.state == State::Answered
        } else {
            let own = |a: &&str| step.option(a).is_some();
            let mut after = set.after.iter().copied().filter(own).peekable();
            after.peek().is_some() && {
                let labels = match &remembered {
                    Some(labels) => labels.clone(),
                    None if step.state == State::Answered => step.chosen(known),
                    None => Vec::new(),
                };
                after.any(|a| labels.contains(&a))
            }
        };
        if !opened {
            continue;
        }
        for names in repeated(known, step, set) {
            let mut follow = Step::follow_up(known, step.question, set, names);
            let further = follow_ups(known, walk, &follow, path);
            if follow.state == State::Open && !further.is_empty() {
                follow.state = State::Answered;
            }
            out.push(follow);
            out.extend(further);
        }
    }
    out
}

/// The entities a follow-up is repeated for: those that the main options write to in the same field.
fn repeated(known: &Known, step: &Step, set: &'static OptionSet) -> Vec<Names> {
    if set.scope != Some(Scope::Operation) {
        return vec![step.names.clone()];
    }
    let dataset = &step.names.dataset;
    let ids = known.ids(&format!("dataset.{dataset}.operation"));
    let options = |name: &'static str| step.question.options.iter().filter(move |o| o.sets.contains(&name));
    let field = options(set.name).flat_map(|o| o.writes).next().map(|w| w.path.replace("{operation}", "*"));
    let main = step.options().flat_map(|o| o.writes).filter(|w| Some(w.path) == field.as_deref());
    let written: Vec<String> =
        main.flat_map(|w| writes::targets(known, &step.names, None, w.path, w.pick)).collect_vec();
    let takes_part = |id: &&String| {
        let prefix = format!("dataset.{dataset}.operation.{id}.");
        written.is_empty() || written.iter().any(|p| p.starts_with(&prefix))
    };
    ids.iter().filter(takes_part).map(|id| step.names.about(Scope::Operation, id)).collect_vec()
}
