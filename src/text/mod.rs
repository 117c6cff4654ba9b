//! Numbers, counts, lists and shortened texts as people read them. Every layer words them here.

pub(crate) mod clip;
pub mod diff;

use std::fmt::Display;

use crate::collect::CollectVec;

pub(crate) use dsbench_core::text::number;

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

/// "a, b and c", with `last` as the word before the last item.
pub(crate) fn join(items: impl IntoIterator<Item = impl Display>, last: &str) -> String {
    match &items.into_iter().map(|item| item.to_string()).collect_vec()[..] {
        [first @ .., end] if !first.is_empty() => format!("{} {last} {end}", first.join(", ")),
        all => all.concat(),
    }
}

/// "a, b and c", or like [`some_of`] if there are more than `most` items.
pub(crate) fn listed(items: impl IntoIterator<Item = impl Display>, most: usize) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect_vec();
    if items.len() > most { some_of(items, most) } else { join(items, "and") }
}

/// "a, b, c and 4 more": names at most `most` items, and counts the rest.
pub(crate) fn some_of(items: impl IntoIterator<Item = impl Display>, most: usize) -> String {
    let mut items = items.into_iter();
    let named: Vec<String> = items.by_ref().take(most).map(|item| item.to_string()).collect_vec();
    match items.count() {
        0 => named.join(", "),
        more => format!("{} and {more} more", named.join(", ")),
    }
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
