//! FLV-12: the failover of a managed store takes longer than the RTO.

use crate::evaluation::numbers::failover::takeover;
use crate::evaluation::rules::prelude::*;

rule!(
    "FLV-12" "managed-failover-longer-than-rto" Error Justified Outage, "the failover of a managed store takes longer than the RTO", suppressed_by ["FLV-06"], topic Failover, breaks [Recovery],
    headline "a failover of {part} misses the RTO"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let (Some(Scheme::ExternalManaged), Some(Or::A(rto))) = (*d.replication().stated().scheme(), *d.stated().rto())
    else {
        return;
    };
    let mut t = out.trace();
    let Some(Ok(found)) = takeover(d.system(), d, &mut t) else { return };
    if found.longest <= rto.get() {
        return;
    }
    t.take(d.rto());
    out.report(rule, &[&d.at], t, |finding| {
        let realistic = rounded_up(found.longest);
        finding
            .about(format!(
                "the provider's failover takes up to {}s, but the RTO is {rto}",
                show_short(found.longest / 1000.0)
            ))
            .fields(["rto", "replication.failover.detect"])
            .advise("use a deployment with a faster failover, and state its measured time")
            .set(1, format!("accept it with an RTO of {realistic}"), "rto", realistic.to_string())
    });
}
