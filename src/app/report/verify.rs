//! The report of `verify`: the verdict on each claim, with its counterexample.

use serde::Serialize;

use super::finding::Finding;
use super::input::InputList;
use super::list::strings;
use super::replay::Replay;
use crate::collect::CollectVec;
use crate::evaluation::flows::{Conclusion, Flows, Judged};
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::model_check::models::Verdict;
use crate::evaluation::rules;
use crate::model::brief::Edit;
use crate::model::brief::read::Lines;

#[derive(Serialize)]
pub(crate) struct VerifyReport<'a> {
    schema: &'static str,
    claims: Vec<Claim<'a>>,
    findings: Vec<Finding<'a>>,
    counts: VerdictCounts,
    #[serde(skip_serializing_if = "Option::is_none")]
    replays: Option<Vec<Replay>>,
}

impl VerifyReport<'_> {
    pub fn with_replays(self, replays: Option<Vec<Replay>>) -> Self {
        Self { replays, ..self }
    }
}

#[derive(Serialize)]
pub(crate) struct Claim<'a> {
    pub id: String,
    entity: String,
    property: &'static str,
    pub text: &'a str,
    pub verdict: ClaimVerdict,
    model: Option<&'static str>,
    pub bounds: Option<&'a str>,
    states: Option<usize>,
    pub counterexample: Option<Vec<String>>,
    pub holds_with: Vec<VerifiedFix<'a>>,
    pub why_not: Option<String>,
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    pub notes: &'a [String],
    paths: Vec<String>,
    #[serde(flatten)]
    inputs: InputList,
}

#[derive(Serialize)]
pub(crate) struct VerifiedFix<'a> {
    edits: &'a [Edit],
    states: usize,
}

#[derive(PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ClaimVerdict {
    Held,
    #[serde(rename = "false")]
    Violated,
    Inconclusive,
    NoModel,
}

#[derive(Serialize)]
pub(crate) struct VerdictCounts {
    pub held: usize,
    /// Those of `held` that keep no promise.
    #[serde(skip)]
    open: usize,
    #[serde(rename = "false")]
    pub violated: usize,
    pub inconclusive: usize,
    pub no_model: usize,
}

impl VerdictCounts {
    pub fn held_in_words(&self) -> String {
        let Self { held, open, .. } = self;
        if *open == 0 { format!("{held} held") } else { format!("{held} held ({open} still open)") }
    }

    pub fn new(claims: &[Claim<'_>]) -> Self {
        let count = |wanted: ClaimVerdict| claims.iter().filter(|claim| claim.verdict == wanted).count();
        Self {
            held: count(ClaimVerdict::Held),
            open: claims.iter().filter(|own| own.verdict == ClaimVerdict::Held && own.why_not.is_some()).count(),
            violated: count(ClaimVerdict::Violated),
            inconclusive: count(ClaimVerdict::Inconclusive),
            no_model: count(ClaimVerdict::NoModel),
        }
    }
}

/// `text` is the content of `file`, in which the findings are located.
pub(crate) fn report<'a>(
    file: &'a str,
    text: &str,
    claims: Vec<Claim<'a>>,
    findings: &'a [rules::Finding],
) -> VerifyReport<'a> {
    let lines = Lines::of(text);
    VerifyReport {
        schema: "dsbench/verify/1",
        replays: None,

        findings: findings.iter().map(|finding| Finding::new(finding, file, &lines)).collect_vec(),
        counts: VerdictCounts::new(&claims),
        claims,
    }
}

/// The invariants, and then the claims of fields.
pub(crate) fn all_claims<'a>(flows: &'a Flows, checked: &'a [Checked]) -> Vec<Claim<'a>> {
    flows.invariants.iter().map(invariant).chain(checked.iter().map(claim)).collect_vec()
}

fn invariant(judged: &Judged) -> Claim<'_> {
    Claim {
        id: judged.id(),
        entity: judged.at.to_string(),
        property: if judged.is_eventual { "eventually" } else { "always" },
        text: &judged.text,
        verdict: match judged.result {
            Conclusion::Held | Conclusion::Weak(_) | Conclusion::Proposed(_) => ClaimVerdict::Held,
            Conclusion::Violated(_) => ClaimVerdict::Violated,
            Conclusion::NotModelled(_) => ClaimVerdict::NoModel,
            Conclusion::Inconclusive(_) => ClaimVerdict::Inconclusive,
        },
        model: Some("flows"),
        bounds: Some(&judged.bounds),
        states: Some(judged.states),
        counterexample: judged.ways().first().map(|way| way.story.sentences()),
        holds_with: Vec::new(),
        why_not: judged.reservation().map(str::to_owned),
        notes: &judged.notes,
        paths: judged.ways().iter().take(1).map(|way| way.spot.field.to_string()).collect_vec(),
        inputs: InputList::new(&judged.inputs.inputs),
    }
}

fn claim(checked: &Checked) -> Claim<'_> {
    let (claim, case) = (&checked.claim, checked.claim.case.as_ref());
    Claim {
        id: claim.id.clone(),
        entity: claim.at.to_string(),
        property: claim.property.word(),
        text: &claim.text,
        verdict: verdict(checked),
        model: case.ok().map(|case| case.machine.word()),
        bounds: case.ok().map(|case| case.bounds.as_str()),
        states: checked.found.as_ref().map(|(_, states)| *states),
        counterexample: checked.steps().map(<[String]>::to_vec),
        notes: &[],
        holds_with: checked
            .remedies
            .iter()
            .map(|fix| VerifiedFix { edits: &fix.edits, states: fix.states })
            .collect_vec(),
        why_not: case.err().map(ToString::to_string),
        paths: strings(&claim.paths),
        inputs: InputList::new(&claim.trace.inputs),
    }
}

fn verdict(checked: &Checked) -> ClaimVerdict {
    match &checked.found {
        None => ClaimVerdict::NoModel,
        Some((Verdict::Held, _)) => ClaimVerdict::Held,
        Some((Verdict::Broken(_), _)) => ClaimVerdict::Violated,
        Some((Verdict::Inconclusive, _)) => ClaimVerdict::Inconclusive,
    }
}
