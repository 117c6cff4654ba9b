//! The tools `ask` and `answer`: the guided questions, in forms for the person or as data for the agent.

use serde::{Deserialize, Serialize};

use super::Reply;
use super::prelude::*;
use crate::app::cards::Row;
use crate::app::cards::interview::{self, PathName};
use crate::app::tasks::asking;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::questions::askuser::{Applied, Asked};
use crate::mcp::arguments::{Object, Parameter};
use crate::mcp::edits;
use crate::mcp::form::{self, Filled, Form, Question};
use crate::mcp::result::{PAGE_BYTES, effect, new_findings, verdict};
use crate::text::clip::clip;

/// Clients repeat a call at most ten times.
const FORMS_PER_CALL: usize = 8;
/// The limit of AskUserQuestion.
const QUESTIONS_AT_ONCE: usize = 4;

const PATH: Parameter = optional(
    "path",
    Kind::Word(|| vec!["trigger", "quick", "required", "full"]),
    "Which questions: trigger (default; the main ones of each part), quick (a dozen), required (for a review) or full.",
);

pub(super) static ASK: Tool = Tool {
    name: "ask",
    title: "Interview the user",
    description: "Get the next open questions of a brief to the user. Where the client has forms, the user answers them \
                  directly and the answers are saved. Otherwise it returns up to four `questions` as input for \
                  AskUserQuestion; pass the replies to answer.",
    access: Access::Asks,
    parameters: &[
        BRIEF,
        PATH,
        optional("forms", Kind::Flag, "false returns the questions as data, even if the client has forms."),
    ],
    run: ask,
};

pub(super) static ANSWER: Tool = Tool {
    name: "answer",
    title: "Answer questions",
    description: "Save answers to questions from ask. Returns their effect and the next questions, so ask need not be \
                  called again. Valid answers are saved even if others are not.",
    access: Access::Replaces,
    parameters: &[
        BRIEF,
        required(
            "source",
            Kind::Word(|| vec!["user", "agent"]),
            "Who chose these answers: user, or agent for your own choices. Use one call for each.",
        ),
        required(
            "answers",
            Kind::Object,
            "Answers by the exact text of the question: a label, a typed value, \"unsure\" or \
             \"skip: reason\".",
        ),
        PATH,
    ],
    run: answer,
};

/// The state between the forms of one call. The client may hold it, so it grants nothing that `answer` does not.
#[derive(Default, Serialize, Deserialize)]
struct Interview {
    shown: Vec<Question>,
    forms: usize,
    answered: Object,
}

fn ask(call: &Call) -> Outcome {
    let mut interview = Interview::default();
    let mut use_forms = call.has_forms && call.arguments.flag("forms") != Some(false);
    let (mut remarks, mut unanswered) = (Vec::new(), false);
    if let Some(Filled { state, content }) = &call.filled {
        interview = serde_json::from_str(state).map_err(|_| {
            Failure::new("requestState is not the state of this tool").hint("call ask again without it")
        })?;
        let answers = content.as_ref().map(|content| form::answers(&interview.shown, content)).unwrap_or_default();
        unanswered = answers.is_empty();
        use_forms &= !unanswered;
        if !unanswered {
            let saved = save(call, &answers, false)?;
            let refused = saved.applied.refused.iter().map(|why| format!("Not saved: {why}"));
            remarks = refused.chain(saved.applied.says.iter().cloned()).collect_vec();
            remarks
                .extend(new_findings(&saved.before, &saved.after).first().map(|text| format!("New finding: {text}")));
            let taken = |text: &String| {
                let header = interview.shown.iter().find(|question| question.text == *text).map(|q| q.header.as_str());
                saved.applied.answered.iter().any(|(_, answered, _)| Some(*answered) == header)
            };
            interview.answered.extend(answers.into_iter().filter(|(text, _)| taken(text)));
        }
    }
    let loaded = call.load()?;
    let facts = assessment::of_own(loaded.brief, Some(call.today));
    let open = Open::of(call, &facts);
    if use_forms && !open.is_empty() && interview.forms < FORMS_PER_CALL {
        interview.shown = open.for_form();
        interview.forms += 1;
        remarks.push(format!("{} left for {}.", count(open.left, "question"), loaded.name));
        let schema = form::schema(&interview.shown);
        return Ok(Reply::Form(Form {
            message: remarks.join("\n"),
            schema,
            state: serde_json::to_string(&interview)?,
        }));
    }
    if unanswered {
        remarks
            .push("The form came back without answers. Ask in the conversation, unless the user wants to stop.".into());
    }
    let verdict = (open.is_empty() || !interview.answered.is_empty()).then(|| verdict(&facts));
    let head = json!({ "user_answered": interview.answered, "remarks": remarks, "verdict": verdict });
    if use_forms && !open.is_empty() {
        let again = next("ask", arguments(call, &loaded.name), "continue the interview");
        return done(merged(head, json!({ "questions_left": open.left, "next": [again] })));
    }
    done(merged(head, open.as_data(call, &loaded.name)))
}

fn answer(call: &Call) -> Outcome {
    let answers = call.arguments.object("answers").cloned().unwrap_or_default();
    let saved = save(call, &answers, call.arguments.text("source") != Some("user"))?;
    let Saved { name, before, after, applied } = &saved;
    let invalid = applied.refused.iter().map(ToString::to_string);
    if applied.answered.is_empty() {
        let unanswered = applied.unanswered.iter().map(|text| format!("not answered: {text}"));
        let lines = invalid.chain(unanswered).chain([format!("no question was answered; {name} is unchanged")]);
        return Err(Failure::at(lines.collect_vec()).hint("\"unsure\" is a valid answer to every question"));
    }
    let edits = applied.edits.iter().filter(|edit| !edit.path().starts_with("notes."));
    let head = json!({
        "invalid": first(invalid.map(|why| clip(&why, 600)), LISTED),
        "unanswered": first(applied.unanswered.iter().map(|text| clip(text, 200)), LISTED),
        "remarks": first(applied.says.iter().cloned(), LISTED),
        "wrote": first(edits.map(|edit| clip(&edit.to_string(), 120)), LISTED),
    });
    let open = Open::of(call, after);
    let verdict = json!({ "verdict": verdict(after) });
    done([effect(before, after), verdict, open.as_data(call, name)].into_iter().fold(head, merged))
}

/// The brief before and after some answers.
struct Saved {
    name: String,
    before: Assessment,
    after: Assessment,
    applied: Applied,
}

/// Saves the valid answers; the others are in `applied.refused`.
fn save(call: &Call, answers: &Object, by_agent: bool) -> Result<Saved, Failure> {
    let document = json!({ "answers": answers });
    let (after, (before, applied)) = call.change(|loaded| {
        let (before, applied) = asking::read_answers(loaded, &document, call.today).unwrap_or_else(|refused| {
            (assessment::of(&loaded.brief, Some(call.today)), Applied { refused, ..Applied::default() })
        });
        let mut all = applied.edits.clone();
        if by_agent {
            edits::chosen_by_agent(&loaded.brief, &mut all);
        }
        Ok((all, (before, applied)))
    })?;
    Ok(Saved { name: after.name, before, after: assessment::of_own(after.brief, Some(call.today)), applied })
}

/// The arguments that continue on the same path.
fn arguments(call: &Call, brief: &str) -> Value {
    compact(json!({ "brief": brief, "path": call.arguments.text("path") }))
}

/// The next questions of the requested path.
struct Open {
    /// The input of AskUserQuestion.
    questions: Vec<Asked>,
    /// For each question, a hint on typed answers.
    examples: Vec<String>,
    /// Open questions on the path, these included; answers can add and remove some.
    left: usize,
}

impl Open {
    fn of(call: &Call, facts: &Assessment) -> Self {
        let path = match call.arguments.text("path") {
            Some("quick") => PathName::Quick,
            Some("required") => PathName::Required,
            Some("full") => PathName::Full,
            _ => PathName::Trigger,
        };
        let (rows, left) = interview::next(facts, Some(path), QUESTIONS_AT_ONCE);
        let mut questions = report::ask::report(facts, &rows).questions;
        for question in &mut questions {
            drop_previews(question, PAGE_BYTES / QUESTIONS_AT_ONCE);
        }
        Self { questions, examples: rows.iter().map(Row::other).collect_vec(), left }
    }

    fn is_empty(&self) -> bool {
        self.questions.is_empty()
    }

    fn for_form(&self) -> Vec<Question> {
        self.questions.iter().zip(&self.examples).map(|(asked, example)| Question::new(asked, example)).collect_vec()
    }

    fn as_data(&self, call: &Call, brief: &str) -> Value {
        if self.is_empty() {
            let check = next("check", json!({ "brief": brief }), "this path has no open question; see the findings");
            return json!({ "questions_left": 0, "next": [check] });
        }
        let headers = self.questions.iter().map(|question| question.header.clone());
        let examples: Object = headers.zip(self.examples.iter().map(|example| Value::from(&**example))).collect();
        let mut following =
            vec![next("answer", arguments(call, brief), "add the answers by question text, and their source")];
        if call.has_forms && call.filled.is_none() {
            following.push(next("ask", arguments(call, brief), "or let the user answer in a form"));
        }
        json!({
            "questions": self.questions,
            "typed_answers": compact(examples.into()),
            "questions_left": self.left,
            "next": following,
        })
    }
}

/// Removes the previews of a question if they would take more than its share of a page.
fn drop_previews(question: &mut Asked, room: usize) {
    if json!(question).to_string().len() > room {
        question.options.iter_mut().for_each(|option| option.preview = None);
    }
}
