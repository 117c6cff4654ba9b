//! Dialogs over a screen: entries, choices, confirmations, pages, the palette, the list of answers and help.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::{chrome, compare, cover, help, history, list, marked, no_match, note, page, popup, rows, wrapped};
use crate::app::session::Screen;
use crate::app::session::dialog::{Confirm, Dialog, Entry, Pager, Pick};
use crate::app::session::view_model::State;
use crate::collect::CollectVec;
use crate::tui::app::App;
use crate::tui::keymap::Context;
use crate::tui::layout::{self, Regions};
use crate::tui::markdown;
use crate::tui::text;
use crate::tui::theme::Role;
use crate::tui::widget::choice::{self, Item};
use crate::tui::widget::scroll;

pub(super) fn draw(app: &mut App, frame: &mut Frame, regions: &Regions) {
    match app.session.over().cloned() {
        None => {}
        // The screen has drawn it.
        Some(Dialog::Entry(entry)) if entry.inline || app.session.is_editing_flow() => {}
        Some(Dialog::Entry(entry)) => draw_entry(app, frame, &entry, regions),
        Some(Dialog::Pick(pick)) => match &pick.purpose {
            crate::app::session::dialog::Purpose::Lose(parts) => {
                super::losses::draw(app, frame, app.below_map, &pick, parts);
            }
            _ => draw_pick(app, frame, &pick),
        },
        Some(Dialog::Confirm(confirm)) => draw_confirm(app, frame, &confirm),
        Some(Dialog::Pager(pager)) => draw_pager(app, frame, &pager),
        Some(Dialog::Palette { query, cursor }) => draw_palette(app, frame, &query, cursor),
        Some(Dialog::Answers { cursor }) => draw_answers(app, frame, cursor),
        Some(Dialog::Compare { cursor, top }) => compare::draw(app, frame, cursor, top),
        Some(Dialog::Explored { cursor }) => compare::draw_explored(app, frame, cursor),
        Some(Dialog::History { cursor }) => history::draw(app, frame, cursor),
        Some(Dialog::Export(panel)) => history::draw_export(app, frame, &panel),
        Some(Dialog::Help) => {
            let t = app.theme.clone();
            let inner = popup(frame, 76, u16::MAX, "Keys", &t);
            let lines = help::lines(app, inner.width);
            page::draw(app, frame, inner, ("help", ""), lines.len(), |at| lines[at].clone());
        }
    }
    chrome::filter(app, frame, regions.message);
}

/// Wide enough for a sentence, narrow enough to leave the screen visible.
fn width(frame: &Frame) -> u16 {
    (frame.area().width.saturating_sub(4)).min(76)
}

fn draw_entry(app: &mut App, frame: &mut Frame, entry: &Entry, regions: &Regions) {
    let t = app.theme.clone();
    // Covers only the main pane, so that the effect of the value stays visible in the side pane.
    let beside = !entry.area && regions.side.is_some() && app.session.screen == Screen::Workbench;
    let main = if matches!(entry.purpose, crate::app::session::dialog::Purpose::Trial(_)) {
        Some(app.fields_of_map).filter(|area| area.height > 2)
    } else {
        beside.then_some(regions.main)
    };
    let width = main.map_or_else(|| width(frame), |main| main.width);
    let cells = width.saturating_sub(2);
    let hint = wrapped(&entry.hint, cells, Role::Muted, &t);
    let error = wrapped(entry.error.as_deref().unwrap_or_default(), cells, Role::Danger, &t);
    let error = if entry.error.is_some() { error } else { Vec::new() };
    let text_rows = if entry.area { (frame.area().height / 2).max(8) } else { 1 };
    let height = 2 + hint.len() as u16 + text_rows + 1 + error.len() as u16;
    // The title of a value that an option needs is the path of its field.
    let is_path = matches!(entry.purpose, crate::app::session::dialog::Purpose::Wanted { .. });
    let title = if is_path { crate::evaluation::questions::fields::prompt(&entry.title) } else { entry.title.clone() };
    let title = text::visible(&title).into_owned();
    let inner = if let Some(main) = main {
        let height = if beside { height.min(main.height) } else { main.height };
        cover(frame, Rect { y: main.bottom() - height, height, ..main }, &title, &t)
    } else {
        popup(frame, width, height, &title, &t)
    };
    let (top, rest) = layout::cut_top(inner, text_rows);
    if entry.area {
        app.area.draw(frame, top, true, &t);
    } else {
        app.field.draw(frame, top, true, None, &t);
        if app.field.text().is_empty() && top.width > 2 {
            let example = text::visible(&entry.example);
            let room = usize::from(top.width) - 2;
            frame.buffer_mut().set_stringn(top.x + 2, top.y, example, room, t.style(Role::Muted));
        }
    }
    let (errors, rest) = layout::cut_top(rest, error.len() as u16);
    scroll::draw(frame, errors, &error, 0, &t);
    let (_, rest) = layout::cut_top(rest, 1);
    scroll::draw(frame, rest, &hint, 0, &t);
}

fn draw_pick(app: &mut App, frame: &mut Frame, pick: &Pick) {
    let t = app.theme.clone();
    let width = width(frame);
    let tick = |i: usize| pick.ticks.as_ref().map(|t| t.get(i).copied().unwrap_or(false));
    let shown = app.session.rows_over();
    let items: Vec<Item> = shown
        .iter()
        .filter_map(|i| Some((*i, pick.items.get(*i)?)))
        .map(|(i, (l, d))| Item { label: l.clone(), description: d.clone(), tick: tick(i), ..Item::default() })
        .collect_vec();
    let cells = width.saturating_sub(2);
    let at = shown.iter().position(|i| *i == pick.cursor).unwrap_or(usize::MAX);
    // Without room for all descriptions, only the highlighted item shows one.
    let compact = items.len() * 2 + 7 > usize::from(frame.area().height);
    let drawn = choice::lines(&items, at, usize::from(cells), true, compact, &t);
    let hint = match items.len() {
        0 => wrapped(&no_match(&app.session.over_filter, pick.items.len(), "item"), cells, Role::Muted, &t),
        _ => wrapped(&pick.hint, cells, Role::Muted, &t),
    };
    let height = 3 + hint.len() as u16 + drawn.lines.len() as u16;
    let height = height.min(frame.area().height.saturating_sub(2));
    let inner = match import_map(app, frame, pick) {
        Some(below) => super::map::panel(frame, below, &pick.title, true, &t),
        None => popup(frame, width, height, &text::visible(&pick.title), &t),
    };
    let (top, rest) = layout::cut_top(inner, hint.len() as u16);
    scroll::draw(frame, top, &hint, 0, &t);
    let (_, rest) = layout::cut_top(rest, 1);
    list(app, frame, rest, "pick", &drawn.lines, (drawn.first, drawn.last));
}

/// Draws the map of an import over the whole screen, and returns the area below it.
fn import_map(app: &App, frame: &mut Frame, pick: &Pick) -> Option<Rect> {
    let all = frame.area();
    let is_import = pick.purpose == crate::app::session::dialog::Purpose::Import && all.height >= 20;
    let brief = app.session.import_preview().filter(|_| is_import)?;
    let area = Rect { y: all.y + 1, height: all.height - 3, ..all };
    let lines = super::map::lines(brief, "", (area.width - 2, area.height * 11 / 20), &app.theme);
    let inner = cover(frame, area, "Understood as", &app.theme);
    scroll::draw(frame, inner, &lines, 0, &app.theme);
    let used = lines.len() as u16 + 1;
    Some(Rect { y: area.y + used, height: area.height - used, ..area })
}

fn draw_confirm(app: &App, frame: &mut Frame, confirm: &Confirm) {
    let t = &app.theme;
    let width = width(frame);
    let lines = wrapped(&confirm.text, width.saturating_sub(2), Role::Text, t);
    let inner = popup(frame, width, 4 + lines.len() as u16, &text::visible(&confirm.title), t);
    scroll::draw(frame, inner, &lines, 0, t);
    let hints = app.keymap.hints(&[Context::Confirm], |_| true);
    let mut spans = Vec::new();
    for (key, short) in hints.into_iter().take(2) {
        spans.push(Span::styled(key, t.style(Role::Key)));
        spans.push(Span::raw(format!(" {short}   ")));
    }
    let y = inner.bottom().saturating_sub(1);
    if inner.height > 1 {
        frame.buffer_mut().set_line(inner.x, y, &Line::from(spans), inner.width);
    }
}

fn draw_pager(app: &mut App, frame: &mut Frame, pager: &Pager) {
    let t = app.theme.clone();
    let area: Rect = frame.area();
    let inner = popup(frame, area.width.min(96), area.height.saturating_sub(2), &text::visible(&pager.title), &t);
    let rendered = markdown::render(&pager.text, usize::from(inner.width), &t);
    let sought = app.session.over_filter.clone();
    page::draw(app, frame, inner, ("page", &sought), rendered.len(), |at| rendered.line(at));
}

fn draw_palette(app: &mut App, frame: &mut Frame, query: &str, cursor: usize) {
    let t = app.theme.clone();
    let height = frame.area().height.saturating_sub(4).min(20);
    let width = width(frame);
    let inner = popup(frame, width, height, "Find", &t);
    let (top, rest) = layout::cut_top(inner, 1);
    app.field.draw(frame, top, true, None, &t);
    let (_, rest) = layout::cut_top(rest, 1);
    let cells = usize::from(rest.width);
    let found = app.session.palette_lines(query);
    if found.is_empty() {
        note(frame, rest, "No match. Try a field name such as timeout.", &t);
    }
    rows(app, frame, rest, "palette", (found.len(), cursor), |_, i| {
        let Some(line) = found.get(i) else { return Line::default() };
        let kind = text::pad(line.kind, 9, "");
        let shown = text::pad(&text::visible(&line.text), cells.saturating_sub(10), t.glyphs.ellipsis);
        let spans = vec![Span::styled(kind, t.style(Role::Muted)), Span::raw(" "), Span::raw(shown)];
        marked(Line::from(spans), i == cursor, true, &t)
    });
}

fn draw_answers(app: &mut App, frame: &mut Frame, cursor: usize) {
    let t = app.theme.clone();
    let (width, height) = (width(frame), frame.area().height.saturating_sub(2));
    let inner = popup(frame, width, height, "Answers", &t);
    let cells = usize::from(inner.width);
    let shown = app.session.rows_over();
    if shown.is_empty() {
        let text = no_match(&app.session.over_filter, app.session.guide.steps.len(), "answer");
        return note(frame, inner, &text, &t);
    }
    let cursor = shown.iter().position(|i| *i == cursor).unwrap_or(0);
    rows(app, frame, inner, "answers", (shown.len(), cursor), |app, i| {
        let stop = shown.get(i).and_then(|i| app.session.guide.steps.get(*i));
        let Some(stop) = stop else { return Line::default() };
        let answer = app.session.answer_words(stop);
        let (answer, role) = match stop.state {
            State::Stated => (answer, Role::Good),
            State::Open => (State::Open.word().to_owned(), Role::Muted),
            state if answer.is_empty() => (state.word().to_owned(), Role::Assumed),
            state => (format!("{}: {answer}", state.word()), Role::Assumed),
        };
        let left = text::pad(&format!(" {}", stop.header), 15, t.glyphs.ellipsis);
        let about = stop.about.rsplit('.').next().filter(|a| *a != "brief").unwrap_or_default();
        let about = text::pad(about, 24.min(cells / 3), t.glyphs.ellipsis);
        let room = cells.saturating_sub(16 + text::width(&about));
        let right = text::pad(&text::visible(&answer), room, t.glyphs.ellipsis);
        let spans = vec![
            Span::raw(left),
            Span::styled(about, t.style(Role::Muted)),
            Span::raw(" "),
            Span::styled(right, t.style(role)),
        ];
        marked(Line::from(spans), i == cursor, true, &t)
    });
}
