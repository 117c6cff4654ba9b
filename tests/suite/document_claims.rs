//! Sentences of the document that must not claim more than the brief and its promises show.

use super::cli_support::Sandbox;

const SHOP: &str = r#"
schema = 4
brief = { title = "Shop", owner = "shop-team" }
region.home.zones = ["a", "b", "c"]
workload.main = { entry_service = "web", rate_peak = "100/s" }
slo.up = { workload = "main", sli = "availability", objective = "99.9%" }
failure.zone = { mode = "zone_loss", stance = "tolerate_transparent" }
service.web = { util_peak = "40%", placement = ["home/*"] }
service.orders = { util_peak = "40%", placement = ["home/*"], datasets = ["db"] }
service.mail = { util_peak = "20%", placement = ["home/*"] }
call.web-orders = { from = "web", to = "orders", timeout = "1s", attempts = 2, idempotency = { mode = "keyed" } }
queue.kafka = { producer = "orders", consumer = "mail", kind = "broker_log", rate_out = "300/s" }
dataset.db = { class = "money", consistency = "linearizable", replication = { scheme = "raft", replicas = 3, placement = ["home/*"] } }
"#;

fn with(text: &str) -> Sandbox {
    let w = Sandbox::new();
    w.write("shop.brief.toml", text);
    w
}

fn exported(w: &Sandbox) -> String {
    crate::page::unabridged(&w.read("shop.brief.toml"))
}

fn row<'a>(document: &'a str, with: &str) -> &'a str {
    document
        .lines()
        .find(|line| line.starts_with('|') && line.contains(with))
        .unwrap_or_else(|| panic!("{with}\n{document}"))
}

/// The first word of the result of a goal.
fn state(document: &str, target: &str) -> String {
    let result = row(document, target).split('|').nth(3).unwrap().trim();
    result.split([':', ' ', '.']).next().unwrap().to_owned()
}

#[test]
fn a_key_prevents_a_second_effect_only_where_it_is_stored_with_the_effect() {
    let kept = SHOP.replace(r#"mode = "keyed""#, r#"mode = "keyed", atomic_with_effect = true, window = "30d""#);
    let (open, kept) = (exported(&with(SHOP)), exported(&with(&kept)));
    assert!(row(&open, "call from `web` to `orders`").contains("the atomic storage of the key"), "{open}");
    assert_eq!([&open, &kept].map(|text| state(text, "call from `web` to `orders`")), ["Open", "Kept"]);
}

#[test]
fn a_key_that_expires_before_the_last_redelivery_keeps_no_promise() {
    let after = |retention: &str| {
        let key = "idempotency = { mode = 'keyed', atomic_with_effect = true, window = '30d' }";
        let call = format!(
            "service.post.external = true\ncall.send = {{ from = 'mail', to = 'post', timeout = '1s', {key} }}"
        );
        let text = SHOP.replace("rate_out =", &format!("max_age = '{retention}', rate_out ="));
        state(&exported(&with(&format!("{text}{call}"))), "call from `mail` to `post`")
    };

    assert_eq!(["7d", "60d"].map(after), ["Kept", "**Broken**"]);
}

#[test]
fn a_phase_costs_the_error_budget_until_an_alert_or_its_gate_stops_it() {
    let phase = |id: &str, share: &str| {
        format!("phase.{id} = {{ share = '{share}', bake = '30min', rollback = {{ time = '1min' }} }}\n")
    };

    let document = exported(&with(&format!("{SHOP}{}{}", phase("few", "1%"), phase("all", "100%"))));

    // 1% for 30 + 1 min, and all for 52 s + 1 min, of 43.2 min.
    assert!(row(&document, "`few`").contains("| 0.72% of the error budget"), "{document}");
    assert!(row(&document, "`all`").contains("| 4.3% of the error budget"), "{document}");
}

#[test]
fn the_replicas_of_a_broker_decide_whether_the_loss_of_a_zone_is_tolerated() {
    let after = |answer: Option<&str>| {
        let w = with(SHOP);
        if let Some(answer) = answer {
            let answers = format!(r#"{{"answers": {{"How are the messages in kafka replicated?": "{answer}"}}}}"#);
            w.run_with(&["answer", "shop.brief.toml", "-"], &answers).ok();
        }
        state(&exported(&w), "The loss of one zone")
    };

    assert_eq!([None, Some("Three replicas"), Some("One instance")].map(after), ["Open", "Kept", "**Broken**"]);
}

#[test]
fn a_session_of_zookeeper_keeps_its_guarantees_through_a_failover() {
    let broken = |token: &str| {
        let replication = format!("scheme = 'consensus_zab', voters = 3, read_path = 'follower_session'{token}");
        let operations =
            ["read", "write"].map(|kind| format!("{kind} = {{ kind = '{kind}', consistency = ['ryw', 'mr'] }}"));
        let text = format!(
            "schema = 4\n[dataset.zk]\nproduct = 'zookeeper'\nreplication = {{ {replication} }}\noperation = {{ {} }}",
            operations.join(", ")
        );
        with(&text).run(&["verify"]).code
    };

    assert_eq!((broken(""), broken(", session_token = 'index'")), (0, 1));
}

#[test]
fn plan_without_flags_takes_the_only_brief() {
    let w = Sandbox::new();
    w.run(&["new", "a.brief.toml", "regions"]).ok();

    assert_eq!(w.run(&["plan"]).out, w.run(&["plan", "a.brief.toml"]).out);
    assert!(w.run(&["plan"]).out.contains("a.brief.toml"));
}

const PROVIDER: &str = "service.psp = { external = true, availability = '99.99%' }\n";

#[test]
fn a_saga_shows_its_steps_in_order_with_their_compensations() {
    let steps = "[{ id = 'hold', compensation = 'release the stock' }, { id = 'charge' }]";
    let saga = format!(
        "protocol = 'saga_orchestrated', participants = ['orders', 'psp'], steps = {steps}, pivot_step = 'charge'"
    );
    let document = exported(&with(&format!("{SHOP}{PROVIDER}transaction.pay = {{ {saga} }}")));
    let steps = "| `hold` (undone by: release the stock), `charge` (no way back after it) |";
    assert!(row(&document, "orchestrated saga").ends_with(steps), "{document}");
}

/// The output of `check` for a consumer whose provider keeps its keys for this long.
fn check_of_consumer(window: &str) -> String {
    let keys =
        |window: &str| format!("idempotency = {{ mode = 'keyed', atomic_with_effect = true, window = '{window}' }}");
    let times = "max_age = '1h', max_receives = 5, dlq = true, dlq_replay = '14d'";
    let queue = SHOP.replace("rate_out", &format!("{times}, {}, rate_out", keys("30d")));
    let call = format!("call.send = {{ from = 'mail', to = 'psp', timeout = '1s', {} }}", keys(window));
    let out = with(&format!("{queue}{PROVIDER}{call}")).run(&["check", "--all"]).out;
    out.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_message_takes_effect_once_only_if_the_provider_keeps_its_keys_until_the_last_replay() {
    let (short, long) = (check_of_consumer("24h"), check_of_consumer("30d"));

    assert!(short.contains("IDM-01") && short.contains("look up the effect at psp"), "{short}");
    assert!(short.contains("broken a message of kafka takes effect once"), "{short}");
    assert!(!long.contains("IDM-01") && long.contains("kept a message of kafka takes effect once"), "{long}");
}

#[test]
fn a_broker_needs_no_backup_unless_it_is_the_system_of_record() {
    let findings = |more: &str| {
        let broker = format!("dataset.kafka = {{ product = 'kafka', backup = 'none'{more} }}");
        with(&format!("{SHOP}{broker}")).run(&["check", "--json"]).out
    };

    assert!(!findings("").contains("DUR-03/dataset.kafka") && !findings("").contains("CON-09/dataset.kafka"));
    assert!(findings(", system_of_record = true").contains("DUR-03/dataset.kafka"));
}

#[test]
fn a_failover_of_cockroachdb_waits_for_the_lease() {
    let brief = SHOP.replace("class = \"money\"", "product = 'cockroachdb', rto = '1min'");

    let out = with(&brief).run(&["check", "--all"]).out;

    assert!(out.contains("a failover takes up to 6s"), "{out}");
}

#[test]
fn a_consensus_group_replaces_its_leader_although_its_product_usually_waits_for_a_person() {
    let loses_all = |scheme: &str| {
        let brief = SHOP.replace("class = \"money\"", "product = 'postgresql'").replace("\"raft\"", scheme);
        let out = with(&brief).run(&["simulate", "--fault", "zone:home/a"]).out;
        assert!(out.contains("zone home/a is lost"), "{out}");
        out.contains("100% of the requests fail")
    };

    assert_eq!(["'raft'", "'single_leader_semisync'"].map(loses_all), [false, true]);
}

#[test]
fn diagnose_takes_the_only_brief_if_it_can_be_read() {
    let last_line = |w: Sandbox| {
        let out = w.run(&["diagnose", "--symptom", "retry-storm"]).ok();
        out.lines().last().unwrap().to_owned()
    };

    assert_eq!(last_line(with(SHOP)), "With the numbers of shop.brief.toml.");
    assert!(last_line(with("not a brief")).starts_with("Without shop.brief.toml"));
}
