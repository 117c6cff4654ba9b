//! Why an answer is not accepted. A question is named by its header.

use crate::collect::CollectVec;
use crate::model::brief;

#[derive(Debug, Clone, PartialEq, thiserror::Error)]
pub enum Error {
    #[error("{question}: unknown option `{option}`; the options are {}", .options.join(", "))]
    UnknownOption { question: &'static str, option: String, options: Vec<&'static str> },
    #[error("{question}: choose one option, not {chosen}")]
    OneOption { question: &'static str, chosen: usize },
    #[error("{0}: no option chosen; `s` skips the question, `u` means that you are not sure")]
    NoOption(&'static str),
    #[error("{question}: `{option}` cannot be combined with other options")]
    Exclusive { question: &'static str, option: &'static str },
    /// The value that belongs to an option.
    #[error("{question} ({option}): {why}, as in \"{option}: ...\"")]
    Value { question: &'static str, option: &'static str, why: brief::Error },
    /// Free text that is no option and no value either.
    #[error("{question}: {why}; the options are {}{}", .options.join(", "), or_text(.example))]
    Text { question: &'static str, why: Box<brief::Error>, example: &'static str, options: Vec<&'static str> },
    #[error("{question}: `{text}` is no answer; use \"unsure\" or \"skip: reason\"")]
    NoAnswer { question: &'static str, text: String },
    /// The brief would not be valid with the answer.
    #[error(transparent)]
    Brief(#[from] brief::Error),
    #[error("unknown path `{path}`; the paths are {}", .paths.join(", "))]
    UnknownPath { path: String, paths: Vec<&'static str> },
    /// JSON of another shape than the answers of `AskUserQuestion`.
    #[error("{0}; expected {{\"answers\": {{question: answer}}}}")]
    Document(&'static str),
    #[error("\"{text}\" is not a question about this brief{}", .near.as_ref().map_or(String::new(), |n| format!("; did you mean \"{n}\"")))]
    UnknownQuestion { text: String, near: Option<String> },
    #[error("{0}: the answer is not a text")]
    NotText(String),
}

impl From<Error> for Vec<Error> {
    fn from(only: Error) -> Self {
        vec![only]
    }
}

impl From<brief::Error> for Vec<Error> {
    fn from(why: brief::Error) -> Self {
        vec![why.into()]
    }
}

/// One error for each problem of an edit.
pub(super) fn each(problems: Vec<brief::Problem>) -> Vec<Error> {
    problems.into_iter().map(|problem| brief::Error::from(vec![problem]).into()).collect_vec()
}

fn or_text(example: &str) -> String {
    if example.is_empty() { String::new() } else { format!("; or enter a text such as: {example}") }
}
