//! D41: how long a lock stays with a holder that has crashed.

use crate::evaluation::numbers::distance::between;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::lease;

number! {
    "D41" "lock-handover" "lock handover time", compute;
    formula "remaining ttl + lock delay + retry x (1 + jitter) + RTT";
    assumes "the holder disappeared without releasing the lock and renewed as often as contenders retry; contenders keep trying";
    Upper "K8SLEASE";
    WORST = "worst" "max lock handover time" Lower "Time until another client holds the lock after its holder has crashed.";
    MEAN = "mean" "mean lock handover time" Lower "Mean time until another client holds the lock after its holder has crashed.";
}

fn compute(l: &LockView<'_>, out: &mut Figures) {
    let w = l.system();
    let mut t = w.trace();
    let (Some(ttl), Some(delay), Some(retry), Some(jitter)) =
        (t.take(l.ttl()), t.num(l.lock_delay()), t.num(l.retry()), t.take(l.retry_jitter()))
    else {
        return;
    };
    let home = w.stated().region().keys().next().map(|r| format!("{r}/"));
    let rtt = home.map_or(1.0, |home| between(w, &home, &home, &mut t).p50);
    let protects = l.stated().protects().elements();
    let rto = protects.filter_map(|p| w.stated().dataset().get(&p.id)?.rto).find_map(|rto| match rto {
        Or::A(rto) => Some(Amount::Ms(rto.get())),
        Or::B(_) => None,
    });
    let found = match ttl {
        // A holder renews as often as contenders try.
        Or::A(ttl) => {
            lease::handover(ttl.get(), retry.min(ttl.get()), delay, retry, jitter, rtt).map_err(|why| why.to_string())
        }
        Or::B(_) => Err("never: the lock does not expire and must be released manually".to_owned()),
    };
    let worst = found.clone().map_or_else(Amount::Undefined, |h| Amount::Ms(h.worst_ms));
    let f = out.push(&WORST, &l.at, worst, &t);
    f.aim(rto).say("the protected work is blocked meanwhile");
    if let Ok(h) = found {
        out.push(&MEAN, &l.at, Amount::Ms(h.mean_ms), &t);
    }
}
