//! The phrases of the assessment as Markdown: names become code, numbers get their spaces and commas, and all else is
//! escaped. Text between backticks is code. Text between quotation marks and words of the author are only escaped.

use std::fmt::Display;

use crate::collect::CollectVec;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::verdict::Readiness;
use crate::evaluation::rules::{Fix, Touches};
use crate::model::brief::escape::{code, markdown};
use crate::model::brief::field_names::fields_in_words;
use crate::model::system::System;
use crate::text::number::thousands;
use crate::text::{Mark, NamedIn, Phrase, phrase};

pub(crate) fn typeset(w: &System<'_>, phrase: impl Display) -> String {
    let phrase = Phrase::of(phrase);
    let mut text = String::new();
    let signs = signs_of(&phrase);
    let mut start = 0;
    while let Some(span) = Span::first(&signs[start..]) {
        text += &words(w, &phrase.part(start..start + span.opens));
        let inner = &phrase[start + span.opens + 1..start + span.closes];
        text += &if span.sign == '`' { code(inner) } else { escaped(&format!("\"{inner}\"")) };
        start += span.closes + 1;
    }
    text += &words(w, &phrase.part(start..phrase.len()));
    // Only the start of the text can open a list or a heading.
    let is_list = text
        .split_once(['.', ')'])
        .is_some_and(|(number, rest)| number.parse::<u32>().is_ok() && rest.starts_with(' '));
    if is_list || text.starts_with(['#', '+', '-', '>']) { markdown(&text) } else { text }
}

/// The text of a phrase in which no name and no word of the author can open or close a span.
fn signs_of(phrase: &Phrase) -> String {
    let mut text = String::with_capacity(phrase.len());
    for (piece, mark) in phrase.pieces() {
        match mark {
            Some(Mark::Name | Mark::Call | Mark::Authored) => text += &piece.replace(['`', '"'], "'"),
            _ => text += piece,
        }
    }
    text
}

/// One line of the author: text between backticks is code, and all else is escaped.
pub(crate) fn authored(text: &str) -> String {
    let pieces = text.split('`').collect_vec();
    let is_paired = pieces.len() % 2 == 1 && pieces.iter().skip(1).step_by(2).all(|inner| !inner.trim().is_empty());
    let is_apart = pieces.len() < 3 || pieces[1..pieces.len() - 1].iter().all(|piece| !piece.is_empty());
    if pieces.len() == 1 || !is_paired || !is_apart {
        return markdown(text);
    }
    let mut out = String::new();
    for (place, piece) in pieces.iter().enumerate() {
        out += &match place {
            0 => markdown(piece) + &piece[piece.trim_end().len()..],
            _ if place % 2 == 1 => code(piece),
            _ => escaped(piece),
        };
    }
    out
}

/// As a cell or the start of a sentence.
pub(crate) fn capitalised(w: &System<'_>, text: impl Display) -> String {
    let phrase = Phrase::of(text);
    let text = typeset(w, &phrase);
    let is_percentile = text.strip_prefix('p').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    if is_percentile || phrase.starts_with_placeholder() { text } else { crate::text::capital(&text) }
}

/// With a full stop, unless it is empty or has its own mark.
pub(crate) fn sentence(w: &System<'_>, text: impl Display) -> String {
    let text = Phrase::of(text);
    let text = capitalised(w, text.part(0..text.trim_end().len()));
    if text.is_empty() || text.trim_end_matches('"').ends_with(['.', '?', '!']) { text } else { text + "." }
}

/// `has_risks` says that the author has listed some.
pub(crate) fn verdict_in_words(readiness: Readiness, has_risks: bool) -> String {
    let further = if has_risks { "further " } else { "" };
    match readiness {
        Readiness::Undecided { risks, has_error } => {
            let need = crate::text::agree(risks, "risk needs", "risks need");
            let need = format!("{} {need} a decision.", super::prose::count(risks as u64));
            if has_error { format!("Not ready: {need}") } else { crate::text::capital(&need) }
        }
        Readiness::Decided => "Each risk has a decision.".to_owned(),
        Readiness::NotDescribed => "No system is described yet.".to_owned(),
        Readiness::Sound => format!("Ready for approval: no {further}risk was found in the stated values."),
        Readiness::NoRiskFound => format!("No {further}risk was found in the stated values."),
    }
}

/// A sentence for a terminal, without the marks of Markdown.
pub(crate) fn plain_sentence(w: &System<'_>, text: impl Display) -> String {
    let (marked, mut plain) = (sentence(w, text), String::new());
    let mut letters = marked.chars();
    while let Some(letter) = letters.next() {
        plain.extend(if letter == '\\' { letters.next() } else { (letter != '`').then_some(letter) });
    }
    plain
}

/// Plain text whose numbers have their spaces and commas.
pub(crate) fn spaced(text: &str) -> String {
    let word = |word: &str| {
        let bare = word.trim_start_matches('(').trim_end_matches([',', ';', ':', '.', ')']);
        quantity(bare).map_or_else(|| word.to_owned(), |shown| word.replacen(bare, &shown, 1))
    };
    text.split(' ').map(word).collect_vec().join(" ")
}

/// The harm and the arithmetic of a risk, without its headline.
pub(crate) fn consequence(w: &System<'_>, risk: &Risk) -> String {
    consequence_before(w, risk, &[])
}

/// The most findings of other rules that one risk spells out.
const FURTHER_HARMS: usize = 4;

/// The same in front of a list of steps, which it does not repeat.
pub(crate) fn consequence_before(w: &System<'_>, risk: &Risk, steps: &[Phrase]) -> String {
    let harm = risk.consequence(w);
    let mut sentences = vec![sentence(w, if steps.is_empty() { harm } else { harm.without_details() })];
    sentences.extend(risk.elsewhere(w).map(|others| sentence(w, &others)));
    let further = risk.further_harms(w);
    for harm in further.iter().take(FURTHER_HARMS) {
        sentences.push(sentence(w, phrase!("also, {harm}")));
    }
    if further.len() > FURTHER_HARMS {
        let others = crate::text::count((further.len() - FURTHER_HARMS) as u64, "further finding");
        sentences.push(sentence(w, phrase!("the fix also removes {others}, which the record lists")));
    }
    sentences.join(" ").trim_start().to_owned()
}

/// A fix with its price. That it waits for a fact matters only for an edit of the brief.
pub(crate) fn fix_in_full(w: &System<'_>, risk: &Risk, fix: &Fix) -> String {
    let mut words = risk.words_of(fix);
    if let Some(effort) = fix.effort() {
        words.action = effort.added_to(&words.action);
    }
    let kind = if fix.touches == Touches::Promise { fix.touches.says() } else { "" };
    typeset(w, &(words.in_full() + kind))
}

/// A fix without its price.
pub(crate) fn task(w: &System<'_>, risk: &Risk, fix: &Fix) -> String {
    typeset(w, &risk.words_of(fix).action)
}

/// A text between two backticks or two quotation marks, with the positions of both.
struct Span {
    sign: char,
    opens: usize,
    closes: usize,
}

impl Span {
    fn first(text: &str) -> Option<Self> {
        for (opens, sign) in text.char_indices().filter(|(_, c)| matches!(c, '`' | '"')) {
            if let Some((inner, _)) = text[opens + 1..].split_once(sign)
                && !inner.trim().is_empty()
            {
                return Some(Self { sign, opens, closes: opens + 1 + inner.len() });
            }
        }
        None
    }
}

/// Escapes a text that does not start a line, and keeps the spaces at its ends.
fn escaped(text: &str) -> String {
    let guarded = markdown(&format!("x{text}."));
    let inner = &guarded[1..guarded.len() - 1];
    // The guard is no letter of the text.
    inner.strip_prefix('_').map_or_else(|| inner.to_owned(), |rest| format!("\\_{rest}"))
}

fn words(w: &System<'_>, phrase: &Phrase) -> String {
    let mut out = String::new();
    let mut follows_name = false;
    for (text, mark) in phrase.pieces() {
        out += &match mark {
            Some(Mark::Name) => code(text),
            Some(Mark::Call) => call(w, text),
            Some(Mark::Path) => path(w, text),
            None if follows_name && matches!(text, " > " | " -> ") => " → ".to_owned(),
            Some(Mark::Placeholder | Mark::Authored) => escaped(text),
            Some(Mark::Detail) | None => escaped(&spaced(text)),
        };
        follows_name = matches!(mark, Some(Mark::Name | Mark::Call));
    }
    out
}

/// A call by its ends. One that a change removes has only its name.
fn call(w: &System<'_>, name: &str) -> String {
    if let Some(call) = w.call(name)
        && let Some(from) = call.caller()
        && let Some(to) = call.broker().map(|queue| *queue.id).or(call.callee().map(|callee| *callee.id))
    {
        return format!("{} → {}", code(from.id), code(&to));
    }
    code(name)
}

/// An entity by its name, and a field in words.
fn path(w: &System<'_>, path: &str) -> String {
    match path.split_once('.') {
        Some((table, id)) if w.written().has(path) && !id.contains('.') => words(w, &Phrase::of(NamedIn(table, id))),
        _ => words(w, &fields_in_words([path])),
    }
}

/// "1500ms" as "1,500 ms", and "20000/s" as "20,000/s".
fn quantity(word: &str) -> Option<String> {
    let (number, unit) = word.split_at(word.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(word.len()));
    let value: f64 = number.parse().ok()?;
    let number = if value >= 1e3 { thousands(value) } else { number.to_owned() };
    Some(match unit {
        "" | "/s" | "/min" | "/h" | "/d" => number + unit,
        "h" if value >= 72.0 && value % 24.0 == 0.0 => format!("{} days", value / 24.0),
        "us" | "ms" | "s" | "min" | "h" => format!("{number} {unit}"),
        "d" => crate::text::count(number, "day"),
        _ => return None,
    })
}
