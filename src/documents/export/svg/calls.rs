//! The map as SVG, on the layout that the terminal uses. Each database, cache and queue says what it is for.

use std::fmt::Write;

use super::{Anchor, CHAR, Canvas, LINE, Picture, n};
use crate::collect::CollectVec;
use crate::evaluation::map::{self, Area, Detail, Graph, Kind, Layout, LinkKind, Look, Point};
use crate::model::system::System;
use crate::text::clip::clip;

const PAD: f64 = 16.0;
/// The height of a row of the layout.
const ROW: f64 = 15.0;
/// The radius of a bend, which shows the direction in which two lines merge.
const BEND: f64 = 5.0;
/// The limit for a line of text in a box.
const MOST_LETTERS: usize = 32;

pub(super) fn picture(w: &System<'_>) -> Option<Picture> {
    let whole = Graph::new(w);
    if whole.links.is_empty() {
        return None;
    }
    let shown = whole.shown_around(whole.first());
    let (graph, look) = (whole.only(&shown), Look::new(w, &whole, &[]).only(&shown));
    let texts = |(i, part): (usize, &usize)| -> Vec<String> {
        let row = look.cards[i].summary();
        let values = if row.value.is_empty() { row.text } else { format!("{} {} used", row.text, row.value) };
        let all = [graph.parts[i].name().to_owned(), map::purpose(w, &whole, *part), values];
        let mut all: Vec<String> = all.iter().map(|text| clip(text.trim(), MOST_LETTERS)).collect_vec();
        all.retain(|text| !text.is_empty());
        all.dedup();
        all
    };
    let texts: Vec<Vec<String>> = shown.parts.iter().enumerate().map(texts).collect_vec();
    let widest = |own: &Vec<String>| own.iter().max_by_key(|text| text.chars().count()).cloned().unwrap_or_default();
    let layout = Layout::spacious(&graph, &texts.iter().map(widest).collect_vec(), Detail::Large);
    let mut canvas = Canvas::default();
    for (i, stretch) in layout.stretches().into_iter().enumerate() {
        let is_solid = matches!(graph.links[i].kind, LinkKind::Call | LinkKind::Data);
        line(&mut canvas, if is_solid { "line" } else { "line soft" }, &layout.lines[i]);
        let Some((first, last)) = stretch.first().zip(stretch.last()) else { continue };
        let (x, y) = (f64::midpoint(centre(*first).0, centre(*last).0), centre(*first).1);
        for (text, y) in look.labels[i].texts.iter().zip([y - 5.0, y + 14.0]) {
            if !text.is_empty() && text.len() <= stretch.len() {
                canvas.text("muted", x, y, Anchor::Middle, text);
            }
        }
    }
    for (i, part) in graph.parts.iter().enumerate() {
        boxed(&mut canvas, part.kind, layout.boxes[i], &texts[i]);
        if part.entry {
            head(&mut canvas, (PAD + layout.boxes[i].x as f64 * CHAR, centre((0, layout.port(i))).1));
        }
    }
    let mut notes = Vec::new();
    if look.labels.iter().any(|label| label.texts.iter().any(|text| !text.is_empty())) {
        notes.push("Load at the peak. At a call: timeout, share of requests, attempts (x3).".to_owned());
    }
    if graph.parts.len() < whole.parts.len() {
        notes.push(format!("The {} parts nearest to the entry, of {}.", graph.parts.len(), whole.parts.len()));
    }
    let (mut width, mut height) = (layout.width as f64 * CHAR, layout.height as f64 * ROW + PAD);
    for note in &notes {
        (width, height) = (width.max(super::width(note)), height + LINE);
        canvas.text("muted", PAD, height, Anchor::Start, note);
    }
    let alt = alt(&graph, &look, &texts);
    Some(canvas.finish("calls", "Map of the system", &alt, (width + 2.0 * PAD, height + PAD)))
}

fn centre((x, y): Point) -> (f64, f64) {
    (PAD + (x as f64 + 0.5) * CHAR, PAD + (y as f64 + 0.5) * ROW)
}

/// A line through cells, with round bends and an arrowhead at its end.
fn line(canvas: &mut Canvas, class: &str, cells: &[Point]) {
    let Some((first, last)) = cells.first().map(|cell| centre(*cell)).zip(cells.last().map(|cell| centre(*cell)))
    else {
        return;
    };
    let mut commands = format!("M{} {}", n(first.0 - CHAR / 2.0), n(first.1));
    for bend in cells.windows(3).filter(|three| three[0].0 != three[2].0 && three[0].1 != three[2].1) {
        let at = centre(bend[1]);
        let near = |cell: Point| {
            let step = |other: usize, own: usize| BEND * f64::from(other.cmp(&own) as i8);
            format!("{} {}", n(at.0 + step(cell.0, bend[1].0)), n(at.1 + step(cell.1, bend[1].1)))
        };
        let _ = write!(commands, "L{}Q{} {} {}", near(bend[0]), n(at.0), n(at.1), near(bend[2]));
    }
    let _ = write!(commands, "L{} {}", n(last.0), n(last.1));
    canvas.path(class, &commands);
    head(canvas, (last.0 + CHAR / 2.0, last.1));
}

fn head(canvas: &mut Canvas, (x, y): (f64, f64)) {
    canvas.path("head", &format!("M{} {}l-8 -4v8z", n(x), n(y)));
}

/// A box in the shape of its kind: a cylinder for a database, a pipe for a queue, and round ends for a cache.
fn boxed(canvas: &mut Canvas, kind: Kind, area: Area, texts: &[String]) {
    let (x, y) = (PAD + area.x as f64 * CHAR, PAD + area.y as f64 * ROW + 4.0);
    let (w, h) = (area.width as f64 * CHAR, area.height as f64 * ROW - 8.0);
    let from = |dx: f64, dy: f64| format!("M{} {}", n(x + dx), n(y + dy));
    match kind {
        Kind::Service => canvas.rect("box", x, y, w, h),
        Kind::External => canvas.rect("inner soft", x, y, w, h),
        Kind::Database => {
            let (arc, across, side) = (format!("a{} 5 0 0", n(w / 2.0)), n(w), n(h - 4.0));
            canvas.path("box", &format!("{}{arc} 1 {across} 0v{side}{arc} 1 -{across} 0z", from(0.0, 2.0)));
            canvas.path("bare", &format!("{}{arc} 0 {across} 0", from(0.0, 2.0)));
        }
        Kind::Cache => {
            let (arc, across, side) = (format!("a14 {} 0 0 1 0", n(h / 2.0)), n(w - 28.0), n(h));
            canvas.path("box", &format!("{}h{across}{arc} {side}h-{across}{arc} -{side}z", from(14.0, 0.0)));
        }
        Kind::Queue => {
            canvas.rect("box", x, y, w, h);
            canvas.path("bare", &format!("{}v{}{}v{}", from(6.0, 0.0), n(h), from(w - 6.0, 0.0), n(h)));
        }
    }
    let top = y + (h - (texts.len() as f64 - 1.0) * LINE) / 2.0 + if kind == Kind::Database { 7.0 } else { 4.0 };
    for (i, text) in texts.iter().enumerate() {
        canvas.text(
            if i == 0 { "text name" } else { "muted" },
            x + w / 2.0,
            top + i as f64 * LINE,
            Anchor::Middle,
            text,
        );
    }
}

fn alt(graph: &Graph, look: &Look, texts: &[Vec<String>]) -> String {
    let name = |part: usize| match (graph.parts[part].kind, texts[part].get(1)) {
        (Kind::Service, _) | (_, None) => graph.parts[part].name().to_owned(),
        (_, Some(purpose)) => format!("{} ({purpose})", graph.parts[part].name()),
    };
    let entries = (0..graph.parts.len()).filter(|part| graph.parts[*part].entry);
    let mut parts: Vec<String> = entries.map(|part| format!("requests enter at {}", name(part))).collect_vec();
    for (link, label) in graph.links.iter().zip(&look.labels) {
        let verb = match link.kind {
            LinkKind::Call => "calls",
            LinkKind::Optional => "can call",
            LinkKind::Message => "sends to",
            LinkKind::Data => "uses",
        };
        let values: String = label.texts.iter().filter(|text| !text.is_empty()).flat_map(|text| [", ", text]).collect();
        parts.push(format!("{} {verb} {}{values}", graph.parts[link.from].name(), name(link.to)));
    }
    format!("Map: {}.", parts.join("; "))
}
