//! The Simulate screen: one second of a run on the map; below it the time charts or the stability map, and the result.

mod charts;
mod stability;

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::Line;

use super::map::{Section, beside, fields, fields_width, picture, stacked};
use super::{WIDE, hanging};
use crate::app::session::Session;
use crate::evaluation::simulation::{Scenario, Verdict};
use crate::tui::app::App;
use crate::tui::theme::{Role, Theme};

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    let (t, look) = (app.theme.clone(), app.session.simulation_look());
    let height = super::map::usual_height(frame);
    let kept = (height * 3 / 5).max(8);
    let title = title(&app.session);
    let mut rest = picture(app, frame, area, (&title, kept), &look);
    if let Some(item) = app.session.map_item().filter(|_| app.session.in_fields()) {
        let (left, right) = beside(rest, fields_width(rest));
        fields(app, frame, left, item);
        rest = right;
    }
    let (s, rows) = (&app.session, usize::from(rest.height.saturating_sub(2)));
    let (left, right) = if rest.width >= WIDE { beside(rest, rest.width * 5 / 8) } else { (rest, rest) };
    let (cells, side) = (left.width.saturating_sub(3), right.width.saturating_sub(3));
    let Some(run) = &s.simulation.run else {
        return stacked(frame, rest, &[("Result".into(), false, waiting(s, rest.width.saturating_sub(3), &t))], &t);
    };
    let chart = |rows: usize| -> Section {
        if s.simulation.shows_stability {
            ("Runs that recover, by load and length of the fault".into(), false, stability::lines(s, (cells, rows), &t))
        } else {
            (format!("Over time: {}", run.fault.title()), false, charts::lines(s, run, (cells, rows), &t))
        }
    };
    if rest.width >= WIDE {
        stacked(frame, left, &[chart(rows)], &t);
        return stacked(frame, right, &[("Result".into(), false, result(s, run, (side, rows), &t))], &t);
    }
    // In one pane, the outcome and the fix keep their lines, and the charts get the rest.
    let mut lines = result(s, run, (cells, rows.saturating_sub(7)), &t);
    let (title, _, chart) = chart(rows.saturating_sub(if s.simulation.shows_stability { 0 } else { lines.len() }));
    lines.splice(0..0, chart);
    stacked(frame, rest, &[(title, false, lines)], &t);
}

fn title(s: &Session) -> String {
    let Some(run) = s.simulation.shown() else { return "Load at the peak".to_owned() };
    let (second, (from, to)) = (s.simulation.second, run.timeline.fault_ms);
    let phase = match second as f64 * 1000.0 {
        now if now < from => "before the fault",
        now if now < to => "during the fault",
        _ => "after the fault",
    };
    format!(
        "Attempts at {second}s, {phase}{}",
        if s.simulation.tried.is_some() { ", with the trial values" } else { "" }
    )
}

/// The text in the place of a result.
fn waiting(s: &Session, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    match (&s.simulation.failure, &s.simulation.fault) {
        (Some(why), _) => hanging(" ", why, cells, Role::Warn, t),
        (None, Some(fault)) => hanging(" ", &format!("Simulating: {} ...", fault.title()), cells, Role::Muted, t),
        (None, None) => hanging(" ", "Simulating the faults of the brief ...", cells, Role::Muted, t),
    }
}

fn verdict(lead: &str, text: &str, run: &Scenario, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let (sign, role) = match run.verdict {
        Verdict::Recovers if run.unserved().is_some() => ("!", Role::Warn),
        Verdict::Recovers => (t.glyphs.good, Role::Good),
        Verdict::Undecided => ("?", Role::Warn),
        _ => (t.glyphs.error, Role::Danger),
    };
    hanging(&format!(" {sign} "), &format!("{lead}{text}"), cells, role, t)
}

/// The outcome of each run and the fix; the cause, the highest load and a hint follow as far as they fit.
fn result(s: &Session, run: &Scenario, (cells, rows): (u16, usize), t: &Theme) -> Vec<Line<'static>> {
    let state = &s.simulation;
    let mut out = match (&s.map.trial, rows > 4) {
        (None, true) => verdict("", &run.headline, run, cells, t),
        (None, false) if run.unserved().is_some() => verdict("", &run.outcome, run, cells, t),
        (None, false) => verdict("the system ", &run.outcome, run, cells, t),
        (Some(_), _) => verdict("now: ", &run.outcome, run, cells, t),
    };
    let mut last = Vec::new();
    if let Some(trial) = &s.map.trial {
        let values = match s.simulation_fix() {
            Some((fix, true)) => fix.words(&s.facts.system()),
            _ => crate::app::session::fixes::in_words(s.doc.brief(), &trial.edits),
        };
        last.extend(match &state.tried {
            Some(tried) => verdict("", &format!("with {values}: {}", tried.outcome), tried, cells, t),
            None => hanging("   ", &format!("with {values}: simulating ..."), cells, Role::Muted, t),
        });
    } else if let Some((fix, _)) = s.simulation_fix() {
        last.extend(hanging(
            " f ",
            &format!("{}: {}", fix.words(&s.facts.system()), fix.outcome),
            cells,
            Role::Good,
            t,
        ));
    } else if run.verdict.fails() && state.failure.is_none() {
        let text =
            if state.fixes.is_some() { "No single change that was tried recovers." } else { "Trying changes ..." };
        last.extend(hanging("   ", text, cells, Role::Muted, t));
    }
    last.extend(state.failure.iter().flat_map(|why| hanging(" ! ", why, cells, Role::Warn, t)));
    let sentences = [&run.cause].into_iter().chain(&state.limit).filter(|text| !text.is_empty());
    for lines in sentences.map(|text| hanging("   ", text, cells, Role::Text, t)) {
        if out.len() + lines.len() + last.len() <= rows {
            out.extend(lines);
        }
    }
    out.extend(last);
    let notes = hanging(
        " w ",
        "the changes as edits, the defaults in use, and what the model leaves out",
        cells,
        Role::Muted,
        t,
    );
    if !run.notes.is_empty() && out.len() + notes.len() <= rows {
        out.extend(notes);
    }
    out
}
