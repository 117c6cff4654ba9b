//! The data on the map, above the promises, the effect of a loss, or the steps of a counterexample.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::Line;

use super::{canvas_lines, is_unicode, panel, under};
use crate::collect::CollectVec;
use crate::evaluation::assessment::losses::outcome;
use crate::evaluation::map::Tone;
use crate::evaluation::map::sites::{Picture, Scenario, columns, picture};
use crate::evaluation::map::timeline;
use crate::evaluation::numbers::outcome::Outcome;
use crate::model::system::System;
use crate::model::system::facts::DatasetView;
use crate::model::system::loss::Part;
use crate::text::join;
use crate::tui::app::{App, Spot};
use crate::tui::theme::{Role, Theme};
use crate::tui::view::{focused, hanging, note, promises};
use crate::tui::widget::scroll;

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    let (s, t) = (&app.session, app.theme.clone());
    let (brief, facts) = (s.sites_brief(), s.map_facts());
    let w = System::new(&brief);
    let Some((sites, d)) = s.map.sites.as_ref().and_then(|sites| Some((sites, w.dataset(&sites.dataset)?))) else {
        return note(frame, area, "The dataset no longer exists. Press v to return to the services.", &t);
    };
    let room = area.width.saturating_sub(4);
    let Picture { canvas, width, zones } = picture(&d, &facts.figures, &sites.scenario, room.into(), is_unicode(&t));
    let more = if w.stated().dataset().len() > 1 { "; Tab for the next store" } else { "" };
    let tried = if s.map.trial.is_some() { ", with the trial values" } else { more };
    let rows = (canvas.height() as u16).min(area.height.saturating_sub(5));
    let inner =
        panel(frame, Rect { height: rows + 2, ..area }, &format!("Replicas of {}{tried}", d.id), focused(app), &t);
    // A picture that is too wide follows the cursor.
    let (column, last) = (sites.scenario.cursor.unwrap_or_default().0, columns(&d).len().saturating_sub(1).max(1));
    let from = width.saturating_sub(room.into()) * column.min(last) / last;
    let inside = Rect { x: inner.x + 1, width: room, ..inner }.intersection(inner);
    scroll::draw(frame, inside, &canvas_lines(&canvas, (from, 0), (room, rows), &t), 0, &t);

    let (below, counterexample) = (under(area, rows), s.sites_counterexample());
    let (title, lines) = match (sites.step, &counterexample) {
        (Some(step), Some((claim, steps))) if step < steps.len() => {
            let told =
                steps.iter().enumerate().take(step + 1).rev().take(usize::from(below.height.saturating_sub(2))).rev();
            let role = |i: usize| if i == step { Role::Text } else { Role::Muted };
            let lines =
                told.flat_map(|(i, scene)| hanging(&format!(" {}. ", i + 1), &scene.sentence, room, role(i), &t));
            (format!("Step {} of {} against: {claim}", step + 1, steps.len()), lines.collect_vec())
        }
        _ if !sites.scenario.lost.is_empty() || !sites.scenario.cut.is_empty() => {
            disturbed(&d, &facts.figures, &sites.scenario, room, &t)
        }
        _ => {
            let (verdict, role) = promises::verdict(&facts);
            let hint = if counterexample.is_some() { " Press . to play a counterexample." } else { "" };
            let mut lines = hanging(" ", &format!("{verdict}{hint}"), room, role, &t);
            let not_kept = promises::not_kept(&facts, room, below.height.into(), &t);
            let left = usize::from(below.height).saturating_sub(2 + lines.len() + not_kept.len());
            for mut line in not_kept.into_iter().chain(promises::kept(&facts, room, left, &t)) {
                line.spans.insert(0, " ".into());
                lines.push(line);
            }
            ("Promises".to_owned(), lines)
        }
    };
    let inner = panel(frame, below, &title, false, &t);
    scroll::draw(frame, inner, &lines, 0, &t);
    for (i, (cells, y)) in zones.into_iter().enumerate() {
        let (left, right) = (cells.start.saturating_sub(from) as u16, cells.end.saturating_sub(from) as u16);
        let row = Rect::new(inside.x + left, inside.y + y as u16, right - left, 1);
        app.spots.push((row.intersection(inside), Spot::Row(i)));
    }
}

/// The effect of a loss. For the other side of a partition, the parts that are cut off are lost too.
fn disturbed(
    d: &DatasetView<'_>,
    figures: &[crate::evaluation::numbers::Figure],
    scenario: &Scenario,
    cells: u16,
    t: &Theme,
) -> (String, Vec<Line<'static>>) {
    let gone = [&scenario.lost[..], &scenario.cut].concat();
    let names = join(gone.iter().map(Part::id), "and");
    let title = if scenario.cut.is_empty() {
        format!("Without {names}")
    } else {
        format!("While {names} {} cut off", crate::text::agree(gone.len(), "is", "are"))
    };
    let line = |c: &crate::evaluation::assessment::losses::Consequence| {
        let (mark, role) = if c.harmful { (t.glyphs.error, Role::Danger) } else { (t.glyphs.bullet, Role::Text) };
        hanging(&format!(" {mark} "), &c.text, cells, role, t)
    };
    let own = Outcome::of(d, &scenario.event(&columns(d)));
    let mut lines = over_time(d, &own, cells, t);
    for (text, tone) in timeline::totals(d, &own) {
        lines.extend(hanging(" ", &text, cells, if tone == Tone::Error { Role::Danger } else { Role::Text }, t));
    }
    if !scenario.cut.is_empty() {
        lines.extend(hanging(" ", &format!("On the side without {names}:"), cells, Role::Muted, t));
    }
    lines.extend(outcome(d.system(), figures, &gone).consequences.iter().flat_map(line));
    (title, lines)
}

pub(in crate::tui::view) fn over_time(
    d: &DatasetView<'_>,
    outcome: &Outcome,
    cells: u16,
    t: &Theme,
) -> Vec<Line<'static>> {
    let bars = timeline::bars(d, outcome, cells.saturating_sub(1).into(), is_unicode(t));
    bars.into_iter()
        .map(|(text, tone)| ratatui::text::Span::styled(format!(" {text}"), super::style(tone, t)).into())
        .collect_vec()
}
