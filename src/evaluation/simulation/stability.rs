//! The stability map: how many runs recover, by load and length of the fault.

use std::sync::atomic::{AtomicU32, AtomicUsize, Ordering};

use super::build::Design;
use super::experiment::Experiment;
use super::fault::Fault;
use super::measured::recovers;
use super::options::{Control, Error, Options};
use crate::collect::CollectVec;
use crate::model::system::System;
use crate::order::Order;
use crate::parallel;
use crate::text::number::significant;

const COLUMNS: u32 = 8;
const LENGTHS_MS: [f64; 6] = [1000.0, 2000.0, 5000.0, 10_000.0, 30_000.0, 60_000.0];

#[derive(Debug, Clone, PartialEq)]
pub struct StabilityMap {
    pub fault: Fault,
    /// Requests per second of each column.
    pub loads: Vec<f64>,
    /// The length of the fault in each row.
    pub lengths_ms: Vec<f64>,
    /// The row and the column of the present design.
    pub present: (usize, usize),
    /// Runs for each cell.
    pub runs: u32,
    /// The runs that recover, by row and column; None before it is known, or if a run is too large.
    pub cells: Vec<Vec<Option<u32>>>,
}

/// Replaces the nearest of some ascending values by the present one, and returns its position.
fn mark(values: &mut [f64], present: f64) -> usize {
    let distance = |i: &usize| (values[*i] - present).abs();
    let nearest = (0..values.len()).min_by(|a, b| distance(a).total_cmp(&distance(b))).unwrap_or(0);
    values[nearest] = present;
    nearest
}

impl StabilityMap {
    /// An empty map. Its loads reach up to the one that saturates a service, between one and four times the present one.
    pub fn new(w: &System<'_>, fault: &Fault, options: &Options) -> Result<Self, Error> {
        let design = Design::new(w)?;
        Experiment::new(w, &design, fault, options)?;
        let load = options.load.unwrap_or_else(|| design.load());
        let busiest = design.reached().map(|i| design.utilisation(i)).fold(0.0, f64::max);
        let most = (design.load() / busiest).clamp(load, 4.0 * load);
        let mut loads: Vec<f64> =
            (1..=COLUMNS).map(|i| significant(most * f64::from(i) / f64::from(COLUMNS))).collect_vec();
        let mut lengths_ms = if fault.has_length() { LENGTHS_MS.to_vec() } else { vec![fault.length_ms] };
        let present = (mark(&mut lengths_ms, fault.length_ms), mark(&mut loads, load));
        let cells = vec![vec![None; loads.len()]; lengths_ms.len()];
        Ok(Self { fault: fault.clone(), loads, lengths_ms, present, runs: options.most_seeds(), cells })
    }

    /// Runs all cells, those near the present design first, and passes each to `on_cell` with its row and column.
    pub fn fill(
        &mut self,
        w: &System<'_>,
        options: &Options,
        control: &Control<'_>,
        on_cell: &(dyn Fn(usize, usize, u32) + Sync),
    ) -> Result<(), Error> {
        let design = Design::cautious(w)?;
        let mut cells = Vec::new();
        for (row, length_ms) in self.lengths_ms.iter().enumerate() {
            // Every row has the same time after its fault.
            let duration_ms = options.duration_ms.map(|ms| ms + length_ms - self.fault.length_ms);
            let fault = Fault { length_ms: *length_ms, ..self.fault.clone() };
            for (column, load) in self.loads.iter().enumerate() {
                let options = Options { load: Some(*load), duration_ms, ..options.clone() };
                let counters = (AtomicU32::new(0), AtomicU32::new(0));
                cells.extend(Experiment::new(w, &design, &fault, &options).map(|cell| (row, column, cell, counters)));
            }
        }
        cells.order_by_key(|(row, column, ..)| row.abs_diff(self.present.0) + column.abs_diff(self.present.1));
        let (runs, done) = (self.runs as usize, AtomicUsize::new(0));
        let result = parallel::try_map(cells.len() * runs, options.threads, |i| {
            let (row, column, cell, (recovered, finished)) = &cells[i / runs];
            match cell.run(options.seed.wrapping_add((i % runs) as u64), control) {
                Ok(log) => {
                    recovered.fetch_add(recovers(&cell.design, &log).into(), Ordering::SeqCst);
                    if finished.fetch_add(1, Ordering::SeqCst) + 1 == self.runs {
                        on_cell(*row, *column, recovered.load(Ordering::SeqCst));
                    }
                }
                Err(Error::TooLarge { .. }) => {}
                Err(error) => return Err(error),
            }
            (control.progress)(done.fetch_add(1, Ordering::Relaxed) + 1, cells.len() * runs);
            Ok(())
        });
        for (row, column, _, (recovered, finished)) in cells {
            self.cells[row][column] = (finished.into_inner() == self.runs).then(|| recovered.into_inner());
        }
        result.map(drop)
    }
}
