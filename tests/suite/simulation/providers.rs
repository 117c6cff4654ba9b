//! A store without instances rejects the load above its capacity, in a run as in the table of failures.

use super::{during, lasting, quick, simulated};
use crate::page::document_of;
use crate::served::json;

/// `web` sends 100/s to `back`.
fn text(back: &str) -> String {
    format!(
        "schema = 6
        workload.pages = {{ entry_service = 'web', rate_peak = '100/s', deadline = '3s' }}
        service.web = {{ replicas = 4, instance_capacity = '300/s', service_time.mean = '10ms' }}
        call.back = {{ from = 'web', to = 'back', timeout = '1s', attempts = 1 }}
        {back}"
    )
}

const PROVIDERS: [&str; 3] = [
    "dataset.back = { product = 'spanner', capacity = 'RATE' }",
    "dataset.back = { product = 's3', capacity = 'RATE', service_time.mean = '20ms' }",
    "dataset.back = { product = 'dynamodb', capacity = 'RATE' }",
];

/// The requests a second that succeed at the end of a run, and the lowest share that the row of the peak gives.
fn served(back: &str) -> (f64, f64) {
    let text = text(&back.replace("RATE", "80/s"));
    let run = simulated(&dsbench::brief::read(&text).unwrap(), "load:pages,factor=1", &lasting(60, 1));
    let report = json(&["check", "--all", "--design"], &text);
    (during(&run.timeline.good, 40..60), report["failures"][0]["good"][0].as_f64().unwrap())
}

#[test]
fn an_overloaded_provider_serves_its_capacity() {
    for provider in PROVIDERS {
        let (per_s, share) = served(provider);
        assert!((per_s - 100.0 * share).abs() < 8.0 && share > 0.79, "{per_s}, {share}: {provider}");
    }
}

#[test]
fn the_queue_of_another_overloaded_part_makes_every_request_late() {
    for own in ["service.back = { capacity = 'RATE' }", "dataset.back = { product = 'aurora', capacity = 'RATE' }"] {
        let (per_s, share) = served(own);
        assert!(per_s < 5.0 && share < 0.05, "{per_s}, {share}: {own}");
    }
}

#[test]
fn a_provider_that_hangs_holds_the_threads_of_its_caller() {
    for provider in PROVIDERS {
        let threads = "limit.t = { service = 'web', kind = 'threads', scope = 'instance', limit = 5 }";
        let text = text(&format!("{}\n{threads}", provider.replace("RATE", "800/s")));
        let rare = text.replace("timeout = '1s'", "timeout = '2s', per_request = 0.3");
        let run = quick(&dsbench::brief::read(&rare).unwrap(), "capacity:back,left=0,from=10s,length=20s");
        // 70 requests a second do not need it, but 20 threads serve only 10 calls of 2s and their 23 companions.
        assert!(during(&run.timeline.good, 15..30) < 40.0, "{provider}: {:?}", run.timeline.good);
    }
}

#[test]
fn both_results_say_what_they_assume_of_the_excess_load_of_an_external_service() {
    let by_quota =
        "service.back.external = true\nlimit.q = { service = 'back', kind = 'quota', limit = '80/s', scope = 'fleet' }";
    for (back, is_assumed) in [
        ("service.back = { external = true, capacity = '80/s' }", true),
        ("service.back = { owner = 'external', capacity = '60/s', service_time.mean = '20ms' }", true),
        ("service.back = { capacity = '80/s' }", false),
        (by_quota, false),
    ] {
        let text = text(back);
        let notes = quick(&dsbench::brief::read(&text).unwrap(), "load:pages,factor=1").notes.join(" ");
        assert_eq!(notes.contains("If it rejects them, state its quota"), is_assumed, "{back}: {notes}");
        assert_eq!(document_of(&text).contains("`back` rejects its excess load at once"), is_assumed, "{back}");
    }
}

#[test]
fn arithmetic_alone_does_not_say_that_retries_keep_such_a_store_overloaded() {
    for provider in PROVIDERS {
        let retried = text(&provider.replace("RATE", "130/s")).replace("attempts = 1", "attempts = 3");
        let report = json(&["check", "--all", "--design"], &retried).to_string();
        assert!(report.contains("RTY-04") && !report.contains("recovers only below"), "{report}");
    }
}
