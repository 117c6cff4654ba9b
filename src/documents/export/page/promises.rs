//! Section 1: the promises with their evidence.

use super::Page;
use crate::documents::export::promises::table;
use crate::evaluation::promises::Promise;

/// The most rows of the table; promises that are not kept come first.
const ROWS: usize = 40;
/// The most promises with the same evidence that share a row.
const IN_A_ROW: usize = 3;

pub(super) fn promises(p: &Page<'_>) -> String {
    let promises = p.argument.design.promises();
    let (all, sentence) = (promises.all(), promises.tally().sentence());
    if all.is_empty() {
        return sentence;
    }
    let alike = |a: &Promise, b: &Promise| {
        (a.state, &a.evidence, &a.waits_for, a.is_waived) == (b.state, &b.evidence, &b.waits_for, b.is_waived)
    };
    let groups: Vec<&[Promise]> = all.chunk_by(alike).flat_map(|same| same.chunks(IN_A_ROW)).take(ROWS).collect();
    let more =
        p.more(all.len() - groups.iter().map(|same| same.len()).sum::<usize>(), "promise", "promises", "promises");
    let joined = |same: &&[Promise]| Promise { text: Promise::together(same), ..same[0].clone() };
    let shown: Vec<Promise> = groups.iter().map(joined).collect();
    // Only the record names rules.
    let reason =
        |promise: &Promise| format!("{}{}", promise.evidence, if promise.is_waived { "; accepted" } else { "" });
    let rows = table(shown.iter(), reason).render();
    format!("{}\n\n{}", format!("{sentence} {more}").trim_end(), rows.trim_end())
}
