//! The failure of a task: its problems, and what to do about them.

use std::fmt::Display;
use std::io::{self, ErrorKind};

use crate::app::report;
use crate::app::store;
use crate::model::brief::reader::did_you_mean;

/// The class of a failure, which decides the exit code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// The input or the usage is wrong, or a file cannot be read or written. Exit 2.
    Input,
    /// The same after files were written. Exit 1.
    Late,
    /// Stdout was closed, as in `dsbench ... | head`. No message, exit 0.
    Closed,
}

/// Why a command did not run to its end.
#[derive(Debug)]
pub struct Failure {
    /// Decides the exit code.
    pub kind: Kind,
    /// One problem each; a second line quotes the file.
    pub lines: Vec<String>,
    /// Next steps, each in the imperative.
    pub hints: Vec<String>,
}

impl Failure {
    /// A wrong input or usage, in one line.
    pub fn new(message: impl Display) -> Self {
        Self { kind: Kind::Input, lines: vec![format!("error: {message}")], hints: Vec::new() }
    }

    /// A failure from lines that already start with a position: `FILE:LINE:COL: ...`.
    pub fn at(lines: Vec<String>) -> Self {
        Self { kind: Kind::Input, lines, hints: Vec::new() }
    }

    /// Adds a next step.
    #[must_use]
    pub fn hint(mut self, hint: impl Display) -> Self {
        self.hints.push(hint.to_string());
        self
    }

    /// Suggests the most similar known name, or else adds the hint `otherwise`.
    #[must_use]
    pub fn near<'a>(
        self,
        name: &str,
        known: impl IntoIterator<Item = &'a str, IntoIter: Clone>,
        otherwise: impl Display,
    ) -> Self {
        match did_you_mean(name, known) {
            Some(hint) => self.hint(hint),
            None => self.hint(otherwise),
        }
    }

    /// Merges two failures, so that all problems are reported at once.
    #[must_use]
    pub fn and(mut self, other: Self) -> Self {
        self.lines.extend(other.lines);
        self.hints.extend(other.hints);
        self
    }

    /// Lists the files that were already written, because exit code 2 would promise that nothing changed.
    #[must_use]
    pub fn after(mut self, written: &[String]) -> Self {
        if self.kind == Kind::Input && !written.is_empty() {
            self.kind = Kind::Late;
            self.lines.push(format!("already written: {}", written.join(", ")));
        }
        self
    }

    /// The JSON document of a command that failed.
    pub fn document(&self, command: &str) -> serde_json::Value {
        report::to_value(&report::failure::report(command, &self.lines, &self.hints))
    }
}

impl From<io::Error> for Failure {
    fn from(e: io::Error) -> Self {
        if e.kind() == ErrorKind::BrokenPipe {
            return Self { kind: Kind::Closed, lines: Vec::new(), hints: Vec::new() };
        }
        Self::new(format_args!("cannot write the result: {e}"))
    }
}

impl From<store::Error> for Failure {
    fn from(e: store::Error) -> Self {
        match e {
            // It names its line and column, like the problems of a brief.
            store::Error::NotText { .. } => Self::at(vec![e.to_string()]).hint(e.hint()),
            _ => Self::new(&e).hint(e.hint()),
        }
    }
}

impl From<serde_json::Error> for Failure {
    fn from(e: serde_json::Error) -> Self {
        Self::from(io::Error::from(e))
    }
}
