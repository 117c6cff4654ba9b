//! The sentences about a failover, which have to agree wherever they stand.

use super::{FAILOVER, SCHEME, document};
use crate::examples::{assert_has, assert_lacks};

const INVISIBLE: (&str, &str) =
    ("\"zone_loss\", stance = \"tolerate_degraded\"", "'node_loss', stance = 'tolerate_transparent'");

#[test]
fn the_replicas_of_a_consensus_group_count_without_its_voters() {
    for (product, scheme) in [("mongodb", ""), ("cockroachdb", ""), ("other", "scheme = 'consensus_raft'")] {
        let text = document(&[("postgresql", product), (SCHEME, scheme), (FAILOVER, "")], "");
        assert_has(&text, &["2 of 3; overlap with an election: 2 + 2 - 3 = 1", "write | Kept"]);
        assert_lacks(&text, &["voters"]);
    }
    let text = document(&[("postgresql", "mongodb"), (SCHEME, "acks = 1"), (FAILOVER, "")], "");
    assert_has(&text, &["| The leader only |", "loses no acknowledged write | **Broken**"]);
}

#[test]
fn steering_delays_a_failover_only_if_it_has_to_find_the_leader() {
    const SEARCH: &str = "clients need up to 5 min more";
    let steering = "[topology]\ntraffic_steering = { kind = 'dns', ttl = '5min' }";
    let regions = format!("{steering}\n[region.us]\nzones = ['a']");
    for product in ["aurora", "patroni", "redis_sentinel"] {
        let text = |zones, more| {
            let rto = ("rpo = \"0s\"", "rto = '3min'");
            document(&[("postgresql", product), (SCHEME, ""), (FAILOVER, ""), ("\"eu/c\"]", zones), rto], more)
        };
        assert_lacks(&text("'us/a']", &regions), &[SEARCH, "misses the RTO"]);
        let alone = text("'eu/c']", steering);
        assert!(alone.lines().any(|row| row.starts_with("| `parcels` |") && row.contains(SEARCH)), "{alone}");
    }
}

#[test]
fn a_risk_gives_the_time_of_the_table_of_stores() {
    let text = |product| {
        document(&[("postgresql", product), (SCHEME, ""), (FAILOVER, ""), ("rpo = \"0s\"", ""), INVISIBLE], "")
    };
    assert_has(
        &text("redis_sentinel"),
        &["stops writes for up to 34 s, or 6.57 min if", "after 29 s to 34 s, or 6.57 min"],
    );
    assert_lacks(&text("patroni"), &["at least 30 s"]);
}

#[test]
fn a_goal_names_the_failover_that_its_rto_allows() {
    for (product, bound) in
        [("rds_multi_az", "typically up to"), ("aurora", "typically up to"), ("cockroachdb", "about")]
    {
        let changes =
            [("postgresql", product), (SCHEME, ""), (FAILOVER, ""), ("rpo = \"0s\"", "rto = '5min'"), INVISIBLE];
        assert_has(
            &document(&changes, ""),
            &[&format!("`parcels` goes on after a failover of {bound}"), "which its RTO allows"],
        );
    }
}

#[test]
fn the_default_timer_of_an_election_is_not_that_of_a_product() {
    let text =
        |product| document(&[("postgresql", product), (SCHEME, "scheme = 'consensus_raft'"), (FAILOVER, "")], "");
    assert_lacks(&text("rabbitmq"), &["default timers"]);
    assert_has(&text("other"), &["default timers"]);
}

#[test]
fn one_machine_of_three_may_not_decide_a_failover() {
    for product in ["postgresql", "mysql", "other"] {
        let text = document(&[("postgresql", product)], "");
        let is_in_doubt =
            |start| text.lines().any(|row| row.starts_with(start) && row.contains("if a majority is left"));
        assert_eq!(
            [is_in_doubt("| The leader of `parcels` and"), is_in_doubt("| The leader of `parcels` fails")],
            [true, false],
            "{text}"
        );
        assert_has(&text, &["**CAP stance.** `parcels` keeps one leader, but a failover loses the writes"]);
    }
}

#[test]
fn a_failover_between_regions_is_not_called_consistent() {
    let text = |zones| {
        document(
            &[("postgresql", "aurora"), (SCHEME, ""), (FAILOVER, ""), ("\"eu/c\"]", zones)],
            "[region.us]\nzones = ['a']",
        )
    };
    assert_has(&text("'us/a']"), &["A failover to another region loses the writes"]);
    assert_lacks(&text("'eu/c']"), &["A failover to another region"]);
}

#[test]
fn searches_do_not_wait_for_a_new_primary() {
    let shards = "partitioning = { shards = 12, nodes = 6 }";
    for product in ["elasticsearch", "opensearch"] {
        let mut changes = vec![("postgresql", product), (SCHEME, ""), (FAILOVER, ""), ("rpo = \"0s\"", shards)];
        let text = document(&changes, "");
        assert_has(&text, &["Up to 17% of the writes to `parcels`", "(2 / 12 leaders)"]);
        assert_lacks(&text, &["reads and writes", "`parcels` loses the writes"]);
        changes.push(("attempts = 1", "attempts = 1, batch = 500"));
        assert_lacks(&document(&changes, ""), &["17%"]);
    }
}

#[test]
fn a_cache_is_down_until_its_failover_ends() {
    for product in ["elasticache", "redis_sentinel", "memorystore"] {
        let cache = format!(
            "[dataset.hot]\nproduct = '{product}'\nclass = 'cache'\nreplication.n = 3\n[call.get]\nfrom = 'tracker'\nto = 'hot'"
        );
        assert_has(&document(&[], &cache), &["The same as when `hot` is down, until its failover ends"]);
    }
}

#[test]
fn a_failover_follows_the_loss_of_the_leader_and_not_of_any_machine() {
    let text = |product, more| document(&[("postgresql", product), (SCHEME, ""), (FAILOVER, "")], more);
    for product in ["patroni", "mongodb", "rds_multi_az", "redis_sentinel"] {
        assert_has(&text(product, ""), &["| The leader of `parcels` fails |"]);
    }
    // Each of their machines leads some of the data, or none does.
    for (product, more) in
        [("cockroachdb", ""), ("cassandra", ""), ("mongodb", "[dataset.parcels.partitioning]\nshards = 4")]
    {
        assert_has(&text(product, more), &["| A machine of `parcels` fails |"]);
    }
}

#[test]
fn the_only_replica_is_lost_with_its_place_wherever_that_is() {
    const UNPLACED: (&str, &str) = ("n = 3\nplacement = [\"eu/a\", \"eu/b\", \"eu/c\"]", "");
    let text = |product, scheme, failure| {
        document(&[("postgresql", product), (SCHEME, scheme), UNPLACED, (FAILOVER, ""), ("\"zone_loss\"", failure)], "")
    };
    for (product, scheme, place) in [
        ("postgresql", "scheme = 'none'", "zone"),
        ("mysql", "scheme = 'none'", "region"),
        ("other", "scheme = 'single_leader_async'\nn = 1", "zone"),
    ] {
        let failure = if place == "zone" { "'zone_loss'" } else { "'region_loss'" };
        let lost = format!("Its only replica can be lost with its {place}, but the RPO is 0");
        assert_has(&text(product, scheme, failure), &[&lost, "loses no acknowledged write | **Broken**"]);
    }
    // The standbys of MySQL keep an RPO of 0 only without its fallback.
    assert_has(
        &text("mysql", "scheme = 'none'", "'zone_loss'"),
        &["one of them without a fallback", "the replicas of `parcels` take the zones of the first region in turn"],
    );
    assert_lacks(&text("postgresql", "scheme = 'none'", "'zone_loss'"), &["without a fallback", "number of replicas"]);
    // It may be in another zone than the one that has to be tolerated.
    assert_lacks(&text("postgresql", "scheme = 'none'", "'zone_loss', scope = ['eu/a']"), &["lost with its zone"]);
}

#[test]
fn a_short_placement_is_not_called_missing() {
    for product in ["postgresql", "mysql", "redis"] {
        let text = document(&[("postgresql", product), ("n = 3\n", ""), (", \"eu/c\"]", "]")], "");
        assert_has(&text, &["placement of `parcels`", "which the brief does not state in full."]);
        assert_lacks(&text, &["does not state.", "take the zones"]);
    }
}

#[test]
fn the_steps_of_a_counterexample_stand_once() {
    for product in ["postgresql", "mysql", "other"] {
        let claim = ("rpo = \"0s\"", "operation.read = { kind = 'read', consistency = ['ryw'] }");
        let text = document(&[("postgresql", product), claim, ("\"tolerate_degraded\"", "'out_of_scope'")], "");
        assert_has(&text, &["refutes that it provides read-your-writes.\n", "- Client 1 writes value 1"]);
        assert_eq!(text.matches("writes value 1").count(), 1, "{text}");
    }
}

#[test]
fn a_product_alone_has_no_replicas_to_promote() {
    let (_, replication) = super::TRACKER.split_once("rpo = \"0s\"").unwrap();
    for product in ["postgresql", "mysql", "mongodb", "cassandra"] {
        let text = document(&[(replication, ""), ("postgresql", product)], "");
        assert_has(
            &text,
            &["`parcels` may stop, as the brief does not describe the replication", "Not known for `parcels`"],
        );
        assert_lacks(&text, &["promotes a replica", "not yet replicated", "resume after"]);
    }
}
