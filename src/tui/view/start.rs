//! The start screen.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::{clickable, focused, list, no_match, pane, wrapped};
use crate::tui::app::App;
use crate::tui::theme::Role;
use crate::tui::widget::choice::{self, Item};
use crate::tui::widget::scroll;

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    let focus = focused(app);
    let t = app.theme.clone();
    let inner = pane(frame, area, "What do you want to do?", focus, &t);
    let start = &app.session.start;
    let cells = usize::from(inner.width);
    let mut lines: Vec<Line<'static>> = Vec::new();
    let mut spans = Vec::new();
    let mut seen = (0, 0);
    let mut group = "";
    let shown = start.shown();
    // Without room for all descriptions, only the highlighted item shows one.
    let compact = shown.len() * 2 + 6 > usize::from(inner.height);
    if shown.is_empty() {
        let text = no_match(&start.filter, start.items.len(), "entry");
        return scroll::draw(frame, inner, &wrapped(&text, inner.width, Role::Muted, &t), 0, &t);
    }
    for (i, item) in shown.iter().filter_map(|i| Some((*i, start.items.get(*i)?))) {
        if item.group != group {
            group = item.group;
            if !lines.is_empty() {
                lines.push(Line::default());
            }
            lines.push(Line::from(Span::styled(group, t.style(Role::Heading))));
        }
        let label = item.label.clone();
        let drawn = Item { label, description: item.description.clone(), ..Item::default() };
        let here = usize::from(i != start.cursor);
        let drawn = choice::lines(&[drawn], here, cells, focus, compact, &t);
        if here == 0 {
            seen = (lines.len().saturating_sub(1), lines.len() + drawn.lines.len() - 1);
        }
        let own = lines.len();
        lines.extend(drawn.lines);
        spans.push(own..lines.len());
    }
    list(app, frame, inner, "start", &lines, seen);
    clickable(app, inner, "start", spans);
}
