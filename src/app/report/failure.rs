//! The report of any command that failed.

use serde::Serialize;

use crate::collect::CollectVec;

#[derive(Serialize)]
pub(crate) struct FailureReport<'a> {
    schema: String,
    error: Error<'a>,
}

#[derive(Serialize)]
struct Error<'a> {
    messages: Vec<&'a str>,
    hints: &'a [String],
}

pub(crate) fn report<'a>(command: &str, lines: &'a [String], hints: &'a [String]) -> FailureReport<'a> {
    let messages = lines.iter().map(|line| line.strip_prefix("error: ").unwrap_or(line)).collect_vec();
    FailureReport { schema: format!("dsbench/{command}/1"), error: Error { messages, hints } }
}
