//! The typed steps of counterexamples. The released types of a verdict have room only for sentences, so each search
//! leaves its scenes in a cache.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use super::{Checked, Machine};
use crate::evaluation::model_check::models::{Outcome, Properties, Property};
use crate::evaluation::model_check::scene::Scene;

/// The most counterexamples that are cached; the oldest is dropped first.
const CACHED: usize = 1024;

static CACHE: Mutex<VecDeque<(Machine, Property, Vec<Scene>)>> = Mutex::new(VecDeque::new());

pub(super) fn search(machine: &Machine, asked: Properties, cap: usize, cancelled: &dyn Fn() -> bool) -> Outcome {
    let (outcome, described) = machine.search_described(asked, cap, cancelled);
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    for (property, scenes) in described {
        cache.push_front((machine.clone(), property, scenes));
    }
    cache.truncate(CACHED);
    outcome
}

impl Checked {
    /// The counterexample, if the claim is violated. One that has left the cache is searched for again.
    pub(crate) fn scenes(&self) -> Option<Vec<Scene>> {
        let (sentences, (_, states)) = (self.steps()?, self.found.as_ref()?);
        let (machine, property) = (&self.claim.case.as_ref().ok()?.machine, self.claim.judged);
        for (known, violated, scenes) in CACHE.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            // A search with another cap may have found another run.
            if *violated == property && known == machine && scenes.iter().map(|scene| &scene.sentence).eq(sentences) {
                return Some(scenes.clone());
            }
        }
        let (_, mut described) = machine.search_described(Properties::of(&[property]), *states, &|| false);
        Some(described.pop()?.1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::model_check::claims::bounded;
    use crate::model::system::System;

    #[test]
    fn scenes_have_the_sentences_of_their_verdict_with_or_without_the_cache() {
        let text = "schema = 4\n[dataset.a]\nrpo = '0s'\n\
                    replication = { scheme = 'single_leader_async', n = 2, failover = { mode = 'auto' } }";
        let brief = crate::model::brief::read(text).unwrap();
        let system = System::new(&brief);
        let checked = &bounded(&system, &[]).claims[0];
        let scenes = checked.scenes().unwrap();
        assert!(scenes.iter().map(|scene| &scene.sentence).eq(checked.steps().unwrap()));
        assert_eq!(scenes.iter().map(Scene::replicas).collect::<Vec<_>>(), [[0], [1]]);
        CACHE.lock().unwrap().clear();
        assert_eq!(checked.scenes(), Some(scenes));
    }
}
