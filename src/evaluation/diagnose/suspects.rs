//! The order in which the causes of all trees are worth a look, while none is supported. Scores of different trees are
//! not comparable as odds, so this only chooses questions.

use indexmap::IndexSet;

use super::answers::{Answer, Asked};
use super::description::stems;
use super::rank::{STRONG, rank};
use super::situation::Situation;
use super::{Hypothesis, TREES, Tree, symptoms};
use crate::collect::CollectVec;
use crate::order::Order;

/// A hypothesis with an open question for one of its strong signs.
pub(super) struct Suspect {
    pub hypothesis: &'static Hypothesis,
    pub sign: Asked,
}

fn signs(tree: &'static Tree, index: usize) -> impl Iterator<Item = Asked> {
    tree.questions
        .iter()
        .filter(move |question| question.weights[index] == STRONG)
        .map(move |question| Asked::Question(tree, question))
}

fn vocabulary(tree: &'static Tree, index: usize) -> IndexSet<String> {
    let (hypothesis, questions) = (&tree.hypotheses[index], signs(tree, index).map(|sign| sign.text()).collect_vec());
    stems(&format!("{} {} {}", hypothesis.name, hypothesis.meaning, questions.join(" ")))
}

impl Situation {
    /// The points of a tree: from the description and the triage, less one for each of its questions without a sign.
    fn affinity(&self, tree: &'static Tree) -> i32 {
        let place = |ids: &[&str]| ids.iter().position(|id| *id == tree.id).map_or(0, |i| if i == 0 { 2 } else { 1 });
        let chosen: usize = self.answers.choices().map(|(_, choice)| place(choice.opens)).sum();
        let is_open = self.diagnosis.trees.iter().any(|opened| opened.ranking.tree.id == tree.id);
        let in_vain = self
            .answers
            .all()
            .filter(|(asked, answer)| *answer != Answer::Yes && asked.tree().is_some_and(|own| own.id == tree.id));
        let points = (symptoms::fit(tree, &self.description) / 2).min(4) + chosen + usize::from(is_open);
        i32::try_from(points).unwrap_or(0) - i32::try_from(in_vain.count()).unwrap_or(0)
    }

    /// The likeliest first. A word of the description counts more, the fewer causes have it.
    pub(super) fn suspects(&self) -> Vec<Suspect> {
        let said = stems(&self.description);
        let each = |tree: &'static Tree| (0..tree.hypotheses.len()).map(|index| vocabulary(tree, index)).collect_vec();
        let words = TREES.map(|tree| if said.is_empty() { Vec::new() } else { each(tree) });
        let weight = |word: &String| match words.iter().flatten().filter(|own| own.contains(word)).count() {
            0..=2 => 2,
            3..=5 => 1,
            _ => 0,
        };
        let mut all: Vec<(i32, Suspect)> = Vec::new();
        for (tree, words) in TREES.into_iter().zip(&words) {
            let affinity = self.affinity(tree);
            for s in rank(tree, &self.answers).standings.iter().filter(|s| !s.contradicted && !s.supported) {
                let shared: i32 = words.get(s.index).map_or(0, |own| own.intersection(&said).map(weight).sum());
                let open = signs(tree, s.index).filter(|sign| self.answers.get(sign).is_none());
                all.extend(
                    open.take(1)
                        .map(|sign| (s.score + affinity + shared.min(6), Suspect { hypothesis: s.hypothesis, sign })),
                );
            }
        }
        all.order_by_key(|(score, _)| -score);
        all.into_iter().map(|(_, suspect)| suspect).collect_vec()
    }
}
