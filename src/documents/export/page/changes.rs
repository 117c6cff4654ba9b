//! Section 5: the changes of the author, and a proposed one for each risk that none of them resolves.

use indexmap::IndexSet;

use super::{Page, course, table};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::{Cell, safeguards};
use crate::evaluation::numbers::checks::{is_mended_by, worksheet};
use crate::evaluation::rules::{BROKEN_CHECK, Fix, UNSAFE_ROLLBACK};
use crate::model::brief::{Change, Id};
use crate::model::system::System;
use crate::order::Order;
use crate::text::{NamedIn, Phrase, capital, phrase};

/// The most risks that get a row.
const PROPOSED: usize = 10;
const LONGEST_MITIGATION: usize = 200;

fn resolves(w: &System<'_>, change: &Change, risk: &Risk) -> bool {
    let lead = risk.lead();
    if lead.rule == &BROKEN_CHECK
        && let Some(set) = &change.set
        && let Some(check) = lead.at.first().and_then(|at| worksheet(w).check(at.name()))
        && is_mended_by(w, check, set)
    {
        return true;
    }
    change
        .findings
        .elements()
        .any(|key| risk.findings.iter().any(|finding| finding.key() == **key || finding.rule.id == &**key))
}

/// A row has to be understood without its risk, so it names the parts that a fix changes.
fn proposal(p: &Page<'_>, risk: &Risk, fix: &Fix) -> String {
    const NAMED: usize = 2;
    let (w, action) = (p.system(), risk.words_of(fix).action);
    let edits = fix.plain_edits(w.written());
    let mut parts: IndexSet<NamedIn<'_, &str>> = IndexSet::new();
    for edit in &edits {
        let mut steps = edit.path().split('.');
        parts.extend(steps.next().zip(steps.next()).map(|(table, id)| NamedIn(table, id)));
    }
    if edits.is_empty() && !action.has_names() {
        for at in risk.findings.iter().filter_map(|finding| finding.at.first()) {
            parts.insert(NamedIn(at.kind, at.name()));
        }
    }
    parts.retain(|part| is_entity(w, part.1));
    let names: IndexSet<Phrase> = parts.iter().map(Phrase::of).collect();
    let callee = |id: &str| w.call(id).and_then(|call| call.callee());
    let is_named = |id: &str| action.names(id) || callee(id).is_some_and(|to| action.names(to.id));
    if names.is_empty() || names.len() > NAMED || parts.iter().any(|part| is_named(part.1)) {
        format!("Proposed: {}", p.text(action))
    } else {
        p.text(phrase!("Proposed for {}: {action}", Phrase::join(names, "and")))
    }
}

/// Whether the brief has a part, a call or a workload of that name. A fix can also edit a goal, or add an entity.
fn is_entity(w: &System<'_>, id: &str) -> bool {
    let kinds = ["service", "dataset", "queue", "cache", "call", "workload", "lock", "transaction"];
    kinds.iter().any(|kind| w.written().as_filed().has(&format!("{kind}.{id}")))
}

pub(in crate::documents::export) fn changes(p: &Page<'_>) -> String {
    let w = p.system();
    let mut stated: Vec<(&Id, &Change)> = w.written().change.iter().collect_vec();
    stated.order_by_key(|(_, own)| {
        own.phase.as_ref().and_then(|phase| w.phase(phase)?.order().value).unwrap_or(u64::MAX)
    });
    let mut all = course::differences(p, &mut stated);
    all.extend(stated.into_iter().map(|(id, own)| {
        let before = own.before.as_deref().map_or_else(String::new, |before| format!(" (today: {})", markdown(before)));
        (own.after.as_deref().map_or_else(|| code(id), markdown) + &before, own.clone())
    }));
    let words = |text: &Option<String>| text.as_deref().map_or_else(|| Cell::NotStated.to_string(), markdown);
    let own = all.iter().map(|(text, own)| {
        let phase = own.phase.as_ref().and_then(|phase| w.phase(phase));
        let loses_data =
            |risk: &Risk| phase.as_ref().is_some_and(|phase| risk.concerns(&phase.at, |f| f.rule == &UNSAFE_ROLLBACK));
        [
            text.clone(),
            own.target.elements().map(|name| code(name)).collect_vec().join(", "),
            capital(&p.risks_named(|risk| resolves(w, own, risk)).unwrap_or_default()),
            own.phase.as_deref().map(code).unwrap_or_default(),
            words(&own.owner),
            words(&own.guardrail),
            p.marked(words(&own.rollback), loses_data),
        ]
    });
    let open = p.design.risks().iter().zip(1..).filter(|(risk, _)| !all.iter().any(|(_, own)| resolves(w, own, risk)));
    let proposed = open.take(PROPOSED).filter_map(|(risk, number)| {
        let fix = risk.fix.as_ref()?;
        let cells = safeguards::of(w, risk).map(|own| [p.cell(own.guardrail), p.cell(own.rollback)]);
        let [guardrail, rollback] = cells.unwrap_or_default();
        Some([
            proposal(p, risk, fix),
            String::new(),
            format!("Risk {number}"),
            String::new(),
            words(w.head().stated().owner()),
            guardrail,
            rollback,
        ])
    });
    // A longer mitigation stays beside its risk.
    let is_short =
        |text: &&str| !text.contains('\n') && text.len() <= LONGEST_MITIGATION && w.written().change.is_empty();
    let mitigations = w.written().risk.values().filter_map(|risk| {
        let (text, owner) = (
            risk.mitigation.as_deref().filter(is_short)?,
            risk.owner.clone().or_else(|| w.head().stated().owner().clone()),
        );
        let none = String::new;
        Some([
            markdown(text.trim_end_matches('.')),
            none(),
            "Known risk".to_owned(),
            none(),
            words(&owner),
            words(&None),
            words(&None),
        ])
    });
    table(
        ["Change", "Affects", "For", "Phase", "Owner", "Guardrail", "Rollback"],
        own.chain(proposed).chain(mitigations),
    )
}
