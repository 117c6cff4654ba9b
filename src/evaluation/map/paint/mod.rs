//! Draws a layout with characters: first the lines, then the boxes, then the labels.

mod boxes;
mod lines;

use super::canvas::Canvas;
use super::graph::{Graph, Item};
use super::layout::{Layout, Point};
use super::look::{Look, Tone};
use super::pen::Pen;

struct Painter<'a> {
    canvas: Canvas,
    pen: &'a Pen,
    graph: &'a Graph,
    layout: &'a Layout,
    look: &'a Look,
    selected: Option<Item>,
}

/// Draws the boxes and lines of a graph.
pub fn paint(graph: &Graph, layout: &Layout, look: &Look, selected: Option<Item>, unicode: bool) -> Canvas {
    let canvas = Canvas::new(layout.width, layout.height);
    let mut painter = Painter { canvas, pen: Pen::of(unicode), graph, layout, look, selected };
    let strokes = painter.lines();
    (0..graph.parts.len()).for_each(|part| painter.part(part));
    painter.ends(&strokes);
    painter.labels(&strokes);
    painter.canvas
}

impl Painter<'_> {
    fn write(&mut self, at: Point, text: &str, tone: Tone) {
        self.canvas.write(at, &self.pen.spell(text), tone);
    }

    /// Whether a link is selected, or one of its ends.
    fn is_chosen(&self, link: usize) -> bool {
        match self.selected {
            Some(Item::Part(part)) => self.graph.links[link].from == part || self.graph.links[link].to == part,
            other => other == Some(Item::Link(link)),
        }
    }

    /// The sign that is drawn in place of a link to a shared part.
    fn connector(&self, link: usize) -> Option<char> {
        self.layout.sign(self.graph.links[link].to)
    }
}
