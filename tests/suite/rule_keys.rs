//! Findings without their words: the same ones as in full, of every fixture, and each one's words on request.

use std::collections::{BTreeMap, HashMap};

use dsbench::brief::{self, Brief};
use dsbench::export;
use dsbench::findings::{Finding, FindingSummary, check_first, in_full, keys, moved};
use dsbench::numbers::{System, derive_in};
use dsbench::rules::Listed;
use dsbench::session::findings::{About, Part};

use crate::numbers_wide::large;
use crate::support::app::{app_with, press, shown};
use crate::support::checked::{BRIEFS, Checked, today};
use crate::support::sweep::sample;

fn keys_of(brief: &Brief) -> dsbench::findings::FindingSummaries {
    let system = System::new(brief);
    keys(&system, &derive_in(&system), today())
}

/// Asserts that a summary and a full finding agree in everything but the text.
fn same(name: &str, lean: &FindingSummary, full: &Finding) {
    assert_eq!(lean.text(), full.key(), "{name}");
    let of = (lean.severity, lean.waivable, lean.guessed);
    let are = (full.severity, full.waivable, full.only_assumed());
    assert_eq!(of, are, "{name}: {} is another without its words", full.key());
}

#[test]
fn findings_without_words_are_the_same_findings() {
    for Checked { name, summaries: lean, report: full, .. } in BRIEFS.iter() {
        let text = |keys: &[FindingSummary]| keys.iter().map(FindingSummary::text).collect::<Vec<_>>();
        assert_eq!(text(&lean.open), full.open.iter().map(Finding::key).collect::<Vec<_>>(), "{name}");
        lean.open.iter().zip(&full.open).for_each(|(a, b)| same(name, a, b));
        assert_eq!(lean.waived.len(), full.waived.len(), "{name}");
        for ((a, row), (b, place)) in lean.waived.iter().zip(&full.waived) {
            same(name, a, b);
            assert_eq!(row, place, "{name}: another waiver accepts {}", b.key());
        }
    }
}

#[test]
fn the_first_of_each_kind_have_the_words_of_the_whole_check() {
    for Checked { name, brief, figures, summaries, report: full } in sample(BRIEFS.iter(), 20) {
        let first = check_first(&System::new(brief), figures, today(), summaries, 3);
        assert_eq!(first.not_judged, full.not_judged, "{name}");
        assert_eq!(first.waived, full.waived, "{name}");
        assert_eq!(first.open.len(), full.open.len(), "{name}");
        let mut met: HashMap<_, usize> = HashMap::new();
        for (short, long) in first.open.iter().zip(&full.open) {
            same(name, &FindingSummary::of(short), long);
            let met = met.entry((long.rule.id, long.severity, long.only_assumed())).or_default();
            *met += 1;
            if *met <= 3 {
                assert_eq!(short, long, "{name}");
            } else {
                assert_eq!(short.text, "", "{name}: {} has more than its place", long.key());
            }
        }
    }
}

#[test]
fn a_document_says_the_same_of_a_report_in_full_and_of_one_made_for_it() {
    for Checked { name, brief, figures, report, .. } in sample(BRIEFS.iter(), 20) {
        let system = System::new(brief);
        let made = export::report(&system, figures, today());
        // Equal reports give equal documents.
        if made == *report {
            continue;
        }
        let write = |report| export::markdown(&system, figures, report, "x.brief.toml", &BTreeMap::default()).unwrap();
        let (whole, own) = (write(report), write(&made));
        let differs = whole.lines().zip(own.lines()).find(|(a, b)| a != b);
        assert_eq!(differs, None, "{name}");
        assert_eq!(whole.len(), own.len(), "{name}");
    }
}

#[test]
fn words_on_request_are_those_of_the_whole_check() {
    for Checked { name, brief, figures, summaries: lean, report: full } in sample(BRIEFS.iter(), 20) {
        let system = System::new(brief);
        // A page of the list at a time; of thousands, one in so many.
        let step = (full.open.len() / 400).max(1);
        let wanted: Vec<(&FindingSummary, &Finding)> = lean.open.iter().zip(&full.open).step_by(step).collect();
        for page in wanted.chunks(40) {
            let asked: Vec<&FindingSummary> = page.iter().map(|(k, _)| *k).collect();
            let given = in_full(&system, figures, today(), lean, &asked);
            assert_eq!(given.len(), page.len(), "{name}: words are missing");
            for (given, (_, full)) in given.iter().zip(page) {
                assert_eq!(given, *full, "{name}");
            }
        }
    }
}

#[test]
fn what_appears_and_goes_is_found_by_key() {
    let before = brief::read(&large::brief(large::ORDINARY)).unwrap();
    let mut after = before.clone();
    let edits = [brief::Edit::unset("call.c0.timeout"), brief::Edit::set("call.c1.retry_budget.kind", "ratio")];
    brief::apply(&mut after, &edits).unwrap();
    let (old, new) = (keys_of(&before), keys_of(&after));
    let (appear, go) = moved(&old, &new);
    let text = |keys: &[&FindingSummary]| keys.iter().map(|k| k.text()).collect::<Vec<_>>();
    let all =
        |keys: &dsbench::findings::FindingSummaries| keys.open.iter().map(FindingSummary::text).collect::<Vec<_>>();
    let (old, new) = (all(&old), all(&new));
    let only = |a: &[String], b: &[String]| a.iter().filter(|k| !b.contains(k)).cloned().collect::<Vec<_>>();
    assert_eq!((text(&appear), text(&go)), (only(&new, &old), only(&old, &new)));
    assert!(!appear.is_empty(), "a call without a timeout goes unnoticed");
}

/// Thousands of findings are parted as a few are, and none of them is put into words for that.
#[test]
fn findings_stand_in_their_groups_at_any_size() {
    let waiver = "\n[[waiver]]\nfinding = \"RTY-04/call.c1\"\njustification = \"Measured in the last game day: the callee keeps \
                  its latency at three times the load.\"\napprover = \"payments lead\"\ngranted = 2026-11-01\nexpires = \
                  2027-02-01\n";
    let mut app = app_with(&(large::brief(large::LARGE) + waiver));
    press(&mut app, "<f3>");
    let rows = app.session.findings.rows.clone();
    let parts: Vec<_> = rows.iter().filter(|r| r.about == About::Part).collect();
    let grade = |row: &dsbench::session::findings::Row| app.session.keys_of(row)[0].grade().word();
    let kinds: Vec<&str> = parts.iter().map(|r| if r.part == Part::Waived { "waived" } else { grade(r) }).collect();
    assert_eq!(kinds, ["error", "open", "advice", "missing", "waived"]);
    let held: usize = parts.iter().map(|r| r.of.len()).sum();
    assert_eq!(held, app.session.facts.keys.open.len() + 1, "a finding is lost or doubled");
    assert!(held > 5_000 && rows.len() < 100, "{held} findings in {} rows", rows.len());
    for row in rows.iter().filter(|r| r.about == About::Rule) {
        let keys = app.session.keys_of(row);
        assert!(keys.iter().all(|k| k.rule == keys[0].rule && Part::Open(k.group()) == row.part));
    }
    press(&mut app, "Glj");
    let screen = shown(&mut app, 80, 24);
    assert!(screen.contains("Waived") && screen.contains("RTY-04"), "{screen}");
}
