//! Line charts: lines in braille over the whole area, the limit as a dashed line, and the names on the lines.

use ratatui::buffer::{Buffer, Cell};
use ratatui::layout::Rect;
use ratatui::style::Color;
use ratatui::symbols::Marker;
use ratatui::text::{Line, Span};
use ratatui::widgets::Widget;
use ratatui::widgets::canvas::{Canvas, Context, Line as Stroke};

use crate::collect::CollectVec;
use crate::documents::export::scale::Scale;
use crate::evaluation::numbers::charts::{Axis, Chart, Line as Series, Picture};
use crate::order::Order;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};

/// A plot of fewer cells shows no shape.
const LEAST: (usize, usize) = (16, 3);
/// Without braille, each line uses a different character.
const SIGNS: [char; 3] = ['*', '+', 'o'];

/// A plot with axes in exactly the given size; empty if that is too small.
pub(super) fn lines(
    chart: &Chart,
    p: &Picture,
    series: &[Series],
    (cells, rows): (usize, usize),
    t: &Theme,
) -> Option<Vec<Line<'static>>> {
    // Names without a place on their lines go below the axis. With three lines that is usual, so a row is reserved.
    let mut below = usize::from(series.len() > 2);
    let with = |below: usize| plot(chart, p, series, (cells, rows.checked_sub(below)?), t);
    let (mut lines, mut unnamed) = with(below)?;
    let needed = packed(unnamed.clone(), cells).len();
    if needed > below {
        below = needed;
        (lines, unnamed) = with(below)?;
    }
    lines.extend(packed(unnamed, cells).into_iter().take(below));
    Some(lines)
}

/// Packs as many names into each row as fit.
fn packed(names: Vec<Span<'static>>, cells: usize) -> Vec<Line<'static>> {
    let mut out: Vec<Line<'static>> = Vec::new();
    for name in names {
        match out.last_mut() {
            Some(line) if line.width() + name.width() <= cells + 2 => line.push_span(name),
            _ => out.push(Line::from(name)),
        }
    }
    out
}

/// The rows of the chart, and the names that found no place on their lines.
fn plot(
    chart: &Chart,
    p: &Picture,
    series: &[Series],
    (cells, rows): (usize, usize),
    t: &Theme,
) -> Option<(Vec<Line<'static>>, Vec<Span<'static>>)> {
    let points = || series.iter().flat_map(|l| l.points.iter().copied());
    // A linear axis includes zero, which a logarithmic one cannot.
    let zero = (!chart.y.log).then_some(0.0);
    let xs = Scale::new(p.places(), chart.x.log)?;
    let ys = Scale::new(points().map(|q| q.1).chain(p.limit.as_ref().map(|l| l.value)).chain(zero), chart.y.log)?;
    let height = rows.checked_sub(2)?;
    // The row of the dot that the canvas sets, so that a label is level with its line.
    let dots = if braille(t) { 4 } else { 1 };
    let row_at = |part: f64| ((1.0 - part) * (height.max(1) * dots - 1) as f64).round() as usize / dots;
    let row_of = |y: f64| ys.place(y).map(row_at);
    let mut labels = vec![String::new(); height];
    for (row, value) in [(0, ys.value(1.0)), (height.saturating_sub(1), ys.value(0.0))] {
        if let Some(label) = labels.get_mut(row) {
            *label = chart.y.unit.show(value);
        }
    }
    let limit = p.limit.as_ref().and_then(|l| Some((row_of(l.value)?, l)));
    if let Some((row, limit)) = &limit {
        // The label of the limit replaces an adjacent axis label.
        for beside in [row.saturating_sub(1), row + 1] {
            if let Some(label) = labels.get_mut(beside).filter(|_| beside != height - 1) {
                label.clear();
            }
        }
        if let Some(label) = labels.get_mut(*row) {
            *label = chart.y.unit.show(limit.value);
        }
    }
    let lead = labels.iter().map(|l| text::width(l)).max().unwrap_or(0);
    let width = cells.checked_sub(lead + 2)?;
    if width < LEAST.0 || height < LEAST.1 {
        return None;
    }
    let area = Rect::new(0, 0, width as u16, height as u16);
    let mut buffer = Buffer::empty(area);
    let place = |(x, y): (f64, f64)| Some((xs.place(x)?, ys.place(y)?));
    let curves: Vec<Vec<(f64, f64)>> =
        series.iter().map(|l| l.points.iter().filter_map(|q| place(*q)).collect_vec()).collect_vec();
    draw(&mut buffer, &curves, limit.as_ref().and_then(|(_, l)| ys.place(l.value)), t);
    let mut names =
        Names { taken: taken(&buffer), curves: curves.iter().map(|c| rows_of(c, width, height)).collect_vec() };
    if let Some((column, row)) = p
        .here
        .as_ref()
        .and_then(|h| place((h.x, h.y)))
        .map(|(x, y)| ((x * (width - 1) as f64).round() as usize, row_at(y)))
    {
        buffer.set_string(column as u16, row as u16, t.glyphs.point[1], t.style(Role::Changed));
        names.taken[row][column] = true;
        let text = p.here.as_ref().map_or("", |h| h.text.as_str());
        names.put(&mut buffer, text, &vec![row as f64; width], Some(column), None, t.style(Role::Changed));
    }
    if let Some((row, limit)) = &limit {
        names.put(&mut buffer, limit.name, &vec![*row as f64; width], Some(0), None, t.style(Role::Warn));
    }
    let mut unnamed = Vec::new();
    for (i, line) in series.iter().enumerate() {
        let rows = names.curves[i].clone();
        if !names.put(&mut buffer, &line.name, &rows, None, Some(i), t.style(role(i))) {
            unnamed.push(Span::styled(format!("{} {}  ", sign(i, t), line.name), t.style(role(i))));
        }
    }
    let mut out: Vec<Line<'static>> = labels
        .iter()
        .zip(buffer.content.chunks(width))
        .map(|(label, row)| {
            let mut spans = vec![
                Span::styled(text::pad_left(label, lead, t.glyphs.ellipsis), t.style(Role::Muted)),
                Span::styled(format!(" {}", t.glyphs.border.vertical_left), t.style(Role::Border)),
            ];
            spans.extend(row_spans(row));
            Line::from(spans)
        })
        .collect_vec();
    let rule = t.glyphs.border.horizontal_bottom.repeat(width);
    let corner = format!("{} {}{rule}", " ".repeat(lead), t.glyphs.border.bottom_left);
    out.push(Line::from(Span::styled(corner, t.style(Role::Border))));
    out.push(below(&chart.x, &xs, lead, width, t));
    Some((out, unnamed))
}

fn role(i: usize) -> Role {
    [Role::Text, Role::Changed, Role::Good][i % 3]
}

fn sign(i: usize, t: &Theme) -> String {
    if braille(t) { t.glyphs.rule.repeat(2) } else { SIGNS[i % SIGNS.len()].to_string() }
}

/// Whether the terminal can show braille.
fn braille(t: &Theme) -> bool {
    !t.glyphs.rule.is_ascii()
}

fn draw(buffer: &mut Buffer, curves: &[Vec<(f64, f64)>], limit: Option<f64>, t: &Theme) {
    let color = |role: Role| t.style(role).fg.unwrap_or(Color::Reset);
    let area = buffer.area;
    let width = f64::from(area.width);
    let marker = |ctx: &mut Context<'_>, sign: char| {
        if !braille(t) {
            ctx.marker(Marker::Custom(sign));
        }
    };
    let paint = |ctx: &mut Context<'_>| {
        if let Some(y) = limit {
            marker(ctx, '-');
            // A dash in every second cell, from its first dot to its last.
            let dots = if braille(t) { 2.0 } else { 1.0 };
            for cell in (0..area.width).step_by(2) {
                let at = |dot: f64| (f64::from(cell) * dots + dot) / (width * dots - 1.0);
                ctx.draw(&Stroke::new(at(0.0), y, at(dots - 1.0), y, color(Role::Warn)));
            }
        }
        for (i, curve) in curves.iter().enumerate().rev() {
            marker(ctx, SIGNS[i % SIGNS.len()]);
            for pair in curve.windows(2) {
                ctx.draw(&Stroke::new(pair[0].0, pair[0].1, pair[1].0, pair[1].1, color(role(i))));
            }
        }
    };
    let first = if braille(t) { Marker::Braille } else { Marker::Custom('-') };
    Canvas::default().marker(first).x_bounds([0.0, 1.0]).y_bounds([0.0, 1.0]).paint(paint).render(area, buffer);
}

/// The cells that are drawn on.
fn taken(buffer: &Buffer) -> Vec<Vec<bool>> {
    let rows = buffer.content.chunks(usize::from(buffer.area.width));
    rows.map(|row| row.iter().map(|cell| shown(cell) != " ").collect_vec()).collect_vec()
}

/// The row of a line in each column.
fn rows_of(curve: &[(f64, f64)], width: usize, height: usize) -> Vec<f64> {
    let at = |x: f64| {
        let after = curve.partition_point(|p| p.0 < x).min(curve.len().saturating_sub(1));
        let (a, b) = (curve[after.saturating_sub(1)], curve[after]);
        if b.0 > a.0 { a.1 + (b.1 - a.1) * ((x - a.0) / (b.0 - a.0)).clamp(0.0, 1.0) } else { b.1 }
    };
    // Names cannot attach to a line beyond its end.
    let row = |column: usize| match column as f64 / (width - 1) as f64 {
        x if curve.last().is_none_or(|end| x > end.0 + 1e-9) => -2.0 * FURTHEST,
        x => (1.0 - at(x)) * (height - 1) as f64,
    };
    (0..width).map(row).collect_vec()
}

/// Rows between a line and its name, at most.
const FURTHEST: f64 = 3.0;
/// The minimum margin, in rows, by which a name is closer to its line than to any other.
const CLEARLY: f64 = 0.25;

/// Finds places for names that cover nothing.
struct Names {
    taken: Vec<Vec<bool>>,
    curves: Vec<Vec<f64>>,
}

impl Names {
    /// Writes a name beside a line, given by its row in each column: close to it, and closer than to any other line. False where
    /// there is no such place.
    fn put(
        &mut self,
        buffer: &mut Buffer,
        name: &str,
        rows: &[f64],
        near: Option<usize>,
        own: Option<usize>,
        style: ratatui::style::Style,
    ) -> bool {
        let (width, length) = (rows.len(), text::width(name));
        if length == 0 || length + 1 > width {
            return false;
        }
        // `f64::min` and `f64::max` are slower because they handle NaN, which no row is.
        let less = |a: f64, b: f64| if b < a { b } else { a };
        let more = |a: f64, b: f64| if b > a { b } else { a };
        let distance = |rows: &[f64], y: usize| rows.iter().map(|r| (r - y as f64).abs()).fold(f64::INFINITY, less);
        let mut best: Option<(f64, usize, usize)> = None;
        let aside = |x: usize| near.map_or_else(|| (width - length - x) / 8, |near| near.abs_diff(x) / 2);
        let mut columns: Vec<usize> = (0..width - length).collect_vec();
        columns.order_by_key(|x| aside(*x));
        for x in columns {
            let (span, aside) = (x..x + length, aside(x) as f64);
            if best.is_some_and(|(least, ..)| aside >= least) {
                break;
            }
            let (top, bottom) = rows[span.clone()].iter().fold((f64::MAX, 0.0), |(a, b), r| (less(a, *r), more(b, *r)));
            let close = self.taken.iter().enumerate().take(((bottom + FURTHEST) as usize).saturating_add(1));
            for (y, taken) in close.skip((top - FURTHEST).ceil() as usize) {
                // No row of the line is closer than this.
                let closest = more(top - y as f64, y as f64 - bottom);
                // A blank on either side keeps names and lines apart.
                if best.is_some_and(|(least, ..)| closest * 4.0 + aside >= least)
                    || taken[x.saturating_sub(1)..=span.end].contains(&true)
                {
                    continue;
                }
                let gap = distance(&rows[span.clone()], y);
                let cost = gap * 4.0 + aside;
                if gap > FURTHEST || best.is_some_and(|(least, ..)| cost >= least) {
                    continue;
                }
                let mut others = self.curves.iter().enumerate().filter(|(i, _)| own.is_some_and(|own| own != *i));
                if others.all(|(_, c)| distance(&c[span.clone()], y) >= gap + CLEARLY) {
                    best = Some((cost, x, y));
                }
            }
        }
        let Some((_, x, y)) = best else { return false };
        buffer.set_string(x as u16, y as u16, name, style);
        self.taken[y][x..x + length].fill(true);
        true
    }
}

/// The cells of a row, neighbours of one style together.
fn row_spans(row: &[Cell]) -> impl Iterator<Item = Span<'static>> {
    row.chunk_by(|a, b| a.fg == b.fg && a.modifier == b.modifier).map(|run| {
        let mut text = String::with_capacity(3 * run.len());
        text.extend(run.iter().map(shown));
        Span::styled(text, ratatui::style::Style::new().fg(run[0].fg).add_modifier(run[0].modifier))
    })
}

/// A braille character without dots is a space.
fn shown(cell: &Cell) -> &str {
    match cell.symbol() {
        "\u{2800}" => " ",
        symbol => symbol,
    }
}

/// The ends of the horizontal axis, and its name between them.
fn below(axis: &Axis, scale: &Scale, lead: usize, width: usize, t: &Theme) -> Line<'static> {
    let (left, right) = (axis.unit.show(scale.value(0.0)), axis.unit.show(scale.value(1.0)));
    let name = if axis.log { format!("{} (log scale)", axis.name) } else { axis.name.to_owned() };
    let room = (width + 1).saturating_sub(text::width(&left) + text::width(&right) + 2);
    let name = text::truncate(&name, room, t.glyphs.ellipsis).into_owned();
    let gap = room.saturating_sub(text::width(&name));
    let line =
        format!("{} {left} {}{name}{} {right}", " ".repeat(lead), " ".repeat(gap / 2), " ".repeat(gap - gap / 2));
    Line::from(Span::styled(line, t.style(Role::Muted)))
}
