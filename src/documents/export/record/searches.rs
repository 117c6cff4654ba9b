//! The model check result of each claim, with its bounds and its counterexample.

use super::Source;
use crate::collect::CollectVec;
use crate::documents::export::block::{Block, Table};
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::model_check::models::Verdict;

/// Empty if no model check has run.
pub fn searches(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let mut table = Table::new(&["Claim", "Result", "Bounds", "States"]);
    for c in s.checked {
        let bounds = c.claim.case.as_ref().map_or_else(|why| markdown(&why.to_string()), |case| markdown(&case.bounds));
        let states = c.found.as_ref().map_or_else(String::new, |(_, states)| states.to_string());
        table.row(vec![markdown(&c.claim.text), result(c).to_owned(), bounds, states]);
    }
    block.table(&table);
    for c in s.checked {
        let Some(steps) = c.steps() else { continue };
        block.text(format!("Steps that violate {}:", code(&c.claim.id)));
        let steps: Vec<String> =
            steps.iter().enumerate().map(|(i, step)| format!("{}. {}", i + 1, markdown(step))).collect_vec();
        block.text(steps.join("\n"));
    }
    if !s.checked.is_empty() {
        block.text("A search without a violation is no proof: it covers only the states within its bounds.");
    }
    block
}

fn result(c: &Checked) -> &'static str {
    match &c.found {
        None => "not searched",
        Some((Verdict::Held, _)) => "no violation",
        Some((Verdict::Broken(_), _)) => "**violated**",
        Some((Verdict::Inconclusive, _)) => "undecided",
    }
}
