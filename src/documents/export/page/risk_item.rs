//! One risk of the list: its consequence, its cause, one figure against its limit, and the decision.

use super::words::ended;
use super::{Page, line, paragraphs};
use crate::collect::CollectVec;
use crate::documents::decision::typeset::{authored, consequence_before, fix_in_full};
use crate::documents::export::blocks::stated;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::ranking::Entry;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::flows::Story;
use crate::evaluation::numbers::checks::{Check, Standing, percent, with_changes};
use crate::evaluation::rules::{CONTRADICTED, Topic};
use crate::model::brief;
use crate::text::{Authored, Phrase, phrase};

/// The most steps of a counterexample.
const STEPS: usize = 9;

/// `is_told` says whether it shows its counterexample.
pub(super) fn item(p: &Page<'_>, entry: &Entry<'_>, is_told: bool) -> String {
    let steps = match entry.calculated {
        Some(risk) if is_told => steps(p, risk),
        _ => Vec::new(),
    };
    let own = entry.own.map(|(_, own)| own);
    let text = own.and_then(|own| own.text.as_deref()).map(|text| stated("", &ended(text))).unwrap_or_default();
    let cause = match entry.calculated {
        Some(risk) if text.is_empty() && !is_of_checks(entry) => consequence_before(p.system(), risk, &steps),
        _ => String::new(),
    };
    let figure = match entry.checks.first() {
        Some(check) if cause.is_empty() => figure(p, entry, check, &text),
        _ => String::new(),
    };
    let story = match entry.calculated.and_then(|risk| risk.lead().story()) {
        // The race is in the middle of a counterexample, which a cut would lose.
        Some(whole) if steps.len() > STEPS + 1 => itemised(p, &whole.turns()),
        _ => itemised(p, &steps),
    };
    let first = [headline(p, entry, &text), text, cause, figure];
    let mut decision = vec![decision(p, entry)];
    if let Some(own) = own {
        decision.extend(details(own));
    }
    if first.iter().chain(&decision).any(|part| part.contains('\n')) {
        paragraphs(first.into_iter().chain([story]).chain(decision))
    } else if story.is_empty() {
        format!("{}\n{}", line(first), line(decision))
    } else {
        paragraphs([line(first), story, line(decision)])
    }
}

/// Whether checks of the author measure it, whose arithmetic the table of limits has.
fn is_of_checks(entry: &Entry<'_>) -> bool {
    let mut findings = entry.calculated.iter().flat_map(|risk| &risk.findings);
    !entry.checks.is_empty() && (entry.own.is_some() || findings.all(|finding| finding.rule.topic == Topic::OwnLimit))
}

fn headline(p: &Page<'_>, entry: &Entry<'_>, text: &str) -> String {
    match (entry.own.map(|(id, own)| (id, &own.headline)), entry.calculated) {
        (Some((_, Some(headline))), _) => format!("**{}**", authored(&ended(headline))),
        (_, Some(risk)) => format!("**{}**", p.sentence(risk.headline(p.system()))),
        (Some((id, None)), None) if text.is_empty() => code(&id),
        _ => String::new(),
    }
}

fn comparison(check: &Check) -> Option<Phrase> {
    if let Standing::Open(why) | Standing::Absent(why) = &check.standing {
        return Some(why.into());
    }
    let decisive = check.decisive()?;
    let mut text = check.against_limit(decisive);
    // A scenario must not hide that the stated values miss the limit too.
    if let Some(plain) = check.other_misses().find(|own| own.is_at_peak() && !decisive.is_at_peak()) {
        text += &phrase!("; even without that, it needs {} of the limit", percent(plain.usage));
    }
    Some(text)
}

/// Empty if the text of the author has both numbers.
fn figure(p: &Page<'_>, entry: &Entry<'_>, check: &Check, text: &str) -> String {
    let is_said = check.decisive().is_some_and(|own| own.shown.iter().all(|side| text.contains(&markdown(side))));
    if is_said {
        return String::new();
    }
    let Some(comparison) = comparison(check) else { return String::new() };
    let has_own_headline = entry.own.is_some_and(|(_, own)| own.headline.is_some());
    if entry.calculated.is_some() && !has_own_headline {
        p.sentence(phrase!("it needs {comparison}"))
    } else {
        p.sentence(phrase!("{}: {comparison}", Authored(&check.text)))
    }
}

fn decision(p: &Page<'_>, entry: &Entry<'_>) -> String {
    let mut parts = Vec::new();
    if entry.is_settled() {
        // The author may have a case in mind that the brief lacks.
        let has_scenarios = entry.checks.iter().any(|check| check.outcomes.len() > 1);
        let scope = if has_scenarios {
            "in every calculated scenario"
        } else {
            "at the stated values. No failure or scenario of the brief changes them"
        };
        parts.push(format!("*Settled:* it stays within its limit {scope}."));
    }
    parts.push(changes(p, entry));
    if entry.needs_decision()
        && let Some(risk) = entry.calculated
    {
        for (label, fix) in [("*Fix:*", &risk.fix), ("*Or:*", &risk.setting)] {
            if let Some(fix) = fix {
                parts.push(format!("{label} {}.", fix_in_full(p.system(), risk, fix)));
            }
        }
    }
    if let Some((_, own)) = entry.own
        && let Some(why) = &own.accepted
    {
        parts.push(format!("*Accepted:* {}", authored(&ended(why))));
    }
    line(parts)
}

/// The changes of the author. One that an earlier risk has printed is only referred to.
fn changes(p: &Page<'_>, entry: &Entry<'_>) -> String {
    let w = p.system();
    let mut parts = indexmap::IndexSet::new();
    for id in &entry.changes {
        // A reference to a risk stands for all its changes.
        let is_shared = |other: &&Entry<'_>| {
            other.changes.contains(id) && other.changes.iter().all(|own| entry.changes.contains(own))
        };
        let first = p.entries().iter().find(is_shared).map_or(0, |other| other.number);
        parts.insert(match w.written().change.get(id).and_then(|change| change.after.as_deref()) {
            _ if first < entry.number => format!("As for risk {first}."),
            Some(action) => authored(&ended(action)),
            None => format!("The change {}.", code(id)),
        });
    }
    if parts.is_empty() {
        return String::new();
    }
    format!("*Fix:* {}", line([line(parts), shortfall(p, entry)]))
}

/// A sentence on the first check of a risk that stays broken with the changes.
fn shortfall(p: &Page<'_>, entry: &Entry<'_>) -> String {
    if !entry.sets_values(p.system()) {
        return String::new();
    }
    let Some(sheet) = with_changes(p.system()) else { return String::new() };
    for check in &entry.checks {
        if let Some(after) = sheet.check(check.at.name())
            && after.standing == Standing::Broken
            && let Some(left) = comparison(after)
        {
            return format!("**That is not enough:** {}.", p.text(left));
        }
    }
    String::new()
}

fn details(risk: &brief::Risk) -> Vec<String> {
    let rated = |value: Option<u64>| value.map(|value| format!("{value} of 5"));
    let details = [
        ("*Mitigation:*", risk.mitigation.clone()),
        ("*Detection:*", risk.detection.clone()),
        ("*Remaining risk:*", risk.residual.clone()),
        ("*Likelihood:*", rated(risk.likelihood)),
        ("*Impact:*", rated(risk.impact)),
        ("*Owner:*", risk.owner.as_deref().map(markdown)),
    ];
    let mut parts = Vec::new();
    for (label, text) in details {
        parts.extend(text.filter(|text| !text.trim().is_empty()).map(|text| stated(label, &ended(&text))));
    }
    parts
}

pub(super) fn has_steps(p: &Page<'_>, entry: &Entry<'_>) -> bool {
    entry.calculated.is_some_and(|risk| !steps(p, risk).is_empty())
}

/// The counterexample that a search has found.
fn steps(p: &Page<'_>, risk: &Risk) -> Vec<Phrase> {
    let lead = risk.lead();
    let claims =
        p.design.checked.iter().filter(|checked| lead.rule == &CONTRADICTED && lead.at.contains(&checked.claim.at));
    let of_claim = || {
        claims.filter_map(|checked| Some(checked.steps()?.iter().map(Phrase::from).collect_vec())).min_by_key(Vec::len)
    };
    lead.story().map(Story::phrases).or_else(of_claim).unwrap_or_default()
}

/// A longer counterexample keeps its first and last steps.
fn itemised(p: &Page<'_>, steps: &[Phrase]) -> String {
    let item = |step: &Phrase| format!("- {}", p.sentence(step));
    let mut items: Vec<String> = steps.iter().map(item).collect_vec();
    if steps.len() > STEPS + 1 {
        let omitted = STEPS / 2..steps.len() - STEPS / 2;
        let note = format!("- ({} more steps, which `dsbench verify` shows.)", omitted.len());
        items.splice(omitted, [note]);
    }
    items.join("\n")
}
