//! `explain` knows the words of the glossary.

use super::read;
use crate::cli_support::Sandbox;

#[test]
fn every_word_is_explained_first_by_its_definition() {
    let folder = Sandbox::new();
    for entry in read("reference/glossary.md").split("\n## ").skip(1) {
        let (heading, definition) = entry.split_once("\n\n").unwrap();
        let beginning = format!("# {heading}\n\n{}", definition.split(". ").next().unwrap().lines().next().unwrap());
        for word in heading.to_lowercase().split(", ") {
            let report = folder.run(&["explain", word, "--json"]).json();
            assert!(report["text"].as_str().unwrap().starts_with(&beginning), "{word}: {report}");
        }
    }
}

#[test]
fn a_word_is_found_as_people_type_it() {
    let folder = Sandbox::new();
    for (typed, heading) in [("Promises", "Promise"), ("open-points", "Open point"), ("fixes", "Fix")] {
        assert!(folder.run(&["explain", typed]).ok().starts_with(&format!("# {heading}")), "{typed}");
    }
    assert!(folder.run(&["explain", "promise"]).ok().contains("dsbench reference verdict"));
    assert!(folder.run(&["explain", "promsie"]).wrong().contains("Promise"));
}

#[test]
fn a_word_that_is_also_a_table_or_a_page_keeps_that_meaning() {
    let folder = Sandbox::new();
    for table in ["risk", "call", "phase"] {
        let report = folder.run(&["explain", table, "--json"]).json();
        assert!(report["kind"] == "field" && report["fields"][0]["path"] == table, "{report}");
        assert!(report["text"].as_str().unwrap().contains("# Fields of"), "{report}");
    }
    assert_eq!(folder.run(&["explain", "records", "--json"]).json()["kind"], "setting");
    assert_eq!(folder.run(&["explain", "flows"]).ok(), folder.run(&["reference", "flows"]).ok());
}
