//! The types of a diagnosis tree: weighted questions, and hypotheses with their measurements, mitigations and fixes.
//! The data is in `table`.

use crate::model::brief::Symptom;

/// A family of incidents, with the questions that distinguish its causes.
#[derive(Debug)]
pub struct Tree {
    /// `5.3`; its page is `reference/trees/5.3.md`.
    pub id: &'static str,
    /// A name for the command line: `retry-storm`.
    pub slug: &'static str,
    pub name: &'static str,
    /// A description of the problem and the first goal.
    pub about: &'static str,
    /// A reversible first step while the cause is not known.
    pub first: &'static str,
    /// The symptoms of a brief that open it.
    pub symptoms: &'static [Symptom],
    /// Descriptions of the visible symptoms.
    pub looks: &'static [&'static str],
    /// Keywords for free-text search.
    pub words: &'static str,
    pub questions: &'static [Question],
    pub hypotheses: &'static [Hypothesis],
    /// The follow-up for any of the causes.
    pub afterwards: &'static str,
}

/// A question that is answered yes, no or unknown.
#[derive(Debug)]
pub struct Question {
    /// `5.3.q2`.
    pub id: &'static str,
    pub text: &'static str,
    /// Where to find the answer.
    pub look: &'static str,
    /// The score that *yes* adds to each hypothesis, -3..=3: an estimate of the binary logarithm of the likelihood
    /// ratio.
    pub weights: &'static [i8],
}

impl Question {
    pub(super) const fn new(id: &'static str, text: &'static str) -> Self {
        Self { id, text, look: "", weights: &[] }
    }

    pub(super) const fn look(self, look: &'static str) -> Self {
        Self { look, ..self }
    }

    pub(super) const fn weights(self, weights: &'static [i8]) -> Self {
        Self { weights, ..self }
    }
}

/// A possible cause.
#[derive(Debug)]
pub struct Hypothesis {
    /// `5.3.h1`.
    pub id: &'static str,
    /// The id of the risk and the change that it adds to a brief: `retry-amplification`.
    pub slug: &'static str,
    pub name: &'static str,
    /// The estimated score before any answer, 1..=3.
    pub prior: i8,
    /// The mechanism of the failure.
    pub meaning: &'static str,
    /// Its earliest sign, which is asked about when two hypotheses are close.
    pub onset: &'static str,
    /// The measurement that confirms it; a score never does.
    pub confirmed_by: &'static str,
    /// Numbers of the brief that show whether the design allows it.
    pub checks: &'static [Check],
    /// The smallest mitigation that can be rolled back within minutes.
    pub first: &'static str,
    /// The permanent fix.
    pub lasting: &'static str,
    /// Fields, experiments and rules of the brief that it is about.
    pub brief: &'static str,
    /// The rules that `brief` names.
    pub rules: &'static [&'static str],
    pub writes: Writes,
}

impl Hypothesis {
    /// Its short name inside its tree: `H1`.
    pub fn short(&self) -> String {
        self.id.rsplit('.').next().unwrap_or(self.id).to_uppercase()
    }
}

/// A calculated number that is relevant to a hypothesis.
#[derive(Debug)]
pub struct Check {
    /// The number: `D23`.
    pub number: &'static str,
    /// The part of it; empty where it has none.
    pub part: &'static str,
    /// The condition under which the design allows the hypothesis.
    pub when: When,
}

/// The condition under which a number supports a hypothesis; values are in base units.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum When {
    Over(f64),
    AtLeast(f64),
    Under(f64),
    AtMost(f64),
    /// The number misses its target.
    MissesTarget,
    /// No condition: the number is shown for comparison with a measurement.
    Shown,
}

/// The entries that a hypothesis adds to a brief, in the keywords of the file format.
#[derive(Debug)]
pub struct Writes {
    /// The failure mode to assume, where the catalogue has one for it.
    pub failure: Option<&'static str>,
    /// The kind of the risk.
    pub risk: &'static str,
    /// The kind of the change.
    pub change: &'static str,
    /// The field to change; `*` matches every entity of that kind.
    pub target: &'static str,
}

impl Writes {
    pub(super) const fn risk(risk: &'static str) -> Self {
        Self { failure: None, risk, change: "", target: "" }
    }

    pub(super) const fn change(self, change: &'static str, target: &'static str) -> Self {
        Self { change, target, ..self }
    }

    pub(super) const fn failure(self, mode: &'static str) -> Self {
        Self { failure: Some(mode), ..self }
    }
}

/// A general question; *yes* opens a tree.
#[derive(Debug)]
pub struct Entry {
    /// `5.q1`.
    pub id: &'static str,
    pub text: &'static str,
    /// The tree it opens.
    pub opens: &'static str,
    /// The equivalent question of that tree.
    pub same_as: Option<&'static str>,
}
