//! The Numbers screen: the table of numbers, their charts and their most influential inputs.

pub mod charts;
mod influence;

use super::dialog::{Dialog, Pager};
use super::lists::matches;
use super::{Action, Effect, Session};
use crate::collect::CollectVec;
use crate::evaluation::numbers::{Figure, NUMBERS, by_distance};
use crate::order::Order;

impl Session {
    /// The numbers shown, in order.
    pub fn numbers_shown(&self) -> Vec<&Figure> {
        let list = &self.numbers;
        let fits = |f: &&Figure| {
            list.filter.is_empty() || {
                let name = crate::evaluation::numbers::number(f.id).map_or("", |n| n.name);
                matches(&list.filter, &[f.id, f.label, name, &f.at.to_string()])
            }
        };
        let mut rows: Vec<&Figure> = self.facts.figures.iter().filter(fits).collect_vec();
        if list.sorted {
            rows.order_by(|a, b| by_distance(a, b));
            return rows;
        }
        // Figures of one number are adjacent, so only these runs need sorting.
        let mut groups: Vec<&str> = Vec::new();
        for number in NUMBERS {
            if !groups.contains(&number.group) {
                groups.push(number.group);
            }
        }
        let place =
            |id: &str| crate::evaluation::numbers::number(id).and_then(|n| groups.iter().position(|g| *g == n.group));
        let mut runs: Vec<&[&Figure]> = rows.chunk_by(|a, b| a.id == b.id).collect_vec();
        runs.order_by_cached_key(|run| place(run[0].id));
        runs.concat()
    }

    /// The heading of each group of the numbers shown, with its first row; none where they are ordered by distance.
    pub fn number_groups(&self, shown: &[&Figure]) -> Vec<(usize, &'static str)> {
        let mut out: Vec<(usize, &'static str)> = Vec::new();
        if self.numbers.sorted {
            return out;
        }
        for (i, figure) in shown.iter().enumerate() {
            if i > 0 && shown[i - 1].id == figure.id {
                continue;
            }
            let group = crate::evaluation::numbers::number(figure.id).map_or("", |n| n.group);
            if out.last().is_none_or(|(_, last)| *last != group) {
                out.push((i, group));
            }
        }
        out
    }

    /// The figures that matter most: targets missed first, then those nearest to their target. One that only repeats
    /// defaults says nothing about this system.
    pub fn numbers_that_matter(&self, most: usize) -> Vec<&Figure> {
        let has_target = self.facts.figures.iter().filter(|f| f.target.is_some());
        let mut rows: Vec<&Figure> = has_target.filter(|f| !f.trace.only_assumed()).collect_vec();
        rows.order_by(|a, b| by_distance(a, b));
        rows.truncate(most);
        rows
    }

    pub(super) fn numbers_on(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Accept => {
                let row = self
                    .numbers_shown()
                    .get(self.numbers.cursor)
                    .map(|f| (f.label.to_owned(), self.facts.provenance(f)));
                if let Some((title, text)) = row {
                    self.dialogs.push(Dialog::Pager(Pager { title, text }));
                }
            }
            Action::Influence => {
                if let Some(figure) = self.numbers_shown().get(self.numbers.cursor).map(|f| (*f).clone()) {
                    return self.ask_influence(figure);
                }
            }
            Action::Sort => {
                self.numbers.sorted = !self.numbers.sorted;
                self.numbers.cursor = 0;
            }
            _ => {}
        }
        Vec::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn opened(text: &str) -> Session {
        let mut session = Session::new("2026-11-24".parse().unwrap(), &[], None, &[]);
        session.open("a.brief.toml", text).unwrap();
        session
    }

    const EXAMPLE: &str = include_str!("../../../../tests/data/briefs/example.brief.toml");

    #[test]
    fn numbers_of_a_group_stand_together_below_its_name_and_not_when_ordered_by_distance() {
        let mut session = opened(EXAMPLE);
        let shown = session.numbers_shown();
        let heads = session.number_groups(&shown);
        let mut names: Vec<&str> = heads.iter().map(|(_, name)| *name).collect();
        assert!(names.len() > 5 && heads[0].0 == 0, "{heads:?}");
        for (i, figure) in shown.iter().enumerate() {
            let (_, head) = heads.iter().rfind(|(first, _)| *first <= i).unwrap();
            assert_eq!(crate::evaluation::numbers::number(figure.id).unwrap().group, *head);
        }
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), heads.len(), "a group appears twice: {heads:?}");
        assert_eq!(shown.len(), session.facts.figures.len());
        session.numbers.sorted = true;
        assert!(session.number_groups(&session.numbers_shown()).is_empty());
    }
}
