//! The option of a row that a typed text names.

use super::row::{Choice, Row};
use super::typed::{bare, not_understood};
use crate::collect::CollectVec;
use crate::model::brief::Error;
use crate::text::clip::clip;

const ARTICLES: [&str; 3] = ["a", "an", "the"];
const NEGATIONS: [&str; 3] = ["no", "not", "without"];

/// In lower case, without articles.
fn words(text: &str) -> Vec<String> {
    let all = text.split(|c: char| !c.is_alphanumeric()).map(str::to_lowercase);
    all.filter(|word| !word.is_empty() && !ARTICLES.contains(&word.as_str())).collect_vec()
}

impl Choice {
    fn names(&self) -> impl Iterator<Item = &String> {
        std::iter::once(&self.label).chain(&self.aliases)
    }

    fn is_named(&self, text: &str) -> bool {
        // Punctuation counts only in numbers.
        let is_phrase = !text.contains(|c: char| c.is_numeric() || "<>≤≥≠".contains(c)) && !words(text).is_empty();
        self.names().any(|name| bare(name) == bare(text) || is_phrase && words(name) == words(text))
    }

    /// Whether a text is the beginning of a name, or of one of its later words. `failover` is no part of `no failover`.
    fn has_part(&self, text: &str) -> bool {
        let part = bare(text);
        for name in self.names() {
            let name = words(name);
            for start in 0..name.len() {
                if name[start..].concat().starts_with(&part) && (start == 0 || part.len() > 2) {
                    return true;
                }
                if NEGATIONS.contains(&name[start].as_str()) {
                    break;
                }
            }
        }
        false
    }
}

impl Row {
    fn only(&self, fits: impl Fn(&Choice) -> bool) -> Option<&Choice> {
        let mut all = self.choices.iter().filter(|choice| fits(choice));
        let first = all.next()?;
        all.next().is_none().then_some(first)
    }

    /// The option with that label or alias. A text may name it twice, as in `no, not idempotent`.
    pub(super) fn option_named(&self, text: &str) -> Option<&Choice> {
        if bare(text).is_empty() {
            return None;
        }
        let pieces = text.split([',', '(', ')']).filter(|piece| !piece.trim().is_empty()).collect_vec();
        let whole = self.only(|choice| choice.is_named(text));
        whole.or_else(|| self.only(|choice| pieces.iter().all(|piece| choice.is_named(piece.trim()))))
    }

    /// The only option that a text abbreviates.
    pub(super) fn option_begun(&self, text: &str) -> Option<&Choice> {
        if !text.starts_with(char::is_alphabetic) {
            return None;
        }
        let beginning = self.only(|choice| choice.names().any(|name| bare(name).starts_with(&bare(text))));
        beginning.or_else(|| self.only(|choice| choice.has_part(text)))
    }

    /// Names the first word that no option has.
    pub(super) fn no_option(&self, text: &str) -> Error {
        let labels = self.choices.iter().map(|choice| choice.label.as_str()).collect_vec();
        let expected = format!("one of: {}", labels.join(", "));
        match self.foreign_word(text) {
            Some(word) if text.contains(' ') => not_understood(word, &expected),
            _ => Error::unexpected(clip(text, 30), expected),
        }
    }

    fn foreign_word<'t>(&self, text: &'t str) -> Option<&'t str> {
        let mut known = self.choices.iter().flat_map(Choice::names).flat_map(|name| words(name)).collect_vec();
        // The present value is taken too.
        known.extend(self.value.split(|c: char| !c.is_alphanumeric()).flat_map(words));
        let mut typed = text.split(|c: char| !c.is_alphanumeric());
        typed.find(|word| words(word).iter().any(|word| !known.contains(word)))
    }

    /// The reader of typed values does not know the options, and so blames `point` in `point in time, maybe`.
    pub(super) fn blame(&self, text: &str, why: Error) -> Error {
        let found = match &why {
            Error::Unexpected { .. } if self.expects.is_empty() && !self.choices.is_empty() => {
                return self.no_option(text);
            }
            Error::Unexpected { found, .. } => found.as_str(),
            Error::Invalid(problems) if !problems.is_empty() => problems[0].found.trim_matches('"'),
            _ => return why,
        };
        let blamed = words(found);
        let has_option = |name: &String| !words(name).is_empty() && words(name).iter().all(|own| blamed.contains(own));
        let blames_option = found.starts_with(char::is_alphabetic)
            && (self.foreign_word(found).is_none() || self.choices.iter().flat_map(Choice::names).any(has_option));
        match self.foreign_word(text) {
            Some(word) if blames_option && word.starts_with(char::is_alphabetic) => {
                let or = if self.expects.is_empty() { String::new() } else { format!(", or {}", self.expects) };
                not_understood(word, &format!("only an option{or}"))
            }
            _ => why,
        }
    }
}
