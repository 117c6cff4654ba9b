//! Limits, consumers, outages and caches: flawed designs beside their repaired twins, with the grade of each.

use dsbench::brief::{self, Brief};
use dsbench::findings::{Finding, check_brief};
use dsbench::numbers::{System, derive_in};
use dsbench::rules::Grade::{self, Advice, Error, Open, Warning};
use dsbench::rules::Listed;

/// A design as `path = value` lines or `;`-separated pairs; a later value replaces an earlier one.
fn design(base: &str, changes: &str) -> Brief {
    let mut lines: Vec<(&str, &str)> = Vec::new();
    for line in [base, changes].iter().flat_map(|text| text.split([';', '\n'])).filter(|l| !l.trim().is_empty()) {
        let (path, value) = line.split_once('=').unwrap();
        lines.retain(|(earlier, _)| *earlier != path.trim());
        lines.push((path.trim(), value.trim()));
    }
    let stated = lines.iter().filter(|(_, value)| *value != "-").map(|(path, value)| format!("{path} = {value}"));
    let text = format!("schema = 3\n{}", stated.collect::<Vec<_>>().join("\n"));
    brief::read(&text).unwrap_or_else(|problems| panic!("{changes}: {}", problems[0]))
}

fn found(rule: &str, brief: &Brief) -> Option<Finding> {
    check_brief(brief, None).open.into_iter().find(|f| f.rule.id == rule)
}

/// Checks the grade and a part of the message for each change of a design, and that every fix clears the finding.
fn judge(rule: &str, base: &str, cases: &[(&str, Option<Grade>, &str)]) {
    let mut wrong = Vec::new();
    for (changes, grade, words) in cases {
        let brief = design(base, changes);
        let finding = found(rule, &brief);
        let text = finding.as_ref().map(|f| format!("{} if {}", f.text, f.holds_if().unwrap_or_default()));
        if finding.as_ref().map(Finding::grade) != *grade || !text.clone().unwrap_or_default().contains(words) {
            wrong.push(format!("{changes}: {:?} {text:?}", finding.as_ref().map(Finding::grade)));
        }
        for fix in finding.iter().flat_map(|f| &f.fixes).filter(|fix| !fix.edits.is_empty()) {
            let mut fixed = brief.clone();
            brief::apply(&mut fixed, &fix.edits).unwrap();
            wrong.extend(found(rule, &fixed).map(|left| format!("{changes}: `{}` leaves {}", fix.text, left.text)));
        }
    }
    assert!(wrong.is_empty(), "{rule}:\n{}", wrong.join("\n"));
}

/// 300/s x 100 ms are 30 requests in flight.
const CALL: &str = "workload.w.entry_service = 'api'; workload.w.rate_peak = '300/s'
    service.api.role = 'request'; service.api.replicas = 2; service.db.latency.p50 = '100ms'
    call.c.from = 'api'; call.c.to = 'db'; call.c.timeout = '5s'; call.c.attempts = 1";

const SLOW: &str = "failure.f.mode = 'dep_slow'; failure.f.scope = ['service.db']
    failure.f.stance = 'tolerate_transparent'";

#[test]
fn a_pool_is_compared_with_rate_times_time() {
    judge(
        "OVL-14",
        &format!("{CALL}; call.c.max_concurrency = 10"),
        &[
            ("", Some(Error), "30 requests in flight, but 2 instances allow 20"),
            ("call.c.max_concurrency = 15", None, ""),
            ("service.api.max_replicas = 4", None, ""),
            ("call.c.per_request = 0.5", None, ""),
            ("service.db.latency.p50 = -; service.db.service_time.mean = '100ms'", Some(Error), "200/s"),
            ("service.api.replicas = -", Some(Open), "fewer than 3 instances"),
            ("workload.w.rate_peak = -; workload.w.rate_avg = '300/s'", Some(Error), "300/s"),
            ("workload.w.rate_peak = -; workload.w.rate_avg = '100/s'", Some(Open), "above 200/s"),
            ("workload.w.rate_peak = -", None, ""),
            ("call.c.fallback = 'degrade'", Some(Warning), ""),
            ("call.c.async = true; workload.w.rate_avg = '100/s'", None, ""),
            ("cache.k.on = 'c'; cache.k.hit_ratio = 0.9", None, ""),
            ("cache.k.on = 'c'", Some(Open), ""),
            (&format!("call.c.max_concurrency = 20; {SLOW}; failure.f.magnitude = '1s'"), Some(Error), "330 requests"),
        ],
    );
}

#[test]
fn a_limiter_is_compared_with_the_load_of_its_scope() {
    let base = format!("{CALL}; limiter.l.on = 'c'; limiter.l.kind = 'token_bucket'; limiter.l.limit = '100/s'");
    judge(
        "OVL-14",
        &base,
        &[
            ("", Some(Error), "300/s arrive at the peak, but 2 instances allow 200/s"),
            ("limiter.l.limit = '200/s'", None, ""),
            ("limiter.l.limit = '200/s'; limiter.l.scope = 'fleet'", Some(Error), "the limit is 200/s"),
            ("limiter.l.limit = '200/s'; limiter.l.on = 'api'", Some(Open), "all instances share"),
            ("limiter.l.scope = 'client'", None, ""),
            ("service.db.capacity = '250/s'", Some(Warning), ""),
            (
                "limiter.l.on = 'db'; limiter.l.kind = 'fixed_concurrency'; limiter.l.limit = 20",
                Some(Error),
                "30 requests",
            ),
            (
                "limiter.l.on = 'api'; limiter.l.kind = 'fixed_concurrency'; limiter.l.limit = 5",
                Some(Error),
                "allow 10",
            ),
        ],
    );
    let shed = format!("{CALL}; service.db.capacity = '400/s'; shed.s.on = 'db'; shed.s.kind = 'priority'");
    judge("OVL-14", &shed, &[("shed.s.threshold = 0.7", Some(Warning), "75%"), ("shed.s.threshold = 0.8", None, "")]);
}

#[test]
fn a_limiter_in_each_instance_lets_the_fleet_exceed_a_quota() {
    let base = format!(
        "{CALL}; service.api.replicas = 4; service.db.external = true; limiter.l.on = 'c'; limiter.l.limit = '10/s'
        limit.q.service = 'db'; limit.q.kind = 'quota'; limit.q.limit = '14/s'"
    );
    judge(
        "OVL-09",
        &base,
        &[
            ("", Some(Error), "40/s arrive at the peak, but the limit is 14/s"),
            ("limiter.l.scope = 'instance'", Some(Error), "40/s"),
            ("limiter.l.scope = 'fleet'", None, ""),
            ("limiter.l.limit = '3.5/s'", None, ""),
            ("limiter.l.limit = '3.5/s'; service.api.max_replicas = 8", Some(Error), "28/s"),
            ("limiter.l.on = 'api'", Some(Open), ""),
            ("limit.q.service = 'api'", Some(Error), "40/s"),
            ("workload.w.rate_peak = '5/s'", Some(Warning), "allow 40/s"),
            ("workload.w.rate_peak = -", Some(Open), "allow 40/s"),
        ],
    );
}

#[test]
fn the_pools_of_the_most_instances_are_compared_with_the_connections() {
    let base = format!(
        "{CALL}; call.c.max_concurrency = 40; limit.n.service = 'db'; limit.n.kind = 'connections'; limit.n.limit = 100"
    );
    let second = "service.job.replicas = 3; call.d.from = 'job'; call.d.to = 'db'; call.d.max_concurrency = 10";
    judge(
        "OVL-09",
        &base,
        &[
            ("", None, ""),
            ("service.api.replicas = 3", Some(Error), "can open 120 connections, but the limit is 100"),
            ("service.api.replicas = 3; service.db.replicas = 3", Some(Error), "120"),
            ("service.api.max_replicas = 5", Some(Error), "200"),
            (second, Some(Error), "110"),
            (
                "call.c.max_concurrency = -; limit.p.service = 'api'; limit.p.kind = 'pool'; limit.p.limit = 60",
                Some(Error),
                "120",
            ),
            ("service.api.replicas = -", Some(Open), "more than 2 instances"),
            ("call.c.max_concurrency = -; limit.n.per_peer_use = 60", Some(Error), "2 instances x 60 need 120"),
            ("limit.n.peak_use = 50; limit.n.planned_fleet = 6", Some(Error), "6 instances need 150"),
            ("limit.n.peak_use = 70", Some(Warning), "70 of 100"),
            ("call.c.max_concurrency = -; service.db.latency.p50 = '500ms'", Some(Error), "= 150 are in use"),
        ],
    );
}

#[test]
fn threads_are_held_while_their_calls_wait() {
    let base = format!(
        "{CALL}; service.api.replicas = 1; limit.t.service = 'api'; limit.t.kind = 'threads'; limit.t.limit = 200"
    );
    judge(
        "OVL-09",
        &base,
        &[
            ("", None, ""),
            ("service.db.latency.p50 = '1s'", Some(Error), "= 300 are in use"),
            ("service.db.latency.p50 = '1s'; service.api.replicas = 4", Some(Open), "all instances share"),
            ("service.db.latency.p50 = '1s'; service.api.replicas = 4; limit.t.scope = 'instance'", None, ""),
            (SLOW, Some(Error), "1500 threads"),
            (&format!("{SLOW}; call.c.timeout = '500ms'"), None, ""),
            (&format!("{SLOW}; call.c.max_concurrency = 50"), Some(Open), "if calls wait while the pool of c is full"),
            (&format!("{SLOW}; call.c.max_concurrency = 50; call.c.max_pending = 0"), None, ""),
        ],
    );
}

/// One consumer processes 10/s.
const QUEUE: &str = "service.worker.service_time.mean = '100ms'; queue.q.on = 'worker'; queue.q.kind = 'broker_log'
    queue.q.consumers = 8; queue.q.rate_in = '50/s'";

#[test]
fn consumers_are_limited_by_partitions_and_order() {
    let topic = "dataset.t.product = 'kafka'; dataset.t.partitioning.shards = 2; service.worker.datasets = ['t']";
    let sender = "queue.q.rate_in = -; workload.w.entry_service = 'web'; workload.w.rate_peak = '90/s'
        service.web.replicas = 1; call.c.from = 'web'; call.c.to = 'worker'; call.c.async = true; call.c.queue = 'q'";
    judge(
        "OVL-02",
        QUEUE,
        &[
            ("", None, ""),
            ("queue.q.consumers = 4", Some(Error), "processes 40/s"),
            ("queue.q.consumers = 4; queue.q.rate_out = '500/s'", Some(Error), "processes 40/s"),
            ("queue.q.consumers = 4; queue.q.batch = 10", None, ""),
            ("queue.q.consumers = -", None, ""),
            ("queue.q.partitions = 3", Some(Error), "3 partitions"),
            ("queue.q.ordering = 'total'", Some(Error), "processes 10/s"),
            (topic, Some(Error), "2 partitions"),
            (&format!("{topic}; queue.q.kind = 'broker_queue'"), None, ""),
            ("dataset.q.product = 'postgresql'; dataset.q.partitioning.shards = 1", None, ""),
            ("limit.p.service = 'worker'; limit.p.kind = 'partition'; limit.p.limit = 1", Some(Error), "1 partition"),
            (sender, Some(Error), "receives 90/s and processes 80/s"),
            (&format!("{sender}; workload.w.rate_avg = '30/s'"), None, ""),
        ],
    );
}

#[test]
fn numbers_use_the_rate_that_consumers_can_reach() {
    let brief = design(QUEUE, "queue.q.rate_out = '500/s'; queue.q.backlog = 300");
    let drain = derive_in(&System::new(&brief)).into_iter().find(|f| f.key() == "D29/queue.q").unwrap();
    assert_eq!(drain.shown(), "10s", "300 messages at 80/s - 50/s");
}

const DOWN: &str = "failure.f.mode = 'dep_down'; failure.f.scope = ['service.worker']
    failure.f.stance = 'tolerate_degraded'; failure.f.duration.p99 = '6h'";
const NEEDS: &str = "service.bank.external = true; call.c.from = 'worker'; call.c.to = 'bank'
    failure.f.scope = ['service.bank']";

#[test]
fn a_queue_has_to_outlast_an_outage() {
    let kept = "queue.q.max_age = -; dataset.q.product = 'kafka'; dataset.q.retention = '2h'";
    judge(
        "OVL-08",
        &format!("{QUEUE}; {DOWN}; queue.q.max_age = '4h'"),
        &[
            ("", Some(Error), "down for 6h, but messages expire after 4h, so 360000 are lost"),
            ("queue.q.max_age = '7h'", None, ""),
            ("queue.q.max_age = -; queue.q.bound = '1h'", Some(Error), "after 1h"),
            ("queue.q.max_age = -; queue.q.bound = 180000", Some(Error), "full after 1h"),
            (kept, Some(Error), "after 2h"),
            ("failure.f.duration.p99 = -; failure.f.detect = '3h'; service.worker.recovery = '2h'", Some(Error), "5h"),
            ("failure.f.stance = 'out_of_scope'", None, ""),
            ("failure.f.stance = 'out_of_scope'; service.worker.recovery = '5h'", Some(Warning), "5h"),
            ("failure.f.mode = 'node_loss'; service.worker.replicas = 3", None, ""),
            ("failure.f.mode = 'node_loss'; service.worker.replicas = 1", Some(Error), "6h"),
            ("queue.q.delivery = 'at_most_once'", None, ""),
            (NEEDS, Some(Error), "bank can be down"),
            (&format!("{NEEDS}; call.c.critical = false"), None, ""),
        ],
    );
}

#[test]
fn dead_letters_have_to_outlast_an_outage() {
    let base = format!("{QUEUE}; {DOWN}; {NEEDS}; queue.q.max_receives = 4; queue.q.visibility = '30s'");
    judge(
        "OVL-15",
        &base,
        &[
            ("queue.q.dlq_replay = '1h'", Some(Error), "6h, but dead letters are kept for only 1h"),
            ("queue.q.dlq_replay = '1d'", None, ""),
            ("queue.q.dlq = false", Some(Error), "dropped after 2min"),
            ("queue.q.dlq = false; queue.q.visibility = '2h'", None, ""),
            ("queue.q.dlq_replay = '1d'; queue.q.kind = 'broker_queue'; queue.q.max_age = '4d'", Some(Warning), "4d"),
        ],
    );
}

#[test]
fn moving_traffic_has_to_fit_the_error_budget() {
    let leader = "service.db.datasets = ['d']; dataset.d.replication.scheme = 'single_leader_async'
        dataset.d.replication.failover.detect = '2min'";
    let base = format!(
        "{CALL}; slo.s.workload = 'w'; slo.s.objective = '99.99%'; topology.traffic_steering.ttl = '4min'
        failure.f.mode = 'region_loss'; failure.f.stance = 'tolerate_degraded'; failure.f.detect = '1min'"
    );
    judge(
        "SLO-14",
        &base,
        &[
            ("", Some(Error), "5min of downtime (detection 1min + DNS TTL 4min), but the error budget is 4.32min"),
            ("topology.traffic_steering.ttl = '1min'", None, ""),
            ("topology.traffic_steering.kind = 'anycast'", None, ""),
            ("topology.traffic_steering.ttl = -; failure.f.detect = '15min'", Some(Error), "15min"),
            ("slo.s.objective = '99.9%'", None, ""),
            ("failure.f.stance = 'fail_stop'", None, ""),
            (&format!("{leader}; failure.f.detect = -"), Some(Error), "detection 2min"),
            (&format!("{leader}; failure.f.mode = 'node_loss'; failure.f.scope = ['dataset.d']"), Some(Error), "5min"),
            ("region.a.name = 'a'; region.b.name = 'b'; workload.w.client_regions = { a = 0.5, b = 0.5 }", None, ""),
        ],
    );
}

#[test]
fn a_store_has_to_carry_a_cold_cache() {
    let base = format!("{CALL}; cache.k.on = 'c'; cache.k.hit_ratio = 0.9; service.db.capacity = '100/s'");
    let dataset = "cache.k.on = 'api'; cache.k.store = 'd'; service.db.datasets = ['d']; dataset.d.class = 'config'";
    let sharded = format!("{dataset}; service.db.capacity = -; dataset.d.partitioning.shard_cap.rps_r = '100/s'");
    judge(
        "OVL-05",
        &base,
        &[
            ("", Some(Error), "300/s instead of 30/s (10 times as much), but can handle only 100/s"),
            ("cache.k.hit_ratio = -", Some(Error), "receives 300/s, but"),
            ("cache.k.on = 'api'", Some(Error), "300/s"),
            (dataset, Some(Error), "db receives 300/s"),
            (&sharded, Some(Error), "d receives 300/s"),
            (&format!("{sharded}; dataset.d.partitioning.shards = 4"), None, ""),
            ("service.db.capacity = -; service.db.util_peak = 0.5", Some(Error), "only 60/s"),
            ("service.db.capacity = '300/s'", None, ""),
            ("cache.k.stampede_guard = 'single_flight'; workload.w.key_count = 100", Some(Warning), ""),
            ("cache.k.stampede_guard = 'single_flight'; workload.w.key_count = 1000000", Some(Error), ""),
            ("limiter.l.on = 'db'; limiter.l.limit = '90/s'", Some(Warning), ""),
        ],
    );
    judge("OVL-02", &base, &[("", None, ""), ("cache.k.hit_ratio = -", Some(Open), "100/s or more")]);
}

#[test]
fn a_cache_has_to_keep_the_freshness_of_its_reads() {
    let base = format!(
        "{CALL}; service.db.datasets = ['d']; cache.k.on = 'c'; cache.k.ttl = '1min'
        dataset.d.operation.get.kind = 'read'; dataset.d.operation.get.consistency = 'eventual'
        dataset.d.operation.put.kind = 'write'; dataset.d.operation.put.consistency = 'linearizable'"
    );
    let claim = |claim: &str| format!("dataset.d.operation.get.consistency = {claim}");
    let (own, strict) = (claim("['ryw']"), claim("'linearizable'"));
    let mixed = format!("{strict}; dataset.d.operation.list.kind = 'scan'");
    judge(
        "CON-19",
        &base,
        &[
            ("", None, ""),
            (&own, Some(Error), "up to 1min old"),
            (&format!("{own}; cache.k.ttl = -"), Some(Open), "if writes do not invalidate"),
            (&format!("{own}; cache.k.ttl = -; cache.k.invalidation = 'none'"), Some(Error), "no write replaces"),
            (&format!("{own}; cache.k.invalidation = 'on_write'"), None, ""),
            (&format!("{strict}; cache.k.invalidation = 'on_write'"), Some(Warning), ""),
            (&claim("{ bounded = '5s' }"), Some(Error), "5s"),
            ("dataset.d.staleness_bound = '10s'", Some(Error), "10s"),
            ("dataset.d.staleness_bound = '1min'", None, ""),
            ("dataset.d.staleness_bound = '10s'; cache.k.ttl = -", Some(Open), "if writes do not invalidate"),
            ("slo.s.workload = 'w'; slo.s.sli = 'freshness'; slo.s.threshold = '5s'", Some(Error), "5s"),
            (&mixed, Some(Open), "the cache answers this read"),
            (&format!("{mixed}; call.c.operations = ['d.list']"), None, ""),
            (&format!("{mixed}; cache.k.operations = ['d.get']"), Some(Error), "d.get"),
        ],
    );
}

#[test]
fn capacities_that_are_not_stated_are_one_open_point() {
    judge(
        "OVL-13",
        &format!("{CALL}; call.c.per_request = 9"),
        &[
            ("", Some(Open), "db is overloaded if its capacity is below 2700/s; api below 300/s"),
            ("service.db.external = true", Some(Open), "api is overloaded"),
            ("service.db.util_peak = 0.5; service.api.role = 'client'", None, ""),
            ("workload.w.rate_peak = -", None, ""),
        ],
    );
}

#[test]
fn a_protection_is_advice_until_it_is_stated_to_be_off() {
    judge("OVL-04", "service.api.tier = 'tier0'", &[("", Some(Advice), "")]);
    judge("OVL-06", CALL, &[("", Some(Advice), "")]);
    judge(
        "OVL-01",
        &format!("{QUEUE}; queue.q.kind = 'in_memory'"),
        &[
            ("", Some(Advice), ""),
            ("queue.q.bound = 'unbounded'", Some(Warning), ""),
            ("queue.q.bound = 'unbounded'; queue.q.rate_in = '90/s'", Some(Error), ""),
        ],
    );
    judge(
        "OVL-10",
        QUEUE,
        &[
            ("", Some(Advice), ""),
            ("queue.q.max_receives = 'unbounded'", Some(Error), "block"),
            (
                "queue.q.max_receives = 'unbounded'; queue.q.kind = 'broker_queue'; queue.q.ordering = 'none'",
                Some(Warning),
                "",
            ),
            ("queue.q.max_receives = 3; queue.q.dlq = false", Some(Error), "lost"),
        ],
    );
    judge(
        "OVL-11",
        &format!("{QUEUE}; queue.q.visibility = '50ms'"),
        &[("", Some(Error), ""), ("queue.q.idempotency.mode = 'keyed'", Some(Warning), "")],
    );
}
