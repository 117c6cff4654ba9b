//! The plain text of the assessment as Markdown: names become code, numbers get their spaces and commas, and all else is
//! escaped. Text between backticks is code, and text between quotation marks is only escaped.

use crate::collect::CollectVec;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::rules::{Fix, Touches};
use crate::model::brief::escape::{code, markdown};
use crate::model::brief::field_at;
use crate::model::brief::field_names::fields_in_words;
use crate::model::system::System;
use crate::text::number::thousands;

/// After these, the name of a part is an ordinary noun: "the cache", "all orders".
const DETERMINERS: &[&str] = &[
    "the",
    "a",
    "an",
    "another",
    "its",
    "their",
    "each",
    "every",
    "all",
    "any",
    "no",
    "one",
    "two",
    "these",
    "this",
    "more",
    "other",
    "acknowledged",
    "unfinished",
    "waiting",
    "failed",
    "old",
    "new",
    "second",
    "which",
];

/// Likely names of calls that the assessment also uses as words: "store the key", "read from the leader".
const COMMON_WORDS: &[&str] = &[
    "backup", "cache", "call", "check", "commit", "data", "load", "log", "process", "queue", "read", "search", "send",
    "set", "store", "write",
];

/// These need no article, so that their place in a sentence tells nothing.
const COMMON_PLURALS: &[&str] = &["messages", "reads", "requests", "writes"];

/// Whether a common word stands where the name of a call does not.
fn is_ordinary(before: &str, word: &str, after: Option<&str>) -> bool {
    const BEFORE_NAMES: &[&str] = &["of", "at", "on", "over", "to", "for", "by", "let", "Does"];
    const AFTER_NAMES: &[&str] = &["has", "have", "is", "are", "can", "already", "retries", "waits"];
    match after.filter(|_| word.ends_with(char::is_alphabetic)) {
        Some(after) if DETERMINERS.contains(&after) || after == "it" => true,
        _ if BEFORE_NAMES.contains(&before) => false,
        _ if !matches!(before, "" | "and" | "or" | "but") && !before.ends_with([',', ';', ':']) => {
            !word.starts_with('(')
        }
        Some(after) => !AFTER_NAMES.contains(&after) && after != "and",
        None => false,
    }
}

pub(crate) fn typeset(w: &System<'_>, text: &str) -> String {
    let (mut pieces, mut rest) = (Vec::new(), text);
    while let Some((before, sign, inner, after)) = span(rest) {
        pieces.extend([words(w, before), if sign == '`' { code(inner) } else { escaped(&format!("\"{inner}\"")) }]);
        rest = after;
    }
    pieces.push(words(w, rest));
    let text = pieces.concat();
    // Only the start of the text can open a list or a heading.
    let is_list = text
        .split_once(['.', ')'])
        .is_some_and(|(number, rest)| number.parse::<u32>().is_ok() && rest.starts_with(' '));
    if is_list || text.starts_with(['#', '+', '-', '>']) { markdown(&text) } else { text }
}

/// As a cell or the start of a sentence.
pub(crate) fn capitalised(w: &System<'_>, text: &str) -> String {
    let text = typeset(w, text);
    let is_percentile = text.strip_prefix('p').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    if is_percentile { text } else { crate::text::capital(&text) }
}

/// With a full stop, unless it is empty or has its own mark.
pub(crate) fn sentence(w: &System<'_>, text: &str) -> String {
    let text = capitalised(w, text.trim_end());
    if text.is_empty() || text.trim_end_matches('"').ends_with(['.', '?', '!']) { text } else { text + "." }
}

/// The same for a terminal, without the marks of Markdown.
pub(crate) fn plain_sentence(w: &System<'_>, text: &str) -> String {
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

/// The same in front of a list of steps, which it does not repeat.
pub(crate) fn consequence_before(w: &System<'_>, risk: &Risk, steps: &[String]) -> String {
    let harm = &risk.consequence(w);
    let harm = harm.strip_suffix(&format!(": {}", steps.join("; "))).unwrap_or(harm);
    let more = risk.elsewhere(w).map(|others| format!(" {}", sentence(w, &others)));
    let further = risk.further_harms(w).into_iter().take(2).collect_vec();
    let further =
        (!further.is_empty()).then(|| format!(" {}", sentence(w, &format!("also, {}", further.join(", and ")))));
    (sentence(w, harm) + &more.unwrap_or_default() + &further.unwrap_or_default()).trim_start().to_owned()
}

/// A fix with its price. That it waits for a fact matters only for an edit of the brief.
pub(crate) fn fix_in_full(w: &System<'_>, fix: &Fix) -> String {
    typeset(w, &if fix.touches == Touches::Promise { fix.says() } else { fix.text.clone() })
}

/// A fix without its price, which follows a semicolon, and without the bounds of its search.
pub(crate) fn task(w: &System<'_>, fix: &Fix) -> String {
    let task = fix.text.split("; ").next().unwrap_or_default();
    typeset(w, task.split(" (checked with").next().unwrap_or(task))
}

/// The first span between two backticks or two quotation marks: the text before it, its sign, its content and the rest.
fn span(text: &str) -> Option<(&str, char, &str, &str)> {
    text.char_indices().filter(|(_, c)| matches!(c, '`' | '"')).find_map(|(at, sign)| {
        let (inner, after) = text[at + 1..].split_once(sign).filter(|(inner, _)| !inner.trim().is_empty())?;
        Some((&text[..at], sign, inner, after))
    })
}

/// Escapes a text that does not start a line, and keeps the spaces at its ends.
fn escaped(text: &str) -> String {
    let guarded = markdown(&format!("x{text}."));
    let inner = &guarded[1..guarded.len() - 1];
    // The guard is no letter of the text.
    inner.strip_prefix('_').map_or_else(|| inner.to_owned(), |rest| format!("\\_{rest}"))
}

fn words(w: &System<'_>, text: &str) -> String {
    let (mut out, mut before, mut follows_name) = (Vec::new(), "", false);
    let mut all = text.split(' ').peekable();
    while let Some(word) = all.next() {
        let bare = word.trim_start_matches('(').trim_end_matches([',', ';', ':', '.', '?', ')']);
        let (start, end) = word.split_once(bare).filter(|_| !bare.is_empty()).unwrap_or((word, ""));
        let is_noun = DETERMINERS.contains(&&*before.to_lowercase()) || before.ends_with(|c: char| c.is_ascii_digit());
        let is_common = COMMON_PLURALS.contains(&bare)
            || COMMON_WORDS.contains(&bare) && is_ordinary(before, word, all.peek().copied());
        // A region may be named like an article.
        let is_word = DETERMINERS.contains(&bare) && !matches!(before, "region" | "zone")
            || is_common && w.call(bare).is_some() && w.written().as_filed().callee(bare).is_none();
        let name = name(w, bare)
            .filter(|_| !is_word)
            .filter(|_| !is_noun || follows_name || !bare.chars().all(char::is_alphabetic));
        let is_label = matches!(before, "of" | "for" | "workload")
            && w.stated().workload().len() > 1
            && w.workload(bare).is_some()
            || before == "phase" && w.written().phase.contains_key(bare);
        let name = name.or_else(|| is_label.then(|| code(bare)));
        let is_arrow = follows_name && matches!(word, ">" | "->");
        follows_name = name.is_some();
        out.push(match name.or_else(|| quantity(bare)) {
            _ if is_arrow => "→".to_owned(),
            Some(shown) => format!("{}{shown}{}", escaped(start), escaped(end)),
            None => escaped(word),
        });
        before = word;
    }
    out.join(" ")
}

/// A part, a place or an operation as code, a call by its ends, and a field in words.
fn name(w: &System<'_>, word: &str) -> Option<String> {
    // The file also has the parts that a change removes.
    let (brief, first) = (w.written().as_filed(), word.split(['.', '/']).next()?);
    let is_part = brief.service.contains_key(word)
        || brief.queue.contains_key(word)
        || brief.cache.contains_key(word)
        || brief.lock.contains_key(word)
        || brief.flow.contains_key(word)
        || brief.transaction.contains_key(word)
        || brief.dataset.contains_key(first)
        || brief.region.contains_key(first);
    if is_part {
        return Some(code(word));
    }
    if let Some(call) = w.call(word) {
        let to = call.broker().map(|queue| *queue.id).or(call.callee().map(|callee| *callee.id))?;
        return Some(format!("{} → {}", code(call.caller()?.id), code(&to)));
    }
    let (_, rest) = word.split_once('.').filter(|_| field_at(word).is_some())?;
    Some(if w.written().has(word) && !rest.contains('.') {
        name(w, rest).unwrap_or_else(|| code(rest))
    } else {
        words(w, &fields_in_words([word]))
    })
}

/// "1500ms" as "1,500 ms", and "20000/s" as "20,000/s".
fn quantity(word: &str) -> Option<String> {
    let (number, unit) = word.split_at(word.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(word.len()));
    let value: f64 = number.parse().ok()?;
    let number = if value >= 1e3 { thousands(value) } else { number.to_owned() };
    Some(match unit {
        "" | "/s" | "/min" | "/h" | "/d" => number + unit,
        "h" if value >= 72.0 && value % 24.0 == 0.0 => format!("{} days", value / 24.0),
        "ms" | "s" | "min" | "h" => format!("{number} {unit}"),
        "d" => crate::text::count(number, "day"),
        _ => return None,
    })
}
