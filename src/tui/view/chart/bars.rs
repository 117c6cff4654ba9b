//! Bars: one for each cause, the limit as a mark in them.

use ratatui::text::{Line, Span};

use crate::collect::CollectVec;
use crate::evaluation::numbers::charts::{Chart, Limit};
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::view::wrapped;

/// The bars, within the given columns and rows.
pub(super) fn lines(
    chart: &Chart,
    bars: &[(String, f64)],
    limit: Option<&Limit>,
    (cells, rows): (usize, usize),
    t: &Theme,
) -> Vec<Line<'static>> {
    let mut out = Vec::new();
    let limit = limit.map(|l| (l.value, l.name));
    let name = bars.iter().map(|(n, _)| text::width(n)).max().unwrap_or(0).min(cells * 2 / 5);
    let value = bars.iter().map(|(_, x)| text::width(&chart.y.unit.show(*x))).max().unwrap_or(0);
    let width = cells.saturating_sub(name + value + 3);
    let most = bars.iter().map(|b| b.1).chain(limit.map(|l| l.0)).fold(f64::MIN_POSITIVE, f64::max);
    let shown = rows.saturating_sub(2).max(1);
    for (label, x) in bars.iter().take(shown) {
        let over = limit.is_some_and(|(l, _)| *x > l);
        let eighths = (x / most * (width * 8) as f64).round().max(0.0) as usize;
        let mut bar = t.glyphs.bar[7].repeat(eighths / 8);
        if !eighths.is_multiple_of(8) && eighths / 8 < width {
            bar.push_str(t.glyphs.bar[eighths % 8 - 1]);
        }
        let mut drawn: Vec<String> = text::pad(&bar, width, "").chars().map(String::from).collect_vec();
        if let Some((l, _)) = limit {
            let at = ((l / most) * width.saturating_sub(1) as f64).round() as usize;
            if let Some(cell) = drawn.get_mut(at) {
                t.glyphs.quote.clone_into(cell);
            }
        }
        let role = if over { Role::Danger } else { Role::Good };
        out.push(Line::from(vec![
            Span::raw(text::pad(&text::visible(label), name, t.glyphs.ellipsis)),
            Span::raw(" "),
            Span::styled(drawn.concat(), t.style(role)),
            Span::styled(
                format!(
                    " {}{}",
                    if over { t.glyphs.warn } else { " " },
                    text::pad_left(&chart.y.unit.show(*x), value, "")
                ),
                t.style(role),
            ),
        ]));
    }
    if bars.len() > shown {
        out.extend(wrapped(&format!("and {} more", bars.len() - shown), cells as u16, Role::Muted, t));
    }
    if let Some((l, what)) = limit {
        let line = format!("{} {what}: {}", t.glyphs.quote, chart.y.unit.show(l));
        out.extend(wrapped(&line, cells as u16, Role::Text, t));
    }
    out
}
