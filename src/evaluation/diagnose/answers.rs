//! The questions of a diagnosis, their ids and their answers.
//!
//! There are four kinds: general questions (`5.q1`), questions of a tree (`5.3.q2`), which of two signs came first
//! (`5.3.h1-before-h3`), and whether a measurement confirms a hypothesis (`5.3.h1`). `rank` and `next` use the answers.

use std::collections::BTreeMap;

use super::record::{Entry, Hypothesis, Question, Tree};
use super::stores::PRODUCT;
use super::table::prompts::{Choice, PROMPTS, Prompt, UNKNOWN};
use super::table::{ENTRIES, TREES};
use crate::collect::{CollectVec, Opaque};
use crate::model::brief::StoreProduct;
use crate::model::brief::reader::did_you_mean;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Answer {
    Yes,
    No,
    /// Asked, but not known: has no weight and is not asked again.
    Unknown,
}

impl Answer {
    /// The word on the command line and in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::Yes => "yes",
            Self::No => "no",
            Self::Unknown => "unknown",
        }
    }

    /// The answer to the same question asked the other way round.
    fn turned(self) -> Self {
        match self {
            Self::Yes => Self::No,
            Self::No => Self::Yes,
            Self::Unknown => Self::Unknown,
        }
    }
}

impl std::str::FromStr for Answer {
    type Err = String;
    fn from_str(s: &str) -> Result<Self, String> {
        match s.to_ascii_lowercase().as_str() {
            "yes" | "y" => Ok(Self::Yes),
            "no" | "n" => Ok(Self::No),
            "unknown" | "u" | "?" => Ok(Self::Unknown),
            _ => Err(format!("found \"{s}\", expected yes, no or unknown")),
        }
    }
}

/// A question of any of the four kinds.
#[derive(Debug, Clone, Copy)]
pub enum Asked {
    /// A general question that can open a tree.
    Entry(&'static Entry),
    /// A question of a tree.
    Question(&'static Tree, &'static Question),
    /// Whether the first sign of one hypothesis preceded that of another; the lower id is first.
    First(&'static Tree, &'static Hypothesis, &'static Hypothesis),
    /// Whether a measurement confirms a hypothesis.
    Number(&'static Tree, &'static Hypothesis),
}

impl Asked {
    /// Its stable id.
    pub fn id(&self) -> String {
        match self {
            Self::Entry(e) => e.id.to_owned(),
            Self::Question(_, q) => q.id.to_owned(),
            Self::First(t, a, b) => {
                format!("{}.{}-before-{}", t.id, a.short().to_lowercase(), b.short().to_lowercase())
            }
            Self::Number(_, h) => h.id.to_owned(),
        }
    }

    pub fn text(&self) -> String {
        match self {
            Self::Entry(e) => e.text.to_owned(),
            Self::Question(_, q) => q.text.to_owned(),
            Self::First(_, a, b) => {
                format!("Which came first? Answer yes if {} came before {}, no if it came after.", a.onset, b.onset)
            }
            Self::Number(_, h) => format!("Do the measurements show {}?", h.confirmed_by.trim_end_matches('.')),
        }
    }

    /// Where to find the answer; empty if the question makes that clear.
    pub fn look(&self) -> &'static str {
        match self {
            Self::Question(_, q) => q.look,
            Self::First(..) => "Compare both signs on one timeline.",
            Self::Entry(_) | Self::Number(..) => "",
        }
    }

    /// `None` for a general question.
    pub fn tree(&self) -> Option<&'static Tree> {
        match self {
            Self::Entry(_) => None,
            Self::Question(t, _) | Self::First(t, ..) | Self::Number(t, _) => Some(t),
        }
    }

    /// The question with this id, and whether the id reverses its order (`5.3.h3-before-h1`).
    pub fn find(id: &str) -> Option<(Self, bool)> {
        let id = id.trim().to_ascii_lowercase();
        if let Some(entry) = ENTRIES.iter().find(|e| e.id == id) {
            return Some((Self::Entry(entry), false));
        }
        let (head, last) = id.rsplit_once('.')?;
        let tree = TREES.iter().copied().find(|t| t.id == head)?;
        if let Some(question) = tree.questions.iter().find(|q| q.id == id) {
            return Some((Self::Question(tree, question), false));
        }
        let hypothesis = |short: &str| tree.hypotheses.iter().position(|h| h.short().eq_ignore_ascii_case(short));
        match last.split_once("-before-") {
            Some((a, b)) => {
                let (a, b) = (hypothesis(a)?, hypothesis(b)?);
                (a != b).then(|| (Self::first(tree, a, b), a > b))
            }
            None => hypothesis(last).map(|h| (Self::Number(tree, &tree.hypotheses[h]), false)),
        }
    }

    /// The question which of two hypotheses, by index, showed its sign first.
    pub(super) fn first(tree: &'static Tree, a: usize, b: usize) -> Self {
        Self::First(tree, &tree.hypotheses[a.min(b)], &tree.hypotheses[a.max(b)])
    }
}

/// The answers so far, by question id.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Answers {
    given: BTreeMap<String, Answer>,
    /// The words for the prompts and for the product.
    chosen: BTreeMap<&'static str, &'static str>,
    /// Answers that follow from a prompt, a description, numbers or traces. A given one overrides them.
    implied: BTreeMap<String, Answer>,
}

impl Answers {
    /// Records an answer, replacing an earlier one. Returns false for an unknown id.
    pub fn set(&mut self, id: &str, answer: Answer) -> bool {
        let Some((asked, turned)) = Asked::find(id) else { return false };
        self.given.insert(asked.id(), if turned { answer.turned() } else { answer });
        true
    }

    /// Removes an answer.
    pub fn unset(&mut self, id: &str) {
        if let Some((asked, _)) = Asked::find(id) {
            self.given.remove(&asked.id());
        }
    }

    /// The answer to a question, or to the equivalent general question.
    pub fn get(&self, asked: &Asked) -> Option<Answer> {
        self.given
            .get(&asked.id())
            .copied()
            .or_else(|| {
                let Asked::Question(_, q) = asked else { return None };
                let entry = ENTRIES.iter().find(|e| e.same_as == Some(q.id))?;
                self.given.get(entry.id).copied()
            })
            .or_else(|| self.implied.get(&asked.id()).copied())
    }

    /// Records `word` for a question or a prompt. The error says what is wrong with it; `None` stands for an unknown id.
    pub(crate) fn read(&mut self, id: &str, word: &str) -> Option<Result<(), String>> {
        if let Some(prompt) = Prompt::find(id) {
            return Some(prompt.choice(word).map(|choice| _ = self.chosen.insert(prompt.id, choice.word)));
        }
        if id.trim().eq_ignore_ascii_case(PRODUCT) {
            let unknown = (word.trim().parse() == Ok(Answer::Unknown)).then_some(UNKNOWN.word);
            let known = StoreProduct::named(word).map(StoreProduct::word).or(unknown);
            // A name that the catalogue lacks is another product, unless it looks like a typing error.
            let meant = did_you_mean(word.trim(), StoreProduct::WORDS.iter().copied()).filter(|_| known.is_none());
            if let Some(meant) = meant {
                return Some(Err(format!("found \"{}\"; {meant} If not, answer other", word.trim())));
            }
            self.chosen.insert(PRODUCT, known.unwrap_or(StoreProduct::Other.word()));
            return Some(Ok(()));
        }
        Asked::find(id)?;
        Some(word.trim().parse().map(|answer| _ = self.set(id, answer)))
    }

    /// The same for an answer that follows from something else. An earlier one stays.
    pub(crate) fn imply(&mut self, id: &str, word: &str) {
        match Prompt::find(id) {
            Some(prompt) => prompt
                .choice(word)
                .into_iter()
                .for_each(|choice| _ = self.chosen.entry(prompt.id).or_insert(choice.word)),
            None => word.parse().into_iter().for_each(|answer| _ = self.implied.entry(id.to_owned()).or_insert(answer)),
        }
    }

    /// Adds the answers of an earlier run to the questions that have none.
    pub(crate) fn keep_earlier(&mut self, earlier: &Self) {
        earlier.given.iter().for_each(|(id, answer)| _ = self.given.entry(id.clone()).or_insert(*answer));
        earlier.chosen.iter().for_each(|(id, word)| _ = self.chosen.entry(id).or_insert(word));
    }

    /// Adds what the choices of the prompts say about the questions of the trees.
    pub(crate) fn follow_choices(&mut self) {
        let implied = self.choices().flat_map(|(_, choice)| choice.implies).collect_vec();
        for (id, answer) in implied {
            self.imply(id, answer.word());
        }
        // A question that each choice answers is the same question, and is not asked twice.
        let unknown = self.choices().filter(|(_, choice)| choice.word == Answer::Unknown.word());
        let same = unknown.filter_map(|(prompt, _)| {
            let (id, _) = prompt.choices[0].implies.first()?;
            prompt.choices.iter().all(|choice| choice.implies.iter().any(|(own, _)| own == id)).then_some(*id)
        });
        same.collect_vec().into_iter().for_each(|id| self.imply(id, Answer::Unknown.word()));
    }

    pub(crate) fn choice(&self, prompt: &str) -> Option<&'static str> {
        self.chosen.get(prompt).copied()
    }

    pub(crate) fn choices(&self) -> impl Iterator<Item = (&'static Prompt, &'static Choice)> {
        Opaque(PROMPTS.iter().filter_map(|prompt| Some((prompt, prompt.choice(self.choice(prompt.id)?).ok()?))))
    }

    /// The implied answers that no given one overrides.
    pub(crate) fn implied(&self) -> impl Iterator<Item = (Asked, Answer)> {
        let open = self.implied.iter().filter(|(id, _)| !self.given.contains_key(*id));
        open.filter_map(|(id, answer)| Some((Asked::find(id)?.0, *answer)))
    }

    /// All answers, ordered by id.
    pub fn all(&self) -> impl Iterator<Item = (Asked, Answer)> {
        self.given.iter().filter_map(|(id, answer)| Some((Asked::find(id)?.0, *answer)))
    }

    pub fn is_empty(&self) -> bool {
        self.given.is_empty()
    }
}
