//! The report of `answer`: the applied answers and their effect.

use serde::Serialize;

use super::difference::Difference;
use super::list::strings;
use crate::collect::CollectVec;
use crate::evaluation::questions::askuser::Applied;
use crate::model::brief::Edit;

#[derive(Serialize)]
pub(crate) struct AnswerReport<'a> {
    schema: &'static str,
    file: &'a str,
    answered: Vec<AnsweredQuestion<'a>>,
    unanswered: &'a [String],
    invalid: Vec<String>,
    remarks: &'a [String],
    #[serde(flatten)]
    difference: Difference,
}

#[derive(Serialize)]
struct AnsweredQuestion<'a> {
    question: &'a str,
    header: &'a str,
    edits: &'a [Edit],
}

pub(crate) fn report<'a>(
    file: &'a str,
    applied: &'a Applied,
    difference: &crate::evaluation::assessment::difference::Difference,
) -> AnswerReport<'a> {
    let answered = applied.answered.iter();
    AnswerReport {
        schema: "dsbench/answer/1",
        file,
        answered: answered
            .map(|(question, header, answer)| AnsweredQuestion { question, header, edits: &answer.edits })
            .collect_vec(),
        unanswered: &applied.unanswered,
        invalid: strings(&applied.refused),
        remarks: &applied.says,
        difference: Difference::new(difference),
    }
}
