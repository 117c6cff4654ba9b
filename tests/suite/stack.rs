//! The defaults of frameworks, proxies, job runners and clients, from the command line.

use dsbench::brief::{self, Edit};
use serde_json::Value;

use crate::cli_support::Sandbox;
use crate::support::sweep::sample;

const FILE: &str = "s.brief.toml";

/// The brief of a line of parts with only a peak rate.
fn sketched(line: &str) -> Sandbox {
    let sandbox = Sandbox::new();
    sandbox.run(&["new", FILE, line]).ok();
    state(&sandbox, &[("workload.traffic.rate_peak", "50/s")]);
    sandbox
}

fn state(sandbox: &Sandbox, values: &[(&str, &str)]) {
    let value = |text: &str| text.parse::<i64>().map_or_else(|_| brief::Value::from(text), brief::Value::from);
    let edits: Vec<Edit> = values.iter().map(|(path, text)| Edit::set(*path, value(text))).collect();
    sandbox.write(FILE, &brief::rewrite(&sandbox.read(FILE), &edits).unwrap());
}

fn checked(sandbox: &Sandbox) -> Value {
    serde_json::from_str(&sandbox.run(&["check", FILE, "--design", "--all", "--format", "json"]).out).unwrap()
}

fn conditional(report: &Value) -> Vec<&Value> {
    let all = report["findings"].as_array().unwrap().iter();
    all.filter(|finding| finding["text"].as_str().unwrap().starts_with("if ") && finding["grade"] == "open").collect()
}

/// A line, the key of its first risk, a setting that one of its fixes names, and safe values.
type Case = (&'static str, &'static str, &'static str, &'static [(&'static str, &'static str)]);

const LINES: [Case; 6] = [
    (
        "alb -> api:django -> postgres, openai",
        "DDL-01/call.api-openai+call.alb-api",
        "`max_retries=0` and `timeout=27`",
        &[("call.api-openai.timeout", "20s"), ("call.api-openai.attempts", "1"), ("call.api-postgres.timeout", "2s")],
    ),
    (
        "alb -> api:node -> postgres",
        "LIF-01/call.alb-api",
        "`server.keepAliveTimeout = 65000`",
        &[("service.api.keep_alive", "65s"), ("call.api-postgres.timeout", "2s")],
    ),
    (
        "apigw -> orders:lambda -> stripe",
        "DDL-01/call.orders-stripe+call.apigw-orders",
        "`max_network_retries=0`",
        &[
            ("service.orders.time_limit", "25s"),
            ("call.orders-stripe.timeout", "20s"),
            ("call.orders-stripe.attempts", "1"),
        ],
    ),
    (
        "nginx -> web:rails -> postgres, sidekiq",
        "DDL-03/call.web-postgres",
        "`statement_timeout: 1000` and `checkout_timeout: 1`",
        &[("call.web-postgres.timeout", "2s")],
    ),
    (
        "envoy -> api:spring -> redis",
        "DDL-01/call.api-redis+call.envoy-api",
        "`withTimeout(Duration.ofMillis(1000))`",
        &[("call.api-redis.timeout", "200ms")],
    ),
    (
        "haproxy -> api:go -> inventory",
        "DDL-03/call.haproxy-api",
        "`timeout server 15000ms`",
        &[("call.haproxy-api.timeout", "10s"), ("call.api-inventory.timeout", "2s")],
    ),
];

#[test]
fn a_line_of_parts_gives_the_risks_of_its_defaults_until_safe_values_are_stated() {
    for (line, key, setting, safe) in LINES {
        let sandbox = sketched(line);
        sandbox.run(&["check", FILE, "--design"]).ok();
        let report = checked(&sandbox);
        let first = conditional(&report)[0];
        assert_eq!(first["key"], key, "{line}");
        assert!(first["proven"] == false && first["condition"].is_string(), "{first}");
        assert!(first["fixes"].to_string().contains(setting), "{line}: {}", first["fixes"]);
        state(&sandbox, safe);
        sandbox.run(&["check", FILE, "--design"]).ok();
        assert_eq!(conditional(&checked(&sandbox)), Vec::<&Value>::new(), "{line}");
    }
}

#[test]
fn the_document_has_the_risk_with_its_condition_and_its_settings() {
    let sandbox = sketched("alb -> api:django -> postgres, openai");
    sandbox.run(&["export", FILE]).ok();
    let document = sandbox.read("docs/s.md");
    let first = document.split("\n\n").find(|paragraph| paragraph.starts_with("1. ")).unwrap();
    for part in ["with default settings", "(3 x 600 s)", "ALB (a timeout of 60 s)", "`max_retries=0` and `timeout=27`"]
    {
        assert!(first.contains(part), "{part}: {first}");
    }
    assert!(!document.contains("Which timeout applies") && !document.contains("No risk was found"), "{document}");
    sandbox.run(&["export", FILE, "--check"]).ok();
}

#[test]
fn a_conditional_risk_fails_no_check_and_is_fixed_only_on_request() {
    let sandbox = sketched("alb -> api:node");
    state(&sandbox, &[("service.api.capacity", "500/s"), ("service.api.replicas", "3")]);
    assert_eq!(conditional(&checked(&sandbox)).len(), 1);
    sandbox.run(&["check", FILE, "--design", "--deny", "warn"]).ok();
    assert!(
        sandbox
            .run(&["check", FILE, "--design", "--deny", "warn", "--format", "junit"])
            .ok()
            .contains("failures=\"0\"")
    );
    assert!(sandbox.run(&["fix", FILE]).code < 2);
    assert!(!sandbox.read(FILE).contains("keep_alive"));
    assert!(sandbox.run(&["fix", FILE, "--rule", "LIF-01"]).code < 2);
    assert!(conditional(&checked(&sandbox)).is_empty());
}

#[test]
fn no_stored_brief_gets_an_error_because_of_the_name_of_a_part() {
    const NAMES: [&str; 9] = ["alb", "nginx", "haproxy", "lambda", "django", "rails", "sidekiq", "celery", "openai"];
    let errors = |brief: &brief::Brief| {
        let all = dsbench::rules::check_brief(brief, None).open;
        let of_design = all.iter().filter(|own| own.severity == dsbench::rules::Severity::Error);
        of_design.map(|own| own.rule.id).collect::<std::collections::BTreeSet<_>>()
    };
    let mut files: Vec<_> = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/pairs"))
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.extension().is_some_and(|end| end == "toml"))
        .collect();
    files.sort();
    let mut renamed = 0;
    for (number, file) in sample(files.iter().enumerate(), 8) {
        let stored = brief::read(&std::fs::read_to_string(file).unwrap()).unwrap();
        let mut named = stored.clone();
        for (place, id) in stored.service.keys().enumerate().take(NAMES.len()) {
            let to = format!("{id}-{}", NAMES[(number + place) % NAMES.len()]);
            // The same name ties a service to its store.
            if !stored.dataset.contains_key(id) && !stored.queue.contains_key(id) {
                let rename = Edit::Rename { path: format!("service.{id}"), to };
                renamed += usize::from(brief::apply(&mut named, &[rename]).is_ok());
            }
        }
        assert!(errors(&named).is_subset(&errors(&stored)), "{}: {:?}", file.display(), errors(&named));
    }
    assert!(renamed >= 8, "{renamed}");
}

/// A shop on Flask whose faults were injected into the real programs.
const SHOP: &str = r#"schema = 7
workload.shoppers = { entry_service = "haproxy", rate_peak = "30/s", mix = { read = 1.0, write = 0.0 } }
service.haproxy = {}
service.web = { built_with = ["flask"], replicas = 2, service_time.mean = "50ms" }
limit.web-threads = { service = "web", kind = "threads", scope = "instance", limit = 12 }
service.tax = { external = true, latency = { p50 = "200ms", p99 = "250ms" } }
dataset.postgres = { product = "postgresql", latency = { p50 = "50ms", p99 = "70ms" } }
cache.redis = { on = "web", store = "postgres", hit_ratio = 0.8 }
service.celery = { replicas = 2, service_time.mean = "500ms" }
dataset.rabbitmq.product = "rabbitmq"
queue.rabbitmq = { on = "celery", kind = "broker_queue" }
call.haproxy-web = { from = "haproxy", to = "web", timeout = "50s" }
call.web-redis = { from = "web", to = "redis", timeout = "100ms" }
call.web-postgres = { from = "web", to = "postgres", max_concurrency = 5, timeout = "97ms" }
call.web-tax = { from = "web", to = "tax", per_request = 0.1, timeout = "2s" }
call.web-rabbitmq = { from = "web", to = "rabbitmq", per_request = 0.4 }
"#;

fn failure(sandbox: &Sandbox, condition: &str) -> String {
    let report = checked(sandbox);
    let row = report["failures"].as_array().unwrap().iter().find(|row| row["if"].to_string().contains(condition));
    let row = row.unwrap_or_else(|| panic!("no row for {condition}: {}", report["failures"]));
    format!("{} | {}", row["users"], row["data"])
}

#[test]
fn a_row_of_the_failures_names_the_default_that_would_make_it_worse() {
    let sandbox = Sandbox::new();
    sandbox.write(FILE, SHOP);
    for (condition, expected) in [
        ("redis is down", "redis-py with its default (11 attempts): at the peak, all requests wait"),
        ("redis hangs", "redis-py with its default (11 attempts): at the peak, all requests wait"),
        ("tax hangs", "limits only each read"),
        ("postgres hangs", "if postgres still runs"),
        ("rabbitmq is down", "if Celery stores no results there"),
        ("an instance of web", "`option redispatch`"),
        ("an instance of celery", "Celery (at most once): the unfinished messages of rabbitmq are lost"),
    ] {
        let row = failure(&sandbox, condition);
        assert!(row.contains(expected), "{condition}: {row}");
    }
    state(&sandbox, &[("call.web-redis.attempts", "1"), ("queue.rabbitmq.delivery", "at_least_once")]);
    assert!(!failure(&sandbox, "redis is down").contains("redis-py"));
    assert!(failure(&sandbox, "an instance of celery").contains("`task_reject_on_worker_lost`"));
}

#[test]
fn a_job_that_fails_is_retried_although_that_of_a_killed_worker_is_lost() {
    let sandbox = sketched("web:rails -> sidekiq -> mail:external");
    let killed = failure(&sandbox, "an instance of sidekiq");
    assert!(killed.contains("(at most once): the unfinished messages of sidekiq-queue are lost"), "{killed}");
    state(&sandbox, &[("queue.sidekiq-queue.delivery", "at_most_once"), ("queue.sidekiq-queue.max_receives", "26")]);
    let failed = failure(&sandbox, "mail is down");
    assert!(failed.contains("after 26 deliveries") && !failed.contains("are lost"), "{failed}");
}

#[test]
fn no_fix_leaves_a_language_model_less_than_ten_seconds_until_its_latency_is_stated() {
    let timeouts = |sandbox: &Sandbox| {
        let mut all = Vec::new();
        for finding in checked(sandbox)["findings"].as_array().unwrap() {
            for edit in
                finding["fixes"].as_array().into_iter().flatten().filter_map(|fix| fix["edits"].as_array()).flatten()
            {
                if edit["path"].as_str().unwrap().ends_with(".timeout") {
                    all.push(brief::Span::parse(edit["value"].as_str().unwrap()).unwrap().get());
                }
            }
        }
        assert!(!all.is_empty());
        all
    };
    for line in ["apigw -> chat:lambda -> openai", "web:go -> agent:fastapi -> llm:anthropic"] {
        let all = timeouts(&sketched(line));
        assert!(all.iter().all(|ms| *ms > 10_000.0), "{line}: {all:?}");
    }
    let measured = sketched("apigw -> chat:lambda -> openai");
    state(&measured, &[("service.openai.latency.p99", "400ms")]);
    assert!(timeouts(&measured).iter().any(|ms| *ms < 3000.0));
}

/// A front, a service and a provider whose healthy responses take up to 15 s.
fn slow_provider(front: &str, policy: &str) -> Sandbox {
    let sandbox = Sandbox::new();
    let text = format!(
        r#"schema = 7
workload.agents = {{ entry_service = "{front}", rate_peak = "5/s" }}
service.{front} = {{}}
service.api = {{ built_with = ["fastapi"], replicas = 3, keep_alive = "65s", capacity = "200/s" }}
service.search = {{ external = true, latency = {{ p50 = "8s", p99 = "15s" }} }}
call.front = {{ from = "{front}", to = "api" }}
call.api-search = {{ from = "api", to = "search", attempts = 1{policy} }}
"#
    );
    sandbox.write(FILE, &text);
    sandbox
}

fn simulated(sandbox: &Sandbox) -> (i32, String) {
    let run = sandbox.run(&["simulate", FILE, "--fault", "capacity:api", "--seeds", "1"]);
    (run.code, run.out.split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
fn a_simulation_takes_the_timeout_of_the_stack_and_invents_none_that_healthy_calls_exceed() {
    for (front, timeout) in [("alb", "1min"), ("apigw", "29s"), ("haproxy", "none"), ("edge", "none")] {
        let (code, out) = simulated(&slow_provider(front, r#", timeout = "20s""#));
        assert!(code == 0 && out.contains(&format!("call.front.timeout = {timeout}")), "{front}: {out}");
    }
    // httpx gives up after 5 s.
    let (code, out) = simulated(&slow_provider("alb", ""));
    assert!(code == 1 && out.contains("call.api-search.timeout = 5s"), "{out}");
}

#[test]
fn a_wait_that_the_default_of_a_proxy_ends_is_not_called_endless() {
    for (front, expected) in [("alb", "wait without a stated timeout"), ("haproxy", "wait without a timeout")] {
        let row = failure(&slow_provider(front, r#", timeout = "20s""#), "api hangs");
        assert!(row.contains(expected), "{front}: {row}");
    }
}

#[test]
fn a_check_names_an_unknown_stack_and_offers_the_nearest() {
    for (names, expected) in [
        (r#"["fastpai"]"#, "No defaults are known for fastpai (did you mean fastapi?)."),
        (r#"["django", "Celary"]"#, "No defaults are known for Celary (did you mean celery?)."),
        (r#"["cobol", "zig"]"#, "No defaults are known for cobol or zig."),
    ] {
        let sandbox = Sandbox::new();
        sandbox.write(FILE, &format!("schema = 7\nservice.api.built_with = {names}\n"));
        let out = sandbox.run(&["check", FILE, "--design"]).ok().split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(out.ends_with(expected), "{out}");
        assert!(checked(&sandbox)["not_checked"].to_string().contains(expected));
    }
}

#[test]
fn attempts_that_follow_only_a_refusal_multiply_no_load() {
    let defaults = |line: &str| {
        let sandbox = sketched(line);
        sandbox.run(&["export", FILE]).ok();
        let document = sandbox.read("docs/s.md");
        document.lines().find(|line| line.starts_with("Defaults to confirm")).unwrap().to_owned()
    };
    for line in ["gateway:istio -> api", "haproxy -> api"] {
        let listed = defaults(line);
        assert!(listed.contains("no timeout") && !listed.contains("attempts"), "{line}: {listed}");
    }
    assert!(defaults("api:flask -> redis").contains("11 x"));
}

#[test]
fn a_fix_may_raise_the_single_thread_of_a_server_many_times() {
    let sandbox = sketched("api:flask");
    state(&sandbox, &[("service.api.replicas", "2"), ("service.api.service_time.mean", "400ms")]);
    let report = risk(&sandbox, "OVL-09");
    let mut edits = report["fixes"][0]["edits"].as_array().unwrap().iter();
    let threads = edits.find(|edit| edit["path"] == "limit.api-threads.limit").unwrap_or_else(|| panic!("{report}"));
    // 25 requests/s of 400 ms keep 10 threads of each instance busy.
    assert!(threads["value"].as_u64().unwrap() > 10, "{threads}");
}

/// The conditional finding of a rule on an entity.
fn risk(sandbox: &Sandbox, key: &str) -> Value {
    let report = checked(sandbox);
    let found = conditional(&report).into_iter().find(|own| own["key"].as_str().unwrap().starts_with(key));
    found.unwrap_or_else(|| panic!("no {key}: {}", report["findings"])).clone()
}

#[test]
fn a_default_of_threads_is_a_condition_although_the_timeout_is_stated() {
    for (stack, share, default) in
        [("flask", "0.02", "(1 at once)"), ("rails", "0.05", "(3 at once)"), ("spring", "0.9", "(200 at once)")]
    {
        let sandbox = sketched(&format!("api:{stack} -> stripe"));
        let call = format!("[call.api-stripe]\ntimeout = \"27s\"\nattempts = 1\nper_request = {share}\n");
        sandbox.write(FILE, &sandbox.read(FILE).replace("[call.api-stripe]\n", &call));
        state(&sandbox, &[("service.api.replicas", "2")]);
        let found = risk(&sandbox, "OVL-25");
        assert!(found["text"].as_str().unwrap().contains(default), "{stack}: {found}");
    }
}

#[test]
fn a_fix_for_a_function_keeps_its_messages_from_being_redelivered() {
    let sandbox = sketched("api -> sqs -> worker:lambda+python -> openai");
    let fix = risk(&sandbox, "DDL-09")["fixes"][0].to_string();
    assert!(fix.contains("`Timeout: 56`") && fix.contains("`VisibilityTimeout: 336`"), "{fix}");
    state(&sandbox, &[("service.worker.time_limit", "56s")]);
    assert!(risk(&sandbox, "OVL-11")["text"].as_str().unwrap().contains("SQS (a redelivery after 30s)"));
    // The function is stopped before its message returns, however long its call could wait.
    state(&sandbox, &[("service.worker.time_limit", "20s")]);
    assert!(!checked(&sandbox)["findings"].to_string().contains("OVL-11"));
}

#[test]
fn a_send_waits_for_its_broker_and_not_for_the_consumer() {
    let sandbox = sketched("intake:lambda+boto3 -> sqs -> worker -> openai");
    assert!(sandbox.run(&["check", FILE, "--design"]).ok().contains("intake is stopped while it waits for sqs"));
    let fix = risk(&sandbox, "DDL-09/call.intake-sqs")["fixes"][0].to_string();
    assert!(fix.contains("make 2 attempts of 1s"), "{fix}");
}

#[test]
fn a_first_timeout_fits_the_kind_of_call() {
    let first = |sandbox: &Sandbox, key: &str| {
        let found = risk(sandbox, key);
        let mut edits = found["fixes"][0]["edits"].as_array().unwrap().iter();
        edits.find(|edit| edit["path"].as_str().unwrap().ends_with(".timeout")).unwrap()["value"].clone()
    };
    assert_eq!(first(&sketched("alb -> api:spring -> redis"), "DDL-01"), "1s");
    assert_eq!(first(&sketched("orders:lambda -> stripe"), "DDL-09"), "15s");
    let chain = sketched("web:go -> api:go -> inventory");
    state(&chain, &[("call.api-inventory.timeout", "5s"), ("call.api-inventory.attempts", "2")]);
    assert_eq!(first(&chain, "DDL-03/call.web-api"), "11s");
}

#[test]
fn no_advice_contradicts_a_default() {
    let has_advice =
        |line: &str| checked(&sketched(line))["findings"].to_string().contains("no limit on the deliveries");
    assert!(has_advice("api -> jobs:queue -> worker"));
    assert!(!has_advice("api -> celery -> worker") && !has_advice("api -> sidekiq"));
}

#[test]
fn a_line_says_which_of_its_names_bring_no_defaults() {
    for (line, reading) in [
        ("api:flask+htpx -> postgres", "Did you mean httpx?"),
        ("api:node+axois -> pay", "Did you mean axios?"),
        ("api_gateway -> orders", "write `api-gateway:api_gateway`"),
    ] {
        let sandbox = Sandbox::new();
        let run = sandbox.run(&["new", FILE, line]);
        assert!(format!("{}{}", run.out, run.err).contains(reading), "{line}: {}", run.out);
        assert_eq!(brief::read(&sandbox.read(FILE)).unwrap().call.len(), 1, "{line}");
    }
}

fn compose(service: &str) -> String {
    format!(
        "services:\n  api:\n{service}    restart: always\n    deploy: {{ replicas: 12 }}\n    depends_on: [db]\n  \
         db:\n    image: postgres:17\n    restart: always\n"
    )
}

#[test]
fn a_scan_reports_a_pool_that_no_file_sizes() {
    let settings = [
        ("src/main/resources/application.yml", "spring:\n  datasource:\n    url: jdbc:postgresql://db:5432/shop\n"),
        ("src/main/resources/application.properties", "spring.datasource.url=jdbc:postgresql://db/shop\n"),
    ];
    for (file, text) in settings {
        let sandbox = Sandbox::new();
        sandbox.write("compose.yaml", &compose("    build: .\n")).write(file, text);
        let out = sandbox.run(&["scan", "."]).out.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(out.contains("warn OVL-09") && out.contains("120 connections"), "{out}");
        assert!(out.contains("`maximumPoolSize=7`"), "{out}");
    }
}

#[test]
fn an_import_names_what_a_container_starts() {
    for (lines, name, threads) in [
        ("    build: .\n    command: gunicorn -w 4 --threads 8 app:app\n", Some("gunicorn"), Some(32)),
        ("    build: .\n    command: [gunicorn, -k, uvicorn.workers.UvicornWorker, -w, '4']\n", Some("uvicorn"), None),
        ("    build: .\n    command: bundle exec sidekiq -c 10\n", Some("sidekiq"), Some(10)),
        ("    build: .\n    command: celery -A app beat\n", None, None),
        ("    image: docker.io/library/haproxy:3.0\n", Some("haproxy"), None),
        ("    image: acme/nginx-helper\n", None, None),
    ] {
        let sandbox = Sandbox::new();
        sandbox.write("compose.yaml", &compose(lines));
        let imported = brief::read(&sandbox.run(&["import", "compose.yaml", "--brief", "-"]).out).unwrap();
        assert_eq!(imported.get("service.api.built_with"), name.map(|name| vec![name].into()), "{lines}");
        assert_eq!(imported.get("limit.api-threads.limit"), threads.map(brief::Value::Integer), "{lines}");
    }
}

#[test]
fn a_brief_that_was_imported_without_its_stack_still_equals_its_files() {
    let sandbox = Sandbox::new();
    sandbox.write("compose.yaml", &compose("    build: .\n    command: run -w 4\n"));
    sandbox.run(&["import", "compose.yaml", "--brief", FILE]).ok();
    sandbox.write("compose.yaml", &compose("    build: .\n    command: gunicorn -w 4\n"));
    sandbox.run(&["import", "compose.yaml", "--brief", FILE, "--check"]).ok();
    sandbox.run(&["import", "compose.yaml", "--brief", FILE, "--take", "service.api.built_with"]).ok();
    assert!(sandbox.read(FILE).contains("built_with = [\"gunicorn\"]"));
}

#[test]
fn explain_gives_a_record_and_a_setting_with_version_and_source() {
    let sandbox = Sandbox::new();
    for (name, parts) in [
        ("hikari", ["HikariCP (6.0)", "maximumPoolSize", "HikariConfig"]),
        ("sidekiq", ["Sidekiq (8.1)", "26 attempts", "job_retry.rb"]),
        ("max_retries", ["OpenAI's client", "3 attempts", "tested with openai"]),
    ] {
        let text = sandbox.run(&["explain", name, "--json"]).json()["text"].to_string();
        assert!(parts.iter().all(|part| text.contains(part)), "{name}: {text}");
    }
}

#[test]
fn every_record_is_compiled_in_and_listed_in_the_manual() {
    let files = include_str!("../../src/model/brief/catalogue/stack/mod.rs");
    let manual = include_str!("../../reference/stack.md");
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/products/stack")).unwrap() {
        let path = file.unwrap().path();
        let name = path.file_stem().unwrap().display();
        assert!(manual.contains(&format!("`{name}`")) && files.contains(&format!("\"{name}\"")), "{name}");
    }
}

#[test]
fn a_client_that_is_only_guessed_gives_a_question_and_a_named_stack_a_risk() {
    for provider in ["stripe", "openai", "anthropic"] {
        for (caller, is_risk) in [("api", false), ("api:python", true)] {
            let sandbox = sketched(&format!("{caller} -> {provider}"));
            state(&sandbox, &[("workload.traffic.deadline", "30s")]);
            sandbox.run(&["export", FILE]).ok();
            let document = sandbox.read("docs/s.md");
            assert_eq!(document.contains("\n1. **"), is_risk, "{document}");
            assert_eq!(document.contains("Does `api` use "), !is_risk, "{document}");
            sandbox.run(&["check", FILE, "--design"]).ok();
        }
    }
}
