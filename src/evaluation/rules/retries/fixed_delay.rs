//! RTY-06: retry delays do not grow.

use crate::evaluation::rules::prelude::*;

rule!("RTY-06" "retries-without-growing-waits" Info Justified Overload, "retry delays do not grow", suppressed_by ["RTY-03"], topic Retries);

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let (kind, attempts) = (c.backoff_kind(), c.retry().attempts);
    // Most clients use growing delays by default, so only a stated kind counts. One delay alone cannot grow.
    let grows = !kind.stated() || kind.value == Some(BackoffKind::Exponential);
    if grows
        || c.client().is_some_and(|p| p.setting.fixed_delays)
        || attempts < 2
        || attempts == 2 && kind.value != Some(BackoffKind::None)
    {
        return;
    }
    let mut t = out.trace();
    c.take_attempts(&mut t);
    let none = t.take(kind) == Some(BackoffKind::None);
    let base = (!none).then(|| t.num(c.backoff_base()).unwrap_or_default());
    out.report(rule, &[&c.at], t, |finding| {
        let retries = attempts - 1;
        let text = match base {
            None if retries == 1 => phrase!("{}: the retry has no delay", c.at.named()),
            None => phrase!("{}: {retries} retries without a delay", c.at.named()),
            Some(base) => phrase!("{}: {retries} retries, always {} apart", c.at.named(), show_ms(base)),
        };
        finding
            .says(text)
            .fields(["backoff.kind", "attempts"])
            .set(0, "use exponential backoff with a cap", "backoff.kind", "exponential")
            .set(0, "make one attempt", "attempts", 1)
    });
}
