//! Reads the symptoms and answers of a diagnosis from text.

use super::failure::Failure;
use crate::brief::reader::did_you_mean;
use crate::brief::{Brief, Symptom};
use crate::diagnose::{Answer, Answers, TREES, Tree, symptoms};

/// Each symptom with the trees that it opens.
pub(crate) type Observed = Vec<(String, Vec<&'static Tree>)>;

/// `hint` says how to list the symptoms.
pub(crate) fn observe(given: &[String], hint: &str) -> Result<Observed, Failure> {
    let mut observed = Vec::new();
    for text in given {
        let trees = symptoms::find(text);
        if trees.is_empty() {
            let failure = Failure::new(format_args!("no diagnosis tree matches \"{text}\""));
            let names = TREES.iter().map(|t| t.slug).chain(Symptom::ALL.iter().map(|s| s.word()));
            return Err(failure.near(text, names, hint));
        }
        observed.push((text.clone(), trees));
    }
    Ok(observed)
}

/// The symptoms of the incident that a brief describes.
pub(crate) fn stated_symptoms(brief: &Brief) -> Observed {
    let incident = brief.brief.as_ref().and_then(|b| b.incident.as_ref());
    let stated = incident.and_then(|i| i.symptoms.as_ref()).into_iter().flatten();
    stated.map(|s| (s.word().to_owned(), symptoms::trees_of(*s).collect())).collect()
}

/// The error says why the answer or the id of its question is invalid.
pub(crate) fn set_answer(answers: &mut Answers, id: &str, word: &str) -> Result<(), String> {
    let answer = word.trim().parse::<Answer>()?;
    if answers.set(id, answer) { Ok(()) } else { Err(format!("unknown question \"{}\"{}", id.trim(), suggestion(id))) }
}

/// The nearest id of a question or a hypothesis, as the end of a message.
pub(crate) fn suggestion(id: &str) -> String {
    let ids = TREES.iter().flat_map(|t| t.questions.iter().map(|q| q.id).chain(t.hypotheses.iter().map(|h| h.id)));
    did_you_mean(id.trim(), ids).map_or(String::new(), |hint| format!("; {hint}"))
}
