//! Sweeps over many like cases: `cargo test` runs a seeded sample of each, and `.ci/run` all of it.

use rand::SeedableRng;
use rand_xoshiro::Xoshiro256PlusPlus;

/// Whether every case runs. Expected files are only written from all cases.
pub fn is_exhaustive() -> bool {
    ["EXHAUSTIVE", "UPDATE_EXPECTED"].iter().any(|name| std::env::var_os(name).is_some())
}

/// All cases, or the same `size` of them in every run; either way in their order.
pub fn sample<T>(cases: impl IntoIterator<Item = T>, size: usize) -> Vec<T> {
    let all: Vec<T> = cases.into_iter().collect();
    if is_exhaustive() || all.len() <= size {
        return all;
    }
    let chosen = rand::seq::index::sample(&mut Xoshiro256PlusPlus::seed_from_u64(1), all.len(), size).into_vec();
    all.into_iter().enumerate().filter(|(index, _)| chosen.contains(index)).map(|(_, case)| case).collect()
}

/// The number of cases for a generator with a fixed seed.
pub fn rounds(all: u32, sampled: u32) -> u32 {
    if is_exhaustive() { all } else { sampled }
}
