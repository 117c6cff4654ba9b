//! The paths through the old questions, as `dsbench ask` once chose them.

use super::questions::{Known, Route, Step, Walk};
use crate::app::cards::interview::PathName;
use crate::app::tasks::failure::Failure;
use crate::collect::CollectVec;
use crate::evaluation::assessment::Assessment;
use crate::model::brief::Brief;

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
