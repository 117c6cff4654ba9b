//! The simulated faults of a brief.

use std::sync::{Arc, OnceLock};

use crate::simulation::Collapse;
use crate::system::System;

/// Results of simulations, which run on first use. Copies share them.
#[derive(Debug, Clone, Default)]
pub(crate) struct Faults(Arc<OnceLock<Option<Collapse>>>);

impl Faults {
    /// An outage from which the system does not recover.
    pub(crate) fn collapse(&self, system: &System<'_>) -> Option<&Collapse> {
        self.0.get_or_init(|| Collapse::find(system)).as_ref()
    }
}
