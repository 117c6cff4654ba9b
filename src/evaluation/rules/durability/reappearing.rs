//! DUR-05: deleted items can reappear.

use crate::evaluation::rules::prelude::*;

rule!("DUR-05" "deletes-resurrect" Error Never Data, "deleted items can reappear", topic Replication);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    let mut t = out.trace();
    let Some(scheme) = t.take(r.scheme()) else { return };
    // Only stores with anti-entropy repair keep tombstones for it.
    if !matches!(scheme, Scheme::LeaderlessQuorum | Scheme::MultiLeaderLww | Scheme::MultiLeaderVc)
        || t.take(d.delete_semantics()) != Some(DatasetDeleteSemantics::Tombstone)
    {
        return;
    }
    let (Some(repair), Some(grace)) = (t.num(r.anti_entropy_interval()), t.num(r.tombstone_grace())) else {
        return;
    };
    if repair < grace {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let text = format!(
            "deleted items can reappear, because tombstones expire after {} but repair runs only every {}",
            show_ms(grace),
            show_ms(repair)
        );
        let shorter = round_span(grace * 0.7, false);
        finding
            .about(text)
            .condition(format!(
                "repair runs less often than tombstones expire, here every {} and after {}",
                show_ms(repair),
                show_ms(grace)
            ))
            .fields(["replication.anti_entropy_interval", "replication.tombstone_grace"])
            .set(0, format!("run repair every {shorter}"), "replication.anti_entropy_interval", shorter)
    });
}
