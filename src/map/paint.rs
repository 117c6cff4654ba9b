//! Draws a layout with characters. Kinds, marks and the selected link differ in their shapes, so colour is optional.

use foldhash::HashMap;
use unicode_width::UnicodeWidthStr;

use super::canvas::Canvas;
use super::graph::{Graph, Item, Kind, LinkKind};
use super::layout::{Area, Detail, Layout, OMITTED, Point};
use super::look::{Card, Look, Mark, Row, Tone};
use super::route::{DOWN, LEFT, RIGHT, UP};

/// The characters of one character set.
struct Pen {
    /// Lines by their directions.
    light: &'static str,
    heavy: &'static str,
    /// Horizontal and vertical.
    dashed: [char; 2],
    arrow: char,
    error: char,
    /// The filled and the empty part of a bar.
    bar: [char; 2],
    /// For each kind: the four corners, the horizontal and the vertical side.
    frames: [&'static str; 5],
    /// The replacements for characters in texts.
    plain: &'static [(char, char)],
}

const UNICODE: Pen = Pen {
    light: " │││─┘┐┤─└┌├─┴┬┼",
    heavy: " ┃┃┃━┛┓┫━┗┏┣━┻┳╋",
    dashed: ['┄', '┊'],
    arrow: '▸',
    error: '✗',
    bar: ['█', '░'],
    frames: ["┌┐└┘─│", "┌┐└┘╌╎", "╒╕╘╛═│", "╭╮╰╯─│", "╓╖╙╜─║"],
    plain: &[],
};

const ASCII: Pen = Pen {
    light: " |||-+++-+++-+++",
    heavy: " ###=###=###=###",
    dashed: ['.', ':'],
    arrow: '>',
    error: 'x',
    bar: ['#', '.'],
    frames: ["++++-|", "++++.:", "++++=|", "/\\\\/-|", "++++-H"],
    plain: &[(OMITTED, '~'), ('●', '*'), ('◆', '@'), ('○', 'o')],
};

/// The brackets of each kind in a box of one row.
const BRACKETS: [[char; 2]; 5] = [['[', ']'], ['{', '}'], ['(', ')'], ['<', '>'], ['|', '|']];

/// More marks on lines hide the lines.
const MOST_MARKS: usize = 6;

fn nth(letters: &str, i: usize) -> char {
    letters.chars().nth(i).unwrap_or(' ')
}

/// Explains the shapes of the kinds that a graph has; empty if it has only one.
pub(crate) fn legend(graph: &Graph, detail: Detail, unicode: bool) -> String {
    let shape = |kind: Kind| {
        let frame = if unicode { UNICODE.frames } else { ASCII.frames }[kind as usize];
        let [left, right] = BRACKETS[kind as usize];
        match detail {
            Detail::Name | Detail::Line => format!("{left}{}{right}", kind.word()),
            _ => format!("{}{}{} {}", nth(frame, 0), nth(frame, 4), nth(frame, 1), kind.word()),
        }
    };
    let kinds: Vec<Kind> = Kind::ALL.into_iter().filter(|kind| graph.parts.iter().any(|p| p.kind == *kind)).collect();
    if kinds.len() < 2 { String::new() } else { kinds.into_iter().map(shape).collect::<Vec<_>>().join("  ") }
}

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

/// The lines in one cell.
#[derive(Clone, Copy)]
struct Stroke {
    ways: u8,
    tone: Tone,
    solid: bool,
    links: usize,
}

struct Painter<'a> {
    canvas: Canvas,
    pen: &'a Pen,
    graph: &'a Graph,
    layout: &'a Layout,
    look: &'a Look,
}

/// Draws the boxes and lines of a graph.
pub fn paint(graph: &Graph, layout: &Layout, look: &Look, selected: Option<Item>, unicode: bool) -> Canvas {
    let pen = if unicode { &UNICODE } else { &ASCII };
    let mut painter = Painter { canvas: Canvas::new(layout.width, layout.height), pen, graph, layout, look };
    let all: Vec<usize> = (0..graph.links.len()).collect();
    let mut strokes = painter.strokes(&all, None);
    for (cell, ways) in &layout.joints {
        strokes.entry(*cell).and_modify(|stroke| stroke.ways = *ways);
    }
    painter.lines(&strokes, pen.light);
    let is_chosen = |i: &usize| match selected {
        Some(Item::Part(part)) => graph.links[*i].from == part || graph.links[*i].to == part,
        other => other == Some(Item::Link(*i)),
    };
    let chosen: Vec<usize> = all.iter().copied().filter(is_chosen).collect();
    let letters = if matches!(selected, Some(Item::Link(_))) { pen.heavy } else { pen.light };
    painter.lines(&painter.strokes(&chosen, Some(Tone::Accent)), letters);
    for part in 0..graph.parts.len() {
        painter.part(part, selected == Some(Item::Part(part)));
    }
    for link in all {
        let tone = layout.lines[link].last().and_then(|end| strokes.get(end)).map_or(Tone::Muted, |s| s.tone);
        let is_end = |other: &usize| graph.links[*other].to == graph.links[link].to;
        painter.arrow(link, if chosen.iter().any(is_end) { Tone::Accent } else { tone });
    }
    let many = look.labels.iter().filter(|label| label.mark.is_some()).count() > MOST_MARKS;
    for (link, stretch) in layout.stretches().into_iter().enumerate() {
        painter.label(link, stretch, many, &strokes);
    }
    painter.canvas
}

impl Painter<'_> {
    fn strokes(&self, links: &[usize], tone: Option<Tone>) -> HashMap<Point, Stroke> {
        let mut strokes: HashMap<Point, Stroke> = HashMap::default();
        for &link in links {
            let label = &self.look.labels[link];
            let marked = label.mark.filter(|mark| *mark == Mark::Error).map(Mark::tone);
            let tone = tone.or(label.tone).or(marked).unwrap_or(Tone::Muted);
            let solid = matches!(self.graph.links[link].kind, LinkKind::Call | LinkKind::Data);
            for (cell, ways) in directions(&self.layout.lines[link]) {
                let stroke = strokes.entry(cell).or_insert(Stroke { ways, tone, solid, links: 0 });
                (stroke.ways, stroke.tone) = (stroke.ways | ways, stroke.tone.max(tone));
                (stroke.solid, stroke.links) = (stroke.solid || solid, stroke.links + 1);
            }
        }
        strokes
    }

    fn lines(&mut self, strokes: &HashMap<Point, Stroke>, letters: &str) {
        let dashes = letters == self.pen.light;
        for (cell, stroke) in strokes {
            let letter = match stroke.ways {
                ways if dashes && !stroke.solid && ways == LEFT | RIGHT => self.pen.dashed[0],
                ways if dashes && !stroke.solid && ways == UP | DOWN => self.pen.dashed[1],
                ways => nth(letters, usize::from(ways)),
            };
            self.canvas.set(*cell, letter, stroke.tone);
        }
    }

    fn arrow(&mut self, link: usize, tone: Tone) {
        if let Some(end) = self.layout.lines[link].last() {
            self.canvas.set(*end, self.pen.arrow, tone);
        }
    }

    fn sign(&self, mark: Mark) -> char {
        match mark {
            Mark::Error => self.pen.error,
            Mark::Warning => '!',
            Mark::Open => '?',
        }
    }

    fn write(&mut self, at: Point, text: &str, tone: Tone) {
        let plain = |c: char| self.pen.plain.iter().find(|(from, _)| *from == c).map_or(c, |(_, to)| *to);
        self.canvas.write(at, &text.chars().map(plain).collect::<String>(), tone);
    }

    /// Among `many` marks on lines, only errors are drawn; selecting a part lists the others.
    fn label(&mut self, link: usize, stretch: &[Point], many: bool, strokes: &HashMap<Point, Stroke>) {
        let (label, line) = (&self.look.labels[link], &self.layout.lines[link]);
        if let Some(mark) = label.mark.filter(|mark| !many || *mark == Mark::Error) {
            let middle = stretch.get(stretch.len().saturating_sub(1) / 2).filter(|cell| line.last() != Some(cell));
            let is_level = |cell: &&Point| strokes.get(cell).is_some_and(|s| s.ways == LEFT | RIGHT);
            let before_arrow = line.iter().rev().nth(1).filter(is_level);
            let is_own = |cell: &&Point| strokes.get(cell).is_some_and(|s| s.links == 1 && s.ways == UP | DOWN);
            if let Some(cell) = middle.or_else(|| line.iter().rfind(is_own)).or(before_arrow).or(line.last()) {
                self.canvas.set(*cell, self.sign(mark), mark.tone());
            }
        }
        let Some((left, y)) = stretch.iter().min().copied().filter(|_| self.layout.detail >= Detail::Small) else {
            return;
        };
        for (text, row) in label.texts.iter().zip([y.checked_sub(1), Some(y + 1)]) {
            let (Some(row), Some(spare)) = (row, stretch.len().checked_sub(text.width())) else { continue };
            let at = (left + spare / 2, row);
            // Next to another line, the text could belong to either.
            let beyond = (2 * row).checked_sub(y).and_then(|beyond| strokes.get(&(at.0, beyond)));
            if self.canvas.is_free(at, text.width()) && (row < y || beyond.is_none()) {
                self.write(at, text, label.tone.filter(|tone| *tone != Tone::Plain).unwrap_or(Tone::Muted));
            }
        }
    }

    fn part(&mut self, part: usize, selected: bool) {
        let (area, card) = (self.layout.boxes[part], &self.look.cards[part]);
        let marked = card.mark.filter(|mark| *mark == Mark::Error).map(Mark::tone);
        let frame = if selected { Tone::Accent } else { card.tone.or(marked).unwrap_or(Tone::Plain) };
        let title = match frame {
            _ if selected => Tone::Selected,
            Tone::Plain => Tone::Title,
            other => other,
        };
        let (name, kind) = (&self.layout.names[part], self.graph.parts[part].kind as usize);
        let right = area.x + area.width - 1;
        if area.height == 1 {
            let brackets = card.mark.filter(|_| frame == Tone::Plain).map_or(frame, Mark::tone);
            self.canvas.set((area.x, area.y), BRACKETS[kind][0], brackets);
            self.canvas.set((right, area.y), BRACKETS[kind][1], brackets);
            self.write((area.x + 1, area.y), name, title);
            let row = card.summary();
            if self.layout.detail == Detail::Line && name.width() + row.value.width() + 3 <= area.width {
                self.write((right - row.value.width(), area.y), &row.value, toned(card, row.tone));
            }
        } else {
            self.frame(area, self.pen.frames[kind], frame);
            self.write((area.x + 1, area.y), &format!(" {name} "), title);
            let summary = [card.summary()];
            let rows = if area.height == 3 { &summary[..] } else { &card.rows };
            for (i, row) in rows.iter().take(area.height - 2).enumerate() {
                self.row(row, (area.x + 1, area.y + 1 + i), area.width - 2, toned(card, row.tone));
            }
        }
        if let Some(mark) = card.mark {
            match area.height {
                1 if mark == Mark::Error => self.canvas.set((right, area.y), self.sign(mark), mark.tone()),
                1 => {}
                _ => self.canvas.set((right - 1, area.y), self.sign(mark), mark.tone()),
            }
        }
        let before = (area.x - 1, self.layout.port(part));
        if self.graph.parts[part].entry && self.canvas.is_free(before, 1) {
            self.canvas.set(before, self.pen.arrow, toned(card, Tone::Plain));
        }
    }

    fn frame(&mut self, area: Area, letters: &str, tone: Tone) {
        let (right, bottom) = (area.x + area.width - 1, area.y + area.height - 1);
        let sides = (area.x..right).flat_map(|x| [((x, area.y), 4), ((x, bottom), 4)]);
        let ends = (area.y..bottom).flat_map(|y| [((area.x, y), 5), ((right, y), 5)]);
        let corners = [(area.x, area.y), (right, area.y), (area.x, bottom), (right, bottom)].into_iter().zip(0..);
        for (cell, letter) in sides.chain(ends).chain(corners) {
            self.canvas.set(cell, nth(letters, letter), tone);
        }
    }

    /// A row loses its padding first, then its text, and is cut last.
    fn row(&mut self, row: &Row, (x, y): Point, cells: usize, tone: Tone) {
        let value = row.value.width();
        let needed = row.text.width() + value + usize::from(value > 0 && !row.text.is_empty());
        let (x, cells) = if needed + 2 <= cells { (x + 1, cells - 2) } else { (x, cells) };
        let value = value.min(cells);
        self.write((x + cells - value, y), &row.value.chars().take(value).collect::<String>(), tone);
        if let Some(share) = row.bar {
            let length = cells.saturating_sub(value.max(4) + 1);
            let filled = (share.clamp(0.0, 1.0) * length as f64).ceil() as usize;
            for i in 0..length {
                let (letter, tone) = if i < filled { (self.pen.bar[0], tone) } else { (self.pen.bar[1], Tone::Muted) };
                self.canvas.set((x + i, y), letter, tone);
            }
        } else if needed <= cells {
            self.write((x, y), &row.text, if value > 0 && tone == Tone::Good { Tone::Plain } else { tone });
        } else if value == 0 {
            self.write((x, y), &row.text.chars().take(cells - 1).chain([OMITTED]).collect::<String>(), tone);
        }
    }
}

fn toned(card: &Card, tone: Tone) -> Tone {
    if card.tone == Some(Tone::Muted) { Tone::Muted } else { tone }
}
