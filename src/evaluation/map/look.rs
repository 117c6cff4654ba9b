//! The values, marks and tones that are drawn on a layout.

use super::graph::{Graph, Item, Shown};
use crate::collect::CollectVec;

/// The meaning of a piece of the picture, which selects its colour. Where lines share a cell, the last one wins.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tone {
    Muted,
    #[default]
    Plain,
    /// The name of a part.
    Title,
    Good,
    Warn,
    Error,
    /// Belongs to the selection.
    Accent,
    /// The name of the selected part.
    Selected,
}

/// The worst finding at an item, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    Error,
    Warning,
    Open,
}

impl Mark {
    pub(crate) fn tone(self) -> Tone {
        if self == Self::Error { Tone::Error } else { Tone::Warn }
    }
}

/// A row in a box: a text or a bar on the left, and a value on the right.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Row {
    pub text: String,
    /// The filled share of a bar, which replaces the text where there is room.
    pub bar: Option<f64>,
    pub value: String,
    pub tone: Tone,
}

impl Row {
    pub(crate) fn new(text: impl Into<String>, value: impl Into<String>, tone: Tone) -> Self {
        Self { text: text.into(), bar: None, value: value.into(), tone }
    }

    pub(crate) fn text(text: impl Into<String>, tone: Tone) -> Self {
        Self::new(text, "", tone)
    }

    /// A utilisation: red above the capacity, yellow close to it.
    pub(crate) fn usage(used: f64, assumed: bool) -> Self {
        let tone = match used {
            used if used >= 1.0 => Tone::Error,
            used if used >= 0.8 => Tone::Warn,
            _ => Tone::Good,
        };
        let value = format!("{}{}", if assumed { "~" } else { "" }, crate::text::number::compact_percent(used));
        Self { text: String::new(), bar: Some(used), value, tone }
    }
}

/// The content of a box.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Card {
    /// The most important first; a box shows as many as it has room for.
    pub rows: Vec<Row>,
    pub mark: Option<Mark>,
    /// Replaces the tone of the frame and the name. A muted part is muted as a whole.
    pub tone: Option<Tone>,
}

impl Card {
    /// The first row with the value of the bar below it, for a box of one row.
    pub(crate) fn summary(&self) -> Row {
        match self.rows.as_slice() {
            [first, bar, ..] if bar.bar.is_some() => Row::new(first.text.clone(), bar.value.clone(), bar.tone),
            rows => rows.first().cloned().unwrap_or_default(),
        }
    }
}

/// The texts at a line.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Label {
    /// Above the line, and below it.
    pub texts: [String; 2],
    pub mark: Option<Mark>,
    pub tone: Option<Tone>,
}

/// A card for each part of a graph, and a label for each link.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Look {
    pub cards: Vec<Card>,
    pub labels: Vec<Label>,
}

impl Look {
    /// Marks the item that shows an entity, unless it has a worse mark.
    pub(crate) fn mark(&mut self, graph: &Graph, path: &str, mark: Mark) {
        let own = match graph.item_at(path) {
            Some(Item::Part(i)) => &mut self.cards[i].mark,
            Some(Item::Link(i)) => &mut self.labels[i].mark,
            None => return,
        };
        *own = Some(own.map_or(mark, |known| known.min(mark)));
    }

    pub(crate) fn highlight(&mut self, graph: &Graph, path: &str) {
        match graph.item_at(path) {
            Some(Item::Part(i)) => self.cards[i].tone = Some(Tone::Accent),
            Some(Item::Link(i)) => self.labels[i].tone = Some(Tone::Accent),
            None => {}
        }
    }

    /// The look without the marks of findings, as the ground for a loss or a simulation.
    pub(crate) fn unmarked(&self) -> Self {
        let mut look = self.clone();
        look.cards.iter_mut().for_each(|card| card.mark = None);
        look.labels.iter_mut().for_each(|label| label.mark = None);
        look
    }

    pub(crate) fn only(&self, shown: &Shown) -> Self {
        Self {
            cards: shown.parts.iter().map(|i| self.cards[*i].clone()).collect_vec(),
            labels: shown.links.iter().map(|i| self.labels[*i].clone()).collect_vec(),
        }
    }
}
