//! The Reference screen: listing, opening and marking pages.

pub mod pages;

use super::dialog::{Dialog, Pager};
use super::lists::matches;
use super::{Action, Effect, Session};
use crate::collect::CollectVec;

impl Session {
    /// The pages that match the filter.
    pub fn pages_shown(&self) -> Vec<&pages::Page> {
        let filter = &self.reference.filter;
        self.pages
            .iter()
            .filter(|p| filter.is_empty() || matches(filter, &[p.page.path, &p.title(), p.shelf()]))
            .collect_vec()
    }

    pub(super) fn reference_on(&mut self, action: Action) -> Vec<Effect> {
        if !matches!(action, Action::Accept | Action::MarkRead) {
            return Vec::new();
        }
        let Some(name) = self.pages_shown().get(self.reference.cursor).map(|p| p.page.path) else { return Vec::new() };
        if action == Action::Accept { self.open_page(name) } else { self.mark_read(name) }
    }

    /// Opens a page over the screen; it then counts as read.
    pub(super) fn open_page(&mut self, name: &str) -> Vec<Effect> {
        let Some(found) = self.pages.iter().find(|p| p.page.path == name).copied() else { return Vec::new() };
        self.dialogs.push(Dialog::Pager(Pager { title: found.title(), text: found.page.read() }));
        if found.unread { self.mark_read(name) } else { Vec::new() }
    }

    pub(super) fn mark_read(&mut self, name: &str) -> Vec<Effect> {
        match self.pages.iter_mut().find(|p| p.page.path == name && p.unread) {
            Some(page) => {
                page.unread = false;
                vec![Effect::MarkRead(name.to_owned())]
            }
            None => Vec::new(),
        }
    }
}
