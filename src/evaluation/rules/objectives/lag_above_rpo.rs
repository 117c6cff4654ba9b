//! SLO-15: the loss of a machine loses more than the RPO allows.

use crate::evaluation::rules::prelude::*;
use crate::model::system::load::exceeds;

rule!(
    "SLO-15" "lag-exceeds-rpo" Error Justified Data, "the replication lag exceeds the RPO", reads ["D16"], topic Objectives, breaks [NoLoss],
    headline "{part} can lose more than its RPO allows"
);

/// Whether MET-04 compares the same two values.
fn is_contradiction(r: &ReplicationView<'_>) -> bool {
    *r.stated().scheme() == Some(Scheme::SingleLeaderAsync)
        && r.async_lag_p99().stated()
        && r.failover_mode().value != Some(FailoverMode::None)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for f in out.figures_of(rule, "D16", "time").collect_vec() {
        let (Some(lag), Some(rpo)) = (f.amount.number(), f.target.as_ref().and_then(Amount::number)) else { continue };
        // FLV-02 and CON-15 report an RPO of 0, which no lag can meet.
        let Some(d) = f.at.id.and_then(|id| w.dataset(&id)).filter(|_| rpo > 0.0 && exceeds(lag, rpo)) else {
            continue;
        };
        if is_contradiction(&d.replication()) {
            continue;
        }
        let mut t = f.trace.clone();
        t.take(d.rpo());
        out.report(rule, &[&d.at], t, |finding| {
            let (lags, accepted) = (show_ms(lag), rounded_up(lag));
            finding
                .about(format!("the loss of a machine loses {lags} of writes, but the RPO is {}", show_ms(rpo)))
                .fields(["replication.async_lag", "rpo"])
                .condition(format!("the replication lag is above {}", show_ms(rpo)))
                .advise(format!("replicate synchronously, or stop writes while the lag is above {}", show_ms(rpo)))
                .advise(format!("accept the loss with an RPO of {accepted}"))
        });
    }
}
