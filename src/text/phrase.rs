//! Text that knows which of its words are names, so that no later step has to guess that.
//!
//! [`phrase!`] works like `format!`. A name marks itself while it is written, through [`write_marked`].

use std::cell::RefCell;
use std::fmt::{self, Display, Write};
use std::ops::{Add, AddAssign, Deref, Range};

/// Like `format!`, but keeps the places of the names among its arguments.
macro_rules! phrase {
    ($($arguments:tt)*) => { $crate::text::Phrase::written(format_args!($($arguments)*)) };
}
pub(crate) use phrase;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Mark {
    /// The name of a part, a place or another entity.
    Name,
    /// The name of a call, which is often that of its callee too.
    Call,
    /// The path of an entity or a field: `call.api-db.timeout`.
    Path,
    /// A clause that a short table leaves out, such as the bounds of a model check.
    Detail,
    /// Words in place of a missing value. They keep their lower case, to stand out among values.
    Placeholder,
    /// Words of the author, whose numbers stay as they are written.
    Authored,
}

/// A sentence or a part of one. It reads and prints as plain text.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct Phrase {
    text: String,
    /// In the order of the text, and without overlaps.
    marks: Vec<(Range<usize>, Mark)>,
}

thread_local! {
    /// The phrase that is being written. `Display` has no other way to pass anything but text to its writer.
    static DRAFT: RefCell<Phrase> = const { RefCell::new(Phrase::new()) };
}

struct ToDraft;

impl Write for ToDraft {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        DRAFT.with_borrow_mut(|draft| draft.text.push_str(text));
        Ok(())
    }
}

/// Runs `write`, and marks its output if that goes into a phrase. For any other writer the draft does not grow.
pub(crate) fn write_marked(mark: Mark, write: impl FnOnce() -> fmt::Result) -> fmt::Result {
    let start = DRAFT.with_borrow(|draft| draft.text.len());
    write()?;
    DRAFT.with_borrow_mut(|draft| {
        if draft.text.len() > start {
            // A path includes the names in it.
            draft.marks.retain(|(range, _)| range.start < start);
            draft.marks.push((start..draft.text.len(), mark));
        }
    });
    Ok(())
}

/// A name that is held as plain text, such as that of a zone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Named<T>(pub T);

impl<T: Display> Display for Named<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_marked(Mark::Name, || self.0.fmt(f))
    }
}

/// The name of an entity of some table. Only that tells a call from a part with the same name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct NamedIn<'a, T>(pub &'a str, pub T);

impl<T: Display> Display for NamedIn<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_marked(if self.0 == "call" { Mark::Call } else { Mark::Name }, || self.1.fmt(f))
    }
}

/// The path of an entity or a field, held as plain text.
pub(crate) struct Path<T>(pub T);

impl<T: Display> Display for Path<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_marked(Mark::Path, || self.0.fmt(f))
    }
}

/// A clause for [`Mark::Detail`].
pub(crate) struct Detail<T>(pub T);

impl<T: Display> Display for Detail<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_marked(Mark::Detail, || self.0.fmt(f))
    }
}

/// Words for [`Mark::Placeholder`].
pub(crate) struct Placeholder<T>(pub T);

impl<T: Display> Display for Placeholder<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_marked(Mark::Placeholder, || self.0.fmt(f))
    }
}

/// Words for [`Mark::Authored`].
pub(crate) struct Authored<T>(pub T);

impl<T: Display> Display for Authored<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_marked(Mark::Authored, || self.0.fmt(f))
    }
}

impl Phrase {
    pub(crate) const fn new() -> Self {
        Self { text: String::new(), marks: Vec::new() }
    }

    pub(crate) fn written(arguments: fmt::Arguments<'_>) -> Self {
        let outer = DRAFT.take();
        // Only an argument can fail, and then the phrase ends there.
        _ = ToDraft.write_fmt(arguments);
        DRAFT.replace(outer)
    }

    /// One value with its marks.
    pub(crate) fn of(value: impl Display) -> Self {
        phrase!("{value}")
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.text
    }

    pub(crate) fn into_string(self) -> String {
        self.text
    }

    /// Its text in pieces, each with its mark if it has one.
    pub(crate) fn pieces(&self) -> Vec<(&str, Option<Mark>)> {
        let mut pieces = Vec::new();
        let mut end = 0;
        for (range, mark) in &self.marks {
            pieces.push((&self.text[end..range.start], None));
            pieces.push((&self.text[range.clone()], Some(*mark)));
            end = range.end;
        }
        pieces.push((&self.text[end..], None));
        pieces
    }

    /// A range of its text, with the marks that lie in it.
    pub(crate) fn part(&self, range: Range<usize>) -> Self {
        let mut marks = Vec::new();
        for (marked, mark) in &self.marks {
            if range.start <= marked.start && marked.end <= range.end {
                marks.push((marked.start - range.start..marked.end - range.start, *mark));
            }
        }
        Self { text: self.text[range].to_owned(), marks }
    }

    /// Leaves out the details, and the semicolons that set them apart.
    pub(crate) fn without_details(&self) -> Self {
        let mut short = Self::new();
        for (text, mark) in self.pieces() {
            if mark == Some(Mark::Detail) {
                short.text.truncate(short.text.trim_end_matches("; ").len());
            } else {
                short.push(if short.is_empty() { text.trim_start_matches("; ") } else { text }, mark);
            }
        }
        short
    }

    pub(crate) fn without_full_stop(&self) -> Self {
        self.part(0..self.text.trim_end_matches('.').len())
    }

    /// With a capital letter in front, unless it starts with a name.
    pub(crate) fn capitalised(&self) -> Self {
        let first = self.pieces()[0].0;
        Self::from(super::capital(first)) + &self.part(first.len()..self.text.len())
    }

    pub(crate) fn has_names(&self) -> bool {
        self.marks.iter().any(|(_, mark)| !matches!(mark, Mark::Placeholder | Mark::Authored))
    }

    pub(crate) fn starts_with_placeholder(&self) -> bool {
        self.marks.first().is_some_and(|(range, mark)| range.start == 0 && *mark == Mark::Placeholder)
    }

    /// Whether it mentions a name.
    pub(crate) fn names(&self, name: &str) -> bool {
        self.marks.iter().any(|(range, _)| self.text[range.clone()] == *name)
    }

    fn push(&mut self, text: &str, mark: Option<Mark>) {
        let start = self.text.len();
        self.text.push_str(text);
        self.marks.extend(mark.map(|mark| (start..self.text.len(), mark)));
    }

    /// Some items with a separator between them.
    pub(crate) fn separated(items: impl IntoIterator<Item = impl Display>, separator: &str) -> Self {
        let mut all = Self::new();
        for (place, item) in items.into_iter().enumerate() {
            if place > 0 {
                all += separator;
            }
            all += &Self::of(item);
        }
        all
    }

    /// "a, b and c", with `last` as the word before the last item.
    pub(crate) fn join(items: impl IntoIterator<Item = impl Display>, last: &str) -> Self {
        with_conjunction(&first_items(items, usize::MAX).0, last)
    }

    /// "a, b and c", or like [`Self::some_of`] if there are more than `most` items.
    pub(crate) fn listed(items: impl IntoIterator<Item = impl Display>, most: usize) -> Self {
        let (named, more) = first_items(items, most);
        if more > 0 { with_count(&named, more) } else { with_conjunction(&named, "and") }
    }

    /// "a, b, c and 4 more": names at most `most` items, and counts the rest.
    pub(crate) fn some_of(items: impl IntoIterator<Item = impl Display>, most: usize) -> Self {
        let (named, more) = first_items(items, most);
        with_count(&named, more)
    }
}

pub(crate) trait Joined: IntoIterator<Item: Display> + Sized {
    /// [`Phrase::separated`] at the end of a chain.
    fn joined(self, separator: &str) -> Phrase {
        Phrase::separated(self, separator)
    }
}

impl<T: IntoIterator<Item: Display>> Joined for T {}

/// At most `most` items, and the number of the others.
fn first_items(items: impl IntoIterator<Item = impl Display>, most: usize) -> (Vec<Phrase>, usize) {
    let mut named = Vec::new();
    let mut more = 0;
    for item in items {
        if named.len() < most {
            named.push(Phrase::of(item));
        } else {
            more += 1;
        }
    }
    (named, more)
}

fn with_conjunction(named: &[Phrase], conjunction: &str) -> Phrase {
    match named {
        [first @ .., last] if !first.is_empty() => phrase!("{} {conjunction} {last}", Phrase::separated(first, ", ")),
        all => Phrase::separated(all, ""),
    }
}

fn with_count(named: &[Phrase], more: usize) -> Phrase {
    let named = Phrase::separated(named, ", ");
    if more == 0 { named } else { phrase!("{named} and {more} more") }
}

impl Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.marks.is_empty() || f.width().is_some() {
            return f.pad(&self.text);
        }
        for (text, mark) in self.pieces() {
            match mark {
                Some(mark) => write_marked(mark, || f.write_str(text))?,
                None => f.write_str(text)?,
            }
        }
        Ok(())
    }
}

impl fmt::Debug for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.text, f)
    }
}

impl Deref for Phrase {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl<T: Into<String>> From<T> for Phrase {
    fn from(text: T) -> Self {
        Self { text: text.into(), marks: Vec::new() }
    }
}

impl<T: Display + ?Sized> AddAssign<&T> for Phrase {
    fn add_assign(&mut self, more: &T) {
        for (text, mark) in Self::of(more).pieces() {
            self.push(text, mark);
        }
    }
}

impl<T: Display + ?Sized> Add<&T> for Phrase {
    type Output = Self;

    fn add(mut self, more: &T) -> Self {
        self += more;
        self
    }
}

impl<T: Display> Extend<T> for Phrase {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            *self += &item;
        }
    }
}

impl PartialEq<&str> for Phrase {
    fn eq(&self, other: &&str) -> bool {
        self.text == *other
    }
}

impl PartialEq<str> for Phrase {
    fn eq(&self, other: &str) -> bool {
        self.text == other
    }
}

impl serde::Serialize for Phrase {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(phrase: &Phrase) -> Vec<&str> {
        phrase.pieces().into_iter().filter(|(_, mark)| mark.is_some()).map(|(text, _)| text).collect()
    }

    #[test]
    fn a_name_is_marked_and_the_same_ordinary_word_is_not() {
        let phrase = phrase!("the clock orders the writes of {}", Named("orders"));
        assert_eq!(phrase.pieces()[..2], [("the clock orders the writes of ", None), ("orders", Some(Mark::Name))]);
    }

    #[test]
    fn names_survive_nesting_lists_and_appending() {
        let list = Phrase::listed(["a", "ü", "c"].map(Named), 3);
        let phrase = (phrase!("without {list}") + ", and " + &Named("d")).capitalised();
        assert_eq!(phrase.as_str(), "Without a, ü and c, and d");
        assert_eq!(names(&phrase), ["a", "ü", "c", "d"]);
    }

    #[test]
    fn a_detail_goes_with_its_semicolon() {
        let (bounds, db) = (Detail("9 states"), Named("db"));
        for phrase in [phrase!("{bounds}; {db} holds"), phrase!("{db} holds; {bounds}; {bounds}")] {
            assert_eq!(phrase.without_details(), phrase!("{db} holds"));
        }
    }

    #[test]
    fn text_that_is_formatted_meanwhile_leaves_no_mark() {
        struct Length;
        impl Display for Length {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}", Named("abc").to_string().len() + Phrase::of(Named("de")).len())
            }
        }
        let phrase = phrase!("{} has {Length}", Named("x"));
        assert_eq!(phrase.as_str(), "x has 5");
        assert_eq!(names(&phrase), ["x"]);
    }
}
