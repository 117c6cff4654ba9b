//! Parses free text under "Other" into field values, with one parser for each name in `parses`. Does not change the
//! brief.

pub(crate) mod afterwards;
mod chain;
mod form;
mod lists;
pub(crate) mod own_phases;
mod requests;
pub mod services;
mod structure;
mod values;
mod words;

use crate::collect::CollectVec;
use crate::model::brief::{Brief, Error, Ty, Value, field_at, units::listed};

pub use words::words;

use entry::id;

use super::{
    entry,
    facts::Known,
    skeleton,
    step::Step,
    writes::{Planned, What, targets},
};

/// The longest text that is read.
pub const LONGEST: usize = 2000;

/// The result of parsing free text.
#[derive(Debug, Default)]
pub struct Reading {
    pub writes: Vec<Planned>,
    /// Values that go with them, written where nothing is stated.
    pub presets: Vec<Planned>,
    /// Entities to rename before the writes: path and new id.
    pub renames: Vec<(String, String)>,
    /// Fields and entities to remove after the writes.
    pub removes: Vec<String>,
    /// Messages for the user.
    pub says: Vec<String>,
}

impl Reading {
    fn set(&mut self, path: impl Into<String>, value: impl Into<Value>) {
        self.writes.push(Planned { path: path.into(), what: What::Set(value.into()) });
    }

    fn add(&mut self, path: impl Into<String>, value: impl Into<Value>) {
        self.writes.push(Planned { path: path.into(), what: What::Add(value.into()) });
    }

    fn create(&mut self, path: impl Into<String>) {
        self.set(path, Value::Table(toml::Table::new()));
    }
}

/// A free text with the step and the brief that it is for.
pub(super) struct Subject<'a> {
    known: &'a Known<'a>,
    step: &'a Step,
    text: &'a str,
}

impl Subject<'_> {
    /// A path with its placeholders filled; one path, stars not allowed.
    fn path(&self, path: &str) -> String {
        let found = targets(self.known, &self.step.names, self.step.question.creates, path, None);
        found.into_iter().next().unwrap_or_else(|| path.to_string())
    }

    /// All paths that a pattern matches, including the operations of the quick path.
    fn paths(&self, path: &str, pick: Option<&'static str>) -> Vec<String> {
        targets(self.known, &self.step.names, self.step.question.creates, path, pick)
    }

    /// The field that the question reads free text for.
    fn field(&self) -> &'static str {
        self.step.question.other.writes.first().copied().unwrap_or_default()
    }

    /// A reading with a single value.
    fn only(&self, path: &str, value: impl Into<Value>) -> Reading {
        let mut out = Reading::default();
        self.put(&mut out, path, value);
        out
    }

    /// The writes of an option, for free text that is that option with another value.
    fn like(&self, label: &str, reading: &mut Reading) {
        let unlisted = || self.step.question.options.iter().find(|o| o.label == label);
        if let Some(option) = self.step.option(label).or_else(unlisted) {
            reading.writes.extend(self.step.plan(self.known, option));
            reading.presets.extend(self.step.beside(self.known, option));
        }
    }

    /// Sets a field, replacing what was planned for it.
    fn put(&self, reading: &mut Reading, path: &str, value: impl Into<Value>) {
        let value = value.into();
        for path in self.paths(path, None) {
            reading.writes.retain(|p| p.path != path);
            reading.set(path, value.clone());
        }
    }
}

/// Reads free text for a step.
pub fn read(known: &Known, step: &Step, text: &str) -> Result<Reading, Error> {
    if text.is_empty() {
        return Err(Error::Empty("some text"));
    }
    if !step.question.takes_markdown() {
        structure::within(text, LONGEST)?;
    }
    let at = Subject { known, step, text };
    if step.is_follow_up() {
        return values::follow_up(&at);
    }
    let parses = step.question.other.parses;
    let (_, read, _) = form(parses).ok_or_else(|| Error::unexpected(parses, "a kind of text that can be read"))?;
    read(&at)
}

/// A kind of free text: its name in `parses`, its parser, and the function that turns stated values back into text.
type Form = (&'static str, fn(&Subject) -> Result<Reading, Error>, fn(&Subject) -> Option<String>);

const FORMS: [Form; 40] = [
    ("own phases", |at| own_phases::read(at.known.brief, at.text), own_phases::words),
    ("afterwards", |at| afterwards::read(at.known.brief, at.text), |_| None),
    ("markdown", |at| Ok(at.only(at.field(), at.text)), |at| at.value(at.field())?.as_str().map(Into::into)),
    ("brokers", structure::brokers, |_| None),
    ("trigger", values::trigger, |at| at.stated_text("brief.trigger")),
    ("text", structure::text, words::text),
    ("rate and mix", values::rate_and_mix, words::rate_and_mix),
    ("number", values::theta, |at| at.first()),
    ("enum", values::word, |at| at.first()),
    ("count", values::count, |at| at.first()),
    ("percent", values::percent, |at| at.first()),
    ("duration", values::duration, |at| at.first()),
    ("percentile and duration", values::percentile, words::percentile),
    ("bandwidth", values::bandwidth, |at| at.first()),
    ("duration or count or size", values::bound, |at| at.first()),
    ("consistency level", values::consistency, words::consistency),
    ("stance", values::stance, words::stance),
    ("backoff", values::backoff, words::backoff),
    ("quorum", structure::quorum, words::quorum),
    ("chain", chain::chain, words::chain),
    ("services", services::services, |at| services::text(at.known.brief)),
    ("fields and scheme", structure::fields_and_scheme, words::fields_and_scheme),
    ("list of rate and size", lists::shard_limits, words::shard_limits),
    ("list of symptoms", lists::symptoms, |at| at.stated_text("brief.incident.symptoms")),
    ("list of measuring points", lists::measuring_points, |at| at.stated_text("slo.*.measured_at")),
    ("list of failure modes", lists::failure_modes, |at| words::each(at, "failure", "mode")),
    ("list of regions with zones", lists::regions_with_zones, words::regions_with_zones),
    ("clients", lists::clients, words::clients),
    ("list of pairs with round trips", lists::round_trips, words::round_trips),
    ("list of datasets", lists::datasets, words::datasets),
    ("list of regions", lists::regions, |at| at.first()),
    ("list of phases", lists::phases, words::phases),
    ("list of experiments", lists::experiments, |at| words::each(at, "experiment", "catalogue")),
    ("list of owners", lists::owners, words::owners),
    ("field", values::field, |_| None),
    ("share of requests", values::share_of_requests, |at| at.first()),
    ("form", form::form, form::words),
    ("capacities", form::capacities, form::capacity_words),
    ("requests", requests::requests, requests::words),
    ("replication", structure::replication, |at| at.first()),
];

fn form(parses: &str) -> Option<&'static Form> {
    FORMS.iter().find(|(name, ..)| *name == parses)
}

/// The words a field takes; empty for a field of another type.
fn words_of(path: &str) -> &'static [&'static str] {
    fn allowed_words(ty: &Ty) -> &'static [&'static str] {
        match ty {
            Ty::Words(words) => words,
            Ty::List(of_what) => allowed_words(of_what),
            Ty::Either(a, b) => {
                let first = allowed_words(a);
                if first.is_empty() { allowed_words(b) } else { first }
            }
            _ => &[],
        }
    }
    field_at(path).map(|f| allowed_words(&(f.ty)())).unwrap_or_default()
}

/// One of the words of a field, `-` and spaces read as `_`; else the words, and the nearest.
fn word_at(path: &str, text: &str) -> Result<String, Error> {
    let words = words_of(path);
    let plain = text.trim().replace([' ', '-'], "_");
    if let Some(word) = words.iter().find(|w| w.eq_ignore_ascii_case(&plain)) {
        return Ok((*word).to_string());
    }
    let near = words
        .iter()
        .map(|w| (strsim::damerau_levenshtein(w, &plain.to_lowercase()), *w))
        .min()
        .filter(|(distance, w)| *distance <= 1 + w.len() / 4);
    let help = near.map(|(_, w)| format!("; did you mean `{w}`?")).unwrap_or_default();
    Err(Error::unexpected(text, format!("one of {}{help}", words.join(", "))))
}

/// An id for a text: its first words, free in the table.
fn id_for(known: &Known, table: &str, text: &str) -> String {
    let mut id = crate::model::brief::to_id(text);
    if id.len() > 32 {
        let cut = id[..32].rfind('-').unwrap_or(32);
        id.truncate(cut);
    }
    if id.is_empty() {
        id = "main".into();
    }
    let taken = super::facts::ids(known.brief, table);
    if !taken.contains(&id) {
        return id;
    }
    (2..taken.len() + 3).map(|n| format!("{id}-{n}")).find(|i| !taken.contains(i)).unwrap_or(id)
}

/// Parts separated by commas or semicolons.
fn parts(text: &str) -> Vec<&str> {
    listed(text).into_iter().filter(|p| !p.is_empty()).collect_vec()
}

/// Whether an entity holds nothing but the fields of a new brief, values that answers wrote, and `structure`.
fn answered(brief: &Brief, path: &str, structure: &[&str]) -> bool {
    let Some(Value::Table(fields)) = brief.get(path) else { return true };
    let noted = |field: &str| {
        let (field, below) = (format!("{path}.{field}"), format!("{path}.{field}."));
        let mut notes = brief.notes.iter().filter(|(of, _)| **of == field || of.starts_with(&below));
        notes.any(|(_, note)| note.source.is_some_and(|s| matches!(s.word(), "preset" | "user")))
    };
    skeleton::untouched(brief, path) || fields.keys().all(|f| structure.contains(&f.as_str()) || noted(f))
}
