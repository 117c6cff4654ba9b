//! A cache in front of the store.

use super::document;
use crate::examples::{assert_has, assert_lacks};
use crate::support::sweep::sample;

fn cached(cache: &str, workload: &str) -> String {
    let lookups = "schema = 6\nworkload.lookups = { entry_service = 'tracker', rate_peak = '100/s', mix.read = 1.0 }";
    let more = format!(
        "[cache.recent]\nhit_ratio = '90%'\nttl = '10min'\n{cache}\n\
         [call.cached]\nfrom = 'tracker'\nto = 'recent'\nworkloads = ['{workload}']\n\
         [slo.fresh]\nworkload = 'scans'\nsli = 'freshness'\nobjective = '99%'\nthreshold = '1min'"
    );
    document(&[("schema = 6", lookups)], &more)
}

const IN_FRONT: &str = "on = 'tracker'\nstore = 'parcels'";

#[test]
fn the_freshness_of_another_workload_is_a_question() {
    let (risk, question) = ("A cache serves stale data", "if it holds the data of the objective `fresh`");
    for (workload, wanted, unwanted) in [("scans", risk, question), ("lookups", question, risk)] {
        let text = cached(IN_FRONT, workload);
        assert_has(&text, &[wanted]);
        assert_lacks(&text, &[unwanted, "|\"misses\"|"]);
    }
}

#[test]
fn a_hit_ratio_that_lowers_no_load_is_a_question() {
    assert_has(&cached("", "lookups"), &["Which store is behind `recent`?"]);
    assert_lacks(&cached(IN_FRONT, "lookups"), &["Which store"]);
}

#[test]
fn the_failover_of_a_cache_can_undo_an_invalidation() {
    for product in ["elasticache", "memorystore", "redis_sentinel"] {
        let host = format!("{IN_FRONT}\n[dataset.recent]\nproduct = '{product}'\nclass = 'cache'\nreplication.n = 3");
        assert_has(&cached(&host, "lookups"), &["`recent` can lose its latest entries and invalidations"]);
    }
}

#[test]
fn hits_lower_only_the_load_of_the_workloads_that_call_the_cache() {
    for (workload, load) in [("lookups", 810), ("scans", 360), ("scans', 'lookups", 270)] {
        assert_has(&cached(IN_FRONT, workload), &[&format!("| `tracker` → `parcels` | {load}/s |")]);
    }
}

#[test]
fn a_called_cache_needs_neither_its_service_nor_the_class_of_its_machines() {
    for product in ["elasticache", "memorystore", "redis"] {
        let host = format!("[dataset.recent]\nproduct = '{product}'\nreplication.n = 2");
        let in_full = cached(&format!("{IN_FRONT}\n{host}\nclass = 'cache'"), "scans");
        assert_has(&in_full, &["`recent` (optional)"]);
        assert_eq!(cached(&format!("store = 'parcels'\n{host}"), "scans"), in_full);
        assert_lacks(&cached(&format!("{IN_FRONT}\n{host}\nrpo = '1min'"), "scans"), &["(optional)"]);
    }
}

#[test]
fn a_call_with_the_name_of_a_common_word_changes_no_sentence() {
    let more = format!("[cache.recent]\nhit_ratio = '90%'\n{IN_FRONT}");
    let text = |name: &str| {
        let call = format!("call.{name}");
        let changes =
            [("call.store", &*call), ("attempts = 1", "attempts = 3"), ("rpo =", "capacity = '500/s'\nrpo =")];
        document(&changes, &more)
    };
    for name in sample(["store", "read", "write", "cache", "load", "set"], 2) {
        assert_eq!(text(name), text("tracker-parcels"), "{name}");
    }
    for name in ["reads", "writes"] {
        assert_has(&text(name), &["75% reads", "but writes are acknowledged"]);
    }
}

#[test]
fn a_store_that_a_lost_zone_overloads_names_the_cache_that_is_lost_with_it() {
    for (product, guard) in [("redis", "single_flight"), ("memcached", "lease"), ("redis", "lease")] {
        let cache = format!(
            "[dataset.hot]\nproduct = '{product}'\nclass = 'cache'\nreplication = {{ n = 1, placement = ['eu/b'] }}\n\
             [cache.hot]\non = 'tracker'\nstore = 'parcels'\nhit_ratio = '95%'\ncold_tested = true\nstampede_guard = '{guard}'"
        );
        let changes = [("rpo = \"0s\"", "node_capacity = '400/s'"), ("n = 3", "n = 3\nread_path = 'leader_local'")];
        assert_has(&super::document(&changes, &cache), &["(the cache `hot` is lost too), but", "misses coalesced"]);
    }
}

#[test]
fn a_cache_is_not_blamed_for_a_store_that_writes_overload() {
    for (mix, is_blamed) in
        [("read = 0, write = 1", false), ("read = 0.02, write = 0.98", false), ("read = 0.3, write = 0.7", true)]
    {
        let changes = [("rpo = \"0s\"", "capacity = '400/s'"), ("read = 0.75, write = 0.25", mix)];
        let brief = super::brief(&changes, "[cache.hot]\non = 'tracker'\nstore = 'parcels'\nhit_ratio = '80%'");
        let report = crate::cli_support::Sandbox::new().write("a.brief.toml", &brief).run(&["check", "--design"]).no();
        assert!(report.contains("of its capacity") && report.contains("OVL-05") == is_blamed, "{report}");
    }
}

#[test]
fn it_is_named_as_an_assumption_that_callers_do_without_their_cache() {
    for (response, is_assumed) in
        [("", true), ("critical = false", false), ("critical = true", false), ("fallback = 'degrade'", false)]
    {
        let more = format!(
            "[cache.hot]\non = 'tracker'\nstore = 'parcels'\n[call.look]\nfrom = 'tracker'\nto = 'hot'\n{response}"
        );
        assert_eq!(
            super::document(&[], &more).contains("a failed call to a cache counts as a miss"),
            is_assumed,
            "{response}"
        );
    }
}
