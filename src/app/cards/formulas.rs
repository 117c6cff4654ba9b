//! Formulas in the rows: their names, their results, and a formula in the place of a number.

use dsbench_arithmetic::{Dimension, Formula, Mistake, Quantity};

use super::draft::Draft;
use super::row::Row;
use super::typed;
use crate::collect::CollectVec;
use crate::evaluation::numbers::checks::live;
use crate::model::brief::reader::nearest;
use crate::model::brief::worksheet::{Query, Sheet, Term, UNKNOWN, names_of, number_at};
use crate::model::brief::{Brief, Edit, Error};
use crate::model::system::System;
use crate::text::number::{rounded, show_number};

/// The names that can complete the word before a cursor.
#[derive(Debug, Default)]
pub(crate) struct Completions {
    /// The beginning of that word, in bytes.
    pub start: usize,
    /// Each with its stated value.
    pub names: Vec<(String, String)>,
}

pub(super) fn refusal(mistake: &Mistake) -> Error {
    Error::Syntax(mistake.to_string())
}

/// The result of a formula at the peak; `None` while a name has no value.
pub(super) fn result(w: &System<'_>, formula: &str) -> Option<live::Answer> {
    live::answers(w, &Query::parse(formula).ok()?).ok()?.into_iter().next()
}

/// The stated value behind a name.
pub(super) fn stated(brief: &Brief, name: &str) -> Option<String> {
    match brief.values.get(&name.to_lowercase()) {
        Some(value) => Some(value.formula.as_ref()?.text().to_owned()),
        None => typed::stated(brief, &Term::of(brief, name)?.path()?),
    }
}

/// Adds a value that is not known yet for each new name of a formula. A name with a point has to be one of the brief.
pub(super) fn ask_for_names(draft: &mut Draft, formula: &Formula) -> Result<(), Error> {
    for name in formula.names() {
        // In `600 B/row`, the noun is a mistake that has its own message.
        let is_unit = formula.text()[..name.span.start].ends_with('/');
        if name.key.contains('.') || is_unit || Sheet::of(&draft.brief).meaning(&name.key).is_some() {
            continue;
        }
        let known = draft.brief.values.iter().map(|(key, _)| key);
        let near = nearest(&name.key, known).map(|near| format!(", unless you mean `{near}`")).unwrap_or_default();
        draft.readings.push(format!("`{}` is asked next{near}.", name.key));
        draft.set(&format!("values.{}", name.key), UNKNOWN)?;
    }
    Ok(())
}

/// A result in the words that a row takes.
fn as_typed(quantity: &Quantity, is_share: bool) -> String {
    let number = |factor: f64| show_number(rounded(factor * quantity.size, 6));
    match quantity.dimension {
        Some(Dimension::RATE) => format!("{}/s", number(1.0)),
        Some(Dimension::TIME) => format!("{} ms", number(1000.0)),
        Some(Dimension::BYTES) => format!("{} B", number(1.0)),
        Some(Dimension::BANDWIDTH) => format!("{} B/s", number(1.0)),
        Some(Dimension::NUMBER) if is_share => format!("{}%", number(100.0)),
        _ => number(1.0),
    }
}

impl Row {
    fn is_numeric(&self) -> bool {
        self.write.is_some() && !self.takes_formula && typed::is_amount(&self.path)
    }

    /// The formula that a text for a numeric row is. A sum or a difference alone can be a list or a range.
    pub(super) fn formula_in(&self, brief: &Brief, text: &str) -> Option<Formula> {
        if !self.is_numeric() {
            return None;
        }
        let formula = Formula::parse(text.trim_start_matches('=').trim()).ok()?;
        let has_names = !formula.names().is_empty();
        let are_known = formula.names().iter().all(|name| stated(brief, &name.key).is_some());
        let has_factors = [" x ", "*", "×", " / "].iter().any(|operator| text.contains(operator));
        if are_known && (has_names || has_factors || text.starts_with('=')) { Some(formula) } else { None }
    }

    /// Gives the result of a formula to the row, which knows its field, and then stores the formula in that field.
    pub(super) fn take_formula(&self, draft: &mut Draft, formula: &Formula) -> Result<(), Error> {
        let text = formula.text();
        let Some(answer) = result(&System::new(&draft.brief), text) else {
            return Err(Error::malformed(text, "its units do not fit together"));
        };
        let known = draft.edits.len();
        let is_share = text.contains('%') && answer.quantity.size <= 1.0;
        self.take(draft, None, &as_typed(&answer.quantity, is_share))?;
        let has_result = |path: &&str| {
            let stored = draft.brief.get(path).and_then(|value| number_at(path, &value));
            stored.is_some_and(|own| (own.size - answer.quantity.size).abs() <= 1e-5 * own.size.abs())
        };
        let field = draft.edits[known..].iter().map(Edit::path).chain([self.path.as_str()]).find(has_result);
        draft.readings.push(format!("= {}", answer.shown));
        match field.map(str::to_owned) {
            Some(path) => draft.apply([Edit::set(path, format!("= {text}"))]),
            None => Ok(()),
        }
    }

    /// Shows the formula of its field as its value, and the former value as the result.
    pub(super) fn show_formula(&mut self, brief: &Brief) {
        let Some(formula) = self.owns.iter().chain([&self.path]).find_map(|path| brief.formulas.get(path)) else {
            return;
        };
        if self.is_numeric() {
            let text = formula.text().trim_start_matches('=').trim().to_owned();
            self.result = std::mem::replace(&mut self.value, text);
        }
    }

    /// `cursor` is in bytes. A field can use only the values of the author.
    pub fn completions(&self, brief: &Brief, text: &str, cursor: usize) -> Completions {
        let before = text.get(..cursor).unwrap_or(text);
        let head = before.trim_end_matches(|c: char| c.is_alphanumeric() || "_.-".contains(c));
        let word = before[head.len()..].to_lowercase();
        // A word behind a number is its unit.
        let last_word = head.split_whitespace().next_back().unwrap_or_default();
        let is_unit = last_word.ends_with(|c: char| c.is_ascii_digit()) || head.ends_with('/');
        let is_operator = word == "x" && !head.trim().is_empty();
        if !word.starts_with(char::is_alphabetic) || is_unit || is_operator {
            return Completions::default();
        }
        let mut names = if self.takes_formula {
            names_of(brief)
        } else if self.is_numeric() {
            brief.values.iter().map(|(_, value)| value.name.clone()).collect_vec()
        } else {
            Vec::new()
        };
        if names.iter().any(|name| name.to_lowercase() == word) {
            names.clear();
        }
        names.retain(|name| name.to_lowercase().starts_with(&word) && self.path != format!("values.{name}"));
        let with_value = |name: String| (name.clone(), stated(brief, &name).unwrap_or_default());
        Completions { start: head.len(), names: names.into_iter().map(with_value).collect_vec() }
    }
}
