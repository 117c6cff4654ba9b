//! CON-01: an operation claims both consistency and availability during a partition.

use super::session;
use crate::evaluation::rules::prelude::*;

rule!("CON-01" "consistent-and-available" Error Never Data, "consistency and availability are claimed in a partition", topic BothClaimed, breaks [Consistency, Partition]);

fn check(rule: &'static Rule, o: &OperationView<'_>, out: &mut Out<'_>) {
    if o.stated().under_partition().is_none_or(|u| u == UnderPartition::Fail) {
        return;
    }
    let mut t = out.trace();
    let (Some(claim), Some(under)) = (t.take(o.claimed()), t.take(o.under_partition())) else { return };
    if !needs_contact(&claim) {
        return;
    }
    out.report(rule, &[&o.at], t, |finding| {
        let does = match under {
            UnderPartition::StaleRead => "serves stale reads",
            UnderPartition::QueueWrite => "queues writes",
            UnderPartition::AcceptDiverge | UnderPartition::Fail => "accepts conflicting writes",
        };
        finding
            .says(phrase!("{} claims {}, but {does} during a partition", named(o), claim.as_noun()))
            .fields(["under_partition", "consistency"])
            .set(0, "reject the operation during a partition", "under_partition", "fail")
            .set(1, "claim session guarantees only", "consistency", session())
    });
}
