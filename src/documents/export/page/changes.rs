//! Section 5: the changes of the author, and a proposed one for each risk that none of them resolves.

use indexmap::IndexSet;

use super::missing::Missing;
use super::{Page, course, paragraphs, table};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::typeset::authored;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::ranking::Entry;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::safeguards;
use crate::evaluation::rules::{Fix, UNSAFE_ROLLBACK};
use crate::model::brief::{Change, Id};
use crate::model::system::System;
use crate::order::Order;
use crate::text::{NamedIn, Phrase, capital, phrase};

/// The most risks that get a row.
const PROPOSED: usize = 10;
const LONGEST_MITIGATION: usize = 200;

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
    for (id, own) in stated {
        let before = own.before.as_deref().map_or_else(String::new, |before| format!(" (today: {})", markdown(before)));
        let action = own.after.as_deref().map_or_else(|| code(id), |text| authored(text.trim_end_matches('.')));
        all.push((action + &before, own.clone()));
    }
    let mut rows = Vec::new();
    let mut missing = Missing::new("change");
    for (text, own) in all {
        let phase = own.phase.as_ref().and_then(|phase| w.phase(phase));
        let loses_data =
            |risk: &Risk| phase.as_ref().is_some_and(|phase| risk.concerns(&phase.at, |f| f.rule == &UNSAFE_ROLLBACK));
        missing.row();
        rows.push([
            text,
            own.target.elements().map(|name| code(name)).collect_vec().join(", "),
            capital(&p.entries_named(|entry| entry.is_addressed_by(w, &own)).unwrap_or_default()),
            own.phase.as_deref().map(code).unwrap_or_default(),
            missing.text("the owner", "", own.owner.as_deref().map(markdown)),
            missing.text("the guardrail", "", own.guardrail.as_deref().map(authored)),
            p.marked(missing.text("the rollback", "", own.rollback.as_deref().map(authored)), loses_data),
        ]);
    }
    for entry in p.entries().iter().filter(|entry| entry.needs_decision()).take(PROPOSED) {
        rows.extend(proposed(p, entry, &mut missing));
    }
    if w.written().change.is_empty() {
        rows.extend(p.entries().iter().filter_map(|entry| mitigation(p, entry, &mut missing)));
    }
    paragraphs([table(["Change", "Affects", "For", "Phase", "Owner", "Guardrail", "Rollback"], rows), missing.line()])
}

fn owner(p: &Page<'_>, entry: &Entry<'_>, missing: &mut Missing) -> String {
    let own = entry.own.and_then(|(_, own)| own.owner.as_deref());
    missing.text("the owner", "", own.or(p.system().head().stated().owner().as_deref()).map(markdown))
}

fn proposed(p: &Page<'_>, entry: &Entry<'_>, missing: &mut Missing) -> Option<[String; 7]> {
    let risk = entry.calculated?;
    let action = proposal(p, risk, risk.fix.as_ref()?);
    missing.row();
    let owner = owner(p, entry, missing);
    let cells = safeguards::of(p.system(), risk).map(|own| {
        [missing.cell(p, "the guardrail", "", &own.guardrail), missing.cell(p, "the rollback", "", &own.rollback)]
    });
    let [guardrail, rollback] = cells.unwrap_or_default();
    Some([action, String::new(), format!("Risk {}", entry.number), String::new(), owner, guardrail, rollback])
}

/// A longer mitigation stays beside its risk.
fn mitigation(p: &Page<'_>, entry: &Entry<'_>, missing: &mut Missing) -> Option<[String; 7]> {
    let text =
        entry.own?.1.mitigation.as_deref().filter(|text| !text.contains('\n') && text.len() <= LONGEST_MITIGATION)?;
    missing.row();
    let owner = owner(p, entry, missing);
    let [guardrail, rollback] = ["the guardrail", "the rollback"].map(|value| missing.text(value, "", None));
    let action = authored(text.trim_end_matches('.'));
    Some([action, String::new(), format!("Risk {}", entry.number), String::new(), owner, guardrail, rollback])
}
