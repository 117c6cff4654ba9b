//! Diagnosis of incidents: symptoms open trees, answers rank their hypotheses, and a measurement confirms one. Each
//! hypothesis has a mitigation, a permanent fix and edits for the brief. This module does no input or output.
//!
//! A `situation` gathers what is known: a description, numbers, traces, the status of `members` and answers. `advice`
//! turns it into `first_aid` for its kind and product, one cause, one first action and one next question.

pub(crate) mod advice;
pub mod answers;
pub(crate) mod commands;
pub mod confirm;
mod description;
pub mod edits;
mod explain;
pub(crate) mod first_aid;
pub mod incident;
pub(crate) mod members;
pub mod next;
pub mod rank;
pub mod record;
pub(crate) mod shedding;
pub(crate) mod situation;
pub(crate) mod stores;
mod suspects;
pub mod symptoms;
pub mod table;
pub(crate) mod traced;

use crate::collect::CollectVec;
use crate::order::Order;

pub use answers::{Answer, Answers, Asked};
pub use confirm::{Bearing, Says, confirm};
pub use edits::edits;
pub use explain::explain;
pub use next::{Next, Why, next};
pub use rank::{Evidence, Ranking, Standing, rank};
pub use record::{Entry, Hypothesis, Question, Tree};
pub use table::{ENTRIES, TREES};

/// An open tree with its ranking.
#[derive(Debug, Clone)]
pub struct Opened {
    /// The symptoms and question ids that opened it.
    pub by: Vec<String>,
    pub ranking: Ranking,
    pub next: Option<Next>,
}

/// The state of a diagnosis.
#[derive(Debug, Clone)]
pub struct Diagnosis {
    /// One ranking for each open tree: those with a supported leader first, otherwise in the order opened.
    pub trees: Vec<Opened>,
    /// The general questions without an answer.
    pub entries: Vec<&'static Entry>,
}

impl Diagnosis {
    /// Whether the leading hypothesis of any open tree is supported.
    pub fn supported(&self) -> bool {
        self.trees.iter().any(|t| t.ranking.supported())
    }

    /// Whether the observations contradict every hypothesis of every open tree.
    pub fn none_fits(&self) -> bool {
        !self.trees.is_empty() && self.trees.iter().all(|t| t.ranking.none_fits())
    }
}

/// Ranks the hypotheses of all open trees. `seen` holds each symptom with the trees that it opens (see [`symptoms`]);
/// answering a question of a tree also opens it.
pub fn diagnose(seen: &[(String, Vec<&'static Tree>)], answers: &Answers) -> Diagnosis {
    let mut opened: Vec<(&'static Tree, Vec<String>)> = Vec::new();
    let mut open = |tree: &'static Tree, by: String| match opened.iter_mut().find(|(t, _)| t.id == tree.id) {
        Some((_, all)) if all.contains(&by) => {}
        Some((_, all)) => all.push(by),
        None => opened.push((tree, vec![by])),
    };
    for (symptom, trees) in seen {
        for tree in trees {
            open(tree, symptom.clone());
        }
    }
    for (prompt, choice) in answers.choices() {
        let trees = choice.opens.iter().filter_map(|id| symptoms::tree(id));
        trees.for_each(|tree| open(tree, format!("{}={}", prompt.id, choice.word)));
    }
    for (asked, answer) in answers.all().chain(answers.implied().filter(|(_, answer)| *answer == Answer::Yes)) {
        match asked {
            Asked::Entry(e) if answer == Answer::Yes => {
                if let Some(tree) = symptoms::tree(e.opens) {
                    open(tree, e.id.to_owned());
                }
            }
            _ => {
                if let Some(tree) = asked.tree() {
                    open(tree, asked.id());
                }
            }
        }
    }
    let mut trees: Vec<Opened> = opened
        .into_iter()
        .map(|(tree, by)| {
            let ranking = rank(tree, answers);
            let next = next(&ranking, answers);
            Opened { by, ranking, next }
        })
        .collect_vec();
    trees.order_by_key(|t| !t.ranking.supported());
    let entries = ENTRIES.iter().filter(|e| answers.get(&Asked::Entry(e)).is_none()).collect_vec();
    Diagnosis { trees, entries }
}
