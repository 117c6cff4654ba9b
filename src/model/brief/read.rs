//! Parses text into a brief. All problems are reported at once, each with line, column, expected value and nearest
//! valid name.

use std::collections::HashMap;
use std::ops::Range;

use toml::de::{DeTable, DeValue};

use super::path::{Path, Step};
use super::reader::{Node, Problem, RawProblem, Reader};
use super::record::read_record;
use super::{Brief, constraints, links, mistakes, short_forms, worksheet};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::text::{join, noun, some_of};

/// The newest version of the file format; a brief has the oldest one that its values fit.
pub const SCHEMA: u64 = 7;
/// The expected first line, for error messages.
pub(super) const SCHEMA_FIRST: &str = "`schema = 7` before the first table";
/// The largest brief that is read, in bytes.
pub const MAX_BYTES: usize = 8 << 20;
/// The deepest nesting of tables and lists.
const MAX_DEPTH: usize = 24;
/// Further problems are only counted.
const MAX_PROBLEMS: usize = 200;

/// Reads a brief; that of a change shows its target. On failure: all problems, in the order of the text.
pub fn read(text: &str) -> Result<Brief, Vec<Problem>> {
    parsed(text).map(|(brief, ..)| brief)
}

/// The same, and the lines of its paths without a second parse.
pub fn with_lines(text: &str) -> Result<(Brief, Lines<'_>), Vec<Problem>> {
    parsed(text).map(|(brief, body, root)| (brief, Lines::new(body, root)))
}

/// The values of a valid brief that may be meant otherwise than they are read, such as `12.000/s`.
pub(crate) fn doubts(text: &str) -> Vec<Problem> {
    let body = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut reader = Reader::default();
    // Few briefs have such a number or word, so most are not parsed again.
    if body.as_bytes().windows(4).any(|at| matches!(at, [b'.', b'0'..=b'9', b'0'..=b'9', b'0'])) {
        read_record(&mut Brief::default(), &Lines::of(body).root, &mut reader);
    }
    if let Some(expanded) = short_forms::may_assume(body).then(|| short_forms::expand(body)).flatten() {
        let root = Lines::of(body).root;
        for (i, one) in expanded.done.iter().enumerate() {
            let Some(meant) = &one.assumed else { continue };
            let (path, help) = (expanded.written_before(i, &one.from), format!("it is read as \"{meant}\""));
            let span = nearest_span(&root, &path).unwrap_or(0..0);
            reader.doubts.push(raw(span, &path, "a word with several meanings", "an exact one", Some(help)));
        }
    }
    located(body, reader.doubts)
}

fn parsed(text: &str) -> Result<(Brief, &str, Node<'_>), Vec<Problem>> {
    if text.len() > MAX_BYTES {
        let help = "split the system into several briefs".to_owned();
        return Err(located(text, vec![raw(0..0, "", "a file of more than 8 MiB", "at most 8 MiB", Some(help))]));
    }
    let body = text.strip_prefix('\u{feff}').unwrap_or(text);
    if body.trim().is_empty() {
        let help = "`dsbench new FILE --force` writes a brief to start from".to_owned();
        return Err(located(body, vec![raw(0..0, "", "an empty file", "a brief", Some(help))]));
    }
    if let Some(at) = too_deep(body) {
        let deep = raw(at..at + 1, "", "more than 24 levels of nested brackets", "a flatter table", None);
        return Err(located(body, vec![deep]));
    }
    let (root, errors) = DeTable::parse_recoverable(body);
    if !errors.is_empty() {
        return Err(located(body, mistakes::syntax_problems(body, &errors)));
    }
    let node: Node<'_> = toml::Spanned::new(root.span(), DeValue::Table(root.into_inner()));
    if let Some(problem) = newer(&node) {
        return Err(located(body, vec![problem]));
    }
    let read = checked(&node).or_else(|problems| {
        let Some(expanded) = short_forms::expand(body) else { return Err(problems) };
        let long = Lines::of(&expanded.text).root;
        let as_written = |mut one: RawProblem| {
            let path = expanded.written(&one.problem.path);
            let in_text = same_place_in_string(&one, &long, &node, &path);
            one.span = in_text.or_else(|| nearest_span(&node, &path)).unwrap_or(0..0);
            one.problem.path = path;
            one
        };
        checked(&long).map_err(|all| all.into_iter().map(as_written).collect_vec())
    });
    read.map(|brief| (brief.at(super::states::Stage::Target), body, node)).map_err(|problems| located(body, problems))
}

/// The place in the file of a problem that lies within a string of its long form, as one in a formula does.
fn same_place_in_string(one: &RawProblem, long: &Node<'_>, file: &Node<'_>, path: &str) -> Option<Range<usize>> {
    let (_, expanded) = place_of(long, &one.problem.path)?;
    let (_, written) = place_of(file, path)?;
    let text = expanded.get_ref().as_str()?;
    if written.get_ref().as_str() != Some(text) || one.span.start <= expanded.span().start {
        return None;
    }
    let start_of_text = super::reader::span_within(expanded, 0).start;
    Some(super::reader::span_within(written, one.span.start.saturating_sub(start_of_text)))
}

/// The problems of a text if no short form applies, so that a call to a removed service is not one to a dataset.
pub(super) fn long_form_problems(text: &str) -> Vec<Problem> {
    checked(&Lines::of(text).root).err().map(|problems| located(text, problems)).unwrap_or_default()
}

/// The edits that write out the parts which the flows of a text imply.
pub(super) fn implied_in(text: &str) -> Vec<super::Edit> {
    let mut brief = Brief::default();
    read_record(&mut brief, &Lines::of(text).root, &mut Reader::default());
    super::flows::implied_parts(&brief)
}

/// The brief in a parsed text, or all that is wrong with its values.
fn checked(node: &Node<'_>) -> Result<Brief, Vec<RawProblem>> {
    let mut reader = Reader::default();
    let mut brief = Brief::default();
    read_record(&mut brief, node, &mut reader);
    let mut problems = std::mem::take(&mut reader.problems);
    if problems.is_empty() && !reader.formulas.is_empty() {
        problems
            .extend(worksheet::read_formulas(&mut brief, &reader.formulas).into_iter().map(|one| within(node, one)));
    }
    let implied = super::flows::implied_parts(&brief);
    problems.extend(
        super::edit::apply_plainly(&mut brief, &implied).err().into_iter().flatten().map(|problem| RawProblem {
            span: 0..0,
            problem,
            once: false,
        }),
    );
    // A misplaced `schema` key is reported already.
    let told = |p: &RawProblem| p.problem.path.rsplit('.').next() == Some("schema");
    if brief.schema.is_none() && !problems.iter().any(told) {
        problems.push(raw(0..0, "", "no `schema`", SCHEMA_FIRST, None));
    }
    for reference in &reader.references {
        if let Some((expected, help)) = links::dangling(&brief, reference) {
            let found = format!("\"{}\"", super::reader::clip(&reference.target));
            let problem = raw(reference.span.clone(), &reference.path, found, expected, help);
            problems.push(RawProblem { once: true, ..problem });
        }
    }
    for (path, found, expected) in constraints::broken(&brief) {
        problems.push(raw(span_of(node, &path).unwrap_or(0..0), &path, found, expected, None));
    }
    // A value that could not be read would be an unknown name in each of its uses.
    if problems.is_empty() {
        problems.extend(worksheet::mistakes(&brief).into_iter().map(|one| within(node, one)));
    }
    if problems.is_empty() { Ok(brief) } else { Err(problems) }
}

/// A mistake at its column within the string that has it, or else at its field.
fn within(root: &Node<'_>, located: worksheet::Located) -> RawProblem {
    fn string<'n, 'i>(node: &'n Node<'i>, text: &str) -> Option<&'n Node<'i>> {
        match node.get_ref() {
            DeValue::String(own) if own == text => Some(node),
            DeValue::Table(table) => table.values().find_map(|inner| string(inner, text)),
            _ => None,
        }
    }
    let span = match place_of(root, &located.path).and_then(|(_, node)| string(node, &located.text)) {
        Some(node) => super::reader::span_within(node, located.mistake.offset),
        None => nearest_span(root, &located.path).unwrap_or(0..0),
    };
    RawProblem { span, problem: located.problem(), once: false }
}

/// Rejects a file of a newer format with one problem, instead of one for each unknown key.
fn newer(node: &Node<'_>) -> Option<RawProblem> {
    let (_, schema) = node.get_ref().as_table()?.iter().find(|(k, _)| k.get_ref() == "schema")?;
    let DeValue::Integer(version) = schema.get_ref() else { return None };
    let version: u64 = version.as_str().parse().ok()?;
    (version > SCHEMA).then(|| {
        let found = format!("schema {version}");
        let help = Some("this file was written by a newer version of dsbench; update dsbench".to_owned());
        raw(schema.span(), "schema", found, format!("schema {SCHEMA} or older"), help)
    })
}

/// The byte at which brackets nest too deep, outside strings and comments; so that no file can exhaust the stack.
fn too_deep(text: &str) -> Option<usize> {
    fn next(bytes: &[u8], from: usize, wanted: impl Fn(u8) -> bool) -> Option<usize> {
        Some(from + bytes.get(from..)?.iter().position(|c| wanted(*c))?)
    }
    let (bytes, mut depth, mut i) = (text.as_bytes(), 0usize, 0);
    loop {
        i = next(bytes, i, |c| matches!(c, b'"' | b'\'' | b'#' | b'[' | b'{' | b']' | b'}'))?;
        match bytes[i] {
            b'#' => i = next(bytes, i, |c| c == b'\n')?,
            b'[' | b'{' if depth == MAX_DEPTH => return Some(i),
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            quote => loop {
                i = next(bytes, i + 1, |c| c == quote || c == b'\n' || (c == b'\\' && quote == b'"'))?;
                if bytes[i] != b'\\' {
                    break;
                }
                i += 1;
            },
        }
        i += 1;
    }
}

fn raw(
    span: Range<usize>,
    path: &str,
    found: impl Into<String>,
    expected: impl Into<String>,
    help: Option<String>,
) -> RawProblem {
    RawProblem { span, problem: Problem::new(path, found, expected, help), once: false }
}

/// Adds lines and columns in one pass over the text. Problems with a common cause are merged into the first.
fn located(text: &str, mut problems: Vec<RawProblem>) -> Vec<Problem> {
    problems.order_by_key(|p| p.span.start);
    let (mut line, mut line_start, mut at) = (1, 0, 0);
    let mut out: Vec<Problem> = Vec::new();
    let mut causes: HashMap<(String, String), (usize, Vec<usize>)> = HashMap::new();
    for RawProblem { span, problem, once } in problems {
        let mut start = span.start.min(text.len());
        while !text.is_char_boundary(start) {
            start -= 1;
        }
        for (i, c) in text[at..start].char_indices() {
            let next = at + i + 1;
            if c == '\n' || (c == '\r' && text.as_bytes().get(next) != Some(&b'\n')) {
                line += 1;
                line_start = next;
            }
        }
        at = start;
        if once {
            let cause = (problem.found.clone(), problem.expected.clone());
            if let Some((_, lines)) = causes.get_mut(&cause) {
                lines.push(line);
                continue;
            }
            causes.insert(cause, (out.len(), vec![line]));
        }
        let column = text[line_start..start].chars().count() + 1;
        out.push(Problem { line, column, ..problem });
    }
    for (i, mut lines) in causes.into_values() {
        lines.dedup();
        if let Some(also) = also(&lines[1..]) {
            out[i].help = Some(out[i].help.take().map_or(also.clone(), |help| format!("{help}; {also}")));
        }
    }
    let total = out.len();
    out.truncate(MAX_PROBLEMS);
    if total > MAX_PROBLEMS
        && let Some(last) = out.last_mut()
    {
        last.help = Some(format!("and {} more problems", total - MAX_PROBLEMS));
    }
    out
}

/// "also on lines 4, 7 and 12 more".
fn also(lines: &[usize]) -> Option<String> {
    const SHOWN: usize = 3;
    let listed = if lines.len() > SHOWN { some_of(lines, SHOWN) } else { join(lines, "and") };
    (!lines.is_empty()).then(|| format!("also on {} {listed}", noun(lines.len(), "line")))
}

/// The byte range of a path in the text.
pub fn span_of(root: &Node<'_>, path: &str) -> Option<Range<usize>> {
    place_of(root, path).map(|(span, _)| span)
}

/// The same with its value.
fn place_of<'n, 'i>(root: &'n Node<'i>, path: &str) -> Option<(Range<usize>, &'n Node<'i>)> {
    let mut node = root;
    let mut span = None;
    for step in &Path::parse(path).ok()?.0 {
        match step {
            Step::Key(key) => {
                let (k, v) = node.get_ref().as_table()?.get_key_value(key.as_str())?;
                span = Some(k.span());
                node = v;
            }
            Step::Index(i) => {
                node = node.get_ref().as_array()?.get(*i)?;
                span = Some(node.span());
            }
        }
    }
    Some((span?, node))
}

/// The range of a path, or of its nearest table.
fn nearest_span(root: &Node<'_>, path: &str) -> Option<Range<usize>> {
    let steps = Path::parse(path).ok()?.0;
    (1..=steps.len()).rev().find_map(|n| span_of(root, &Path(steps[..n].to_vec()).to_string()))
}

/// A parsed text that maps paths to lines, for editors and annotations.
pub struct Lines<'t> {
    text: &'t str,
    root: Node<'t>,
    /// Where each line begins.
    starts: Vec<usize>,
}

impl<'t> Lines<'t> {
    /// Parses a text; paths in parts that do not parse have no line.
    pub fn of(text: &'t str) -> Self {
        let (root, _) = DeTable::parse_recoverable(text);
        Self::new(text, toml::Spanned::new(root.span(), DeValue::Table(root.into_inner())))
    }

    fn new(text: &'t str, root: Node<'t>) -> Self {
        let starts = std::iter::once(0).chain(text.match_indices('\n').map(|(i, _)| i + 1)).collect_vec();
        Self { text, root, starts }
    }

    /// The text of a 1-based line.
    pub fn source(&self, line: usize) -> &'t str {
        let start = self.starts.get(line.wrapping_sub(1));
        start.and_then(|start| self.text[*start..].lines().next()).unwrap_or_default()
    }

    /// The 1-based line of a path, or of its nearest table.
    pub fn line(&self, path: &str) -> Option<usize> {
        self.place(path).map(|(line, _)| line)
    }

    /// The same with the column of its value, counted in characters as editors do.
    pub fn place(&self, path: &str) -> Option<(usize, usize)> {
        Some(self.at_byte(nearest_span(&self.root, path)?.start))
    }

    /// Whether the text itself has an entity. One that a short form implies has no line of its own.
    pub(crate) fn has(&self, table: &str, id: &str) -> bool {
        let entities = self.root.get_ref().as_table().and_then(|root| root.get(table)).map(Node::get_ref);
        entities.is_some_and(|all| all.as_table().is_none_or(|by_id| by_id.contains_key(id)))
    }

    /// The line and column of a byte within the text that a field holds.
    pub(crate) fn place_within(&self, path: &str, offset: usize) -> Option<(usize, usize)> {
        let node = place_of(&self.root, path).map(|(_, node)| node);
        let byte = node.and_then(|node| {
            Some(node.span().start + written_at(&self.text[node.span()], node.get_ref().as_str()?, offset))
        });
        byte.map(|byte| self.at_byte(byte)).or_else(|| self.place(path))
    }

    fn at_byte(&self, byte: usize) -> (usize, usize) {
        let line = self.starts.partition_point(|start| *start <= byte);
        (line, self.text.get(self.starts[line - 1]..byte).unwrap_or_default().chars().count() + 1)
    }
}

/// The byte of a TOML string, with its quotes and escapes, that gives a byte of its value.
fn written_at(written: &str, value: &str, offset: usize) -> usize {
    let has_escapes = written.starts_with('"');
    let mut rest = match written.strip_prefix("\"\"\"").or(written.strip_prefix("'''")) {
        Some(rest) => rest.strip_prefix('\n').or(rest.strip_prefix("\r\n")).unwrap_or(rest),
        None => &written[1..],
    };
    for (byte, letter) in value.char_indices() {
        while let Some(next) =
            rest.strip_prefix('\\').filter(|next| has_escapes && next.starts_with(char::is_whitespace))
        {
            rest = next.trim_start();
        }
        if byte >= offset {
            break;
        }
        let length = match rest.as_bytes() {
            [b'\\', kind, ..] if has_escapes => {
                [(b'x', 4), (b'u', 6), (b'U', 10)].iter().find(|(own, _)| own == kind).map_or(2, |(_, n)| *n)
            }
            [b'\r', ..] if letter == '\n' => 2,
            _ => letter.len_utf8(),
        };
        rest = rest.get(length..).unwrap_or_default();
    }
    written.len() - rest.len()
}
