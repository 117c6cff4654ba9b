//! FLV-03: the election timeout is too short for the network.

use super::election::{elects, widest};
use crate::evaluation::rules::prelude::*;

rule!("FLV-03" "election-timeout-too-short" Warn Justified Outage, "the election timeout is too short for the network", topic Failover);

/// The longest election timeout that is suggested, ms: the maximum of etcd.
const LONGEST_TIMEOUT: f64 = 50_000.0;

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if !elects(d, &mut t) {
        return;
    }
    let r = d.replication();
    let Some((timeout, rtt)) =
        out.needed(t.num(r.election_timeout()).zip(widest(d.system(), d, &mut t)), rule, &d.at, &t)
    else {
        return;
    };
    if timeout >= 10.0 * rtt {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let text = format!(
            "the election timeout is {}, but a round trip between voters takes {}; short delays can cause elections",
            show_ms(timeout),
            show_ms(rtt)
        );
        let finding = finding
            .about(text)
            .fields(["replication.election_timeout", "replication.placement"])
            .condition(format!("the election timeout is below {}, ten round trips", show_ms(10.0 * rtt)));
        let need = rounded_up(10.0 * rtt);
        if need.get() > LONGEST_TIMEOUT {
            return finding.advise("keep the voters close together, and add distant replicas as learners");
        }
        finding.set(
            0,
            format!("raise the election timeout to {need}"),
            "replication.election_timeout",
            need.to_string(),
        )
    });
}
