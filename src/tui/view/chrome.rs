//! The parts around every screen: header, tabs, strip, message line and footer.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};
use ratatui::widgets::{Clear, Widget};

use crate::app::session::dialog::{Dialog, Purpose};
use crate::app::session::findings::Row;
use crate::app::session::status::Tone;
use crate::app::session::{Action, Focus, Paper, Screen};
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::text::count;
use crate::tui::app::{App, Spot};
use crate::tui::keymap::Context;
use crate::tui::text;
use crate::tui::theme::Role;

/// Cells that the header keeps for the names of the program and the brief.
const NAME: usize = 16;
/// The longest name of a brief that the count of the review makes room for.
const WHOLE_NAME: usize = 26;

/// The name, whether it is saved, and the counts.
pub(super) fn header(app: &App, frame: &mut Frame, area: Rect) {
    let (s, t) = (&app.session, &app.theme);
    let mut spans = vec![Span::styled(" dsbench", t.style(Role::Heading))];
    if s.open {
        let (n, counts) = (s.counts(), if s.screen == Screen::Guide { risks(app) } else { counts(app) });
        let shown = counts.into_iter().filter(|(shown, ..)| *shown);
        let mut right: Vec<Span<'_>> = shown.map(|(_, text, role)| Span::styled(text, t.style(role))).collect_vec();
        if s.old {
            right.insert(0, Span::raw("updating "));
            for span in &mut right {
                span.style = t.style(Role::Muted);
            }
        }
        // In a narrow terminal, the last counts make room for the name; that of the review goes first.
        let named = text::width(&s.name).min(WHOLE_NAME) + 13;
        if n.required > 0
            && right.len() > 1
            && right.iter().map(Span::width).sum::<usize>() + named > usize::from(area.width)
        {
            right.pop();
        }
        while right.len() > 1 && right.iter().map(Span::width).sum::<usize>() + NAME > usize::from(area.width) {
            right.pop();
        }
        let line = Line::from(right);
        let width = line.width() as u16;
        if width < area.width {
            frame.buffer_mut().set_line(area.right() - width, area.y, &line, width);
        }
        let unsaved = if s.doc.dirty() { " *" } else { "" };
        let room = usize::from(area.width.saturating_sub(width)).saturating_sub(11 + unsaved.len());
        let name = text::visible(&s.name);
        let short = name.strip_suffix(".brief.toml").filter(|_| text::width(&name) > room);
        let name = text::truncate(short.unwrap_or(&name), room, t.glyphs.ellipsis);
        spans.push(Span::raw(format!("  {name}{unsaved}")));
        frame.buffer_mut().set_line(area.x, area.y, &Line::from(spans), area.width.saturating_sub(width));
    } else {
        spans.push(Span::raw("  architecture briefs for distributed systems"));
        frame.buffer_mut().set_line(area.x, area.y, &Line::from(spans), area.width);
    }
}

/// The counts of the header, each with whether it is shown.
type Counts = Vec<(bool, String, Role)>;

fn counts(app: &App) -> Counts {
    let (s, t, n) = (&app.session, &app.theme, app.session.counts());
    let (is_green, promises) = (s.facts.is_green(), s.facts.promises().tally());
    let kept = match promises.total() {
        0 => " no promises ".to_owned(),
        all => format!(" {}/{} kept ", promises.kept, count(all, "promise")),
    };
    vec![
        (is_green, format!(" {} {} kept ", t.glyphs.good, count(promises.kept, "promise")), Role::Good),
        (n.errors > 0, format!(" {} {} ", t.glyphs.error, count(n.errors, "error")), Role::Danger),
        (n.warnings > 0, format!(" {} {} ", t.glyphs.warn, count(n.warnings, "warning")), Role::Warn),
        (n.on_defaults > 0, format!(" ? {} ", count(n.on_defaults, "open point")), Role::Warn),
        (!is_green && !s.facts.is_pending(), kept, if promises.broken > 0 { Role::Danger } else { Role::Muted }),
        (s.facts.is_pending(), " checking promises ".to_owned(), Role::Muted),
        (n.required > 0, format!(" review: {} missing ", n.required), Role::Muted),
    ]
}

/// The guide counts what the document will list; its cards show what is missing.
fn risks(app: &App) -> Counts {
    let (glyphs, risks) = (&app.theme.glyphs, app.session.risks());
    let (sign, role) =
        if app.session.counts().errors > 0 { (glyphs.error, Role::Danger) } else { (glyphs.warn, Role::Warn) };
    vec![(risks > 0, format!(" {sign} {} ", count(risks, "risk")), role)]
}

/// The tab bar; a narrow terminal shows only the digits of the other screens.
pub(super) fn tabs(app: &mut App, frame: &mut Frame, area: Rect) {
    let t = &app.theme.clone();
    // While digits are part of an answer, the function keys lead to the tabs.
    let is_typing = matches!(app.session.focus(), Focus::Text(_) | Focus::Area(_));
    let key = if app.session.open && (is_typing || app.session.awaits_value()) { "F" } else { "" };
    let line = |short: bool| {
        let mut spans = vec![Span::raw(" ")];
        for (i, screen) in Screen::TABS.iter().enumerate() {
            let here = *screen == app.session.screen;
            let style = match (here, app.session.open) {
                (true, _) => t.style(Role::Selected),
                (false, true) => t.style(Role::Text),
                (false, false) => t.style(Role::Muted),
            };
            let name = if short && !here { String::new() } else { format!(" {}", screen.title()) };
            let action = Action::ALL
                .iter()
                .find(|action| action.screen() == Some(*screen))
                .filter(|_| !short && !key.is_empty());
            let function_key = action.and_then(|action| app.keymap.key_of(&[Context::Always], *action));
            spans.push(Span::styled(function_key.unwrap_or_else(|| (i + 1).to_string()) + &name, style));
            spans.push(Span::raw(if short { " " } else { &"   "[key.len()..] }));
        }
        Line::from(spans)
    };
    let full = line(false);
    let shown = if full.width() <= usize::from(area.width) + 2 { full } else { line(true) };
    frame.buffer_mut().set_line(area.x, area.y, &shown, area.width);
    let screen = app.session.screen;
    // A screen without a tab is named in the place of the key that leads to it.
    let (more, role) = match app.keymap.key_of(&[Context::Global], Action::Palette) {
        _ if screen != Screen::Start && !Screen::TABS.contains(&screen) => (screen.title().to_owned(), Role::Selected),
        key => (key.map(|key| format!("{key} more")).unwrap_or_default(), Role::Muted),
    };
    let width = text::width(&more) + 1;
    if shown.width() + width <= usize::from(area.width) {
        frame.buffer_mut().set_string(area.right() - width as u16, area.y, more, t.style(role));
    }
    let mut x = area.x;
    for (i, span) in shown.spans.iter().enumerate() {
        let width = span.width() as u16;
        // A lead, then a name and a gap for each screen.
        if i % 2 == 1 {
            let tab = Rect { x, width, ..area }.intersection(area);
            app.spots.push((tab, Spot::Tab(i / 2)));
        }
        x = x.saturating_add(width);
    }
}

/// The row below the tabs: document tabs, the highlighted number or the filter.
pub(super) fn strip(app: &App, frame: &mut Frame, area: Rect) {
    let s = &app.session;
    if s.screen == Screen::Numbers && !s.charts.open && s.numbers.filter.is_empty() {
        return number_strip(app, frame, area);
    }
    if s.screen == Screen::Brief {
        return paper_tabs(app, frame, area);
    }
    if let Some(filter) = screen_filter(app) {
        active_filter(app, frame, area, filter);
    }
}

fn active_filter(app: &App, frame: &mut Frame, area: Rect, filter: &str) {
    let t = &app.theme;
    let line = Line::from(vec![
        Span::styled(" filter ", t.style(Role::Muted)),
        Span::styled(text::visible(filter).into_owned(), t.style(Role::Match)),
        Span::styled("  (Esc clears the filter)", t.style(Role::Muted)),
    ]);
    frame.buffer_mut().set_line(area.x, area.y, &line, area.width);
}

/// Whether the screen needs a row between the tabs and the panes.
pub(super) fn has_strip(app: &App) -> bool {
    let s = &app.session;
    let numbers = s.screen == Screen::Numbers && !s.charts.open;
    numbers || s.screen == Screen::Brief || screen_filter(app).is_some()
}

/// The filter of the list on the screen itself, where one is set.
fn screen_filter(app: &App) -> Option<&String> {
    app.session.filter().filter(|f| !f.trim().is_empty() && app.session.over().is_none())
}

/// Draws the filter being typed, or the filter of a dialog, in the message line.
pub(super) fn filter(app: &App, frame: &mut Frame, area: Rect) {
    let (s, t) = (&app.session, &app.theme);
    match s.dialogs.last() {
        Some(Dialog::Entry(entry)) if entry.filters() => {}
        // A page shows its search itself.
        None | Some(Dialog::Pager(_)) => return,
        Some(_) => {
            let filter = s.filter().filter(|f| !f.trim().is_empty() && s.status.text.is_empty());
            return filter.into_iter().for_each(|filter| active_filter(app, frame, area, filter));
        }
    }
    Clear.render(area, frame.buffer_mut());
    frame.buffer_mut().set_style(area, t.base());
    if s.filter().is_none() {
        let text = " Nothing to search here. Press Esc.";
        return frame.buffer_mut().set_string(area.x, area.y, text, t.style(Role::Muted));
    }
    frame.buffer_mut().set_string(area.x, area.y, " /", t.style(Role::Key));
    let room = Rect { x: area.x + 2, width: area.width.saturating_sub(2), ..area };
    app.field.draw(frame, room, true, None, t);
}

/// The group, full name and target of the highlighted number.
fn number_strip(app: &App, frame: &mut Frame, area: Rect) {
    let t = &app.theme;
    let shown = app.session.numbers_shown();
    let Some(figure) = shown.get(app.session.numbers.cursor.min(shown.len().saturating_sub(1))) else { return };
    let row = assessment::number(figure);
    let mut spans =
        vec![Span::styled(format!(" [{}]", row.group), t.style(Role::Focus)), Span::raw(format!("  {}", row.name))];
    if let Some(target) = &figure.target {
        let (word, role) = match row.slack {
            Some(slack) if slack < 0.0 => ("missed", Role::Danger),
            _ => ("met", Role::Good),
        };
        spans.push(Span::styled(format!("  target {target} {word}"), t.style(role)));
    }
    frame.buffer_mut().set_line(area.x, area.y, &Line::from(spans), area.width);
}

/// The tabs of the Brief screen.
fn paper_tabs(app: &App, frame: &mut Frame, area: Rect) {
    let t = &app.theme;
    let mut spans = vec![Span::raw(" ")];
    for paper in Paper::ALL {
        let here = paper == app.session.paper;
        let name = if here { format!("[{}]", paper.name()) } else { paper.name().to_owned() };
        spans.push(Span::styled(name, t.style(if here { Role::Focus } else { Role::Muted })));
        spans.push(Span::raw("  "));
    }
    frame.buffer_mut().set_line(area.x, area.y, &Line::from(spans), area.width);
}

/// The height limit of a message, so that it does not hide its subject.
const MESSAGE_ROWS: usize = 4;

/// The status message. A long one covers the rows above, because its end often holds the instruction.
pub(super) fn message(app: &App, frame: &mut Frame, area: Rect) {
    let status = &app.session.status;
    let (role, mark) = match status.tone {
        Tone::Plain => (Role::Text, ""),
        Tone::Good => (Role::Good, app.theme.glyphs.good),
        Tone::Problem => (Role::Danger, app.theme.glyphs.error),
    };
    let shown = text::visible(&status.text);
    let line = format!("{mark}{}{shown}", if mark.is_empty() { "" } else { " " });
    let cells = usize::from(area.width.saturating_sub(2)).max(1);
    let mut rows: Vec<String> = text::wrap(&line, cells).into_iter().map(str::to_owned).collect_vec();
    let most = MESSAGE_ROWS.min(usize::from(area.y) + 1);
    if rows.len() > most {
        rows.truncate(most);
        let last = rows.last_mut().map(std::mem::take).unwrap_or_default();
        let mark = app.theme.glyphs.ellipsis;
        rows[most - 1] = text::truncate(&format!("{last} {mark}"), cells, mark).into_owned();
    }
    let top = area.y + 1 - (rows.len().max(1) as u16);
    let over = Rect { y: top, height: area.y + 1 - top, ..area }.intersection(frame.area());
    if rows.len() > 1 {
        Clear.render(over, frame.buffer_mut());
        frame.buffer_mut().set_style(over, app.theme.base());
    }
    for (y, row) in (over.top()..over.bottom()).zip(&rows) {
        frame.buffer_mut().set_stringn(area.x + 1, y, row, cells, app.theme.style(role));
    }
}

/// The number of extra rows that the message needs.
pub(super) fn overflow(app: &App, width: u16) -> u16 {
    let status = &app.session.status;
    let line = format!("{}{}", if status.tone == Tone::Plain { "" } else { "x " }, text::visible(&status.text));
    text::wrap(&line, usize::from(width.saturating_sub(2)).max(1)).len().clamp(1, MESSAGE_ROWS) as u16 - 1
}

/// The keys that work here, from the table, as many as fit.
pub(super) fn footer(app: &App, frame: &mut Frame, area: Rect) {
    let t = &app.theme;
    let mut spans = vec![Span::raw(" ")];
    let mut used = 1;
    let s = &app.session;
    let mut hints = match s.focus() {
        Focus::Screen(Screen::Overview) => app.keymap.worded(app.contexts(), |action, usual| s.map_hint(action, usual)),
        Focus::Screen(Screen::Simulate) => {
            app.keymap.worded(app.contexts(), |action, usual| s.simulate_hint(action, usual))
        }
        Focus::Screen(Screen::Guide) => super::guide::hints(app),
        _ => app.keymap.hints(app.contexts(), |action| works(app, action)),
    };
    // Where an answer settles the finding, the key answers instead of applying a fix.
    if app.session.screen == Screen::Findings && app.session.finding_row().is_some_and(Row::asks) {
        hints.iter_mut().filter(|(_, short)| *short == "fix").for_each(|(_, short)| *short = "answer");
    }
    if matches!(app.session.dialogs.last(), Some(Dialog::Pick(pick)) if matches!(pick.purpose, Purpose::Lose(_))) {
        for (_, short) in &mut hints {
            *short = match *short {
                "choose" => "open its failure",
                "tick" => "combine losses",
                other => other,
            };
        }
    }
    // Ctrl-U is handled by the field, so the keymap has no hint for it.
    if matches!(app.session.focus(), Focus::Text(_)) && !app.field.text().is_empty() {
        hints.push(("Ctrl-U".to_owned(), "empty"));
    }
    if s.is_editing_flow() {
        hints.extend([
            ("Tab".to_owned(), "indent"),
            ("Ctrl-K".to_owned(), "cut to the end"),
            ("Ctrl-U".to_owned(), "undo"),
        ]);
    }
    // The help key stays visible when other hints are dropped.
    let help = hints.iter().position(|(_, short)| *short == "help").map(|i| hints.remove(i));
    let reserve = help.as_ref().map_or(0, |(k, s)| text::width(k) + text::width(s) + 3);
    for (i, (key, short)) in hints.into_iter().chain(help.clone()).enumerate() {
        let width = text::width(&key) + 1 + text::width(short) + if i > 0 { 2 } else { 0 };
        let last = help.as_ref().is_some_and(|(_, s)| *s == short);
        let room = usize::from(area.width).saturating_sub(if last { 0 } else { reserve });
        if used + width > room {
            continue;
        }
        used += width;
        if i > 0 {
            spans.push(Span::raw("  "));
        }
        spans.push(Span::styled(key, t.style(Role::Key)));
        spans.push(Span::styled(format!(" {short}"), t.style(Role::Muted)));
    }
    frame.buffer_mut().set_line(area.x, area.y, &Line::from(spans), area.width);
}

/// Whether an action would do anything now, for the footer.
fn works(app: &App, action: Action) -> bool {
    let s = &app.session;
    if s.focus() == Focus::Screen(Screen::Flows) || s.is_editing_flow() {
        return s.flows_work(action);
    }
    if action == Action::NextMatch {
        return s.filter().is_some_and(|sought| !sought.trim().is_empty());
    }
    if !s.dialogs.is_empty() {
        return in_dialog(app, action);
    }
    match (s.screen, action) {
        (
            Screen::Review,
            action @ (Action::Accept
            | Action::Apply
            | Action::OtherFixes
            | Action::Waive
            | Action::Dispute
            | Action::Defer
            | Action::Why),
        ) => s.review_works(action),
        (
            Screen::Diagnose,
            action @ (Action::Yes
            | Action::No
            | Action::Unsure
            | Action::Toggle
            | Action::Accept
            | Action::Apply
            | Action::Why),
        ) => s.diagnose_works(action),
        (_, Action::Export | Action::Undo | Action::Redo) => s.open,
        (screen, Action::Example) => screen == Screen::Start,
        (_, Action::Search) => s.filter().is_some(),
        // Only these screens have a second pane to switch to.
        (screen, Action::NextPane) => {
            matches!(screen, Screen::Workbench | Screen::Brief)
        }
        (Screen::Review | Screen::Diagnose, Action::Close) => true,
        (Screen::Reference, Action::Close) => !s.open && s.reference.filter.is_empty(),
        (_, Action::Close) => false,
        (Screen::Lab, Action::Pin | Action::Clear) => s.lab.knobs.iter().any(|k| k.nudged.is_some()),
        (Screen::Lab, Action::Compare) => !s.lab.pins.is_empty(),
        (Screen::Lab, Action::Found) => s.lab.job.as_ref().is_some_and(|j| !j.running()),
        (Screen::Workbench, Action::Note) => s.outline.row().is_some_and(|r| {
            r.kind == crate::app::session::view_model::RowKind::Field
                && r.state == crate::app::session::view_model::State::Stated
        }),
        (Screen::Workbench, Action::Same) => s.outline.row().is_some_and(|r| {
            r.kind == crate::app::session::view_model::RowKind::Field
                && r.state == crate::app::session::view_model::State::Stated
                && r.path.matches('.').count() > 1
        }),
        (Screen::Workbench, Action::Duplicate) => s.outline.row().is_some_and(|r| {
            matches!(
                r.kind,
                crate::app::session::view_model::RowKind::Entity | crate::app::session::view_model::RowKind::Item
            )
        }),
        (Screen::Findings, action) => s.finding_works(action),
        (Screen::Workbench, Action::Rename) => {
            s.outline.row().is_some_and(|r| r.kind == crate::app::session::view_model::RowKind::Entity)
        }
        _ => true,
    }
}

/// Like [`works`], while a dialog has the focus.
fn in_dialog(app: &App, action: Action) -> bool {
    match (app.session.dialogs.last(), action) {
        (Some(Dialog::Pick(pick)), Action::Toggle) => pick.ticks.is_some(),
        (Some(Dialog::History { .. }), Action::Accept | Action::Search) => app.session.doc.worked_on(),
        (Some(Dialog::Export(panel)), Action::Apply) => panel.targets.iter().any(|t| t.there.refused()),
        (Some(Dialog::Export(panel)), Action::Accept) => !panel.targets.iter().any(|t| t.there.refused()),
        (Some(Dialog::Compare { cursor, .. }), Action::Remove) => *cursor > 0,
        // They belong to the screen below.
        (_, Action::Example | Action::Undo | Action::Redo | Action::Export | Action::Quit | Action::NextPane) => false,
        (_, Action::Search) => app.session.filter().is_some(),
        (Some(Dialog::Entry(entry)), Action::PrevField) => !entry.filters(),
        _ => true,
    }
}
