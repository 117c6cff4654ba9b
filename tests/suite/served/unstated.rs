//! Results that depend on a value which the brief leaves out.

use serde_json::json;

use super::worlds::{BASE, ZONE};
use super::{assert_says, finding, promise, row};
use crate::page::unabridged;

const CALL: &str = "[call.db]\nfrom = 'api'\nto = 'db'\n";
const MACHINE: &str = "[failure.f]\nmode = 'node_loss'\nstance = 'tolerate_transparent'\n";

#[test]
fn the_only_replica_loses_its_data_unless_a_disk_or_a_backup_is_left() {
    for (store, data) in [
        ("product = 'postgresql'", "db loses all data, unless it has a backup"),
        ("product = 'postgresql'\nbackup.kind = 'none'", "db loses all data"),
        ("product = 'rds'\nbackup.kind = 'none'", "db loses all data if the outage destroys its disks"),
        ("product = 'azure_postgresql'", "db loses all data if the outage destroys its disks, unless it has a backup"),
    ] {
        let brief = format!("{BASE}{CALL}[dataset.db]\nreplication.n = 1\n{store}\n");
        assert_eq!(row(&brief, "machine/dataset.db")["data"], data);
    }
}

#[test]
fn a_stated_number_of_replicas_needs_no_voters() {
    let brief = |n: u32| format!("{BASE}{MACHINE}{CALL}[dataset.db]\nproduct = 'rabbitmq'\nreplication.n = {n}\n");
    assert_eq!(promise(&brief(1), "survives/failure.f").0, "broken");
    let (state, evidence) = promise(&brief(3), "survives/failure.f");
    assert!(state == "open" && evidence.contains("replication.scheme") && !evidence.contains("voters"), "{evidence}");
}

#[test]
fn a_single_replica_has_no_failover_that_could_lose_a_write() {
    for (n, is_reported) in [(1, false), (2, true)] {
        let brief = format!(
            "{BASE}{CALL}[dataset.db]\nproduct = 'postgresql'\nreplication.n = {n}\n\
             operation.get = {{ kind = 'read', consistency = 'linearizable' }}\n"
        );
        assert_eq!(finding(&brief, "CON-02/dataset.db.operation.get").is_some(), is_reported, "{n}");
    }
}

#[test]
fn a_lost_cache_is_harmless_only_with_a_timeout() {
    let brief = format!(
        "{BASE}{MACHINE}{CALL}[dataset.db]\nproduct = 'dynamodb'\ncapacity = '900/s'\n\
         [dataset.hot]\nproduct = 'elasticache'\nreplication.n = 1\n\
         [cache.hot]\non = 'api'\nstore = 'db'\nhit_ratio = 0.8\n[call.hot]\nfrom = 'api'\nto = 'hot'\n"
    );
    let (state, evidence) = promise(&brief, "survives/failure.f");
    assert!(state == "open" && evidence.contains("call.hot.timeout"), "{state}: {evidence}");
    assert_eq!(promise(&format!("{brief}timeout = '50ms'\n"), "survives/failure.f").0, "kept");
}

#[test]
fn a_consistency_level_is_not_the_name_of_a_replica() {
    for level in ["ONE", "QUORUM", "local_quorum"] {
        let store = format!(
            "product = 'cassandra'\nrto = '5min'\nreplication.quorum = {{ reads = '{level}', writes = '{level}' }}"
        );
        let (state, evidence) = promise(&format!("{BASE}{CALL}[dataset.db]\n{store}\n"), "back-within/dataset.db");
        assert!(state == "open" && evidence.contains("replication.n"), "{state}: {evidence}");
    }
}

#[test]
fn a_backoff_that_would_take_the_threads_is_a_condition() {
    let brief = |threads: u32, backoff: &str| {
        format!(
            "{BASE}[limit.t]\nservice = 'api'\nkind = 'threads'\nscope = 'instance'\nlimit = {threads}\n[service.recs]\n\
             [call.recs]\nfrom = 'api'\nto = 'recs'\ncritical = false\ntimeout = '20ms'\nattempts = 3\n{backoff}"
        )
    };
    let open = row(&brief(8, ""), "down/service.recs");
    assert_says(&open["users"], "is retried without a backoff");
    assert_eq!(open["waits_for"], json!(["call.recs.backoff"]));
    for settled in [brief(500, ""), brief(8, "backoff.kind = 'none'")] {
        assert_eq!(row(&settled, "down/service.recs")["users"], "no errors: callers respond without recs");
    }
}

#[test]
fn a_zone_breaks_no_promise_for_a_service_that_may_run_in_several_regions() {
    let unplaced = BASE.replace("placement = ['eu/*']\n", "").replace("1500/s", "360/s");
    assert_eq!(promise(&format!("{unplaced}{ZONE}"), "survives/failure.f").0, "broken");
    let wider = format!("{unplaced}{ZONE}[region.us]\nzones = ['a', 'b', 'c']\n");
    assert_eq!(promise(&wider, "survives/failure.f").0, "open");
}

#[test]
fn a_failover_without_its_zones_is_no_more_exact_than_with_them() {
    let brief = format!("{BASE}{CALL}[dataset.db]\nproduct = 'mongodb'\nreplication.n = 3\n");
    let without_zones = brief.replace("region.eu.zones = ['a', 'b', 'c']\n", "").replace("placement = ['eu/*']\n", "");
    assert_says(&row(&without_zones, "machine/dataset.db")["users"], "resume within 28s");
}

#[test]
fn requests_behind_a_cache_fail_after_the_whole_timeout() {
    let brief = BASE.replace("['eu/*']", "['eu/*', 'us/*']").replace("service_time.mean = '20ms'\n", "")
        + "[region.us]\nzones = ['a']\n[topology]\nrtt = [{ between = ['eu/*', 'us/*'], p50 = '80ms' }]\n\
           [dataset.db]\nreplication = { n = 1, placement = ['eu/a'] }\n[cache.hot]\non = 'api'\nstore = 'db'\nhit_ratio = 0.5\n"
        + CALL
        + "timeout = '1s'\n";
    assert_says(&row(&brief, "hangs/dataset.db")["users"], "60% of the requests fail after 1s");
}

#[test]
fn quorums_that_the_brief_does_not_state_are_not_called_chosen() {
    let brief = format!("{BASE}{CALL}[dataset.db]\nproduct = 'cassandra'\nreplication.n = 3\n");
    assert!(unabridged(&brief).contains("`LOCAL_ONE`, `LOCAL_ONE` (default)"));
    assert!(unabridged(&format!("{brief}replication.w = 1\nreplication.r = 1\n")).contains("`ONE`, `ONE` (chosen)"));
}

#[test]
fn an_rpo_in_one_of_two_regions_depends_on_where_its_service_runs() {
    for product in ["mongodb", "etcd", "cockroachdb"] {
        let state = |placement: &str, more: &str| {
            let brief = format!(
                "schema = 6
                region = {{ eu.zones = ['a', 'b', 'c'], us.zones = ['a', 'b', 'c'] }}
                workload.web = {{ entry_service = 'api', rate_peak = '100/s' }}
                service.api = {{ replicas = 6{placement} }}
                dataset.db = {{ product = '{product}', rpo = '0s', replication = {{ n = 3, placement = ['eu/*'] }} }}
                call.db = {{ from = 'api', to = 'db' }}
                {more}"
            );
            promise(&brief, "no-loss/dataset.db")
        };
        let (open, evidence) = state("", "");
        assert!(open == "open" && evidence.contains("service.api.placement"), "{product}: {evidence}");
        assert_eq!(state(", placement = ['eu/*']", "").0, "kept", "{product}");
        assert_eq!(state(", placement = ['eu/*', 'us/*']", "").0, "broken", "{product}");
        assert_eq!(state("", "failure.far = { mode = 'region_loss', stance = 'out_of_scope' }").0, "kept", "{product}");
    }
}

#[test]
fn the_recovery_after_a_failover_depends_on_the_timeout_of_a_consumer_that_retries() {
    for (broker, attempts) in [("sqs", 2), ("pubsub", 2), ("sqs", 3)] {
        let state = |policy: &str| {
            let brief = format!(
                "schema = 6
                region.eu.zones = ['a', 'b', 'c']
                workload.web = {{ entry_service = 'api', rate_peak = '40/s' }}
                failure.f = {{ mode = 'node_loss', stance = 'tolerate_degraded' }}
                service.api = {{ replicas = 6, instance_capacity = '33/s' }}
                service.worker = {{ replicas = 6, instance_capacity = '20/s' }}
                dataset.db = {{ product = 'rds_multi_az', replication.placement = ['eu/a', 'eu/b'], capacity = '160/s' }}
                dataset.jobs = {{ product = '{broker}' }}
                queue.jobs = {{ on = 'worker', kind = 'broker_queue', max_receives = 5, dlq = true }}
                call.db = {{ from = 'api', to = 'db', timeout = '200ms', attempts = 1 }}
                call.jobs = {{ from = 'api', to = 'jobs', timeout = '5s', attempts = 1 }}
                call.later = {{ from = 'worker', to = 'db', {policy} }}"
            );
            promise(&brief, "survives/failure.f")
        };
        let (open, evidence) = state(&format!("attempts = {attempts}"));
        assert!(open == "open" && evidence.contains("call.later.timeout"), "{broker}: {open}: {evidence}");
        assert_eq!(state("attempts = 1").0, "kept", "{broker}");
    }
}

#[test]
fn a_cache_that_goes_with_one_machine_is_an_assumption_unless_its_replicas_are_stated() {
    for product in ["redis", "valkey", "memcached"] {
        let is_assumed = |replicas: &str| {
            let store = "[dataset.db]\nproduct = 'rds_multi_az'\n";
            let cache = format!(
                "[cache.hot]\non = 'api'\nstore = 'db'\nhit_ratio = 0.9\n[call.hot]\nfrom = 'api'\nto = 'hot'\n\
                [dataset.hot]\nproduct = '{product}'\n{replicas}"
            );
            let document = unabridged(&format!("{BASE}{MACHINE}{CALL}{store}{cache}"));
            assert!(document.contains("the cache `hot` is lost too"), "{document}");
            document.contains("the cache `hot` has no replica that takes over")
        };
        assert!(is_assumed("") && !is_assumed("replication.n = 1\n"), "{product}");
    }
}

#[test]
fn callers_in_two_regions_cross_to_one_leader_wherever_it_runs() {
    for product in ["rds", "postgresql", "mysql"] {
        let brief = |callers: &str, store: &str| {
            format!(
                "schema = 6
                region = {{ eu.zones = ['a', 'b'], us.zones = ['a', 'b'] }}
                topology.rtt = [{{ between = ['eu/*', 'us/*'], p50 = '80ms' }}]
                workload.web = {{ entry_service = 'api', rate_peak = '2000/s' }}
                service.api = {{ replicas = 4, placement = [{callers}], capacity = '9000/s' }}
                limit.t = {{ service = 'api', kind = 'threads', scope = 'instance', limit = 15 }}
                dataset.db = {{ product = '{product}', capacity = '9000/s', service_time.mean = '2ms'{store} }}
                call.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1 }}"
            )
        };
        let (both, assumed) = ("'eu/*', 'us/*'", "the round trips of `db` are those of the most favourable placement");
        let peak = |brief: String| promise(&brief, "peak/workload.web");
        let unplaced = peak(brief(both, ""));
        assert_eq!(unplaced.0, "broken", "{product}: {}", unplaced.1);
        for home in ["eu", "us"] {
            let placed = brief(both, &format!(", replication.placement = ['{home}/*']"));
            assert!(!unabridged(&placed).contains(assumed), "{product} in {home}");
            assert_eq!(peak(placed), unplaced, "{product} in {home}");
        }
        assert_eq!(peak(brief("'us/*'", "")).0, "kept", "{product}");
        assert!(unabridged(&brief("'us/*'", "")).contains(assumed), "{product}");
        assert!(!unabridged(&brief("'eu/*'", "")).contains(assumed), "{product}");
    }
}

#[test]
fn a_store_goes_with_all_its_stated_zones_under_any_scheme() {
    for store in ["product = 'rabbitmq', replication.n = 3", "product = 'postgresql'", "size = '1 GB'"] {
        let brief = |placement: &str| {
            format!(
                "schema = 6
                region = {{ eu.zones = ['a', 'b', 'c'], us.zones = ['a', 'b', 'c'] }}
                workload.web = {{ entry_service = 'api', rate_peak = '100/s' }}
                failure.f = {{ mode = 'region_loss', stance = 'tolerate_degraded' }}
                service.api = {{ replicas = 6, placement = ['eu/*', 'us/*'], capacity = '9000/s' }}
                dataset.db = {{ {store}, rpo = '0s', replication.placement = [{placement}] }}
                call.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1 }}"
            )
        };
        let confined = brief("'eu/a', 'eu/b', 'eu/c'");
        let (state, evidence) = promise(&confined, "survives/failure.f");
        assert!(state == "broken" && evidence.contains("no replica of db is left"), "{store}: {state}: {evidence}");
        assert_eq!(promise(&confined, "no-loss/dataset.db").0, "broken", "{store}");
        let is_counted = store.contains("replication.n");
        let (state, _) = promise(&brief("'eu/a', 'eu/b'"), "survives/failure.f");
        assert_eq!(state == "broken", !is_counted, "{store}: {state}");
        let (_, evidence) = promise(&brief("'eu/a', 'us/a', 'eu/b'"), "survives/failure.f");
        assert!(!evidence.contains("no replica of db is left"), "{store}: {evidence}");
    }
}
