//! The fixes of a document, and their rows in the change list.

use super::{FAILOVER, SCHEME, brief, document};
use crate::cli_support::Sandbox;
use crate::examples::{assert_has, assert_lacks};

#[test]
fn a_fix_changes_only_what_is_not_stated_yet() {
    let mysql = " and never fall back to asynchronous replication \
        (settings: rpl_semi_sync_source_enabled, rpl_semi_sync_replica_enabled, a very long rpl_semi_sync_source_timeout)";
    for (product, more) in
        [("postgresql", " (settings: synchronous_standby_names)"), ("mysql", mysql), ("sql_server", "")]
    {
        let changes = [("postgresql", product)];
        let wanted = [
            &*format!("Proposed for `parcels`: wait for one follower before acknowledging{more} |"),
            "| Restore the present settings |",
        ];
        assert_has(&document(&changes, ""), &wanted);
        let sandbox = Sandbox::new();
        let report = sandbox.write("a.brief.toml", &brief(&changes, "")).run(&["check", "a.brief.toml"]).out;
        assert_has(&report, &["replication.k = 1"]);
        assert_lacks(&report, &["fence_old", "promote_rule", "state it once it is true"]);
    }
    assert_has(&document(&[(FAILOVER, "")], ""), &["before acknowledging, fence the old leader"]);
}

#[test]
fn two_replicas_get_a_third_before_the_rpo_is_weakened() {
    for zones in [r#""eu/a", "eu/b""#, r#""eu/c", "eu/a""#, r#""eu/*""#] {
        let changes = [("n = 3", "n = 2"), ("postgresql", "mysql"), (r#""eu/a", "eu/b", "eu/c""#, zones)];
        let text = document(&changes, "");
        assert_has(&text, &["*Fix:* add a third replica, wait for one follower", "then remove the new replicas"]);
        assert_lacks(&text, &["accept the loss"]);
    }
}

#[test]
fn a_fix_names_no_setting_twice_and_no_level_as_a_setting() {
    let reads = "rpo = \"1min\"\noperation.read = { kind = \"read\", consistency = [\"ryw\"] }";
    let levels = "quorum = { reads = \"ONE\", writes = \"QUORUM\" }";
    for product in ["cassandra", "scylladb"] {
        let text = document(&[("postgresql", product), ("rpo = \"0s\"", reads), (SCHEME, levels), (FAILOVER, "")], "");
        assert_has(&text, &["*Fix:* use overlapping quorums", "| Read latency and load of `parcels` |"]);
        assert_lacks(&text, &["settings: ONE"]);
    }
    let text = document(&[("postgresql", "redis_sentinel"), ("rpo = \"0s\"", ""), (FAILOVER, "")], "");
    assert_has(&text, &["set min-replicas-to-write 1"]);
    assert_lacks(&text, &["(settings: min-replicas-to-write)"]);
}

#[test]
fn a_fix_of_a_timeout_names_its_call_and_its_price() {
    let edge = "[service.gateway]\n[call.edge]\nfrom = 'gateway'\nto = 'tracker'\ntimeout = '1s'\nattempts = 1";
    let text = |store: &str| {
        let entry = ("entry_service = \"tracker\"", "entry_service = \"gateway\"");
        document(&[entry, ("timeout = \"300ms\", attempts = 1", store)], edge)
    };
    let wanted = [
        "make one attempt of 900 ms (a setting); a conflict then fails the call",
        "Proposed for `tracker` → `parcels`: make",
    ];
    assert_has(&text("timeout = '2s', attempts = 3, retry_on = ['conflict']"), &wanted);
    assert_lacks(&text("timeout = '2s', attempts = 3"), &["a conflict"]);
}

#[test]
fn a_fix_of_quorums_changes_the_levels_that_the_brief_states() {
    let reads = "rpo = \"1min\"\noperation.read = { kind = \"read\", consistency = [\"ryw\"] }";
    let cases = [
        ("'ONE', writes = 'QUORUM'", "reads = \"QUORUM\", writes = 'QUORUM'"),
        ("'LOCAL_ONE', writes = 'LOCAL_QUORUM'", "reads = \"LOCAL_QUORUM\", writes = 'LOCAL_QUORUM'"),
        ("'one', writes = 'one'", "reads = \"QUORUM\", writes = \"QUORUM\""),
    ];
    for (levels, wanted) in cases {
        let levels = format!("quorum = {{ reads = {levels} }}");
        let changes = [("postgresql", "cassandra"), ("rpo = \"0s\"", reads), (SCHEME, &levels), (FAILOVER, "")];
        assert_lacks(&document(&changes, ""), &["not enough"]);
        let sandbox = Sandbox::new();
        sandbox.write("a.brief.toml", &brief(&changes, "")).run(&["fix", "a.brief.toml", "--rule", "CON-05"]).ok();
        assert_has(&sandbox.read("a.brief.toml"), &[wanted]);
    }
}

#[test]
fn the_repair_of_a_later_risk_replaces_a_weaker_claim() {
    for (product, kind) in [("postgresql", "write"), ("other", "write"), ("postgresql", "cas")] {
        let claim = format!("rpo = '0s'\noperation.put = {{ kind = '{kind}', consistency = 'linearizable' }}");
        let changes = [
            ("postgresql", product),
            ("n = 3", "n = 2"),
            (", \"eu/c\"]", "]"),
            ("\"zone_loss\", stance = \"tolerate_degraded\"", "'node_loss', stance = 'tolerate_transparent'"),
            ("rpo = \"0s\"", &claim),
        ];
        let text = document(&changes, "");
        assert_has(
            &text,
            &["**Not ready: one risk needs a decision.**", "*Fix:* add a third replica and wait for one follower"],
        );
        assert_lacks(&text, &["claim eventual consistency"]);
    }
}
