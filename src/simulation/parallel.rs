//! Runs independent tasks on several threads.

use std::sync::atomic::{AtomicUsize, Ordering};

/// The results of the tasks `0..count` in that order, or the error of the first task that fails.
/// Tasks start in order and none starts after an error, so the result does not depend on the number of threads.
pub(super) fn each<T: Send, E: Send>(
    count: usize,
    threads: usize,
    task: impl Fn(usize) -> Result<T, E> + Sync,
) -> Result<Vec<T>, E> {
    let next = AtomicUsize::new(0);
    let work = || {
        let taken = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed)).take_while(|i| *i < count);
        taken.map(|i| (i, task(i).inspect_err(|_| next.store(count, Ordering::Relaxed)))).collect::<Vec<_>>()
    };
    let mut all = std::thread::scope(|scope| {
        // If a thread cannot be started, the others do its work.
        let spawn = |_| std::thread::Builder::new().name("simulate".into()).spawn_scoped(scope, work).ok();
        let others: Vec<_> = (1..threads.min(count)).filter_map(spawn).collect();
        let mut all = work();
        for other in others {
            all.extend(other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        }
        all
    });
    all.sort_by_key(|(i, _)| *i);
    all.into_iter().map(|(_, result)| result).collect()
}
