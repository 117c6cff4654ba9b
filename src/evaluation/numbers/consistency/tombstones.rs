//! D53: whether deleted items can reappear.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::replicas;

number! {
    "D53" "tombstone-safety" "tombstone safety", compute;
    formula "repair interval < grace; outage < hint window, or repair before the node rejoins";
    assumes "every repair run completes";
    Exact "CASSYAML";
    SLACK = "slack" "tombstone grace margin" Higher "Tombstone grace period minus repair interval; below zero, deleted items can reappear.";
    REJOIN = "rejoin" "max outage without repair" Higher "Longest node outage after which it may rejoin without a full repair.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let r = d.replication();
    let mut t = d.system().trace();
    if t.take(r.scheme()) != Some(Scheme::LeaderlessQuorum)
        || t.take(d.delete_semantics()) != Some(DatasetDeleteSemantics::Tombstone)
    {
        return;
    }
    let (Some(every), Some(grace), Some(hints)) =
        (t.num(r.anti_entropy_interval()), t.num(r.tombstone_grace()), t.num(r.hinted_handoff_max()))
    else {
        return;
    };
    let found = replicas::tombstones(every, grace, hints);
    let slack = or_undefined(found.clone().map(|x| Amount::Ms(x.slack_ms)));
    let f = out.push(&SLACK, &d.at, slack, &t);
    if found.as_ref().is_ok_and(|x| x.slack_ms <= 0.0) {
        f.say("deleted items can reappear");
    }
    let rejoin = or_undefined(found.map(|x| Amount::Ms(x.rejoin_within_ms)));
    out.push(&REJOIN, &d.at, rejoin, &t);
}
