//! The load of calls behind queues and caches.

use super::document;
use crate::examples::{assert_has, assert_lacks};

#[test]
fn deliveries_multiply_the_calls_of_a_message() {
    for (attempts, deliveries, wanted) in [
        (3, "5", "3x, 2,400/s; 15x over 5 deliveries"),
        (2, "26", "2x, 1,600/s; 52x over 26"),
        (4, "'unbounded'", "4x, 3,200/s"),
    ] {
        let more = format!(
            "[service.mailer]\n[service.smtp]\n[call.send]\nfrom = 'tracker'\nto = 'mails'\n\
             [queue.mails]\non = 'mailer'\nkind = 'broker_queue'\ndelivery = 'at_least_once'\nmax_receives = {deliveries}\n\
             [call.deliver]\nfrom = 'mailer'\nto = 'smtp'\ntimeout = '1s'\nattempts = {attempts}"
        );
        let text = document(&[], &more);
        assert_has(&text, &[wanted]);
        assert_eq!(text.contains("x over"), deliveries.parse::<u32>().is_ok(), "{text}");
    }
}

#[test]
fn retries_that_leave_out_timeouts_say_so() {
    let edge = "[service.gateway]\n[call.edge]\nfrom = 'gateway'\nto = 'tracker'\ntimeout = '5s'\nattempts = 2";
    let text = |causes: &str| {
        let retries = format!("attempts = 3, retry_on = [{causes}]");
        document(&[("entry_service = \"tracker\"", "entry_service = 'gateway'"), ("attempts = 1", &retries)], edge)
    };
    assert_has(
        &text("'conflict'"),
        &["| 3, only on conflict |", "if each attempt of `tracker` → `parcels` ends in a conflict"],
    );
    assert_lacks(&text("'conflict', 'timeout'"), &["only on", "ends in a conflict"]);
}

#[test]
fn a_caller_without_a_workload_is_not_left_out_of_a_sum() {
    for (name, product) in [("indexer", "elasticsearch"), ("cron", "postgresql"), ("loader", "mysql")] {
        let more = format!("[service.{name}]\n[call.load]\nfrom = '{name}'\nto = 'parcels'");
        let wanted = format!("800/s from `tracker` + an unknown rate from `{name}`");
        assert_has(&document(&[("postgresql", product)], &more), &[&wanted]);
    }
    assert_lacks(&document(&[], ""), &["unknown rate"]);
}

#[test]
fn the_store_of_a_cache_may_name_where_it_runs() {
    const QUESTION: &str = "Is `page` a second cache, in front of `hot`?";
    for product in ["redis", "elasticache", "memorystore"] {
        let text = |on: &str| {
            let more = format!(
                "[dataset.hot]\nproduct = '{product}'\nclass = 'cache'\n[call.get]\nfrom = 'tracker'\nto = 'hot'\n\
                 [cache.page]\non = '{on}'\nstore = 'hot'\nhit_ratio = '90%'\nttl = '5min'"
            );
            document(&[], &more)
        };
        assert_has(&text("store"), &["more fail as the entries of `page` expire within 5 min"]);
        assert_lacks(&text("store"), &[QUESTION]);
        assert_has(&text("tracker"), &[QUESTION]);
    }
}

#[test]
fn a_hit_ratio_for_some_reads_needs_their_shares() {
    const ASSUMED: &str = "the hit ratio of `page` applies to all reads";
    let text = |carried: &str, cached: &str, [track, audit]: [&str; 2]| {
        let more = format!(
            "[dataset.parcels.operation]\ntrack = {{ kind = 'read'{track} }}\naudit = {{ kind = 'read'{audit} }}\n\
             [cache.page]\non = 'store'\nhit_ratio = '90%'\noperations = [{cached}]"
        );
        document(&[("attempts = 1", &format!("attempts = 1{carried}"))], &more)
    };
    assert_has(&text("", "'parcels.track'", ["", ""]), &["| 260/s |", ASSUMED]);
    for (text, load) in [
        (text("", "'parcels.track', 'parcels.audit'", ["", ""]), "| 260/s |"),
        (text("", "'parcels.track'", [", share = 0.5", ", share = 0.25"]), "| 440/s |"),
        (text(", operations = ['parcels.audit']", "'parcels.track'", ["", ""]), "| 600/s |"),
    ] {
        assert_has(&text, &[load]);
        assert_lacks(&text, &[ASSUMED]);
    }
}

#[test]
fn a_threshold_names_the_attempts_that_it_assumes() {
    const ASSUMED: &str = ", counting 3 attempts where none are stated";
    let text = |attempts: &str| {
        let more = format!(
            "[service.maps]\n[call.route]\nfrom = 'tracker'\nto = 'maps'\ntimeout = '1s'\nattempts = 2\n\
             [workload.nightly]\nentry_service = 'cron'\nrate_peak = '100/s'\n[service.cron]\n\
             [call.plan]\nfrom = 'cron'\nto = 'maps'\ntimeout = '1s'\n{attempts}"
        );
        document(&[], &more)
    };
    assert_has(&text(""), &[&format!("is below 1,900/s{ASSUMED}")]);
    assert_has(&text("attempts = 1"), &["is below 1,700/s."]);
}

#[test]
fn the_retries_of_one_kind_of_request_do_not_multiply_the_calls_of_another() {
    // The app sends 100/s with its retries, beside 800/s that enter at tracker without any.
    for (attempts, kinds, load) in
        [(4, "['scans', 'saves']", Some("1,200/s")), (2, "['saves']", Some("200/s")), (3, "['scans']", None)]
    {
        let more = format!(
            "[workload.saves]\nentry_service = 'app'\nrate_peak = '100/s'\n[service.app]\n[service.audit]\n\
             [call.in]\nfrom = 'app'\nto = 'tracker'\nattempts = {attempts}\n\
             [call.log]\nfrom = 'tracker'\nto = 'audit'\nattempts = 1\nworkloads = {kinds}"
        );
        let text = super::document(&[], &more);
        let row = text.lines().find(|line| line.starts_with("| `tracker` → `audit`")).unwrap();
        let cell = load.map_or_else(|| "| 1x |".to_owned(), |load| format!("| {attempts}x by its callers, {load} |"));
        assert!(row.contains(&cell), "{row}");
    }
}

#[test]
fn a_latency_objective_does_not_hide_attempts_that_outlast_a_stated_limit() {
    let gateway = "[service.gateway]\n[call.in]\nfrom = 'gateway'\nto = 'tracker'\ntimeout = '3s'\nattempts = 1\n";
    let behind_gateway = [("entry_service = \"tracker\"", "entry_service = 'gateway'")];
    let cases: [(&[(&str, &str)], _, _, _); 5] = [
        (&behind_gateway, gateway, "", true),
        (&[], "", "deadline = { source = 'fixed', value = '3s' }", true),
        (&[("rate_peak", "deadline = '3s', rate_peak")], "", "", true),
        (&behind_gateway, &gateway.replace("3s", "7s"), "", false),
        (&[], "", "", false),
    ];
    for (changes, above, own, is_too_long) in cases {
        let more = format!(
            "{above}[service.labels]\n[call.label]\nfrom = 'tracker'\nto = 'labels'\ntimeout = '2s'\nattempts = 3\n{own}\n\
             [slo.fast]\nworkload = 'scans'\nsli = 'latency'\nobjective = '99%'\nthreshold = '800ms'"
        );
        let text = super::document(changes, &more);
        assert_eq!(text.contains("for 3 attempts, but has only 3 s"), is_too_long, "{text}");
    }
}

#[test]
fn a_slow_provider_gives_no_time_to_requests_that_fail_for_another_part() {
    for (share, p50) in [(0.6, "300ms"), (0.8, "900ms"), (0.9, "2s")] {
        let more = format!(
            "[service.maps]\nexternal = true\nlatency.p50 = '{p50}'\n\
             [call.route]\nfrom = 'tracker'\nto = 'maps'\nper_request = {share}\ntimeout = '9s'\nattempts = 1"
        );
        let store = ("timeout = \"300ms\"", "per_request = 0.5, timeout = '300ms'");
        let text = super::document(&[store], &more);
        let row = |cause: &str| text.lines().find(|line| line.starts_with(cause)).unwrap_or_else(|| panic!("{text}"));
        assert!(row("| `parcels` is down").contains("| 50% of the requests fail |"), "{text}");
        assert!(row("| `maps` hangs").contains("fail after 9"), "{text}");
    }
}

/// Scans only write through tracker, and lookups only read through viewer. Neither workload states a mix.
fn reads_and_writes(more: &str) -> String {
    reads_and_writes_by("leader_local", more)
}

fn reads_and_writes_by(read_path: &str, more: &str) -> String {
    let replicas = format!("n = 3\nread_path = '{read_path}'");
    let tables = "[dataset.parcels.operation]\nadd = { kind = 'write', idempotent = 'keyed' }\nget.kind = 'read'\n\
        [workload.lookups]\nentry_service = 'app'\nrate_peak = '100/s'\n[service.app]\n[service.viewer]\n\
        [call.view]\nfrom = 'app'\nto = 'viewer'\n[call.get]\nfrom = 'viewer'\nto = 'parcels'\n";
    let changes = [
        (", mix = { read = 0.75, write = 0.25 }", ""),
        ("attempts = 1", "attempts = 1, operations = ['parcels.add']"),
        ("rpo = \"0s\"", "node_capacity = '500/s'"),
        ("n = 3", replicas.as_str()),
    ];
    super::document(&changes, &format!("{tables}{more}"))
}

#[test]
fn a_call_to_a_service_has_only_the_operations_that_the_service_uses() {
    for (operations, has_key) in
        [("operations = ['parcels.get']", false), ("operations = ['parcels.add']", true), ("", true)]
    {
        let text = reads_and_writes(operations);
        let row = text.lines().find(|line| line.starts_with("| `app` → `viewer`")).unwrap();
        assert_eq!(row.contains("With a key"), has_key, "{operations}: {row}");
    }
}

#[test]
fn calls_that_name_their_operations_need_no_mix_for_the_load_of_a_node() {
    // A leader that takes every read and write has the same load with any mix.
    let both = "['parcels.get', 'parcels.add']";
    for (operations, path, is_known) in [
        ("['parcels.get']", "follower", true),
        ("['parcels.add']", "follower", true),
        (both, "follower", false),
        (both, "leader_local", true),
    ] {
        let text = reads_and_writes_by(path, &format!("operations = {operations}"));
        assert_eq!(text.contains("| 500/s: short |"), is_known, "{text}");
        assert_eq!(text.contains("risk needs a decision"), is_known, "{text}");
    }
}
