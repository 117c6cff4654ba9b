//! The places of boxes and lines.

use unicode_width::UnicodeWidthStr;

use super::graph::{Graph, Item, Shown};
use super::grid::{Content, Grid, Spacing};
use super::layers::Layers;
use super::place::{self, Measures};
use super::route::{Channel, Pin};
use super::shared;
use crate::collect::CollectVec;

/// How much a box shows, the least first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// The name in brackets.
    #[default]
    Name,
    /// The name in brackets, and one row below it.
    Caption,
    /// A frame around the name.
    Plate,
    /// A frame with the name as its title, around one, two or three rows.
    Small,
    Medium,
    Large,
}

impl Detail {
    /// The rows of a part, the cells that it needs beside its name, and its least width.
    fn size(self) -> (usize, usize, usize) {
        match self {
            Self::Name => (1, 2, 3),
            Self::Caption => (2, 2, 10),
            Self::Plate => (3, 2, 5),
            Self::Small => (3, 5, 12),
            Self::Medium => (4, 5, 16),
            Self::Large => (5, 5, 18),
        }
    }

    pub(super) fn is_framed(self) -> bool {
        self >= Self::Plate
    }

    pub(super) fn measures(self, gap: usize) -> Measures {
        let height = self.size().0;
        Measures { height, port: (height - 1) / 2, gap }
    }

    pub(super) fn width(self, name: &str) -> usize {
        let (_, around, least) = self.size();
        least.max(name.width() + around)
    }
}

/// A rectangle of cells.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Area {
    pub x: usize,
    pub y: usize,
    pub width: usize,
    pub height: usize,
}

impl Area {
    pub fn contains(&self, (x, y): Point) -> bool {
        (self.x..self.x + self.width).contains(&x) && (self.y..self.y + self.height).contains(&y)
    }
}

/// A column and a row.
pub type Point = (usize, usize);

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Layout {
    pub detail: Detail,
    pub width: usize,
    pub height: usize,
    /// The box of each part, and its name as it fits.
    pub boxes: Vec<Area>,
    pub names: Vec<String>,
    /// The row below each box, if the style has one.
    pub captions: Vec<Area>,
    /// The cells of each link, from the one behind its source to the one before its target. A link to a shared part
    /// has only two cells, one at each end, which carry the sign of that part.
    pub lines: Vec<Vec<Point>>,
    pub shared: Vec<(usize, char)>,
    /// The directions in each cell of a vertical line.
    pub(super) joints: Vec<(Point, u8)>,
}

impl Layout {
    /// The row at which the lines of a part start and end.
    pub fn port(&self, part: usize) -> usize {
        self.boxes[part].y + self.detail.measures(0).port
    }

    /// The sign of a shared part.
    pub fn sign(&self, part: usize) -> Option<char> {
        self.shared.iter().find(|(own, _)| *own == part).map(|(_, sign)| *sign)
    }

    /// For each link, its longest horizontal stretch that no other line shares; a label there cannot be misread.
    pub(crate) fn stretches(&self) -> Vec<&[Point]> {
        let mut lines: foldhash::HashMap<Point, usize> = foldhash::HashMap::default();
        self.lines.iter().flatten().for_each(|cell| *lines.entry(*cell).or_default() += 1);
        self.joints.iter().for_each(|(cell, _)| *lines.entry(*cell).or_default() += 1);
        let longest = |line| <[Point]>::split(line, |cell| lines[cell] > 1).max_by_key(|cells| cells.len());
        self.lines.iter().map(|line| longest(line.as_slice()).unwrap_or_default()).collect_vec()
    }

    /// The item in a cell. Of several links, the one with the nearest end is meant.
    pub fn item_at(&self, cell: Point) -> Option<Item> {
        let within = |areas: &[Area]| areas.iter().position(|area| area.contains(cell)).map(Item::Part);
        let rest = |(i, line): (usize, &Vec<Point>)| Some((line.iter().rev().position(|own| *own == cell)?, i));
        let link = || self.lines.iter().enumerate().filter_map(rest).min().map(|(_, i)| Item::Link(i));
        within(&self.boxes).or_else(|| within(&self.captions)).or_else(link)
    }
}

/// A graph, and what all its layouts have in common.
pub(super) struct Subject<'a> {
    pub whole: &'a Graph,
    /// The graph without the links to shared parts, and the index that each of its links has in the whole.
    pub drawn: Graph,
    links: Vec<usize>,
    shared: Vec<(usize, char)>,
    /// The shared parts that each part calls, as indices of `shared`.
    signs: Vec<Vec<usize>>,
}

impl<'a> Subject<'a> {
    pub(super) fn new(whole: &'a Graph, connectors: bool) -> Self {
        let shared = if connectors { shared::find(whole) } else { Vec::new() };
        let (mut links, mut signs) = (Vec::new(), vec![Vec::new(); whole.parts.len()]);
        for (i, link) in whole.links.iter().enumerate() {
            match shared.iter().position(|(part, _)| *part == link.to) {
                Some(sign) if signs[link.from].contains(&sign) => {}
                Some(sign) => signs[link.from].push(sign),
                None => links.push(i),
            }
        }
        for own in &mut signs {
            own.sort_unstable();
        }
        let drawn = whole.only(&Shown { parts: (0..whole.parts.len()).collect_vec(), links: links.clone() });
        Self { whole, drawn, links, shared, signs }
    }
}

/// The limit for the slots that are moved to save detours.
const MOST_BLOCKED: usize = 4;

/// The rows of a layout and the routes of its lines, which do not depend on the widths of names.
pub(super) struct Sketch<'a> {
    subject: &'a Subject<'a>,
    layers: Layers,
    detail: Detail,
    ports: Vec<usize>,
    tops: Vec<usize>,
    channels: Vec<Channel>,
    labelled: Vec<bool>,
}

impl<'a> Sketch<'a> {
    pub(super) fn new(subject: &'a Subject<'a>, layers: Layers, detail: Detail, m: Measures, rows: usize) -> Self {
        let mut labelled = vec![false; layers.columns.len() + 1];
        // Only calls have labels, and a label goes before the callee.
        for link in subject.drawn.links.iter().filter(|link| link.call().is_some()) {
            labelled[layers.column_of[link.to]] = true;
        }
        // The last rows are used only if the boxes need them.
        let ports = place::ports(&layers, m, rows - rows / 9);
        let mut sketch = Self { subject, layers, detail, ports, tops: Vec::new(), channels: Vec::new(), labelled };
        sketch.channels = sketch.routes();
        sketch.remove_detours(m, rows);
        sketch.tops = sketch.ports[..sketch.layers.parts].iter().map(|port| port - m.port).collect_vec();
        sketch
    }

    fn routes(&self) -> Vec<Channel> {
        let mut pairs = vec![Vec::new(); self.layers.columns.len() + 1];
        for (channel, from, to) in (0..self.layers.chains.len()).flat_map(|link| self.hops(link)) {
            pairs[channel].push((from, to));
        }
        pairs.iter().map(|pairs| Channel::new(pairs)).collect_vec()
    }

    /// Moves slots by a row where that saves a detour. With many detours, the few that could be saved do not matter.
    fn remove_detours(&mut self, m: Measures, rows: usize) {
        let mut slots = Vec::new();
        for (column, channel) in self.layers.columns.iter().zip(&self.channels[1..]) {
            slots.extend(channel.blocked().iter().filter_map(|row| column.iter().find(|s| self.ports[**s] == *row)));
        }
        let few = slots.len() <= MOST_BLOCKED;
        for step in slots.into_iter().filter(|_| few).flat_map(|slot| [(slot, 1), (slot, -1)]) {
            if self.channels.iter().all(|channel| channel.blocked().is_empty()) {
                return;
            }
            let Some(ports) = place::nudged(&self.layers, m, rows, &self.ports, step) else { continue };
            let before = std::mem::replace(&mut self.ports, ports);
            let routes = self.routes();
            if routes.iter().map(Channel::clutter).sum::<usize>() < self.clutter() {
                self.channels = routes;
            } else {
                self.ports = before;
            }
        }
    }

    /// The channels that a link passes, each with the pins at which it enters and leaves.
    fn hops(&self, link: usize) -> impl Iterator<Item = (usize, Pin, Pin)> + '_ {
        let (chain, back) = (&self.layers.chains[link], self.layers.back[link]);
        chain.windows(2).enumerate().map(move |(step, ends)| {
            let (leaves_left, enters_left) = (back && step > 0, !back || step + 2 == chain.len());
            let channel = self.layers.column_of[ends[0]] + usize::from(!leaves_left);
            let pin = |right, slot: usize| Pin { right, row: self.ports[slot] };
            (channel, pin(leaves_left, ends[0]), pin(enters_left, ends[1]))
        })
    }

    pub(super) fn clutter(&self) -> usize {
        self.channels.iter().map(Channel::clutter).sum()
    }

    pub(super) fn height(&self) -> usize {
        let boxes = self.tops.iter().map(|top| top + self.detail.size().0);
        let trunks = self.channels.iter().flat_map(Channel::spans).map(|(_, (_, bottom))| bottom + 1);
        boxes.chain(trunks).chain(self.ports.iter().map(|port| port + 1)).max().unwrap_or(0)
    }

    /// The grid, and the width of each part without its signs.
    fn grid(&self, names: &[String], spacing: Spacing) -> (Grid, Vec<usize>) {
        let mut widths: Vec<usize> = names.iter().map(|name| self.detail.width(name).max(spacing.least)).collect_vec();
        for column in self.layers.columns.iter().filter(|_| spacing.even && self.detail != Detail::Name) {
            let parts = || column.iter().copied().filter(|slot| *slot < self.layers.parts);
            let widest = parts().map(|part| widths[part]).max().unwrap_or(0);
            parts().for_each(|part| widths[part] = widest);
        }
        // A frame carries the signs of connectors; otherwise they follow the name.
        let signs = |own: &Vec<usize>| if self.detail.is_framed() { 0 } else { own.len() };
        let taken: Vec<usize> =
            widths.iter().zip(&self.subject.signs).map(|(width, own)| width + signs(own)).collect_vec();
        let (layers, channels, height) = (&self.layers, &self.channels, self.detail.size().0);
        let content = Content { layers, channels, tops: &self.tops, height, widths: &taken, labelled: &self.labelled };
        (Grid::new(&content, spacing), widths)
    }

    pub(super) fn width(&self, names: &[String], spacing: Spacing) -> usize {
        self.grid(names, spacing).0.width
    }

    pub(super) fn finish(&self, names: &[String], spacing: Spacing) -> Layout {
        let (Subject { whole, links, shared, signs, .. }, detail) = (self.subject, self.detail);
        let (grid, widths) = self.grid(names, spacing);
        let area = |part: usize| {
            let (x, y) = (grid.columns[self.layers.column_of[part]], self.tops[part]);
            let (width, height) = if detail.is_framed() { (widths[part], detail.size().0) } else { (0, 1) };
            Area { x, y, width: width.max(names[part].width() + 2), height }
        };
        let boxes: Vec<Area> = (0..whole.parts.len()).map(area).collect_vec();
        let caption = |(area, width): (&Area, &usize)| Area { y: area.y + 1, width: *width, ..*area };
        let captions = boxes.iter().zip(&widths).filter(|_| detail == Detail::Caption).map(caption).collect_vec();
        let line = |(i, link): (usize, &super::Link)| {
            let (from, end) = (boxes[link.from], (boxes[link.to].x - 1, self.ports[link.to]));
            let Ok(drawn) = links.binary_search(&i) else {
                let place = signs[link.from].iter().position(|sign| shared[*sign].0 == link.to).unwrap_or(0);
                let x = if detail.is_framed() { from.x + from.width - 2 - place } else { from.x + from.width + place };
                return vec![(x, from.y + from.height - 1), end];
            };
            let mut cells = vec![(from.x + from.width, self.ports[link.from])];
            for (channel, from, to) in self.hops(drawn) {
                for (track, row) in self.channels[channel].bends(from, to) {
                    extend(&mut cells, (grid.track(channel, track), row));
                }
            }
            extend(&mut cells, end);
            cells
        };
        let lines = whole.links.iter().enumerate().map(line).collect_vec();
        let mut joints = Vec::new();
        for (i, channel) in self.channels.iter().enumerate() {
            joints.extend(channel.joints().into_iter().map(|(track, row, ways)| ((grid.track(i, track), row), ways)));
        }
        let (width, height, names, shared) = (grid.width, self.height(), names.to_vec(), shared.clone());
        Layout { detail, width, height, boxes, names, captions, lines, shared, joints }
    }
}

/// Continues a line to a cell in the same row or column.
fn extend(cells: &mut Vec<Point>, to: Point) {
    let towards = |at: usize, to: usize| at + usize::from(at < to) - usize::from(at > to);
    while let Some((x, y)) = cells.last().copied().filter(|last| *last != to) {
        cells.push(if x == to.0 { (x, towards(y, to.1)) } else { (towards(x, to.0), y) });
    }
}
