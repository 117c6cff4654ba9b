//! A result that holds only under a condition states it, and an answer that decides a harm is asked for.

use super::{FAILOVER, SCHEME, document};
use crate::examples::{assert_has, assert_lacks};
use crate::page::unabridged;

#[test]
fn only_the_maximum_lag_bounds_the_lost_writes() {
    let cases = [
        ("max", "up to 400 writes can be lost (200/s x 2 s of lag)"),
        ("p99", "about 400 writes can be lost (200/s x 2 s of p99 lag)"),
        ("p50", "about 400 writes can be lost (200/s x 2 s of median lag)"),
    ];
    for (field, wanted) in cases {
        assert_has(&document(&[], &format!("async_lag.{field} = '2s'")), &[wanted]);
    }
}

#[test]
fn rows_that_need_the_leader_say_where_it_is() {
    for product in ["postgresql", "mysql", "sql_server"] {
        let text = |home: &str| document(&[("postgresql", product), ("\"auto\"", "'manual'")], home);
        let assumed = "the leader of `parcels` is in `eu/a`";
        assert_has(&text(""), &[assumed, "The leader of `parcels` and a second machine fail"]);
        assert_lacks(&text("leader_home = 'eu/a'"), &[assumed]);
    }
    assert_has(&document(&[("postgresql", "etcd"), (SCHEME, ""), (FAILOVER, "")], ""), &["Two machines of `parcels`"]);
}

#[test]
fn retries_to_a_provider_without_a_key_are_a_question_or_a_risk() {
    for provider in ["carrier", "stripe", "mail"] {
        let text = |more: &str| {
            let call = "from = 'tracker'\ntimeout = '1s'\nattempts = 2\nidempotency.mode = 'none'";
            document(
                &[],
                &format!("[service.{provider}]\nexternal = true\n[call.out]\nto = '{provider}'\n{call}\n{more}"),
            )
        };
        let open = ["retry after a timeout? It is not safe to repeat", "; calls are also retried after a timeout"];
        assert_has(&text(""), &open);
        let stated = text("retry_on = ['timeout']");
        assert_has(&stated, &["twice.**"]);
        assert_lacks(&stated, &open);
    }
}

#[test]
fn a_cache_is_drawn_once_and_runs_empty_while_its_store_hangs() {
    for product in ["redis", "memcached", "elasticache"] {
        let more = format!(
            "[dataset.hot]\nproduct = '{product}'\nclass = 'cache'\nreplication.n = 1\n\
             [cache.hot]\non = 'tracker'\nstore = 'parcels'\nhit_ratio = '90%'\nttl = '60s'\n\
             [call.hot-read]\nfrom = 'tracker'\nto = 'hot'\ntimeout = '50ms'\nattempts = 1"
        );
        let text = document(&[("read = 0.75, write = 0.25", "read = 0.99, write = 0.01")], &more);
        assert_eq!(text.matches("\"hot<br/>").count(), 1, "{text}");
        let hang = text.lines().find(|line| line.starts_with("| `parcels` hangs")).unwrap();
        assert_has(hang, &["more fail as the entries of `hot` expire"]);
        assert_has(&text, &["Can the store behind `hot` carry a cold cache?"]);
    }
}

/// A worker behind a queue, whose sender states no attempts.
fn worker(queue: &str, timeout: &str) -> String {
    let more = format!(
        "[service.mailer]\nreplicas = 3\n[dataset.log]\nproduct = 'postgresql'\n\
         [queue.mails]\non = 'mailer'\nkind = 'broker_queue'\ndelivery = 'at_least_once'\n{queue}\n\
         [call.enqueue]\nfrom = 'tracker'\nto = 'mails'\ntimeout = '1s'\n\
         [call.record]\nfrom = 'mailer'\nto = 'log'\ntimeout = '{timeout}'\nattempts = 2\nbackoff.kind = 'none'\n\
         idempotency.mode = 'natural'"
    );
    document(&[("rpo = \"0s\"", "")], &more)
}

#[test]
fn a_longer_visibility_timeout_is_no_cure_for_a_crash() {
    for (timeout, wait) in [("31s", "62 s"), ("35s", "70 s"), ("45s", "1.5 min")] {
        let text = worker("visibility = '30s'", timeout);
        assert_has(&text, &[&format!("for up to {wait}."), "messages then wait that long", "is delivered once"]);
        assert_lacks(&text, &["exactly one effect", "**The unfinished messages"]);
    }
}

#[test]
fn the_attempts_of_a_sender_do_not_count_behind_its_broker() {
    assert_has(&worker("", "1s"), &["the capacity of `log` is below 1,600/s."]);
}

#[test]
fn a_backup_that_misses_the_rpo_is_asked_about() {
    for (kind, interval, is_asked) in [("snapshot", "24h", true), ("snapshot", "6h", true), ("pitr", "1min", false)] {
        let goal = format!("rpo = '5min'\nbackup = {{ kind = '{kind}', interval = '{interval}' }}");
        let text = document(&[("rpo = \"0s\"", &goal)], "");
        assert_eq!(text.contains("Does the RPO of `parcels` cover a deletion by mistake?"), is_asked, "{text}");
    }
}

#[test]
fn the_question_on_an_irreversible_phase_asks_only_what_is_open() {
    let cases = [
        ("backup_taken = true", "if it is not rehearsed."),
        ("dry_run = true", "if no backup is taken."),
        ("", "if no backup is taken or it is not rehearsed."),
    ];
    for (stated, wanted) in cases {
        let phase = format!("[phase.drop]\norder = 1\nrollback.point_of_no_return = true\n{stated}");
        assert_has(&document(&[], &phase), &[wanted]);
    }
}

#[test]
fn the_change_list_marks_a_rollback_that_loses_data() {
    let text = unabridged(include_str!("../../data/rules/ROL-11/fires.brief.toml"));
    let row = text.lines().find(|line| line.starts_with("| Move the data")).unwrap();
    assert_has(row, &["** (risk "]);
}

const OBJECTIVE: &str = "[slo.up]\nworkload = 'scans'\nobjective = '99.9%'\n";

/// A topic of 12 partitions that three instances read.
fn topic(queue: &str) -> String {
    format!(
        "[dataset.events]\nproduct = 'kafka'\npartitioning.shards = 12\nreplication = {{ n = 3, in_sync.min = 2 }}\n\
         [service.shipper]\nreplicas = 3\nservice_time = '1ms'\n[call.publish]\nfrom = 'tracker'\nto = 'events'\n\
         [queue.events]\non = 'shipper'\nkind = 'broker_log'\n{queue}\n"
    )
}

#[test]
fn a_manual_failover_has_no_upper_bound() {
    for product in ["postgresql", "mariadb", "oracle"] {
        let changes =
            [("postgresql", product), ("rpo = \"0s\"", "rto = '5min'"), ("\"auto\"", "'manual', promotion = '15min'")];
        let text = document(&changes, &(topic("") + OBJECTIVE));
        assert_has(
            &text,
            &["Failover takes at least", "*Fix:* fail over automatically", "`parcels` waits for a person"],
        );
        assert_lacks(&text, &["After at most 9 s"]);
    }
}

#[test]
fn the_usual_time_of_a_failover_is_no_upper_bound() {
    for (product, time) in
        [("cloud_sql", "about 1 min"), ("aurora", "typically up to 1 min"), ("mongodb", "up to 28 s")]
    {
        let text = document(&[("postgresql", product), (SCHEME, ""), (FAILOVER, "")], OBJECTIVE);
        assert_has(&text, &[&format!("A failover of `parcels` takes {time}")]);
    }
}

#[test]
fn one_consumer_for_each_partition_is_an_assumption() {
    for (stated, is_assumed) in [("", true), ("consumers = 3", false), ("rate_out = '900/s'", false)] {
        let text = document(&[], &topic(stated));
        assert_eq!(text.contains("`shipper` processes 12 messages of `events` at a time"), is_assumed, "{text}");
    }
}

#[test]
fn a_direct_call_beside_an_outbox_is_asked_about() {
    for (outbox, is_asked) in [("outbox.via = 'cdc'", true), ("", false)] {
        let more = format!("{}[transaction.scan]\nparticipants = ['parcels', 'events']\n{outbox}", topic(""));
        assert_eq!(document(&[], &more).contains("beside the outbox?"), is_asked);
    }
}

#[test]
fn the_table_of_stores_follows_the_read_paths_of_the_operations() {
    let get = "operation.get = { kind = 'read', replication.read_path = 'leader_local' }";
    let both = format!("{get}\noperation.list.kind = 'read'");
    for (operations, wanted) in
        [("", ", reads from replicas"), (get, ", reads from the leader"), (&both, ", some reads from replicas")]
    {
        assert_has(&document(&[("rpo = \"0s\"", operations)], "read_path = 'follower'"), &[wanted]);
    }
}

#[test]
fn a_provider_that_some_requests_need_can_miss_the_objective_alone() {
    for (share, sla, is_missed) in [(20, "99.9%", true), (5, "99.5%", true), (5, "99.9%", false)] {
        let more = format!(
            "[slo.up]\nworkload = 'scans'\nobjective = '99.99%'\n[service.fraud]\nexternal = true\navailability = '{sla}'\n\
             [call.score]\nfrom = 'tracker'\nto = 'fraud'\nper_request = 0.{share:02}"
        );
        let (text, risk) =
            (document(&[], &more), format!("{share}% of the requests need `fraud`, which promises only {sla}"));
        assert_eq!(text.contains(&risk), is_missed, "{text}");
    }
}

#[test]
fn a_product_without_timers_is_given_no_failover_time() {
    let changes = [
        ("postgresql", "rabbitmq"),
        (SCHEME, "scheme = 'consensus_raft'"),
        (FAILOVER, ""),
        ("rpo = \"0s\"", "rto = '5min'"),
    ];
    let text = document(&changes, "");
    assert_has(&text, &["its timers are not stated"]);
    assert_lacks(&text, &["a failover takes up to", "the defaults of RabbitMQ"]);
}
