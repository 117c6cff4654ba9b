//! The card of limits: the built-in ones that have a result, then the checks, values and scenarios of the author.

mod built_in;
mod checks;
mod scenarios;
mod templates;

use super::prelude::*;
use crate::model::brief::Date;

pub(super) fn rows(w: &System<'_>, today: Option<Date>) -> Vec<Row> {
    let mut rows = built_in::rows(w, today);
    rows.extend(checks::rows(w));
    rows.push(templates::adder(w.written()));
    rows.extend(scenarios::rows(w));
    rows
}
