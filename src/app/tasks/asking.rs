//! Applies answers to a brief. `known`, `route` and `seen` serve the clients of earlier releases.

use std::path::Path;

use super::briefs::Loaded;
use super::failure::Failure;
pub use crate::app::cards::interview::PathName;
use crate::app::cards::interview::apply_answers;
use crate::collect::CollectVec;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::questions::askuser::Applied;
use crate::evaluation::questions::{Known, Route, Step, Walk};
use crate::model::brief::{Brief, Date};

/// The facts about a brief that the conditions of questions can read.
pub fn known<'a>(brief: &'a Brief, facts: &'a Assessment, figure: &'a dyn Fn(&str, &str) -> Option<f64>) -> Known<'a> {
    facts.known(brief, figure)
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
    let rows: Vec<&str> = open.chain(brief.skipped.iter().filter_map(|s| s.path.as_deref())).collect_vec();
    step.key_paths(known).iter().all(|path| rows.contains(&path.as_str()))
}

/// Reads a document in the shape of AskUserQuestion output. Returns the facts before the answers, and their edits.
pub(crate) fn read_answers(
    loaded: &Loaded,
    document: &serde_json::Value,
    today: Date,
) -> Result<(Assessment, Applied), Vec<crate::evaluation::questions::Error>> {
    let before = assessment::of(&loaded.brief, Some(today));
    let applied = apply_answers(&before, document)?;
    Ok((before, applied))
}

/// The hint for a brief that does not exist.
pub fn start(path: &Path) -> String {
    format!("to start one: dsbench new {}", crate::app::store::error::shown(path))
}
