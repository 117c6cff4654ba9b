//! The numbered risks. Each appears once: the blocks that a file has decide where.

use std::ops::Range;

use super::risk_item::{has_steps, item};
use super::verdict::verdict;
use super::{Page, paragraphs};
use crate::collect::CollectVec;
use crate::documents::decision::prose::{capital, count};
use crate::documents::export::blocks::stated;
use crate::text::{agree, noun};

/// The risks of the first screen, and the most if their author has ranked them.
const FIRST: usize = 5;
const RANKED: usize = 10;
/// The risks that show their counterexample.
const TOLD: usize = 2;

/// The number of the risks of the author.
fn own(p: &Page<'_>) -> usize {
    p.entries().iter().filter(|entry| entry.own.is_some()).count()
}

/// The risks of the author that a block `risks` lists, where a file has one.
fn in_register(p: &Page<'_>) -> Range<usize> {
    let all = p.entries().len();
    let brief = p.system().written();
    let has_list = ["status", "failure-modes", "calculated-risks"].iter().any(|block| p.places(block));
    if !p.places("risks") || brief.ranks_risks() && has_list {
        all..all
    } else if brief.ranks_risks() {
        0..own(p)
    } else {
        all - own(p)..all
    }
}

/// The end of the risks that the other blocks share.
fn end(p: &Page<'_>) -> usize {
    if p.system().written().ranks_risks() { p.entries().len() } else { in_register(p).start }
}

/// The risks that `status` lists.
fn in_status(p: &Page<'_>) -> Range<usize> {
    let all = end(p);
    let first = usize::from(p.places("worst-problem"));
    let brief = p.system().written();
    let most = if brief.ranks_risks() { own(p).clamp(FIRST, RANKED) } else { FIRST };
    let end = if !p.places("status") || p.places("calculated-risks") {
        first
    } else if p.places("failure-modes") && all > most + 1 {
        // A single risk takes no more room than its count.
        most
    } else {
        all
    };
    first.min(all)..end.min(all)
}

pub(in crate::documents::export) fn status(p: &Page<'_>) -> String {
    let listed = in_status(p);
    let later = end(p) - listed.end;
    let mut more = String::new();
    if later > 0 && !listed.is_empty() {
        let follow = agree(later, "follows", "follow");
        more =
            format!("{} more {} {follow} below, under \"Risks\".", capital(&count(later as u64)), noun(later, "risk"));
    }
    paragraphs([verdict(p), list(p, listed), more])
}

pub(in crate::documents::export) fn worst(p: &Page<'_>) -> String {
    list(p, 0..end(p).min(1))
}

/// The risks that no earlier block lists.
pub(in crate::documents::export) fn further(p: &Page<'_>) -> String {
    list(p, in_status(p).end..end(p))
}

pub(super) fn register(p: &Page<'_>) -> String {
    list(p, in_register(p))
}

fn list(p: &Page<'_>, places: Range<usize>) -> String {
    let entries = p.entries();
    let told = entries.iter().filter(|entry| has_steps(p, entry)).map(|entry| entry.number).take(TOLD).collect_vec();
    let mut items = Vec::new();
    for entry in &entries[places.clone()] {
        let number = format!("{}. ", entry.number);
        let indent = format!("\n{}", " ".repeat(number.len()));
        let body = item(p, entry, told.contains(&entry.number));
        items.push(number + &body.trim_end().replace('\n', &indent).replace(&format!("{indent}\n"), "\n\n"));
    }
    let text = items.join("\n\n");
    // Code in one text of the author can pair with that of the next, so the whole is made safe again.
    if entries[places].iter().any(|entry| entry.own.is_some()) { stated("", &text) } else { text }
}
