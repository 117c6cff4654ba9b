//! The Map screen. The map takes the rows that it needs, and the panes below it the rest:
//!
//! ```text
//!  +- the map ---------------------------------------------+
//!  +- Fix first ----------------------+- Objectives -------+   without a selection
//!  +- its fields -----+- its numbers -+- its findings -----+   with one
//!  +------------------+---------------+--------------------+
//! ```

mod inspector;
mod others;
pub(super) mod sites;
mod summary;
mod table;

pub(super) use inspector::{fields, fields_width};
pub(super) use table::{BAR, usage};

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};
use ratatui::symbols::merge::MergeStrategy;
use ratatui::text::{Line, Span};
use ratatui::widgets::{Block, Widget};

use super::{focused, hanging, note};
use crate::app::session::map::{Mode, View};
use crate::app::session::overview::Pane;
use crate::app::session::view_model::Touches;
use crate::collect::CollectVec;
use crate::evaluation::assessment::rows::Fix;
use crate::evaluation::map::{self, Canvas, Graph, Item, Look, Point, Tone};
use crate::model::brief::Brief;
use crate::model::system::System;
use crate::text::count;
use crate::tui::app::{App, Spot};
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::scroll;
use crate::tui::{layout, text};

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    if app.session.shows_sites() {
        return sites::draw(app, frame, area);
    }
    let below = if app.session.map.table.is_some() {
        listed(app, frame, area)
    } else {
        let (facts, is_summed_up) = (std::sync::Arc::clone(&app.session.facts), app.session.map_item().is_none());
        let mut draw = || {
            let (title, look) = (
                app.session.stage_title().into_iter().chain([title(app)]).collect_vec().join(". "),
                app.session.map_look(),
            );
            picture(app, frame, area, (&title, least_below(frame)), &look)
        };
        // After a change, the layout and the first fix each take a third of a frame.
        if is_summed_up { facts.beside_overview(draw) } else { draw() }
    };
    app.below_map = below;
    match app.session.map_item() {
        _ if app.session.lost().is_some() => {}
        Some(item) => inspector::draw(app, frame, below, item),
        None => summary::draw(app, frame, below),
    }
}

/// The rows that the panes below the map keep.
fn least_below(frame: &Frame) -> u16 {
    let height = usual_height(frame);
    (height / 6).clamp(6, 10).min(height / 3)
}

/// The rows of a screen without a filter line.
pub(super) fn usual_height(frame: &Frame) -> u16 {
    layout::regions(frame.area(), 1, false).map_or(0, |regions| regions.main.height)
}

fn title(app: &App) -> String {
    let s = &app.session;
    let has_values = s.map_facts().scene().graph.has_values;
    match (&s.map.mode, &s.map.request) {
        _ if s.lost().is_some() && !has_values => "After the loss".to_owned(),
        _ if s.lost().is_some() => "After the loss, at the peak".to_owned(),
        _ if !s.overview.filter.trim().is_empty() && !is_found(s) => {
            super::no_match(&s.overview.filter, s.facts.scene().graph.parts.len(), "part")
        }
        (Mode::Connect(from), _) => format!("Connect {} to ...", from.split_once('.').map_or("", |(_, name)| name)),
        _ if s.map.trial.is_some() => "With the trial values, at the peak".to_owned(),
        (_, Some(request)) => format!("Requests of {request}, at the peak"),
        _ if has_values => "Load at the peak".to_owned(),
        _ => "Parts and calls; no load is stated".to_owned(),
    }
}

fn is_found(s: &crate::app::session::Session) -> bool {
    s.map_item().is_some()
        || s.facts
            .scene()
            .graph
            .parts
            .iter()
            .any(|part| crate::app::session::lists::matches(&s.overview.filter, &[part.name()]))
}

/// The area below a pane at the top of `area`, with their common border.
pub(super) fn under(area: Rect, rows: u16) -> Rect {
    let used = (rows + 1).min(area.height);
    Rect { y: area.y + used, height: area.height - used, ..area }
}

/// Draws the services as a table, and returns the area below it.
fn listed(app: &mut App, frame: &mut Frame, area: Rect) -> Rect {
    let (s, t) = (&app.session, &app.theme);
    let most = usize::from(area.height.saturating_sub(3 + least_below(frame))).max(3);
    let lines = table::lines(s.facts.overview(), &s.overview, (area.width.saturating_sub(2), most), t);
    let order = if s.overview.is_by_use(s.facts.overview()) { "most at risk first" } else { "by calls" };
    let own = Rect { height: (lines.len() as u16 + 2).min(area.height), ..area };
    let focus = focused(app) && s.overview.pane == Pane::Load;
    let inner = panel(frame, own, &format!("Services at the peak, {order}"), focus, t);
    scroll::draw(frame, inner, &lines, 0, t);
    under(area, inner.height)
}

/// Draws the map of the session with a look, leaves at least `kept` rows below it, and returns the area of those.
pub(super) fn picture(app: &mut App, frame: &mut Frame, area: Rect, (title, kept): (&str, u16), look: &Look) -> Rect {
    let t = app.theme.clone();
    // A filter or a long message takes its rows from the panes below, so that the boxes stay where they are.
    let room = (area.width.saturating_sub(2), usual_height(frame).saturating_sub(3 + kept).max(1));
    let view = app.session.map_view(Some((room.0.into(), room.1.into())));
    let (layout, all) = (&view.layout, look.cards.len());
    // A free row above and below the boxes, where the panes below can spare it.
    let padding = if layout.height + 6 <= usize::from(room.1) { 2 } else { 0 };
    let rows = ((layout.height + padding).max(3) as u16).min(room.1).min(area.height.saturating_sub(2));
    let shown = view.shown.parts.len();
    let some = if shown < all { format!(": {shown} of {}, / finds one", count(all, "part")) } else { String::new() };
    let title = format!("{title}{some}");
    let focus = focused(app) && app.session.map_item().is_some() && !app.session.in_fields();
    let own = Rect { height: (rows + 2).min(area.height), ..area };
    let inner = panel(frame, own, &title, focus, &t);
    if all == 0 {
        note(frame, inner, " No parts yet. Press a to add a service, or 2 to answer the questions.", &t);
        return under(area, rows);
    }
    let entries = map::legend(&view.graph, layout, is_unicode(&t));
    let mut legends = (1..=entries.len()).rev().map(|count| format!(" {} ", entries[..count].join("  ")));
    if let Some(legend) = legends.find(|legend| text::width(&title) + text::width(legend) + 7 <= own.width.into()) {
        let x = own.right() - text::width(&legend) as u16 - 2;
        frame.buffer_mut().set_string(x, own.y, text::visible(&legend), t.style(Role::Muted));
    }
    let selected = app.session.map_item().and_then(|item| view.shown.inner(item));
    // The accent would cover the failing calls of a lost part.
    let drawn = selected.filter(|_| app.session.lost().is_none());
    let canvas = map::paint(&view.graph, layout, &look.only(&view.shown), drawn, is_unicode(&t));
    let size = (usize::from(inner.width), usize::from(inner.height));
    let first = Item::Part(view.graph.first());
    let from = follow(app, &view, selected.unwrap_or(first), size);
    let lead = (size.0.saturating_sub(layout.width) / 2, size.1.saturating_sub(layout.height) / 2);
    let inside = Rect { x: inner.x + lead.0 as u16, y: inner.y + lead.1 as u16, ..inner }.intersection(inner);
    scroll::draw(frame, inside, &canvas_lines(&canvas, from, (inside.width, inside.height), &t), 0, &t);
    scroll::bar(frame, inner, layout.height, from.1, &t);
    for (hidden, x, sign) in [(from.0 > 0, own.x, "<"), (from.0 + size.0 < layout.width, own.right() - 1, ">")] {
        if hidden && inner.height > 0 {
            frame.buffer_mut().set_string(x, inner.y + inner.height / 2, sign, t.style(Role::Key));
        }
    }
    app.spots.push((inside, Spot::Map(from)));
    under(area, rows)
}

/// The first visible cell, moved as little as possible to show an item with some of its surroundings. A part is
/// shown with its nearest callees, if they fit.
fn follow(app: &mut App, view: &View, item: Item, size: Point) -> Point {
    let layout = &view.layout;
    let (first, last) = match item {
        Item::Part(i) => {
            let area = layout.boxes[i];
            let callees = view.graph.links.iter().filter(|link| link.from == i).map(|link| layout.boxes[link.to]);
            let left = area.x.saturating_sub(8);
            let ends = callees.map(|callee| callee.x + callee.width).filter(|end| *end < left + size.0);
            ((left, area.y.saturating_sub(1)), (ends.fold(area.x + area.width + 8, usize::max), area.y + area.height))
        }
        Item::Link(i) => {
            let (x, y) = layout.lines[i].last().copied().unwrap_or_default();
            ((x.saturating_sub(8), y.saturating_sub(1)), (x + 16, y + 1))
        }
    };
    let mut along = |name, size, total, first, last| {
        let offset = app.offsets.entry(name).or_default();
        *offset = scroll::follow(*offset, size, total, first, last);
        *offset
    };
    (along("map columns", size.0, layout.width, first.0, last.0), along("map", size.1, layout.height, first.1, last.1))
}

fn is_unicode(t: &Theme) -> bool {
    !t.glyphs.rule.is_ascii()
}

pub(super) fn style(tone: Tone, t: &Theme) -> Style {
    match tone {
        Tone::Muted => t.style(Role::Muted),
        Tone::Plain => t.style(Role::Text),
        Tone::Title => t.style(Role::Heading),
        Tone::Good => t.style(Role::Good),
        Tone::Warn => t.style(Role::Warn),
        Tone::Error => t.style(Role::Danger),
        Tone::Accent => t.style(Role::Focus),
        Tone::Selected => t.style(Role::Selected).add_modifier(Modifier::BOLD),
    }
}

fn canvas_lines(canvas: &Canvas, (x, y): Point, (cells, rows): (u16, u16), t: &Theme) -> Vec<Line<'static>> {
    let span = |(text, tone): (String, Tone)| Span::styled(text, style(tone, t));
    let line = |y| canvas.runs((x, y), cells.into()).into_iter().map(span).collect();
    (y..canvas.height().min(y + usize::from(rows))).map(line).collect_vec()
}

/// Any brief as a map that is as large as fits; only the rows that it needs are returned.
/// The part at the path `marked` is highlighted.
pub(super) fn lines(brief: &Brief, marked: &str, (cells, rows): (u16, u16), t: &Theme) -> Vec<Line<'static>> {
    let system = System::new(brief);
    let graph = Graph::new(&system);
    if graph.parts.is_empty() {
        return hanging(" ", "No parts yet.", cells, Role::Muted, t);
    }
    let mut look = Look::new(&system, &graph, &[]);
    look.highlight(&graph, marked);
    let canvas = map::picture(&graph, &look, (cells.into(), rows.into()), is_unicode(t));
    canvas_lines(&canvas, (0, 0), (cells, rows), t)
}

/// A fix in its own words; the list of findings also names its edits.
fn offered(fix: &Fix, brief: &Brief, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    match fix.touches {
        Touches::Design => hanging("f  ", &fix.text, cells, Role::Good, t),
        Touches::Fact => hanging("f  ", &format!("{} (f records that it is done)", fix.text), cells, Role::Text, t),
        Touches::Promise => super::findings::offered("f", fix, brief, cells, t),
    }
}

/// A pane that shares its borders with its neighbours, so only its title shows the focus. Returns its inside.
pub(super) fn panel(frame: &mut Frame, area: Rect, title: &str, focus: bool, t: &Theme) -> Rect {
    let area = area.intersection(frame.area());
    if area.height < 3 || area.width < 3 {
        return Rect { width: 0, height: 0, ..area };
    }
    let block = Block::bordered().border_set(t.glyphs.border).border_style(t.style(Role::Border));
    let title = if title.is_empty() { Line::default() } else { super::titled(&text::visible(title), area, focus, t) };
    block.merge_borders(MergeStrategy::Exact).title(title).render(area, frame.buffer_mut());
    layout::inside(area)
}

/// The first `width` columns of an area and the rest, with a common border.
pub(super) fn beside(area: Rect, width: u16) -> (Rect, Rect) {
    let width = width.clamp(1, area.width.max(1));
    (Rect { width, ..area }, Rect { x: area.x + width - 1, width: area.width + 1 - width, ..area })
}

/// A title, whether its pane has the focus, and its lines.
pub(super) type Section = (String, bool, Vec<Line<'static>>);

/// Draws sections below each other, as many as have room; the last one takes the remaining rows.
pub(super) fn stacked(frame: &mut Frame, mut area: Rect, sections: &[Section], t: &Theme) {
    for (i, (title, focus, lines)) in sections.iter().enumerate() {
        let rows = lines.len().max(1) as u16;
        let next = sections.get(i + 1).filter(|(.., next)| rows + 3 + next.len().clamp(1, 2) as u16 <= area.height);
        let own = if next.is_some() { Rect { height: rows + 2, ..area } } else { area };
        let inner = panel(frame, own, title, *focus, t);
        scroll::draw(frame, inner, lines, 0, t);
        if next.is_none() {
            return;
        }
        area = under(area, rows);
    }
}
