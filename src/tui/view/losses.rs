//! The parts that can be lost, beside the effect of losing the highlighted one and all selected ones.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::map::{BAR, beside, panel, usage};
use super::{hanging, list, no_match, wrapped};
use crate::app::session::dialog::Pick;
use crate::collect::CollectVec;
use crate::evaluation::assessment::losses::{self, Consequence, Loss};
use crate::evaluation::numbers::outcome::{Event, Outcome};
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::choice::{self, Item};
use crate::tui::widget::scroll;

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect, pick: &Pick, parts: &[Loss]) {
    let t = app.theme.clone();
    let ticked = |i: usize| pick.ticks.as_ref().is_some_and(|ticks| ticks[i]);
    let shown = app.session.rows_over();
    let at = shown.iter().position(|i| *i == pick.cursor);
    let item = |i: &usize| Item { label: parts[*i].name(), tick: Some(ticked(*i)), ..Item::default() };
    let (left, side) = beside(area, area.width * 7 / 20);
    let inner = panel(frame, left, "Lose", true, &t);
    let items: Vec<Item> = shown.iter().map(item).collect_vec();
    let drawn = choice::lines(&items, at.unwrap_or(usize::MAX), usize::from(inner.width), true, true, &t);
    list(app, frame, inner, "pick", &drawn.lines, (drawn.first, drawn.last));

    if at.is_none() {
        let inner = panel(frame, side, "Effect", false, &t);
        let text = no_match(&app.session.over_filter, parts.len(), "part");
        return scroll::draw(frame, inner, &wrapped(&text, inner.width, Role::Muted, &t), 0, &t);
    }
    let lost = app.session.lost().unwrap_or_default();
    let names: Vec<String> = lost.iter().map(Loss::name).collect_vec();
    let inner = panel(frame, side, &format!("Without {}", names.join(", ")), false, &t);
    let system = app.session.facts.system();
    let outcome = losses::outcome_of(&system, &app.session.facts.figures, &lost);
    let mut lines: Vec<Line> =
        outcome.consequences.iter().flat_map(|c| consequence("", c, inner.width, &t)).collect_vec();
    let event = Event::Places(losses::parts_of(&lost));
    for d in system.datasets().filter(|d| !d.is_opaque() || losses::parts_of(&lost).iter().any(losses::Part::is_place))
    {
        let bars = super::map::sites::over_time(&d, &Outcome::of(&d, &event), inner.width, &t);
        if !bars.is_empty() && lines.len() + bars.len() < usize::from(inner.height) {
            lines.extend(
                hanging(" ", &format!("failover of {}", d.id), inner.width, Role::Muted, &t).into_iter().chain(bars),
            );
        }
    }
    if let [Loss::Part(part)] = lost.as_slice() {
        lines.push(Line::default());
        lines.extend(hanging(" ", &losses::evidence(&system, part), inner.width, Role::Muted, &t));
    }
    let name = usize::from(inner.width).saturating_sub(26).min(24);
    if !outcome.load.is_empty() {
        let head = format!(" {:name$}   now  after the loss", "utilisation");
        lines.extend([Line::default(), Line::from(Span::styled(head, t.style(Role::Muted)))]);
    }
    for (id, now, after) in &outcome.load {
        let row = format!(" {} {:>4.0}%  ", text::pad(id, name, t.glyphs.ellipsis), (100.0 * now).round());
        lines.push(Line::from(vec![Span::raw(row), usage(*after, false, BAR, &t)]));
    }
    scroll::draw(frame, inner, &lines, 0, &t);
}

fn consequence(of: &str, c: &Consequence, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    // In the summary, a loss is only supposed, so it is no error of the design.
    let (mark, role) =
        if c.harmful && of.is_empty() { (t.glyphs.error, Role::Danger) } else { (t.glyphs.bullet, Role::Text) };
    let mut lines = hanging(&format!(" {mark} "), &format!("{of}{}", c.text), cells, Role::Text, t);
    lines[0].spans[0].style = t.style(role);
    lines
}

/// The table of failures.
pub(super) fn summary(rows: &[(Vec<String>, Consequence)], cells: u16, t: &Theme) -> Vec<Line<'static>> {
    if rows.is_empty() {
        return hanging(" ", crate::app::session::losses::NOTHING, cells, Role::Muted, t);
    }
    let of = |failures: &[String]| format!("{}: ", failures.join(", or "));
    rows.iter().flat_map(|(names, worst)| consequence(&of(names), worst, cells, t)).collect_vec()
}
