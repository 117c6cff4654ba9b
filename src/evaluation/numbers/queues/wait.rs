//! D28: how long requests wait for a free server.

use super::pool::{Pool, one_queue, pool};
use crate::evaluation::numbers::capacity::{UtilisationCheck, beside};
use crate::evaluation::numbers::prelude::*;
use crate::formulas::queueing::{mg1, mmc};

number! {
    "D28" "queue-wait" "queue wait", compute;
    formula "Erlang C: Wq = C S / (c - a), P(Wq > t) = C exp(-(c/S - lambda) t)";
    assumes "Poisson arrivals, exponential service times, steady state; with random or hash balancing each instance has its own queue";
    Estimate "ERLANG, HARCHOL, KINGMAN";
    UTILISATION = "utilisation" "utilisation" Lower "Share of the capacity that is used at the peak.";
    MEAN = "mean" "mean queue wait" Lower "Mean time that a request waits for a free server at the peak.";
    P99 = "p99" "p99 queue wait" Lower "99% of requests wait at most this long for a free server.";
    VARIED = "varied" "mean wait, stated variation" Lower "Mean queue wait for the stated variation of service times, instead of exponential ones.";
}

fn compute(s: &ServiceView<'_>, out: &mut Figures) {
    let w = s.system();
    let mut t = w.trace();
    if let Some((rho, _)) = s.take_utilisation(&mut t) {
        let other = beside(s, &mut t).filter(UtilisationCheck::contradicts);
        let f = out.push(&UTILISATION, &s.at, Amount::Share(rho), &t);
        let shed = w.sheds().find(|x| x.stated().on().as_ref().is_some_and(|on| on.id == *s.id));
        let starts = shed.filter(|x| *x.stated().kind() != Some(ShedKind::None)).and_then(|x| *x.stated().threshold());

        let capped = s.stated().util_peak().is_none() && s.admitted().is_some_and(|load| load.limited);
        let known = s.stated().util_peak().is_some() || s.stated().capacity().is_some();
        f.aim(Some(Amount::Share(starts.filter(|_| known).map_or(1.0, Fraction::get))));
        if let Some(load) = s.admitted().filter(|_| capped) {
            f.tell(|| format!("after limits, which let {} through", Amount::PerSecond(load.peak)));
        }
        if let Some(x) = other {
            let (arrive, can) = (show_short(x.arrivals), show_short(x.capacity));
            let rates = show_short(x.by_rates() * 100.0);
            f.tell(|| format!("as stated; {arrive}/s of {can}/s capacity would give {rates}%"));
        }
    }
    let mut t = w.trace();
    let Some(p) = pool(s, &mut t) else { return };
    let mean = or_undefined(p.queue.clone().map(|q| Amount::Ms(q.mean_wait_ms)));
    let f = out.push(&MEAN, &s.at, mean, &t);
    f.tell(|| match p.queues {
        1 => format!("{} servers, one shared queue", p.servers),
        queues => format!("{} servers, a queue at each of {queues} instances", p.servers),
    });
    if p.queue.is_ok() {
        if let Some(shared) = mmc(p.arrivals, p.service, p.servers).ok().filter(|_| p.queues > 1) {
            f.tell(|| format!("{} with one shared queue", show_ms(shared.mean_wait_ms)));
        }
        // The wait is very sensitive to errors in the service time, so add a remark.
        f.tell(|| {
            let slower = one_queue(p.arrivals, p.service * 1.05, p.servers, p.queues);
            let mean = slower.map_or_else(|_| "unbounded".to_owned(), |slower| show_ms(slower.mean_wait_ms));
            format!("{mean} if requests take 5% longer")
        });
    }
    varied(w, s, &p, &t, out);
    let p99 = or_undefined(p.queue.and_then(|q| q.wait_percentile_ms(0.99)).map(Amount::Ms));
    out.push(&P99, &s.at, p99, &t);
}

/// The wait with the stated variation of the service time: exact for one server, else the M/M/c wait scaled by it.
fn varied(w: &System<'_>, s: &ServiceView<'_>, p: &Pool, t: &Provenance, out: &mut Figures) {
    let enters = |x: &WorkloadView<'_>| x.stated().entry_service().as_ref().is_some_and(|e| e.id == *s.id);
    let Some(x) = w.workloads().find(|x| enters(x) && x.stated().service_cv().is_some()) else { return };
    let Ok(queue) = &p.queue else { return };
    let mut t = t.clone();
    let Some(cv) = t.take(x.service_cv()).filter(|cv| (cv - 1.0).abs() > 1e-9) else { return };
    let ms = if p.servers == p.queues {
        mg1(p.arrivals / f64::from(p.queues), p.service, cv * cv).map(|q| q.mean_wait_ms)
    } else {
        Ok(queue.mean_wait_ms * f64::midpoint(1.0, cv * cv))
    };
    let f = out.push(&VARIED, &s.at, or_undefined(ms.map(Amount::Ms)), &t);
    f.tell(|| {
        if p.servers == p.queues {
            "one server, any distribution with this variation"
        } else {
            "approximation for several servers"
        }
    });
}
