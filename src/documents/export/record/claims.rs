//! Every promise of the brief with its evidence and its gaps.

use super::Source;
use crate::collect::CollectVec;
use crate::documents::decision::prose::typeset;
use crate::documents::export::block::{Block, Table};
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::coverage::coverage;

/// The coverage matrix, followed by the promises with missing evidence.
pub fn claims(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let rows = coverage(s.system.written(), s.promises());
    if rows.is_empty() {
        block.text("No promises: the brief has no objectives, tolerated failures, consistency guarantees, RPO or RTO.");
        return block;
    }
    let mut table = Table::new(&["Promise", "Failure modes", "Tests", "Metrics", "Alerts", "Owner"]);
    let mut orphans: Vec<String> = Vec::new();
    for row in &rows {
        let list = |ids: &[String]| match ids {
            [] => "**none**".to_owned(),
            ids => ids.iter().map(|id| short(id)).collect_vec().join(", "),
        };
        let owners = match row.owners.as_slice() {
            [] => "**none**".to_owned(),
            owners => owners.iter().map(|o| markdown(o)).collect_vec().join(", "),
        };
        table.row(vec![
            typeset(&row.claim.text),
            list(&row.failures),
            list(&row.proofs),
            list(&row.metrics),
            list(&row.alerts),
            owners,
        ]);
        let gaps = row.gaps();
        if !gaps.is_empty() {
            let words: Vec<&str> = gaps.iter().map(|(_, words)| words.as_str()).collect_vec();
            orphans.push(format!("{}: {}", typeset(&row.claim.text), markdown(&words.join("; "))));
        }
    }
    block.table(&table);
    if orphans.is_empty() {
        block.text("Every promise has a failure mode, a test, a metric, an alert and an owner.");
    } else {
        block.text(format!("Promises with missing evidence ({} of {}):", orphans.len(), rows.len()));
        block.list(&orphans);
    }
    block
}

/// The id of an entity without its kind, which the column already names.
fn short(id: &str) -> String {
    code(id.split_once('.').map_or(id, |(_, name)| name))
}
