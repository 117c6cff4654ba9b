//! One connection, as a `psql` on pipes. Control characters frame its output, since no statement has any.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

use super::Error;
use crate::collect::CollectVec;

const END: &str = "\u{1d}";
const NULL: &str = "\u{1e}";
const SEPARATOR: &str = "\u{1f}";
/// Above the `statement_timeout` of the server.
const PATIENCE: Duration = Duration::from_secs(20);

pub(super) type Rows = Vec<Vec<Option<String>>>;

#[derive(Debug, Clone, Default)]
pub(super) struct Reply {
    pub rows: Rows,
    pub count: i64,
    pub error: Option<String>,
    pub sql_state: String,
}

pub(super) struct Psql {
    child: Child,
    replies: Receiver<Reply>,
    is_interrupted: Arc<AtomicBool>,
}

impl Psql {
    pub fn start(mut command: Command, is_interrupted: Arc<AtomicBool>) -> Result<Self, Error> {
        command.args(["-XqAtw", "-F", SEPARATOR, "-P", &format!("null={NULL}")]).env("PGCLIENTENCODING", "UTF8");
        let mut child = command.stdout(Stdio::piped()).spawn()?;
        let (output, (sender, replies)) = (child.stdout.take().ok_or(Error::Silent)?, channel());
        std::thread::Builder::new().spawn(move || {
            let mut rows = Rows::new();
            BufReader::new(output).lines().map_while(Result::ok).try_for_each(|line| {
                if let [END, failed, state, count, message] = line.splitn(5, ' ').collect_vec()[..] {
                    let error = (failed == "true").then(|| message.to_owned());
                    return sender.send(Reply {
                        rows: std::mem::take(&mut rows),
                        sql_state: state.to_owned(),
                        count: count.parse().unwrap_or(0),
                        error,
                    });
                }
                rows.push(line.split(SEPARATOR).map(|cell| (cell != NULL).then(|| cell.to_owned())).collect_vec());
                Ok(())
            })
        })?;
        Ok(Self { child, replies, is_interrupted })
    }

    pub fn send(&mut self, statement: &str) -> Result<(), Error> {
        let input = self.child.stdin.as_mut().ok_or(Error::Silent)?;
        writeln!(input, "{statement};\n\\echo {END} :ERROR :SQLSTATE :ROW_COUNT :LAST_ERROR_MESSAGE")
            .map_err(|_| Error::Silent)
    }

    /// Waits for the reply; `None` once the statement `is_blocked`.
    pub fn receive(&self, is_blocked: &mut dyn FnMut() -> Result<bool, Error>) -> Result<Option<Reply>, Error> {
        let start = Instant::now();
        loop {
            match self.replies.recv_timeout(Duration::from_millis(5)) {
                _ if self.is_interrupted.load(Ordering::Relaxed) => return Err(Error::Interrupted),
                Ok(reply) => return Ok(Some(reply)),
                Err(RecvTimeoutError::Timeout) if is_blocked()? => return Ok(None),
                Err(RecvTimeoutError::Timeout) if start.elapsed() < PATIENCE => {}
                Err(_) => return Err(Error::Silent),
            }
        }
    }

    pub fn attempt(&mut self, statement: &str) -> Result<Reply, Error> {
        self.send(statement)?;
        self.receive(&mut || Ok(false))?.ok_or(Error::Silent)
    }

    /// For a statement that must succeed.
    pub fn query(&mut self, statement: &str) -> Result<Rows, Error> {
        let Reply { rows, error, .. } = self.attempt(statement)?;
        error.map_or(Ok(rows), |why| Err(Error::Refused(why)))
    }

    pub fn value(&mut self, statement: &str) -> Result<String, Error> {
        Ok(self.query(statement)?.into_iter().flatten().flatten().next().unwrap_or_default())
    }
}

impl Drop for Psql {
    fn drop(&mut self) {
        // It fails only for a process that has ended.
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}
