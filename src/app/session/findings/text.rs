//! The text and the fixes of the findings on screen, calculated on demand.

use std::cell::RefCell;

use crate::app::session::Session;
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::assessment::rows::{Fix, Found};
use crate::evaluation::rules::{FindingSummary, UNSTATED, decided_risk};

/// Several screens of findings; above this, the cache is cleared.
const MAX_CACHED: usize = 400;

/// Filled while a frame is drawn, which only borrows the session.
#[derive(Debug, Default)]
pub(in crate::app::session) struct TextCache {
    texts: RefCell<Texts>,
    /// A finding on screen whose fixes were not tried yet.
    untried: RefCell<Option<String>>,
}

/// The findings shown so far, for one state of the results.
#[derive(Debug, Default)]
struct Texts {
    state: u64,
    found: Vec<(FindingSummary, Found)>,
}

impl Session {
    /// The most harmful findings without their text; required answers are left out.
    pub fn most_harmful(&self, most: usize) -> Vec<Found> {
        let keys = self.facts.keys.open.iter().filter(|k| k.rule.id != UNSTATED);
        keys.take(most).map(|k| assessment::named(k, false)).collect_vec()
    }

    /// The given findings with their text, fix and inputs. Each comes with whether it is waived.
    pub fn in_words(&self, wanted: &[(&FindingSummary, bool)]) -> Vec<Found> {
        let state = self.state;
        let mut cache = self.finding_texts.texts.borrow_mut();
        if cache.state != state || cache.found.len() > MAX_CACHED {
            *cache = Texts { state, found: Vec::new() };
        }
        let missing: Vec<&FindingSummary> =
            wanted.iter().map(|(k, _)| *k).filter(|k| cache.found.iter().all(|(known, _)| known != *k)).collect_vec();
        let full = self.facts.in_full(&missing);
        for mut finding in full {
            if decided_risk(self.facts.brief(), finding.rule, &finding.at).is_some() {
                finding.fixes.clear();
            }
            cache.found.push((FindingSummary::of(&finding), assessment::found(&finding, false)));
        }
        let full = |(key, waived): &(&FindingSummary, bool)| {
            let found = cache.found.iter().find(|(k, _)| k == *key);
            found.map_or_else(|| assessment::named(key, *waived), |(_, f)| Found { waived: *waived, ..f.clone() })
        };
        wanted.iter().map(full).collect_vec()
    }

    /// The same finding with the first of its fixes that works.
    pub fn with_fix(&self, found: Found) -> Found {
        let fix = if found.fix.is_some() { self.fixes_of(&found.key).into_iter().next() } else { None };
        Found { fix: fix.map(|f| Fix { text: f.text, edits: f.edits, touches: f.touches }), ..found }
    }

    /// Like [`Self::with_fix`], but never blocks a frame: for a large brief, the fix is absent until a worker has tried
    /// it.
    pub fn with_tried_fix(&self, found: Found) -> Found {
        if found.fix.is_some() && self.works_beside() && self.facts.tried(&found.key).is_none() {
            self.finding_texts.untried.replace(Some(found.key.clone()));
            return Found { fix: None, ..found };
        }
        self.with_fix(found)
    }

    /// Like [`Self::with_fix`], for a view that follows each key: until a worker has tried the fixes, the finding keeps
    /// the one that its rule suggests.
    pub(crate) fn with_likely_fix(&self, found: Found) -> Found {
        if found.fix.is_some() && self.beside && self.facts.tried(&found.key).is_none() {
            self.finding_texts.untried.replace(Some(found.key.clone()));
            return found;
        }
        self.with_fix(found)
    }

    /// The finding whose fixes the last frame would have shown.
    pub fn untried(&self) -> Option<String> {
        self.finding_texts.untried.take()
    }
}
