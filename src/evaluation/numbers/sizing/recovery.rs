//! The time to recover from each tolerated failure and from a backup, against the RTO and the error budget.

use super::Subject;
use super::cases::{Case, Cases};
use super::measure::{Measure, bytes, rate};
use super::row::{Resource, Row, Weight};
use crate::evaluation::numbers::failover::unplaced_takeover_ms;
use crate::evaluation::numbers::outcome::{Lost, Writes, has_timers};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Struck, losses, rediscovery, steering_ms};
use crate::model::system::load::exceeds;

use crate::text::number::{percent, significant};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    Detection,
    Failover,
    Promotion,
    Restore,
    MovingTraffic,
    ScalingUp,
}

impl Step {
    fn word(self) -> &'static str {
        match self {
            Self::Detection => "detection",
            Self::Failover => "failover",
            Self::Promotion => "promotion",
            Self::Restore => "restore",
            Self::MovingTraffic => "moving traffic",
            Self::ScalingUp => "scaling up",
        }
    }
}

/// The steps of a recovery, one after the other.
#[derive(Debug, Default)]
struct Steps {
    all: Vec<(f64, Step)>,
    /// The time of a step that is not stated.
    lacks: Option<FieldRef>,
    remarks: Vec<Phrase>,
    trace: Provenance,
}

impl Steps {
    /// For data that is lost with its backups.
    fn endless() -> Self {
        Self { all: vec![(f64::INFINITY, Step::Restore)], ..Self::default() }
    }

    fn add(&mut self, ms: f64, step: Step) {
        self.all.extend((ms > 0.0).then_some((ms, step)));
    }

    fn stated(&mut self, time: Option<Span>, at: FieldRef, step: Step) {
        match time {
            Some(time) => {
                self.trace.note(at, Origin::Stated, Shown::Ms(time.get()));
                self.add(time.get(), step);
            }
            None => self.lacks = self.lacks.or(Some(at)),
        }
    }

    fn detect(&mut self, failure: &FailureView<'_>) {
        if let Some(time) = *failure.stated().detect() {
            self.stated(Some(time), failure.at.field("detect"), Step::Detection);
        }
    }

    /// Traffic moves only once the failure is detected, even if a store has failed over sooner.
    fn await_detection(&mut self, failure: &FailureView<'_>) {
        if let [(ms, Step::Failover), moving @ (_, Step::MovingTraffic)] = self.all[..]
            && failure.stated().detect().is_some_and(|time| time.get() > ms)
        {
            self.all.clear();
            self.detect(failure);
            self.all.push(moving);
            self.remarks.push(phrase!("the failover of {} ends meanwhile", Measure::Time.show(ms)));
        }
    }

    /// The detection of the failure, else that of the dataset, and the promotion of a replica.
    fn promote(&mut self, d: &DatasetView<'_>, failure: &FailureView<'_>) {
        let stated = d.replication().stated().failover().clone().unwrap_or_default();
        let promotion = d.at.field("replication.failover.promotion");
        self.lacks = stated.promotion.is_none().then_some(promotion);
        match (*failure.stated().detect(), stated.detect) {
            (None, own @ Some(_)) => self.stated(own, d.at.field("replication.failover.detect"), Step::Detection),
            (time, _) => self.stated(time, failure.at.field("detect"), Step::Detection),
        }
        self.stated(stated.promotion, promotion, Step::Promotion);
    }

    fn ms(&self) -> f64 {
        self.all.iter().map(|(ms, _)| ms).sum()
    }

    fn kinds(&self) -> Vec<Step> {
        self.all.iter().map(|(_, step)| *step).collect_vec()
    }

    fn sum(&self) -> String {
        if self.ms().is_infinite() {
            return "no replica and no backup is left".to_owned();
        }
        self.all
            .iter()
            .map(|(ms, step)| format!("{} {}", Measure::Time.show(*ms), step.word()))
            .collect_vec()
            .join(" + ")
    }

    /// Adds the time until the services that a case overloads have more instances.
    fn scale_up(&mut self, cases: &Cases<'_>, case: &Case) {
        let short = |(part, s): (usize, ServiceView<'_>)| {
            let (left, load) = (case.left(part).filter(|left| *left < 1.0)?, case.demand.parts[part].admitted);
            let carried = s
                .load()
                .capacity
                .map(|all| all * left)
                .filter(|carried| exceeds(load, *carried) && cases.model.is_needed[part])?;
            let is_standby = s.runs_on_standby(&losses(&case.world, &s.at).0);
            (is_standby || s.max_replicas().value > *s.stated().replicas()).then_some(())?;
            let most = s.stated().max_replicas().zip(*s.stated().replicas()).zip(s.load().capacity);
            let most =
                most.map(|((most, now), all)| all * most as f64 / now as f64).filter(|most| exceeds(load, *most));
            let later = most.map_or_else(String::new, |most| format!(", and only {} afterwards", rate(most)));
            let text =
                phrase!("{} carries {} of {} until it has more instances{later}", s.id, rate(carried), rate(load));
            Some((s.scale_up_ms(&mut Provenance::new()), s.at, text))
        };
        let is_unproven = |(part, s): &(usize, ServiceView<'_>)| {
            s.stated().sites().is_some()
                && s.load().capacity.is_none()
                && cases.model.is_needed[*part]
                && case.left(*part).is_some_and(|left| left < 1.0)
                && s.runs_on_standby(&losses(&case.world, &s.at).0)
        };
        // A smaller standby site may have to scale up first.
        let unproven = cases.w.services().enumerate().find(is_unproven);
        self.lacks = self.lacks.or(unproven.map(|(_, s)| s.at.field("instance_capacity")));
        let slowest = cases
            .w
            .services()
            .enumerate()
            .filter_map(short)
            .max_by(|a, b| a.0.unwrap_or(f64::MAX).total_cmp(&b.0.unwrap_or(f64::MAX)));
        if let Some((ms, at, text)) = slowest {
            let moved = if self.all.is_empty() {
                String::new()
            } else {
                let least = if self.lacks.is_some() { " at the earliest" } else { "" };
                format!("requests resume after {}{least}, but ", Measure::Time.show(self.ms()))
            };
            self.remarks.push(phrase!("{moved}{text}"));
            self.stated(ms.map(Span::base), at.field("scaling.delay"), Step::ScalingUp);
        }
    }

    /// The row without its supply. Steps that are not stated leave it open, unless the others are too long already.
    fn row(self, at: FieldRef, case: &Case) -> Row {
        let subject = case.failure.and_then(|at| at.id).map_or("time to recover".into(), Subject::Recovery);
        let (ms, sum, opening) = (self.ms(), self.sum(), case.world.opening());
        Row {
            need: Some(ms).filter(|ms| *ms > 0.0),
            because: if sum.is_empty() { opening } else { phrase!("{opening}, {sum}") },
            steps: self.kinds(),
            remarks: self.remarks,
            doubt: self.lacks,
            failure: case.failure,
            trace: self.trace,
            ..Row::new(at, Resource::Recovery, subject, Measure::Time, at.field("rto"))
        }
    }
}

/// The steps until a dataset takes writes again; `None` where nothing ends the outage, or no method knows it.
fn steps(d: &DatasetView<'_>, failure: &FailureView<'_>, struck: &Struck) -> Option<Steps> {
    let (r, outcome, mut own) = (d.replication(), &struck.outcome, Steps::default());
    let stated = r.stated().failover().clone().unwrap_or_default();

    match &outcome.writes {
        Writes::Continue => {}
        Writes::AfterFailover | Writes::Uncovered(_) if struck.event.has_region() && stated.promotion.is_some() => {
            own.promote(d, failure);
        }
        Writes::AfterFailover => {
            let pause = outcome
                .shown_pause(d)
                .map(|time| time.longest)
                .or_else(|| unplaced_takeover_ms(d, &mut Provenance::new()))
                .filter(|_| has_timers(d));
            // A failover includes the time in which the store notices the failure.
            own.add(pause.unwrap_or(0.0), Step::Failover);
            own.lacks = pause.is_none().then(|| d.at.field("replication.failover.detect"));
            own.trace.mention(r.failover_detect());
            let rare = outcome
                .shown_pause(d)
                .and_then(|time| time.rare)
                .filter(|(ms, _)| pause.is_some() && rto(d) < Some(*ms));
            own.remarks
                .extend(rare.filter(|_| rto(d).is_some()).map(|(ms, cause)| phrase!("{} if {cause}", show_ms(ms))));
        }
        Writes::ByHand => own.promote(d, failure),
        Writes::Stop { .. } if outcome.lost == Lost::All && has_backup(d) => {
            let (time, off_site) = (d.backup_restore_time(), d.backup_off_site());
            own.detect(failure);
            own.stated(time.value, time.at, Step::Restore);
            match off_site.value {
                Some(false) if struck.event.has_region() => own = Steps::endless(),
                None if struck.event.has_region() => own.lacks = own.lacks.or(Some(off_site.at)),
                _ => {}
            }
        }
        _ => return None,
    }
    Some(own)
}

fn has_backup(d: &DatasetView<'_>) -> bool {
    d.stated().backup().as_ref().is_some_and(|backup| backup.kind != Some(BackupKind::None))
}

fn rto(d: &DatasetView<'_>) -> Option<f64> {
    if let Or::A(time) = (*d.stated().rto())? { Some(time.get()) } else { None }
}

/// Compares a row with an RTO, and with the strictest error budget of the workloads that need a part.
fn against(cases: &Cases<'_>, part: usize, rto: Option<f64>, mut row: Row) -> Row {
    let applies = |slo: &SloView<'_>| {
        let workload = slo.stated().workload().as_ref().and_then(|id| cases.w.workload(id));
        slo.sli().value == Some(Sli::Availability) && workload.is_some_and(|x| cases.model.needs(&x.at, part))
    };
    let budget = |slo: SloView<'_>| {
        let window = slo.window().value?.get();
        Some(((1.0 - slo.stated().objective().as_ref()?.get()) * window, window, slo.at))
    };
    let least = cases.w.slos().filter(applies).filter_map(budget).min_by(|a, b| a.0.total_cmp(&b.0));
    if let Some((ms, (budget, window, _))) = row.need.zip(least).filter(|(ms, _)| ms.is_finite() && row.doubt.is_none())
    {
        let share = if ms > budget {
            format!("{} times", show_short(significant(ms / budget)))
        } else {
            format!("{} of", percent(ms / budget))
        };
        row.remarks.push(phrase!("{share} the error budget of {} in {}", show_ms(budget), show_ms(window)));
    }
    match (rto, least) {
        (Some(ms), _) => {
            row.trace.note(row.field, Origin::Stated, Shown::Ms(ms));
            Row { has: rto, weight: row.weight.max(Weight::Warning), ..row }
        }
        // Only a part of the requests may fail meanwhile.
        (None, Some((ms, _, slo))) => {
            Row { has: Some(ms), field: slo.field("objective"), weight: Weight::Advice, ..row }
        }
        (None, None) => row,
    }
}

/// The longest row of each failure; equal ones count once.
fn longest(all: Vec<Row>) -> Vec<Row> {
    let mut kept: Vec<Row> = Vec::new();
    for row in all {
        match kept
            .iter_mut()
            .find(|known| known.failure == row.failure || (known.need, known.doubt) == (row.need, row.doubt))
        {
            Some(known) if (row.doubt.is_some(), row.need) > (known.doubt.is_some(), known.need) => *known = row,
            Some(_) => {}
            None => kept.push(row),
        }
    }
    kept
}

pub(super) fn of_dataset(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>) -> Vec<Row> {
    let of_case = |case: &Case| {
        let struck = case.demand.state.datasets.iter().find(|struck| struck.part == part)?;
        let failure = cases.w.failure(&case.failure?.id?)?;
        let mut own = steps(d, &failure, struck)?;
        (own.ms() > 0.0 || own.lacks.is_some() && rto(d).is_some()).then_some(())?;
        let mut steering = Provenance::new();
        let ttl = if struck.event.has_region() { rediscovery(cases.w, &mut steering) } else { 0.0 };
        own.add(
            if steering.any_assumed() && !cases.w.topology().traffic_steering_ttl().stated() { 0.0 } else { ttl },
            Step::MovingTraffic,
        );
        own.trace.mention_all(&steering);
        own.await_detection(&failure);
        // The other settings of a failover cannot shorten the stated steps of a move to another region.
        own.trace
            .include(&struck.outcome.inputs, !(struck.event.has_region() && own.kinds().contains(&Step::Promotion)));
        // An input that decides whether there is a failover at all leaves the RTO open.
        own.lacks = own.lacks.or_else(|| Some(rto(d).and(own.trace.deciding().first())?.at));
        if own.ms().is_finite() {
            own.scale_up(cases, case);
        }
        Some(against(cases, part, rto(d), Row { weight: Weight::Error, ..own.row(d.at, case) }))
    };
    let is_kept = !d.is_cache() || rto(d).is_some();
    let mut rows = longest(cases.all.iter().filter(|_| is_kept).filter_map(of_case).collect_vec());
    rows.extend(restore(d).filter(|own| rows.iter().all(|row| !row.has_restore() || row.need < own.need)));
    rows
}

/// The restore after a deletion by mistake, which reaches every replica.
fn restore(d: &DatasetView<'_>) -> Option<Row> {
    let (w, time, mut own) = (d.system(), d.backup_restore_time(), Steps::default());
    let mistake = w.failure_of(&[FailureMode::OperatorError], &d.at);
    let may_restore = d.stated().backup().is_none()
        && d.stated().size().is_some()
        && *d.stated().system_of_record() != Some(false)
        && !d.is_cache()
        && !d.is_broker();
    (time.stated() || rto(d).is_some() && (has_backup(d) || may_restore)).then_some(())?;
    let is_promised = mistake.as_ref().is_some_and(FailureView::is_tolerated);
    let is_only_copy = d.replication().n().value == Some(1)
        && d.replication().is_described()
        && !d.is_opaque()
        && w.stance_on(FailureMode::NodeLoss, &d.at).value != Some(Stance::OutOfScope);
    mistake.iter().filter(|_| is_promised).for_each(|failure| own.detect(failure));
    own.stated(time.value, time.at, Step::Restore);
    let cause = if is_only_copy && !is_promised {
        "no replica takes over"
    } else {
        "a deletion by mistake reaches every replica"
    };
    let because = match (time.value, d.stated().size().zip(rto(d).filter(|ms| *ms > 0.0))) {
        (None, Some((size, ms))) => phrase!(
            "{} in {} needs {}",
            bytes(size.get()),
            show_ms(ms),
            Measure::Bandwidth.show(Measure::Bandwidth.at_least(1000.0 * size.get() / ms))
        ),
        (None, None) => cause.into(),
        (Some(_), _) => phrase!("{cause}: {}", own.sum()),
    };
    let weight = match mistake.as_ref().and_then(|failure| *failure.stated().stance()) {
        _ if is_promised || is_only_copy => Weight::Error,
        Some(_) => Weight::Advice,
        None => Weight::Warning,
    };
    if let Some(ms) = rto(d) {
        own.trace.note(d.at.field("rto"), Origin::Stated, Shown::Ms(ms));
    }
    Some(Row {
        need: Some(own.ms()).filter(|_| time.value.is_some()),
        has: rto(d),
        because,
        steps: own.kinds(),
        doubt: own.lacks,
        weight,
        failure: mistake.filter(|_| is_promised).map(|failure| failure.at),
        trace: own.trace,
        ..Row::new(d.at, Resource::Recovery, Subject::Restore, Measure::Time, d.at.field("rto"))
    })
}

/// The time until traffic has left a lost place, for the failures in which no dataset takes longer.
pub(super) fn of_traffic(cases: &Cases<'_>, known: &[Row]) -> Vec<Row> {
    let w = cases.w;
    let strictest = w.datasets().filter_map(|d| Some((rto(&d)?, d.at))).min_by(|a, b| a.0.total_cmp(&b.0));
    let of_case = |case: &Case| {
        let failure = w.failure(&case.failure?.id?)?;
        let mut entries = w.graph.reach.iter().filter_map(|reach| reach.entry);
        let is_moved = |entry: &usize| {
            let is_standby = w.service_at(*entry).is_some_and(|s| s.runs_on_standby(&losses(&case.world, &s.at).0));
            case.left(*entry).is_some_and(|left| left < 1.0 || is_standby)
        };
        let (entry, mut own) = (entries.find(is_moved)?, Steps::default());
        own.detect(&failure);
        let mut steering = Provenance::new();
        let ttl =
            Some(steering_ms(w, &case.world, &mut steering)).filter(|_| w.topology().traffic_steering_ttl().stated());
        own.add(ttl.unwrap_or(0.0), Step::MovingTraffic);
        own.trace.mention_all(&steering);
        own.scale_up(cases, case);
        let is_covered = known
            .iter()
            .any(|row| row.resource == Resource::Recovery && row.failure == case.failure && row.need >= Some(own.ms()));
        // The RTO of a dataset covers the move to another region, and not each lost instance.
        let rto = strictest.filter(|_| case.world.events.iter().any(|(event, _)| event.has_region()));
        let mut row = Some(own).filter(|own| own.ms() > 0.0 && !is_covered)?.row(cases.model.at(entry), case);
        row.field = rto.map_or(FieldRef::single("slo", ""), |(_, at)| at.field("rto"));
        Some(against(cases, entry, rto.map(|(ms, _)| ms), row))
            .filter(|row| row.has.is_some() || ttl > Some(0.0) || !row.remarks.is_empty())
    };
    longest(cases.all.iter().filter_map(of_case).collect_vec())
}
