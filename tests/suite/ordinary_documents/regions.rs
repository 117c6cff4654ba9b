//! A system in three regions with three zones each.

use crate::examples::{assert_has, assert_lacks};
use crate::page::unabridged;
use crate::support::sweep::sample;

const LEDGER: &str = r#"
schema = 6
brief.title = "Gift cards"
region = { east.zones = ["a", "b", "c"], mid.zones = ["a", "b", "c"], west.zones = ["a", "b", "c"] }
topology.rtt = [
  { between = ["east/*", "mid/*"], p50 = "12ms" },
  { between = ["east/*", "west/*"], p50 = "65ms" },
  { between = ["mid/*", "west/*"], p50 = "50ms" },
]
workload.checkout = { entry_service = "ledger", rate_peak = "1200/s", mix = { read = 0.8, write = 0.2 } }
slo.fast = { workload = "checkout", sli = "latency", objective = "99%", threshold = "400ms" }
failure.region = { mode = "region_loss", stance = "tolerate_transparent" }
service.ledger = { replicas = 9, placement = ["*/*"], instance_capacity = "180/s" }
call.store = { from = "ledger", to = "cards", timeout = "500ms", attempts = 1, max_concurrency = 20 }

[dataset.cards]
product = "cockroachdb"
rto = "1min"
replication = { voters = 5, leader_home = "east/a", placement = ["east/a", "east/b", "mid/a", "mid/b", "west/a"] }
"#;

fn ledger(changes: &[(&str, &str)]) -> String {
    unabridged(&changes.iter().fold(LEDGER.to_owned(), |text, (old, new)| text.replace(old, new)))
}

#[test]
fn a_lost_region_takes_its_even_share_of_the_instances() {
    for (all, left) in [(12, 8), (15, 10), (13, 8), (6, 4)] {
        let text = ledger(&[("replicas = 9", &format!("replicas = {all}"))]);
        assert_has(&text, &[&format!("{left} of {all} instances share 1,200/s")]);
    }
    assert_has(&ledger(&[]), &["*Fix:* run 12 instances"]);
}

#[test]
fn a_pool_is_sized_for_the_farthest_region() {
    // Without mid, a fifth of the calls from west also wait for the quorum: 1.2 round trips.
    for (trip, busy) in [("65ms", "78 ms = 15.6"), ("80ms", "96 ms = 19.2"), ("100ms", "120 ms = 24")] {
        let text = ledger(&[("65ms", trip), ("180/s", "400/s")]);
        assert_has(&text, &[&format!("200/s x {busy} busy on an instance in the farthest region")]);
        assert_eq!(text.contains("| 20: short |"), trip == "100ms", "{text}");
    }
}

#[test]
fn the_time_of_a_write_covers_all_regions_and_is_estimated_only_without_their_round_trips() {
    let text = ledger(&[]);
    assert_has(&text, &["takes about 14 ms to 78 ms"]);
    assert_lacks(&text, &["estimated round trips"]);
    let unstated = ledger(&[("{ between = [\"east/*\", \"west/*\"], p50 = \"65ms\" },", "")]);
    assert_has(&unstated, &["estimated round trips"]);
}

#[test]
fn a_slower_failover_is_named_wherever_its_time_is_a_limit() {
    let text = ledger(&[]);
    for start in ["| Recovery", "| Force a failover"] {
        assert_has(text.lines().find(|line| line.starts_with(start)).unwrap(), &["if the leader is cut off"]);
    }
}

#[test]
fn the_row_of_a_zone_agrees_with_its_simulation() {
    let retried = "4, retry_on = ['timeout']";
    for (attempts, collapses, is_kept) in sample([(retried, true, false), ("4", false, false), ("1", false, true)], 1) {
        let front = format!(
            "service.gateway = {{ replicas = 9, placement = ['*/*'], instance_capacity = '1000/s' }}\n\
             call.front = {{ from = 'gateway', to = 'ledger', timeout = '1s', attempts = {attempts} }}\n[dataset"
        );
        let entry = ("entry_service = \"ledger\"", "entry_service = 'gateway'");
        let text = ledger(&[
            ("[dataset", &front),
            entry,
            ("region_loss", "zone_loss"),
            ("attempts = 1, max", "attempts = 3, retry_on = ['timeout'], max"),
        ]);
        assert_eq!(text.contains("is lost for 1 min, it does not recover"), collapses, "{text}");
        assert_eq!(text.contains("one zone | Kept"), is_kept, "{text}");
        assert_eq!(text.contains("the system then stays overloaded"), collapses, "{text}");
    }
}

#[test]
fn a_read_waits_for_a_quorum_only_where_the_leader_asks_one() {
    for (product, path, ms) in [("mongodb", "", 1), ("mongodb", "read_path = 'read_index',", 13), ("etcd", "", 13)] {
        let text = ledger(&[("cockroachdb", product), ("voters", &format!("{path} voters"))]);
        assert_has(&text, &[&format!("A read from east: ~{ms}ms")]);
    }
}
