//! The assumptions behind the results that the brief does not state, in one list.

use indexmap::IndexSet;

use crate::evaluation::numbers::outcome::is_promoted_by_hand;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{ITEM_AS_REQUEST, Subject, sizing};
use crate::model::system::loss::zones;
use crate::text::listed;

/// The most products that are named.
const NAMED: usize = 5;

pub(crate) fn assumptions(w: &System<'_>) -> Vec<String> {
    let mut all = Vec::new();
    let stores = w.datasets().filter(|d| d.replication().is_described()).filter_map(|d| *d.stated().product());
    // A title such as "Amazon RDS, Multi-AZ" would read as two products in a list.
    let mut products: IndexSet<String> = stores
        .filter(|product| product.general_facts().next().is_some())
        .map(|product| product.title().replace(',', ""))
        .collect();
    products.extend(w.calls().filter_map(|call| call.client()).map(|client| client.title.to_owned()));
    products.extend(w.services().filter_map(|s| s.provider()).map(|provider| provider.title.to_owned()));
    if !products.is_empty() {
        all.push(format!("the defaults of {}", listed(products, NAMED)));
    }
    let has_load = w.workloads().any(|x| x.stated().rate_peak().is_some());
    let is_unshared =
        |call: CallView<'_>| call.stated().per_request().is_none() && call.stated().operations().is_none();
    if has_load && w.calls().any(is_unshared) {
        all.push("a request makes each call once, unless a share is stated".to_owned());
    }
    if w.calls()
        .any(|call| call.attempts().stated() && call.client().is_none() && call.stated().hidden_retries().is_none())
    {
        all.push("no further retries inside client libraries".to_owned());
    }
    if w.calls().any(|call| call.stated_retries().is_some() && !call.retry_on().stated()) {
        all.push("calls are also retried after a timeout".to_owned());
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
        all.push("the share of writes applies to each call of a request".to_owned());
    }
    let is_unplaced = |d: &DatasetView<'_>| {
        let (r, placement) = (d.replication(), d.replication().placement());
        r.is_described() && !d.is_opaque() && placement.value.is_some() && !placement.stated()
    };
    let unplaced: Vec<&str> = w.datasets().filter(is_unplaced).map(|d| d.id.text()).collect_vec();
    if !unplaced.is_empty() && zones(w).len() > 1 {
        all.push(format!("the replicas of {} take the zones of the first region in turn", listed(unplaced, NAMED)));
    }
    all.extend(w.datasets().filter_map(|d| leader_zone(&d)).take(NAMED));
    let unshared = w.caches().filter(|cache| has_load && cache.lacks_shares());
    all.extend(
        unshared
            .map(|cache| format!("the hit ratio of {} applies to all reads, whose shares are not stated", cache.id)),
    );
    let grows = |call: &CallView<'_>| {
        let [base, cap] = [call.backoff_base(), call.backoff_cap()].map(|time| time.value.map_or(0.0, Span::get));
        let attempts = call.attempts().value.unwrap_or(1);
        (attempts > 3 || attempts == 3 && 2.0 * base > cap)
            && call.backoff_kind().origin == Origin::Stated
            && call.backoff_kind().value == Some(BackoffKind::Exponential)
    };
    let cap =
        w.calls().filter(grows).map(|call| call.backoff_cap()).find(|cap| !cap.stated()).and_then(|cap| cap.value);
    all.extend(cap.map(|cap| format!("a backoff grows to at most {cap}")));
    if w.calls().any(|call| call.broker().is_some() && !call.is_relayed()) {
        all.push("senders wait for their broker".to_owned());
    }
    if w.calls().any(|call| call.fails_as_miss()) {
        all.push("a failed call to a cache counts as a miss".to_owned());
    }
    let loses_machine = w
        .failures()
        .any(|f| f.is_tolerated() && *f.stated().mode() == Some(FailureMode::NodeLoss) && f.stated().scope().is_none());
    if loses_machine && w.caches().filter_map(|c| w.dataset(c.id)).any(|d| d.replication().n().value == Some(1)) {
        all.push("a lost machine takes one instance of each part, the only copy of a cache included".to_owned());
    }
    let rejects = |l: LimitView<'_>| {
        let s = l.stated().service().as_ref().and_then(|id| w.service(id)).filter(|s| !s.only_consumes());
        *l.stated().kind() == Some(ResourceLimitKind::Threads)
            && l.stated().waits().is_none()
            && s.is_some_and(|s| s.busy_time().is_some())
    };
    if has_load && w.limits().any(rejects) {
        all.push("a request that finds no free thread by chance is rejected".to_owned());
    }
    if has_load && w.calls().any(|call| holds_thread_untimed(&call)) {
        all.push("calls without a stated latency take no time".to_owned());
    }
    all.extend(w.queues().filter_map(|q| parallel_consumers(&q)).take(NAMED));
    if has_load && w.written().as_filed().r#move.values().any(|own| own.apply_rate.is_some()) {
        let rate = if w.workloads().any(|x| x.stated().rate_avg().is_some()) { "mean" } else { "peak" };
        all.push(format!("a move catches up against the {rate} rate of writes"));
    }
    if sizing(w).rows.iter().flat_map(|row| &row.remarks).any(|remark| remark == ITEM_AS_REQUEST) {
        all.push("a stored item is as large as a request".to_owned());
    }
    if sizing(w).rows.iter().any(|row| matches!(row.subject, Subject::Each(_) | Subject::Busiest(_))) {
        let has_hot_key =
            w.workloads().any(|x| x.stated().skew().as_ref().is_some_and(|skew| skew.kind != Some(SkewKind::Uniform)));
        all.push(
            if has_hot_key { "apart from the stated skew, load spreads evenly" } else { "load spreads evenly" }
                .to_owned(),
        );
    }
    all
}

/// The zone of a leader that only a person replaces. The rows of an automatic failover say "if it has a leader there".
fn leader_zone(d: &DatasetView<'_>) -> Option<String> {
    let (r, home) = (d.replication(), d.replication().leader_home());
    let decides = r.placement().stated() && !home.stated() && is_promoted_by_hand(d);
    Some(format!("the leader of {} is in {}", d.id, home.value.filter(|_| decides)?))
}

/// Without a number of consumers, the rate of a log counts one for each partition.
fn parallel_consumers(q: &QueueView<'_>) -> Option<String> {
    let (active, worker) = (q.throughput()?.active?, q.worker()?);
    let is_assumed = !q.consumers().stated() && worker.stated().replicas().unwrap_or(1) < active.count;
    is_assumed.then(|| format!("{} processes {} messages of {} at a time", worker.id, active.count, q.id))
}

/// Whether the threads of its caller are counted from a time that lacks the wait for it.
fn holds_thread_untimed(call: &CallView<'_>) -> bool {
    let is_counted = |s: ServiceView<'_>| {
        s.busy_time().is_some() && s.stated().latency().is_none() && call.system().threads_of(s.id).is_some()
    };
    call.is_awaited()
        && call.caller().is_some_and(is_counted)
        && call.callee().is_some_and(|to| to.busy_time().is_none() && to.stated().latency().is_none())
}
