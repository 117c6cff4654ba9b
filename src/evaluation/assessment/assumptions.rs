//! The assumptions behind the results that the brief does not state, in one list.

use indexmap::IndexSet;

use super::failures::{Assumption, Kind, Row};
use crate::evaluation::numbers::distance::assumed_near;
use crate::evaluation::numbers::outcome::{Event, Outcome, Writes, is_promoted_by_hand};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::Lacking;
use crate::evaluation::numbers::sizing::{Subject, sizing};
use crate::model::system::loss::zones;

/// The most products that are named.
const NAMED: usize = 5;

#[derive(Debug, Default)]
pub(crate) struct Assumptions {
    /// Those about this system.
    pub particular: Vec<Phrase>,
    /// The ways in which every brief is read, as far as they matter for this one.
    pub conventions: Vec<Phrase>,
}

/// `rows` are the failures that are shown with it.
pub(crate) fn assumptions(w: &System<'_>, rows: &[Row]) -> Assumptions {
    let mut all = Vec::new();
    let mut conventions = Vec::new();
    let stores = w.datasets().filter(|d| d.replication().is_described()).filter_map(|d| *d.stated().product());
    // A title such as "Amazon RDS, Multi-AZ" would read as two products in a list.
    let mut products: IndexSet<String> = stores
        .filter(|product| product.general_facts().next().is_some())
        .map(|product| product.title().replace(',', ""))
        .collect();
    products.extend(w.calls().filter_map(|call| call.client()).map(|client| client.title.to_owned()));
    products.extend(w.services().filter_map(|s| s.provider()).map(|provider| provider.title.to_owned()));
    if !products.is_empty() {
        all.push(phrase!("the defaults of {}", Phrase::listed(products, NAMED)));
    }
    let has_load = w.workloads().any(|x| x.stated().rate_peak().is_some());
    let is_unshared =
        |call: CallView<'_>| call.stated().per_request().is_none() && call.stated().operations().is_none();
    if has_load && w.calls().any(is_unshared) {
        conventions.push(phrase!("a request makes each call once, unless a share is stated"));
    }
    if w.calls()
        .any(|call| call.attempts().stated() && call.client().is_none() && call.stated().hidden_retries().is_none())
    {
        conventions.push(phrase!("no further retries inside client libraries"));
    }
    if w.calls().any(|call| call.stated_retries().is_some() && !call.retry_on().stated()) {
        all.push(phrase!("calls are also retried after a timeout"));
    }
    let takes_mix = |call: CallView<'_>| {
        let is_to_store = call.callee().is_some_and(|to| to.at.kind == "dataset") && w.caches().next().is_none();
        call.stated().per_request().is_some_and(|calls| calls > 1.0 || calls < 1.0 && is_to_store)
            && call.stated().operations().is_none()
    };
    let is_mixed = |x: WorkloadView<'_>| {
        x.stated().mix().is_some() && x.mix_writes().value.is_some_and(|share| share.get() > 0.0 && share.get() < 1.0)
    };
    if w.calls().any(takes_mix) && w.workloads().any(is_mixed) {
        all.push(phrase!("the share of writes applies to each call of a request"));
    }
    let is_unplaced = |d: &DatasetView<'_>| {
        let (r, placement) = (d.replication(), d.replication().placement());
        r.is_described() && !d.is_opaque() && placement.value.is_some() && !placement.stated()
    };
    let unplaced: Vec<Id> = w.datasets().filter(is_unplaced).map(|d| *d.id).collect_vec();
    if !unplaced.is_empty() && zones(w).len() > 1 {
        all.push(phrase!(
            "the replicas of {} take the zones of the first region in turn",
            Phrase::listed(&unplaced, NAMED)
        ));
    }
    let has_zone_row = rows.iter().flat_map(|row| &row.causes).any(|(kind, _)| *kind == Kind::Zone);
    let spread = if has_zone_row && zones(w).len() > 1 { unplaced_services(w) } else { Vec::new() };
    if !spread.is_empty() {
        let names = Phrase::listed(&spread, NAMED);
        all.push(phrase!("the instances of {names} spread over the zones of the first region"));
    }
    all.extend(of_rows(rows, &[unplaced, spread].concat()));
    let near: IndexSet<Id> = w.calls().filter_map(|call| assumed_near(&call)).collect();
    if has_load && !near.is_empty() {
        all.push(phrase!(
            "the round trips of {} are those of the most favourable placement",
            Phrase::listed(&near, NAMED)
        ));
    }
    all.extend(overloaded_providers(w, rows).into_iter().map(|id| phrase!("{id} rejects its excess load at once")));
    all.extend(w.datasets().filter_map(|d| leader_zone(&d)).take(NAMED));
    let unshared = w.caches().filter(|cache| has_load && cache.lacks_shares());
    all.extend(
        unshared
            .map(|cache| phrase!("the hit ratio of {} applies to all reads, whose shares are not stated", cache.id)),
    );
    let is_unmixed = has_load && w.workloads().any(|x| x.stated().mix().is_none());
    if is_unmixed
        && w.caches().any(|cache| cache.stated().hit_ratio().is_some() && cache.stated().operations().is_none())
    {
        all.push(phrase!("a hit ratio applies to all requests of a workload without a share of writes"));
    }
    if has_zone_row && w.services().any(|s| s.is_spread_unevenly()) {
        all.push(phrase!("a lost zone has the most instances of each service"));
    }
    let grows = |call: &CallView<'_>| {
        let [base, cap] = [call.backoff_base(), call.backoff_cap()].map(|time| time.value.map_or(0.0, Span::get));
        let attempts = call.attempts().value.unwrap_or(1);
        (attempts > 3 || attempts == 3 && 2.0 * base > cap)
            && call.backoff_kind().origin == Origin::Stated
            && call.backoff_kind().value == Some(BackoffKind::Exponential)
    };
    let cap =
        w.calls().filter(grows).map(|call| call.backoff_cap()).find(|cap| !cap.stated()).and_then(|cap| cap.value);
    all.extend(cap.map(|cap| phrase!("a backoff grows to at most {cap}")));
    if w.calls().any(|call| call.broker().is_some() && !call.is_relayed()) {
        conventions.push(phrase!("senders wait for their broker"));
    }
    if w.calls().any(|call| call.fails_as_miss()) {
        all.push(phrase!("a failed call to a cache counts as a miss"));
    }
    let loses_machine = w
        .failures()
        .any(|f| f.is_tolerated() && *f.stated().mode() == Some(FailureMode::NodeLoss) && f.stated().scope().is_none());
    for d in w.caches().filter_map(|c| w.dataset(c.id)) {
        let stops = || matches!(Outcome::of(&d, &Event::Machines(1)).writes, Writes::Stop { .. } | Writes::ByHand);
        if loses_machine && !d.replication().n().stated() && stops() {
            all.push(phrase!("the cache {} has no replica that takes over", d.id));
        }
    }
    let rejects = |l: LimitView<'_>| {
        let s = l.stated().service().as_ref().and_then(|id| w.service(id)).filter(|s| !s.only_consumes());
        *l.stated().kind() == Some(ResourceLimitKind::Threads)
            && l.queues().is_none()
            && s.is_some_and(|s| s.busy_time().is_some())
    };
    if has_load && w.limits().any(rejects) {
        conventions
            .push(phrase!("for goals and capacities, a request that finds no free thread by chance is rejected"));
    }
    if has_load && w.calls().any(|call| call.holds_thread_untimed()) {
        conventions.push(phrase!("a call without a stated mean or median takes almost no time"));
    }
    all.extend(w.queues().filter_map(|q| parallel_consumers(&q)).take(NAMED));
    if has_load && w.written().as_filed().r#move.values().any(|own| own.apply_rate.is_some()) {
        let rate = if w.workloads().any(|x| x.stated().rate_avg().is_some()) { "mean" } else { "peak" };
        all.push(phrase!("a move catches up against the {rate} rate of writes"));
    }
    if sizing(w).rows.iter().any(|row| row.takes_request_size) {
        all.push(phrase!("a stored item is as large as a request"));
    }
    if sizing(w).rows.iter().any(|row| matches!(row.subject, Subject::Each(_) | Subject::Busiest(_))) {
        let has_hot_key =
            w.workloads().any(|x| x.stated().skew().as_ref().is_some_and(|skew| skew.kind != Some(SkewKind::Uniform)));
        conventions.push(
            if has_hot_key { "apart from the stated skew, load spreads evenly" } else { "load spreads evenly" }.into(),
        );
    }
    Assumptions { particular: all, conventions }
}

fn unplaced_services(w: &System<'_>) -> Vec<Id> {
    let mut all = Vec::new();
    for s in w.services() {
        let placement = s.placement();
        if s.needs_capacity() && placement.value.is_some() && !placement.stated() {
            all.push(*s.id);
        }
    }
    all
}

/// The providers whose stated capacity some row exceeds. Unlike a quota, it does not say what becomes of the excess.
fn overloaded_providers(w: &System<'_>, rows: &[Row]) -> IndexSet<Id> {
    let mut all = IndexSet::new();
    for culprit in rows.iter().filter_map(|row| row.culprit).filter(|culprit| culprit.lacks == Lacking::Throughput) {
        if let Some(s) = w.service(culprit.part.name()).filter(|s| s.at == culprit.part && s.is_external())
            && let Some(capacity) = s.stated().capacity()
            && s.rate_limit() == Some(capacity.get())
        {
            all.insert(*s.id);
        }
    }
    all
}

/// The assumptions of some rows, apart from the places of the parts in `told`.
fn of_rows(rows: &[Row], told: &[Id]) -> IndexSet<Phrase> {
    let mut unplaced = IndexSet::new();
    let mut all = IndexSet::new();
    for assumption in rows.iter().flat_map(|row| &row.assumed) {
        match *assumption {
            Assumption::FirstRegion(part) | Assumption::InLostZone(part) => unplaced.extend(part.id),
            Assumption::EmptyCache(cache) => _ = all.insert(phrase!("the cache {} answers nothing", cache.name())),
            Assumption::OneAttempt(_) => _ = all.insert("a call without stated attempts is made once".into()),
            Assumption::NoBackoff(_) => _ = all.insert("a retry without a stated backoff follows at once".into()),
            // Only one row uses each, and says so.
            Assumption::NoWaitForRetry(_)
            | Assumption::NoHiddenRetries(_)
            | Assumption::TimedPoolWait(_)
            | Assumption::NoTimeout(_)
            | Assumption::TimeoutApplies(_)
            | Assumption::Caveat(..) => {}
        }
    }
    unplaced.retain(|id| !told.contains(id));
    if !unplaced.is_empty() {
        let run = crate::text::agree(unplaced.len(), "runs", "run");
        all.insert(phrase!("{} {run} in the first region", Phrase::listed(unplaced, NAMED)));
    }
    all
}

/// The zone of a leader that only a person replaces. The rows of an automatic failover say "if it has a leader there".
fn leader_zone(d: &DatasetView<'_>) -> Option<Phrase> {
    let (r, home) = (d.replication(), d.replication().leader_home());
    let decides = r.placement().stated() && !home.stated() && is_promoted_by_hand(d);
    Some(phrase!("the leader of {} is in {}", d.id, home.value.filter(|_| decides)?))
}

/// Without a number of consumers, the rate of a log counts one for each partition.
fn parallel_consumers(q: &QueueView<'_>) -> Option<Phrase> {
    let (active, worker) = (q.throughput()?.active?, q.worker()?);
    let is_assumed = !q.consumers().stated() && worker.stated().replicas().unwrap_or(1) < active.count;
    is_assumed.then(|| phrase!("{} processes {} messages of {} at a time", worker.id, active.count, q.id))
}
