//! Rules, promises and the simulation use the times and rates of the table.

use super::document::PARCELS;
use super::{changed, findings, has_finding, has_row, row, table};
use crate::served::generated::simulated;
use crate::served::{json, promise};
use crate::support::sweep::sample;

#[test]
fn the_simulation_loses_the_pools_of_lost_instances() {
    // Two thirds of 36 connections are left for 1,800/s x 15ms = 27.
    for (instances, pool, fault) in sample([(9, 4, "zone:eu/c"), (3, 12, "zone:eu/c"), (3, 12, "instance:tracker")], 1)
    {
        let fleet =
            changed(&changed(PARCELS, "replicas = 9", &format!("replicas = {instances}")), "'600/s'", "'2000/s'");
        let served = |pool: u32| simulated(&changed(&fleet, "= 4,", &format!("= {pool},")), fault);
        let (short, enough) = (served(pool), served(pool * 3 / 2));
        assert!((short - 24.0 / 27.0).abs() < 0.03 && enough > 0.99, "{instances}, {fault}: {short}, {enough}");
    }
    let study = json(&["simulate", "--fault", "zone:eu/c", "--seeds", "1"], PARCELS);
    assert!(study["scenarios"][0]["cause"].as_str().unwrap().contains("The pools of query that are left are full"));
}

#[test]
fn a_short_pool_has_a_fix_that_is_enough() {
    let sandbox = crate::cli_support::Sandbox::new();
    sandbox.write("a.brief.toml", PARCELS).run(&["fix", "a.brief.toml", "--rule", "SIZ-01"]).ok();
    has_row(&table(&sandbox.read("a.brief.toml")), "tracker, each pool for parcels: needs 5, has 7", "enough", "");
}

const CHECKOUT: &str = "schema = 6
workload.web = { entry_service = 'api', rate_peak = '400/s', mix.read = 1.0 }
service.api = { capacity = '10000/s', service_time.mean = '30ms' }
limit.t = { service = 'api', kind = 'threads', scope = 'fleet', limit = 40 }
service.pay = { external = true, capacity = '1000/s', latency.p50 = '600ms' }
dataset.db = { capacity = '9000/s', latency.p50 = '10ms' }
call.query = { from = 'api', to = 'db', timeout = '1s', attempts = 1, parallel = false }
call.charge = { from = 'api', to = 'pay', per_request = 0.15, timeout = '3s', attempts = 1, parallel = false }
";

#[test]
fn a_request_holds_its_thread_for_its_work_and_its_calls() {
    let seldom = changed(&changed(CHECKOUT, "'10ms'", "'400ms'"), "to = 'db'", "to = 'db', per_request = 0.1");
    let thrice = changed(CHECKOUT, "to = 'db'", "to = 'db', per_request = 3");
    for (brief, ms) in [(CHECKOUT, 130), (&thrice, 150), (&seldom, 160)] {
        has_row(&table(brief), "api, threads", "short", &format!("400/s x {ms}ms"));
        has_finding(brief, &format!("error OVL-09 t: 400/s x {ms}ms"));
        assert_eq!(findings(brief).iter().filter(|own| own.starts_with("error")).count(), 1);
    }
    // While the store hangs: 30ms + 1s + 15% of 600ms.
    let hanging = format!(
        "{CHECKOUT}failure.f = {{ mode = 'dep_slow', scope = ['dataset.db'], stance = 'tolerate_transparent' }}"
    );
    has_row(&table(&hanging), "api, threads", "short", "= 448 busy");
}

#[test]
fn threads_that_reject_too_many_by_chance_break_the_peak() {
    let judged = |limit: &str| promise(&changed(CHECKOUT, "limit = 40", limit), "peak/workload.web");
    let (state, evidence) = judged("limit = 56");
    assert!(state == "broken" && evidence.contains("400 requests/s keep 52 of the 56"), "{state}: {evidence}");
    assert_eq!(judged("limit = 80").0, "kept");
}

const HOOKS: &str = "schema = 6
workload.web = { entry_service = 'api', rate_peak = '300/s', rate_avg = '100/s', mix.write = 1.0 }
slo.age = { workload = 'web', sli = 'queue_age', objective = '99%', threshold = '30s' }
service.api.capacity = '9000/s'
service.sender = { replicas = 6, service_time.mean = '500ms' }
service.out = { external = true, capacity = '2000/s', latency.p50 = '300ms' }
queue.hooks = { on = 'sender', kind = 'broker_queue', consumers = 360 }
call.publish = { from = 'api', to = 'hooks' }
call.post = { from = 'sender', to = 'out', timeout = '10s', attempts = 1 }
";

fn with_threads(each: u32) -> String {
    changed(HOOKS, ", consumers = 360", "")
        + &format!("limit.t = {{ service = 'sender', kind = 'threads', scope = 'instance', limit = {each} }}\n")
}

#[test]
fn the_time_of_a_job_includes_its_calls() {
    for (callee, ms) in
        [("latency.p50 = '300ms'", 500), ("service_time.mean = '100ms'", 500), ("latency.p50 = '900ms'", 900)]
    {
        let brief = changed(HOOKS, "latency.p50 = '300ms'", callee);
        let t = table(&brief);
        has_row(&t, "sender, workers", "enough", &format!("300/s x {ms}ms"));
        assert_eq!(row(&t, "sender, workers")["runs_out_at"], row(&t, "sender, each instance")["runs_out_at"]);
        assert!(!json(&["check", "--design"], &brief)["findings"].to_string().contains("OVL-13"));
    }
    let slow =
        "failure.f = { mode = 'dep_slow', scope = ['service.out'], stance = 'tolerate_degraded', magnitude = '5s' }";
    assert!(promise(&format!("{HOOKS}{slow}"), "survives/failure.f").1.contains("messages wait in hooks"));
}

#[test]
fn consumers_that_handle_the_mean_only_delay_the_peak() {
    // Each handles 240/s, so a message waits 30s after 30s x 240 / 60.
    for brief in
        [with_threads(20), changed(HOOKS, "= 360", "= 120"), changed(HOOKS, "consumers = 360", "rate_out = '240/s'")]
    {
        assert!(findings(&brief).iter().all(|own| !own.starts_with("error")), "{:#?}", findings(&brief));
        let (state, evidence) = promise(&brief, "objective/slo.age");
        assert!(state == "open" && evidence.contains("only if the peak lasts at most 2min"), "{evidence}");
    }
    has_finding(&with_threads(8), "error OVL-09");
}

#[test]
fn the_age_of_messages_follows_the_rate_at_which_they_drain() {
    let age = |brief: &str| promise(brief, "objective/slo.age");
    let bounded = changed(HOOKS, "= 360", "= 360, bound = 2000000");
    assert_eq!([&bounded, &with_threads(60)].map(|brief| age(brief).0), ["kept", "kept"]);
    assert_eq!(age(&changed(&bounded, "= 360", "= 120")).0, "broken");
    let (_, evidence) = age(&changed(&changed(&bounded, "2000000", "8000"), "'2000/s'", "'400/s'"));
    assert!(evidence.starts_with("at most 20s"), "{evidence}");
}

fn down(part: &str, time: &str) -> String {
    format!(
        "{HOOKS}failure.f = {{ mode = 'dep_down', scope = ['service.{part}'], stance = 'tolerate_degraded', duration.p99 = '{time}' }}\n"
    )
}

#[test]
fn a_stated_outage_can_begin_with_the_peak() {
    for (part, time, need) in [("sender", "20min", 360_000), ("out", "1h", 1_080_000), ("sender", "3h", 1_800_000)] {
        for (bound, verdict, state) in [(need, "enough", "kept"), (need * 9 / 10, "short", "open")] {
            let brief = changed(&down(part, time), "= 360", &format!("= 360, bound = {bound}"));
            has_row(&table(&brief), "hooks, backlog", verdict, "on average");
            assert_eq!(promise(&brief, "survives/failure.f").0, state, "{part}, {time}");
        }
    }
}

#[test]
fn a_backlog_has_to_fit_on_its_broker() {
    for (product, disk, verdict) in [("rabbitmq", 1, "short"), ("redis", 1, "short"), ("rabbitmq", 6, "enough")] {
        let broker =
            format!("dataset.hooks = {{ product = '{product}', item_bytes.p50 = '5 kB', disk = '{disk} GB' }}");
        has_row(&table(&(down("sender", "1h") + &broker)), "hooks, backlog", verdict, "/ 5 kB a message");
    }
}

#[test]
fn messages_that_use_up_their_deliveries_are_dead_letters() {
    let brief = changed(&down("out", "2h"), "= 360", "= 360, dlq = true, max_receives = 5, visibility = '1min'");
    has_row(&table(&brief), "hooks, dead letters", "open", "100/s x 55min at the mean rate = 1.41 million");
    assert!(promise(&brief, "survives/failure.f").1.contains("wait in the dead-letter queue of hooks"));
    assert_eq!(promise(&changed(&brief, "dlq", "max_age = '90min', dlq"), "survives/failure.f").0, "not_checked");
    assert_eq!(promise(&changed(&brief, "dlq = true", "dlq = false"), "survives/failure.f").0, "broken");
    assert!(super::find(&table(&changed(&brief, "'2h'", "'4min'")), "hooks, dead letters").is_none());
}

#[test]
fn a_store_behind_a_queue_may_delay_a_burst() {
    let burst = changed(HOOKS, "mix.write", "burst = { ratio = 2, length = '1min' }, mix.write");
    let provider = "service.out = { external = true, capacity = '2000/s', latency.p50 = '300ms' }";
    let store = changed(&burst, provider, "dataset.out.capacity = '450/s'");
    has_finding(&store, "advice SIZ-01 out");
    assert_eq!(row(&table(&store), "out, all")["runs_out_at"], 1.5);
    has_finding(&format!("{store}call.read = {{ from = 'api', to = 'out', per_request = 0.2 }}"), "warn SIZ-01 out");
}

#[test]
fn autoscaling_raises_the_first_limit_only_if_its_target_leaves_room_for_the_failure() {
    // Without a zone, an instance is full at 67% of its usual capacity.
    for (target, times) in [("", 2.0), (", scaling.target = 0.8", 2.0), (", scaling.target = 0.6", 4.0)] {
        let brief = changed(PARCELS, "replicas = 9", &format!("replicas = 9, max_replicas = 18{target}"));
        assert_eq!(row(&table(&brief), "tracker, each instance")["runs_out_at"], times, "{target}");
    }
}

#[test]
fn bulk_work_has_to_fit_on_its_broker_and_reaches_the_next_queue() {
    let bulk = changed(HOOKS, "= 360", "= 360, bulk = 18000");
    let broker = "dataset.hooks = { product = 'redis', item_bytes.p50 = '100 kB', memory = '1 GB' }";
    has_finding(&format!("{bulk}{broker}"), "warn SIZ-04 hooks needs 18,000 (backlog after a burst), but has 10,000");
    assert_eq!(promise(&format!("{bulk}{broker}"), "objective/slo.age").1, "a burst does not fit in hooks");
    // The first queue passes on 720/s for 25s.
    for (each, rate, wait, state) in [(1.0, 320, "31.3s", "open"), (1.0, 600, "5s", "kept"), (2.0, 720, "25s", "kept")]
    {
        let brief = format!(
            "{bulk}service.audit = {{}}\nqueue.sent = {{ on = 'audit', kind = 'broker_queue', rate_out = '{rate}/s' }}
             call.record = {{ from = 'sender', to = 'sent', per_request = {each} }}"
        );
        let t = table(&brief);
        assert!(
            row(&t, &format!("sent, wait after a burst: {wait}"))["because"].to_string().contains("hooks passes on")
        );
        assert_eq!(promise(&brief, "objective/slo.age").0, state, "{rate}");
    }
}

#[test]
fn a_backlog_that_never_drains_breaks_the_objective_on_its_age() {
    for brief in [with_threads(8), changed(HOOKS, "= 360", "= 40"), changed(HOOKS, "'2000/s'", "'90/s'")] {
        assert_eq!(
            promise(&brief, "objective/slo.age"),
            ("broken".into(), "a backlog in hooks that never drains (PRM-02)".into())
        );
    }
}

#[test]
fn a_short_row_counts_the_instances_that_would_be_enough() {
    has_row(&table(&with_threads(20)), "sender, threads", "short", "that takes 8 running instances");
    has_row(&table(&changed(PARCELS, "'600/s'", "'250/s'")), "tracker, each instance", "short", "takes 8 running");
}

#[test]
fn a_burst_that_consumers_process_in_time_is_only_advice() {
    let brief = changed(
        &changed(HOOKS, "mix.write", "burst = { ratio = 2, length = '1min' }, mix.write"),
        ", consumers = 360",
        "",
    );
    let with = |capacity: &str| changed(&brief, "service_time.mean = '500ms'", &format!("capacity = '{capacity}'"));
    has_finding(&with("500/s"), "advice OVL-16 sender");
    has_finding(&with("380/s"), "warn SIZ-04 for hooks, the wait after a burst");
    has_finding(&with("380/s"), "advice OVL-16 sender");
}

#[test]
fn the_freshness_of_a_store_depends_on_the_queue_that_feeds_it() {
    let fresh = changed(HOOKS, "queue_age", "freshness");
    let fed =
        format!("{fresh}dataset.index = {{ capacity = '5000/s' }}\ncall.put = {{ from = 'sender', to = 'index' }}\n");
    let judged = |brief: &str| promise(brief, "objective/slo.age");
    assert!(
        judged(&fed).1.contains("the wait in hooks at its peak rate (estimated, without a failure) is at most"),
        "{:?}",
        judged(&fed)
    );
    for (from, to) in [("= 360", "= 40"), ("consumers = 360", "rate_out = '90/s'"), ("5000/s", "50/s")] {
        let (state, evidence) = judged(&changed(&fed, from, to));
        assert!(state == "broken" && evidence.contains("never drains"), "{to}: {state}, {evidence}");
    }
    assert_ne!(judged(&changed(&fresh, "= 360", "= 40")).0, "broken");
}

#[test]
fn the_fix_for_threads_is_enough_after_a_tolerated_loss() {
    let sandbox = crate::cli_support::Sandbox::new();
    let pair = changed(
        &changed(CHECKOUT, "'fleet', limit = 40", "'instance', limit = 20"),
        "api = {",
        "api = { replicas = 2,",
    ) + "failure.f = { mode = 'node_loss', scope = ['service.api'], stance = 'tolerate_transparent' }\n";
    sandbox.write("a.brief.toml", &pair).run(&["fix", "a.brief.toml", "--rule", "OVL-09"]).ok();
    has_row(&table(&sandbox.read("a.brief.toml")), "api, threads", "enough", "without one machine");
}

#[test]
fn a_managed_store_fails_over_in_the_simulated_loss_of_its_zone() {
    // Entries expire during the failover, and the store cannot fill the cache again.
    let brief = "schema = 6
        region.eu.zones = ['a', 'b', 'c']
        workload.shop = { entry_service = 'web', rate_peak = '6000/s', mix = { read = 0.95, write = 0.05 } }
        failure.f = { mode = 'zone_loss', stance = 'tolerate_degraded' }
        service.web = { replicas = 21, placement = ['eu/*'], instance_capacity = '500/s' }
        dataset.pg = { product = 'rds', capacity = '3000/s', service_time.mean = '5ms', replication = { n = 2, placement = ['eu/a', 'eu/b'] } }
        cache.items = { on = 'web', store = 'pg', hit_ratio = 0.9, ttl = '5min' }
        call.sql = { from = 'web', to = 'pg', max_concurrency = 15, timeout = '1s', attempts = 1 }";
    for (mode, is_broken) in [("'zone_loss'", true), ("'node_loss'", true), ("'zone_loss', scope = ['eu/c']", false)] {
        let (state, evidence) = promise(&changed(brief, "'zone_loss'", mode), "survives/failure.f");
        assert_eq!(state == "broken", is_broken, "{mode}: {evidence}");
    }
}
