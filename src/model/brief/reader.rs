//! The state of reading a brief: the current path, all problems so far, and the references to check once every entity
//! is known.

use std::fmt;
use std::ops::Range;

use toml::de::DeValue;

use super::record::Field;
use crate::collect::CollectVec;

/// A parsed value with its place in the text.
pub type Node<'i> = toml::Spanned<DeValue<'i>>;

/// One thing that is wrong with a brief, for the person who wrote it.
#[derive(Debug, Clone, PartialEq)]
pub struct Problem {
    /// 1-based line, 0 when the value did not come from a text.
    pub line: usize,
    /// 1-based column, in characters.
    pub column: usize,
    /// The field, as a path; empty for syntax errors.
    pub path: String,
    pub found: String,
    pub expected: String,
    /// The nearest right name, or what to do.
    pub help: Option<String>,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "{}:{}: ", self.line, self.column)?;
        }
        f.write_str(&self.words())
    }
}

impl Problem {
    /// A problem whose line and column are not known, or not yet.
    pub(super) fn new(path: &str, found: impl Into<String>, expected: impl Into<String>, help: Option<String>) -> Self {
        Self { line: 0, column: 0, path: path.to_owned(), found: found.into(), expected: expected.into(), help }
    }

    /// The problem without its line and column.
    pub fn words(&self) -> String {
        let path = if self.path.is_empty() { String::new() } else { format!("{}: ", self.path) };
        let help = self.help.as_ref().map_or_else(String::new, |help| format!("; {help}"));
        format!("{path}found {}, expected {}{help}", self.found, self.expected)
    }
}

impl std::error::Error for Problem {}

/// A problem with its byte span, before lines are counted.
#[derive(Debug, Clone)]
pub struct RawProblem {
    /// Where in the text.
    pub span: Range<usize>,
    /// The problem; line and column still 0.
    pub problem: Problem,
    /// Whether equal problems share a cause, so that only the first is reported, with the lines of the others.
    pub once: bool,
}

/// A reference to check after reading.
#[derive(Debug, Clone)]
pub struct Reference {
    /// Where in the text.
    pub span: Range<usize>,
    /// The field that holds it.
    pub path: String,
    /// The kinds of entity it may name.
    pub kinds: &'static [&'static str],
    pub target: String,
}

/// Collects problems and references while a text is read.
#[derive(Debug, Default)]
pub struct Reader {
    /// The path of the value being read.
    path: String,
    pub problems: Vec<RawProblem>,
    /// Values that are read, although they may be meant otherwise.
    pub(super) doubts: Vec<RawProblem>,
    /// The formulas of numeric fields, each with its path. They are calculated once all values are known.
    pub(super) formulas: Vec<(String, String)>,
    /// References to check once every entity is known.
    pub references: Vec<Reference>,
    /// Tables entered, to bound nesting and counts.
    pub entities: usize,
    /// The oldest version of the file format that has everything read so far; 0 before anything was read.
    pub format: u64,
}

impl Reader {
    /// The path of the value being read.
    pub fn path(&self) -> &str {
        &self.path
    }

    /// Records that a value needs at least this format version.
    pub fn needs(&mut self, format: u64) {
        self.format = self.format.max(format);
    }

    /// Whether a number or a length is in the range of its field; records the format version that allows it.
    pub fn fits(&mut self, field: &Field, value: f64) -> bool {
        if field.was.is_some_and(|(lo, hi)| value < lo || value > hi) {
            self.needs(if field.is_markdown() { 5 } else { 2 });
        }
        value >= field.lo && value <= field.hi
    }

    /// Reads something one step deeper.
    pub fn within<T>(&mut self, key: &str, read: impl FnOnce(&mut Self) -> T) -> T {
        let keep = self.enter(key);
        let out = read(self);
        self.leave(keep);
        out
    }

    /// Goes one step deeper; pass the result to [`leave`](Self::leave) to return.
    pub fn enter(&mut self, key: &str) -> usize {
        let keep = self.path.len();
        if !self.path.is_empty() && !key.starts_with('[') {
            self.path.push('.');
        }
        self.path.push_str(key);
        keep
    }

    /// Goes back to where [`enter`](Self::enter) was called.
    pub fn leave(&mut self, keep: usize) {
        self.path.truncate(keep);
    }

    /// Records a problem at a node.
    pub fn wrong(
        &mut self,
        span: Range<usize>,
        found: impl Into<String>,
        expected: impl Into<String>,
        help: Option<String>,
    ) {
        let problem = Problem::new(&self.path, found, expected, help);
        self.problems.push(RawProblem { span, problem, once: false });
    }

    /// Records a mistake within the formula of a node.
    pub(super) fn wrong_within(&mut self, node: &Node<'_>, mistake: dsbench_arithmetic::Mistake) {
        self.wrong(span_within(node, mistake.offset), mistake.found, mistake.expected, mistake.help);
    }

    /// Notes the formula of a numeric field, and says whether the node is one.
    pub(super) fn takes_formula(&mut self, node: &Node<'_>) -> bool {
        let Some(text) = node.get_ref().as_str().filter(|text| super::worksheet::is_formula(text)) else {
            return false;
        };
        self.needs(super::worksheet::FORMAT);
        self.formulas.push((self.path.clone(), text.to_owned()));
        true
    }

    /// Records a value that is read, although it may be meant otherwise.
    pub(super) fn doubt(&mut self, span: Range<usize>, found: String, expected: String, help: String) {
        let problem = Problem::new(&self.path, found, expected, Some(help));
        self.doubts.push(RawProblem { span, problem, once: false });
    }

    /// Records a problem that is merged with equal ones.
    pub fn wrong_once(
        &mut self,
        span: Range<usize>,
        found: impl Into<String>,
        expected: impl Into<String>,
        help: Option<String>,
    ) {
        self.wrong(span, found, expected, help);
        if let Some(last) = self.problems.last_mut() {
            last.once = true;
        }
    }

    /// Records a reference to check at the end.
    pub fn refer(&mut self, span: Range<usize>, kinds: &'static [&'static str], target: &str) {
        let reference = Reference { span, path: self.path.clone(), kinds, target: target.to_owned() };
        self.references.push(reference);
    }

    /// Checks a unitless number against the range of its field; records a problem and returns false if it is outside.
    pub fn in_range(&mut self, node: &Node<'_>, field: &Field, value: f64) -> bool {
        self.in_range_or(node, field, value, (1.0, ""), None)
    }

    /// Like `in_range` for a number in its base unit, with a factor and unit for showing the range, and an optional
    /// hint.
    pub fn in_range_or(
        &mut self,
        node: &Node<'_>,
        field: &Field,
        value: f64,
        (times, unit): (f64, &str),
        meant: Option<String>,
    ) -> bool {
        if self.fits(field, value) {
            return true;
        }
        let range = range_text(times * field.lo, times * field.hi, unit);
        self.wrong(node.span(), describe(node), range, meant);
        false
    }
}

/// The place of a byte of a string in the file. Counting from the closing quotes is exact unless an escape follows that byte.
pub(super) fn span_within(node: &Node<'_>, offset: usize) -> Range<usize> {
    let span = node.span();
    let length = node.get_ref().as_str().map_or(0, str::len);
    let closing = if span.len() >= length + 6 { 3 } else { 1 };
    let start = (span.end + offset).saturating_sub(closing + length).clamp(span.start, span.end);
    if length == 0 { span } else { start..span.end }
}

/// "1 to 10", "at least 0", in the base unit.
pub fn range_text(lo: f64, hi: f64, base: &str) -> String {
    let show = |x: f64| format!("{}{base}", super::units::show_number(x));
    match (lo.is_finite(), hi.is_finite()) {
        (true, true) => format!("{} to {}", show(lo), show(hi)),
        (true, false) => format!("at least {}", show(lo)),
        (false, true) => format!("at most {}", show(hi)),
        (false, false) => "any value".to_owned(),
    }
}

/// Describes a node for an error message: its kind and its text.
pub fn describe(node: &Node<'_>) -> String {
    match node.get_ref() {
        DeValue::String(s) => format!("\"{}\"", clip(s)),
        DeValue::Integer(i) => format!("the number {}", clip(i.as_str())),
        DeValue::Float(x) => format!("the number {}", clip(x.as_str())),
        DeValue::Boolean(b) => b.to_string(),
        DeValue::Datetime(d) => format!("the date {d}"),
        DeValue::Array(_) => "a list".to_owned(),
        DeValue::Table(_) => "a table".to_owned(),
    }
}

/// The start of a text for a message, with control characters made visible.
pub fn clip(text: &str) -> String {
    crate::text::clip::clip(text, QUOTED).chars().flat_map(char::escape_debug).collect()
}

/// The most characters of a file that a message quotes.
pub(super) const QUOTED: usize = 63;

pub use dsbench_core::text::nearest;

/// The one candidate of which a name is a part between underscores: `raft` of `consensus_raft`.
fn part_of<'a>(name: &str, among: &[&'a str]) -> Option<&'a str> {
    let mut having = among.iter().copied().filter(|candidate| candidate.split('_').any(|part| part == name));
    having.next().filter(|_| having.next().is_none())
}

/// "did you mean `replicas`?", when something is near.
pub fn did_you_mean<'a>(name: &str, among: impl IntoIterator<Item = &'a str, IntoIter: Clone>) -> Option<String> {
    suggestion(name, &among.into_iter().collect_vec())
}

fn suggestion(name: &str, among: &[&str]) -> Option<String> {
    let found = nearest(name, among.iter().copied()).or_else(|| part_of(name, among));
    found.map(|n| format!("did you mean `{n}`?"))
}
