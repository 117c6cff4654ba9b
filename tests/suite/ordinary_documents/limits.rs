//! Sentences that hold only under a condition, and say so.

use super::{FAILOVER, SCHEME, brief, document};
use crate::examples::{assert_has, assert_lacks};
use crate::page::exported;

const RPO: &str = "rpo = \"0s\"";

fn with_queue(product: &str, queue: &str, changes: &[(&str, &str)]) -> String {
    let more = format!(
        "[dataset.jobs]\nproduct = '{product}'\n[service.worker]\n[call.send]\nfrom = 'tracker'\nto = 'jobs'\n\
         [queue.jobs]\non = 'worker'\ndelivery = 'at_least_once'\ndlq = false\n{queue}"
    );
    document(changes, &more)
}

#[test]
fn a_failing_message_blocks_only_a_queue_that_keeps_an_order() {
    const HIDDEN: &str = "kind = 'broker_queue'\nvisibility = '30s'";
    assert_has(&with_queue("sqs", HIDDEN, &[]), &["each of them takes consumers until it expires"]);
    assert_has(&with_queue("sqs", &format!("{HIDDEN}\nordering = 'per_key'"), &[]), &["one of them can block it"]);
    assert_has(&with_queue("kafka", "kind = 'broker_log'", &[]), &["one of them can block it"]);
}

#[test]
fn a_large_request_is_not_taken_for_a_message() {
    for (product, kind) in [("sqs", "kind = 'broker_queue'"), ("kafka", "kind = 'broker_log'")] {
        let text = |size| with_queue(product, kind, &[("rate_peak", &format!("req_bytes.p50 = '{size}', rate_peak"))]);
        let has_volume = |text: String| text.lines().any(|row| row.starts_with("| `jobs`,") && row.contains("B/s |"));
        assert_eq!([has_volume(text("200 kB")), has_volume(text("3 MB"))], [true, false], "{product}");
    }
}

#[test]
fn a_backup_survives_its_region_only_if_it_is_elsewhere() {
    const CONDITION: &str = "has only its backup left, if that is in another region";
    for kind in ["pitr", "snapshot", "incremental"] {
        let text = |more| exported(&brief(&[(RPO, &format!("backup = {{ kind = '{kind}'{more} }}"))], "")).1;
        assert_has(&text(""), &[CONDITION]);
        assert_lacks(&text(", off_site = true"), &[CONDITION]);
    }
}

#[test]
fn a_restore_is_kept_apart_from_a_failover() {
    let text = |product, backup| {
        let stated = format!("size = '300 GB'\nrto = '30min'\n{backup}");
        document(&[("postgresql", product), (SCHEME, ""), (FAILOVER, ""), (RPO, &stated)], "")
    };
    for product in ["rds_multi_az", "aurora"] {
        assert_has(&text(product, ""), &["; a restore is not counted |"]);
        assert_lacks(&text(product, ""), &["After at most 30 min"]);
        assert_lacks(&text(product, "backup = { kind = 'pitr', restore_time = '10min' }"), &["is not counted"]);
    }
    let manual = "failover = { mode = 'manual', promotion = '15min' }";
    let slow =
        document(&[(FAILOVER, manual), (RPO, "rto = '30min'\nbackup = { kind = 'pitr', restore_time = '2h' }")], "");
    assert!(slow.lines().any(|row| row.contains("the leader of `parcels` fails") && !row.contains("(risk")), "{slow}");
    assert_has(&slow, &["**One risk needs", "keeps one leader, but a failover loses"]);
}

#[test]
fn a_percentile_of_the_lag_is_no_maximum() {
    let text = |lag| document(&[("n = 3", &format!("n = 3\nasync_lag = {{ {lag} }}"))], "");
    assert_has(&text("p99 = '4s'"), &["loses up to 4 s of writes at the p99 lag"]);
    assert_lacks(&text("p99 = '4s', max = '9s'"), &["at the p99 lag"]);
    assert_has(&text("p50 = '1s'"), &["loses 1 s of writes at the median lag"]);
    assert_has(&text("p50 = '1s', max = '9s'"), &["loses up to 9 s of writes"]);
}

#[test]
fn the_last_line_names_a_default_cap_and_the_mix_of_several_calls() {
    const ASSUMED: [&str; 2] = ["a backoff grows to at most 1 s", "the share of writes applies to each call"];
    let text = |call| document(&[("attempts = 1", call)], "");
    assert_has(&text("attempts = 10, per_request = 4, backoff = { kind = 'exponential', base = '25ms' }"), &ASSUMED);
    assert_lacks(&text("attempts = 10, backoff = { kind = 'exponential', base = '25ms', cap = '2s' }"), &ASSUMED);
}
