//! Goals that an author states only in part.

use super::document;
use crate::examples::assert_has;
use crate::page::{exported, unabridged};

#[test]
fn a_time_limit_without_its_percentile_stays_a_goal() {
    for (sli, words) in [("latency", "latency"), ("queue_age", "queue age"), ("freshness", "freshness")] {
        let text = document(&[], &format!("[slo.soon]\nworkload = 'scans'\nsli = '{sli}'\nthreshold = '5s'"));
        assert_has(&text, &[&format!("The {words} of `scans` is within 5 s"), "the objective of `soon`"]);
    }
}

#[test]
fn an_rpo_without_any_replication_names_the_default_that_breaks_it() {
    for product in ["postgresql", "mysql"] {
        let text = unabridged(&format!("schema = 6\ndataset.db = {{ product = '{product}', rpo = '0s' }}"));
        assert_has(&text, &["no replication is stated, and by default"]);
    }
}

#[test]
fn a_dependency_that_alone_breaks_an_objective_is_named_whoever_runs_it() {
    for (kind, up) in [("", "99.5%"), ("external = true", "99.5%"), ("replicas = 3", "99%")] {
        let more = format!(
            "[service.eta]\navailability = '{up}'\n{kind}\n[call.eta]\nfrom = 'tracker'\nto = 'eta'\ncritical = true\n\
             [slo.up]\nworkload = 'scans'\nsli = 'availability'\nobjective = '99.9%'"
        );
        assert_has(&document(&[], &more), &["every request needs `eta`, which promises only 99"]);
    }
}

#[test]
fn a_backup_with_only_an_interval_is_a_backup() {
    for (backup, is_missed) in [("backup.interval = '24h'", false), ("backup.kind = 'pitr'", false), ("", true)] {
        let brief = format!("schema = 6\n[dataset.db]\nproduct = 'postgresql'\nsystem_of_record = true\n{backup}");
        let report = crate::cli_support::Sandbox::new().run_with(&["check", "-", "--all"], &brief).out;
        assert_eq!(report.contains("no backup is stated"), is_missed, "{report}");
    }
}

#[test]
fn an_objective_that_defaults_would_miss_is_an_open_question() {
    // The SLA of the store is a default, and uses the whole budget of 99.95%.
    for (share, up, objective, is_asked) in
        [(0.3, "99.9%", "99.95%", true), (0.8, "99.95%", "99.95%", true), (0.3, "99.9%", "99%", false)]
    {
        let text = exported(&format!(
            "schema = 6\nworkload.w = {{ entry_service = 'api', rate_peak = '9/s' }}\n\
             service = {{ api = {{}}, maps = {{ external = true, availability = '{up}' }} }}\n\
             dataset.db = {{ product = 'rds', replication = {{ scheme = 'external_managed', n = 2 }} }}\n\
             call.store = {{ from = 'api', to = 'db' }}\ncall.route = {{ from = 'api', to = 'maps', per_request = {share} }}\n\
             slo.up = {{ workload = 'w', sli = 'availability', objective = '{objective}' }}"
        ))
        .0;
        assert_eq!(text.contains("How available is each part that the objective `up` needs?"), is_asked, "{text}");
    }
}

#[test]
fn an_objective_names_the_requests_that_fail_at_the_peak() {
    for (part, share) in [
        ("external = true, capacity = '600/s'", 25),
        ("external = true, capacity = '720/s', availability = '99.99%'", 10),
        ("capacity = '400/s', replicas = 2", 100),
    ] {
        let more = format!(
            "service.tax = {{ {part} }}\n[call.tax]\nfrom = 'tracker'\nto = 'tax'\n\
             [slo.up]\nworkload = 'scans'\nsli = 'availability'\nobjective = '99.5%'"
        );
        let text = document(&[("[dataset.parcels]", &format!("{more}\n[dataset.parcels]"))], "");
        let row = text.lines().find(|line| line.starts_with("| Availability")).unwrap();
        assert_has(row, &[&format!("{share}% of the requests fail at the peak")]);
    }
}
