//! Draws the lines with their arrowheads, marks and labels.

use foldhash::HashMap;
use unicode_width::UnicodeWidthStr;

use super::Painter;
use crate::collect::CollectVec;
use crate::evaluation::map::graph::{Item, LinkKind};
use crate::evaluation::map::layout::Point;
use crate::evaluation::map::look::{Label, Mark, Tone};
use crate::evaluation::map::pen::nth;
use crate::evaluation::map::route::{DOWN, LEFT, RIGHT, UP};
use crate::order::Order;

/// More marks on lines hide the lines.
const MOST_MARKS: usize = 6;

/// With more links, labels within the lines hide them.
const MOST_INLINE: usize = 24;

/// The lines in one cell.
#[derive(Clone, Copy)]
pub(super) struct Stroke {
    ways: u8,
    tone: Tone,
    solid: bool,
    links: usize,
}

pub(super) type Strokes = HashMap<Point, Stroke>;

/// The directions in which a line leaves each of its cells.
fn directions(line: &[Point]) -> impl Iterator<Item = (Point, u8)> + '_ {
    let towards = |from: Point, to: Point| match (to.0.cmp(&from.0), to.1 < from.1) {
        (std::cmp::Ordering::Less, _) => LEFT,
        (std::cmp::Ordering::Greater, _) => RIGHT,
        (_, true) => UP,
        (_, false) => DOWN,
    };
    line.iter().enumerate().map(move |(i, cell)| {
        let before = i.checked_sub(1).map_or(LEFT, |i| towards(*cell, line[i]));
        (*cell, before | line.get(i + 1).map_or(RIGHT, |next| towards(*cell, *next)))
    })
}

impl Painter<'_> {
    fn tone_of(&self, link: usize) -> Tone {
        let label = &self.look.labels[link];
        let marked = label.mark.filter(|mark| *mark == Mark::Error).map(Mark::tone);
        if self.is_chosen(link) { Tone::Accent } else { label.tone.or(marked).unwrap_or(Tone::Muted) }
    }

    /// The links that are drawn as lines.
    fn drawn(&self) -> Vec<usize> {
        (0..self.graph.links.len()).filter(|link| self.connector(*link).is_none()).collect_vec()
    }

    pub(super) fn lines(&mut self) -> Strokes {
        let joints: HashMap<Point, u8> = self.layout.joints.iter().copied().collect();
        let mut strokes = Strokes::default();
        for link in self.drawn() {
            let (tone, kind) = (self.tone_of(link), self.graph.links[link].kind);
            for (cell, own) in directions(&self.layout.lines[link]) {
                let ways = joints.get(&cell).copied().unwrap_or(own);
                let stroke = strokes.entry(cell).or_insert(Stroke { ways, tone: Tone::Muted, solid: false, links: 0 });
                stroke.links += 1;
                // A line that passes below a trunk is hidden there, and leaves it its colour.
                if own & ways == own {
                    stroke.tone = stroke.tone.max(tone);
                    stroke.solid |= matches!(kind, LinkKind::Call | LinkKind::Data);
                }
            }
        }
        for (cell, stroke) in &strokes {
            let letter = match stroke.ways {
                ways if !stroke.solid && ways == LEFT | RIGHT => self.pen.dashed[0],
                ways if !stroke.solid && ways == UP | DOWN => self.pen.dashed[1],
                ways => nth(self.pen.light, usize::from(ways)),
            };
            self.canvas.set(*cell, letter, stroke.tone);
        }
        if let Some(Item::Link(link)) = self.selected
            && self.connector(link).is_none()
        {
            for (cell, ways) in directions(&self.layout.lines[link]) {
                self.canvas.set(cell, nth(self.pen.heavy, usize::from(ways)), Tone::Accent);
            }
        }
        strokes
    }

    /// The arrowheads, and the signs of connectors.
    pub(super) fn ends(&mut self, strokes: &Strokes) {
        let mut links: Vec<usize> = (0..self.graph.links.len()).collect_vec();
        links.order_by_key(|link| self.tone_of(*link));
        for link in links {
            let (line, tone) = (&self.layout.lines[link], self.tone_of(link));
            let Some((first, last)) = line.first().zip(line.last()) else { continue };
            if let Some(sign) = self.connector(link) {
                let tone = tone.max(Tone::Plain);
                let own = if self.selected == Some(Item::Link(link)) { Tone::Selected } else { tone };
                self.canvas.set(*first, sign, own);
                self.canvas.set(*last, sign, tone);
            } else {
                self.canvas.set(*last, self.pen.arrow, strokes.get(last).map_or(tone, |stroke| stroke.tone));
            }
        }
    }

    /// Among many marks on lines, only errors are drawn; selecting a part lists the others.
    pub(super) fn labels(&mut self, strokes: &Strokes) {
        let many = self.look.labels.iter().filter(|label| label.mark.is_some()).count() > MOST_MARKS;
        let stretches = self.layout.stretches();
        let signs = (0..self.graph.links.len()).filter(|link| self.connector(*link).is_some());
        let signs: Vec<Point> = signs.filter_map(|link| self.layout.lines[link].first().copied()).collect_vec();
        for link in self.drawn() {
            let (label, line) = (&self.look.labels[link], &self.layout.lines[link]);
            // The first cell can carry the sign of a connector, and the last one has the arrowhead.
            let mut stretch = stretches[link];
            while let [first, rest @ ..] = stretch
                && signs.contains(first)
            {
                stretch = rest;
            }
            let mut open = line.last().and_then(|end| stretch.strip_suffix(&[*end])).unwrap_or(stretch);
            if self.layout.detail.is_framed() {
                self.beside(label, stretch, strokes);
            } else if self.graph.links.len() <= MOST_INLINE {
                open = self.inline(label, open);
            }
            let Some(mark) = label.mark.filter(|mark| !many || *mark == Mark::Error) else { continue };
            let is_own = |cell: &&Point| strokes.get(cell).is_some_and(|s| s.links == 1 && s.ways == UP | DOWN);
            let is_level = |cell: &&Point| strokes.get(cell).is_some_and(|s| s.ways == LEFT | RIGHT);
            let before_arrow = line.iter().rev().nth(1).filter(is_level);
            // Only an error is worth an arrowhead.
            let on_arrow = line.last().filter(|_| mark == Mark::Error);
            let middle = open.get(open.len() / 2);
            if let Some(cell) = middle.or_else(|| line.iter().rfind(is_own)).or(before_arrow).or(on_arrow) {
                self.canvas.set(*cell, self.pen.sign(mark), mark.tone());
            }
        }
    }

    /// Writes the texts of a label above and below a stretch, where there is room.
    fn beside(&mut self, label: &Label, stretch: &[Point], strokes: &Strokes) {
        let Some((left, y)) = stretch.iter().min().copied() else { return };
        for (text, row) in label.texts.iter().zip([y.checked_sub(1), Some(y + 1)]) {
            let (Some(row), Some(spare)) = (row, stretch.len().checked_sub(text.width() + 1)) else { continue };
            let at = (left + spare.div_ceil(2), row);
            // Next to another line, the text could belong to either.
            let beyond = (2 * row).checked_sub(y).and_then(|beyond| strokes.get(&(at.0, beyond)));
            if self.canvas.is_free(at, text.width()) && (row < y || beyond.is_none()) {
                self.write(at, text, text_tone(label));
            }
        }
    }

    /// Writes a label into a stretch, or its last text if only that fits. Returns the cells behind it.
    fn inline<'s>(&mut self, label: &Label, stretch: &'s [Point]) -> &'s [Point] {
        let whole = label.texts.join(" ");
        let fits = |text: &&str| !text.is_empty() && text.width() + 2 <= stretch.len();
        let is_forward = stretch.first() < stretch.last();
        let Some(text) = [whole.trim(), &label.texts[1]].into_iter().find(fits).filter(|_| is_forward) else {
            return stretch;
        };
        let start = (stretch.len() - text.width()) / 2;
        self.write(stretch[start], text, text_tone(label));
        &stretch[start + text.width()..]
    }
}

fn text_tone(label: &Label) -> Tone {
    label.tone.filter(|tone| *tone != Tone::Plain).unwrap_or(Tone::Muted)
}
