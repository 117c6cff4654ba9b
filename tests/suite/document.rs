//! The document against the results that it is written from: its numbers, its verdict, its options, and what it does if the brief
//! changes.

use std::collections::BTreeSet;

use dsbench::brief::{self, Brief, Edit, apply};
use dsbench::decision::{Argument, Design};
use dsbench::export::{self, Overrides};
use dsbench::findings::required::required;
use dsbench::numbers::{System, derive_whole};
use dsbench::rules::{Grade, Listed, check_brief, keys};
use dsbench::templates::DEMO;

use crate::page::{EXPORTED, prose_of};
use crate::support::sweep::sample;

fn read(text: &str) -> Brief {
    brief::read(text).unwrap_or_else(|p| panic!("{}", p[0]))
}

/// A brief after some edits.
fn changed(brief: &Brief, edits: &[Edit]) -> Brief {
    let mut after = brief.clone();
    apply(&mut after, edits).unwrap();
    after
}

/// Calls a function with everything that the document of a brief argues from.
fn argued<T>(brief: &Brief, of: impl FnOnce(&Argument<'_>) -> T) -> T {
    let world = System::new(brief);
    let figures = derive_whole(&world);
    let report = export::report(&world, &figures, None);
    let checked = export::searched(&world, &figures);
    let design = Design::new(&world, &figures, &report, &checked, None);
    of(&Argument::new(&design))
}

fn document(brief: &Brief) -> String {
    argued(brief, |argument| dsbench::decision::opening(argument, "x.brief.toml", "x/record.md"))
}

#[test]
fn the_risks_are_the_errors_and_warnings_of_check() {
    for e in sample(EXPORTED.iter(), 3) {
        let brief = read(&e.text);
        let report = check_brief(&brief, None);
        let proven = report.open.iter().filter(|f| matches!(f.grade(), Grade::Error | Grade::Warning));
        let proven: BTreeSet<String> = proven.map(dsbench::rules::Finding::key).collect();
        argued(&brief, |argument| {
            let listed: Vec<String> = argument.risks.iter().flat_map(|risk| &risk.findings).map(|f| f.key()).collect();
            assert_eq!((listed.len(), BTreeSet::from_iter(listed)), (proven.len(), proven), "{}", e.name);
            assert_eq!(e.document.contains("a decision.**"), !argument.risks.is_empty(), "{}", e.document);
        });
    }
}

#[test]
fn an_approval_is_named_and_does_not_hide_an_error() {
    let approval = toml::Table::from_iter([
        ("by".to_owned(), brief::Value::from("platform")),
        ("on".to_owned(), brief::Value::from("2026-10-01".parse::<toml::value::Datetime>().unwrap())),
    ]);
    let approved = changed(&read(DEMO), &[Edit::set("brief.approval", approval)]);
    assert!(document(&approved).contains("Approved by platform on 2026-10-01, but an error is open now."));
    let page = document(&changed(&approved, &[Edit::set("call.gateway-orders.attempts", 1)]));
    assert!(
        page.contains("no further risk was found in the stated values.**") && page.contains("on 2026-10-01."),
        "{page}"
    );
}

#[test]
fn the_record_says_that_a_required_answer_is_missing() {
    let record = |brief: &Brief| {
        let world = System::new(brief);
        let figures = derive_whole(&world);
        let report = export::report(&world, &figures, None);
        export::markdown(&world, &figures, &report, "x.brief.toml", &Overrides::new())
            .unwrap()
            .matches("not stated")
            .count()
    };
    let demo = read(DEMO);
    let (known, paths) = (record(&demo), required(&System::new(&demo)));
    for path in sample(paths.into_iter().map(|own| own.path).filter(|path| demo.get(path).is_some()).step_by(6), 4) {
        let mut after = demo.clone();
        if apply(&mut after, &[Edit::unset(path.clone())]).is_ok()
            && required(&System::new(&after)).iter().any(|own| !own.met)
        {
            assert!(record(&after) > known, "the record does not say that {path} is not stated");
        }
    }
}

#[test]
fn an_accepted_risk_appears_with_its_reason_and_needs_no_decision() {
    let waiver = "[[waiver]]\nfinding = 'RTY-02/call.gateway-orders+call.orders-payments'\napprover = 'platform'
        justification = 'the load test of May has shown that it holds'\ngranted = 2026-11-30\nexpires = 2027-01-31";
    let page = document(&read(&format!("{DEMO}\n{waiver}")));
    let accepted = page.split_once("**Accepted risks**").unwrap().1;
    assert!(
        accepted.contains("Accepted by platform until 2027-01-31: the load test of May has shown that it holds."),
        "{page}"
    );
    assert!(accepted.contains("up to 9 calls") && page.matches("up to 9 calls").count() == 1, "{page}");
}

/// The words of each line in the order of the alphabet, and the lines too: what a text says, without its order.
fn unordered(text: &str) -> Vec<Vec<String>> {
    let words = |line: &str| {
        let mut words: Vec<String> =
            line.split_whitespace().map(|w| w.trim_matches(|c: char| ",.;:".contains(c)).to_lowercase()).collect();
        words.sort();
        words
    };
    let mut lines: Vec<Vec<String>> = prose_of(text).lines().map(words).collect();
    lines.sort();
    lines
}

#[test]
fn the_order_of_the_file_changes_no_statement() {
    for text in sample([DEMO, include_str!("../data/briefs/example.brief.toml")], 1) {
        // The tables of the file from the last to the first; a table stays before its parts.
        let mut tables: Vec<(String, String)> = Vec::new();
        for part in text.split("\n[") {
            let name: String = part.trim_start_matches('[').split([']', '\n']).next().unwrap_or_default().into();
            let entity = name.split('.').take(2).collect::<Vec<_>>().join(".");
            match tables.last_mut() {
                Some((last, rows)) if *last == entity => *rows += &format!("\n[{part}"),
                Some(_) => tables.push((entity, format!("\n[{part}"))),
                None => tables.push((String::new(), part.to_owned())),
            }
        }
        let turned: String =
            tables[..1].iter().chain(tables[1..].iter().rev()).map(|(_, rows)| rows.as_str()).collect();
        assert_ne!(text, turned);
        let (before, after) = (document(&read(text)), document(&read(&turned)));
        assert_eq!(unordered(&before), unordered(&after), "{before}\n{after}");
    }
}

#[test]
fn options_are_assessed_as_check_does() {
    let mut seen = BTreeSet::new();
    for e in EXPORTED.iter() {
        let brief = read(&e.text);
        let before = keys(&System::new(&brief), &derive_whole(&System::new(&brief)), None);
        argued(&brief, |argument| {
            for (edits, assessment) in argument.options.assessed() {
                let after = changed(&brief, edits);
                let world = System::new(&after);
                let after = keys(&world, &derive_whole(&world), None);
                let new =
                    after.contradictions().filter(|k| !before.open.iter().any(|b| b.rule == k.rule && b.at == k.at));
                let errors: Vec<&str> = new.map(|k| k.rule.id).collect();
                let verdict = assessment.split([':', ',']).next().unwrap_or_default();
                match verdict {
                    "rejected" => assert!(!errors.is_empty(), "{}: {assessment} without an error", e.name),
                    "possible" | "no advantage" | "no calculated difference" | "insufficient" | "recommended" => {
                        assert!(errors.is_empty(), "{}: {assessment}, but {errors:?}", e.name);
                    }
                    _ => panic!("{}: {assessment}", e.name),
                }
                seen.insert(verdict.to_owned());
            }
        });
    }
    assert!(seen.contains("rejected") && seen.contains("possible"), "{seen:?}");
}

#[test]
fn a_change_of_the_brief_changes_the_lines_that_depend_on_it() {
    let demo = read(DEMO);
    let before = document(&demo);
    for (edit, places) in [
        (Edit::set("call.gateway-orders.attempts", 2), &["1. **", "   *Fix:*"][..]),
        (Edit::set("risk.double-charge.mitigation", "a unique index"), &["   *Mitigation:*"]),
        (Edit::set("brief.problem", "Customers pay twice."), &["**Problem.**"]),
    ] {
        // The chart of the simulation follows every capacity.
        let page = prose_of(&document(&changed(&demo, std::slice::from_ref(&edit))));
        let lines: Vec<&str> = page.lines().filter(|line| !before.lines().any(|old| old == *line)).collect();
        let unexpected: Vec<&&str> = lines.iter().filter(|l| !places.iter().any(|p| l.starts_with(p))).collect();
        assert!(!lines.is_empty() && unexpected.is_empty(), "{edit} changes {lines:#?}");
    }
}

#[test]
fn the_work_for_a_document_is_limited() {
    for e in sample(EXPORTED.iter(), 3) {
        argued(&read(&e.text), |argument| {
            let variants = argument.design.variants();
            assert!(variants <= 400, "{}: {variants} variants", e.name);
            for c in argument.design.checked {
                let states = c.found.as_ref().map_or(0, |(_, states)| *states);
                assert!(states <= 200_000, "{}: {states} states for {}", e.name, c.claim.id);
            }
        });
    }
}

#[test]
fn every_brief_in_the_repository_gives_a_document() {
    let rules = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/rules")).unwrap();
    let mut folders: Vec<_> = rules.flatten().map(|e| e.path()).collect();
    folders.sort();
    for folder in sample(folders, 24) {
        let brief = read(&std::fs::read_to_string(folder.join("fires.brief.toml")).unwrap());
        let page = document(&brief);
        let world = System::new(&brief);
        let figures = derive_whole(&world);
        let (report, checked) = (export::report(&world, &figures, None), export::searched(&world, &figures));
        let text =
            export::document(&world, &figures, &report, &checked, "x.brief.toml", &Overrides::new(), "x.md").unwrap();
        for risk in page.lines().filter(|line| line.contains(". **") && line.starts_with(char::is_numeric)) {
            assert!(text.contains(risk), "{}: {risk}", folder.display());
        }
        for line in prose_of(&text).lines().filter(|l| !l.starts_with('|')) {
            let own: String = line.trim_start().split(['"', '`']).step_by(2).collect::<Vec<_>>().join("x");
            for wrong in ["  ", "..", " .", " ,", "()", "~", "one replicas", "one calls"] {
                assert!(!own.contains(wrong), "{}: {wrong:?} in {line}", folder.display());
            }
        }
    }
}

#[test]
fn the_document_and_the_overview_lead_with_the_most_overloaded_service() {
    let capacity = |name: &str, rate: &str| {
        [Edit::set(format!("service.{name}.capacity"), rate), Edit::unset(format!("service.{name}.util_peak"))]
    };
    let brief = changed(&read(DEMO), &[capacity("gateway", "890/s"), capacity("orders", "300/s")].concat());
    let facts = dsbench::session::analysis::of(&brief, None);
    assert_eq!(facts.overview().first.as_ref().unwrap().key, "OVL-02/service.orders");
    let page = document(&brief);
    assert!(page.contains("1. **The peak load overloads `orders`"), "{page}");
}
