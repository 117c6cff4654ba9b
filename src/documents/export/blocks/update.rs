//! Brings the blocks of an author's file up to date. Every byte outside them stays.

use super::checksum::{checksum, is_replaceable};
use super::markers::{Marker, MarkerProblem, begins_line, closing, find, head_length, pairs, skipped};
use super::{Contents, Form, live, typed};
use crate::text::markdown::{code_ranges, is_within};

const PLACEHOLDER_CHARACTERS: usize = 24;
const PLACEHOLDER_WORDS: usize = 2;

/// A file with its blocks as the brief gives them.
#[derive(Debug, Clone, Default)]
pub(crate) struct Update {
    pub text: String,
    pub changed: Vec<ChangedBlock>,
    /// The blocks that have content, and that the file lacks.
    pub absent: Vec<&'static str>,
    /// The lines that begin with the marker of a value.
    pub leading: Vec<usize>,
    /// The markers that Markdown takes as code, perhaps by accident, and the figures in diagrams.
    pub skipped: Vec<MarkerProblem>,
    pub false_claims: Vec<MarkerProblem>,
    /// The figures that an author has put between new markers, and that their formulas contradict.
    pub wrong_figures: Vec<MarkerProblem>,
    pub has_claims: bool,
    /// Whether braces of the author have become markers.
    pub has_new_markers: bool,
}

#[derive(Debug, Clone, serde::Serialize)]
pub(crate) struct ChangedBlock {
    pub name: String,
    pub line: usize,
    /// Whether the old text is not the one that was exported.
    pub edited: bool,
    pub old: String,
    pub new: String,
}

/// Like [`update`], for a file in which an author may have written figures and claims.
pub(in crate::documents::export) fn update_authored(
    text: &str,
    contents: &Contents<'_>,
) -> Result<Update, Vec<MarkerProblem>> {
    let w = contents.page.system();
    let live::Marked { text: marked, skipped, mut problems } = live::marked(text, w.written().has_live_text());
    let false_claims = live::false_claims(w, &marked, &mut problems);
    match update(&marked, contents) {
        Ok(mut update) if problems.is_empty() => {
            update.skipped.extend(skipped);
            for claim in find(&marked, head_length(&marked)).iter().filter(|marker| marker.is_claim()) {
                update.has_claims = true;
                let place = Place::new(&marked, claim, claim);
                if place.is_leading && place.form == Form::Inline && !claim.is_mdx() {
                    update.leading.push(claim.line);
                }
            }
            Ok(Update { false_claims, has_new_markers: marked != text, ..update })
        }
        updated => {
            problems.extend(updated.err().into_iter().flatten());
            problems.sort_by_key(|problem| problem.line);
            Err(problems)
        }
    }
}

pub(super) fn update(text: &str, contents: &Contents<'_>) -> Result<Update, Vec<MarkerProblem>> {
    let (mut out, mut problems, mut copied) = (Update::default(), Vec::new(), 0);
    let all = pairs(text, &mut problems);
    for (open, close) in &all {
        let place = Place::new(text, open, close);
        let between = &text[open.bytes.end..close.bytes.start];
        let old = place.content(between);
        let is_new = close.argument.is_empty() && place.form == Form::Inline;
        let figure = if is_new && open.is_figure() { typed::Figure::read(&old) } else { None };
        let with_unit = figure.as_ref().and_then(|own| own.with_its_unit(contents.page.system(), open.argument));
        let argument = with_unit.as_deref().unwrap_or(open.argument);
        let new = match contents.of(argument, place.form) {
            Ok(new) if open.is_mdx() => without_expressions(&new),
            Ok(new) => new,
            Err(why) => {
                problems.push(MarkerProblem { line: open.line, text: why });
                continue;
            }
        };
        if place.is_leading && place.form == Form::Inline && !open.is_mdx() {
            out.leading.push(open.line);
        }
        let (old_sum, new_sum) = (checksum(&old), checksum(&new));
        out.text += &text[copied..open.bytes.start];
        out.text += &text[open.bytes.clone()].replacen(open.argument, argument, 1);
        if old_sum == new_sum {
            out.text += between;
        } else {
            out.text += &place.written(&new);
            if let Some(text) = figure.as_ref().and_then(|own| own.contradiction(contents.page.system(), argument)) {
                out.wrong_figures.push(MarkerProblem { line: open.line, text });
            }
            let is_placeholder = figure.is_some() || is_new && is_placeholder(&old);
            let edited = !old.is_empty() && !is_placeholder && !is_replaceable(&old, close.argument, &new);
            out.changed.push(ChangedBlock { name: open.argument.to_owned(), line: open.line, edited, old, new });
        }
        if close.argument == new_sum {
            out.text += &text[close.bytes.clone()];
        } else {
            out.text += &closing(close.comment, &new_sum);
        }
        copied = close.bytes.end;
    }
    if !problems.is_empty() {
        problems.sort_by_key(|problem| problem.line);
        return Err(problems);
    }
    out.text += &text[copied..];
    out.skipped = skipped(text);
    // A marker inside a block comes from a text of the brief, where it is always an example.
    out.skipped.retain(|marker| !all.iter().any(|(open, close)| (open.line..close.line).contains(&marker.line)));
    out.absent = contents.absent();
    Ok(out)
}

/// Whether a text between new markers in a sentence only holds the place of a value, such as `TBD` or `300 ms`.
fn is_placeholder(text: &str) -> bool {
    // Scripts without letter case may also have no spaces between their words.
    let uncased = text.chars().filter(|c| c.is_alphabetic() && !c.is_lowercase() && !c.is_uppercase()).count();
    let has_link = ["](", "][", "[^", "://"].iter().any(|sign| text.contains(sign));
    text.chars().count() <= PLACEHOLDER_CHARACTERS
        && text.split_whitespace().count().max(uncased) <= PLACEHOLDER_WORDS
        && !has_link
}

/// The surroundings of a pair of markers.
struct Place<'t> {
    form: Form,
    /// The start of each line, for a block in a list or a quote.
    indent: &'t str,
    line_end: &'static str,
    is_leading: bool,
}

impl<'t> Place<'t> {
    fn new(text: &'t str, open: &Marker<'_>, close: &Marker<'_>) -> Self {
        let indent = text[..open.bytes.start].rsplit(['\n', '\u{feff}']).next().unwrap_or_default();
        let after = text[close.bytes.end..].lines().next().unwrap_or_default();
        let is_leading = indent.chars().all(|c| " \t>".contains(c));
        let form = if is_leading && after.trim().is_empty() { Form::Block } else { Form::Inline };
        let first_line = text[open.bytes.end..].split_once('\n').or(text.split_once('\n'));
        let line_end = if first_line.is_some_and(|(line, _)| line.ends_with('\r')) { "\r\n" } else { "\n" };
        Self { form, indent, line_end, is_leading: begins_line(text, open.bytes.start) }
    }

    fn content(&self, between: &str) -> String {
        let mut content = String::new();
        for (index, line) in between.lines().enumerate() {
            let bare = match self.form {
                // Right behind the marker, `>` means "more than", and starts no quote.
                Form::Inline if index == 0 && line.trim_start().starts_with('>') => {
                    content.push('\\');
                    Some(line.trim_start())
                }
                Form::Block => line.strip_prefix(self.indent).or(line.strip_prefix(self.indent.trim_end())),
                Form::Inline => Some(line.trim_start_matches([' ', '\t', '>'])),
            };
            content.extend([bare.unwrap_or(line), "\n"]);
        }
        content.trim().to_owned()
    }

    fn written(&self, content: &str) -> String {
        if self.form == Form::Inline {
            return content.to_owned();
        }
        let mut out = self.line_end.to_owned();
        // Without the empty lines, a table or a list would take the closing marker as its last row.
        for line in format!("\n{content}\n\n").lines().filter(|_| !content.is_empty()) {
            out.extend([if line.is_empty() { self.indent.trim_end() } else { self.indent }, line, self.line_end]);
        }
        out + self.indent
    }
}

/// MDX reads `{` and `<` outside code as the start of a program.
fn without_expressions(markdown: &str) -> String {
    let (code, mut out) = (code_ranges(markdown), String::new());
    for (at, c) in markdown.char_indices() {
        if matches!(c, '{' | '<') && !is_within(&code, at) && !out.ends_with('\\') {
            out.push('\\');
        }
        out.push(c);
    }
    out
}
