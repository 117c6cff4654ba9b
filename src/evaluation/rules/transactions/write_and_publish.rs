//! TXN-10: a service writes to a database and publishes to a broker, and no transaction says how.

use crate::evaluation::rules::prelude::*;
use crate::model::system::hazards::publishers;

rule!(
    "TXN-10" "write-and-publish" Warn Justified Data, "a write and its message may not commit together", topic LostMessage,
    asks "Does {part} commit its write and its message together, as with an outbox? Otherwise a crash between them loses the message"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for publisher in publishers(w.used()) {
        let Some(s) = w.service(&publisher.service) else { continue };
        // The transaction of a service's write and its message has the name of the service.
        let transaction = FieldRef::entity("transaction", s.id);
        let protocol = transaction.field("protocol");
        let stated = w.transaction(s.id).is_some_and(|t| t.stated().protocol().is_some());
        if stated || crate::evaluation::rules::required::skipped(w, &protocol) {
            continue;
        }
        let mut t = out.trace();
        t.take(s.datasets());
        t.wait_for(protocol);
        if is_left_to_steps(w, &s.at, &t) {
            continue;
        }
        out.report(rule, &[&s.at], t, |finding| {
            let (store, queues) = (publisher.store, Phrase::join(&publisher.queues, "and"));
            let parts = std::iter::once(&store).chain(&publisher.queues).map(|id| Value::from(&**id)).collect_vec();
            let outbox =
                vec![set(&transaction, "protocol", "outbox"), set(&transaction, "participants", Value::Array(parts))];
            finding
                .says(phrase!(
                    "{} writes to {store} and publishes to {queues}; \
                     without an outbox, a crash in between loses the message",
                    s.id
                ))
                .fields(["datasets"])
                .condition("the write and the message are not committed together")
                .fix(2, phrase!("add an outbox: store the message in {store} with the write, and relay it"), outbox)
        });
    }
}
