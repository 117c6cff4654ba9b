//! Findings in groups for people, and the few answers that would settle most open points.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::keys::FindingSummary;
use super::out::Finding;
use super::rule::{Rule, Severity};
use super::verdict::{Grade, rank};
use crate::collect::CollectVec;
use crate::model::system::{Certainty, FieldRef};
use crate::order::Order;

/// Where a finding is listed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum Group {
    /// Errors, warnings and advice.
    #[default]
    Stated,
    /// Open points.
    Defaults,
    /// Gaps of the review.
    Missing,
}

/// A finding, with or without its text.
pub trait Listed {
    fn rule(&self) -> &'static Rule;
    fn severity(&self) -> Severity;
    /// Whether a default can change it.
    fn on_defaults(&self) -> bool;

    fn certainty(&self) -> Certainty {
        if self.on_defaults() { Certainty::Open } else { Certainty::Proven }
    }

    fn grade(&self) -> Grade {
        Grade::new(self.rule().concern, self.severity(), self.on_defaults())
    }

    /// Whether it is an open point that holds if the components of the stack keep their defaults.
    fn is_conditional(&self) -> bool {
        matches!(self.certainty(), Certainty::Conditional | Certainty::Guessed)
    }

    /// Whether it is listed among the risks: an error, a warning, or a conditional finding on a stack that the brief names.
    fn is_risk(&self) -> bool {
        self.grade().is_proven() || self.certainty() == Certainty::Conditional
    }

    fn group(&self) -> Group {
        match self.grade() {
            Grade::Missing => Group::Missing,
            Grade::Open => Group::Defaults,
            Grade::Error | Grade::Warning | Grade::Advice => Group::Stated,
        }
    }
}

impl Listed for Finding {
    fn rule(&self) -> &'static Rule {
        self.rule
    }
    fn severity(&self) -> Severity {
        self.severity
    }
    fn on_defaults(&self) -> bool {
        !self.trace.is_proven()
    }
    fn certainty(&self) -> Certainty {
        self.trace.certainty()
    }
}

impl Listed for FindingSummary {
    fn rule(&self) -> &'static Rule {
        self.rule
    }
    fn severity(&self) -> Severity {
        self.severity
    }
    fn on_defaults(&self) -> bool {
        self.on_defaults
    }
    fn certainty(&self) -> Certainty {
        self.certainty
    }
}

impl<T: Listed> Listed for &T {
    fn rule(&self) -> &'static Rule {
        (**self).rule()
    }
    fn severity(&self) -> Severity {
        (**self).severity()
    }
    fn on_defaults(&self) -> bool {
        (**self).on_defaults()
    }
    fn certainty(&self) -> Certainty {
        (**self).certainty()
    }
}

/// Findings by rule and grade, in the order of listing.
pub fn by_rule<T: Listed>(findings: impl IntoIterator<Item = T>) -> Vec<Vec<T>> {
    let mut rules: Vec<Vec<T>> = Vec::new();
    for finding in findings {
        // Findings of one rule nearly always follow each other.
        match rules.iter_mut().rev().find(|of| of[0].rule() == finding.rule() && rank(&of[0]) == rank(&finding)) {
            Some(of) => of.push(finding),
            None => rules.push(vec![finding]),
        }
    }
    rules.order_by_key(|of| rank(&of[0]));
    rules
}

/// The finding that every list starts with.
pub fn worst<T: Listed>(findings: impl IntoIterator<Item = T>) -> Option<T> {
    findings.into_iter().min_by_key(|f| rank(f))
}

/// An answer that findings on defaults wait for: one field, for all entities that do not state it.
#[derive(Debug, Clone)]
pub struct Answer<'f> {
    /// The table: `call`.
    pub kind: &'static str,
    /// The field, or the table of fields that one question answers: `retry_budget`.
    pub field: &'static str,
    /// The fields that are not stated.
    pub places: Vec<FieldRef>,
    /// The findings that depend on it and on no answer before it.
    pub findings: Vec<&'f Finding>,
}

/// The answers that would settle most findings.
#[derive(Debug, Clone, Default)]
pub struct Answers<'f> {
    /// Those that most findings depend on come first.
    pub first: Vec<Answer<'f>>,
    /// Findings that depend on no other default.
    pub settled: usize,
    /// Findings that depend on none of these answers.
    pub others: Vec<&'f Finding>,
}

/// Tables whose fields are separate decisions.
const APART: [&str; 3] = ["replication", "partitioning", "durability"];

/// The table and the field that an answer is about.
fn answered(at: &FieldRef) -> (&'static str, &'static str) {
    let field = match at.field.split_once('.') {
        Some((table, field)) if APART.contains(&table) => field,
        Some((table, _)) => table,
        None => at.field,
    };
    (at.kind, field)
}

/// Fields that are compared; more have too many combinations.
const MOST_FIELDS: usize = 20;

/// At most `most` answers, chosen so that together they leave the fewest findings with a default.
pub fn answers<'f>(findings: &[&'f Finding], most: usize) -> Answers<'f> {
    let mut count: BTreeMap<(&'static str, &'static str), usize> = BTreeMap::new();
    let needs: Vec<Vec<(&'static str, &'static str)>> = findings
        .iter()
        .map(|f| {
            let mut of = f.waits_for().iter().map(answered).collect_vec();
            of.sort_unstable();
            of.dedup();
            for field in &of {
                *count.entry(*field).or_default() += 1;
            }
            of
        })
        .collect_vec();
    let mut fields = count.into_iter().collect_vec();
    fields.order_by_key(|(_, n)| Reverse(*n));
    let fields = fields.into_iter().take(MOST_FIELDS).map(|(field, _)| field).collect_vec();
    // Each finding as the set of fields that it needs; equal sets are counted once.
    let mut sets: BTreeMap<u32, usize> = BTreeMap::new();
    for needs in needs.iter().filter(|needs| !needs.is_empty()) {
        let places = needs.iter().map(|field| fields.iter().position(|f| f == field));
        if let Some(set) = places.map(|at| at.map(|i| 1_u32 << i)).sum::<Option<u32>>() {
            *sets.entry(set).or_default() += 1;
        }
    }
    let settled = |chosen: u32| sets.iter().filter(|(set, _)| *set & !chosen == 0).map(|(_, n)| n).sum::<usize>();
    let mut best = (0, 0);
    combinations(fields.len(), most, 0, 0, &mut |chosen| {
        let n = settled(chosen);
        if n > best.0 {
            best = (n, chosen);
        }
    });
    for i in 0..fields.len() {
        let without = best.1 & !(1 << i);
        if settled(without) == best.0 {
            best.1 = without;
        }
    }
    let chosen = fields.iter().enumerate().filter(|(i, _)| best.1 & (1 << i) != 0).map(|(_, field)| *field);
    let mut out = Answers { settled: best.0, ..Answers::default() };
    out.first =
        chosen.map(|(kind, field)| Answer { kind, field, places: Vec::new(), findings: Vec::new() }).collect_vec();
    for (finding, needs) in findings.iter().zip(&needs) {
        match out.first.iter_mut().find(|a| needs.contains(&(a.kind, a.field))) {
            Some(answer) => answer.findings.push(finding),
            None => out.others.push(finding),
        }
        for input in finding.trace.deciding() {
            let of = answered(&input.at);
            if let Some(answer) = out.first.iter_mut().find(|a| (a.kind, a.field) == of)
                && !answer.places.contains(&input.at)
            {
                answer.places.push(input.at);
            }
        }
    }
    out
}

/// Visits every choice of at most `left` of the places from `from` on.
fn combinations(places: usize, left: usize, from: usize, chosen: u32, visit: &mut impl FnMut(u32)) {
    visit(chosen);
    if left > 0 {
        for i in from..places {
            combinations(places, left - 1, i + 1, chosen | 1 << i, visit);
        }
    }
}

impl Answer<'_> {
    /// "3 calls"; empty for a singleton table.
    pub fn entities(&self) -> String {
        let mut names = self.places.iter().filter_map(|at| at.id).collect_vec();
        names.sort_unstable();
        names.dedup();
        match names.len() {
            0 => String::new(),
            1 => format!("1 {}", self.kind),
            n => format!("{n} {}s", self.kind),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::rules::check_brief;

    const TEXT: &str = "schema = 1\n[workload.w]\nentry_service = \"a\"\nrate_peak = \"100/s\"\n[service.a]\n[service.b]\n[service.c]\n\
                        [call.ab]\nfrom = \"a\"\nto = \"b\"\nattempts = 3\ntimeout = \"100ms\"\n\
                        [call.bc]\nfrom = \"b\"\nto = \"c\"\nattempts = 3\ntimeout = \"2s\"\n";

    #[test]
    fn each_finding_has_one_group_with_and_without_its_words() {
        let report = check_brief(&crate::model::brief::read(TEXT).unwrap(), None);
        for f in &report.open {
            assert_eq!(f.group(), FindingSummary::of(f).group(), "{}", f.key());
            assert!(f.group() != Group::Stated || f.waits_for().is_empty(), "{}", f.key());
        }
        for group in [Group::Stated, Group::Defaults, Group::Missing] {
            let rules = by_rule(report.open.iter().filter(|f| f.group() == group));
            assert!(!rules.is_empty(), "{group:?}");
            let order: Vec<_> = rules.iter().map(|of| rank(&of[0])).collect();
            assert!(order.is_sorted(), "{group:?}");
        }
    }

    #[test]
    fn the_answers_settle_what_they_say() {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let report = check_brief(&brief, None);
        let all: Vec<&Finding> = report.open.iter().filter(|f| f.group() == Group::Defaults).collect();
        let chosen = answers(&all, 5);
        let names: Vec<_> = chosen.first.iter().map(|a| (a.kind, a.field)).collect();
        assert!(names.contains(&("service", "capacity")), "{names:?}");
        let left = |f: &&&Finding| f.waits_for().iter().any(|at| !names.contains(&answered(at)));

        assert_eq!(all.iter().filter(|f| !left(f)).count(), chosen.settled);
        assert_eq!(chosen.first.iter().map(|a| a.findings.len()).sum::<usize>() + chosen.others.len(), all.len());
        let none = answers(&[], 5);
        assert!(none.first.is_empty() && none.settled == 0);
    }
}
