//! Section 1: the promises with their evidence.

use super::Page;
use crate::export::promises::table;
use crate::promises::Promise;

/// The most promises in the table; those that are not kept come first.
const ROWS: usize = 16;

pub(super) fn promises(p: &Page<'_>) -> String {
    let promises = p.argument.design.promises();
    let (all, sentence) = (promises.all(), promises.tally().sentence());
    if all.is_empty() {
        return sentence;
    }
    let more = p.more(all.len().saturating_sub(ROWS), "promise", "promises", "promises");
    // Only the record names rules.
    let reason =
        |promise: &Promise| format!("{}{}", promise.evidence, if promise.is_waived { "; accepted" } else { "" });
    let rows = table(all.iter().take(ROWS), reason).render();
    format!("{}\n\n{}", format!("{sentence} {more}").trim_end(), rows.trim_end())
}
