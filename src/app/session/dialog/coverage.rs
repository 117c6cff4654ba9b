//! The page of promises: the state and evidence of each, then the tests, metrics and alerts that cover them.

use std::fmt::Write;

use super::{Dialog, Pager};
use crate::app::session::Session;
use crate::collect::CollectVec;
use crate::documents::decision::prose::capital;
use crate::evaluation::coverage::{Row, coverage};
use crate::evaluation::promises::Promises;
use crate::model::brief::escape::markdown;

impl Session {
    pub(in crate::app::session) fn open_coverage(&mut self) {
        let text = promises(self.facts.promises()) + &page(&coverage(self.facts.brief(), self.facts.promises()));
        self.dialogs.push(Dialog::Pager(Pager { title: "Promises and their evidence".into(), text }));
    }
}

/// The promises by state, each with its evidence.
fn promises(all: &Promises) -> String {
    let mut out = format!("{}\n\n", all.tally().sentence());
    for group in all.all().chunk_by(|a, b| a.state == b.state) {
        let _ = writeln!(out, "## {}\n", capital(group[0].state.words()));
        for promise in group {
            let _ = writeln!(out, "- **{}**: {}", markdown(&promise.text), markdown(&promise.reason()));
        }
        out.push('\n');
    }
    out + "## Tests, metrics and alerts\n\n"
}

/// The kinds of evidence that fit on a page next to the claim.
const COLUMNS: [&str; 5] = ["failure", "experiment", "metric", "alert", "owner"];

fn page(rows: &[Row]) -> String {
    if rows.is_empty() {
        return "No promises yet. Objectives, tolerated failures, consistency guarantees, RPO and RTO are promises.\n"
            .to_owned();
    }
    let whole = rows.iter().filter(|r| r.gaps().is_empty()).count();
    let mut out = format!("{whole} of {} promises are fully covered.\n\n", rows.len());
    let _ = writeln!(out, "| Promise | Failure mode | Test | Metric | Alert | Owner |\n|---|---|---|---|---|---|");
    for row in rows {
        let gaps = row.gaps();
        let mark = |column: &str| if gaps.iter().any(|(g, _)| *g == column) { "no" } else { "yes" };
        let marks: Vec<&str> = COLUMNS.iter().map(|c| mark(c)).collect_vec();
        let _ = writeln!(out, "| {} | {} |", markdown(&row.claim.text), marks.join(" | "));
    }
    let orphans: Vec<&Row> = rows.iter().filter(|r| !r.gaps().is_empty()).collect_vec();
    if !orphans.is_empty() {
        out.push_str("\n## Missing evidence\n");
    }
    for row in orphans {
        let _ = writeln!(out, "\n**{}**\n", markdown(&row.claim.text));
        for (column, words) in row.gaps() {
            let _ = writeln!(out, "- {column}: {words}");
        }
    }
    out
}
