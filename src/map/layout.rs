//! The places of boxes and lines, in as much detail as fits.

use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use super::graph::{Graph, Item};
use super::layers::Layers;
use super::place::{self, Measures};
use super::route::{Channel, Pin};

/// How much a box shows, the least first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// The name in brackets.
    #[default]
    Name,
    /// The name and a percentage in brackets.
    Line,
    /// A frame around one, two or three rows.
    Small,
    Medium,
    Large,
}

impl Detail {
    /// The height of a box, the cells that it needs beside its name, and its least width.
    fn size(self) -> (usize, usize, usize) {
        match self {
            Self::Name => (1, 2, 3),
            Self::Line => (1, 7, 8),
            Self::Small => (3, 4, 12),
            Self::Medium => (4, 4, 16),
            Self::Large => (5, 4, 18),
        }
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
    /// The cells of each link, from the one behind its source to the one before its target.
    pub lines: Vec<Vec<Point>>,
    /// Whether lines and arrowheads touch, because there was no room between them.
    crowded: bool,
    /// The directions in each cell of a vertical line.
    pub(super) joints: Vec<(Point, u8)>,
}

/// Stands for the omitted part of a name.
pub(super) const OMITTED: char = '\u{2026}';

/// Names up to this width are shown whole if there is room.
const WHOLE: usize = 28;

/// Narrower names are hard to recognise, so the view scrolls instead.
const SHORT: usize = 15;

/// The cells for the label of a link.
const LABEL: usize = 6;

/// The styles to try, the best first: detail and the limit for names.
const STYLES: [(Detail, usize); 10] = [
    (Detail::Large, WHOLE),
    (Detail::Medium, WHOLE),
    (Detail::Medium, SHORT),
    (Detail::Small, WHOLE),
    (Detail::Small, SHORT),
    (Detail::Line, WHOLE),
    (Detail::Line, SHORT),
    (Detail::Name, WHOLE),
    (Detail::Name, SHORT),
    (Detail::Name, 10),
];

/// With at most this many parts, very short names are still recognised.
const FEW: usize = 12;

impl Layout {
    /// The most detailed layout within `room`, in cells and rows. If none fits, it is larger than the room.
    pub fn fit(graph: &Graph, room: (usize, usize)) -> Self {
        let fits = |layout: &Self| layout.width <= room.0 && layout.height <= room.1;
        let mut known: Vec<((usize, bool), Layers)> = Vec::new();
        let is_linked = |part| graph.links.iter().any(|link| link.from == part || link.to == part);
        let all_linked = (0..graph.parts.len()).all(is_linked);
        let tiny = (4..10).rev().filter(|_| graph.parts.len() <= FEW).map(|limit| (Detail::Name, limit));
        for (detail, limit) in STYLES.into_iter().chain(tiny) {
            let names = names(graph, limit);
            // Three rows of values are a luxury that does not justify crowding.
            let ways = [(1, false), (0, false), (0, true)];
            for (gap, wrap) in ways.into_iter().take(if detail == Detail::Large { 1 } else { 3 }) {
                let (m, spare) = (measures(detail, gap), if wrap { room.1 / 8 + 1 } else { 0 });
                let rows = (room.1.saturating_sub(spare) + gap) / (m.height + gap);
                let key = (if wrap || !all_linked { rows } else { 0 }, wrap);
                let at = known.iter().position(|(other, _)| *other == key).unwrap_or(known.len());
                if at == known.len() {
                    known.push((key, Layers::new(graph, key.0, wrap)));
                }
                let layers = &known[at].1;
                let width: usize = widths(layers, &names, detail).iter().map(|width| width + 2).sum();
                if place::least_height(layers, m) <= room.1 && width <= room.0 + 2 {
                    let layout = Self::new(graph, layers, &names, (detail, m), room);
                    if fits(&layout) && (!layout.crowded || limit < WHOLE && detail == Detail::Name) {
                        return layout;
                    }
                }
            }
        }
        let (layers, m) = (Layers::new(graph, room.1.max(4), false), measures(Detail::Name, 0));
        Self::new(graph, &layers, &names(graph, SHORT), (Detail::Name, m), room)
    }

    /// A layout for a page of any size, with room for labels and for the given title of each part.
    pub(crate) fn spacious(graph: &Graph, titles: &[String], detail: Detail) -> Self {
        let (layers, m) = (Layers::new(graph, 8, false), measures(detail, 1));
        let rows = place::least_height(&layers, m) * 5 / 4;
        Self::new(graph, &layers, titles, (detail, m), (usize::MAX, rows))
    }

    fn new(graph: &Graph, layers: &Layers, names: &[String], (detail, m): (Detail, Measures), room: Point) -> Self {
        let ports = place::ports(layers, m, room.1);
        // Channel `i` is left of column `i`.
        let hop = |link: usize, step: usize| {
            let chain = &layers.chains[link];
            let (from, to, back) = (chain[step], chain[step + 1], layers.back[link]);
            let (leaves_left, enters_left) = (back && step > 0, !back || step + 2 == chain.len());
            let channel = layers.column_of[from] + usize::from(!leaves_left);
            (channel, Pin { right: leaves_left, row: ports[from] }, Pin { right: enters_left, row: ports[to] })
        };
        let hops = |link: usize| (0..layers.chains[link].len() - 1).map(move |step| hop(link, step));
        let mut pairs = vec![Vec::new(); layers.columns.len() + 1];
        for (channel, from, to) in (0..graph.links.len()).flat_map(hops) {
            pairs[channel].push((from, to));
        }
        let channels: Vec<Channel> = pairs.iter().map(|pairs| Channel::new(pairs)).collect();
        let widths = widths(layers, names, detail);
        // Only calls have labels, and a label goes before the callee.
        let mut labelled = vec![false; channels.len()];
        for link in graph.links.iter().filter(|link| link.call().is_some() || detail < Detail::Small) {
            labelled[layers.column_of[link.to]] = true;
        }
        let grid = Grid::new(&channels, &widths, &labelled, room.0);
        let area = |part: usize| {
            let column = layers.column_of[part];
            let width = if detail == Detail::Name { names[part].width() + 2 } else { widths[column] };
            Area { x: grid.columns[column], y: ports[part] - m.port, width, height: m.height }
        };
        let boxes: Vec<Area> = (0..graph.parts.len()).map(area).collect();
        let line = |(i, link): (usize, &super::Link)| {
            let (from, to) = (boxes[link.from], boxes[link.to]);
            let mut cells = vec![(from.x + from.width, ports[link.from])];
            for (channel, from, to) in hops(i) {
                for (track, row) in channels[channel].bends(from, to) {
                    extend(&mut cells, (grid.track(channel, track), row));
                }
            }
            extend(&mut cells, (to.x - 1, ports[link.to]));
            cells
        };
        let lines: Vec<Vec<Point>> = graph.links.iter().enumerate().map(line).collect();
        let mut joints = Vec::new();
        for (i, channel) in channels.iter().enumerate() {
            joints.extend(channel.joints().into_iter().map(|(track, row, ways)| ((grid.track(i, track), row), ways)));
        }
        let rows = boxes.iter().map(|area| area.y + area.height).chain(lines.iter().flatten().map(|cell| cell.1 + 1));
        let height = rows.max().unwrap_or(0);
        Self { detail, crowded: grid.pitch < 2, width: grid.width, height, boxes, names: names.to_vec(), lines, joints }
    }

    /// The row at which the lines of a part start and end.
    pub fn port(&self, part: usize) -> usize {
        self.boxes[part].y + measures(self.detail, 0).port
    }

    /// For each link, its longest horizontal stretch that no other line shares; a label there cannot be misread.
    pub(crate) fn stretches(&self) -> Vec<&[Point]> {
        let mut lines: foldhash::HashMap<Point, usize> = foldhash::HashMap::default();
        self.lines.iter().flatten().for_each(|cell| *lines.entry(*cell).or_default() += 1);
        self.joints.iter().for_each(|(cell, _)| *lines.entry(*cell).or_default() += 1);
        let longest = |line| <[Point]>::split(line, |cell| lines[cell] > 1).max_by_key(|cells| cells.len());
        self.lines.iter().map(|line| longest(line.as_slice()).unwrap_or_default()).collect()
    }

    /// The item in a cell. Of several links, the one with the nearest end is meant.
    pub fn item_at(&self, cell: Point) -> Option<Item> {
        let part = self.boxes.iter().position(|area| area.contains(cell)).map(Item::Part);
        let rest = |(i, line): (usize, &Vec<Point>)| Some((line.iter().rev().position(|own| *own == cell)?, i));
        part.or_else(|| self.lines.iter().enumerate().filter_map(rest).min().map(|(_, i)| Item::Link(i)))
    }
}

/// The horizontal positions of columns and tracks.
struct Grid {
    /// The left edge of each column, and the first track of each channel.
    columns: Vec<usize>,
    tracks: Vec<usize>,
    /// The distance between two tracks.
    pitch: usize,
    width: usize,
}

impl Grid {
    /// Spare cells separate the tracks first, and then make room for labels.
    fn new(channels: &[Channel], widths: &[usize], labelled: &[bool], room: usize) -> Self {
        let build = |pitch: usize, spare: usize| {
            let mut grid = Self { columns: Vec::new(), tracks: Vec::new(), pitch, width: 0 };
            for (i, channel) in channels.iter().enumerate() {
                let inner = i > 0 && i < widths.len();
                grid.tracks.push(grid.width + usize::from(i > 0));
                grid.width += match channel.tracks() {
                    0 if i == widths.len() => 0,
                    0 => 1 + usize::from(inner),
                    tracks => usize::from(i > 0) + (tracks - 1) * pitch + 1 + usize::from(i < widths.len()),
                };
                grid.width += if inner { spare.min(if labelled[i] { usize::MAX } else { 2 }) } else { 0 };
                grid.columns.push(grid.width);
                grid.width += widths.get(i).unwrap_or(&0);
            }
            grid
        };
        let roomy = (2..=LABEL + 1).rev().map(|spare| (2, spare)).chain([(2, 1), (1, 1)]);
        roomy.map(|(pitch, spare)| build(pitch, spare)).find(|grid| grid.width <= room).unwrap_or_else(|| build(1, 0))
    }

    fn track(&self, channel: usize, track: usize) -> usize {
        self.tracks[channel] + track * self.pitch
    }
}

fn measures(detail: Detail, gap: usize) -> Measures {
    let height = detail.size().0;
    Measures { height, port: (height - 1) / 2, gap }
}

fn widths(layers: &Layers, names: &[String], detail: Detail) -> Vec<usize> {
    let (_, around, least) = detail.size();
    let widest = |column: &Vec<usize>| column.iter().filter_map(|slot| names.get(*slot)).map(|n| n.width()).max();
    layers.columns.iter().map(|column| least.max(widest(column).unwrap_or(0) + around)).collect()
}

/// Continues a line to a cell in the same row or column.
fn extend(cells: &mut Vec<Point>, to: Point) {
    let towards = |at: usize, to: usize| at + usize::from(at < to) - usize::from(at > to);
    while let Some((x, y)) = cells.last().copied().filter(|last| *last != to) {
        cells.push(if x == to.0 { (x, towards(y, to.1)) } else { (towards(x, to.0), y) });
    }
}

/// The names within a limit. Below [`WHOLE`] they lose a closing "service", unless that makes two of them equal.
fn names(graph: &Graph, limit: usize) -> Vec<String> {
    let name = |part: &super::Part| {
        let stem = part.name().strip_suffix("service").map(|stem| stem.trim_end_matches(['-', '_']));
        let is_unique = |stem: &&str| !stem.is_empty() && graph.parts.iter().all(|other| other.name() != *stem);
        shorten(stem.filter(|_| limit < WHOLE).filter(is_unique).unwrap_or(part.name()), limit)
    };
    graph.parts.iter().map(name).collect()
}

/// Omits the middle of a long name, because names of one family differ at their start or at their end.
fn shorten(name: &str, limit: usize) -> String {
    fn within(letters: impl Iterator<Item = char>, mut cells: usize) -> Vec<char> {
        letters.take_while(|c| cells.checked_sub(c.width().unwrap_or(0)).map(|rest| cells = rest).is_some()).collect()
    }
    if name.width() <= limit {
        return name.to_owned();
    }
    let tail = (limit - 1) / 3;
    let (start, end) = (within(name.chars(), limit - 1 - tail), within(name.chars().rev(), tail));
    start.into_iter().chain([OMITTED]).chain(end.into_iter().rev()).collect()
}
