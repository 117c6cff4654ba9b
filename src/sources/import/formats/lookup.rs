//! The statement of the files about one setting: a value, nothing, or something that cannot be read.
//!
//! Only [`Lookup::Absent`] allows the default of a product, and only [`Lookup::or`] decides on precedence.

use std::borrow::Cow;

use crate::model::brief::Value;
use crate::sources::import::doc::{Node, UNKNOWN};
use crate::sources::import::source::Place;
use crate::sources::import::units::{self, span, whole};

/// Why a setting has no known value. The reason never quotes a value of a file, which may be a password.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Open {
    pub place: Place,
    pub why: Cow<'static, str>,
}

impl Open {
    pub(crate) fn new(place: Place, why: impl Into<Cow<'static, str>>) -> Self {
        Self { place, why: why.into() }
    }

    /// A text that is not a value of its setting.
    pub(crate) fn unreadable(text: &str, place: Place) -> Self {
        let variable = text.contains(['$', UNKNOWN]);
        Self::new(place, if variable { "no file sets this variable" } else { "the value has an unknown form" })
    }
}

/// The result of looking for a setting.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Lookup<T> {
    Stated(T, Place),
    /// Not stated, and nothing unread could state it.
    Absent,
    Open(Open),
}

impl<T> Lookup<T> {
    /// A value made of several settings, which is open if one of them is.
    pub(crate) fn combined(parts: impl FnOnce() -> Result<Self, Open>) -> Self {
        parts().unwrap_or_else(Self::Open)
    }

    /// A text of a file as `parse` reads it.
    pub(crate) fn parsed(text: &str, place: &Place, parse: impl Fn(&str) -> Option<T>) -> Self {
        match parse(text) {
            Some(value) => Self::Stated(value, place.clone()),
            None => Self::Open(Open::unreadable(text, place.clone())),
        }
    }

    /// This setting, else the one with the next lower precedence.
    #[must_use]
    pub(crate) fn or(self, next: impl FnOnce() -> Self) -> Self {
        if matches!(self, Self::Absent) { next() } else { self }
    }

    /// Open instead of absent, if something unread could state it.
    #[must_use]
    pub(crate) fn unless(self, unread: Option<Open>) -> Self {
        self.or(|| unread.map_or(Self::Absent, Self::Open))
    }

    pub(crate) fn and_then<U>(self, next: impl FnOnce(T, Place) -> Lookup<U>) -> Lookup<U> {
        match self {
            Self::Stated(value, place) => next(value, place),
            Self::Absent => Lookup::Absent,
            Self::Open(open) => Lookup::Open(open),
        }
    }

    pub(crate) fn map<U>(self, change: impl FnOnce(T) -> U) -> Lookup<U> {
        self.and_then(|value, place| Lookup::Stated(change(value), place))
    }

    /// Open where `change` does not know the value.
    pub(crate) fn known<U>(self, change: impl FnOnce(T) -> Option<U>) -> Lookup<U> {
        self.and_then(|value, place| match change(value) {
            Some(value) => Lookup::Stated(value, place),
            None => Lookup::Open(Open::unreadable("", place)),
        })
    }

    /// Absent where the value is the product's way to say "not set".
    #[must_use]
    pub(crate) fn filter(self, counts: impl FnOnce(&T) -> bool) -> Self {
        self.and_then(|value, place| if counts(&value) { Self::Stated(value, place) } else { Self::Absent })
    }

    /// The stated value, if there is one.
    pub(crate) fn get(&self) -> Result<Option<T>, Open>
    where
        T: Clone,
    {
        match self {
            Self::Stated(value, _) => Ok(Some(value.clone())),
            Self::Absent => Ok(None),
            Self::Open(open) => Err(open.clone()),
        }
    }

    /// The stated value, else the default.
    pub(crate) fn value_or(&self, default: T) -> Result<T, Open>
    where
        T: Clone,
    {
        Ok(self.get()?.unwrap_or(default))
    }

    pub(crate) fn stated(self) -> Option<T> {
        if let Self::Stated(value, _) = self { Some(value) } else { None }
    }

    pub(crate) fn is_absent(&self) -> bool {
        matches!(self, Self::Absent)
    }

    /// The line of the value, or of the reason why it is open.
    pub(crate) fn place(&self) -> Option<&Place> {
        match self {
            Self::Stated(_, place) | Self::Open(Open { place, .. }) => Some(place),
            Self::Absent => None,
        }
    }
}

impl Lookup<f64> {
    /// Milliseconds as a time of a brief.
    pub(crate) fn span(self) -> Lookup<Value> {
        self.map(|ms| span(ms).into())
    }
}

impl Lookup<u64> {
    pub(crate) fn whole(self) -> Lookup<Value> {
        self.map(whole)
    }
}

impl Lookup<Node<'_>> {
    /// A setting within this block.
    pub(crate) fn find(&self, path: &str) -> Self {
        self.clone().and_then(|node, _| node.find(path))
    }

    /// The value as `parse` reads it, with the defaults of its variables.
    pub(crate) fn parse<T>(self, parse: impl Fn(&str) -> Option<T>) -> Lookup<T> {
        self.and_then(|node, place| match node.with_defaults(parse) {
            Some(value) => Lookup::Stated(value, place),
            None => Lookup::Open(Open::unreadable(node.text().unwrap_or_default(), place)),
        })
    }
}

impl<'d> Node<'d> {
    /// The setting at a path of keys. Unlike [`Node::at`], it tells an absent setting from one that cannot be seen.
    pub(crate) fn find(self, path: &str) -> Lookup<Node<'d>> {
        if let Some(found) = self.at(path) {
            return if found.is_null() { Lookup::Absent } else { Lookup::Stated(found, found.place()) };
        }
        let inner = path.match_indices('.').find_map(|(i, _)| Some((self.get(&path[..i])?, &path[i + 1..])));
        if let Some((block, rest)) = inner {
            return block.find(rest);
        }
        if let Some(text) = self.text() {
            return Lookup::Open(Open::unreadable(text, self.place()));
        }
        let first = path.split('.').next().unwrap_or(path);
        let hides = |key: &str| key.contains(UNKNOWN) || misspelt(key, first) || misspelt(key, path);
        let other = self.entries().into_iter().find(|(key, _)| hides(key));
        Lookup::Absent
            .unless(other.map(|(_, value)| Open::new(value.place(), format!("this key may mean {path}"))))
            .unless(self.template_line().map(|place| Open::new(place, "a template adds settings here")))
    }

    /// The elements of the list at a path of keys.
    pub(crate) fn list(self, path: &str) -> impl Iterator<Item = Node<'d>> + use<'d> {
        self.at(path).into_iter().flat_map(Node::items)
    }

    /// The first key of this block that is not among the `known` ones, which are separated by spaces.
    pub(crate) fn unknown_key(self, known: &str) -> Option<Open> {
        let is_known = |key: &str| known.split_whitespace().any(|one| self.same_key(key, one));
        let (_, value) = self.entries().into_iter().find(|(key, _)| !is_known(key))?;
        Some(Open::new(value.place(), "an unknown key may change the default"))
    }

    pub(crate) fn read<T>(self, path: &str, parse: impl Fn(&str) -> Option<T>) -> Lookup<T> {
        self.find(path).parse(parse)
    }

    pub(crate) fn count(self, path: &str) -> Lookup<u64> {
        self.read(path, units::count)
    }

    pub(crate) fn decimal(self, path: &str) -> Lookup<f64> {
        self.read(path, units::number)
    }

    pub(crate) fn boolean(self, path: &str) -> Lookup<bool> {
        self.read(path, units::flag)
    }

    /// A duration of Go, in milliseconds.
    pub(crate) fn millis(self, path: &str) -> Lookup<f64> {
        self.read(path, units::go_duration)
    }

    /// A text without placeholders.
    pub(crate) fn word(self, path: &str) -> Lookup<String> {
        self.read(path, |text| (!text.contains(['$', UNKNOWN])).then(|| text.trim().to_owned()))
    }
}

/// Whether a key differs from the wanted one only in its case, its separators or one slip of the hand.
pub(crate) fn misspelt(key: &str, wanted: &str) -> bool {
    if key.len().abs_diff(wanted.len()) > 4 {
        return false;
    }
    let (key, wanted) = (units::letters(key), units::letters(wanted));
    // Short keys and keys with numbers have valid neighbours: `port` and `ports`, `http1` and `http2`.
    let long = wanted.len() > 6 && !wanted.contains(|c: char| c.is_ascii_digit());
    key == wanted || long && strsim::osa_distance(&key, &wanted) == 1
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sources::import::doc::Doc;

    #[test]
    fn a_setting_is_absent_only_if_nothing_unread_could_state_it() {
        for (text, want) in [
            ("retry: {attempts: 4.0}", "4"),
            ("retry: {attempts: '${N:-4}'}", "4"),
            ("retry: {delay: 1s}", "absent"),
            ("retry: {attempts: null}", "absent"),
            ("retry:\nother: 1", "absent"),
            ("retry: {attempts: '${N}'}", "open"),
            ("retry: {attempts: many}", "open"),
            ("retry: {attempts: [4]}", "open"),
            ("retry: {atempts: 4}", "open"),
            ("retry: {Attempts: 4}", "open"),
            ("retry: ${RETRY}", "open"),
            ("retry:\n  delay: 1s\n  {{- toYaml .Values.retry }}\nother: 1", "open"),
            ("retry:\n  delay: 1s\nother:\n  a: 1\n  {{- toYaml .Values.other }}", "absent"),
        ] {
            let doc = Doc::parse(&"a.yaml".into(), 1, text).unwrap();
            let found = match doc.root().count("retry.attempts") {
                Lookup::Stated(n, _) => n.to_string(),
                Lookup::Absent => "absent".to_owned(),
                Lookup::Open(_) => "open".to_owned(),
            };
            assert_eq!(found, want, "{text}");
        }
    }
}
