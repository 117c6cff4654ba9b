//! D46: how long idempotency keys have to be kept, and the storage that they take.

use crate::evaluation::numbers::keyed::keyed;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::dedup;
use crate::model::system::wait::waits;

number! {
    "D46" "dedup-window" "deduplication window", compute;
    formula "window: worst call time + queue age + redeliveries x visibility + client offline + replay + skew; storage: keyed writes per second x window kept x bytes";
    assumes "the longest retry source decides; nothing is resent later than stated; one key per write at the average rate, or an upper bound at the peak rate";
    Lower "HELLAND12, STRIPE";
    WINDOW = "window" "required dedup window" Lower "Time for which idempotency keys must be kept: longer than the latest possible retry.";
    STORAGE = "storage" "idempotency key storage" Lower "Storage for the keys that are kept within the deduplication window.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for (c, plan) in w.calls().zip(waits(w)) {
        let keys = c.stated().idempotency().as_ref();
        if !horizon::keyed(keys, || c.idempotency_mode()) {
            continue;
        }
        let mut t = w.trace();
        let Some(need) = plan.as_ref().and_then(|plan| horizon::of_call(w, &c, plan, false, &mut t)) else { continue };
        let amount = need.map_or_else(Amount::Undefined, Amount::Ms);
        let f = out.push(&WINDOW, &c.at, amount, &t);
        f.aim(keys.and_then(|i| i.window).map(|x| Amount::Ms(x.get())));
        let mut t = w.trace();
        let (Some(keep), Some(bytes)) = (t.num(c.idempotency_window()), t.num(c.idempotency_record_bytes())) else {
            continue;
        };
        let Some(keys) = keyed(w, &c, &mut t) else { continue };
        let store = or_undefined(dedup::storage_bytes(keys.rate, keep, bytes).map(Amount::Bytes));
        let f = out.push(&STORAGE, &c.at, store, &t);
        let which =
            if keys.all { "one key per request: the share of writes is not stated" } else { "one key per write" };
        let when =
            if keys.at_peak { "upper bound at the peak rate: no average is stated" } else { "at the average rate" };
        f.tell(|| format!("{}/s, {which}", show_short(keys.rate)));
        f.tell(|| when);
    }
    for q in w.queues() {
        let keys = q.stated().idempotency().as_ref();
        if !horizon::keyed(keys, || q.idempotency_mode()) {
            continue;
        }
        let mut t = w.trace();
        let amount = horizon::of_queue(w, &q, false, &mut t).map_or_else(Amount::Undefined, Amount::Ms);
        let f = out.push(&WINDOW, &q.at, amount, &t);
        f.aim(keys.and_then(|i| i.window).map(|x| Amount::Ms(x.get())));
    }
}
