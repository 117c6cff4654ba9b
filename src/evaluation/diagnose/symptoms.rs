//! Finds the trees to open from a symptom keyword, the name of a tree, or free text.

use std::sync::LazyLock;

use indexmap::IndexSet;

use super::commands::product;
use super::record::Tree;
use super::table::TREES;
use crate::collect::CollectVec;
use crate::model::brief::Symptom;
use crate::order::Order;

/// A tree by id or name.
pub fn tree(name: &str) -> Option<&'static Tree> {
    let name = name.trim().replace('_', "-");
    TREES.iter().copied().find(|t| t.id == name || t.slug.eq_ignore_ascii_case(&name))
}

/// The trees that a symptom of a brief opens.
pub fn trees_of(symptom: Symptom) -> impl Iterator<Item = &'static Tree> {
    TREES.iter().copied().filter(move |t| t.symptoms.contains(&symptom))
}

/// The trees that match a text, best first. A symptom or tree name matches exactly; otherwise every tree with at least
/// two thirds of the best keyword score matches.
pub fn find(text: &str) -> Vec<&'static Tree> {
    let text = text.trim();
    if let Some(tree) = tree(text) {
        return vec![tree];
    }
    if let Ok(symptom) = text.to_ascii_lowercase().replace('-', "_").parse::<Symptom>() {
        return trees_of(symptom).collect_vec();
    }
    // A misspelt id must not be matched as free text.
    if is_like_an_id(text) {
        return Vec::new();
    }
    let words: Vec<String> = keywords(&rewrite_phrases(text)).collect_vec();
    let mut hits: Vec<(usize, &'static Tree)> = TREES.iter().map(|t| (score(t, &words), *t)).collect_vec();
    hits.order_by_key(|(n, _)| std::cmp::Reverse(*n));
    let best = hits[0].0;
    hits.into_iter().filter(|(n, _)| *n >= 2 && n * 3 >= best * 2).map(|(_, t)| t).collect_vec()
}

/// Whether a text is a single word of lower-case parts, as ids are.
pub(crate) fn is_like_an_id(text: &str) -> bool {
    text.trim_end_matches('.').contains(['_', '-', '.']) && !text.contains(char::is_whitespace)
}

/// Whether a text is the id of a tree or of a symptom.
pub(crate) fn is_id(text: &str) -> bool {
    tree(text).is_some() || text.trim().to_ascii_lowercase().replace('-', "_").parse::<Symptom>().is_ok()
}

/// The starts of the words that describe any outage.
const VAGUE: [&str; 12] =
    ["fail", "error", "request", "slow", "down", "high", "service", "site", "client", "load", "time", "roll"];

/// How well a text fits a tree: 2 for each telling word. The name of a product does not say how it fails.
pub(super) fn fit(tree: &Tree, text: &str) -> usize {
    let is_vague = |word: &str| word != "failover" && VAGUE.iter().any(|start| word.starts_with(start));
    let text = rewrite_phrases(text);
    let words: IndexSet<String> = keywords(&text).filter(|word| !is_vague(word) && product(word).is_none()).collect();
    score(tree, &Vec::from_iter(words))
}

/// Two points for each keyword of the tree, and one for each word from its symptoms.
fn score(tree: &Tree, words: &[String]) -> usize {
    let says = |text: &str, word: &String| keywords(text).any(|w| w == *word);
    let one = |word: &String| {
        if says(tree.words, word) { 2 } else { usize::from(tree.looks.iter().any(|l| says(l, word))) }
    };
    words.iter().map(one).sum()
}

/// Rewrites phrases whose single words would mislead: `no primary` must not match the tree for two primaries.
fn rewrite_phrases(text: &str) -> String {
    const LEADERS: [&str; 6] = ["leader", "leaders", "primary", "primaries", "master", "masters"];
    let lower = text.to_lowercase().replace("fail over", "failover").replace("failed over", "failover");
    let words: Vec<&str> = lower.split_whitespace().collect_vec();
    let mut out: Vec<&str> = Vec::new();
    for word in words {
        let plain = word.trim_matches(|c: char| !c.is_alphanumeric());
        match out.last() {
            Some(&("no" | "without" | "missing")) if LEADERS.contains(&plain) => out.push("leaderless"),
            // An event that did not happen is not a symptom.
            Some(&("no" | "without" | "missing")) if matches!(plain, "failover" | "node") => {}
            _ => out.push(word),
        }
    }
    out.join(" ")
}

/// Stop words.
const COMMON: &str = "the and for with are has not although its that than then they them all from while only other others some \
                      but this same each does can out was were had been who whom when after before into over more most far \
                      few without itself depending which about their normal one two";

/// The words of a text without stop words, in lower case and roughly stemmed.
pub(super) fn keywords(text: &str) -> impl Iterator<Item = String> {
    static STOP_WORDS: LazyLock<foldhash::HashSet<&str>> = LazyLock::new(|| COMMON.split_whitespace().collect());
    text.split(|c: char| !c.is_alphanumeric())
        .map(str::to_lowercase)
        .filter(|w| w.len() > 2 && !STOP_WORDS.contains(w.as_str()))
        .map(|mut w| {
            if w.len() > 3 && w.ends_with('s') && !w.ends_with("ss") {
                w.pop();
            }
            // `retrying` and `retried` are `retry`.
            for (end, stem) in [("ying", "y"), ("ied", "y"), ("ie", "y")] {
                if let Some(start) = w.strip_suffix(end).filter(|start| start.len() > 2) {
                    w = format!("{start}{stem}");
                    break;
                }
            }
            w
        })
}
