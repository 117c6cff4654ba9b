//! Splits a formula into numbers, names and signs.

use std::ops::Range;

use crate::literal::{begins_literal, literal};
use crate::mistake::{Mistake, quoted};
use crate::quantity::{Operator, Quantity};

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Kind {
    Number(Quantity),
    Word,
    Operator(Operator),
    Open,
    Close,
    Comma,
    AtMost,
    AtLeast,
    End,
}

#[derive(Debug, Clone)]
pub(crate) struct Token {
    pub kind: Kind,
    pub span: Range<usize>,
}

/// The tokens behind the first `start` bytes; the last one is [`Kind::End`].
pub(crate) fn tokens(text: &str, start: usize) -> Result<Vec<Token>, Mistake> {
    let mut all = Vec::<Token>::new();
    let mut at = start;
    loop {
        at = text.len() - text[at..].trim_start().len();
        let rest = &text[at..];
        let Some(first) = rest.chars().next() else {
            all.push(Token { kind: Kind::End, span: at..at });
            return Ok(all);
        };
        let follows_operand =
            matches!(all.last().map(|last| &last.kind), Some(Kind::Number(_) | Kind::Word | Kind::Close));
        let is_times = matches!(first, 'x' | 'X') && follows_operand && !rest[1..].starts_with(char::is_alphabetic);
        let (kind, end) = if is_times {
            (Kind::Operator(Operator::Multiply), at + 1)
        } else if begins_literal(rest) && !names_a_part(rest) {
            let (quantity, end) = literal(text, at)?;
            (Kind::Number(quantity), end)
        } else if is_of_name(first) {
            (Kind::Word, at + name_length(rest))
        } else {
            let (kind, length) = sign(rest, first, at)?;
            (kind, at + length)
        };
        all.push(Token { kind, span: at..end });
        at = end;
    }
}

fn sign(rest: &str, first: char, at: usize) -> Result<(Kind, usize), Mistake> {
    for (written, kind) in [("<=", Kind::AtMost), (">=", Kind::AtLeast), ("**", Kind::Operator(Operator::Power))] {
        if rest.starts_with(written) {
            return Ok((kind, written.len()));
        }
    }
    let kind = match first {
        '+' => Kind::Operator(Operator::Add),
        '-' | '−' | '–' => Kind::Operator(Operator::Subtract),
        '*' | '×' | '·' | '⋅' | '∗' | '✕' => Kind::Operator(Operator::Multiply),
        '/' | '÷' | '∕' => Kind::Operator(Operator::Divide),
        '^' => Kind::Operator(Operator::Power),
        '(' => Kind::Open,
        ')' => Kind::Close,
        ',' | ';' => Kind::Comma,
        '≤' | '⩽' | '≦' => Kind::AtMost,
        '≥' | '⩾' | '≧' => Kind::AtLeast,
        '<' | '>' | '=' => {
            let mistake = Mistake::new(at, format!("`{first}`"), "`<=` or `>=`");
            return Err(mistake.help("a test is `NEED <= LIMIT`"));
        }
        _ => {
            let found = quoted(&rest[..first.len_utf8()]);
            return Err(Mistake::new(at, found, "a number, a name, or one of `+ - x / ^ ( )`"));
        }
    };
    Ok((kind, first.len_utf8()))
}

pub(crate) fn is_of_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// The name of a part can begin with a digit, as in `3ds.instances`.
fn names_a_part(rest: &str) -> bool {
    let behind = rest.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '-');
    behind.strip_prefix('.').is_some_and(|field| field.starts_with(char::is_alphabetic))
}

/// Hyphens and dots belong to a name if more of it follows, and so does an index such as `[0]`.
fn name_length(rest: &str) -> usize {
    let mut behind = rest;
    loop {
        behind = behind.trim_start_matches(is_of_name);
        if let Some(index) = behind.strip_prefix('[')
            && let Some(next) = index.trim_start_matches(|c: char| c.is_ascii_digit()).strip_prefix(']')
        {
            behind = next;
        }
        let next = behind.trim_start_matches('-');
        let next = next.strip_prefix('.').unwrap_or(next);
        if next.len() == behind.len() || !next.starts_with(is_of_name) {
            return rest.len() - behind.len();
        }
        behind = next;
    }
}
