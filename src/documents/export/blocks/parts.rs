//! Blocks about one part of the system. Each is empty where the part has nothing to show.

use super::values::shown;
use crate::collect::CollectVec;
use crate::documents::decision::prose::typeset;
use crate::documents::export::block::Table;
use crate::documents::export::escape::{code, markdown};
use crate::documents::export::page::{Page, design, failures, goals};
use crate::evaluation::numbers::Figure;

pub(super) fn promises(page: &Page<'_>, part: &str) -> String {
    let below = format!("{part}.");
    goals::of(page, |goal| format!("{}.", goal.promise.at).starts_with(&below))
}

/// Of a call, or of the calls that a service makes.
pub(super) fn timeouts(page: &Page<'_>, part: &str) -> String {
    design::calls(page, |row| row.at.reads(part) || row.from.reads(part))
}

pub(super) fn replication(page: &Page<'_>, part: &str) -> String {
    design::stores(page, |store| store.at.reads(part))
}

/// The failures of a part, and those of the zones and regions that it may be in.
pub(super) fn outages(page: &Page<'_>, part: &str) -> String {
    failures::failures(page, |row| row.causes.iter().any(|(_, at)| at.is_none_or(|at| at.reads(part))))
}

pub(super) fn numbers(page: &Page<'_>, part: &str) -> String {
    // A number without a single stated input says nothing about this part.
    let is_stated = |figure: &&Figure| !figure.trace.only_assumed();
    let figures: Vec<&Figure> = page.figures_of(part).iter().copied().filter(is_stated).collect_vec();
    if figures.is_empty() {
        return format!("No number can be calculated for {} yet.", code(part));
    }
    let mut table = Table::new(&["Number", "Value", "Target", "Key"]);
    for figure in &figures {
        let target = figure.target.as_ref().map_or_else(String::new, |target| typeset(&target.to_string()));
        table.row(vec![markdown(figure.label), shown(figure), target, code(&figure.key())]);
    }
    let has_defaults = figures.iter().any(|figure| figure.assumed());
    table.render() + if has_defaults { "\n`~` marks values based on defaults." } else { "" }
}
