//! The load of the services as a table, one row each.

use ratatui::text::{Line, Span};

use crate::app::session::overview::{Cursor, Measured, Overview, Pane, Service};
use crate::text::number::whole_percent;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::view::{hanging, marked, no_match};

/// Cells of a load bar.
pub(crate) const BAR: usize = 10;
/// Cells of a row without the name and the bar.
const VALUES: usize = 51;

/// A utilisation as a bar and a percentage.
pub(crate) fn usage(used: f64, assumed: bool, bar: usize, t: &Theme) -> Span<'static> {
    let eighths = (used.clamp(0.0, 1.0) * bar as f64 * 8.0).round() as usize;
    let (whole, part) = (eighths / 8, eighths % 8);
    let mut out = t.glyphs.bar[7].repeat(whole);
    if part > 0 {
        out.push_str(t.glyphs.bar[part - 1]);
    }
    let role = match used {
        used if used >= 1.0 => Role::Danger,
        used if used >= 0.8 => Role::Warn,
        _ if assumed => Role::Assumed,
        _ => Role::Good,
    };
    let share = format!("{}{}", if assumed { "~" } else { "" }, whole_percent(used));
    Span::styled(format!("{out:bar$}{share:>5}"), t.style(role))
}

/// The lines of the tree in front of a row of this depth, given the services below it.
fn branches(depth: usize, below: &[&Service], joined: bool, t: &Theme) -> String {
    let continues = |level| below.iter().find(|s| s.depth <= level).is_some_and(|s| s.depth == level);
    let sign = |level| match (joined && level == depth, continues(level)) {
        (true, true) => t.glyphs.branch[0],
        (true, false) => t.glyphs.branch[1],
        (false, true) => t.glyphs.branch[2],
        (false, false) => "  ",
    };
    (1..=depth).map(sign).collect()
}

pub(super) fn lines(
    overview: &Overview,
    cursor: &Cursor,
    (width, rows): (u16, usize),
    t: &Theme,
) -> Vec<Line<'static>> {
    let note = |text: &str| hanging(" ", text, width, Role::Muted, t);
    let (all, cells) = (cursor.listed(overview), usize::from(width));
    if overview.services.is_empty() {
        return note("No services yet. They appear with the first answers: press 2.");
    } else if all.is_empty() {
        return note(&no_match(&cursor.filter, overview.services.len(), "service"));
    }
    let fits = all.len() < rows;
    let here = cursor.row_in(Pane::Load, overview);
    let count = if fits { all.len() } else { rows - 2 };
    // Without a highlighted row, the first endangered service stays visible.
    let last = here.or_else(|| all.iter().position(|s| s.endangered())).unwrap_or(0);
    let top = (last + 1).saturating_sub(count);
    let listed = &all[top..top + count];
    // A filtered or sorted tree would show calls that do not exist.
    let tree = all.len() == overview.services.len() && !cursor.is_by_use(overview);
    let depth = |s: &Service| if tree { s.depth } else { 0 };
    let data = fits && listed.iter().map(|s| 1 + s.notes.len()).sum::<usize>() < rows;
    let named = |indent: usize| all.iter().map(|s| indent * depth(s) + text::width(&s.name)).max().unwrap_or(0);
    // Long names and deep trees get the room of the bars first, then one cell for each level.
    let room = cells.saturating_sub(VALUES);
    let indent = if named(2) > room { 1 } else { 2 };
    let name = named(indent).clamp(8, room.max(8));
    let bar = room.saturating_sub(name).min(BAR);
    let head = format!(
        " {} {:>9} {:>9}  {:<width$}  {:>9} {:>11}",
        text::pad("service", name, t.glyphs.ellipsis),
        "load",
        "capacity",
        "used",
        "zone down",
        "worst case",
        width = bar + 5
    );
    let mut out = vec![Line::from(Span::styled(head, t.style(Role::Muted)))];
    for (i, s) in (top..).zip(listed) {
        let below = if tree { &all[i + 1..] } else { &[] };
        let lead = |depth, joined| branches(depth, below, joined, t).chars().step_by(2 / indent).collect::<String>();
        out.push(marked(service_line(s, &lead(depth(s), true), (name, bar), t), here == Some(i), true, t));
        for data in s.notes.iter().filter(|_| data) {
            let line = format!(" {}{}", lead(depth(s) + 1, false), text::visible(data));
            let line = text::truncate(&line, cells, t.glyphs.ellipsis).into_owned();
            out.push(Line::from(Span::styled(line, t.style(Role::Muted))));
        }
    }
    if !fits {
        let endangered = match all[..top].iter().chain(&all[top + count..]).filter(|s| s.endangered()).count() {
            0 => String::new(),
            n => format!(", {n} of them at risk"),
        };
        out.extend(note(&format!("{} more services{endangered}; Down scrolls, / finds one", all.len() - count)));
    } else if out.len() < rows {
        out.extend(worst_case(&all).iter().flat_map(|text| note(text)));
    }
    out
}

/// Explains the worst case, where it exceeds a capacity.
fn worst_case(all: &[&Service]) -> Option<String> {
    let mut beyond = all.iter().filter(|s| s.worst.as_ref().is_some_and(|m| m.missed)).peekable();
    beyond.peek()?;
    let safe = if beyond.all(|s| s.budgeted) { " Safe only while the retry budgets work." } else { "" };
    Some(format!("Worst case: every call is retried.{safe}"))
}

/// A right-aligned value, marked if it misses its target.
fn measured(m: Option<&Measured>, cells: usize, t: &Theme) -> Span<'static> {
    let (shown, role) = match m {
        Some(m) if m.missed => (format!("{} {}", t.glyphs.error, m.text), Role::Danger),
        Some(m) => (m.text.clone(), if m.assumed { Role::Assumed } else { Role::Text }),
        None => ("-".to_owned(), Role::Muted),
    };
    Span::styled(text::pad_left(&shown, cells, t.glyphs.ellipsis), t.style(role))
}

fn service_line(s: &Service, branches: &str, (name, bar): (usize, usize), t: &Theme) -> Line<'static> {
    let measured = |m: &Option<Measured>, cells| measured(m.as_ref(), cells, t);
    let or_none = |text: &str| if text.is_empty() { "-".to_owned() } else { text.to_owned() };
    let shown = format!("{branches}{}", text::visible(&s.name));
    let (used, zone_down) = match (s.used, &s.needs) {
        (Some((used, assumed)), _) => (usage(used, assumed, bar, t), measured(&s.zone_down, 9)),
        (None, Some(needs)) => {
            (Span::raw(""), Span::raw(text::pad_left(&format!("needs {needs}"), bar + 14, t.glyphs.ellipsis)))
        }
        (None, None) => (Span::raw(""), measured(&s.zone_down, bar + 14)),
    };
    Line::from(vec![
        Span::raw(format!(" {} ", text::pad(&shown, name, t.glyphs.ellipsis))),
        Span::raw(format!("{} ", text::pad_left(&or_none(&s.load), 9, t.glyphs.ellipsis))),
        Span::raw(format!("{}  ", text::pad_left(&or_none(&s.capacity), 9, t.glyphs.ellipsis))),
        used,
        Span::raw("  "),
        zone_down,
        Span::raw(" "),
        measured(&s.worst, 11),
    ])
}
