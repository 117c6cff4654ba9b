//! D27: the load when all clients of a service reconnect.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::herd;

number! {
    "D27" "herd-peak" "herd peak and spread", compute;
    formula "N / J arrivals per second over a window J; J >= N / (C - load)";
    assumes "clients arrive at random times within the window";
    Estimate "AWSJIT";
    PEAK = "peak" "herd arrival rate" Lower "Requests per second when all clients come back within the stated window.";
    PEAK_COUNT = "peak" "simultaneous arrivals" Lower "Clients that reconnect at the same moment.";
    WINDOW = "window" "required jitter window" Lower "Shortest window over which clients must spread their reconnects so that the spare capacity suffices.";
}

fn compute(c: &CallView<'_>, out: &mut Figures) {
    let Some(callee) = c.callee() else { return };
    let mut t = c.system().trace();
    if c.clients().value.is_none() {
        return;
    }
    let busy = Some(callee.load()).filter(|_| callee.stated().capacity().is_some());
    // Instances that reconnect at once are a thundering herd when the spare capacity cannot take them within a second.
    let spare = busy.and_then(|b| Some((*callee.stated().capacity())?.get() * (1.0 - b.utilisation?.0)));
    let told =
        c.stated().clients().is_some() || c.stated().reconnect_spread().is_some() || c.stated().herd_causes().is_some();
    if !told && c.clients().value.is_none_or(|n| n as f64 <= spare.unwrap_or(100.0)) {
        return;
    }
    let (Some(clients), Some(spread)) = (t.take(c.clients()), t.num(c.reconnect_spread())) else { return };
    let clients = clients as f64;
    if spread > 0.0 {
        let peak = or_undefined(herd::spread_per_s(clients, spread).map(Amount::PerSecond));
        let f = out.push(&PEAK, &c.at, peak, &t);
        f.aim(callee.stated().capacity().map(|x| Amount::PerSecond(x.get())));
    } else {
        let f = out.push(&PEAK_COUNT, &c.at, Amount::Count(clients), &t);
        f.say("no jitter: all within one round trip");
    }
    let (Some(capacity), Some(busy)) = (*callee.stated().capacity(), busy) else { return };
    t.take(callee.capacity());
    t.extend(&busy.inputs);
    let Some((rho, _)) = busy.utilisation else { return };
    let window = herd::least_window_ms(clients, capacity.get(), rho * capacity.get()).map(Amount::Ms);
    let f = out.push(&WINDOW, &c.at, or_undefined(window), &t);
    f.aim((spread > 0.0).then_some(Amount::Ms(spread)));
}
