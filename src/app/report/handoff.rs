//! The reply that `handoff --run` saves: the output of a client in the envelope that clink uses.

use serde::Serialize;

#[derive(Serialize)]
pub(crate) struct ReplyEnvelope<'a> {
    status: &'static str,
    content: &'a str,
    content_type: &'static str,
    metadata: ClientRun<'a>,
}

#[derive(Serialize)]
pub(crate) struct ClientRun<'a> {
    pub cli_name: &'a str,
    pub role: &'a str,
    pub command: &'a [String],
    /// `None` after a signal or a timeout.
    pub return_code: Option<i32>,
}

pub(crate) fn envelope<'a>(run: ClientRun<'a>, stdout: &'a str, stderr: &'a str) -> ReplyEnvelope<'a> {
    let succeeded = run.return_code == Some(0);
    ReplyEnvelope {
        status: if succeeded { "success" } else { "error" },
        content: if succeeded || stderr.is_empty() { stdout } else { stderr },
        content_type: "text",
        metadata: run,
    }
}
