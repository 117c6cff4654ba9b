//! The rate at which a backlog is worked off: that of the consumers, or that of a part which they wait for.

use super::Subject;
use super::cases::Cases;
use super::measure::Measure;
use super::row::{Relief, Resource, Row, Weight};
use super::services::Partitions;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::Gate;
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::exceeds;

/// The messages per second that the consumers of a queue can process; `part` is that queue, and `grown` the
/// multiple of their stated instances that runs.
pub(super) fn of_consumers(
    cases: &Cases<'_>,
    part: usize,
    consumer: usize,
    q: &QueueView<'_>,
    grown: f64,
) -> Option<f64> {
    let (s, peak) = (cases.w.service_at(consumer)?, &cases.peak().parts);
    // A consumer of several queues gives this one the capacity that the others leave.
    let spare = s.load().capacity.map(|all| (all * grown - peak[consumer].admitted + peak[part].admitted).max(0.0));
    let stated = q.throughput_of(&s).map(|found| found.per_s);
    [stated, spare, by_threads(cases, consumer, q, grown), by_partitions(cases, consumer, q, grown)]
        .into_iter()
        .flatten()
        .reduce(f64::min)
}

/// A multiple of the stated instances as a share of the most, if the brief says when those start.
fn share_of_fleet(cases: &Cases<'_>, consumer: usize, grown: f64) -> Option<f64> {
    let s = cases.w.service_at(consumer).filter(|s| s.scale_out(&mut Provenance::new()).is_some())?;
    Some(grown * (*s.stated().replicas())? as f64 / (*s.stated().max_replicas())? as f64)
}

/// The lowest rate of messages at which they reach a limit behind their consumer, with the row of that limit.
pub(super) fn downstream<'a>(
    cases: &Cases<'_>,
    queue: usize,
    consumer: usize,
    rows: &'a [Vec<Row>],
    grown: f64,
) -> Option<(f64, &'a Row)> {
    let (network, peak, shares) = (cases.w.network(), cases.peak(), shares(cases, queue));
    let is_reached = |id: Id| network.parts.iter().zip(&shares).any(|(at, share)| at.id == Some(id) && *share > 0.0);
    let passed = peak.edges[network.leaving(queue).next()?].0;
    let is_untimed = cases.w.service_at(consumer).is_some_and(|s| !super::gates::is_timed(&s));
    // The rows of pools and threads count the instances that run at the peak.
    let at_peak = cases.model.running(consumer, peak.parts[consumer].admitted);
    let scaled = share_of_fleet(cases, consumer, grown).map_or(1.0, |share| share / at_peak);
    let limit = |part: usize, row: &'a Row| {
        let messages = match (row.resource, row.subject) {
            (_, Subject::Gate { callee: Some(callee), .. }) if is_reached(callee) => passed,
            (_, Subject::Gate { callee: Some(_), .. }) => return None,
            // The time of its calls bounds the rate of a consumer whose own time is not stated.
            (Resource::Threads, _) if part == consumer && is_untimed => peak.parts[queue].admitted,
            _ if row.measure != Measure::Rate => return None,
            (Resource::RateLimit, _) if part == consumer => peak.parts[queue].admitted,
            _ if part == consumer => return None,
            // The hot key of a shared store may be that of other requests.
            (Resource::Partition, _) if exceeds(1.0, shares[part]) => return None,
            _ => passed,
        };
        let is_scaled = part == consumer && matches!(row.subject, Subject::Gate { is_each: true, .. });
        let has = row.has? * if is_scaled { scaled } else { 1.0 };
        Some(((messages * (1.0 + (has / row.usual? - 1.0) / shares[part])).max(0.0), row))
    };
    let reached = rows.iter().enumerate().filter(|(part, _)| *part != queue && shares[*part] > 0.0);
    let all = reached.flat_map(|(part, own)| own.iter().map(move |row| (part, row)));
    all.filter_map(|(part, row)| limit(part, row)).min_by(|a, b| a.0.total_cmp(&b.0))
}

/// The load behind a queue that holds back a burst does not grow with that burst, so it runs out at another multiple of the peak.
pub(super) fn buffer_bursts(cases: &Cases<'_>, queue: usize, rows: &mut [Vec<Row>]) {
    let mut bursts = cases.all.iter().filter(|case| case.world.load > 1.0).peekable();
    if bursts.peek().is_none() {
        return;
    }
    let holds_back = bursts.any(|case| cases.holds_back(case, queue));
    let is_durable = cases.model.at(queue).id.and_then(|id| cases.w.queue(&id)).is_some_and(|q| !q.is_awaited());
    for (own, share) in rows.iter_mut().zip(shares(cases, queue)).filter(|(_, share)| *share > 0.5) {
        for row in own.iter_mut().filter(|row| row.surge > 1.0 && row.runs_out_at.is_some()) {
            let at_peak = row.has.zip(row.usual).map(|(has, usual)| has / usual);
            // A busy part that only consumers call slows them down, while a provider rejects their calls.
            let slows_consumers = is_durable
                && row.resource == Resource::Requests
                && !exceeds(1.0, share)
                && row.by_failure.iter().all(|(_, need)| Some(*need) <= row.has);
            if slows_consumers && row.is_exceeded() {
                (row.relief, row.weight) = (Some(Relief::Queue), Weight::Advice);
                row.remarks.push(phrase!("it handles the peak, so this only delays messages"));
            }
            if slows_consumers || holds_back && !row.is_exceeded() {
                (row.runs_out_at, row.runs_out_in) = (at_peak, None);
            } else if holds_back {
                row.runs_out_at = at_peak.map(|times| times / row.surge);
            }
        }
    }
}

/// The largest bulk work that reaches a part, as seconds of its peak load, with the queue of that work.
pub(super) fn bulk_seconds(cases: &Cases<'_>, part: usize) -> Option<(f64, Id)> {
    let of_queue = |q: QueueView<'_>| {
        let (messages, queue) = (q.stated().bulk().as_ref()?.messages?, cases.w.network().part(&q.at)?);
        let seconds = messages as f64 * shares(cases, queue)[part] / cases.peak().parts[queue].admitted;
        (seconds > 0.0 && seconds.is_finite()).then_some((seconds, *q.id))
    };
    cases.w.queues().filter_map(of_queue).max_by(|a, b| a.0.total_cmp(&b.0))
}

/// For each part, the share of its peak load that the messages of a queue wait for.
pub(super) fn shares(cases: &Cases<'_>, queue: usize) -> Vec<f64> {
    let (network, peak) = (cases.w.network(), cases.peak());
    let mut shares = vec![0.0; network.parts.len()];
    for edge in &network.edges[network.leaving(queue)] {
        shares[edge.to] = peak.parts[queue].admitted / peak.parts[edge.to].offered;
    }
    for number in network.order.iter().flat_map(|from| network.leaving(*from)) {
        let (edge, calls) = (network.edges[number], peak.edges[number].0);
        if edge.kind == EdgeKind::Waits && calls > 0.0 && !cases.model.is_optional(number) {
            shares[edge.to] += shares[edge.from] * (calls / peak.parts[edge.to].offered).min(1.0);
        }
    }
    shares
}

/// The messages that the consumers of a queue handle at once.
pub(super) fn slots(cases: &Cases<'_>, consumer: usize, q: &QueueView<'_>, grown: f64) -> Option<f64> {
    let running = share_of_fleet(cases, consumer, grown);
    let of_gate = |gate: &Gate| Some(gate.slots()? * running.filter(|_| gate.copies.most > 1.0).unwrap_or(1.0));
    let threads = cases.model.gates(consumer).iter().filter_map(of_gate).filter(|slots| slots.is_finite());
    let lanes = q.parallelism().into_iter().filter_map(|(_, count)| Some(count.value? as f64));
    threads.chain(lanes).reduce(f64::min).map(|slots| slots * q.stated().batch().unwrap_or(1) as f64)
}

fn by_threads(cases: &Cases<'_>, consumer: usize, q: &QueueView<'_>, grown: f64) -> Option<f64> {
    let is_only = cases.only_inbox(consumer).is_some()
        && cases.w.service_at(consumer).is_some_and(|s| super::gates::is_timed(&s));
    let has_threads = cases.model.gates(consumer).iter().any(|gate| gate.slots().is_some());
    let ms = Some(cases.peak().parts[consumer].held_ms).filter(|ms| is_only && has_threads && *ms > 0.0)?;
    Some(1000.0 * slots(cases, consumer, q, grown)? / ms)
}

/// The rates of a queue at which an instance is full: the one with the most partitions, and one with only the busiest.
pub(super) fn full_at(cases: &Cases<'_>, consumer: usize, q: &QueueView<'_>, grown: f64) -> Option<[f64; 2]> {
    let (s, own) = (cases.w.service_at(consumer)?, Partitions::of(cases, consumer, q)?);
    let instances = (*s.stated().replicas())? as f64;
    let each = s.load().capacity? / instances;
    Some([own.most_of(instances * grown), 1.0].map(|partitions| each / own.share(partitions)))
}

/// The rate at which the instance with the most partitions is full. The others end their backlog earlier.
pub(super) fn of_busiest(cases: &Cases<'_>, consumer: usize, q: &QueueView<'_>, grown: f64) -> Option<f64> {
    full_at(cases, consumer, q, grown).map(|[assigned, _]| assigned)
}

/// A new assignment can spread a backlog, but no two instances share a partition.
fn by_partitions(cases: &Cases<'_>, consumer: usize, q: &QueueView<'_>, grown: f64) -> Option<f64> {
    let [assigned, alone] = full_at(cases, consumer, q, grown)?;
    Some(if exceeds(cases.mean.parts[consumer].admitted, assigned) { assigned } else { alone })
}
