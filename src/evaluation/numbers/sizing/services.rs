//! The requests that each instance of a service has to handle, and the calls that a provider has to accept.

use super::cases::{Case, Cases, Kind};
use super::measure::{Measure, number, rate, to_digits};
use super::row::{Relief, Resource, Row, Weight};
use super::{Member, Subject};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Gate, Unit, hot_share, losses};
use crate::model::system::consumers::Bottleneck;
use crate::model::system::load::exceeds;
use crate::text::number::whole_percent;
use crate::text::{agree, count, plural};

/// The partitions that the instances of a consumer divide among them.
#[derive(Debug, Clone, Copy)]
pub(super) struct Partitions {
    pub count: f64,
    /// The share of the messages that have the most frequent key.
    pub hot: f64,
}

impl Partitions {
    /// `part` is the queue or its consumer.
    pub fn of(cases: &Cases<'_>, part: usize, q: &QueueView<'_>) -> Option<Self> {
        let (_, count) = q.parallelism().into_iter().find(|(by, _)| *by == Bottleneck::Partitions)?;
        let is_salted = q.topic().is_some_and(|d| *d.partitioning().stated().hot_key() == Some(HotKey::Salt));
        let has_keys = *q.stated().ordering() != Some(QueueOrdering::None) && !is_salted;
        Some(Self { count: count.value? as f64, hot: if has_keys { hot_share(cases.workloads(part)) } else { 0.0 } })
    }

    /// The most that one of so many instances reads.
    pub fn most_of(self, instances: f64) -> f64 {
        (self.count / instances.round().max(1.0)).ceil()
    }

    /// The share of the messages in so many partitions, of which one is the busiest.
    pub fn share(self, partitions: f64) -> f64 {
        self.hot + (1.0 - self.hot) * partitions / self.count
    }
}

/// The equal units that share the load of a service: its instances, else its stated places.
fn units(s: &ServiceView<'_>) -> Option<(f64, Member)> {
    if s.has_one_active() {
        return Some((1.0, Member::ActiveInstance));
    }
    if let Some(replicas) = s.stated().replicas().filter(|_| !s.is_external()) {
        return Some((replicas as f64, Member::Instance));
    }
    let zones = if s.stated().sites().is_some() { s.serving_zones(&[]) } else { s.zones(&mut Provenance::new()) };
    let zones = zones.filter(|zones| s.stated().placement().is_some() && zones.len() > 1)?;
    let regions: foldhash::HashSet<&str> = zones.iter().map(|zone| region_of(zone)).collect();
    Some((zones.len() as f64, if regions.len() == zones.len() { Member::Region } else { Member::Zone }))
}

/// Whether a service has to process all its load in a case.
fn counts(cases: &Cases<'_>, case: &Case, part: usize, is_consumer: bool) -> bool {
    if is_consumer { case.world.load <= 1.0 } else { !case.allows_rejection() || !cases.model.sheds(part) }
}

/// The rate that all instances handle, with the field that states it.
fn supply(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>, t: &mut Provenance) -> Option<(f64, FieldRef)> {
    let (stated, usual) = (s.stated(), cases.peak().parts[part].admitted * cases.model.imbalance(part));
    let own = stated.capacity().map(|_| {
        let field = if stated.instance_capacity().is_some() { "instance_capacity" } else { "capacity" };
        (t.num(s.capacity()).unwrap_or(0.0), s.at.field(field))
    });
    let by_use = stated.util_peak().filter(|used| used.get() > 0.0).map(|used| {
        t.take(s.util_peak());
        (usual / used.get(), s.at.field("util_peak"))
    });
    let of_queue = cases.only_inbox(part).and_then(|q| q.throughput_of(s)).map(|found| {
        t.mention_all(&found.trace);
        // Instances beyond the partitions are idle, and add nothing to the rate of the queue.
        let working =
            found.active.filter(|active| active.by != Bottleneck::Consumers).map(|active| active.count as f64);
        let idle = working.zip(*stated.replicas()).map_or(1.0, |(working, all)| (all as f64 / working).max(1.0));
        (found.per_s * idle, found.at)
    });
    [own, by_use, of_queue].into_iter().flatten().min_by(|a, b| a.0.total_cmp(&b.0))
}

/// Whether only the partitions limit a consumer of which the share `left` runs. Idle threads then take over those of a
/// lost instance, and the row of the threads says whether they are enough.
fn has_spare_threads(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>, left: f64) -> bool {
    let rates = cases
        .only_inbox(part)
        .filter(|q| q.stated().consumers().is_none())
        .and_then(|q| q.throughput_of(s).zip(q.thread_rate()));
    rates.is_some_and(|(found, threads)| {
        s.load().capacity.is_none_or(|all| exceeds(all * left, found.per_s))
            && found.active.is_some_and(|active| active.by == Bottleneck::Partitions)
            && exceeds(threads.per_s, found.per_s)
    })
}

pub(super) fn requests(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>) -> Option<Row> {
    if s.is_external() {
        return of_provider(cases, part, s);
    }
    let (is_consumer, units) = (!cases.inboxes(part).is_empty(), units(s));
    let (all, member) = (units.map_or(1.0, |(all, _)| all), units.map(|(_, member)| member));
    let has_instances = matches!(member, Some(Member::Instance | Member::ActiveInstance));
    let partitions = cases.only_inbox(part).filter(|_| has_instances).and_then(|q| Partitions::of(cases, part, &q));
    let lacks_instances = |case: &Case| !has_instances && losses(&case.world, &s.at).1 > 0;
    let share = |left: f64| match partitions {
        Some(own) => own.share(own.most_of(all * left)),
        None => cases.model.imbalance(part) / (all * left),
    };
    let worst = cases.worst(|case| {
        let left = case.left(part).filter(|_| counts(cases, case, part, is_consumer) && !lacks_instances(case))?;
        if left < 1.0 && has_spare_threads(cases, part, s, left) {
            return None;
        }
        Some(case.demand.parts[part].admitted * share(left))
    })?;
    let (case, (mut trace, doubt)) = (worst.case, cases.inputs(part));
    let (left, load, has) = (case.left(part)?, case.demand.parts[part].admitted, supply(cases, part, s, &mut trace));
    s.stated().replicas().map(|_| trace.take(s.replicas()));
    let is_uneven = exceeds(share(left) * all * left, 1.0);
    let (subject, arithmetic) = match (member, partitions) {
        (None, _) if left < 1.0 => {
            (Subject::Plain("all instances"), phrase!("{} of them share {}", whole_percent(left), rate(load)))
        }
        (None, _) => (Subject::Plain("all instances"), phrase!("{} arrive", rate(load))),
        (Some(member), Some(own)) if is_uneven => {
            (Subject::Busiest(member), by_partitions(own, all * left, member.noun(), load))
        }
        (Some(member), _) if is_uneven => {
            let hot = (cases.model.imbalance(part) - 1.0) / (all - 1.0);
            let keyed =
                phrase!("{}, and one key has {} of that", sharing(all, left, member.noun(), load), whole_percent(hot));
            (Subject::Busiest(member), keyed)
        }
        (Some(member), _) if s.runs_on_standby(&losses(&case.world, &s.at).0) => {
            (Subject::Each(member), sharing(all * left, 1.0, &format!("standby {}", member.noun()), load))
        }
        (Some(member), _) => (Subject::Each(member), sharing(all, left, member.noun(), load)),
    };
    let field = s.at.field(if has_instances { "instance_capacity" } else { "capacity" });
    let doubt = doubt.or_else(|| cases.all.iter().any(lacks_instances).then(|| s.at.field("replicas")));
    let row = Row {
        units: all,
        doubt,
        trace,
        ..Row::new(s.at, Resource::Requests, subject, Measure::Rate, has.map_or(field, |(_, at)| at))
    };
    let mut row = row.needing(worst, has.map(|(per_s, _)| per_s / all), &arithmetic);
    if subject == Subject::Each(Member::Instance) && partitions.is_none() && row.field.field != "rate_out" {
        row.count_instances(all * left);
    }
    // Without this, the row would seem to misquote the stated capacity.
    if s.stated().capacity().is_some()
        && let Some(found) =
            cases.only_inbox(part).and_then(|q| q.throughput_of(s)).filter(|found| found.at == row.field)
        && let Some(active) = found.active
    {
        let (messages, each) = (count(active.count, "message"), show_ms(active.ms));
        row.remarks.push(phrase!("{messages} at a time / {each} = {}, below its stated capacity", rate(found.per_s)));
    }
    row.remarks.extend(longest_request(cases, part, s, row.need? * if has_instances { 1.0 } else { all }));
    if let Some((own, each)) = partitions.zip(row.has).filter(|(_, each)| *each > 0.0) {
        let used = whole_percent(load / (each * all * left));
        row.remarks.extend(is_uneven.then(|| phrase!("all instances together run at {used}")));
        // The rate of a queue already counts the partitions that an instance reads at once.
        if own.count > all && row.field.kind == "service" {
            row.remarks.push(phrase!(
                "with more instances, {} partitions allow {}",
                number(own.count),
                rate(each / own.share(1.0))
            ));
        }
    }
    // The capacity of a service is held against the peak, and the rate of a queue against the mean.
    let is_overloaded = has.is_some_and(|(per_s, at)| {
        at.kind == "service" && exceeds(cases.peak().parts[part].admitted, per_s * s.working_share())
    });
    if is_consumer && row.is_exceeded() && !is_overloaded {
        level(cases, part, &mut row);
    }
    // Waits grow without a bound at full utilisation.
    row.is_risk =
        !is_consumer && !row.is_exceeded() && row.usual.zip(row.has).is_some_and(|(usual, has)| !exceeds(has, usual));
    if !is_consumer && cases.all.iter().any(|case| !counts(cases, case, part, false)) {
        row.remarks.push(phrase!("it may shed the excess of a burst or of a degraded mode"));
    }
    if has_instances && partitions.is_none() {
        autoscale(cases, part, s, &mut row);
    }
    partitions.filter(|_| !row.is_exceeded()).and_then(|own| overloaded_consumer(cases, part, own, &row)).or(Some(row))
}

/// Each consumer of an instance reads whole partitions, so one can fall behind although its instance has room.
fn overloaded_consumer(cases: &Cases<'_>, part: usize, partitions: Partitions, instance: &Row) -> Option<Row> {
    let q = cases.only_inbox(part)?;
    let consumers = q.stated().consumers().map(|all| all as f64).filter(|all| *all > instance.units)?;
    let each = 1000.0 / q.throughput()?.active?.ms;
    let worst = cases.worst(|case| {
        let left = case.left(part).filter(|_| counts(cases, case, part, true))?;
        Some(case.demand.parts[part].admitted * partitions.share(partitions.most_of(consumers * left)))
    })?;
    let (running, load) = (consumers * worst.case.left(part)?, worst.case.demand.parts[part].admitted);
    // A partition that is too much by itself has its own row.
    (exceeds(worst.need, each) && !exceeds(load * partitions.share(1.0), each)).then_some(())?;
    let row =
        Row::new(instance.at, Resource::Requests, Subject::Busiest(Member::Consumer), Measure::Rate, q.consumers().at);
    let row = Row { units: consumers, doubt: instance.doubt, trace: instance.trace.clone(), ..row };
    let mut row = row.needing(worst, Some(each), by_partitions(partitions, running, "consumer", load));
    level(cases, part, &mut row);
    Some(row)
}

/// An autoscaler follows a load that grows slowly, and comes too late for a burst or a failure.
fn autoscale(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>, row: &mut Row) {
    let running = row.units;
    let most = s.stated().max_replicas().map(|most| most as f64).filter(|most| *most > running);
    let Some((most, each)) = most.zip(row.has) else { return };
    if !row.is_exceeded() {
        let Some(times) = row.runs_out_at else { return };
        if cases.model.scales_before(part, times * cases.peak().parts[part].admitted) {
            row.runs_out_at = Some(times * most / running);
        } else if let Some((usual, need)) = row.usual.zip(row.need) {
            let target = (100.0 * usual / need + 1e-9).floor();
            row.remarks.push(phrase!(
                "as the load grows, autoscaling keeps that room only with a target of at most {target}%"
            ));
        }
    } else if row.need_in(None) > row.has {
        row.remarks.push(phrase!("`replicas` counts the instances that run at the peak, also with autoscaling"));
    } else {
        let delay = s
            .scale_up_ms(&mut Provenance::new())
            .map_or_else(|| "only later".to_owned(), |ms| format!("after {}", show_ms(ms)));
        row.remarks.push(phrase!(
            "autoscaling reaches {} x {} = {} {delay}",
            number(most),
            rate(each),
            rate(most * each)
        ));
    }
}

/// "4 of 6 instances share 150/s".
fn sharing(all: f64, left: f64, noun: &str, load: f64) -> Phrase {
    let running = (all * left * 1e6).round() / 1e6;
    let units = if running < all {
        phrase!("{} of {} {}", number(running), number(all), plural(noun))
    } else {
        count(number(all), noun).into()
    };
    phrase!("{units} {} {}", agree(running, "gets", "share"), rate(load))
}

fn by_partitions(own: Partitions, readers: f64, noun: &str, load: f64) -> Phrase {
    let (most, readers) = (own.most_of(readers), count(readers.round(), noun));
    let others = phrase!("{most} x {} / {}", rate((1.0 - own.hot) * load), number(own.count));
    let hot = if own.hot > 0.0 { phrase!("{} of one key + ", rate(own.hot * load)) } else { Phrase::new() };
    phrase!("one of {readers} reads {most} of {} partitions: {hot}{others}", number(own.count))
}

/// The mean time that its threads allow a request, where no time is stated.
fn longest_request(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>, per_s: f64) -> Option<Phrase> {
    let is_own = |gate: &&Gate| matches!(gate.unit, Unit::InFlight | Unit::Pool) && gate.noun == "threads";
    let gate = cases.model.gates(part).iter().find(is_own).filter(|_| !super::gates::is_timed(s))?;
    let instances = s.max_replicas().value.unwrap_or(1) as f64;
    let threads = Some(gate.size * gate.copies.most / instances).filter(|threads| threads.is_finite())?;
    let ms = to_digits(1000.0 * threads / per_s, 2, f64::floor);
    let noun = if cases.inboxes(part).is_empty() { "request" } else { "message" };
    Some(phrase!("{} allow at most {} a {noun}", count(number(threads), "thread"), show_ms(ms)))
}

/// A consumer that keeps up with the mean may fall behind at the peak, unless an objective limits the age of messages.
pub(super) fn level(cases: &Cases<'_>, part: usize, row: &mut Row) {
    let mean_share = cases.mean.parts[part].admitted / cases.peak().parts[part].admitted;
    // Without a rate to spare, the backlog of a peak never drains.
    let keeps_up = |need: f64| row.has.is_some_and(|has| exceeds(has, need * mean_share));
    if !row.need.is_some_and(keeps_up) {
        // Only the worlds in which it never catches up count against a promise.
        row.by_failure.retain(|(_, need)| !keeps_up(*need));
        return;
    }
    row.remarks.push(phrase!("it handles the mean rate, so this only delays messages"));
    row.relief = Some(Relief::Queue);
    if let Some((_, target)) = cases.freshness(part) {
        let late =
            |ms| phrase!("after {} of the peak, they wait longer than the target of {}", show_ms(ms), show_ms(target));
        // With the length of the peak, the row of the wait judges it.
        let is_timed = |x: WorkloadView<'_>| {
            x.stated().burst().as_ref().is_some_and(|own| own.ratio == Some(1.0) && own.length.is_some())
        };
        if row.failure.is_none() && cases.workloads(part).all(is_timed) {
            row.weight = Weight::Advice;
        } else {
            row.remarks.extend(row.need.and_then(|need| row.levels_for(need, target)).map(late));
        }
    } else {
        (row.weight, row.runs_out_at) = (Weight::Advice, row.runs_out_at.map(|at| at / mean_share));
        let case = row.runs_out_in.take().map_or_else(Phrase::new, |case| phrase!("{case}; "));
        row.runs_out_in = Some(phrase!("{case}until then it catches up between peaks"));
    }
}

fn of_provider(cases: &Cases<'_>, part: usize, s: &ServiceView<'_>) -> Option<Row> {
    let edges = cases.incoming[part].iter().flat_map(|edge| cases.model.gates_of_edge(*edge));
    let has_quota =
        edges.chain(cases.model.gates(part)).any(|gate| gate.unit == Unit::PerSecond && !gate.is_rate_limiter());
    let ((mut trace, doubt), is_stated) = (cases.inputs(part), s.stated().capacity().is_some());
    let worst = cases
        .worst(|case| (case.kind != Kind::Degraded).then_some(case.demand.parts[part].offered))
        .filter(|_| is_stated || !has_quota)?;
    let (has, arithmetic) =
        (is_stated.then(|| trace.num(s.capacity())).flatten(), from_callers(cases, worst.case, part));
    let row =
        Row { doubt, trace, ..Row::new(s.at, Resource::RateLimit, "calls", Measure::Rate, s.at.field("capacity")) };
    let is_full = cases.model.is_needed[part]
        && s.admitted().is_some_and(|load| !load.limited)
        && worst.usual.zip(has).is_some_and(|(usual, has)| !exceeds(has, usual));
    let mut row = row.needing(worst, has, &arithmetic);
    // Consumers that hold a part of today's peak back would pass on all of a lower one.
    if let Some(has) = has.filter(|_| row.is_exceeded() && !cases.model.is_needed[part]) {
        let caused =
            |x: WorkloadView<'_>| Some(x.stated().rate_peak().as_ref()?.get() * cases.model.share_of(&x.at, part));
        let wanted: f64 = cases.workloads(part).filter_map(caused).sum();
        row.runs_out_at = row.runs_out_at.map(|times| times.min(has / wanted));
    }
    Some(Row { is_risk: is_full && !row.is_exceeded(), ..row })
}

/// "3/s from rails + 3/s from sidekiq".
pub(super) fn from_callers(cases: &Cases<'_>, case: &Case, part: usize) -> Phrase {
    const NAMED: usize = 4;
    let network = cases.w.network();
    let edges = || std::iter::once(part).chain(cases.held_by(part)).flat_map(|part| &cases.incoming[part]);
    let callers = edges().map(|edge| network.edges[*edge].from);
    let unrated =
        callers.filter(|from| cases.model.sources_of(*from).next().is_none()).map(|from| network.parts[from].name());
    let unrated: indexmap::IndexSet<&Name> = unrated.collect();
    let rates: Vec<(f64, usize)> = edges()
        .map(|edge| (case.demand.edges[*edge].0, network.edges[*edge].from))
        .filter(|(per_s, _)| *per_s > 0.0)
        .collect_vec();
    let total = case.demand.parts[part].offered;
    // Limiters, and workloads that enter at the part, make the sum differ.
    if rates.is_empty() || (rates.iter().map(|(per_s, _)| per_s).sum::<f64>() / total - 1.0).abs() > 1e-6 {
        return phrase!("{} arrive", rate(total));
    }
    if rates.len() > NAMED {
        return phrase!("{} from {} callers", rate(total), rates.len());
    }
    let named = rates.iter().map(|(per_s, from)| {
        let is_behind = cases.inboxes(*from).into_iter().any(|queue| cases.holds_back(case, queue));
        let name = network.parts[*from].name();
        let remark = if is_behind {
            " (which falls behind)"
        } else if cases.is_sized_up(*from) {
            " (once it keeps up)"
        } else {
            ""
        };
        phrase!("{} from {name}{remark}", rate(*per_s))
    });
    let unrated = (!unrated.is_empty()).then(|| phrase!("an unknown rate from {}", Phrase::some_of(unrated, 2)));
    named.chain(unrated).joined(" + ")
}
