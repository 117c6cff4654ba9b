//! The document names the same shortage as `check`.

use super::changed;
use crate::cli_support::Sandbox;

pub(super) const PARCELS: &str = "schema = 6
region.eu.zones = ['a', 'b', 'c']
workload.track = { entry_service = 'tracker', rate_peak = '1800/s', mix.read = 1.0 }
failure.f = { mode = 'zone_loss', stance = 'tolerate_degraded', detect = '1s' }
service.tracker = { replicas = 9, placement = ['eu/*'], instance_capacity = '600/s' }
dataset.parcels = { product = 'rds_multi_az', capacity = '20000/s', service_time.mean = '15ms', replication.placement = ['eu/a', 'eu/b'] }
call.query = { from = 'tracker', to = 'parcels', max_concurrency = 4, timeout = '1s', attempts = 1 }
";

fn document(brief: &str) -> String {
    let sandbox = Sandbox::new();
    sandbox.write("a.brief.toml", brief).run(&["export", "a.brief.toml"]).ok();
    sandbox.read("docs/a.md")
}

#[test]
fn a_shortage_is_named_with_its_own_resource_and_numbers() {
    let threads = changed(PARCELS, " max_concurrency = 4,", "")
        + "limiter.slots = { on = 'tracker', kind = 'token_bucket', scope = 'instance', limit = '150/s' }\n";
    let uneven = include_str!("../../data/rules/SIZ-01/fires.brief.toml");
    for (brief, numbers) in [
        (PARCELS, "needs 5 connections in its pool for `parcels`, but has 4"),
        (&threads, "1,350/s"),
        (uneven, "gets 334/s, but handles 300/s"),
    ] {
        let text = document(brief);
        assert!(text.contains(numbers) && !text.contains("The peak load overloads"), "{text}");
    }
    let text = document(&changed(PARCELS, "'600/s'", "'100/s'"));
    assert!(text.contains("receives 1,800/s at the peak with a capacity of 900/s"), "{text}");
}

#[test]
fn a_slow_restore_is_no_slow_failover() {
    for product in ["rds_multi_az", "aurora", "cloud_sql"] {
        let store = format!("'{product}', rto = '1h', backup = {{ kind = 'pitr', restore_time = '3h' }}");
        let text = document(&changed(&changed(PARCELS, "= 4,", "= 20,"), "'rds_multi_az'", &store));
        assert!(text.contains("time to restore") && !text.contains("failover of `parcels` takes longer"), "{text}");
    }
}

#[test]
fn a_failure_is_not_tolerated_only_if_its_promise_is_broken() {
    let is_missed =
        |stance| document(&changed(PARCELS, "degraded", stance)).contains("The loss of one zone | **Broken**");
    assert_eq!(["degraded", "transparent"].map(is_missed), [false, true]);
}

#[test]
fn the_sender_of_a_message_does_not_call_its_consumer() {
    let text = document(super::bursts::MAILS);
    assert!(
        text.contains("→ `mails` ")
            && text.matches("→ `mailer` ").count() == text.matches("`mails` → `mailer` ").count(),
        "{text}"
    );
}
