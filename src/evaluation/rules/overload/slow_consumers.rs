//! The part of OVL-02 about queues: more messages arrive than the consumers process.

use super::{PLANNED, counted};
use crate::evaluation::rules::prelude::*;
use crate::model::system::consumers::{Active, Bottleneck, Throughput};

/// The reason for a calculated rate.
fn cause(active: &Active) -> String {
    let (count, each) = (active.count as f64, show_ms(active.ms));
    let workers = match active.by {
        Bottleneck::Consumers => format!("it has {}", counted(count, "consumer")),
        Bottleneck::Partitions => {
            format!("only {} can read its {}", counted(count, "consumer"), counted(count, "partition"))
        }
        Bottleneck::TotalOrder => "total order allows 1 consumer".to_owned(),
        Bottleneck::Keys => format!("the order of {} allows {}", counted(count, "key"), counted(count, "consumer")),
    };
    format!("{workers}, and a message takes {each}")
}

/// Adds the fix that lets the consumers of a queue process a rate.
pub(super) fn speed_up(finding: Finding, q: &QueueView<'_>, rate: f64) -> Finding {
    let (mut edits, mut words) = (Vec::new(), format!("add consumers for {}", per_s_at_least(rate)));
    if let Some(active) = q.calculated().filter(|found| found.per_s < rate).and_then(|found| found.active) {
        let count = (rate * active.ms / 1000.0).ceil() as u64;
        let (mut raised, mut reordered) = ("consumers", "");
        for (by, stated) in q.parallelism().into_iter().filter(|(_, stated)| stated.value < Some(count)) {
            match by {
                Bottleneck::Keys => return finding.advise("order the messages by a key with more values"),
                Bottleneck::TotalOrder => {
                    reordered = ", and order messages by key only";
                    edits.push(set(&q.at, "ordering", "per_key"));
                    continue;
                }
                Bottleneck::Partitions => raised = "partitions and consumers",
                Bottleneck::Consumers => {}
            }
            edits.push(Edit::set(stated.at.to_string(), whole(count)));
        }
        words = format!("use {count} {raised}{reordered}");
    }
    if q.stated().rate_out().is_some_and(|stated| stated.get() < rate) {
        edits.push(set(&q.at, "rate_out", per_s_at_least(rate)));
    }
    let slow = |s: &ServiceView<'_>| s.load_peak().is_none() && s.stated().capacity().is_some_and(|c| c.get() < rate);
    edits.extend(q.worker().filter(slow).map(|s| set(&s.at, "capacity", per_s_at_least(rate))));
    finding.fix(1, words, edits)
}

pub(super) fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let (Some(load), Some(Throughput { per_s: done, at, active, trace })) = (q.arrivals(), q.throughput()) else {
        q.take_rate_in(&mut t);
        q.take_rate_out(&mut t);
        return out.unjudged(rule, &[q.at], &t);
    };
    t.extend(&trace);
    // A queue that levels peaks drains between them.
    if done <= 0.0 || load.average < done {
        return;
    }
    let Some(arrive) = load.beyond(done * (1.0 - 1e-6), &mut t) else { return };
    out.report(rule, &[&q.at], t, |finding| {
        let (id, need) = (q.id, arrive / PLANNED);
        let mut text =
            phrase!("{id} receives {} and processes {}, so its backlog never drains", per_s(arrive), per_s(done));
        if let Some(active) = &active {
            text = phrase!("{text}: {}", cause(active));
        }
        let finding = finding.says(text).because(at).fields(["rate_in"]);
        speed_up(finding.condition(format!("{} or more arrive", per_s(done))), q, need)
    });
}
