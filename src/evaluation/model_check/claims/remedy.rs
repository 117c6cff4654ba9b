//! A change under which violated claims hold.

use super::{Checked, Claim, Size, check, data};
use crate::evaluation::model_check::models::Verdict;
use crate::evaluation::numbers::prelude::*;

/// State limit of one search; a fix that needs more to confirm is not suggested.
pub(crate) const STATES: usize = 200_000;

/// A change of the brief under which every claim of the entity holds.
#[derive(Debug, Clone, PartialEq)]
pub struct Remedy {
    /// The edits to apply.
    pub edits: Vec<Edit>,
    /// States searched without finding a counterexample.
    pub states: usize,
}

impl Remedy {
    /// The values to write: `dataset.orders.replication.read_path = "read_index"`.
    pub fn text(&self) -> String {
        self.edits.iter().map(ToString::to_string).collect_vec().join(", ")
    }
}

/// Whether the violated claims of some datasets, and all others about the same places, hold in a changed brief. Small
/// models answer at once.
pub fn all_hold(brief: &Brief, broken: &[&Checked]) -> bool {
    let system = System::new(brief);
    let here = |c: &Claim| broken.iter().any(|b| b.claim.at == c.at);
    let about: Vec<Claim> = data::claims(&system, Size::Small).into_iter().filter(here).collect_vec();
    let kept = broken.iter().all(|b| about.iter().any(|c| c.id == b.claim.id));
    kept && about.iter().all(|c| c.case.is_ok())
        && check(about, STATES, &|| false, &mut |_, _| ()).iter().all(|c| matches!(c.found, Some((Verdict::Held, _))))
}
