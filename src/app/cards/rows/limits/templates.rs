//! The rows that add a limit, from a template or as a typed line, and a further term of its sum.

use dsbench_arithmetic::{Test, check_name};

use super::checks::{enter_test, enter_value};
use crate::app::cards::formulas;
use crate::app::cards::rows::prelude::*;
use crate::model::brief::worksheet::templates::Template;

pub(super) fn adder(b: &Brief) -> Row {
    let mut row = Row::new("check", "Add a limit", "Which limit could decide this design?")
        .titled("Add a limit: a quota, a job's duration, a backlog, the bill, ...")
        .drawn(View::Check(b.check.len()));
    for template in Template::by_fit(b) {
        row.choices.push(Choice::new(&template.name, &template.title).or(&template.text));
    }
    Row { takes_formula: true, ..row.takes("NAME = FORMULA, or NEED <= LIMIT", add) }.adding(!b.check.is_empty())
}

fn add(draft: &mut Draft, text: &str) -> Result<(), Error> {
    if let Some(template) = Template::named(text) {
        let filled = template.unanswered(&draft.brief)?;
        return draft.apply(filled.edits);
    }
    if Test::is_meant(text) {
        let id = parts::free_id(&draft.brief, "check", "own");
        let named = text.rsplit_once(" = ").or_else(|| text.rsplit_once(": "));
        let (words, test) = named.filter(|(words, _)| !Test::is_meant(words)).unwrap_or(("", text));
        enter_test(draft, &format!("check.{id}.test"), test.trim())?;
        return if words.is_empty() { Ok(()) } else { draft.set(&format!("check.{id}.text"), words.trim()) };
    }
    let Some((name, formula)) = text.split_once('=') else {
        return Err(Error::unexpected(text, "a template, NAME = FORMULA, or NEED <= LIMIT"));
    };
    let name = name.trim();
    check_name(name).map_err(|mistake| formulas::refusal(&mistake))?;
    let name = draft.brief.values.get(&name.to_lowercase()).map_or(name, |known| &known.name).to_owned();
    enter_value(draft, &name, formula.trim())
}

/// `None` for a template without a sum.
pub(super) fn term_adder(template: &'static Template, check: Id, has_several: bool) -> Option<Row> {
    let term = template.term.as_deref()?;
    let row =
        Row::new(format!("check.{check}.test"), "Add", format!("Does another {term} count for this limit ({check})?"))
            .offers(&[("yes", "Its questions follow")])
            .takes("", move |draft, text| {
                if Words::new(text, "").is("no, n, none") {
                    return Ok(());
                }
                if text != "yes" {
                    return Err(Error::unexpected(text, "an option"));
                }
                let filled = template.further_term(&draft.brief, &check)?;
                draft.apply(filled.edits)
            });
    Some(Row { note: format!("another {term}"), ..row }.adding(has_several).nested())
}
