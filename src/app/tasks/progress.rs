//! The progress line of all commands. It appears on stderr after half a second, only on a terminal, and is erased when
//! the work ends.

use crate::evaluation::numbers::{Figure, derive_whole_telling};
use crate::model::system::System;
use std::io::{self, IsTerminal, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

/// Shorter work shows no line, which would only flicker.
const DELAY: Duration = Duration::from_millis(500);
/// The time between two updates of the line.
const INTERVAL: Duration = Duration::from_millis(200);
/// Columns that the line may take and that are cleared.
const COLUMNS: usize = 50;

/// Calculates all numbers, including the sampled ones, with a progress line.
pub fn sampled(system: &System<'_>) -> Vec<Figure> {
    let progress = Progress::start("sampling");
    derive_whole_telling(system, &|done| progress.share(done))
}

/// A progress line that is erased on drop.
#[derive(Debug)]
pub struct Progress {
    counter: Arc<Counter>,
    /// Dropped to end the thread that writes.
    end: Option<Sender<()>>,
    writer: Option<JoinHandle<()>>,
}

/// Completed and total steps; a total of 0 means unknown.
#[derive(Debug, Default)]
struct Counter {
    done: AtomicU64,
    total: AtomicU64,
}

/// The total of work that reports a fraction.
const SHARES: u64 = 100;

impl Progress {
    /// Starts the timer; `what` labels the line, such as "sampling".
    pub fn start(what: &'static str) -> Self {
        if io::stderr().is_terminal() { Self::on(what, DELAY, io::stderr()) } else { Self::quiet() }
    }

    /// Shows the elapsed time while `work` runs, which must not print.
    pub(crate) fn during<T>(what: &'static str, work: impl FnOnce() -> T) -> T {
        let _progress = Self::start(what);
        work()
    }

    /// Shown only if stdout is a file: a terminal or a pager would mix the line into the result.
    pub(crate) fn while_writing() -> Self {
        let to_file = || std::fs::metadata("/dev/stdout").is_ok_and(|stdout| stdout.is_file());
        if io::stderr().is_terminal() && to_file() { Self::start("writing") } else { Self::quiet() }
    }

    fn quiet() -> Self {
        Self { counter: Arc::default(), end: None, writer: None }
    }

    fn on(what: &'static str, after: Duration, mut to: impl Write + Send + 'static) -> Self {
        let counter: Arc<Counter> = Arc::default();
        let (end, ended) = mpsc::channel::<()>();
        let shared = Arc::clone(&counter);
        let began = Instant::now();
        let write = move || {
            let mut wait = after;
            while ended.recv_timeout(wait) == Err(RecvTimeoutError::Timeout) {
                let line = format!("{what}: {}", shared.status(began.elapsed()));
                // A closed terminal must not fail the command.
                let _ = write!(to, "\r{line:COLUMNS$.COLUMNS$}").and_then(|()| to.flush());
                wait = INTERVAL;
            }
            if wait == INTERVAL {
                let _ = write!(to, "\r{:COLUMNS$}\r", "").and_then(|()| to.flush());
            }
        };
        let writer = thread::Builder::new().name("progress".into()).spawn(write).ok();
        Self { counter, end: Some(end), writer }
    }

    /// Sets the completed fraction, 0 to 1. Returns true, which the sampler reads as "continue".
    pub fn share(&self, share: f64) -> bool {
        self.parts((share * SHARES as f64) as usize, SHARES as usize);
        true
    }

    /// Sets the completed and total steps.
    pub fn parts(&self, done: usize, total: usize) {
        self.counter.done.store(done as u64, Ordering::Relaxed);
        self.counter.total.store(total as u64, Ordering::Relaxed);
    }
}

impl Counter {
    fn status(&self, since: Duration) -> String {
        match (self.done.load(Ordering::Relaxed), self.total.load(Ordering::Relaxed)) {
            (_, 0) => format!("{} s", since.as_secs()),
            (done, SHARES) => format!("{done}%"),
            (done, total) => format!("{done} of {total}"),
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.end = None;
        if let Some(writer) = self.writer.take() {
            // A panic of the writer thread does not affect the result.
            let _ = writer.join();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Mutex;

    /// Records the output and signals each flush.
    struct Recorder(Arc<Mutex<Vec<u8>>>, Sender<()>);

    impl Write for Recorder {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().unwrap().extend_from_slice(bytes);
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            let _ = self.1.send(());
            Ok(())
        }
    }

    fn recorder() -> (Recorder, Arc<Mutex<Vec<u8>>>, mpsc::Receiver<()>) {
        let text = Arc::new(Mutex::new(Vec::new()));
        let (flushed, written) = mpsc::channel();
        (Recorder(Arc::clone(&text), flushed), text, written)
    }

    #[test]
    fn long_work_is_shown_and_cleared() {
        let (to, text, written) = recorder();
        let progress = Progress::on("sampling", Duration::ZERO, to);
        written.recv().unwrap();
        assert!(progress.share(0.42));
        // One update may have started before the fraction was set.
        written.recv().unwrap();
        written.recv().unwrap();
        drop(progress);
        let text = String::from_utf8(text.lock().unwrap().clone()).unwrap();
        assert!(text.starts_with("\rsampling: 0 s ") && text.contains("\rsampling: 42% "), "{text:?}");
        assert!(text.ends_with(&format!("\r{:COLUMNS$}\r", "")) && !text.contains('\n'), "{text:?}");
    }

    #[test]
    fn short_work_and_work_without_a_terminal_is_silent() {
        let (to, text, _written) = recorder();
        drop(Progress::on("sampling", Duration::from_secs(3600), to));
        assert!(text.lock().unwrap().is_empty());
        let quiet = Progress::quiet();
        assert!(quiet.share(1.0) && quiet.writer.is_none());
    }

    #[test]
    fn parts_are_counted() {
        let mut counter = Counter::default();
        assert_eq!(counter.status(Duration::from_secs(3)), "3 s");
        (counter.done, counter.total) = (7.into(), 120.into());
        assert_eq!(counter.status(Duration::ZERO), "7 of 120");
    }
}
