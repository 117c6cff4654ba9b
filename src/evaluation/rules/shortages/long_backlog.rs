//! SIZ-04: a backlog is larger than its queue, or delays messages for longer than they may wait.

use crate::evaluation::numbers::sizing::{Resource, Subject, sizing};
use crate::evaluation::rules::prelude::*;

rule!("SIZ-04" "backlog-too-long" Warn Justified Overload, "a backlog exceeds its queue or the allowed delay", topic Queues; looks_back);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut known =
        super::reported(rule, out, |other| matches!(other.id, "OVL-02" | "OVL-08" | "OVL-15" | "OVL-16" | "PRM-01"));
    for row in sizing(w).problems(&[Resource::Backlog, Resource::Delay]) {
        if super::is_reported(&known, row) {
            continue;
        }
        known.insert(row.at, Grade::Warning);
        super::report(rule, row, out, |finding| {
            finding.advise(match row.subject {
                Subject::BurstWait if w.queue(row.name()).is_some_and(|q| q.stated().bulk().is_some()) => {
                    "give bulk work its own queue, or raise the rate that limits it"
                }
                Subject::BurstWait => "add consumers, or raise the rate that limits them",
                Subject::BatchWait => "send a batch after a time limit too",
                Subject::Rebuild => "keep changes for longer, or add consumers for a rebuild",
                _ => "keep more messages, or keep them for longer",
            })
        });
    }
}
