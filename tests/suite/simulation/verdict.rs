//! The simulation as evidence in `check`, and the formulas that it corrects.

use dsbench::api;
use dsbench::rules::Severity::{self, Error, Info, Warn};
use dsbench::simulation::Verdict;

use super::with;

/// The findings on overload with their texts, the worst first.
fn found(changes: &str) -> Vec<(&'static str, Severity, String)> {
    let all = api::check(&with(changes), None).open.into_iter();
    let own = all.filter(|f| ["RTY-04", "RTY-05", "OVL-23", "OVL-24"].contains(&f.rule.id));
    own.map(|f| (f.rule.id, f.severity, f.text)).collect()
}

#[track_caller]
fn assert_only(changes: &str, rule: &str, severity: Severity, words: &str) {
    let all = found(changes);
    assert!(matches!(&all[..], [(id, s, text)] if (*id, *s) == (rule, severity) && text.contains(words)), "{all:?}");
}

const AT_60: &str = "workload.pages.rate_peak = \"60/s\"\n";

#[test]
fn a_storm_is_an_error_unless_a_protection_ends_it() {
    assert_only(AT_60, "RTY-04", Error, "db recovers only below 50% utilisation");
    let bounded = format!("{AT_60}queue.db = {{ on = \"db\", kind = \"in_memory\", bound = 20 }}");
    assert_only(&bounded, "RTY-04", Info, "db recovers only because of the short queue of db");
    assert_only(
        &format!("{AT_60}call.web-db.cancel_propagation = true"),
        "RTY-04",
        Info,
        "because of the cancellation by web-db",
    );
}

#[test]
fn near_the_limit_it_is_a_warning() {
    let all = found("workload.pages.rate_peak = \"46/s\"");
    assert!(all[0].1 == Warn && all[0].2.contains("within 10% of the load"), "{all:?}");
}

#[test]
fn a_collapse_that_is_too_long_to_confirm_is_a_warning() {
    // Each call to recs adds events to a run.
    let text = "schema = 6
        workload.web = { entry_service = 'api', rate_peak = '600/s', deadline = '5s' }
        failure.f = { mode = 'node_loss', stance = 'tolerate_degraded' }
        service.api = { replicas = 6, instance_capacity = '180/s', service_time.mean = '50ms' }
        service.worker = { replicas = 3, instance_capacity = '1000/s' }
        dataset.db = { product = 'rds_multi_az', capacity = '2400/s' }
        queue.jobs = { on = 'worker', kind = 'broker_queue' }
        call.read = { from = 'api', to = 'db', timeout = '200ms', attempts = 2, retry_on = ['timeout'] }
        call.send = { from = 'api', to = 'jobs', timeout = '5s', attempts = 1 }
        call.write = { from = 'worker', to = 'db', timeout = '1s', attempts = 1 }
        service.recs = { capacity = '50000000/s' }
        call.recs = { from = 'api', to = 'recs', timeout = '1s', attempts = 1, per_request = 3 }";
    for (calls, severity, words) in [(3, Warn, "may not recover"), (1, Error, "does not recover")] {
        let brief = dsbench::brief::read(&text.replace("per_request = 3", &format!("per_request = {calls}"))).unwrap();
        let all = api::check(&brief, None).open;
        let found = all.iter().find(|f| f.rule.id == "OVL-23").unwrap();
        assert!(found.severity == severity && found.text.contains(words), "{}", found.text);
    }
}

#[test]
fn the_minimum_of_a_budget_counts_for_each_client() {
    let budget = |minimum: &str| {
        format!(
            "{AT_60}call.web-db = {{ clients = 10, retry_budget = {{ kind = \"ratio\", fraction = 0.1{minimum} }} }}"
        )
    };
    for minimum in [", min_rate = \"10/s\"", ""] {
        assert_only(
            &budget(minimum),
            "RTY-05",
            Error,
            "from 60% to 120%, even within their budget: its minimum rate allows 100/s",
        );
    }
    assert_eq!(found(&budget(", min_rate = \"0.1/s\"")), []);
}

#[test]
fn a_collapse_without_retries_and_a_timeout_without_a_fault_have_their_own_rules() {
    let crashing = "call.web-db.attempts = 1\nservice.db = { replicas = 10, service_time.mean = \"100ms\", crashes_at = 40, startup = \"30s\" }";
    assert_only(&format!("{AT_60}{crashing}"), "OVL-23", Error, "Instances of db crash");
    assert_only(
        &format!("{AT_60}call.web-db = {{ attempts = 1, timeout = \"40ms\" }}"),
        "OVL-24",
        Error,
        "no answer within 40ms",
    );
}

#[test]
fn each_instance_has_its_own_queue_in_the_numbers_too() {
    let number = |changes: &str, id: &str, part: &str| {
        let changes = format!("service.db = {{ replicas = 10, service_time.mean = \"100ms\", {changes}");
        api::derive(&with(&changes))
            .into_iter()
            .find(|f| f.id == id && f.part == part)
            .unwrap()
            .amount
            .number()
            .unwrap()
    };
    super::assert_near(number("balancing = \"random\" }", "D28", "mean"), 400.0, 1e-6);
    super::assert_near(number("balancing = \"least_loaded\" }", "D28", "mean"), 20.46, 1e-3);
    let queue =
        "balancing = \"random\" }\nqueue.db = { on = \"db\", kind = \"in_memory\", bound = 100, rate_out = \"100/s\" }";
    assert_eq!(number(queue, "D30", "wait"), 10_000.0);
}

#[test]
fn a_backlog_or_a_rejection_that_is_intended_is_no_failure() {
    let queue = "service.db.capacity = \"70/s\"\ncall.web-db = { async = true, queue = \"jobs\", attempts = 1 }\n\
                 queue.jobs = { on = \"db\", kind = \"broker_queue\", rate_out = \"70/s\" }";
    let levelled = with(&format!("workload.pages.rate_avg = \"40/s\"\n{queue}"));
    let verdicts = [with(queue), levelled].map(|brief| super::quick(&brief, "capacity:db").verdict);
    assert_eq!(verdicts, [Verdict::FailsWithoutFault, Verdict::Recovers]);
    let limited = "call.web-db.attempts = 1\nlimiter.db = { on = \"db\", kind = \"token_bucket\", limit = \"40/s\" }";
    assert_eq!(found(limited), []);
}
