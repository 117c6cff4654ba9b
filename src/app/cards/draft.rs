//! The edits of one answer, with the brief as they leave it.

use super::typed;
use crate::collect::CollectVec;
use crate::evaluation::questions::free_text::Reading;
use crate::evaluation::questions::writes::{Planned, What};
use crate::evaluation::questions::{self, Known, Walk};
use crate::model::brief::{Brief, Edit, Error, Id, Value, apply, links};

pub(super) struct Draft {
    pub brief: Brief,
    pub edits: Vec<Edit>,
    /// Sentences for the user.
    pub remarks: Vec<String>,
    /// Sentences on how the text was read, which a card shows while it is typed.
    pub readings: Vec<String>,
    /// A loss that a person has to confirm first.
    pub confirmation: Option<String>,
}

impl Draft {
    pub fn new(brief: Brief) -> Self {
        Self { brief, edits: Vec::new(), remarks: Vec::new(), readings: Vec::new(), confirmation: None }
    }

    pub fn apply(&mut self, edits: impl IntoIterator<Item = Edit>) -> Result<(), Error> {
        let edits: Vec<Edit> = edits.into_iter().collect_vec();
        apply(&mut self.brief, &edits)?;
        self.edits.extend(edits);
        Ok(())
    }

    pub fn set(&mut self, path: &str, value: impl Into<Value>) -> Result<(), Error> {
        let value = value.into();
        self.apply((self.brief.get(path).as_ref() != Some(&value)).then(|| Edit::set(path, value)))
    }

    /// Sets a field to a typed text.
    pub fn enter(&mut self, path: &str, text: &str) -> Result<(), Error> {
        self.enter_words(path, typed::words(path, text))
    }

    /// Sets a field to the words that a row has left of a text.
    pub fn enter_words(&mut self, path: &str, words: typed::Words) -> Result<(), Error> {
        self.take(path, typed::read(path, words)?.for_scope_of(path)?)
    }

    pub fn take(&mut self, path: &str, reading: typed::Reading) -> Result<(), Error> {
        self.readings.extend(reading.remark);
        self.set(path, reading.value)
    }

    /// A typed rate as a share of the peak of a workload.
    pub fn share_of_peak(&mut self, workload: Id, rate: typed::Reading) -> Result<f64, Error> {
        let Some(peak) = self.brief.workload.get(&workload).and_then(|own| own.rate_peak) else {
            return Err(Error::Syntax("a rate needs the peak load first; or type a share".to_owned()));
        };
        if rate.size > peak.get() {
            return Err(Error::Syntax(format!("this rate exceeds the peak load of {peak}")));
        }
        self.readings.extend(rate.remark);
        Ok(typed::ratio(rate.size, peak.get()))
    }

    /// Sets a field that is not stated.
    pub fn fill(&mut self, path: &str, value: impl Into<Value>) -> Result<(), Error> {
        if self.brief.has(path) { Ok(()) } else { self.set(path, value) }
    }

    pub fn create(&mut self, entity: &str) -> Result<(), Error> {
        self.fill(entity, toml::Table::new())
    }

    /// Removes a field, or an entity with the references to it.
    pub fn unset(&mut self, path: &str) -> Result<(), Error> {
        if !self.brief.has(path) {
            return Ok(());
        }
        let removal = [Edit::unset(path)];
        // A part that a change retires stays in the file, and so do the references to it.
        if questions::facts::entity_of(path) == Some(path) && self.brief.filed(&removal) == removal {
            let formulas = links::formulas_without(&self.brief, path);
            if !formulas.is_empty() {
                let name = path.rsplit('.').next().unwrap_or(path);
                self.confirmation =
                    Some(format!("A formula uses {name}. It then waits for a value in its place, under Limits."));
            }
            self.apply(formulas)?;
            self.apply(links::without(&self.brief, path))?;
        }
        self.apply(removal)
    }

    pub fn rename(&mut self, entity: &str, to: &str) -> Result<(), Error> {
        let is_new = entity.rsplit('.').next() != Some(to);
        self.apply(is_new.then(|| Edit::Rename { path: entity.to_owned(), to: to.to_owned() }))
    }

    /// Writes what a phrase was read as.
    pub fn write(&mut self, reading: Reading) -> Result<(), Error> {
        for (path, to) in reading.renames {
            self.rename(&path, &to)?;
        }
        for Planned { path, what } in reading.writes {
            match what {
                What::Set(Value::Table(fields)) if fields.is_empty() => self.create(&path)?,
                What::Set(value) => self.set(&path, value)?,
                What::Add(value) => self.apply([Edit::append(path, value)])?,
                What::Entry(..) | What::Fact(..) => {}
            }
        }
        for path in reading.removes {
            if self.brief.has(&path) {
                self.apply([Edit::unset(path)])?;
            }
        }
        self.remarks.extend(reading.says);
        Ok(())
    }

    /// Reads a text as the answer to a question, without the notes on its source.
    pub fn answer(&mut self, step: &questions::Step, text: &str) -> Result<(), Error> {
        let given = questions::understand(step, text).map_err(Vec::from);
        let answered =
            given.and_then(|given| questions::answer(&Known::new(&self.brief), &Walk::default(), step, &given));
        let answered = answered.map_err(|all| match all.into_iter().next() {
            Some(questions::Error::Text { why, .. }) => *why,
            Some(questions::Error::Value { why, .. } | questions::Error::Brief(why)) => why,
            other => Error::Syntax(other.map(|why| why.to_string()).unwrap_or_default()),
        })?;
        self.remarks.extend(answered.says);
        let is_note = |edit: &Edit| matches!(edit, Edit::Set { path, .. } if path.starts_with("notes."));
        self.apply(answered.edits.into_iter().filter(|edit| !is_note(edit)))
    }
}
