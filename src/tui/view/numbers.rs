//! The Numbers screen: a table of all numbers, and the inputs and formula of the highlighted one.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::Line;

use super::groups::{self, Groups};
use super::{WIDE, focused, pane, stack};
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::assessment::rows::Number;
use crate::tui::app::App;
use crate::tui::layout::{self, Regions};
use crate::tui::markdown;
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::scroll;
use crate::tui::widget::table::{self, Cell, Column};

const COLUMNS: [Column; 4] =
    [Column::left("number"), Column::right("value"), Column::left("about"), Column::left("id")];

/// Fixed column widths, so that scrolling does not shift them; the name takes the rest.
fn widths(cells: usize) -> [usize; 4] {
    let (id, value) = (3, if cells < 60 { 9 } else { 14 });
    let about = (cells / 4).min(30);
    [cells.saturating_sub(id + value + about + 3), value, about, id]
}

pub(super) fn draw(app: &mut App, frame: &mut Frame, regions: &Regions) {
    let focus = focused(app);
    let t = app.theme.clone();
    let title = if app.session.numbers.sorted { "Numbers by distance from target" } else { "Numbers" };
    let (inner, detail) = places(frame, regions, title, focus, &t);
    let widths = widths(usize::from(inner.width));
    let inner = super::chart::left_out(app, frame, inner);
    let (head, body) = layout::cut_top(inner, 1);
    frame.buffer_mut().set_line(head.x, head.y, &table::heading(&COLUMNS, &widths, &t), head.width);
    let shown = app.session.numbers_shown();
    let total = shown.len();
    let at = app.session.numbers.cursor.min(total.saturating_sub(1));
    let provenance = shown.get(at).map(|f| app.session.facts.provenance(f)).unwrap_or_default();
    if total == 0 {
        let filter = &app.session.numbers.filter;
        let text = if filter.trim().is_empty() {
            "No numbers yet. They appear with the first answers: press 2.".to_owned()
        } else {
            super::no_match(filter, app.session.facts.figures.len(), "number")
        };
        scroll::draw(frame, body, &super::wrapped(&text, body.width, Role::Muted, &t), 0, &t);
    }
    let mark = if focus { Role::Selected } else { Role::Marked };
    let groups = Groups { rows: total, heads: app.session.number_groups(&shown) };
    let (offset, sight) = groups::sight(app, "numbers", usize::from(body.height), &groups, at);
    // Only the visible rows are built.
    let line =
        |i: usize| table::line(&COLUMNS, &widths, &row(&assessment::number(shown[i])), (i == at).then_some(mark), &t);
    let lines: Vec<Line<'static>> = sight.map(line).collect_vec();
    groups::draw(app, frame, body, "numbers", &groups, offset, &lines);
    if let Some(inner) = detail {
        let rendered = markdown::render(&provenance, usize::from(inner.width), &t);
        scroll::draw(frame, inner, &rendered.lines(), 0, &t);
    }
}

/// The areas of the list and of the details, which go below it in a narrow terminal.
fn places(frame: &mut Frame, regions: &Regions, title: &str, focus: bool, t: &Theme) -> (Rect, Option<Rect>) {
    const DETAIL: &str = "Inputs and formula";
    let Some(side) = regions.side else { return (pane(frame, regions.main, title, focus, t), None) };
    let area = regions.main.union(side);
    if area.width >= WIDE {
        return (pane(frame, regions.main, title, focus, t), Some(pane(frame, side, DETAIL, false, t)));
    }
    let rows = area.height.saturating_sub(3) / 2;
    let inner = stack::panes(frame, area, (if focus { 0 } else { 9 }, 3), &[(title, rows), (DETAIL, 0)], t);
    (inner[0], inner.get(1).copied())
}

fn row(n: &Number) -> Vec<Cell> {
    let value = match (n.assumed, n.slack) {
        (_, Some(slack)) if slack < 0.0 => Role::Danger,
        (true, _) => Role::Assumed,
        _ => Role::Number,
    };
    vec![
        Cell::new(&n.name, Role::Text),
        Cell::new(&n.value, value),
        Cell::new(super::effect::about(&n.place), Role::Muted),
        Cell::new(&n.id, Role::Muted),
    ]
}
