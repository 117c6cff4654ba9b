//! Lists that keep the report of a large brief within bounded memory and size.

use serde::{Serialize, Serializer};

use crate::collect::CollectVec;

/// A list whose items are built one at a time while it is serialised.
pub(crate) struct LazyList<'a, T>(Box<dyn Fn() -> Box<dyn Iterator<Item = T> + 'a> + 'a>);

impl<'a, T> LazyList<'a, T> {
    pub fn new<I: Iterator<Item = T> + 'a>(items: impl Fn() -> I + 'a) -> Self {
        Self(Box::new(move || Box::new(items())))
    }
}

impl<T: Serialize> Serialize for LazyList<'_, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq((self.0)())
    }
}

/// In a deep call graph most numbers depend on most fields, so complete lists of inputs grow quadratically.
const MAX_INPUTS: usize = 200;

/// Converts the first [`MAX_INPUTS`] items, and counts the others if there are any.
pub(super) fn truncated<T, U>(
    items: impl IntoIterator<Item = T>,
    convert: impl FnMut(T) -> U,
) -> (Vec<U>, Option<usize>) {
    let mut items = items.into_iter();
    let listed = items.by_ref().take(MAX_INPUTS).map(convert).collect_vec();
    (listed, Some(items.count()).filter(|omitted| *omitted > 0))
}

pub(super) fn strings<T: ToString>(items: &[T]) -> Vec<String> {
    items.iter().map(ToString::to_string).collect_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lazy_list_is_written_like_a_vector() {
        for n in [0, 3] {
            let lazy = LazyList::new(move || (0..n).filter(|i| i % 2 == 0));
            let eager: Vec<i32> = (0..n).step_by(2).collect();
            assert_eq!(serde_json::to_string_pretty(&lazy).unwrap(), serde_json::to_string_pretty(&eager).unwrap());
        }
    }

    #[test]
    fn only_a_list_beyond_the_limit_counts_omitted_items() {
        let sizes = |n: usize| {
            let (listed, omitted) = truncated(0..n, |i| i);
            (listed.len(), omitted)
        };
        assert_eq!([sizes(0), sizes(200), sizes(203)], [(0, None), (200, None), (200, Some(3))]);
    }
}
