//! The card of a queue or a log, with the replicas of its broker.

use super::prelude::*;
use super::{goals, replication, stores};
use crate::model::brief::catalogue::Kind;
use crate::model::brief::{Delivery, QueueKind, Sli};
use crate::model::system::hazards;

pub(super) fn rows(w: &System<'_>, id: Id) -> Vec<Row> {
    let b = w.written();
    let Some(queue) = b.queue.get(&id) else { return Vec::new() };
    let field = |field: &str, header, question: String| Row::field(b, format!("queue.{id}.{field}"), header, question);
    if queue.kind == Some(QueueKind::InMemory) {
        return vec![
            field("bound", "Length", format!("How many requests can wait in {id}?"))
                .expecting("a number, or unlimited"),
            field("max_age", "Longest wait", format!("After which wait does {id} drop a request?")),
        ];
    }
    let (broker, is_log) = (parts::broker(b, id), queue.kind == Some(QueueKind::BrokerLog));
    let is_first = b.queue.keys().find(|other| parts::broker(b, **other) == broker) == Some(&id);
    let mut rows =
        if is_first && parts::holders(b).contains(&broker) { of_broker(w, id, broker, is_log) } else { Vec::new() };
    let is_fed = b.call.values().any(|call| parts::target(b, call).is_some_and(|(to, _)| to == id));
    rows.push(field("rate_in", "Peak load", format!("How many messages reach {id} at the peak?")).when(!is_fed));
    rows.extend(enqueues(w, id));
    rows.extend(of_consumer(w, id, is_log).into_iter().map(|row| row.drawn(View::Backlog)));
    rows.extend(
        b.dataset.get(&broker).filter(|_| is_first).map(|_| stores::own_goals(w, broker)).into_iter().flatten(),
    );
    rows
}

fn of_broker(w: &System<'_>, queue: Id, id: Id, is_log: bool) -> Vec<Row> {
    let b = w.written();
    let examples = [
        ("Kafka", "A log with partitions"),
        ("RabbitMQ", "A queue that its consumers share"),
        ("SQS", "A queue that AWS runs"),
        ("Redis", "Jobs in memory: Sidekiq, Celery"),
    ];
    let mut rows = vec![super::product::row(b, id, &examples)];
    let Some(d) = w.dataset(&id) else { return rows };
    let field =
        |field: &str, header, question: String| Row::field(b, format!("dataset.{id}.{field}"), header, question);
    let is_in_memory = d.stated().product().is_some_and(|product| product.kind() == Kind::InMemory);
    rows.extend(replication::rows(&d, Some(queue)));
    rows.extend(stores::backup(&d).into_iter().filter(|_| is_in_memory).map(Row::more));
    if is_log {
        let path = Some(format!("queue.{queue}.partitions"))
            .filter(|path| b.has(path))
            .unwrap_or_else(|| format!("dataset.{id}.partitioning.shards"));
        let is_split = b.has(&path);
        let mut own = vec![
            stores::nodes(b, id, "Brokers", format!("How many brokers does {id} have?"))
                .when(places::replicas(b, id).is_some()),
            Row::field(b, path, "Partitions", format!("How many partitions or shards does {id} have?"))
                .offers(&[("1", "One consumer, and a total order"), ("12", "At most 12 consumers in a group")])
                .decisive(),
        ];
        own.extend(stores::key(w, id, is_split));
        rows.extend(own.into_iter().map(|row| row.drawn(View::Partitions)));
    }
    let retention = if is_log { format!("dataset.{id}.retention") } else { format!("queue.{queue}.max_age") };
    let has_size = b.has(&format!("dataset.{id}.item_bytes"));
    let sizes = [
        Row::field(b, &retention, "Retention", format!("How long does {id} keep a message?"))
            .offers(&[("1 day", "A longer outage of a consumer loses messages"), ("7 days", "Outlasts a weekend")])
            .when(!is_in_memory),
        field("item_bytes.p50", "Message size", format!("How large is a message in {id}?"))
            .expecting("a size, such as 1 kB")
            .offering(stores::request_size(w, id))
            .when(is_log && b.has(&retention)),
        field("disk", if is_in_memory { "Memory" } else { "Disk" }, format!("How much data fits on one node of {id}?"))
            .when((has_size || is_log && b.has(&retention)) && places::replicas(b, id).is_some()),
    ];
    rows.extend(sizes.map(|row| row.drawn(View::Capacity)));
    rows
}

/// For each producer that also writes to a database: whether the two can disagree.
fn enqueues(w: &System<'_>, id: Id) -> Vec<Row> {
    let b = w.written();
    let own = hazards::publishers(w.used()).into_iter().filter(|own| own.queues.first() == Some(&id));
    own.map(|hazards::Publisher { service, store, queues }| {
        let at = format!("transaction.{service}");
        let is_unrelated = b.skipped.iter().position(|row| row.path.as_deref() == Some(&at));
        let participants: Vec<&str> = std::iter::once(store).chain(queues).map(|id| id.text()).collect_vec();
        let choice = |label, effect, protocol| {
            Choice::new(label, effect)
                .sets(format!("{at}.participants"), participants.clone())
                .sets(format!("{at}.span"), "cross_service")
                .sets(format!("{at}.protocol"), protocol)
        };
        let choices = vec![
            choice("after the commit", "A crash in between loses the message", "none")
                .or("after commit, separately, directly"),
            choice("outbox", "The message commits with the write", "outbox").or("cdc, debezium"),
            Choice::new("unrelated", "No message belongs to a write"),
        ];
        let mut row = Row::new(
            format!("{at}.protocol"),
            "Publishing",
            format!("When {service} writes to {store}, how does the message reach {id}?"),
        )
        .choosing(b, choices);
        row.value = is_unrelated.map_or(row.value, |_| "unrelated".to_owned());
        row.settling("skipped")
            .owning([at.clone()].into_iter().chain(is_unrelated.map(|row| format!("skipped[{row}]"))))
            .then(move |draft, label| {
                if label != "unrelated" {
                    return draft.apply(is_unrelated.map(|row| Edit::unset(format!("skipped[{row}]"))));
                }
                draft.unset(&at)?;
                let fields = [("path", &*at), ("reason", "not_applicable"), ("text", "No message belongs to a write.")];
                draft.apply([Edit::append(
                    "skipped",
                    toml::Table::from_iter(fields.map(|(key, text)| (key.to_owned(), text.into()))),
                )])
            })
    })
    .collect_vec()
}

/// The first queue of a service that only takes messages. The table of services asks for its batch.
pub(super) fn batched_by(w: &System<'_>, service: Id) -> Option<Id> {
    if !w.service(&service)?.only_consumes() {
        return None;
    }
    let mut all = w.written().queue.iter().filter(|(_, own)| own.kind != Some(QueueKind::InMemory));
    all.find(|(_, own)| own.on.as_deref() == Some(&service)).map(|(id, _)| *id)
}

pub(super) fn batch(b: &Brief, id: Id) -> Row {
    let consumer = b.queue.get(&id).and_then(|queue| queue.on.as_deref()).unwrap_or("its consumer");
    Row::field(
        b,
        format!("queue.{id}.batch"),
        "Batch",
        format!("How many messages of {id} does {consumer} process together?"),
    )
}

fn of_consumer(w: &System<'_>, id: Id, is_log: bool) -> Vec<Row> {
    let b = w.written();
    let Some(queue) = b.queue.get(&id) else { return Vec::new() };
    let field = |field: &str, header, question: String| Row::field(b, format!("queue.{id}.{field}"), header, question);
    let consumer = queue.on.as_deref().unwrap_or("its consumer");
    let repeats = queue.delivery.is_some_and(|delivery| delivery != Delivery::AtMostOnce);
    let is_limited = queue.max_receives.is_some_and(|most| most.value().is_some());
    let hides =
        b.dataset.get(&id).and_then(|d| d.product).is_some_and(|own| own.kind() == Kind::Queue && own.is_hosted());
    let acknowledges = |label, effect, word| Choice::new(label, effect).sets(format!("queue.{id}.delivery"), word);
    let moments = vec![
        acknowledges("after the work", "At least once: a crash repeats the message", "at_least_once")
            .or("late, acks_late, at least once, after processing"),
        acknowledges("on receipt", "At most once: a crash loses the message", "at_most_once")
            .or("early, before, at most once, auto ack"),
    ];
    let mut rows = vec![
        field("delivery", "Acknowledges", format!("When does {consumer} acknowledge a message of {id}?"))
            .choosing(b, moments)
            .decisive(),
        field("idempotency.mode", "Duplicates", format!("What happens if {consumer} gets a message of {id} twice?"))
            .words(
                b,
                &[
                    ("harmless", "natural", "The work changes nothing the second time"),
                    ("detected", "keyed", "It keeps the ids that it has processed"),
                    ("applied twice", "none", "Nothing detects the repeat"),
                ],
            )
            .when(repeats),
        field(
            "visibility",
            "Visibility",
            format!("After which time does {id} deliver an unacknowledged message again?"),
        )
        .expecting("a duration, such as 30 s")
        .ranked(if repeats && hides {
            Rank::Main
        } else if repeats && !is_log {
            Rank::Shown
        } else {
            Rank::More
        }),
        field("max_receives", "Deliveries", format!("How often does {id} deliver a message that keeps failing?"))
            .offers(&[
                ("1", "No retry"),
                ("5", "Four retries"),
                ("unlimited", "One bad message can block its consumer"),
            ])
            .when(repeats),
        field("retry_span", "Retries last", format!("How long from the first delivery by {id} to the last?"))
            .expecting("a duration, such as 10 min or 20 days")
            .when(is_limited && !hides),
        field("dlq", "Dead letters", format!("Does {id} keep a message that has used up its deliveries?"))
            .words(b, &[("yes", "true", "In a dead-letter queue"), ("no", "false", "It is dropped")])
            .when(is_limited),
    ];
    let first = queue.on.as_ref().and_then(|consumer| batched_by(w, consumer.id));
    if first != Some(id) {
        rows.insert(0, batch(b, id).ranked(if is_log { Rank::Main } else { Rank::Shown }));
    }
    if let Some(on) = &queue.on
        && b.service.contains_key(&on.id)
        && b.queue.iter().find(|(_, own)| own.on == queue.on).is_some_and(|own| *own.0 == id)
    {
        let question = format!("After which time is a job of {consumer} stopped?");
        let row = Row::field(b, format!("service.{consumer}.time_limit"), "Time limit", question);
        let place = rows.iter().position(|row| row.path.ends_with(".visibility")).map_or(0, |place| place + 1);
        rows.insert(place, row.ranked(if queue.visibility.is_some() { Rank::Shown } else { Rank::More }));
    }
    // An objective belongs to a workload, so its first queue asks for it.
    let workload = stores::main_workload(w, id);
    let is_first = b.queue.keys().find(|other| stores::main_workload(w, **other) == workload) == Some(&id);
    if let Some(workload) = workload.filter(|_| is_first) {
        // Freshness is about data that readers see. A consumer without a store can only be late.
        let is_of_data = w.queues().any(|q| crate::evaluation::numbers::achievable::feeds_store(&q))
            || b.slo.values().any(|slo| slo.sli == Some(Sli::Freshness));
        let (sli, header, verb) = if is_log && is_of_data {
            (Sli::Freshness, "Freshness", "be processed")
        } else {
            (Sli::QueueAge, "Longest wait", "be started")
        };
        let all =
            crate::text::listed(b.queue.keys().filter(|other| stores::main_workload(w, **other) == Some(workload)), 3);
        let question = format!("Within which time must 99% of the messages of {all} {verb}?");
        rows.push(goals::threshold(b, workload, sli, header, question).offers(&[
            ("10 s", "A user waits for it"),
            ("1 min", "Near real time"),
            ("1 h", "Background work"),
        ]));
    }
    rows.extend([
        field("bulk.messages", "Bulk", format!("How many messages can reach {id} at once, as in an import?")).more(),
        field("bulk.service_time", "Bulk time", format!("How long does one message of such a bulk in {id} take?"))
            .when(queue.bulk.is_some()),
    ]);
    rows
}
