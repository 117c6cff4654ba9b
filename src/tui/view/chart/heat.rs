//! Heat maps: a coloured cell for each choice, with its value and the reason for the colour in words.

use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use crate::evaluation::numbers::charts::{Cell, Chart, Grade, Heat, Here};
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::view::wrapped;

/// Rows of a cell: its value, the reason, the mark of this design, and blank ones around them.
const FULL: usize = 5;
/// From this height on, the mark of the design has a separate row.
const NAMED: usize = 3;

/// The heat map, within the given columns and rows.
pub(super) fn lines(
    chart: &Chart,
    heat: &Heat,
    here: Option<&Here>,
    (cells, rows): (usize, usize),
    t: &Theme,
) -> Vec<Line<'static>> {
    let columns = heat.columns.len().max(1);
    let label = |axis: &str, x: f64| format!("{axis} = {x}");
    let lead = heat.rows.iter().map(|r| text::width(&label(chart.y.name, *r))).max().unwrap_or(0) + 1;
    let width = (cells.saturating_sub(lead) / columns).clamp(4, 30) - 1;
    let reasons = heat.cells.iter().map(|c| text::width(&c.reason)).max().unwrap_or(0) <= width;
    let legend = if reasons { Vec::new() } else { legend(heat, here.is_some(), cells, t) };
    let room = rows.saturating_sub(1 + legend.len()) / heat.rows.len().max(1);
    // With reasons a cell has at least two rows; a gap between the cells is the first to go.
    let tall = room.clamp(if reasons { 2 } else { 1 }, FULL + 1);
    let (gap, tall) = if tall > 2 || !reasons && tall > 1 { (1, tall - 1) } else { (0, tall) };
    let mut head = vec![Span::raw(" ".repeat(lead))];
    for c in &heat.columns {
        let name = centred(&label(chart.x.name, *c), width, t);
        head.push(Span::styled(format!("{name} "), t.style(Role::Heading)));
    }
    let mut out = vec![Line::from(head)];
    for (place, (row, line)) in heat.rows.iter().zip(heat.cells.chunks(columns)).enumerate() {
        if place > 0 {
            out.extend((0..gap).map(|_| Line::default()));
        }
        // The text is centred vertically.
        let used = if reasons { tall.min(NAMED) } else { 1 };
        let first = (tall - used) / 2;
        for y in 0..tall {
            let name = if y == first { label(chart.y.name, *row) } else { String::new() };
            let mut spans = vec![Span::styled(text::pad(&name, lead, ""), t.style(Role::Heading))];
            for (column, cell) in heat.columns.iter().zip(line) {
                let chosen = here.is_some_and(|h| h.x == *column && h.y == *row);
                let words = match y.checked_sub(first) {
                    Some(0) if reasons && chosen && tall < NAMED => format!("[{}]", cell.text),
                    Some(0) if reasons => cell.text.clone(),
                    Some(0) => short(cell, chosen, t),
                    Some(1) if reasons => cell.reason.clone(),
                    Some(2) if reasons && chosen => "this design".to_owned(),
                    _ => String::new(),
                };
                spans.push(Span::styled(centred(&words, width, t), style(cell, chosen, t)));
                spans.push(Span::raw(" "));
            }
            out.push(Line::from(spans));
        }
    }
    out.extend(legend);
    out
}

fn role(grade: Grade) -> Role {
    match grade {
        Grade::Good => Role::Good,
        Grade::Weak => Role::Warn,
        Grade::Bad => Role::Danger,
    }
}

/// Uses the colour as background; without colours, only the cell of the design is highlighted.
fn style(cell: &Cell, chosen: bool, t: &Theme) -> ratatui::style::Style {
    let style = t.style(role(cell.grade));
    if style.fg.is_some() || chosen {
        style.remove_modifier(Modifier::BOLD).add_modifier(Modifier::REVERSED)
    } else {
        style.remove_modifier(Modifier::BOLD)
    }
}

fn mark(grade: Grade, t: &Theme) -> &'static str {
    match grade {
        Grade::Good => "",
        Grade::Weak => t.glyphs.warn,
        Grade::Bad => t.glyphs.error,
    }
}

/// A cell without room for its reason: the value with a mark, the design in brackets.
fn short(cell: &Cell, chosen: bool, t: &Theme) -> String {
    let text = format!("{}{}", mark(cell.grade, t), cell.text);
    if chosen { format!("[{text}]") } else { text }
}

fn legend(heat: &Heat, here: bool, cells: usize, t: &Theme) -> Vec<Line<'static>> {
    let mut parts: Vec<String> = Vec::new();
    if here {
        parts.push("[ ] this design".to_owned());
    }
    for grade in [Grade::Bad, Grade::Weak] {
        if let Some(cell) = heat.cells.iter().find(|c| c.grade == grade) {
            parts.push(format!("{} {}", mark(grade, t), cell.reason));
        }
    }
    wrapped(&parts.join("   "), cells as u16, Role::Muted, t)
}

fn centred(text: &str, width: usize, t: &Theme) -> String {
    let text = text::truncate(text, width, t.glyphs.ellipsis);
    let gap = width.saturating_sub(text::width(&text));
    format!("{}{text}{}", " ".repeat(gap / 2), " ".repeat(gap - gap / 2))
}
