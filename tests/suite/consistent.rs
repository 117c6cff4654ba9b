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
