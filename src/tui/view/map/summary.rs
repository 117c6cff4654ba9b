//! The panes below the map while nothing is selected: the first fix, the objectives, the next answer and the other
//! findings. From 110 columns on, also the effect of losses and a chart of retries.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::{Section, beside, offered, others, stacked};
use crate::app::session::overview::{Overview, Pane};
use crate::collect::CollectVec;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::assessment::rows::TO_DO;
use crate::evaluation::numbers::achievable::Verdict;
use crate::evaluation::numbers::charts::Chart;
use crate::evaluation::rules::{Listed, Topic};
use crate::model::brief::Brief;
use crate::text::{agree, count};
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::view::{WIDE, chart, finding_sign, focused, hanging, losses, marked, promises, wrapped};

/// A chart of fewer rows shows no shape.
const CHART_ROWS: usize = 9;

/// The rows for other findings before a chart gets any.
const MOST_OTHERS: usize = 4;

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    let t = app.theme.clone();
    let facts = std::sync::Arc::clone(&app.session.facts);
    let (overview, cursor, focus) = (facts.overview(), app.session.overview.clone(), focused(app));
    let wide = area.width >= WIDE;
    let (left, right) = if wide { beside(area, area.width * 5 / 8) } else { (area, area) };
    let (cells, side) = (left.width.saturating_sub(2), right.width.saturating_sub(3));
    let rows = usize::from(area.height.saturating_sub(2));
    let section = |pane, title: &str, lines| -> Section { (title.to_owned(), focus && cursor.pane == pane, lines) };
    let first = section(Pane::First, "Fix first", first_lines(&facts, app.session.doc.brief(), (cells, rows), &t));
    let goals = |cells| {
        let here = cursor.row_in(Pane::Objectives, overview);
        section(Pane::Objectives, "Objectives", objective_lines(overview, here, cells, wide && rows > 12, &t))
    };
    let next = |cells| {
        let lines = hanging(" n  ", &overview.next.as_ref()?.text, cells, Role::Text, &t);
        Some(section(Pane::Next, "Next answer", lines))
    };
    let free = |sections: &[Section]| rows.saturating_sub(sections.iter().map(|(.., lines)| lines.len() + 1).sum());
    let rest = |app: &App, cells, rows| others::section(&app.session, (cells, rows), &t);
    let limit = |cells| {
        let lines = hanging(" ", &facts.first_limit()?, cells, Role::Text, &t);
        Some(("First limit".to_owned(), false, lines))
    };
    let mut main = vec![first];
    if !wide {
        // Without objectives, their pane would only say so.
        main.extend((!overview.objectives.is_empty()).then(|| goals(side)));
        let next = next(side).filter(|(_, focus, lines)| *focus || lines.len() <= free(&main));
        main.extend(next);
        main.extend(limit(side).filter(|(.., lines)| lines.len() + MOST_OTHERS <= free(&main)));
        main.extend(rest(app, side, free(&main)));
        focus_in_sight(&mut main, rows);
        return stacked(frame, left, &main, &t);
    }
    let mut aside: Vec<Section> = [goals(side)].into_iter().chain(next(side)).chain(limit(side)).collect_vec();
    // Trying the loss of each of hundreds of parts takes longer than a frame.
    let lost = |cells| {
        let lines = facts.is_small().then(|| losses::summary(facts.losses(), cells, &t))?;
        Some(("Failures (L)".to_owned(), false, lines))
    };
    let inner = cells.saturating_sub(1);
    let mut below = Vec::new();
    match lost(side).filter(|(.., lines)| lines.len() <= free(&aside)) {
        Some(lost) => aside.push(lost),
        None if free(&main) > free(&aside) + MOST_OTHERS => below.extend(lost(inner)),
        None => aside.extend(lost(side)),
    }
    // The other findings take the rows that a chart leaves.
    let few: Vec<Section> = rest(app, inner, MOST_OTHERS).into_iter().collect_vec();
    let room = free(&[&main[..], &few, &below].concat());
    below.extend(retries(app, usize::from(cells), room, &t).map(|(title, lines)| (title, false, lines)));
    main.extend(rest(app, inner, free(&[&main[..], &below].concat())));
    main.extend(below);
    focus_in_sight(&mut aside, rows);
    stacked(frame, right, &aside, &t);
    stacked(frame, left, &main, &t);
}

/// Moves the focused section to the top if it would be cut where it is.
fn focus_in_sight(sections: &mut [Section], rows: usize) {
    if let Some(at) = sections.iter().position(|(_, focus, _)| *focus)
        && sections[..=at].iter().map(|(.., lines)| lines.len() + 1).sum::<usize>() > rows + 1
    {
        sections[..=at].rotate_right(1);
    }
}

/// The load of the most endangered service when calls fail, with its title, where retries may overload it.
fn retries(app: &mut App, cells: usize, rows: usize, t: &Theme) -> Option<(String, Vec<Line<'static>>)> {
    let mut problems = app.session.facts.keys.open.iter().filter(|key| key.grade().is_problem());
    let may_overload =
        problems.any(|key| matches!(key.rule.topic, Topic::MultipliedRetries | Topic::RetryLoad | Topic::NoRecovery));
    if !may_overload || rows < CHART_ROWS || !crate::evaluation::map::is_rate_stated(&app.session.facts.system()) {
        return None;
    }
    let (of, at) = (Chart::named("amplification")?, app.session.facts.overview().amplified?);
    let title = text::visible(&of.title_of(&at)).into_owned();
    Some((title, chart::lines(of, app.sheet(of, at).filter(|picture| !picture.is_flat())?, cells, rows, t)))
}

/// Unless `whole`, an error budget that needs an extra line is omitted.
fn objective_lines(overview: &Overview, here: Option<usize>, cells: u16, whole: bool, t: &Theme) -> Vec<Line<'static>> {
    if overview.objectives.is_empty() {
        return hanging(" ", "No objectives yet. Press 2 to state them.", cells, Role::Muted, t);
    }
    let lines = |(i, o): (usize, &crate::app::session::overview::Objective)| {
        let (mark, role) = match o.verdict {
            Verdict::Achievable => (t.glyphs.good, Role::Good),
            Verdict::NotAchievable => (t.glyphs.error, Role::Danger),
            Verdict::Unknown => ("?", Role::Muted),
        };
        let lines = |text: &str| hanging(&format!(" {mark} "), text, cells, Role::Text, t);
        let (long, short) = (lines(&format!("{}{}", o.text, o.budget)), lines(&o.text));
        let mut lines = if whole || long.len() == short.len() { long } else { short };
        lines[0].spans[0].style = t.style(role);
        lines.into_iter().map(move |line| marked(line, here == Some(i), true, t))
    };
    overview.objectives.iter().enumerate().flat_map(lines).collect_vec()
}

/// The sentence of the finding and its fix come first; its title and the effect of the fix follow as far as they fit.
fn first_lines(facts: &Assessment, brief: &Brief, (cells, rows): (u16, usize), t: &Theme) -> Vec<Line<'static>> {
    let (overview, mut out, cells) = (facts.overview(), Vec::new(), cells.saturating_sub(2));
    match &overview.first {
        None => {
            let (verdict, role) = promises::verdict(facts);
            let open = match overview.open_points {
                0 => String::new(),
                n => format!(" {} {} open: press 3.", count(n, "point"), agree(n, "is", "are")),
            };
            out.extend(wrapped(format!("{verdict}{open} {}", overview.unchecked).trim_end(), cells, role, t));
            out.extend(promises::not_kept(facts, cells, rows.saturating_sub(out.len() + 2).min(MOST_OTHERS), t));
            if let Some(risk) = &overview.risk {
                out.extend(wrapped(&format!("Largest risk: {risk}"), cells, Role::Text, t));
            }
        }
        Some(found) => {
            let (sign, role) = finding_sign(found, t);
            let more = match overview.more {
                0 => String::new(),
                n => format!(" ({}: press 3)", count(n, "more error")),
            };
            let sentence = found.text.lines().next().unwrap_or_default();
            let fix = found.fix.as_ref().map(|fix| offered(fix, brief, cells, t));
            let lead = format!("{sign} ");
            out.extend(hanging(&lead, &format!("{}{more}", found.title), cells, role, t));
            out.extend(hanging("  ", sentence, cells, Role::Text, t));
            if out.len() + fix.as_ref().map_or(0, Vec::len) > rows {
                out = hanging(&lead, sentence, cells, Role::Text, t);
                out[0].spans[0].style = t.style(role);
            }
            if let Some(fix) = fix {
                out.extend(fix);
                for n in &overview.effect {
                    let role = if n.missed || n.improved == Some(false) { Role::Warn } else { Role::Muted };
                    let lines = hanging("   ", &n.words(), cells, role, t);
                    if out.len() + lines.len() <= rows {
                        out.extend(lines);
                    }
                }
            } else if let Some(advice) = found.text.lines().find(|line| line.starts_with(TO_DO)) {
                out.extend(wrapped(advice.trim_end_matches('.'), cells, Role::Text, t));
            }
        }
    }
    for line in &mut out {
        line.spans.insert(0, Span::raw(" "));
    }
    out
}
