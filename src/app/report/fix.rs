//! The report of `fix`: the applied fixes and their effect.

use serde::Serialize;

use super::difference::Difference;
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::assessment::fixing::{self, Fixed, Which};
use crate::evaluation::rules::{self, Rule};
use crate::model::brief::{Brief, Date, Edit};

/// The fixes of one rule, or else all harmless ones, and the edits that apply them to the file.
pub(crate) fn plan(brief: &Brief, only: Option<&'static Rule>, today: Option<Date>) -> (Fixed, Vec<Edit>) {
    let before = assessment::of(brief, today);
    let rule = only.map(|rule| rules::reporting(rule, &before.system(), &before.figures, &before.keys).id);
    let fixed = fixing::fixed(before, rule.map_or(Which::Harmless, Which::Rule), today);
    let mut edits = fixed.edits();
    edits.extend(fixing::notes_replaced(brief, &edits));
    (fixed, edits)
}

/// The rules whose fixes are applied only on request; empty if one was requested.
pub(crate) fn not_applied(fixed: &Fixed, only: Option<&Rule>) -> Vec<&'static str> {
    if only.is_some() { Vec::new() } else { fixing::left(&fixed.after) }
}

#[derive(Serialize)]
pub(crate) struct FixReport<'a> {
    schema: &'static str,
    file: &'a str,
    written: bool,
    fixes: Vec<AppliedFix<'a>>,
    not_applied: Vec<&'static str>,
    #[serde(flatten)]
    difference: Difference,
}

#[derive(Serialize)]
struct AppliedFix<'a> {
    key: &'a str,
    rule: &'a str,
    text: &'a str,
    edits: &'a [Edit],
}

pub(crate) fn report<'a>(file: &'a str, fixed: &'a Fixed, only: Option<&Rule>, dry_run: bool) -> FixReport<'a> {
    let fixes = fixed.made.iter().flat_map(|batch| &batch.fixes);
    let fixes =
        fixes.map(|(key, text, edits)| AppliedFix { key, rule: key.split('/').next().unwrap_or(key), text, edits });
    FixReport {
        schema: "dsbench/fix/1",
        file,
        written: !fixed.made.is_empty() && !dry_run,
        fixes: fixes.collect_vec(),
        not_applied: not_applied(fixed, only),
        difference: Difference::new(&assessment::difference(&fixed.before, &fixed.after)),
    }
}
