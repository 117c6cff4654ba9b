//! The list of findings: problems, open points, advice, gaps of the review and waived findings. Each part has a row for
//! each rule, which can be opened. The shell draws the rows.

pub mod fixes;
mod input;
pub(super) mod text;
pub(super) mod waive;

use std::collections::BTreeSet;

use super::lists::{matches, moved};
use super::{Screen, Session};
use crate::evaluation::assessment::difference::Difference;
#[doc(hidden)]
pub use crate::evaluation::assessment::fixing;
use crate::evaluation::assessment::rows::Found;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::rules::{self, Finding, FindingSummary, Grade, Group, Listed, Rule, Touches, UNSTATED};
use crate::model::brief::Edit;
use crate::order::Order;
use fixing::Which;

use crate::collect::CollectVec;

/// The part of the list that a row is in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    Open(Group),
    Waived,
}

impl Part {
    pub const ALL: [Part; 4] =
        [Part::Open(Group::Stated), Part::Open(Group::Defaults), Part::Open(Group::Missing), Part::Waived];

    pub fn title(self) -> &'static str {
        match self {
            Part::Open(Group::Stated) => "Errors and warnings",
            Part::Open(Group::Defaults) => "Open points",
            Part::Open(Group::Missing) => "Review",
            Part::Waived => "Waived",
        }
    }

    fn starts_open(self) -> bool {
        matches!(self, Part::Open(Group::Stated | Group::Defaults))
    }
}

/// The heading of advice, which is listed apart from the other proven findings.
const ADVICE: &str = "Advice";

/// The parts in their order, each with whether it holds advice.
const SECTIONS: [(Part, bool); 5] = [
    (Part::Open(Group::Stated), false),
    (Part::Open(Group::Defaults), false),
    (Part::Open(Group::Stated), true),
    (Part::Open(Group::Missing), false),
    (Part::Waived, false),
];

fn title(part: Part, first: &FindingSummary) -> &'static str {
    if part != Part::Waived && first.grade() == Grade::Advice { ADVICE } else { part.title() }
}

/// The subject of a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum About {
    /// The heading of a part.
    Part,
    /// All findings of a rule.
    Rule,
    Finding,
    /// The required answers of one field, for all entities that lack it.
    Field,
}

/// One row of the list.
#[derive(Debug, Clone, PartialEq)]
pub struct Row {
    pub part: Part,
    pub about: About,
    /// Indices into the open or the waived findings, the worst first.
    pub of: Vec<usize>,
    /// Whether its children are shown; `None` without children.
    pub open: Option<bool>,
    /// The nesting level; 0 for a heading.
    pub depth: usize,
}

impl Row {
    /// Whether an answer settles it, not a fix.
    pub fn asks(&self) -> bool {
        matches!((self.part, self.about), (Part::Open(Group::Defaults), _) | (_, About::Part | About::Field))
    }
}

/// The rows with cursor and filter.
#[derive(Debug, Clone, Default)]
pub struct Findings {
    pub rows: Vec<Row>,
    pub cursor: usize,
    pub filter: String,
    /// Parts and rules whose fold state differs from the default.
    toggled: BTreeSet<String>,
    /// Empty for a large brief.
    pub answers: Answers,
}

/// The answers that settle most open points.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Answers {
    /// Field, entities ("3 calls") and findings of each.
    pub first: Vec<(&'static str, String, usize)>,
    pub settled: usize,
    /// The fields that settle the findings of each rule.
    rules: Vec<(&'static str, String)>,
}

impl Answers {
    /// The fields that settle the findings of a rule: `timeout, attempts`.
    pub fn for_rule(&self, rule: &str) -> &str {
        self.rules.iter().find(|(id, _)| *id == rule).map_or("", |(_, fields)| fields)
    }
}

/// The fixes of all findings of a rule, made together.
#[derive(Debug, Clone)]
pub struct Plan {
    /// The state of the results that it was calculated for.
    pub state: u64,
    pub rule: &'static str,
    pub edits: Vec<Edit>,
    pub touches: Touches,
    /// Findings that are fixed.
    pub fixed: usize,
    pub difference: Difference,
}

impl Plan {
    /// Tries the fixes of a rule: changes of the design, or else of facts, or else of requirements.
    pub fn of(facts: &Assessment, state: u64, rule: &'static str, today: Option<crate::model::brief::Date>) -> Plan {
        let tried = |touches| (fixing::fixed(facts.clone(), Which::Only(rule, touches), today), touches);
        let mut first = [Touches::Design, Touches::Fact].into_iter().map(tried);
        let (done, touches) = first.find(|(done, _)| !done.made.is_empty()).unwrap_or_else(|| tried(Touches::Promise));
        let difference = assessment::difference(&done.before, &done.after);
        Plan {
            state,
            rule,
            edits: done.edits(),
            touches,
            // One fix often settles other findings too.
            fixed: difference.go.iter().filter(|f| f.rule == rule).count(),
            difference,
        }
    }
}

/// The most answers listed or asked for at once.
const ANSWERS: usize = 5;

impl Findings {
    /// Whether each finding matches the filter: open ones first, then waived ones.
    fn filter_matches(&self, facts: &Assessment) -> Option<Vec<bool>> {
        let filter = &self.filter;
        (!filter.trim().is_empty()).then(|| {
            let report = facts.report();
            let fits = |f: &Finding| matches(filter, &[&f.key(), f.rule.title, &f.text, f.grade().word()]);
            report.open.iter().chain(report.waived.iter().map(|(f, _)| f)).map(fits).collect_vec()
        })
    }
}

impl Session {
    /// Rebuilds the rows.
    pub(super) fn list_findings(&mut self) {
        let (facts, list) = (&self.facts, &self.findings);
        let fits = self.findings.filter_matches(&self.facts);
        let mut rows: Vec<Row> = Vec::new();
        for (part, advice) in SECTIONS {
            let keys: Vec<(usize, &FindingSummary)> = match part {
                Part::Open(group) => {
                    let here = |k: &FindingSummary| {
                        k.group() == group && (k.grade() == Grade::Advice) == advice && k.rule.id != rules::UNPLANNED
                    };
                    facts.keys.open.iter().enumerate().filter(|(_, k)| here(k)).collect_vec()
                }
                Part::Waived => facts.keys.waived.iter().map(|(k, _)| k).enumerate().collect_vec(),
            };
            let before = if part == Part::Waived { facts.keys.open.len() } else { 0 };
            let fits = |i: usize| fits.as_ref().is_none_or(|all| all.get(before + i).copied().unwrap_or_default());
            let keys: Vec<IndexedFinding<'_>> =
                keys.into_iter().filter(|(i, _)| fits(*i)).map(|(i, k)| IndexedFinding(i, k)).collect_vec();
            if keys.is_empty() {
                continue;
            }
            let all = keys.iter().map(|k| k.0).collect_vec();
            let open = list.is_open(title(part, keys[0].1), part.starts_open() && !advice) || !list.filter.is_empty();
            rows.push(Row { part, about: About::Part, of: all, open: Some(open), depth: 0 });
            if open {
                list.below(part, keys, &mut rows);
            }
        }
        self.findings.rows = rows;
        self.findings.cursor = self.findings.cursor.min(self.findings.rows.len().saturating_sub(1));
        self.findings.answers = self.best_answers();
    }

    /// The answers that would settle most open points; skipped for a large brief.
    fn best_answers(&self) -> Answers {
        let keys: Vec<&FindingSummary> =
            self.facts.keys.open.iter().filter(|k| k.group() == Group::Defaults).collect_vec();
        if !self.facts.is_small() {
            return Answers::default();
        }
        let full = self.facts.in_full(&keys);
        let found = rules::answers(&full.iter().collect_vec(), ANSWERS);
        let first = found.first.iter().map(|a| (a.field, a.entities(), a.findings.len())).collect_vec();
        let fields = |of: &Vec<&Finding>| {
            let names: Vec<&str> = rules::answers(of, ANSWERS).first.iter().map(|a| a.field).collect_vec();
            (of[0].rule.id, names.join(", "))
        };
        Answers { first, settled: found.settled, rules: rules::by_rule(&full).iter().map(fields).collect_vec() }
    }

    /// The findings of a row.
    pub fn keys_of(&self, row: &Row) -> Vec<&FindingSummary> {
        let keys = &self.facts.keys;
        let key = |i: &usize| match row.part {
            Part::Open(_) => keys.open.get(*i),
            Part::Waived => keys.waived.get(*i).map(|(key, _)| key),
        };
        row.of.iter().filter_map(key).collect_vec()
    }

    /// The heading of the part that a row is in.
    pub(crate) fn title_of(&self, row: &Row) -> &'static str {
        self.keys_of(row).first().map_or(row.part.title(), |first| title(row.part, first))
    }

    /// The row under the cursor.
    pub fn finding_row(&self) -> Option<&Row> {
        self.findings.rows.get(self.findings.cursor)
    }

    /// The finding under the cursor; of a row for several, the worst one.
    pub(super) fn finding(&self) -> Option<Found> {
        let row = self.finding_row().filter(|row| row.about != About::Part)?;
        self.worst_of(row)
    }

    /// The worst finding of a row, with its text.
    pub fn worst_of(&self, row: &Row) -> Option<Found> {
        let key = *self.keys_of(row).first()?;
        self.in_words(&[(key, row.part == Part::Waived)]).pop()
    }

    /// Moves the cursor to a finding, and unfolds its parents.
    pub(super) fn show_finding(&mut self, key: &str) {
        self.findings.filter.clear();
        self.go(Screen::Findings);
        let keys = &self.facts.keys.open;
        let Some(at) = keys.iter().position(|k| k.text() == key) else { return };
        let part = Part::Open(keys[at].group());
        let title = title(part, &keys[at]);
        if !self.findings.is_open(title, part.starts_open() && title != ADVICE) {
            self.findings.turn(title);
            self.list_findings();
        }
        let row = |list: &Findings| list.rows.iter().rposition(|r| r.part == part && r.of.contains(&at)).unwrap_or(0);
        self.findings.cursor = row(&self.findings);
        // The row of a rule shows only its worst finding.
        if self.finding_row().is_some_and(|r| r.about == About::Rule && r.of.first() != Some(&at)) {
            self.turn(true);
            self.findings.cursor = row(&self.findings);
        }
    }

    /// Opens or closes the row under the cursor; closing a closed row moves to its parent.
    pub(super) fn turn(&mut self, open: bool) {
        let at = self.findings.cursor;
        let Some(row) = self.findings.rows.get(at).cloned() else { return };
        if row.open.is_none_or(|now| now == open) {
            if !open {
                let above = self.findings.rows[..at].iter().rposition(|r| r.depth < row.depth);
                self.findings.cursor = above.unwrap_or(at);
            }
            return;
        }
        let name = match row.about {
            About::Part => self.title_of(&row).to_owned(),
            _ => self.keys_of(&row).first().map(|k| fold_key(row.part, k.rule)).unwrap_or_default(),
        };
        self.findings.turn(&name);
        self.list_findings();
    }
}

/// A finding with its index in the results.
struct IndexedFinding<'a>(usize, &'a FindingSummary);

impl Listed for IndexedFinding<'_> {
    fn rule(&self) -> &'static Rule {
        self.1.rule
    }
    fn severity(&self) -> rules::Severity {
        self.1.severity
    }
    fn on_defaults(&self) -> bool {
        self.1.on_defaults
    }
    fn certainty(&self) -> crate::model::system::Certainty {
        self.1.certainty
    }
}

/// The key of a rule's row in `Findings::toggled`.
fn fold_key(part: Part, rule: &Rule) -> String {
    format!("{}/{}", part.title(), rule.id)
}

impl Findings {
    fn is_open(&self, name: &str, starts: bool) -> bool {
        starts != self.toggled.contains(name)
    }

    fn turn(&mut self, name: &str) {
        if !self.toggled.remove(name) {
            self.toggled.insert(name.to_owned());
        }
    }

    /// The rows below the heading of a part.
    fn below(&self, part: Part, keys: Vec<IndexedFinding<'_>>, rows: &mut Vec<Row>) {
        let (unstated, found): (Vec<_>, Vec<_>) = keys.into_iter().partition(|k| k.1.rule.id == UNSTATED);
        let row = |about, of, open, depth| Row { part, about, of, open, depth };
        for of in rules::by_rule(found) {
            let places: Vec<usize> = of.iter().map(|k| k.0).collect_vec();
            if places.len() == 1 {
                rows.push(row(About::Finding, places, None, 1));
                continue;
            }
            let open = self.is_open(&fold_key(part, of[0].1.rule), false);
            rows.push(row(About::Rule, places.clone(), Some(open), 1));
            if open {
                rows.extend(places.into_iter().map(|i| row(About::Finding, vec![i], None, 2)));
            }
        }
        // Required answers by field, those that most entities lack first.
        let mut fields: Vec<((&str, &str), Vec<usize>)> = Vec::new();
        for IndexedFinding(i, key) in unstated {
            let field = key.at.first().map_or(("", ""), |at| (at.kind, at.field));
            match fields.iter_mut().find(|(of, _)| *of == field) {
                Some((_, places)) => places.push(i),
                None => fields.push((field, vec![i])),
            }
        }
        fields.order_by_key(|(_, places)| std::cmp::Reverse(places.len()));
        rows.extend(fields.into_iter().map(|(_, places)| row(About::Field, places, None, 1)));
    }

    /// The first row that is no heading.
    pub(super) fn first(&self) -> usize {
        usize::from(self.rows.len() > 1)
    }

    pub(super) fn step(&mut self, by: isize) {
        self.cursor = moved(self.cursor, by, self.rows.len());
    }
}
