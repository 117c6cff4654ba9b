//! Queues on the cards: consumer groups, workers that level a peak, and a queue in the place of a call.

use super::keys::{CHANGE, NEW, assert_documents, assert_shows, begun, document, go_to, session};
use crate::support::sweep::sample;

#[test]
fn a_topic_gets_each_message_once_for_all_its_groups() {
    for (topic, share, rate) in
        [("kafka", "100%", "2,000/s"), ("redpanda", "50%", "1,000/s"), ("msk", "400/s", "400/s")]
    {
        let script = format!(
            "Which parts = api -> {topic} -> index, archive\nat the peak = 2000/s\nmust succeed = 99.9%
             on to {topic}-index = {share}\non to {topic}-archive = {share}"
        );
        assert_documents(
            &session(NEW, &script),
            &[
                &format!("| `{topic}`, all messages | {rate} |"),
                "further consumer group",
                &format!("outages of `api` and `{topic}` share"),
            ],
        );
    }
}

#[test]
fn a_provider_gets_no_more_than_the_threads_of_the_workers_send() {
    let text = |threads: u32, wait: &str| {
        let script = format!(
            "Which parts = api -> sqs -> mail -> sendgrid\nat the peak = 200/s\non average = 40/s\nhighest load = 10 min
             instances of mail = 4\nof mail work = {threads}\nmail take = 400ms
             sendgrid reject = 100/s\nbe started = {wait}"
        );
        document(&session(NEW, &script))
    };
    for (threads, wait, wanted) in [
        (10, "1 h", "No risk was found"),
        (10, "5 min", "**One risk needs"),
        (10, "5 min", "raise the limit of `sendgrid` first"),
        (15, "1 h", "`sendgrid` receives 150/s"),
    ] {
        let text = text(threads, wait);
        assert!(text.contains(wanted), "{wanted}:\n{text}");
    }
}

#[test]
fn a_queue_replaces_a_call_in_one_phase() {
    for queue in sample(["sqs", "rabbitmq", "kafka"], 1) {
        let script = format!(
            "Which parts = api -> postgres, sendgrid
             after the change = api -> postgres, {queue}; {queue} -> mail -> sendgrid
             of mail work = 10\n{queue} keep a message = 4 days
             message reach = after the commit\nof the messages = 5 min\nwhich phases = as proposed"
        );
        let app = session(CHANGE, &script);
        let file = app.session.doc.brief().as_filed();
        assert_eq!(file.phase.len(), 3, "{}", document(&app));
        assert_eq!(file.get("call.api-sendgrid.removed"), file.get(&format!("call.api-{queue}.added")));
        assert_eq!(file.get("call.mail-sendgrid.added"), file.get("service.mail.added"));
        assert_documents(&app, &["let the queue drain"]);
    }
}

#[test]
fn a_relay_is_an_outbox_of_the_writer() {
    for (line, queue) in sample(
        [
            ("api -> postgres; postgres -> outbox-relay -> rabbitmq -> sync -> hubspot", "rabbitmq"),
            ("api -> postgres; outbox-poller -> postgres, sqs; sqs -> sync -> hubspot, postgres", "sqs"),
            ("api -> postgres -> Debezium -> kafka -> audit, sync -> hubspot", "kafka-sync"),
            ("api -> postgres -> kinesis -> sync -> hubspot", "kinesis"),
        ],
        1,
    ) {
        let new = session(NEW, &format!("Which parts = {line}\nat the peak = 60/s\nmust succeed = 99.9%"));
        assert_eq!(new.session.doc.brief().workload.len(), 1, "{line}");
        assert_documents(&new, &["outages of `api` and `postgres` share", "An outbox"]);
        let change = session(CHANGE, &format!("Which parts = api -> postgres, hubspot\nafter the change = {line}"));
        let file = change.session.doc.brief().as_filed();
        let phase = file.get(&format!("call.api-{queue}.added"));
        assert!(phase.is_some() && file.has("transaction.api.added"), "{line}");
        assert_eq!(file.get("call.api-hubspot.removed"), phase, "{line}");
        assert_documents(&change, &["Add the outbox of `api`"]);
    }
}

#[test]
fn a_service_with_work_of_its_own_is_no_relay() {
    for part in [
        "poller -> postgres, sqs",
        "relay:service -> postgres, sqs",
        "relay -> postgres, sqs, twilio",
        "api -> relay -> postgres, sqs",
    ] {
        let app = session(NEW, &format!("Which parts = api -> postgres; {part}; sqs -> sync"));
        let brief = app.session.doc.brief();
        assert!(brief.transaction.is_empty() && !brief.has("call.api-sqs"), "{part}");
        assert!(brief.has("call.poller-sqs") || brief.has("call.relay-sqs"), "{part}");
    }
}

#[test]
fn an_outbox_that_a_change_adds_does_not_exist_today() {
    for today in sample(["", "message reach = after the commit"], 1) {
        let script = format!(
            "Which parts = api -> postgres, kafka; kafka -> sync\n{today}
             after the change = api -> postgres -> debezium -> kafka -> sync"
        );
        let app = session(CHANGE, &script);
        let file = app.session.doc.brief().as_filed();
        let was_separate = file.get("transaction.api.protocol") == Some("none".into());
        assert_eq!((file.has("transaction.api.added"), was_separate), (today.is_empty(), !today.is_empty()));
        assert_documents(&app, &["An outbox"]);
    }
}

#[test]
fn the_share_of_writes_is_offered_for_messages() {
    for share in ["10%", "25%", "2.5%"] {
        let mut app = begun(
            NEW,
            &format!("Which parts = api -> mysql -> cdc -> kafka -> sync\nat the peak = 600/s\nwrite = {share}"),
        );
        go_to(&mut app, "goes on to kafka");
        assert_shows(&mut app, &[&format!("{share} One message for each write")]);
    }
}

#[test]
fn idle_threads_take_over_the_partitions_of_a_lost_consumer() {
    // The mean of 40/s keeps 10 threads busy.
    for (threads, is_risk) in [(10, false), (6, false), (4, true)] {
        let script = format!(
            "Which parts = api -> kafka -> notify\nat the peak = 45/s\non average = 40/s\nlosses = machine
             instances of notify = 3\nof notify work = {threads}\nnotify take = 250ms\nmany partitions = 12"
        );
        let text = document(&session(NEW, &script));
        assert_eq!(text.contains(". **`notify`"), is_risk, "{text}");
    }
}

#[test]
fn the_failover_of_a_broker_does_not_bound_that_of_a_database() {
    for (stores, limit) in [("", "After at most"), ("mysql,", "After the switch"), ("postgres,", "After the switch")] {
        let script =
            format!("Which parts = api -> {stores} kafka -> notify\nmany zones = 3\nat the peak = 45/s\nlosses = zone");
        assert_documents(&session(NEW, &script), &[&format!("zone out at the peak | {limit}")]);
    }
}
