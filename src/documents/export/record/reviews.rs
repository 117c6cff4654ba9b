//! The reviews of the brief and the comments of external reviewers. Rejected comments appear only in the review report.

use super::Source;
use super::options::OPTIONS;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::block::{Block, Table};
use crate::documents::export::escape::{code, markdown};
use crate::model::brief::Decision;
use crate::model::brief::record::in_prose;

/// Empty without reviews.
pub fn reviews(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let brief = s.system.written();
    let mut table =
        Table::new(&["Reviewer", "Verdict", "Date", "Revision", "Disputes", "Deferred", "Note"]).caption("Reviews:");
    for review in brief.review.iter() {
        let keys = |wanted: Decision| {
            let of = review.decided.elements().filter(|d| d.decision == Some(wanted));
            let keys = of.filter_map(|d| {
                let until = d.until.map_or_else(String::new, |u| format!(" until {u}"));
                d.finding.as_ref().map(|f| format!("{}{until}", code(f)))
            });
            keys.collect_vec().join(", ")
        };
        table.row(vec![
            review.by.as_deref().map_or(String::new(), markdown),
            review.verdict.map_or_else(|| "in progress".to_owned(), |v| in_prose(v.word())),
            review.on.map_or(String::new(), |d| d.to_string()),
            review.revision.map_or(String::new(), |r| r.to_string()),
            keys(Decision::Dispute),
            keys(Decision::Defer),
            review.note.as_deref().map_or(String::new(), markdown),
        ]);
    }
    block.table(&table);
    answers(s, &mut block);
    comments(s, &mut block);
    block
}

/// The external reviewers and their verdicts.
fn answers(s: &Source<'_>, block: &mut Block) {
    let mut table = Table::new(&["Tool", "Role", "Verdict", "Completed"]).caption("Reviews by other tools:");
    for note in s.system.stated().review_note().iter().filter(|n| n.prompt.as_deref() != Some(OPTIONS)) {
        table.row(vec![
            note.cli.as_deref().map_or(String::new(), markdown),
            note.role.map_or_else(String::new, |r| in_prose(r.word())),
            note.verdict.map_or_else(|| "none".to_owned(), |v| in_prose(v.word())),
            note.ended.as_ref().map_or_else(String::new, ToString::to_string),
        ]);
    }
    block.table(&table);
}

/// The comments that were not rejected.
fn comments(s: &Source<'_>, block: &mut Block) {
    let head = ["Comment", "Tool", "About", "Impact", "Suggested fix", "Accepted"];
    let mut points = Table::new(&head).caption("Review comments:");
    for note in s.system.stated().review_note().iter().filter(|n| n.prompt.as_deref() != Some(OPTIONS)) {
        for p in note.points.elements().filter(|p| p.accepted != Some(false)) {
            let severity = p.severity.map_or_else(String::new, |s| format!("**{}** ", s.word()));
            points.row(vec![
                format!("{severity}{}", p.text.as_deref().map_or(String::new(), markdown)),
                note.cli.as_deref().map_or(String::new(), markdown),
                p.path.as_ref().map(|x| code(x)).or_else(|| p.place.as_deref().map(code)).unwrap_or_default(),
                p.impact.as_deref().map_or(String::new(), markdown),
                p.fix.as_deref().map_or(String::new(), markdown),
                if p.accepted == Some(true) { "yes" } else { "pending" }.to_owned(),
            ]);
        }
    }
    block.table(&points);
}
