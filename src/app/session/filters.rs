//! Filters: `/` narrows the focused list, or finds text in a page. Enter keeps the filter, Esc clears it.

use super::dialog::{Dialog, Entry, Pick, Purpose};
use super::export::panel::Panel;
use super::lists::{matches, moved};
use super::{Screen, Session};
use crate::collect::CollectVec;

impl Entry {
    /// Whether a filter is being typed: then the list below it stays in sight.
    pub fn filters(&self) -> bool {
        self.purpose == Purpose::Filter
    }
}

impl Dialog {
    /// The highlighted row, among all rows, of a list that [`Session::rows_over`] filters.
    pub(super) fn row(&mut self) -> Option<&mut usize> {
        match self {
            Dialog::Pick(Pick { cursor, .. })
            | Dialog::Answers { cursor }
            | Dialog::History { cursor }
            | Dialog::Explored { cursor } => Some(cursor),
            _ => None,
        }
    }
}

/// The cursor moved among the rows that are shown.
pub(super) fn move_among(shown: &[usize], cursor: usize, by: isize) -> usize {
    let at = shown.iter().position(|i| *i == cursor);
    match at {
        Some(at) => shown.get(moved(at, by, shown.len())).copied().unwrap_or(cursor),
        // Nothing is chosen yet.
        None if by > 0 => shown.first().copied().unwrap_or(cursor),
        None => shown.last().copied().unwrap_or(cursor),
    }
}

impl Session {
    /// The list or page that lies over the screen, below a filter that is being typed.
    pub fn over(&self) -> Option<&Dialog> {
        self.dialogs.iter().rfind(|d| !matches!(d, Dialog::Entry(e) if e.filters()))
    }

    /// The filter of the focused list or page, if there is one.
    pub fn filter(&self) -> Option<&String> {
        match (self.over(), self.screen) {
            (Some(Dialog::Entry(_) | Dialog::Confirm(_) | Dialog::Palette { .. }), _)
            | (None, Screen::Guide | Screen::Flows) => None,
            (Some(_), _) => Some(&self.over_filter),
            (None, Screen::Start) => Some(&self.start.filter),
            (None, Screen::Overview | Screen::Simulate) => Some(&self.overview.filter),
            (None, Screen::Workbench) => Some(&self.outline.filter),
            (None, Screen::Numbers) if self.charts.open => Some(&self.charts.list.filter),
            (None, Screen::Numbers) => Some(&self.numbers.filter),
            (None, Screen::Findings) => Some(&self.findings.filter),
            (None, Screen::Lab) => Some(&self.lab.filter),
            (None, Screen::Reference) => Some(&self.reference.filter),
            (None, Screen::Brief) => Some(&self.paper_filter),
            (None, Screen::Review) => Some(&self.review.filter),
            (None, Screen::Diagnose) => Some(&self.diagnose.filter),
        }
    }

    /// Sets the filter, and moves the cursor to the first match.
    pub(super) fn set_filter(&mut self, text: String) {
        if self.filter().is_none_or(|now| *now == text) {
            return;
        }
        if self.over().is_some() {
            self.over_filter = text;
            let first = self.rows_over().first().copied().unwrap_or(0);
            let over = self.dialogs.iter_mut().rfind(|d| !matches!(d, Dialog::Entry(e) if e.filters()));
            match over {
                Some(Dialog::Compare { top, .. } | Dialog::Export(Panel { top, .. })) => *top = 0,
                over => over.and_then(Dialog::row).into_iter().for_each(|cursor| *cursor = first),
            }
            return;
        }
        match self.screen {
            Screen::Start => {
                self.start.filter = text;
                self.start.cursor = self.start.shown().first().copied().unwrap_or(0);
            }
            Screen::Overview | Screen::Simulate => {
                self.overview.set_filter(text);
                self.map_find();
            }
            Screen::Workbench => {
                self.outline.filter = text;
                self.outline.cursor = 0;
                self.outline.rebuild(self.doc.brief());
                self.outline.cursor = self.outline.first_match();
            }
            Screen::Findings => {
                self.findings.filter = text;
                self.list_findings();
                self.findings.cursor = self.findings.first();
            }
            Screen::Lab => {
                self.lab.filter = text;
                self.refresh_lab();
            }
            Screen::Brief => self.paper_filter = text,
            Screen::Review => (self.review.filter, self.review.cursor) = (text, 0),
            Screen::Diagnose => (self.diagnose.filter, self.diagnose.cursor) = (text, 0),
            _ => {
                if let Some((list, _)) = self.list_mut() {
                    (list.filter, list.cursor) = (text, 0);
                }
            }
        }
    }

    /// The indices of the rows of the top dialog that match its filter.
    pub fn rows_over(&self) -> Vec<usize> {
        let filter = &self.over_filter;
        let fit = |texts: Vec<String>| {
            let fits = |text: &String| matches(filter, &[text]);
            texts.iter().enumerate().filter(|(_, text)| fits(text)).map(|(i, _)| i).collect_vec()
        };
        match self.over() {
            Some(Dialog::Pick(pick)) => {
                fit(pick.items.iter().map(|(label, what)| format!("{label} {what}")).collect_vec())
            }
            Some(Dialog::Answers { .. }) if filter.is_empty() => (0..self.guide.steps.len()).collect_vec(),
            Some(Dialog::Answers { .. }) => {
                let all = self.guide.steps.iter().zip(self.guide.rows());
                fit(all
                    .map(|(stop, row)| format!("{} {} {} {}", stop.header, stop.about, row.value, row.question))
                    .collect_vec())
            }
            Some(Dialog::History { .. }) => {
                let first = "initial state".to_owned();
                fit(std::iter::once(first).chain(self.doc.changes().into_iter().map(str::to_owned)).collect_vec())
            }
            Some(Dialog::Explored { .. }) => {
                let job = self.lab.job.iter();
                fit(job.flat_map(|job| job.rows().into_iter().map(|point| job.words(point).0)).collect_vec())
            }
            _ => Vec::new(),
        }
    }

    /// Opens the filter of the focused list.
    pub(super) fn ask_filter(&mut self) {
        if self.screen == Screen::Guide && self.dialogs.is_empty() {
            // In the Guide, the filter searches the list of questions.
            self.open_answers();
            self.over_filter.clear();
        }
        // The field also opens where there is nothing to search, so that the next letters do not run as commands.
        let draft = self.filter().cloned().unwrap_or_default();
        let hint = "Words that must occur".to_owned();
        let entry = self.entry("Filter".into(), hint, draft, Purpose::Filter);
        self.dialogs.push(Dialog::Entry(entry));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cursor_skips_what_the_filter_hides() {
        assert_eq!(move_among(&[1, 4, 7], 4, 1), 7);
        assert_eq!(move_among(&[1, 4, 7], 4, -5), 1);
        assert_eq!(move_among(&[1, 4, 7], 9, 1), 1, "nothing was chosen");
        assert_eq!(move_among(&[], 3, 1), 3);
    }
}
