//! Runs a client without a shell, with the prompt on stdin and limits on time and output. Its output is only ever
//! treated as text.

use std::io::Read;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::time::{Duration, Instant};

use crate::app::report::handoff::ClientRun;
use crate::cli::prelude::*;
use crate::model::brief::Span;

/// The most bytes that are kept of each stream.
const MOST_BYTES: u64 = 4 << 20;

/// The wait for the streams after the client has exited, because its child processes can keep them open.
const GRACE: Duration = Duration::from_secs(2);

/// The time between two checks of whether the client has exited.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The output and exit status of a client.
#[derive(Debug)]
pub(super) struct ClientOutput {
    pub output: String,
    errors: String,
    /// `None` after a signal or a timeout.
    code: Option<i32>,
    timed_out: bool,
}

/// Runs a command in a folder.
pub(super) fn run(command: &[String], folder: &Path, prompt: &str, limit: Duration) -> Result<ClientOutput, String> {
    let Some((program, args)) = command.split_first() else { return Err("the command is empty".to_owned()) };
    let mut child = Command::new(program)
        .args(args)
        .current_dir(folder)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .map_err(|e| format!("cannot start {program}: {e}"))?;
    let until = Instant::now() + limit;
    if let Some(mut stdin) = child.stdin.take() {
        let prompt = prompt.to_owned();
        // A separate thread avoids a deadlock if the client writes before it has read the prompt, or never reads it.
        std::thread::spawn(move || drop(stdin.write_all(prompt.as_bytes())));
    }
    let (output, errors) = (collect(child.stdout.take()), collect(child.stderr.take()));
    let (code, timed_out) = wait(&mut child, until)?;
    let rest = Instant::now() + GRACE;
    Ok(ClientOutput { output: drain(&output, rest), errors: drain(&errors, rest), code, timed_out })
}

/// Reads a stream on a separate thread, up to the size limit.
fn collect(stream: Option<impl Read + Send + 'static>) -> Receiver<Vec<u8>> {
    let (send, receive) = channel();
    std::thread::spawn(move || {
        let Some(stream) = stream else { return };
        let mut stream = stream.take(MOST_BYTES);
        let mut buffer = [0; 8192];
        while let Ok(n @ 1..) = stream.read(&mut buffer) {
            if send.send(buffer[..n].to_vec()).is_err() {
                return;
            }
        }
        // The excess is discarded, so that a full pipe does not block the client.
        let _ = std::io::copy(&mut stream.into_inner(), &mut std::io::sink());
    });
    receive
}

fn wait(child: &mut Child, until: Instant) -> Result<(Option<i32>, bool), String> {
    loop {
        match child.try_wait().map_err(|e| format!("waiting for the command failed: {e}"))? {
            Some(status) => return Ok((status.code(), false)),
            None if Instant::now() >= until => {
                // Killing fails if the client has exited meanwhile.
                let _ = child.kill();
                let _ = child.wait();
                return Ok((None, true));
            }
            None => std::thread::sleep(POLL_INTERVAL.min(until.saturating_duration_since(Instant::now()))),
        }
    }
}

fn drain(stream: &Receiver<Vec<u8>>, until: Instant) -> String {
    let mut bytes = Vec::new();
    while let Ok(more) = stream.recv_timeout(until.saturating_duration_since(Instant::now())) {
        bytes.extend(more);
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

impl ClientOutput {
    /// The reason why there is no reply, or `None` if there is one.
    pub(super) fn failed(&self, limit: Span) -> Option<String> {
        let last = self.errors.lines().rev().find(|l| !l.trim().is_empty()).unwrap_or_default().trim();
        let said = if last.is_empty() { String::new() } else { format!(": {last}") };
        match self.code {
            _ if self.timed_out => Some(format!("the client exceeded the limit of {limit} and was stopped")),
            Some(0) if self.output.trim().is_empty() => Some(format!("the client returned no output{said}")),
            Some(0) => None,
            Some(code) => Some(format!("the client exited with {code}{said}")),
            None => Some(format!("the client was stopped by a signal{said}")),
        }
    }

    /// The output in the JSON envelope that clink would return.
    pub(super) fn envelope(&self, name: &str, role: &str, command: &[String]) -> String {
        let run = ClientRun { cli_name: name, role, command, return_code: self.code };
        let document = report::handoff::envelope(run, &self.output, &self.errors);
        serde_json::to_string_pretty(&document).unwrap_or_default() + "\n"
    }
}
