//! Chooses the next unanswered question: the one that best separates the hypotheses, the order of two signs in a close
//! call, and finally the confirming measurement.

use super::answers::{Answers, Asked};
use super::rank::{Ranking, Standing};
use super::record::Question;
use crate::collect::CollectVec;

/// The estimated probability of *yes* for a question that is unrelated to the true hypothesis.
const BASE_RATE: f64 = 0.25;

/// A question with less expected information than this is not asked.
const LEAST_BITS: f64 = 0.02;

/// Why a question is the next one.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Why {
    /// It has the highest expected information about the cause.
    Separates,
    /// The top two hypotheses are close, and it separates them best.
    CloseCall,
    /// One answer could change the leader, and it separates the rivals best.
    Overtakes,
    /// The top two are close, and no question separates them or both signs were seen; the cause precedes its effect.
    CameFirst,
    /// One hypothesis is ahead: look up the number that confirms it.
    Confirms,
}

impl Why {
    /// The phrase shown to users.
    pub fn text(self) -> &'static str {
        match self {
            Self::Separates => "it separates the possible causes best",
            Self::CloseCall => "two causes are almost equally likely, and it separates them best",
            Self::Overtakes => "it can still change the most likely cause",
            Self::CameFirst => "two causes are almost equally likely; the sign that came first is closer to the cause",
            Self::Confirms => "only a measurement confirms a cause",
        }
    }
}

/// The next question, with the reason for asking it.
#[derive(Debug, Clone)]
pub struct Next {
    pub asked: Asked,
    pub why: Why,
}

/// The next question of a tree; `None` if its leader is confirmed or no question is left.
pub fn next(ranking: &Ranking, answers: &Answers) -> Option<Next> {
    let leader = ranking.leader()?;
    if leader.number == Some(true) {
        return None;
    }
    // Whether the trigger is gone decides if waiting can end a storm, so it comes before the search for its cause.
    let trigger = ranking.tree.questions.first().filter(|_| ranking.tree.id == super::shedding::TREE);
    if let Some(asked) = trigger.map(|q| Asked::Question(ranking.tree, q)).filter(|asked| answers.get(asked).is_none())
    {
        return Some(Next { asked, why: Why::Separates });
    }
    let open: Vec<&Standing> = ranking.standings.iter().filter(|s| !s.ruled_out()).collect_vec();
    if !ranking.supported() {
        return most_informative(ranking, answers, &open)
            .map(|asked| Next { asked, why: Why::Separates })
            .or_else(|| number(ranking, answers, &open));
    }
    if let (true, Some(second)) = (ranking.close(), ranking.second()) {
        let first = Asked::first(ranking.tree, leader.index, second.index);
        let order = || answers.get(&first).is_none().then_some(Next { asked: first, why: Why::CameFirst });
        let apart =
            most_informative(ranking, answers, &[leader, second]).map(|asked| Next { asked, why: Why::CloseCall });
        // Where the signs of both were seen, one is likely the consequence of the other.
        let ask = if second.supported { order().or(apart) } else { apart.or_else(order) };
        if ask.is_some() {
            return ask;
        }
    }
    if let Some(next) = overtaking(ranking, answers, leader) {
        return Some(next);
    }
    number(ranking, answers, &open)
        .or_else(|| most_informative(ranking, answers, &open).map(|asked| Next { asked, why: Why::Separates }))
}

/// A question that could change the leader; asking it is cheaper than measuring for the wrong hypothesis.
fn overtaking(ranking: &Ranking, answers: &Answers, leader: &Standing) -> Option<Next> {
    let gain = |q: &Question, s: &Standing| {
        let weight = |index: usize| i32::from(q.weights.get(index).copied().unwrap_or(0));
        weight(s.index) - weight(leader.index)
    };
    let open = |q: &'static Question| answers.get(&Asked::Question(ranking.tree, q)).is_none();
    let could = |s: &&Standing| {
        !s.ruled_out()
            && s.index != leader.index
            && ranking.tree.questions.iter().any(|q| open(q) && s.score + gain(q, s) > leader.score)
    };
    let rivals: Vec<&Standing> = ranking.standings.iter().filter(could).collect_vec();
    if rivals.is_empty() || leader.number.is_some() {
        return None;
    }
    let among: Vec<&Standing> = std::iter::once(leader).chain(rivals).collect_vec();
    most_informative(ranking, answers, &among).map(|asked| Next { asked, why: Why::Overtakes })
}

/// Asks for the measurement of the highest-ranked hypothesis that has none yet.
fn number(ranking: &Ranking, answers: &Answers, open: &[&Standing]) -> Option<Next> {
    open.iter()
        .map(|s| Asked::Number(ranking.tree, s.hypothesis))
        .find(|asked| answers.get(asked).is_none())
        .map(|asked| Next { asked, why: Why::Confirms })
}

/// The unanswered question that best separates these hypotheses.
fn most_informative(ranking: &Ranking, answers: &Answers, among: &[&Standing]) -> Option<Asked> {
    let mut found: Option<(Asked, f64)> = None;
    for question in ranking.tree.questions {
        let asked = Asked::Question(ranking.tree, question);
        if answers.get(&asked).is_some() {
            continue;
        }
        let bits = separation(question, among);
        // On a tie, the order of the tree decides.
        if bits >= LEAST_BITS && found.as_ref().is_none_or(|(_, most)| bits > most + 1e-9) {
            found = Some((asked, bits));
        }
    }
    found.map(|(asked, _)| asked)
}

/// The mutual information of a question's answer and the cause, in bits. Scores are read as binary logarithms of odds.
pub fn separation(question: &Question, among: &[&Standing]) -> f64 {
    let top = among.iter().map(|s| s.score).max().unwrap_or(0);
    let shares: Vec<f64> = among.iter().map(|s| f64::from(s.score - top).exp2()).collect_vec();
    let total: f64 = shares.iter().sum();
    if total <= 0.0 {
        return 0.0;
    }
    let (mut yes, mut within) = (0.0, 0.0);
    for (standing, share) in among.iter().zip(&shares) {
        let p = yes_given(question.weights.get(standing.index).copied().unwrap_or(0));
        yes += share / total * p;
        within += share / total * entropy(p);
    }
    (entropy(yes) - within).max(0.0)
}

/// The probability of *yes* if a hypothesis with this weight is true.
fn yes_given(weight: i8) -> f64 {
    let odds = BASE_RATE / (1.0 - BASE_RATE) * f64::from(weight).exp2();
    odds / (1.0 + odds)
}

fn entropy(p: f64) -> f64 {
    let part = |x: f64| if x <= 0.0 { 0.0 } else { -x * x.log2() };
    part(p) + part(1.0 - p)
}
