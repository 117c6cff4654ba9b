//! D59: the backlog after a burst, and what a limit rejects meanwhile.

use crate::evaluation::numbers::keyed::calls_of_one;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::ramp::Ramp;
use crate::evaluation::numbers::served::{World, burst_demand};
use crate::formulas::queueing::{Limited, burst, drain_ms, held, limited};

number! {
    "D59" "burst" "burst above peak", compute;
    formula "backlog = (ratio x peak - capacity) x length; wait = backlog / capacity; drain = backlog / (capacity - peak)";
    assumes "one workload bursts while the others are at their peak; constant rates; the queue is empty at the start; no retries";
    Lower "AWSQUEUE, LITTLE";
    RATE = "rate" "burst arrival rate" Neither "Requests per second during the burst.";
    AWAY = "away" "rejected during a burst" Lower "Share of requests that the limiter or load shedding rejects.";
    TOKENS = "tokens" "required burst tokens" Neither "Bucket size that lets the whole burst through.";
    BACKLOG = "backlog" "backlog after a burst" Lower "Requests that still wait when the burst ends.";
    WAIT = "wait" "maximum wait after a burst" Lower "Time that the last request of the burst waits.";
    DRAIN = "drain" "burst drain time" Lower "Time until the backlog of the burst is empty.";
}

/// A burst as it arrives somewhere.
struct ArrivingBurst {
    /// The workload, and the multiple of its peak.
    source: (FieldRef, f64),
    peak: f64,
    /// Arrivals over the peak there: less than the workload's own ratio where others arrive too.
    ratio: f64,
    length_ms: f64,
    said: String,
    deadline_ms: Option<f64>,
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let calls = calls_of_one(w).unwrap_or_default();
    let stated: Vec<(WorkloadView<'_>, Vec<f64>)> = w
        .workloads()
        .zip(w.graph.reach.iter().zip(calls))
        .filter(|(x, (reach, _))| x.stated().burst().is_some() && reach.entry.is_some())
        .map(|(x, (reach, calls))| (x, calls.iter().map(|each| reach.rate * each).collect_vec()))
        .collect_vec();
    if stated.is_empty() {
        return;
    }
    for s in w.services() {
        let mut t = w.trace();
        if let Some(arriving) = worst(&s, &stated, &mut t) {
            at_service(w, &s, &buffered(&s, arriving), &t, out);
        }
    }
    for q in w.queues() {
        let on = q.stated().on().as_ref().and_then(|on| w.service(on).or_else(|| w.call(on)?.callee()));
        let mut t = w.trace();
        if let Some(arriving) = on.and_then(|s| worst(&s, &stated, &mut t)) {
            at_queue(&q, &arriving, t, out);
        }
    }
}

/// The burst that puts the most load on a service, recording its inputs.
fn worst(s: &ServiceView<'_>, stated: &[(WorkloadView<'_>, Vec<f64>)], t: &mut Provenance) -> Option<ArrivingBurst> {
    let all = s.load_peak()?;
    let place = *s.system().graph.index.get(s.id)?;
    let above = |x: &WorkloadView<'_>, base: &[f64]| (x.burst_ratio().value.unwrap_or(1.0) - 1.0) * base[place];
    let reaching = stated.iter().filter(|(_, base)| base[place] > 0.0);
    let (x, base) = reaching.max_by(|a, b| above(&a.0, &a.1).total_cmp(&above(&b.0, &b.1)))?;
    let (ratio, length_ms) = (t.take(x.burst_ratio())?, t.num(x.burst_length())?);
    s.take_admitted(t);
    let peak = match (*s.stated().util_peak(), *s.stated().capacity()) {
        // A stated peak overrides one derived from rates.
        (Some(_), Some(capacity)) => s.take_utilisation(t)?.0 * capacity.get(),
        _ => all,
    };
    Some(ArrivingBurst {
        source: (x.at, ratio),
        peak,
        ratio: 1.0 + (ratio - 1.0) * base[place] / all,
        length_ms,
        said: format!("{}: {}x peak for {}", x.at, show_short(ratio), show_ms(length_ms)),
        deadline_ms: x.stated().deadline().map(|_| t.num(x.deadline())).unwrap_or_default(),
    })
}

/// A service behind the consumers of a queue gets no more of a burst than they are known to process.
fn buffered(s: &ServiceView<'_>, a: ArrivingBurst) -> ArrivingBurst {
    let w = s.system();
    let is_bounded = |q: QueueView<'_>| {
        q.is_awaited() || q.throughput().is_some() || q.consumer().is_some_and(|own| own.stated().capacity().is_some())
    };
    let is_behind = s.admitted().is_some_and(|load| !load.awaited && load.proven >= load.peak)
        && w.queues().next().is_some()
        && w.queues().all(is_bounded);
    let Some((part, peak)) = w.network().part(&s.at).zip(s.load_peak()).filter(|_| is_behind) else { return a };
    let most = burst_demand(w, &World::default(), a.source.0, a.source.1).parts[part].offered;
    ArrivingBurst { ratio: a.ratio.min(most / peak).max(1.0), ..a }
}

/// A limiter or load shedding in front of a service.
struct Gate {
    passes: f64,
    room: f64,
    tokens: bool,
    said: String,
}

/// The narrowest of limiter and shedding on a service.
fn gate(w: &System<'_>, s: &ServiceView<'_>, peak: f64, t: &mut Provenance) -> Option<Gate> {
    let capacity = s.stated().capacity().map(Rate::get);
    let mut found: Vec<Gate> = Vec::new();
    for gate in w.limiters_on(s.id).filter_map(|l| l.gate()) {
        let (limiter, limit) = (gate.at.field(""), gate.limit * gate.copies.least);
        t.extend(&gate.trace);
        found.push(if let Some(busy) = gate.held_ms {
            let (passes, room) = held(limit, busy, peak, capacity.unwrap_or(f64::MAX));
            Gate { passes, room, tokens: false, said: format!("{limiter} admits {limit} concurrent requests") }
        } else {
            Gate { passes: limit, room: 0.0, tokens: true, said: format!("{limiter} admits {}/s", show_short(limit)) }
        });
    }
    let shed = w.sheds().find(|x| x.stated().on().as_ref().is_some_and(|on| on.id == *s.id));
    if let Some(shed) = shed.filter(|x| x.stated().kind().is_some_and(|k| k != ShedKind::None))
        && let Some(capacity) = capacity
    {
        let starts = t.num(shed.threshold()).unwrap_or(1.0);
        let said = format!("{} starts shedding at {}", shed.at, Amount::Share(starts));
        found.push(Gate { passes: starts * capacity, room: 0.0, tokens: false, said });
    }
    found.into_iter().filter(|g| g.passes > 0.0).min_by(|a, b| a.passes.total_cmp(&b.passes))
}

fn at_service(w: &System<'_>, s: &ServiceView<'_>, a: &ArrivingBurst, t: &Provenance, out: &mut Figures) {
    let mut t = t.clone();
    let capacity = s.stated().capacity().map(Rate::get).filter(|c| *c > 0.0);
    let gate = gate(w, s, a.peak, &mut t);
    if capacity.is_none() && gate.is_none() {
        return;
    }
    if capacity.is_some() {
        t.take(s.capacity());
    }
    let f = out.push(&RATE, &s.at, Amount::PerSecond(a.peak * a.ratio), &t);
    f.aim(capacity.map(Amount::PerSecond)).tell(|| a.said.clone());
    if let Some(g) = &gate {
        let found = limited(a.peak, a.ratio, a.length_ms, g.passes, g.room);
        let share = or_undefined(found.clone().map(|l| Amount::Share(l.turned_away)));
        out.push(&AWAY, &s.at, share, &t).tell(|| g.said.clone());
        if let (true, Ok(l)) = (g.tokens, found) {
            tokens(s, &l, a, g.passes, &t, out);
        }
    }
    let Some(capacity) = capacity else { return };
    let Ok(all) = burst(a.peak, a.ratio, a.length_ms, capacity) else { return };
    if let Some(ramp) = gate.is_none().then(|| autoscaled(s, a, capacity, &mut t)).flatten() {
        let (rate, seconds) = (a.peak * a.ratio, a.length_ms / 1000.0);
        let (backlog, wait_ms) = (ramp.left_at_end(rate, seconds), ramp.longest_wait(rate * seconds, rate));
        return left(&s.at, (backlog, a.peak, ramp.after), wait_ms, a, (None, a.deadline_ms), &t, out);
    }
    let (held, peak) = gate.map_or((all.backlog, a.peak), |g| {
        let through = (g.passes - capacity).max(0.0) * a.length_ms / 1000.0 + g.room;
        (all.backlog.min(through), a.peak.min(g.passes))
    });
    left(&s.at, (held, peak, capacity), 0.0, a, (None, a.deadline_ms), &t, out);
}

/// The capacity of a service whose autoscaler acts within the burst.
fn autoscaled(s: &ServiceView<'_>, a: &ArrivingBurst, capacity: f64, t: &mut Provenance) -> Option<Ramp> {
    let (rate, mut inputs) = (a.peak * a.ratio, Provenance::new());
    let (factor, delay_ms) = s.scale_out(&mut inputs).filter(|(_, ms)| *ms < a.length_ms && rate > capacity)?;
    t.extend(&inputs);
    Some(Ramp { before: capacity, after: capacity * factor, delay_s: delay_ms / 1000.0 })
}

/// The bucket that lets a whole burst through.
fn tokens(s: &ServiceView<'_>, l: &Limited, a: &ArrivingBurst, refill: f64, t: &Provenance, out: &mut Figures) {
    let f = out.push(&TOKENS, &s.at, Amount::Count(l.needed), t);
    if l.needed > 0.0 {
        match drain_ms(l.needed, a.peak, refill) {
            Ok(ms) => f.tell(|| format!("refilled {} after the burst", show_ms(ms))),
            Err(_) => f.say("never refilled: the peak rate uses up the refill rate"),
        };
    }
}

fn at_queue(q: &QueueView<'_>, a: &ArrivingBurst, mut t: Provenance, out: &mut Figures) {
    let (Some(peak), Some(rate)) = (q.take_rate_in(&mut t), q.take_rate_out(&mut t).filter(|r| *r > 0.0)) else {
        return;
    };
    let bound = match q.stated().bound() {
        Some(Or::A(wait)) => Some(wait.get() / 1000.0 * rate),
        Some(Or::B(Or::A(items))) => Some(*items as f64 * q.copies(&mut t)),
        _ => None,
    };
    if bound.is_some() {
        t.take(q.bound());
    }
    let age = match *q.stated().max_age() {
        Some(Or::A(age)) => {
            t.take(q.max_age());
            Some(age.get())
        }
        _ => None,
    };
    let Ok(all) = burst(peak, a.ratio, a.length_ms, rate) else { return };
    left(&q.at, (all.backlog, peak, rate), 0.0, a, (bound, age), &t, out);
}

/// The backlog at the end of the burst: its size, wait and drain time.
fn left(
    at: &FieldRef,
    (held, peak, capacity): (f64, f64, f64),
    least_wait_ms: f64,
    a: &ArrivingBurst,
    (most, patience_ms): (Option<f64>, Option<f64>),
    t: &Provenance,
    out: &mut Figures,
) {
    let f = out.push(&BACKLOG, at, Amount::Count(held), t);
    f.aim(most.map(Amount::Count)).tell(|| a.said.clone());
    if held == 0.0 && least_wait_ms == 0.0 {
        return;
    }
    let wait = Amount::Ms(least_wait_ms.max(held / capacity * 1000.0));
    out.push(&WAIT, at, wait, t).aim(patience_ms.map(Amount::Ms));
    let drain = or_undefined(drain_ms(held, peak, capacity).map(Amount::Ms));
    out.push(&DRAIN, at, drain, t);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::numbers::{Figure, derive_in};

    fn figures(burst: &str, more: &str) -> Vec<Figure> {
        let text = format!(
            "schema = 1\n[workload.x]\nentry_service = \"s\"\nrate_peak = \"600/s\"\n{burst}\n[service.s]\ncapacity = \"1000/s\"\n\
             service_time = {{ mean = \"20ms\" }}\n[service.t]\n[call.c]\nfrom = \"s\"\nto = \"t\"\n{more}"
        );
        let brief = crate::model::brief::read(&text).unwrap();
        derive_in(&System::new(&brief)).into_iter().filter(|f| f.id == "D59").collect()
    }

    fn number(all: &[Figure], at: &str, part: &str) -> Option<f64> {
        all.iter().find(|f| f.part == part && f.at.to_string() == at).and_then(|f| f.amount.number())
    }

    const STATED: &str = "burst = { ratio = 3, length = \"10s\" }";

    #[test]
    fn a_stated_burst_piles_up_behind_a_service() {
        let all = figures(STATED, "");
        let of = |part| number(&all, "service.s", part);
        assert_eq!(
            (of("rate"), of("backlog"), of("wait"), of("drain")),
            (Some(1800.0), Some(8000.0), Some(8e3), Some(2e4))
        );
        assert_eq!(of("away"), None, "nothing limits");
        assert!(all.iter().all(Figure::any_stated) && all[0].distance().unwrap() > 0.0);
        let shown: Vec<String> = all[0].trace.inputs.iter().map(|i| i.at.to_string()).collect();
        for path in ["workload.x.burst.ratio", "workload.x.burst.length", "workload.x.rate_peak", "service.s.capacity"]
        {
            assert!(shown.iter().any(|p| p == path), "{path} in {shown:?}");
        }
    }

    #[test]
    fn an_unstated_burst_has_no_figure_and_one_that_fits_leaves_nothing() {
        assert!(figures("", "").is_empty());
        for burst in ["burst = { ratio = 1, length = \"10s\" }", "burst = { ratio = 3, length = \"0s\" }"] {
            let all = figures(burst, "");
            assert_eq!(number(&all, "service.s", "backlog"), Some(0.0), "{burst}");
            assert_eq!(number(&all, "service.s", "drain"), None, "{burst}");
        }
    }

    #[test]
    fn a_peak_above_capacity_never_drains() {
        let all = figures(STATED, "[workload.y]\nentry_service = \"s\"\nrate_peak = \"500/s\"\n");
        // Only x bursts: 500 + 3 x 600.
        assert_eq!(number(&all, "service.s", "rate"), Some(2300.0));
        let drain = all.iter().find(|f| f.part == "drain").unwrap();
        assert!(matches!(&drain.amount, Amount::Undefined(why) if why.contains("never drains")), "{drain:?}");
    }

    #[test]
    fn a_token_bucket_says_what_it_needs_and_turns_away() {
        let all = figures(STATED, "[limiter.l]\non = \"s\"\nkind = \"token_bucket\"\nlimit = \"900/s\"\n");
        let of = |part| number(&all, "service.s", part);
        assert_eq!((of("tokens"), of("away"), of("backlog")), (Some(9000.0), Some(0.5), Some(0.0)));
        let tokens = all.iter().find(|f| f.part == "tokens").unwrap();
        assert!(tokens.remark.as_deref().unwrap_or_default().contains("refilled 30s after the burst"), "{tokens:?}");
    }

    #[test]
    fn a_concurrency_limit_holds_what_has_a_place() {
        let all = figures(STATED, "[limiter.l]\non = \"s\"\nkind = \"fixed_concurrency\"\nlimit = 1012\n");
        // 12 slots are in use at the peak; 8,000 more requests arrive than complete, and 1,000 of them find a slot.
        let of = |part| number(&all, "service.s", part);
        assert_eq!((of("backlog"), of("tokens")), (Some(1000.0), None));
        assert!((of("away").unwrap() - 7000.0 / 18_000.0).abs() < 1e-12);
    }

    #[test]
    fn shedding_turns_away_from_its_threshold_on() {
        let all = figures(STATED, "[shed.s]\non = \"s\"\nkind = \"priority\"\nthreshold = \"90%\"\n");
        let of = |part| number(&all, "service.s", part);
        assert_eq!((of("away"), of("backlog"), of("wait")), (Some(0.5), Some(0.0), None));
        let all = figures(STATED, "[shed.s]\non = \"s\"\nkind = \"none\"\n");
        assert_eq!(number(&all, "service.s", "away"), None);
    }

    #[test]
    fn a_queue_is_compared_with_its_bound() {
        let queue = "[queue.q]\non = \"t\"\nbound = 2000\nrate_out = \"1500/s\"\nmax_age = \"1s\"\n";
        let all = figures(STATED, queue);
        let backlog = all.iter().find(|f| f.part == "backlog" && f.at.to_string() == "queue.q").unwrap();
        assert_eq!(backlog.amount, Amount::Count(3000.0));
        assert!(backlog.distance().unwrap() > 0.0, "3,000 do not fit in 2,000");
        assert_eq!(number(&all, "queue.q", "wait"), Some(2000.0));
    }
}
