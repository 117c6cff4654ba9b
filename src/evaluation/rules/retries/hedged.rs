//! RTY-10: hedged requests are unbudgeted or unsafe to repeat.

use super::{lacks_operations, repeated};
use crate::evaluation::rules::prelude::*;

rule!("RTY-10" "hedge-without-budget" Error Justified Data, "hedged requests are unbudgeted or unsafe to repeat", topic Retries, breaks [Once]);

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let Some(hedge) = c.stated().hedge() else { return };
    let mut t = out.trace();
    let extra = t.take(c.hedge_max()).unwrap_or(1);
    let unlimited = matches!(t.take(c.hedge_budget()), None | Some(Or::B(_)));
    let twice = repeated(c, &mut t);
    // Hedged requests usually read, so a missing key alone proves nothing.
    if twice.is_some() && c.idempotency_mode().stated() && lacks_operations(c) {
        t.take(c.operations());
    }
    if !unlimited && twice.is_none() {
        out.unjudged(rule, std::slice::from_ref(&c.at), &t);
        return;
    }
    let waivable = if twice.is_some() { Waivable::Never } else { rule.waivable };
    let severity = match twice {
        Some(_) => Severity::Error,
        None if c.hedge_budget().stated() => Severity::Warn,
        None => Severity::Info,
    };
    out.report_as((severity, waivable), rule, &[&c.at], t, |finding| {
        let mut why = Vec::new();
        if let Some(what) = &twice {
            why.push(format!("hedging can apply {what} {} times", extra + 1));
        }
        if unlimited {
            let usual = match &hedge.after {
                Some(Or::B(p)) => format!("{}% load normally and ", show_short((100.0 - p.0) * extra as f64)),
                _ => String::new(),
            };
            why.push(format!("hedging without a budget adds {usual}{}% under overload", extra * 100));
        }
        let finding =
            finding.about(why.join("; ")).condition("the call writes, and a repeated write has a second effect");
        let finding = if twice.is_some() {
            finding.fields(["hedge", "idempotency.mode"])
        } else {
            let budget = vec![set(&c.at, "hedge.budget", "5%")];
            finding.fields(["hedge.budget"]).fix(0, "set a hedging budget of 5%", budget)
        };
        finding.fix(0, "disable hedging", vec![Edit::unset(c.at.field("hedge").to_string())])
    });
}
