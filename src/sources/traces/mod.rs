//! Distributed traces as evidence: which calls a system makes, and what goes wrong in it.
//!
//! ```text
//! bytes -> elements -> spans   -> visits and attempts -> calls between services, signs of a fault
//!          split       formats    flow                   edges                   signs
//! ```
//!
//! Attributes hold ids, addresses and queries of users. `attributes` reduces them to hashes, and `names` to the masked
//! names of services, instances and routes; nothing else is kept.

mod attributes;
pub(crate) mod chance;
mod critical_path;
pub(crate) mod edges;
mod flow;
mod formats;
mod names;
mod samples;
pub(crate) mod signs;
mod split;

use std::io::{self, BufRead};
use std::sync::Arc;

use foldhash::HashMap;
use indexmap::IndexSet;

pub(crate) use flow::Flow;
pub(crate) use formats::{HEAD, is_traces};

use crate::collect::CollectVec;
use crate::sources::secrets::Masked;
use crate::text::count;

/// A service or an instance, by its position among the names.
pub(crate) type Name = u32;

/// The name of what has none.
const UNNAMED: Name = 0;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
enum Kind {
    #[default]
    Unstated,
    Internal,
    Server,
    Client,
    Producer,
    Consumer,
}

/// A file, by its position, and a line of it.
pub(crate) type Line = (u32, u32);

/// Ids are hashes, and 0 where there is none. A time that is not known is NaN.
#[derive(Debug, Clone, Copy, Default)]
struct Span {
    trace: u64,
    id: u64,
    parent: u64,
    /// The span that sent the message which this one processes.
    link: u64,
    /// Milliseconds from the first span that was read.
    start: f64,
    ms: f32,
    service: Name,
    instance: Name,
    /// The callee as the caller names it.
    peer: Name,
    /// The host of the callee, if it has a name; it counts only where no callee is traced.
    host: Name,
    operation: u32,
    version: u32,
    address: u32,
    /// Equal for two attempts of one call.
    arguments: u32,
    line: Line,
    kind: Kind,
    failed: bool,
    is_resent: bool,
    /// Whether its parent does not wait for it.
    follows: bool,
}

/// The parts of the files that were not used.
#[derive(Debug, Clone, Default, PartialEq)]
struct LeftOut {
    cut_off: Vec<Arc<str>>,
    /// Files and columns, each as a phrase.
    unused: IndexSet<String>,
    /// Records that are no valid JSON, and spans without an id or a service.
    unreadable: usize,
    in_cycles: usize,
    without_parent: usize,
    without_callee: usize,
}

/// The spans of some files.
#[derive(Debug, Clone)]
pub(crate) struct Traces {
    spans: Vec<Span>,
    names: IndexSet<Masked, foldhash::fast::FixedState>,
    /// The names that stand for texts which cannot be shown, by the hash of each text.
    stand_ins: HashMap<u64, Name>,
    /// For the name of a service with its scope, the name without it.
    scoped: HashMap<Name, Name>,
    /// The operations by the hash of their names, and a label for each that is safe to show.
    operations: HashMap<u64, u32>,
    labels: Vec<Masked>,
    pub files: Vec<Arc<str>>,
    /// The start of the first span, in nanoseconds.
    epoch: Option<u64>,
    /// The lowest probability with which a trace says it was kept.
    sampled: Option<f64>,
    left_out: LeftOut,
}

impl Default for Traces {
    fn default() -> Self {
        Self {
            spans: Vec::new(),
            names: [Masked::default()].into_iter().collect(),
            stand_ins: HashMap::default(),
            scoped: HashMap::default(),
            operations: HashMap::default(),
            labels: Vec::new(),
            files: Vec::new(),
            epoch: None,
            sampled: None,
            left_out: LeftOut::default(),
        }
    }
}

impl Traces {
    /// Adds the spans of a file. A record that is broken or cut off costs only itself.
    pub fn read(&mut self, name: Arc<str>, mut bytes: impl BufRead) -> io::Result<()> {
        let file = self.files.len() as u32;
        self.files.push(Arc::clone(&name));
        if formats::table::fits(bytes.fill_buf()?) {
            return formats::table::read(self, file, bytes);
        }
        if !formats::begins_with_json(bytes.fill_buf()?) {
            self.leave_out(format!("the start of {name}, which is no whole record"));
        }
        let ends = split::elements(bytes, |element, text, line| {
            if formats::read(self, element, text, (file, line)).is_err() {
                self.left_out.unreadable += 1;
            }
        })?;
        self.left_out.unreadable += ends.broken_lines;
        self.left_out.cut_off.extend(ends.is_cut_off.then_some(name));
        Ok(())
    }

    pub fn leave_out(&mut self, what: String) {
        self.left_out.unused.insert(what);
    }

    pub fn len(&self) -> usize {
        self.spans.len()
    }

    pub fn is_empty(&self) -> bool {
        self.spans.is_empty()
    }

    /// Sets the times of a span from nanoseconds.
    fn time(&mut self, span: &mut Span, start: Option<u64>, length: Option<u64>) {
        let start = start.filter(|nanos| *nanos > 0);
        let since = |nanos: u64| nanos.wrapping_sub(*self.epoch.get_or_insert(nanos)).cast_signed() as f64 / 1e6;
        span.start = start.map_or(f64::NAN, since);
        span.ms = length.map_or(f32::NAN, |nanos| (nanos as f64 / 1e6) as f32);
    }

    fn add(&mut self, span: Span) {
        if span.id == 0 || span.service == UNNAMED {
            self.left_out.unreadable += 1;
        } else {
            self.spans.push(span);
        }
    }

    fn keeps(&mut self, probability: f64) {
        if probability > 0.0 && probability < 1.0 {
            self.sampled = Some(self.sampled.map_or(probability, |lowest| lowest.min(probability)));
        }
    }
}

impl LeftOut {
    /// Each as a phrase.
    fn phrases(&self) -> Vec<String> {
        let counted = [
            (self.unreadable, "unreadable record", ""),
            (self.in_cycles, "span", " in a cycle of parents or nested too deeply"),
            (self.without_parent, "request", " whose caller is not in the files"),
            (self.without_callee, "call", " to a service without a name"),
        ];
        let counted = counted.into_iter().filter(|(n, ..)| *n > 0).map(|(n, noun, rest)| count(n, noun) + rest);
        self.cut_off
            .iter()
            .map(|file| format!("the end of {file}, which is cut off"))
            .chain(self.unused.iter().cloned())
            .chain(counted)
            .collect_vec()
    }
}

#[cfg(test)]
mod tests;
