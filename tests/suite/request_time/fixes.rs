//! Fixes that fit the whole brief: their bounds, their order, their price and their effort.

use serde_json::Value;

use super::{assert_has, document, finding};
use crate::cli_support::Sandbox;

#[track_caller]
fn fixes(brief: &str, rule: &str) -> Vec<Value> {
    finding(brief, rule).unwrap_or_else(|| panic!("no {rule}"))["fixes"].as_array().unwrap().clone()
}

fn text(fix: &Value) -> &str {
    fix["text"].as_str().unwrap()
}

/// The values that the fixes of a rule give to the fields with this ending.
fn values(brief: &str, rule: &str, field: &str) -> Vec<Value> {
    let edits = fixes(brief, rule).into_iter().flat_map(|fix| fix["edits"].as_array().unwrap().clone());
    edits.filter(|edit| edit["path"].as_str().unwrap().ends_with(field)).map(|edit| edit["value"].clone()).collect()
}

#[test]
fn a_call_of_two_workloads_is_not_cut_to_the_deadline_of_the_quicker_one() {
    for callee in ["service.model = {}", "service.model.latency.p99 = '20s'", "service.model.service_time = '12s'"] {
        let brief = format!(
            "schema = 7
            workload.completions = {{ entry_service = 'web', deadline = '2s' }}
            workload.chat = {{ entry_service = 'web', deadline = '60s' }}
            service.web = {{}}
            {callee}
            call.ask = {{ from = 'web', to = 'model', timeout = '30s', attempts = 1 }}"
        );
        assert_eq!(values(&brief, "DDL-01", "timeout"), Vec::<Value>::new(), "{callee}");
        let all = fixes(&brief, "DDL-01");
        let propagated = all.iter().map(text).find(|own| own.starts_with("propagate the remaining time")).unwrap();
        assert!(!propagated.contains("`chat` fail"), "{propagated}");
    }
}

#[test]
fn the_timeout_against_a_hang_keeps_only_the_attempts_that_fit() {
    let brief = "schema = 7
        workload.pages = { entry_service = 'web', rate_peak = '300/s', deadline = '1.5s' }
        service = { web.replicas = 6, tax.external = true }
        limit.web = { service = 'web', kind = 'threads', scope = 'instance', limit = 40 }
        call.tax = { from = 'web', to = 'tax', per_request = 0.1, timeout = '30s', attempts = 3 }";
    assert_eq!(values(brief, "OVL-25", "attempts"), [2]);
}

#[test]
fn a_latency_goal_is_no_deadline() {
    let brief = "schema = 7
        workload.pages.entry_service = 'proxy'
        slo.fast = { workload = 'pages', sli = 'latency', objective = '99%', threshold = '200ms' }
        service = { proxy = {}, web = {}, db = {} }
        call.forward = { from = 'proxy', to = 'web', timeout = '10s', attempts = 1 }
        call.query = { from = 'web', to = 'db', timeout = '30s', attempts = 1 }";
    assert_eq!(text(&fixes(brief, "DDL-01")[0]), "set the timeout to 9s");
}

#[test]
fn a_new_timeout_outlasts_the_usual_time_and_says_what_it_covers() {
    let brief = "schema = 7
        service = { web = {}, render.service_time = '12s' }
        call.print = { from = 'web', to = 'render', timeout = 'none', attempts = 1 }";
    assert_eq!(values(brief, "DDL-03", "timeout"), ["1min"]);
    assert_has(text(&fixes(brief, "DDL-03")[0]), "on the whole call, with the wait for a connection");
}

fn workers(rate: u32, more: &str) -> String {
    format!(
        "schema = 7
        workload.jobs = {{ entry_service = 'web', rate_peak = '{rate}/s' }}
        service.web = {{ replicas = 4, service_time = '100ms' }}
        limit.threads = {{ service = 'web', kind = 'threads', scope = 'instance', limit = 10, waits = true }}
        {more}"
    )
}

#[test]
fn instances_come_before_a_higher_limit_and_a_large_gap_gets_no_size() {
    let all = fixes(&workers(480, ""), "OVL-09");
    assert_eq!((text(&all[0]), &all[0]["effort"]), ("run 8 instances of web", &"deployment".into()));
    assert_has(text(&all[1]), "raise the limit to 18 threads");

    let all = fixes(&workers(4800, ""), "OVL-09");
    assert_eq!(
        text(&all[0]),
        "reduce or pace this load, or change the design; it would take about 18 times the present size"
    );
    assert!(all.iter().all(|fix| fix["edits"] == serde_json::json!([])));
}

#[test]
fn a_fix_prints_what_it_costs_a_check_and_is_not_offered_if_it_breaks_one() {
    let with_budget = |most: u32| workers(480, &format!("check.licences.test = 'web.instances <= {most}'"));
    let priced = "run 8 instances of web; then the check `licences` is at 80% of its limit (now 40%)";
    assert_eq!(text(&fixes(&with_budget(10), "OVL-09")[0]), priced);
    assert_eq!(values(&with_budget(6), "OVL-09", "replicas"), Vec::<Value>::new());
}

#[test]
fn advice_does_not_bring_back_instances_that_a_quota_forbids() {
    let runners = |quota: u32| {
        format!(
            "schema = 7
            workload.jobs = {{ entry_service = 'vm', rate_peak = '1.25/s' }}
            service.vm = {{ max_replicas = 750, service_time = '8min' }}
            limit.jobs = {{ service = 'vm', kind = 'threads', scope = 'instance', limit = 1, waits = true }}
            check.quota.test = 'service.vm.max_replicas x 4 <= {quota}'"
        )
    };
    assert_has(text(&fixes(&runners(9000), "OVL-09")[0]), "let vm scale to");
    assert_eq!(fixes(&runners(3000), "OVL-09").iter().map(text).collect::<Vec<_>>(), ["shorten the work"]);
}

#[test]
fn the_command_passes_over_a_fix_that_takes_another_limit_too_far() {
    let brief = "schema = 7
        region = { eu.zones = ['a'], us.zones = ['a'] }
        topology.rtt = [{ between = ['eu/*', 'us/*'], p50 = '80ms' }]
        workload.buy = { entry_service = 'web', rate_peak = '200/s' }
        slo.fast = { workload = 'buy', sli = 'latency', objective = '99%', threshold = '400ms' }
        service.web = { replicas = 4, placement = ['eu/a'], service_time = '10ms' }
        service.db = { placement = ['us/a'], latency.p50 = '3ms' }
        call.query = { from = 'web', to = 'db', per_request = 6, parallel = false, timeout = '500ms', attempts = 1, max_concurrency = 10 }
        limit.threads = { service = 'web', kind = 'threads', scope = 'instance', limit = 25 }";
    // Parallel calls come first by their effort, but more requests would then fail at the full pool.
    assert_has(text(&fixes(brief, "SLO-17")[1]), "in parallel, or as one batch; then");
    let sandbox = Sandbox::new();
    sandbox.write("a.brief.toml", brief);
    sandbox.run(&["fix", "a.brief.toml", "--rule", "SLO-17"]).ok();
    let after = sandbox.read("a.brief.toml");
    assert!(after.contains("parallel = false") && !after.contains("['eu/a']"), "{after}");
}

#[test]
fn the_timeout_of_an_optional_call_is_not_raised_above_the_objective() {
    let page = |threshold: &str| {
        format!(
            "schema = 7
            workload.queries = {{ entry_service = 'front', deadline = '2s' }}
            slo.fast = {{ workload = 'queries', sli = 'latency', objective = '99%', threshold = '{threshold}' }}
            service = {{ front = {{}}, ads.latency = {{ p50 = '60ms', p99 = '400ms' }} }}
            call.ads = {{ from = 'front', to = 'ads', critical = false, timeout = '100ms', attempts = 1 }}"
        )
    };
    assert_eq!(values(&page("250ms"), "DDL-04", "timeout"), Vec::<Value>::new());
    assert_eq!(values(&page("2s"), "DDL-04", "timeout").len(), 1);
}

#[test]
fn a_rejected_option_is_not_offered() {
    let rejected = "[[option]]\nname = 'More machines'\nverdict = 'rejected'\nset = { 'service.web.replicas' = 8 }";
    assert_eq!(values(&workers(480, rejected), "OVL-09", "replicas"), Vec::<Value>::new());
}

#[test]
fn a_job_is_paced_to_the_capacity_that_live_requests_leave() {
    let brief = "schema = 7
        workload.run = { entry_service = 'cron', rate_peak = '1000/s', rate_avg = '1/s', burst = { ratio = 1, length = '1min' } }
        workload.checkout = { entry_service = 'shop', rate_peak = '30/s' }
        service = { cron = {}, shop = {}, worker = {}, provider = { external = true, capacity = '100/s' } }
        queue.tasks = { on = 'worker', kind = 'broker_queue' }
        call.send = { from = 'cron', to = 'tasks' }
        call.renew = { from = 'worker', to = 'provider', timeout = '5s', attempts = 1 }
        call.pay = { from = 'shop', to = 'provider', timeout = '5s', attempts = 1 }";
    assert_has(text(&fixes(brief, "OVL-02")[0]), "pace the consumers of tasks to 60/s");
}

#[test]
fn a_fix_that_needs_code_has_a_setting_beside_it() {
    let brief = "schema = 7
        workload.users = { entry_service = 'front', rate_peak = '20/s' }
        service = { front = {}, pricing = {}, rates.external = true }
        call.outer = { from = 'front', to = 'pricing', timeout = '2s', attempts = 3, retry_budget.kind = 'none' }
        call.inner = { from = 'pricing', to = 'rates', timeout = '500ms', attempts = 3, retry_budget.kind = 'none' }";
    let efforts: Vec<Value> = fixes(brief, "RTY-02").iter().map(|fix| fix["effort"].clone()).collect();
    assert_eq!(efforts, ["code", "setting", "setting"]);
    let page = document(brief);
    assert_has(
        &page,
        "on both calls (needs code in most clients); that limits the load to 24.2/s. *Or:* retry only at",
    );
    assert_has(&page, "Revert the code");
}

#[test]
fn no_fix_asks_a_product_for_what_it_lacks_or_takes_back_the_reads_of_its_replicas() {
    let table = "schema = 7
        region.us.zones = ['a', 'b']
        failure.zone = { mode = 'zone_loss', stance = 'tolerate_degraded' }
        dataset.rows = { product = 'bigtable', rpo = '0s', replication = { n = 1, placement = ['us/a'] } }";
    assert_has(text(&fixes(table, "DUR-10")[0]), "unlike");
    let site = |share: &str| {
        format!(
            "schema = 7
            dataset.db.operation.read = {{ kind = 'read', consistency = ['ryw'] }}
            dataset.db.replication = {{ n = 2, scheme = 'single_leader_async', read_path = 'follower'{share} }}"
        )
    };
    assert_eq!(values(&site(""), "CON-06", "read_path").len(), 2);
    assert_eq!(values(&site(", replica_reads = '60%'"), "CON-06", "read_path"), ["follower_session"]);
}
