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
    w.run(&["export"]).ok();
    w.read("docs/shop.md")
}

fn row<'a>(document: &'a str, with: &str) -> &'a str {
    document
        .lines()
        .find(|line| line.starts_with('|') && line.contains(with))
        .unwrap_or_else(|| panic!("{with}\n{document}"))
}

#[test]
fn a_key_prevents_a_second_effect_only_where_that_promise_is_kept() {
    let kept = SHOP.replace(r#"mode = "keyed""#, r#"mode = "keyed", atomic_with_effect = true, window = "30d""#);

    let (open, kept) = (exported(&with(SHOP)), exported(&with(&kept)));

    assert!(row(&open, "1. `web` to `orders`").contains("not stated: the atomic storage of the key"), "{open}");
    assert!(!open.contains("is not stored together"), "{open}");
    assert!(row(&kept, "1. `web` to `orders`").contains("prevents a second effect"), "{kept}");
}

#[test]
fn a_key_that_expires_before_the_last_redelivery_keeps_no_promise() {
    let state = |retention: &str| {
        let key = "idempotency = { mode = 'keyed', atomic_with_effect = true, window = '30d' }";
        let call = format!(
            "service.post.external = true\ncall.send = {{ from = 'mail', to = 'post', timeout = '1s', {key} }}"
        );
        let text = SHOP.replace("rate_out =", &format!("max_age = '{retention}', rate_out ="));
        row(&exported(&with(&format!("{text}{call}"))), "call from mail to post")
            .split('|')
            .nth(2)
            .unwrap()
            .trim()
            .to_owned()
    };

    assert_eq!(["7d", "60d"].map(state), ["kept", "**broken**"]);
}

#[test]
fn a_phase_says_whether_an_alert_or_its_gate_notices_a_failure() {
    let phase = |id: &str, share: &str| {
        format!("phase.{id} = {{ share = '{share}', bake = '30min', rollback = {{ time = '1min' }} }}\n")
    };

    let document = exported(&with(&format!("{SHOP}{}{}", phase("few", "1%"), phase("all", "100%"))));

    assert!(row(&document, "`few`").contains("30 min (exit gate)"), "{document}");
    assert!(row(&document, "`all`").contains("52 s (burn-rate alert)"), "{document}");
}

#[test]
fn no_service_is_called_the_busiest_of_equals() {
    let unequal = SHOP.replacen("40%", "50%", 1);

    let (equal, unequal) = (exported(&with(SHOP)), exported(&with(&unequal)));

    assert!(equal.contains("no service runs above 40%") && !equal.contains("highest utilisation"), "{equal}");
    assert!(unequal.contains("`web` has the highest utilisation: 50%"), "{unequal}");
}

#[test]
fn the_replicas_of_a_broker_decide_whether_the_loss_of_a_zone_is_tolerated() {
    let state = |answer: Option<&str>| {
        let w = with(SHOP);
        if let Some(answer) = answer {
            let answers = format!(r#"{{"answers": {{"How are the messages in kafka replicated?": "{answer}"}}}}"#);
            w.run_with(&["answer", "shop.brief.toml", "-"], &answers).ok();
        }
        let document = exported(&w);
        row(&document, "tolerates the loss of one zone").split('|').nth(2).unwrap().trim().to_owned()
    };

    assert_eq!([None, Some("Three replicas"), Some("One instance")].map(state), ["open", "kept", "**broken**"]);
}

#[test]
fn the_title_is_not_about_the_store_of_a_lock() {
    let etcd =
        "dataset.etcd = { product = 'etcd', class = 'identity', replication = { scheme = 'raft', replicas = 5 } }";

    let document = exported(&with(&format!("{}{etcd}", SHOP.replace("money", "user_content"))));

    assert!(document.contains("`db` has three replicas in three zones"), "{document}");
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

/// The arrows of the sequence diagram of a payment with these saga steps, as `from>to`.
fn arrows_of_saga(steps: &str) -> Vec<String> {
    let call = "call.charge = { from = 'orders', to = 'psp', timeout = '500ms' }";
    let saga = format!(
        "transaction.pay = {{ protocol = 'saga_orchestrated', participants = ['orders', 'psp'], steps = [{steps}] }}"
    );
    let document = exported(&with(&format!("{SHOP}{PROVIDER}{call}\n{saga}")));
    let name = |alias: &str| {
        document.lines().find_map(|line| line.trim().strip_prefix(&format!("participant {alias} as "))).unwrap()
    };
    let arrows = document.lines().filter_map(|line| line.trim().split_once(':')?.0.split_once("->>"));
    arrows.map(|(from, to)| format!("{}>{}", name(from), name(to))).collect()
}

#[test]
fn the_sequence_diagram_follows_the_steps_of_a_saga_or_is_left_out() {
    let [intent, charge, credit] = [("intent", "orders"), ("charge", "psp"), ("credit", "orders")]
        .map(|(id, on)| format!("{{ id = '{id}', on = '{on}' }}"));

    assert_eq!(arrows_of_saga(&format!("{charge}, {credit}")), ["web>orders", "orders>psp", "orders>db"]);
    let all = arrows_of_saga(&format!("{intent}, {charge}, {credit}"));
    assert_eq!(all, ["web>orders", "orders>db", "orders>psp", "orders>db"]);
    assert_eq!(arrows_of_saga("{ id = 'intent' }, { id = 'charge' }"), [""; 0]);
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
