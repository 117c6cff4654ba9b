//! The opening page, which `decision` writes.

use super::Page;
use crate::documents::decision;

/// The text above the five sections.
pub fn opening(p: &Page<'_>) -> String {
    let page = decision::opening(p.argument, p.source, p.record);
    let page = page.trim_end();
    let Some(note) = super::incident::note(p) else { return page.to_owned() };
    let (title, review) = page.split_once("\n\n").unwrap_or((page, ""));
    // An incident without a design has nothing to review.
    if p.system().stated().call().is_empty() && p.draft() {
        return format!("{title}\n\n{note}\n\n*The evidence is in {}.*", p.link(""));
    }
    format!("{title}\n\n{note}\n\n{review}")
}
