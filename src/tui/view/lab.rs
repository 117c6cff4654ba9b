//! The Lab screen: the chosen number, the fields ranked by their effect on it, and the other effects of the trial
//! values.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::compare::progress_lines;
use super::effect::about;
use super::{AWAITED, marked, no_match, note, rows, stack, wrapped};
use crate::app::session::entry;
use crate::app::session::lab::Knob;
use crate::collect::CollectVec;
use crate::evaluation::assessment::difference::{Delta, Difference};
use crate::evaluation::numbers::{Better, Figure};
use crate::order::Order;
use crate::tui::app::{App, Moves};
use crate::tui::layout::{self, Regions};
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::scroll;

/// From this width on, the effects are beside the fields.
const WIDE: u16 = 110;
/// Cells of the bar of the number.
const BAR: usize = 20;
/// Cells of the name of a number that changes, at least.
const LEAST_NAME: usize = 16;
/// The number of fields measured for the column widths.
const MEASURED: usize = 30;

pub(super) fn draw(app: &mut App, frame: &mut Frame, regions: &Regions) {
    let t = app.theme.clone();
    let area = regions.main;
    if app.session.lab_fields() == 0 {
        let inner = stack::panes(frame, area, (0, 0), &[("Lab", 0)], &t)[0];
        return note(frame, inner, "No values to try yet. State the load first: press 2.", &t);
    }
    let nudges = app.session.nudges();
    let outcome = if nudges.is_empty() {
        None
    } else if app.session.works_beside() {
        Some(match app.effect_of(&format!("lab {nudges:?}"), &nudges) {
            Moves::This(difference) => Ok(difference.clone()),
            Moves::Refused(why) => Err((why, Role::Danger)),
            Moves::Awaited => Err((AWAITED.to_owned(), Role::Muted)),
        })
    } else {
        let outcome = app.session.lab.outcome.clone();
        outcome.map(|o| o.map_err(|why| (why.to_string(), Role::Danger)))
    };
    let (left, right) = if area.width >= WIDE {
        let main = area.width * 3 / 5;
        (Rect { width: main, ..area }, Some(Rect { x: area.x + main, width: area.width - main, ..area }))
    } else {
        (area, None)
    };
    let title = app.session.lab_figure().map_or_else(|| "Lab".to_owned(), |f| format!("Lab: {}", name(f)));
    let title = text::visible(&title).into_owned();
    let key = app.session.lab_figure().map(Figure::key).unwrap_or_default();
    let number = number_lines(app, left.width.saturating_sub(2), &t);
    let fields = "Fields that change it most";
    let changed = if nudges.is_empty() { "Trial values" } else { "Also changed by the trial values" };
    let findings = "Findings";
    let effects = |width: u16| match &outcome {
        None => (idle_lines(app, width, &t), None),
        Some(Err((why, role))) => (wrapped(why, width, *role, &t), None),
        Some(Ok(d)) => (change_lines(d, &key, width, &t), Some(finding_lines(d, width, &t))),
    };
    let listed = app.session.lab_rows() as u16 + 1;
    if let Some(right) = right {
        let insides = stack::panes(frame, left, (1, 0), &[(&title, number.len() as u16), (fields, 0)], &t);
        scroll::draw(frame, insides[0], &number, 0, &t);
        let (changes, found) = effects(right.width - 2);
        let rows = (changes.len() as u16).min(right.height * 2 / 3);
        let parts = [(changed, rows), (findings, 0)];
        let beside = stack::panes(frame, right, (9, 0), &parts[..if found.is_some() { 2 } else { 1 }], &t);
        let changes = if found.is_some() { fitted(changes, beside[0].height, &t) } else { changes };
        scroll::draw(frame, beside[0], &changes, 0, &t);
        if let (Some(found), Some(area)) = (found, beside.get(1)) {
            scroll::draw(frame, *area, &found, 0, &t);
        }
        field_rows(app, frame, insides[1], &t);
    } else {
        let (changes, found) = effects(left.width - 2);
        // Findings and fields shrink to a few rows to make room for the numbers.
        let found_rows = found.as_ref().map_or(0, |f| (f.len() as u16).min(3));
        let borders = if found.is_some() { 5 } else { 4 };
        let room = left.height.saturating_sub(number.len() as u16 + borders + found_rows);
        let list = if found.is_some() { listed.min(room / 2 + 1) } else { listed.min(room.saturating_sub(2)) };
        let below = room.saturating_sub(list);
        let mut parts = vec![(title.as_str(), number.len() as u16), (fields, list), (changed, below)];
        parts.extend(found.as_ref().map(|_| (findings, 0)));
        let insides = stack::panes(frame, left, (1, 0), &parts, &t);
        scroll::draw(frame, insides[0], &number, 0, &t);
        let changes = if found.is_some() { fitted(changes, insides[2].height, &t) } else { changes };
        scroll::draw(frame, insides[2], &changes, 0, &t);
        if let (Some(found), Some(area)) = (found, insides.get(3)) {
            scroll::draw(frame, *area, &found, 0, &t);
        }
        field_rows(app, frame, insides[1], &t);
    }
}

/// "worst-case load of payments".
fn name(figure: &Figure) -> String {
    figure.at.id.map_or_else(|| figure.label.to_owned(), |id| format!("{} of {id}", figure.label))
}

/// The number, its value with the trial values, and its target.
fn number_lines(app: &App, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let Some(figure) = app.session.lab_figure() else {
        return wrapped("No numbers yet. They appear with the first answers: press 2.", cells, Role::Muted, t);
    };
    let after = app.session.lab.after.as_ref();
    let distance = after.unwrap_or(figure).distance();
    let (mark, role) = match distance {
        Some(d) if d > 0.0 => (t.glyphs.error, Role::Danger),
        Some(_) => (t.glyphs.good, Role::Good),
        None => (" ", Role::Number),
    };
    let value = after.map_or_else(|| figure.shown(), |after| moved(&figure.shown(), &after.shown(), t));
    let mut spans = vec![Span::styled(format!(" {mark} {value}"), t.style(role))];
    if let (Some(target), Some(distance)) = (&figure.target, distance) {
        // The bar ends at the target; beyond it, it is full.
        let share = if figure.better == Better::Higher { 1.0 - distance } else { 1.0 + distance };
        let filled = (share.clamp(0.0, 1.0) * BAR as f64).round() as usize;
        let bar = format!("{}{}", t.glyphs.bar[7].repeat(filled), t.glyphs.shade[0].repeat(BAR - filled));
        spans.push(Span::styled(format!("   {bar}"), t.style(role)));
        spans.push(Span::raw(format!("   target {target}")));
    }
    vec![Line::from(spans)]
}

/// "8100 → 5400/s": a shared unit appears once.
fn moved(before: &str, after: &str, t: &Theme) -> String {
    let unit = |text: &str| text.trim_start_matches(|c: char| !c.is_alphabetic() && !"/%".contains(c)).to_owned();
    let first = before.strip_suffix(&unit(before)).filter(|_| unit(before) == unit(after));
    format!("{} {} {after}", first.unwrap_or(before).trim_end(), t.glyphs.arrow)
}

/// The fields with their values, one step, and the result of that step.
fn field_rows(app: &mut App, frame: &mut Frame, area: Rect, t: &Theme) {
    let (head, body) = layout::cut_top(area, 1);
    let (listed, total) = (app.session.lab_listed(), app.session.lab_rows());
    if app.session.lab.knobs.is_empty() {
        return note(frame, area, &no_match(&app.session.lab.filter, app.session.lab_fields(), "field"), t);
    }
    let figure = app.session.lab_figure().map(Figure::shown).unwrap_or_default();
    let heads = ["field", "value", "one step", "result"].map(String::from);
    // Only the first fields are measured, because they have the largest effect.
    let first = app.session.lab.knobs.iter().take(listed.min(MEASURED)).map(|k| parts(k, &figure, t));
    let mut widths = heads.each_ref().map(|h| text::width(h));
    for parts in first {
        for (width, part) in widths.iter_mut().zip(&parts) {
            *width = (*width).max(text::width(part));
        }
    }
    let cells = usize::from(area.width);
    // If the paths do not fit, the step is omitted, because the result implies it.
    let sum = |widths: &[usize; 4]| widths.iter().map(|w| w + 2).sum::<usize>() + 1;
    if sum(&widths) > cells {
        widths[2] = 0;
    }
    widths[0] = (cells + widths[0]).saturating_sub(sum(&widths)).max(10);
    let line = row(" ", &heads, [Role::Muted; 4], &widths, t);
    frame.buffer_mut().set_line(head.x, head.y, &line, head.width);
    let at = app.session.lab.cursor.min(total.saturating_sub(1));
    let focus = super::focused(app);
    // A large brief has thousands of fields, so only the visible ones are built.
    rows(app, frame, body, "lab", (total, at), |app, i| {
        let line = if let Some(knob) = app.session.lab.knobs.get(i).filter(|_| i < listed) {
            let value = match (&knob.nudged, &knob.default) {
                (Some(_), _) => Role::Changed,
                (None, Some(_)) => Role::Assumed,
                (None, None) => Role::Number,
            };
            let sign = if knob.marked { t.glyphs.unread } else { " " };
            row(sign, &parts(knob, &figure, t), [Role::Text, value, Role::Muted, Role::Text], &widths, t)
        } else {
            let folded = app.session.lab.knobs.len() - listed;
            let text = match folded {
                _ if !app.session.lab.all_tried => {
                    format!(" {folded} other fields, too many to try (Right lists them)")
                }
                1 => " 1 field does not change it (Right lists it)".to_owned(),
                _ => format!(" {folded} fields do not change it (Right lists them)"),
            };
            Line::from(Span::styled(text::pad(&text, cells, t.glyphs.ellipsis), t.style(Role::Muted)))
        };
        marked(line, i == at, focus, t)
    });
}

/// Path, value with the trial value, one step, and the result of the step.
fn parts(knob: &Knob, figure: &str, t: &Theme) -> [String; 4] {
    let value = match &knob.nudged {
        Some(v) => moved(&knob.stated, &entry::shown(v), t),
        None => knob.stated.clone(),
    };
    let (step, result) = knob.step.as_ref().map_or_else(Default::default, |(next, result)| {
        (moved(&knob.stated, &entry::shown(next), t), moved(figure, &result.to_string(), t))
    });
    [knob.path.clone(), value, step, result].map(|p| text::visible(&p).into_owned())
}

fn row(sign: &str, parts: &[String; 4], roles: [Role; 4], widths: &[usize; 4], t: &Theme) -> Line<'static> {
    let mut spans = vec![Span::styled(sign.to_owned(), t.style(Role::Warn))];
    for ((part, width), role) in parts.iter().zip(widths).zip(roles).filter(|((_, width), _)| **width > 0) {
        // A path is cut at its start, because its end is more specific.
        let over = text::width(part).saturating_sub(*width);
        let part = if over > 0 && part.contains('.') && !part.contains(' ') {
            format!("{}{}", t.glyphs.ellipsis, part.chars().skip(over + 1).collect::<String>())
        } else {
            part.clone()
        };
        spans.push(Span::styled(format!("{}  ", text::pad(&part, *width, t.glyphs.ellipsis)), t.style(role)));
    }
    Line::from(spans)
}

/// Hints and progress, shown while there are no trial values.
fn idle_lines(app: &App, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let lab = &app.session.lab;
    let mut lines = Vec::new();
    if let Some(job) = lab.job.as_ref().filter(|j| j.running()) {
        lines.extend(progress_lines(job, &app.key_below(crate::app::session::Action::Close), cells, t));
        lines.push(Line::default());
    }
    if !lab.pins.is_empty() {
        let names: Vec<&str> = lab.pins.iter().map(|v| v.name.as_str()).collect_vec();
        let text = format!("Pinned: {}. Press c to compare them.", names.join(", "));
        lines.extend(wrapped(&text, cells, Role::Good, t));
    }
    let text = "Left and Right try another value of the highlighted field. The brief does not change before Enter.";
    lines.extend(wrapped(text, cells, Role::Muted, t));
    lines
}

/// The value of a number, with a placeholder where `shown` is a sentence.
fn value(shown: &str) -> &str {
    if shown.split_whitespace().count() > 2 { "no value" } else { shown }
}

/// The other numbers that change: missed targets first, then those that get worse.
fn change_lines(d: &Difference, number: &str, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let mut others: Vec<&Delta> = d.numbers.iter().filter(|n| n.key != number).collect_vec();
    others.order_by_key(|n| (!n.missed, n.improved != Some(false), n.target.is_empty()));
    if others.is_empty() {
        return wrapped("No other number changes.", cells, Role::Muted, t);
    }
    let cells = usize::from(cells);
    let of = others.iter().map(|n| text::width(&about(&n.place))).max().unwrap_or(0).min(cells / 4);
    others
        .iter()
        .map(|n| {
            let values = match (value(&n.before), value(&n.after)) {
                ("", after) => format!("{} {after}", t.glyphs.arrow),
                (before, "") => format!("{before} {} removed", t.glyphs.arrow),
                (before, after) => moved(before, after, t),
            };
            let target = match n.target.as_str() {
                "" => String::new(),
                target => format!("  {} target {target}", if n.missed { t.glyphs.error } else { t.glyphs.good }),
            };
            let role = match n.improved {
                _ if n.missed => Role::Danger,
                Some(true) => Role::Good,
                Some(false) => Role::Warn,
                None => Role::Changed,
            };
            let whole = text::visible(&format!("{values}{target}")).into_owned();
            // A narrow pane keeps the mark and leaves out the target.
            let values = if of + LEAST_NAME + text::width(&whole) + 4 > cells && !n.target.is_empty() {
                let mark = if n.missed { t.glyphs.error } else { t.glyphs.good };
                text::visible(&format!("{values} {mark}")).into_owned()
            } else {
                whole
            };
            let room = cells.saturating_sub(of + text::width(&values) + 4).max(LEAST_NAME);
            Line::from(vec![
                Span::raw(format!(" {} ", text::pad(&text::visible(&about(&n.place)), of, t.glyphs.ellipsis))),
                Span::raw(format!("{} ", text::pad(&n.name, room, t.glyphs.ellipsis))),
                Span::styled(values, t.style(role)),
            ])
        })
        .collect_vec()
}

/// As many of the lines as fit, the last one a count of the others.
fn fitted(mut lines: Vec<Line<'static>>, rows: u16, t: &Theme) -> Vec<Line<'static>> {
    let rows = usize::from(rows);
    if lines.len() > rows && rows > 0 {
        let more = lines.len() + 1 - rows;
        lines.truncate(rows - 1);
        lines.push(Line::from(Span::styled(format!(" {more} more numbers"), t.style(Role::Muted))));
    }
    lines
}

/// The rules whose findings appear, then those whose findings are settled.
fn finding_lines(d: &Difference, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let mut out = Vec::new();
    let both = [(&d.appear, t.glyphs.error, "new", Role::Danger), (&d.go, t.glyphs.good, "settled", Role::Good)];
    for (found, mark, what, role) in both {
        let mut rules: Vec<(&str, &str, usize)> = Vec::new();
        for f in found {
            match rules.iter_mut().find(|(id, ..)| *id == f.rule) {
                Some((.., count)) => *count += 1,
                None => rules.push((&f.rule, &f.title, 1)),
            }
        }
        out.extend(rules.into_iter().map(|(id, title, count)| {
            let times = if count > 1 { format!(" x{count}") } else { String::new() };
            let text =
                text::pad(&format!("{id}{times} {title}"), usize::from(cells).saturating_sub(11), t.glyphs.ellipsis);
            Line::from(vec![Span::styled(format!(" {mark} {what:<7} "), t.style(role)), Span::raw(text)])
        }));
    }
    if out.is_empty() {
        out.push(Line::from(Span::styled(" No findings change.", t.style(Role::Muted))));
    }
    out
}
