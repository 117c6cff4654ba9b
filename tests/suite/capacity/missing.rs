//! A value that is not stated leaves a row out or open, and never turns into a need.

use super::{changed, find, findings, has_row, row, table};
use crate::served::promise;

const EVENTS: &str = "schema = 6
workload.main = { entry_service = 'api', rate_peak = '3000/s', rate_avg = '1000/s', mix.write = 1.0 }
service.api = { replicas = 3, datasets = ['events'] }
dataset.events = { product = 'postgresql', class = 'log', item_bytes.p50 = '1 kB', retention = '90d' }
";

#[test]
fn storage_needs_the_mean_rate_the_mix_and_a_size() {
    has_row(&table(EVENTS), "events, data: needs 7.78 TB", "open", "1,000/s x 1 kB = 86.4 GB a day, x 90d");
    let at_peak = table(&changed(EVENTS, " rate_avg = '1000/s',", ""));
    has_row(&at_peak, "events, data", "open", "at most, at the peak rate");
    assert!(row(&at_peak, "events, data")["need"].is_null());
    for input in [", mix.write = 1.0", " item_bytes.p50 = '1 kB',"] {
        assert!(find(&table(&changed(EVENTS, input, "")), "events, data").is_none(), "{input}");
    }
    let endless = changed(EVENTS, "retention = '90d'", "disk = '1 TB', size = '136 GB', replication.n = 1");
    has_row(&table(&endless), "events, data: needs 136 GB, has 1 TB", "risk", "full in 10 days");
    super::has_finding(&endless, "warn PRT-12");
    let young = changed(EVENTS, "retention", "size = '100 GB', disk = '1 TB', replication.n = 1, retention");
    has_row(&table(&young), "events, data: needs 7.78 TB", "short", "x 90d");
}

#[test]
fn no_default_rate_is_a_need() {
    let t = table(&changed(EVENTS, " rate_peak = '3000/s', rate_avg = '1000/s',", ""));
    assert_eq!(t["rows"].as_array().unwrap().len(), 0, "{t:#}");
    let overload = format!("{EVENTS}failure.spike = {{ mode = 'overload', stance = 'tolerate_transparent' }}\n");
    has_row(&table(&overload), "api, each instance: needs 1,000/s", "open", "3 instances share 3,000/s");
    has_row(
        &table(&changed(&overload, "stance", "magnitude = 3, stance")),
        "api, each instance: needs 3,000/s",
        "open",
        "in an overload of 3 times the peak",
    );
}

#[test]
fn a_mean_rate_alone_shows_a_shortage_and_never_enough() {
    let mean = changed(EVENTS, " rate_peak = '3000/s',", "");
    let with =
        |rate: &str| table(&changed(&mean, "replicas = 3", &format!("replicas = 3, instance_capacity = '{rate}'")));
    has_row(&with("400/s"), "api, each instance", "open", "state workload.main.rate_peak");
    has_row(&with("300/s"), "api, each instance", "short", "");
}

#[test]
fn a_store_behind_a_cache_is_sized_for_an_empty_one() {
    let brief = "schema = 6
        workload.web = { entry_service = 'api', rate_peak = '1000/s', mix.read = 1.0 }
        service.api.datasets = ['db']
        dataset.db.capacity = '500/s'
        cache.rows = { on = 'api', store = 'db', hit_ratio = 0.8 }\n";
    let t = table(brief);
    has_row(&t, "db, all requests: needs 1,000/s, has 500/s", "short", "while rows is empty");
    assert_eq!(row(&t, "db, all")["usual"], 200.0);
    let unmeasured = changed(brief, ", hit_ratio = 0.8", "");
    let t = table(&unmeasured);
    has_row(&t, "db, all requests: needs 1,000/s", "open", "state cache.rows.hit_ratio");
    assert!(row(&t, "db, all")["usual"].is_null());
}

#[test]
fn a_consumer_may_fall_behind_at_a_peak_that_its_queue_levels() {
    let brief = "schema = 6
        workload.jobs = { entry_service = 'api', rate_peak = '1000/s', rate_avg = '200/s' }
        service.api.capacity = '5000/s'
        call.enqueue = { from = 'api', to = 'jobs' }
        service.worker.replicas = 2
        queue.jobs = { on = 'worker', kind = 'broker_queue', rate_out = '600/s' }\n";
    has_row(&table(brief), "worker, each instance: needs 500/s", "short", "it handles the mean rate");
    assert!(findings(brief).iter().all(|own| !own.contains(" SIZ-") || own.starts_with("advice")));
    assert_ne!(promise(brief, "peak/workload.jobs").0, "broken");
}

#[test]
fn every_request_of_a_batch_fails_with_it() {
    let brief = "schema = 6
        workload.web = { entry_service = 'api', rate_peak = '1000/s', mix.write = 1.0 }
        slo.up = { workload = 'web', objective = '99.9%' }
        service.api = { replicas = 2, availability = '99.99%' }
        dataset.db = { product = 'spanner', availability = '99%' }
        call.insert = { from = 'api', to = 'db', batch = 100 }\n";
    has_row(&table(brief), "db, all requests: needs 10/s", "open", "10/s from api");
    assert_eq!(promise(brief, "objective/slo.up").0, "broken");
    let failures = crate::served::json(&["check", "--all"], brief)["failures"].take();
    let down = failures.as_array().unwrap().iter().find(|own| own["parts"].to_string().contains("dataset.db")).unwrap();
    assert_eq!(down["good"][1], 0.0, "{down:#}");
}

#[test]
fn a_short_retention_fills_at_the_peak() {
    for (retention, need) in [("10min", "1.8 GB"), ("1h", "10.8 GB"), ("1d", "86.4 GB")] {
        has_row(&table(&changed(EVENTS, "90d", retention)), &format!("events, data: needs {need}"), "open", retention);
    }
}

#[test]
fn a_count_of_replicas_needs_no_scheme() {
    for product in ["clickhouse", "mongodb", "mysql"] {
        let brief = changed(EVENTS, "'postgresql'", &format!("'{product}', disk = '5 TB', replication.n = 3"));
        has_row(&table(&brief), "events, data of each node: needs 7.78 TB", "short", "x 3 replicas");
    }
}

#[test]
fn the_growth_of_another_workload_gives_no_date() {
    let brief = changed(EVENTS, "replicas = 3", "capacity = '6000/s'")
        + "service.search = {}\nworkload.other = { entry_service = 'search', rate_peak = '5/s', growth = '50%/y' }\n";
    assert!(
        table(&brief)["first_limit"]
            .as_str()
            .unwrap()
            .starts_with("api runs out of capacity first, at 2 times today's peak.")
    );
}

#[test]
fn a_usual_unit_that_a_brief_lacks_is_converted_in_the_error() {
    for (line, hint) in [
        ("workload.web.growth = '5%/month'", "5% a month compounds to \"79.6%/y\""),
        ("workload.web.rate_avg = '60000000/month'", "gives \"2000000/d\""),
        ("dataset.db.retention = '5 years'", "did you mean \"1825d\"?"),
        ("dataset.db.capacity = '10000 WCU'", "divide capacity units by those of one item"),
        ("service.resize.concurrency = 100", "`kind = \"threads\"`"),
    ] {
        let sandbox = crate::cli_support::Sandbox::new();
        sandbox.write("a.brief.toml", &format!("schema = 6\n{line}\n"));
        let ran = sandbox.run(&["derive", "a.brief.toml"]);
        let said = ran.err.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(ran.code == 2 && said.contains(hint), "{line}: {said}");
    }
}

#[test]
fn a_size_keeps_its_binary_unit_in_inputs_and_no_finding_has_more_digits_than_it_deserves() {
    for size in ["7 TiB", "1.3 TiB", "1500 GiB", "2.5 TB"] {
        let brief = format!(
            "schema = 6\ndataset.db = {{ size = '{size}', partitioning = {{ shards = 3, shard_cap.bytes = '100 GB' }} }}\n"
        );
        let t = table(&brief);
        assert_eq!(row(&t, "db, data")["inputs"][0]["value"], size);
        let full = findings(&brief).into_iter().find(|own| own.contains(" in 3 shards is ")).unwrap();
        let each = full.split(" is ").nth(1).unwrap().split(' ').next().unwrap();
        assert!(each.bytes().filter(u8::is_ascii_digit).count() <= 3, "{full}");
    }
}
