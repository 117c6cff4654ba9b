//! Ranks hypotheses by the answers, as described in `reference/trees/README.md`: scores set the order, only a
//! measurement confirms, and a leader needs strong evidence to be proposed.

use std::cmp::Reverse;

use super::answers::{Answer, Answers, Asked};
use super::record::{Hypothesis, Tree};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::text::noun;

/// The weight of *yes* for a strong sign; such an answer supports the hypothesis.
pub const STRONG: i8 = 3;

/// The weight of *no* for the only strong sign of a hypothesis, whose absence is nearly as informative as its presence.
pub const ABSENT: i32 = -2;

/// The weight of *no* for one of several strong signs, or for a likely sign.
pub const ONE_ABSENT: i32 = -1;

/// The weight of *yes* for a sign that is likely under a hypothesis, but is not direct evidence.
const LIKELY: i8 = 2;

/// The bonus for the hypothesis whose sign came first; enough to decide a close call.
pub const CAME_FIRST: i32 = 3;

/// A lead below this is a close call.
pub const CLEAR_LEAD: i32 = 2;

/// An answer that changed the score of a hypothesis.
#[derive(Debug, Clone)]
pub struct Evidence {
    pub asked: Asked,
    pub answer: Answer,
    /// The change of the score.
    pub weight: i32,
}

/// A hypothesis with its score and evidence.
#[derive(Debug, Clone)]
pub struct Standing {
    pub hypothesis: &'static Hypothesis,
    /// Its index in the tree.
    pub index: usize,
    /// The prior plus the weights of the answers.
    pub score: i32,
    /// The answers that changed the score, in the order of the questions.
    pub evidence: Vec<Evidence>,
    /// Whether a strong sign was seen or a measurement confirms it.
    pub supported: bool,
    /// Whether the measurement confirms it; `None` without a measurement.
    pub number: Option<bool>,
    /// Whether the measurement refutes it or all its strong signs are absent. An unknown strong sign keeps it possible,
    /// unless the other signs count against it.
    pub contradicted: bool,
}

impl Standing {
    /// The score without the prior.
    pub fn from_answers(&self) -> i32 {
        self.score - i32::from(self.hypothesis.prior)
    }

    /// The score in words: "-1 point", "3 points".
    pub fn points(&self) -> String {
        format!("{} {}", self.score, noun(self.score.abs(), "point"))
    }

    /// The evidence that raises the score.
    pub fn speaks_for(&self) -> impl Iterator<Item = &Evidence> {
        self.evidence.iter().filter(|e| e.weight > 0)
    }

    /// The evidence that lowers the score.
    pub fn speaks_against(&self) -> impl Iterator<Item = &Evidence> {
        self.evidence.iter().filter(|e| e.weight < 0)
    }

    /// Whether the measurement refutes it.
    pub fn ruled_out(&self) -> bool {
        self.number == Some(false)
    }
}

/// The hypotheses of one tree, the most likely first. Scores of different trees are not comparable.
#[derive(Debug, Clone)]
pub struct Ranking {
    pub tree: &'static Tree,
    pub standings: Vec<Standing>,
}

impl Ranking {
    /// The top hypothesis, unless all are ruled out.
    pub fn leader(&self) -> Option<&Standing> {
        self.standings.first().filter(|s| !s.ruled_out())
    }

    /// The leader, if it is supported and has a confirming measurement or more than one favourable answer. Until then,
    /// a mitigation that helps for any cause comes first.
    pub fn confirmed(&self) -> Option<&Standing> {
        self.leader().filter(|s| s.supported && (s.number == Some(true) || s.speaks_for().count() > 1))
    }

    /// Whether the leader has enough evidence to be proposed.
    pub fn supported(&self) -> bool {
        self.leader().is_some_and(|s| s.supported)
    }

    /// Whether the observations contradict every hypothesis, so that the cause is none of them.
    pub fn none_fits(&self) -> bool {
        self.standings.iter().all(|s| s.contradicted)
    }

    /// The runner-up, unless it is ruled out.
    pub fn second(&self) -> Option<&Standing> {
        self.standings.get(1).filter(|s| !s.ruled_out())
    }

    /// By how much the first leads the second.
    pub fn lead(&self) -> Option<i32> {
        Some(self.leader()?.score - self.second()?.score)
    }

    /// Whether the top two are too close to choose between. A measurement settles it.
    pub fn close(&self) -> bool {
        self.leader().is_some_and(|s| s.number.is_none()) && self.lead().is_some_and(|lead| lead < CLEAR_LEAD)
    }

    /// Whether the top two have the same score.
    pub fn tied(&self) -> bool {
        self.close() && self.lead() == Some(0)
    }
}

/// Ranks the hypotheses of a tree. On equal scores the supported one is first, then the one with the lower prior.
pub fn rank(tree: &'static Tree, answers: &Answers) -> Ranking {
    let mut standings: Vec<Standing> =
        tree.hypotheses.iter().enumerate().map(|(i, h)| standing(tree, i, h, answers)).collect_vec();
    standings.order_by_key(|s| {
        let found = match s.number {
            Some(true) => 0,
            None => 1,
            Some(false) => 2,
        };
        (found, Reverse(s.score), Reverse(s.supported), Reverse(s.from_answers()), s.index)
    });
    Ranking { tree, standings }
}

fn standing(tree: &'static Tree, index: usize, hypothesis: &'static Hypothesis, answers: &Answers) -> Standing {
    let number = match answers.get(&Asked::Number(tree, hypothesis)) {
        Some(Answer::Yes) => Some(true),
        Some(Answer::No) => Some(false),
        _ => None,
    };
    let mut evidence = Vec::new();
    let mut supported = number == Some(true);
    let (mut all_looked_for, mut unknown, mut other_signs) = (true, false, 0);
    for question in tree.questions {
        let asked = Asked::Question(tree, question);
        let Some(&yes) = question.weights.get(index) else { continue };
        let Some(answer) = answers.get(&asked) else {
            all_looked_for &= yes != STRONG;
            continue;
        };
        let weight = weight(tree, index, yes, answer);
        if yes == STRONG {
            supported |= answer == Answer::Yes;
            unknown |= answer == Answer::Unknown;
        } else {
            other_signs += weight;
        }
        if weight != 0 {
            evidence.push(Evidence { asked, answer, weight });
        }
    }
    for other in (0..tree.hypotheses.len()).filter(|o| *o != index) {
        let asked = Asked::first(tree, index, other);
        let wanted = if index < other { Answer::Yes } else { Answer::No };
        if answers.get(&asked) == Some(wanted) {
            evidence.push(Evidence { asked, answer: wanted, weight: CAME_FIRST });
        }
    }
    let score = i32::from(hypothesis.prior) + evidence.iter().map(|e| e.weight).sum::<i32>();
    let contradicted = number == Some(false) || (!supported && all_looked_for && (!unknown || other_signs < 0));
    Standing { hypothesis, index, score, evidence, supported, number, contradicted }
}

/// The score that an answer adds to a hypothesis whose weight for *yes* is `yes`. Only the absence of a strong or
/// likely sign lowers the score.
pub fn weight(tree: &Tree, index: usize, yes: i8, answer: Answer) -> i32 {
    match answer {
        Answer::Yes => i32::from(yes),
        Answer::No if yes == STRONG => {
            let strong = tree.questions.iter().filter(|q| q.weights.get(index) == Some(&STRONG));
            if strong.count() > 1 { ONE_ABSENT } else { ABSENT }
        }
        Answer::No if yes == LIKELY => ONE_ABSENT,
        Answer::No | Answer::Unknown => 0,
    }
}
