//! The tools, each as one record, and the call that a tool receives.

mod calc;
mod check;
mod derive;
mod diagnose;
mod explain;
mod export;
mod interview;
mod limits;
mod new;
mod plan;
mod scan;
mod set;
mod simulate;
mod verify;

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use serde_json::Value;

use super::arguments::{Arguments, Kind, Parameter, optional, required};
use super::edits;
use super::form::{Filled, Form};
use super::result::{LISTED, Page, compact, first, merged, next, parts};
use super::root::Root;
use crate::app::store::error::shown;
use crate::app::tasks::briefs::{self, Loaded};
use crate::app::tasks::failure::Failure;
use crate::collect::CollectVec;
use crate::model::brief::{Date, Edit};
use crate::text::some_of;

/// Imports that all tools share.
mod prelude {
    pub(crate) use crate::collect::CollectVec;
    pub(super) use serde_json::{Value, json};

    pub(super) use super::{Access, BRIEF, Call, OFFSET, Outcome, Tool, WHAT_IF, done};
    pub(super) use crate::app::report;
    pub(super) use crate::app::tasks::failure::Failure;
    pub(super) use crate::evaluation::assessment;
    pub(super) use crate::mcp::arguments::{Kind, optional, required};
    pub(super) use crate::mcp::result::{LISTED, compact, first, merged, next};
    pub(super) use crate::text::count;
}

/// In the order of the work.
pub(super) static TOOLS: &[&Tool] = &[
    &scan::SCAN,
    &new::NEW,
    &set::SET,
    &interview::ASK,
    &interview::ANSWER,
    &plan::PLAN,
    &check::CHECK,
    &derive::DERIVE,
    &calc::CALC,
    &simulate::SIMULATE,
    &verify::VERIFY,
    &diagnose::DIAGNOSE,
    &explain::EXPLAIN,
    &export::EXPORT,
    &export::HANDOFF,
];

pub(super) struct Tool {
    pub name: &'static str,
    pub title: &'static str,
    pub description: &'static str,
    pub access: Access,
    pub parameters: &'static [Parameter],
    pub run: fn(&Call) -> Outcome,
}

/// The effect of a tool on files, from which clients decide whether to ask for approval.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Access {
    Reads,
    /// Creates files, and replaces only files that dsbench generated.
    Creates,
    /// Saves the answers that the person gives during the call.
    Asks,
    /// Can replace or remove stated values.
    Replaces,
}

pub(super) enum Reply {
    Done(Value),
    /// The tool runs again with the reply.
    Form(Form),
}

type Outcome = Result<Reply, Failure>;

/// The result of a call, without its empty keys.
#[expect(clippy::unnecessary_wraps, reason = "it is the last expression of every tool")]
fn done(result: Value) -> Outcome {
    Ok(Reply::Done(compact(result)))
}

const BRIEF: Parameter = required("brief", Kind::Text, "Path of the brief, such as checkout.brief.toml.");
const OFFSET: Parameter = optional("offset", Kind::Count, "Start of the page, as given in `next`.");
const AT: Parameter = optional("at", Kind::Text, "In a change: today, or a phase. Default: the target.");
const WHAT_IF: Parameter = optional(
    "what_if",
    Kind::Object,
    "Trial values by field path, as in `values` of set. They apply to this call only; the file is not changed.",
);

/// One call of a tool.
pub(super) struct Call {
    pub tool: &'static Tool,
    pub arguments: Arguments,
    pub root: Arc<Root>,
    pub today: Date,
    /// Whether the client can show a form to the person.
    pub has_forms: bool,
    /// The reply to the form that the tool returned last.
    pub filled: Option<Filled>,
    pub cancelled: Box<dyn Fn() -> bool + Send + Sync>,
    /// About the values of the brief that was loaded.
    pub warnings: OnceLock<Vec<String>>,
}

impl Call {
    /// Runs the tool, and adds the warnings about its brief to the result.
    pub(super) fn run(mut self) -> Outcome {
        let reply = (self.tool.run)(&self)?;
        let Reply::Done(result) = reply else { return Ok(reply) };
        let warnings = first(self.warnings.take().unwrap_or_default(), LISTED);
        Ok(Reply::Done(merged(result, serde_json::json!({ "ambiguous_values": warnings }))))
    }

    /// The path in the argument `brief`. Its ending also rules out `-`, which would read the stream of the protocol.
    fn brief_path(&self) -> Result<PathBuf, Failure> {
        let given = self.arguments.text("brief").unwrap_or_default();
        let path = self.root.admit(given)?;
        if path.extension().is_some_and(|end| end.eq_ignore_ascii_case("toml")) {
            return Ok(path);
        }
        Err(self.with_briefs(Failure::new(format_args!("brief: found \"{given}\", expected a file NAME.brief.toml"))))
    }

    /// Adds the briefs that exist as a hint.
    fn with_briefs(&self, failure: Failure) -> Failure {
        let mut found = briefs::briefs_in(&[".".into()]).unwrap_or_default();
        found.retain(|path| self.root.admit(path).is_ok());
        let names = found.iter().map(|path| shown(path.strip_prefix(".").unwrap_or(path)));
        if found.is_empty() {
            return failure.hint("this folder has no brief; the tool new creates one");
        }
        failure.hint(format_args!("briefs in this folder: {}", some_of(names, 8)))
    }

    fn load(&self) -> Result<Loaded, Failure> {
        let path = self.brief_path()?;
        if !path.exists() {
            return Err(self.with_briefs(Failure::new(format_args!("{} does not exist", shown(&path)))));
        }
        briefs::load(&path)
            .inspect(|loaded| _ = self.warnings.set(loaded.warnings()))?
            .at_named(self.arguments.text("at"))
    }

    /// The brief with the trial values of the call, if it has any.
    fn tried(&self, loaded: &Loaded) -> Result<Option<Loaded>, Failure> {
        let Some(values) = self.arguments.object("what_if") else { return Ok(None) };
        loaded.edited(&edits::read(&loaded.brief, Some(values), &[])?).map(Some)
    }

    fn load_tried(&self) -> Result<Loaded, Failure> {
        let loaded = self.load()?;
        Ok(self.tried(&loaded)?.unwrap_or(loaded))
    }

    /// Edits and saves the brief. `make` runs again if another program saves it meanwhile.
    fn change<T>(
        &self,
        mut make: impl FnMut(&Loaded) -> Result<(Vec<Edit>, T), Failure>,
    ) -> Result<(Loaded, T), Failure> {
        briefs::change(self.load()?, &self.brief_path()?, &mut Vec::<String>::new(), |loaded| {
            let (edits, made) = make(loaded)?;
            let edited = loaded.edited(&edits)?;
            self.unless_cancelled()?;
            Ok((edited, made))
        })
    }

    fn unless_cancelled(&self) -> Result<(), Failure> {
        if (self.cancelled)() { Err(Failure::new("the call was cancelled")) } else { Ok(()) }
    }

    /// The items from the argument `offset` on, and the call for the following page.
    fn page<T>(&self, all: &[T], render: impl FnMut(&T) -> Value) -> Result<(Vec<Value>, Vec<Value>), Failure> {
        let page = Page::of(all, self.arguments.count("offset").unwrap_or(0), render)?;
        let more = |(offset, left): (usize, usize)| {
            next(self.tool.name, self.arguments.with("offset", offset), format!("{left} more of {}", all.len()))
        };
        Ok((page.items, page.rest.map(more).into_iter().collect_vec()))
    }

    /// The same for a long text.
    fn page_of_text(&self, text: &str) -> Result<(String, Vec<Value>), Failure> {
        let (items, mut following) = self.page(&parts(text), |part| (*part).into())?;
        for call in &mut following {
            call["why"] = "read on".into();
        }
        Ok((items.iter().filter_map(Value::as_str).collect(), following))
    }
}
