//! The decisions of the author on risks: their rank, the findings that they stand for, and their changes.

use super::{Brief, Change, Id, Risk};
use crate::collect::{CollectVec, OptionalList};

/// Whether a name in the brief means a finding: it is its key, or the id of its rule.
pub(crate) fn names_finding(name: &str, key: &str) -> bool {
    let rule = key.split_once('/').map_or(key, |(rule, _)| rule);
    name.eq_ignore_ascii_case(key) || name.eq_ignore_ascii_case(rule)
}

impl Risk {
    /// An entry of a plain register has none of these fields, and its place in the file means nothing.
    fn is_ranked(&self) -> bool {
        self.headline.is_some() || self.checks.is_some() || self.findings.is_some() || self.accepted.is_some()
    }

    /// Whether it only ranks or decides a calculated risk, whose words it takes.
    pub(crate) fn is_calculated(&self) -> bool {
        self.headline.is_none() && self.text.is_none() && (self.checks.is_some() || self.findings.is_some())
    }

    pub(crate) fn has_check(&self, check: &str) -> bool {
        self.checks.elements().any(|own| **own == *check)
    }
}

impl Change {
    pub(crate) fn is_for(&self, risk: Id) -> bool {
        self.r#for.elements().any(|own| own.id == risk)
    }
}

impl Brief {
    /// Whether the risks of the author come before the calculated ones.
    pub(crate) fn ranks_risks(&self) -> bool {
        self.risk.values().any(Risk::is_ranked)
    }

    /// Whether the table of a risk only holds the place of a calculated one, and so has no words once that is gone.
    pub(crate) fn only_ranks(&self, id: Id) -> bool {
        let Some(risk) = self.risk.get(&id) else { return false };
        let links = Risk { checks: risk.checks.clone(), findings: risk.findings.clone(), ..Risk::default() };
        risk.is_calculated()
            && *risk == links
            && (risk.checks.is_none() || !self.has_decided(id))
            && self.goal.values().all(|goal| goal.risk.as_ref().is_none_or(|own| own.id != id))
    }

    /// The risks of the author that get a number.
    pub(crate) fn listed_risks(&self, has_finding: impl Fn(Id) -> bool) -> Vec<Id> {
        self.risk.keys().copied().filter(|id| !self.only_ranks(*id) || has_finding(*id)).collect_vec()
    }

    /// Whether a risk of the author is accepted, or has a change or a mitigation.
    pub(crate) fn has_decided(&self, id: Id) -> bool {
        let Some(risk) = self.risk.get(&id) else { return false };
        risk.accepted.is_some() || risk.mitigation.is_some() || self.change.values().any(|change| change.is_for(id))
    }
}
