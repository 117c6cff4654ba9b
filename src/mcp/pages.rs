//! The reference pages as resources.

use crate::evaluation::reference::{PAGES, Page, page};

const PREFIX: &str = "dsbench://reference/";

/// The required reading of an architect, in its order, each with its use.
const FIRST: [(&str, &str); 3] = [
    ("compact-mcp-list", "Read first: which MCP tool answers which question of an architect."),
    ("mcps-by-category/web-research", "Read before you cite the web: how to check a claim."),
    ("mcp-deep-dives/sourcegraph", "Read when code in several repositories matters."),
];

/// All pages, the required ones first and with their use.
pub(super) fn all() -> impl Iterator<Item = (&'static Page, Option<&'static str>)> {
    let first = FIRST.into_iter().filter_map(|(path, purpose)| Some((page(path)?, Some(purpose))));
    first.chain(PAGES.iter().filter(|page| FIRST.iter().all(|(path, _)| *path != page.path)).map(|page| (page, None)))
}

pub(super) fn uri(page: &Page) -> String {
    format!("{PREFIX}{}", page.path)
}

pub(super) fn at(uri: &str) -> Option<&'static Page> {
    page(uri.strip_prefix(PREFIX)?)
}
