//! `dsbench check`: its formats for CI, folders, and what people read.

use serde_json::Value;

use crate::cli_support::World;

const MISTAKE: &str = "RTY-02/call.gateway-orders+call.orders-payments";

fn world() -> World {
    let w = World::new();
    w.write("services/shop/demo.brief.toml", dsbench::templates::DEMO);
    w.write("services/broken.brief.toml", "schema = 1\n[service.a]\ncapacity = 5\n");
    w.write("services/notes.toml", "not = \"a brief\"\n");
    w
}

#[test]
fn a_folder_stands_for_its_briefs_and_a_broken_one_hides_no_other() {
    let w = world();
    let ran = w.run(&["check", "services"]);
    assert_eq!(ran.code, 2, "{}", ran.err);
    assert!(
        ran.out.contains("error RTY-02") && ran.err.contains("services/broken.brief.toml:3:"),
        "{}{}",
        ran.out,
        ran.err
    );
    assert!(!ran.err.contains("notes.toml"), "{}", ran.err);
    w.write("empty/readme.md", "nothing\n");
    assert!(w.run(&["check", "empty"]).wrong().contains("no *.brief.toml in empty"));
}

#[test]
fn sarif_names_rule_place_and_fingerprint() {
    let ran = world().run(&["check", "services", "--format", "sarif"]);
    let doc: Value = serde_json::from_str(&ran.out).unwrap();
    let run = &doc["runs"][0];
    let results = run["results"].as_array().unwrap();
    let one = results.iter().find(|r| r["partialFingerprints"]["finding/v1"] == MISTAKE).unwrap();
    assert_eq!((&one["ruleId"], &one["level"]), (&"RTY-02".into(), &"error".into()));
    let place = &one["locations"][0]["physicalLocation"];
    assert_eq!(place["artifactLocation"]["uri"], "services/shop/demo.brief.toml");
    assert!(place["region"]["startLine"].as_u64().unwrap() > 1);
    let rules: Vec<&str> =
        run["tool"]["driver"]["rules"].as_array().unwrap().iter().filter_map(|r| r["id"].as_str()).collect();
    assert!(results.iter().all(|r| rules.contains(&r["ruleId"].as_str().unwrap())), "{rules:?}");
    assert!(results.iter().any(|r| r["ruleId"] == "unreadable"), "the broken file is not reported");
}

#[test]
fn gitlab_gets_a_list_with_unique_fingerprints() {
    let ran = world().run(&["check", "services", "--format", "gitlab"]);
    let doc: Value = serde_json::from_str(&ran.out).unwrap();
    let rows = doc.as_array().unwrap();
    let mut prints: Vec<&str> = rows.iter().filter_map(|r| r["fingerprint"].as_str()).collect();
    prints.sort_unstable();
    prints.dedup();
    assert_eq!(prints.len(), rows.len());
    assert!(rows.iter().any(|r| r["check_name"] == "RTY-02" && r["severity"] == "major"));
}

#[test]
fn junit_fails_from_the_denied_severity_on() {
    let w = world();
    let ran = w.run(&["check", "services/shop", "--format", "junit"]);
    assert_eq!(ran.code, 1);
    assert!(ran.out.starts_with("<?xml") && ran.out.contains("failures=\"1\""), "{}", ran.out);
    assert!(ran.out.contains("gateway &gt; orders &gt; payments") && !ran.out.contains("CHG-05"), "{}", ran.out);
    let all = w.run(&["check", "services/shop", "--format", "junit", "--deny", "info"]);
    assert!(all.out.contains("CHG-05"), "{}", all.out);
}

#[test]
fn people_read_contradictions_first_and_everything_on_request() {
    let w = World::new();
    let preset = dsbench::templates::preset("dynamo-cart").unwrap().text;
    w.write("cart.brief.toml", preset);
    let short = w.run(&["check", "cart.brief.toml"]).out;
    assert!(short.lines().count() <= 40, "{short}");
    assert!(short.contains("error QUO-06") && !short.contains("Missing:"), "{short}");
    assert!(short.contains("\nNext: 43 missing answers"), "{short}");
    // Once no error is left, it says what is missing.
    w.run(&["fix", "cart.brief.toml", "--rule", "QUO-06"]).ok();
    let then = w.run(&["check", "cart.brief.toml"]).out;
    assert!(then.contains("\nMissing: ") && !then.contains("Next:"), "{then}");
    let all = w.run(&["check", "cart.brief.toml", "--all"]).out;
    assert!(all.lines().count() > short.lines().count(), "{all}");
}

#[test]
fn a_fix_is_shown_with_the_lines_that_it_changes() {
    let w = World::new();
    let text = "schema = 1\n[brief]\ntitle = \"Shop\"\n[service.web]\n[service.orders]\n[service.payments]\n\
                [call.in]\nfrom = \"web\"\nto = \"orders\"\ntimeout = \"500ms\"\n\
                [call.pay]\nfrom = \"orders\"\nto = \"payments\"\ntimeout = \"2s\"\nattempts = 3\n";
    w.write("a.brief.toml", text);
    let out = w.run(&["check", "a.brief.toml"]).no();
    // A payment is not cut short: it would be unknown whether it took place.
    for line in ["    line 15: call.pay.attempts = 1", "    line 10: call.in.timeout = \"2200ms\""] {
        assert!(out.lines().any(|l| l == line), "no {line}:\n{out}");
    }
    assert!(out.contains("dsbench fix a.brief.toml --rule DDL-01"), "{out}");
    w.run(&["fix", "a.brief.toml", "--rule", "DDL-01"]).ok();
    assert!(!w.run(&["check", "a.brief.toml"]).out.contains("DDL-01"));
}

#[test]
fn without_errors_the_worst_finding_on_defaults_leads() {
    let w = World::new();
    w.write(
        "a.brief.toml",
        "schema = 1\n[service.a]\n[service.b]\n[call.ab]\nfrom = \"a\"\nto = \"b\"\nattempts = 3\n",
    );
    let out = w.run(&["check", "a.brief.toml"]).out;
    assert!(out.starts_with("warn RTY-04, on defaults: ") && out.contains("--> a.brief.toml:"), "{out}");
}
