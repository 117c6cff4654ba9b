//! Turns one answer (an option, free text, "unsure" or "skip") into edits, including those that undo the previous
//! answer and the notes on sources. Does not change the brief.

use crate::collect::CollectVec;
use crate::model::brief::{self, Brief, Edit, Value};

mod actions;
mod back;
pub(super) mod brokers;
mod changes;
mod shared;

use super::{
    Error, answer_text, current_answer, entry,
    error::each,
    facts::{Known, entity_of},
    free_text::{self, Reading},
    record::{Choice, EntryKind},
    skeleton,
    step::{Step, covers},
    walk::{Done, Record, Walk},
    writes::{Planned, What},
};
use crate::text::clip::head;

/// The longest text of a note, an open question and a skipped row.
const MOST: usize = 280;

/// An answer as it was given.
#[derive(Debug, Clone, PartialEq)]
pub enum Given {
    /// Labels, with what was typed into their entries (in order; missing or empty = the suggested value), and free text
    /// beside them where several may be ticked.
    Chosen {
        labels: Vec<String>,
        typed: Vec<String>,
        other: Option<String>,
    },
    Other(String),
    Unsure,
    Skip {
        reason: SkipReason,
        text: String,
    },
}

impl Given {
    /// Labels alone, entries as suggested.
    pub fn labels<S: AsRef<str>>(labels: &[S]) -> Self {
        let labels = labels.iter().map(|l| l.as_ref().to_string()).collect_vec();
        Self::Chosen { labels, typed: Vec::new(), other: None }
    }
}

/// Why a question is skipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SkipReason {
    NotApplicable,
    Later,
}

impl SkipReason {
    pub const fn word(self) -> &'static str {
        match self {
            Self::NotApplicable => "not_applicable",
            Self::Later => "later",
        }
    }
}

/// The result of an answer.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Answered {
    /// To apply in this order, all or none; they were tried on a copy.
    pub edits: Vec<Edit>,
    /// The record that lets a later answer undo this one.
    pub record: Record,
    /// Messages for the user.
    pub says: Vec<String>,
    /// Actions that the options start: `handoff planner`.
    pub actions: Vec<&'static str>,
    /// Diagnose trees the options open.
    pub opens: Vec<&'static str>,
    /// Renamed entities: path and new id.
    pub renamed: Vec<(String, String)>,
}

/// The edits that an answer makes to the brief.
pub fn answer(known: &Known, walk: &Walk, step: &Step, given: &Given) -> Result<Answered, Vec<Error>> {
    outcome(known, walk, step, given).map(|(answered, _)| answered)
}

/// The same, and the brief as the answer leaves it.
pub fn outcome(known: &Known, walk: &Walk, step: &Step, given: &Given) -> Result<(Answered, Brief), Vec<Error>> {
    remarked(known, walk, step, given, "")
}

/// The same for an answer with a remark, which goes into the note of the main value.
pub fn remarked(
    known: &Known,
    walk: &Walk,
    step: &Step,
    given: &Given,
    remark: &str,
) -> Result<(Answered, Brief), Vec<Error>> {
    if let Given::Other(text) = given
        && let Some(meant) = answer_text::shortcut(text)
    {
        return remarked(known, walk, step, &meant, remark);
    }
    if !step.names.also.is_empty() {
        return shared::for_each(known, walk, step, given, remark);
    }
    let mut work = PendingAnswer::new(known.brief, remark);
    // A description of all services is compared with the current ones, so the previous answer is not undone.
    if step.question.other.parses != "services" && !step.question.only_adds() {
        back::take_back(known, walk, step, &mut work)?;
    }
    back::clear_rows(known, step, &mut work)?;
    // Conditions of writes see the brief after the previous answer is undone and before this one is applied.
    let before = work.brief.clone();
    let known = known.with(&before);
    work.done.clear();
    match given {
        Given::Chosen { labels, typed, other } => {
            let labels = valid_labels(step, labels, other.is_some())?;
            choose(&known, step, &labels, typed, &mut work)?;
            if let Some(text) = other {
                free_text(&known, step, text, &mut work)?;
            }
        }
        Given::Other(text) => free_text(&known, step, text, &mut work)?,
        Given::Unsure => unsure(&known, step, &mut work)?,
        Given::Skip { reason, text } => {
            let text = work.with_remark(text);
            for path in step.key_paths(&known) {
                work.skip(&path, *reason, &text)?;
            }
        }
    }

    work.attach_load()?;
    work.write_notes(step)?;
    back::leave_trace(&known, step, &mut work)?;
    work.left_over();
    let dangling = brief::unresolved(&work.brief, &work.out.edits);
    if !dangling.is_empty() {
        return Err(each(dangling));
    }
    work.out.record.done = work.finish();
    work.out.record.renames.clone_from(&work.out.renamed);
    Ok((work.out, work.brief))
}

/// The brief as the answer leaves it, with the edits so far.
struct PendingAnswer {
    brief: Brief,
    out: Answered,
    done: Vec<Done>,
    /// Where the written values come from, in the order in which they were written.
    notes: Vec<Noted>,
    /// The answer wrote a value.
    wrote: bool,
    /// The remark that came with the answer, until it is written.
    remark: String,
    /// Hints on how to type the facts that the answer left out.
    wanting: Vec<String>,
}

/// A written value and where it comes from.
struct Noted {
    path: String,
    source: &'static str,
    confidence: Option<&'static str>,
}

impl PendingAnswer {
    fn new(brief: &Brief, remark: &str) -> Self {
        Self {
            brief: brief.clone(),
            out: Answered::default(),
            done: Vec::new(),
            notes: Vec::new(),
            wrote: false,
            remark: remark.trim().to_owned(),
            wanting: Vec::new(),
        }
    }

    /// Appends to the remark.
    fn remark(&mut self, text: &str) {
        let parts = [self.remark.as_str(), text.trim()];
        self.remark = parts.into_iter().filter(|p| !p.is_empty()).collect_vec().join("; ");
    }

    /// A text for a row, followed by the remark.
    fn with_remark(&mut self, text: &str) -> String {
        let remark = std::mem::take(&mut self.remark);
        let whole = match (text, remark.as_str()) {
            (text, "") => text.to_owned(),
            ("", _) => remark,
            (text, _) if text.ends_with('?') => format!("{text} {remark}"),
            (text, _) => format!("{}: {remark}", text.trim_end_matches('.')),
        };
        self.clipped(&whole, MOST)
    }

    /// Shortens a text to the limit of the file, and reports the cut.
    fn clipped(&mut self, text: &str, most: usize) -> String {
        if text.chars().count() > most {
            self.out.says.push(format!("a note has at most {most} characters; the rest is cut"));
        }
        head(text, most).to_owned()
    }

    /// Writes values where nothing is stated.
    fn fit(&mut self, values: Vec<Planned>) -> Result<(), Vec<Error>> {
        for planned in values {
            if self.brief.get(&planned.path).is_none() {
                write(&planned, self)?;
                self.notes.push(Noted { path: planned.path, source: "preset", confidence: None });
            }
        }
        Ok(())
    }

    /// Applies parsed free text.
    fn take(&mut self, reading: Reading, source: &'static str) -> Result<(), Vec<Error>> {
        for (path, to) in reading.renames {
            self.apply(Edit::Rename { path: path.clone(), to: to.clone() })?;
            self.out.renamed.push((path, to));
        }
        for planned in reading.writes {
            write(&planned, self)?;
            if !is_empty_table(&planned.what) && !matches!(planned.path.as_str(), "review_note" | "skipped") {
                self.notes.push(Noted { path: planned.path, source, confidence: None });
            }
        }
        for path in reading.removes {
            self.apply(Edit::unset(path))?;
        }
        self.fit(reading.presets)?;
        self.out.says.extend(reading.says);
        Ok(())
    }

    fn skip(&mut self, path: &str, reason: SkipReason, text: &str) -> Result<(), Vec<Error>> {
        self.apply(Edit::append("skipped", row(&[("path", path), ("reason", reason.word()), ("text", text)])))
    }

    /// Writes where the values come from. The remark goes to the value that settles the question, else to the first.
    fn write_notes(&mut self, step: &Step) -> Result<(), Vec<Error>> {
        let notes = std::mem::take(&mut self.notes);
        self.wrote = !notes.is_empty();
        let decisive = step.decisive(&Known::new(&self.brief));
        let settles = |n: &Noted| decisive.iter().any(|d| covers(d, &n.path));
        let about = notes.iter().position(settles).unwrap_or(0);
        for (i, noted) in notes.into_iter().enumerate() {
            let text = if i == about { self.with_remark("") } else { String::new() };
            self.note(&noted.path, noted.source, noted.confidence, &text)?;
        }
        Ok(())
    }

    /// A new rate without an entry would reach no service. It enters at the only service that nothing calls.
    fn attach_load(&mut self) -> Result<(), Vec<Error>> {
        let is_called = |id: &str| self.brief.call.values().any(|call| call.to.as_deref() == Some(id));
        let rated = self.done.iter().filter_map(|done| done.path.strip_suffix(".rate_peak"));
        let mut entries = rated.map(|workload| format!("{workload}.entry_service"));
        let Some(path) = entries.find(|path| path.starts_with("workload.") && !self.brief.has(path)) else {
            return Ok(());
        };
        let first: Vec<String> =
            self.brief.service.keys().filter(|id| !is_called(id)).map(ToString::to_string).collect_vec();
        if let [only] = first.as_slice() { self.apply(Edit::set(path, only.as_str())) } else { Ok(()) }
    }

    /// A note on where a value comes from.
    fn note(&mut self, path: &str, source: &str, confidence: Option<&str>, text: &str) -> Result<(), Vec<Error>> {
        let mut fields = toml::Table::new();
        fields.insert("source".into(), source.into());
        if let Some(confidence) = confidence {
            fields.insert("confidence".into(), confidence.into());
        }
        if !text.is_empty() {
            fields.insert("text".into(), text.into());
        }
        let at = note_path(path);
        if self.brief.get(&at).is_some() {
            self.apply(Edit::unset(&at))?;
        }
        self.apply(Edit::set(at, Value::Table(fields)))
    }

    /// Reports a remark that could not be stored, and the values that are still to be typed.
    fn left_over(&mut self) {
        if !self.remark.is_empty() {
            let remark = std::mem::take(&mut self.remark);
            self.out.says.push(format!("the answer writes no value that could carry the note \"{remark}\""));
        }
        self.out.says.append(&mut self.wanting);
    }

    fn apply(&mut self, edit: Edit) -> Result<(), Vec<Error>> {
        let path = edit.path().to_string();
        let mut touched = vec![path.clone()];
        if let Some(entity) = entity_of(&path) {
            // New entities, outermost first, so that an undo can remove them once they are empty.
            touched.splice(0..0, [outer(entity), entity.to_string()].into_iter().filter(|e| *e != path));
        }
        for path in touched {
            if !self.done.iter().any(|d| d.path == path) {
                self.done.push(Done { before: self.brief.get(&path), after: None, path });
            }
        }
        brief::apply(&mut self.brief, std::slice::from_ref(&edit)).map_err(each)?;
        self.out.edits.push(edit);
        Ok(())
    }

    /// The current values at the touched paths, without unchanged paths and rows.
    fn finish(&mut self) -> Vec<Done> {
        let rows = |p: &str| p.starts_with("open_question") || p.starts_with("skipped");
        let mut out = std::mem::take(&mut self.done);
        out.retain_mut(|d| {
            d.after = self.brief.get(&d.path);
            // Undoing this answer must not remove an entity that existed before.
            let entity = entity_of(&d.path) == Some(d.path.as_str());
            !rows(&d.path) && d.before != d.after && !(entity && d.before.is_some())
        });
        out
    }
}

/// `region.eu` of `region.eu.zone.a`; the entity itself where it is not nested.
fn outer(entity: &str) -> String {
    entity.split('.').take(2).collect_vec().join(".")
}

/// The options of the labels, in the order of the registry.
fn valid_labels(step: &Step, labels: &[String], other: bool) -> Result<Vec<&'static Choice>, Error> {
    let question = step.header();
    let mut out = Vec::new();
    for option in step.accepted() {
        if labels.iter().any(|l| l == option.label) {
            out.push(option);
        }
    }
    if let Some(strange) = labels.iter().find(|l| step.option(l).is_none()) {
        let options = step.options().map(|o| o.label).collect_vec();
        return Err(Error::UnknownOption { question, option: strange.clone(), options });
    }
    if !step.multi() && out.len() != 1 {
        return Err(Error::OneOption { question, chosen: out.len() });
    }
    if out.is_empty() && !other {
        return Err(Error::NoOption(question));
    }
    let alone = out.iter().find(|o| step.question.exclusive.contains(&o.label));
    if let Some(alone) = alone.filter(|_| out.len() > 1 || other) {
        return Err(Error::Exclusive { question, option: alone.label });
    }
    Ok(out)
}

fn choose(
    known: &Known,
    step: &Step,
    options: &[&'static Choice],
    typed: &[String],
    work: &mut PendingAnswer,
) -> Result<(), Vec<Error>> {
    let recommended = step.recommended(known);
    let mut typed = typed.iter().map(|t| t.trim());
    let mut untouched = options.len() == recommended.len() && options.iter().all(|o| recommended.contains(&o.label));
    let mut values: Vec<(Planned, &'static Choice)> = Vec::new();
    let mut problems = Vec::new();
    let mut wanting: Vec<&'static Choice> = Vec::new();
    for option in options {
        for planned in step.plan(known, option) {
            let Some((kind, suggest)) = planned.what.entry() else {
                values.push((planned, option));
                continue;
            };
            let given = typed.next().filter(|t| !t.is_empty());
            if given.is_none() && current_answer::kept(known, step, option, &planned).is_some() {
                continue;
            }
            if given.is_none() && (suggest.is_empty() || matches!(planned.what, What::Fact(..))) {
                wanting.push(*option);
                continue;
            }
            untouched &= given.is_none_or(|g| g == suggest);
            // An unedited suggested value does not count as measured.
            let own = given.is_some_and(|g| g != suggest);
            let measured = matches!(kind, EntryKind::RoundTrips).then_some(option.source.is_none() && own);
            match entry::parse(kind, given.unwrap_or(suggest), measured) {
                Ok(value) => {
                    let path = planned.path.clone();
                    // An entry of ids under `{new}` creates an entity for each.
                    if let (Some(table), Value::Array(ids)) = (path.strip_suffix(".{new}"), &value) {
                        let names: Vec<String> = ids.iter().filter_map(Value::as_str).map(Into::into).collect_vec();
                        if let Some((path, to)) =
                            skeleton::region_to_name(known.brief, &names).filter(|_| table == "region")
                        {
                            work.apply(Edit::Rename { path: path.clone(), to: to.clone() })?;
                            work.out.renamed.push((path, to));
                        }
                        let each = ids.iter().filter_map(Value::as_str).map(|id| Planned {
                            path: format!("{table}.{id}"),
                            what: What::Set(Value::Table(toml::Table::new())),
                        });
                        values.extend(each.map(|p| (p, *option)));
                    } else {
                        values.push((Planned { path, what: What::Set(value) }, option));
                    }
                }
                Err(why) => problems.push(Error::Value { question: step.header(), option: option.label, why }),
            }
        }
    }
    if !problems.is_empty() {
        return Err(problems);
    }
    for text in typed.filter(|t| !t.is_empty()) {
        work.remark(text);
    }
    wanting.dedup_by_key(|o| o.label);
    let how = |o: &'static Choice| {
        format!("{}: type the value behind the label, as in \"{}\"", step.header(), step.typed_as(known, o))
    };
    work.wanting.extend(wanting.into_iter().map(how));
    // Of two writes to one path the later wins.
    for i in 0..values.len() {
        let (planned, option) = &values[i];
        let later = values[i + 1..].iter().any(|(p, _)| p.path == planned.path && !matches!(p.what, What::Add(_)));
        // The usual value of an option must not replace the target of a change.
        let is_target = work.brief.is_of_change() && brief::states::Timeline::new(&work.brief).changes(&planned.path);
        if !later && !is_target {
            write(planned, work)?;
            if !is_empty_table(&planned.what) {
                let source = if untouched { "preset" } else { option.source.unwrap_or("user") };
                work.notes.push(Noted { path: planned.path.clone(), source, confidence: option.confidence });
            }
        }
    }
    for option in options {
        if option.typed {
            let reading = free_text::read(known, step, option.description)?;
            work.take(reading, if untouched { "preset" } else { "user" })?;
        }
        work.fit(step.beside(known, option))?;
        if let Some(skip) = &option.skip {
            let text = if work.notes.is_empty() { work.with_remark(skip.text) } else { skip.text.to_owned() };
            for path in step.skipped_by(known.brief, skip) {
                work.skip(&path, SkipReason::NotApplicable, &text)?;
            }
        }
        for opened in option.opens {
            if *opened == "open_question" {
                unsure(known, step, work)?;
            } else {
                work.out.opens.push(opened);
            }
        }
        actions::start(known, step, option, work)?;
        // "Incident" and the like decide nothing yet: what the follow-up decides is open again.
        let first_of_two = step.question.sets.iter().any(|s| s.scope.is_none() && s.after.contains(&option.label));
        if option.writes.is_empty() && first_of_two {
            let key = step.key_path(known);
            if work.brief.get(&key).is_some() {
                work.apply(Edit::unset(&key))?;
            }
        }
        work.out.record.labels.push(option.label.to_owned());
    }
    Ok(())
}

fn is_empty_table(what: &What) -> bool {
    matches!(what, What::Set(Value::Table(t)) if t.is_empty())
}

fn write(planned: &Planned, work: &mut PendingAnswer) -> Result<(), Vec<Error>> {
    let path = &planned.path;
    match &planned.what {
        What::Set(value) => {
            if is_empty_table(&planned.what) && work.brief.has(path) {
                return Ok(());
            }
            work.apply(Edit::set(path, value.clone()))
        }
        What::Add(value) => work.apply(Edit::append(path, value.clone())),
        What::Entry(..) | What::Fact(..) => Ok(()),
    }
}

fn note_path(path: &str) -> String {
    format!("notes.\"{path}\"")
}

fn free_text(known: &Known, step: &Step, text: &str, work: &mut PendingAnswer) -> Result<(), Vec<Error>> {
    if answer_text::no_answer(text) {
        return Err(Error::NoAnswer { question: step.header(), text: text.trim().to_owned() }.into());
    }
    match free_text::read(known, step, text.trim()) {
        Ok(reading) => work.take(reading, "user"),
        Err(why) => nearly(known, step, text, why, work),
    }
}

/// For free text that does not parse: takes the option that it clearly means, else fails with the list of options.
fn nearly(
    known: &Known,
    step: &Step,
    text: &str,
    why: brief::Error,
    work: &mut PendingAnswer,
) -> Result<(), Vec<Error>> {
    let Some((labels, tail)) = answer_text::meant(step, text) else {
        let options = step.options().map(|o| o.label).collect_vec();
        // The hint is shown beside the question; one with names in it cannot be repeated here.
        let example = Some(step.question.other.hint)
            .filter(|hint| !step.is_follow_up() && !hint.contains('{'))
            .unwrap_or_default();
        return Err(Error::Text { question: step.header(), why: Box::new(why), example, options }.into());
    };
    let typed = match labels.as_slice() {
        [only] if !tail.is_empty() => answer_text::typed(step, only, &tail),
        _ => None,
    };
    if typed.is_none() {
        work.remark(&tail);
    }
    let labels: Vec<String> = labels.into_iter().map(Into::into).collect_vec();
    let options = valid_labels(step, &labels, false)?;
    choose(known, step, &options, &typed.unwrap_or_default(), work)
}

fn unsure(known: &Known, step: &Step, work: &mut PendingAnswer) -> Result<(), Vec<Error>> {
    let text = work.with_remark(&step.text(known.brief));
    let default = step.default_used(known).unwrap_or_default();
    let cost = step.question.cost_if_wrong;
    for path in step.key_paths(known) {
        if work.brief.get(&path).is_some_and(|v| !matches!(v, Value::Table(_) | Value::Array(_))) {
            work.out.says.push(format!("{path} keeps its stated value; the open question is recorded next to it"));
        }
        let fields = [("path", path.as_str()), ("text", &text), ("default_used", &default), ("cost_if_wrong", cost)];
        work.apply(Edit::append("open_question", row(&fields)))?;
    }
    Ok(())
}

fn row(fields: &[(&str, &str)]) -> Value {
    let field = |(k, v): &(&str, &str)| ((*k).to_string(), Value::String((*v).to_string()));
    Value::Table(fields.iter().filter(|(_, v)| !v.is_empty()).map(field).collect())
}
