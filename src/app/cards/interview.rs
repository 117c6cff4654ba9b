//! The rows for clients without a screen: which to ask next, their JSON for AskUserQuestion, and the answers to it.

use std::sync::Arc;

use super::{Card, CardId, Rank, Row, Subject, deck};
use crate::collect::CollectVec;
use crate::evaluation::assessment::{Assessment, at_once};
use crate::evaluation::questions::askuser::{self, Applied, Asked, Offered, RECOMMENDED};
use crate::evaluation::questions::fields::{OPENS, UNKNOWN};
use crate::evaluation::questions::{self, Answered, Walk};
use crate::model::brief::{Brief, Edit, with_edits};
use crate::order::Order;

/// The length of the quick path.
const QUICK: usize = 12;
/// The limit of AskUserQuestion on the options of a question.
const MOST_OPTIONS: usize = 4;

/// The path through the rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum PathName {
    /// The dozen questions that decide most.
    Quick,
    /// Those that a review waits for.
    Required,
    /// All of them.
    Full,
    /// Those that the cards open with, for the brief's trigger.
    Trigger,
}

impl PathName {
    /// The name as `--path` takes it.
    pub fn word(self) -> &'static str {
        match self {
            Self::Quick => "quick",
            Self::Required => "required",
            Self::Full => "full",
            Self::Trigger => "trigger",
        }
    }
}

/// Every row of every card, without the decisions on risks.
pub(crate) fn all_rows<'a>(brief: &'a Brief, facts: &'a Assessment) -> impl Iterator<Item = (CardId, Row)> + 'a {
    let rows = |Card { id, rows }| rows.into_iter().map(move |row| (id.clone(), row));
    deck(brief).into_iter().flat_map(move |id| rows(Card::without_risks(brief, facts, id)))
}

/// The same with those decisions, before the other rows of their card.
pub(crate) fn with_decisions(brief: &Brief, facts: &Assessment) -> Vec<(CardId, Row)> {
    let mut all = all_rows(brief, facts).collect_vec();
    if let Some(place) = all.iter().position(|(id, _)| id.subject == Subject::Risks) {
        let id = all[place].0.clone();
        all.splice(place..place, super::rows::risks::decisions(facts).into_iter().map(|row| (id.clone(), row)));
    }
    all
}

/// The rows of a path, with or without a value. Without a name: those that Enter visits, then the other required ones.
pub(crate) fn path(facts: &Assessment, name: Option<PathName>) -> Vec<(CardId, Row)> {
    let mut all = match name {
        Some(PathName::Quick | PathName::Required) => all_rows(facts.brief(), facts).collect_vec(),
        _ => with_decisions(facts.brief(), facts),
    };
    all.retain(|(_, row)| !row.is_proposal || row.rank != Rank::Repeated);
    // A row of the state after a change is no question if it only repeats that of today.
    let today: foldhash::HashSet<String> = all.iter().map(|(_, row)| format!("afterwards/{}", row.key())).collect();
    all.retain(|(_, row)| row.is_visited() && row.header != "Regions" || !today.contains(&row.key()));
    let gaps = facts.review_gaps();
    let is_required = |row: &Row| gaps.iter().any(|path| row.answers(path));
    match name {
        Some(PathName::Full) => {}
        Some(PathName::Trigger) => all.retain(|(_, row)| row.is_visited()),
        Some(PathName::Required) => all.retain(|(_, row)| is_required(row)),
        Some(PathName::Quick) => keep_quick(&mut all, facts.brief()),
        None => {
            all.retain(|(_, row)| row.is_visited() || row.is_open(facts.brief()) && is_required(row));
            all.order_by_key(|(_, row)| !row.is_visited());
        }
    }
    all
}

/// Answered rows keep their place. Of the open ones, the first of each kind comes before the second of any.
fn keep_quick(all: &mut Vec<(CardId, Row)>, brief: &Brief) {
    all.retain(|(_, row)| row.rank == Rank::Key);
    let mut seen = foldhash::HashMap::<&str, usize>::default();
    let mut turn = |row: &Row| {
        (row.is_open(brief), *seen.entry(row.header).and_modify(|count| *count += 1).or_default(), row.cell.is_none())
    };
    let mut ranked = all.iter().map(|(_, row)| (turn(row), row.key())).collect_vec();
    ranked.order_by_key(|(turn, _)| *turn);
    ranked.truncate(QUICK);
    all.retain(|(_, row)| ranked.iter().any(|(_, key)| *key == row.key()));
}

/// The next open rows that do not depend on each other, and the number of all open ones.
pub(crate) fn next(facts: &Assessment, name: Option<PathName>, limit: usize) -> (Vec<Row>, usize) {
    let mut open = path(facts, name);
    // A client that takes an option of each question has to come to an end.
    open.retain(|(_, row)| !row.adds_another);
    // A guess is confirmed together with the row behind it, because a confirmation leaves no trace in the brief.
    let mut is_wanted: Vec<bool> = open.iter().map(|(_, row)| row.is_open(facts.brief())).collect_vec();
    (1..open.len())
        .for_each(|place| is_wanted[place - 1] |= limit > 1 && open[place - 1].1.is_guessed && is_wanted[place]);
    let mut is_wanted = is_wanted.into_iter();
    open.retain(|_| is_wanted.next() == Some(true));
    let mut batch: Vec<Row> = Vec::new();
    for (_, row) in open.iter().take(limit) {
        let is_dependent = |earlier: &Row| {
            earlier.is_decisive && !earlier.is_guessed && (earlier.cell.is_none() || earlier.cell == row.cell)
                || earlier.path == row.path
        };
        if batch.iter().any(is_dependent) || row.is_guessed && batch.len() + 1 == limit {
            break;
        }
        batch.push(row.clone());
    }
    (batch, open.len())
}

impl Row {
    /// The recommended option comes first. For a fact about the system, that is to leave it open.
    pub fn asked(&self, preview: &dyn Fn(&str) -> String) -> Asked {
        let mut options: Vec<(&str, String)> =
            self.options().iter().map(|own| (&*own.label, own.description())).collect_vec();
        let unknown = |others: &[(&str, String)]| {
            let other = Some(self.other()).filter(|text| !text.is_empty());
            let typed = crate::text::join(others.iter().map(|(label, _)| (*label).to_owned()).chain(other), "or");
            let default =
                if self.default.is_empty() { String::new() } else { format!(" Until then: {}.", self.default) };
            let effect = match (self.is_adder, self.is_optional) {
                (true, _) => "It is not asked again. To add several, answer it once for each.",
                (false, true) => "It is not asked again.",
                (false, false) => OPENS,
            };
            (
                UNKNOWN,
                format!("{effect}{default}{}", if typed.is_empty() { typed } else { format!(" Or type {typed}.") }),
            )
        };
        if let Some(first) = self.recommended.or(self.chosen()) {
            options[..=first].rotate_right(1);
            options.extend((options.len() < MOST_OPTIONS).then(|| unknown(&[])));
        } else {
            let unlisted = options.split_off(options.len().min(MOST_OPTIONS - 1));
            options.insert(0, unknown(&unlisted));
            options.extend(
                (options.len() == 1).then(|| ("Does not apply", "Records that, and does not ask again.".to_owned())),
            );
        }
        let offered = |(place, (label, description)): (usize, (&str, String))| Offered {
            label: format!("{label}{}", if place == 0 { RECOMMENDED } else { "" }),
            description,
            preview: Some(preview(label)),
        };
        let options = options.into_iter().enumerate().map(offered).collect_vec();
        Asked { question: self.question.clone(), header: self.header.to_owned(), options, several: false }
    }
}

/// Reads the output of AskUserQuestion. The questions of earlier releases stay accepted.
pub(crate) fn apply_answers(
    facts: &Assessment,
    document: &serde_json::Value,
) -> Result<Applied, Vec<questions::Error>> {
    let applied = apply_to(facts, document);
    let unknown = unknown_questions(&applied);
    // `dsbench new` once gave each store the operations read and write, and stored answers can be about those.
    let mut operations = Vec::new();
    for (id, store) in &facts.brief().dataset {
        if store.operation.is_empty() && unknown.iter().any(|question| question.contains(id.text())) {
            operations
                .extend(["read", "write"].map(|kind| Edit::set(format!("dataset.{id}.operation.{kind}.kind"), kind)));
        }
    }
    if !operations.is_empty()
        && let Ok(brief) = with_edits(facts.brief(), &operations)
    {
        let mut again = apply_to(&at_once(Arc::new(brief), facts.today()), document);
        if unknown_questions(&again).len() < unknown.len()
            && let Ok(own) = &mut again
        {
            own.edits.splice(0..0, operations);
            return again;
        }
    }
    applied
}

fn apply_to(facts: &Assessment, document: &serde_json::Value) -> Result<Applied, Vec<questions::Error>> {
    let figure = |id: &str, place: &str| facts.figure(id, place);
    let (known, walk) = (facts.known(facts.brief(), &figure), Walk::default());
    let old = crate::released::questions::askuser::every_step(&known, &walk);
    askuser::apply_with(&known, &walk, &old, document, &Rows(facts))
}

fn unknown_questions(outcome: &Result<Applied, Vec<questions::Error>>) -> Vec<&str> {
    let mut all = Vec::new();
    for error in outcome.as_ref().map_or_else(|refused| refused, |applied| &applied.refused) {
        if let questions::Error::UnknownQuestion { text, .. } = error {
            all.push(text.as_str());
        }
    }
    all
}

struct Rows<'a>(&'a Assessment);

impl askuser::Further for Rows<'_> {
    fn texts(&self, brief: &Brief) -> Vec<String> {
        with_decisions(brief, self.0).into_iter().map(|(_, row)| row.question).collect_vec()
    }

    fn answer(&self, brief: &Brief, question: &str, text: &str, note: &str) -> Option<askuser::Taken> {
        let is_asked = |row: &Row| row.question == question || row.former.as_deref() == Some(question);
        let decision = |brief| with_decisions(brief, self.0).into_iter().map(|(_, row)| row).find(is_asked);
        let find = |brief| all_rows(brief, self.0).map(|(_, row)| row).find(is_asked).or_else(|| decision(brief));
        // An earlier answer of the same document can change the wording.
        let row = find(brief).or_else(|| {
            let key = find(self.0.brief())?.key();
            all_rows(brief, self.0).map(|(_, row)| row).find(|row| row.key() == key)
        })?;
        // A form sends a chosen label with the text beside it, which is a value or else a note.
        let is_label = |label: &str| {
            [UNKNOWN]
                .into_iter()
                .chain(row.options().iter().map(|own| &*own.label))
                .any(|own| own == label.trim_end_matches(RECOMMENDED))
        };
        let lacking = if note.is_empty() { row.option_lacking_words(text.trim_end_matches(RECOMMENDED)) } else { None };
        let answer = match text.split_once(": ").filter(|(label, _)| is_label(label) && !row.is_decision) {
            Some((label, typed)) => {
                row.answer_with_note(brief, typed, note).or_else(|_| row.answer_with_note(brief, label, typed))
            }
            // Each option has to be a valid answer by itself.
            None if lacking.is_some() => row.answer(brief, "unsure"),
            None => row.answer_with_note(brief, text, note),
        };
        let remark =
            lacking.map(|label| format!("{}: nothing is decided; answer `{label}:` with your words.", row.header));
        Some(match answer {
            Ok(own) => Ok((
                row.key(),
                row.header,
                Answered {
                    edits: own.edits,
                    says: own.remarks.into_iter().chain(remark).collect_vec(),
                    ..Answered::default()
                },
                own.brief,
            )),
            Err(why) => Err(crate::model::brief::Error::Syntax(format!("{}: {why}", row.header)).into()),
        })
    }
}
