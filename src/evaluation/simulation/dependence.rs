//! Whether the verdict on a fault depends on a value that the brief does not state, and from which value on.

use dsbench_simulation::Log;

use super::build::{Assumed, Design, Unstated, UnstatedKind as K};
use super::cause::cause;
use super::experiment::{Experiment, Size, struck};
use super::fault::Fault;
use super::measured::recovery_ms;
use super::options::{Control, Error, Options};
use crate::collect::CollectVec;
use crate::model::brief::units::show_ms;
use crate::model::system::{FieldRef, System};
use crate::text::number::{about, amount, rounded, whole_percent};
use crate::text::some_of;

/// In the order in which they are suspected.
const ALL_KINDS: [K; 6] = [K::Capacity, K::RetryOn, K::Attempts, K::HitRatio, K::ProbeTimeout, K::ServiceTime];
/// The halvings of a range, which find a threshold to 3% of it.
const STEPS: usize = 5;

/// One run of a design with assumed values.
pub(super) struct Sample {
    pub experiment: Experiment,
    pub log: Log,
    recovers: bool,
}

pub(super) enum Dependence {
    /// Both ends of the ranges give the same verdict; with the recovery time at the unfavourable one.
    None(f64),
    On(Box<Condition>),
}

/// The condition under which the system recovers.
pub(super) struct Condition {
    pub fields: Vec<FieldRef>,
    /// Follows "recovers only if".
    pub text: String,
    /// The share of the range in which it does; the smaller, the worse.
    pub room: f64,
    /// A run in which it does not, and the assumption behind that run.
    pub failing: Sample,
    pub assumption: String,
}

pub(super) struct Question<'a> {
    pub w: &'a System<'a>,
    pub fault: &'a Fault,
    pub options: &'a Options,
    pub control: &'a Control<'a>,
}

impl Question<'_> {
    fn sample(&self, assumed: Assumed) -> Result<Sample, Error> {
        let design = Design::assuming(self.w, assumed)?;
        let experiment = Experiment::sized(self.w, &design, self.fault, self.options, Size::Smallest)?;
        let log = experiment.run(self.options.seed, self.control)?;
        Ok(Sample { recovers: experiment.recovers(&log), experiment, log })
    }

    /// `recovers` is the verdict for `design`, which has the most favourable values.
    pub fn dependence(&self, design: &Design, recovers: bool) -> Result<Dependence, Error> {
        let is_open = |kind: &K| design.unstated.iter().any(|one| one.kind == *kind);
        // Only another service time can help a design that fails.
        let kinds: Vec<K> =
            ALL_KINDS.into_iter().filter(|k| is_open(k) && (recovers || *k == K::ServiceTime)).collect_vec();
        if kinds.is_empty() {
            return Ok(Dependence::None(0.0));
        }
        let harsh = self.sample(kinds.iter().fold(Assumed::MILD, |all, kind| all.with(*kind, 1.0)))?;
        if harsh.recovers == recovers {
            return Ok(Dependence::None(recovery_ms(&harsh.experiment.plan, &harsh.log)));
        }
        // A single kind may decide, or else the capacity once all others are unfavourable.
        let others = kinds.iter().fold(Assumed::MILD, |all, kind| all.with(*kind, 1.0)).with(kinds[0], 0.0);
        for (kind, base) in kinds.iter().map(|kind| (*kind, Assumed::MILD)).chain([(kinds[0], others)]) {
            let end = self.sample(base.with(kind, 1.0))?;
            if end.recovers != recovers {
                let mut condition = self.condition(kind, base, end)?;
                if base != Assumed::MILD {
                    let more = design.unstated.iter().filter(|one| one.kind.is_of_retries() && !kind.is_of_retries());
                    let more = more.map(|one| one.at).collect_vec();
                    condition.text += if more.is_empty() { "" } else { ", or if no timeout is retried" };
                    condition.fields.extend(more);
                }
                return Ok(Dependence::On(Box::new(condition)));
            }
        }
        Ok(Dependence::None(0.0))
    }

    /// `end` is the run at the far end of the range of a kind, whose verdict differs from that at the near end.
    fn condition(&self, kind: K, base: Assumed, end: Sample) -> Result<Condition, Error> {
        let (mut near, mut far) = (0.0, 1.0);
        for _ in (0..STEPS).filter(|_| matches!(kind, K::Capacity | K::ServiceTime | K::HitRatio)) {
            let middle = f64::midpoint(near, far);
            let is_far = self.sample(base.with(kind, middle))?.recovers == end.recovers;
            *(if is_far { &mut far } else { &mut near }) = middle;
        }
        let (safe, is_reversed) = (if end.recovers { far } else { near }, end.recovers);
        let failing = if is_reversed { self.sample(base)? } else { end };
        let Sample { experiment: Experiment { design, plan }, log, .. } = &failing;
        let mut open: Vec<&Unstated> = design.unstated.iter().filter(|one| one.kind == kind).collect_vec();
        let suspects = [cause(design, plan, log).culprit.stations(), &struck(design, &plan.disturbances)].concat();
        let first = suspects.iter().find_map(|i| open.iter().position(|one| one.station == *i)).unwrap_or(0);
        open.swap(0, first);
        let one = *open[0];
        // Below the lowest utilisation that was tried, only a part without a limit is known to recover.
        let place = if safe > 0.0 || kind == K::HitRatio { safe } else { far };
        let at_limit = Design::assuming(self.w, base.with(kind, place))?;
        let limit = at_limit.unstated.iter().find(|other| other.at == one.at).and_then(|other| other.value);
        let (name, limit, used) = (design.stations[one.station].name(), limit.unwrap_or(0.0), one.value.unwrap_or(0.0));
        let (text, assumption) = match kind {
            K::Capacity => {
                let (rate, share) = (about(limit), whole_percent(at_limit.utilisation(one.station)));
                let least = if safe > 0.0 { "" } else { "more than " };
                (
                    format!("{name} can do {least}{rate}/s, a peak utilisation of {share}"),
                    format!("a capacity of {}/s", amount(used)),
                )
            }
            K::ServiceTime => {
                let side = if is_reversed { "at least" } else { "at most" };
                (
                    format!("{name} takes {side} {} for a request", show_ms(rounded(limit, 2))),
                    format!("a service time of {}", show_ms(rounded(used, 2))),
                )
            }
            K::RetryOn => {
                let calls = open.iter().filter_map(|one| one.at.id);
                (format!("timeouts are not retried by {}", some_of(calls, 2)), "retries after timeouts".to_owned())
            }
            K::Attempts => {
                let calls = open.iter().filter_map(|one| one.at.id);
                (
                    format!("timeouts are not retried by {}", some_of(calls, 2)),
                    "3 attempts, also after timeouts".to_owned(),
                )
            }
            K::HitRatio => (
                format!("the hit ratio of {} is at least {}", one.at.name(), whole_percent(limit)),
                "an empty cache".to_owned(),
            ),
            K::ProbeTimeout => {
                (format!("the probes of {name} do not wait behind its requests"), "a probe timeout of 1s".to_owned())
            }
        };
        let fields =
            open.iter().take(if kind.is_of_retries() { usize::MAX } else { 1 }).map(|one| one.at).collect_vec();
        Ok(Condition { fields, text, room: if is_reversed { 1.0 - safe } else { safe }, assumption, failing })
    }
}
