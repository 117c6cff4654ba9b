//! Counts, names, lists and sentences in the style of documents, which spell out small numbers.

mod number;

pub use number::{
    Number, OtherRows, Second, Stated, availability, beside, plain_rate, rate, share, stated_plain_rate, stated_rate,
    stated_share, stated_time, time, times,
};

use crate::collect::CollectVec;
use crate::model::brief::escape::{code, markdown};
use crate::text;
pub use crate::text::number::thousands;

/// A count: in words up to twelve.
pub fn count(n: u64) -> String {
    const WORDS: [&str; 13] =
        ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"];
    usize::try_from(n).ok().and_then(|n| WORDS.get(n)).map_or_else(|| thousands(n as f64), |w| (*w).to_owned())
}

/// "one replica", "three replicas".
pub fn counted(n: u64, noun: &str) -> String {
    format!("{} {}", count(n), text::noun(n, noun))
}

/// "a", "a and b", "a, b and c".
pub fn list<T: AsRef<str>>(items: &[T]) -> String {
    text::join(items.iter().map(AsRef::<str>::as_ref), "and")
}

/// Names as code spans: "`a`, `b` and two others". Shows one more than `most` to avoid "one other", and
/// all of them if they are short.
pub fn names<T: AsRef<str>>(names: &[T], most: usize) -> String {
    const FITS: usize = 64;
    let fit = names.iter().take(FITS).map(|name| name.as_ref().len() + 2).sum::<usize>() <= FITS;
    let shown = if names.len() > most + 1 && !fit { most } else { names.len() };
    let mut items: Vec<String> = names[..shown].iter().map(|n| code(n.as_ref())).collect_vec();
    if shown < names.len() {
        items.push(format!("{} others", count((names.len() - shown) as u64)));
    }
    list(&items)
}

/// Names as code, at most five and one more.
pub fn codes<T: AsRef<str>>(all: &[T]) -> String {
    names(all, 5)
}

/// "One more call has", "Two more calls have": the subject and verb of a sentence about the rest.
pub fn others(n: usize, one: &str, many: &str) -> String {
    format!("{} more {}", capital(&count(n as u64)), text::agree(n, one, many))
}

pub use crate::text::capital;

/// The text with its first letter in lower case, for the middle of a sentence.
pub(crate) fn lower_first(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_lowercase().chain(letters).collect())
}

/// Text of the brief as a sentence: escaped, with a full stop if it has none.
pub fn sentence(text: &str) -> String {
    let text = markdown(text);
    if text.ends_with(['.', '!', '?']) { text } else { format!("{text}.") }
}

/// Text of the brief in quotation marks, for use inside a sentence.
pub fn quoted(text: &str) -> String {
    format!("\"{}\"", markdown(text.trim_end_matches('.')))
}

/// The most important missing answers of a topic, at most three.
pub fn not_stated<T: AsRef<str>>(what: &[T]) -> String {
    if what.is_empty() { String::new() } else { format!("Not stated: {}.", list(&what[..what.len().min(3)])) }
}

/// Joins sentences with spaces and skips empty ones.
#[derive(Debug, Default)]
pub struct Paragraph {
    text: String,
}

impl Paragraph {
    pub fn say(&mut self, sentence: impl AsRef<str>) {
        let sentence = sentence.as_ref();
        if !sentence.is_empty() {
            if !self.text.is_empty() {
                self.text.push(' ');
            }
            self.text.push_str(sentence);
        }
    }

    pub fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    pub fn end(self) -> String {
        self.text
    }
}

/// A text as Markdown, with a space between each time and its unit.
pub(crate) fn typeset(text: &str) -> String {
    let word = |word: &str| {
        let bare = word.trim_end_matches([',', ':', ';']);
        bare.parse().map_or_else(
            |_| crate::model::brief::escape::markdown(word),
            |time| format!("{}{}", stated_time(time).cell(), &word[bare.len()..]),
        )
    };
    text.split(' ').map(word).collect_vec().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_and_counts_read_as_in_a_sentence() {
        assert_eq!(list(&["a"]), "a");
        assert_eq!(list(&["a", "b", "c"]), "a, b and c");
        assert_eq!((count(12), count(13), counted(1, "replica")), ("twelve".into(), "13".into(), "one replica".into()));
        assert_eq!(names(&["a", "b", "c", "d"], 3), "`a`, `b`, `c` and `d`");
        assert_eq!(names(&["a", "b", "c", "d", "e"], 3), "`a`, `b`, `c`, `d` and `e`");
        assert_eq!(names(&["a", "b", "c", &"d".repeat(60), "e"], 3), "`a`, `b`, `c` and two others");
        assert_eq!(others(1, "call has", "calls have"), "One more call has");
        assert_eq!((sentence("Sent once"), quoted("Sent.")), ("Sent once.".into(), "\"Sent\"".into()));
    }
}
