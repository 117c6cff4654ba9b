//! The names in a line of parts or in a list. Whatever is neither a name nor a separator is refused.

use std::fmt::Write as _;

use unicode_width::UnicodeWidthChar;

use super::kinds::{self, Kind, guess};
use crate::collect::CollectVec;
use crate::model::brief::catalogue::named_in;
use crate::model::brief::catalogue::stack::Component;
use crate::model::brief::{Error, is_id, to_id};

/// Words that relate two things, and so are no part of one name: `postgres not rds`, `api via http`.
const RELATIONS: [&str; 13] = [
    "async",
    "except",
    "instead",
    "maybe",
    "no",
    "not",
    "optional",
    "optionally",
    "or",
    "then",
    "through",
    "via",
    "without",
];

/// One name of a text, with the attempts behind it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Name {
    pub id: String,
    pub attempts: Option<i64>,
    /// Written in brackets: `[catalog]` is a dataset, whatever its name.
    pub data: bool,
    /// The kind that is written behind it.
    pub(crate) kind: Option<Kind>,
    /// The framework or other component that is written behind it.
    pub(crate) built_with: Option<String>,
}

impl Name {
    /// For a reader that would drop what it is built with.
    pub(crate) fn refuse_stack(&self) -> Result<(), Error> {
        match &self.built_with {
            Some(word) => Err(Error::malformed(format!("{}:{word}", self.id), kinds::EXPECTED)),
            None => Ok(()),
        }
    }
}

/// The names of a text: paths, each a list of steps between arrows, each a list of names. Empty entries are left out.
pub fn names(text: &str) -> Result<Vec<Vec<Vec<Name>>>, Error> {
    let mut text = on_one_line(text).replace(['，', '、'], ",").replace('；', ";");
    for arrow in ["--->", "-->", "->", "==>", "=>", "→", "⇒", "⟶", "➔", "➜"] {
        text = text.replace(arrow, ">");
    }
    let mut paths = Vec::new();
    let mut spelt: Vec<(String, String)> = Vec::new();
    for path in text.split(';') {
        let mut steps: Vec<Vec<Name>> = Vec::new();
        for step in path.split('>') {
            let mut names = Vec::new();
            for typed in listed(step) {
                let name = name(&typed)?;
                // Two words of another script can sound alike.
                let letters: String = typed.to_lowercase().chars().filter(|c| !c.is_ascii()).collect();
                if !letters.is_empty() {
                    if spelt.iter().any(|(id, other)| *id == name.id && *other != letters) {
                        return Err(Error::malformed(
                            typed,
                            format!("another name is `{}` in Latin letters, too", name.id),
                        ));
                    }
                    spelt.push((name.id.clone(), letters));
                }
                names.push(name);
            }
            if !names.is_empty() {
                steps.push(names);
            }
        }
        if !steps.is_empty() {
            paths.push(steps);
        }
    }
    Ok(paths)
}

/// Several lines as one, with `;` between them. An arrow or a comma at the break continues the line.
pub(crate) fn on_one_line(text: &str) -> String {
    if !text.contains(['\n', '\r']) {
        return text.to_owned();
    }
    let mut out = String::new();
    for line in text.split(['\n', '\r']).map(str::trim) {
        let line = ["- ", "* ", "• "].iter().find_map(|bullet| line.strip_prefix(bullet)).unwrap_or(line);
        if line.is_empty() || is_frame_of_diagram(line) {
            continue;
        }
        let continues = out.ends_with(['>', '→', '⇒', ',', ';']) || line.starts_with(['-', '=', '>', '→', '⇒', ',']);
        if !out.is_empty() {
            out.push_str(if continues { " " } else { "; " });
        }
        out.push_str(line);
    }
    out
}

/// A code fence, or the first line of a Mermaid flowchart.
fn is_frame_of_diagram(line: &str) -> bool {
    let words = line.trim_end_matches(';').split_whitespace().collect_vec();
    line.starts_with("```") || matches!(words[..], ["flowchart" | "graph", "LR" | "RL" | "TD" | "TB" | "BT"])
}

/// A text with the stores in parentheses behind their service: `orders (postgres)` means `orders -> postgres`.
pub(super) fn unfolded(text: &str) -> String {
    let (mut out, mut uses, mut rest) = (String::new(), String::new(), text);
    while let Some((before, (inside, behind))) = rest.split_once('(').and_then(|(b, r)| Some((b, r.split_once(')')?))) {
        let user = before.rsplit([',', ';', '>', '&', '+', '→', '⇒', '\n']).next().unwrap_or_default().trim();
        let stores = listed(inside);
        out.push_str(before);
        let kind = |name: &str| guess(&to_id(&plain(name)));
        let is_service = !user.is_empty() && kind(user).takes_calls();
        if is_service && !stores.is_empty() && stores.iter().all(|store| kind(store) == Kind::Dataset) {
            let _ = write!(uses, ";{user} > {inside}");
        } else {
            let _ = write!(out, "({inside})");
        }
        rest = behind;
    }
    out + rest + &uses
}

/// The parts between commas and the word `and`.
fn listed(step: &str) -> Vec<String> {
    let mut out = Vec::new();
    for part in step.split([',', '&']).flat_map(split_at_plus) {
        let mut words: Vec<&str> = Vec::new();
        for word in part.split_whitespace() {
            if word.eq_ignore_ascii_case("and") {
                out.push(std::mem::take(&mut words).join(" "));
            } else {
                words.push(word);
            }
        }
        out.push(words.join(" "));
    }
    out.retain(|name| !name.is_empty());
    out
}

/// `a + b` lists two parts, but `api:django+uvicorn` two components of one part.
fn split_at_plus(text: &str) -> Vec<&str> {
    let (mut parts, mut start) = (Vec::new(), 0);
    for (at, _) in text.match_indices('+') {
        let (before, next) = (&text[start..at], text[at + 1..].split(['+', ' ']).next().unwrap_or_default());
        let is_misspelt = || Component::nearest(next).is_some_and(|known| strsim::osa_distance(known, next) <= 1);
        if !before.contains(':') || before.ends_with(' ') || Component::named(next).is_none() && !is_misspelt() {
            parts.push(before);
            start = at + 1;
        }
    }
    parts.push(&text[start..]);
    parts
}

/// `Order Service x3`: the id `order-service`, and 3 attempts.
fn name(text: &str) -> Result<Name, Error> {
    let (mut name, mut attempts) = (text, None);
    if let Some((before, last)) = text.rsplit_once(' ')
        && let Some(number) = attempts_in(last)
    {
        let number = number.parse::<i64>().ok().filter(|n| *n >= 1);
        attempts = Some(number.ok_or_else(|| Error::unexpected(last, "a number of attempts such as x3"))?);
        name = before.trim_end();
    }
    let (name, built_with) = kinds::split_component(name);
    let (name, written) = kinds::split(name)?;
    let written = written.or(built_with.and_then(kinds::of_component));
    let bare = name.strip_prefix('[').and_then(|n| n.strip_suffix(']'));
    let data = bare.is_some();
    let name = bare.unwrap_or(name);
    check_words(name)?;
    let id = if is_id(name) { name.to_owned() } else { to_id(&plain(name)) };
    if id.is_empty() {
        return Err(Error::Name { name: name.to_owned(), near: id });
    }
    let built_with = built_with.map(str::to_owned);
    Ok(Name { id, attempts, data, kind: written.or(data.then_some(Kind::Dataset)), built_with })
}

/// Refuses a name with anything that its id would hide: a label of an arrow, a remark, a count.
fn check_words(name: &str) -> Result<(), Error> {
    let refusal = |found: &str| Error::malformed(found, "no part of a name; leave out labels, remarks and counts");
    // The product may follow in brackets: `events (kafka)`.
    let mut own = name.to_owned();
    if let Some((before, inside)) = name.strip_suffix(')').and_then(|name| name.split_once('(')) {
        let is_product = |word: &str| named_in(word).is_some();
        if let Some(other) = inside.split_whitespace().find(|word| !is_product(word)) {
            return Err(refusal(other));
        }
        own = format!("{before} {inside}");
    }
    let is_letter = |c: char| c.is_alphanumeric() || c.width() == Some(0) || " -_.'’".contains(c);
    let words = own.split_whitespace().collect_vec();
    for (place, word) in words.iter().enumerate() {
        let is_last = place + 1 == words.len();
        let is_count = word.trim_end_matches(['x', '.']).parse::<u32>().is_ok() && place == 0 && !is_last;
        let is_relation = words.len() > 1 && RELATIONS.contains(&word.to_lowercase().as_str());
        // A hyphen at the very end is an arrow that is still being typed.
        let is_dash = word.starts_with('-') && !(is_last && word.trim_matches('-').is_empty())
            || word.contains("--") && !is_id(name);
        if is_count || is_relation || is_dash || word.ends_with('.') && !is_last || !word.chars().all(is_letter) {
            return Err(refusal(word));
        }
    }
    Ok(())
}

/// An id of a few words for a longer text; `brief` for a text without letters.
pub fn short_id(text: &str) -> String {
    const MOST: usize = 40;
    const SMALL: [&str; 14] =
        ["a", "an", "and", "at", "by", "for", "from", "in", "of", "on", "or", "the", "to", "with"];
    // A name is often followed by its explanation.
    let name = [": ", ", ", ". ", "; ", " - ", " \u{2013} ", " \u{2014} ", " (", " so that ", " because "]
        .iter()
        .filter_map(|mark| text.find(mark))
        .min();
    let ids = [&text[..name.unwrap_or(text.len())], text].map(|text| to_id(&plain(text)));
    let mut id = ids.into_iter().find(|id| !id.is_empty()).unwrap_or_default();
    if id.len() > MOST {
        id.truncate(id[..MOST].rfind('-').unwrap_or(MOST));
        while let Some(end) = id.rfind('-').filter(|end| SMALL.contains(&&id[end + 1..])) {
            id.truncate(end);
        }
    }
    if id.is_empty() { "brief".into() } else { id }
}

/// In lower case, with Latin letters for all others; marks stay.
pub(super) fn plain(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars().filter(|c| !"'’".contains(*c)) {
        if c.is_ascii() || !c.is_alphanumeric() && c.width() != Some(0) {
            out.push(c);
        } else {
            let spelling = deunicode::deunicode_char(c).unwrap_or_default();
            out.extend(spelling.chars().filter(char::is_ascii_alphanumeric));
        }
    }
    out.to_lowercase()
}

/// The digits of `x3`.
pub(super) fn attempts_in(word: &str) -> Option<&str> {
    word.strip_prefix(['x', '×']).filter(|number| number.starts_with(|c: char| c.is_ascii_digit()))
}
