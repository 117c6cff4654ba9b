//! Collecting into a vector with one generic function.
//!
//! `Iterator::collect` instantiates about ten for each chain of iterators. The program has 3,000 such chains, and those
//! instances took a tenth of its build.

pub(crate) trait CollectVec: Iterator + Sized {
    /// Like `collect::<Vec<_>>()`, but the vector grows as it is filled.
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
