//! A change in the guide and on the map.

use dsbench::session::{Effect, Msg};
use dsbench::tui::app::App;

use super::{LAUNCH, checked};
use crate::guide::keys;
use crate::support::app::{app_with, press, shown, walk};
use crate::support::sweep::sample;

#[test]
fn a_line_or_a_phrase_states_the_target_and_keeps_today() {
    let cases = [
        ("web → api → mysql", "add the store mysql; remove the store postgres"),
        ("move to dynamodb", "move the data from postgres to dynamodb"),
        ("migrate postgres to MySQL 8.4", "move the data from postgres to mysql-8-4"),
        ("2 to 8 shards", "shards from 2 to 8"),
        ("api: 3 to 9 instances", "replicas from 3 to 9"),
        ("add region eu-west-1 to us-east-1 for web", "add the region eu-west-1; change the service web"),
        ("add separate region eu", "add the store postgres-eu"),
        ("web → next → mysql", "add the service next; move the data from postgres to mysql"),
        ("web → shop → postgres", "remove the service api"),
    ];
    for (answer, words) in sample(cases, 1) {
        let app = with_target("web → api → postgres", answer);
        let does = checked(&app.session.doc.text().unwrap())["changes"][0]["phases"][0]["does"].to_string();
        assert!(words.split("; ").all(|part| does.contains(part)), "{answer}: {does}");
    }
}

#[test]
fn typed_phases_are_judged_as_they_are() {
    let mut app = at_the_phases("api → postgres", "move to mysql");
    answer(&mut app, "copy; dual write 7d: no errors: flag off; switch reads; switch writes; cleanup");
    let report = checked(&app.session.doc.text().unwrap());
    assert_eq!(report["changes"][0]["phases"][1]["rollback"], "flag off");
    let lost = report["findings"].as_array().unwrap().iter().find(|f| f["rule"] == "ROL-09").unwrap();
    assert!(lost["text"].as_str().unwrap().contains("follows the copy of its row"), "{lost}");
}

#[test]
fn keys_step_through_the_states_and_mark_what_comes_and_goes() {
    let mut app = app_with(&format!("{LAUNCH}[service.legacy]\nremoved = 'grow'\n[service.search]\nadded = 'grow'\n"));
    for (keys, words) in [
        ("<f1>", ["Target", " new "]),
        (".", ["Today", "retires"]),
        (".", ["After launch (1 of 2)", "240%"]),
        ("51", ["Target", "48%"]),
    ] {
        walk(&mut app, keys);
        let frame = shown(&mut app, 120, 40);
        assert!(words.iter().all(|word| frame.contains(word)), "{words:?}:\n{frame}");
    }
}

#[test]
fn an_edit_of_today_is_undone_and_recovered_as_one_of_today() {
    let mut app = app_with(LAUNCH);
    let journal = press(&mut app, "<f1>.<right>+<cr>")
        .into_iter()
        .filter_map(|effect| if let Effect::Journal(edits) = effect { Some(edits) } else { None });
    let mut again = app_with(LAUNCH);
    again.update(Msg::Recovered(journal.collect()));
    let text = again.session.doc.text().unwrap();
    assert!(text != LAUNCH && text.ends_with(LAUNCH.split_once("[phase").unwrap().1), "{text}");
    press(&mut app, ",z");
    assert!(*app.session.doc.brief() == dsbench::brief::read(LAUNCH).unwrap());
}

/// Pastes a line, because without a worker each typed key would wait for its preview.
fn answer(app: &mut App, line: &str) {
    app.paste(line);
    walk(app, "<cr>");
}

fn with_target(parts: &str, target: &str) -> App {
    let mut app = keys::begun(keys::CHANGE, "");
    for (question, line) in [("Which parts", parts), ("after the change", target)] {
        keys::go_to(&mut app, question);
        answer(&mut app, line);
    }
    app
}

/// The guide after a target, with the recommended answers up to the question about the phases.
fn at_the_phases(parts: &str, target: &str) -> App {
    let mut app = with_target(parts, target);
    keys::go_to(&mut app, "which phases");
    app
}

#[test]
fn the_failover_of_a_new_store_is_asked_for() {
    let mut app = with_target("api → mongodb", "move to postgres");
    keys::answer(&mut app, "does postgres keep = 2\nfailed primary = by hand");
    assert!(app.session.doc.brief().has("dataset.postgres.replication.failover.mode"));
}

fn typed(parts: &str, target: &str, phases: &str) -> Vec<serde_json::Value> {
    let mut app = at_the_phases(parts, target);
    answer(&mut app, phases);
    checked(&app.session.doc.text().unwrap())["changes"][0]["phases"].as_array().unwrap().clone()
}

#[test]
fn a_typed_step_is_for_each_move_and_its_time_counts_once() {
    for target in sample(["move mysql, mongodb to postgres", "mysql move to postgres; mongodb: move to postgres"], 1) {
        let all = typed(
            "api → mysql, mongodb",
            target,
            "add hosts; stop services; load data: unsure; switch reads; switch writes 2 weeks",
        );
        assert_eq!((all.len(), &all[4]["does"], &all[4]["gate"]), (9, &"copy all rows to postgres".into(), &().into()));
        assert_eq!(all.iter().filter(|own| own["duration_ms"] == 14.0 * 86_400_000.0).count(), 1);
    }
}

#[test]
fn a_region_comes_neither_with_a_trial_nor_with_the_name_of_the_old_one() {
    let all = typed(
        "api → postgres",
        "add region us-east-2 to us-east-1 for api",
        "chaos tests in dev; shift traffic; shrink us-east-1",
    );
    assert!(
        all[0]["does"] == "" && all[2]["does"] == "" && all[1]["does"].to_string().contains("service api"),
        "{all:?}"
    );
}

#[test]
fn a_cutover_switches_the_reads_and_the_writes() {
    let all = typed("api → mongodb", "api → dynamodb", "dual write, backfill, cutover, cleanup");
    assert_eq!([&all[2]["id"], &all[3]["id"]], ["switch-reads", "switch-writes"]);
}
