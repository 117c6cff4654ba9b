//! Interned entity names, which are copied and compared by address. Numbers and findings use names thousands of times
//! per keystroke.
//!
//! Names are never freed. A file holds at most some ten thousand names of at most 64 characters, so leaking them costs
//! less than reference counting.

use std::borrow::Borrow;
use std::collections::HashSet;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::{LazyLock, Mutex, PoisonError};

use crate::text::Named;

/// The name of an entity.
#[derive(Clone, Copy, Eq)]
pub struct Id(&'static Name);

/// An interned text. The set of all names compares them by content.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Name(&'static str);

impl Name {
    /// That of a table which has only one entity.
    pub const NONE: &'static Self = &Self("");
}

impl Deref for Name {
    type Target = str;
    #[inline]
    fn deref(&self) -> &str {
        self.0
    }
}

impl PartialEq<str> for Name {
    fn eq(&self, other: &str) -> bool {
        self.0 == other
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Named(self.0).fmt(f)
    }
}

impl Borrow<str> for &'static Name {
    fn borrow(&self) -> &str {
        self.0
    }
}

static NAMES: LazyLock<Mutex<HashSet<&'static Name, foldhash::fast::RandomState>>> = LazyLock::new(Mutex::default);

impl Id {
    fn intern(text: &str) -> Self {
        let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
        Self(names.get(text).copied().unwrap_or_else(|| {
            let name: &'static Name = Box::leak(Box::new(Name(Box::leak(text.into()))));
            names.insert(name);
            name
        }))
    }

    /// The address of the interned text, which is unique to the name.
    #[inline]
    pub fn address(&self) -> usize {
        std::ptr::from_ref(self.0).addr()
    }

    /// The text, for as long as the program runs.
    #[inline]
    pub fn text(&self) -> &'static str {
        self.0.0
    }

    /// The same as a value that a phrase marks.
    #[inline]
    pub(crate) fn name(self) -> &'static Name {
        self.0
    }
}

impl PartialEq for Id {
    #[inline]
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}

impl Hash for Id {
    /// Hashes the text, so that maps keyed by `Id` can be searched with a `&str`.
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.0.hash(state);
    }
}

impl PartialOrd for Id {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}
impl Ord for Id {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.0.0.cmp(other.0.0)
    }
}

impl Deref for Id {
    type Target = str;
    #[inline]
    fn deref(&self) -> &str {
        self.0.0
    }
}
impl AsRef<str> for Id {
    fn as_ref(&self) -> &str {
        self
    }
}
impl Borrow<str> for Id {
    fn borrow(&self) -> &str {
        self
    }
}
impl From<&str> for Id {
    fn from(text: &str) -> Self {
        Self::intern(text)
    }
}
impl From<String> for Id {
    fn from(text: String) -> Self {
        Self::intern(&text)
    }
}
impl fmt::Debug for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&**self, f)
    }
}
impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Named(self.text()).fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_text_is_the_same_name_wherever_it_comes_from() {
        let (a, b, c) = (Id::from("orders"), Id::from(String::from("orders")), Id::from("order"));
        assert!(a == b && a.address() == b.address(), "one text, two places");
        assert!(a != c && a.address() != c.address());
        assert_eq!((&*a, a.to_string().as_str(), a.text()), ("orders", "orders", "orders"));
        assert!(c < a, "names are ordered as texts");
    }

    #[test]
    fn a_map_by_names_is_searched_with_plain_texts() {
        let map: std::collections::HashMap<Id, u8> = [(Id::from("a"), 1), (Id::from("b"), 2)].into();
        assert_eq!((map.get("b"), map.get(&Id::from("a")), map.get("c")), (Some(&2), Some(&1), None));
    }

    #[test]
    fn threads_agree_on_names() {
        let all: Vec<Vec<usize>> = std::thread::scope(|s| {
            let work = || s.spawn(|| (0..200).map(|i| Id::from(format!("thread-name-{i}")).address()).collect());
            let running: Vec<_> = (0..4).map(|_| work()).collect();
            running.into_iter().map(|r| r.join().unwrap()).collect()
        });
        assert!(all.iter().all(|one| *one == all[0]));
    }
}
