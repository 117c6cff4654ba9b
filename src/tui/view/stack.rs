//! Panes below each other that share their borders.

use ratatui::Frame;
use ratatui::layout::Rect;

use crate::tui::layout;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};

/// Draws the border of one of the panes, with a line to the one above it; returns its inside.
fn pane(frame: &mut Frame, area: Rect, title: &str, (joined, focus): (bool, bool), t: &Theme) -> Rect {
    let set = t.glyphs.border;
    let (left, right) = if joined { t.glyphs.joint } else { (set.top_left, set.top_right) };
    let (buffer, border) = (frame.buffer_mut(), t.style(Role::Border));
    let shown = area.intersection(buffer.area);
    if shown.width < 2 || shown.is_empty() {
        return layout::inside(area);
    }
    // A `Block` also visits every cell inside, which is a tenth of the time of a frame.
    for y in shown.top()..shown.bottom() {
        let (first, between, last) = match y {
            _ if y == shown.top() => (left, Some(set.horizontal_top), right),
            _ if y + 1 == shown.bottom() => (set.bottom_left, Some(set.horizontal_bottom), set.bottom_right),
            _ => (set.vertical_left, None, set.vertical_right),
        };
        let between =
            between.into_iter().flat_map(|line| (shown.left() + 1..shown.right() - 1).map(move |x| (x, line)));
        for (x, symbol) in between.chain([(shown.left(), first), (shown.right() - 1, last)]) {
            buffer[(x, y)].set_symbol(symbol).set_style(border);
        }
    }
    let title = text::truncate(title, usize::from(shown.width.saturating_sub(4)), t.glyphs.ellipsis);
    let heading = t.style(if focus { Role::Focus } else { Role::Heading });
    buffer.set_stringn(shown.x + 1, shown.y, format!(" {title} "), usize::from(shown.width - 2), heading);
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
