//! CON-05: a client can miss its own writes, because read and write quorums do not overlap.

use super::{counted, tied};
use crate::evaluation::rules::prelude::*;
use crate::formulas::staleness::quorum_miss;
use crate::text::agree;

rule!("CON-05" "own-writes-missed" Error Never Data, "clients can miss their own writes", topic OwnWrites, breaks [Consistency]);

fn check(rule: &'static Rule, o: &OperationView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let r = o.dataset.replication();
    if t.take(o.scheme()) != Some(Scheme::LeaderlessQuorum) {
        return;
    }
    if r.stated().quorum().is_some() {
        expressions(rule, o, t, out);
        return;
    }
    let Some(claim) = t.take(o.claimed()) else { return };
    // CON-04 covers linearizable claims.
    if !own_writes(&claim) || claim.linearizable() {
        return;
    }
    let mut copies = out.trace();
    let (Some(n), Some(reads), Some(writes)) = (copies.take(o.dataset.counted_copies()), t.take(o.r()), t.take(o.w()))
    else {
        out.unjudged(rule, std::slice::from_ref(&o.at), &t);
        return;
    };
    if reads + writes > n || tied(o, &mut t) {
        return;
    }
    // One read and one write miss each other among any number of replicas.
    t.include(&copies, reads + writes > 2);
    out.report(rule, &[&o.at], t, |finding| {
        let small = |x: u64| u32::try_from(x).unwrap_or(u32::MAX);
        let text = match quorum_miss(small(n), small(reads), small(writes)) {
            Ok(p) => format!("up to {}% of reads can miss the latest write", show_short(p * 100.0)),
            Err(_) => "reads can miss the latest write".to_owned(),
        };
        let m = majority(n);
        let fatal = n - m + 1;
        let finding = finding
            .says(phrase!("{} claims {}, but {text} (R={reads}, W={writes}, N={n})", named(o), claim.as_noun()))
            .because(r.at.field("replication.r"))
            .because(r.at.field("replication.w"))
            .condition(format!("R + W is at most N, here {reads} + {writes} of {n}"))
            .fields(["consistency"])
            .fix(
                1,
                format!("use overlapping quorums of {m} for reads and writes"),
                vec![counted(o, "replication.r", m), counted(o, "replication.w", m)],
            )
            .at_price(format!(
                "each request then waits for {m} of {n} replicas and fails if {fatal} {} down",
                agree(fatal, "is", "are")
            ));
        let finding = if r.n().value == Some(2) {
            let quorums = vec![counted(o, "replication.r", 2), counted(o, "replication.w", 2)];
            let words = "add a third replica, and use overlapping quorums of 2 for reads and writes";
            finding.fix(3, words, [quorums, o.dataset.more_replicas(3)].concat())
        } else {
            finding
        };
        // No named store without a leader has session tokens.
        let finding = match o.dataset.stated().product() {
            None => {
                finding.set(2, "send a session token with each request", "replication.session_token", "epoch_index")
            }
            Some(_) => finding,
        };
        finding.set(2, "claim eventual consistency", "consistency", "eventual")
    });
}

/// The same for quorums that are stated as expressions.
fn expressions(rule: &'static Rule, o: &OperationView<'_>, mut t: Provenance, out: &mut Out<'_>) {
    let r = o.dataset.replication();
    let claim = t.take(o.claimed()).filter(|claim| own_writes(claim) && !claim.linearizable());
    let (Some(claim), Some(apart)) = (claim, r.disjoint()) else { return };
    if tied(o, &mut t) {
        return;
    }
    out.report(rule, &[&o.at], t, |finding| {
        finding
            .says(phrase!("{} claims {}, but {apart}", named(o), claim.as_noun()))
            .because(r.at.field("replication.quorum"))
            .fields(["consistency"])
            .fix(1, "use majority quorums", vec![Edit::unset(r.at.field("replication.quorum").to_string())])
            .set(2, "claim eventual consistency", "consistency", "eventual")
    });
}
