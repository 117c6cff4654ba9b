//! Writing, checking and protecting generated files, and the links of the document.

use dsbench::templates::DEMO;

use super::{PARCELS, Run, parcels};
use crate::cli_support::Sandbox;

const ALERTS: [&str; 3] = ["generate", "alerts", "s.brief.toml"];
const CHECK: [&str; 4] = ["generate", "alerts", "s.brief.toml", "--check"];
const RULES: &str = "docs/s/alerts/scans.rules.yaml";

fn generated() -> Sandbox {
    let w = Sandbox::new();
    let said = w.write("s.brief.toml", PARCELS).run(&ALERTS).ok();
    assert!(said.contains(RULES) && said.ends_with("Next: promtool test rules docs/s/alerts/*.test.yaml\n"), "{said}");
    w
}

#[test]
fn every_kind_works_on_the_demo_and_gives_the_same_bytes_again() {
    for kind in super::any_input::KINDS {
        let (first, second) = (Run::of(kind, DEMO), Run::of(kind, DEMO));
        assert_eq!((first.code, first.missing()), (0, Vec::new()), "{kind}");
        assert!(!first.files().is_empty(), "{kind}");
        for name in first.files() {
            assert_eq!(first.text(name), second.text(name));
        }
    }
}

#[test]
fn check_finds_missing_stale_and_obsolete_files_and_writes_nothing() {
    let w = Sandbox::new();
    assert!(w.write("s.brief.toml", PARCELS).run(&CHECK).no().contains("scans.rules.yaml: not written yet"));
    assert!(!w.exists("docs"));
    w.run(&ALERTS).ok();
    w.run(&CHECK).ok();
    // Neither a change that the files do not depend on nor other line endings make them stale.
    w.write(RULES, &w.read(RULES).replace('\n', "\r\n"));
    w.write("s.brief.toml", &parcels(&[("replicas = 3", "replicas = 4")])).run(&CHECK).ok();

    let before = w.read(RULES);
    let said = w.write("s.brief.toml", &parcels(&[("\"99.9%\"", "\"99.8%\"")])).run(&CHECK).no();
    assert!(
        said.contains("scans.rules.yaml: out of date") && said.contains("/lookups.rules.yaml: up to date"),
        "{said}"
    );
    assert_eq!(w.read(RULES), before);

    w.write("s.brief.toml", &parcels(&[("[slo.scans]", "[slo.writes]")]));
    assert!(w.run(&ALERTS).ok().contains("scans.rules.yaml: no longer generated; delete it"));
    assert!(w.run(&CHECK).no().contains("scans.test.yaml: no longer generated"));
    assert!(w.exists(RULES));
}

#[test]
fn edited_and_foreign_files_stop_the_whole_run() {
    let w = generated();
    let (other, edited) = ("docs/s/alerts/lookups.rules.yaml", w.read(RULES).replace("page", "ticket"));
    let before = w.read(other);
    w.write("s.brief.toml", &parcels(&[("\"99.5%\"", "\"99.4%\"")]));
    for (text, why) in [(edited.as_str(), "edited by hand"), ("groups: []\n", "not created by dsbench")] {
        w.write(RULES, text);
        assert!(w.run(&ALERTS).wrong().contains(why));
        assert!(w.run(&CHECK).no().contains(&format!("scans.rules.yaml: {why}")));
        assert_eq!((w.read(RULES).as_str(), &w.read(other)), (text, &before));
    }
    w.run(&["generate", "alerts", "s.brief.toml", "--force"]).ok();
    w.run(&CHECK).ok();
}

#[test]
fn the_files_of_another_brief_are_neither_replaced_nor_obsolete() {
    let w = generated();
    let other = ["generate", "alerts", "t.brief.toml", "--out", "docs/s/alerts"];
    assert!(w.write("t.brief.toml", PARCELS).run(&other).wrong().contains("s.brief.toml"));
    assert!(!w.write("t.brief.toml", DEMO).run(&other).ok().contains("no longer"));
    w.run(&CHECK).ok();
}

#[test]
fn a_missing_input_is_named_with_its_question_and_nothing_is_written() {
    let w = Sandbox::new();
    let brief = parcels(&[("namespace = \"tracking-test\"\n", "")]);
    let said = w.write("s.brief.toml", &brief).run(&["generate", "chaos", "s.brief.toml"]).no();
    let question = "validation.chaos.namespace\n  In which Kubernetes namespace may the experiments run?\n  \
                    For example: namespace = \"shop-staging\"\n";
    assert!(
        said.starts_with("1 input is missing in s.brief.toml, so nothing is generated:") && said.contains(question),
        "{said}"
    );
    assert!(!w.exists("docs"));
    assert!(w.run(&["generate", "alert", "s.brief.toml"]).wrong().contains("alerts"));
}

#[test]
fn the_document_links_to_the_generated_files_of_its_brief() {
    let w = Sandbox::new();
    w.write("s.brief.toml", PARCELS).write("t.brief.toml", DEMO).run(&["export", "s.brief.toml"]).ok();
    assert!(!w.read("docs/s.md").contains("Generated"));
    w.run(&ALERTS).ok();
    w.run(&["generate", "load-test", "s.brief.toml", "--out", "docs/k6 scripts"]).ok();
    w.run(&["generate", "chaos", "t.brief.toml"]).ok();
    assert!(w.run(&["export", "s.brief.toml", "--check"]).no().contains("s.md: out of date"));
    w.run(&["export", "s.brief.toml"]).ok();
    let document = w.read("docs/s.md");
    assert!(document.contains("[scans.rules.yaml](s/alerts/scans.rules.yaml)"), "{document}");
    assert!(document.contains("\n\nGenerated load test: [surge.js](k6%20scripts/surge.js).\n\n"), "{document}");
    assert!(!document.contains("Generated chaos"));
    w.run(&["export", "s.brief.toml", "--check"]).ok();
}
