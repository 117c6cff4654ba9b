//! The number of promises in each state, and the sentence that all outputs print for them.

use super::{Promise, State};
use crate::collect::CollectVec;
use crate::evaluation::rules::Counts;
use crate::text::{agree, count};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize)]
pub(crate) struct Tally {
    pub kept: usize,
    pub broken: usize,
    pub open: usize,
    pub not_checked: usize,
}

impl Tally {
    pub fn new<'a>(promises: impl IntoIterator<Item = &'a Promise>) -> Self {
        let mut tally = Self::default();
        for promise in promises {
            *match promise.state {
                State::Kept => &mut tally.kept,
                State::Broken => &mut tally.broken,
                State::Open => &mut tally.open,
                State::NotChecked => &mut tally.not_checked,
            } += 1;
        }
        tally
    }

    pub fn total(self) -> usize {
        self.kept + self.broken + self.open + self.not_checked
    }

    /// Whether the design may be shown as sound: it makes promises, keeps all of them, and has no problem besides.
    pub fn is_green(self, findings: &Counts) -> bool {
        self.kept > 0 && self.kept == self.total() && findings.errors + findings.warnings + findings.open_points == 0
    }

    /// "1 of 8 promises is broken, 1 is open, 1 is not checked."
    pub fn sentence(self) -> String {
        let states = [(self.broken, State::Broken), (self.open, State::Open), (self.not_checked, State::NotChecked)];
        let mut parts = states
            .into_iter()
            .filter(|(n, _)| *n > 0)
            .map(|(n, state)| (n, format!("{} {}", agree(n, "is", "are"), state.words())));
        match (parts.next(), self.total()) {
            (None, 0) => "No promise is stated.".to_owned(),
            (None, 1) => "The only promise is kept.".to_owned(),
            (None, 2) => "Both promises are kept.".to_owned(),
            (None, all) => format!("All {all} promises are kept."),
            (Some((_, state)), 1) => format!("The only promise {state}."),
            (Some((n, state)), all) => {
                let others = parts.map(|(n, state)| format!(", {n} {state}")).collect_vec().concat();
                format!("{n} of {} {state}{others}.", count(all, "promise"))
            }
        }
    }

    /// The verdict on a design: its findings, then its promises. `unlisted` follows the findings.
    pub fn verdict(self, findings: &Counts, unlisted: &str) -> String {
        let all = [(findings.errors, "error"), (findings.warnings, "warning"), (findings.open_points, "open point")];
        let some: Vec<String> = all.into_iter().filter(|(n, _)| *n > 0).map(|(n, word)| count(n, word)).collect_vec();
        let problems = match some.join(", ") {
            _ if self.is_green(findings) => "no problems found".to_owned(),
            text if text.is_empty() => "no findings".to_owned(),
            text if findings.errors == 0 => format!("no errors, {text}"),
            text => text,
        };
        format!("{problems}{unlisted}. {}", self.sentence())
    }
}
