//! LCK-03: a global lock on the hot path.

use crate::evaluation::rules::prelude::*;

rule!("LCK-03" "global-lock-on-hot-path" Error Justified Overload, "a global lock on the hot path", topic Locks, breaks [Load]);

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if t.take(l.scope()) != Some(LockScope::Global) || t.take(l.hot_path()) != Some(true) {
        return;
    }
    let hold = t.mention(l.hold_p99()).map(Span::get).filter(|ms| *ms > 0.0);
    out.report(rule, &[&l.at], t, |finding| {
        let text = match hold {
            Some(ms) => phrase!(
                "{}: a global lock that is held for {} limits the whole system to {} operations/s",
                l.id,
                show_ms(ms),
                show_short(1000.0 / ms)
            ),
            None => phrase!("{}: a global lock lets only one request at a time proceed", l.id),
        };
        finding
            .says(text)
            .fields(["scope", "hot_path"])
            .set(2, "use one lock per key", "scope", "key")
            .advise("use compare-and-set on the protected row")
    });
}
