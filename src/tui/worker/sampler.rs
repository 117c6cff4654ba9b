//! Samples the staleness numbers of the brief into the cache of `numbers::staleness`.

use std::sync::mpsc::Sender;
use std::time::{Duration, Instant};

use super::{Job, Mailbox, Source, Thread};
use crate::collect::CollectVec;
use crate::evaluation::numbers::staleness::{self, Question};
use crate::tui::input::Event;

/// Limits the rate of results, because each one repeats the analysis of the brief.
const RESULT_INTERVAL: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub(crate) struct Sampler {
    thread: Thread,
    /// A result only signals that the cache has grown.
    mailbox: Mailbox<()>,
    /// The keys of the questions in the last job.
    submitted: Vec<u64>,
}

impl Sampler {
    /// Starts a dedicated thread, so that sampling does not delay previews.
    pub(crate) fn start(events: Sender<Event>) -> std::io::Result<Self> {
        let mailbox = Mailbox::new(Source::Sampler, Some(events));
        Ok(Self { thread: Thread::start("sampler")?, mailbox, submitted: Vec::new() })
    }

    /// Submits the questions, unless the last job includes them all.
    pub(crate) fn submit(&mut self, questions: &[Question]) {
        if questions.iter().all(|q| self.submitted.contains(&q.key)) {
            return;
        }
        self.submitted = questions.iter().map(|q| q.key).collect_vec();
        let questions = questions.to_vec();
        self.mailbox.superseding_job().run_on(&self.thread, move |job| sample(&questions, job));
    }

    /// Returns whether new samples are in the cache.
    pub(crate) fn receive(&self) -> bool {
        !self.mailbox.receive().is_empty()
    }
}

fn sample(questions: &[Question], job: &Job<()>) {
    let (mut sent, mut pending) = (Instant::now(), false);
    for question in questions.iter().take_while(|_| !job.is_stale()) {
        if let Some(answer) = question.solve(&|_| !job.is_stale()) {
            staleness::remember(question.key, answer);
            pending = true;
        }
        if pending && sent.elapsed() >= RESULT_INTERVAL {
            (sent, pending) = (Instant::now(), false);
            job.send(());
        }
    }
    if pending {
        job.send(());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::system::System;

    fn questions(mean: &str) -> Vec<Question> {
        let text = format!(
            "schema = 1\n[region.eu.zone.a]\n[region.eu.zone.b]\n[topology]\nrtt = [{{ between = [\"eu/*\", \"eu/*\"], p50 = \
             \"{mean}\" }}]\n[dataset.d.replication]\nscheme = \"leaderless_quorum\"\nn = 2\nr = 1\nw = 1\n"
        );
        staleness::questions(&System::new(&crate::model::brief::read(&text).unwrap()))
    }

    #[test]
    fn the_newest_questions_are_answered_and_the_program_is_woken() {
        let (events, woken) = std::sync::mpsc::channel();
        let mut sampler = Sampler::start(events).unwrap();
        let (old, new) = (questions("2.25ms"), questions("3.5ms"));
        assert!(staleness::known(new[0].key).is_none());
        sampler.submit(&old);
        sampler.submit(&new);
        while staleness::known(new[0].key).is_none() {
            assert_eq!(woken.recv(), Ok(Event::Worker(Source::Sampler)));
        }
        assert!(staleness::known(new[0].key).is_some());
        // The same questions start no second job.
        sampler.submit(&new);
        drop(sampler);
        assert!(woken.iter().count() <= 1, "at most the event of the first job");
    }
}
