//! A row of a card: one question with one value.

use std::panic::RefUnwindSafe;
use std::sync::Arc;

use super::draft::Draft;
use super::pictures::View;
use super::{Time, typed};
use crate::collect::CollectVec;
use crate::evaluation::questions::step::covers;
use crate::evaluation::questions::writes::same;
use crate::evaluation::questions::{Question, graph};
use crate::model::brief::{Brief, Error, Id, Skipped, Ty, Value, field_at};
use crate::released::questions::QUESTIONS;

/// The limit of AskUserQuestion. Further choices can be typed.
const LISTED: usize = 4;
/// Begins the record of a skipped row that shares its path with others.
const UNANSWERED: &str = "No answer on ";
/// With a longer one, the limit on the length of that record would cut off its end.
const LONGEST_ID: usize = 200;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rank {
    /// Like `Main`, and the quick path asks it.
    Key,
    /// Enter visits it.
    #[default]
    Main,
    /// It is shown, and Enter passes it.
    Shown,
    /// It is under "More" until it has a value.
    More,
    /// It stays under "More", because another row or the picture shows its value.
    Repeated,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Choice {
    pub label: String,
    pub effect: String,
    /// Other spellings of the label.
    pub(super) aliases: Vec<String>,
    /// The fields that it means; without any, its label is read as if it was typed.
    pub(super) set: Vec<(String, Value)>,
    /// The text that has to follow its label and a colon: "the reason".
    pub asks: Option<&'static str>,
}

impl Choice {
    pub(super) fn new(label: impl Into<String>, effect: impl Into<String>) -> Self {
        Self { label: label.into(), effect: effect.into(), ..Self::default() }
    }

    pub(super) fn sets(mut self, path: impl Into<String>, value: impl Into<Value>) -> Self {
        self.set.push((path.into(), value.into()));
        self
    }

    pub(super) fn asking(self, text: &'static str) -> Self {
        Self { asks: Some(text), ..self }
    }

    /// `aliases` are separated by commas.
    pub(super) fn or(mut self, aliases: &str) -> Self {
        self.aliases.extend(aliases.split(", ").map(str::to_owned));
        self
    }

    /// Its effect as a sentence, for a client that sends text with it.
    pub fn description(&self) -> String {
        match self.asks {
            Some(text) => format!("{}. Type \"{}:\" and then {text}.", self.effect, self.label),
            None => format!("{}.", self.effect),
        }
    }

    pub(super) fn holds(&self, brief: &Brief) -> bool {
        self.set.iter().all(|(path, value)| brief.get(path).is_some_and(|own| same(&own, value)))
    }
}

type WriteFn = dyn Fn(&mut Draft, &str) -> Result<(), Error> + Send + Sync + RefUnwindSafe;

#[derive(Clone)]
pub(super) struct Writer(pub Arc<WriteFn>);

impl std::fmt::Debug for Writer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Writer")
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Row {
    /// Its main field, which an open question names.
    pub path: String,
    /// At most 12 characters.
    pub header: &'static str,
    /// No other row of the brief has the same one.
    pub question: String,
    /// Its question in an earlier release, which stored answers name.
    pub(super) former: Option<String>,
    /// For a cell: the name of its table, and the label of its line.
    pub cell: Option<(&'static str, String)>,
    /// As it can be typed; empty if it is not known.
    pub value: String,
    /// The default of the product, for a row without a value.
    pub default: String,
    /// The answer which confirms that a default of the stack is in effect; empty for other rows.
    pub confirms: String,
    /// The value of today, where a change replaces it.
    pub before: String,
    /// The hint for typing: "a duration, such as 300 ms".
    pub expects: String,
    pub recommended: Option<usize>,
    pub rank: Rank,
    pub view: Option<View>,
    /// Its answer adds or fills other rows, which the card shows before it is accepted.
    pub adds_rows: bool,
    /// It has no value of its own; its answer fills other rows.
    pub is_proposal: bool,
    pub is_line_of_parts: bool,
    /// For an item of a list, the line that takes the place of its header and its value.
    pub title: String,
    /// Calculated from its value: "117 of 100  117%".
    pub result: String,
    /// That result is a problem.
    pub is_bad: bool,
    /// A remark for the screen. Below a title, it takes the place of the question.
    pub note: String,
    /// It belongs to the titled row above it.
    pub is_nested: bool,
    /// Its answer adds rows to a list, whose end it is.
    pub is_adder: bool,
    /// That list has an item already.
    pub(super) adds_another: bool,
    /// Its options are actions on a risk or on another calculated statement.
    pub is_decision: bool,
    /// It is the decision on one of the numbered risks.
    pub is_numbered: bool,
    pub takes_formula: bool,
    /// Without an answer, no question stays open.
    pub(super) is_optional: bool,
    /// Tells it from other rows with the same path.
    pub(super) id: Option<String>,
    /// The title that stays on the screen once it is no longer declared; empty if it just goes.
    pub(super) trace: String,
    /// Runs in the place of removing the fields that it owns.
    pub(super) clear: Option<Writer>,
    /// Its answer decides which rows follow.
    pub(super) is_decisive: bool,
    /// Its value follows from the name of a part, and nothing confirms it yet.
    pub(super) is_guessed: bool,
    pub(super) choices: Vec<Choice>,
    pub(super) time: Time,
    /// The fields and entities that go when it is cleared.
    pub(super) owns: Vec<String>,
    /// Further fields that its answer settles.
    pub(super) settles: Vec<String>,
    /// The fields that identify a new entity, such as the service of a limit.
    pub(super) identity: Vec<(String, Value)>,
    pub(super) write: Option<Writer>,
    /// Runs after any answer, with its label or text.
    pub(super) follow: Option<Writer>,
}

impl Row {
    /// A row that takes nothing yet.
    pub(super) fn new(path: impl Into<String>, header: &str, question: impl Into<String>) -> Self {
        let path = path.into();
        Self {
            owns: vec![path.clone()],
            path,
            header: Id::from(header).text(),
            question: question.into(),
            ..Self::default()
        }
    }

    /// A row that takes any value of one field.
    pub(super) fn field(brief: &Brief, path: impl Into<String>, header: &str, question: impl Into<String>) -> Self {
        let row = Self::new(path, header, question);
        let path = row.path.clone();
        row.showing(typed::stated(brief, &path))
            .takes(typed::expected(&path), move |draft, text| draft.enter(&path, text))
    }

    pub(super) fn showing(self, value: Option<String>) -> Self {
        Self { value: value.unwrap_or_default(), ..self }
    }

    pub(super) fn takes(
        self,
        expects: impl Into<String>,
        write: impl Fn(&mut Draft, &str) -> Result<(), Error> + Send + Sync + RefUnwindSafe + 'static,
    ) -> Self {
        Self { expects: expects.into(), write: Some(Writer(Arc::new(write))), ..self }
    }

    pub(super) fn then(
        self,
        follow: impl Fn(&mut Draft, &str) -> Result<(), Error> + Send + Sync + RefUnwindSafe + 'static,
    ) -> Self {
        Self { follow: Some(Writer(Arc::new(follow))), ..self }
    }

    pub(super) fn clearing(
        self,
        clear: impl Fn(&mut Draft, &str) -> Result<(), Error> + Send + Sync + RefUnwindSafe + 'static,
    ) -> Self {
        Self { clear: Some(Writer(Arc::new(clear))), ..self }
    }

    /// `decide` gets the label of a choice, and the text that this asks for.
    pub(super) fn deciding(
        self,
        choices: Vec<Choice>,
        decide: impl Fn(&mut Draft, &str, &str) -> Result<(), Error> + Send + Sync + RefUnwindSafe + 'static,
    ) -> Self {
        let row = self.takes("", move |draft, text| {
            let (label, rest) = text.split_once(':').unwrap_or((text, ""));
            decide(draft, label, rest.trim())
        });
        Self { choices, is_decision: true, is_optional: true, owns: Vec::new(), ..row }
    }

    /// Its question stays the same for each further item, so that a client can answer it again.
    pub(super) fn adding(self, has_items: bool) -> Self {
        Self { is_adder: true, adds_another: has_items, owns: Vec::new(), ..self }.optional().decisive()
    }

    pub(super) fn optional(self) -> Self {
        Self { is_optional: true, ..self }
    }

    pub(super) fn nested(self) -> Self {
        Self { is_nested: true, ..self }
    }

    pub(super) fn titled(self, title: impl Into<String>) -> Self {
        Self { title: title.into(), ..self }
    }

    pub(super) fn identified(self, id: impl Into<String>) -> Self {
        Self { id: Some(id.into()), ..self }
    }

    pub(super) fn expecting(self, expects: impl Into<String>) -> Self {
        Self { expects: expects.into(), ..self }
    }

    /// Values as they are typed, each with its consequence.
    pub(super) fn offers(mut self, values: &[(&str, &str)]) -> Self {
        self.choices.extend(values.iter().map(|(label, effect)| Choice::new(*label, *effect)));
        // The options are better examples than that of the type.
        self.expects.truncate(self.expects.find(", such as").unwrap_or(self.expects.len()));
        self
    }

    pub(super) fn offering(mut self, choice: Option<Choice>) -> Self {
        self.choices.extend(choice);
        self
    }

    /// Labels for values of its field: the label, the value as it is typed, and its consequence.
    pub(super) fn words(self, brief: &Brief, words: &[(&str, &str, &str)]) -> Self {
        let choice = |(label, word, effect): &(&str, &str, &str)| {
            let value = word.parse::<bool>().map_or_else(|_| Value::from(*word), Value::from);
            Choice::new(*label, *effect).sets(&self.path, value)
        };
        let choices = words.iter().map(choice).collect_vec();
        self.choosing(brief, choices)
    }

    /// Its value is the label of the most specific choice that the brief states.
    pub(super) fn choosing(mut self, brief: &Brief, choices: Vec<Choice>) -> Self {
        let stated = choices.iter().rev().filter(|choice| !choice.set.is_empty() && choice.holds(brief));
        // A choice only suggests the zones, which have a row of their own.
        let holds_elsewhere = |choice: &&Choice| {
            let mut own = (*choice).clone();
            own.set.retain(|(path, _)| !path.ends_with(".placement"));
            !own.set.is_empty() && own.holds(brief)
        };
        let mut placing =
            choices.iter().filter(|choice| choice.set.iter().any(|(path, _)| path.ends_with(".placement")));
        match stated.max_by_key(|choice| choice.set.len()).or_else(|| placing.find(holds_elsewhere)) {
            Some(choice) => self.value.clone_from(&choice.label),
            None if self.write.is_none() => self.value = typed::stated(brief, &self.path).unwrap_or_default(),
            None => {}
        }
        self.owns.extend(choices.iter().flat_map(|choice| &choice.set).map(|(path, _)| path.clone()));
        Self { choices, ..self }
    }

    pub(super) fn recommends(self, label: Option<&str>) -> Self {
        Self { recommended: self.options().iter().position(|choice| Some(&*choice.label) == label), ..self }
    }

    pub(super) fn owning(self, paths: impl IntoIterator<Item = String>) -> Self {
        Self { owns: paths.into_iter().collect_vec(), ..self }
    }

    pub(super) fn settling(mut self, path: impl Into<String>) -> Self {
        self.settles.push(path.into());
        self
    }

    pub(super) fn within(mut self, entity: &str, fields: &[(&str, &str)]) -> Self {
        self.identity.extend(fields.iter().map(|(field, value)| (format!("{entity}.{field}"), (*value).into())));
        self
    }

    pub(super) fn ranked(self, rank: Rank) -> Self {
        Self { rank, ..self }
    }

    pub(super) fn more(self) -> Self {
        self.ranked(Rank::More)
    }

    /// Under "More" unless it matters.
    pub(super) fn when(self, matters: bool) -> Self {
        if matters { self } else { self.more() }
    }

    pub(super) fn decisive(self) -> Self {
        Self { is_decisive: true, ..self }
    }

    pub(super) fn drawn(self, view: View) -> Self {
        Self { view: Some(view), ..self }
    }

    pub(super) fn in_line(self, table: &'static str, line: &str) -> Self {
        Self { cell: Some((table, line.to_owned())), ..self }
    }

    pub fn options(&self) -> &[Choice] {
        if self.is_adder || self.is_decision { &self.choices } else { &self.choices[..self.choices.len().min(LISTED)] }
    }

    /// The place of its value among the options.
    pub fn chosen(&self) -> Option<usize> {
        self.options().iter().position(|choice| choice.label == self.value)
    }

    /// The hint for typing a value beside the options; empty if they are all.
    pub fn other(&self) -> String {
        let unlisted = self.choices.iter().skip(self.options().len()).map(|choice| choice.label.as_str());
        crate::text::join(unlisted.chain(Some(&*self.expects).filter(|text| !text.is_empty())), "or")
    }

    pub fn is_visited(&self) -> bool {
        self.rank <= Rank::Main
    }

    pub fn is_shown(&self) -> bool {
        self.rank <= Rank::Shown || self.rank == Rank::More && !self.value.is_empty()
    }

    /// Whether it is an item of a list, or belongs to one.
    pub fn is_listed(&self) -> bool {
        self.is_nested || !self.title.is_empty()
    }

    /// The row that stays in its place once its risk or its question has gone.
    pub fn as_trace(&self) -> Option<Self> {
        if self.trace.is_empty() {
            return None;
        }
        let question = "It is settled. Ctrl-R undoes the last answer.";
        let row = Self::new(&self.path, self.header, question).titled(&self.trace).owning([]).ranked(Rank::Shown);
        Some(Self {
            id: Some(self.key()),
            trace: self.trace.clone(),
            result: "settled".to_owned(),
            is_decision: true,
            ..row
        })
    }

    /// The text of the record that it was skipped, where its path alone does not tell.
    pub(super) fn skip_text(&self) -> Option<String> {
        self.id.as_ref().map(|id| format!("{UNANSWERED}{}.", crate::text::clip::head(id, LONGEST_ID)))
    }

    /// Whether such a record is its own.
    pub(super) fn is_skipped_by(&self, row: &Skipped) -> bool {
        // The server puts a sentence in front of it.
        let text = row.text.as_deref().unwrap_or_default();
        match self.skip_text() {
            Some(own) => text.ends_with(&own),
            None => !text.contains(UNANSWERED),
        }
    }

    pub fn takes_paragraphs(&self) -> bool {
        field_at(&self.path).is_some_and(crate::model::brief::Field::is_markdown)
    }

    /// Pasted lines as one. Those of a list stay apart, and so do two numbers.
    pub fn on_one_line(&self, pasted: &str) -> String {
        let is_prose = self.is_decision
            || self.takes_formula
            || self.is_adder
            || field_at(&self.path).is_some_and(|field| matches!((field.ty)(), Ty::Text));
        if is_prose { pasted.trim_end_matches('\n').replace('\n', " ") } else { graph::on_one_line(pasted) }
    }

    /// Whether its answer states a field, or a part of it.
    pub fn answers(&self, field: &str) -> bool {
        let mut own = std::iter::once(&self.path).chain(&self.owns).chain(&self.settles);
        !self.is_proposal
            && !self.is_adder
            && !self.is_decision
            && own.any(|path| covers(field, path) || path.contains('.') && covers(path, field))
    }

    /// "unsure" or "skipped" for a row that was set aside without a value.
    pub fn set_aside(&self, brief: &Brief) -> Option<&'static str> {
        let is_own =
            |path: Option<&str>| path.is_some_and(|path| path == self.path || self.owns.iter().any(|own| own == path));
        if !self.value.is_empty() {
            None
        } else if brief.open_question.iter().any(|row| is_own(row.path.as_deref())) {
            Some("unsure")
        } else if brief.skipped.iter().any(|row| is_own(row.path.as_deref()) && self.is_skipped_by(row)) {
            Some("skipped")
        } else {
            None
        }
    }

    pub fn is_open(&self, brief: &Brief) -> bool {
        self.value.is_empty() && self.set_aside(brief).is_none()
    }

    /// Whether it is open, or its value is only what the name of a part suggests.
    pub fn is_due(&self, brief: &Brief) -> bool {
        self.is_open(brief) || self.is_guessed
    }

    /// The meaning of its field, and the numbers that are calculated from it.
    pub fn why(&self, facts: &crate::evaluation::assessment::Assessment) -> String {
        let reads = |figure: &&crate::evaluation::numbers::Figure| {
            figure.trace.inputs.iter().any(|input| self.owns.iter().any(|path| covers(path, &input.at.to_string())))
        };
        let numbers =
            facts.figures.iter().filter(reads).filter_map(|figure| crate::evaluation::numbers::number(figure.id));
        let numbers: indexmap::IndexSet<&str> = numbers.map(|number| number.name).collect();
        let meaning = field_at(&self.path).filter(|_| !self.owns.is_empty()).map_or("", |field| field.doc.trim());
        let inputs = if numbers.is_empty() {
            String::new()
        } else {
            format!(" It decides: {}.", crate::text::listed(numbers, 6))
        };
        format!("{meaning}{inputs} An empty row is not known; the document then claims nothing about it.")
            .trim()
            .to_owned()
    }

    /// The questions of the manual that are about one of its fields.
    pub fn related(&self) -> impl Iterator<Item = &'static Question> {
        let is_own = |field: &&str| {
            let is_alike = |own: &String| {
                own.split('.').next() == field.split('.').next() && own.rsplit('.').next() == field.rsplit('.').next()
            };
            self.owns.iter().chain([&self.path]).any(is_alike)
        };
        QUESTIONS.iter().copied().filter(move |question| question.other.writes.iter().any(is_own))
    }

    /// The same across changes of the brief.
    pub fn key(&self) -> String {
        if let Some(id) = &self.id {
            return id.clone();
        }
        let time = if self.time == Time::Afterwards { "afterwards/" } else { "" };
        format!("{time}{}/{}", crate::model::brief::to_id(self.header), self.path)
    }
}
