//! Keeps the rows of a card still while it is answered.
//!
//! A row that was in sight stays in sight and in its order, and one that appears does so below the cursor.

use foldhash::{HashMap, HashSet};

use crate::app::cards::{Rank, Row};
use crate::collect::CollectVec;
use crate::order::Order;

/// The order in which the rows of one card were shown.
#[derive(Debug, Clone, Default)]
pub(super) struct Layout {
    /// The rows outside of tables, and the tables.
    blocks: Sequence,
    columns: HashMap<&'static str, Sequence>,
    /// The rows as they were.
    rows: Vec<Row>,
    /// The risks in the order of their numbers.
    ranking: Vec<String>,
}

/// Some names in their order on the screen.
#[derive(Debug, Clone, Default)]
struct Sequence {
    order: Vec<String>,
    shown: HashSet<String>,
}

/// The place for what appears.
#[derive(Clone, Copy)]
enum Anchor<'a> {
    Declared,
    Below(&'a str),
    /// A row that adds others is the empty end of their list.
    Above(&'a str),
}

impl Sequence {
    /// Adds each new name behind the one that is declared before it.
    fn merge(&mut self, declared: &[String]) {
        let mut next = 0;
        for name in declared {
            if let Some(place) = self.order.iter().position(|own| own == name) {
                next = place + 1;
            } else {
                self.order.insert(next, name.clone());
                next += 1;
            }
        }
    }

    fn show(&mut self, shown: HashSet<String>, anchor: Anchor<'_>) {
        if let Anchor::Below(name) | Anchor::Above(name) = anchor
            && let Some(cursor) = self.order.iter().position(|own| own == name)
        {
            let is_new = |own: &String| shown.contains(own) && !self.shown.contains(own);
            let rest = self.order.split_off(cursor + 1);
            let here = self.order.split_off(cursor);
            let (new, old): (Vec<String>, Vec<String>) = std::mem::take(&mut self.order).into_iter().partition(is_new);
            let middle = if matches!(anchor, Anchor::Above(_)) { [new, here] } else { [here, new] };
            self.order = [old, middle.concat(), rest].concat();
        }
        self.shown = shown;
    }

    fn places(&self) -> HashMap<&str, usize> {
        self.order.iter().enumerate().map(|(place, name)| (name.as_str(), place)).collect()
    }
}

fn block(row: &Row) -> String {
    row.cell.as_ref().map_or_else(|| row.key(), |(table, _)| (*table).to_owned())
}

impl Layout {
    /// Orders the rows as they are declared now. `cursor` is the row that had it, unless all rows are in sight anyway.
    pub fn arrange(&mut self, rows: &mut Vec<Row>, cursor: Option<&Row>) {
        let cursor = if self.follow_ranking(rows) { None } else { cursor };
        let declared = rows.iter().map(block).collect::<indexmap::IndexSet<_>>().into_iter().collect_vec();
        self.keep_in_sight(rows);
        let present: HashSet<String> = rows.iter().map(block).collect();
        self.blocks.order.retain(|name| present.contains(name));
        self.blocks.merge(&declared);
        let name = cursor.map(block).unwrap_or_default();
        let anchor = match cursor {
            None => Anchor::Declared,
            Some(row) if row.is_adder => Anchor::Above(&name),
            Some(_) => Anchor::Below(&name),
        };
        self.blocks.show(rows.iter().filter(|row| row.is_shown()).map(block).collect(), anchor);
        self.arrange_columns(rows, cursor);
        self.sort(rows);
        self.rows.clone_from(rows);
    }

    /// A risk that the author moves takes its new place. Returns whether one has.
    fn follow_ranking(&mut self, rows: &[Row]) -> bool {
        let now = rows.iter().filter(|row| row.is_numbered).map(Row::key).collect_vec();
        let before = std::mem::replace(&mut self.ranking, now);
        let common = self.ranking.iter().filter(|key| before.contains(key));
        let is_moved = !common.eq(before.iter().filter(|key| self.ranking.contains(key)));
        if is_moved {
            self.blocks = Sequence::default();
            self.rows.clear();
        }
        is_moved
    }

    /// Raises the rows that were in sight, follows those that have another key now, and adds the traces of others.
    fn keep_in_sight(&mut self, rows: &mut Vec<Row>) {
        let old: HashSet<String> = self.rows.iter().map(Row::key).collect();
        let mut now: HashMap<String, usize> = rows.iter().enumerate().map(|(place, row)| (row.key(), place)).collect();
        for before in self.rows.iter().filter(|row| row.is_shown()) {
            let key = before.key();
            let is_successor = |row: &Row| {
                let is_alike = row.header == before.header || row.path == before.path;
                is_alike && row.cell == before.cell && !row.is_decision && !row.is_nested && !old.contains(&row.key())
            };
            let successor = || rows.iter().position(is_successor).filter(|_| !before.is_decision && !before.is_adder);
            let Some(place) = now.remove(&key).or_else(successor) else {
                rows.extend(before.as_trace());
                continue;
            };
            let row = &mut rows[place];
            row.rank = row.rank.min(Rank::Shown);
            if row.cell.is_none() && row.key() != key && !self.blocks.order.contains(&row.key()) {
                self.blocks.shown.insert(row.key());
                for name in self.blocks.order.iter_mut().filter(|name| **name == key) {
                    *name = row.key();
                }
            }
        }
    }

    fn arrange_columns(&mut self, rows: &[Row], cursor: Option<&Row>) {
        let mut shown: HashMap<&'static str, HashSet<String>> = HashMap::default();
        for line in rows.chunk_by(|a, b| a.cell == b.cell) {
            let Some((table, _)) = line[0].cell else { continue };
            self.columns.entry(table).or_default().merge(&line.iter().map(|row| row.header.to_owned()).collect_vec());
            shown
                .entry(table)
                .or_default()
                .extend(line.iter().filter(|row| row.is_shown()).map(|row| row.header.to_owned()));
        }
        for (table, shown) in shown {
            let anchor = match cursor {
                Some(Row { cell: Some((own, _)), header, .. }) if *own == table => Anchor::Below(header),
                _ => Anchor::Declared,
            };
            self.columns.entry(table).or_default().show(shown, anchor);
        }
    }

    /// The cells of a table follow each other as they are read.
    fn sort(&self, rows: &mut [Row]) {
        let blocks = self.blocks.places();
        let lines: indexmap::IndexSet<_> = rows.iter().map(|row| row.cell.clone()).collect();
        rows.order_by_cached_key(|row| {
            let columns = row.cell.as_ref().and_then(|(table, _)| self.columns.get(table));
            let column = columns.and_then(|own| own.order.iter().position(|header| header == row.header));
            (blocks.get(block(row).as_str()).copied(), lines.get_index_of(&row.cell), column)
        });
    }
}
