//! D44: the latency, availability and throughput of two-phase commit.

use crate::evaluation::numbers::copies::copies;
use crate::evaluation::numbers::latency::commit_of;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::commit;

number! {
    "D44" "two-phase-commit" "two-phase commit cost", compute;
    formula "latency 2 x slowest participant's commit; availability product of A_i; rate per key 1 / lock hold";
    assumes "participants fail independently; in-doubt participants block until the coordinator is back";
    Lower "GRAYLAMP06";
    LATENCY = "latency" "two-phase commit time" Lower "Time of both rounds with the slowest participant.";
    AVAILABILITY = "availability" "2PC availability" Higher "Probability that all participants are up.";
    RATE = "rate" "max 2PC rate per key" Higher "Locks are held during both rounds, which limits transactions on the same key.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let meant = |x: &TransactionView<'_>| {
        matches!(
            *x.stated().protocol(),
            Some(TxnProtocol::TwoPcDbInternal | TxnProtocol::TwoPcXa | TxnProtocol::Percolator)
        )
    };
    for x in w.transactions().filter(meant) {
        let mut t = w.trace();
        t.take(x.protocol());
        let Some(parts) = t.take(x.participants()) else { continue };
        let (mut latencies, mut ups) = (Vec::new(), Vec::new());
        // The reason why the latency or the availability cannot be calculated.
        let (mut late, mut without) = (None, None);
        for name in &parts {
            if let Some(s) = w.service(name) {
                ups.extend(t.num(s.availability()));
            }
            let sets = w.service(name).map_or_else(
                || w.dataset(name).into_iter().collect_vec(),
                |s| s.stated().datasets().elements().filter_map(|d| w.dataset(d)).collect_vec(),
            );
            for d in sets {
                match commit_of(w, &d, &mut t) {
                    Some(Ok(c)) => latencies.push(c.ms),
                    Some(Err(why)) => late = late.or(Some(format!("{}: {why}", d.id))),
                    None => {}
                }
                match copies(&d).map(|c| (&c.write, &c.trace)) {
                    Some((write, trace)) => {
                        t.extend(trace);
                        match write {
                            Ok(a) => ups.push(a.up()),
                            Err(why) => without = without.or(Some(format!("{}: {why}", d.id))),
                        }
                    }
                    None => without = without.or(Some(format!("the availability of {} is not known", d.id))),
                }
            }
        }
        if latencies.is_empty() && late.is_none() || ups.is_empty() && without.is_none() {
            continue;
        }
        let derived = 2.0 * latencies.iter().copied().fold(0.0, f64::max);
        let hold = if x.stated().lock_hold_p99().is_some() { t.num(hold_of(&x)).unwrap_or(derived) } else { derived };
        let found = commit::two_phase(&latencies, &ups, hold);
        let slowest = || or_undefined(found.clone().map(|c| Amount::Ms(c.latency_ms)));
        let ms = late.clone().map_or_else(slowest, Amount::Undefined);
        out.push(&LATENCY, &x.at, ms, &t);
        let all = || or_undefined(found.clone().map(|c| Amount::from(c.availability)));
        let up = without.map_or_else(all, Amount::Undefined);
        out.push(&AVAILABILITY, &x.at, up, &t);
        let rate = match found {
            _ if x.stated().lock_hold_p99().is_none() && late.is_some() => Amount::Undefined(late.unwrap_or_default()),
            Ok(c) => match c.per_key_per_s {
                Some(rate) => Amount::PerSecond(rate),
                None => Amount::Undefined("unlimited: locks are not held".to_owned()),
            },
            Err(why) => Amount::Undefined(why.to_string()),
        };
        out.push(&RATE, &x.at, rate, &t);
    }
}

fn hold_of(x: &TransactionView<'_>) -> Known<crate::model::brief::Span> {
    Known {
        value: *x.stated().lock_hold_p99(),
        at: x.at.field("lock_hold_p99"),
        origin: if x.stated().lock_hold_p99().is_some() { Origin::Stated } else { Origin::Missing },
    }
}
