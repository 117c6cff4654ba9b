//! `dsbench check`: its formats for CI, folders, and what people read.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};

use serde_json::Value;

use crate::cli_support::Sandbox;
use crate::support::sweep::{is_exhaustive, rounds};

const MISTAKE: &str = "RTY-02/call.gateway-orders+call.orders-payments";

fn world() -> Sandbox {
    let w = Sandbox::new();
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
fn people_read_the_design_first_and_the_review_in_one_line() {
    let w = Sandbox::new();
    w.write("cart.brief.toml", dsbench::templates::preset("dynamo-cart").unwrap().text);
    let short = w.run(&["check", "cart.brief.toml"]).no();
    assert!(short.starts_with("error QUO-06: ") && short.contains("\nDesign: 1 error"), "{short}");
    assert!(short.ends_with(" missing (dsbench ask cart.brief.toml).\n") && !short.contains("MET-02"), "{short}");
    let all = w.run(&["check", "cart.brief.toml", "--all"]).no();
    assert!(all.contains("\nmissing MET-02: ") && !all.contains("error MET-02"), "{all}");
    // Without the error only the review fails the check.
    w.run(&["fix", "cart.brief.toml", "--rule", "QUO-06"]).ok();
    assert!(w.run(&["check", "cart.brief.toml"]).no().contains("\nReview: "));
    for format in ["text", "json", "github", "sarif", "junit", "gitlab"] {
        let design = w.run(&["check", "cart.brief.toml", "--design", "--format", format]).ok();
        assert!(!design.contains("Review:") && !design.contains("MET-02"), "{design}");
    }
}

#[test]
fn a_verdict_without_findings_says_what_was_not_checked() {
    let out = Sandbox::new()
        .run_with(&["check", "-", "--design"], "schema = 1\n[dataset.notes]\nsystem_of_record = false\n")
        .ok();
    let expected = "Design: no findings. No promise is stated. Not checked: overload, objectives and calls, because no peak rate, objective or call is stated.";
    assert!(flat(&out).contains(expected), "{out}");
}

#[test]
fn a_fix_is_shown_with_the_lines_that_it_changes() {
    let w = Sandbox::new();
    let text = "schema = 1\n[brief]\ntitle = \"Shop\"\n[service.web]\n[service.orders]\n[service.payments]\n\
                [call.in]\nfrom = \"web\"\nto = \"orders\"\ntimeout = \"500ms\"\n\
                [call.pay]\nfrom = \"orders\"\nto = \"payments\"\ntimeout = \"2s\"\nattempts = 3\n";
    w.write("a.brief.toml", text);
    let out = w.run(&["check", "a.brief.toml"]).no();
    // The inner timeout is shortened before the outer one is raised.
    for line in ["    line 15: call.pay.attempts = 1", "    line 14: call.pay.timeout = \"450ms\""] {
        assert!(out.lines().any(|l| l == line), "no {line}:\n{out}");
    }
    assert!(out.contains("dsbench fix a.brief.toml --rule DDL-01"), "{out}");
    w.run(&["fix", "a.brief.toml", "--rule", "DDL-01"]).ok();
    assert!(!w.run(&["check", "a.brief.toml"]).out.contains("DDL-01"));
}

#[test]
fn an_open_point_names_its_threshold_and_its_answer_and_the_answer_settles_it() {
    let brief = |capacity: &str| {
        format!(
            "schema = 1\n[workload.w]\nentry_service = \"a\"\nrate_peak = \"900/s\"\n[service.a]\ncapacity = \"5000/s\"\n[service.b]\n{capacity}\n[call.ab]\nfrom = \"a\"\nto = \"b\"\ntimeout = \"1s\"\nattempts = 3\nretry_budget = {{ kind = \"none\" }}\n"
        )
    };
    let check = |capacity: &str| Sandbox::new().run_with(&["check", "-", "--design"], &brief(capacity));
    let out = flat(&check("").ok());
    assert!(
        out.starts_with("open ") && out.contains("only if the capacity of b is below 2700/s; state service.b.capacity"),
        "{out}"
    );
    assert!(check("capacity = \"2600/s\"").no().starts_with("error RTY-04: "));
    let settled = check("capacity = \"2800/s\"").ok();
    assert!(settled.contains("Advice: ") && !settled.contains("RTY-04"), "{settled}");
}

#[test]
fn a_guess_about_a_product_never_leads() {
    let text = "schema = 1\n[dataset.orders.replication]\nscheme = \"single_leader_async\"\nn = 3\n";
    let out = Sandbox::new().run_with(&["check", "-", "--design"], text).ok();
    assert!(out.starts_with("No problem is proven.") && out.contains("\nopen FLV-01: "), "{out}");
}

#[test]
fn a_merged_finding_keeps_its_waiver_and_its_place_in_a_baseline() {
    let w = Sandbox::new();
    let calls = "schema = 1\n[service.a]\n[service.b]\n[service.c]\n[call.ab]\nfrom = \"a\"\nto = \"b\"\ntimeout = \"1s\"\nattempts = 1\n[call.bc]\nfrom = \"b\"\nto = \"c\"\ntimeout = \"5s\"\nattempts = 1\n";
    let waiver = |key: &str| {
        format!(
            "[[waiver]]\nfinding = \"{key}\"\njustification = \"The call finishes in the background, and its result is cached.\"\napprover = \"platform\"\ngranted = 2026-11-01\nexpires = 2027-01-31\n"
        )
    };
    let check = |text: &str| w.run_with(&["check", "-", "--design", "--as-of", "2026-12-01"], text);
    let out = check(calls).no();
    assert!(out.contains("Design: 1 error") && !out.contains("DDL-02"), "{out}");
    for key in ["DDL-01/call.bc+call.ab", "DDL-02/call.bc"] {
        assert!(check(&format!("{calls}{}", waiver(key))).ok().contains(" waived"), "{key}");
    }
    w.write("a.brief.toml", calls).write("known.json", r#"{"schema": "dsbench/baseline/1", "findings": {"a.brief.toml": ["DDL-01/call.bc+call.ab", "DDL-02/call.bc"]}}"#);
    assert!(
        w.run(&["check", "a.brief.toml", "--design", "--baseline", "known.json"]).ok().contains("1 in the baseline")
    );
    assert!(w.run(&["fix", "a.brief.toml", "--rule", "DDL-02"]).ok().contains("fixed DDL-01/call.bc+call.ab"));
}

#[test]
fn fix_alone_neither_accepts_a_loss_nor_states_that_a_leader_is_fenced() {
    let w = Sandbox::new();
    let text = "schema = 1\n[failure.node]\nmode = \"node_loss\"\n[dataset.log.replication]\nscheme = \"single_leader_syncall\"\nn = 2\nfailover = { mode = \"auto\", fence_old = false }\n";
    w.write("a.brief.toml", text).run(&["fix", "a.brief.toml"]).ok();
    let after = w.read("a.brief.toml");
    assert!(!after.contains("stance") && after.contains("mode = \"auto\", fence_old = false"), "{after}");
}

const NINE: &str = include_str!("../data/checking/nine.toml");

fn nine() -> Sandbox {
    let w = Sandbox::new();
    w.write("nine.brief.toml", NINE);
    w
}

/// The output of `check` for that brief with some options. Its simulations take seconds, so the tests share each run.
fn nine_checked(options: &'static [&'static str]) -> String {
    type Runs = BTreeMap<&'static [&'static str], Arc<OnceLock<String>>>;
    static RUNS: Mutex<Runs> = Mutex::new(BTreeMap::new());
    let run = Arc::clone(RUNS.lock().unwrap().entry(options).or_default());
    run.get_or_init(|| nine().run(&[&["check", "nine.brief.toml"], options].concat()).no()).clone()
}

/// Text without its line breaks.
fn flat(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn of_many_problems_the_worst_is_in_full_and_each_other_has_its_sentence() {
    let out = nine_checked(&[]);
    assert!(out.starts_with("error ") && out.lines().all(|l| l.chars().count() <= 80), "{out}");
    assert_eq!(out.matches("\n  --> nine.brief.toml:").count(), 1, "{out}");
    let doc: Value = serde_json::from_str(&nine_checked(&["--json"])).unwrap();
    let proven: Vec<&Value> = doc["findings"].as_array().unwrap().iter().filter(|f| f["proven"] == true).collect();
    assert!(proven.len() > 5);
    for f in proven {
        assert!(flat(&out).contains(f["text"].as_str().unwrap()), "no {}: {out}", f["key"]);
    }
}

#[test]
fn the_listed_changes_are_those_of_the_command() {
    // With room for three attempts the fix adds no line, so the files can be compared line by line.
    let (w, text) = (nine(), NINE.replace("rate_peak = \"900/s\"", "rate_peak = \"300/s\""));
    let out = w.write("nine.brief.toml", &text).run(&["check", "nine.brief.toml"]).no();
    let listed = out.lines().filter_map(|l| l.strip_prefix("    line ")?.split(':').next()?.parse().ok());
    let listed: Vec<usize> = listed.collect();
    w.run(&["fix", "nine.brief.toml", "--rule", "RTY-02"]).ok();
    let after = w.read("nine.brief.toml");
    let changed = after.lines().zip(text.lines()).enumerate().filter(|(_, (a, b))| a != b).map(|(i, _)| i + 1);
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
    let out = nine_checked(&[]);
    let left =
        "mail: worst-case load 97200/s, capacity 2000/s; after the fix 5400/s, until a retry budget takes effect";
    assert!(flat(&out).contains(left), "{out}");
}

#[test]
fn a_finding_on_an_implied_call_does_not_point_at_another_call() {
    for sender in ["producer = 'api'", "producers = ['api']", "from = 'api'"] {
        let text = format!(
            "schema = 6\nworkload.w = {{ entry_service = 'web', rate_peak = '50/s' }}\n\
             service = {{ web = {{}}, api = {{}}, mail = {{}} }}\n[queue.jobs]\non = 'mail'\n{sender}\n\
             [call.unrelated]\nfrom = 'web'\nto = 'api'\n"
        );
        let out = Sandbox::new().write("a.brief.toml", &text).run(&["check", "--all"]).out;
        let finding = out.split("\n\n").find(|own| own.contains("OVL-21:")).unwrap_or_else(|| panic!("{out}"));
        assert!(!finding.contains("unrelated"), "{finding}");
    }
}

#[test]
fn the_effect_of_a_fix_is_measured_against_a_target_that_stays() {
    for (outer, inner, attempts) in [("1s", "400ms", 3), ("5s", "2s", 4), ("500ms", "300ms", 2)] {
        let text = format!(
            "schema = 6\nservice = {{ web = {{}}, api = {{}}, db = {{}} }}\n\
             call.in = {{ from = 'web', to = 'api', timeout = '{outer}', attempts = 1 }}\n\
             call.out = {{ from = 'api', to = 'db', timeout = '{inner}', attempts = {attempts}, backoff.kind = 'none' }}"
        );
        let out = flat(&Sandbox::new().run_with(&["check", "-", "--design"], &text).out);
        let (before, after) = out.split_once("; after the fix ").unwrap_or_else(|| panic!("{out}"));
        assert!(before.ends_with(&format!("target {outer}")) && !after.contains("target"), "{out}");
    }
}

#[test]
fn a_stated_backoff_limits_the_attempts_that_would_fit_however_many_are_made() {
    for (attempts, delay, fit) in [(1, "300ms", 1), (3, "300ms", 1), (1, "50ms", 2), (3, "50ms", 2)] {
        let text = format!(
            "schema = 6\nservice = {{ api = {{}}, db = {{}} }}\nworkload.w = {{ entry_service = 'api', deadline = '1s' }}\n\
             [call.out]\nfrom = 'api'\nto = 'db'\ntimeout = '400ms'\nattempts = {attempts}\n\
             backoff = {{ kind = 'fixed', base = '{delay}', jitter = 'none' }}"
        );
        let brief = dsbench::brief::read(&text).unwrap();
        let figures = dsbench::numbers::derive_whole(&dsbench::numbers::System::new(&brief));
        let found = figures.iter().find(|f| f.id == "D26").and_then(|f| f.amount.number());
        assert_eq!(found, Some(f64::from(fit)), "{text}");
    }
}

#[test]
fn every_output_counts_as_the_session_does() {
    let n = dsbench::session::analysis::of(&dsbench::brief::read(NINE).unwrap(), None).counts();
    let counts = format!("Design: {} errors, {} warning", n.errors, n.warnings);
    let review = format!("Review: {} answers are missing", n.required);
    for options in [&[][..], &["--all"]].into_iter().take(rounds(2, 1) as usize) {
        let out = flat(&nine_checked(options));
        assert!(out.contains(&counts) && out.contains(&review), "{out}");
    }
    let doc: Value = serde_json::from_str(&nine_checked(&["--json"])).unwrap();
    let groups = ["errors", "warnings", "on_defaults", "missing_answers", "missing_protections", "required"]
        .map(|key| &doc["counts"]["groups"][key]);
    assert_eq!(groups, [n.errors, n.warnings, n.on_defaults, n.to_state, n.absent, n.required]);
}

#[test]
fn every_format_has_one_order_and_the_column() {
    const BRIEF: &str = include_str!("../data/pairs/mongo-acknowledges-on-the-primary.flawed.brief.toml");
    let w = Sandbox::new();
    w.write("a.brief.toml", BRIEF);
    let checked = |options: &[&str]| w.run(&[&["check", "a.brief.toml"], options].concat()).no();
    assert_one_order(("a.brief.toml", BRIEF), &checked);
    if is_exhaustive() {
        assert_one_order(("nine.brief.toml", NINE), &nine_checked);
    }
}

fn assert_one_order((file, text): (&str, &str), checked: &dyn Fn(&'static [&'static str]) -> String) {
    let doc: Value = serde_json::from_str(&checked(&["--json"])).unwrap();
    let findings = doc["findings"].as_array().unwrap();
    let mut grades: Vec<&Value> = findings.iter().map(|f| &f["grade"]).collect();
    grades.dedup();
    assert_eq!(grades, ["error", "warn", "advice", "missing"]);
    let (all, github) = (checked(&["--all"]), checked(&["--format", "github"]));
    let sarif: Value = serde_json::from_str(&checked(&["--format", "sarif"])).unwrap();
    let (mut rest, mut annotations) = (all.as_str(), github.lines());
    for (f, result) in findings.iter().zip(sarif["runs"][0]["results"].as_array().unwrap()) {
        let (key, annotation) = (f["key"].as_str().unwrap(), annotations.next().unwrap());
        assert_eq!(result["partialFingerprints"]["finding/v1"], key);
        let (Some(line), Some(column)) = (f["line"].as_u64(), f["column"].as_u64()) else { continue };
        assert_eq!(result["locations"][0]["physicalLocation"]["region"]["startColumn"], column);
        assert!(annotation.contains(&format!(",line={line},col={column},title={key}::")), "{annotation}");
        let source = text.lines().nth(line as usize - 1).unwrap();
        let place = format!("--> {file}:{line}:{column} | {}", &source[..source.len().min(20)]);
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
    assert!(ran.out.starts_with("services/shop/again.brief.toml:\nerror RTY-02"), "{}", ran.out);
    assert!(ran.out.contains("\n\nservices/shop/demo.brief.toml:\nerror RTY-02"), "{}", ran.out);
    assert!(ran.out.ends_with("\n\n3 files: 2 errors; 1 invalid file. 2 of 32 promises are broken.\n"), "{}", ran.out);
    assert!(ran.err.ends_with("\n  3 | capacity = 5\n"), "{}", ran.err);
}

#[test]
fn fix_names_each_change_and_each_resolved_rule_once_in_short_lines() {
    let out = nine().run(&["fix", "nine.brief.toml", "--dry-run"]).ok();
    assert!(out.lines().all(|l| l.chars().count() <= 100), "{out}");
    for once in ["call.web-gateway.attempts = 1", "error RTY-02", "advice RTY-09"] {
        assert_eq!(out.matches(once).count(), 1, "{once}: {out}");
    }
}

/// In a chain with equal timeouts, the fix of each call raises the timeouts of all calls above it.
#[test]
fn the_edits_in_json_are_bounded_and_no_fix_is_cut_in_half() {
    let chain = |name: u32| {
        let calls = (0..45).map(|i| {
            format!(
                "service.s{name}-{0} = {{}}\ncall.c{name}-{i} = {{ from = \"s{name}-{i}\", to = \"s{name}-{0}\", timeout = \"1s\", attempts = 2 }}\n",
                i + 1
            )
        });
        format!("service.s{name}-0 = {{}}\n{}", calls.collect::<String>())
    };
    let world = Sandbox::new();
    world.write("a.brief.toml", &format!("schema = 1\n{}", (0..20).map(chain).collect::<String>()));
    let report: serde_json::Value = serde_json::from_str(&world.run(&["check", "a.brief.toml", "--json"]).out).unwrap();
    let fixes = report["findings"].as_array().unwrap().iter().flat_map(|finding| finding["fixes"].as_array().unwrap());
    let (cut, whole): (Vec<_>, Vec<_>) = fixes.partition(|fix| fix.get("edits_omitted").is_some());
    let long: usize = whole.iter().map(|fix| fix["edits"].as_array().unwrap().len()).filter(|n| *n > 20).sum();
    assert!((9_000..=10_000).contains(&long), "{long}");
    assert!(
        !cut.is_empty()
            && cut.iter().all(|fix| fix["edits"] == serde_json::json!([]) && fix["edits_omitted"].as_u64() > Some(20))
    );
}
