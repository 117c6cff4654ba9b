//! D31: how many requests a service processes at the same time.

use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::queues::pool;
use crate::formulas::concurrency::{Usl, UslPeak, little_in_system};

number! {
    "D31" "concurrency-limit" "concurrency limit", compute;
    formula "L = arrivals x time in system; USL peak n* = sqrt((1 - s) / k)";
    assumes "a stable system; the time includes waiting; s and k were measured on the same software and hardware";
    Exact "LITTLE, USL";
    INSIDE = "inside" "requests in flight" Lower "Mean number of requests that are processed at the same time.";
    PEAK = "peak" "peak-throughput concurrency" Neither "Concurrency at which throughput peaks; beyond it, more concurrency makes the service slower.";
}

fn compute(s: &ServiceView<'_>, out: &mut Figures) {
    let w = s.system();
    let mut t = w.trace();
    let inside = if let Some(p) = pool(s, &mut t) {
        p.queue.ok().map(|q| (p.arrivals, q.mean_response_ms, "including queueing"))
    } else {
        let load = s.take_admitted(&mut t);
        let time = if s.stated().latency().is_some() {
            t.num(s.latency_p50()).map(|x| (x, "at the median latency"))
        } else {
            t.num(s.service_time_mean()).map(|x| (x, "excluding queueing"))
        };
        load.zip(time).map(|(l, (x, how))| (l, x, how))
    };
    if let Some((load, time, how)) = inside {
        let l = or_undefined(little_in_system(load, time).map(Amount::Count));
        let f = out.push(&INSIDE, &s.at, l, &t);
        f.tell(|| how);
        let counted = w.limiters_on(s.id).filter_map(|l| l.gate()).filter(|gate| gate.held_ms.is_some());
        let limit = counted.map(|gate| gate.limit * gate.copies.most).min_by(f64::total_cmp);
        let direct = s.offered().is_some_and(|load| !load.limited);
        f.aim(limit.filter(|limit| direct && limit.is_finite()).map(Amount::Count));
    }
    if s.stated().usl().is_some() {
        let mut t = w.trace();
        let (Some(contention), Some(coherency)) = (t.take(s.usl_contention()), t.take(s.usl_coherency())) else {
            return;
        };
        let amount = match Usl::new(contention, coherency, 1.0).and_then(|u| u.peak()) {
            Ok(UslPeak::At { load, throughput }) => {
                (Amount::Count(load), format!("throughput {}x that of one request at a time", show_short(throughput)))
            }
            Ok(UslPeak::Limit { throughput }) => (
                Amount::Undefined("no peak: throughput levels off".to_owned()),
                format!("approaches {}x the throughput of one request at a time", show_short(throughput)),
            ),
            Ok(UslPeak::Linear) => (Amount::Undefined("no peak: throughput keeps scaling".to_owned()), String::new()),
            Err(why) => (Amount::Undefined(why.to_string()), String::new()),
        };
        out.push(&PEAK, &s.at, amount.0, &t).tell(|| amount.1);
    }
}
