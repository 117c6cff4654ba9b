//! The rows of the table of failures that the author has dismissed, by their id or with the finding that reports them.

use super::cases::{self, Case};
use super::{Row, judged, named, peak};
use crate::collect::CollectVec;
use crate::evaluation::rules::dismissed::dismissed;
use crate::model::brief::Dismissal;
use crate::model::system::{FieldRef, System};

fn alone(row: &Row, case: &Case) -> Row {
    named(row.clone(), &[case], &[], &|_| "")
}

/// The row of each single failure with one of these ids, whether it is dismissed or not.
pub(crate) fn with_ids(w: &System<'_>, ids: &[&str]) -> Vec<Row> {
    let is_named = |id: &str| ids.iter().any(|own| own.eq_ignore_ascii_case(id));
    let mut chosen = cases::all(w);
    chosen.retain(|case| is_named(&case.id()));
    let mut rows = judged(w, &chosen).iter().zip(&chosen).map(|(row, case)| alone(row, case)).collect_vec();
    if is_named("peak") {
        rows.extend(peak(w));
    }
    rows
}

fn by_id(w: &System<'_>) -> Vec<Row> {
    if !w.has_dismissals() {
        return Vec::new();
    }
    let ids = w.written().dismissal.iter().map(Dismissal::id).collect_vec();
    let mut rows = with_ids(w, &ids);
    rows.retain(|row| w.dismisses_words(&row.ids[0], &row.sentence()));
    rows
}

/// Failures of one kind with the same effect are printed as one row, so they go together.
fn is_dismissed(w: &System<'_>, row: &Row, by_id: &[Row]) -> bool {
    let kind = |row: &Row| row.causes.first().map(|(kind, _)| *kind);
    let is_same = |other: &Row| {
        let a = &row.effect;
        let b = &other.effect;
        kind(row) == kind(other) && (&a.users, &a.data, &a.because) == (&b.users, &b.data, &b.because)
    };
    by_id.iter().any(is_same) || dismissed(w).iter().any(|finding| row.repeats(finding, w))
}

pub(super) fn remaining<'c>(w: &System<'_>, mut rows: Vec<(Row, &'c Case)>) -> Vec<(Row, &'c Case)> {
    if w.has_dismissals() {
        let by_id = by_id(w);
        rows.retain(|(row, case)| !is_dismissed(w, &alone(row, case), &by_id));
    }
    rows
}

pub(super) fn remaining_peak(w: &System<'_>) -> Option<Row> {
    peak(w).filter(|row| !w.has_dismissals() || !is_dismissed(w, row, &by_id(w)))
}

/// Whether the row of the failure with this id is dismissed.
pub(crate) fn has(w: &System<'_>, id: &str) -> bool {
    w.has_dismissals() && with_ids(w, &[id]).iter().any(|row| is_dismissed(w, row, &by_id(w)))
}

/// The tolerated failures of the brief for which a row is dismissed by its id.
pub(crate) fn goals(w: &System<'_>) -> Vec<FieldRef> {
    by_id(w).iter().flat_map(|row| &row.goals).map(|(_, at)| *at).collect_vec()
}
