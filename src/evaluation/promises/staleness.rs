//! Promises about the age of what a read returns, which adds up along its path.

use super::caches;
use super::consistency::{is_about_cache, reads_replicas, unrefreshed};
use super::data::{lag_within, tolerated};
use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::numbers::outcome::{Case, Event, Writes, cases};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::PromiseKind;
use crate::evaluation::rules::messages::destinations;

/// The default interval between the refreshes of a search index, ms.
const REFRESH_MS: f64 = 1000.0;

pub(super) fn staleness(judge: &mut Judge<'_>) {
    for d in judge.system.datasets() {
        let Some(Or::A(bound)) = *d.stated().staleness_bound() else { continue };
        let reads =
            d.operations().filter(|o| o.reads() && !matches!(o.stated().consistency(), Some(Consistency::Bounded(_))));
        let evidence = reads
            .map(|o| fresh(&d, Some(&o), bound.get()))
            .reduce(Evidence::and)
            .unwrap_or_else(|| fresh(&d, None, bound.get()));
        let subject = Subject {
            kind: PromiseKind::Staleness,
            slug: "bounded-age",
            at: d.at,
            text: phrase!("reads of {} are at most {bound} stale", d.id),
        };
        judge.add(subject, evidence, &|finding| is_about(finding, &d.at) || is_about_cache(finding, &d, None));
    }
}

/// The age of a read against a bound: the queues that feed its store, a replica, a refresh, and the caches.
pub(super) fn fresh(d: &DatasetView<'_>, read: Option<&OperationView<'_>>, bound: f64) -> Evidence {
    let (r, mut t) = (d.replication(), Provenance::new());
    let (source, lag) = if reads_replicas(d, read, &mut t) {
        let lag = if let Some(Or::A(most)) = r.async_lag_max().value { Some(most) } else { r.async_lag_p99().value };
        (lag_within(d, bound, t).over(read, |o| cut_off_replica(o, bound)), lag.map_or(0.0, Span::get))
    } else {
        (
            Evidence::Shown(phrase!("the leader answers the reads"), t).over(cases(d), |case| replaced_leader(d, case)),
            0.0,
        )
    };
    let refresh = read.and_then(unrefreshed);
    let age = lag + if refresh.is_some() { REFRESH_MS } else { 0.0 };
    let mut total = age;
    let source = source.over(refresh.filter(|_| age > bound), Some).over(d.system().queues(), |q| {
        destinations(&q, &mut Provenance::new()).iter().find(|target| target.at == d.at)?;
        let Some(wait) = wait_ms(&q) else { return Some(Evidence::needs(q.at.field("rate_out"))) };
        total += wait;
        (wait > 0.0 && total > bound).then(|| Evidence::Gap(phrase!("its updates wait in the backlog of {}", q.id)))
    });
    source.and(caches::age(&caches::before(d, read), total, bound))
}

fn cut_off_replica(read: &OperationView<'_>, bound: f64) -> Option<Evidence> {
    let answers =
        matches!(read.stated().under_partition(), Some(UnderPartition::StaleRead | UnderPartition::AcceptDiverge))
            && !read.dataset.replication().async_lag_max().stated();
    let cuts = tolerated(&read.dataset).filter(|f| answers && *f.stated().mode() == Some(FailureMode::PartitionFull));
    let time = cuts.filter_map(|f| f.stated().duration().as_ref()?.p50).find(|time| time.get() > bound)?;
    Some(Evidence::Gap(phrase!("a cut-off replica goes on answering for {time}")))
}

/// A minimum of replicas stops the writes of an unfenced leader, but not its reads.
fn replaced_leader(d: &DatasetView<'_>, case: &Case) -> Option<Evidence> {
    let is_replaced =
        matches!(case.event, Event::Partition(..) | Event::Isolated) && case.outcome.writes == Writes::AfterFailover;
    let fence = d.replication().failover_fence_old();
    (is_replaced && fence.stated() && fence.value == Some(false))
        .then(|| Evidence::Gap(phrase!("{}, the old leader goes on answering", case.event.opening())))
}

/// The wait behind the stated backlog of a queue; it has no bound if the peak exceeds its rate.
fn wait_ms(q: &QueueView<'_>) -> Option<f64> {
    let rate = q.throughput()?.per_s;
    let grows = q.arrivals().is_some_and(|load| load.peak > rate);
    Some(if grows { f64::INFINITY } else { 1000.0 * q.backlog_work() / rate })
}
