//! Turns the answer to a row into edits.

use super::draft::Draft;
use super::row::{Choice, Row};
use super::{Time, typed};
use crate::collect::CollectVec;
use crate::evaluation::questions::Given;
use crate::evaluation::questions::answer_text::{RECOMMENDED, shortcut};
use crate::model::brief::{self, Brief, Edit, Error, Field, Value, field_at};
use crate::text::clip::{clip, head};

/// The longest text of an open question or a note.
const NOTE: usize = 280;

#[derive(Debug, Clone)]
pub(crate) struct Answer {
    pub edits: Vec<Edit>,
    pub remarks: Vec<String>,
    /// The first of those, which say how the text was read.
    pub reading: String,
    /// A loss that a person has to confirm first.
    pub confirmation: Option<String>,
    /// The brief with the edits.
    pub brief: Brief,
}

impl Row {
    /// Takes a label, a value, "unsure" or "skip: reason".
    pub fn answer(&self, brief: &Brief, text: &str) -> Result<Answer, Error> {
        self.answer_with_note(brief, text, "")
    }

    pub(super) fn answer_with_note(&self, brief: &Brief, text: &str, note: &str) -> Result<Answer, Error> {
        let text = text.trim().trim_end_matches(RECOMMENDED);
        let is_unknown = ["notknownyet", "unknown"].contains(&&*typed::bare(text));
        if self.is_decision
            && !is_unknown
            && let Some(decision) = self.decision_in(text, note)
        {
            let decision = decision?;
            return self.edit(brief, |draft| {
                self.reopen(draft)?;
                self.take(draft, None, &decision)
            });
        }
        let is_declined = self.is_adder && ["no", "none", "nothing"].contains(&&*typed::bare(text));
        self.edit(brief, |draft| match shortcut(text).or((is_unknown || is_declined).then_some(Given::Unsure)) {
            None if self.is_decision => Err(self.no_decision(text)),
            Some(given) => self.put_aside(draft, &given, note),
            None => {
                self.write(draft, text)?;
                if note.is_empty() {
                    Ok(())
                } else {
                    draft.set(&format!("notes.\"{}\".text", self.path), head(note, NOTE))
                }
            }
        })
    }

    fn no_decision(&self, text: &str) -> Error {
        let labels = self.choices.iter().filter(|choice| choice.asks.is_some());
        let labels = labels.map(|choice| format!("`{}:`", choice.label)).collect_vec();
        if labels.len() < 2 || !text.contains(' ') {
            return self.no_option(text);
        }
        Error::Syntax(format!("put {} before your words", crate::text::join(labels, "or")))
    }

    /// The label of the option that a text begins with, and behind a colon the text that this asks for.
    fn decision_in(&self, text: &str, note: &str) -> Option<Result<String, Error>> {
        let (label, rest) = text.split_once(':').unwrap_or((text, note));
        let choice = self.option_named(label).or_else(|| self.option_begun(label))?;
        Some(match (choice.asks, rest.trim()) {
            (Some(wanted), "") => Err(Error::Syntax(format!("type `{}:` and then {wanted}", choice.label))),
            (Some(_), rest) => Ok(format!("{}: {rest}", choice.label)),
            (None, _) => Ok(choice.label.clone()),
        })
    }

    /// The label of the option that a text names without the words that it asks for.
    pub fn option_lacking_words(&self, text: &str) -> Option<String> {
        if text.contains(':') {
            return None;
        }
        let choice = self.option_named(text.trim()).or_else(|| self.option_begun(text.trim()))?;
        choice.asks.map(|_| choice.label.clone())
    }

    /// Makes its value not known.
    pub fn clear(&self, brief: &Brief) -> Result<Answer, Error> {
        if let Some(clear) = &self.clear {
            return self.edit(brief, |draft| clear.0(draft, ""));
        }
        if self.owns.is_empty() {
            return Err(Error::Syntax(format!("{} cannot be empty; type another value", self.header)));
        }
        self.edit(brief, |draft| {
            self.reopen(draft)?;
            self.owns.iter().try_for_each(|path| draft.unset(path))
        })
    }

    fn edit(&self, brief: &Brief, write: impl FnOnce(&mut Draft) -> Result<(), Error>) -> Result<Answer, Error> {
        let state = self.time.state(brief);
        let mut draft = Draft::new(if self.time == Time::Any { state.into_owned() } else { state.detached() });
        write(&mut draft).map_err(without_path)?;
        let removed: Vec<String> = draft
            .edits
            .iter()
            .filter(|edit| matches!(edit, Edit::Unset { .. }))
            .map(|edit| edit.path().to_owned())
            .filter(|path| self.time == Time::Afterwards && self.answers(path) && !draft.brief.has(path))
            .collect_vec();
        let edits = match self.time {
            Time::Today => brief.of_today(&draft.edits),
            Time::Afterwards => brief.of_target(&draft.edits),
            Time::Any => draft.edits,
        };
        let after = brief::with_edits(brief, &edits).map_err(|problems| without_path(problems.into()))?;
        if let Some(stays) = removed.iter().find_map(|path| {
            typed::stated(&after, path).filter(|_| typed::stated(brief, path) == typed::stated(&after, path))
        }) {
            return Err(Error::Syntax(format!(
                "today's {stays} would still hold; enter the same kind of value, or change today's card"
            )));
        }
        let problems = brief::misfits(&after, &brief.filed(&edits));
        if !problems.is_empty() {
            return Err(without_path(problems.into()));
        }
        let reading = draft.readings.join(" ");
        Ok(Answer {
            edits,
            remarks: [draft.readings, draft.remarks].concat(),
            reading,
            confirmation: draft.confirmation,
            brief: after,
        })
    }

    fn write(&self, draft: &mut Draft, text: &str) -> Result<(), Error> {
        let mut exact = self.option_named(text);
        // In a formula, a word can be the beginning of a name only by mistake.
        if self.takes_formula
            && !self.is_adder
            && exact.is_none()
            && !text.contains(' ')
            && draft.brief.values.get(text).is_none()
        {
            exact = self.option_begun(text);
        }
        if exact.map_or(text, |choice| &choice.label) == self.value {
            return Ok(());
        }
        self.reopen(draft)?;
        self.identity.iter().try_for_each(|(path, value)| draft.fill(path, value.clone()))?;
        let (before, count) = (draft.brief.clone(), draft.edits.len());
        if let Err(why) = self.take(draft, exact, text) {
            // A part of a label counts only where the text is no value.
            if exact.is_some() {
                return Err(why);
            }
            draft.brief = before;
            draft.edits.truncate(count);
            draft.readings.clear();
            // A row that has refused a product of plain numbers cannot tell what its factors count.
            match self.formula_in(&draft.brief, text) {
                Some(formula) if !matches!(why, Error::Malformed { .. }) || !formula.names().is_empty() => {
                    self.take_formula(draft, &formula)?;
                }
                _ => self.take(draft, Some(self.option_begun(text).ok_or(why)?), text)?,
            }
        }
        // The source of the former value is not that of this one. The hash of an import shows the change by itself.
        let noted = draft
            .edits
            .iter()
            .map(Edit::path)
            .filter(|path| draft.brief.notes.get(*path).is_some_and(|note| note.hash.is_none()));
        let notes: Vec<Edit> = noted.map(|path| Edit::unset(format!("notes.\"{path}\""))).collect_vec();
        draft.apply(notes)
    }

    pub(super) fn take(&self, draft: &mut Draft, choice: Option<&Choice>, text: &str) -> Result<(), Error> {
        let text = choice.map_or(text, |choice| &choice.label);
        match (choice, &self.write) {
            (Some(choice), write) if !choice.set.is_empty() || write.is_none() => {
                let others = self.choices.iter().flat_map(|other| &other.set).map(|(path, _)| path);
                others
                    .filter(|path| choice.set.iter().all(|(own, _)| own != *path))
                    .try_for_each(|path| draft.unset(path))?;
                choice.set.iter().try_for_each(|(path, value)| draft.set(path, value.clone()))?;
            }
            (_, Some(write)) => write.0(draft, text).map_err(|why| self.blame(text, why))?,
            (_, None) => return Err(self.no_option(text)),
        }
        self.follow.as_ref().map_or(Ok(()), |follow| follow.0(draft, text))
    }

    /// Removes its open question, or the record that it was skipped.
    fn reopen(&self, draft: &mut Draft) -> Result<(), Error> {
        let brief = &draft.brief;
        let open = brief.open_question.iter().map(|row| ("open_question", &row.path)).enumerate();
        let skipped = brief.skipped.iter().enumerate().filter(|(_, row)| self.is_skipped_by(row));
        let skipped = skipped.map(|(place, row)| (place, ("skipped", &row.path)));
        let own = open.chain(skipped).filter(|(_, (_, path))| path.as_deref() == Some(&self.path));
        let edits: Vec<Edit> = own.map(|(place, (table, _))| Edit::unset(format!("{table}[{place}]"))).collect_vec();
        draft.apply(edits.into_iter().rev())
    }

    fn put_aside(&self, draft: &mut Draft, given: &Given, note: &str) -> Result<(), Error> {
        self.reopen(draft)?;
        let default =
            if self.default.is_empty() { field_at(&self.path).map_or("", Field::used) } else { &self.default };
        let own_text = self.skip_text().unwrap_or_default();
        let note = if self.id.is_some() { "" } else { note };
        let (table, text, last) = match given {
            _ if self.id.is_some() || self.is_optional && matches!(given, Given::Unsure) => {
                ("skipped", &own_text, ("reason", "later"))
            }
            Given::Skip { reason, text } => ("skipped", text, ("reason", reason.word())),
            _ => ("open_question", &self.question, ("default_used", if self.value.is_empty() { default } else { "" })),
        };
        let text = format!("{text} {note}");
        let cost = self.related().next().filter(|_| table == "open_question").map_or("", |own| own.cost_if_wrong);
        let fields = [("path", &*self.path), ("text", head(text.trim(), NOTE)), last, ("cost_if_wrong", cost)];
        let fields =
            fields.into_iter().filter(|(_, text)| !text.is_empty()).map(|(key, text)| (key.to_owned(), text.into()));
        draft.apply([Edit::append(table, Value::Table(fields.collect()))])
    }
}

/// The row shows where the problem is.
fn without_path(why: Error) -> Error {
    match &why {
        Error::Invalid(problems) if !problems.is_empty() => {
            let first = &problems[0];
            let is_of_formula = first.path.starts_with("values.") || first.path.starts_with("check.");
            let help =
                first.help.as_ref().filter(|_| is_of_formula).map(|help| format!("; {help}")).unwrap_or_default();
            Error::Syntax(format!("found {}, expected {}{help}", clip(&first.found, 60), first.expected))
        }
        _ => why,
    }
}
