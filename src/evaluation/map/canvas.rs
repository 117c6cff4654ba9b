//! A grid of characters with their tones.

use unicode_width::UnicodeWidthChar;

use super::layout::Point;
use super::look::Tone;

/// Fills the cell behind a character that is two cells wide.
const COVERED: char = '\0';

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Canvas {
    rows: Vec<Vec<(char, Tone)>>,
}

impl Canvas {
    pub(super) fn new(width: usize, height: usize) -> Self {
        Self { rows: vec![vec![(' ', Tone::Plain); width]; height] }
    }

    pub fn height(&self) -> usize {
        self.rows.len()
    }

    pub(super) fn keep_rows(&mut self, rows: usize) {
        self.rows.truncate(rows);
    }

    pub(super) fn set(&mut self, (x, y): Point, letter: char, tone: Tone) {
        if let Some(cell) = self.rows.get_mut(y).and_then(|row| row.get_mut(x)) {
            *cell = (letter, tone);
        }
    }

    /// Writes a text from a cell on. Control characters and combining marks have no cell, so they are left out.
    pub(super) fn write(&mut self, (mut x, y): Point, text: &str, tone: Tone) {
        for (letter, width) in text.chars().filter_map(|c| Some((c, c.width().filter(|width| *width > 0)?))) {
            self.set((x, y), letter, tone);
            (1..width).for_each(|behind| self.set((x + behind, y), COVERED, tone));
            x += width;
        }
    }

    pub(super) fn is_free(&self, (x, y): Point, cells: usize) -> bool {
        self.rows.get(y).and_then(|row| row.get(x..x + cells)).is_some_and(|all| all.iter().all(|cell| cell.0 == ' '))
    }

    /// Up to `cells` cells of a row from a column on, as runs of one tone.
    pub fn runs(&self, (x, y): Point, cells: usize) -> Vec<(String, Tone)> {
        let row = self.rows.get(y).and_then(|row| row.get(x..)).unwrap_or_default();
        let mut runs: Vec<(String, Tone)> = Vec::new();
        for (i, (letter, tone)) in row.iter().take(cells).enumerate() {
            let is_cut = (i == 0 && *letter == COVERED) || i + letter.width().unwrap_or(0) > cells;
            let letter = if is_cut { ' ' } else { *letter };
            match runs.last_mut() {
                _ if letter == COVERED => {}
                Some((text, last)) if last == tone => text.push(letter),
                _ => runs.push((letter.to_string(), *tone)),
            }
        }
        runs
    }

    pub fn text(&self) -> String {
        let row = |y| self.runs((0, y), usize::MAX).into_iter().map(|(text, _)| text).collect::<String>();
        (0..self.height()).map(|y| row(y).trim_end().to_owned() + "\n").collect()
    }
}
