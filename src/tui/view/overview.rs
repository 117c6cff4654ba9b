//! The overview: load on each service, objectives, and what to fix first; beside them, from 110 columns on, what a loss does.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::findings::offered;
use super::stack;
use super::{WIDE, chart, focused, hanging, losses, wrapped};
use crate::brief::Brief;
use crate::numbers::achievable::Verdict;
use crate::numbers::charts::Chart;
use crate::session::overview::{Measured, Overview, Service};
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::scroll;

/// A chart of fewer rows shows no shape.
const CHART_ROWS: usize = 9;
/// Cells of a load bar.
const BAR: usize = 10;

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    let t = app.theme.clone();
    let facts = std::sync::Arc::clone(&app.session.facts);
    let seen = facts.overview();
    let focus = focused(app);
    let wide = area.width >= WIDE;
    let left = Rect { width: if wide { (area.width * 2 / 3).max(80) } else { area.width }, ..area };
    let right = if wide { Rect { x: left.right(), width: area.width - left.width, ..area } } else { area };
    let (cells, side) = (left.width.saturating_sub(2), right.width.saturating_sub(2));
    let first = ("Fix first", first_lines(seen, app.session.doc.brief(), cells, &t));
    let goals = |whole: bool| ("Objectives", objective_lines(seen, side, whole, &t));
    let next = |whole: bool| {
        let next = seen.next.as_ref()?;
        let text = if whole { &next.text } else { next.text.split_inclusive(". ").next().unwrap_or_default() };
        Some(("Next answer", hanging(" n  ", text, side, Role::Text, &t)))
    };
    // The rows that are left for one more pane.
    let room = |parts: &[(&str, Vec<Line<'_>>)]| {
        usize::from(area.height).saturating_sub(2 + parts.iter().map(|(_, lines)| lines.len() + 1).sum::<usize>())
    };
    let mut parts = if wide {
        let lost = ("If one part is lost (L)", losses::summary(facts.losses(), side, &t));
        let beside: Vec<_> = [goals(true)].into_iter().chain(next(true)).chain([lost]).collect();
        stacked(frame, right, false, &t, &beside);
        vec![first]
    } else {
        // The first fix keeps its lines; the other panes are shortened until the services fit.
        let of = |less: u8| -> Vec<_> {
            [goals(less < 2), first.clone()].into_iter().chain(next(less < 1).filter(|_| less < 3)).collect()
        };
        (0..3).map(of).find(|parts| room(parts) > seen.services.len().min(6)).unwrap_or_else(|| of(3))
    };
    let rows = room(&parts).max(3);
    parts.insert(0, ("Load at the peak", load_lines(seen, &app.session.overview_filter, (cells, rows), &t)));
    let chart = wide.then(|| retries(app, usize::from(cells), room(&parts), &t)).flatten();
    let (title, lines) = chart.unzip();
    parts.extend(title.as_deref().zip(lines));
    stacked(frame, left, focus, &t, &parts);
}

/// The load of the most endangered service when calls fail, with its title, where there is room for it.
fn retries(app: &mut App, cells: usize, rows: usize, t: &Theme) -> Option<(String, Vec<Line<'static>>)> {
    if rows < CHART_ROWS {
        return None;
    }
    let (of, at) = (Chart::named("amplification")?, app.session.facts.overview().amplified?);
    let title = text::visible(&of.title_of(&at)).into_owned();
    Some((title, chart::lines(of, app.sheet(of, at).filter(|picture| !picture.is_flat())?, cells, rows, t)))
}

/// Panes below each other, each with the height of its lines; the last one takes what is left.
fn stacked(frame: &mut Frame, area: Rect, focus: bool, t: &Theme, parts: &[(&str, Vec<Line<'static>>)]) {
    let panes: Vec<(&str, u16)> = parts.iter().map(|(title, lines)| (*title, lines.len() as u16)).collect();
    for (inner, (_, lines)) in
        stack::panes(frame, area, (if focus { 0 } else { 9 }, 3), &panes, t).into_iter().zip(parts)
    {
        scroll::draw(frame, inner, lines, 0, t);
    }
}

/// A utilisation as a bar and a percentage.
pub(super) fn usage(used: f64, assumed: bool, t: &Theme) -> Span<'static> {
    let eighths = (used.clamp(0.0, 1.0) * BAR as f64 * 8.0).round() as usize;
    let (whole, part) = (eighths / 8, eighths % 8);
    let mut out = t.glyphs.bar[7].repeat(whole);
    if part > 0 {
        out.push_str(t.glyphs.bar[part - 1]);
    }
    let role = match used {
        used if used >= 1.0 => Role::Danger,
        used if used >= 0.7 => Role::Warn,
        _ if assumed => Role::Assumed,
        _ => Role::Good,
    };
    let share = format!("{}{:.0}%", if assumed { "~" } else { "" }, (used * 100.0).round());
    Span::styled(format!("{out:BAR$}{share:>5}"), t.style(role))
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

fn load_lines(seen: &Overview, filter: &str, (width, rows): (u16, usize), t: &Theme) -> Vec<Line<'static>> {
    let note = |text: &str| hanging(" ", text, width, Role::Muted, t);
    let (mut all, cells) = (seen.listed(filter), usize::from(width));
    if seen.services.is_empty() {
        return note("No services yet. They appear with the first answers: press 1.");
    } else if all.is_empty() {
        return note(&super::no_match(filter, seen.services.len(), "services"));
    }
    let fits = all.len() < rows;
    if !fits {
        all.sort_by_key(|s| !s.endangered());
    }
    let (listed, left_out) = all.split_at(if fits { all.len() } else { rows - 2 });
    // Part of a tree would show calls that do not exist.
    let depth = |s: &Service| if listed.len() == seen.services.len() { s.depth } else { 0 };
    let data = fits && listed.iter().map(|s| 1 + s.data.len()).sum::<usize>() < rows;
    let named = listed.iter().map(|s| 2 * depth(s) + text::width(&s.name)).max().unwrap_or(0);
    let name = named.clamp(8, cells.saturating_sub(61).max(8));
    let head = format!(
        " {} {:>9} {:>9}  {:<width$}  {:>9} {:>11}",
        text::pad("service", name, t.glyphs.ellipsis),
        "load",
        "capacity",
        "used",
        "zone down",
        "worst case",
        width = BAR + 5
    );
    let mut out = vec![Line::from(Span::styled(head, t.style(Role::Muted)))];
    for (i, s) in listed.iter().enumerate() {
        let below = &listed[i + 1..];
        out.push(service_line(s, &branches(depth(s), below, true, t), name, t));
        for data in s.data.iter().filter(|_| data) {
            let line = format!(" {}{}", branches(depth(s) + 1, below, false, t), text::visible(data));
            let line = text::truncate(&line, cells, t.glyphs.ellipsis).into_owned();
            out.push(Line::from(Span::styled(line, t.style(Role::Muted))));
        }
    }
    let beyond: Vec<_> = all.iter().filter(|s| s.worst.as_ref().is_some_and(|m| m.missed)).collect();
    if !fits {
        let endangered = match left_out.iter().filter(|s| s.endangered()).count() {
            0 => String::new(),
            n => format!(", of which {n} can be overloaded"),
        };
        out.extend(note(&format!("{} more services{endangered}; / finds one", left_out.len())));
    } else if !beyond.is_empty() && out.len() < rows {
        let safe = if beyond.iter().all(|s| s.budgeted) { " Safe only while the retry budgets work." } else { "" };
        out.extend(note(&format!("Worst case: every call is retried.{safe}")));
    }
    out
}

fn service_line(s: &Service, branches: &str, name: usize, t: &Theme) -> Line<'static> {
    let measured = |m: &Option<Measured>, cells: usize| match m {
        Some(m) => {
            let mark = if m.missed { format!("{} ", t.glyphs.error) } else { String::new() };
            let role = match (m.missed, m.assumed) {
                (true, _) => Role::Danger,
                (_, true) => Role::Assumed,
                _ => Role::Text,
            };
            Span::styled(text::pad_left(&format!("{mark}{}", m.text), cells, t.glyphs.ellipsis), t.style(role))
        }
        None => Span::styled(text::pad_left("-", cells, ""), t.style(Role::Muted)),
    };
    let or_none = |text: &str| if text.is_empty() { "-".to_owned() } else { text.to_owned() };
    let shown = format!("{branches}{}", text::visible(&s.name));
    let (used, zone_down) = match (s.used, &s.needs) {
        (Some((used, assumed)), _) => (usage(used, assumed, t), measured(&s.zone_down, 9)),
        (None, Some(needs)) => (Span::raw(""), Span::raw(text::pad_left(&format!("needs {needs}"), BAR + 14, ""))),
        (None, None) => (Span::raw(""), measured(&s.zone_down, BAR + 14)),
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

/// Unless `whole`, an error budget that needs a line of its own is left out.
fn objective_lines(seen: &Overview, cells: u16, whole: bool, t: &Theme) -> Vec<Line<'static>> {
    if seen.objectives.is_empty() {
        return wrapped("No objectives yet. Press 1 to state them.", cells, Role::Muted, t);
    }
    let lines = |o: &crate::session::overview::Objective| {
        let (mark, role) = match o.verdict {
            Verdict::Achievable => (t.glyphs.good, Role::Good),
            Verdict::NotAchievable => (t.glyphs.error, Role::Danger),
            Verdict::Unknown => ("?", Role::Muted),
        };
        let lines = |text: &str| hanging(&format!(" {mark} "), text, cells, Role::Text, t);
        let (long, short) = (lines(&format!("{}{}", o.text, o.budget)), lines(&o.text));
        let mut lines = if whole || long.len() == short.len() { long } else { short };
        lines[0].spans[0].style = t.style(role);
        lines
    };
    seen.objectives.iter().flat_map(lines).collect()
}

fn first_lines(seen: &Overview, brief: &Brief, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let (mut out, cells) = (Vec::new(), cells.saturating_sub(1));
    match &seen.first {
        None => {
            out.extend(wrapped("Nothing: the stated values fit together.", cells, Role::Good, t));
            if let Some(risk) = &seen.risk {
                out.extend(wrapped(&format!("Largest risk: {risk}"), cells, Role::Text, t));
            }
        }
        Some(found) => {
            let (sign, role) = super::found_sign(found, t);
            let more = match seen.more {
                0 => String::new(),
                1 => " (1 more error: press 4)".to_owned(),
                n => format!(" ({n} more errors: press 4)"),
            };
            out.extend(wrapped(&format!("{sign} {} {}{more}", found.rule, found.title), cells, role, t));
            out.extend(wrapped(found.text.lines().next().unwrap_or_default(), cells, Role::Text, t));
            if let Some(fix) = &found.fix {
                out.extend(offered("f", fix, brief, cells, t));
                for effect in seen.effect.iter().take(2) {
                    out.extend(hanging("   ", effect, cells, Role::Changed, t));
                }
            } else if let Some(advice) = found.text.lines().find_map(|line| line.strip_prefix("Or: ")) {
                out.extend(wrapped(&format!("To do: {}", advice.trim_end_matches('.')), cells, Role::Text, t));
            }
        }
    }
    for line in &mut out {
        line.spans.insert(0, Span::raw(" "));
    }
    out
}
