//! `dsbench fix` beside the fix that the document recommends.

use super::{FAILOVER, brief};
use crate::cli_support::Sandbox;
use crate::examples::{assert_has, assert_lacks};
use crate::page::unabridged;

#[test]
fn the_document_check_and_fix_agree_on_a_fix_that_leaves_advice() {
    for (outer, inner) in [(3, 3), (2, 4), (4, 2)] {
        let text = format!(
            "schema = 6\nservice = {{ a = {{}}, b = {{}}, c = {{}} }}\nworkload.w = {{ entry_service = 'a', rate_peak = '600/s' }}\n\
             call.ab = {{ from = 'a', to = 'b', timeout = '5s', attempts = {outer}, retry_budget.kind = 'none' }}\n\
             call.bc = {{ from = 'b', to = 'c', timeout = '200ms', attempts = {inner}, retry_budget.kind = 'none' }}"
        );
        let folder = Sandbox::new();
        let checked = folder.write("a.brief.toml", &text).run(&["check"]).out;
        let fixed = folder.run(&["fix", "--rule", "RTY-02"]).ok();
        for output in [&unabridged(&text), &checked, &fixed] {
            assert_has(output, &["set a retry budget of 10% on both calls"]);
            assert_lacks(output, &["fix: retry only at", "*Fix:* retry only at", "weakens a requirement"]);
        }
        assert_lacks(&fixed, &["retry only at"]);
        assert_has(fixed.split_once("Resolved findings").unwrap().1, &["RTY-02"]);
    }
}

#[test]
fn the_layer_that_keeps_its_retries_gets_a_budget_if_they_alone_overload_the_callee() {
    for (outer, inner, capacity, needs_budget) in
        [(3, 3, 100, true), (2, 4, 150, true), (4, 2, 70, true), (3, 3, 200, false)]
    {
        let text = format!(
            "schema = 6\nservice = {{ a = {{}}, b.capacity = '900/s', c.capacity = '{capacity}/s' }}\n\
             workload.w = {{ entry_service = 'a', rate_peak = '40/s' }}\n\
             call.ab = {{ from = 'a', to = 'b', timeout = '2s', attempts = {outer} }}\n\
             call.bc = {{ from = 'b', to = 'c', timeout = '200ms', attempts = {inner} }}"
        );
        let folder = Sandbox::new();
        let fixed = folder.write("a.brief.toml", &text).run(&["fix", "--rule", "RTY-02"]).ok();
        assert_has(&fixed, &["call.ab.attempts = 1"]);
        assert_eq!(fixed.contains("call.bc.retry_budget"), needs_budget, "{fixed}");
        assert_lacks(&folder.run(&["check"]).out, &["RTY-02", "RTY-04", "RTY-05"]);
    }
}

#[test]
fn a_weakened_requirement_is_named_with_its_former_value_and_the_repair() {
    for (product, rto) in [("postgresql", "5min"), ("mysql", "90s"), ("postgresql", "20min")] {
        let manual = "failover = { mode = 'manual', detect = '10min', promotion = '20min' }";
        let text =
            brief(&[("postgresql", product), ("rpo = \"0s\"", &format!("rto = '{rto}'")), (FAILOVER, manual)], "");
        let fixed = Sandbox::new().write("a.brief.toml", &text).run(&["fix", "--rule", "FLV-06"]).ok();
        let before = format!("before: dataset.parcels.rto = \"{rto}\"");
        assert_has(&fixed, &["This weakens a requirement", &before, "to keep it instead: fail over automatically"]);
    }
}

#[test]
fn no_request_waits_for_the_broker_after_the_fix_of_a_dual_write() {
    for product in ["kafka", "rabbitmq", "sqs"] {
        let more = format!(
            "[dataset.events]\nproduct = '{product}'\n[service.mail]\n[queue.events]\non = 'mail'\n\
             [call.publish]\nfrom = 'tracker'\nto = 'events'\ntimeout = '200ms'\n\
             [transaction.tracker]\nparticipants = ['parcels', 'events']\nspan = 'cross_service'\nprotocol = 'none'\n\
             [slo.up]\nworkload = 'scans'\nsli = 'availability'\nobjective = '99%'"
        );
        let folder = Sandbox::new();
        folder.write("a.brief.toml", &brief(&[], &more)).run(&["fix", "--rule", "TXN-02"]).ok();
        let document = unabridged(&folder.read("a.brief.toml"));
        assert_has(&document, &["outages of `tracker` and `parcels` share"]);
        assert_lacks(&document, &["beside the outbox"]);
    }
}
