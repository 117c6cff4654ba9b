//! Draws the parts with their names, values and marks.

use unicode_width::UnicodeWidthStr;

use super::Painter;
use crate::evaluation::map::graph::Item;
use crate::evaluation::map::layout::{Area, Detail, Point};
use crate::evaluation::map::look::{Card, Mark, Row, Tone};
use crate::evaluation::map::names::OMITTED;
use crate::evaluation::map::pen::{BRACKETS, nth};

impl Painter<'_> {
    pub(super) fn part(&mut self, part: usize) {
        let (area, card) = (self.layout.boxes[part], &self.look.cards[part]);
        let selected = self.selected == Some(Item::Part(part));
        // No line leads the eye to the other end of a connector, so that end is lit.
        let ends_here = |link: &usize| [self.graph.links[*link].from, self.graph.links[*link].to].contains(&part);
        let is_lit = |link: usize| self.is_chosen(link) && self.connector(link).is_some();
        let lit = selected || (0..self.graph.links.len()).filter(ends_here).any(is_lit);
        let marked = card.mark.filter(|mark| *mark == Mark::Error).map(Mark::tone);
        let frame = if lit { Tone::Accent } else { card.tone.or(marked).unwrap_or(Tone::Plain) };
        let title = match frame {
            _ if selected => Tone::Selected,
            Tone::Plain => Tone::Title,
            other => other,
        };
        if self.layout.detail.is_framed() {
            self.framed(part, frame, title);
        } else {
            self.bracketed(part, frame, title);
        }
        let before = (area.x - 1, self.layout.port(part));
        if self.graph.parts[part].entry && self.canvas.is_free(before, 1) {
            self.canvas.set(before, self.pen.arrow, toned(card, Tone::Plain));
        }
    }

    fn bracketed(&mut self, part: usize, frame: Tone, title: Tone) {
        let (area, card) = (self.layout.boxes[part], &self.look.cards[part]);
        let [left, right] = BRACKETS[self.graph.parts[part].kind as usize];
        let tone = card.mark.filter(|_| frame == Tone::Plain).map_or(frame, Mark::tone);
        let right = if card.mark == Some(Mark::Error) { self.pen.sign(Mark::Error) } else { right };
        self.canvas.set((area.x, area.y), left, tone);
        self.write((area.x + 1, area.y), &self.layout.names[part], title);
        self.canvas.set((area.x + area.width - 1, area.y), right, tone);
        if let Some(caption) = self.layout.captions.get(part) {
            let row = card.summary();
            let both = format!("{} {}", row.text, row.value);
            let fits = |text: &&str| !text.is_empty() && text.width() <= caption.width;
            let text = [both.trim(), &row.value, &row.text].into_iter().find(fits).unwrap_or_default();
            let x = caption.x + usize::from(text.width() < caption.width);
            let plain = if row.value.is_empty() || row.tone != Tone::Good { row.tone } else { Tone::Plain };
            self.write((x, caption.y), text, toned(card, plain));
            if let Some(lead) = text.strip_suffix(row.value.as_str()) {
                self.write((x + lead.width(), caption.y), &row.value, toned(card, row.tone));
            }
        }
    }

    fn framed(&mut self, part: usize, frame: Tone, title: Tone) {
        let (area, card) = (self.layout.boxes[part], &self.look.cards[part]);
        let (name, kind) = (&self.layout.names[part], self.graph.parts[part].kind);
        self.frame(area, self.pen.frames[kind as usize], frame);
        if self.layout.detail == Detail::Plate {
            self.write((area.x + (area.width - name.width()) / 2, area.y + 1), name, title);
        } else {
            self.write((area.x + 1, area.y), &format!(" {name} "), title);
            let only = [if card.rows.is_empty() { Row::text(kind.word(), Tone::Muted) } else { card.summary() }];
            let rows = if area.height == 3 || card.rows.is_empty() { &only[..] } else { &card.rows };
            for (i, row) in rows.iter().take(area.height - 2).enumerate() {
                self.row(row, (area.x + 1, area.y + 1 + i), area.width - 2, toned(card, row.tone));
            }
        }
        if let Some(mark) = card.mark {
            self.canvas.set((area.x + area.width - 2, area.y), self.pen.sign(mark), mark.tone());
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
