//! Questions as a form for elicitation, and the filled form as answers.
//!
//! A form has only strings, single choices and booleans, because some clients show nothing else. No field has a default,
//! so that submitting an untouched form decides nothing.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::arguments::Object;
use crate::collect::CollectVec;
use crate::evaluation::questions::askuser::Asked;

const UNSURE: &str = "Unsure";

/// A question in the shape of AskUserQuestion, with an example of a typed answer.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Question {
    #[serde(rename = "question")]
    pub text: String,
    pub header: String,
    options: Vec<Choice>,
    #[serde(rename = "multiSelect")]
    several: bool,
    #[serde(default)]
    pub example: String,
}

#[derive(Debug, Serialize, Deserialize)]
struct Choice {
    label: String,
    description: String,
}

impl Question {
    pub(super) fn new(asked: &Asked, example: &str) -> Self {
        let Asked { question, header, options, several } = asked.clone();
        let options = options.into_iter().map(|one| Choice { label: one.label, description: one.description });
        Self { text: question, header, options: options.collect_vec(), several, example: example.to_owned() }
    }
}

/// A request for the person, and the state that the tool gets back with the reply.
pub(super) struct Form {
    pub message: String,
    pub schema: Value,
    pub state: String,
}

/// The reply to a form; without content if it was declined, closed or not shown.
pub(super) struct Filled {
    pub state: String,
    pub content: Option<Object>,
}

/// The JSON schema of the form.
pub(super) fn schema(questions: &[Question]) -> Value {
    let mut fields = Object::new();
    for (n, question) in (1..).zip(questions) {
        if question.several {
            for (i, choice) in (1..).zip(&question.options) {
                let title = format!("{} {}", question.text, choice.label);
                fields.insert(
                    format!("q{n}_{i}"),
                    json!({ "type": "boolean", "title": title, "description": choice.description }),
                );
            }
        } else {
            let lines: Vec<String> =
                question.options.iter().map(|o| format!("{}: {}", o.label, o.description)).collect_vec();
            let labels: Vec<&str> = question.options.iter().map(|o| o.label.as_str()).chain([UNSURE]).collect_vec();
            let field =
                json!({ "type": "string", "title": question.text, "description": lines.join("\n"), "enum": labels });
            fields.insert(format!("q{n}"), field);
        }
        let title = format!("{}: your own answer", question.header);
        let hint = if question.example.is_empty() {
            String::new()
        } else {
            format!("Optional: {}. ", question.example.trim_end_matches('.'))
        };
        let description = format!("{hint}\"unsure\" leaves the question open.");
        fields.insert(format!("q{n}_text"), json!({ "type": "string", "title": title, "description": description }));
    }
    json!({ "type": "object", "properties": fields })
}

/// The answers by question text, as AskUserQuestion returns them. Questions that were left empty are absent.
pub(super) fn answers(questions: &[Question], content: &Object) -> Object {
    let text = |key: String| content.get(&key).and_then(Value::as_str).map(str::trim).filter(|text| !text.is_empty());
    let answer = |(n, question): (usize, &Question)| {
        let ticked = |(i, _): &(usize, &Choice)| content.get(&format!("q{n}_{i}")) == Some(&Value::Bool(true));
        let mut parts: Vec<&str> =
            (1..).zip(&question.options).filter(ticked).map(|(_, o)| o.label.as_str()).collect_vec();
        let typed = text(format!("q{n}_text"));
        parts.extend(text(format!("q{n}")).filter(|label| *label != UNSURE || typed.is_none()));
        parts.extend(typed);
        (!parts.is_empty())
            .then(|| (question.text.clone(), parts.join(if question.several { ", " } else { ": " }).into()))
    };
    (1..).zip(questions).filter_map(answer).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn choices_and_typed_text_become_one_answer() {
        let options = json!([{ "label": "A", "description": "" }, { "label": "B", "description": "" }]);
        let questions: Vec<Question> = serde_json::from_value(json!([
            { "question": "One?", "header": "One", "options": options, "multiSelect": false },
            { "question": "Many?", "header": "Many", "options": options, "multiSelect": true },
        ]))
        .unwrap();
        for (content, expected) in [
            (json!({ "q1_text": " ", "q2_1": false }), json!({})),
            (json!({ "q1": "B", "q2_1": true, "q2_2": true }), json!({ "One?": "B", "Many?": "A, B" })),
            (
                json!({ "q1": "A", "q1_text": "5/s", "q2_2": true, "q2_text": "c" }),
                json!({ "One?": "A: 5/s", "Many?": "B, c" }),
            ),
            (json!({ "q1": "Unsure" }), json!({ "One?": "Unsure" })),
            (json!({ "q1": "Unsure", "q1_text": "5/s" }), json!({ "One?": "5/s" })),
        ] {
            assert_eq!(Value::from(answers(&questions, content.as_object().unwrap())), expected);
        }
    }
}
