//! Selects the next questions for a brief, and applies answers to it.

use std::path::Path;

use clap::ValueEnum;

use super::briefs::Loaded;
use super::failure::Failure;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::questions::askuser::{Applied, apply_answers};
use crate::evaluation::questions::{Known, Route, Step, Walk};
use crate::evaluation::rules::Severity;
use crate::model::brief::{Brief, Date};

/// The path through the questions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum PathName {
    /// The dozen questions that decide most.
    Quick,
    /// Those that a review waits for.
    Required,
    /// All of them.
    Full,
    /// Those that fit the brief's trigger.
    Trigger,
}

impl PathName {
    /// The name in the registry.
    pub fn word(self) -> &'static str {
        match self {
            Self::Quick => "quick",
            Self::Required => "required",
            Self::Full => "full",
            Self::Trigger => "trigger",
        }
    }
}

/// The facts about a brief that the conditions of questions can read.
pub fn known<'a>(brief: &'a Brief, facts: &'a Assessment, figure: &'a dyn Fn(&str, &str) -> Option<f64>) -> Known<'a> {
    Known { brief, figure, errors: Some(facts.keys.count(Severity::Error)), missing: Some(facts) }
}

/// The requested path. The default order is the trigger's path, the required answers, the following path, and then the
/// questions that were skipped while a required answer is missing.
pub fn route(known: &Known<'_>, walk: &Walk, path: Option<PathName>) -> Result<Route, Failure> {
    let new = |name| Route::new(known, walk, name).map_err(Failure::new);
    let mut route = new(path.unwrap_or(PathName::Trigger).word())?;
    if path.is_some() {
        return Ok(route);
    }
    if route.next().is_none() {
        route = Route::required(known, walk);
    }
    if let Some(then) = route.path.then.filter(|_| route.next().is_none()) {
        route = new(then)?;
    }
    Ok(if route.next().is_none() { route.again(known, walk) } else { route })
}

/// Whether the brief lists every field of a step as open or skipped, so that a stateless client does not ask it twice.
pub fn seen(known: &Known<'_>, step: &Step) -> bool {
    let brief = known.brief;
    let open = brief.open_question.iter().filter_map(|q| q.path.as_deref());
    let rows: Vec<&str> = open.chain(brief.skipped.iter().filter_map(|s| s.path.as_deref())).collect();
    step.key_paths(known).iter().all(|path| rows.contains(&path.as_str()))
}

/// Drops the steps that a client without state has asked before. Returns whether there were any.
pub(crate) fn drop_seen(known: &Known<'_>, route: &mut Route) -> bool {
    let all = route.steps.len();
    if route.again {
        route.steps.retain(|step| !seen(known, step));
    }
    all > route.steps.len()
}

/// Reads a document in the shape of AskUserQuestion output. Returns the facts before the answers, and their edits.
pub(crate) fn read_answers(
    loaded: &Loaded,
    document: &serde_json::Value,
    today: Date,
) -> Result<(Assessment, Applied), Vec<crate::evaluation::questions::Error>> {
    let before = assessment::of(&loaded.brief, Some(today));
    let figure = |id: &str, place: &str| before.figure(id, place);
    let applied = apply_answers(&known(&loaded.brief, &before, &figure), &Walk::default(), document)?;
    Ok((before, applied))
}

/// The hint for a brief that does not exist.
pub fn start(path: &Path) -> String {
    format!("to start one: dsbench new {}", crate::app::store::error::shown(path))
}
