//! A frame for an empty screen in few pieces, because the backend formats and positions each cell that it is given.

use ratatui::buffer::{Buffer, Cell};

use super::text::width;

/// A gap up to this length takes fewer bytes as spaces than as a move of the cursor.
const GAP: usize = 6;

/// Column, row and one cell for each run of neighbours with the same style. Empty cells between runs are left out.
/// The backend takes each run for one cell wide, so a run that continues another has the column after that one's.
pub(super) fn runs(buffer: &Buffer) -> Vec<(u16, u16, Cell)> {
    let same = |a: &Cell, b: &Cell| a.fg == b.fg && a.bg == b.bg && a.modifier == b.modifier;
    let empty = |cell: &Cell| cell.symbol() == " " && same(cell, &Cell::EMPTY);
    let (mut out, mut text) = (Vec::new(), String::new());
    for (y, row) in (0..).zip(buffer.content.chunks(usize::from(buffer.area.width).max(1))) {
        // The column of the cursor after the last run, and the one that the backend expects.
        let (mut x, mut cursor) = (0, None);
        while let Some(start) = (x..row.len()).find(|x| !empty(&row[*x])) {
            let (mut kept, mut gap, mut narrow) = (0, 0, true);
            text.clear();
            x = start;
            while let Some(cell) = row.get(x).filter(|cell| same(cell, &row[start]) && gap <= GAP) {
                let symbol = cell.symbol();
                let width = if symbol.len() == 1 { 1 } else { width(symbol) };
                text.push_str(symbol);
                (kept, gap) = if empty(cell) { (kept, gap + 1) } else { (text.len(), 0) };
                x += width.max(1);
                // Terminals disagree about the width of some characters; the next run is positioned anew.
                if width != 1 {
                    narrow = false;
                    break;
                }
            }
            let mut run = row[start].clone();
            run.set_symbol(&text[..kept]);
            let column = cursor.filter(|(real, _)| *real == start).map_or(start, |(_, expected)| expected);
            cursor = narrow.then_some((x - gap, column + 1));
            out.push((column as u16, y, run));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use ratatui::backend::{Backend, CrosstermBackend};
    use ratatui::style::Stylize;
    use ratatui::text::Line;

    use super::*;

    fn screen<'a>(cells: impl Iterator<Item = (u16, u16, &'a Cell)>) -> Vec<String> {
        let (mut bytes, mut terminal) = (Vec::new(), vt100::Parser::new(3, 40, 0));
        CrosstermBackend::new(&mut bytes).draw(cells).unwrap();
        terminal.process(&bytes);
        let cells = (0..3).flat_map(|y| (0..40).map(move |x| (y, x))).filter_map(|(y, x)| terminal.screen().cell(y, x));
        cells.map(|c| format!("{} {:?}", c.contents().trim(), (c.fgcolor(), c.bgcolor(), c.bold()))).collect()
    }

    #[test]
    fn runs_paint_what_single_cells_paint() {
        let buffer = Buffer::with_lines([
            Line::from(vec!["  a b".into(), "x".red(), "y".bold(), "   ".on_blue(), "c          far   ".into()]),
            Line::from("\u{65e5}\u{672c} e\u{301}\u{2502}\u{28ff} z"),
            Line::from(vec!["k ".into(), "\u{65e5}!".green()]),
        ]);
        let (runs, blank) = (runs(&buffer), Buffer::empty(buffer.area));
        assert_eq!(screen(runs.iter().map(|(x, y, run)| (*x, *y, run))), screen(blank.diff(&buffer).into_iter()));
        let first: Vec<_> = runs[..3].iter().map(|(x, _, run)| (*x, run.symbol())).collect();
        assert_eq!(first, [(2, "a b"), (3, "x"), (4, "y")]);
    }
}
