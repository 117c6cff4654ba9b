//! The stability map as a heat map, whose cells fill in as their runs end.

use ratatui::text::{Line, Span};

use crate::app::session::Session;
use crate::evaluation::numbers::Amount;
use crate::text::number::compact_rate;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::view::{AWAITED, hanging};

/// The cells of the length of the fault at the start of a row.
const LEAD: usize = 8;

/// The narrowest cell that holds a rate.
const NAMED: usize = 8;

pub(super) fn lines(s: &Session, (cells, rows): (u16, usize), t: &Theme) -> Vec<Line<'static>> {
    let Some(map) = &s.simulation.stability else { return hanging(" ", AWAITED, cells, Role::Muted, t) };
    let width = (usize::from(cells).saturating_sub(LEAD) / map.loads.len().max(1)).clamp(1, 10);
    let height = (rows.saturating_sub(2) / map.lengths_ms.len().max(1)).clamp(1, 2);
    let look = |recovered: Option<u32>| match recovered {
        None => (" ", Role::Muted),
        Some(0) => (t.glyphs.shade[3], Role::Danger),
        Some(n) if n < map.runs => (t.glyphs.shade[1], Role::Warn),
        Some(_) => (t.glyphs.shade[0], Role::Good),
    };
    let step = NAMED.div_ceil(width);
    let loads = map.loads.iter().step_by(step).map(|load| text::pad(&compact_rate(*load), width * step, ""));
    let mut out = vec![Line::styled(format!("{:LEAD$}{}", "", loads.collect::<String>()), t.style(Role::Muted))];
    for (row, (length, all)) in map.lengths_ms.iter().zip(&map.cells).enumerate() {
        for line in 0..height {
            let length = if line == 0 { Amount::Ms(*length).to_string() } else { String::new() };
            let mut spans = vec![Span::styled(text::pad_left(&length, LEAD - 1, "") + " ", t.style(Role::Muted))];
            for (column, recovered) in all.iter().enumerate() {
                let (sign, role) = look(*recovered);
                let mark = if (row, column) == map.present && line == 0 { t.glyphs.point[1] } else { "" };
                let (before, after) = (width / 2, width - width / 2 - text::width(mark));
                spans.push(Span::styled(sign.repeat(before), t.style(role)));
                spans.push(Span::styled(mark, t.style(Role::Heading)));
                spans.push(Span::styled(sign.repeat(after), t.style(role)));
            }
            out.push(Line::from(spans));
        }
    }
    let mut legend = vec![Span::raw(" ".repeat(LEAD))];
    for (recovered, words) in [(map.runs, "all"), (1, "some"), (0, "none")] {
        let (sign, role) = look(Some(recovered));
        legend.extend([Span::styled(sign.repeat(2), t.style(role)), Span::raw(format!(" {words}   "))]);
    }
    legend.push(Span::raw(format!("{} this design and fault", t.glyphs.point[1])));
    out.push(Line::from(legend));
    out
}
