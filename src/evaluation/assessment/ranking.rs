//! The one numbered list of risks: those of the author and the calculated ones, each with its decision.

use super::Assessment;
use super::risks::Risk;
use super::tables::limits::Limit;
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::numbers::checks::live::filled;
use crate::evaluation::numbers::checks::{Check, Outcome, Standing, is_mended_by, worksheet};
use crate::evaluation::promises::Promise;
use crate::evaluation::rules::dismissed::reports;
use crate::evaluation::rules::{Grade, Listed, Rule, Topic, decided_risk};
use crate::model::brief::{self, Change, Id, names_finding};
use crate::model::system::{FieldRef, System};
use crate::order::Order;

#[derive(Debug)]
pub(crate) struct Entry<'a> {
    pub number: usize,
    /// At least one of these two exists.
    pub own: Option<(Id, &'a brief::Risk)>,
    pub calculated: Option<&'a Risk>,
    /// The checks that measure it, the highest use first.
    pub checks: Vec<&'a Check>,
    /// The changes of the author that address it.
    pub changes: Vec<Id>,
}

pub(crate) fn entries<'a>(w: &'a System<'_>, risks: &'a [Risk]) -> Vec<Entry<'a>> {
    let brief = w.written();
    let first = if brief.ranks_risks() { 1 } else { risks.len() + 1 };
    let mut all = Vec::new();
    let calculated = |id: Id| risks.iter().find(|risk| risk.own == Some(id));
    for (id, number) in brief.listed_risks(|id| calculated(id).is_some()).into_iter().zip(first..) {
        all.extend(entry_of(w, id, number, calculated(id)));
    }
    for risk in risks.iter().filter(|risk| risk.own.is_none()) {
        all.push(Entry::new(w, risk.number, None, Some(risk)));
    }
    all.order_by_key(|entry| entry.number);
    all
}

/// The entry of one risk of the author, with those of its findings that are `calculated`.
pub(crate) fn entry_of<'a>(
    w: &'a System<'_>,
    id: Id,
    number: usize,
    calculated: Option<&'a Risk>,
) -> Option<Entry<'a>> {
    Some(Entry::new(w, number, Some((id, w.written().risk.get(&id)?)), calculated))
}

/// The decision of the author on the risk that stands for a finding. It replaces the suggested fixes.
#[derive(Debug)]
pub(crate) struct Decision {
    pub risk: usize,
    pub lines: Vec<String>,
}

impl Assessment {
    pub(crate) fn decision_on(&self, rule: &Rule, at: &[FieldRef]) -> Option<Decision> {
        let id = decided_risk(self.brief(), rule, at)?;
        let system = self.system();
        let place = self.listed_risks().iter().position(|own| *own == id)?;
        let entry = entry_of(&system, id, place + 1, None)?;
        Some(Decision { risk: entry.number, lines: entry.decision_lines(&system) })
    }
}

/// The check with the highest use comes first.
pub(crate) fn by_use(checks: &mut [&Check]) {
    let usage = |check: &Check| check.decisive().map_or(0.0, |outcome| outcome.usage);
    checks.order_by(|a, b| usage(b).total_cmp(&usage(a)));
}

impl<'a> Entry<'a> {
    fn new(w: &'a System<'_>, number: usize, own: Option<(Id, &'a brief::Risk)>, calculated: Option<&'a Risk>) -> Self {
        let is_measure = |check: &&Check| {
            own.is_some_and(|(_, own)| own.has_check(check.at.name()))
                || calculated.is_some_and(|risk| risk.concerns(&check.at, |_| true))
        };
        let mut checks = worksheet(w).checks.iter().filter(is_measure).collect_vec();
        by_use(&mut checks);
        let mut entry = Self { number, own, calculated, checks, changes: Vec::new() };
        for (id, change) in &w.written().change {
            if entry.is_addressed_by(w, change) {
                entry.changes.push(*id);
            }
        }
        entry
    }

    pub fn is_addressed_by(&self, w: &System<'_>, change: &Change) -> bool {
        let mut findings = self.calculated.iter().flat_map(|risk| &risk.findings);
        if findings.any(|finding| change.findings.elements().any(|name| names_finding(name, &finding.key()))) {
            return true;
        }
        match (self.own, &change.set) {
            (Some((id, _)), _) if change.is_for(id) => true,
            (Some((_, own)), _) if change.r#for.is_some() && !own.is_calculated() => false,
            (_, Some(set)) => self.checks.iter().any(|check| is_mended_by(w, check, set)),
            (_, None) => false,
        }
    }

    /// Its headline in plain text: that of the author, else the calculated one, else the beginning of its text.
    pub fn title(&self, w: &System<'_>) -> String {
        let (id, own) = self.own.unzip();
        match (own.and_then(|own| own.headline.as_deref()), self.calculated, own.and_then(|own| own.text.as_deref())) {
            (Some(headline), ..) => filled(w, headline, false),
            (None, Some(risk), _) => format!("{}.", risk.headline(w).capitalised().replace('`', "")),
            (None, None, Some(text)) => crate::text::clip::clip(&filled(w, text, false), 120),
            (None, None, None) => match self.checks.first() {
                Some(check) => check.text.clone(),
                None => id.map(|id| id.to_string()).unwrap_or_default(),
            },
        }
    }

    /// Whether it is the risk of exceeding a limit.
    pub fn is_about(&self, limit: &Limit) -> bool {
        let Some(row) = &limit.row else { return self.checks.iter().any(|check| check.at == limit.at) };
        let Some(risk) = self.calculated else { return false };
        risk.findings.iter().any(|own| reports(own, row))
            || limit.is_exceeded() && risk.concerns(&limit.at, |own| own.rule.topic == Topic::OwnLimit)
    }

    /// Whether the author measures it with a check in place of this built-in limit, perhaps in other scenarios.
    pub fn replaces(&self, limit: &Limit) -> bool {
        limit.row.is_some() && self.own.is_some() && !self.checks.is_empty() && self.is_about(limit)
    }

    pub fn breaks(&self, promise: &Promise) -> bool {
        let Some(risk) = self.calculated else { return false };
        risk.findings.iter().any(|own| promise.findings.iter().any(|key| key.id() == (own.rule.id, &own.at[..])))
    }

    /// Whether its checks hold in every scenario, and it stands for nothing else.
    pub fn is_settled(&self) -> bool {
        let holds =
            |check: &&Check| check.standing == Standing::Kept && !check.outcomes.iter().any(Outcome::is_exceeded);
        self.calculated.is_none()
            && self.own.is_some_and(|(_, own)| own.findings.is_none())
            && !self.checks.is_empty()
            && self.checks.iter().all(holds)
    }

    pub fn is_accepted(&self) -> bool {
        self.own.is_some_and(|(_, own)| own.accepted.is_some())
    }

    /// Whether the author has planned something against it.
    pub fn is_addressed(&self) -> bool {
        !self.changes.is_empty() || self.own.is_some_and(|(_, own)| own.mitigation.is_some())
    }

    /// Whether one of its changes sets values, so that its checks can tell whether that is enough.
    pub fn sets_values(&self, w: &System<'_>) -> bool {
        self.changes.iter().filter_map(|id| w.written().change.get(id)).any(|change| change.set.is_some())
    }

    /// The decision of the author in plain text, a line for each part: "fix: ...", "accepted: ...".
    pub fn decision_lines(&self, w: &System<'_>) -> Vec<String> {
        let mut lines = Vec::new();
        for id in &self.changes {
            match w.written().change.get(id).and_then(|change| change.after.as_deref()) {
                Some(action) => lines.push(format!("fix: {}", filled(w, action, false))),
                None => lines.push(format!("fix: the change {id}")),
            }
        }
        let Some((_, own)) = self.own else { return lines };
        if let Some(mitigation) = &own.mitigation {
            lines.push(format!("fix: {}", filled(w, mitigation, false)));
        }
        if let Some(reason) = &own.accepted {
            lines.push(format!("accepted: {}", filled(w, reason, false)));
        }
        lines
    }

    pub fn needs_decision(&self) -> bool {
        !self.is_settled() && !self.is_accepted() && !self.is_addressed()
    }

    /// Whether the stated values prove that it harms users or data.
    pub fn is_error(&self) -> bool {
        self.checks.iter().any(|check| check.standing == Standing::Broken)
            || self.calculated.is_some_and(|risk| risk.findings.iter().any(|finding| finding.grade() == Grade::Error))
    }
}
