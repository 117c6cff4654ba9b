//! Seeded designs: a little more than a printed need is enough, and a little less is a finding.
//!
//! `FIRST_SEED` chooses other designs.

use serde_json::Value;

use super::{findings, row, table};
use crate::served::generated::simulated;
use crate::support::random::Dice;
use crate::support::sweep::{rounds, sample};

/// A row, the mark in the brief that its supply replaces, and that supply with `#` for the amount.
const SUPPLIES: [(&str, &str, &str); 14] = [
    ("api, each instance", "@api", ", instance_capacity = '#/s'"),
    ("api, threads", "@end", "limit.t = { service = 'api', kind = 'threads', scope = 'instance', limit = # }"),
    ("worker, ", "@worker", ", instance_capacity = '#/s'"),
    ("mail, calls", "@mail", ", capacity = '#/s'"),
    ("db, each node", "@db", ", node_capacity = '#/s'"),
    ("db, connections", "@db", ", max_connections = #"),
    ("db, data of each node", "@db", ", disk = '# B'"),
    ("db, time to restore", "@db", ", rto = '#ms'"),
    ("db, data lost in a restore", "@db", ", rpo = '#ms'"),
    ("jobs, all messages", "@jobs", ", capacity = '#/s'"),
    ("jobs, data of each node", "@jobs", ", disk = '# B'"),
    ("jobs, writes of each node", "@end", "topology.node_capacity.nic = '# B/s'"),
    ("jobs, backlog", "@queue", ", bound = #"),
    ("link between regions", "@end", "topology.region_bandwidth = '# B/s'"),
];

fn seeds(all: u32, sampled: u32) -> impl Iterator<Item = (u32, Dice)> {
    let first = std::env::var("FIRST_SEED").map_or(0, |seed| seed.parse().unwrap());
    (first..first + rounds(all, sampled)).map(|seed| (seed, Dice::new(2 * u64::from(seed) + 1)))
}

fn design(dice: &mut Dice) -> String {
    let (peak, writes) = (*dice.pick(&[180, 750, 4300, 52_000]), *dice.pick(&[0.1, 0.5, 0.9]));
    let (mean, reads, mode) = (peak / 3, 1.0 - writes, dice.pick(&["node_loss", "zone_loss", "region_loss"]));
    let (api, workers, partitions) = (dice.pick(&[6, 8, 12, 30]), dice.pick(&[6, 7, 12]), dice.pick(&[12, 24, 50]));
    let (ms, pool, nodes) = (dice.pick(&[80, 200, 500]), dice.pick(&[5, 20]), dice.pick(&[6, 12, 24]));
    let skew = dice.pick(&["", ", skew = { kind = 'single_key', hot_share = 0.02 }"]);
    let (size, share, hours) =
        (dice.pick(&["300 B", "2 kB", "17 KiB"]), dice.pick(&[0.05, 0.3, 1.0]), dice.pick(&[1, 4, 30]));
    let data = dice.pick(&["size = '3 TB'", "size = '700 GiB'", "retention = '30d'"]);
    format!(
        "schema = 6
region.eu.zones = ['a', 'b', 'c']
region.us.zones = ['a', 'b', 'c']
workload.web = {{ entry_service = 'api', rate_peak = '{peak}/s', rate_avg = '{mean}/s', mix = {{ read = {reads:.1}, write = {writes} }}{skew} }}
failure.f = {{ mode = '{mode}', stance = 'tolerate_transparent' }}
failure.oops = {{ mode = 'operator_error', stance = 'tolerate_degraded', scope = ['dataset.db'] }}
service.api = {{ update.surge = 0, replicas = {api}, placement = ['*/*'], service_time.mean = '{ms}ms'@api }}
service.worker = {{ replicas = {workers}, placement = ['*/*']@worker }}
service.mail = {{ external = true@mail }}
dataset.db = {{ product = 'cassandra', {data}, item_bytes.p50 = '{size}', partitioning.nodes = {nodes}, \
backup = {{ kind = 'snapshot', interval = '{hours}h', restore_time = '{hours}h' }}, \
replication = {{ n = 6, placement = ['*/*'], quorum = {{ reads = 'LOCAL_QUORUM', writes = 'LOCAL_QUORUM' }} }}@db }}
dataset.jobs = {{ product = 'kafka', retention = '3d', item_bytes.p50 = '40 kB', partitioning = {{ shards = {partitions}, nodes = 3 }}, replication.n = 3@jobs }}
queue.jobs = {{ on = 'worker', kind = 'broker_log'@queue }}
call.query = {{ from = 'api', to = 'db', attempts = 1, max_concurrency = {pool} }}
call.enqueue = {{ from = 'api', to = 'jobs', attempts = 1, per_request = {share} }}
call.send = {{ from = 'worker', to = 'mail', attempts = 1, per_request = 0.4 }}
@end"
    )
}

/// The design with one supply, or with none.
fn supplied(design: &str, mark: &str, supply: &str) -> String {
    SUPPLIES.iter().fold(design.replace(mark, supply), |text, (_, other, _)| text.replace(other, ""))
}

/// An amount that is a little above or below a need, as the brief writes it.
fn near(need: &Value, factor: f64) -> String {
    let amount = need["need"].as_f64().unwrap() * factor;
    match need["unit"].as_str().unwrap() {
        "/s" => format!("{amount:.3}"),
        _ if factor > 1.0 => amount.ceil().to_string(),
        _ => amount.floor().to_string(),
    }
}

#[test]
fn a_little_more_than_a_need_is_enough_and_a_little_less_is_a_finding() {
    for (seed, mut dice) in seeds(8, 1) {
        let design = design(&mut dice);
        let plain = supplied(&design, "@end", "");
        let (needs, usual) = (table(&plain), findings(&plain));
        for (title, mark, supply) in sample(SUPPLIES, 2) {
            let title = if title == "db, each node" && super::find(&needs, title).is_none() {
                "db, busiest node"
            } else {
                title
            };
            let with = |factor| supplied(&design, mark, &supply.replace('#', &near(row(&needs, title), factor)));
            let (more, less) = (with(1.01), with(0.94));
            assert_eq!(row(&table(&more), title)["verdict"], "enough", "seed {seed}: {title}\n{more}");
            assert_eq!(row(&table(&less), title)["verdict"], "short", "seed {seed}: {title}\n{less}");
            let part = title.split([',', ' ']).next().unwrap();
            let is_new = |own: &String| !usual.contains(own) && own.contains(part);
            assert!(findings(&less).iter().any(is_new), "seed {seed}: no finding on {title}\n{less}");
        }
    }
}

#[test]
fn the_simulation_serves_a_little_more_than_a_rate_or_its_threads_and_not_less() {
    for (seed, mut dice) in seeds(16, 2) {
        let (peak, replicas, ms) = (dice.pick(&[120, 300]), dice.pick(&[3, 4, 6]), dice.pick(&[100, 250]));
        let (failure, fault) = *dice.pick(&[
            ("'zone_loss', detect = '1s'", "zone:eu/a"),
            ("'node_loss', detect = '1s'", "instance:api"),
            ("'overload', magnitude = 2", "load,factor=2"),
        ]);
        let design = format!(
            "schema = 6\nregion.eu.zones = ['a', 'b', 'c']
workload.web = {{ entry_service = 'api', rate_peak = '{peak}/s', deadline = '5s' }}
failure.f = {{ mode = {failure}, stance = 'tolerate_transparent' }}
service.api = {{ replicas = {replicas}, placement = ['eu/*'], service_time.mean = '{ms}ms'@api }}\n@end"
        );
        let needs = table(&supplied(&design, "@end", ""));
        for (title, mark, supply) in SUPPLIES.into_iter().take(2) {
            // Threads are tried on instances that are no limit themselves.
            let design =
                if mark == "@end" { design.replace("@api", ", instance_capacity = '5000/s'") } else { design.clone() };
            let served = |factor| {
                simulated(&supplied(&design, mark, &supply.replace('#', &near(row(&needs, title), factor))), fault)
            };
            let (more, less) = (served(1.1), served(0.85));
            assert!(more >= 0.96 && less < 0.96, "seed {seed}: {title}: {more:.3} and {less:.3} are served\n{design}");
        }
    }
}
