//! A fix is held against the peak, the tolerated failures and the fixes of the other risks.

use serde_json::Value;

use super::json;
use crate::page::document_of;

/// The fix of a finding whose text starts with some words.
fn fix(brief: &str, key: &str, words: &str) -> Option<Value> {
    let report = json(&["check", "--all", "--design"], brief);
    let finding = report["findings"].as_array().unwrap().iter().find(|finding| finding["key"] == key).unwrap();
    finding["fixes"].as_array().unwrap().iter().find(|fix| fix["text"].as_str().unwrap().starts_with(words)).cloned()
}

#[test]
fn a_fix_says_that_the_peak_needs_the_retry_that_it_removes() {
    let brief = |threads: u32| {
        format!(
            "schema = 6
            workload.web = {{ entry_service = 'api', rate_peak = '2000/s', deadline = '5s' }}
            service.api.replicas = 6
            service.orders = {{ replicas = 3, capacity = '9000/s', service_time.mean = '20ms' }}
            limit.t = {{ service = 'orders', kind = 'threads', scope = 'instance', limit = {threads} }}
            call.orders = {{ from = 'api', to = 'orders', timeout = '3s', attempts = 2, retry_on = ['timeout', 'unavailable'] }}"
        )
    };
    let touches = |threads| fix(&brief(threads), "DDL-02/call.orders", "make 1 attempt").unwrap()["touches"].clone();
    assert_eq!([touches(16), touches(50)], ["promise", "design"]);
}

/// `api` waits 1 s for `orders`, which waits 10 s for a provider.
fn behind_a_service(threads_of_orders: u32) -> String {
    format!(
        "schema = 6
        workload.web = {{ entry_service = 'api', rate_peak = '300/s' }}
        service = {{ api.replicas = 4, orders.replicas = 6, tax.external = true }}
        limit.api = {{ service = 'api', kind = 'threads', scope = 'instance', limit = 50 }}
        limit.orders = {{ service = 'orders', kind = 'threads', scope = 'instance', limit = {threads_of_orders} }}
        call.orders = {{ from = 'api', to = 'orders', timeout = '1s', attempts = 1 }}
        call.tax = {{ from = 'orders', to = 'tax', timeout = '10s', attempts = 1 }}"
    )
}

#[test]
fn the_changes_give_a_call_one_timeout() {
    let retried = behind_a_service(100)
        .replace("limit = 50", "limit = 900")
        .replace("'1s', attempts = 1", "'3s', attempts = 2")
        .replace("'10s', attempts = 1", "'10s', attempts = 3");
    for brief in [behind_a_service(30), behind_a_service(200), behind_a_service(1000), retried] {
        let document = document_of(&brief);
        let is_timeout = |line: &str| line.contains("timeout to") || line.contains("one attempt of");
        let proposals = document.lines().filter(|line| line.starts_with("| Proposed") && is_timeout(line));
        assert_eq!(proposals.count(), 1, "{document}");
    }
}

#[test]
fn no_timeout_is_offered_at_which_the_calls_still_take_every_thread() {
    assert_eq!(fix(&behind_a_service(1000), "OVL-25/call.tax", "lower the timeout"), None);
    let fitting = fix(&behind_a_service(200), "OVL-25/call.tax", "lower the timeout").unwrap();
    assert!(fitting["text"].as_str().unwrap().contains("hold 300 threads"), "{fitting}");
}
