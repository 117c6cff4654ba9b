//! Three replicas in two zones.

use super::{FAILOVER, SCHEME, document};
use crate::examples::{assert_has, assert_lacks};

fn in_two_zones(product: &str, replication: &str, changes: &[(&str, &str)], more: &str) -> String {
    let placed = [
        ("postgresql", product),
        (", \"c\"]", "]"),
        ("\"eu/c\"", "\"eu/a\""),
        ("tolerate_degraded", "tolerate_transparent"),
        (SCHEME, replication),
        (FAILOVER, ""),
    ];
    document(&[&placed, changes].concat(), more)
}

#[test]
fn a_repair_that_needs_a_second_change_comes_before_giving_up() {
    for (product, reads) in [("cassandra", "ONE"), ("scylladb", "ONE"), ("cassandra", "LOCAL_ONE")] {
        let quorum = format!("quorum = {{ writes = 'ONE', reads = '{reads}' }}");
        let text = in_two_zones(
            product,
            &quorum,
            &[],
            "[dataset.parcels.operation.get]\nkind = 'read'\nconsistency = ['ryw']",
        );
        assert_has(&text, &["*Fix:* use overlapping quorums", "causes another error: the loss of a zone"]);
        assert_lacks(&text, &["claim eventual consistency"]);
    }
}

#[test]
fn threads_that_wait_for_the_lost_quorum_are_no_second_risk() {
    let threads = "[limit.threads]\nservice = 'tracker'\nkind = 'threads'\nscope = 'instance'\nlimit = 20";
    for product in ["etcd", "zookeeper", "cockroachdb"] {
        let text = in_two_zones(product, "", &[], threads);
        assert_has(&text, &["The loss of a zone can stop `parcels`"]);
        assert_lacks(&text, &["A tolerated failure stops requests", "allow more threads"]);
    }
}

#[test]
fn writes_are_lost_only_with_the_disks_of_the_majority() {
    let restore = ("rpo =", "rto = '1min'\nbackup = { kind = 'snapshot', restore_time = '20min' }\nrpo =");
    for product in ["etcd", "consul", "cockroachdb"] {
        let text = in_two_zones(product, "async_lag.p99 = '10ms'", &[restore], "");
        let loss =
            ["10 ms of writes at the p99 lag if the outage destroys its disks", "data lost in a forced failover"];
        assert_has(&text, &loss);
        assert_has(&text, &["loses no acknowledged write | **Broken**", "prepare a way to restore only"]);
        let goal = text.lines().find(|line| line.starts_with("| Data loss")).unwrap();
        assert!(goal.ends_with("(risk 1) |"), "{goal}");
    }
}

#[test]
fn neither_are_the_threads_of_a_caller_further_up() {
    let gateway = "[service.gateway]\nreplicas = 6\nplacement = ['eu/*']\n\
        [call.in]\nfrom = 'gateway'\nto = 'tracker'\ntimeout = '1s'\nattempts = 1\n\
        [limit.threads]\nservice = 'gateway'\nkind = 'threads'\nscope = 'instance'\nlimit = 20";
    for product in ["etcd", "zookeeper", "cockroachdb"] {
        let text = in_two_zones(product, "", &[("entry_service = \"tracker\"", "entry_service = 'gateway'")], gateway);
        assert_has(&text, &["The loss of a zone can stop `parcels`"]);
        assert_lacks(&text, &["A tolerated failure stops requests"]);
    }
}
