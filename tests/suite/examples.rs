//! The documents in `examples`: they are fresh, their figures are right, and they follow other names, numbers and products.

use std::fs;
use std::path::{Path, PathBuf};

use crate::cli_support::Sandbox;
use crate::page::unabridged;
use crate::support::expected::assert_files;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("examples")
}

/// The document of an example after some replacements in its brief.
pub fn example(name: &str, changes: &[(&str, &str)]) -> String {
    let mut text = fs::read_to_string(folder().join(format!("{name}.brief.toml"))).unwrap();
    for (old, new) in changes {
        assert!(text.contains(old), "{name} has no {old}");
        text = text.replace(old, new);
    }
    unabridged(&text)
}

#[track_caller]
pub fn assert_has(document: &str, wanted: &[&str]) {
    let missing: Vec<&&str> = wanted.iter().filter(|text| !document.contains(**text)).collect();
    assert!(missing.is_empty(), "{missing:#?} are not in\n{document}");
}

#[track_caller]
pub fn assert_lacks(document: &str, unwanted: &[&str]) {
    let found: Vec<&&str> = unwanted.iter().filter(|text| document.contains(**text)).collect();
    assert!(found.is_empty(), "{found:#?} are in\n{document}");
}

#[test]
fn each_example_has_its_exported_document_and_a_row_in_the_readme() {
    let (sandbox, readme) = (Sandbox::new(), fs::read_to_string(folder().join("README.md")).unwrap());
    let mut files = Vec::new();
    for entry in fs::read_dir(folder()).unwrap().flatten() {
        let source = entry.file_name().into_string().unwrap();
        let Some(name) = source.strip_suffix(".brief.toml") else { continue };
        sandbox.write(&source, &fs::read_to_string(entry.path()).unwrap()).run(&["export", &source]).ok();
        assert!(readme.contains(&format!("(docs/{name}.md)")), "{name}");
        for file in [format!("docs/{name}.md"), format!("docs/{name}/record.md")] {
            files.push((folder().join(&file), sandbox.read(&file)));
        }
    }
    assert_eq!(files.len(), 14);
    assert_files(files);
}

#[test]
fn quorums_and_retries_show_their_arithmetic() {
    let document = example("profiles", &[]);
    assert_has(
        &document,
        &[
            "**Not ready: two risks need a decision.**",
            "1. **Users can miss their own writes when they change region.**",
            "2 + 2 - 3 = 1 in one region, none across",
            "| `QUORUM`, `QUORUM` | 4 + 4 - 6 = 2 | Always |",
            "**3 x 2 = 6x, 120,000/s** (risk 2)",
            "limits the load to 24,200/s",
            "| 4,670/s | 7,340/s |",
            "| 1.5 TB |",
            "| 8 MB/s |",
            "fail after 1.2 s",
            "A move of 8.64 min",
            "errors above 0.144% for 1 h",
        ],
    );
    let other = example(
        "profiles",
        &[
            ("cassandra", "scylla"),
            ("product = \"scylla\"", "product = \"scylladb\""),
            ("20000/s", "9000/s"),
            ("attempts = 3", "attempts = 4"),
            ("200ms", "150ms"),
            ("99.99%", "99.95%"),
        ],
    );
    assert_has(&other, &["load on `scylla`", "4 x 2 = 8x, 72,000/s", "load to 10,890/s", "A move of 43.2 min"]);
    assert_lacks(&other, &["cassandra", "20,000"]);
}

#[test]
fn a_fix_that_the_brief_states_removes_its_risk() {
    let pinned = example("profiles", &[("entry_service = \"gateway\"", "entry_service = \"gateway\"\npinned = true")]);
    assert_lacks(&pinned, &["Users can miss their own writes when they change region"]);
    let global = example("profiles", &[("\"LOCAL_QUORUM\"", "\"QUORUM\"")]);
    assert_has(&global, &["**`QUORUM`, `QUORUM` (chosen)** | 4 + 4 - 6 = 2", "The loss of one region | **Broken**"]);
}

#[test]
fn jobs_and_a_provider_show_their_risks() {
    let document = example("invoicing", &[]);
    assert_has(
        &document,
        &[
            "1. **A call to `stripe` can take effect twice.** `sidekiq` can call",
            "up to 26 deliveries over 20 days",
            "Stripe may forget it after 1 day",
            "`redis` can lose more than its RPO allows",
            "need 240 threads; `rails` has 60, so at the peak all its requests wait after 20 s",
            "hold 15 threads",
            "2% of the requests call `stripe`",
            "| Up to 80 | 80 | 400: enough |",
            "at most 260 ms a request",
            "| `stripe` → `rails` (webhook) |",
            "\"An invoice is never charged twice\" | Not checked",
        ],
    );
    // A webhook starts a new request, so a redelivered job does not repeat the calls of the web service.
    assert_lacks(&document, &["`rails` can call `stripe` twice"]);
    let other = example("invoicing", &[("stripe", "acquirer"), ("\"80s\"", "\"50s\""), ("0.02", "0.04")]);
    assert_has(&other, &["need 300 threads", "wait after 10 s", "if it takes none, ask it for the first result"]);
    assert_lacks(&other, &["Stripe"]);
    let soon = example("invoicing", &[("\"20d\"", "\"2h\""), ("\"80s\"", "\"5s\"")]);
    assert_lacks(&soon, &["may forget it", "takes all threads"]);
}

#[test]
fn a_stream_shows_its_losses_and_its_volumes() {
    let document = example("analytics", &[]);
    assert_has(
        &document,
        &[
            "**Not ready: three risks need a decision.**",
            "waits for 1 of 2 replicas",
            "delivers that batch of 10,000 again",
            "gets 11,700/s: 10,000/s of one key + 40,000/s / 24 partitions; 5.6 times the mean",
            "| 16,700/s | 18,400/s |",
            "= 11.7 TB, on 3 nodes",
            "| 512 TB |",
            "Up to 47% of the writes",
            "late by 45 s or more",
            "drains in 26 min",
        ],
    );
    assert_lacks(&document, &["breaks another promise", "Calls to `kafka` can take effect twice"]);
    let other = example(
        "analytics",
        &[
            ("shards = 24", "shards = 12"),
            ("\"20%\"", "\"40%\""),
            ("replication.n = 2", "replication = { n = 3, w = 2 }"),
        ],
    );
    assert_has(&other, &["gets 22,500/s: 20,000/s of one key + 30,000/s / 12", "Up to 60% of the writes"]);
    assert_lacks(&other, &["`clickhouse` can lose acknowledged writes"]);
}

#[test]
fn a_change_states_its_rates_and_marks_the_phase_of_a_risk() {
    let document = example("catalogue", &[]);
    assert_has(
        &document,
        &["The copy of 2 TB runs at 50 MB/s", "but the log keeps only 6 h", "How long do writes pause"],
    );
    assert!(document.lines().any(|row| row.starts_with("| `backfill`") && row.ends_with("**Risk 1** |")), "{document}");
}

#[test]
fn a_flow_alone_gives_a_short_document_with_its_counterexample() {
    let document = example("bookings", &[]);
    assert_has(
        &document,
        &[
            "1. **\"A seat is sold once\" is violated without any fault",
            "- `book`, second request:",
            "## 3 Change list",
        ],
    );
    assert_lacks(&document, &["not stated", "Rollout", "Replication"]);
}
