//! A scrollable page with text search.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::text::Line;

use crate::app::session::lists::matches;
use crate::collect::CollectVec;
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::Role;
use crate::tui::widget::scroll;

/// The lines kept visible above a match.
const CONTEXT: usize = 2;

/// The search in one page, as it was drawn last.
#[derive(Debug, Default)]
pub struct Find {
    text: String,
    /// The line of the current match.
    line: usize,
    /// Matches to go forward by with the next frame.
    pub skip: usize,
}

/// Draws the visible lines of a page with `total` lines, and highlights the search text.
pub(super) fn draw(
    app: &mut App,
    frame: &mut Frame,
    area: Rect,
    (name, sought): (&'static str, &str),
    total: usize,
    line: impl Fn(usize) -> Line<'static>,
) {
    let rows = usize::from(area.height);
    (app.page_rows, app.page_end) = (rows, total.saturating_sub(rows));
    let mut offset = app.offsets.get(name).copied().unwrap_or(0);
    let sought = sought.trim();
    let hits = hits(sought, total, &line);
    let find = app.finds.entry(name).or_default();
    let (typed, skip) = (find.text != sought, std::mem::take(&mut find.skip));
    sought.clone_into(&mut find.text);
    let from = hits.partition_point(|hit| *hit < if typed { offset } else { find.line });
    let current = (from + skip).checked_rem(hits.len());
    if let Some(current) = current.filter(|_| typed || skip > 0) {
        find.line = hits[current];
        if !(offset..offset + rows.saturating_sub(1)).contains(&find.line) {
            offset = find.line.saturating_sub(CONTEXT);
        }
    }
    let offset = offset.min(app.page_end);
    app.offsets.insert(name, offset);
    let lines: Vec<Line> = (offset..total.min(offset + rows)).map(line).collect_vec();
    let t = &app.theme;
    scroll::draw(frame, area, &lines, 0, t);
    scroll::bar(frame, area, total, offset, t);
    if sought.is_empty() || area.is_empty() {
        return;
    }
    for (y, at) in (area.y..).zip(offset..offset + lines.len()) {
        let Some(hit) = hits.iter().rposition(|hit| (*hit..=hit + 1).contains(&at)) else { continue };
        let role = if Some(hit) == current { Role::Selected } else { Role::Match };
        mark(frame, Rect { y, height: 1, ..area }, sought, t.style(role));
    }
    let sought = text::visible(sought);
    let count = match current {
        Some(current) => format!(" \"{sought}\": {} of {} ", current + 1, hits.len()),
        None => format!(" No match for \"{sought}\". Esc clears the search. "),
    };
    frame.buffer_mut().set_stringn(area.x, area.bottom(), count, usize::from(area.width), t.style(Role::Heading));
}

/// The lines with the first word of a text; its other words may have wrapped to the next line.
fn hits(sought: &str, total: usize, line: impl Fn(usize) -> Line<'static>) -> Vec<usize> {
    let Some(first) = sought.split_whitespace().next() else { return Vec::new() };
    let texts: Vec<String> = (0..total).map(|at| line(at).to_string()).chain([String::new()]).collect_vec();
    let hit = |at: &usize| matches(first, &[&texts[*at]]) && matches(sought, &[&texts[*at], &texts[at + 1]]);
    (0..total).filter(hit).collect_vec()
}

/// Gives each word of a text a style wherever it occurs in a row of the frame.
fn mark(frame: &mut Frame, row: Rect, sought: &str, style: Style) {
    let buffer = frame.buffer_mut();
    let (mut letters, mut columns) = (String::new(), Vec::new());
    let mut x = row.left();
    while x < row.right() {
        let symbol = buffer[(x, row.y)].symbol();
        letters.push_str(&symbol.to_lowercase());
        columns.resize(letters.len(), x);
        x += text::width(symbol).max(1) as u16;
    }
    for word in sought.to_lowercase().split_whitespace() {
        for x in letters.match_indices(word).flat_map(|(at, _)| &columns[at..at + word.len()]) {
            buffer[(*x, row.y)].set_style(style);
        }
    }
}
