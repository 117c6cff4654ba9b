//! Open steps as the input of AskUserQuestion.

use serde::Serialize;
use serde_json::{Value, json};

use crate::collect::CollectVec;
use crate::evaluation::questions::{
    answer_text::RECOMMENDED, facts::Known, offer::Offer, record::Choice, step::Step, writes::What,
};

/// Renders the changes of an option as a few lines of Markdown, for clients that show previews.
pub type PreviewOf<'a> = &'a dyn Fn(&Step, &'static Choice) -> Option<String>;

/// `{"questions": [..]}` for 1 to 4 steps: question, header, options with label and description, multiSelect. The
/// recommended option comes first; Other is the client's to add. Previews only where one option is chosen.
pub fn questions_json(known: &Known, steps: &[&Step], preview: Option<PreviewOf>) -> Value {
    json!({ "questions": steps.iter().map(|step| Asked::new(known, step, preview)).collect_vec() })
}

/// A question in the shape of AskUserQuestion.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Asked {
    pub question: String,
    pub header: String,
    pub options: Vec<Offered>,
    #[serde(rename = "multiSelect")]
    pub several: bool,
}

#[derive(Debug, Clone, Serialize)]
pub(crate) struct Offered {
    pub label: String,
    pub description: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub preview: Option<String>,
}

impl Asked {
    pub(crate) fn new(known: &Known, step: &Step, preview: Option<PreviewOf>) -> Self {
        let recommended = step.recommended(known);
        let (mut first, rest): (Vec<_>, Vec<_>) =
            step.on_offer(known).into_iter().partition(|o| recommended.contains(&o.choice.label));
        first.extend(rest);
        // The text of a question is the key of its answer, so a remark goes to the first option.
        if let Some((remark, offer)) = step.remark(known).zip(first.first_mut()) {
            offer.description = format!("{remark} {}", offer.description);
        }
        let offered = |Offer { choice: option, description }| {
            let mark = if recommended.contains(&option.label) { RECOMMENDED } else { "" };
            // Clients may rely on a preview of each single choice.
            let preview = preview.filter(|_| !step.multi());
            Offered {
                label: format!("{}{mark}", option.label),
                description: described(known, step, option, description),
                preview: preview
                    .map(|preview| preview(step, option).unwrap_or_else(|| "No numbers change.".to_owned())),
            }
        };
        let options = first.into_iter().map(offered).collect_vec();
        Self { question: step.text(known.brief), header: step.header().to_string(), options, several: step.multi() }
    }
}

/// The description of an option, with how to type its values, because the client has no entry for them.
fn described(known: &Known, step: &Step, option: &'static Choice, description: String) -> String {
    let wanted = step.entries(known, option);
    if wanted.is_empty() {
        return description;
    }
    let how = if wanted.iter().any(|p| matches!(p.what, What::Fact(..))) {
        "Type the value behind the label"
    } else {
        "Without a value, it means"
    };
    format!("{description} {how}: \"{}\".", step.typed_as(known, option))
}
