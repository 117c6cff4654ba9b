//! CHG-04: a custom protocol is used instead of a proven one.

use crate::evaluation::rules::prelude::*;

rule!("CHG-04" "custom-protocol" Warn Justified Review, "a custom protocol is used instead of a proven one", topic Changes);

/// Characters that a reason needs at least.
const REASON: usize = 40;

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets() {
        let r = d.replication();
        let mut t = out.trace();
        let Some(scheme) = t.take(r.scheme()) else { continue };
        let reason = r.stated().custom_reason().as_ref().map_or(0, |c| c.trim().chars().count());
        if !matches!(scheme, Scheme::Custom | Scheme::ConsensusCustom) || reason >= REASON {
            continue;
        }
        out.report(rule, &[&d.at], t, |finding| {
            let text = if reason == 0 {
                phrase!("{} uses a custom replication protocol, and no reason is stated", d.id)
            } else {
                phrase!("{}: the reason for a custom replication protocol is shorter than {REASON} characters", d.id)
            };
            finding.says(text).fields(["replication.scheme", "replication.custom_reason"]).set(
                3,
                "use Raft",
                "replication.scheme",
                "consensus_raft",
            )
        });
    }
    for x in w.transactions() {
        let mut t = out.trace();
        if t.take(x.protocol()) != Some(TxnProtocol::Custom) {
            continue;
        }
        out.report(rule, &[&x.at], t, |finding| {
            finding
                .says(phrase!("{} uses a custom transaction protocol instead of a proven one", x.id))
                .fields(["protocol"])
                .set(2, "use an outbox, or a saga if steps must be compensated", "protocol", "outbox")
        });
    }
}
