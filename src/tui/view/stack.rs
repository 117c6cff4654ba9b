//! Panes below each other that share their borders.

use ratatui::Frame;
use ratatui::layout::Rect;

use crate::tui::layout;
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::scroll;

/// Draws the border of one of the panes, with a line to the one above it; returns its inside.
fn pane(frame: &mut Frame, area: Rect, title: &str, (joined, focus): (bool, bool), t: &Theme) -> Rect {
    let mut set = t.glyphs.border;
    if joined {
        (set.top_left, set.top_right) = t.glyphs.joint;
    }
    // `Block` would also visit each cell inside, to apply a style that is empty.
    let area = area.intersection(frame.buffer_mut().area);
    let (buffer, style) = (frame.buffer_mut(), t.style(Role::Border));
    let bottom = area.bottom().saturating_sub(1);
    for y in area.top()..area.bottom() {
        let (first, between, last) = match y {
            _ if y == area.top() => (set.top_left, Some(set.horizontal_top), set.top_right),
            _ if y == bottom => (set.bottom_left, Some(set.horizontal_bottom), set.bottom_right),
            _ => (set.vertical_left, None, set.vertical_right),
        };
        let start = buffer.index_of(area.x, y);
        let [start, middle @ .., end] = &mut buffer.content[start..][..usize::from(area.width)] else { continue };
        start.set_symbol(first).set_style(style);
        if let Some(between) = between {
            middle.fill(start.clone().set_symbol(between).clone());
        }
        end.set_symbol(last).set_style(style);
    }
    let row = Rect { x: area.x + 1, width: area.width.saturating_sub(2), height: 1, ..area };
    scroll::draw(frame, row, &[super::titled(title, area, focus, t)], 0, t);
    layout::inside(area)
}

/// Panes with so many rows inside, from the top; the last one takes what is left. `behind` rows are kept for each later pane;
/// without room, later panes are cut first, then left out. Returns the inside of each.
pub(super) fn panes(
    frame: &mut Frame,
    area: Rect,
    (focus, behind): (usize, u16),
    parts: &[(&str, u16)],
    t: &Theme,
) -> Vec<Rect> {
    let mut y = area.y;
    let mut out = Vec::new();
    for (i, (title, rows)) in parts.iter().enumerate() {
        // The border at the top belongs to two panes.
        let left = area.bottom().saturating_sub(y);
        let kept = (parts.len() - i - 1) as u16 * behind.saturating_sub(1);
        let height = if i + 1 == parts.len() { left } else { (rows + 2).min(left.saturating_sub(kept)) };
        if height < 3 {
            out.push(Rect { height: 0, ..area });
            continue;
        }
        out.push(pane(frame, Rect { y, height, ..area }, title, (i > 0, i == focus), t));
        y += height - 1;
    }
    out
}
