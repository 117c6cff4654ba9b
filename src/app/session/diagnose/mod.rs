//! The Diagnose screen: symptoms, the next question of each open tree, and its ranked hypotheses. Answers are written
//! to the incident of the brief at once; `crate::evaluation::diagnose` ranks them.

mod evidence;
mod input;

use super::Session;
use crate::collect::CollectVec;
use crate::evaluation::diagnose::shedding;
use crate::evaluation::diagnose::situation::Situation;
use crate::evaluation::diagnose::table::precautions::Precaution;
use crate::evaluation::diagnose::{
    Answer, Answers, Asked, Entry, Evidence, Opened, Ranking, Standing, TREES, confirm, incident, symptoms,
};
use crate::model::brief::Symptom;
use crate::order::Order;
use crate::text::count;

/// The state of the Diagnose screen.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Diagnosing {
    pub cursor: usize,
    pub filter: String,
}

/// The subject of a row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum About {
    Symptom(Symptom),
    /// A question, by its id.
    Question(String),
    /// A hypothesis, by its id; the answer confirms it or rules it out.
    Hypothesis(&'static str),
    /// None of the hypotheses of a tree, by its id.
    Nothing(&'static str),
    /// A remark that takes no answer.
    Note,
}

/// One row of the diagnosis.
#[derive(Debug, Clone, PartialEq)]
pub struct Line {
    pub about: About,
    pub group: String,
    pub label: String,
    /// The score, or the answer.
    pub state: String,
    /// The question to ask next.
    pub next: bool,
    /// An observed symptom, or a hypothesis with supporting evidence.
    pub marked: bool,
    /// The score of a hypothesis that is not ruled out.
    pub points: Option<i32>,
    pub detail: String,
}

impl Line {
    fn new(about: About, group: &str, label: &str, detail: String) -> Line {
        let (group, label) = (group.to_owned(), label.to_owned());
        Line { about, group, label, state: String::new(), next: false, marked: false, points: None, detail }
    }

    /// Whether it matches a filter.
    pub fn fits(&self, filter: &str) -> bool {
        super::lists::matches(filter, &[&self.label, &self.state])
    }
}

/// The first mitigation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct First {
    pub action: String,
    /// When it helps.
    pub remark: String,
}

/// The id of the row that asks for the numbers of a retry storm.
const SHEDDING: &str = "shedding";

/// The heading of the general questions where no cause fits.
const CHECK_NEXT: &str = "Check next";

/// The state of a hypothesis that a measurement confirms.
const CONFIRMED: &str = "confirmed";
/// The state of a hypothesis that a measurement refutes.
const RULED_OUT: &str = "ruled out";
/// The state of a hypothesis whose signs were checked and are absent.
const UNLIKELY: &str = "unlikely";

/// The most numbers shown with one hypothesis.
const MOST_FIGURES: usize = 4;

impl Session {
    /// The first mitigation; `None` until something is known.
    pub fn do_first(&self) -> Option<First> {
        let advice = self.situation().advice();
        let first = advice.first?;
        let undo = first.undo.map(|undo| format!(" To undo: {undo}")).unwrap_or_default();
        Some(First { action: first.action, remark: format!("Danger: {}{undo}", first.danger) })
    }

    /// The rows that match the filter.
    pub fn diagnose_rows(&self) -> Vec<Line> {
        let mut rows = self.diagnose_lines();
        rows.retain(|l| l.fits(&self.diagnose.filter));
        rows
    }

    /// All rows: the result with its next question, each open tree with its causes, then the ways to say more.
    pub fn diagnose_lines(&self) -> Vec<Line> {
        let (brief, situation) = (self.doc.brief(), self.situation());
        let (Situation { diagnosis, answers, .. }, advice) = (&situation, situation.advice());
        let mut trees: Vec<Line> = Vec::new();
        for opened in &diagnosis.trees {
            self.tree_lines(opened, &situation, &mut trees);
        }
        let mut out = evidence::result_lines(&situation, &advice, &trees);
        let result = out.len();
        let next = advice.next.as_ref().map(|next| About::Question(next.id.clone()));
        for line in &mut trees {
            line.next &= next.as_ref().is_none_or(|next| *next == line.about);
        }
        out.extend(trees);
        out.extend(evidence::input_lines(brief, &situation, &advice));
        let seen = incident::incident(brief).and_then(|i| i.symptoms.clone()).unwrap_or_default();
        if !out.iter().any(|line| matches!(line.about, About::Symptom(_))) {
            out.extend(Symptom::ALL.iter().map(|s| symptom_line(*s, seen.contains(s), "Symptoms")));
        }
        out.extend(entry_lines(answers, if diagnosis.none_fits() { CHECK_NEXT } else { "Check in any case" }));
        if diagnosis.none_fits() {
            // The result and the triage come first, then the questions that open other trees.
            out[result..].order_by_key(|l| (!matches!(l.about, About::Nothing(_)), l.group != CHECK_NEXT));
        }
        out
    }

    fn tree_lines(&self, opened: &Opened, situation: &Situation, out: &mut Vec<Line>) {
        let (ranking, answers, trees) = (&opened.ranking, &situation.answers, situation.diagnosis.trees.len());
        let line = |about, label: &str, detail: String| Line::new(about, ranking.tree.name, label, detail);
        let fits = !ranking.none_fits();
        // Without any sign of a cause, asking for each measurement in turn would waste time.
        if let Some(next) = opened.next.as_ref().filter(|_| fits) {
            let mut detail = evidence::detail(&situation.question(next.asked, next.why.text()));
            if let Asked::Number(_, h) = next.asked
                && let Some(s) = ranking.standings.iter().find(|s| s.hypothesis.id == h.id)
            {
                detail = format!("Yes confirms \"{}\"; no rules it out.\n\n{}", h.name, self.standing_detail(s));
            }
            out.push(Line { next: true, ..line(About::Question(next.asked.id()), &next.asked.text(), detail) });
        }
        if fits && ranking.tree.id == shedding::TREE && situation.shedding.is_none() {
            let detail = evidence::RATES;
            let row =
                line(About::Question(SHEDDING.to_owned()), "To which rate must the load be shed?", detail.to_owned());
            out.push(Line { next: opened.next.is_none(), ..row });
        }
        if fits && !ranking.supported() {
            let text = "There is no strong evidence yet. Answer the next question. The cause may not be in this list.";
            out.push(line(About::Note, "The cause is not known yet", text.to_owned()));
        } else if fits && ranking.close() {
            let label =
                if ranking.tied() { "Two causes are equally likely" } else { "Two causes are almost equally likely" };
            out.push(line(About::Note, label, "Answer the question that separates them.".to_owned()));
        }
        let mut standings: Vec<&Standing> = ranking.standings.iter().collect_vec();
        standings.order_by_key(|s| s.contradicted);
        for s in standings {
            let h = s.hypothesis;
            let question = Asked::Number(ranking.tree, h).text();
            let mut detail =
                format!("{question} Yes confirms this cause; no rules it out.\n\n{}", self.standing_detail(s));
            if trees > 1 {
                detail.push_str("\n\nScores from different trees are not comparable.");
            }
            out.push(Line {
                state: verdict(s).map_or_else(|| s.points(), str::to_owned),
                marked: s.supported && !s.ruled_out(),
                points: verdict(s).is_none().then_some(s.score),
                ..line(About::Hypothesis(h.id), h.name, detail)
            });
        }
        let record = format!("f adds an open question to the brief: \"{}\".", unknown_cause_question(ranking, answers));
        out.push(Line { marked: !fits, ..line(About::Nothing(ranking.tree.id), "None of these causes fits", record) });
        // Answered questions stay listed, so that they can be corrected.
        for asked in ranking.tree.questions.iter().map(|q| Asked::Question(ranking.tree, q)) {
            if let Some(answer) = answers.get(&asked) {
                let detail = format!("Answer: {}. Press y, n or u to change it.", answer.word());
                let row = line(About::Question(asked.id()), &asked.text(), detail);
                out.push(Line { state: answer.word().to_owned(), ..row });
            }
        }
    }

    fn standing_detail(&self, s: &Standing) -> String {
        let h = s.hypothesis;
        let mut out = format!(
            "{}\n\nScore: {} ({} before any answer). A score is an estimate, not a measurement.",
            h.meaning,
            s.points(),
            h.prior
        );
        let evidence = |e: &Evidence| format!("\n{:+} {} ({})", e.weight, e.asked.text(), e.answer.word());
        let (pro, con): (String, String) =
            (s.speaks_for().map(evidence).collect(), s.speaks_against().map(evidence).collect());
        for (heading, text) in [("For:", pro), ("Against:", con)] {
            if !text.is_empty() {
                out.push_str(&format!("\n\n{heading}{text}"));
            }
        }
        for (i, b) in confirm(h, &self.facts.figures).into_iter().take(MOST_FIGURES).enumerate() {
            let f = b.figure;
            out.push_str(if i == 0 { "\n\nCurrent design:" } else { "" });
            out.push_str(&format!("\n{} {} of {} = {}: {}", f.id, f.label, f.at, f.shown(), b.says.text()));
        }
        let open: Vec<String> = self
            .facts
            .report()
            .open
            .iter()
            .filter(|f| h.rules.contains(&f.rule.id))
            .map(crate::evaluation::rules::Finding::key)
            .collect_vec();
        if !open.is_empty() {
            out.push_str(&format!("\n\nOpen findings: {}", open.join(", ")));
        }
        out.push_str(&format!(
            "\n\nFirst step: {}\n\nDanger: {}\n\nPermanent fix: {}\n\nFields in the brief: {}",
            h.first,
            Precaution::find(h.id).danger,
            h.lasting,
            h.brief
        ));
        out
    }

    fn diagnose_row(&self) -> Option<Line> {
        self.diagnose_rows().into_iter().nth(self.diagnose.cursor)
    }
}

/// The state shown instead of the score. Only a measurement confirms a cause or rules it out.
fn verdict(s: &Standing) -> Option<&'static str> {
    match s.number {
        Some(true) => Some(CONFIRMED),
        Some(false) => Some(RULED_OUT),
        None => s.contradicted.then_some(UNLIKELY),
    }
}

/// The open question about an unknown cause, with the state of the causes that were checked.
fn unknown_cause_question(ranking: &Ranking, answers: &Answers) -> String {
    let seen = ranking.tree.questions.iter().filter(|q| answers.get(&Asked::Question(ranking.tree, q)).is_some());
    let seen = seen.count();
    let mut parts = vec![count(seen, "observation")];
    for word in [RULED_OUT, UNLIKELY] {
        let causes = ranking.standings.iter().filter(|s| verdict(s) == Some(word));
        let names: Vec<&str> = causes.map(|s| s.hypothesis.name).collect_vec();
        parts.extend((!names.is_empty()).then(|| format!("{word}: {}", names.join(", "))));
    }
    format!("Cause of the incident unknown ({})", parts.join("; "))
}

/// The explanation appended to the name of a symptom.
fn symptom_explanation(symptom: Symptom) -> &'static str {
    match symptom {
        Symptom::TwoLeaders => "",
        Symptom::DivergedData => ": replicas differ",
        Symptom::HotShard => ": one shard at its limit, low average",
        Symptom::LoadStaysHigh => " after the cause is gone",
        Symptom::TailSpike => ": high p99, normal median",
        Symptom::QuorumLost => ": no writes can commit",
        Symptom::Herd => ": many simultaneous requests",
        Symptom::Backlog => ": work accumulates",
        Symptom::ResourceLimit => ": a resource is exhausted",
    }
}

fn symptom_line(symptom: Symptom, seen: bool, heading: &str) -> Line {
    let mut looks: Vec<&str> = Vec::new();
    let mut opens: Vec<String> = Vec::new();
    for tree in symptoms::trees_of(symptom) {
        looks.extend(tree.looks);
        opens.push(format!("\"{}\"", tree.name));
    }
    let label = format!("{}{}", symptom.in_prose(), symptom_explanation(symptom));
    let detail = format!("Typical signs:\n- {}\n\nOpens {}.", looks.join("\n- "), opens.join(", "));
    let state = if seen { "seen" } else { "" }.to_owned();
    Line { state, marked: seen, ..Line::new(About::Symptom(symptom), heading, &label, detail) }
}

fn entry_lines(answers: &Answers, heading: &str) -> Vec<Line> {
    let line = |e: &'static Entry| {
        let tree = TREES.iter().find(|t| t.id == e.opens).map_or(e.opens, |t| t.name);
        let detail = format!("Answering yes opens \"{tree}\".");
        let state = answers.get(&Asked::Entry(e)).map_or("", Answer::word).to_owned();
        Line { state, ..Line::new(About::Question(e.id.to_owned()), heading, e.text, detail) }
    };
    crate::evaluation::diagnose::ENTRIES.iter().map(line).collect_vec()
}
