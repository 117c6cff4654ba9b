//! QUO-13: members can change without the agreement of a majority.

use crate::evaluation::rules::prelude::*;

rule!("QUO-13" "membership-without-agreement" Error Never Data, "members can change without a majority", topic Elections, breaks [NoLoss, Consistency]);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    let how = match *r.stated().reconfig() {
        Some(Reconfig::Gossip) => "members change by gossip",
        Some(Reconfig::Manual) => "members are changed manually",
        _ => return,
    };
    let mut t = out.trace();
    t.take(r.reconfig());
    if r.scheme().value == Some(Scheme::None) {
        return;
    }
    let linear = d.operations().find(|o| o.claimed().value.as_ref().is_some_and(Consistency::linearizable));
    let (claim, at) = if let Some(o) = linear {
        let claim = t.take(o.claimed()).map_or_else(Phrase::new, |c| c.in_prose().into());
        (phrase!("{} claims {claim}", named(&o)), o.at.field("consistency"))
    } else if let Some(Or::A(rpo)) = t.take(d.promised_rpo())
        && rpo.get() <= 0.0
    {
        (phrase!("{}: the RPO is 0", d.id), d.at.field("rpo"))
    } else {
        return;
    };
    out.report(rule, &[&d.at], t, |finding| {
        finding
            .says(phrase!("{claim}, but {how}, so two separate majorities can accept writes"))
            .fields(["replication.reconfig"])
            .because(at)
            .set(1, "change one member at a time, agreed by the old majority", "replication.reconfig", "single_server")
            .set(1, "use joint consensus, with overlapping majorities", "replication.reconfig", "joint")
    });
}
