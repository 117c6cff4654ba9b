//! D40: how long before its expiry a lease holder has to stop.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::lease::{drift_ms, safety};

number! {
    "D40" "lease-safety" "lease safety margin", compute;
    formula "margin >= drift over the ttl + longest pause + longest delivery";
    assumes "the bounds hold and a monotonic clock is used; if a bound is missing, no margin is safe";
    Exact "GRAY89, KLEPP16, MC";
    NEEDED = "needed" "required lease margin" Lower "Time before expiry at which a holder must stop: clock drift + longest pause + longest message delay.";
    SLACK = "slack" "spare lease margin" Higher "Stated margin minus required margin; below zero, two holders can be active at once.";
    USABLE = "usable" "usable lease time" Higher "Time for which a holder can work before it has to renew or stop.";
}

fn compute(l: &LockView<'_>, out: &mut Figures) {
    let mut t = l.system().trace();
    let clock = l.system().clock();
    let (ttl, margin) = (t.take(l.ttl()), t.num(l.client_margin()));
    let (drift, pause, delay) = (t.take(clock.drift()), t.take(clock.max_pause()), t.take(clock.max_msg_delay()));
    let (Some(ttl), Some(margin), Some(drift), Some(pause), Some(delay)) = (ttl, margin, drift, pause, delay) else {
        return;
    };
    let amounts = match (ttl, drift, pause, delay) {
        (Or::B(_), ..) => Err("the lock never expires: a crashed holder keeps it".to_owned()),
        (_, Or::B(_), ..) => Err("no margin is safe: clock drift is unbounded".to_owned()),
        (_, _, Or::B(_), _) => Err("no margin is safe: process pauses are unbounded; use fencing tokens".to_owned()),
        (_, _, _, Or::B(_)) => Err("no margin is safe: message delays are unbounded; use fencing tokens".to_owned()),
        (Or::A(ttl), Or::A(drift), Or::A(pause), Or::A(delay)) => drift_ms(ttl.get(), drift.get())
            .and_then(|error| safety(ttl.get(), margin, error, pause.get(), delay.get()))
            .map_err(|why| why.to_string()),
    };
    let needed = amounts.clone().map_or_else(Amount::Undefined, |s| Amount::Ms(s.needed_ms));
    let f = out.push(&NEEDED, &l.at, needed, &t);
    f.aim((margin > 0.0).then_some(Amount::Ms(margin)));
    if let Ok(s) = amounts {
        let f = out.push(&SLACK, &l.at, Amount::Ms(s.slack_ms), &t);
        if s.slack_ms < 0.0 {
            f.say("two holders can be active at once");
        }
        let usable = match s.usable_ms {
            Some(ms) => Amount::Ms(ms),
            None => Amount::Undefined("none: the margin uses up the whole lease".to_owned()),
        };
        out.push(&USABLE, &l.at, usable, &t);
    }
}
