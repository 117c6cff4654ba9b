//! The entries of a cache. Only filled keys are stored, so its memory does not depend on the number of keys.

use foldhash::HashMap;

use super::model::{Cache, NEVER, Time};
use super::random::{Random, fraction, mix};
use super::slab::Handle;

pub(super) struct CacheState<'a> {
    pub model: &'a Cache,
    expiry: HashMap<u32, Time>,
    /// Decides the entries of the start; None once they are lost.
    warm: Option<u32>,
    /// For each key that is being fetched, the calls that wait for it.
    pub waiting: HashMap<u32, Vec<Handle>>,
}

impl<'a> CacheState<'a> {
    pub fn new(model: &'a Cache, random: &mut Random) -> Self {
        Self { model, expiry: HashMap::default(), warm: Some(random.bits()), waiting: HashMap::default() }
    }

    pub fn holds(&self, key: u32, now: Time) -> bool {
        if let Some(expiry) = self.expiry.get(&key) {
            return now < *expiry;
        }
        // The entries of the start expire evenly over one TTL.
        let age = if self.model.ttl < NEVER { now as f64 / self.model.ttl.max(1) as f64 } else { 0.0 };
        self.warm.is_some_and(|salt| fraction(mix(key, salt)) < self.model.warm * (1.0 - age))
    }

    pub fn fill(&mut self, key: u32, now: Time, random: &mut Random) {
        let life = self.model.ttl as f64 * (1.0 + self.model.ttl_jitter * (2.0 * random.unit() - 1.0));
        self.expiry.insert(key, now + life as Time);
    }

    pub fn clear(&mut self) {
        self.expiry.clear();
        self.warm = None;
    }
}
