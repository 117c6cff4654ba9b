//! The Review screen: findings, checklist, comments and verdict, with details of the highlighted row.

use ratatui::Frame;
use ratatui::text::Line;

use super::list_detail::{self, ListView, Row};
use super::{AWAITED, difference_lines, finding_sign, focused, no_match, sign, wrapped};
use crate::app::session::Action;
use crate::app::session::review::{About, Line as Shown};
use crate::collect::CollectVec;
use crate::tui::app::{App, Moves};
use crate::tui::layout::Regions;
use crate::tui::theme::{Role, Theme};

pub(super) fn draw(app: &mut App, frame: &mut Frame, regions: &Regions) {
    let t = app.theme.clone();
    let mut shown = app.session.review_lines();
    let waits = shown.iter().filter(|r| r.waits).count();
    let found = shown.iter().any(|r| matches!(r.about, About::Finding(_)));
    let none = &no_match(&app.session.review.filter, shown.len(), "row");
    shown.retain(|l| l.fits(&app.session.review.filter));
    let at = app.session.review.cursor.min(shown.len().saturating_sub(1));
    let title = match waits {
        0 => "Review: all decided".to_owned(),
        1 if !found => "No findings to review. 1 item needs a person.".to_owned(),
        n if !found => format!("No findings to review. {n} items need a person."),
        n => format!("Review: {n} undecided"),
    };
    let rows: Vec<Row> = shown.iter().map(|l| row(l, &t)).collect_vec();
    let focus = focused(app);
    let area = list_detail::draw(
        app,
        frame,
        regions,
        &ListView { name: "review", title: &title, rows: &rows, at, focus, none },
    );
    let Some(line) = shown.get(at) else { return };
    let cells = area.width.saturating_sub(2);
    let mut more = fix_lines(app, line, cells, &t);
    if let Some(rests) = line.found.as_ref().map(|f| f.rests.as_str()).filter(|r| !r.is_empty()) {
        more.push(Line::default());
        more.extend(wrapped(rests, cells, Role::Assumed, &t));
    }
    let title = line.found.as_ref().map_or(line.group, |found| &found.title);
    list_detail::detail(app, frame, area, title, &line.detail, more);
}

fn row(l: &Shown, t: &Theme) -> Row {
    let (mark, role) = match (l.severity, l.waits, l.state.as_str()) {
        _ if l.about == About::Missing => ("?", Role::Warn),
        (_, _, "waived") => ("-", Role::Muted),
        (Some(severity), ..) => l.found.as_ref().map_or_else(|| sign(severity, t), |f| finding_sign(f, t)),
        (None, true, _) => ("?", Role::Warn),
        (None, false, "does not hold" | "rejected" | "not ready") => (t.glyphs.error, Role::Danger),
        (None, false, _) => (t.glyphs.good, Role::Good),
    };
    let state_role = if l.waits && !l.state.is_empty() { Role::Warn } else { Role::Muted };
    let (group, label, state) = (l.group.to_owned(), l.label.clone(), format!("{} {}", l.state, l.id()).trim().into());
    Row { group, mark, role, label, state, state_role, whole: false }
}

/// The suggested fix and its effect.
fn fix_lines(app: &mut App, line: &Shown, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let Some((key, fix)) = line.found.clone().and_then(|f| Some((f.key.clone(), app.session.with_tried_fix(f).fix?)))
    else {
        return Vec::new();
    };
    let press = app.key_below(Action::Apply);
    let mut out = vec![Line::default()];
    out.extend(wrapped(&format!("Suggested fix ({press}): {}", fix.text), cells, Role::Good, t));
    match app.effect_of(&key, &fix.edits) {
        Moves::This(difference) => {
            out.push(Line::default());
            out.extend(difference_lines(difference, cells, t));
        }
        Moves::Awaited => out.extend(wrapped(AWAITED, cells, Role::Muted, t)),
        Moves::Refused(_) => {}
    }
    out
}
