//! The pages on screen: the must-read documents first, then every page of the reference, shelf by shelf.

use crate::collect::CollectVec;
use crate::evaluation::reference::{self, PAGES};

/// The required reading, in order, as positions in `PAGES`.
const MUST_READ: [usize; 3] =
    [position("compact-mcp-list"), position("mcps-by-category/web-research"), position("mcp-deep-dives/sourcegraph")];

/// Found by the compiler, because a search at start-up would load the memory of every page.
const fn position(path: &str) -> usize {
    let mut i = 0;
    while !PAGES[i].path.as_bytes().eq_ignore_ascii_case(path.as_bytes()) {
        i += 1;
    }
    i
}

/// A page in the list. Its title is built on demand.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Page {
    pub page: &'static reference::Page,
    must: bool,
    pub unread: bool,
}

impl Page {
    pub fn title(&self) -> String {
        match self.page.kind() {
            "" => self.page.title().to_owned(),
            _ if self.must => self.page.title().to_owned(),
            _ => format!("{} {}", self.page.name(), self.page.title()),
        }
    }

    /// `must read`, `rules`, `numbers`, `keys` ...
    pub fn shelf(&self) -> &'static str {
        match self.page.kind() {
            _ if self.must => "must read",
            "" => "general",
            "trees" => "diagnosis",
            other => other,
        }
    }
}

/// Every page; those in `read` no longer carry the unread mark. Only must-read pages are ever unread.
pub fn all(read: &[String]) -> Vec<Page> {
    let must = MUST_READ.iter().map(|i| &PAGES[*i]);
    let must = must.map(|page| Page { page, must: true, unread: !read.iter().any(|r| r == page.path) });
    let rest = PAGES.iter().enumerate().filter(|(i, _)| !MUST_READ.contains(i)).map(|(_, page)| page);
    must.chain(rest.map(|page| Page { page, must: false, unread: false })).collect_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn must_read_pages_come_first_and_lose_their_mark_when_read() {
        let pages = all(&[]);
        assert_eq!(pages.iter().filter(|p| p.unread).count(), MUST_READ.len());
        assert!(pages[..MUST_READ.len()].iter().all(|p| p.unread && p.shelf() == "must read"));
        let read: Vec<String> = pages.iter().map(|p| p.page.path.to_owned()).collect();
        assert!(all(&read).iter().all(|p| !p.unread));
        assert_eq!(pages.len(), PAGES.len());
    }
}
