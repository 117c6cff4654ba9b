//! FLV-08: a partially connected member can disrupt or block the group.

use super::election::elects;
use crate::evaluation::rules::prelude::*;

rule!("FLV-08" "half-connected-member" Warn Justified Outage, "a partially connected member can disrupt or block the group", topic Failover);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    let mut t = out.trace();
    let (prevote, quorum) = (t.mention(r.prevote()) == Some(true), t.mention(r.check_quorum()) == Some(true));
    if prevote && quorum || !elects(d, &mut t) || !d.system().tolerates(FailureMode::PartitionPartial, &d.at) {
        return;
    }
    let stance = d.system().stance_on(FailureMode::PartitionPartial, &d.at);
    let at = stance.at;
    t.take(stance);
    out.report(rule, &[&d.at], t, |finding| {
        let off = [
            (prevote, "replication.prevote", "PreVote", "one member can force repeated elections"),
            (quorum, "replication.check_quorum", "CheckQuorum", "a leader without a quorum does not step down"),
        ];
        let off = off.into_iter().filter(|(on, ..)| !on).collect_vec();
        let effects: Vec<&str> = off.iter().map(|(.., effect)| *effect).collect_vec();
        let names: Vec<&str> = off.iter().map(|(_, _, name, _)| *name).collect_vec();
        let edits = off.iter().map(|(_, field, ..)| set(&d.at, field, true)).collect_vec();
        let text = format!("during a partial network partition, {}", effects.join(", and "));
        finding.about(text).fields(off.iter().map(|(_, field, ..)| *field)).because(at).fix(
            1,
            format!("enable {}", names.join(" and ")),
            edits,
        )
    });
}
