//! The outcome of a command and its exit code. A closed stdout does not count as a failure.

use std::io::Write;
use std::process::ExitCode;

use super::output::clean;
pub use crate::app::tasks::failure::{Failure, Kind};

/// The result of a command that ran to its end.
#[derive(Debug, Clone, Copy)]
pub enum Verdict {
    /// Done. Exit 0.
    Yes,
    /// Done, and the answer is "no": findings at the denied level, an export out of date. Exit 1.
    No,
    /// The interactive session ended with this code.
    Session(ExitCode),
}

/// The result of running a command.
pub type Outcome = Result<Verdict, Failure>;

impl Failure {
    /// Prints the messages and hints, and ignores write errors.
    pub fn report(&self, err: &mut impl Write) {
        if self.kind == Kind::Closed {
            return;
        }
        for line in &self.lines {
            let _ = writeln!(err, "{}", clean(line));
        }
        for hint in &self.hints {
            let _ = writeln!(err, "hint: {}", clean(hint));
        }
    }

    /// The exit code.
    pub fn code(&self) -> ExitCode {
        match self.kind {
            Kind::Input => ExitCode::from(2),
            Kind::Late => ExitCode::from(1),
            Kind::Closed => ExitCode::SUCCESS,
        }
    }
}
