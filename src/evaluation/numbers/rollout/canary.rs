//! D50: how many requests and how much time a canary needs.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::canary;

number! {
    "D50" "canary-samples" "canary sample size", compute;
    formula "n >= 3 / eps without a failure at 95 %; time = n / (rate x share)";
    assumes "compares with a fixed bound; requests are independent";
    Lower "statistics";
    REQUESTS = "requests" "canary sample size" Neither "Requests without a failure that show that the canary meets the objective.";
    TIME = "time" "minimum canary duration" Lower "Time until the canary has served enough requests to detect a breach of the objective.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let Some(slo) = w.slos().find(|s| *s.stated().sli() == Some(Sli::Availability)) else { return };
    let Some(x) = slo.stated().workload().as_ref().and_then(|id| w.workload(id)) else { return };
    for p in w.phases() {
        let mut t = w.trace();
        let (Some(share), Some(objective), Some(rate)) =
            (t.num(p.share()), t.num(slo.objective()), t.num(x.rate_avg()))
        else {
            continue;
        };
        if share <= 0.0 || share >= 1.0 {
            continue;
        }
        let found = canary::zero_failures(1.0 - objective, 0.95, rate, share);
        let requests = or_undefined(found.clone().map(|c| Amount::Count(c.requests)));
        out.push(&REQUESTS, &p.at, requests, &t);
        let time = or_undefined(found.map(|c| Amount::Ms(c.duration_ms)));
        let f = out.push(&TIME, &p.at, time, &t);
        f.aim(p.stated().bake().map(|b| Amount::Ms(b.get())));
    }
}
