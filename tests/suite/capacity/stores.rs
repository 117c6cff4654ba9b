//! The division of load and data over shards, replicas and nodes, and the items of batches.

use super::{has_finding, has_row, row, table};
use crate::served::promise;

fn with_store(mix: &str, store: &str) -> String {
    format!(
        "schema = 6\nworkload.web = {{ entry_service = 'api', rate_peak = '6000/s', {mix} }}\n\
         service.api = {{ capacity = '100000/s', datasets = ['db'] }}\ndataset.db = {{ {store} }}\n"
    )
}

#[test]
fn a_node_holds_whole_shards() {
    for (shards, nodes, replicas, load, data) in
        [(2, 12, 2, 3000.0, 1.5e12), (4, 3, 1, 3000.0, 1.5e12), (6, 6, 2, 2000.0, 1e12)]
    {
        let store = format!(
            "product = 'mysql', size = '3 TB', node_capacity = '2500/s', replication.n = {replicas}, \
             partitioning = {{ shards = {shards}, nodes = {nodes} }}"
        );
        let t = table(&with_store("mix.write = 1.0", &store));
        let need = |resource: &str| {
            let mut rows = t["rows"].as_array().unwrap().iter();
            rows.find(|own| own["entity"] == "dataset.db" && own["resource"] == resource).unwrap()["need"]
                .as_f64()
                .unwrap()
        };
        assert_eq!([need("requests"), need("disk")], [load, data], "{shards} shards on {nodes} nodes");
    }
}

#[test]
fn a_read_without_the_key_asks_each_shard_of_a_node() {
    let store = "node_capacity = '20000/s', replication = { scheme = 'none' }, operation.list = { kind = 'read', keys = ['email'] }, \
                 partitioning = { shard_key = ['user'], shards = 12, nodes = 3 }";
    has_row(
        &table(&with_store("mix.read = 1.0", store)),
        "db, busiest node: needs 24,000/s",
        "short",
        "6,000 reads x 4",
    );
}

#[test]
fn followers_share_the_reads_without_their_leader() {
    let store =
        |path| format!("product = 'mysql', node_capacity = '3000/s', replication = {{ n = 3, read_path = '{path}' }}");
    let mix = "mix = { read = 0.9, write = 0.1 }";
    has_row(
        &table(&with_store(mix, &store("follower"))),
        "db, busiest node: needs 3,300/s",
        "short",
        "5,400 reads / 2 nodes + 600 writes",
    );
    has_row(&table(&with_store(mix, &store("nearest"))), "db, each node: needs 2,400/s", "enough", "/ 3 nodes");
}

#[test]
fn a_hot_key_is_held_against_the_limit_of_its_product() {
    let brief = with_store("mix.write = 1.0, skew = { kind = 'single_key', hot_share = 0.5 }", "product = 'dynamodb'");
    has_row(
        &table(&brief),
        "db, writes of the hottest key: needs 3,000/s, has 1,000/s",
        "short",
        "the limit is that of",
    );
}

#[test]
fn a_batch_does_not_divide_the_items_of_a_broker_or_of_a_metered_store() {
    for (broker, store, calls) in
        [("kafka", "postgresql", 10.0), ("kinesis", "dynamodb", 1000.0), ("sqs", "clickhouse", 10.0)]
    {
        let t = table(&format!(
            "schema = 6
             workload.web = {{ entry_service = 'api', rate_peak = '1000/s', rate_avg = '1000/s', mix.write = 1.0 }}
             service = {{ api = {{}}, worker = {{}} }}
             dataset.events.product = '{broker}'
             dataset.db = {{ product = '{store}', item_bytes.p50 = '1 kB', retention = '10d' }}
             queue.events.on = 'worker'
             call.send = {{ from = 'api', to = 'events', batch = 200 }}
             call.insert = {{ from = 'worker', to = 'db', batch = 100 }}\n"
        ));
        assert_eq!(
            ["worker, all", "db, all requests"].map(|title| row(&t, title)["need"].as_f64()),
            [Some(1000.0), Some(calls)],
            "{broker}"
        );
        has_row(&t, "db, data", "open", "1,000/s x 1 kB = 86.4 GB a day");
    }
}

#[test]
fn a_long_burst_counts_for_a_provider_and_a_short_one_does_not() {
    let brief = |length: &str| {
        format!(
            "schema = 6
             workload.web = {{ entry_service = 'api', rate_peak = '60/s', burst = {{ ratio = 3, length = '{length}' }} }}
             service = {{ api = {{}}, psp = {{ external = true, capacity = '100/s' }} }}
             call.pay = {{ from = 'api', to = 'psp' }}\n"
        )
    };
    has_row(&table(&brief("30min")), "psp, calls: needs 180/s", "short", "in a burst of web to 3 times its peak");
    has_row(&table(&brief("5s")), "psp, calls: needs 60/s", "enough", "60/s from api");
}

#[test]
fn a_limit_on_connections_keeps_no_promise_until_the_pools_are_stated() {
    let brief = with_store("mix.read = 1.0", "capacity = '50000/s', max_connections = 100");
    assert_eq!(promise(&brief, "peak/workload.web").0, "open");
    let pooled = |size| {
        format!("{brief}call.api-db = {{ from = 'api', to = 'db', max_concurrency = {size} }}\n")
            .replace("capacity = '100000/s',", "replicas = 10, update.surge = 0, capacity = '100000/s',")
    };
    assert_eq!(promise(&pooled(10), "peak/workload.web").0, "kept");
    has_finding(&pooled(11), "error SIZ-02 the callers of db can open 110 connections, but it accepts 100");
}

#[test]
fn a_key_that_is_only_read_often_is_not_written_often() {
    let store = "partitioning = { shards = 8, shard_cap = { rps_r = '9000/s', rps_w = '1000/s' } }";
    let brief = with_store("mix.write = 1.0", store)
        + "workload.read = { entry_service = 'api', rate_peak = '40000/s', mix.read = 1.0, \
           skew = { kind = 'single_key', hot_share = 0.1 } }\n";
    has_row(&table(&brief), "db, writes of each shard: needs 750/s", "enough", "6,000/s / 8 shards");
    has_row(&table(&brief), "db, reads of the busiest shard: needs 8,500/s", "enough", "4,000/s of one key");
}

#[test]
fn stated_writes_date_a_disk_before_the_growth_of_the_load_does() {
    for (store, because) in [
        ("product = 's3'", "2.59 TB a month; full in 46 days"),
        ("product = 'mysql', replication.n = 1", "adds an item, it grows by 86.4 GB a day and is full in 46 days"),
        ("product = 'mysql', replication.n = 1, retention = '30d'", "it grows by 86.4 GB a day to 2.59 TB"),
    ] {
        let store = format!("{store}, size = '1 TB', disk = '5 TB', item_bytes.p50 = '1 kB'");
        has_row(
            &table(&with_store("rate_avg = '1000/s', growth = '50%/y', mix.write = 1.0", &store)),
            "db, data",
            "enough",
            because,
        );
    }
}

#[test]
fn a_standby_that_answers_no_reads_takes_none() {
    for (product, replication, reads_of_a_node) in [
        ("rds_multi_az", "n = 2, read_path = 'nearest'", 6000.0),
        ("cloud_sql", "n = 2, read_path = 'follower'", 6000.0),
        ("azure_postgresql", "n = 2, scheme = 'single_leader_syncall', read_path = 'nearest'", 6000.0),
        ("alloydb", "n = 3, read_path = 'nearest'", 3000.0),
        // A cluster, a read replica and the readers of Aurora all answer.
        ("rds", "n = 3, scheme = 'single_leader_semisync', k = 1, read_path = 'nearest'", 2000.0),
        ("rds", "n = 2, scheme = 'single_leader_async', read_path = 'nearest'", 3000.0),
        ("aurora", "n = 2, read_path = 'nearest'", 3000.0),
    ] {
        let store = format!("product = '{product}', node_capacity = '9000/s', replication = {{ {replication} }}");
        let t = table(&with_store("mix.read = 1.0", &store));
        let mut rows = t["rows"].as_array().unwrap().iter();
        let own = rows.find(|own| own["entity"] == "dataset.db" && own["resource"] == "requests").unwrap();
        assert_eq!(own["need"].as_f64(), Some(reads_of_a_node), "{store}");
    }
}
