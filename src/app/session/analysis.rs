//! The paths that `assessment` had in earlier releases.

pub use crate::evaluation::assessment::{
    Assessment as Facts, Counts, difference, difference_in_full, found, named, number, of, of_beside, of_own, of_shared,
};
pub use crate::evaluation::rules::UNSTATED;

impl Facts {
    /// The name of [`Self::system`] in earlier releases.
    #[doc(hidden)]
    pub fn world(&self) -> crate::model::system::System<'_> {
        self.system()
    }
}
