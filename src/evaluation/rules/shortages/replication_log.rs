//! SIZ-06: the replication log is too short for a new replica, or has no limit.

use crate::evaluation::numbers::sizing::{Resource, sizing};
use crate::evaluation::rules::prelude::*;

rule!("SIZ-06" "replication-log-size" Warn Justified Outage, "the replication log is too short or has no limit", topic Replication);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for row in sizing(w).problems(&[Resource::ReplicationLog]) {
        super::report(rule, row, out, |finding| match row.need {
            Some(need) => {
                let size = row.measure.show(row.measure.at_least(1.5 * need));
                finding
                    .set(1, format!("keep {size} of log"), "replication.log_size", size)
                    .advise("copy faster, or start from a snapshot")
            }
            None => finding
                .advise("limit the log, such as with `max_slot_wal_keep_size`, and alert on the lag of each reader"),
        });
    }
}
