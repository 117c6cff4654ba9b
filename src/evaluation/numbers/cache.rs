//! A cache for the results of slow functions.

use std::collections::BTreeMap;
use std::sync::Mutex;

/// Memoised results of an expensive pure function, keyed by two integers. Editing requests the same results repeatedly.
pub(crate) struct ResultCache<T>(pub(super) Mutex<BTreeMap<(u64, u64), T>>);

/// More entries than a typical session needs.
const MOST_KEPT: usize = 512;

impl<T: Clone> ResultCache<T> {
    pub(super) fn get(&self, a: u64, b: u64, f: impl FnOnce(u64, u64) -> T) -> T {
        let mut kept = self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
        if let Some(found) = kept.get(&(a, b)) {
            return found.clone();
        }
        let found = f(a, b);
        if kept.len() >= MOST_KEPT {
            kept.clear();
        }
        kept.insert((a, b), found.clone());
        found
    }
}
