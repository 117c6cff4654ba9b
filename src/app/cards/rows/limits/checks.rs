//! Each check of the author with the values that it uses, then the other values.

use dsbench_arithmetic::{Dimension, Formula, Test};
use indexmap::IndexSet;

use super::templates;
use crate::app::cards::rows::prelude::*;
use crate::app::cards::{PAGE, formulas};
use crate::evaluation::numbers::checks::{Check, Standing, live, percent, worksheet};
use crate::model::brief::OwnCheck;
use crate::model::brief::worksheet::templates::{Question, Template};
use crate::model::brief::worksheet::{NamedValue, UNKNOWN};
use crate::text::clip::head;

/// Further ones are edited in the file.
const MOST: usize = 5 * PAGE;

/// Adds the values that a formula uses, each before those that it uses itself.
fn gather<'b>(b: &'b Brief, formula: &Formula, all: &mut IndexSet<&'b str>) {
    for name in formula.names() {
        if let Some(value) = b.values.get(&name.key)
            && all.insert(&value.name)
            && let Some(inner) = &value.formula
        {
            gather(b, inner, all);
        }
    }
}

fn values_of<'b>(b: &'b Brief, check: &OwnCheck) -> IndexSet<&'b str> {
    let mut all = IndexSet::new();
    if let Some(test) = &check.test {
        gather(b, &test.0.usage, &mut all);
    }
    all
}

pub(super) fn rows(w: &System<'_>) -> Vec<Row> {
    let b = w.written();
    let mut left: indexmap::IndexMap<&str, (&NamedValue, Option<String>)> = indexmap::IndexMap::new();
    for ((_, value), result) in b.values.iter().zip(live::results_at_peak(w)) {
        left.insert(&value.name, (value, result));
    }
    let mut rows = Vec::new();
    for (place, (id, stated)) in b.check.iter().enumerate().take(MOST) {
        let template = Template::of_check(id);
        let mut own = vec![name(b, *id, worksheet(w).check(id), template)];
        for (value, result) in values_of(b, stated).iter().filter_map(|name| left.shift_remove(name)) {
            let question = template.and_then(|template| template.question_for(&value.name));
            own.push(of_value(b, value, result, question).nested());
        }
        if let Some(template) = template {
            let has_several = values_of(b, stated).len() > template.questions.len();
            own.extend(templates::term_adder(template, *id, has_several));
        }
        own.extend([test(b, *id), goal(b, *id)]);
        rows.extend(own.into_iter().map(|row| row.drawn(View::Check(place))));
    }
    rows.extend(left.into_values().take(MOST).map(|(value, result)| of_value(b, value, result, None)));
    rows
}

fn name(b: &Brief, id: Id, check: Option<&Check>, template: Option<&Template>) -> Row {
    let row =
        Row::field(b, format!("check.{id}.text"), "Limit", format!("What does the document call this limit ({id})?"))
            .expecting("a name, such as Threads for provider calls")
            .clearing(move |draft, _| remove(draft, id));
    let is_named = !row.value.is_empty() && template.is_none_or(|template| template.text != row.value);
    let result = match check.map(|check| (&check.standing, &check.worst)) {
        Some((Standing::Kept | Standing::Broken, Some(worst))) => {
            let [need, limit] = &worst.outcome.shown;
            format!("{need} of {limit}  {:>4}", percent(worst.outcome.usage))
        }
        _ => "open".to_owned(),
    };
    let is_bad = check.is_some_and(|check| check.standing == Standing::Broken);
    let title = check.map_or_else(|| id.to_string(), |check| check.text.clone());
    Row { result, is_bad, ..row }.titled(title).ranked(if is_named { Rank::Shown } else { Rank::Main })
}

/// Removes a check with the values that nothing else uses.
fn remove(draft: &mut Draft, id: Id) -> Result<(), Error> {
    let own = draft.brief.check.get(&id).map(|check| values_of(&draft.brief, check)).unwrap_or_default();
    let own = own.into_iter().map(str::to_owned).collect_vec();
    draft.unset(&format!("check.{id}"))?;
    for name in &own {
        let is_set =
            draft.brief.sets().iter().flat_map(|(_, set)| &set.0).any(|(path, _)| *path == format!("values.{name}"));
        if draft.brief.unused_values().contains(&name.as_str()) && !is_set {
            draft.unset(&format!("values.{name}"))?;
        }
    }
    draft.confirmation.get_or_insert(format!("This removes the limit {id}, with the values that only it uses."));
    Ok(())
}

fn test(b: &Brief, id: Id) -> Row {
    let path = format!("check.{id}.test");
    let row = Row::field(b, &path, "Test", format!("Which test does this limit have to pass ({id})?"))
        .takes("NEED <= LIMIT", move |draft, text| enter_test(draft, &path, text))
        .owning([])
        .nested();
    let rank = if row.value.is_empty() { Rank::Main } else { Rank::Shown };
    Row { takes_formula: true, ..row }.ranked(rank)
}

/// The document lists it with the result of the check.
fn goal(b: &Brief, check: Id) -> Row {
    let stated = b.goal.iter().find(|(_, goal)| goal.checks.elements().any(|own| **own == *check));
    let id = stated.map_or_else(|| parts::free_id(b, "goal", &check), |(id, _)| id.to_string());
    let (at, is_new) = (format!("goal.{id}"), stated.is_none());
    let row = Row::field(b, format!("{at}.text"), "Goal", format!("Which goal does this limit decide ({check})?"))
        .expecting("its words for the table of goals, such as The file reaches the bank by 04:00")
        .identified(format!("goal/check.{check}"))
        .owning([at.clone()])
        .then(move |draft, _| if is_new { draft.set(&format!("{at}.checks"), vec![check.text()]) } else { Ok(()) });
    row.optional().nested().ranked(Rank::Shown)
}

pub(super) fn enter_test(draft: &mut Draft, path: &str, text: &str) -> Result<(), Error> {
    let test = Test::parse(text).map_err(|mistake| formulas::refusal(&mistake))?;
    formulas::ask_for_names(draft, &test.usage)?;
    draft.set(path, text)
}

pub(super) fn enter_value(draft: &mut Draft, name: &str, text: &str) -> Result<(), Error> {
    let formula = Formula::parse(text).map_err(|mistake| formulas::refusal(&mistake))?;
    draft.set(&format!("values.{name}"), formula.text())?;
    // A word alone is more likely a slip than a name for later.
    if formula.as_name().is_none() {
        formulas::ask_for_names(draft, &formula)?;
    }
    if formula.as_number().is_none()
        && let Some(answer) = formulas::result(&System::new(&draft.brief), name)
    {
        draft.readings.push(format!("{name} = {}", answer.shown));
    }
    Ok(())
}

/// A wrong unit would fit now, and make a later answer the mistake.
fn require_unit(question: &Question, brief: &Brief, text: &str) -> Result<(), Error> {
    let Some(wanted) = question.dimension().filter(|own| *own != Dimension::NUMBER) else { return Ok(()) };
    match formulas::result(&System::new(brief), text).and_then(|answer| answer.quantity.dimension) {
        Some(own) if own == Dimension::NUMBER || own.time != wanted.time => {
            Err(Error::unexpected(text, format!("{}, such as {}", wanted.words(), question.example[0])))
        }
        _ => Ok(()),
    }
}

fn of_value(b: &Brief, value: &NamedValue, result: Option<String>, question: Option<&'static Question>) -> Row {
    let name = value.name.clone();
    let text = match question {
        Some(question) if question.name == name => question.ask.clone(),
        Some(question) => format!("{} ({name})", question.ask),
        None => format!("What is {name}?"),
    };
    let example = question.map_or("1.5 s, 85/s or 20 GB", |question| question.example[0].as_str());
    let mut row = Row::new(value.path(), head(&name, 12), text)
        .showing(value.formula.as_ref().map(|formula| formula.text().to_owned()))
        .ranked(if value.formula.is_none() || question.is_some() { Rank::Main } else { Rank::Shown });
    for candidate in question.iter().flat_map(|question| question.candidates(b)) {
        let stated = formulas::stated(b, &candidate).unwrap_or_else(|| "As".to_owned());
        row.choices.push(Choice::new(candidate, format!("{stated} in the brief")));
    }
    let cleared = name.clone();
    let row = row
        .takes(format!("a number or a formula, such as {example}"), move |draft, text| {
            if let Some(question) = question {
                require_unit(question, &draft.brief, text)?;
            }
            enter_value(draft, &name, text)
        })
        .clearing(move |draft, _| clear_value(draft, &cleared));
    Row {
        result: if value.is_number() { String::new() } else { result.unwrap_or_default() },
        takes_formula: true,
        ..row
    }
}

/// A value that a formula uses stays, as one that is not known.
fn clear_value(draft: &mut Draft, name: &str) -> Result<(), Error> {
    let path = format!("values.{name}");
    if draft.brief.unused_values().contains(&name) {
        return draft.unset(&path);
    }
    let b = &draft.brief;
    let users = b.check.iter().filter(|(_, check)| values_of(b, check).contains(name)).map(|(id, _)| *id).collect_vec();
    let effect = match users.len() {
        0 => String::new(),
        _ => format!(" Without it, {} cannot be calculated.", crate::text::listed(users, 4)),
    };
    draft.confirmation = Some(format!("A formula uses {name}.{effect}"));
    draft.set(&path, UNKNOWN)
}
