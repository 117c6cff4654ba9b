//! Lines with tones, and the tables and bars that several pictures share.

use crate::collect::CollectVec;
use crate::documents::decision::typeset::spaced;
pub(super) use crate::evaluation::map::Tone;
use crate::text::clip::{truncate, width};

pub(super) type Line = Vec<(String, Tone)>;

#[derive(Debug, Clone)]
pub(crate) struct Picture {
    pub title: String,
    pub lines: Vec<Line>,
    /// The line that stays in sight where there is no room for all.
    pub focus: usize,
}

impl Picture {
    pub(super) fn new(title: impl Into<String>, lines: Vec<Line>) -> Self {
        Self { title: title.into(), lines, focus: 0 }
    }

    pub(super) fn around(self, focus: Option<usize>) -> Self {
        Self { focus: focus.unwrap_or(0), ..self }
    }
}

pub(super) fn text(text: impl Into<String>, tone: Tone) -> Line {
    vec![(text.into(), tone)]
}

pub(super) fn wrapped(words: &str, tone: Tone, cells: usize) -> Vec<Line> {
    wrapped_as_written(&spaced(words), tone, cells)
}

/// For the words of the author, in which `429s` is no duration.
pub(super) fn wrapped_as_written(words: &str, tone: Tone, cells: usize) -> Vec<Line> {
    crate::text::clip::wrap(words, cells.max(10), "").into_iter().map(|line| text(line, tone)).collect_vec()
}

pub(super) fn time(ms: f64) -> String {
    spaced(&crate::evaluation::numbers::show_ms(ms))
}

pub(super) fn rate(per_s: f64) -> String {
    spaced(&crate::text::number::per_s(per_s))
}

pub(super) fn verdict(is_good: bool) -> (String, Tone) {
    if is_good { (" ✓".to_owned(), Tone::Good) } else { (" ✗".to_owned(), Tone::Error) }
}

/// One dot for each of a few, and else their number.
pub(super) fn dots(count: usize) -> String {
    match count {
        0 => "·".to_owned(),
        1..=8 => "●".repeat(count),
        _ => format!("● x{count}"),
    }
}

fn cells_of(line: &Line) -> usize {
    line.iter().map(|(text, _)| width(text)).sum()
}

/// Rows of cells in columns, two spaces apart. An empty column takes no room.
pub(super) fn table(rows: Vec<Vec<Line>>) -> Vec<Line> {
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let widest = |column: usize| rows.iter().filter_map(|row| row.get(column)).map(cells_of).max().unwrap_or(0);
    let widths: Vec<usize> = (0..columns).map(widest).collect_vec();
    let padded = |(mut cell, width): (Line, &usize)| {
        cell.extend((*width > 0).then(|| (" ".repeat(width + 2 - cells_of(&cell)), Tone::Plain)));
        cell
    };
    rows.into_iter().map(|row| row.into_iter().zip(&widths).flat_map(padded).collect_vec()).collect_vec()
}

/// A stretch of a bar: where it ends, its character and its tone.
pub(super) type Stretch = (f64, char, Tone);

pub(super) struct Bar {
    pub label: String,
    pub stretches: Vec<Stretch>,
    pub value: Line,
}

impl Bar {
    pub fn new(label: impl Into<String>, stretches: Vec<Stretch>, value: impl Into<String>) -> Self {
        Self { label: label.into(), stretches, value: text(value, Tone::Plain) }
    }

    pub fn judged(mut self, is_good: Option<bool>) -> Self {
        self.value.extend(is_good.map(verdict));
        self
    }
}

/// Stretches on a scale that ends at `end`. The first visible one has at least one cell.
pub(super) fn stretched(stretches: &[Stretch], end: f64, cells: usize) -> Line {
    let (mut used, mut is_seen) = (0, false);
    let run = |(to, letter, tone): &Stretch| {
        let is_first = *letter != ' ' && *to > 0.0 && !std::mem::replace(&mut is_seen, true);
        let last = if *letter == ' ' { cells.saturating_sub(1) } else { cells };
        let to = ((to / end * cells as f64).round() as usize).min(last).max(used + usize::from(is_first));
        (letter.to_string().repeat(to - std::mem::replace(&mut used, to)), *tone)
    };
    stretches.iter().map(run).collect_vec()
}

/// Bars on one scale, each between its label and its value.
pub(super) fn bars(all: Vec<Bar>, cells: usize) -> Vec<Line> {
    let values = all.iter().map(|bar| cells_of(&bar.value)).max().unwrap_or(0);
    let labels =
        all.iter().map(|bar| width(&bar.label)).max().unwrap_or(0).min(cells.saturating_sub(values + 14).max(10));
    let end = all
        .iter()
        .flat_map(|bar| &bar.stretches)
        .map(|(to, ..)| *to)
        .filter(|to| to.is_finite())
        .fold(f64::MIN_POSITIVE, f64::max);
    let room = cells.saturating_sub(labels + values + 4).clamp(4, 60);
    let row = |bar: Bar| {
        vec![text(truncate(&bar.label, labels, "…"), Tone::Plain), stretched(&bar.stretches, end, room), bar.value]
    };
    table(all.into_iter().map(row).collect_vec())
}

/// Columns of heights between 0 and 1, from the top line down.
pub(super) fn columns(heights: &[(f64, Tone)], lines: usize) -> Vec<Line> {
    const BLOCKS: [char; 9] = [' ', '▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
    let cell = |line: usize, (height, tone): &(f64, Tone)| {
        let eighths = ((height * 8.0 * lines as f64).ceil() as usize).saturating_sub(8 * line).min(8);
        (BLOCKS[eighths].to_string(), *tone)
    };
    (0..lines).rev().map(|line| heights.iter().map(|column| cell(line, column)).collect_vec()).collect_vec()
}
