//! RTY-03: retries without jitter arrive at the same time.

use crate::evaluation::rules::prelude::*;

rule!("RTY-03" "retries-without-jitter" Warn Justified Overload, "retries without jitter arrive at the same time", topic Retries);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(|c| c.retry().attempts > 1) {
        let (jitter, kind) = (c.backoff_jitter(), c.backoff_kind());
        let immediate = kind.stated() && kind.value == Some(BackoffKind::None);
        // Most clients add jitter by default, so only a stated backoff without it counts.
        let none = jitter.stated() && jitter.value == Some(Jitter::None) || immediate && !jitter.stated();
        let clients = c.clients();
        if !none || c.client().is_some_and(|p| p.setting.fixed_delays) || clients.stated() && clients.value == Some(1) {
            continue;
        }
        let mut t = out.trace();
        c.take_attempts(&mut t);
        t.take(if jitter.stated() { jitter.map(|j| j.word().to_owned()) } else { kind.map(|k| k.word().to_owned()) });
        let clients = t.mention(clients);
        out.report(rule, &[&c.at], t, |finding| {
            let clients = clients.map_or_else(|| "all clients".to_owned(), |n| format!("{n} clients"));
            let mut spread = vec![set(&c.at, "backoff.jitter", "full")];
            if immediate {
                // Without a delay there is nothing to jitter.
                spread.push(set(&c.at, "backoff.kind", "exponential"));
            }
            finding
                .about(format!("after a failure, {clients} retry at the same time, because jitter is off"))
                .fields(["backoff.jitter", "attempts"])
                .fix(0, "use full jitter", spread)
                .set(0, "make one attempt", "attempts", 1)
        });
    }
}
