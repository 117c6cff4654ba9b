//! Whether the design can meet each objective, with the reason. Compares existing numbers with the target and computes
//! none.

use super::availability::needed;
use super::distance::between;
use super::fact::FieldRef;
use super::facts::{SloView, WorkloadView};
use super::figure::{Amount, Figure, show_availability, show_ms, show_short};
use super::needs::dependencies;
use super::provenance::Provenance;
use super::resolved::System;
use crate::brief::Span;
use crate::brief::{Sli, units::Quantity};
use crate::formulas::failover::YEAR_MS;
use crate::system::Known;
use crate::system::facts::ServiceView;

/// The verdict on an objective.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// The numbers meet it, under their assumptions.
    Achievable,
    /// The numbers miss it.
    NotAchievable,
    /// A required input is not stated, or no formula applies.
    Unknown,
}

impl Verdict {
    /// The words on screen and in JSON.
    pub fn words(self) -> &'static str {
        match self {
            Self::Achievable => "achievable",
            Self::NotAchievable => "not reachable",
            Self::Unknown => "unknown",
        }
    }
}

/// An objective and the design's verdict on it.
#[derive(Debug, Clone, PartialEq)]
pub struct Achievable {
    /// The objective.
    pub slo: FieldRef,
    /// The value that the design achieves, if a number applies.
    pub gives: Option<Given>,
    /// Whether it is met.
    pub verdict: Verdict,
    /// Why, in one line.
    pub cause: String,
    /// The inputs of the verdict.
    pub trace: Provenance,
}

/// The value that a design achieves: "99.79%", "at least 85ms".
#[derive(Debug, Clone, PartialEq)]
pub struct Given {
    /// The prefix of the value.
    before: &'static str,
    value: String,
}

impl Given {
    fn exactly(value: String) -> Self {
        Self { before: "", value }
    }

    /// The value as text, marked `~` if it is based on a default.
    pub fn words(&self, assumed: bool) -> String {
        format!("{}{}{}", self.before, if assumed { "~" } else { "" }, self.value)
    }
}

/// Every objective of a brief against its numbers.
pub fn achievable(w: &System<'_>, figures: &[Figure]) -> Vec<Achievable> {
    // A large brief has thousands of numbers, and each objective needs only a few.
    let bearing: Vec<&Figure> = figures.iter().filter(|f| BEARING.contains(&f.id)).collect();
    w.slos()
        .map(|s| {
            let mut trace = w.trace();
            let (verdict, gives, cause) = judge(w, &s, &bearing, &mut trace);
            Achievable { slo: s.at, gives, verdict, cause, trace }
        })
        .collect()
}

/// The numbers that are relevant to an objective.
const BEARING: [&str; 6] = ["D03", "D04", "D12", "D17", "D30", "D55"];

type Judgement = (Verdict, Option<Given>, String);

fn unknown(why: impl Into<String>) -> Judgement {
    (Verdict::Unknown, None, why.into())
}

fn judge(w: &System<'_>, s: &SloView<'_>, figures: &[&Figure], t: &mut Provenance) -> Judgement {
    let Some(x) = s.stated().workload().as_ref().and_then(|id| w.workload(id)) else {
        return unknown("its workload is not stated");
    };
    let Some(objective) = t.num(s.objective()) else { return unknown("the objective is not stated") };
    match *s.stated().sli() {
        None | Some(Sli::Availability) => availability(w, &x, objective, figures, t),
        Some(Sli::Latency) => latency(w, s, &x, objective, figures, t),
        Some(Sli::Freshness) => freshness(s, &x, figures, t),
        Some(Sli::Durability) => durability(&x, objective, figures, t),
        Some(Sli::QueueAge) => queue_age(w, s, &x, figures, t),
        Some(Sli::Correctness | Sli::Throughput | Sli::Convergence) => unknown("no formula available: measure it"),
    }
}

fn find<'a>(figures: &[&'a Figure], id: &str, part: &str, at: &FieldRef) -> Option<&'a Figure> {
    figures.iter().copied().find(|f| f.id == id && f.part == part && f.at == *at)
}

fn availability(
    w: &System<'_>,
    x: &WorkloadView<'_>,
    objective: f64,
    figures: &[&Figure],
    t: &mut Provenance,
) -> Judgement {
    let Some(f) = find(figures, "D04", "", &x.at) else {
        return unknown(format!(
            "the dependencies of {} are not known: state its entry service and the services it calls",
            x.id
        ));
    };
    let Amount::Availability { up, down } = f.amount else {
        // The known dependencies alone may already miss the objective.
        if let Some(most) = find(figures, "D04", "known", &x.at)
            && let Amount::Availability { up, down } = most.amount
            && down > (1.0 - objective) * (1.0 + 1e-9)
        {
            t.extend(&most.trace);
            let given = Given { before: "at most ", value: show_availability(up, down) };
            return (Verdict::NotAchievable, Some(given), format!("based on the known parts; {}", f.amount));
        }
        return unknown(f.amount.to_string());
    };
    t.extend(&f.trace);
    let mut failover = 0.0;
    for d in x.datasets().value.unwrap_or_default() {
        let at = FieldRef::entity("dataset", &d.id);
        if let Some(c) = find(figures, "D03", "year", &at)
            && let Amount::Ms(ms) = c.amount
        {
            t.extend(&c.trace);
            failover += ms / YEAR_MS;
        }
    }
    let allowed = 1.0 - objective;
    let total = down + failover;
    let remark = f.remark.as_deref().map(|r| r.split("; ").next().unwrap_or(r)).unwrap_or_default();
    let has = Some(Given::exactly(show_availability(up, down)));
    if total > allowed * (1.0 + 1e-9)
        && let Some(needed) = needed(w, x, objective + failover)
    {
        return (Verdict::Unknown, has, needed);
    }
    // Tolerate floating-point rounding.
    if total <= allowed * (1.0 + 1e-9) {
        let spent = show_short(total / allowed * 100.0);
        (Verdict::Achievable, has, format!("dependencies and failovers use {spent}% of the budget"))
    } else if down <= allowed {
        let lost = show_ms(failover * YEAR_MS);
        (Verdict::NotAchievable, has, format!("without failovers, which add {lost} per year"))
    } else {
        (Verdict::NotAchievable, has, remark.to_owned())
    }
}

/// The latency of an entry service that decides an objective: its level, its name and its value.
pub(crate) fn percentile_for(entry: &ServiceView<'_>, objective: f64) -> (f64, &'static str, Known<Span>) {
    if objective <= 0.99 { (0.99, "p99", entry.latency_p99()) } else { (0.999, "p99.9", entry.latency_p999()) }
}

/// Compares a latency objective with the minimum latency of a request and the sum of its tail latencies.
fn latency(
    w: &System<'_>,
    s: &SloView<'_>,
    x: &WorkloadView<'_>,
    objective: f64,
    figures: &[&Figure],
    t: &mut Provenance,
) -> Judgement {
    let Some(threshold) = t.num(s.threshold()) else { return unknown("the threshold is not stated") };
    let Some(needs) = dependencies(w, x) else { return unknown(format!("the entry of {} is not stated", x.id)) };
    // The stated latency of the entry service does not depend on the inputs of the lower bound.
    let mut rests = Provenance::new();
    let mut floor = 0.0;
    let mut from = String::new();
    if let (Some(region), Some(placed)) = (rests.take(x.main_region()), needs.services[0].service.placement().value) {
        let zones = w.zones_of(&placed);
        let near = zones.iter().map(|z| between(w, &format!("{region}/"), z, &mut Provenance::new()).p50);
        floor = near.fold(f64::INFINITY, f64::min);
        floor = if floor.is_finite() { floor } else { 0.0 };
        from = format!("the call path to {} takes {}", needs.services[0].service.id, show_ms(floor));
    }
    // A commit counts when more requests write than may be slow.
    let writes = x.mix_writes().value.map_or(0.0, crate::brief::Fraction::get);
    let mut commit: Option<(f64, &str)> = None;
    for (place, _) in needs.datasets.iter().filter(|(_, share)| writes * share > 1.0 - objective) {
        let Some((id, _)) = w.stated().dataset().get_index(*place) else { continue };
        if let Some(f) = find(figures, "D12", "commit", &FieldRef::entity("dataset", id))
            && let Amount::Ms(ms) = f.amount
        {
            rests.extend(&f.trace);
            if commit.is_none_or(|(most, _)| ms > most) {
                commit = Some((ms, id));
            }
        }
    }
    if let Some((ms, id)) = commit {
        floor += ms;
        let commit = format!("a commit of {id} {}", show_ms(ms));
        from = if from.is_empty() { format!("{commit} alone") } else { format!("{from}, {commit}") };
    }
    let least = Some(Given { before: "at least ", value: show_ms(floor) });
    if floor > threshold {
        t.extend(&rests);
        return (Verdict::NotAchievable, least, from);
    }
    // Latency is measured at the caller, so that of the entry service includes its dependencies.
    for need in &needs.services {
        let p99 = need.service.latency_p99();
        let Some(ms) = p99.value.map(Quantity::get).filter(|ms| *ms > threshold) else { continue };
        if objective >= 0.99 && need.share >= 1.0 {
            t.take(p99);
            let given = Given { before: "a p99 of at least ", value: show_ms(ms) };
            return (Verdict::NotAchievable, Some(given), format!("the p99 of {} alone", need.service.id));
        }
    }
    let entry = &needs.services[0].service;
    let (level, name, latency) = percentile_for(entry, objective);
    let Some(ms) = t.num(latency) else {
        t.extend(&rests);
        return (Verdict::Unknown, least, format!("no {name} is stated for {}", entry.id));
    };
    let verdict = match ms <= threshold {
        true if objective <= level => Verdict::Achievable,
        false if objective >= level => Verdict::NotAchievable,
        _ => Verdict::Unknown,
    };
    (verdict, Some(Given::exactly(show_ms(ms))), format!("the {name} of {}", entry.id))
}

fn freshness(s: &SloView<'_>, x: &WorkloadView<'_>, figures: &[&Figure], t: &mut Provenance) -> Judgement {
    let Some(threshold) = t.num(s.threshold()) else { return unknown("the threshold is not stated") };
    let mut oldest: Option<(f64, String)> = None;
    for d in x.datasets().value.unwrap_or_default() {
        let at = FieldRef::entity("dataset", &d.id);
        let Some(f) = find(figures, "D55", "", &at) else { continue };
        t.extend(&f.trace);
        match f.amount {
            Amount::Ms(ms) if oldest.as_ref().is_none_or(|(most, _)| ms > *most) => {
                oldest = Some((ms, d.id.to_string()));
            }
            Amount::Ms(_) => {}
            _ => return (Verdict::NotAchievable, None, format!("a follower of {}: {}", d.id, f.amount)),
        }
    }
    match oldest {
        Some((ms, id)) => {
            let verdict = if ms > threshold { Verdict::NotAchievable } else { Verdict::Achievable };
            (verdict, Some(Given::exactly(show_ms(ms))), format!("currently a follower of {id} can lag by"))
        }
        None => unknown("the lag of the replica that serves reads is not stated"),
    }
}

fn durability(x: &WorkloadView<'_>, objective: f64, figures: &[&Figure], t: &mut Provenance) -> Judgement {
    let mut worst: Option<(f64, String)> = None;
    for d in x.datasets().value.unwrap_or_default() {
        if let Some(f) = find(figures, "D17", "object", &FieldRef::entity("dataset", &d.id))
            && let Amount::Share(p) = f.amount
        {
            t.extend(&f.trace);
            if worst.as_ref().is_none_or(|(most, _)| p > *most) {
                worst = Some((p, d.id.to_string()));
            }
        }
    }
    match worst {
        None => unknown("no failure mode that loses single replicas is listed"),
        Some((p, id)) => {
            let verdict = if p > 1.0 - objective { Verdict::NotAchievable } else { Verdict::Achievable };
            let lost = format!("{}% lost per year", show_short(p * 100.0));
            (verdict, Some(Given::exactly(lost)), format!("an object of {id}, if replicas fail independently"))
        }
    }
}

fn queue_age(
    w: &System<'_>,
    s: &SloView<'_>,
    x: &WorkloadView<'_>,
    figures: &[&Figure],
    t: &mut Provenance,
) -> Judgement {
    let Some(threshold) = t.num(s.threshold()) else { return unknown("the threshold is not stated") };
    let place = w.stated().workload().get_index_of(x.id).unwrap_or(usize::MAX);
    let mut found = None;
    for q in w.queues() {
        let on = q.stated().on().as_ref().and_then(|on| w.service(on).or_else(|| w.call(on)?.callee()));
        if !on.is_some_and(|service| w.graph.reaches(place, service.id)) {
            continue;
        }
        if let Some(f) = find(figures, "D30", "wait", &q.at)
            && let Amount::Ms(ms) = f.amount
        {
            t.extend(&f.trace);
            if ms > threshold {
                let cause = format!("the wait in {} when it is full", q.id);
                return (Verdict::NotAchievable, Some(Given::exactly(show_ms(ms))), cause);
            }
            found = Some((q.id.to_string(), ms));
        }
    }
    match found {
        Some((id, ms)) => {
            (Verdict::Achievable, Some(Given::exactly(show_ms(ms))), format!("the wait in {id} when it is full"))
        }
        None => unknown("no queue on its path has a bound and a service rate"),
    }
}
