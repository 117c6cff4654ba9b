//! Consumers that are too slow for a burst: the finding, its fix, the first limit and the simulation agree.

use serde_json::Value;

use super::{changed, findings, has_finding, row, table};
use crate::cli_support::Sandbox;
use crate::served::json;

pub(super) const MAILS: &str = "schema = 6
workload.orders = { entry_service = 'shop', rate_peak = '50/s', rate_avg = '20/s', burst = { ratio = 8, length = '10min' } }
slo.fresh = { workload = 'orders', sli = 'queue_age', objective = '99%', threshold = '3min' }
service.shop = { replicas = 4, instance_capacity = '200/s' }
service.mailer = { replicas = 3, max_replicas = 6, instance_capacity = '30/s', scaling.delay = '1min' }
queue.mails = { on = 'mailer', kind = 'broker_queue' }
call.send = { from = 'shop', to = 'mails', timeout = '1s', attempts = 1 }
";

fn problems(brief: &str) -> Vec<String> {
    findings(brief).into_iter().filter(|own| !own.starts_with("advice")).collect()
}

fn fixed(brief: &str, rule: &str) -> String {
    let sandbox = Sandbox::new();
    sandbox.write("a.brief.toml", brief).run(&["fix", "a.brief.toml", "--rule", rule]).ok();
    sandbox.read("a.brief.toml")
}

fn worst_scenario(brief: &str) -> Value {
    json(&["simulate", "--seeds", "1"], brief)["scenarios"][0].take()
}

#[test]
fn one_warning_has_the_fewest_instances_that_meet_the_objective() {
    for (from, to, enough, fewer) in [
        ("'3min'", "'3min'", "max_replicas = 11", "max_replicas = 10"),
        ("'3min'", "'8min'", "max_replicas = 8", "max_replicas = 7"),
        // Messages wait too long before the autoscaler acts: 240,000 messages / (600s + 180s) / 30/s.
        ("'1min'", "'5min'", "replicas = 11, max_replicas = 11", "replicas = 10, max_replicas = 10"),
        ("replicas = 3, max_replicas = 6, ", "replicas = 4, ", "replicas = 11", "replicas = 10"),
    ] {
        let brief = changed(MAILS, from, to);
        let found = problems(&brief);
        assert!(found.len() == 1 && found[0].starts_with("warn SIZ-04 for mails"), "{found:#?}");
        let better = fixed(&brief, "SIZ-04");
        assert_eq!(problems(&better), [""; 0]);
        assert_eq!(row(&table(&changed(&better, enough, fewer)), "mails, wait")["verdict"], "short");
    }
    has_finding(&changed(MAILS, "slo.fresh", "# slo.fresh"), "warn OVL-16 mailer");
}

#[test]
fn no_fix_adds_instances_that_another_limit_leaves_idle() {
    for (brief, advice) in [
        (changed(MAILS, "'broker_queue'", "'broker_log', partitions = 6"), "spread the messages"),
        (changed(MAILS, "'broker_queue'", "'broker_queue', rate_out = '200/s'"), "add consumers"),
        (
            format!("{MAILS}dataset.db.capacity = '200/s'\ncall.put = {{ from = 'mailer', to = 'db' }}"),
            "raise the limit of db",
        ),
    ] {
        let checked = json(&["check", "--design"], &brief).to_string();
        assert!(
            checked.contains(&format!("process 326/s: {advice}")) && !checked.contains("let mailer scale"),
            "{checked}"
        );
    }
}

#[test]
fn the_first_limit_begins_with_a_wait_that_is_too_long_today() {
    for (from, to, start) in [
        ("= 6,", "= 6,", "mails drains too slowly after a burst: messages wait 12.7min. Other limits: shop"),
        ("= 6,", "= 15,", "mails reaches its limit on the wait after a burst first, at 1.3 times"),
        ("= 6,", "= 40,", "shop runs out of capacity first, at 2 times"),
        ("'200/s'", "'10/s'", "shop runs out of capacity first, at 10%"),
    ] {
        let first = table(&changed(MAILS, from, to))["first_limit"].take();
        assert!(first.as_str().unwrap().starts_with(start), "{first}");
    }
}

#[test]
fn the_simulation_leads_with_the_backlog_and_starts_more_consumers() {
    // A minute of the burst leaves (400/s - 90/s) x 60s, and 50/s go on arriving.
    for (brief, per_s, verdict) in [
        (MAILS.to_owned(), 180.0, "12.7min (target 3min): missed"),
        (changed(MAILS, "= 6,", "= 15,"), 450.0, "46.5s (target 3min): met"),
        (changed(MAILS, "'broker_queue'", "'broker_queue', rate_out = '150/s'"), 150.0, "missed"),
    ] {
        let worst = worst_scenario(&brief);
        let (text, drain_s) = (worst.to_string(), worst["runs"][0]["drain_ms"].as_f64().unwrap() / 1000.0);
        assert!(text.contains("8 times higher") && text.contains("drains mails") && text.contains(verdict), "{text}");
        assert!((drain_s * (per_s - 50.0) / 18_600.0 - 1.0).abs() < 0.1, "{drain_s}s at {per_s}/s");
    }
    let fixed_size =
        json(&["simulate", "--seeds", "1"], &changed(MAILS, "scaling.delay = '1min'", "scaling.target = 0.5"));
    assert_eq!(fixed_size["not_modelled"][0], "service.mailer.max_replicas");
    assert!(fixed_size.to_string().contains("drains mails in about 8min"), "{fixed_size}");
}

#[test]
fn a_limit_of_autoscaling_below_the_instances_is_a_contradiction() {
    let sites = "sites = [{ place = 'eu/a', replicas = 4 }, { place = 'eu/b', replicas = 3 }]";
    for instances in ["replicas = 7", sites] {
        let brief = changed(MAILS, "replicas = 3", instances) + "region.eu.zones = ['a', 'b']\n";
        has_finding(&brief, "error MET-04 mailer runs 7 instances, but may scale to at most 6");
        assert!(findings(&fixed(&brief, "MET-04")).iter().all(|own| !own.contains("MET-04")));
    }
}

#[test]
fn the_wait_misses_its_objective_at_the_first_limit() {
    let roomy = changed(MAILS, "'200/s'", "'2000/s'");
    for instances in ["replicas = 3, max_replicas = 15", "replicas = 12", "replicas = 20"] {
        let brief = changed(&roomy, "replicas = 3, max_replicas = 6", instances);
        let t = table(&brief);
        assert!(t["first_limit"].as_str().unwrap().starts_with("mails reaches its limit on the wait"), "{t:#}");
        let limit = 50.0 * row(&t, "mails, wait")["runs_out_at"].as_f64().unwrap();
        let verdict = |share: f64| {
            row(&table(&changed(&brief, "'50/s'", &format!("'{}/s'", share * limit))), "mails, wait")["verdict"].clone()
        };
        assert_eq!([0.98, 1.02].map(verdict), ["enough", "short"], "{instances}");
    }
}

#[test]
fn a_backlog_shrinks_during_the_burst_once_enough_consumers_run() {
    for (most, end) in [
        (20, "18,600 messages then drain in 93s, with 200/s to spare"),
        (15, "18,600 messages then drain in 6.2min, with 50/s to spare"),
        // (18,600 - 20/s x 540s) / 400/s.
        (14, "it drains in 20s with 400/s to spare"),
    ] {
        super::has_row(&table(&changed(MAILS, "= 6,", &format!("= {most},"))), "mails, wait", "enough", end);
    }
}

#[test]
fn the_fix_for_freshness_leaves_time_to_process_the_last_message() {
    let slow = changed(MAILS, "'30/s'", "'30/s', service_time.mean = '30s'");
    for (sli, most) in [("queue_age", 11), ("freshness", 12)] {
        assert!(fixed(&changed(&slow, "queue_age", sli), "SIZ-04").contains(&format!("max_replicas = {most}")));
    }
}

#[test]
fn all_fixes_together_keep_autoscaling_and_shed_no_message() {
    for (before, after) in [(6, 11), (15, 15), (40, 40)] {
        let sandbox = Sandbox::new();
        sandbox
            .write("a.brief.toml", &changed(MAILS, "= 6,", &format!("= {before},")))
            .run(&["fix", "a.brief.toml"])
            .ok();
        let text = sandbox.read("a.brief.toml");
        assert!(text.contains(&format!("replicas = 3, max_replicas = {after}")), "{text}");
        assert!(text.contains("shed.shop") && !text.contains("shed.mailer"), "{text}");
    }
}

#[test]
fn consumers_do_not_slow_down_to_the_limit_of_a_provider_by_themselves() {
    let limiter = "limiter.slow = { on = 'mailer', kind = 'token_bucket', scope = 'fleet', limit = '340/s' }";
    for (limit, more, is_overrun) in [(350, "", true), (390, "", true), (500, "", false), (350, limiter, false)] {
        let brief = format!(
            "{}service.smtp = {{ external = true, capacity = '{limit}/s' }}\ncall.out = {{ from = 'mailer', to = 'smtp' }}\n{more}",
            changed(MAILS, "= 6,", "= 15,")
        );
        let remark = format!("leaves at 450/s; limit its consumers to {limit}/s");
        assert_eq!(row(&table(&brief), "smtp, calls").to_string().contains(&remark), is_overrun, "{brief}");
        let (state, evidence) = crate::served::promise(&brief, "objective/slo.fresh");
        assert_eq!(state, if is_overrun { "open" } else { "kept" }, "{evidence}");
    }
}
