//! OVL-21: requests succeed while a consumer is down, and no metric shows its backlog.

use crate::evaluation::rules::prelude::*;

rule!("OVL-21" "backlog-unnoticed" Info Acknowledged Operations, "a consumer can fall behind unnoticed", topic Backlog);

/// The age of the oldest item, in the catalogue of metrics.
const AGE: &str = "K08";

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let w = c.system();
    let queue = c.stated().queue().as_ref().filter(|_| !c.is_awaited()).and_then(|id| w.queue(id));
    let (Some(queue), Some(consumer), Some(_)) = (queue, c.callee(), c.admitted_peak()) else { return };
    let name = queue.at.to_string();
    // A metric without `on` covers all queues.
    let watches = |m: &Metric| match &m.on {
        Some(on) => *on.id == *name,
        None => m.catalogue.as_deref() == Some(AGE),
    };
    if w.stated().metric().values().any(watches) {
        return;
    }
    out.report(rule, &[&c.at], out.trace(), |finding| {
        let id = format!("{}-age", queue.id);
        let words = "measure the age of the oldest message, and alert on it";
        let finding = finding
            .says(phrase!(
                "requests succeed while {} is down, and no metric shows its backlog in {}",
                consumer.id,
                queue.id
            ))
            .fields(["queue"]);
        if !is_id(&id) || w.stated().metric().contains_key(id.as_str()) {
            return finding.advise(words);
        }
        let fields = [("expr", "age of the oldest message"), ("catalogue", AGE), ("on", &name)];
        finding.fix(1, words, fields.map(|(field, value)| Edit::set(format!("metric.{id}.{field}"), value)).into())
    });
}
