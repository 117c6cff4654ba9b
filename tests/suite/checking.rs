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
    assert!(short.contains("\nNext: 32 missing answers"), "{short}");
    // Once no error is left, it says what is missing.
    w.run(&["fix", "cart.brief.toml", "--rule", "QUO-06"]).ok();
    let then = w.run(&["check", "cart.brief.toml"]).out;
    assert!(then.contains("\nMissing: ") && !then.contains("Next:"), "{then}");
    assert!(then.contains(": 0 errors") && !then.contains("error MET-02"), "{then}");
    let failing = |out: &str| {
        out.split_once("The check fails because of ")
            .and_then(|(_, rest)| rest.split_once('.'))
            .map(|(rules, _)| rules.to_owned())
            .unwrap()
    };
    let strict = w.run(&["check", "cart.brief.toml", "--deny", "warn"]).out;
    assert!(failing(&then).contains("MET-02") && !failing(&then).contains("OVL-04"), "{then}");
    assert!(failing(&strict).contains("OVL-04"), "{strict}");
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

const NINE: &str = include_str!("../data/checking/nine.toml");

fn nine() -> World {
    let w = World::new();
    w.write("nine.brief.toml", NINE);
    w
}

/// Text without its line breaks.
fn flat(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn nine_services_fit_on_one_screen() {
    let w = nine();
    let out = w.run(&["check", "nine.brief.toml"]).no();
    assert!(out.lines().count() <= 23 && out.lines().all(|l| l.chars().count() <= 80), "{out}");
    assert!(out.starts_with("error RTY-02: "), "{out}");
    assert!(out.contains("\n  --> nine.brief.toml:117:1 | timeout = \"2s\"\n"), "{out}");
    // With more rules than rows, the last ones are only named.
    let quorum = "[dataset.extra.replication]\nscheme = \"consensus_raft\"\nn = 3\nw = 1\nvoters = 3\nplacement = [\"home/a\", \"home/a\", \"home/b\"]\n";
    let lock = "[lock.l]\npurpose = \"correctness\"\n";
    w.write("more.brief.toml", &format!("{NINE}\n{quorum}{lock}").replace("900/s", "9000/s"));
    let out = w.run(&["check", "more.brief.toml"]).no();
    assert!(out.lines().count() <= 23 && out.contains(" more rule"), "{out}");
}

#[test]
fn the_listed_changes_are_those_of_the_command() {
    let w = nine();
    let out = w.run(&["check", "nine.brief.toml"]).no();
    let listed = out.lines().filter_map(|l| l.strip_prefix("    line ")?.split(':').next()?.parse().ok());
    let listed: Vec<usize> = listed.collect();
    w.run(&["fix", "nine.brief.toml", "--rule", "RTY-02"]).ok();
    let after = w.read("nine.brief.toml");
    let changed = after.lines().zip(NINE.lines()).enumerate().filter(|(_, (a, b))| a != b).map(|(i, _)| i + 1);
    assert_eq!((listed.len(), listed), (4, changed.collect()), "{out}");
    let call = |i: u32| format!("[service.s{i}]\n[call.c{i}]\nfrom = \"web\"\nto = \"s{i}\"\n");
    w.write("large.brief.toml", &(NINE.to_owned() + &(0..200).map(call).collect::<String>()));
    let out = w.run(&["check", "large.brief.toml"]).no();
    assert!(out.contains("--rule RTY-02 --dry-run` lists the changes") && !out.contains("    line "), "{out}");
}

#[test]
fn a_finding_shows_its_consequence_and_what_the_fix_leaves() {
    let out = world().run(&["check", "services/shop"]).no();
    assert!(out.contains("payments: worst-case load 2430/s, capacity 1200/s; after the fix 810/s\n"), "{out}");
    assert!(!out.contains("note") && !out.contains("do not exist"), "outside a repository: {out}");
    let out = nine().run(&["check", "."]).no();
    assert!(out.contains("mail: worst-case load 97200/s, capacity 2000/s; after the fix still 5400/s\n"), "{out}");
}

#[test]
fn every_output_counts_as_the_session_does() {
    let w = nine();
    let n = dsbench::session::facts::of(&dsbench::brief::read(NINE).unwrap(), None).counts();
    let (errors, warnings, defaults, answers, absent) = (n.errors, n.warnings, n.on_defaults, n.to_state, n.absent);
    let counts = format!(
        "nine.brief.toml: {errors} errors, {warnings} warnings, {defaults} findings on defaults, {answers} missing answers, \
         {absent} missing protections"
    );
    for args in [&["check", "."][..], &["check", ".", "--all"]] {
        let out = flat(&w.run(args).no());
        assert!(out.contains(&counts), "{out}");
    }
    let doc: Value = serde_json::from_str(&w.run(&["check", ".", "--json"]).no()).unwrap();
    let groups: Vec<&Value> = doc["counts"]["groups"].as_object().unwrap().values().collect();
    assert_eq!(groups, [errors, warnings, defaults, answers, absent]);
}

#[test]
fn every_format_has_one_order_and_the_column() {
    let w = nine();
    let run = |more: &[&str]| w.run(&[&["check", "nine.brief.toml"], more].concat()).no();
    let doc: Value = serde_json::from_str(&run(&["--json"])).unwrap();
    let findings = doc["findings"].as_array().unwrap();
    let mut groups: Vec<&Value> = findings.iter().map(|f| &f["group"]).collect();
    groups.dedup();
    assert_eq!(groups, ["stated", "defaults", "missing"]);
    let (all, github) = (run(&["--all"]), run(&["--format", "github"]));
    let sarif: Value = serde_json::from_str(&run(&["--format", "sarif"])).unwrap();
    let (mut rest, mut annotations) = (all.as_str(), github.lines());
    for (f, result) in findings.iter().zip(sarif["runs"][0]["results"].as_array().unwrap()) {
        let (key, annotation) = (f["key"].as_str().unwrap(), annotations.next().unwrap());
        assert_eq!(result["partialFingerprints"]["finding/v1"], key);
        let (Some(line), Some(column)) = (f["line"].as_u64(), f["column"].as_u64()) else { continue };
        assert_eq!(result["locations"][0]["physicalLocation"]["region"]["startColumn"], column);
        assert!(annotation.contains(&format!(",line={line},col={column},title={key}::")), "{annotation}");
        let source = NINE.lines().nth(line as usize - 1).unwrap();
        let place = format!("--> nine.brief.toml:{line}:{column} | {}", &source[..source.len().min(20)]);
        if f["rule"] == "MET-02" {
            assert!(all.contains(&place) && all.contains(&key["MET-02/".len()..]), "no {key}: {all}");
            continue;
        }
        let (before, after) = rest.split_once(&format!("key: {key}\n")).unwrap_or_else(|| panic!("{key}: {rest}"));
        assert!(before.contains(&place), "no {place}: {before}");
        rest = after;
    }
}

#[test]
fn several_files_start_with_their_names_and_end_with_a_total() {
    let w = world();
    w.write("services/shop/again.brief.toml", dsbench::templates::DEMO);
    let ran = w.run(&["check", "services"]);
    assert!(ran.out.starts_with("services/shop/again.brief.toml: 1 error\nerror RTY-02"), "{}", ran.out);
    assert!(ran.out.contains("\n\nservices/shop/demo.brief.toml: 1 error\nerror RTY-02"), "{}", ran.out);
    assert!(ran.out.ends_with("\n\n3 files: 2 errors, 1 invalid file (--all lists everything)\n"), "{}", ran.out);
    assert!(ran.err.ends_with("\n  3 | capacity = 5\n"), "{}", ran.err);
}

#[test]
fn fix_names_each_change_and_each_resolved_rule_once_in_short_lines() {
    let out = nine().run(&["fix", "nine.brief.toml", "--dry-run"]).ok();
    assert!(out.lines().all(|l| l.chars().count() <= 100), "{out}");
    for once in ["call.web-gateway.attempts = 1", "error RTY-02", "warning RTY-09"] {
        assert_eq!(out.matches(once).count(), 1, "{once}: {out}");
    }
}
