//! Settings of products and terms of the field, with what they are called in dsbench: the tables of
//! `reference/terms.md`.

use std::fmt;

use super::page;
use crate::collect::CollectVec;

/// One row of a table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Term {
    /// The heading above the table: `Kafka`.
    pub product: &'static str,
    /// Its names as the page writes them, separated by commas.
    names: &'static str,
    /// The path of a field, with NAME for ids, or the id of a page or metric.
    pub target: &'static str,
    /// The value of the field, where the term means one.
    pub value: Option<&'static str>,
    /// Its meaning, in one sentence.
    pub meaning: &'static str,
}

impl Term {
    /// Its names: `ISR`, `in-sync replicas`.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        self.names.split(", ").map(|name| name.trim_matches('`'))
    }

    /// Whether it leads to a field, given by the path of one: `dataset.orders.replication.w`.
    pub fn leads_to(&self, path: &str) -> bool {
        let (mut target, mut path) = (self.target.split('.'), path.split('.'));
        target.by_ref().all(|t| path.next().is_some_and(|p| t == p || t == "NAME")) && path.next().is_none()
    }

    /// Whether it has that name, written in any way.
    pub fn is_called(&self, name: &str) -> bool {
        let name = normal(name);
        self.names().any(|own| normal(own) == name)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = self.names().collect_vec();
        write!(f, "# {} ({})\n\n{}\n\n", names.join(", "), self.product, self.meaning)?;
        if let Some(page) = page(self.target) {
            return write!(f, "More: `dsbench explain {}` ({})", self.target, page.title());
        }
        if self.target.contains('.') {
            let value = self.value.map_or(String::new(), |value| format!(" = \"{value}\""));
            writeln!(f, "In a brief: `{}{value}`", self.target)?;
        }
        write!(f, "More: `dsbench explain {}`", self.target)
    }
}

/// All terms, in the order of the page.
pub fn all() -> impl Iterator<Item = Term> {
    let text = page("terms").map_or("", |page| page.text);
    let mut product = "";
    text.lines().filter_map(move |line| {
        if let Some(heading) = line.strip_prefix("## ") {
            product = heading;
        }
        let mut cells = line.strip_prefix("| ")?.strip_suffix(" |")?.split(" | ");
        let (names, target, meaning) = (cells.next()?, cells.next()?, cells.next()?);
        let (target, value) = target.split_once(" = ").map_or((target, None), |(t, v)| (t, Some(v.trim_matches('`'))));
        (names != "Term").then_some(Term { product, names, target: target.trim_matches('`'), value, meaning })
    })
}

/// The setting that stands for a field, or for that value of it, in the product with this title.
pub(crate) fn setting_of(title: &str, path: &str, value: Option<&str>) -> Option<&'static str> {
    let is_named =
        |names: &str| names.split([' ', ',']).any(|name| name.len() > 4 && title.split(' ').any(|own| own == name));
    // A table for several products marks the rows that belong to one of them.
    let applies = |term: &Term| {
        is_named(
            term.meaning
                .split_once(": ")
                .filter(|(of, _)| term.product.contains(of))
                .map_or(term.product, |(of, _)| of),
        )
    };
    // A name in capitals, such as the level `ONE`, is a value of a setting.
    let is_setting = |term: &Term| term.names.contains(char::is_lowercase);
    let fits = |term: &Term| {
        term.names.starts_with('`')
            && term.leads_to(path)
            && term.value.map_or(is_setting(term), |own| Some(own) == value)
    };
    all().filter(fits).find(applies)?.names().next()
}

/// The terms of that name, one for each product that has it. A setting may have its value behind it (`acks=all`) and
/// the sections of its file before it (`spec.strategy.maxSurge`).
pub fn find(name: &str) -> Vec<Term> {
    let name = name.split(['=', ':']).next().unwrap_or(name);
    // A plain word at the end is too common: a misspelt `min.insnyc.replicas` does not mean the replicas of Kubernetes.
    let compound = |end: &&str| end.chars().skip(1).any(|c| c.is_uppercase() || matches!(c, '_' | '-'));
    let ends = name.match_indices(['.', '/']).map(|(at, _)| &name[at + 1..]).filter(compound);
    for end in std::iter::once(name).chain(ends) {
        let found: Vec<Term> = all().filter(|term| term.is_called(end)).collect_vec();
        if !found.is_empty() {
            return found;
        }
    }
    Vec::new()
}

/// A name without upper case, spaces and punctuation: `perTryTimeout` and `per_try_timeout` are one.
pub(super) fn normal(name: &str) -> String {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}
