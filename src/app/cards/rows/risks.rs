//! The decision on each risk, and what the author adds in their own words.

use super::prelude::*;
use crate::app::cards::{PAGE, Time};
use crate::documents::decision::typeset::plain_sentence;
use crate::documents::review;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::safeguards;
use crate::evaluation::rules::Waivable;
use crate::model::system::hazards::is_record;
use crate::text::clip::clip;

pub(in crate::app::cards) fn decisions(facts: &Assessment) -> Vec<Row> {
    let w = facts.system();
    let is_open = |risk: &&Risk| risk.own.is_none_or(|id| !w.written().has_decided(id));
    facts.open_risks().iter().filter(is_open).take(PAGE).map(|risk| decision(facts, &w, risk)).collect_vec()
}

/// The row of the change list for an applied fix: the brief has it at once, but the system does not.
fn as_change(w: &System<'_>, risk: &Risk) -> Option<Edit> {
    const LONGEST: usize = 199;
    let (brief, fix, part) = (w.written(), risk.fix.as_ref()?, risk.lead().at.first()?.id?);
    let safeguards = safeguards::of(w, risk)?;
    // A change lists its differences anyway, and the fix of a flow brings its row.
    if brief.is_of_change() || fix.edits.iter().any(|edit| edit.path().starts_with("change.")) {
        return None;
    }
    let plain = |text: &str| clip(plain_sentence(w, text).trim_end_matches('.'), LONGEST);
    let edited: indexmap::IndexSet<&str> = fix.edits.iter().filter_map(|edit| edit.path().split('.').nth(1)).collect();
    let targets = if edited.is_empty() { vec![part.text()] } else { Vec::from_iter(edited) };
    // The risk leaves the document with its fix, so the row has to give the reason.
    let reason = clip(&risk.headline(w).replace('`', ""), LONGEST);
    let mut row = toml::Table::from_iter([("target".to_owned(), targets.into()), ("before".to_owned(), reason.into())]);
    let task = risk.words_of(fix).action;
    let cells = [
        ("after", Some(&task)),
        ("guardrail", safeguards.guardrail.known()),
        ("rollback", safeguards.rollback.known()),
    ];
    for (field, text) in cells {
        row.extend(text.map(|text| (field.to_owned(), plain(text).into())));
    }
    row.extend(brief.get("brief.owner").map(|owner| ("owner".to_owned(), owner)));
    let mut paths = (1..=brief.change.len() + 1).map(|number| format!("change.fix-{number}"));
    Some(Edit::set(paths.find(|path| !brief.has(path))?, row))
}

fn decision(facts: &Assessment, w: &System<'_>, risk: &Risk) -> Row {
    let number = risk.number;
    let headline = plain_sentence(w, risk.title(w));
    let fix = risk.fix.as_ref().map(|fix| (plain_sentence(w, fix.says()), fix.edits.clone()));
    let advice =
        fix.as_ref().filter(|(_, edits)| edits.is_empty()).map_or_else(String::new, |(text, _)| format!(" {text}"));
    let question = format!("{headline} {}{advice}", plain_sentence(w, risk.consequence(w)));
    let mut row = Row::new("waiver", &format!("Risk {number}"), question)
        .showing(Some(headline))
        .offering(Some(Choice::new("leave", "The document asks for a decision").or("leave it, later")));
    let fix = fix.filter(|(_, edits)| !edits.is_empty());
    let change = as_change(w, risk);
    row.choices.extend(
        fix.iter().map(|(text, _)| Choice::new("fix", text.trim_end_matches('.')).or("fix it, apply, apply it")),
    );
    let keys: Vec<String> = risk.findings.iter().map(crate::evaluation::rules::Finding::key).collect_vec();
    let (can_waive, today) = (risk.findings.iter().all(|finding| finding.waivable != Waivable::Never), facts.today());
    let row =
        row.owning([]).takes(if can_waive { "why the owner accepts it" } else { "" }, move |draft, text| {
            match (text, &fix) {
                ("leave", _) => Ok(()),
                ("fix", Some((says, edits))) => {
                    draft.remarks.push(match change {
                        Some(_) => {
                            "Applied. Check its suggested owner, guardrail and rollback under Rollout.".to_owned()
                        }
                        None => format!("Applied: {says}"),
                    });
                    draft.apply(edits.iter().chain(&change).cloned())
                }
                _ if !can_waive => {
                    Err(Error::Syntax("this risk cannot be accepted; change the design or the goal".to_owned()))
                }
                _ => {
                    let owner = typed::stated(&draft.brief, "brief.owner")
                        .ok_or(Error::Empty("the owner on the first card; a waiver needs a name"))?;
                    draft.remarks.push(format!("Accepted by {owner}; the waiver expires in 90 days."));
                    keys.iter().try_for_each(|key| {
                        draft.apply(
                            review::waiver(key, text, &owner, today, None)
                                .map_err(|why| Error::Syntax(why.to_string()))?,
                        )
                    })
                }
            }
        });
    Row { time: Time::Any, ..row }
}

pub(super) fn own_words(b: &Brief) -> Vec<Row> {
    let mut rows = Vec::new();
    let holders = parts::holders(b);
    let main = b
        .dataset
        .iter()
        .filter(|(id, _)| !holders.contains(id))
        .min_by_key(|(_, own)| (own.invariants.is_none(), !is_record(own)));
    if let Some((id, store)) = main {
        let stated = store.invariants.as_ref().map_or(0, Vec::len);
        for place in 0..=stated {
            let (list, number) = (format!("dataset.{id}.invariants"), place + 1);
            let question = if place == 0 {
                "What must never happen to the data?".to_owned()
            } else {
                format!("What else must never happen (rule {number})?")
            };
            let row = Row::field(b, format!("{list}[{place}].text"), "Invariant", question)
                .owning([format!("{list}[{place}]")])
                .settling(&list);
            rows.push(row.when(place == 0).takes(
                "a rule, such as An order is never charged twice",
                move |draft, text| {
                    if place < stated {
                        return draft.set(&format!("{list}[{place}].text"), text);
                    }
                    draft.apply([Edit::append(&list, toml::Table::from_iter([("text".to_owned(), text.into())]))])
                },
            ));
        }
    }
    rows.extend([
        Row::field(b, "brief.risks", "Other risks", "Which further risks do you see?"),
        Row::field(b, "brief.alternatives", "Alternatives", "Which other designs did you consider, and why not those?"),
        Row::field(b, "brief.problem", "Problem", "What is wrong today, and why solve it now?")
            .when(crate::app::cards::is_change(b)),
    ]);
    rows
}
