//! Saves, renames and fixes keep the formulas of a brief.

use dsbench::brief::{self, Edit, links};

use super::*;
use crate::support::random::Dice;
use crate::support::sweep::rounds;

/// The demo with a formula for about every second number, and a check that names its parts.
fn with_formulas(dice: &mut Dice) -> String {
    let (mut text, mut values) = (String::new(), String::new());
    for (place, line) in dsbench::templates::DEMO.lines().enumerate() {
        let (key, value) = line.split('#').next().unwrap().split_once(" = ").unwrap_or_default();
        let is_number = ["timeout", "attempts", "replicas", "capacity", "rate_peak"].contains(&key);
        if is_number && dice.one_in(2) {
            values += &format!("v{place} = {value}\n");
            text += &format!("{key} = \"= v{place} x 2 / 2\"\n");
        } else {
            text += &format!("{line}\n");
        }
    }
    let demo = brief::read(dsbench::templates::DEMO).unwrap();
    let mut terms = vec!["spare".to_owned()];
    for service in links::ids(&demo, "service") {
        terms.push(format!("{service}.load x 1 s"));
    }
    for call in links::ids(&demo, "call") {
        terms.push(format!("call.{call}.attempts"));
    }
    let values = format!("[values]\n{values}spare = 1\nall = \"{}\"\n", terms.join(" + "));
    text.replace("[values]\n", &values) + "[check.sum]\ntest = \"all <= 1M\"\n"
}

fn formulas(text: &str) -> Vec<&str> {
    text.split('"').filter(|part| part.starts_with("= v")).collect()
}

fn usage(text: &str) -> Vec<String> {
    let figures = dsbench::api::derive(&brief::read(text).unwrap_or_else(|problems| panic!("{problems:?}\n{text}")));
    figures.iter().filter(|figure| figure.id == "D61").map(|figure| format!("{:?}", figure.amount)).collect()
}

#[test]
fn a_save_and_a_rename_keep_every_formula_and_its_result() {
    for seed in 0..rounds(60, 3) {
        let dice = &mut Dice::new(u64::from(seed) * 2 + 1);
        let before = with_formulas(dice);
        let mut brief = brief::read(&before).unwrap();
        let table = *dice.pick(&["service", "call", "workload"]);
        let path = format!("{table}.{}", dice.pick(&links::ids(&brief, table)));
        // Writing a whole table back, as a card does, is a save without a change.
        let mut edits = vec![Edit::set(&path, brief.get(&path).unwrap())];
        edits.push(Edit::Rename { path: path.clone(), to: "renamed".to_owned() });
        edits.extend(links::following(&brief, &path, "renamed").unwrap());
        let after = brief::rewrite(&before, &edits).unwrap();
        assert_eq!(formulas(&after), formulas(&before), "{seed}: {path}");
        assert_eq!(usage(&after), usage(&before), "{seed}: {path}");
        assert!(!usage(&after).is_empty());
        brief::apply(&mut brief, &edits).unwrap();
        assert_eq!(brief::differences(&brief, &brief::read(&after).unwrap()), [], "{seed}: {path}");
    }
}

#[test]
fn a_fix_keeps_every_formula_whose_value_it_does_not_replace() {
    let mut tried = 0;
    for seed in 0..rounds(12, 1) {
        let before = with_formulas(&mut Dice::new(u64::from(seed) * 2 + 1));
        let brief = brief::read(&before).unwrap();
        for fix in dsbench::api::check(&brief, None).open.iter().flat_map(|finding| &finding.fixes) {
            let after = brief::rewrite(&before, &fix.edits).unwrap();
            let Ok(fixed) = brief::read(&after) else { continue };
            let differences = brief::differences(&brief, &fixed);
            for formula in formulas(&before).into_iter().filter(|formula| !after.contains(formula)) {
                let was_it = |one: &&brief::Difference| one.before == Some(format!("{formula:?}"));
                let path = &differences.iter().find(was_it).unwrap().path;
                assert_ne!(fixed.get(path), brief.get(path), "{seed}: {}", fix.text);
            }
            tried += 1;
        }
    }
    assert!(tried >= 3, "{tried}");
}

#[test]
fn an_edit_of_a_value_moves_its_field_and_undoing_an_edit_restores_the_formula() {
    let original = brief::read(PAYMENTS).unwrap();
    let mut brief = original.clone();
    brief::apply(&mut brief, &[Edit::set("values.daily", "864,000")]).unwrap();
    assert_eq!(brief.get("workload.payments.rate_peak"), Some("30/s".into()));
    let mut brief = original.clone();
    let undo = brief::apply(&mut brief, &[Edit::set("workload.payments.rate_peak", "5/s")]).unwrap();
    brief::apply(&mut brief, &undo).unwrap();
    assert_eq!(brief, original);
}

#[test]
fn figures_and_claims_follow_a_renamed_check_or_failure() {
    let mut text = PAYMENTS.to_owned();
    for (path, to) in [("check.threads", "pool"), ("failure.zone", "az"), ("service.connector", "psp")] {
        let mut edits = vec![Edit::Rename { path: path.to_owned(), to: to.to_owned() }];
        edits.extend(links::following(&brief::read(&text).unwrap(), path, to).unwrap());
        text = brief::rewrite(&text, &edits).unwrap();
    }
    assert_has(&text, "{fails pool @az}");
    assert_eq!(usage(&text), usage(PAYMENTS));
}

#[test]
fn a_list_or_a_table_takes_several_formulas() {
    let brief = brief::read(
        r#"schema = 7
        values = { n = 3, home = "70%" }
        region = { eu.zones = ["a"], us.zones = ["a"] }
        service.web.sites = [{ place = "eu/a", replicas = "= n" }, { place = "us/a", replicas = "= n + 1" }]
        service.web.latency = { p50 = "= n x 1 ms", p99 = "= n x 10 ms" }
        workload.web.client_regions = { eu = "= home", us = "= 1 - home" }
        "#,
    )
    .unwrap();
    assert_eq!(brief.get("service.web.sites[1].replicas"), Some(4.into()));
    assert_eq!(brief.get("service.web.latency.p99"), Some("30ms".into()));
    assert_eq!(brief.get("workload.web.client_regions.us"), Some("30%".into()));
}

#[test]
fn a_later_import_keeps_a_formula() {
    let folder = Sandbox::new();
    let compose =
        |replicas: u32| format!("services:\n  api:\n    image: shop/api\n    deploy:\n      replicas: {replicas}\n");
    folder.write("compose.yaml", &compose(3));
    assert_eq!(folder.run(&["import", "compose.yaml", "--brief", FILE]).code, 0);
    let edits = [Edit::set("values.n", 3), Edit::set("service.api.replicas", "= n"), Edit::set("schema", 7)];
    folder.write(FILE, &brief::rewrite(&folder.read(FILE), &edits).unwrap()).write("compose.yaml", &compose(5));
    assert!(folder.run(&["import", "compose.yaml", "--brief", FILE]).code < 2);
    assert_has(&folder.read(FILE), "replicas = \"= n\"");
}
