//! Chooses the most detailed style in which a graph fits into a room.

use super::columns::{self, Walk};
use super::graph::Graph;
use super::grid::Spacing;
use super::layers::{Choices, Layers};
use super::layout::{Detail, Layout, Point, Sketch, Subject};
use super::names::{self, STEM, WHOLE};
use super::place;
use crate::collect::CollectVec;
use crate::order::Order;

/// The styles to try, the best first: the detail, and the shortest limit for names that it is worth.
const WITH_VALUES: &[(Detail, usize)] =
    &[(Detail::Large, WHOLE), (Detail::Medium, STEM), (Detail::Small, 16), (Detail::Caption, 12), (Detail::Name, 12)];
const WITHOUT_VALUES: &[(Detail, usize)] = &[(Detail::Small, STEM), (Detail::Plate, 14), (Detail::Name, 12)];

const LIMITS: [usize; 13] = [WHOLE, STEM, 20, 16, 14, 13, 12, 10, 8, 7, 6, 5, 4];

/// With at most this many parts, very short names are still recognised; with more, the view scrolls instead.
const FEW: usize = 12;

/// With more parts, separate lanes take too many rows.
const APART: usize = 16;

/// The limit for names in a view that scrolls.
const SCROLLED: usize = 20;

/// The spare cells that a label needs.
const LABEL: usize = 7;

/// The width of a box whose row has a blank on each side.
const PADDED: usize = 14;

const TIGHT: Spacing = Spacing { even: false, pitch: 2, spare: 0, least: 0 };

/// The free rows between boxes, and whether a full column continues in the next one; the best first.
const WAYS: [(usize, bool); 3] = [(1, false), (0, false), (0, true)];

impl Layout {
    /// The most detailed layout within `room`, in cells and rows. If none fits, it is larger than the room.
    pub fn fit(graph: &Graph, room: Point) -> Self {
        Self::keeping(graph, room, &[])
    }

    /// Like [`Self::fit`] after a change to a graph: the parts stay in the order that they have in this layout of it.
    #[must_use]
    pub fn refit(&self, old: &Graph, graph: &Graph, room: Point) -> Self {
        let row = |part: &super::Part| Some(self.port(old.parts.iter().position(|own| own.path == part.path)?));
        Self::keeping(graph, room, &graph.parts.iter().map(row).collect_vec())
    }

    fn keeping(graph: &Graph, room: Point, before: &[Option<usize>]) -> Self {
        let subject = Subject::new(graph, true);
        let (mut plain, folded) = (Search::new(&subject, Vec::new(), room, before), columns::folds(&subject.drawn));
        let mut folded = (!folded.is_empty()).then(|| Search::new(&subject, folded, room, before));
        let styles = if graph.has_values { WITH_VALUES } else { WITHOUT_VALUES };
        let last = (graph.parts.len() <= FEW).then_some((Detail::Name, 0));
        let found = styles.iter().copied().chain(last).find_map(|(detail, shortest)| {
            // Whole names are worth a fold.
            let whole = folded.as_mut().and_then(|f| plain.style(detail, STEM).or_else(|| f.style(detail, shortest)));
            whole.or_else(|| plain.style(detail, shortest))
        });
        found.unwrap_or_else(|| folded.unwrap_or(plain).scrolled())
    }

    /// A layout for a page of any size, with every line, with room for labels and for the given title of each part.
    pub(crate) fn spacious(graph: &Graph, titles: &[String], detail: Detail) -> Self {
        let (subject, m) = (Subject::new(graph, false), detail.measures(1));
        let sketch = |apart| {
            let layers = Layers::new(graph, &[], Choices { wrap: None, apart }, &[]).completed(8);
            let rows = place::least_height(&layers, m) * 3 / 2;
            Sketch::new(&subject, layers, detail, m, rows)
        };
        let clearer = std::cmp::min_by_key(sketch(false), sketch(true), Sketch::clutter);
        clearer.finish(titles, Spacing { even: true, spare: LABEL, ..TIGHT })
    }
}

/// The search for a style. The steps that several styles share are calculated once.
struct Search<'a> {
    subject: &'a Subject<'a>,
    folded: Vec<usize>,
    columns: Vec<usize>,
    room: Point,
    /// The rows of the parts in an earlier layout.
    before: &'a [Option<usize>],
    layers: Vec<(Choices, Layers)>,
    names: Vec<Vec<String>>,
}

impl<'a> Search<'a> {
    fn new(subject: &'a Subject<'a>, folded: Vec<usize>, room: Point, before: &'a [Option<usize>]) -> Self {
        let columns = Walk::new(&subject.drawn, &folded).columns(&subject.drawn);
        Self { subject, folded, columns, room, before, layers: Vec::new(), names: Vec::new() }
    }

    /// The names within a limit, given by its index.
    fn names(&mut self, limit: usize) -> &[String] {
        while self.names.len() <= limit {
            self.names.push(names::within(self.subject.whole, LIMITS[self.names.len()]));
        }
        &self.names[limit]
    }

    fn layers(&mut self, choices: Choices) -> &Layers {
        let at = self.layers.iter().position(|(other, _)| *other == choices).unwrap_or(self.layers.len());
        if at == self.layers.len() {
            self.layers.push((choices, Layers::new(&self.subject.drawn, &self.folded, choices, self.before)));
        }
        &self.layers[at].1
    }

    /// The width of the widest chain of parts, below which no layout gets.
    fn least_width(&self, detail: Detail, names: &[String]) -> usize {
        let column = &self.columns;
        let mut links = self.subject.drawn.links.iter().filter(|l| column[l.from] < column[l.to]).collect_vec();
        links.order_by_key(|link| column[link.from]);
        let own: Vec<usize> = names.iter().map(|name| detail.width(name)).collect_vec();
        let mut right = own.clone();
        for link in links {
            right[link.to] = right[link.to].max(right[link.from] + 2 + own[link.to]);
        }
        right.into_iter().max().map_or(0, |widest| widest + 1)
    }

    /// The clearest rows and lines of a style, if they fit.
    fn sketch(&mut self, detail: Detail, (gap, wrap): (usize, bool)) -> Option<Sketch<'a>> {
        let (subject, m, room) = (self.subject, detail.measures(gap), self.room.1);
        let rows = (room.saturating_sub(if wrap { room / 8 + 1 } else { 0 }) + gap) / (m.height + gap);
        let crossings = self.layers(Choices::default()).crossings;
        // Wrapping tangles lines that cross already, and captions show as much as small boxes without it.
        let is_needless = detail == Detail::Small && subject.whole.has_values;
        if wrap && (crossings > 0 || is_needless) && detail != Detail::Name {
            return None;
        }
        let mut sketch = |apart| {
            let layers = self.layers(Choices { wrap: wrap.then_some(rows), apart }).completed(rows);
            let fits = place::least_height(&layers, m) <= room;
            fits.then(|| Sketch::new(subject, layers, detail, m, room)).filter(|own| own.height() <= room)
        };
        let shared = sketch(false)?;
        let apart = (crossings > 0 && subject.whole.parts.len() <= APART).then(|| sketch(true)).flatten();
        Some(apart.filter(|apart| apart.clutter() < shared.clutter()).unwrap_or(shared))
    }

    fn style(&mut self, detail: Detail, shortest: usize) -> Option<Layout> {
        let cells = self.room.0;
        // Three rows of values do not justify crowding.
        let ways = WAYS.into_iter().filter(|(gap, _)| *gap > 0 || detail != Detail::Large);
        // Lines that touch are the last resort.
        let tight = Spacing { pitch: if shortest == 0 { 1 } else { 2 }, ..TIGHT };
        let mut sketches: Vec<Option<Sketch<'_>>> = Vec::new();
        for limit in (0..LIMITS.len()).take_while(|i| LIMITS[*i] >= shortest) {
            let names = self.names(limit).to_vec();
            if limit > 0 && names == self.names[limit - 1] || self.least_width(detail, &names) > cells {
                continue;
            }
            for (i, way) in ways.clone().enumerate() {
                if i == sketches.len() {
                    sketches.push(self.sketch(detail, way));
                }
                if let Some(sketch) = sketches[i].as_ref().filter(|sketch| sketch.width(&names, tight) <= cells) {
                    let names = self.restored(sketch, names, tight);
                    return Some(self.spaced(sketch, &names, detail, tight));
                }
            }
        }
        None
    }

    /// The names with all those whole again that do not make the map too wide.
    fn restored(&mut self, sketch: &Sketch<'_>, mut names: Vec<String>, spacing: Spacing) -> Vec<String> {
        let stems = self.names(1).to_vec();
        for (i, stem) in stems.into_iter().enumerate() {
            if names[i].contains(names::OMITTED) {
                let short = std::mem::replace(&mut names[i], stem);
                if sketch.width(&names, spacing) > self.room.0 {
                    names[i] = short;
                }
            }
        }
        names
    }

    /// The layout with the best spacing that fits. Room for a mark comes before even widths, and those before labels.
    fn spaced(&self, sketch: &Sketch<'_>, names: &[String], detail: Detail, tight: Spacing) -> Layout {
        let with =
            |even, least, spare| (spare..=LABEL).rev().map(move |spare| Spacing { even, spare, least, pitch: 2 });
        let padded = with(true, PADDED, 2).filter(|_| detail == Detail::Small);
        let mut all = padded.chain(with(true, 0, if detail.is_framed() { 1 } else { 3 })).chain(with(false, 0, 0));
        sketch.finish(names, all.find(|spacing| sketch.width(names, *spacing) <= self.room.0).unwrap_or(tight))
    }

    /// A layout that is larger than the room, if possible only in its width.
    fn scrolled(mut self) -> Layout {
        let (detail, m, rows) = (Detail::Name, Detail::Name.measures(0), self.room.1.max(4));
        let sketch = WAYS.into_iter().filter(|(_, wrap)| !wrap).find_map(|way| self.sketch(detail, way));
        let sketch = sketch.unwrap_or_else(|| {
            let layers = self.layers(Choices::default()).completed(rows);
            // Some further rows let the lines run straight.
            let rows = place::least_height(&layers, m) * 3 / 2;
            Sketch::new(self.subject, layers, detail, m, rows)
        });
        self.spaced(&sketch, &names::within(self.subject.whole, SCROLLED), detail, TIGHT)
    }
}
