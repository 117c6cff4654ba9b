//! The documents of ordinary systems. Each test varies the product, a field or a number of one small brief.

mod applied_fixes;
mod caches;
mod calls;
mod changes;
mod conditions;
mod consumers;
mod failover;
mod fixes;
mod goals;
mod limits;
mod load;
mod lost_quorum;
mod regions;
mod replication_fixes;

use crate::page::unabridged;

const TRACKER: &str = r#"
schema = 6
brief.title = "Parcel tracking"
region.eu.zones = ["a", "b", "c"]
workload.scans = { entry_service = "tracker", rate_peak = "800/s", mix = { read = 0.75, write = 0.25 } }
service.tracker = { replicas = 6, placement = ["eu/*"] }
call.store = { from = "tracker", to = "parcels", timeout = "300ms", attempts = 1 }
failure.zone = { mode = "zone_loss", stance = "tolerate_degraded" }

[dataset.parcels]
product = "postgresql"
rpo = "0s"

[dataset.parcels.replication]
scheme = "single_leader_async"
n = 3
placement = ["eu/a", "eu/b", "eu/c"]
failover = { mode = "auto", promote_rule = "most_advanced_after_fence", fence_old = true }
"#;

const SCHEME: &str = "scheme = \"single_leader_async\"";
const FAILOVER: &str = "failover = { mode = \"auto\", promote_rule = \"most_advanced_after_fence\", fence_old = true }";

/// The brief after some replacements, with further tables at its end.
fn brief(changes: &[(&str, &str)], more: &str) -> String {
    let mut text = TRACKER.to_owned();
    for (old, new) in changes {
        assert!(text.contains(old), "the brief has no {old}");
        text = text.replace(old, new);
    }
    text + more
}

/// With all its rows.
fn document(changes: &[(&str, &str)], more: &str) -> String {
    unabridged(&brief(changes, more))
}
