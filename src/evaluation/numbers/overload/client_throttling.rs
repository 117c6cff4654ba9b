//! D32: the share of requests that adaptive throttling rejects in the client.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::retry::budget;

number! {
    "D32" "throttle-rejection" "client throttling rate", compute;
    formula "max(0, (requests - K accepts) / (requests + 1))";
    assumes "over the last two minutes; each client sees enough traffic";
    Estimate "SREBOOK";
    VALUE = "" "client throttling rate" Neither "Share of requests that clients reject locally because the service rejected too many before.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for s in w.sheds().filter(|s| *s.stated().kind() == Some(ShedKind::AdaptiveThrottle)) {
        let Some(on) = s.stated().on().as_ref() else { continue };
        let Some(service) = w.service(on).or_else(|| w.call(on)?.callee()) else { continue };
        let Some(capacity) = *service.stated().capacity() else { continue };
        let mut t = w.trace();
        t.take(service.capacity());
        let Some(k) = t.take(s.k()) else { continue };
        let place = w.graph.index.get(service.id).copied();
        let Some(storm) = place.and_then(|v| w.graph.loads.as_ref().map(|l| l.worst[v])).filter(|x| *x > 0.0) else {
            continue;
        };
        service.take_admitted(&mut t);
        // Two minutes of a storm in which every attempt is made and the service answers what it can.
        let (asked, answered) = (storm * 120.0, storm.min(capacity.get()) * 120.0);
        let p = or_undefined(budget::reject_probability(asked, answered, k).map(Amount::Share));
        out.push(&VALUE, &s.at, p, &t).say("at the worst-case load");
    }
}
