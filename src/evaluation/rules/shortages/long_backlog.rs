//! SIZ-04: a backlog is larger than its queue, or delays messages for longer than they may wait.

use crate::evaluation::numbers::sizing::{NeededRate, Resource, Row, Subject, sizing};
use crate::evaluation::rules::prelude::*;

rule!("SIZ-04" "backlog-too-long" Warn Justified Overload, "a backlog exceeds its queue or the allowed delay", topic Queues,
    headline "the consumers of {part} fall too far behind"; looks_back);

/// Adds the fix that gives the consumers a rate.
fn consume_faster(finding: Finding, w: &System<'_>, needed: NeededRate) -> Finding {
    let rate = per_s_at_least(needed.per_s);
    let Some(s) = needed.consumer.and_then(|id| w.service(&id)) else {
        return finding.advise(match needed.behind {
            Some(part) => phrase!("process {rate}: raise the limit of {part} first, or allow a longer wait"),
            None if needed.exceeds_partition => {
                phrase!("process {rate}: spread the messages over more keys and partitions, then add consumers")
            }
            None => phrase!("process {rate}: add consumers, or raise the rate that limits them"),
        });
    };
    match s.stated().replicas().zip(*s.stated().capacity()).filter(|_| needed.is_after_scaling) {
        Some((now, capacity)) => {
            let most = (needed.per_s / capacity.get() * now as f64 - 1e-9).ceil() as u64;
            let words = phrase!("let {} scale to {most} instances, for {rate}", s.id);
            finding.fix(1, words, vec![set(&s.at, "max_replicas", whole(most))])
        }
        None => finding.fix(1, phrase!("give {} a capacity of {rate}", s.id), vec![set(&s.at, "capacity", rate)]),
    }
}

fn with_fix(finding: Finding, w: &System<'_>, row: &Row) -> Finding {
    let advice = match (row.subject, row.needed_rate) {
        (Subject::BurstWait, _) if w.queue(row.name()).is_some_and(|q| q.stated().bulk().is_some()) => {
            "give bulk work its own queue, or process it faster; two queues keep no order between them"
        }
        (_, Some(needed)) => return consume_faster(finding, w, needed),
        (Subject::BurstWait, _) => "add consumers, or raise the rate that limits them",
        (Subject::BatchWait, _) => "send a batch after a time limit too",
        (Subject::Rebuild, _) => "keep changes for longer, or add consumers for a rebuild",
        _ => "keep more messages, or keep them for longer",
    };
    finding.advise(advice)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut known =
        out.reported(rule, &|other| matches!(other.id, "OVL-02" | "OVL-08" | "OVL-15" | "OVL-16" | "PRM-01"));
    for row in sizing(w).problems(&[Resource::Backlog, Resource::Delay]) {
        if !super::is_reported(&known, row) {
            known.insert(row.at, Grade::Warning);
            super::report(rule, row, out, |finding| with_fix(finding, w, row));
        }
    }
}
