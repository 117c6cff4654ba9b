//! CON-21: a message reaches its consumer before its write reaches the replica that the consumer reads.

use super::latest;
use crate::evaluation::rules::prelude::*;

rule!("CON-21" "message-overtakes-replica" Warn Justified Data, "a message can overtake the write that it announces", topic Consistency);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for q in w.queues() {
        let is_written = |d: &DatasetView<'_>| {
            let uses = |s: ServiceView<'_>| s.stated().datasets().elements().any(|own| own.id == *d.id);
            q.senders().iter().filter_map(CallView::caller).any(uses)
        };
        let lags = |o: &OperationView<'_>| {
            !o.writes()
                && o.reads()
                && matches!(o.read_path().value, Some(ReadPath::Follower | ReadPath::Nearest))
                && is_written(&o.dataset)
        };
        let Some(read) = q.carried().into_iter().find(lags) else { continue };
        let mut t = out.trace();
        t.take(read.read_path());
        out.report(rule, &[&q.at], t, |finding| {
            let text = phrase!(
                "{} reads a replica that may not yet have the write behind a message of {}",
                named(&read),
                q.id
            );
            latest(finding.says(text).fields(["operations"]).because(read.read_path().at), &read)
                .advise("send the version with the message, and wait until the replica has it")
        });
    }
}
