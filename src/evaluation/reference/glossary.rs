//! The words of dsbench itself: the sections of `reference/glossary.md`.

use super::terms::normal;
use super::{PAGES, page};

/// The heading of each entry, which lists its names: `Waiver, waive`.
fn headings() -> impl Iterator<Item = &'static str> {
    page("glossary").into_iter().flat_map(|page| page.text.lines()).filter_map(|line| line.strip_prefix("## "))
}

pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    headings().flat_map(|heading| heading.split(", "))
}

/// The entry for a word or its plural, as Markdown.
pub(crate) fn definition(word: &str) -> Option<String> {
    let word = normal(word);
    // `rules` and `patterns` ask for the list of those pages.
    if PAGES.iter().any(|page| page.kind() == word) {
        return None;
    }
    let is_meant = |name: &str| matches!(word.strip_prefix(&normal(name)), Some("" | "s" | "es"));
    let heading = headings().find(|heading| heading.split(", ").any(is_meant))?;
    let text = page("glossary")?.section(heading)?;
    // A link leads nowhere in a terminal.
    let Some((meaning, link)) = text.rsplit_once("See [") else { return Some(format!("# {heading}\n\n{text}")) };
    let (manual, _) = link.split_once(']')?;
    Some(format!("# {heading}\n\n{}\n\nMore: `dsbench reference {manual}`", meaning.trim_end()))
}
