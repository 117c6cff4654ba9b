//! Whether multiplied load keeps a service overloaded. Arithmetic raises the question, and the simulation answers it.

use crate::evaluation::numbers::sizing::sizing;
use crate::evaluation::rules::prelude::*;
use crate::evaluation::simulation::Kind;
use crate::evaluation::simulation::evidence::{Outcome, evidence};

/// From this factor on a service recovers only below 12.5% utilisation, which is less than any planned peak.
const HOPELESS: f64 = 8.0;

/// The peak utilisation of a service, if it follows from stated values.
pub(super) fn stated_peak(s: Option<&ServiceView<'_>>, t: &mut Provenance) -> Option<f64> {
    let mut inputs = Provenance::new();
    let s = s?;
    let by_capacity = s.take_utilisation(&mut inputs);
    if let Some((peak, _)) = by_capacity
        && inputs.is_proven()
    {
        t.extend(&inputs);
        return Some(peak);
    }
    if !s.is_store() {
        return None;
    }
    // A store can state the capacity of its nodes instead.
    let (peak, row) = sizing(s.system()).fullest(&s.at)?;
    t.extend(&row.trace);
    Some(peak)
}

/// Whether `factor` times the load exceeds the capacity; None if that depends on a utilisation that is not known.
pub(super) fn persists(factor: f64, peak: Option<f64>) -> Option<bool> {
    peak.map(|peak| peak * factor >= 1.0).or((factor >= HOPELESS).then_some(true))
}

/// "stock recovers only below 3.7% utilisation (peak: 60%)".
fn recovery(service: impl std::fmt::Display, factor: f64, peak: Option<f64>) -> Phrase {
    let percent = |share: f64| show_short(share * 100.0);
    match peak {
        Some(peak) if peak * factor < 1.0 => {
            phrase!("{service} still recovers, at {}% utilisation", percent(peak * factor))
        }
        Some(peak) => {
            phrase!("{service} recovers only below {}% utilisation (peak: {}%)", percent(1.0 / factor), percent(peak))
        }
        None => phrase!("{service} recovers only below {}% utilisation", percent(1.0 / factor)),
    }
}

/// The answer of the simulation for one service.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Simulated<'a> {
    StaysOverloaded,
    /// It recovers slowly, or not at a tenth more load.
    NearTheLimit,
    /// With the one protection that it owes this to.
    Recovers(Option<&'a str>),
    /// The runs are too long or deferred, and the brief states a protection that arithmetic cannot judge.
    Unclear,
    /// Arithmetic decides.
    Unknown,
}

impl<'a> Simulated<'a> {
    pub fn of(w: &'a System<'a>, service: Option<&ServiceView<'_>>) -> Self {
        let Some(s) = service.filter(|s| s.load().capacity.is_some()) else { return Self::Unknown };
        let found = evidence(w);
        if found.collapses().any(|(_, collapse)| collapse.parts.contains(&s.at)) {
            return Self::StaysOverloaded;
        }
        match found.of_outage(Kind::Capacity, s.id) {
            // The model cannot know how a provider treats more than its capacity.
            Some(Outcome::Recovers(..)) if s.is_external() && !is_protected(w, s) => Self::Unknown,
            Some(Outcome::Recovers(_, thanks_to)) => Self::Recovers(thanks_to.as_deref()),
            Some(Outcome::Near(_)) => Self::NearTheLimit,
            Some(Outcome::Fails(other)) if other.is_passing => Self::NearTheLimit,
            Some(Outcome::NotChecked(_) | Outcome::Unconfirmed(_)) if is_protected(w, s) => Self::Unclear,
            None if (found.is_too_large || found.is_pending) && is_protected(w, s) => Self::Unclear,
            _ => Self::Unknown,
        }
    }

    /// The severity of a finding to which arithmetic gives this one. It is an error only if the finding is the cause.
    pub fn severity(self, arithmetic: Severity, is_cause: bool) -> Severity {
        match self {
            Self::StaysOverloaded if is_cause => Severity::Error,
            Self::NearTheLimit | Self::Unclear => arithmetic.min(Severity::Warn),
            Self::Recovers(_) => Severity::Info,
            Self::StaysOverloaded | Self::Unknown => arithmetic,
        }
    }

    /// A clause on the recovery of a service: that of [`recovery`], unless the simulation contradicts it.
    pub fn clause(self, service: impl std::fmt::Display, factor: f64, peak: Option<f64>) -> Phrase {
        match (self, persists(factor, peak)) {
            (Self::Recovers(Some(protection)), Some(true)) => {
                phrase!("{service} recovers only because of {protection}")
            }
            (Self::Recovers(None), Some(true)) => phrase!("{service} still recovers in a simulation"),
            (Self::NearTheLimit, _) => {
                phrase!("the system is near the load at which it no longer recovers from an outage of {service}")
            }
            (Self::Unclear, Some(true)) => phrase!("only `dsbench simulate` shows whether {service} recovers"),
            (Self::StaysOverloaded, Some(false)) => phrase!("{service} does not recover in a simulation"),
            _ => recovery(service, factor, peak),
        }
    }
}

/// Whether a short queue, shedding, cancellation or a breaker is stated for a service, or it is a store that throttles.
pub(in crate::evaluation::rules) fn is_protected(w: &System<'_>, s: &ServiceView<'_>) -> bool {
    let guards = |c: CallView<'_>| {
        *c.stated().cancel_propagation() == Some(true)
            || c.breaker_kind().value.is_some_and(|kind| kind != BreakerKind::None)
    };
    let patience =
        w.calls_to(s.id).filter_map(|c| Some(c.timeout().value?.value()?.get())).fold(f64::INFINITY, f64::min);
    // A queue that holds requests beyond their timeout is as harmful as one without a bound.
    let is_short = |q: QueueView<'_>| match q.bound().value {
        Some(Or::A(wait)) => wait.get() < patience,
        Some(Or::B(Or::A(items))) => {
            let t = &mut Provenance::new();
            q.take_rate_out(t).is_none_or(|rate| items as f64 * q.copies(t) / rate * 1000.0 < patience)
        }
        _ => false,
    };
    s.throttles() || w.queues_on(s.id).any(is_short) || w.shed_on(s.id).is_some() || w.calls_to(s.id).any(guards)
}
