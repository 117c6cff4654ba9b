//! Keeps the comments of a brief through any change of its text.
//!
//! It compares the texts before and after, so it does not depend on how an edit was made. A comment follows its field.
//! If the field is gone, it stays at its place together with the former line, so that it is not read as a comment on
//! the next one.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;

use toml_edit::Key;
use toml_parser::Source;
use toml_parser::lexer::TokenKind;

use super::{Brief, Value};
use crate::collect::CollectVec;

/// Introduces a line that is no longer stated.
const FORMER: &str = "# was: ";

/// A header, or a key with its value.
#[derive(Default)]
struct Statement {
    /// The full path, in which a row of a `[[table]]` has its index.
    path: String,
    /// The path of the header above it, or its own.
    table: String,
    /// Its whole lines, without the comments above.
    lines: Range<usize>,
    /// The comments above, inside and behind it.
    comments: Vec<Range<usize>>,
}

/// `new` with the comments of `old` that it lacks. `moved` gives the path that a path of `old` has now.
pub(super) fn restore(old: &str, mut new: String, moved: &dyn Fn(&str) -> String) -> String {
    if !old.contains('#') || texts(old).eq(texts(&new)) {
        return new;
    }
    if !new.is_empty() && !new.ends_with('\n') {
        new.push('\n');
    }
    let (mut before, after) = (statements(old), statements(&new));
    for statement in &mut before {
        (statement.path, statement.table) = (moved(&statement.path), moved(&statement.table));
    }
    retain_lost(&mut before, old, &after, &new);
    let by_path: HashMap<&str, &Statement> = after.iter().map(|one| (one.path.as_str(), one)).collect();
    let table_ends: HashMap<&str, usize> = after.iter().map(|one| (one.table.as_str(), one.lines.end)).collect();
    let mut insertions: BTreeMap<usize, String> = BTreeMap::new();
    let mut previous: Option<&Statement> = None;
    for statement in &before {
        let same = by_path.get(statement.path.as_str()).copied();
        if !statement.comments.is_empty() {
            // After a removal, the index of a row names another row.
            let successor = same.or_else(|| successor(statement, &after)).filter(|_| !statement.path.contains('['));
            let (offset, gap) = match (successor, previous) {
                (Some(successor), _) => (successor.lines.start, ""),
                (None, Some(previous)) if previous.table == statement.table => (previous.lines.end, ""),
                (None, Some(previous)) => (table_ends[previous.table.as_str()], "\n"),
                (None, None) => (0, ""),
            };
            let lines = insertions.entry(offset).or_insert_with(|| gap.to_owned());
            write_comments(statement, old, successor.is_some(), lines);
        }
        previous = same.or(previous);
    }
    for (offset, lines) in insertions.iter().rev() {
        new.insert_str(*offset, lines);
    }
    new
}

/// Writes an entity of `former` as a comment, behind the entities of its kind that `text` still has.
pub(crate) fn add_former(text: &mut String, former: &Brief, kind: &str, id: &str) {
    let Some(Value::Table(fields)) = former.get(&format!("{kind}.{id}")) else { return };
    let mut comment = format!("\n{FORMER}[{kind}.{id}]\n");
    for (field, value) in &fields {
        for line in format!("{field} = {value}").lines() {
            comment.extend([FORMER, line, "\n"]);
        }
    }
    let last = statements(text).into_iter().rfind(|statement| statement.path.split('.').next() == Some(kind));
    text.insert_str(last.map_or(text.len(), |statement| statement.lines.end), &comment);
}

fn texts(text: &str) -> impl Iterator<Item = &str> {
    let comments = Source::new(text).lex().filter(|token| token.kind() == TokenKind::Comment);
    comments.map(|token| &text[token.span().start()..token.span().end()])
}

/// The statements of valid TOML. An empty one at the end holds the last comments of the file.
fn statements(text: &str) -> Vec<Statement> {
    let (mut all, mut next) = (Vec::new(), Statement::default());
    let (mut table, mut rows) = (String::new(), HashMap::<String, usize>::new());
    let mut depth = 0_usize;
    for token in Source::new(text).lex() {
        let span = token.span().start()..token.span().end();
        let head = &text[next.lines.start..span.start];
        match token.kind() {
            TokenKind::Comment => next.comments.push(span),
            TokenKind::LeftSquareBracket | TokenKind::LeftCurlyBracket => depth += 1,
            TokenKind::RightSquareBracket | TokenKind::RightCurlyBracket => {
                if next.path.is_empty() {
                    table = path_of(head.trim_start().trim_start_matches('['));
                    if depth == 2 {
                        let count = rows.entry(table.clone()).or_default();
                        table = format!("{table}[{count}]");
                        *count += 1;
                    }
                    next.path.clone_from(&table);
                }
                depth = depth.saturating_sub(1);
            }
            TokenKind::Equals if depth == 0 && table.is_empty() => next.path = path_of(head),
            TokenKind::Equals if depth == 0 => next.path = format!("{table}.{}", path_of(head)),
            TokenKind::Newline | TokenKind::Eof if depth == 0 => {
                if !next.path.is_empty() {
                    (next.lines.end, next.table) = (span.end, table.clone());
                    all.push(std::mem::take(&mut next));
                }
                next.lines = span.end..span.end;
            }
            _ => {}
        }
    }
    all.push(Statement { table, ..next });
    all
}

/// A dotted key without its quotes and spaces.
fn path_of(key: &str) -> String {
    Key::parse(key.trim()).unwrap_or_default().iter().map(Key::get).collect_vec().join(".")
}

/// Leaves in `before` only the comments that `after` lacks.
fn retain_lost(before: &mut [Statement], old: &str, after: &[Statement], new: &str) {
    let mut owners: HashMap<&str, Vec<&str>> = HashMap::new();
    for statement in after {
        for comment in &statement.comments {
            owners.entry(&new[comment.clone()]).or_default().push(&statement.path);
        }
    }
    // Of several equal comments, those that are still at their field are matched first.
    for anywhere in [false, true] {
        for Statement { path, comments, .. } in before.iter_mut() {
            comments.retain(|comment| {
                let Some(paths) = owners.get_mut(&old[comment.clone()]) else { return true };
                let Some(found) = paths.iter().position(|owner| anywhere || owner == path) else { return true };
                paths.remove(found);
                false
            });
        }
    }
}

/// The first statement below the path of another, which now states that value in parts.
fn successor<'s>(statement: &Statement, after: &'s [Statement]) -> Option<&'s Statement> {
    let prefix = format!("{}.", statement.path);
    after.iter().find(|one| one.path.starts_with(&prefix))
}

fn write_comments(statement: &Statement, old: &str, is_stated: bool, out: &mut String) {
    let (above, beside): (Vec<_>, Vec<_>) =
        statement.comments.iter().cloned().partition(|comment| comment.start < statement.lines.start);
    for comment in above {
        out.extend([&old[comment], "\n"]);
    }
    let first_line = old[statement.lines.clone()].lines().next().unwrap_or_default();
    let first_end = statement.lines.start + first_line.len();
    if !is_stated && beside.first().is_none_or(|comment| comment.start > first_end) {
        out.extend([FORMER, first_line.trim(), "\n"]);
    }
    for comment in beside {
        let code = old[..comment.start].rsplit('\n').next().unwrap_or_default().trim();
        // Below the first line, a comment is about one element of the value.
        if !code.is_empty() && (!is_stated || comment.start > first_end) {
            out.extend([FORMER, code, " "]);
        }
        out.extend([&old[comment], "\n"]);
    }
}
