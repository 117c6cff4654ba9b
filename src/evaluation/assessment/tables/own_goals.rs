//! The goals in the words of the author, each with the result that its checks, its risk and its promises give.

use crate::evaluation::assessment::ranking::{Entry, by_use};
use crate::evaluation::numbers::checks::{Check, Outcome, Standing, Worksheet, with_changes, worksheet};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::promises::{Promise, Promises, State};
use crate::order::Order;
use crate::text::Authored;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// A risk of the author threatens it, and no calculation decides.
    AtRisk,
    Is(State),
}

#[derive(Debug)]
pub(crate) struct OwnGoal<'a> {
    pub id: Id,
    pub stated: &'a Goal,
    /// The highest use first.
    pub checks: Vec<&'a Check>,
    /// Its risk, unless that is settled.
    pub risk: Option<&'a Entry<'a>>,
    /// The worst state first.
    pub promises: Vec<&'a Promise>,
}

/// Whether a name in `goal.promises` means a promise.
pub(crate) fn names_promise(name: &str, promise: &Promise) -> bool {
    let entity = promise.id.split_once('/').map_or("", |(_, entity)| entity);
    name.eq_ignore_ascii_case(&promise.id) || name.eq_ignore_ascii_case(entity) || promise.at.reads(name)
}

/// The most important first.
pub(crate) fn own_goals<'a>(w: &'a System<'_>, entries: &'a [Entry<'a>], promises: &'a Promises) -> Vec<OwnGoal<'a>> {
    let mut all = Vec::new();
    for (id, stated) in &w.written().goal {
        let mut checks = stated.checks.elements().filter_map(|id| worksheet(w).check(id)).collect_vec();
        let is_named = |entry: &&Entry<'_>| entry.own.zip(stated.risk.as_ref()).is_some_and(|(own, of)| own.0 == of.id);
        let mut risk = entries.iter().find(is_named);
        if let Some(settled) = risk.filter(|entry| entry.is_settled()) {
            if checks.is_empty() {
                checks.clone_from(&settled.checks);
            }
            risk = None;
        }
        by_use(&mut checks);
        let is_replaced = |promise: &&Promise| stated.promises.elements().any(|name| names_promise(name, promise));
        all.push(OwnGoal {
            id: *id,
            stated,
            checks,
            risk,
            promises: promises.all().iter().filter(is_replaced).collect_vec(),
        });
    }
    all.order_by_key(|goal| goal.stated.priority.map_or(0, |priority| priority as u8));
    all
}

/// The check that decides among some: a broken one, else an open one, else the tightest.
fn deciding<'a>(checks: &[&'a Check]) -> Option<(State, &'a Check)> {
    let state = |check: &Check| match check.standing {
        Standing::Broken => State::Broken,
        Standing::Open(_) | Standing::Absent(_) => State::Open,
        Standing::Kept => State::Kept,
    };
    checks.iter().map(|check| (state(check), *check)).min_by_key(|(state, _)| *state)
}

impl<'a> OwnGoal<'a> {
    /// Its own risk, then the others that stand for one of its checks or break one of its promises.
    pub fn threats(&self, entries: &'a [Entry<'a>]) -> Vec<&'a Entry<'a>> {
        let mut all = Vec::from_iter(self.risk);
        for entry in entries {
            let has_check = entry.checks.iter().any(|own| self.checks.iter().any(|check| check.at == own.at));
            if !entry.is_settled() && (has_check || self.promises.iter().any(|promise| entry.breaks(promise))) {
                all.push(entry);
            }
        }
        all
    }

    pub fn verdict(&self) -> Verdict {
        let of_checks = deciding(&self.checks).map(|(state, _)| state);
        let of_promises = self.promises.first().map(|promise| promise.state);
        if [of_checks, of_promises].contains(&Some(State::Broken)) {
            return Verdict::Is(State::Broken);
        }
        let was_broken = |promise: &&Promise| matches!(promise.withdrawn, Some((State::Broken, _)));
        match self.risk {
            // Its own checks say more about a goal than the errors of its risk do.
            Some(risk) if risk.is_error() && self.checks.is_empty() => Verdict::Is(State::Broken),
            Some(_) => Verdict::AtRisk,
            None if self.promises.iter().any(was_broken) => Verdict::Is(State::NotChecked),
            None => Verdict::Is(of_checks.or(of_promises).unwrap_or(State::NotChecked)),
        }
    }

    /// Whether one of its checks misses its limit, in a required scenario or another.
    pub fn has_miss(&self) -> bool {
        self.checks.iter().any(|check| check.outcomes.iter().any(Outcome::is_exceeded))
    }

    /// The result of its deciding check; empty without a check.
    pub fn figure(&self, w: &System<'_>) -> Phrase {
        deciding(&self.checks).map_or_else(Phrase::new, |(_, check)| self.figure_of(w, check))
    }

    fn figure_of(&self, w: &System<'_>, check: &Check) -> Phrase {
        let worst = match (&check.standing, &check.worst) {
            (Standing::Open(why) | Standing::Absent(why), _) => return why.into(),
            (_, None) => return Phrase::new(),
            (_, Some(worst)) => &worst.outcome,
        };
        let mut text = check.against_limit(worst);
        if self.checks.len() > 1 {
            text += &phrase!(" ({})", Authored(&check.text));
        }
        if let Some(miss) = check.decisive().filter(|own| !own.is_required) {
            text += &phrase!("; {}, which is not required", check.need_in(miss));
        }
        let assumed = unconfirmed(w, check);
        if check.standing == Standing::Kept && !assumed.is_empty() {
            text += &phrase!(", provided that {}", Phrase::listed(assumed, 2));
        }
        text
    }

    /// The state and the figure of its checks with all changes; `None` if they stay as they are.
    pub fn with_changes(&self, w: &System<'_>) -> Option<(State, Phrase)> {
        let mut checks = in_sheet(&self.checks, with_changes(w)?);
        by_use(&mut checks);
        let (state, check) = deciding(&checks)?;
        let figure = self.figure_of(w, check);
        if figure == self.figure(w) { None } else { Some((state, figure)) }
    }
}

fn in_sheet<'s>(checks: &[&Check], sheet: &'s Worksheet) -> Vec<&'s Check> {
    checks.iter().filter_map(|check| sheet.check(check.at.name())).collect_vec()
}

/// Whether the author addresses a risk, and no check of it stays broken.
pub(crate) fn is_resolved(w: &System<'_>, entry: &Entry<'_>) -> bool {
    let after = with_changes(w).map_or_else(|| entry.checks.clone(), |sheet| in_sheet(&entry.checks, sheet));
    entry.is_addressed() && after.iter().all(|check| check.standing != Standing::Broken)
}

/// The effect of the changes on the risks of a goal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outlook {
    /// There are no changes, or the risks are accepted as they are.
    Unchanged,
    /// Each risk has a fix, and no calculation shows that it is too small.
    Planned,
    Remains,
}

pub(crate) fn outlook(w: &System<'_>, risks: &[&Entry<'_>]) -> Outlook {
    if w.written().change.is_empty() || risks.iter().all(|entry| entry.is_accepted() && !entry.is_addressed()) {
        Outlook::Unchanged
    } else if risks.iter().all(|entry| entry.is_addressed() && (is_resolved(w, entry) || !entry.sets_values(w))) {
        Outlook::Planned
    } else {
        Outlook::Remains
    }
}

/// The inputs of a check that have an open question or a low confidence: "`cap` is 45000/s".
fn unconfirmed(w: &System<'_>, check: &Check) -> Vec<Phrase> {
    let brief = w.written();
    let mut all = Vec::new();
    for input in &check.trace.inputs {
        let is_meant = |path: &str| input.at.reads(path) || input.at.kind == "values" && **input.at.name() == *path;
        let is_asked = brief.open_question.iter().any(|own| own.path.as_deref().is_some_and(is_meant));
        let is_doubted =
            brief.notes.iter().any(|(path, note)| note.confidence == Some(Confidence::Low) && is_meant(path));
        if is_asked || is_doubted {
            let name = if input.at.kind == "values" { input.at.name().to_string() } else { input.at.to_string() };
            all.push(phrase!("{} is {}", Named(name), input.shown));
        }
    }
    all
}
