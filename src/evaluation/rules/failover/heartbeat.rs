//! FLV-04: the heartbeat interval does not fit the election timeout.

use super::election::{elects, widest};
use crate::evaluation::rules::prelude::*;

rule!("FLV-04" "heartbeat-does-not-fit" Warn Acknowledged Outage, "the heartbeat interval does not fit the election timeout", topic Failover);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if !elects(d, &mut t) {
        return;
    }
    let r = d.replication();
    let (Some(beat), Some(timeout)) = (t.num(r.heartbeat()), t.num(r.election_timeout())) else { return };
    let mut far = out.trace();
    let rtt = widest(d.system(), d, &mut far);
    let why = if beat > timeout / 5.0 {
        format!("too long for an election timeout of {}", show_ms(timeout))
    } else if let Some(rtt) = rtt.filter(|rtt| beat < rtt / 2.0) {
        t.extend(&far);
        format!("too short for a round trip of {} between voters", show_ms(rtt))
    } else {
        out.unjudged(rule, std::slice::from_ref(&d.at), &far);
        return;
    };
    out.report(rule, &[&d.at], t, |finding| {
        let rtt = rtt.unwrap_or(0.0);
        // A tenth of the timeout, or half a round trip if that is longer.
        let fits = rounded_up((timeout / 10.0).max(rtt / 2.0)).get().min(timeout / 5.0);
        let (interval, longer) = if fits >= rtt / 2.0 && fits >= 1.0 {
            (Span::natural(fits), None)
        } else {
            (rounded_up(rtt.max(1.0)), Some(rounded_up((10.0 * rtt).max(10.0))))
        };
        let mut edits = vec![set(&d.at, "replication.heartbeat", interval.to_string())];
        let mut words = format!("send a heartbeat every {interval}");
        if let Some(longer) = longer {
            edits.push(set(&d.at, "replication.election_timeout", longer.to_string()));
            words = format!("{words}, and raise the election timeout to {longer}");
        }
        finding
            .about(format!("the heartbeat interval of {} is {why}", show_ms(beat)))
            .fields(["replication.heartbeat", "replication.election_timeout"])
            .condition(format!("the heartbeat is outside {} to {}", show_ms(rtt / 2.0), show_ms(timeout / 5.0)))
            .fix(0, words, edits)
    });
}
