//! The report of `diagnose`. It lists every hypothesis; `supported` marks those that the answers justify acting on.

use serde::Serialize;

use super::figure::Figure;
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::diagnose::advice::Advice;
use crate::evaluation::diagnose::members::Comparison;
use crate::evaluation::diagnose::shedding::{self, Shedding};
use crate::evaluation::diagnose::situation::Situation;
use crate::evaluation::diagnose::{self, Asked, Next, Opened, Standing, TREES, confirm, edits};
use crate::evaluation::numbers::{self};
use crate::model::brief::{Brief, Date, Edit};

/// The brief of the system with the incident, with its numbers and findings.
pub(crate) struct AffectedSystem {
    brief: Brief,
    pub figures: Vec<numbers::Figure>,
    /// The rule and the key of each open finding.
    findings: Vec<(&'static str, String)>,
}

impl AffectedSystem {
    pub fn analyse(brief: Brief, today: Date) -> Self {
        let assessed = assessment::of(&brief, Some(today));
        let findings = assessed.keys.open.iter().map(|key| (key.rule.id, key.text())).collect_vec();
        Self { brief, figures: assessed.figures, findings }
    }

    /// The keys of the findings whose rule is related to a hypothesis.
    pub fn findings(&self, hypothesis: &diagnose::Hypothesis) -> Vec<&str> {
        let related = self.findings.iter().filter(|(rule, _)| hypothesis.rules.contains(rule));
        related.map(|(_, key)| key.as_str()).collect_vec()
    }
}

#[derive(Serialize)]
pub(crate) struct DiagnoseReport<'a> {
    schema: &'static str,
    weights: &'static str,
    supported: bool,
    none_fits: bool,
    advice: Advice,
    traces: Option<Traces<'a>>,
    status: Option<&'a Comparison>,
    answers: Vec<Answer>,
    implied_answers: Vec<Answer>,
    trees: Vec<Tree<'a>>,
    entry_questions: Vec<EntryQuestion>,
    all_trees: Vec<TreeSummary>,
}

#[derive(Serialize)]
pub(crate) struct Traces<'a> {
    signs: Vec<Sign<'a>>,
    times: &'a [String],
    limits: &'a [String],
}

#[derive(Serialize)]
struct Sign<'a> {
    service: &'a str,
    title: &'a str,
    evidence: &'a [String],
}

impl<'a> Traces<'a> {
    pub fn of(situation: &'a Situation) -> Option<Self> {
        let traced = situation.traced.as_ref()?;
        let signs = traced.signs.iter().map(|sign| Sign {
            service: &sign.service,
            title: &sign.title,
            evidence: &sign.evidence,
        });
        Some(Self { signs: signs.collect_vec(), times: &traced.times, limits: &traced.limits })
    }
}

#[derive(Serialize)]
struct Answer {
    id: String,
    answer: &'static str,
}

#[derive(Serialize)]
struct EntryQuestion {
    id: &'static str,
    text: &'static str,
    opens: &'static str,
}

#[derive(Serialize)]
struct TreeSummary {
    id: &'static str,
    slug: &'static str,
    name: &'static str,
    symptoms: Vec<&'static str>,
}

#[derive(Serialize)]
struct Tree<'a> {
    id: &'static str,
    name: &'static str,
    opened_by: &'a [String],
    supported: bool,
    none_fits: bool,
    close_call: bool,
    tie: bool,
    lead: Option<i32>,
    hypotheses: Vec<Hypothesis<'a>>,
    next: Option<NextQuestion>,
    afterwards: &'static str,
    /// Requests per second to admit in a retry storm.
    #[serde(skip_serializing_if = "Option::is_none")]
    shed_to: Option<f64>,
}

#[derive(Serialize)]
struct Hypothesis<'a> {
    id: &'static str,
    name: &'static str,
    score: i32,
    prior: i8,
    supported: bool,
    confirmed: Option<bool>,
    contradicted: bool,
    r#for: Vec<Evidence>,
    against: Vec<Evidence>,
    confirmed_by: &'static str,
    figures: Vec<RelatedFigure<'a>>,
    findings: Vec<&'a str>,
    first: &'static str,
    lasting: &'static str,
    in_the_brief: &'static str,
    rules: &'static [&'static str],
    edits: Option<Vec<Edit>>,
}

#[derive(Serialize)]
struct RelatedFigure<'a> {
    says: &'static str,
    figure: Figure<'a>,
}

#[derive(Serialize)]
struct Evidence {
    id: String,
    question: String,
    answer: &'static str,
    weight: i32,
}

#[derive(Serialize)]
struct NextQuestion {
    id: String,
    kind: &'static str,
    text: String,
    look: &'static str,
    why: &'static str,
}

pub(crate) fn report<'a>(situation: &'a Situation, system: Option<&'a AffectedSystem>) -> DiagnoseReport<'a> {
    let Situation { diagnosis, answers, .. } = situation;
    let answer = |(asked, answer): (Asked, diagnose::Answer)| Answer { id: asked.id(), answer: answer.word() };
    let chosen = answers.choices().map(|(prompt, choice)| Answer { id: prompt.id.to_owned(), answer: choice.word });
    let all_trees = TREES.iter().map(|t| TreeSummary {
        id: t.id,
        slug: t.slug,
        name: t.name,
        symptoms: t.symptoms.iter().map(|s| s.word()).collect_vec(),
    });
    DiagnoseReport {
        schema: "dsbench/diagnose/1",
        weights: "scores are estimates, roughly binary logarithms of likelihood ratios; only a measurement confirms a cause",
        supported: diagnosis.supported(),
        none_fits: diagnosis.none_fits(),
        advice: situation.advice(),
        traces: Traces::of(situation),
        status: situation.compared.as_ref(),
        answers: answers.all().map(answer).collect_vec(),
        implied_answers: chosen.chain(answers.implied().map(answer)).collect_vec(),
        trees: diagnosis.trees.iter().map(|opened| tree(opened, situation, system)).collect_vec(),
        entry_questions: diagnosis
            .entries
            .iter()
            .map(|e| EntryQuestion { id: e.id, text: e.text, opens: e.opens })
            .collect_vec(),
        all_trees: all_trees.collect_vec(),
    }
}

fn tree<'a>(opened: &'a Opened, situation: &Situation, system: Option<&'a AffectedSystem>) -> Tree<'a> {
    let ranking = &opened.ranking;
    Tree {
        id: ranking.tree.id,
        name: ranking.tree.name,
        opened_by: &opened.by,
        supported: ranking.supported(),
        none_fits: ranking.none_fits(),
        close_call: ranking.close(),
        tie: ranking.tied(),
        lead: ranking.lead(),
        hypotheses: ranking.standings.iter().map(|ranked| hypothesis(ranked, system)).collect_vec(),
        next: opened.next.as_ref().map(next_question),
        afterwards: ranking.tree.afterwards,
        shed_to: situation.shedding.as_ref().filter(|_| ranking.tree.id == shedding::TREE).map(Shedding::rate),
    }
}

fn hypothesis<'a>(ranked: &Standing, system: Option<&'a AffectedSystem>) -> Hypothesis<'a> {
    let h = ranked.hypothesis;
    let related = system.map(|system| confirm(h, &system.figures)).unwrap_or_default();
    Hypothesis {
        id: h.id,
        name: h.name,
        score: ranked.score,
        prior: h.prior,
        supported: ranked.supported,
        confirmed: ranked.number,
        contradicted: ranked.contradicted,
        r#for: ranked.speaks_for().map(evidence).collect_vec(),
        against: ranked.speaks_against().map(evidence).collect_vec(),
        confirmed_by: h.confirmed_by,
        figures: related
            .iter()
            .map(|r| RelatedFigure { says: r.says.word(), figure: Figure::new(r.figure) })
            .collect_vec(),
        findings: system.map(|system| system.findings(h)).unwrap_or_default(),
        first: h.first,
        lasting: h.lasting,
        in_the_brief: h.brief,
        rules: h.rules,
        edits: system.map(|system| edits(h, &system.brief)),
    }
}

fn evidence(e: &diagnose::Evidence) -> Evidence {
    Evidence { id: e.asked.id(), question: e.asked.text(), answer: e.answer.word(), weight: e.weight }
}

fn next_question(next: &Next) -> NextQuestion {
    let kind = match next.asked {
        Asked::Entry(_) => "entry",
        Asked::Question(..) => "question",
        Asked::First(..) => "which_first",
        Asked::Number(..) => "number",
    };
    NextQuestion { id: next.asked.id(), kind, text: next.asked.text(), look: next.asked.look(), why: next.why.text() }
}
