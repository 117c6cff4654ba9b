//! The tables of capacity and of failures in full.

use super::Source;
use crate::documents::decision::typeset::typeset;
use crate::documents::export::block::{Block, Table};
use crate::evaluation::assessment::failures;
use crate::evaluation::numbers::sizing::{MINIMUMS, sizing};

/// Code hosts do not render huge tables.
const ROWS: usize = 200;
/// Each failure takes a walk through the whole system.
const MOST_PARTS: usize = 150;

pub fn capacity(s: &Source<'_>) -> Block {
    let (mut block, rows) = (Block::new(), &sizing(s.system).rows);
    let mut table = Table::new(&["Part", "Usual peak", "Needs", "Has", "Verdict", "Because"]);
    for row in rows.iter().take(ROWS) {
        let [usual, need, has] = row.cells();
        let cells = [
            row.title(),
            usual.into(),
            need.into(),
            has.into(),
            row.mark().unwrap_or("open").into(),
            row.explanation(),
        ];
        table.row(cells.map(|text| typeset(s.system, &text)).into());
    }
    block.table(&table);
    block.text(match rows.len() {
        0 => "No need can be calculated without a stated load.".to_owned(),
        1..=ROWS => MINIMUMS.to_owned(),
        all => format!("{MINIMUMS} `derive --only capacity` lists all {all} rows."),
    });
    block
}

pub fn failures(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    if s.system.network().parts.len() > MOST_PARTS {
        block.text("`check --all` lists the failures of a system of this size.");
        return block;
    }
    let mut table = Table::new(&["If", "Users see", "Because", "Data"]);
    for row in failures::table(s.system) {
        let cells = [row.condition(), row.effect.users, row.effect.because.unwrap_or_default(), row.effect.data];
        table.row(cells.map(|text| typeset(s.system, &text)).into());
    }
    block.table(&table);
    block.text(if table.rows.is_empty() { "No part is stated that could fail." } else { "" });
    block
}
