//! The side panes of all fields: the effect of a typed value, the findings, and the explanation.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::effect::{finding_lines, number_lines};
use super::{difference_lines, pane, wrapped};
use crate::app::session::dialog::Dialog;
use crate::app::session::outline::Typed;
use crate::app::session::{Screen, Side};
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::assessment::rows::Number;
use crate::model::brief::{Edit, field_at};
use crate::tui::app::{App, Moves};
use crate::tui::layout::Regions;
use crate::tui::theme::Role;
use crate::tui::widget::scroll;

/// Draws the side pane and, where there is room, a third one with the next view.
pub(super) fn draw(app: &mut App, frame: &mut Frame, regions: &Regions) {
    if let Some(area) = regions.side {
        // While a value is typed, its effect takes priority.
        let typing = app.session.outline.preview.is_some() && app.session.screen == Screen::Workbench;
        let what = if typing && !app.session.dialogs.is_empty() { Side::Follows } else { app.session.side };
        one(app, frame, area, what);
    }
    if let Some(area) = regions.third {
        let next = if app.session.side == Side::Findings { Side::Follows } else { Side::Findings };
        one(app, frame, area, next);
    }
}

fn one(app: &mut App, frame: &mut Frame, area: Rect, what: Side) {
    let t = &app.theme.clone();
    let title = match what {
        Side::Follows | Side::Chart => "Calculated numbers",
        Side::Findings => "Findings",
        Side::Why => "About this field",
    };
    let inner = pane(frame, area, title, false, t);
    let lines = match what {
        Side::Follows | Side::Chart => follows(app, inner),
        Side::Findings => {
            let shown = app.session.most_harmful(SHOWN);
            finding_lines(&shown, inner.width, "", t)
        }
        Side::Why => why(app, inner.width),
    };
    scroll::draw(frame, inner, &lines, 0, t);
}

/// The limit of findings in a side pane.
const SHOWN: usize = 40;

fn follows(app: &mut App, area: Rect) -> Vec<Line<'static>> {
    let cells = area.width;
    let (s, t) = (&app.session, &app.theme);
    // While a value is typed, its effect is shown.
    if let (Some(typed), Some(Dialog::Entry(_))) = (&s.outline.preview, s.dialogs.last()) {
        return match typed {
            Typed::Tried(Ok(difference)) => difference_lines(difference, cells, t),
            Typed::Tried(Err(_)) => wrapped("The effect appears once the value is valid.", cells, Role::Muted, t),
            Typed::Reads(edits) => {
                let edits = edits.clone();
                typed_beside(app, &edits, cells)
            }
        };
    }
    // A section shows the numbers of all its entities, a field those of its entity.
    let path = s.outline.row().map(|r| r.path.clone()).unwrap_or_default();
    let near = s.facts.figures.iter().filter(|f| {
        let place = f.at.to_string();
        place.starts_with(&path) || (!place.is_empty() && path.starts_with(&place))
    });
    let rows: Vec<Number> = near.take(SHOWN).map(assessment::number).collect_vec();
    if rows.is_empty() {
        return wrapped("No numbers for this entry.", cells, Role::Muted, t);
    }
    number_lines(&rows, cells, t)
}

/// The effect of the value being typed, once it is calculated.
fn typed_beside(app: &mut App, edits: &[Edit], cells: u16) -> Vec<Line<'static>> {
    let t = app.theme.clone();
    match app.effect_of(&format!("typed {edits:?}"), edits) {
        Moves::This(difference) => difference_lines(difference, cells, &t),
        Moves::Refused(why) => wrapped(&why, cells, Role::Danger, &t),
        Moves::Awaited => wrapped(super::AWAITED, cells, Role::Muted, &t),
    }
}

fn why(app: &App, cells: u16) -> Vec<Line<'static>> {
    let (s, t) = (&app.session, &app.theme);
    let mut out = Vec::new();
    if let Some(row) = s.outline.row() {
        out.extend(wrapped(&row.path, cells, Role::Heading, t));
        out.push(Line::from(Span::styled(row.state.word(), t.style(Role::Muted))));
        out.push(Line::default());
        if let Some(field) = field_at(&row.path) {
            out.extend(wrapped(field.doc.trim(), cells, Role::Text, t));
            out.extend(wrapped(&crate::app::session::entry::hint(field), cells, Role::Text, t));
            if let Some(used) = field.when_unstated() {
                out.extend(wrapped(&format!("Default: {used}"), cells, Role::Assumed, t));
            }
            if !field.suggested.is_empty() {
                out.extend(wrapped(&format!("Suggestion: {}", field.suggested), cells, Role::Muted, t));
            }
        }
    }
    out
}
