//! The fixes that keep acknowledged writes through the failover of a single leader, for every rule that needs them.

use crate::evaluation::rules::prelude::*;
use crate::model::brief::catalogue::Ability;
use crate::model::brief::field_names::edits_in_words;

/// Adds the fixes that give a new leader every acknowledged write, although `losses` machines are lost.
pub(in crate::evaluation::rules) fn keep_writes(finding: Finding, d: &DatasetView<'_>, losses: u64) -> Finding {
    if let Some(advice) = other_store(d) {
        return finding.advise(advice);
    }
    let waits = d.synchronous_writes(losses);
    let edits = [waits.clone(), d.safe_promotion()].concat();
    let words = edits_in_words(&edits);
    match d.spare_replica(losses) {
        _ if edits.is_empty() => finding,
        _ if waits.is_empty() => finding.fix(1, words, edits),
        Some(spare) => {
            let with_spare = [spare, edits.clone()].concat();
            finding.fix(1, words, edits).at_price("writes then stop while a replica is down").fix(
                3,
                edits_in_words(&with_spare),
                with_spare,
            )
        }
        None if d.replication().w().value == Some(1) && !d.replication().waits_for_all_in_sync() => {
            finding.fix(1, words, edits).at_price("each write then takes a round trip longer")
        }
        None => finding.fix(1, words, edits).at_price("writes then stop while too few followers answer"),
    }
}

/// The advice for a product that cannot wait for a replica.
pub(in crate::evaluation::rules) fn other_store(d: &DatasetView<'_>) -> Option<String> {
    let r = d.replication();
    let copies_later = r.can(Ability::AsynchronousZones) && r.can(Ability::AsynchronousRegions);
    (d.is_only_asynchronous() || copies_later).then(|| {
        format!("keep the data in a store that confirms writes on several replicas, unlike {}", d.product_title())
    })
}
