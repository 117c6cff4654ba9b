//! Draws the screens, one file for each screen or region. Views never change the brief.

mod brief;
mod chart;
mod chrome;
mod compare;
mod diagnose;
mod dialog;
mod drawing;
mod effect;
mod findings;
mod flows;
mod groups;
mod guide;
mod help;
mod history;
mod lab;
mod list_detail;
mod losses;
mod map;
mod numbers;
mod outline;
mod page;
mod promises;
mod reference;
mod review;
mod side;
mod simulate;
mod stack;
mod start;

use std::ops::Range;

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::symbols::merge::MergeStrategy;
use ratatui::text::{Line, Span};
use ratatui::widgets::{Block, Clear, Widget};

use effect::difference_lines;
pub(super) use page::Find;

use super::app::{App, Spot};
use super::layout::{self, Regions, SMALLEST};
use super::text;
use super::theme::{Role, Theme};
use super::widget::scroll;
use crate::app::session::view_model::Group;
use crate::app::session::{Focus, Screen};
use crate::collect::CollectVec;
use crate::evaluation::assessment::rows::Found;
use crate::text::count;

/// From this width on, lists of sentences have their explanation beside them.
const WIDE: u16 = 110;

/// Draws one frame.
pub fn draw(app: &mut App, frame: &mut Frame) {
    let area = frame.area();
    app.spots.clear();
    frame.buffer_mut().set_style(area, app.theme.base());
    let panes = match app.session.screen {
        Screen::Workbench => 3,
        Screen::Numbers if app.session.charts.open => 1,
        Screen::Guide
        | Screen::Overview
        | Screen::Simulate
        | Screen::Lab
        | Screen::Flows
        | Screen::Start
        | Screen::Findings
        | Screen::Brief
        | Screen::Reference => 1,
        // Their rows are sentences.
        Screen::Review | Screen::Diagnose if area.width < WIDE => 1,
        _ => 2,
    };
    match layout::regions(area, panes, chrome::has_strip(app)) {
        Some(mut regions) => {
            let overflow = chrome::overflow(app, area.width);
            for pane in [&mut regions.main].into_iter().chain(&mut regions.side).chain(&mut regions.third) {
                pane.height = pane.height.saturating_sub(overflow);
            }
            screen(app, frame, &regions);
        }
        None if area.is_empty() => {}
        None => {
            let (w, h) = SMALLEST;
            let line = format!("terminal too small: {w}x{h} required");
            frame.buffer_mut().set_stringn(area.x, area.y, line, usize::from(area.width), app.theme.style(Role::Warn));
        }
    }
    text::guard(frame.buffer_mut());
}

/// The frame while a large file is read: the name of the program and of the file.
pub fn opening(name: &str, theme: &Theme, frame: &mut Frame) {
    let area = frame.area();
    frame.buffer_mut().set_style(area, theme.base());
    let name = Span::raw(format!("  {}", text::visible(name)));
    let line = Line::from(vec![Span::styled(" dsbench", theme.style(Role::Heading)), name]);
    frame.buffer_mut().set_line(area.x, area.y, &line, area.width);
    text::guard(frame.buffer_mut());
}

fn screen(app: &mut App, frame: &mut Frame, regions: &Regions) {
    chrome::header(app, frame, regions.header);
    if app.session.screen == Screen::Guide {
        guide::steps(app, frame, regions.tabs);
    } else {
        chrome::tabs(app, frame, regions.tabs);
    }
    if let Some(strip) = regions.strip {
        chrome::strip(app, frame, strip);
    }
    match app.session.screen {
        Screen::Start => start::draw(app, frame, regions.main),
        _ if app.session.lost().is_some() => {
            map::draw(app, frame, regions.side.into_iter().chain(regions.third).fold(regions.main, Rect::union));
        }
        Screen::Overview => map::draw(app, frame, regions.main),
        Screen::Simulate => simulate::draw(app, frame, regions.main),
        Screen::Flows => flows::draw(app, frame, regions.main),
        Screen::Guide => guide::draw(app, frame, regions.main),
        Screen::Workbench => outline::draw(app, frame, regions),
        Screen::Numbers if app.session.charts.open => chart::screen(app, frame, regions.main),
        Screen::Numbers => numbers::draw(app, frame, regions),
        Screen::Findings => findings::draw(app, frame, regions.main),
        Screen::Lab => lab::draw(app, frame, regions),
        Screen::Brief => brief::draw(app, frame, regions.main),
        Screen::Reference => reference::draw(app, frame, regions.main),
        Screen::Review => review::draw(app, frame, regions),
        Screen::Diagnose => diagnose::draw(app, frame, regions),
    }
    chrome::message(app, frame, regions.message);
    chrome::footer(app, frame, regions.footer);
    dialog::draw(app, frame, regions);
}

/// Highlights the row under the cursor: reversed in the focused list, bold elsewhere.
fn marked(line: Line<'static>, here: bool, focus: bool, theme: &Theme) -> Line<'static> {
    match (here, focus) {
        (true, true) => line.patch_style(theme.style(Role::Selected)),
        (true, false) => line.patch_style(theme.style(Role::Marked)),
        _ => line,
    }
}

/// Whether the screen has the focus, rather than a dialog.
fn focused(app: &App) -> bool {
    matches!(app.session.focus(), Focus::Screen(_))
}

/// A bordered pane; returns its inside.
fn pane(frame: &mut Frame, area: Rect, title: &str, focus: bool, theme: &Theme) -> Rect {
    let role = if focus { Role::Focus } else { Role::Border };
    let mut block = Block::bordered().border_set(theme.glyphs.border).border_style(theme.style(role));
    block = block.merge_borders(MergeStrategy::Exact);
    if !title.is_empty() {
        block = block.title(titled(title, area, focus, theme));
    }
    block.render(area, frame.buffer_mut());
    layout::inside(area)
}

/// The title on the border of a pane.
fn titled(title: &str, area: Rect, focus: bool, theme: &Theme) -> Line<'static> {
    let title = text::truncate(title, usize::from(area.width.saturating_sub(4)), theme.glyphs.ellipsis);
    let style = theme.style(if focus { Role::Focus } else { Role::Heading });
    // The title would inherit the dim border style, and terminals differ on text that is both dim and bold.
    Line::from(Span::styled(format!(" {title} "), style.remove_modifier(ratatui::style::Modifier::DIM)))
}

/// A centred box that leaves the header, the message line and the footer visible; returns its inner area.
fn popup(frame: &mut Frame, width: u16, height: u16, title: &str, theme: &Theme) -> Rect {
    let all = frame.area();
    let area = layout::centred(Rect { y: all.y + 1, height: all.height.saturating_sub(3), ..all }, width, height);
    cover(frame, area, title, theme)
}

/// Clears an area and draws a box in it; returns its inner area.
fn cover(frame: &mut Frame, area: Rect, title: &str, theme: &Theme) -> Rect {
    let area = area.intersection(frame.area());
    Clear.render(area, frame.buffer_mut());
    frame.buffer_mut().set_style(area, theme.base());
    pane(frame, area, title, true, theme)
}

/// Wrapped lines of one style, hidden characters marked.
fn wrapped(source: &str, cells: u16, role: Role, theme: &Theme) -> Vec<Line<'static>> {
    let mut out = Vec::new();
    for row in source.split('\n') {
        let shown = text::visible(row).into_owned();
        for part in text::wrap(&shown, usize::from(cells.max(1))) {
            out.push(Line::from(Span::styled(part.to_owned(), theme.style(role))));
        }
    }
    out
}

/// Wrapped lines behind a sign or a key; further lines are indented by its width.
fn hanging(lead: &str, source: &str, cells: u16, role: Role, t: &Theme) -> Vec<Line<'static>> {
    let indent = text::width(lead);
    let mut lines = wrapped(source, cells.saturating_sub(indent as u16), role, t);
    for (i, line) in lines.iter_mut().enumerate() {
        line.spans.insert(0, Span::styled(if i == 0 { lead.to_owned() } else { " ".repeat(indent) }, t.style(role)));
    }
    lines
}

/// Draws lines in the named scroll region, keeping the inclusive range `visible` on screen.
fn list(app: &mut App, frame: &mut Frame, area: Rect, name: &'static str, lines: &[Line], visible: (usize, usize)) {
    let height = usize::from(area.height);
    let offset = app.offsets.get(name).copied().unwrap_or(0);
    let offset = scroll::follow(offset, height, lines.len(), visible.0, visible.1);
    app.offsets.insert(name, offset);
    scroll::draw(frame, area, lines, offset, &app.theme);
}

/// Registers the visible lines of each row as click targets; call it after drawing the list.
fn clickable(app: &mut App, area: Rect, name: &str, rows: impl IntoIterator<Item = Range<usize>>) {
    let offset = app.offsets.get(name).copied().unwrap_or(0);
    for (i, lines) in rows.into_iter().enumerate() {
        for line in lines.start.max(offset)..lines.end.min(offset + usize::from(area.height)) {
            let y = area.y + (line - offset) as u16;
            app.spots.push((Rect { y, height: 1, ..area }, Spot::Row(i)));
        }
    }
}

/// Like [`list`] for many one-line rows: only the visible ones are built.
fn rows(
    app: &mut App,
    frame: &mut Frame,
    area: Rect,
    name: &'static str,
    (total, at): (usize, usize),
    line: impl Fn(&App, usize) -> Line<'static>,
) {
    let height = usize::from(area.height);
    let offset = app.offsets.get(name).copied().unwrap_or(0);
    let offset = scroll::follow(offset, height, total, at, at);
    app.offsets.insert(name, offset);
    app.spots.push((area, Spot::Rows(offset)));
    let lines: Vec<Line> = (offset..total.min(offset + height)).map(|i| line(app, i)).collect_vec();
    scroll::draw(frame, area, &lines, 0, &app.theme);
    scroll::bar(frame, area, total, offset, &app.theme);
}

/// The text shown in place of a list when the filter matches no row; `noun` is singular.
fn no_match(filter: &str, all: usize, noun: &str) -> String {
    format!("No match for \"{}\" in {}. Esc clears the filter.", filter.trim(), count(all, noun))
}

/// Draws a remark in the place of the content of a pane.
fn note(frame: &mut Frame, area: Rect, text: &str, theme: &Theme) {
    scroll::draw(frame, area, &wrapped(text, area.width, Role::Muted, theme), 0, theme);
}

/// The placeholder for the result of a worker.
const AWAITED: &str = "Calculating ...";

/// The sign and role of a finding; missing answers are muted so that they do not look like design faults.
fn finding_sign(found: &Found, theme: &Theme) -> (&'static str, Role) {
    match found.group {
        _ if found.waived => ("-", Role::Muted),
        Group::Stated => sign(found.severity, theme),
        Group::Defaults => ("?", Role::Warn),
        Group::Missing => ("-", Role::Muted),
    }
}

/// The sign and role of a severity.
fn sign(severity: crate::evaluation::assessment::rows::Severity, theme: &Theme) -> (&'static str, Role) {
    use crate::evaluation::assessment::rows::Severity;
    match severity {
        Severity::Error => (theme.glyphs.error, Role::Danger),
        Severity::Warn => (theme.glyphs.warn, Role::Warn),
        Severity::Info => (theme.glyphs.info, Role::Info),
    }
}
