//! LCK-07: lock handover takes longer than the RTO.

use super::unchecked;
use crate::evaluation::rules::prelude::*;

rule!("LCK-07" "lock-handover-too-slow" Error Justified Outage, "lock handover takes longer than the RTO", reads ["D41"], topic Locks, breaks [Recovery],
    headline "a crashed holder keeps the lock {part} too long");

const EXPIRE: &str = "let the lock expire, and renew it while the holder is alive";

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    // The shortest RTO of the protected datasets counts.
    let mut shortest: Option<(f64, _)> = None;
    for d in l.stated().protects().elements().filter_map(|p| l.system().dataset(p)) {
        match t.take(d.rto()) {
            Some(Or::A(rto)) if shortest.as_ref().is_none_or(|(ms, _)| rto.get() < *ms) => {
                shortest = Some((rto.get(), d));
            }
            _ => {}
        }
    }
    if shortest.is_none() && l.outlives_its_holder() {
        let mut t = out.trace();
        t.take(l.ttl());
        return out.report_at(Severity::Warn, rule, &[&l.at], t, |finding| {
            finding
                .about("it never expires, so its work stops for good if a holder is killed")
                .fields(["ttl"])
                .advise(EXPIRE)
        });
    }
    let Some((rto, dataset)) = out.needed(shortest, rule, &l.at, &t) else { return };
    let Some(figure) = out.figure(rule, "D41", "worst", &l.at) else { return };
    let too_long = l.stated().ttl().is_some_and(|ttl| {
        ttl.value().is_none_or(|ttl| ttl.get() + l.stated().lock_delay().map_or(0.0, Span::get) > rto)
    });
    t.include(&figure.trace, !too_long);
    let Some(ttl) = l.ttl().value else { return };
    // The longest handover in milliseconds; None if the lock never expires.
    let worst = match (&figure.amount, &ttl) {
        (Amount::Ms(worst), _) if *worst > rto => Some(*worst),
        (Amount::Undefined(_), Or::B(_)) => None,
        _ => return,
    };
    out.report(rule, &[&l.at], t, |finding| {
        let finding =
            finding.fields(["ttl"]).condition(format!("the ttl and the next attempt together exceed {}", show_ms(rto)));
        let allowed = phrase!("the RTO of {} is {}", dataset.id, show_ms(rto));
        let Some(worst) = worst else {
            return finding
                .says(phrase!("{} never expires, so a crashed holder keeps it; {allowed}", l.id))
                .because(dataset.at.field("rto"))
                .advise(EXPIRE);
        };
        let mut finding = finding
            .about(phrase!("after a crash, the next holder starts after {}, but {allowed}", show_ms(worst)))
            .fields(["lock_delay"]);
        let delay = l.lock_delay().value.map_or(0.0, Span::get);
        let no_delay = set(&l.at, "lock_delay", "0s");
        // The delay is only needed for resources that do not check a fencing token.
        let fenced = l.fencing_token().value == Some(FencingToken::Monotonic)
            && l.stated().protects().is_some()
            && unchecked(l).is_empty();
        if fenced && worst - delay <= rto {
            finding = finding.fix(
                1,
                "remove the lock delay: fencing tokens already exclude the old holder",
                vec![no_delay.clone()],
            );
        }
        if let Or::A(ttl) = ttl {
            let other = if fenced { worst - delay } else { worst } - ttl.get();
            let shorter = ((rto - other) / 1000.0).floor() * 1000.0;
            let margin = l.client_margin().value.map_or(0.0, Span::get);
            if shorter > margin && shorter < ttl.get() {
                let mut edits = if fenced { vec![no_delay] } else { Vec::new() };
                for (field, part) in [("ttl", 1.0), ("renew", 2.0 / 3.0), ("retry", 2.0 / 15.0)] {
                    edits.push(set(&l.at, field, format!("{}ms", (shorter * part).floor())));
                }
                let words = format!("use a ttl of {}, longer than process pauses", show_ms(shorter));
                finding = finding.fix(1, words, edits);
            }
        }
        let longer = round_span(worst, true);
        finding.because(dataset.at.field("rto")).fix(
            1,
            format!("raise the RTO to {longer}, if the work may stop for that long"),
            vec![set(&dataset.at, "rto", longer)],
        )
    });
}
