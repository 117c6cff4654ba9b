//! Small briefs on which a result or a fix has to agree with what the brief states.

use crate::cli_support::Sandbox;

const FILE: &str = "a.brief.toml";
const HEAD: &str = "schema = 7\nworkload.users = { entry_service = 'api', rate_peak = '100/s' }\n";

fn folder(brief: &str) -> Sandbox {
    let folder = Sandbox::new();
    folder.write(FILE, &format!("{HEAD}{brief}"));
    folder
}

/// In one line.
fn output(brief: &str, arguments: &[&str]) -> String {
    let ran = folder(brief).run(arguments);
    assert!(ran.code < 2, "{}", ran.err);
    ran.out.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn checked(brief: &str) -> String {
    output(brief, &["check", "--design"])
}

fn document(brief: &str) -> String {
    let folder = folder(brief);
    folder.run(&["export"]).ok();
    folder.read("docs/a.md")
}

#[test]
fn requests_wait_for_the_threads_of_a_named_server() {
    for (stack, is_rejected) in [("'django'", false), ("'rails'", false), ("'spring_boot'", false), ("", true)] {
        let text = checked(&format!(
            "service.api = {{ built_with = [{stack}], replicas = 2, service_time.mean = '100ms' }}
             limit.t = {{ service = 'api', kind = 'threads', scope = 'instance', limit = 8 }}"
        ));
        assert_eq!(text.contains("SIZ-01"), is_rejected, "{stack}: {text}");
    }
}

#[test]
fn calls_in_turn_share_the_time_of_their_caller() {
    for (parallel, timeout) in [(false, "13500ms"), (true, "27s")] {
        let text = checked(&format!(
            "service = {{ api.time_limit = '30s', a = {{}}, b = {{}} }}
             call.a = {{ from = 'api', to = 'a', timeout = '60s', attempts = 1, parallel = {parallel} }}
             call.b = {{ from = 'api', to = 'b', timeout = '60s', attempts = 1, parallel = {parallel} }}"
        ));
        assert!(text.contains(&format!("set the timeout to {timeout}")), "{text}");
    }
}

#[test]
fn a_send_without_a_timeout_outlasts_the_time_limit_of_its_function() {
    for line in ["a:lambda+node -> sqs -> b", "a:lambda+python -> sqs -> b"] {
        let folder = Sandbox::new();
        folder.run(&["new", FILE, line]).ok();
        assert!(folder.run(&["check", "--design"]).out.contains("DDL-09"), "{line}");
    }
}

#[test]
fn a_default_further_up_does_not_shorten_a_stated_timeout() {
    let text = checked(
        "service = { api = {}, b = {}, c = {} }
         call.ab = { from = 'api', to = 'b' }
         call.bc = { from = 'b', to = 'c', timeout = '10s' }
         queue.q = { on = 'c', kind = 'in_memory', max_age = '1min' }",
    );
    assert!(text.contains("bc gives up after 10s"), "{text}");
}

#[test]
fn the_document_does_not_ask_whether_a_repeat_is_harmless_once_that_is_denied() {
    for (mode, is_asked) in [(", idempotency.mode = 'none'", false), ("", true)] {
        let text = document(&format!(
            "service = {{ api = {{}}, pay.external = true }}
             call.pay = {{ from = 'api', to = 'pay', timeout = '2s', attempts = 2{mode} }}"
        ));
        assert_eq!(text.contains("harmless"), is_asked, "{text}");
    }
}

#[test]
fn a_store_without_a_log_archive_gets_snapshots_that_keep_its_rpo() {
    for (product, has_log) in [("clickhouse", false), ("elasticsearch", false), ("redis", false), ("mysql", true)] {
        let text = checked(&format!(
            "service.api.datasets = ['db']
             failure.oops = {{ mode = 'operator_error', stance = 'tolerate_degraded' }}
             dataset.db = {{ product = '{product}', rpo = '10min', backup.kind = 'none', system_of_record = true }}"
        ));
        assert_eq!(text.contains("archive the log"), has_log, "{text}");
        assert!(text.contains("DUR-03") && !text.contains("causes another error"), "{text}");
    }
}

#[test]
fn the_standby_of_a_hosted_database_is_not_placed_in_another_region() {
    let text = checked(
        "region = { eu.zones = ['a', 'b'], us.zones = ['a', 'b'] }
         service.api.datasets = ['db']
         failure.region = { mode = 'region_loss', stance = 'tolerate_degraded' }
         dataset.db = { product = 'rds_multi_az', replication.placement = ['eu/a', 'eu/b'] }",
    );
    assert!(text.contains("keep a replica in another region") && !text.contains("place at most"), "{text}");
}

#[test]
fn an_invariant_that_is_only_a_sentence_is_not_checked_and_no_error() {
    let text = checked("service.api = {}\ninvariant.once.text = 'A seat is sold once'");
    assert!(text.contains("not checked A seat is sold once") && text.contains("no errors"), "{text}");
}

#[test]
fn planned_timeouts_cut_off_an_optional_call_but_not_a_required_one() {
    for (critical, fits) in [(false, true), (true, false)] {
        let brief = format!(
            "slo.fast = {{ workload = 'users', sli = 'latency', objective = '99%', threshold = '300ms' }}
             service = {{ api.service_time.mean = '10ms', recs.latency = {{ p50 = '50ms', p99 = '600ms' }} }}
             call.recs = {{ from = 'api', to = 'recs', timeout = '200ms', attempts = 1, critical = {critical} }}"
        );
        let text = output(&brief, &["plan", "--calls"]);
        assert_eq!(text.contains("--apply"), fits, "{text}");
    }
}

#[test]
fn planned_pools_fit_the_connections_of_a_database() {
    let folder = folder(
        "service.api = { replicas = 4, capacity = '8000/s' }
         dataset.db = { latency.p99 = '50ms', max_connections = 30 }
         call.db = { from = 'api', to = 'db' }",
    );
    folder.run(&["plan", "--calls", "--apply"]).ok();
    assert!(folder.read(FILE).contains("max_concurrency = 6"), "{}", folder.read(FILE));
}

#[test]
fn requests_that_mostly_time_out_have_no_usual_time() {
    for (timeout, has_time) in [("200ms", false), ("2s", true)] {
        let text = document(&format!(
            "slo.fast = {{ workload = 'users', sli = 'latency', objective = '99%', threshold = '3s' }}
             service = {{ api.service_time.mean = '10ms', slow.latency = {{ p50 = '400ms', p99 = '900ms' }} }}
             call.slow = {{ from = 'api', to = 'slow', timeout = '{timeout}', attempts = 1 }}"
        ));
        assert_eq!(text.contains("A request of `users` takes"), has_time, "{text}");
    }
}

#[test]
fn a_locking_clause_moves_into_its_with_query() {
    let folder = folder(
        r#"service = { api.datasets = ['db'], mail.external = true }
           dataset.db.product = 'postgresql'
           dataset.db.tables = "create table jobs (id int primary key, state text); insert into jobs values (1, 'new');"
           invariant.once.once = 'mail.send(job)'
           flow.api.steps = """
transaction db:
  id = db: with next as (select id from jobs where state = 'new' limit 1) select * from next for update skip locked
  if id is not null:
    db: update jobs set state = 'done' where id = :id
if id is not null:
  mail: send(job = id)
""""#,
    );
    folder.run(&["fix", "--rule", "FLW-01"]).ok();
    assert!(
        folder.read(FILE).contains("limit 1 for update skip locked) select * from next\n"),
        "{}",
        folder.read(FILE)
    );
}

#[test]
fn an_unknown_command_with_arguments_is_named() {
    assert!(folder("").run(&["set", FILE, "x"]).wrong().contains("unknown command \"set\""));
}

#[test]
fn an_outbox_is_suggested_only_for_a_store_with_transactions() {
    for (product, has_transactions) in [("s3", false), ("gcs", false), ("postgresql", true)] {
        let text = checked(&format!(
            "service = {{ api.datasets = ['db'], worker = {{}} }}
             dataset.db.product = '{product}'
             queue.jobs = {{ on = 'worker', kind = 'broker_queue' }}
             transaction.api = {{ participants = ['db', 'jobs'], span = 'cross_service', protocol = 'none' }}"
        ));
        assert!(text.contains("TXN-02"), "{text}");
        assert_eq!(text.contains("in the same transaction"), has_transactions, "{text}");
    }
}

#[test]
fn the_document_keeps_the_names_of_consistency_levels() {
    for (levels, shown) in [
        ("quorum = { writes = 'LOCAL_QUORUM', reads = 'LOCAL_ONE' }", "`LOCAL_QUORUM`, `LOCAL_ONE` (chosen)"),
        ("quorum.writes = 'LOCAL_QUORUM'", "`LOCAL_QUORUM`, `LOCAL_ONE` (chosen)"),
        ("quorum.reads = 'local_quorum'", "`LOCAL_ONE`, `LOCAL_QUORUM` (chosen)"),
        ("quorum = { writes = 'QUORUM', reads = 'ONE' }", "`QUORUM`, `ONE` (chosen)"),
        ("w = 3, r = 2", "`ALL`, `QUORUM` (chosen)"),
    ] {
        let text = document(&format!(
            "service.api.datasets = ['db']\ndataset.db = {{ product = 'cassandra', replication = {{ n = 3, {levels} }} }}"
        ));
        assert!(text.contains(shown), "{levels}: {text}");
    }
}

#[test]
fn a_retried_call_without_a_key_is_open_until_it_says_what_it_retries() {
    for (call, said) in [
        ("idempotency.mode = 'none'", Some("call.l.retry_on")),
        ("retry_on = ['timeout']", Some("state call.l.idempotency.mode")),
        ("retry_on = ['timeout'], operations = []", Some("state call.l.idempotency.mode")),
        ("retry_on = ['timeout'], idempotency.mode = 'natural'", None),
        ("retry_on = ['connect_fail'], idempotency.mode = 'none'", None),
        ("critical = true", None),
    ] {
        let text = checked(&format!(
            "service = {{ api = {{}}, ledger = {{}} }}
             call.l = {{ from = 'api', to = 'ledger', timeout = '2s', attempts = 3, {call} }}"
        ));
        match said {
            Some(field) => assert!(text.contains("open RTY-01") && text.contains(field), "{call}: {text}"),
            None => assert!(!text.contains("RTY-01"), "{call}: {text}"),
        }
    }
}

#[test]
fn a_call_that_is_stated_not_to_be_repeatable_is_a_risk_without_its_operations() {
    for callee in ["service.ledger = {}", "dataset.ledger.product = 'postgresql'", "dataset.ledger.product = 'redis'"] {
        let text = checked(&format!(
            "service.api = {{}}\n{callee}
             call.l = {{ from = 'api', to = 'ledger', timeout = '2s', attempts = 3, retry_on = ['timeout'], idempotency.mode = 'none' }}"
        ));
        assert!(text.contains("warn RTY-01") && !text.contains("call.l.operations"), "{text}");
    }
}

#[test]
fn a_limit_that_only_a_default_gives_is_not_named_by_its_id() {
    for stack in ["django", "flask", "rails"] {
        let text = checked(&format!(
            "service.api = {{ built_with = ['{stack}'], replicas = 2, service_time.mean = '200ms' }}"
        ));
        assert!(text.contains("api runs short of threads") && !text.contains("api-threads:"), "{text}");
    }
}

#[test]
fn a_scenario_loses_the_region_that_its_failure_names() {
    for (scope, need) in [(", scope = ['north/*']", "50/s"), (", scope = ['south/*']", "25/s"), ("", "50/s")] {
        let brief = format!(
            "region = {{ north.zones = ['a', 'b'], south.zones = ['a'] }}
             service.api = {{ replicas = 6, placement = ['north/a', 'north/b', 'south/a'] }}
             failure.region = {{ mode = 'region_loss', stance = 'tolerate_degraded'{scope} }}
             scenario.lost.during = 'region'"
        );
        let text = output(&brief, &["calc", "api.load / api.instances @lost"]);
        assert!(text.ends_with(need), "{scope}: {text}");
    }
}

const QUOTA: &str = "service.api = { replicas = 2, instance_capacity = '200/s' }
    values.sms = '80/s'
    check.quota = { text = 'SMS quota', test = 'api.load <= sms' }
    failure.rush = { mode = 'overload', magnitude = 2, stance = 'tolerate_degraded' }";

#[test]
fn a_limit_without_arithmetic_is_explained_by_its_need_at_the_peak() {
    let text = document(QUOTA);
    assert!(text.contains("It needs 100/s at the peak"), "{text}");
    assert!(text.contains("lower the need to 80/s, or raise the limit to 200/s"), "{text}");
}

#[test]
fn the_size_of_an_overload_is_told_from_the_growth_that_reaches_a_limit() {
    let text = checked(QUOTA);
    assert!(text.contains("at 2 times today's peak (in an overload of 2 times the peak)"), "{text}");
}

#[test]
fn a_simulation_says_that_it_leaves_out_the_limits_of_the_author() {
    let arguments = ["simulate", "--fault", "load,factor=2", "--seeds", "1"];
    assert!(output(QUOTA, &arguments).contains("own limits are not simulated"));
    assert!(!output("service.api.capacity = '400/s'", &arguments).contains("own limits"));
}

#[test]
fn a_command_without_its_file_lists_the_briefs_of_the_folder() {
    let folder = folder("service.api = {}");
    folder.write("b.brief.toml", HEAD);
    for arguments in [&["check"][..], &["export", "--check"], &["simulate"]] {
        let ran = folder.run(arguments);
        assert!(ran.code == 2 && ran.err.contains("several briefs: a.brief.toml and b.brief.toml"), "{}", ran.err);
    }
}

#[test]
fn a_time_of_day_of_another_kind_of_value_is_refused_in_its_own_words() {
    for formula in ["5 GB as time of day", "150/s as time of day", "$3 as time of day"] {
        let ran = Sandbox::new().run(&["calc", formula]);
        assert!(
            ran.code == 2 && ran.err.contains("the time since midnight") && !ran.err.contains("1 min"),
            "{}",
            ran.err
        );
    }
}

#[test]
fn an_import_of_settings_without_their_services_says_what_is_missing() {
    let folder = Sandbox::new();
    folder.write("services/orders/config.yaml", "upstreams:\n  stock:\n    timeout_ms: 300\n");
    folder.write(
        "import.map.toml",
        "[[row]]\nfiles = 'services/*/config.yaml'\nkey = 'upstreams.*.timeout_ms'\nfield = 'call.{dir}-{1}.timeout'\nunit = 'ms'\n",
    );
    let ran = folder.run(&["import", ".", "--brief", FILE]);
    assert!(ran.code == 2 && ran.err.contains("no service is deployed by services/orders/config.yaml"), "{}", ran.err);
}

const WITHIN_QUOTA: &str = "service.api = {}\ncheck.quota.test = 'api.load <= 200/s'\n";

#[test]
fn a_settled_risk_claims_scenarios_only_if_the_brief_has_some() {
    for (more, has_scenarios) in [("", false), ("scenario.sale.load = 1.2", true)] {
        let text = document(&format!("{WITHIN_QUOTA}risk.r = {{ headline = 'Quota', checks = ['quota'] }}\n{more}"));
        assert!(text.contains("*Settled:*"), "{text}");
        assert_eq!(text.contains("its limit in every calculated scenario"), has_scenarios, "{text}");
    }
}

#[test]
fn a_brief_whose_goals_are_mostly_open_is_not_ready_for_approval() {
    let open = "slo.up = { workload = 'users', sli = 'availability', objective = '99.9%' }
        slo.fast = { workload = 'users', sli = 'latency', objective = '99%', threshold = '1s' }";
    assert!(document(WITHIN_QUOTA).contains("Ready for approval"));
    assert!(!document(&format!("{WITHIN_QUOTA}{open}")).contains("Ready for approval"));
}

const DECIDED: &str = "service.api = {}
    values.quota = '80/s'
    check.sms.test = 'api.load <= quota'
    risk.r = { headline = 'Quota', checks = ['sms'] }
    change.buy = { after = 'Buy more', for = ['r'], set.quota = '200/s' }";

#[test]
fn a_test_passes_at_the_limit_and_not_at_the_calculated_need() {
    let text = document(DECIDED);
    assert!(text.contains("At most 200/s (calculated: 100/s)"), "{text}");
}

#[test]
fn a_review_names_the_decision_on_a_finding_in_place_of_a_fix() {
    let text = output(DECIDED, &["review"]);
    assert!(
        text.contains("the author has decided on it in the risk `r`") && !text.contains("lower the need"),
        "{text}"
    );
}

#[test]
fn half_a_per_cent_is_rounded_alike_in_limits_and_in_numbers() {
    for (need, shown) in [("100.5", "101%"), ("101.5", "102%"), ("253.5", "254%")] {
        let brief = format!("service.api = {{}}\ncheck.q.test = '{need} <= 100'");
        let text = output(&brief, &["derive"]);
        assert!(text.contains(&format!("q: {shown}")) && text.contains(&format!("the limit {shown}")), "{text}");
    }
}

#[test]
fn a_provider_that_can_be_called_twice_gets_one_finding() {
    for retries in ["attempts = 2", "attempts = 2, retry_on = ['timeout']", "retry_on = ['timeout']"] {
        let text = checked(&format!(
            "service = {{ api = {{}}, pay.external = true }}
             call.pay = {{ from = 'api', to = 'pay', timeout = '2s', idempotency.mode = 'none', {retries} }}"
        ));
        assert!(text.contains("IDM-08") && !text.contains("RTY-01"), "{retries}: {text}");
    }
}
