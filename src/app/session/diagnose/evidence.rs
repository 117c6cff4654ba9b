//! The evidence of a diagnosis in the session: a description, numbers, traces and the triage, and the result from them.

use std::fmt::Write as _;
use std::path::PathBuf;

use super::{About, Line, SHEDDING, symptom_line};
use crate::app::session::dialog::{Dialog, Pager, Purpose};
use crate::app::session::status::Status;
use crate::app::session::{Effect, Error, Screen, Session};
use crate::collect::CollectVec;
use crate::evaluation::diagnose::Asked;
use crate::evaluation::diagnose::advice::{Advice, Inquiry, Offered};
use crate::evaluation::diagnose::first_aid::FirstAid;
use crate::evaluation::diagnose::incident;
use crate::evaluation::diagnose::situation::{Observations, Situation};
use crate::evaluation::diagnose::stores::PRODUCT;
use crate::evaluation::diagnose::table::prompts::{KIND, UNKNOWN};
use crate::evaluation::diagnose::traced::Traced;
use crate::model::brief::catalogue::AidStep;
use crate::model::brief::{Brief, Edit, Symptom};
use crate::sources::secrets::Masked;

/// The ids of the rows that ask for a description and for traces, that of first aid, and the start of those for a sign.
const DESCRIBE: &str = "describe";
const TRACES: &str = "traces";
const FIRST_AID: &str = "first aid";
const SIGN: &str = "sign ";

pub(super) const RATES: &str =
    "Enter asks what the overloaded service receives now, what it usually receives, and what it completes.";

pub(super) fn detail(next: &Inquiry) -> String {
    let mut text = if next.look.is_empty() { String::new() } else { format!("Where to look: {}\n\n", next.look) };
    next.commands.iter().for_each(|one| _ = write!(text, "{}\n{}.\n\n", one.command, one.look_for));
    format!("{text}Why this question: {}.", next.why)
}

/// One row for a question with yes and no, else one for each choice.
fn choice_lines(situation: &Situation, question: &Inquiry, is_next: bool) -> Vec<Line> {
    let (text, chosen) = (detail(question), situation.answers.choice(&question.id));
    if question.choices[0].answer == "yes" {
        let group = if is_next { "Next question" } else { "Answered" };
        let row = Line::new(About::Question(question.id.clone()), group, &question.text, text);
        return vec![Line { next: is_next, state: chosen.unwrap_or_default().to_owned(), ..row }];
    }
    let row = |(i, choice): (usize, &Offered)| {
        let about = About::Question(format!("{}={}", question.id, choice.answer));
        let row = Line::new(about, &question.text, choice.meaning, text.clone());
        Line { next: is_next && i == 0, marked: chosen == Some(choice.answer), ..row }
    };
    question.choices.iter().enumerate().map(row).collect_vec()
}

/// The question for the kind, whose answers are the symptoms of a brief.
fn kind_lines(question: &Inquiry, is_next: bool) -> Vec<Line> {
    let symptom =
        |(i, own): (usize, &Symptom)| Line { next: is_next && i == 0, ..symptom_line(*own, false, &question.text) };
    let about = About::Question(format!("{KIND}={}", UNKNOWN.word));
    let unknown =
        Line::new(about, &question.text, UNKNOWN.label, "A few questions then choose where to look.".to_owned());
    Symptom::ALL.iter().enumerate().map(symptom).chain([unknown]).collect_vec()
}

/// The pane above the list has the first step and the traps.
fn aid_line(aid: &FirstAid) -> Line {
    let step = |step: &AidStep| {
        let lines = std::iter::once(step.says.clone()).chain(step.commands.iter().cloned()).chain([step.provenance()]);
        lines.collect_vec().join("\n")
    };
    let text = aid.steps.iter().map(step).collect_vec().join("\n\n");
    let group = format!("First aid: {}", aid.title);
    Line::new(About::Question(FIRST_AID.to_owned()), &group, "Show all steps", text)
}

fn has_begun(situation: &Situation) -> bool {
    !situation.diagnosis.trees.is_empty() || situation.traced.is_some() || situation.answers.choices().next().is_some()
}

/// The result, its evidence, and the next question unless one of the rows of the `trees` asks it.
pub(super) fn result_lines(situation: &Situation, advice: &Advice, trees: &[Line]) -> Vec<Line> {
    let mut out = Vec::new();
    if !has_begun(situation) {
        return out;
    }
    let traced = situation.traced.iter();
    let unlikely = (!advice.unlikely.is_empty()).then(|| format!("Unlikely: {}.", advice.unlikely.join("; ")));
    let more = traced.clone().flat_map(|traced| traced.times.iter().chain(&traced.limits));
    let evidence: Vec<String> = advice.evidence.iter().chain(more).cloned().chain(unlikely).collect_vec();
    if !evidence.is_empty() {
        out.push(Line::new(About::Note, "Result", &advice.summary, evidence.join("\n\n")));
    }
    for (i, sign) in traced.flat_map(|traced| &traced.signs).enumerate() {
        let text = format!("{}\n\nEnter shows {} on the map.", sign.evidence.join("\n\n"), sign.service);
        out.push(Line {
            marked: true,
            ..Line::new(About::Question(format!("{SIGN}{i}")), "Result", &sign.evidence[0], text)
        });
    }
    out.extend(advice.first_aid.iter().map(aid_line));
    if let Some(own) = &advice.for_the_cause {
        out.push(Line::new(About::Note, "Against the cause", &own.action, format!("Danger: {}", own.danger)));
    }
    let Some(next) = &advice.next else { return out };
    let about = About::Question(next.id.clone());
    match Asked::find(&next.id) {
        None if next.id == KIND => out.extend(kind_lines(next, true)),
        None => out.extend(choice_lines(situation, next, true)),
        Some(_) if trees.iter().any(|line| line.next && line.about == about) => {}
        Some(_) => out.push(Line { next: true, ..Line::new(about, "Next question", &next.text, detail(next)) }),
    }
    let other = |sign: &Inquiry| {
        Line::new(About::Question(sign.id.clone()), "Or do you see one of these?", &sign.text, detail(sign))
    };
    out.extend(advice.other_signs.iter().map(other).filter(|line| trees.iter().all(|own| own.about != line.about)));
    out
}

/// The ways to add evidence, and the prompts that are answered, so that they can be corrected.
pub(super) fn input_lines(brief: &Brief, situation: &Situation, advice: &Advice) -> Vec<Line> {
    let is_new = !has_begun(situation);
    let row = |id: &str, label: &str, text: &str| {
        let group = if is_new { "Begin with what you have" } else { "Add evidence" };
        Line::new(About::Question(id.to_owned()), group, label, text.to_owned())
    };
    let described = incident::incident(brief).and_then(|i| i.description.as_deref());
    let mut out = vec![
        Line {
            next: is_new,
            ..row(
                DESCRIBE,
                "Describe what you see",
                described.unwrap_or("Any words will do: what fails, where, and since when."),
            )
        },
        row(SHEDDING, "Enter three rates", RATES),
        row(
            TRACES,
            "Read a file of traces",
            "OTLP, Jaeger or Zipkin JSON. A second file with healthy traces shows what has changed.",
        ),
    ];
    out.extend(advice.next.iter().filter(|next| is_new && next.id == KIND).flat_map(|next| kind_lines(next, false)));
    let answered = situation.answers.choices().map(|(prompt, _)| situation.prompt(prompt, "it chooses where to look"));
    let product = situation.answers.choice(PRODUCT).and_then(|_| situation.product_question(situation.kind?));
    out.extend(answered.chain(product).flat_map(|question| choice_lines(situation, &question, false)));
    out
}

impl Session {
    pub(super) fn situation(&self) -> Situation {
        let brief = self.doc.brief();
        Situation::new(Observations { traced: self.traced.clone(), ..Observations::of(brief) }, Some(brief))
    }

    /// Whether Enter acts on the row with this id, and y and n do not.
    pub(super) fn is_entered(id: &str) -> bool {
        [SHEDDING, DESCRIBE, TRACES, FIRST_AID].contains(&id) || id.starts_with(SIGN) || id.contains('=')
    }

    pub(super) fn diagnose_enter(&mut self, id: &str) -> Vec<Effect> {
        let mut ask = |title: &str, hint: &str, draft: String, purpose| {
            let entry = self.entry(title.into(), hint.into(), draft, purpose);
            self.dialogs.push(Dialog::Entry(entry));
        };
        match id {
            DESCRIBE => ask(
                "What do you see?",
                "Such as: checkout answers 503 since the deploy ten minutes ago",
                String::new(),
                Purpose::Describe,
            ),
            TRACES => ask(
                "Read traces",
                "The file of the incident; after a comma, one with healthy traces",
                String::new(),
                Purpose::TraceFiles,
            ),
            FIRST_AID => self.show_first_aid(),
            SHEDDING => self.ask_about(crate::evaluation::diagnose::shedding::INPUTS.map(str::to_owned).to_vec()),
            _ => match id.strip_prefix(SIGN).and_then(|number| number.parse().ok()) {
                Some(index) => self.show_sign(index),
                None => return self.diagnose_record(vec![id.to_owned()]),
            },
        }
        Vec::new()
    }

    pub(super) fn diagnose_record(&mut self, evidence: Vec<String>) -> Vec<Effect> {
        let edit = incident::with_evidence(self.doc.brief(), evidence);
        let effects = self.with_first_aid(|own| own.change_or_report("evidence", &[edit]));
        self.diagnose_focus_next();
        effects
    }

    /// Adds to the description of the incident.
    pub(in crate::app::session) fn describe_incident(&mut self, text: &str) -> Result<Vec<Effect>, Error> {
        let said = Some(text.trim()).filter(|text| !text.is_empty()).ok_or(Error::Empty("a description"))?;
        // A pasted error message can hold a connection string, and the brief gets committed.
        let said = Masked::prose(said);
        let before = incident::incident(self.doc.brief()).and_then(|i| i.description.as_deref());
        let whole =
            before.map_or_else(|| said.to_string(), |before| format!("{}. {said}", before.trim_end_matches('.')));
        let effects =
            self.with_first_aid(|own| own.change("description", &[Edit::set("brief.incident.description", whole)]))?;
        self.diagnose_focus_next();
        Ok(effects)
    }

    pub(in crate::app::session) fn start_traces(&mut self, text: &str) -> Result<Vec<Effect>, Error> {
        let mut paths = text.split(',').map(str::trim).filter(|path| !path.is_empty()).map(PathBuf::from);
        let now = paths.next().ok_or(Error::Empty("a file"))?;
        self.status = Status::plain(format!("Reading {}", now.display()));
        Ok(vec![Effect::ReadTraces { now, baseline: paths.collect_vec() }])
    }

    /// Keeps the findings of a worker, and writes their answers and sentences to the brief.
    pub(in crate::app::session) fn receive_traces(&mut self, traced: Traced) -> Vec<Effect> {
        let answers = traced.answers().into_iter().map(|(id, word)| format!("{id}={word}"));
        let evidence: Vec<String> =
            answers.chain(traced.signs.iter().flat_map(|sign| sign.evidence.iter().cloned())).collect_vec();
        self.traced = Some(traced);
        let effects = if evidence.is_empty() { Vec::new() } else { self.diagnose_record(evidence) };
        self.diagnose.cursor = 0;
        self.status = Status::plain(self.situation().advice().summary);
        effects
    }

    /// Takes some input, and opens the page of first aid if that has chosen the steps of a product.
    pub(super) fn with_first_aid<T>(&mut self, input: impl FnOnce(&mut Self) -> T) -> T {
        let chosen = |session: &Self| {
            let aid = session.situation().advice().first_aid?;
            (!aid.is_general()).then_some(aid.title)
        };
        let (before, result) = (chosen(self), input(self));
        if chosen(self).is_some_and(|now| Some(now) != before) {
            self.show_first_aid();
        }
        result
    }

    fn show_first_aid(&mut self) {
        let Some(aid) = self.situation().advice().first_aid else { return };
        let marked =
            |step: &AidStep| step.markdown().replacen("** ", if aid.is_marked(step) { "** \\* " } else { "** " }, 1);
        let steps: Vec<String> = aid.steps.iter().map(marked).collect_vec();
        let text = format!("{}\n\n{}", steps.join("\n\n"), aid.remark);
        self.dialogs.push(Dialog::Pager(Pager { title: aid.title, text }));
    }

    fn show_sign(&mut self, index: usize) {
        let Some(sign) = self.traced.as_ref().and_then(|traced| traced.signs.get(index)).cloned() else { return };
        let id = crate::model::brief::to_id(&sign.service);
        let Some(path) = ["service", "dataset"]
            .map(|table| format!("{table}.{id}"))
            .into_iter()
            .find(|path| self.doc.brief().has(path))
        else {
            self.status =
                Status::plain(format!("The brief has no part {id}. Press I and import the traces to draw the map."));
            return;
        };
        self.go(Screen::Overview);
        self.map_select_path(path);
        self.status = Status::problem(&sign.evidence[0]);
    }
}
