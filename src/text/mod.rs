//! Numbers, counts, lists and shortened texts as people read them. Every layer words them here.

pub(crate) mod clip;
pub mod diff;
pub(crate) mod markdown;
mod phrase;

use std::fmt::Display;

pub(crate) use dsbench_core::text::number;
pub(crate) use phrase::{
    Authored, Detail, Joined, Mark, Named, NamedIn, Path, Phrase, Placeholder, phrase, write_marked,
};

/// The plural of a noun, or of the last word of a phrase: "calls", "retries", "fixes".
pub(crate) fn plural(noun: &str) -> String {
    match noun.strip_suffix('y').filter(|stem| !stem.ends_with(['a', 'e', 'o', 'u'])) {
        Some(stem) => format!("{stem}ies"),
        None if noun.ends_with(['s', 'x']) || noun.ends_with("ch") || noun.ends_with("sh") => format!("{noun}es"),
        None => format!("{noun}s"),
    }
}

/// Capitalises the first letter.
pub fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

/// A noun in the form that fits a number.
pub(crate) fn noun(n: impl Display, noun: &str) -> String {
    if is_one(n) { noun.to_owned() } else { plural(noun) }
}

/// A number with its noun: "1 call", "2 retries".
pub(crate) fn count(n: impl Display, singular: &str) -> String {
    format!("{n} {}", noun(&n, singular))
}

/// The word that agrees with a number: `agree(n, "is", "are")`.
pub(crate) fn agree<'a>(n: impl Display, one: &'a str, many: &'a str) -> &'a str {
    if is_one(n) { one } else { many }
}

/// Judged by its text, so that a count of any type and a rounded number both work.
fn is_one(n: impl Display) -> bool {
    n.to_string() == "1"
}

/// [`Phrase::join`] as plain text.
pub(crate) fn join(items: impl IntoIterator<Item = impl Display>, last: &str) -> String {
    Phrase::join(items, last).into_string()
}

/// [`Phrase::listed`] as plain text.
pub(crate) fn listed(items: impl IntoIterator<Item = impl Display>, most: usize) -> String {
    Phrase::listed(items, most).into_string()
}

/// [`Phrase::some_of`] as plain text.
pub(crate) fn some_of(items: impl IntoIterator<Item = impl Display>, most: usize) -> String {
    Phrase::some_of(items, most).into_string()
}

/// `each-instance` for "Each instance".
pub(crate) fn slug(text: &str) -> String {
    let lower = text.to_lowercase();
    let words: Vec<&str> =
        lower.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    words.join("-")
}

/// The SHA-256 hash as 64 hexadecimal digits.
pub fn sha256(bytes: &[u8]) -> String {
    let digits = hmac_sha256::Hash::hash(bytes).into_iter().flat_map(|byte| [byte >> 4, byte & 15]);
    digits.filter_map(|digit| char::from_digit(digit.into(), 16)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nouns_and_verbs_agree_with_their_number() {
        let two = ["call", "retry", "key", "fix", "open point", "batch"].map(|noun| count(2, noun));
        assert_eq!(two, ["2 calls", "2 retries", "2 keys", "2 fixes", "2 open points", "2 batches"]);
        assert_eq!([count(1, "retry"), count(0, "call"), count(1.5, "day")], ["1 retry", "0 calls", "1.5 days"]);
        assert_eq!([agree(1.0, "is", "are"), agree(11, "is", "are")], ["is", "are"]);
    }

    #[test]
    fn lists_name_their_items_or_count_the_rest() {
        assert_eq!([join(["a"], "and"), join(["a", "b", "c"], "or"), join([""; 0], "and")], ["a", "a, b or c", ""]);
        assert_eq!([some_of(["a", "b"], 2), some_of(["a", "b", "c", "d"], 2)], ["a, b", "a, b and 2 more"]);
    }
}
