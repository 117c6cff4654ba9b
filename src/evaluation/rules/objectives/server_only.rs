//! SLO-08: an objective is measured only at the server.

use crate::evaluation::rules::prelude::*;

rule!("SLO-08" "measured-at-the-server-only" Info Acknowledged Operations, "an objective is measured only at the server", topic Objectives);

fn check(rule: &'static Rule, s: &SloView<'_>, out: &mut Out<'_>) {
    let server = match s.stated().measured_at() {
        Some(Or::A(at)) => *at == MeasuredAt::Server,
        Some(Or::B(list)) => !list.is_empty() && list.iter().all(|at| *at == MeasuredAt::Server),
        None => false,
    };
    if !server {
        return;
    }
    let mut t = out.trace();
    let at = s.at.field("measured_at");
    t.note(at, Origin::Stated, Shown::Word("server"));
    out.report(rule, &[&s.at], t, |finding| {
        finding.says(phrase!("{} does not count failures of the network and load balancer", s.id)).because(at).set(
            1,
            "measure at the load balancer",
            "measured_at",
            "edge_lb",
        )
    });
}
