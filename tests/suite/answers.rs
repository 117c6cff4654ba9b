//! Pins the numbers and findings of many briefs in `tests/data/answers`, so that a diff shows which of them a commit changes.
//!
//! Each value and each finding has a line. Inputs and fixes would make the file several times as large, so a checksum for each
//! number and rule covers them.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use dsbench::numbers::Figure;
use dsbench::rules::Finding;

use crate::support::checked::{BRIEFS, Checked};
use crate::support::expected::assert_folder;

/// Lines for one number or rule of one brief. The checksum also covers those beyond.
const MAX_LINES: usize = 40;

/// One value of a number, or one finding.
struct Answer {
    line: String,
    /// The text that the checksum covers.
    details: String,
}

fn number(figure: &Figure) -> Answer {
    let (key, value) = (figure.key(), figure.shown());
    let remark = figure.remark.as_ref().map_or(String::new(), |remark| format!(" ({remark})"));
    let inputs = figure.trace.inputs.iter().map(|i| format!("{}={} {}", i.at, i.shown, i.origin.word()));
    Answer {
        line: format!("{key} = {value}{remark}"),
        details: format!("{key} {value} {:?} {}", figure.remark, inputs.collect::<Vec<_>>().join(" ")),
    }
}

fn finding(finding: &Finding, waived: bool) -> Answer {
    let (key, severity, text) = (finding.key(), finding.severity.word(), finding.text.as_str());
    // Thousands of messages start with the field that their key names.
    let short = key.split_once('/').and_then(|(_, field)| text.strip_prefix(field)?.strip_prefix(' '));
    let fixes: Vec<String> = finding.fixes.iter().map(|fix| format!("{} {:?}", fix.text, fix.edits)).collect();
    Answer {
        line: format!("{key} {severity}{}: {}", if waived { ", waived" } else { "" }, short.unwrap_or(text)),
        details: format!("{key} {severity} {text} {fixes:?} {:?}", finding.rests_on()),
    }
}

/// The answers of a brief by the id of their number or rule.
fn answers(Checked { figures, report, .. }: &Checked) -> BTreeMap<&'static str, Vec<Answer>> {
    let numbers = figures.iter().map(|f| (f.id, number(f)));
    let open = report.open.iter().map(|f| (f.rule.id, finding(f, false)));
    let waived = report.waived.iter().map(|(f, _)| (f.rule.id, finding(f, true)));
    let mut by_id: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (id, answer) in numbers.chain(open).chain(waived) {
        by_id.entry(id).or_default().push(answer);
    }
    by_id
}

/// FNV-1a, which is the same on every machine and with every compiler.
fn checksum(answers: &[Answer]) -> u16 {
    let bytes = answers.iter().flat_map(|answer| answer.details.bytes());
    let hash = bytes.fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    (hash ^ (hash >> 16)) as u16
}

#[test]
fn every_number_and_rule_answers_as_before() {
    let file = |checked: &Checked| {
        let mut text = String::new();
        for (id, answers) in answers(checked) {
            for answer in answers.iter().take(MAX_LINES) {
                writeln!(text, "{}", answer.line).unwrap();
            }
            if answers.len() > MAX_LINES {
                writeln!(text, "{id} and {} more", answers.len() - MAX_LINES).unwrap();
            }
            writeln!(text, "{id} checksum {:04x}", checksum(&answers)).unwrap();
        }
        (format!("{}.txt", checked.name), text)
    };
    assert_folder("tests/data/answers", BRIEFS.iter().map(file).collect());
}
