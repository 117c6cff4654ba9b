//! `dsbench diagnose` from a description, from numbers and from traces, and the drift that `import` finds in traces.

use serde_json::Value;

use super::cli_support::Sandbox;

const HEALTHY: &str = include_str!("../data/traces/healthy.jsonl");
const STORM: &str = include_str!("../data/traces/retry-storm.jsonl");

fn advice(symptom: &str, answers: &[&str]) -> Value {
    let mut args = vec!["diagnose", "--json", "--symptom", symptom];
    args.extend(answers.iter().flat_map(|answer| ["--answer", answer]));
    Sandbox::new().run(&args).json()["advice"].take()
}

fn action(advice: &Value) -> &str {
    advice["first"]["action"].as_str().unwrap()
}

fn with_traces() -> Sandbox {
    let w = Sandbox::new();
    w.write("healthy.jsonl", HEALTHY).write("storm.jsonl", STORM);
    w
}

#[test]
fn any_words_are_accepted_and_name_no_cause_by_themselves() {
    for words in ["timeouts", "503s", "the site is down", "es geht nichts mehr"] {
        let advice = advice(words, &[]);
        assert_eq!((&advice["cause"], advice["next"]["id"].as_str()), (&Value::Null, Some("kind")), "{words}");
        assert_eq!(self::advice(words, &["kind=unknown"])["next"]["id"], "changed", "{words}");
    }
}

#[test]
fn a_recent_change_is_undone_first_unless_that_would_harm_or_has_not_helped() {
    let words = "502s since the deploy five minutes ago";
    let first = advice(words, &[]);
    assert!(
        action(&first).starts_with("If the trouble began within an hour of that change: roll back")
            && first["next"]["id"] == "migrated",
        "{first}"
    );
    assert!(!action(&advice(words, &["migrated=yes", "changed=deploy"])).starts_with("Roll back"));
    assert!(action(&advice(words, &["changed=deploy"])).starts_with("Roll back"));
    for old in [
        "timeouts, the last deploy was three weeks ago",
        "we released a month ago",
        "the cart deployment crashes since noon",
    ] {
        assert!(!action(&advice(old, &[])).to_lowercase().contains("roll back"), "{old}");
    }
    let undone = advice("502s since the deploy. We rolled back, but the errors continue", &[]);
    assert!(undone["cause"].is_null() && !action(&undone).contains("oll back"), "{undone}");
}

#[test]
fn a_leader_that_clients_write_to_is_never_stopped_unasked() {
    let unknown = advice("two_leaders", &["5.1.h1=yes"]);
    assert_eq!(unknown["next"]["id"], "writes", "{unknown}");
    let [old, new] = ["writes=old", "writes=new"].map(|answer| advice("two_leaders", &["5.1.h1=yes", answer]));
    assert!([&unknown, &old, &new].iter().all(|advice| action(advice).contains("copy its data")), "{old}");
    let action = |advice: &Value| advice["for_the_cause"]["action"].as_str().unwrap().to_owned();
    assert!(action(&old).contains("new leader") && action(&new).contains("old leader"), "{old}\n{new}");
    assert!(action(&old) != action(&new) && action(&unknown) != action(&new));
}

#[test]
fn one_slow_shard_is_asked_about_its_load_before_it_is_removed() {
    let asked = advice("one shard is slow", &["kind=unknown", "changed=nothing", "error=timeout"]);
    assert_eq!(asked["next"]["id"], "load", "{asked}");
    assert_eq!(advice("one shard is slow", &["load=no"])["cause"], "5.4.h3");
    for known in [&["load=unknown"][..], &["error=timeout"], &[]] {
        let open = advice("a node hangs", &[known, &["5.4.q3=yes", "replaceable=yes"]].concat());
        assert!(action(&open).starts_with("Compare the load of the hosts, to rule out a hot key. Only if"), "{open}");
    }
    assert!(action(&advice("one shard is slow", &["load=no", "replaceable=yes"])).starts_with("Stop sending"));
    let hot = advice("one shard is slow", &["load=yes"]);
    assert!(hot["cause"] != "5.4.h3" && !action(&hot).contains("emove"), "{hot}");
}

#[test]
fn a_common_cause_and_none_at_all_are_answers() {
    assert_eq!(advice("logins fail", &["changed=nothing", "error=certificate"])["cause"], "5.9.h2");
    let answers = ["changed=nothing", "error=other", "where=everywhere", "5.9.q2=no", "5.9.q3=no", "5.9.q4=no"];
    let none = advice("logins fail", &answers);
    assert!(none["cause"].is_null() && none["summary"].as_str().unwrap().starts_with("None of"), "{none}");
    assert!(none["unlikely"].as_array().unwrap().contains(&"Full disk".into()), "{none}");
}

#[test]
fn three_rates_give_the_cause_and_the_rate_to_shed_to() {
    // 4,200 / 600 = 7 attempts for each request, and 90% of 1,000 / 7 = 129.
    let w = Sandbox::new();
    let by_flags = w.run(&["diagnose", "--rate", "4200/s", "--usual", "600/s", "--completes", "1000/s", "--json"]);
    for advice in [by_flags.json()["advice"].take(), advice("4,200/s, usually 600/s, completes 1,000/s", &[])] {
        assert!(advice["cause"] == "5.3.h1" && action(&advice).contains("129/s"), "{advice}");
    }
    let users = advice("4,200/s, usually 600/s, completes 1,000/s", &["changed=traffic"]);
    assert!(users["cause"] != "5.3.h1" && action(&users).contains("900/s"), "{users}");
}

#[test]
fn a_question_comes_with_the_command_of_the_product() {
    let out = Sandbox::new().run(&["diagnose", "--symptom", "errors since the deploy", "--product", "kubernetes"]).ok();
    assert!(out.contains("kubectl rollout undo"), "{out}");
}

#[test]
fn traces_show_a_retry_storm_and_healthy_ones_nothing() {
    let w = with_traces();
    let out = w.run(&["diagnose", "--traces", "storm.jsonl", "--baseline", "healthy.jsonl"]).ok();
    for fact in ["a retry storm at ledger", "3 attempts", "gives up after 200ms", "Disable the retries of booking"] {
        assert!(out.contains(fact), "{fact}: {out}");
    }
    let healthy = w.run(&["diagnose", "--traces", "healthy.jsonl", "--json"]).json();
    assert!(healthy["advice"]["cause"].is_null() && healthy["advice"]["first"].is_null(), "{healthy}");
    let err = w.write("empty.json", "{}").run(&["diagnose", "--traces", "empty.json"]).wrong();
    assert!(err.contains("empty.json") && err.contains("no spans") && !err.contains("remove"), "{err}");
}

#[test]
fn import_writes_what_traces_show_and_no_rate_or_user() {
    let w = with_traces();
    let out = w.run(&["import", "storm.jsonl", "--brief", "a.brief.toml", "--json"]).ok();
    let (text, report): (_, Value) = (w.read("a.brief.toml"), serde_json::from_str(&out).unwrap());
    let brief: toml::Table = text.parse().unwrap();
    let (ledger, seats) = (&brief["call"]["booking-ledger"], &brief["call"]["booking-seats"]);
    assert_eq!((ledger["attempts"].as_integer(), ledger["timeout"].as_str()), (Some(3), Some("200ms")));
    assert_eq!((ledger["per_request"].as_integer(), ledger["parallel"].as_bool()), (Some(1), Some(false)));
    assert_eq!((seats["per_request"].as_integer(), seats["parallel"].as_bool()), (Some(2), Some(true)));
    let timeout = report["values"].as_array().unwrap().iter().find(|v| v["path"] == "call.booking-ledger.timeout");
    assert_eq!(timeout.unwrap()["samples"], 36);
    assert!(STORM.contains("kim%40") && !(out + &text).contains("kim") && !text.contains("rate"), "{text}");
}

#[test]
fn drift_is_reported_with_its_consequence_and_a_new_recording_is_none() {
    let w = with_traces();
    w.run(&["import", "healthy.jsonl", "--brief", "a.brief.toml"]).ok();
    let check = |file| w.run(&["import", "--check", file, "--brief", "a.brief.toml"]);
    w.write("today.jsonl", &format!("\n{HEALTHY}"));
    check("today.jsonl").ok();
    let stated = w.read("a.brief.toml").replace("[call.booking-ledger]", "[call.booking-ledger]\nattempts = 1")
        + "\n[service.mail]\n\n[call.booking-mail]\nfrom = \"booking\"\nto = \"mail\"\n";
    w.write("a.brief.toml", &stated);
    let out = check("storm.jsonl").no();
    assert!(out.contains("brief 1, traces 3 (12 samples)") && out.contains("ledger receives 3 times"), "{out}");
    assert!(!out.contains("booking-mail"), "an unseen call is not a removed one: {out}");
}

#[test]
fn the_number_of_living_voters_is_asked_and_not_guessed() {
    for words in ["two etcd nodes crashed", "a consul server lost power", "we stopped a zookeeper node"] {
        let asked = advice(words, &["changed=failover", "error=leader"]);
        assert!(asked["cause"].is_null() && asked["next"]["id"].as_str().unwrap().starts_with("5.6.q"), "{asked}");
        assert_eq!(advice(words, &["changed=failover", "error=leader", "5.6.q1=yes"])["cause"], "5.6.h1", "{words}");
    }
}
