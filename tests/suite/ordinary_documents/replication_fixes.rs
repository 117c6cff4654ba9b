//! The fixes for replication: the named product has them, their words match their edits, and they leave no risk.

use dsbench::rules::{best_fix, check_brief};

use super::{FAILOVER, SCHEME, brief};
use crate::examples::{assert_has, assert_lacks};
use crate::page::unabridged;

const NO_LOSS: &str = "rpo = \"0s\"";
const OWN_WRITES: &str = "operation.get = { kind = 'read', consistency = ['ryw'] }\noperation.put.kind = 'write'";
const LATEST: &str = "operation.get = { kind = 'read', consistency = 'linearizable' }\noperation.put.kind = 'write'";
const ORDERED: &str = "operation.put = { kind = 'write', consistency = 'linearizable' }";

/// A product with one replica in each of the first zones, a goal, and further lines of its replication.
fn store(product: &str, replicas: usize, goal: &str, replication: &str) -> String {
    let zones = ["\"eu/a\"", "\"eu/b\"", "\"eu/c\""];
    let changes = [
        ("postgresql", product),
        ("n = 3", &format!("n = {replicas}")),
        (&zones.join(", "), &zones[..replicas].join(", ")),
        (NO_LOSS, goal),
        (SCHEME, ""),
        (FAILOVER, ""),
    ];
    brief(&changes, replication)
}

/// The words of the best fix for a rule, after a check that its edits leave no risk and no broken goal.
fn complete_fix(text: &str, rule: &str) -> String {
    let mut design = dsbench::brief::read(text).unwrap();
    let report = check_brief(&design, None);
    let finding = report.open.iter().find(|own| own.rule.id == rule).unwrap_or_else(|| panic!("no {rule} in {text}"));
    let fix = best_fix(&design, &report, finding, None).unwrap();
    dsbench::brief::apply(&mut design, &fix.edits).unwrap();
    let left: Vec<_> = check_brief(&design, None).open.into_iter().filter(is_risk).map(|own| own.text).collect();
    assert!(left.is_empty(), "`{}` leaves {left:?} in {text}", fix.text);
    assert_lacks(&fix.says(), &["weakens"]);
    fix.text
}

fn is_risk(finding: &dsbench::rules::Finding) -> bool {
    use dsbench::rules::{Grade, Listed};
    matches!(finding.grade(), Grade::Error | Grade::Warning)
}

#[test]
fn every_goal_that_a_failover_breaks_gets_the_same_repair() {
    let products = [
        ("mysql", "rpl_semi_sync_source_enabled", true),
        ("mariadb", "rpl_semi_sync_master_enabled", true),
        ("postgresql", "synchronous_standby_names", false),
    ];
    for (product, setting, falls_back) in products {
        for (goal, rule) in [(NO_LOSS, "FLV-02"), (ORDERED, "CON-02"), (OWN_WRITES, "CHA-06")] {
            for replicas in [2, 3] {
                let fix = complete_fix(&store(product, replicas, goal, FAILOVER), rule);
                assert_has(&fix, &["wait for one follower", setting]);
                assert_eq!(fix.contains("never fall back"), falls_back, "{fix}");
                assert_eq!(fix.contains("_timeout)"), falls_back, "{fix}");
                assert_eq!(fix.contains("add a third replica"), replicas == 2, "{fix}");
                assert_lacks(&fix, &["fence", "consensus"]);
            }
        }
    }
}

#[test]
fn a_fix_names_only_the_setting_that_is_wrong() {
    let cases = [
        ("mysql", 3, &*format!("scheme = 'single_leader_semisync'\n{FAILOVER}"), "never fall back to asynchronous"),
        ("kafka", 3, "", "require two in-sync replicas for a write (settings: min.insync.replicas)"),
        ("kafka", 3, "acks = 1\nin_sync.min = 2", "wait for all in-sync replicas (settings: acks)"),
        ("kafka", 2, "", "add a third replica and require two in-sync replicas"),
    ];
    for (product, replicas, replication, wanted) in cases {
        let fix = complete_fix(&store(product, replicas, NO_LOSS, replication), "FLV-02");
        assert!(fix.starts_with(wanted) && !fix.contains("fence"), "{fix}");
    }
}

#[test]
fn a_single_replica_grows_in_the_way_of_its_product() {
    let cases = [
        ("etcd", "acknowledge a write once two have it"),
        ("cockroachdb", "acknowledge a write once two have it"),
        ("kafka", "acknowledge a write once two have it"),
        ("cassandra", "quorums of two"),
        ("rds", "a synchronous standby in another zone (settings: Multi-AZ)"),
        ("mysql", "without a fallback"),
    ];
    for (product, wanted) in cases {
        for scheme in ["", "scheme = 'none'"] {
            assert_has(&complete_fix(&store(product, 1, OWN_WRITES, scheme), "FLV-09"), &[wanted]);
        }
    }
}

#[test]
fn two_replicas_with_quorums_get_a_third_in_the_free_zone() {
    for (product, rule) in [("etcd", "QUO-07"), ("cockroachdb", "QUO-07"), ("cassandra", "CON-05")] {
        let text = store(product, 2, OWN_WRITES, "");
        assert_has(
            &unabridged(&text),
            &["**Not ready: one risk needs a decision.**", complete_fix(&text, rule).split(" (").next().unwrap()],
        );
    }
}

#[test]
fn a_managed_store_reads_the_latest_value_before_its_claim_is_weakened() {
    let cases = [
        ("aurora", LATEST, "CON-03", "read from the leader"),
        ("cloud_sql", OWN_WRITES, "CON-06", "read from the leader"),
        ("dynamodb", OWN_WRITES, "CON-06", "ask for strongly consistent reads"),
    ];
    for (product, goal, rule, wanted) in cases {
        assert_eq!(complete_fix(&store(product, 3, goal, "read_path = 'follower'"), rule), wanted);
    }
}

#[test]
fn no_fix_needs_a_feature_that_the_product_lacks() {
    let cases = [
        (store("elasticache", 1, NO_LOSS, ""), "unlike Amazon ElastiCache", "flush to disk"),
        (
            store("elasticache", 1, NO_LOSS, ""),
            "Proposed for `parcels`: keep the data in another store |",
            "`: no setting",
        ),
        (store("redis", 1, NO_LOSS, ""), "unlike Redis", "wait for a replica"),
        (store("redis", 3, OWN_WRITES, ""), "unlike Redis", "change the setting"),
        (store("redis", 3, OWN_WRITES, "read_path = 'follower'"), "a failure can still break the claim", "token"),
        (store("cassandra", 3, LATEST, ""), "serial reads; a setting).", "logical versions"),
        (store("elasticsearch", 3, OWN_WRITES, "read_path = 'nearest'"), "after a refresh", "read from the leader"),
        (store("dynamodb_global_tables", 3, ORDERED, ""), "to one site", "consensus"),
    ];
    for (text, wanted, lacking) in cases {
        let document = unabridged(&text);
        assert_has(&document, &[wanted]);
        assert_lacks(&document, &[lacking]);
    }
}

#[test]
fn a_fix_names_only_what_the_product_guarantees() {
    let single = |product| {
        let changes =
            [("postgresql", product), (SCHEME, ""), (FAILOVER, ""), ("n = 3", "n = 1"), (", \"eu/b\", \"eu/c\"", "")];
        super::document(&changes, "")
    };
    assert_has(&single("redis"), &["appendonly yes with appendfsync always"]);
    assert_lacks(&single("memorystore"), &["appendfsync"]);
    assert_has(&single("elasticsearch"), &["shards.successful in each response"]);
}
