//! Lines for a narrow pane that show numbers, findings and their changes.

use std::collections::HashMap;

use ratatui::text::{Line, Span};

use super::finding_sign;
use crate::collect::CollectVec;
use crate::evaluation::assessment::difference::Difference;
pub(super) use crate::evaluation::assessment::difference::about;
use crate::evaluation::assessment::rows::{Found, Number};
use crate::order::Order;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};

/// The line limit for changed numbers; the rest are counted.
const MOVED: usize = 8;

/// A name with its entity in front (`front: utilisation, zone lost`), padded or cut to exactly `cells`. The entity is
/// cut first, because adjacent rows differ in their names.
pub(super) fn fitted(label: &str, cells: usize, mark: &str) -> String {
    /// The minimum width that keeps entities distinguishable.
    const LEAST: usize = 8;
    if let Some((of, name)) = label.split_once(": ")
        && text::width(label) > cells
    {
        let room = cells.saturating_sub(text::width(name) + 2).max(LEAST).min(text::width(of));
        return text::pad(&format!("{}: {name}", text::truncate(of, room, mark)), cells, mark);
    }
    text::pad(label, cells, mark)
}

/// The names of the first `most` rows, prefixed with the entity where a name is ambiguous.
fn names<'a>(rows: impl Iterator<Item = (&'a str, &'a str)>, most: usize) -> Vec<String> {
    let rows: Vec<(&str, &str)> = rows.collect_vec();
    // A change to a large brief moves thousands of numbers, so names are counted once.
    let mut met: HashMap<&str, usize> = HashMap::new();
    for (name, _) in &rows {
        *met.entry(name).or_default() += 1;
    }
    let twice = |name: &str| met.get(name).is_some_and(|n| *n > 1);
    rows.iter()
        .take(most)
        .map(|(name, place)| match about(place) {
            of if twice(name) && !of.is_empty() => format!("{of}: {name}"),
            _ => (*name).to_owned(),
        })
        .collect_vec()
}

/// Numbers with their values.
pub(super) fn number_lines(rows: &[Number], cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let names = names(rows.iter().map(|n| (n.name.as_str(), n.place.as_str())), rows.len());
    let role = |n: &Number| match (n.slack, n.assumed) {
        (Some(slack), _) if slack < 0.0 => Role::Danger,
        (_, true) => Role::Assumed,
        _ => Role::Number,
    };
    rows.iter().zip(names).flat_map(|(n, name)| pair(&name, &n.value, role(n), cells, t)).collect_vec()
}

/// A name and its value: in one line where both fit, else the value below.
pub(super) fn pair(name: &str, value: &str, role: Role, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let cells = usize::from(cells);
    let (name, value) = (text::visible(name), text::visible(value));
    let mark = t.glyphs.ellipsis;
    let room = cells.saturating_sub(text::width(&value) + 2);
    let rows = text::wrap(&name, cells.saturating_sub(1).max(1));
    let mut lines: Vec<Line> = rows.into_iter().map(|row| Line::from(format!(" {row}"))).collect_vec();
    if lines.last().is_none_or(|last| last.width() > room + 1) {
        lines.push(Line::default());
    }
    if let Some(last) = lines.last_mut() {
        last.push_span(Span::styled(text::pad_left(&value, cells.saturating_sub(last.width()), mark), t.style(role)));
    }
    lines
}

/// A difference as lines: numbers that move, then findings that come and go. Required answers are counted, not listed.
pub(super) fn difference_lines(d: &Difference, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let mut out = Vec::new();
    let mut moved = d.numbers.iter().collect_vec();
    moved.order_by_cached_key(|n| (!n.missed, !n.is_price(), n.improved != Some(false)));
    let labels = names(moved.iter().map(|n| (n.name.as_str(), n.place.as_str())), MOVED);
    let mut listed = 0;
    for (n, name) in moved.iter().zip(labels) {
        // The findings below the numbers must stay visible.
        if out.len() >= MOVED {
            break;
        }
        listed += 1;
        let arrow = t.glyphs.arrow;
        let values = match (n.before.as_str(), n.after.as_str()) {
            ("", after) => format!("{arrow} {after}"),
            (before, "") => format!("{before} {arrow} removed"),
            (before, after) => format!("{before} {arrow} {after}"),
        };
        let role = match n.improved {
            Some(true) => Role::Good,
            Some(false) => Role::Danger,
            None => Role::Changed,
        };
        out.extend(pair(&name, &values, role, cells, t));
    }
    let muted = |text: String| Line::from(Span::styled(text, t.style(Role::Muted)));
    if moved.len() > listed {
        out.push(muted(format!(" and {} more", moved.len() - listed)));
    }
    if moved.is_empty() {
        out.push(muted(" No numbers change".into()));
    }
    if d.settled != d.asked {
        let more = if d.asked > d.settled { "more" } else { "fewer" };
        out.push(muted(format!(" Missing answers: {} {more}", d.settled.abs_diff(d.asked))));
    }
    // A single line for unchanged findings leaves room for the chart of the question.
    if d.appear.is_empty() && d.go.is_empty() {
        out.push(muted(" No findings change".into()));
    }
    for (title, rows) in [("New findings", &d.appear), ("Resolved findings", &d.go)] {
        if !rows.is_empty() {
            out.push(Line::default());
            out.push(Line::from(Span::styled(title, t.style(Role::Heading))));
            out.extend(finding_lines(rows, cells, "", t));
        }
    }
    out
}

/// Findings, one or two lines each; those of one rule together, counted. A `state` such as "new" leads each.
pub(super) fn finding_lines(rows: &[Found], cells: u16, state: &str, t: &Theme) -> Vec<Line<'static>> {
    let mut out = Vec::new();
    let mut done: Vec<&str> = Vec::new();
    for f in rows {
        if done.contains(&f.rule.as_str()) {
            continue;
        }
        done.push(&f.rule);
        let (mark, role) = finding_sign(f, t);
        let mark = if state == "resolved" { t.glyphs.good } else { mark };
        let lead = if state.is_empty() { format!(" {mark} ") } else { format!(" {mark} {state}: ") };
        let same = rows.iter().filter(|g| g.rule == f.rule).count();
        let count = if same > 1 { format!(" ({same})") } else { String::new() };
        let title = text::visible(&format!("{}{count}", f.title)).into_owned();
        let first = usize::from(cells).saturating_sub(text::width(&lead));
        let head = text::wrap_ranges(&title, first.max(1)).into_iter().next().unwrap_or(0..0);
        out.push(Line::from(vec![Span::styled(lead, t.style(role)), Span::raw(title[head.clone()].to_owned())]));
        let rest = title[head.end..].trim_start();
        if !rest.is_empty() {
            for part in text::wrap(rest, usize::from(cells).saturating_sub(3).max(1)) {
                out.push(Line::from(format!("   {part}")));
            }
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_entity_gives_way_before_the_name() {
        assert_eq!(fitted("main: utilisation", 20, "~"), "main: utilisation   ");
        assert_eq!(fitted("main-availability: 1st alert", 20, "~"), "main-ava~: 1st alert");
        assert_eq!(fitted("main-availability: 1st alert above", 20, "~"), "main-av~: 1st alert~");
        assert_eq!(fitted("no entity in this name", 10, "~"), "no entity~");
    }
    use crate::evaluation::assessment::difference::Delta;
    use crate::tui::theme::{Abilities, Palette};

    fn delta(id: &str, place: &str, name: &str) -> Delta {
        Delta {
            key: format!("{id}/{place}"),
            id: id.into(),
            place: place.into(),
            name: name.into(),
            before: "1".into(),
            after: "2".into(),
            ..Delta::default()
        }
    }

    #[test]
    fn equal_names_say_of_what() {
        let theme = Theme::new(Palette::Mono, &Abilities::default());
        let d = Difference {
            numbers: vec![
                delta("D02", "slo.a", "largest burn"),
                delta("D36", "service.front", "safe peak utilisation"),
                delta("D36", "service.back", "safe peak utilisation"),
            ],
            ..Difference::default()
        };
        let lines: Vec<String> = difference_lines(&d, 40, &theme).iter().map(ToString::to_string).collect();
        assert!(lines[1].starts_with(" front: safe peak utilisation") && lines[2].starts_with(" back: "), "{lines:?}");
        assert!(lines[0].starts_with(" largest burn"), "{lines:?}");
    }

    #[test]
    fn the_latency_of_an_answer_is_listed_however_many_numbers_get_worse() {
        let theme = Theme::new(Palette::Mono, &Abilities::default());
        let worse = |i| Delta { improved: Some(false), ..delta("D07", "dataset.db", &format!("availability {i}")) };
        let commit = Delta { key: "D12/dataset.db#commit".into(), ..delta("D12", "dataset.db", "commit latency") };
        let d = Difference { numbers: (0..MOVED).map(worse).chain([commit]).collect(), ..Difference::default() };
        let first = difference_lines(&d, 40, &theme)[0].to_string();
        assert!(first.starts_with(" commit latency"), "{first}");
    }

    #[test]
    fn required_answers_are_one_line() {
        let theme = Theme::new(Palette::Mono, &Abilities::default());
        let d = Difference { settled: 2, asked: 1, ..Difference::default() };
        let text: Vec<String> = difference_lines(&d, 40, &theme).iter().map(ToString::to_string).collect();
        assert!(text.contains(&" Missing answers: 1 fewer".to_owned()), "{text:?}");
    }
}
