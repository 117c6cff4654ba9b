//! The consumers of a queue: their capacity, and the messages that fail.

use super::document;
use crate::examples::{assert_has, assert_lacks};
use crate::support::sweep::sample;

const NOTIFIER: &str = r#"
[service.notifier]
replicas = 6
placement = ["eu/*"]
service_time.mean = "20ms"
[service.sms]
external = true
latency = { p50 = "200ms", p99 = "1.5s" }
[dataset.events]
product = "kafka"
retention = "7d"
partitioning = { shards = 24, nodes = 3 }
replication = { n = 3, acks = "all", in_sync.min = 2, placement = ["eu/a", "eu/b", "eu/c"] }
[queue.events]
on = "notifier"
kind = "broker_log"
consumers = 24
delivery = "at_least_once"
[call.publish]
from = "tracker"
to = "events"
[call.notify]
from = "notifier"
to = "sms"
per_request = 0.05
timeout = "5s"
"#;

fn notifier(changes: &[(&str, &str)]) -> String {
    document(&[], &changes.iter().fold(NOTIFIER.to_owned(), |text, (old, new)| text.replace(old, new)))
}

#[test]
fn a_failing_message_expires_with_the_retention_however_few_fail() {
    for (share, days) in [("0.05", 7), ("0.01", 3), ("0.08", 5)] {
        let text = notifier(&[("0.05", share), ("7d", &format!("{days}d"))]);
        let row = text.lines().find(|line| line.starts_with("| `sms` is down")).unwrap();
        assert_has(row, &[&format!("unless it lasts {days} days"), "holds up its whole partition"]);
    }
    assert_lacks(&notifier(&[("consumers = 24", "consumers = 24\ndlq = true")]), &["holds up"]);
}

#[test]
fn the_time_of_a_job_includes_the_tails_of_its_calls() {
    for p99 in ["1.5s", "3s", "4s"] {
        let text = notifier(&[
            ("1.5s", p99),
            (
                "[call.publish]",
                "[service.geo]\nlatency.p50 = '4ms'\n[call.locate]\nfrom = 'notifier'\nto = 'geo'\n[call.publish]",
            ),
        ]);
        assert_has(&text, &["800/s x 20 ms = 16 busy"]);
    }
}

#[test]
fn a_consumer_with_two_partitions_falls_behind_although_its_instance_has_room() {
    for (time, handled) in [("20ms", "50/s"), ("16ms", "62.5/s")] {
        let short = format!("| {handled}: short |");
        assert_has(&notifier(&[("20ms", time)]), &[&short, "one of 16 consumers reads 2 of 24 partitions"]);
    }
    for change in [("20ms", "14ms"), ("consumers = 24", "consumers = 36"), ("shards = 24", "shards = 48")] {
        assert_lacks(&notifier(&[change]), &["busiest consumer"]);
    }
}

#[test]
fn a_log_has_partitions_and_in_sync_replicas() {
    let text = notifier(&[]);
    assert_has(&text, &["the partitions of `events` whose leader is there"]);
    assert_lacks(&text, &["shards of `events`", "`events` has no quorum"]);
}

#[test]
fn too_few_workers_are_one_row_and_their_fix_has_a_number() {
    for (time, instances) in [("25ms", 9), ("28ms", 12)] {
        let text = notifier(&[("20ms", time), ("broker_log", "broker_queue")]);
        assert_has(&text, &[&format!("Proposed for `notifier`: run {instances} instances of this size")]);
        assert_lacks(&text, &["workers of each instance"]);
    }
}

#[test]
fn an_objective_names_the_risk_that_exceeds_its_threshold() {
    for (messages, is_late) in [(500_000, true), (1000, false)] {
        let objective =
            "[slo.fresh]\nworkload = 'scans'\nsli = 'freshness'\nobjective = '99%'\nthreshold = '1min'\n[call.publish]";
        let bulk = format!("consumers = 36\nbulk.messages = {messages}");
        let text = notifier(&[("[call.publish]", objective), ("consumers = 24", &bulk)]);
        assert_eq!(text.contains("**at risk** (risk "), is_late, "{text}");
    }
}

#[test]
fn the_rate_of_a_batched_call_says_whether_it_counts_items() {
    for (product, load) in [("dynamodb", "800/s (items, sent in batches of 25)"), ("clickhouse", "32/s, batches of 25")]
    {
        let sink = format!(
            "[dataset.archive]\nproduct = '{product}'\n[call.save]\nfrom = 'notifier'\nto = 'archive'\nbatch = 25\n[call.publish]"
        );
        assert_has(&notifier(&[("[call.publish]", &sink)]), &[load]);
    }
}

#[test]
fn a_write_of_a_consumer_that_is_not_repeatable_raises_a_question() {
    for (product, kind) in [("postgresql", "broker_queue"), ("mysql", "broker_log"), ("mariadb", "broker_queue")] {
        let more = format!(
            "[service.counter]\n[queue.scans]\non = 'counter'\nkind = '{kind}'\ndelivery = 'at_least_once'\n\
             [call.send]\nfrom = 'tracker'\nto = 'scans'"
        );
        let changes = [
            ("postgresql", product),
            ("from = \"tracker\"", "from = 'counter', idempotency.mode = 'none'"),
            ("rpo = \"0s\"", "rto = '5min'"),
        ];
        let text = super::document(&changes, &more);
        assert_has(&text, &["Does `counter` recognise a message of `scans`", "`parcels` | Writes resume within"]);
    }
}

#[test]
fn a_stated_capacity_does_not_hide_that_partitions_wait_for_a_provider() {
    let threads = "per_request = 1\ntimeout = '5s'\n[limit.t]\nservice = 'notifier'\nkind = 'threads'\nscope = 'instance'\nlimit = 200";
    // Each partition handles one message in 200 ms, and 800/s arrive.
    for (capacity, shards, rate, share) in [
        ("instance_capacity = '1500/s'", 24, 120, 15),
        ("capacity = '9000/s'", 48, 240, 30),
        ("capacity = '5000/s'", 8, 40, 5),
    ] {
        let text = notifier(&[
            ("replicas = 6", &format!("replicas = 4\n{capacity}")),
            ("consumers = 24\n", ""),
            ("shards = 24", &format!("shards = {shards}")),
            ("per_request = 0.05\ntimeout = \"5s\"", threads),
        ]);
        assert_has(&text, &[&format!("{shards} messages at a time / 200 ms = {rate}/s")]);
        assert_has(
            &text,
            &[&format!("processes {rate}/s, so its backlog never drains"), &format!("at {share}% of today's peak")],
        );
    }
}

#[test]
fn throttling_for_a_provider_keeps_the_age_of_messages_only_for_a_short_peak() {
    // 40 calls/s arrive, so the wait reaches 5 min after 5 min x limit / (40 - limit).
    for (limit, peak) in [(20, "5 min"), (30, "15 min"), (32, "20 min")] {
        let more = NOTIFIER.replace("external = true", &format!("external = true\ncapacity = '{limit}/s'"))
            + "[slo.soon]\nworkload = 'scans'\nsli = 'queue_age'\nobjective = '99%'\nthreshold = '5min'";
        let text = document(&[("rate_peak", "rate_avg = '100/s', rate_peak")], &more);
        assert_has(&text, &[&format!("limited to {limit}/s, and the peak lasts at most {peak}")]);
    }
}

#[test]
fn a_short_lived_key_is_not_enough_while_the_time_of_a_redelivery_is_unknown() {
    for (window, span, state) in sample(
        [("30s", "", "Open"), ("10min", "", "Open"), ("24h", "", "Kept"), ("30min", "retry_span = '1min'", "Kept")],
        1,
    ) {
        let key = format!(
            "timeout = '5s'\nattempts = 1\nidempotency = {{ mode = 'keyed', window = '{window}', atomic_with_effect = true }}"
        );
        let text = notifier(&[
            ("timeout = \"5s\"", &key),
            ("consumers = 24", &format!("consumers = 24\nmax_receives = 5\n{span}")),
        ]);
        assert_has(&text, &[&format!("`sms` takes effect once | {state}")]);
    }
}

/// A tenth of the 800 requests/s sends a job, at the mean half as many.
fn jobs(kind: &str, worker: &str, more: &str) -> String {
    let tables = format!(
        "[service.worker]\nplacement = ['eu/*']\nservice_time.mean = '200ms'\n{worker}\n[queue.jobs]\non = 'worker'\n{kind}\n\
         [call.send]\nfrom = 'tracker'\nto = 'jobs'\nper_request = 0.1\n\
         [slo.up]\nworkload = 'scans'\nsli = 'availability'\nobjective = '99%'\n\
         [slo.soon]\nworkload = 'scans'\nsli = 'queue_age'\nobjective = '99%'\nthreshold = '5min'\n{more}"
    );
    super::brief(&[("rate_peak", "rate_avg = '400/s', burst = { ratio = 1, length = '2h' }, rate_peak")], &tables)
}

const QUEUE: &str = "kind = 'broker_queue'";

#[test]
fn slow_consumers_get_a_number_of_instances_and_leave_the_requests_alone() {
    // 80/s at 90% utilisation of two zones out of three need 134/s, in three equal zones.
    for (replicas, each, needed) in sample([(3, 20, 9), (6, 10, 15), (3, 25, 6)], 1) {
        let worker = format!("replicas = {replicas}\ninstance_capacity = '{each}/s'");
        let text = crate::page::unabridged(&jobs(QUEUE, &worker, ""));
        assert_has(&text, &[&format!("run {needed} instances"), "Holds only with at most"]);
        assert_lacks(&text, &["| Not checked", "For `jobs`, the wait", "have to carry more"]);
    }
}

#[test]
fn the_late_messages_of_a_peak_are_counted_against_the_budget() {
    // Against 60/s, a peak of 80/s for 2 h ends with a wait of 40 min. Of its 576,000 messages, 7/8 wait over 5 min,
    // and so do 7/8 of the 288,000 that arrive while its backlog drains.
    // The budget is 1% of 40/s for 30 days, or 1,036,800 messages.
    let brief = jobs(QUEUE, "replicas = 3\ninstance_capacity = '20/s'", "");
    for (old, new, state, evidence) in [
        ("5min", "5min", "open", "at most 1 peak in 30d"),
        ("5min", "30min", "open", "at most 4 peaks in 30d"),
        ("ratio = 1,", "ratio = 1.2,", "broken", "109% of the error budget"),
        ("'99%'\nthreshold", "'99.9%'\nthreshold", "broken", "729% of the error budget of 30d"),
        ("threshold", "window = '7d'\nthreshold", "broken", "313% of the error budget of 7d"),
        ("'2h'", "'5h'", "broken", "198% of the error budget"),
        ("replicas = 3\n", "replicas = 3\nmax_replicas = 6\nscaling.delay = '1h'\n", "open", "if peaks are rare"),
    ] {
        let found = crate::served::promise(&brief.replace(old, new), "objective/slo.soon");
        assert!(found.0 == state && found.1.contains(evidence), "{new}: {found:?}");
    }
    let (text, record) = crate::page::exported(&brief.replace("'2h'", "'5h'"));
    assert_has(&record, &["**no**  | after a burst, the wait in jobs is 100min"]);
    assert_has(
        &text,
        &[
            "5 min | **Broken**: one peak uses at least 198% of the error budget of 30 days (risk 2)",
            "**Not ready: two risks",
        ],
    );
}

#[test]
fn an_overload_that_fails_requests_comes_before_one_that_delays_messages() {
    for (name, part) in [("tax", "external = true"), ("zip", "replicas = 3"), ("auth", "")] {
        let more = format!("[service.{name}]\n{part}\ncapacity = '700/s'\n[call.c]\nfrom = 'tracker'\nto = '{name}'");
        let text = crate::page::unabridged(&jobs(QUEUE, "replicas = 3\ninstance_capacity = '20/s'", &more));
        assert_has(
            &text,
            &[&format!("2. **The peak load overloads `{name}`"), "3. **The peak load overloads `worker`"],
        );
    }
}

#[test]
fn consumers_that_only_match_the_mean_rate_never_catch_up() {
    // Without a zone, two of three instances are left for a mean of 40/s.
    for (threads, catches_up) in sample([(3, false), (4, false), (5, true)], 1) {
        let limit = format!("[limit.t]\nservice = 'worker'\nkind = 'threads'\nscope = 'instance'\nlimit = {threads}");
        let text = crate::page::unabridged(&jobs(QUEUE, "replicas = 3", &limit));
        assert_eq!(text.contains("this only delays messages"), catches_up, "{text}");
    }
}

#[test]
fn consumers_share_one_queue_unless_partitions_or_a_balancer_divide_it() {
    for (kind, balancing, is_shared) in
        [(QUEUE, "", true), (QUEUE, "balancing = 'hash'", false), ("kind = 'broker_log'\npartitions = 6", "", false)]
    {
        let brief = jobs(kind, &format!("replicas = 6\ninstance_capacity = '20/s'\n{balancing}"), "");
        let numbers = crate::cli_support::Sandbox::new().run_with(&["derive", "-", "--json"], &brief).ok();
        assert_eq!(numbers.contains("24 servers, one shared queue"), is_shared, "{kind} {balancing}");
    }
}

#[test]
fn the_limit_of_a_provider_is_a_share_of_the_peak_that_consumers_have_not_held_back() {
    for (limit, share) in [(20, 25), (16, 20), (32, 40)] {
        let provider = format!(
            "[service.sms]\nexternal = true\ncapacity = '{limit}/s'\n[call.notify]\nfrom = 'worker'\nto = 'sms'"
        );
        let text = crate::page::unabridged(&jobs("kind = 'broker_queue'\nconsumers = 12", "replicas = 6", &provider));
        assert_has(&text, &[&format!("`sms` reaches its rate limit first, at {share}% of today's peak")]);
    }
}
