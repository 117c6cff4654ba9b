//! A sequence diagram under its verdict. The words stand above their arrows where there is room, and else beside all lifelines.

use ratatui::text::{Line, Span};

use super::{Pane, title};
use crate::collect::CollectVec;
use crate::evaluation::flows::Conclusion;
use crate::evaluation::flows::sequence::{Row, Sequence, Shape};
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::{Role, Theme, UNICODE};
use crate::tui::view::hanging;

const RUN_COLOURS: [Role; 3] = [Role::Key, Role::Warn, Role::Good];

/// The headline, and its role.
fn verdict(app: &App) -> (String, Role) {
    let (screen, g) = (&app.session.flows, &app.theme.glyphs);
    let Some(flows) = screen.searched.as_ref().map(|own| &own.flows) else {
        return (if screen.mistake.is_some() { "Not searched" } else { "Searching ..." }.to_owned(), Role::Muted);
    };
    let has =
        |test: fn(&Conclusion) -> bool| flows.invariants.iter().chain(&flows.comparison).any(|own| test(&own.result));
    let is_undecided =
        has(|own| matches!(own, Conclusion::Weak(_) | Conclusion::NotModelled(_) | Conclusion::Inconclusive(_)));
    let (words, role) = match (screen.way(), &flows.invariants[..]) {
        (Some(_), []) => ("? Only overlapping runs end like this".to_owned(), Role::Warn),
        (Some((invariant, way)), _) => {
            let how = way
                .faults
                .first()
                .map_or_else(|| "without any fault".to_owned(), |fault| format!("after a {}", fault.word()));
            let which =
                Some(screen.way_number()).filter(|(_, all)| *all > 1).map(|(own, all)| format!(" ({}/{all})", own + 1));
            (format!("{} Violated {how}{}: {}", g.error, which.unwrap_or_default(), invariant.text), Role::Danger)
        }
        (None, []) => ("No invariant yet".to_owned(), Role::Heading),
        _ if is_undecided => ("? No violation found, but not all is decided".to_owned(), Role::Warn),
        _ if has(|own| matches!(own, Conclusion::Violated(_))) => {
            (format!("{} Violated only in ways that are waived", g.warn), Role::Warn)
        }
        (None, [one]) => (format!("{} Holds: {}", g.good, one.text), Role::Good),
        (None, all) => (format!("{} All {} invariants hold", g.good, all.len()), Role::Good),
    };
    match () {
        () if screen.mistake.is_some() => (format!("(old) {words}"), Role::Muted),
        () if screen.is_searching => (format!("{words} (searching)"), Role::Muted),
        () => (words, role),
    }
}

struct Lanes<'a> {
    /// The column of each lifeline.
    columns: Vec<usize>,
    width: usize,
    t: &'a Theme,
}

impl Lanes<'_> {
    fn cells(&self, row: Option<&Row>, colour: Role) -> Vec<Span<'static>> {
        let g = &self.t.glyphs;
        let mut cells = vec![(" ", Role::Text); self.width];
        self.columns.iter().for_each(|&column| cells[column] = (g.quote, Role::Border));
        let [left, right] = if *g == UNICODE { ["\u{25c2}", "\u{25b8}"] } else { ["<", ">"] };
        match row.map(|row| (row.run.map(|run| self.columns[run]), row.shape)) {
            Some((Some(own), shape @ (Shape::Request(part) | Shape::Reply(part)))) => {
                let other = self.columns[part];
                cells[own + 1..other].fill((g.rule, colour));
                let ends = if shape == Shape::Request(part) {
                    [(own, g.joint.0), (other - 1, right)]
                } else {
                    [(own + 1, left), (other, g.joint.1)]
                };
                for (column, sign) in ends {
                    cells[column] = (sign, colour);
                }
            }
            Some((Some(own), Shape::Fault)) => cells[own] = (g.error, colour),
            Some((Some(own), Shape::Note)) => cells[own] = (g.bullet, colour),
            Some((None, _)) => cells[..self.width.saturating_sub(1)].fill((g.branch[3], colour)),
            _ => {}
        }
        cells.into_iter().map(|(sign, role)| Span::styled(sign, self.t.style(role))).collect_vec()
    }
}

/// Names that do not fit side by side go on further lines.
fn head<'a>(sequence: &Sequence, room: usize, spreads: bool, t: &'a Theme) -> (Lanes<'a>, Vec<Line<'static>>) {
    let widths: Vec<usize> = sequence.lanes.iter().map(|name| (text::width(name) + 2).max(5)).collect_vec();
    let fits = widths.iter().rev().skip(1).sum::<usize>() + 3 <= room;
    let narrow = (room.saturating_sub(3) / widths.len().saturating_sub(1).max(1)).max(3);
    let (mut lines, mut columns, mut next) = (Vec::<Line<'static>>::new(), Vec::new(), 1);
    for (lane, name) in sequence.lanes.iter().enumerate() {
        let free = lines.iter().position(|line| line.width() < next).unwrap_or_else(|| {
            lines.push(Line::default());
            lines.len() - 1
        });
        let role = if lane < sequence.runs { RUN_COLOURS[lane % RUN_COLOURS.len()] } else { Role::Heading };
        let gap = " ".repeat(next - lines[free].width());
        lines[free].push_span(Span::styled(format!("{gap}{}", text::visible(name)), t.style(role)));
        columns.push(next);
        next += if spreads {
            narrow
        } else if fits {
            widths[lane]
        } else {
            narrow.min(widths[lane])
        };
    }
    (Lanes { width: columns.last().map_or(0, |last| last + 2), columns, t }, lines)
}

pub(super) fn pane(app: &App, sequence: &Sequence, cells: u16, rows: usize) -> Pane {
    let spread = Some(drawn(app, sequence, cells, true))
        .filter(|pane| sequence.runs > 1 && sequence.lanes.len() > sequence.runs && pane.lines.len() < rows);
    spread.unwrap_or_else(|| drawn(app, sequence, cells, false))
}

fn drawn(app: &App, sequence: &Sequence, cells: u16, spreads: bool) -> Pane {
    let (screen, t, (words, role)) = (&app.session.flows, &app.theme, verdict(app));
    let last_name = sequence.lanes.last().map_or(0, |name| text::width(name));
    let room = if spreads { usize::from(cells).saturating_sub(last_name) } else { usize::from(cells) * 2 / 5 };
    let (lanes, head) = head(sequence, room, spreads, t);
    let mut pane = Pane { name: "flow diagram", title: title(&words, role, cells, t), head, ..Pane::default() };
    let aged = |role| if screen.mistake.is_some() { Role::Muted } else { role };
    for (number, row) in sequence.rows.iter().enumerate() {
        let is_ahead = screen.step.is_some_and(|step| number > step);
        let (colour, words) = match (row.shape, row.run) {
            _ if is_ahead => (Role::Muted, Role::Muted),
            (Shape::Fault, _) => (Role::Danger, Role::Danger),
            (Shape::Open(_) | Shape::Else, _) | (_, None) => (Role::Info, Role::Info),
            (_, Some(run)) => (RUN_COLOURS[run % RUN_COLOURS.len()], Role::Text),
        };
        let words = if screen.step == Some(number) { Role::Selected } else { aged(words) };
        let (label, first) = (text::visible(&row.text), pane.lines.len());
        let start = if spreads { row.run.map_or(1, |run| lanes.columns[run]) + 2 } else { lanes.width + 2 * row.depth };
        let has_arrow_below = spreads && matches!(row.shape, Shape::Request(_) | Shape::Reply(_));
        let parts = crate::text::clip::wrap(&label, usize::from(cells).saturating_sub(start).max(8), "  ");
        for (place, part) in parts.into_iter().enumerate() {
            let (mut line, end) = (
                lanes.cells((place == 0 && !has_arrow_below).then_some(row), aged(colour)),
                start + text::width(&part) + 1,
            );
            line.resize(line.len().max(end), Span::raw(" "));
            line.splice(start..end, [Span::styled(part, t.style(words)), Span::raw(" ")]);
            pane.lines.push(line.into());
        }
        pane.lines.extend(has_arrow_below.then(|| lanes.cells(Some(row), aged(colour)).into()));
        if screen.step == Some(number) {
            pane.visible = (first, pane.lines.len().saturating_sub(1));
        }
    }
    if let Some((_, way)) = screen.way().filter(|_| !screen.draws_flow) {
        pane.lines.extend(hanging(" ", &way.story.end, cells, role, t));
        if screen.step.is_some_and(|step| step + 1 == sequence.rows.len()) {
            pane.visible.1 = pane.lines.len() - 1;
        }
    }
    pane
}
