//! Charts as plain data: one record for each in [`CHARTS`], with its axes. A picture of an entity holds lines, cells or
//! bars, the result in a sentence, and the limit. The terminal and the document draw the same pictures; nothing is
//! drawn here.

mod load;
mod money;
mod quorums;
mod retries;
mod staleness;

use super::fact::FieldRef;
use super::figure::{Amount, show_availability};
use super::resolved::System;
use crate::collect::CollectVec;
use crate::order::Order;

/// A chart that can be drawn of some entities of a brief.
#[derive(Debug)]
pub struct Chart {
    /// Stable name: `quorum-sizes`.
    pub id: &'static str,
    /// The heading; `{}` is replaced by the entity.
    pub title: &'static str,
    /// The table whose entities it can be drawn of: `dataset`.
    pub kind: &'static str,
    /// The number whose page explains it: `D08`.
    pub number: &'static str,
    /// The horizontal axis.
    pub x: Axis,
    /// The vertical axis, or the rows of a heat map.
    pub y: Axis,
    /// The value of a cell of a heat map.
    pub cell: Option<Axis>,
    /// Too slow for a keystroke: draw it on a worker, and again when [`Chart::key`] has changed.
    pub slow: bool,
    /// Hash of the inputs of a slow picture.
    key: fn(&System<'_>, &str) -> Option<u64>,
    /// The picture of one entity, its lines with so many steps. None where an input is missing.
    draw: fn(&System<'_>, &FieldRef, u32) -> Option<Picture>,
}

/// One axis.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Axis {
    /// The quantity on the axis.
    pub name: &'static str,
    /// Its unit.
    pub unit: Unit,
    /// Whether a logarithmic scale suits it.
    pub log: bool,
}

/// The unit of an axis.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    /// A whole number.
    Count,
    /// Milliseconds.
    Ms,
    /// Per second.
    PerSecond,
    /// 0..=1.
    Share,
    /// A multiple.
    Factor,
    /// Unavailability, 0..=1, which is shown as an availability.
    Down,
    /// Names.
    Names,
}

impl Unit {
    /// A value as a reader sees it.
    pub fn show(self, x: f64) -> String {
        match self {
            Self::Count | Self::Names => Amount::Count(x).to_string(),
            Self::Ms => Amount::Ms(x).to_string(),
            Self::PerSecond => Amount::PerSecond(x).to_string(),
            Self::Share => Amount::Share(x).to_string(),
            Self::Factor => Amount::Factor(x).to_string(),
            Self::Down => show_availability(1.0 - x, x),
        }
    }
}

const fn axis(name: &'static str, unit: Unit) -> Axis {
    Axis { name, unit, log: false }
}

const fn log_axis(name: &'static str, unit: Unit) -> Axis {
    Axis { name, unit, log: true }
}

/// A chart drawn of one entity.
#[derive(Debug, Clone, PartialEq)]
pub struct Picture {
    /// The entity.
    pub at: FieldRef,
    /// The result in a sentence.
    pub result: String,
    /// The shape and its data.
    pub drawn: Drawn,
    /// The position of the design, where it has one.
    pub here: Option<Here>,
    /// The value that must not be exceeded.
    pub limit: Option<Limit>,
    /// The largest value of this design as a share of the limit: above 1, it crosses the limit. 0 without a limit.
    pub used: f64,
    /// Assumptions, for the table of values and the document.
    pub notes: Vec<String>,
}

/// A line across the chart.
#[derive(Debug, Clone, PartialEq)]
pub struct Limit {
    /// Its position on the vertical axis.
    pub value: f64,
    /// The name of the limit: `capacity`.
    pub name: &'static str,
}

/// A change of less than this share of the largest value is not visible.
const VISIBLE: f64 = 0.05;

/// An axis ends at this multiple of the limit, so that the place where a line crosses the limit stays visible.
const HEADROOM: f64 = 3.0;

impl Picture {
    /// The lines as they are drawn: one that rises far above the limit is cut, and its name says how far it rises.
    pub fn in_sight(&self, chart: &Chart) -> Vec<Line> {
        let Drawn::Lines(lines) = &self.drawn else { return Vec::new() };
        let Some(limit) = self.limit.as_ref().filter(|_| !chart.y.log) else { return lines.clone() };
        let starts = lines.iter().filter_map(|l| l.points.first()).map(|p| p.1);
        let top = HEADROOM * starts.chain(self.here.as_ref().map(|h| h.y)).fold(limit.value, f64::max);
        let cut = |line: &Line| {
            let most = line.points.iter().map(|p| p.1).fold(0.0, f64::max);
            let Some(x) = reaches(&line.points, top).filter(|_| most > top) else { return line.clone() };
            let points = line.points.iter().copied().take_while(|p| p.1 < top).chain([(x, top)]).collect_vec();
            Line { name: format!("{}, up to {}", line.name, chart.y.unit.show(most)), points }
        };
        lines.iter().map(cut).collect_vec()
    }

    /// The x values of all points, including clipped ones.
    pub fn places(&self) -> impl Iterator<Item = f64> {
        let lines = if let Drawn::Lines(lines) = &self.drawn { lines.as_slice() } else { &[] };
        lines.iter().flat_map(|l| l.points.iter().map(|p| p.0))
    }

    /// Whether it has no visible change: then it shows nothing that one number does not.
    pub fn is_flat(&self) -> bool {
        match &self.drawn {
            Drawn::Lines(lines) => lines.iter().all(|line| {
                let values = || line.points.iter().map(|(_, y)| *y);
                let (least, most) = (values().fold(f64::INFINITY, f64::min), values().fold(0.0, f64::max));
                least >= most * (1.0 - VISIBLE)
            }),
            Drawn::Heat(heat) => heat.cells.len() < 2,
            Drawn::Bars(bars) => bars.len() < 2,
        }
    }

    /// Whether the design crosses the limit.
    pub fn crosses(&self) -> bool {
        self.used > 1.0
    }

    /// Adds the first line of the same chart of a changed brief, under a name, if it differs visibly.
    pub fn compare(&mut self, changed: &Self, name: &str) -> bool {
        let (Drawn::Lines(lines), Drawn::Lines(others)) = (&mut self.drawn, &changed.drawn) else { return false };
        let (Some(now), Some(then)) = (lines.first(), others.first()) else { return false };
        let most = now.points.iter().map(|p| p.1).fold(0.0, f64::max);
        let differs = now.points.iter().zip(&then.points).any(|(a, b)| (a.1 - b.1).abs() > most * VISIBLE);
        if differs {
            lines.push(Line { name: name.to_owned(), points: then.points.clone() });
        }
        differs
    }
}

/// The shape and its numbers.
#[derive(Debug, Clone, PartialEq)]
pub enum Drawn {
    /// Lines over the same x values; the first one is the subject of the chart.
    Lines(Vec<Line>),
    /// One cell for each row and column.
    Heat(Heat),
    /// One bar for each name, largest first.
    Bars(Vec<(String, f64)>),
}

/// One line.
#[derive(Debug, Clone, PartialEq)]
pub struct Line {
    /// Its label.
    pub name: String,
    /// Its points, from left to right.
    pub points: Vec<(f64, f64)>,
}

/// A heat map.
#[derive(Debug, Clone, PartialEq)]
pub struct Heat {
    /// The value of each column.
    pub columns: Vec<f64>,
    /// The value of each row.
    pub rows: Vec<f64>,
    /// Row by row.
    pub cells: Vec<Cell>,
}

/// A cell of a heat map.
#[derive(Debug, Clone, PartialEq)]
pub struct Cell {
    /// Its value, in the unit of the chart's cells.
    pub value: f64,
    /// The value as text.
    pub text: String,
    /// Its colour.
    pub grade: Grade,
    /// The reason for the colour, in words.
    pub reason: String,
}

/// How a choice compares with the others.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grade {
    /// It has no known weakness.
    Good,
    /// It works, with a weakness.
    Weak,
    /// It breaks a requirement.
    Bad,
}

/// The position of the design.
#[derive(Debug, Clone, PartialEq)]
pub struct Here {
    /// The horizontal position.
    pub x: f64,
    /// The vertical position, or the row of a heat map.
    pub y: f64,
    /// In words.
    pub text: String,
}

/// Every chart.
pub static CHARTS: &[&Chart] = &[
    &retries::LOAD,
    &load::WAIT,
    &load::SHARDS,
    &quorums::QUORUM_SIZES,
    &quorums::ELECTION_SIZES,
    &staleness::FRESHNESS,
    &money::BUDGET,
];

/// Steps of a displayed line.
const FINE: u32 = 40;
/// Steps that suffice to detect whether a line changes and where it ends.
const COARSE: u32 = 2;

impl Chart {
    /// The chart of an id.
    pub fn named(id: &str) -> Option<&'static Self> {
        CHARTS.iter().copied().find(|c| c.id == id)
    }

    /// The heading for one entity.
    pub fn title_of(&self, at: &FieldRef) -> String {
        self.title.replace("{}", at.id.as_deref().unwrap_or("the system"))
    }

    /// The entities it could be drawn of, in file order. Some may turn out to lack an input.
    pub fn entities(&self, w: &System<'_>) -> Vec<FieldRef> {
        match self.kind {
            "dataset" => w.datasets().map(|d| d.at).collect_vec(),
            "service" => w.services().map(|s| s.at).collect_vec(),
            _ => w.slos().map(|s| s.at).collect_vec(),
        }
    }

    /// The picture of one entity; None where an input is missing.
    pub fn draw(&self, w: &System<'_>, at: &FieldRef) -> Option<Picture> {
        if at.kind == self.kind { (self.draw)(w, at, FINE) } else { None }
    }

    /// A hash of the inputs of a slow picture: the same key, the same picture. None where it is quick, or cannot be
    /// drawn.
    pub fn key(&self, w: &System<'_>, at: &FieldRef) -> Option<u64> {
        (self.key)(w, at.id.as_deref()?)
    }
}

/// The charts of a brief.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Listed {
    /// Those that cross their limit first, the furthest beyond it at the top; the others in the order of [`CHARTS`].
    pub shown: Vec<(&'static str, FieldRef)>,
    /// Those without a visible change.
    pub flat: Vec<(&'static str, FieldRef)>,
}

/// The charts that a brief has the inputs for. Slow ones are not drawn for it.
pub fn listed(w: &System<'_>) -> Listed {
    let (mut shown, mut flat) = (Vec::new(), Vec::new());
    for chart in CHARTS {
        for at in chart.entities(w) {
            if chart.slow {
                shown.extend(chart.key(w, &at).map(|_| (0.0, (chart.id, at))));
                continue;
            }
            match (chart.draw)(w, &at, COARSE) {
                Some(picture) if picture.is_flat() => flat.push((chart.id, at)),
                Some(picture) => shown.push((if picture.crosses() { picture.used } else { 0.0 }, (chart.id, at))),
                None => {}
            }
        }
    }
    shown.order_by(|a, b| b.0.total_cmp(&a.0));
    Listed { shown: shown.into_iter().map(|(_, one)| one).collect_vec(), flat }
}

/// The key of a chart that needs none.
fn quick(_: &System<'_>, _: &str) -> Option<u64> {
    None
}

/// `count` even steps from one end to the other, both included.
fn steps(from: f64, to: f64, count: u32) -> impl Iterator<Item = f64> {
    (0..=count).map(move |i| from + (to - from) * f64::from(i) / f64::from(count))
}

/// Where a line first reaches a value, between its points; None where it stays below.
fn reaches(points: &[(f64, f64)], value: f64) -> Option<f64> {
    let after = points.iter().position(|p| p.1 >= value)?;
    let (x, y) = points[after];
    let (x0, y0) = *after.checked_sub(1).and_then(|before| points.get(before)).unwrap_or(&(x, y));
    Some(if y > y0 { x0 + (x - x0) * (value - y0) / (y - y0) } else { x })
}

/// The picture as a table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rows {
    /// The column headings.
    pub heads: Vec<String>,
    /// Row by row.
    pub rows: Vec<Vec<String>>,
}

impl Picture {
    /// The same numbers as rows, with units.
    pub fn rows(&self, chart: &Chart) -> Rows {
        match &self.drawn {
            Drawn::Lines(lines) => {
                let mut heads = vec![chart.x.name.to_owned()];
                heads.extend(lines.iter().map(|l| l.name.clone()));
                let places = lines.first().map_or(&[][..], |l| l.points.as_slice());
                let row = |(i, (x, _)): (usize, &(f64, f64))| {
                    let mut row = vec![chart.x.unit.show(*x)];
                    row.extend(lines.iter().map(|l| l.points.get(i).map_or(String::new(), |p| chart.y.unit.show(p.1))));
                    row
                };
                Rows { heads, rows: places.iter().enumerate().map(row).collect_vec() }
            }
            Drawn::Heat(heat) => {
                let mut heads = vec![format!("{} \\ {}", chart.y.name, chart.x.name)];
                heads.extend(heat.columns.iter().map(|c| chart.x.unit.show(*c)));
                let lines = heat.rows.iter().zip(heat.cells.chunks(heat.columns.len().max(1)));
                let row = |(y, cells): (&f64, &[Cell])| {
                    let mut row = vec![chart.y.unit.show(*y)];
                    row.extend(cells.iter().map(|c| format!("{}, {}", c.text, c.reason)));
                    row
                };
                Rows { heads, rows: lines.map(row).collect_vec() }
            }
            Drawn::Bars(bars) => Rows {
                heads: vec![chart.x.name.to_owned(), chart.y.name.to_owned()],
                rows: bars.iter().map(|(name, x)| vec![name.clone(), chart.y.unit.show(*x)]).collect_vec(),
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BRIEFS: [&str; 2] = [
        include_str!("../../../../tests/data/briefs/full.brief.toml"),
        include_str!("../../../../tests/data/briefs/example.brief.toml"),
    ];

    #[test]
    fn every_chart_reads_as_a_table_too() {
        for chart in CHARTS {
            let mut drawn = 0;
            for text in BRIEFS {
                let brief = crate::model::brief::read(text).unwrap();
                let system = System::new(&brief);
                for picture in chart.entities(&system).iter().filter_map(|at| chart.draw(&system, at)) {
                    drawn += 1;
                    let rows = picture.rows(chart);
                    assert!(!rows.rows.is_empty(), "{} of {} is empty", chart.id, picture.at);
                    for row in &rows.rows {
                        assert_eq!(row.len(), rows.heads.len(), "{} of {}: {row:?}", chart.id, picture.at);
                        let odd = |c: &String| c.is_empty() || c.contains("NaN") || c.contains("inf");
                        assert!(!row.iter().any(odd), "{} of {}: {row:?}", chart.id, picture.at);
                    }
                }
            }
            // The quorums of both briefs intersect, so there is nothing to sample.
            assert!(drawn > 0 || chart.slow, "{} of nothing in two briefs", chart.id);
            assert!(
                crate::evaluation::numbers::number(chart.number).is_some(),
                "{}: no number {}",
                chart.id,
                chart.number
            );
        }
    }

    #[test]
    fn ids_are_unique_and_found() {
        for (i, c) in CHARTS.iter().enumerate() {
            assert!(CHARTS[..i].iter().all(|o| o.id != c.id), "two charts are called {}", c.id);
            assert!(Chart::named(c.id).is_some());
        }
    }
}
