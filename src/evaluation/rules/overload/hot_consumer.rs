//! OVL-22: the messages of one key exceed what its only consumer processes.

use crate::evaluation::rules::prelude::*;
use crate::model::system::load::exceeds;

rule!(
    "OVL-22" "hot-key-one-consumer" Error Justified Overload, "the hottest key overloads its only consumer",
    suppressed_by ["OVL-02"], reads ["D35"], topic Queues, breaks [Load, Objective]
);

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let (w, mut t) = (q.system(), out.trace());
    let is_log = *q.stated().kind() == Some(QueueKind::BrokerLog);
    // A log orders the messages of a key by sending them to one partition.
    if q.ordering().value != Some(QueueOrdering::PerKey) || !(q.ordering().stated() || is_log) {
        return;
    }
    let (Some(all), Some(load), Some(consumer)) = (q.throughput(), q.arrivals(), q.worker()) else { return };
    let Some((_, lanes)) = q.parallelism().into_iter().min_by_key(|(_, count)| count.value) else { return };
    let Some(lanes) = t.take(lanes).filter(|lanes| *lanes > 1).map(|lanes| lanes as f64) else { return };
    let topic = q.topic();
    let sends = |(place, x): &(usize, WorkloadView<'_>)| {
        w.graph.reaches(*place, consumer.id) || topic.as_ref().is_some_and(|d| d.workloads().any(|own| own.id == x.id))
    };
    let senders = w.workloads().enumerate().filter(sends).map(|(_, x)| x).collect_vec();
    let total: f64 = senders.iter().filter_map(|x| x.rate_peak().value).map(Rate::get).sum();
    let hottest = |x: &WorkloadView<'_>| {
        let figure = out.figure(rule, "D35", "top1", &x.at).filter(|_| x.skew_kind().stated())?;
        Some((figure.amount.number()? * x.rate_peak().value?.get() / total, figure))
    };
    let Some((share, figure)) = senders.iter().filter_map(hottest).max_by(|a, b| a.0.total_cmp(&b.0)) else { return };
    // A queue that levels peaks drains between them; other brokers give the other keys to idle consumers.
    let (key, each) = (load.average * share, all.per_s / lanes);
    let others = if is_log { (load.average - key) / lanes } else { 0.0 };
    let salted = topic.is_some_and(|d| d.partitioning().stated().hot_key().is_some_and(|how| how != HotKey::None));
    if salted || !exceeds(key + others, each) {
        return;
    }
    for inputs in [&all.trace, &load.trace, &figure.trace] {
        t.extend(inputs);
    }
    if q.ordering().stated() {
        t.take(q.ordering());
    }
    out.report(rule, &[&q.at], t, |finding| {
        let with = if others > 0.0 {
            format!(", {} with the other keys of its partition", per_s(key + others))
        } else {
            String::new()
        };
        finding
            .about(format!(
                "the hottest key sends {}{with}, but its only consumer processes {}",
                per_s(key),
                per_s(each)
            ))
            .fields(["ordering", "consumers"])
            .condition(format!(
                "one key gets more than {} of the messages",
                percent((each - others).max(0.0) / load.average)
            ))
            .set(2, "send the messages without a key", "ordering", "none")
            .at_price("this gives up their order")
            .advise("order by a key with more values, or process the messages of a key in batches")
    });
}
