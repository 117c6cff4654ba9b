//! The arithmetic of a move: the copy against the log, the backlog against the apply rate, and the pause of writes.

use super::{Failure, Shown, Subject};
use crate::collect::CollectVec;
use crate::model::brief::units::show_ms;
use crate::model::brief::{PhaseKind, Sli, Span};
use crate::model::system::facts::{DatasetView, WorkloadView};
use crate::model::system::{FieldRef, Provenance};
use crate::text::number::{per_s_grouped, roughly, whole_percent};
use crate::text::{Joined, Phrase, phrase};

/// Milliseconds, as far as they are known.
#[derive(Debug, Clone, Default)]
pub(crate) struct Times {
    /// The phases whose length is calculated, by their places.
    pub phases: Vec<(usize, f64)>,
    pub pause: Option<f64>,
}

struct Sums<'a> {
    of: &'a Subject<'a>,
    /// The data, in the system in which its load is known.
    data: Option<DatasetView<'a>>,
    times: Times,
    said: Vec<Phrase>,
    inputs: Provenance,
    /// The time to apply the backlog without new writes, and with them.
    backlog: Option<(f64, f64)>,
}

impl Subject<'_> {
    pub(super) fn times(&self) -> (Times, Shown) {
        let data = self.today.dataset(&self.ends.0).or_else(|| self.target.dataset(&self.ends.1));
        let mut sums = Sums {
            of: self,
            data,
            times: Times::default(),
            said: Vec::new(),
            inputs: Provenance::new(),
            backlog: None,
        };
        let failures = [sums.copy(), sums.catch_up(), sums.retention(), sums.pause()];
        if [PhaseKind::Replicate, PhaseKind::PauseWrites].into_iter().all(|kind| self.first(kind).is_none()) {
            sums.said.push(phrase!("no log or pause limits that time"));
        }
        let shown = match failures.into_iter().flatten().min_by_key(|failure| !failure.inputs.is_proven()) {
            Some(failure) => Shown::Fails(Box::new(failure)),
            None if self.first(PhaseKind::Backfill).is_none() => Shown::Gap(phrase!("no phase has the kind backfill")),
            None => Shown::Holds(sums.said.joined("; "), sums.inputs),
        };
        (sums.times, shown)
    }
}

impl<'a> Sums<'a> {
    fn needed<T>(&mut self, field: &'static str, of: impl Fn(&crate::model::brief::Move) -> Option<T>) -> Option<T> {
        let value = self.of.timeline.file.r#move.get(&self.of.id).and_then(of);
        if value.is_none() {
            self.inputs.wait_for(FieldRef::entity("move", &self.of.id).field(field));
        }
        value
    }

    fn workloads(&self) -> Vec<WorkloadView<'a>> {
        self.data
            .iter()
            .flat_map(|data| data.workloads().filter_map(|own| data.system().workload(own.id)))
            .collect_vec()
    }

    /// The calculated length of a phase, or its bake time if that is longer.
    fn length(&self, place: usize) -> Option<f64> {
        let timeline = self.of.timeline;
        let bake = timeline.file.phase.get(&timeline.phases[place]).and_then(|phase| phase.bake).map(Span::get);
        self.times.phases.iter().filter(|(own, _)| *own == place).map(|(_, ms)| *ms).chain(bake).reduce(f64::max)
    }

    fn copy(&mut self) -> Option<Failure> {
        let (place, (from, to)) = (self.of.first(PhaseKind::Backfill)?, self.of.ends);
        let size = [from, to].iter().find_map(|id| self.of.timeline.file.dataset.get(id)?.size);
        if size.is_none() {
            self.inputs.wait_for(FieldRef::entity("dataset", &to).field("size"));
        }
        let (rate, size) = (self.needed("copy_rate", |own| own.copy_rate)?, size?);
        let ms = size.get() / rate.get() * 1000.0;
        self.times.phases.push((place, ms));
        self.said.push(phrase!("{size} at {rate} take {}", roughly(ms)));

        let (source, mut inputs) = (self.data.as_ref()?, Provenance::new());
        let rows = rate.get() / source.stated().item_bytes().as_ref()?.p50?.get();
        let shards = source.stated().partitioning().as_ref()?;
        let most = shards.shard_cap.as_ref()?.rps_r?.get() * shards.shards.unwrap_or(1) as f64;
        let reads: f64 = self
            .workloads()
            .iter()
            .filter_map(|x| Some(inputs.num(x.rate_peak())? * (1.0 - inputs.num(x.mix_writes())?)))
            .sum();
        (reads + rows > most && reads <= most).then(|| {
            let [rows, reads, most] = [rows, reads, most].map(per_s_grouped);
            let text =
                phrase!("the copy reads {rows} beside the {reads} of requests, and {} serves {most}", self.of.names[0]);
            Failure { inputs, ..self.of.failure(place, text, "copy more slowly, or from a snapshot") }
        })
    }

    /// The time from the start of the log to the end of the backfill, as far as it is known.
    fn logged(&self) -> Option<(usize, f64)> {
        let (start, end) = (self.of.first(PhaseKind::Replicate)?, self.of.first(PhaseKind::Backfill)?);
        Some((end, (start..=end).filter_map(|place| self.length(place)).sum()))
    }

    fn retention(&mut self) -> Option<Failure> {
        let ((place, ms), kept) = (self.logged()?, self.needed("log_retention", |own| own.log_retention)?);
        let sum = self.said.first().filter(|_| self.times.phases.first() == Some(&(place, ms))).cloned();
        self.said.push(phrase!("the log keeps {kept}"));
        (ms > kept.get()).then(|| {
            let sum = sum.unwrap_or_else(|| phrase!("{} pass until the backfill ends", roughly(ms)));
            self.of.failure(
                place,
                phrase!("{sum}, but the log keeps only {kept}"),
                format!("keep the log for {}, or copy faster", roughly(2.0 * ms)),
            )
        })
    }

    fn catch_up(&mut self) -> Option<Failure> {
        let ((end, logged), applied) = (self.logged()?, self.needed("apply_rate", |own| own.apply_rate)?.get());
        let mut inputs = Provenance::new();
        // Without an average, the peak bounds the load from above.
        let rate = |x: &WorkloadView<'_>| {
            x.stated().rate_avg().or(*x.stated().rate_peak()).map(crate::model::brief::Rate::get)
        };
        let Some(requests) =
            self.workloads().iter().map(rate).sum::<Option<f64>>().filter(|_| !self.workloads().is_empty())
        else {
            self.inputs.wait_for(
                self.workloads().first().map_or(FieldRef::single("workload", ""), |x| x.at.field("rate_peak")),
            );
            return None;
        };
        let writes: f64 = self.workloads().iter().filter_map(|x| Some(rate(x)? * inputs.num(x.mix_writes())?)).sum();
        let place = self
            .of
            .steps
            .iter()
            .find(|(place, kind)| *place > end && *kind == PhaseKind::CatchUp)
            .map_or(end, |(place, _)| *place);
        let is_paused = self.of.first(PhaseKind::PauseWrites).is_some_and(|pause| pause < place);
        let [applied_words, writes_words] = [applied, writes].map(per_s_grouped);
        if writes >= applied {
            self.workloads()
                .iter()
                .filter(|x| x.stated().rate_avg().is_none() && writes < 3.0 * applied)
                .for_each(|x| inputs.wait_for(x.at.field("rate_avg")));
            let text = phrase!(
                "{writes_words} of writes arrive and {applied_words} are applied, so {} never catches up",
                self.of.names[1]
            );
            let repair = phrase!("apply more than {writes_words}, in batches or in parallel");
            return Some(Failure { inputs, ..self.of.failure(if is_paused { end } else { place }, text, repair) });
        }
        self.inputs.include(&inputs, requests >= applied);
        let ms = logged * writes / (applied - writes);
        if !self.times.phases.is_empty() {
            self.backlog = Some((logged * writes / applied, ms)).filter(|_| is_paused);
            self.times.phases.extend((!is_paused && place > end).then_some((place, ms)));
            self.said.push(phrase!(
                "at {applied_words} against {writes_words} of writes, the backlog takes {}",
                roughly(ms)
            ));
        }
        None
    }

    fn pause(&mut self) -> Option<Failure> {
        let start = self.of.first(PhaseKind::PauseWrites)?;
        let Some(end) = self.of.first(PhaseKind::SwitchWrites).filter(|end| *end > start) else {
            return Some(self.of.failure(
                start,
                phrase!("no later phase ends the pause of writes"),
                "switch the writes after the pause (a phase `switch_writes`)",
            ));
        };
        // A phase of unknown length before the pause is taken to wait for the log.
        let waited = self
            .of
            .first(PhaseKind::Backfill)
            .filter(|copy| *copy < start)
            .and_then(|copy| (copy + 1..start).map(|place| self.length(place)).sum::<Option<f64>>());
        let left = self
            .backlog
            .zip(waited)
            .map(|((alone, beside), waited)| alone * (1.0 - waited / beside))
            .filter(|ms| *ms > 0.0);
        self.times.pause = (start..end).filter_map(|place| self.length(place)).chain(left).reduce(|a, b| a + b);
        let (today, movers) = (self.of.today, self.of.timeline.movers(self.of.id));
        let is_moved = |service: &str| movers.as_ref().is_none_or(|all| all.iter().any(|id| id.text() == service));
        let mut workloads = self.workloads();
        workloads.retain(|x| {
            let place = today.stated().workload().get_index_of(x.id);
            movers.iter().zip(place).all(|(all, place)| all.iter().any(|id| today.graph.reaches(place, id)))
        });
        // A write also fails when its call to the source gives up.
        let source = FieldRef::entity("dataset", &self.of.ends.0);
        let calls = today
            .calls()
            .filter(|c| c.callee().is_some_and(|to| to.at == source) && c.caller().is_some_and(|s| is_moved(s.id)));
        let waits = calls.filter_map(|c| match (*c.stated().timeout())? {
            crate::model::brief::Or::A(timeout) => {
                Some(timeout.get() * if c.retries() { f64::from(c.retry().attempts) } else { 1.0 })
            }
            crate::model::brief::Or::B(_) => None,
        });
        let deadline =
            workloads.iter().filter_map(|x| x.stated().deadline().map(Span::get)).chain(waits).reduce(f64::min);
        let budgets = self
            .of
            .target
            .slos()
            .filter(|slo| matches!(slo.stated().sli(), None | Some(Sli::Availability)))
            .filter_map(|slo| {
                let load =
                    workloads.iter().find(|x| slo.stated().workload().as_ref().is_none_or(|own| own.id == *x.id))?;
                Some((
                    (1.0 - slo.stated().objective().as_ref()?.get()) * slo.window().value?.get(),
                    Some(load.mix_writes())
                        .filter(|_| load.stated().mix().is_some())
                        .and_then(|own| own.value)
                        .map_or(1.0, crate::model::brief::Fraction::get),
                ))
            });
        let budget = budgets.min_by(|a, b| (a.0 / a.1).total_cmp(&(b.0 / b.1)));
        let Some(ms) = self.times.pause else {
            if deadline.is_some() || budget.is_some() {
                self.inputs.wait_for(FieldRef::entity("phase", &self.of.timeline.phases[start]).field("bake"));
            }
            return None;
        };
        let (words, is_too_long) = match (deadline, budget) {
            (Some(deadline), _) if ms < deadline => (phrase!(", within the deadline of {}", show_ms(deadline)), false),
            (_, Some((budget, share))) => {
                let used = (ms * share / budget).max(0.01);
                let writing = if share < 1.0 {
                    phrase!(", as {} of the requests write", crate::text::number::percent(share))
                } else {
                    Phrase::new()
                };
                (
                    phrase!(
                        ", which at the mean load uses up to {} of the error budget of {}{writing}",
                        whole_percent((100.0 * used).ceil() / 100.0),
                        roughly(budget)
                    ),
                    used > 1.0,
                )
            }
            (Some(deadline), None) => (
                phrase!(", beyond their deadline of {}, and no objective allows them to fail", show_ms(deadline)),
                true,
            ),
            (None, None) => (Phrase::new(), false),
        };
        let text = phrase!("writes pause for {}{words}", roughly(ms));
        self.said.push(text.clone());
        is_too_long.then(|| {
            self.of.failure(start, text, "copy and catch up before the pause, so that it only applies the last changes")
        })
    }
}
