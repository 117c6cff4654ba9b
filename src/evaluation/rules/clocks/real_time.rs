//! CLK-04: clock-based versions can violate real-time order.

use super::ordering_clock;
use crate::evaluation::rules::prelude::*;
use crate::text::agree;

rule!("CLK-04" "clock-order-without-wait" Error Justified Data, "clock-based versions can violate real-time order", topic Clocks, breaks [Consistency]);

/// How a tolerated failure moves a clock beyond its bound, in words; None if the clock stays within it.
fn beyond_bound(w: &System<'_>, f: &FailureView<'_>, eps: f64, t: &mut Provenance) -> Option<String> {
    let stance = f.stance();
    if !matches!(stance.value, Some(Stance::TolerateTransparent | Stance::TolerateDegraded)) {
        return None;
    }
    let skew = |what: String| format!("{what} exceeds the maximum clock skew of {}", show_ms(eps));
    let words = match ((*f.stated().mode())?, f.stated().magnitude()) {
        (FailureMode::ClockStep, Some(Or::A(step))) => {
            (step.get() > eps).then(|| skew(format!("a clock step of {step}")))
        }
        // A step without a stated size counts as four times the bound.
        (FailureMode::ClockStep, None) => Some(skew(format!("a clock step of {} (default)", Span::natural(4.0 * eps)))),
        (FailureMode::ClockDrift, Some(Or::A(apart))) => {
            (apart.get() > eps).then(|| skew(format!("a total drift of {apart}")))
        }
        (FailureMode::ClockDrift, magnitude) => {
            let drift = match magnitude {
                Some(Or::B(Or::A(drift))) => Some(*drift),
                _ => None,
            };
            let bound = match w.clock().drift().value {
                Some(Or::A(bound)) => Some(bound),
                _ => None,
            };
            match drift.zip(bound).filter(|(drift, bound)| drift.get() > bound.get()) {
                Some((drift, bound)) => Some(format!("a clock drift of {drift} exceeds the maximum of {bound}")),
                None if *w.clock().stated().sync() == Some(ClockSync::None) => {
                    Some("clocks drift without synchronisation".to_owned())
                }
                None => None,
            }
        }
        _ => None,
    };
    if words.is_some() {
        t.take(stance);
    }
    words
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let w = d.system();
    let mut t = out.trace();
    let Some(source) = ordering_clock(d, &mut t) else { return };
    if !matches!(source, VersionSource::Hlc | VersionSource::ServerClock)
        || t.take(d.replication().commit_wait()) != Some(false)
    {
        return;
    }
    let strict = d
        .operations()
        .filter(|o| o.stated().consistency().as_ref().is_some_and(|c| c.is(Level::StrictSerializable)))
        .collect_vec();
    let clock = w.clock();
    let mut bound = out.trace();
    let Some(eps) = bound.num(clock.skew_bound()) else { return };
    t.include(&bound, strict.is_empty());
    let stops = matches!(clock.self_stop().value, Some(Or::A(_)));
    let mut failures = Vec::new();
    if !stops {
        let all = w.failures().filter(|f| {
            matches!(*f.stated().mode(), Some(FailureMode::ClockStep | FailureMode::ClockDrift)) && f.strikes(&d.at)
        });
        for f in all {
            if let Some(words) = beyond_bound(w, &f, eps, &mut t) {
                failures.push((f, words));
            }
        }
    }
    if strict.is_empty() && failures.is_empty() {
        return;
    }
    for o in &strict {
        t.take(o.claimed());
    }
    out.report(rule, &[&d.at], t, |finding| {
        let mut parts = Vec::new();
        if !strict.is_empty() {
            let names = strict.iter().map(named).collect_vec();
            parts.push(phrase!(
                "{} {} strict serializability, but without commit wait clock skew can reverse the order of writes",
                names.joined(", "),
                agree(strict.len(), "claims", "claim")
            ));
        }
        if !failures.is_empty() {
            let words: Vec<&str> = failures.iter().map(|(_, words)| words.as_str()).collect_vec();
            parts.push(phrase!("{}: {}, so reads can be stale and writes lost", d.id, words.joined(" and ")));
        }
        let mut finding = finding
            .says(parts.joined("; "))
            .condition(if strict.is_empty() {
                phrase!("a clock can be wrong by more than the bound of {}", show_ms(eps))
            } else {
                phrase!("commits do not wait for the clock skew")
            })
            .fields(["replication.version_source"]);
        let mut lower = Vec::new();
        for o in &strict {
            finding = finding.because(o.at.field("consistency"));
            lower.push(set(&o.at, "consistency", Consistency::Level(Level::Serializable).to_string()));
        }
        if !failures.is_empty() {
            lower.push(Edit::set("clock.self_stop", "80%"));
            for (f, _) in &failures {
                finding = finding.because(f.at.field("stance"));
            }
        }
        let words = match (strict.is_empty(), failures.is_empty()) {
            (false, true) => "claim serializable instead of strict_serializable",
            (true, _) => "shut a node down at 80% of the bound",
            _ => "claim serializable, and shut a node down at 80% of the bound",
        };
        finding = finding.fix(1, words, lower);
        if failures.is_empty() {
            finding = finding.set(2, "enable commit wait", "replication.commit_wait", true);
        }
        let oracle = vec![set(&d.at, "replication.version_source", "tso")];
        finding.fix(3, "use a single timestamp oracle", oracle)
    });
}
