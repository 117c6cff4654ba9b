//! Selects the open steps to ask together, in path order. No step may depend on another in its batch, because its
//! options and recommendation would be out of date.

use std::collections::BTreeSet;

use crate::collect::CollectVec;
use crate::released::questions::{
    condition::{Expr, Pattern, Segment, parsed, pattern},
    facts::Known,
    flow::Route,
    names::Names,
    step::Step,
};

/// The next steps to ask together; 1 to 4, empty when nothing is open.
pub fn batch<'a>(known: &Known, route: &'a Route, limit: usize) -> Vec<&'a Step> {
    let mut out: Vec<&Step> = Vec::new();
    let mut written: Vec<Vec<String>> = Vec::new();
    let mut texts: BTreeSet<String> = BTreeSet::new();
    for step in route.open() {
        if out.len() == limit.clamp(1, 4) {
            break;
        }
        let reads = reads(known, step);
        // The designs follow from all other answers.
        let is_design = step.question.offers_designs();
        if is_design && !out.is_empty() || reads.iter().any(|r| written.iter().any(|w| overlap(r, w))) {
            break;
        }
        // Answers are keyed by question text, so texts must be unique.
        if !texts.insert(step.text(known.brief)) {
            continue;
        }
        written.extend(writes(known, step));
        out.push(step);
        // These answers decide which entities there are.
        if is_design
            || step.question.asked_when == crate::released::questions::table::ABOUT_A_CHANGE
            || matches!(step.question.other.parses, "services" | "requests" | "clients")
        {
            break;
        }
    }
    out
}

/// Paths a step's options may write, as segments with `*`.
fn writes(known: &Known, step: &Step) -> Vec<Vec<String>> {
    let all = step.question.options.iter().flat_map(|o| o.writes).map(|w| w.path);
    all.chain(step.question.other.writes.iter().copied())
        .map(|p| segments(known, &step.names, &pattern(p)))
        .collect_vec()
}

/// Paths the asking of a step depends on.
fn reads(known: &Known, step: &Step) -> Vec<Vec<String>> {
    let q = step.question;
    let mut texts = vec![q.asked_when];
    texts.extend(q.recommend.iter().filter_map(|r| r.when));
    for set in q.sets {
        texts.extend(set.when);
        texts.extend(set.recommend.iter().filter_map(|r| r.when));
    }
    let patterns = texts.into_iter().filter_map(parsed).flat_map(Expr::patterns);
    patterns.map(|p| segments(known, &step.names, p)).collect_vec()
}

fn segments(known: &Known, names: &Names, pattern: &Pattern) -> Vec<String> {
    let one = |s: &Segment| match s {
        Segment::Word(word) if word.contains('{') => names.fill(known.brief, word),
        Segment::Word(word) => word.clone(),
        Segment::Star => "*".into(),
        Segment::Name(name) => match names.lookup(known.brief, name).as_slice() {
            [only] => only.clone(),
            _ => "*".into(),
        },
    };
    pattern.0.iter().map(one).collect_vec()
}

/// One path is, or lies below, the other.
fn overlap(a: &[String], b: &[String]) -> bool {
    a.iter().zip(b).all(|(x, y)| x == y || x == "*" || y == "*")
}
