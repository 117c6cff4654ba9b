//! The report of `reference`: one page with its text, or a list of pages.

use serde::Serialize;

use crate::collect::CollectVec;
use crate::evaluation::reference::{PAGES, Page, page};

#[derive(Serialize)]
pub(crate) struct ReferenceReport {
    schema: &'static str,
    pub pages: Vec<PageEntry>,
}

#[derive(Serialize)]
pub(crate) struct PageEntry {
    pub name: &'static str,
    pub folder: &'static str,
    pub title: &'static str,
    pub text: Option<String>,
}

/// `name` selects a page or a folder; the list is empty if it matches neither.
pub(crate) fn report(name: Option<&str>) -> ReferenceReport {
    let entry = |p: &Page, text| PageEntry { name: p.name(), folder: p.kind(), title: p.title(), text };
    let in_folder = |p: &&Page| name.is_none_or(|name| p.kind().eq_ignore_ascii_case(name));
    let pages = match name.and_then(page) {
        Some(page) => vec![entry(page, Some(page.read()))],
        None => PAGES.iter().filter(in_folder).map(|page| entry(page, None)).collect_vec(),
    };
    ReferenceReport { schema: "dsbench/reference/1", pages }
}
