//! A frame for an empty screen in one pass, because the backend formats and positions each cell that it is given.

use std::io;

use crossterm::queue;
use crossterm::style::{Attribute, SetAttribute, SetStyle};
use ratatui::backend::IntoCrossterm;
use ratatui::buffer::{Buffer, Cell};
use ratatui::style::{Color, Style};

use super::text::width;

/// A gap up to this length takes fewer bytes as spaces than as a move of the cursor.
const GAP: usize = 6;

static PLAIN: Cell = Cell::EMPTY;

/// The bytes that paint the buffer. Empty cells are left out, and the style is reset at the end.
pub(super) fn painted(buffer: &Buffer) -> io::Result<Vec<u8>> {
    let mut out = Vec::with_capacity(2 * buffer.content.len());
    let (mut style, mut known) = (&PLAIN, Vec::new());
    for (y, row) in buffer.content.chunks(usize::from(buffer.area.width).max(1)).enumerate() {
        let (mut x, mut cursor) = (0, None);
        while let Some(cell) = row.get(x) {
            let symbol = cell.symbol();
            if symbol == " " && is_plain(cell) {
                x += 1;
                continue;
            }
            match cursor.map(|cursor| x - cursor) {
                Some(0) => {}
                Some(gap) if gap <= GAP && is_plain(style) => out.resize(out.len() + gap, b' '),
                _ => move_to(x, y, &mut out),
            }
            if !same_style(cell, style) {
                style = cell;
                set_style(cell, &mut known, &mut out)?;
            }
            let cells = if let [c] = symbol.as_bytes() {
                out.push(*c);
                1
            } else {
                out.extend_from_slice(symbol.as_bytes());
                width(symbol)
            };
            x += cells.max(1);
            // Terminals disagree about the width of some characters; the next one is positioned anew.
            cursor = (cells == 1).then_some(x);
        }
    }
    set_style(&PLAIN, &mut known, &mut out)?;
    Ok(out)
}

fn is_plain(cell: &Cell) -> bool {
    matches!((cell.fg, cell.bg), (Color::Reset, Color::Reset)) && cell.modifier.is_empty()
}

fn same_style(a: &Cell, b: &Cell) -> bool {
    a.fg == b.fg && a.bg == b.bg && a.modifier == b.modifier
}

fn move_to(x: usize, y: usize, out: &mut Vec<u8>) {
    out.extend_from_slice(b"\x1b[");
    for (n, end) in [(y + 1, b';'), (x + 1, b'H')] {
        out.extend((0..=n.ilog10()).rev().map(|place| b'0' + (n / 10_usize.pow(place) % 10) as u8));
        out.push(end);
    }
}

/// A screen has a dozen styles, so each is formatted once and kept in `known`.
fn set_style<'a>(cell: &'a Cell, known: &mut Vec<(&'a Cell, Vec<u8>)>, out: &mut Vec<u8>) -> io::Result<()> {
    if let Some((_, bytes)) = known.iter().find(|(other, _)| same_style(cell, other)) {
        out.extend_from_slice(bytes);
        return Ok(());
    }
    let color = |color| Some(color).filter(|color| *color != Color::Reset);
    let style = Style { fg: color(cell.fg), bg: color(cell.bg), add_modifier: cell.modifier, ..Style::new() };
    let mut bytes = Vec::new();
    queue!(bytes, SetAttribute(Attribute::Reset), SetStyle(style.into_crossterm()))?;
    out.extend_from_slice(&bytes);
    known.push((cell, bytes));
    Ok(())
}

#[cfg(test)]
mod tests {
    use ratatui::backend::{Backend, CrosstermBackend};
    use ratatui::style::Stylize;
    use ratatui::text::Line;

    use super::*;

    /// Each cell with its style, after a character that shows which style was left behind.
    fn screen(bytes: &[u8]) -> Vec<String> {
        let mut terminal = vt100::Parser::new(12, 130, 0);
        terminal.process(bytes);
        terminal.process(b"\x1b[12;1H.");
        let cells =
            (0..12).flat_map(|y| (0..130).map(move |x| (y, x))).filter_map(|(y, x)| terminal.screen().cell(y, x));
        let style = |c: &vt100::Cell| (c.fgcolor(), c.bgcolor(), c.bold(), c.dim(), c.underline(), c.inverse());
        cells.map(|c| format!("{} {:?}", c.contents().trim(), style(c))).collect()
    }

    #[test]
    fn one_pass_paints_what_the_backend_paints() {
        crossterm::style::force_color_output(true);
        let mut lines = vec![
            Line::from(vec!["  a b".into(), "x".red(), "y".bold(), "   ".on_blue(), " c          far   ".into()]),
            Line::from("\u{65e5}\u{672c} e\u{301}\u{2502}\u{28ff} z"),
            Line::from(vec!["k ".into(), "\u{65e5}!".green(), "r".reversed(), " ".into(), "u".underlined().dim()]),
        ];
        lines.resize(10, Line::default());
        lines.push(Line::from(vec![" ".repeat(109).into(), "end".fg(Color::Rgb(1, 2, 3)).bg(Color::Indexed(200))]));
        let buffer = Buffer::with_lines(lines);
        let mut expected = Vec::new();
        CrosstermBackend::new(&mut expected).draw(Buffer::empty(buffer.area).diff(&buffer).into_iter()).unwrap();
        let own = painted(&buffer).unwrap();
        assert_eq!(screen(&own), screen(&expected));
        assert!(own.windows(3).any(|bytes| bytes == b"a b"), "short gaps are spaces");
    }
}
