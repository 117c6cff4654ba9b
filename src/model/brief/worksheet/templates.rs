//! Templates of checks, from `templates/checks/`. The answers to a few questions become ordinary values and one check.

use std::sync::LazyLock;

use dsbench_arithmetic::{Calculation, Dimension, Formula, Meaning, Names};
use serde::{Deserialize, Serialize};

use super::names::{Term, number_at};
use super::values::UNKNOWN;
use crate::collect::CollectVec;
use crate::model::brief::Values;
use crate::model::brief::reader::did_you_mean;
use crate::model::brief::{Brief, Edit, Error, Service};
use crate::order::Order;
use crate::text::join;

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Template {
    #[serde(default)]
    pub name: String,
    pub title: String,
    /// The text of its check.
    pub text: String,
    /// Over the names of its questions. `sum(...)` has one term for each answer to the questions in it.
    pub test: String,
    /// The result of the examples of its questions.
    pub example: Example,
    /// The kind of part for which it is offered first.
    #[serde(skip_serializing)]
    fits: Option<Part>,
    /// The noun for one term of its sum.
    #[serde(skip_serializing)]
    pub term: Option<String>,
    #[serde(rename(deserialize = "question"))]
    pub questions: Vec<Question>,
}

/// The more telling ones first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Part {
    Provider,
    Queue,
    Lock,
    Cache,
    Service,
    Store,
}

impl Part {
    fn is_in(self, brief: &Brief) -> bool {
        match self {
            Self::Provider => brief.service.values().any(Service::is_external),
            Self::Queue => !brief.queue.is_empty(),
            Self::Lock => !brief.lock.is_empty(),
            Self::Cache => !brief.cache.is_empty(),
            Self::Service => !brief.service.is_empty(),
            Self::Store => !brief.dataset.is_empty(),
        }
    }
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Example {
    pub need: String,
    pub limit: String,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Question {
    pub name: String,
    pub ask: String,
    pub example: Vec<String>,
    /// Whether it is asked for each term of the sum.
    #[serde(default)]
    pub each: bool,
    /// The names of the brief that answer it, with `*` for a part.
    pub from: Option<String>,
    /// An answer that has no effect on the result.
    pub default: Option<String>,
}

macro_rules! files {
    ($($name:literal)+) => {
        [$(($name, include_str!(concat!("../../../../templates/checks/", $name, ".toml")))),+]
    };
}

pub(crate) static TEMPLATES: LazyLock<Vec<Template>> = LazyLock::new(|| {
    let files = files!(
        "quota" "threads" "job" "burst" "catch-up" "space" "until-full" "request" "outage" "loss" "fallback" "connections"
        "reconnects" "serial" "outlast" "bill"
    );
    let read = |(name, text): (&str, &str)| Some(Template { name: name.to_owned(), ..toml::from_str(text).ok()? });
    files.into_iter().filter_map(read).collect_vec()
});

/// No name has a value.
struct NoNames;

impl Names for NoNames {
    fn meaning(&self, _: &str) -> Meaning<'_> {
        Meaning::Missing
    }
}

impl Question {
    /// The unit of its answers, if all its examples have the same.
    pub fn dimension(&self) -> Option<Dimension> {
        let of = |text: &String| Calculation::new(&NoNames).value(&Formula::parse(text).ok()?).ok()?.dimension;
        let first = of(self.example.first()?);
        if self.example.iter().all(|text| of(text) == first) { first } else { None }
    }

    fn until_answered(&self) -> &str {
        self.default.as_deref().unwrap_or(UNKNOWN)
    }

    /// The names of a brief that have a stated value and can answer it.
    pub fn candidates(&self, brief: &Brief) -> Vec<String> {
        let Some(pattern) = &self.from else { return Vec::new() };
        let tables = match pattern.split_once(".*") {
            Some((table, _)) => vec![table],
            None => vec!["workload", "service"],
        };
        let is_stated = |name: &String| {
            let path = match Term::of(brief, name) {
                Some(Term::Instances(id)) if brief.has(&format!("service.{id}.sites")) => return true,
                Some(term) => term.path(),
                None => None,
            };
            path.is_some_and(|path| brief.get(&path).and_then(|value| number_at(&path, &value)).is_some())
        };
        let names = tables.into_iter().flat_map(|table| brief.ids(table)).map(|id| pattern.replace('*', id));
        let mut all = names.filter(is_stated).collect_vec();
        // A workload and a service can have the same name.
        all.sort_unstable();
        all.dedup();
        all
    }
}

/// A template with its answers.
#[derive(Debug)]
pub(crate) struct Filled<'t> {
    pub check: String,
    pub edits: Vec<Edit>,
    /// The questions without an answer, each with the value that waits for it.
    pub open: Vec<(&'t Question, String)>,
}

impl Template {
    pub fn named(name: &str) -> Option<&'static Self> {
        TEMPLATES.iter().find(|template| template.name.eq_ignore_ascii_case(name))
    }

    /// Those for the kinds of part that a brief has come first.
    pub fn by_fit(brief: &Brief) -> Vec<&'static Self> {
        let mut all = TEMPLATES.iter().collect_vec();
        all.order_by_key(|template| match template.fits {
            Some(part) if part.is_in(brief) => (0, Some(part)),
            None => (1, None),
            Some(_) => (2, None),
        });
        all
    }

    /// The one that a check is named after.
    pub fn of_check(id: &str) -> Option<&'static Self> {
        Self::named(without_number(id, '-'))
    }

    /// The question that a value is named after.
    pub fn question_for(&self, value: &str) -> Option<&Question> {
        self.questions.iter().find(|question| question.name == without_number(value, '_'))
    }

    /// With a value for each question, which waits for its answer unless it has a default.
    pub fn unanswered(&self, brief: &Brief) -> Result<Filled<'_>, Error> {
        let answers = self.questions.iter().map(|own| (own.name.clone(), own.until_answered().to_owned()));
        self.fill(brief, None, &answers.collect_vec())
    }

    /// Adds a term to the need of a check, with its own values.
    pub fn further_term(&self, brief: &Brief, check: &str) -> Result<Filled<'_>, Error> {
        let test = brief.check.get(check).and_then(|own| own.test.as_ref());
        let Some((need, limit)) = test.and_then(|test| test.text().split_once("<=")) else {
            return Err(Error::Syntax("its test has another form now; add the term there".to_owned()));
        };
        let mut filled = Filled { check: check.to_owned(), edits: Vec::new(), open: Vec::new() };
        let mut names = Vec::new();
        for question in self.questions.iter().filter(|question| question.each) {
            names.push((question.name.as_str(), filled.name_for(brief, question, question.until_answered())));
        }
        let single = self.test_with(1, &|name, _| names.iter().find(|own| own.0 == name).map(|own| own.1.clone()))?;
        let term = single.split_once(" <= ").unwrap_or_default().0;
        filled.edits.push(Edit::set(format!("check.{check}.test"), format!("{} + {term} <={limit}", need.trim_end())));
        Ok(filled)
    }

    /// `answers` are pairs of a question and a formula. Without one, a question takes the only fact of the brief that fits.
    pub fn fill(&self, brief: &Brief, check: Option<&str>, answers: &[(String, String)]) -> Result<Filled<'_>, Error> {
        let names = || self.questions.iter().map(|question| question.name.as_str());
        if let Some((name, _)) = answers.iter().find(|(name, _)| names().all(|known| known != name)) {
            let near = did_you_mean(name, names()).unwrap_or_else(|| format!("it asks for {}", join(names(), "and")));
            return Err(Error::malformed(name, format!("the template has no such question; {near}")));
        }
        let check = match check {
            Some(id) if brief.check.contains_key(id) => return Err(Error::Exists(format!("check.{id}"))),
            Some(id) => crate::model::brief::id(id)?.to_owned(),
            None => unused(&self.name, '-', |id| brief.check.contains_key(id)),
        };
        let given = |question: &Question| {
            answers.iter().filter(|(name, _)| *name == question.name).map(|(_, text)| text.clone()).collect_vec()
        };
        let terms = self.questions.iter().map(|question| given(question).len()).max().unwrap_or(1).max(1);
        let mut filled = Filled { check, edits: Vec::new(), open: Vec::new() };
        let mut by_question = Vec::new();
        for question in &self.questions {
            let mut texts = given(question);
            if texts.len() > 1 && (!question.each || texts.len() < terms) {
                let expected = if question.each { format!("one for all terms, or {terms}") } else { "one".to_owned() };
                return Err(Error::malformed(
                    &question.name,
                    format!("found {} answers, expected {expected}", texts.len()),
                ));
            }
            if texts.is_empty() {
                let mut candidates = question.candidates(brief);
                let only =
                    if candidates.len() == 1 && (terms == 1 || !question.each) { candidates.pop() } else { None };
                texts.push(only.or(question.default.clone()).unwrap_or(UNKNOWN.to_owned()));
            }
            by_question.push(texts.iter().map(|text| filled.name_for(brief, question, text)).collect_vec());
        }
        let test = self.test_with(terms, &|name, term| {
            let all = &by_question[names().position(|known| known == name)?];
            all.get(term).or(all.first()).cloned()
        })?;
        filled.edits.push(Edit::set(format!("check.{}.text", filled.check), self.text.as_str()));
        filled.edits.push(Edit::set(format!("check.{}.test", filled.check), test));
        Ok(filled)
    }

    /// The test with its sum written out. `name_of` gives the name for a question in one term.
    fn test_with(&self, terms: usize, name_of: &dyn Fn(&str, usize) -> Option<String>) -> Result<String, Error> {
        let renamed = |side: &str, term: usize| match Formula::parse(side) {
            Ok(formula) => Ok(formula.renamed(&|name| name_of(name, term))),
            Err(mistake) => Err(Error::Syntax(mistake.to_string())),
        };
        let (need, limit) = self.test.split_once(" <= ").unwrap_or_default();
        let need = match need.strip_prefix("sum(").and_then(|inner| inner.strip_suffix(')')) {
            Some(inner) => (0..terms).map(|term| renamed(inner, term)).collect::<Result<Vec<_>, _>>()?.join(" + "),
            None => renamed(need, 0)?,
        };
        Ok(format!("{need} <= {}", renamed(limit, 0)?))
    }
}

impl<'t> Filled<'t> {
    /// The name that stands for an answer: its own if it is one, else that of a new value.
    fn name_for(&mut self, brief: &Brief, question: &'t Question, text: &str) -> String {
        if Formula::parse(text).is_ok_and(|formula| formula.as_name().is_some()) {
            return text.trim().to_owned();
        }
        let is_taken = |name: &str| {
            brief.values.get(name).is_some() || self.edits.iter().any(|edit| Values::name_in(edit.path()) == Some(name))
        };
        let name = unused(&question.name, '_', is_taken);
        self.edits.push(Edit::set(format!("values.{name}"), text));
        if text == UNKNOWN {
            self.open.push((question, name.clone()));
        }
        name
    }
}

/// The name for a new value.
pub(crate) fn unused_name(brief: &Brief, name: &str) -> String {
    unused(name, '_', |name| brief.values.get(name).is_some())
}

fn without_number(name: &str, separator: char) -> &str {
    match name.rsplit_once(separator) {
        Some((stem, number)) if number.parse::<usize>().is_ok() => stem,
        _ => name,
    }
}

/// A name, with a number behind it if it is taken.
fn unused(name: &str, separator: char, is_taken: impl Fn(&str) -> bool) -> String {
    let mut candidate = name.to_owned();
    let mut number = 1;
    while is_taken(&candidate) {
        number += 1;
        candidate = format!("{name}{separator}{number}");
    }
    candidate
}
