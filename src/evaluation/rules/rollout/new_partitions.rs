//! ROL-15: producers find new partitions before consumers do, and these start behind the first messages.

use crate::evaluation::rules::course;
use crate::evaluation::rules::prelude::*;
use crate::text::number::whole_percent;

rule!("ROL-15" "new-partitions-skipped" Error Justified Data, "consumers skip the first messages of new partitions", topic Rollout);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut seen = std::collections::HashSet::new();
    for (phase, before, after) in course(w).iter().flat_map(|course| course.steps()) {
        for (id, new) in
            after.queue.iter().filter(|(_, queue)| queue.kind.is_none_or(|kind| kind == QueueKind::BrokerLog))
        {
            // Consumers must have the setting before the partitions exist.
            let Some(old) = before.queue.get(id).filter(|old| old.offset_reset != Some(OffsetReset::Earliest)) else {
                continue;
            };
            let Some((from, to)) =
                old.partitions.zip(new.partitions).filter(|(from, to)| to > from && seen.insert(*id))
            else {
                continue;
            };
            let (at, mut t) = (FieldRef::entity("queue", id), out.trace());
            if old.offset_reset.is_none() {
                t.wait_for(at.field("offset_reset"));
            }
            out.report(rule, &[&at], t, |f| {
                let share = whole_percent((to - from) as f64 / to as f64);
                f.says(phrase!(
                    "{id} grows from {from} to {to} partitions; \
                     {share} of the messages are lost until the consumers find the new ones"
                ))
                .in_phase(phase)
                .fields(["offset_reset"])
                .condition("they start at the latest offset, as those of Kafka do by default")
                .advise("in an earlier phase, let consumers start a new partition at its earliest offset")
            });
        }
    }
}
