//! One figure has one name: in the table of numbers, on its page, in every command and on every screen.

use std::collections::{BTreeMap, BTreeSet};

use dsbench::numbers::{Figure, NUMBERS, derive, number};
use dsbench::templates::{DEMO, PRESETS};
use serde_json::Value;

use super::cli_support::Sandbox;
use super::numbers::{EXAMPLE, read};
use super::numbers_wide::WIDE;

/// The figures of briefs that between them use the whole table.
fn all() -> Vec<Vec<Figure>> {
    let full = include_str!("../data/briefs/full.brief.toml");
    let texts = [EXAMPLE, full, WIDE].into_iter().chain(PRESETS.iter().map(|p| p.text));
    texts.map(|text| derive(&read(text))).collect()
}

#[test]
fn a_number_of_one_figure_is_called_like_it() {
    let (mut seen, mut wrong) = (0, Vec::new());
    let all = all();
    // A number of several parts is called by what they have in common; the other parts of hedges are rare.
    let mut parts: BTreeSet<&str> =
        all.iter().flatten().filter(|f| !f.part.is_empty() && f.id != "D04").map(|f| f.id).collect();
    parts.insert("D34");
    for f in all.iter().flatten().filter(|f| f.part.is_empty() && !parts.contains(f.id)) {
        seen += 1;
        let name = number(f.id).unwrap().name;
        if f.label != name {
            wrong.push(format!("{} is {:?} in the table and {:?} as a figure", f.key(), name, f.label));
        }
    }
    assert!(seen > 40 && wrong.is_empty(), "{seen} seen\n{}", wrong.join("\n"));
}

#[test]
fn every_part_has_a_short_label_of_its_own_and_a_meaning() {
    let mut labels = BTreeSet::new();
    for part in NUMBERS.iter().flat_map(|n| n.parts) {
        assert!(part.label.len() <= 28, "{:?} is too long for its column", part.label);
        assert!(labels.insert(part.label), "{:?} names two parts", part.label);
        assert!(part.meaning.ends_with('.') && !part.meaning.contains('\n'), "{:?}: {:?}", part.label, part.meaning);
    }
    for f in all().iter().flatten() {
        assert!(number(f.id).unwrap().parts.iter().any(|p| p.key == f.part && p.label == f.label), "{}", f.key());
        assert!(!f.meaning().is_empty(), "{}", f.key());
    }
}

#[test]
fn commands_call_a_figure_the_same() {
    let w = Sandbox::new();
    w.write("a.brief.toml", DEMO);
    // Another brief altogether, so that every figure of the one comes or goes.
    w.write("b.brief.toml", "schema = 1\n[brief]\ntitle = \"Nothing yet\"\n");
    let derived = w.run(&["derive", "a.brief.toml", "--json"]).json();
    let labels: BTreeMap<String, String> = rows(&derived["figures"], "label");
    let text = w.run(&["derive", "a.brief.toml"]).ok();
    let diff = w.run(&["diff", "a.brief.toml", "b.brief.toml", "--json"]).json();
    let differing = rows(&diff["numbers"], "name");
    assert!(differing.len() > 20, "{diff}");
    for (key, name) in &differing {
        assert_eq!(labels.get(key), Some(name), "{key}");
        assert!(text.contains(name.as_str()), "{key}: {name:?} is not in\n{text}");
    }
    let demo = w.run(&["demo", "--out", "here"]).ok();
    assert!(demo.contains(labels["D20/service.payments#load"].as_str()), "{demo}");
}

/// A field of each row by its key.
fn rows(list: &Value, field: &str) -> BTreeMap<String, String> {
    let text = |row: &Value, field: &str| row[field].as_str().unwrap().to_owned();
    list.as_array().unwrap().iter().map(|row| (text(row, "key"), text(row, field))).collect()
}
