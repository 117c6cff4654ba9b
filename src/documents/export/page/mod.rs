//! The document for a design review. It prints the risks and the tables of the assessment and the words of the author, and
//! judges nothing itself. The record has all other details.

pub(super) mod capacity;
pub(super) mod changes;
pub(super) mod course;
pub(super) mod design;
mod differences;
pub(super) mod failures;
pub(super) mod flows;
pub(super) mod goals;
pub(super) mod incident;
pub(super) mod limits;
mod missing;
pub(super) mod options;
pub(super) mod proposals;
pub(super) mod recovery;
mod risk_item;
pub(super) mod risks;
pub(super) mod rollout;
pub(super) mod sites;
pub(super) mod verdict;
pub(super) mod words;

use std::cell::OnceCell;
use std::collections::HashMap;
use std::fmt::Display;

pub use differences::{Changed, changed};

use super::block::Table;
use super::escape::code;
use crate::collect::CollectVec;
use crate::documents::decision::prose::counted;
use crate::documents::decision::{Design, typeset};
use crate::evaluation::assessment::assumptions::assumptions;
use crate::evaluation::assessment::ranking::{Entry, entries};
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::capacity::AllLimits;
use crate::evaluation::assessment::tables::limits::{Limits, limits};
use crate::evaluation::numbers::Figure;
use crate::model::system::System;
use crate::order::Order;
use crate::text::{Phrase, agree, join, phrase};

/// The inputs of one document.
pub(crate) struct Page<'a> {
    pub design: &'a Design<'a>,
    /// The name of the brief.
    pub source: &'a str,
    /// The path of the record, relative to the document; empty for a file that has none.
    pub record: &'a str,
    /// The blocks that have their own markers in the file.
    placed: Vec<&'static str>,
    /// Whether a table also has the rows that a reviewer would not miss.
    is_unabridged: bool,
    entries: OnceCell<Vec<Entry<'a>>>,
    limits: OnceCell<AllLimits>,
    by_entity: OnceCell<HashMap<String, Vec<&'a Figure>>>,
}

impl<'a> Page<'a> {
    pub fn new(design: &'a Design<'a>, source: &'a str, record: &'a str) -> Self {
        Self {
            design,
            source,
            record,
            placed: Vec::new(),
            is_unabridged: false,
            entries: OnceCell::new(),
            limits: OnceCell::new(),
            by_entity: OnceCell::new(),
        }
    }

    /// The same for a file with these blocks.
    pub(super) fn with(&self, placed: Vec<&'static str>) -> Self {
        Self { placed, ..Self::new(self.design, self.source, self.record) }
    }

    /// The same for a block with all its rows.
    pub(super) fn unabridged(&self) -> Self {
        Self { is_unabridged: true, ..self.with(self.placed.clone()) }
    }

    /// The one list of risks.
    fn entries(&self) -> &[Entry<'a>] {
        self.entries.get_or_init(|| entries(self.system(), self.design.risks()))
    }

    /// The limits of the worksheet, with the changes and in each option.
    fn sheet(&self) -> &'a Limits {
        limits(self.system(), self.design.figures, self.design.today)
    }

    fn limits(&self) -> &AllLimits {
        self.limits.get_or_init(|| AllLimits::new(self.system(), self.sheet()))
    }

    pub fn system(&self) -> &'a System<'a> {
        self.design.system()
    }

    pub(super) fn places(&self, block: &str) -> bool {
        self.placed.contains(&block)
    }

    /// The numbers of an entity, by its path.
    pub(super) fn figures_of(&self, entity: &str) -> &[&'a Figure] {
        let by_entity = self.by_entity.get_or_init(|| {
            let mut all: HashMap<String, Vec<&Figure>> = HashMap::new();
            for figure in self.design.figures {
                all.entry(figure.at.to_string()).or_default().push(figure);
            }
            all
        });
        by_entity.get(entity).map_or(&[], Vec::as_slice)
    }

    /// Plain text of the assessment, for the middle of a sentence.
    fn text(&self, text: impl Display) -> String {
        typeset::typeset(self.system(), text)
    }

    fn cell(&self, text: impl Display) -> String {
        typeset::capitalised(self.system(), text)
    }

    fn sentence(&self, text: impl Display) -> String {
        typeset::sentence(self.system(), text)
    }

    /// "risk 2" or "risks 1 and 3"; `None` if no risk is `wanted`.
    fn risks_named(&self, wanted: impl Fn(&Risk) -> bool) -> Option<String> {
        self.risks_named_after(|_| false, wanted)
    }

    /// The same where those that are `foremost` must not be left out of a long list.
    fn risks_named_after(&self, foremost: impl Fn(&Risk) -> bool, wanted: impl Fn(&Risk) -> bool) -> Option<String> {
        let mut risks = self.design.risks().iter().filter(|risk| wanted(risk)).collect_vec();
        risks.order_by_key(|risk| !foremost(risk));
        numbered(risks.iter().map(|risk| risk.number))
    }

    /// The same among the risks of the author too.
    fn entries_named(&self, wanted: impl Fn(&Entry<'a>) -> bool) -> Option<String> {
        numbered(self.entries().iter().filter(|entry| wanted(entry)).map(|entry| entry.number))
    }

    /// A cell in bold with the risks that it shows, if there are any.
    fn marked(&self, cell: String, wanted: impl Fn(&Risk) -> bool) -> String {
        match self.risks_named(wanted) {
            Some(risks) if !cell.is_empty() => format!("**{cell}** ({risks})"),
            _ => cell,
        }
    }

    /// A link to the record, or to one of its headings.
    pub fn link(&self, heading: &str) -> String {
        if self.record.is_empty() {
            return "the record that `dsbench export` writes".to_owned();
        }
        let hash = if heading.is_empty() { "" } else { "#" };
        format!("[the record]({}{hash}{heading})", self.record)
    }

    /// A sentence that counts the omitted items and links to them in the record.
    pub fn more(&self, n: usize, noun: &str, heading: &str) -> String {
        let are = agree(n, "is", "are");
        if n == 0 {
            String::new()
        } else {
            format!("{n} more {} {are} in {}.", crate::text::noun(n, noun), self.link(heading))
        }
    }
}

/// The first few of some risks, in the order of their numbers.
fn numbered(numbers: impl IntoIterator<Item = usize>) -> Option<String> {
    const NAMED: usize = 3;
    let numbers: indexmap::IndexSet<usize> = numbers.into_iter().collect();
    let mut numbers = numbers.into_iter().take(NAMED).collect_vec();
    numbers.sort_unstable();
    if numbers.is_empty() {
        return None;
    }
    Some(format!("{} {}", agree(numbers.len(), "risk", "risks"), join(&numbers, "and")))
}

/// A remark at the end of a cell, if there is one.
fn in_brackets(remark: Option<String>) -> String {
    remark.map_or_else(String::new, |remark| format!(" ({remark})"))
}

pub(crate) fn paragraphs(all: impl IntoIterator<Item = String>) -> String {
    all.into_iter().filter(|text| !text.is_empty()).collect_vec().join("\n\n")
}

/// Joins the sentences that are not empty.
fn line(all: impl IntoIterator<Item = String>) -> String {
    all.into_iter().filter(|text| !text.is_empty()).collect_vec().join(" ")
}

/// A table without its empty columns; nothing without rows.
fn table<const N: usize>(head: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    Table { rows: rows.into_iter().map(Vec::from).collect_vec(), ..Table::new(&head) }.compact()
}

/// The last line: the owner, the source, the assumptions that decide a result, and the number of dismissals.
pub(super) fn footer(p: &Page<'_>) -> String {
    let mut all = assumptions(p.system(), p.design.failures());
    if p.is_unabridged {
        all.particular.append(&mut all.conventions);
    }
    let assumed = if all.particular.is_empty() {
        String::new()
    } else {
        p.sentence(phrase!("assumed: {}", Phrase::separated(&all.particular, "; ")))
    };
    let opening = match p.design.dismissals().iter().filter(|own| own.is_in_effect).count() {
        0 => "All values".to_owned(),
        n => {
            let statements = counted(n as u64, "calculated statement");
            let reasons = agree(n, "reason", "reasons");
            format!("The author has dismissed {statements} as not applicable. The {reasons}, and all values")
        }
    };
    let rest = format!("{opening}, formulas and findings are in {}.", p.link(""));
    format!("*{}*", line([words::people(p), format!("Calculated from {}.", code(p.source)), assumed, rest]))
}
