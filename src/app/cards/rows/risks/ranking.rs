//! Makes calculated risks those of the author, which a decision needs, without changing their numbers.

use crate::app::cards::rows::prelude::*;
use crate::collect::OptionalList;
use crate::evaluation::assessment::ranking::Entry;
use crate::evaluation::questions::graph::short_id;
use crate::evaluation::rules::{Finding, Topic};
use crate::model::brief::Risk;

/// A numbered risk, as its table in the brief names it or would.
#[derive(Debug, Clone)]
pub(super) struct Listed {
    pub own: Option<Id>,
    pub headline: String,
    pub checks: Vec<String>,
    pub findings: Vec<String>,
}

impl Listed {
    pub fn new(entry: &Entry<'_>, headline: String) -> Self {
        let checks = entry.checks.iter().map(|check| check.at.name().to_string()).collect_vec();
        let is_of_check = |finding: &&Finding| {
            finding.rule.topic == Topic::OwnLimit
                && entry.checks.iter().any(|check| finding.at.first() == Some(&check.at))
        };
        let findings = entry.calculated.iter().flat_map(|risk| &risk.findings).filter(|own| !is_of_check(own));
        Self { own: entry.own.map(|(id, _)| id), headline, checks, findings: findings.map(Finding::key).collect_vec() }
    }

    /// An earlier answer of the same batch may have added its table.
    pub fn table(&self, brief: &Brief) -> Option<Id> {
        let is_same = |risk: &Risk| {
            risk.findings.elements().any(|name| self.findings.iter().any(|key| **name == **key))
                || self.checks.iter().any(|check| risk.has_check(check))
        };
        match self.own {
            Some(id) => brief.risk.contains_key(&id).then_some(id),
            None => brief.risk.iter().find(|(_, risk)| is_same(risk)).map(|(id, _)| *id),
        }
    }

    fn adopt(&self, draft: &mut Draft) -> Result<Id, Error> {
        if let Some(id) = self.table(&draft.brief) {
            return Ok(id);
        }
        let id = Id::from(&*new_id(&draft.brief, "risk", &self.headline));
        for (field, names) in [("checks", &self.checks), ("findings", &self.findings)] {
            if !names.is_empty() {
                draft.set(&format!("risk.{id}.{field}"), names.clone())?;
            }
        }
        Ok(id)
    }
}

/// A free name from the first words of a text.
pub(super) fn new_id(brief: &Brief, table: &str, text: &str) -> String {
    let name = short_id(&text.split_whitespace().take(6).collect_vec().join(" "));
    parts::free_id(brief, table, if name.is_empty() { table } else { &name })
}

/// Gives the risk at a place a table. The risks of the author come first, so those before it get one too.
pub(super) fn adopt(draft: &mut Draft, all: &[Listed], place: usize) -> Result<Id, Error> {
    // A plain register stands behind the calculated risks only until one is ranked.
    let last = all.iter().rposition(|risk| risk.own.is_some()).unwrap_or(0).max(place);
    let mut ids = Vec::new();
    for risk in &all[..=last] {
        ids.push(risk.adopt(draft)?);
    }
    for (index, id) in ids.iter().enumerate() {
        put(draft, *id, index)?;
    }
    Ok(ids[place])
}

pub(super) fn put(draft: &mut Draft, id: Id, index: usize) -> Result<(), Error> {
    let path = format!("risk.{id}");
    match draft.brief.get(&path) {
        Some(value) if draft.brief.risk.get_index_of(&id) != Some(index) => {
            draft.apply([Edit::Place { path, value, index }])
        }
        _ => Ok(()),
    }
}

/// For a risk whose findings have gone. Its table stays if it has words of the author, or a check.
pub(super) fn release(draft: &mut Draft, risk: &Listed) -> Result<Option<Id>, Error> {
    let Some(id) = risk.table(&draft.brief) else { return Ok(None) };
    let at = format!("risk.{id}");
    draft.unset(&format!("{at}.findings"))?;
    let is_empty = draft.brief.risk.get(&id).is_some_and(|own| *own == Risk::default());
    if is_empty && !draft.brief.has_decided(id) {
        draft.unset(&at)?;
        return Ok(None);
    }
    draft.fill(&format!("{at}.headline"), risk.headline.as_str())?;
    Ok(Some(id))
}
