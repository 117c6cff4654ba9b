//! The Diagnose screen: next questions, ranked hypotheses and symptoms, with details of the highlighted row.

use ratatui::Frame;
use ratatui::layout::Rect;

use super::list_detail::{self, ListView, Row};
use super::{focused, no_match, pane, wrapped};
use crate::app::session::diagnose::{About, Line as Shown};
use crate::collect::CollectVec;
use crate::tui::app::App;
use crate::tui::layout::Regions;
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::scroll;

pub(super) fn draw(app: &mut App, frame: &mut Frame, regions: &Regions) {
    let t = app.theme.clone();
    let mut shown = app.session.diagnose_lines();
    let all = shown.len();
    shown.retain(|l| l.fits(&app.session.diagnose.filter));
    let at = app.session.diagnose.cursor.min(shown.len().saturating_sub(1));
    let rows: Vec<Row> = shown.iter().map(|l| row(l, &t)).collect_vec();
    let focus = focused(app);
    let none = &no_match(&app.session.diagnose.filter, all, "row");
    let view = ListView { name: "diagnose", title: "Diagnose", rows: &rows, at, focus, none };
    let regions = &Regions { main: first(app, frame, regions.main, &t), ..*regions };
    let area = list_detail::draw(app, frame, regions, &view);
    let Some(line) = shown.get(at) else { return };
    let title = match &line.about {
        About::Question(_) => "About this question",
        About::Symptom(_) => "About this symptom",
        About::Nothing(_) => "For the record",
        About::Hypothesis(_) | About::Note => &line.label,
    };
    list_detail::detail(app, frame, area, title, &line.detail, Vec::new());
}

/// Draws the "Do first" pane; returns the area below it.
fn first(app: &App, frame: &mut Frame, area: Rect, t: &Theme) -> Rect {
    let Some(first) = app.session.do_first() else { return area };
    let cells = area.width.saturating_sub(2);
    let mut lines = wrapped(&first.action, cells, Role::Good, t);
    lines.extend(wrapped(&first.remark, cells, Role::Muted, t));
    let height = (lines.len() as u16 + 2).min(area.height / 3);
    if height < 3 {
        return area;
    }
    let inner = pane(frame, Rect { height, ..area }, "Do first", false, t);
    scroll::draw(frame, inner, &lines, 0, t);
    // The panes share a border.
    Rect { y: area.y + height - 1, height: area.height - height + 1, ..area }
}

/// Points as a bar of ten.
fn bar(points: i32, t: &Theme) -> String {
    let full = points.clamp(0, 10) as usize;
    format!("{}{}", t.glyphs.bar[7].repeat(full), t.glyphs.shade[0].repeat(10 - full))
}

fn row(l: &Shown, t: &Theme) -> Row {
    let (mark, role) = match (&l.about, l.next, l.marked) {
        (_, true, _) => ("?", Role::Warn),
        (About::Note, ..) | (About::Nothing(_), _, true) => (t.glyphs.warn, Role::Warn),
        (_, _, true) => (t.glyphs.good, Role::Good),
        _ => (" ", Role::Text),
    };
    Row {
        group: l.group.clone(),
        mark,
        role,
        label: l.label.clone(),
        state: l.points.map_or_else(|| l.state.clone(), |n| format!("{} {}", l.state, bar(n, t))),
        state_role: Role::Muted,
        whole: true,
    }
}
