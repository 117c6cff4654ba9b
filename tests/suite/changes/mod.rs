//! A brief with several states: published transitions, moves, edits of one state, and bad input.

mod movers;
mod own_phases;
mod proposal;
#[cfg(feature = "tui")]
mod session;

use serde_json::Value;

use crate::cli_support::Sandbox;
use crate::support::sweep::sample;

pub const STORE_CALLS: &str = include_str!("../../data/changes/store-calls.brief.toml");
pub const EVERY_FIELD: &str = include_str!("../../data/changes/every-field.brief.toml");
const MOVE: &str = include_str!("../../data/rules/ROL-09/quiet.brief.toml");
pub const LAUNCH: &str = "schema = 5\nworkload.site = { entry_service = 'api', rate_peak = '500/s' }\nservice.api.capacity = '1000/s'\n\
    [phase.launch]\nset = { 'workload.site.rate_peak' = '2400/s' }\n[phase.grow]\nset = { 'service.api.capacity' = '5000/s' }\n";

fn checked(text: &str) -> Value {
    let ran = Sandbox::new().run_with(&["check", "-", "--design", "--json"], text);
    assert_eq!(ran.err, "", "{text}");
    serde_json::from_str(&ran.out).unwrap()
}

/// The errors of the design in any state of a change. Unlike `check`, the library tries no fixes for the other findings.
fn errors(text: &str) -> usize {
    let report = dsbench::api::check(&dsbench::brief::read(text).unwrap(), None);
    report.open.iter().filter(|f| f.severity == dsbench::api::Severity::Error && !f.rule.reports_missing()).count()
}

fn published(table: &str) -> Vec<(toml::Value, String)> {
    let all: toml::Table = include_str!("../../data/changes/published.toml").parse().unwrap();
    let cases = all[table].as_array().unwrap();
    assert_eq!(cases.len(), 8);
    cases.iter().map(|case| (case.clone(), format!("schema = 5\n{}", case["brief"].as_str().unwrap()))).collect()
}

#[test]
fn a_failed_transition_leads_with_its_fault_and_its_repair_passes() {
    for (case, text) in sample(published("failed"), 2) {
        let first = &checked(&text)["findings"][0];
        assert_eq!(["rule", "phase"].map(|key| first[key].as_str()), ["rule", "phase"].map(|key| case[key].as_str()));
        let after = checked(&text.replace(case["repair"][0].as_str().unwrap(), case["repair"][1].as_str().unwrap()));
        assert_eq!(after["counts"]["error"], 0, "{text}");
        assert!(after["findings"].as_array().unwrap().iter().all(|f| f["rule"] != first["rule"]), "{text}");
    }
}

#[test]
fn a_good_transition_gets_no_error() {
    for (_, text) in sample(published("good"), 3) {
        assert_eq!(errors(&text), 0, "{text}");
    }
}

#[test]
fn only_a_sound_order_and_method_miss_no_write() {
    const DUAL: &str = "dual_write backfill switch_reads switch_writes";
    let cases = [
        ("pause_writes backfill switch_reads switch_writes", "", "kept"),
        ("replicate backfill pause_writes catch_up switch_reads switch_writes", "", "kept"),
        ("replicate backfill catch_up pause_writes switch_reads switch_writes", "", "broken"),
        ("replicate backfill pause_writes catch_up switch_writes switch_reads", "", "broken"),
        ("backfill replicate pause_writes catch_up switch_reads switch_writes", "", "broken"),
        ("replicate pause_writes catch_up switch_reads switch_writes", "", "broken"),
        ("backfill dual_write switch_reads switch_writes", "versions tombstones repair", "broken"),
        (DUAL, "versions tombstones repair", "kept"),
        (DUAL, "tombstones repair", "broken"),
        (DUAL, "versions repair", "broken"),
        (DUAL, "versions tombstones", "broken"),
    ];
    for (kinds, flags, state) in sample(cases, 3) {
        let head = MOVE.split("[phase]").next().unwrap().replace("\"log\"", "\"p0\"");
        let flags = flags.split_whitespace().map(|flag| format!("{flag} = true\n"));
        let phases = kinds.split(' ').enumerate().map(|(i, kind)| format!("[phase.p{i}]\nkind = '{kind}'\n"));
        let text = head + &flags.chain(phases).collect::<String>();
        let report = checked(&text);
        let own = report["promises"].as_array().unwrap().iter().find(|own| own["id"] == "complete/move.rows");
        assert_eq!(own.unwrap()["state"], state, "{text}");
    }
}

#[test]
fn a_rate_that_was_not_measured_stays_open() {
    let report = checked(MOVE);
    let own = report["promises"].as_array().unwrap().iter().find(|own| own["id"] == "in-time/move.rows").unwrap();
    assert!(own["state"] == "open" && own["waits_for"][0] == "move.rows.apply_rate", "{own}");
}

#[test]
fn a_command_shows_the_chosen_state_and_a_fix_goes_into_it() {
    let folder = Sandbox::new();
    folder.write("a.toml", LAUNCH);
    assert!(folder.run(&["check", "a.toml", "--design"]).no().contains("in phase launch"));
    folder.run(&["check", "a.toml", "--design", "--at", "today"]).ok();
    folder.run(&["check", "a.toml", "--design", "--at", "launch"]).no();
    assert!(folder.run(&["derive", "a.toml", "--at", "lunch"]).wrong().contains("launch"));
    folder
        .write("a.toml", &LAUNCH.replace("2400/s", "1500/s"))
        .run(&["fix", "a.toml", "--at", "launch", "--rule", checked(LAUNCH)["findings"][0]["rule"].as_str().unwrap()])
        .ok();
    let file: toml::Table = folder.read("a.toml").parse().unwrap();
    assert_eq!(file["service"]["api"]["capacity"].as_str(), Some("1000/s"));
    assert!(file["phase"]["launch"]["set"].get("service.api.capacity").is_some(), "{file}");
}

#[test]
fn a_rename_reaches_the_values_of_a_phase() {
    let text = format!("{LAUNCH}[dataset.db]\n[phase.use]\nset = {{ 'service.api.datasets' = ['db'] }}\n");
    let rename = dsbench::brief::Edit::Rename { path: "dataset.db".into(), to: "store".into() };
    let target = dsbench::brief::read(&dsbench::brief::rewrite(&text, &[rename]).unwrap()).unwrap();
    assert_eq!(target.get("service.api.datasets"), Some(vec!["store"].into()));
}

#[test]
fn a_problem_of_today_that_the_change_repairs_does_not_fail_it() {
    let report = checked(&LAUNCH.replace("'500/s'", "'2000/s'"));
    assert!(report["counts"]["error"] == 0 && report["changes"][0]["today"][0]["repaired_in"] == "grow", "{report}");
}

#[test]
fn a_mistake_in_a_change_gets_its_line_and_its_repair() {
    let cases = [
        ("[service.new]\nadded = 'grov'", ":9:", "grow"),
        ("[service.new]\nadded = 'grow'\nremoved = 'launch'", ":10:", "a phase after \"grow\""),
        ("[phase.more]\nset = { 'service.api.replica' = 3 }", ":9:", "replicas"),
        ("[phase.more]\nset = { 'service.app.replicas' = 3 }", ":9:", "api"),
    ];
    for (more, line, words) in cases {
        let said = Sandbox::new().run_with(&["derive", "-"], &format!("{LAUNCH}{more}")).wrong();
        assert!(said.contains(line) && said.contains(words), "{said}");
    }
}

#[test]
fn an_agent_gets_the_rollout_and_writes_it() {
    let folder = Sandbox::new();
    folder.write("a.brief.toml", LAUNCH).run(&["check", "--design"]).no();
    assert!(
        crate::server::reply(&folder, "explain", r#"{"name":"change.md"}"#)
            .to_string()
            .contains("From today to the target")
    );
    let reply = crate::server::reply(&folder, "plan", r#"{"brief":"a.brief.toml","rollout":true,"apply":1}"#);
    assert_eq!(reply["result"]["structuredContent"]["written"], "a.brief.toml", "{reply}");
    folder.run(&["check", "--design"]).ok();
}

#[test]
fn the_document_has_the_phases_and_no_topic_without_values() {
    let folder = Sandbox::new();
    assert_eq!(folder.write("a.brief.toml", LAUNCH).run(&["export"]).code, 0);
    let text = folder.read("docs/a.md");
    assert!(!text.contains("Replication") && !text.contains("**CAP stance"), "{text}");
    assert!(text.contains("### Limits") && text.contains("| `grow` | Change the service `api`"), "{text}");
}

#[test]
fn the_default_of_a_product_proves_nothing_if_its_author_is_unsure() {
    for product in ["postgresql", "mysql", "redis"] {
        let text = format!(
            "schema = 5\ndataset.db = {{ product = '{product}', rpo = '0s', operation.put = {{ kind = 'write', consistency = ['ryw'] }}, operation.get = {{ kind = 'read', consistency = ['ryw'] }} }}\n"
        );
        let unsure = format!("{text}[[open_question]]\npath = 'dataset.db.replication.scheme'\ntext = 'How?'\n");
        assert_ne!(errors(&text), 0, "{product}");
        assert_eq!(errors(&unsure), 0, "{product}");
    }
}

#[test]
fn answer_takes_the_questions_that_only_a_change_asks() {
    let text = MOVE.replace("warmed_up = true", "")
        + "end = { kind = 'cleanup', rollback.point_of_no_return = true }\n[brief]\ntrigger = 'change'\n";
    for (question, field) in [
        ("Does the successor of rows get statistics and warm caches before the switch?", "move.rows.warmed_up"),
        ("Is a backup taken before the phase end?", "phase.end.backup_taken"),
        ("Is the phase end rehearsed on a copy?", "phase.end.dry_run"),
    ] {
        let (folder, answers) = (Sandbox::new(), serde_json::json!({ "answers": { question: "Yes" } }));
        folder.write("a.toml", &text).run_with(&["answer", "a.toml"], &answers.to_string()).ok();
        assert_eq!(dsbench::brief::read(&folder.read("a.toml")).unwrap().get(field), Some(true.into()));
    }
}
