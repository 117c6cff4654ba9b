//! The screen Flows: the text, its diagram under the verdict, and the fix or the rows after a step.

mod code;
mod diagram;
mod remarks;

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use super::map::{beside, panel, under};
use super::{WIDE, list, wrapped};
use crate::collect::CollectVec;
use crate::model::system::FieldRef;
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};

const EMPTY: &str = "A flow is the steps of one request, in SQL. dsbench tries every order of two requests, with crashes and \
    timeouts, and shows how they charge twice, oversell or lose a message.\n\nEnter lists templates to start from.";

#[derive(Default)]
struct Pane {
    /// That of its scroll position.
    name: &'static str,
    title: Line<'static>,
    /// They do not scroll.
    head: Vec<Line<'static>>,
    lines: Vec<Line<'static>>,
    /// The first and the last line that must be visible.
    visible: (usize, usize),
}

fn title(words: &str, role: Role, cells: u16, t: &Theme) -> Line<'static> {
    let words = text::visible(words);
    let words = text::truncate(&words, usize::from(cells.saturating_sub(2)), t.glyphs.ellipsis);
    Span::styled(format!(" {words} "), t.style(role).add_modifier(Modifier::BOLD).remove_modifier(Modifier::DIM)).into()
}

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    let t = app.theme.clone();
    let Some((field, text)) = app.session.flow_text() else {
        let cells = area.width.saturating_sub(2);
        let lines = wrapped(EMPTY, cells, Role::Text, &t);
        return column(
            app,
            frame,
            area,
            &[Pane { title: title("No flows yet", Role::Heading, cells, &t), lines, ..Pane::default() }],
        );
    };
    let is_wide = area.width >= WIDE;
    let (left, right) = if is_wide { beside(area, area.width / 2 - 1) } else { (area, area) };
    let [left_cells, right_cells] = [left, right].map(|own| own.width.saturating_sub(2));
    let sequence = app.session.flow_diagram();
    let reached = app.session.flows.step.and_then(|step| sequence.rows.get(step));
    let source = Pane { title: names(app, field, left_cells), ..code::pane(app, field, &text, reached, left_cells) };
    let (diagram, invariants) = (
        diagram::pane(
            app,
            &sequence,
            right_cells,
            usize::from(area.height).saturating_sub(if is_wide { 8 } else { 16 }),
        ),
        remarks::invariants(app, left_cells),
    );
    let advice = remarks::mistake(app, field, left_cells).or_else(|| remarks::fix(app, left_cells, is_wide));
    let rows = remarks::rows(app, reached, right_cells).filter(|_| is_wide || reached.is_some());
    let help = remarks::help(app, field, right_cells);
    if is_wide {
        let about = remarks::setting(app, field, left_cells);
        column(app, frame, left, &[Some(source), advice, Some(invariants), about].into_iter().flatten().collect_vec());
        column(app, frame, right, &[Some(diagram), rows, help].into_iter().flatten().collect_vec());
    } else {
        column(app, frame, area, &[source, diagram, rows.or(advice).or(help).unwrap_or(invariants)]);
    }
}

/// The names of all texts, as far as they fit around the shown one.
fn names(app: &App, shown: FieldRef, cells: u16) -> Line<'static> {
    let (all, t) = (app.session.flow_texts(), &app.theme);
    let faulty = app.session.flows.mistake.as_ref().map(|own| own.spot.field);
    let span = |field: &FieldRef| {
        let id = field.id.map_or("", |id| id.text());
        let name = if field.kind == "dataset" { format!("{id} tables") } else { id.to_owned() };
        if *field == shown {
            Span::styled(format!(" [{name}] "), t.style(Role::Focus).remove_modifier(Modifier::DIM))
        } else {
            Span::styled(format!(" {name} "), t.style(if faulty == Some(*field) { Role::Danger } else { Role::Muted }))
        }
    };
    let (spans, place) =
        (all.iter().map(span).collect_vec(), all.iter().position(|field| *field == shown).unwrap_or(0));
    let fits =
        |first: usize, last: usize| spans[first..=last].iter().map(Span::width).sum::<usize>() + 2 <= cells.into();
    let first = (0..place).find(|&first| fits(first, place)).unwrap_or(place);
    let last = (place..all.len()).rfind(|&last| fits(first, last)).unwrap_or(place);
    let more = |is_cut: bool| is_cut.then(|| Span::styled(t.glyphs.ellipsis, t.style(Role::Muted)));
    more(first > 0).into_iter().chain(spans[first..=last].iter().cloned()).chain(more(last + 1 < all.len())).collect()
}

/// Panes below each other. The tallest give way where rows are short, and the last takes the spare ones.
fn column(app: &mut App, frame: &mut Frame, mut area: Rect, panes: &[Pane]) {
    let room = usize::from(area.height).saturating_sub(panes.len() + 1);
    let mut heights: Vec<usize> =
        panes.iter().map(|pane| (pane.head.len() + pane.lines.len()).max(1).min(room)).collect_vec();
    for _ in room..heights.iter().sum() {
        heights.iter_mut().max().into_iter().for_each(|tallest| *tallest -= 1);
    }
    for (place, (pane, rows)) in panes.iter().zip(heights).enumerate() {
        let own = if place + 1 < panes.len() { Rect { height: rows as u16 + 2, ..area } } else { area };
        let inner = panel(frame, own, "", false, &app.theme);
        if !inner.is_empty() {
            frame.buffer_mut().set_line(inner.x, own.y, &pane.title, inner.width);
            let (head, rest) = crate::tui::layout::cut_top(inner, pane.head.len() as u16);
            crate::tui::widget::scroll::draw(frame, head, &pane.head, 0, &app.theme);
            list(app, frame, rest, pane.name, &pane.lines, pane.visible);
        }
        area = under(area, rows as u16);
    }
}
