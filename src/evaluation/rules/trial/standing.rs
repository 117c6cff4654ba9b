//! The peak and the tolerated failures that a system does not serve. A fix can add one without a new finding, because a
//! rule reports each part only once.

use crate::evaluation::numbers::served::{Limit, World, healthy, tolerance::tolerance};
use crate::evaluation::rules::{Rule, STOPPED, UNSERVED};
use crate::model::system::{FieldRef, System};

#[derive(Debug)]
pub(super) struct Standing {
    fails_at_peak: bool,
    /// The tolerated failures with a proven harm.
    harmful: Vec<FieldRef>,
}

impl Standing {
    pub fn of(w: &System<'_>) -> Self {
        let is_proven = |limit: &Limit| limit.is_of_load() && limit.harm(w, &World::default()).trace.is_proven();
        let mut own = Self { fails_at_peak: healthy(w).deciding().into_iter().any(is_proven), harmful: Vec::new() };
        for failure in w.failures() {
            if tolerance(&failure).is_some_and(|found| found.harms.iter().any(|harm| harm.trace.is_proven())) {
                own.harmful.push(failure.at);
            }
        }
        own
    }

    pub fn is_sound(&self) -> bool {
        !self.fails_at_peak && self.harmful.is_empty()
    }

    /// The rule for a harm that an earlier state did not have.
    pub fn loss_since(&self, before: &Self) -> Option<&'static Rule> {
        if self.fails_at_peak && !before.fails_at_peak {
            Some(&UNSERVED)
        } else if self.harmful.iter().any(|failure| !before.harmful.contains(failure)) {
            Some(&STOPPED)
        } else {
            None
        }
    }
}
