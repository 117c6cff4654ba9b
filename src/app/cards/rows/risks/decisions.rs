//! The numbered risks, each with the decision on it and the values that its changes set.

use std::sync::Arc;

use super::ranking::{self, Listed};
use crate::app::cards::PAGE;
use crate::app::cards::rows::dismissals::{self, Dismisser, NOT_APPLICABLE};
use crate::app::cards::rows::prelude::*;
use crate::app::cards::rows::sets::Set;
use crate::documents::decision::typeset::plain_sentence;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::assessment::ranking::{Entry, entries};
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::safeguards;
use crate::evaluation::numbers::checks::live::filled;
use crate::evaluation::numbers::checks::usage_with_changes;
use crate::evaluation::numbers::sizing::{self, sizing};
use crate::evaluation::rules::Finding;
use crate::evaluation::rules::dismissed::reports;
use crate::model::brief::Change;
use crate::model::system::stack::Presumed;
use crate::text::clip::clip;
use crate::text::{Authored, phrase};

const CONFIRM: &str = "confirm";
const FIX: &str = "fix";
const CHANGE: &str = "change";
const ACCEPT: &str = "accept";
const REWORD: &str = "reword";
const UP: &str = "move up";

/// The most characters of a text of a change.
const LONGEST: usize = 199;

pub(super) fn rows(facts: &Assessment) -> Vec<Row> {
    let w = facts.system();
    let mut entries = entries(&w, facts.open_risks());
    entries.truncate(PAGE);
    let all: Arc<[Listed]> = entries.iter().map(|entry| Listed::new(entry, entry.title(&w))).collect();
    let mut changes = indexmap::IndexSet::new();
    let mut rows = Vec::new();
    for (place, entry) in entries.iter().enumerate() {
        let limit = built_in_limit(&w, entry);
        let mut own = vec![decision(facts, &w, entry, &all, place)];
        own.extend(measure(w.written(), entry));
        for id in entry.changes.iter().filter(|id| changes.insert(**id)) {
            own.extend(change(w.written(), *id, entry, limit));
        }
        let view = match (entry.checks.first(), limit) {
            (Some(check), _) => w.written().check.get_index_of(check.at.name()).map(View::Check),
            (None, limit) => limit.map(|row| View::Limit(Id::from(&*row.id()))),
        };
        rows.extend(own.into_iter().map(|row| Row { view, ..row }));
    }
    rows
}

fn built_in_limit<'a>(w: &'a System<'_>, entry: &Entry<'_>) -> Option<&'a sizing::Row> {
    let findings = &entry.calculated?.findings;
    sizing(w).rows.iter().find(|row| row.has.is_some() && findings.iter().any(|finding| reports(finding, row)))
}

/// "254% → 42%", or the state of its decision.
fn result(w: &System<'_>, entry: &Entry<'_>) -> String {
    let effect = usage_with_changes(w, entry.checks.first().copied(), built_in_limit(w, entry));
    match effect {
        _ if entry.is_settled() => "settled".to_owned(),
        Some(effect) if entry.sets_values(w) => effect.to_string(),
        _ if entry.is_addressed() => "has a change".to_owned(),
        _ if entry.is_accepted() => "accepted".to_owned(),
        _ => "open".to_owned(),
    }
}

/// Its cause and its figure.
fn details(w: &System<'_>, entry: &Entry<'_>) -> String {
    let own = entry.own.map(|(_, own)| own);
    let mut parts = Vec::from_iter(own.and_then(|own| own.text.as_deref()).map(|text| filled(w, text, false)));
    match (entry.checks.first().and_then(|check| Some((*check, check.decisive()?))), entry.calculated) {
        (Some((check, outcome)), _) => {
            parts.push(plain_sentence(w, phrase!("{}: {}", Authored(&check.text), check.against_limit(outcome))));
        }
        (None, Some(risk)) => parts.push(plain_sentence(w, risk.consequence(w))),
        (None, None) if own.is_some_and(|own| own.findings.is_some()) => {
            parts.push("Its finding is gone or waived; Delete removes the risk.".to_owned());
        }
        (None, None) => {}
    }
    parts.extend(own.and_then(|own| own.accepted.as_deref()).map(|why| format!("Accepted: {why}")));
    parts.join(" ").trim().to_owned()
}

fn decision(facts: &Assessment, w: &System<'_>, entry: &Entry<'_>, all: &Arc<[Listed]>, place: usize) -> Row {
    let listed = &all[place];
    let suggested = entry.calculated.and_then(|risk| Some((risk, risk.fix.as_ref()?)));
    let mut note = details(w, entry);
    let mut choices = Vec::new();
    let mut fix = None;
    if let Some((risk, suggested)) = suggested {
        let says = plain_sentence(w, suggested.says());
        if !suggested.edits.is_empty() {
            choices.push(Choice::new(FIX, says.trim_end_matches('.')).or("fix it, apply, apply it"));
            fix = Some((suggested.edits.clone(), as_change(w, risk)));
        } else if entry.checks.is_empty() {
            note = format!("{note} Suggested: {says}");
        }
    }
    let findings = entry.calculated.iter().flat_map(|risk| &risk.findings);
    let confirmation = findings.flat_map(Finding::defaults).flat_map(Presumed::edits).collect_vec();
    if !confirmation.is_empty() {
        choices.insert(
            0,
            Choice::new(CONFIRM, "The defaults hold; else state yours on their cards").or("confirmed, confirm it"),
        );
    }
    let confirms = if confirmation.is_empty() { String::new() } else { CONFIRM.to_owned() };
    choices.push(Choice::new(CHANGE, "Your own fix, with its effect").or("own change, my fix").asking("the change"));
    choices.push(Choice::new(ACCEPT, "It is real, and stays as it is").or("accepted, accept it").asking("the reason"));
    if listed.checks.is_empty() && !listed.findings.is_empty() {
        choices.push(dismissals::choice());
    }
    choices.push(Choice::new(REWORD, "Your own headline").or("headline, rename").asking("the headline"));
    if place > 0 {
        choices.push(Choice::new(UP, format!("It becomes risk {}", entry.number - 1)).or("up, raise"));
    }
    let question = format!("Risk {}: {} {note} What do you decide?", entry.number, listed.headline);
    // It has to stay the same when a calculated risk becomes the author's.
    let id = match (entry.calculated, listed.own) {
        (Some(risk), _) => risk.lead().key(),
        (None, own) => format!("risk.{}", own.map_or("", |id| id.text())),
    };
    let decider = Decider {
        all: Arc::clone(all),
        place,
        fix,
        confirmation,
        dismisser: Dismisser::new(listed.findings.clone(), facts.today()),
        is_error: entry.is_error(),
    };
    let result = result(w, entry);
    let mut row = Row::new("risk", &format!("Risk {}", entry.number), question)
        .titled(format!("{}. {}", entry.number, listed.headline))
        .showing(if entry.needs_decision() { None } else { Some(result.clone()) })
        .identified(id)
        .deciding(choices, move |draft, label, text| decider.decide(draft, label, text));
    if let Some(own) = listed.own {
        row = row.clearing(move |draft, _| {
            draft.confirmation = Some("This removes your words and your decision on this risk.".to_owned());
            draft.unset(&format!("risk.{own}"))
        });
    }
    let is_bad = entry.needs_decision() && entry.is_error();
    Row { result, is_bad, note, confirms, is_numbered: true, trace: listed.headline.clone(), ..row }.decisive()
}

struct Decider {
    all: Arc<[Listed]>,
    place: usize,
    /// The edits of the suggested fix, and its row for the change list.
    fix: Option<(Vec<Edit>, Option<toml::Table>)>,
    /// The edits that state the defaults on which it depends.
    confirmation: Vec<Edit>,
    dismisser: Dismisser,
    is_error: bool,
}

impl Decider {
    fn decide(&self, draft: &mut Draft, label: &str, text: &str) -> Result<(), Error> {
        let listed = &self.all[self.place];
        if label == FIX {
            return self.apply_fix(draft);
        }
        if label == CONFIRM {
            draft.remarks.push("The defaults are stated now, so `check` counts this risk.".to_owned());
            return draft.apply(self.confirmation.iter().cloned());
        }
        if label == NOT_APPLICABLE {
            self.dismisser.write(draft, text)?;
            return ranking::release(draft, listed).map(drop);
        }
        let id = ranking::adopt(draft, &self.all, self.place)?;
        match label {
            ACCEPT => {
                if self.is_error {
                    draft.remarks.push("Accepted. `check` fails on it until it is waived under Findings.".to_owned());
                }
                draft.set(&format!("risk.{id}.accepted"), text)
            }
            REWORD => draft.set(&format!("risk.{id}.headline"), text),
            UP => {
                // The place in a plain register means nothing.
                if !draft.brief.ranks_risks() {
                    draft.set(&format!("risk.{id}.headline"), listed.headline.as_str())?;
                }
                ranking::put(draft, id, self.place - 1)
            }
            _ => {
                let at = format!("change.{}", ranking::new_id(&draft.brief, "change", text));
                draft.set(&format!("{at}.after"), text)?;
                draft.set(&format!("{at}.for"), vec![id.text()])
            }
        }
    }

    fn apply_fix(&self, draft: &mut Draft) -> Result<(), Error> {
        let Some((edits, change)) = &self.fix else { return Ok(()) };
        draft.apply(edits.iter().cloned())?;
        let own = ranking::release(draft, &self.all[self.place])?;
        let Some(mut change) = change.clone() else {
            draft.remarks.push("Applied.".to_owned());
            return Ok(());
        };
        change.extend(own.map(|id| ("for".to_owned(), vec![id.text()].into())));
        draft.remarks.push("Applied. Check its suggested owner, guardrail and rollback under Rollout.".to_owned());
        let mut paths = (1..).map(|number| format!("change.fix-{number}"));
        let path = paths.find(|path| !draft.brief.has(path)).unwrap_or_default();
        draft.apply([Edit::set(path, change)])
    }
}

/// The row of the change list for an applied fix: the brief has it at once, but the system does not.
fn as_change(w: &System<'_>, risk: &Risk) -> Option<toml::Table> {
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
    Some(row)
}

/// The cause of a risk that no rule explains, and the check of one that the author has worded.
fn measure(b: &Brief, entry: &Entry<'_>) -> Vec<Row> {
    let Some((id, own)) = entry.own.filter(|(_, own)| own.findings.is_none()) else { return Vec::new() };
    let cause =
        Row::field(b, format!("risk.{id}.text"), "Cause", format!("How does risk {} come about?", entry.number));
    let cause = cause.expecting("a sentence").optional().nested();
    if own.headline.is_none() {
        return if entry.needs_decision() { Vec::new() } else { vec![cause.ranked(Rank::Shown)] };
    }
    let mut rows = vec![cause];
    let mut check =
        Row::field(b, format!("risk.{id}.checks"), "Check", format!("Which limit measures risk {}?", entry.number));
    for (name, stated) in &b.check {
        check.choices.push(Choice::new(name.text(), stated.text.as_deref().unwrap_or("Your check")));
    }
    if !b.check.is_empty() {
        rows.push(check.expecting("").optional().nested());
    }
    rows
}

/// Its first words, unless another change begins with them too.
fn name_of_change(b: &Brief, id: Id) -> String {
    let words = |change: &Change| change.after.as_deref().map(|text| clip(text, 40));
    match b.change.get(&id).and_then(words) {
        Some(own) if b.change.values().filter(|other| words(other).as_ref() == Some(&own)).count() == 1 => {
            format!("\"{own}\"")
        }
        _ => id.to_string(),
    }
}

fn change(b: &Brief, id: Id, entry: &Entry<'_>, limit: Option<&sizing::Row>) -> Vec<Row> {
    let at = format!("change.{id}");
    let name = name_of_change(b, id);
    let action = Row::field(b, format!("{at}.after"), "Change", format!("What does the change {name} do?"))
        .owning([at.clone()])
        .ranked(Rank::Shown)
        .nested();
    let inputs = entry.checks.iter().flat_map(|check| &check.trace.inputs).map(|input| input.at);
    let of_limit = limit.iter().flat_map(|row| row.trace.inputs.iter().map(|input| input.at).chain([row.field]));
    let foremost = inputs.chain(of_limit).map(|at| at.to_string()).collect_vec();
    let has_figure = !foremost.is_empty();
    let stated = b.change.get(&id).and_then(|change| change.set.as_ref());
    let mut rows = vec![action];
    rows.extend(Set { path: format!("{at}.set"), stated, words: format!("with the change {name}"), foremost }.rows(b));
    if !has_figure && let Some(adder) = rows.last_mut() {
        adder.rank = Rank::More;
    }
    rows
}
