//! Decision records: their form, their options and their numbers.

use dsbench::templates::DEMO;

use super::{PARCELS, Run, parcels, yaml};
use crate::cli_support::Sandbox;

/// Asserts the front matter and the required sections of MADR 4, and returns the status.
pub(super) fn assert_madr(text: &str) -> String {
    let (front, body) = text.strip_prefix("---\n").unwrap().split_once("\n---\n\n# ").unwrap();
    let order = [
        "## Context and Problem Statement",
        "## Decision Drivers",
        "## Considered Options",
        "## Decision Outcome",
        "## Pros and Cons of the Options",
        "## More Information",
    ];
    let headings: Vec<_> = body.lines().filter(|line| line.starts_with("## ") || line.starts_with("# ")).collect();
    assert_eq!(headings, order.into_iter().filter(|heading| headings.contains(heading)).collect::<Vec<_>>(), "{text}");
    let (_, options) = body.split_once("## Considered Options\n\n* ").unwrap();
    let chosen = format!("## Decision Outcome\n\nChosen option: \"{}\", because ", options.lines().next().unwrap());
    assert!(body.contains(order[0]) && body.contains(&chosen), "{text}");
    yaml(front)["status"].as_str().unwrap().to_owned()
}

#[test]
fn each_decision_of_each_dataset_has_a_record() {
    let run = Run::of("adr", PARCELS);
    let record = |name: &&str| format!("{} {}", &name["0001-".len()..], assert_madr(&run.text(name)));
    // The worst finding may add a proposed record.
    let records: Vec<String> = run.files().iter().map(record).filter(|record| !record.ends_with("proposed")).collect();
    let expected = [
        "replication-of-parcels.md accepted",
        "behaviour-of-parcels-during-a-network-partition.md accepted",
        "replication-of-positions.md accepted",
        "behaviour-of-positions-during-a-network-partition.md accepted",
        "five-replicas-of-parcels.md rejected",
    ];
    assert_eq!(records, expected);
    let rejected = run.text(run.files().last().unwrap());
    for part in
        ["date: ", "because two more machines cost more than the risk.", "fault tolerance (`parcels`) | 1 | 2 |"]
    {
        assert!(rejected.contains(part), "{part}\n{rejected}");
    }
    assert!(
        run.text("0001-replication-of-parcels.md")
            .contains("breaks the promise \"`parcels` loses no acknowledged write\"")
    );
}

#[test]
fn an_open_error_is_a_proposed_decision_until_it_is_fixed() {
    let run = Run::of("adr", DEMO);
    let name = run.files().into_iter().find(|name| name.ends_with("retries-multiply-the-load-on-payments.md")).unwrap();
    let text = run.text(name);
    assert_eq!(assert_madr(&text), "proposed");
    assert!(
        text.contains("Chosen option: \"Retry only at `orders` → `payments`")
            && text.contains("| 1200/s | 810/s | 810/s | 2430/s |"),
        "{text}"
    );
    let fixed = Run::of("adr", &DEMO.replacen("attempts = 3", "attempts = 1", 1));
    assert!(fixed.files().iter().all(|name| !name.contains("retries-multiply")));
}

#[test]
fn records_keep_their_numbers_and_continue_those_of_the_folder() {
    let w = Sandbox::new();
    let run =
        |brief: &str| w.write("s.brief.toml", brief).run(&["generate", "adr", "s.brief.toml", "--out", "adr"]).ok();
    w.write("adr/0007-use-rust.md", "# Use Rust\n");
    let first = run(PARCELS);
    assert!(first.starts_with("wrote adr/0008-replication-of-parcels.md"), "{first}");
    let last = 7 + first.matches("wrote adr/").count();
    let said = run(&parcels(&[("[[option]]", "[[option]]\nname = \"a cache\"\nverdict = \"chosen\"\n\n[[option]]")]));
    assert!(said.contains(&format!("wrote adr/{:04}-a-cache.md", last + 1)), "{said}");
    assert!(said.contains(&format!("unchanged adr/{last:04}-five")), "{said}");
}
