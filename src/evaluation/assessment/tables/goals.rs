//! The table of goals: each promise as a target, with its state and the reason for that.

use crate::evaluation::numbers::dependencies;
use crate::evaluation::numbers::failover::leader_search_ms;
use crate::evaluation::numbers::latency::access::Times;
use crate::evaluation::numbers::outcome::{
    Event, Outcome, Writes, cases, is_promoted_by_hand, pause_in_words, search_in_words,
};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Model, rediscovery};
use crate::evaluation::numbers::sizing::{Row, sizing};
use crate::evaluation::promises::{Promise, Promises, State, tolerated_event};
use crate::evaluation::rules::PromiseKind as Kind;
use crate::evaluation::rules::dismissed::is_row_dismissed;
use crate::model::brief::field_names::fields_in_words;
use crate::order::Order;
use crate::text::number::{percent, show_number, whole_percent};

/// Evidence of more words for a broken promise does not fit in a cell, and is left to the finding.
const LONGEST_EVIDENCE: usize = 22;

#[derive(Debug)]
pub(crate) struct Goal<'a> {
    pub heading: Heading,
    pub target: Phrase,
    /// It follows the state: the evidence, or the conditions of an open promise. May be empty.
    pub reason: Phrase,
    /// Whether it is open for want of the capacities that the table of capacity asks for.
    pub needs_capacity: bool,
    pub promise: &'a Promise,
}

impl Goal<'_> {
    pub fn state(&self) -> State {
        self.promise.state
    }

    pub fn kind(&self) -> Kind {
        self.promise.kind
    }

    /// Whether the author has stated it as a goal. The others follow from a load, a key or a transaction.
    pub fn is_stated(&self) -> bool {
        !matches!(self.kind(), Kind::Load | Kind::Once | Kind::Atomicity | Kind::Check)
    }
}

/// The first cell of a goal, in the order of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Heading {
    PeakLoad,
    Availability,
    Latency,
    Freshness,
    Objective,
    Consistency,
    Survives,
    DataLoss,
    Recovery,
    Invariant,
    NoDuplicates,
    Lock,
    Atomicity,
    Residency,
    Move,
    Limit,
}

impl Heading {
    fn of(promise: &Promise, w: &System<'_>) -> Self {
        match promise.kind {
            Kind::Load => Self::PeakLoad,
            Kind::Objective => match w.slo(promise.at.name()).and_then(|slo| slo.sli().value) {
                Some(Sli::Availability) | None => Self::Availability,
                Some(Sli::Latency) => Self::Latency,
                Some(Sli::Freshness | Sli::QueueAge) => Self::Freshness,
                Some(_) => Self::Objective,
            },
            Kind::Consistency | Kind::Staleness => Self::Consistency,
            Kind::NoLoss => Self::DataLoss,
            Kind::Recovery => Self::Recovery,
            Kind::Invariant => Self::Invariant,
            Kind::Once => Self::NoDuplicates,
            Kind::Exclusion => Self::Lock,
            Kind::Atomicity => Self::Atomicity,
            Kind::Residency => Self::Residency,
            Kind::Move => Self::Move,
            Kind::Check => Self::Limit,
            _ => Self::Survives,
        }
    }

    pub fn words(self) -> &'static str {
        match self {
            Self::PeakLoad => "Peak load",
            Self::Availability => "Availability",
            Self::Latency => "Latency",
            Self::Freshness => "Freshness",
            Self::Objective => "Objective",
            Self::Consistency => "Consistency",
            Self::Survives => "Survives",
            Self::DataLoss => "Data loss",
            Self::Recovery => "Recovery",
            Self::Invariant => "Invariant",
            Self::NoDuplicates => "No duplicates",
            Self::Lock => "Lock",
            Self::Atomicity => "Atomicity",
            Self::Residency => "Residency",
            Self::Move => "Move",
            Self::Limit => "Limit",
        }
    }
}

pub(crate) fn goals<'a>(w: &System<'_>, figures: &[Figure], promises: &'a Promises) -> Vec<Goal<'a>> {
    let mut sorted: Vec<&Promise> = promises.all().iter().collect_vec();
    sorted.order_by_cached_key(|promise| Heading::of(promise, w) as u8);
    let mut all = Vec::new();
    for promise in sorted {
        let (reason, needs_capacity) = reason(w, figures, promise);
        all.push(Goal {
            heading: Heading::of(promise, w),
            target: target(w, promise),
            reason,
            needs_capacity,
            promise,
        });
    }
    all
}

fn target(w: &System<'_>, promise: &Promise) -> Phrase {
    let own = match promise.at.kind {
        "workload" => w.workload(promise.at.name()).and_then(|x| load(&x)),
        "slo" => w.slo(promise.at.name()).and_then(|slo| objective(&slo)),
        "failure" => w.failure(promise.at.name()).map(|failure| tolerated_event(&failure)),
        _ if promise.kind == Kind::Invariant => Some(phrase!("\"{}\"", promise.text.without_details())),
        _ => None,
    };
    own.unwrap_or_else(|| promise.text.clone())
}

/// " for `checkout`", where there are several workloads.
fn for_workload(w: &System<'_>, id: &str) -> Phrase {
    if w.stated().workload().len() > 1 { phrase!(" for `{id}`") } else { Phrase::new() }
}

/// "20000 requests/s of 1 kB, 80% reads; mean 15000/s".
fn load(x: &WorkloadView<'_>) -> Option<Phrase> {
    let stated = x.stated();
    let peak = (*stated.rate_peak())?;
    let noun = if peak.number() == 1.0 { "request" } else { "requests" };
    let mut text = phrase!("{} {noun}{}", show_number(peak.number()), peak.suffix());
    text.extend(stated.req_bytes().as_ref().and_then(|size| size.p50).map(|size| phrase!(" of {size}")));
    text += &for_workload(x.system(), x.id);
    let reads = stated.mix().as_ref().and_then(|mix| mix.read).filter(|reads| reads.get() > 0.0 && reads.get() < 1.0);
    text.extend(reads.map(|reads| phrase!(", {} reads", percent(reads.get()))));
    if let Some(mean) = stated.rate_avg().filter(|mean| *mean != peak) {
        let number = if mean.number() >= 1000.0 { mean.number().round() } else { mean.number() };
        text += &phrase!(", mean {}{}", show_number(number), mean.suffix());
    }
    let hot = crate::evaluation::numbers::served::hot_share(std::iter::once(x.clone()));
    text.extend((hot >= 0.01).then(|| phrase!(", {} for one key", percent(crate::text::number::rounded(hot, 2)))));
    if let Some(Burst { ratio: Some(ratio), length: Some(length), .. }) = stated.burst() {
        text += &if *ratio > 1.0 {
            phrase!(", bursts of {} times that for {length}", show_short(*ratio))
        } else {
            phrase!(", with peaks of {length}")
        };
    }
    text.extend(stated.growth().map(|growth| phrase!(", growing by {} a year", percent(growth.get()))));
    if let Some(regions) = stated.client_regions().as_ref().filter(|regions| regions.0.len() > 1) {
        let shares = regions.0.iter().map(|(region, share)| phrase!("{} from `{region}`", percent(share.get())));
        text += &phrase!("; {}", Phrase::listed(shares, 4));
    }
    Some(text)
}

fn objective(slo: &SloView<'_>) -> Option<Phrase> {
    let (share, limit) = ((*slo.stated().objective())?, *slo.stated().threshold());
    let of = slo.stated().workload().as_ref().map_or_else(Phrase::new, |id| for_workload(slo.system(), id));
    Some(match (slo.sli().value?, limit) {
        (Sli::Availability, _) => {
            let window = slo.window().value?;
            phrase!("{share}{of}, or {} in {window}", show_ms((1.0 - share.get()) * window.get()))
        }
        (Sli::Latency, Some(limit)) => phrase!("{share} of the requests{of} within {limit}"),
        (Sli::Freshness, Some(limit)) => phrase!("{share} of the writes{of} are processed and visible within {limit}"),
        (Sli::QueueAge, Some(limit)) => phrase!("{share} of the messages{of} wait at most {limit}"),
        _ => return None,
    })
}

/// Whether a field states the supply that a row of the table of capacity asks for.
fn is_supply(field: &FieldRef) -> bool {
    matches!(field.field, "capacity" | "instance_capacity" | "node_capacity" | "util_peak" | "rate_out")
        || field.field.starts_with("partitioning.shard_cap")
}

/// The reason for the state of a promise, and whether it needs the table of capacity.
fn reason(w: &System<'_>, figures: &[Figure], promise: &Promise) -> (Phrase, bool) {
    if promise.withdrawn.is_some() {
        return (Phrase::new(), false);
    }
    let mut sentences = Vec::new();
    let (supplies, others): (Vec<FieldRef>, Vec<FieldRef>) =
        promise.waits_for.iter().partition(|field| is_supply(field));
    let needs_capacity = promise.state == State::Open && !supplies.is_empty() && !sizing(w).rows.is_empty();
    let mut others = if needs_capacity { others } else { promise.waits_for.clone() };
    // The share of a phase is stated, but no calculation divides the requests by it.
    others.retain(|field| field.kind != "phase" || !w.written().as_filed().has(&field.to_string()));
    match promise.state {
        State::Broken => {
            let reason = promise.evidence.without_details();
            let is_short = reason.split(' ').count() <= LONGEST_EVIDENCE || promise.findings.is_empty();
            return (if is_short { reason } else { Phrase::new() }, false);
        }
        State::Kept => {
            let lacks_restore = |row: &Row| row.doubt == Some(promise.at.field("backup.restore_time"));
            let is_partial = promise.kind == Kind::Recovery && sizing(w).rows.iter().any(lacks_restore);
            return (kept(&promise.evidence) + if is_partial { "; a restore is not counted" } else { "" }, false);
        }
        State::Open if promise.kind == Kind::Invariant && promise.at.kind == "dataset" && !others.is_empty() => {
            sentences.push(phrase!("write its steps as a flow to check it"));
        }
        State::Open if needs_capacity => {
            sentences.extend(quorums_hold(w, promise));
            sentences.extend((!others.is_empty()).then(|| not_stated(w, &others)));
        }
        State::Open if !promise.conditions.is_empty() => {
            sentences.push(phrase!("it holds only if {}", Phrase::join(&promise.conditions, "and")));
        }
        State::Open if !others.is_empty() => sentences.push(not_stated(w, &others)),
        State::Open | State::NotChecked => sentences.push(promise.evidence.clone()),
    }
    if let Some(known) =
        w.slo(promise.at.name()).filter(|slo| slo.at == promise.at).map(|slo| about_objective(&slo, figures))
    {
        // A condition that only repeats the target gives room to the facts.
        let is_timed = Heading::of(promise, w) != Heading::Availability;
        let names_gap = promise.state == State::Open && promise.waits_for.is_empty() && promise.conditions.is_empty();
        if !names_gap && (!known.is_empty() || is_timed && (others.is_empty() || !promise.conditions.is_empty())) {
            sentences.clear();
        }
        // The gap of an objective on the age of messages has the wait in it.
        let repeats_wait = names_gap && sizing(w).rows.iter().any(|row| row.misses(&promise.at));
        sentences.extend(known.into_iter().filter(|_| !repeats_wait));
    }
    let mut sentences = sentences.into_iter();
    let first = sentences.next().unwrap_or_default();
    (sentences.fold(first, |text, next| phrase!("{text}. {}", next.capitalised())), needs_capacity)
}

fn not_stated(w: &System<'_>, fields: &[FieldRef]) -> Phrase {
    // A placement can name fewer zones than there are replicas.
    let is_partial = fields.iter().any(|field| w.written().has(&field.to_string()));
    let in_full = if is_partial { " in full" } else { "" };
    phrase!("it depends on {}, which the brief does not state{in_full}", fields_in_words(fields))
}

/// The evidence without the bounds of a model check, which the record has.
fn kept(evidence: &Phrase) -> Phrase {
    let plain = evidence.without_details();
    if plain.is_empty() { "a model check of its replication finds no violation".into() } else { plain }
}

/// The words for stores that all take writes in a tolerated failure, if stated values show that and some count replicas.
fn quorums_hold(w: &System<'_>, promise: &Promise) -> Option<Phrase> {
    let datasets: Vec<DatasetView<'_>> = w.datasets().filter(|d| !d.is_cache()).collect_vec();
    let of_dataset = |d| cases(d).iter().filter(|case| case.failure == promise.at).map(move |case| (d, &case.outcome));
    let outcomes: Vec<(&DatasetView<'_>, &Outcome)> = datasets.iter().flat_map(of_dataset).collect_vec();
    let goes_on = |outcome: &Outcome| {
        outcome.inputs.is_proven() && matches!(outcome.writes, Writes::Continue | Writes::AfterFailover)
    };
    (outcomes.iter().any(|(_, own)| own.left.is_some()) && outcomes.iter().all(|(_, own)| goes_on(own)))
        .then_some(())?;
    let pauses = outcomes.iter().filter(|(_, own)| own.writes == Writes::AfterFailover);
    let pauses = pauses.map(|(d, own)| {
        let search = if own.is_of_region {
            rediscovery(w, &mut Provenance::new())
        } else {
            leader_search_ms(d, &mut Provenance::new())
        };
        (d, own.longest_pause(d).map(|ms| ms + search))
    });
    // A time that is not known can be the longest.
    let longest = pauses.max_by(|a, b| a.1.unwrap_or(f64::INFINITY).total_cmp(&b.1.unwrap_or(f64::INFINITY)));
    Some(match longest {
        None => phrase!("the quorums hold"),
        Some((d, None)) => phrase!("{} goes on after a failover", d.id),
        Some((d, Some(ms))) => {
            let is_accepted = matches!(d.stated().rto(), Some(Or::A(rto)) if ms <= rto.get());
            let accepted = if is_accepted { ", which its RTO allows" } else { "" };
            phrase!("{} goes on after a failover of {}{accepted}", d.id, pause_in_words(d, ms))
        }
    })
}

/// The stated facts that bear on an objective which is not calculated.
fn about_objective(slo: &SloView<'_>, figures: &[Figure]) -> Vec<Phrase> {
    let w = slo.system();
    let (Some(x), Some(share)) =
        (slo.stated().workload().as_ref().and_then(|id| w.workload(id)), *slo.stated().objective())
    else {
        return Vec::new();
    };
    let (model, parts) = (Model::of(w), &w.network().parts);
    let needed = || (0..parts.len()).filter(|part| model.needs(&x.at, *part));
    let stores =
        || w.datasets().filter(|d| needed().any(|part| parts[part].id == d.at.id && parts[part].kind != "service"));
    let mut facts = Vec::new();
    match (slo.sli().value, *slo.stated().threshold()) {
        (Some(Sli::Availability), _) => {
            let names: indexmap::IndexSet<&Name> =
                needed().map(|part| parts[model.holder(part).unwrap_or(part)].name()).collect();
            facts.extend(
                (names.len() > 1).then(|| phrase!("the outages of {} share this budget", Phrase::listed(names, 7))),
            );
            let manual = stores().find(|d| d.replication().is_described() && is_promoted_by_hand(d));
            facts.extend(manual.map(|d| phrase!("a failover of {} waits for a person", d.id)));
            let pause = |d| Some((Outcome::of(&d, &Event::Machines(1)).longest_pause(&d)?, d));
            let longest = stores()
                .filter(|d| d.replication().is_described())
                .filter_map(pause)
                .max_by(|a, b| a.0.total_cmp(&b.0));
            facts.extend(longest.map(|(ms, d)| {
                let used = slo
                    .window()
                    .value
                    .map(|window| ms / ((1.0 - share.get()) * window.get()))
                    .filter(|used| used.is_finite() && search_in_words(&d).is_empty());
                let used = used.map_or_else(Phrase::new, |used| {
                    phrase!(", or {} of that time", percent(crate::text::number::rounded(used, 2)))
                });
                phrase!("a failover of {} takes {}{}{used}", d.id, pause_in_words(&d, ms), search_in_words(&d))
            }));
        }
        (Some(Sli::Latency), Some(limit)) => {
            let providers =
                dependencies(w, &x).into_iter().flat_map(|all| all.services).filter(|need| need.service.is_external());
            let (allowed, shares) = (1.0 - share.get(), providers.map(|need| (need.share, need.service.id)));
            // Every request that calls a provider is at least as slow as that call.
            if let Some((calling, provider)) =
                shares.filter(|(calling, _)| *calling > allowed && *calling < 1.0).max_by(|a, b| a.0.total_cmp(&b.0))
            {
                facts.push(phrase!(
                    "{} of the requests call {provider}, so it is missed if over {} of these calls exceed {limit}",
                    percent(calling),
                    whole_percent(allowed / calling)
                ));
            }
            facts.extend(stores().filter_map(|d| between_regions(&d, figures)).take(1));
        }
        _ => {
            let waits = sizing(w).rows.iter().filter(|row| row.field == slo.at.field("threshold"));
            let waits = waits.filter(|row| row.need.is_some() && !is_row_dismissed(w, row));
            facts.extend(waits.map(|row| phrase!("for {}, the {} is {}", row.name(), row.subject, row.cells()[1])));
        }
    }
    facts
}

/// The share of the distance between regions in a write.
fn between_regions(d: &DatasetView<'_>, figures: &[Figure]) -> Option<Phrase> {
    let (r, trip) = (d.replication(), super::longest_round_trip(d.system())?);
    let smallest = super::replicas_by_region(d).into_values().min().filter(|_| r.spans_regions())?;
    if r.counts_in_region() && r.w().value.max(r.r().value) <= Some(smallest) {
        return Some(phrase!("the local quorums of {} do not wait for the {trip} between regions", d.id));
    }
    let commit = figures.iter().find(|f| (f.id, f.part, f.at) == ("D12", "commit", d.at))?.amount.number()?;
    (commit > 0.2 * trip.get()).then_some(())?;
    let times: Vec<f64> = Times::by_region(d).into_iter().flatten().map(|own| own.write_ms).collect_vec();
    let [least, most] =
        [f64::min, f64::max].map(|end| show_ms(times.iter().copied().reduce(end).unwrap_or(commit).round()));
    let time = if least == most { most } else { format!("{least} to {most}, depending on where it starts") };
    Some(phrase!("a write to {} waits for another region, and takes about {time}", d.id))
}
