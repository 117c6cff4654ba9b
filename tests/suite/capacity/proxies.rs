//! A store behind a cache and a connection pooler.

use super::{changed, findings, has_row, table};

const POOLED: &str = "schema = 6
workload.web = { entry_service = 'api', rate_peak = '2000/s', mix = { read = 0.9, write = 0.1 } }
service = { api.capacity = '9000/s', pooler.capacity = '30000/s' }
cache.items = { on = 'api', store = 'db', hit_ratio = '90%' }
call.outer = { from = 'api', to = 'pooler', timeout = '2s', attempts = 1 }
call.inner = { from = 'pooler', to = 'db', timeout = '1s', attempts = 1 }
dataset.db = { product = 'postgresql', capacity = '1500/s', partitioning.shards = 2 }
";

#[test]
fn a_cache_answers_no_write_that_passes_a_proxy() {
    for (from, to, writes) in [("90%", "90%", 200), ("90%", "50%", 200), ("0.9, write = 0.1", "0.7, write = 0.3", 600)]
    {
        let each = format!("db, writes of each shard: needs {}/s", writes / 2);
        let t = table(&changed(POOLED, from, to));
        has_row(&t, &each, "open", &format!("{writes}/s / 2 shards"));
        assert_eq!(super::row(&t, &each)["usual"], f64::from(writes / 2));
    }
}

#[test]
fn an_empty_cache_meets_the_narrower_of_a_proxy_and_its_store() {
    let cold = |brief: &str| findings(brief).into_iter().find(|own| own.contains("OVL-05"));
    assert!(cold(POOLED).unwrap().contains("only 1500/s"));
    assert!(cold(&changed(POOLED, "30000/s", "1000/s")).unwrap().contains("only 1000/s"));
    assert_eq!(cold(&changed(POOLED, "1500/s", "5000/s")), None);
}

#[test]
fn a_row_names_the_cache_that_a_failure_takes_along() {
    for mode in [
        "mode = 'zone_loss'",
        "mode = 'node_loss', scope = ['dataset.items']",
        "mode = 'dep_down', scope = ['dataset.items']",
    ] {
        let t = table(&format!(
            "{POOLED}region.eu.zones = ['a', 'b', 'c']\nfailure.f = {{ {mode}, stance = 'tolerate_transparent' }}
             dataset.items = {{ product = 'redis', class = 'cache', system_of_record = false, replication = {{ n = 1, placement = ['eu/c'] }} }}"
        ));
        let is_named = |part| super::row(&t, part)["because"].as_str().unwrap().contains("the cache items is lost too");
        assert_eq!(["api, ", "db, all"].map(is_named), [false, true], "{t:#}");
    }
    assert!(!table(POOLED).to_string().contains("lost too"));
}

#[test]
fn a_row_names_the_field_without_which_a_cache_does_not_count() {
    let direct = "schema = 6
        workload.web = { entry_service = 'api', rate_peak = '2000/s', mix.read = 1.0 }
        service.api.replicas = 4
        cache.items = { on = 'api', store = 'db', hit_ratio = '90%' }
        call.query = { from = 'api', to = 'db', max_concurrency = 20 }
        dataset.db = { capacity = '5000/s', service_time.mean = '5ms' }";
    for (field, value) in [("store", "db"), ("hit_ratio", "90%")] {
        let t = table(&changed(direct, &format!(", {field} = '{value}'"), ""));
        for title in ["db, all requests", "api, each pool for db"] {
            has_row(&t, title, "enough", &format!("the cache items counts as empty until its `{field}` is stated"));
        }
    }
    assert!(!table(direct).to_string().contains("counts as empty"));
}
