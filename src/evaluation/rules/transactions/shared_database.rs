//! TXN-11: several services write one database, and nothing says whether they change the same items.

use crate::evaluation::rules::prelude::*;
use crate::model::system::hazards::shared_datasets;

rule!(
    "TXN-11" "several-writers" Warn Justified Data, "several services write one database", topic SeveralWriters,
    asks "Can two services change the same item of {part}? Without a lock or a version check, one overwrites the other"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (dataset, writers) in shared_datasets(w.written()) {
        let Some(d) = w.dataset(&dataset) else { continue };
        let at = d.at.field("concurrent_writers");
        let stated = d.stated().concurrent_writers().is_some() || d.stated().conflict_policy().is_some();
        // CON-11 asks for the conflict resolution of stores that take writes at several replicas.
        let replicas = d.replication().scheme().value.is_some_and(Scheme::is_multi_writer);
        if stated || replicas || crate::evaluation::rules::required::skipped(w, &at) {
            continue;
        }
        let mut t = out.trace();
        for s in writers.iter().filter_map(|id| w.service(id)) {
            t.take(s.datasets());
        }
        t.wait_for(at);
        if is_left_to_steps(w, &d.at, &t) {
            continue;
        }
        out.report(rule, &[&d.at], t, |finding| {
            let checked = vec![set(&d.at, "concurrent_writers", "many"), set(&d.at, "conflict_policy", "reject")];
            finding
                .says(phrase!(
                    "{} share {dataset}; one can overwrite the update of another",
                    Phrase::listed(&writers, 4)
                ))
                .fields(["concurrent_writers"])
                .condition("they change the same items without a lock or a version check")
                .set(2, "give each item one service that writes it", "concurrent_writers", "one_per_key")
                .fix(2, "check a version with each write, and reject the write that lost", checked)
        });
    }
}
