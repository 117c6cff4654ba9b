//! SIZ-01: a part has less than it needs, and no rule for the cause reports it.

use crate::evaluation::numbers::capacity::MAX_AFTER_FAILURE;
use crate::evaluation::numbers::sizing::{Member, Resource, Row, Subject, sizing};
use crate::evaluation::rules::overload::{PLANNED, more_instances};
use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::{FixWords, MOST_GROWTH};
use crate::text::number::whole_percent;

rule!(
    "SIZ-01" "less-than-needed" Warn Justified Overload, "a part has less capacity than it needs", topic Shortage,
    headline "{part} has less capacity than it needs"; looks_back
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    use Resource as R;
    let mut rows = sizing(w)
        .problems(&[R::Requests, R::Partition, R::RateLimit, R::Threads, R::Bandwidth])
        .filter(|row| row.is_exceeded())
        .peekable();
    if rows.peek().is_none() {
        return;
    }
    let by = |is_alike: &dyn Fn(&Rule) -> bool| {
        let mut known = out.reported(rule, is_alike);
        // A queue that its consumers cannot keep up with stands for them.
        for q in w.queues() {
            known.extend(q.worker().zip(known.get(&q.at).copied()).map(|(s, grade)| (s.at, grade)));
        }
        // So does a cache for its store.
        for c in w.caches().filter(|c| known.contains_key(&c.at)).collect_vec() {
            let store = c.backing().and_then(|own| own.service.map(|s| s.at).or(own.dataset.map(|d| d.at)));
            known.extend(store.zip(known.get(&c.at).copied()));
        }
        known
    };
    let at_peak = by(&|other| other.breaks.contains(&PromiseKind::Load));
    let in_failure = by(&|other| matches!(other.topic, Topic::Survivors | Topic::ColdCache) || other.id == "PRM-01");
    let mut reported = foldhash::HashSet::default();
    for row in rows {
        let is_daily = row.need_in(None) > row.has;
        // A warning about little headroom at the peak does not say that a failure exceeds it.
        let is_only_near =
            !is_daily && at_peak.get(&row.field.field("")) == Some(&Grade::Warning) && row.field.kind == "limit";
        if !is_only_near && super::is_reported(&at_peak, row)
            || !is_daily && super::is_reported(&in_failure, row)
            || !reported.insert(row.at)
        {
            continue;
        }
        super::report(rule, row, out, |finding| {
            if let Some(instances) = enough_instances(w, row) {
                let times = instances / w.service(row.name()).and_then(|s| *s.stated().replicas()).unwrap_or(1) as f64;
                if times > MOST_GROWTH {
                    let FixWords { action, price, .. } = FixWords::of_gap(times);
                    return finding.advise(action).at_price(price);
                }
                let most = whole_percent(MAX_AFTER_FAILURE);
                return finding
                    .advise(format!("run {instances} instances of this size, for at most {most} utilisation"));
            }
            with_higher_limit(with_more_instances(finding, w, row), row).advise(match row.resource {
                _ if row.subject == Subject::Busiest(Member::Consumer) => {
                    "run more consumers, so that each reads fewer partitions"
                }
                R::Partition => "add shards, and split a key that is too much for one",
                _ if matches!(row.field.field, "partitions" | "partitioning.shards") => {
                    "add partitions, each with a consumer"
                }
                R::RateLimit => "raise the limit, or send fewer requests",
                R::Threads => "add instances, or shorten the requests",
                R::Bandwidth => "add bandwidth, or compress the items",
                _ if w.service(row.name()).is_some_and(|s| s.at == row.at && s.has_idle_instances()) => {
                    "add partitions; without them, more instances stay idle"
                }
                _ if matches!(row.subject, Subject::Busiest(_)) => "spread the load more evenly, or add capacity",
                _ => "add capacity for that load",
            })
        });
    }
}

/// The instances for the need of a row with some headroom, as many in each zone. `None` where partitions limit them.
fn enough_instances(w: &System<'_>, row: &Row) -> Option<f64> {
    let s = w
        .service(row.name())
        .filter(|s| row.subject == Subject::Each(Member::Instance) && s.most_readers().is_none())?;
    let grows_with_instances = row.field.kind == "service" || row.field.field == "consumers";
    let now = s.stated().replicas().filter(|_| grows_with_instances && s.stated().sites().is_none())? as f64;
    let zones = s.spread_against(FailureMode::ZoneLoss).map_or(1.0, |(_, zones)| zones as f64);
    Some((now * row.need? / row.has? / MAX_AFTER_FAILURE / zones).ceil() * zones).filter(|all| all.is_finite())
}

fn with_more_instances(finding: Finding, w: &System<'_>, row: &Row) -> Finding {
    match (w.limits().find(|l| l.limit().at == row.field), row.need, row.has) {
        (Some(limit), Some(need), Some(has)) => more_instances(finding, &limit, need / has),
        _ => finding,
    }
}

/// Adds the fix for threads, workers or a pool, with the usual headroom.
fn with_higher_limit(finding: Finding, row: &Row) -> Finding {
    let (Resource::Threads, Some(need)) = (row.resource, row.need.filter(|need| need.is_finite())) else {
        return finding;
    };
    let size = (need / PLANNED).ceil() as i64;
    let edits = vec![set(&row.field, row.field.field, size)];
    let headroom = format!("for at most {} utilisation", whole_percent(PLANNED));
    match row.field.field {
        "max_concurrency" => finding.fix(1, format!("raise the pool of each instance to {size}, {headroom}"), edits),
        "limit" => finding.fix(1, format!("raise the limit to {size}, {headroom}"), edits),
        _ => finding,
    }
}
