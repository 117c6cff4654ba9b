//! Backlogs: what fills them, and which part limits their drain.

use super::{changed, findings, has_finding, has_row, row, table};
use crate::served::promise;

const CAMPAIGN: &str = "schema = 6
workload.mail = { entry_service = 'api', rate_peak = '50/s', rate_avg = '50/s', mix.write = 1.0 }
slo.sent = { workload = 'mail', sli = 'queue_age', objective = '99%', threshold = '70min' }
service.api.capacity = '100000/s'
service.worker = { replicas = 10, instance_capacity = '50/s' }
queue.jobs = { on = 'worker', kind = 'broker_queue', rate_out = '500/s', max_age = '3h', bulk = 1000000 }
call.enqueue = { from = 'api', to = 'jobs' }
call.send = { from = 'worker', to = 'out' }
";

#[test]
fn a_backlog_drains_at_the_rate_of_the_narrowest_part_behind_it() {
    for limit in [
        "service.out = { external = true, capacity = '200/s' }",
        "dataset.out.capacity = '200/s'",
        "dataset.out.capacity = '250/s'\ncall.other = { from = 'api', to = 'out' }",
        "service.out = {}\ndataset.db.capacity = '600/s'\ncall.store = { from = 'out', to = 'db', per_request = 3 }",
        "service.out = {}\nlimiter.pace = { on = 'send', kind = 'token_bucket', scope = 'fleet', limit = '200/s' }",
    ] {
        let brief = format!("{CAMPAIGN}{limit}\n");
        has_row(
            &table(&brief),
            "jobs, wait after a burst: 83.3min (target 70min)",
            "short",
            "allows 200 messages/s of the 500/s",
        );
        assert_eq!(promise(&brief, "objective/slo.sent").0, "open", "{limit}");
        let fast =
            changed(&brief, "bulk = 1000000", "consumers = 10, bulk = { messages = 1000000, service_time = '1ms' }");
        has_row(&table(&fast), "jobs, wait after a burst: 83.3min", "short", "the 200/s that");
    }
    let wide = format!("{CAMPAIGN}dataset.out.capacity = '900/s'\n");
    has_row(&table(&wide), "jobs, wait after a burst: 33.3min", "enough", "450/s to spare");
    assert!(findings(&wide).iter().all(|own| !own.contains("OVL-08")), "bulk work is new, so none of it expires");
}

#[test]
fn a_queue_passes_on_no_more_of_a_burst_than_its_consumers_take() {
    let brief = changed(CAMPAIGN, "mix.write", "burst = { ratio = 40, length = '10min' }, mix.write")
        + "service.out.external = true\n";
    assert_eq!(row(&table(&brief), "out, calls")["need"], 500.0);
    let limited = |most| format!("{}service.out.capacity = '{most}/s'\n", changed(&brief, "'100000/s'", "'900000/s'"));
    assert!(findings(&limited(600)).iter().all(|own| !own.contains(" out: ")));
    assert_eq!(
        [600, 400].map(|most| row(&table(&limited(most)), "out, calls")["runs_out_at"].as_f64()),
        [Some(12.0), Some(0.2)]
    );
    let unmeasured = changed(&changed(&brief, ", instance_capacity = '50/s'", ""), " rate_out = '500/s',", "");
    assert_eq!(row(&table(&unmeasured), "out, calls")["need"], 50.0);
}

#[test]
fn the_backlog_is_that_of_the_longest_outage_of_any_needed_part() {
    for (part, down) in
        [("dataset.out", "dataset.out"), ("service.out", "service.out"), ("service.out", "service.worker")]
    {
        let brief = format!(
            "{CAMPAIGN}{part} = {{}}\n\
             failure.f = {{ mode = 'dep_down', stance = 'tolerate_degraded', scope = ['{down}'], duration.p50 = '5h' }}\n"
        );
        let t = table(&brief);
        has_row(
            &t,
            "jobs, backlog after 5h: needs 900,000, has 540,000",
            "short",
            &format!("while {} is down", &down[8..]),
        );
        assert_eq!(t["first_limit"], "jobs has no room for its backlog after 5h.");
    }
}

#[test]
fn a_log_stores_a_message_once_for_all_its_consumer_groups() {
    let in_turn = "service = { api = {}, one = {}, two = {} }\nqueue.events = { on = 'one', kind = 'broker_log' }
        call.a = { from = 'api', to = 'one', async = true, queue = 'events' }
        call.b = { from = 'api', to = 'two', async = true, queue = 'events' }";
    let listed = "service = { api = {}, one.datasets = ['events'], two.datasets = ['events'] }
        queue.first = { producer = 'api', on = 'one', kind = 'broker_log' }
        queue.second = { producer = 'api', on = 'two', kind = 'broker_log' }";
    let by_all = listed.replace("api = {}", "api.datasets = ['events']");
    for (product, groups) in [("kafka", in_turn), ("kafka", listed), ("kinesis", &by_all)] {
        let t = table(&format!(
            "schema = 6\nworkload.web = {{ entry_service = 'api', rate_peak = '1000/s', rate_avg = '1000/s' }}
             dataset.events = {{ product = '{product}', item_bytes.p50 = '1 kB', retention = '1d' }}\n{groups}\n"
        ));
        has_row(&t, "events, data", "open", "1,000/s x 1 kB");
        assert_eq!(["one, all", "two, all"].map(|title| row(&t, title)["need"].as_f64()), [Some(1000.0); 2]);
    }
}

#[test]
fn partitions_limit_the_workers_and_a_large_tenant_is_not_the_only_key() {
    let brief = "schema = 6
        workload.events = { entry_service = 'writer', rate_peak = '30000/s' }
        service.writer = { replicas = 8, service_time.mean = '1ms' }
        queue.log = { on = 'writer', kind = 'broker_log', ordering = 'per_key', partitions = 24, consumers = 32 }\n";
    has_row(&table(brief), "writer, partitions: needs 30, has 24", "short", "30,000/s x 1ms = 30 busy");
    let skewed = |share| {
        changed(brief, "'30000/s'", &format!("'2000/s', skew = {{ kind = 'single_key', hot_share = {share} }}"))
    };
    assert!(findings(&skewed("0.2")).iter().all(|own| !own.starts_with("error")));
    has_finding(&skewed("0.6"), "error OVL-22");
    has_finding(&skewed("1.0"), "error OVL-02");
}

const GROUPS: &str = "schema = 6
workload.web = { entry_service = 'api', rate_peak = '10000/s', rate_avg = '10000/s', mix.write = 1.0 }
failure.f = { mode = 'dep_down', stance = 'tolerate_degraded', scope = ['service.one'], duration.p50 = '1h' }
service.api.capacity = '50000/s'
service.one = { replicas = 16, instance_capacity = '1000/s', datasets = ['events'] }
service.two = { capacity = '30000/s', datasets = ['events'] }
queue.first = { producer = 'api', on = 'one', kind = 'broker_log' }
queue.second = { producer = 'api', on = 'two', kind = 'broker_log' }
dataset.events = { product = 'kinesis', item_bytes.p50 = '1 kB', retention = '1d', partitioning.shards = 32 }
";

#[test]
fn a_consumer_that_calls_another_log_reads_the_one_that_it_lists() {
    let copy = "dataset.copy.product = 'kafka'\ncall.mirror = { from = 'two', to = 'copy' }\n";
    let publish = "call.publish = { from = 'api', to = 'events' }\n";
    for more in [copy.to_owned(), publish.to_owned(), format!("{copy}{publish}")] {
        let t = table(&format!("{GROUPS}{more}"));
        has_row(&t, "events, data: needs 864 GB", "open", "10,000/s x 1 kB x 1d");
        has_row(&t, "second, backlog after 1h: needs 36 million, has 864 million", "enough", "kept for 1d");
    }
}

#[test]
fn the_busiest_instance_ends_its_backlog_last() {
    let drained = |shards: &str| changed(GROUPS, "shards = 32", &format!("shards = {shards}"));
    for (shards, end) in [("32", "to spare; "), ("24", "but in 5h at the busiest"), ("20", "but never at the busiest")]
    {
        has_row(&table(&drained(shards)), "first, backlog after 1h", "enough", end);
    }
    let states = ["32", "20"].map(|shards| promise(&drained(shards), "survives/failure.f").0);
    assert_eq!(states, ["kept", "open"]);
    let (_, evidence) = promise(&drained("24"), "peak/workload.web");
    assert!(evidence.contains("one, runs at 83%"), "{evidence}");
}

#[test]
fn the_consumer_groups_of_kinesis_share_the_reads_of_a_shard() {
    let third = "service.three = { capacity = '30000/s', datasets = ['events'] }
        queue.third = { producer = 'api', on = 'three', kind = 'broker_log' }\n";
    let reads = |brief: &str| row(&table(&changed(brief, "= 32", "= 12")), "events, reads")["verdict"].clone();
    assert_eq!([reads(GROUPS), reads(&format!("{GROUPS}{third}"))], ["enough", "short"]);
}

#[test]
fn the_simulation_writes_a_message_once_for_all_consumer_groups() {
    let stream = changed(&changed(GROUPS, "= 32", "= 16"), "failure.f", "# failure.f");
    let kafka = changed(&stream, "'kinesis'", "'kafka', partitioning.shard_cap.rps_w = '1000/s'");
    for brief in [format!("{stream}service.api.datasets = ['events']\n"), stream, kafka] {
        assert!(findings(&brief).iter().all(|own| !own.starts_with("error")), "{:#?}", findings(&brief));
        has_finding(&changed(&brief, "shards = 16", "shards = 8"), "error");
    }
}

#[test]
fn idle_consumers_are_no_reason_for_more() {
    for (mode, instances) in [("zone_loss", 12), ("zone_loss", 15), ("node_loss", 11)] {
        let brief = format!(
            "schema = 6\nregion.eu.zones = ['a', 'b', 'c']
             failure.f = {{ mode = '{mode}', stance = 'tolerate_degraded' }}
             workload.events = {{ entry_service = 'sink', rate_peak = '10000/s', rate_avg = '4000/s' }}
             service.sink = {{ replicas = {instances}, placement = ['eu/*'], instance_capacity = '1000/s' }}
             queue.log = {{ on = 'sink', kind = 'broker_log', partitions = 8 }}"
        );
        let all = crate::served::json(&["check", "--design", "--all"], &brief)["findings"].to_string();
        assert!(all.contains("more instances stay idle") && !all.contains("PRT-09"), "{all}");
    }
}
