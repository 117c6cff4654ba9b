//! The state of each promise and its evidence, on small designs: once flawed and once sound.

mod everywhere;
mod hosted;
mod measured;
mod paths;
mod stated;

use serde_json::Value;

use crate::cli_support::Sandbox;

/// The JSON of a check of the design.
struct Verdict(Value);

impl Verdict {
    fn of(brief: &str) -> Self {
        let ran = Sandbox::new().run_with(&["check", "-", "--design", "--json"], &format!("schema = 5\n{brief}"));
        assert!(ran.code < 2, "{}\n{brief}", ran.err);
        Self(serde_json::from_str(&ran.out).unwrap())
    }

    /// Asserts the state of a promise and a part of its evidence.
    #[track_caller]
    fn has(&self, id: &str, state: &str, evidence: &str) -> &Self {
        let all = self.0["promises"].as_array().unwrap();
        let promise = all.iter().find(|promise| promise["id"] == id).unwrap_or_else(|| panic!("no {id} in {all:#?}"));
        assert!(promise["state"] == state && promise["evidence"].as_str().unwrap().contains(evidence), "{promise:#}");
        self
    }

    #[track_caller]
    fn finding(&self, rule: &str) -> &Value {
        let all = self.0["findings"].as_array().unwrap();
        all.iter().find(|finding| finding["rule"] == rule).unwrap_or_else(|| panic!("no {rule} in {all:#?}"))
    }

    fn kept(&self) -> Vec<&str> {
        let all = self.0["promises"].as_array().unwrap().iter().filter(|promise| promise["state"] == "kept");
        all.map(|promise| promise["id"].as_str().unwrap()).collect()
    }

    /// The words of all fixes of all findings.
    fn fixes(&self) -> Vec<&str> {
        let all = self.0["findings"].as_array().unwrap().iter().flat_map(|f| f["fixes"].as_array().unwrap());
        all.map(|fix| fix["text"].as_str().unwrap()).collect()
    }
}

const REGIONS: &str = r#"
region.north.zone = { a = {}, b = {}, c = {} }
region.south.zone = { a = {}, b = {} }
region.west.zone.a = {}
topology.rtt = [
  { between = ["north/*", "south/*"], p50 = "30ms", p99 = "34ms" },
  { between = ["north/*", "west/*"], p50 = "140ms", p99 = "150ms" },
  { between = ["south/*", "west/*"], p50 = "150ms", p99 = "160ms" },
]
"#;

fn wallets(placement: &str, arbiter: &str) -> Verdict {
    let replicas = placement.split(',').count();
    Verdict::of(&format!(
        r#"{REGIONS}
failure.region = {{ mode = "region_loss", stance = "tolerate_degraded" }}
[dataset.wallets]
product = "patroni"
rpo = "0s"
[dataset.wallets.replication]
scheme = "single_leader_semisync"
n = {replicas}
k = 1
sync_degrade = false
placement = {placement}
failover = {{ mode = "auto", promote_rule = "most_advanced_after_fence", fence_old = true, arbiter_placement = {arbiter} }}
"#
    ))
}

const APART: &str = r#"["north/a", "south/a", "west/a"]"#;

#[test]
fn a_standby_beside_its_leader_does_not_save_a_write_from_the_loss_of_their_region() {
    let flawed = wallets(r#"["north/a", "north/b", "south/a", "west/a"]"#, APART);
    flawed.has("no-loss/dataset.wallets", "broken", "writes can be lost with north (DUR-08)");
    assert_eq!(flawed.finding("DUR-08")["breaks"][0], "no-loss/dataset.wallets");
    wallets(APART, APART).has("no-loss/dataset.wallets", "kept", "2 replicas have a write");
}

#[test]
fn the_arbiter_counts_in_the_loss_of_a_region() {
    wallets(APART, r#"["north/a", "north/b", "south/a"]"#).has("survives/failure.region", "broken", "QUO-15");
    wallets(APART, APART).has("survives/failure.region", "kept", "wallets keeps 2 of 3 replicas");
}

#[test]
fn a_default_keeps_no_promise() {
    let group = |more: &str| {
        Verdict::of(&format!(
            "{REGIONS}failure.zone = {{ mode = \"zone_loss\", stance = \"tolerate_transparent\" }}\n\
             [dataset.names.replication]\nscheme = \"consensus_raft\"\nvoters = 3\n{more}"
        ))
    };
    group("").has("survives/failure.zone", "open", "state dataset.names.replication.placement");
    group(r#"placement = ["north/a", "north/b", "north/c"]"#).has("survives/failure.zone", "kept", "2 of 3 replicas");
}

#[test]
fn a_brief_without_findings_and_without_promises_is_not_green() {
    let out = Sandbox::new().run_with(&["check", "-", "--design"], "schema = 1\n[service.api]\nreplicas = 3\n").ok();
    assert!(out.contains("Design: no findings. No promise is stated."), "{out}");
}

#[test]
fn a_waiver_accepts_a_finding_but_does_not_keep_its_promise() {
    let brief = "failure.node = { mode = \"node_loss\", stance = \"tolerate_transparent\" }\n\
                 dataset.notes.replication = { scheme = \"none\", n = 1 }\n\
                 [[waiver]]\nfinding = \"FLV-09/dataset.notes\"\njustification = \"A prototype with ten users, who can enter their notes again.\"\n\
                 approver = \"platform team\"\ngranted = 2026-11-01\nexpires = 2027-03-01\n";
    Verdict::of(brief).has("survives/failure.node", "broken", "(FLV-09, waived)");
}

#[test]
fn a_counterexample_is_a_finding_with_its_steps() {
    let feed = |replication: &str| {
        Verdict::of(&format!(
            "[dataset.feed]\noperation.post.kind = \"write\"\noperation.list = {{ kind = \"read\", consistency = [\"ryw\"] }}\n\
             replication = {replication}\n"
        ))
    };
    let id = "session/dataset.feed.operation.list";
    let flawed = feed(r#"{ scheme = "single_leader_async", n = 2, failover = { mode = "auto", fence_old = true } }"#);
    flawed.has(id, "broken", "is promoted to leader without value 1");
    assert_eq!(flawed.finding("CHA-06")["proven"], true);
    feed(r#"{ scheme = "consensus_raft", voters = 3, read_path = "read_index" }"#).has(
        id,
        "kept",
        "no violation in a model with 3 replicas",
    );
}

fn page(call: &str, callee: &str) -> Verdict {
    Verdict::of(&format!(
        r#"
workload.page.entry_service = "web"
slo.fast = {{ workload = "page", sli = "latency", objective = "99%", threshold = "300ms" }}
service.web.service_time.mean = "5ms"
service.prices.latency = {callee}
call.web-prices = {{ from = "web", to = "prices", timeout = "2s", attempts = 1, {call} }}
"#
    ))
}

#[test]
fn calls_in_sequence_add_up_and_an_order_that_is_not_stated_is_open() {
    let (id, prices) = ("objective/slo.fast", r#"{ p50 = "80ms", p99 = "120ms", p999 = "200ms" }"#);
    page("per_request = 6, parallel = false", prices).has(id, "broken", "the calls to prices take 6 x");
    page("per_request = 6", prices).has(id, "open", "call.web-prices.parallel");
    page("per_request = 6, parallel = true", prices).has(id, "kept", "along the path");
}

#[test]
fn a_wide_fan_out_is_shown_only_with_hedged_requests() {
    let (id, prices) = ("objective/slo.fast", r#"{ p50 = "10ms", p99 = "60ms", p999 = "900ms" }"#);
    let wide = "per_request = 50, parallel = true, idempotency.mode = \"natural\"";
    // One of 50 calls takes its p99.9 for 4.9% of the requests.
    page(wide, prices).has(id, "broken", "the slowest of 50 calls to prices takes 900ms");
    let hedged = format!(r#"{wide}, hedge = {{ after = "p95", max = 1, budget = "5%" }}"#);
    page(&hedged, prices).has(id, "kept", "along the path");
    page(&hedged.replace("5%", "1%"), prices).has(id, "open", "service.web.latency.p99");
}

#[test]
fn distant_clients_count_with_their_share() {
    let shop = |west: f64| {
        Verdict::of(&format!(
            r#"{REGIONS}
workload.browse = {{ entry_service = "web", client_regions = {{ north = {}, west = {west} }} }}
slo.fast = {{ workload = "browse", sli = "latency", objective = "90%", threshold = "120ms", measured_at = "client" }}
service.web = {{ placement = ["north/a", "north/b"], latency = {{ p50 = "10ms", p99 = "40ms" }} }}
"#,
            1.0 - west
        ))
    };
    shop(0.25).has("objective/slo.fast", "broken", "the round trip from west takes 140ms");
    shop(0.03125).has("objective/slo.fast", "kept", "the p99 of web");
}

fn credits(queue: &str) -> Verdict {
    Verdict::of(&format!(
        r#"
workload.credit = {{ entry_service = "worker", rate_peak = "40/s" }}
slo.prompt = {{ workload = "credit", sli = "queue_age", objective = "99%", threshold = "10s" }}
failure.worker = {{ mode = "dep_down", scope = ["service.worker"], stance = "tolerate_degraded", duration.p99 = "6h" }}
service.worker.datasets = ["wallets"]
queue.credits = {{ on = "worker", kind = "broker_queue", rate_in = "40/s", operations = ["wallets.add"], {queue} }}
[dataset.wallets]
class = "money"
rpo = "0s"
operation.add = {{ kind = "write", idempotent = "natural" }}
replication = {{ scheme = "consensus_raft", voters = 3 }}
"#
    ))
}

#[test]
fn a_write_is_followed_through_its_queue() {
    credits(r#"delivery = "at_most_once""#).has("no-loss/dataset.wallets", "broken", "DUR-09");
    credits(r#"delivery = "at_least_once""#).has("no-loss/dataset.wallets", "kept", "2 replicas");
}

#[test]
fn a_queue_bridges_the_outage_of_its_consumer_for_as_long_as_it_keeps_messages() {
    credits(r#"max_age = "1h""#).has("survives/failure.worker", "broken", "OVL-08");
    credits(r#"max_age = "2d""#).has("survives/failure.worker", "kept", "messages wait in credits");
}

#[test]
fn the_spare_rate_of_a_queue_limits_its_wait() {
    // ln(100) / (50/s - 40/s) = 461 ms.
    credits(r#"rate_out = "50/s""#).has("objective/slo.prompt", "kept", "at most 461ms");
    credits(r#"rate_out = "40.1/s""#).has(
        "objective/slo.prompt",
        "not_checked",
        "do not show that the wait in credits",
    );
}

#[test]
fn a_compensation_has_to_be_repeated_or_handed_over() {
    let saga = |more: &str| {
        Verdict::of(&format!(
            r#"
service = {{ cards = {{}}, rooms = {{}} }}
[transaction.book]
span = "cross_service"
protocol = "saga_orchestrated"
pivot_step = "hold"
steps = [
  {{ id = "charge", on = "cards", compensation = "refund", idempotent = true{more} }},
  {{ id = "hold", on = "rooms", idempotent = true, fail_rate = "1%" }},
]
"#
        ))
    };
    let id = "atomic/transaction.book";
    saga(r#", on_failure = "ignore""#).has(id, "broken", "TXN-13");
    saga("").has(id, "open", "steps.on_failure");
    saga(r#", on_failure = "park""#).has(id, "kept", "handed to a person");
}

#[test]
fn defaults_of_the_last_repeat_decide_only_near_the_window() {
    let hooks = |window: &str| {
        Verdict::of(&format!(
            "service.worker = {{}}\n[queue.hooks]\non = \"worker\"\nmax_age = \"1h\"\nmax_receives = 20\ndlq = false\n\
             idempotency = {{ mode = \"keyed\", window = \"{window}\", atomic_with_effect = true }}\n"
        ))
    };
    hooks("30min").has("once/queue.hooks", "broken", "IDM-01");
    hooks("75min").has("once/queue.hooks", "open", "state ");
    hooks("7d").has("once/queue.hooks", "kept", "kept until after the last repeat");
}

#[test]
fn a_rare_lag_and_a_manual_failover_keep_no_target() {
    let standby = |most: &str, mode: &str| {
        Verdict::of(&format!(
            "[dataset.posts]\nrpo = \"5s\"\nrto = \"1min\"\n[dataset.posts.replication]\nscheme = \"single_leader_async\"\nn = 2\n\
             async_lag = {{ p99 = \"2s\", max = \"{most}\" }}\n\
             failover = {{ mode = \"{mode}\", detect = \"10s\", fence_old = true }}\n"
        ))
    };
    let (loss, recovery) = ("no-loss/dataset.posts", "back-within/dataset.posts");
    standby("10min", "manual").has(loss, "not_checked", "reaches 10min").has(
        recovery,
        "open",
        "promoting a replica takes at most 50s",
    );
    standby("4s", "auto").has(loss, "kept", "maximum replication lag is 4s").has(recovery, "kept", "10s");
}

#[test]
fn a_fix_fits_its_product() {
    let single = |product: &str| {
        let node = "failure.node = { mode = \"node_loss\", stance = \"tolerate_transparent\" }";
        Verdict::of(&format!(
            "{node}\n[dataset.sessions]\nproduct = \"{product}\"\nsystem_of_record = true\nreplication = {{ scheme = \"none\", n = 1 }}\n"
        ))
    };
    let has_standby = |verdict: &Verdict| verdict.fixes().iter().any(|fix| fix.contains("standby"));
    assert!(has_standby(&single("postgresql")), "{:?}", single("postgresql").fixes());
    assert!(!has_standby(&single("memcached")), "{:?}", single("memcached").fixes());
}

#[test]
fn the_document_states_no_default_as_a_fact() {
    let folder = Sandbox::new();
    folder.write(
        "shop.brief.toml",
        "schema = 3\nservice.api.datasets = [\"orders\"]\ndataset.orders.product = \"postgresql\"\n",
    );
    assert_eq!(folder.run(&["export"]).code, 0);
    let document = folder.read("docs/shop.md");
    assert!(document.lines().any(|line| line == "| `orders` | PostgreSQL |"), "{document}");
    assert!(document.contains("Not stated: the replication of `orders`."), "{document}");
    assert!(
        !["three replicas", "3 replicas", "acknowledges"].iter().any(|claim| document.contains(claim)),
        "{document}"
    );
}

#[test]
fn a_command_takes_the_only_brief_of_its_folder() {
    let folder = Sandbox::new();
    folder.write("one.brief.toml", "schema = 1\n[service.api]\n");
    assert_eq!(folder.run(&["check", "--design"]).ok(), folder.run(&["check", "--design", "one.brief.toml"]).ok());
    folder.write("two.brief.toml", "schema = 1\n");
    assert!(folder.run(&["check", "--design"]).wrong().contains("one.brief.toml and two.brief.toml"));
}

#[test]
fn the_demo_is_green_after_its_fix() {
    let folder = Sandbox::new();
    folder.write("demo.brief.toml", dsbench::templates::DEMO);
    assert!(!folder.run(&["check", "--design"]).no().contains("no problems"));
    assert_eq!(folder.run(&["fix", "--rule", "RTY-02"]).code, 0);
    let out = folder.run(&["check", "--design"]).ok();
    assert!(out.contains("Design: no problems found. All ") && out.contains("promises are kept."), "{out}");
}
