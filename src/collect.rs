//! Iterators that compile to little code. The program has thousands of chains, and their instances are most of its build.

pub(crate) trait CollectVec: Iterator + Sized {
    /// Like `collect::<Vec<_>>()`, but the vector grows as it is filled. `collect` instantiates about ten functions for each
    /// chain, which took a tenth of the build.
    #[expect(clippy::while_let_on_iterator, reason = "`for` instantiates `into_iter` as well")]
    fn collect_vec(mut self) -> Vec<Self::Item> {
        let mut items = Vec::new();
        while let Some(item) = self.next() {
            items.push(item);
        }
        items
    }
}

impl<I: Iterator> CollectVec for I {}

pub(crate) trait OptionalList<T> {
    /// The elements, or none without a list. `iter().flatten()` instantiates a dozen functions for the same result.
    fn elements(&self) -> std::slice::Iter<'_, T>;
}

impl<T> OptionalList<T> for Option<Vec<T>> {
    fn elements(&self) -> std::slice::Iter<'_, T> {
        self.as_deref().unwrap_or_default().iter()
    }
}

/// Hides the adapters of an iterator that many callers extend. Otherwise each `filter`, `any` or `sum` of a caller instantiates
/// a fold for every one of them.
#[derive(Debug, Clone)]
pub(crate) struct Opaque<I>(pub I);

impl<I: Iterator> Iterator for Opaque<I> {
    type Item = I::Item;

    fn next(&mut self) -> Option<I::Item> {
        self.0.next()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.0.size_hint()
    }
}
