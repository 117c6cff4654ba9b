//! The outcome of one concrete failure for one dataset: when it takes writes again, and which writes it loses.
//!
//! The RPO, the RTO, tolerance, the map, the document and `plan` all read this.

mod cut;
mod events;
mod hosted;
mod replicas;

pub(crate) use events::{Event, events};

use super::failover::{Takeover, lag_of, leader_search_ms, takeover_after, unplaced_takeover_ms};
use super::prelude::*;
use crate::model::system::loss::Exposure;

/// The writes of the side that goes on.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) enum Writes {
    Continue,
    AfterFailover,
    /// A person promotes a replica.
    ByHand,
    /// They stop for as long as the failure lasts.
    Stop {
        text: Phrase,
        field: &'static str,
        lack: Lack,
    },
    /// An input is missing.
    #[default]
    Unknown,
    /// No method covers it, for this reason.
    Uncovered(Phrase),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Lack {
    Replica,
    Quorum,
    Failover,
}

/// The acknowledged writes that are gone after the repair.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Lost {
    Nothing,
    #[default]
    Unknown,
    /// Those of the replication lag, and those that a cut-off leader goes on to acknowledge.
    Recent,
    All,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Outcome {
    pub writes: Writes,
    pub lost: Lost,
    /// The time for which a cut-off leader still acknowledges writes, ms; infinite if nothing stops it.
    pub old_leader_ms: f64,
    /// The replicas that go on, and their number before.
    pub left: Option<(u64, u64)>,
    /// The lost replicas that could acknowledge a write on their own.
    pub exposure: Option<Exposure>,
    /// Whether a whole region is lost, so that a replica in another one has to take over.
    pub is_of_region: bool,
    pub inputs: Provenance,
    pub loss_inputs: Provenance,
}

impl Outcome {
    pub fn of(d: &DatasetView<'_>, event: &Event) -> Self {
        d.system().memo.events.get_or_insert((*d.id, event.clone()), || Self::calculate(d, event))
    }

    fn calculate(d: &DatasetView<'_>, event: &Event) -> Self {
        let (r, mut out) = (d.replication(), Self::default());
        let is_single = *r.stated().n() == Some(1);
        let is_gone = matches!(event, Event::Places(lost) if replicas::has_no_place_left(d, lost));
        let scheme = if is_single || is_gone { out.inputs.mention(r.scheme()) } else { out.inputs.require(r.scheme()) };
        let Some(scheme) = scheme else { return out };
        let mut count = replicas::Count { d, r, scheme, out: &mut out };
        let writes = match event {
            _ if scheme == Scheme::Custom => {
                Some(Writes::Uncovered(phrase!("no method covers the custom replication of {}", d.id)))
            }
            _ if d.is_opaque() => count.hosted(event),
            Event::Machines(lost) => count.machines(*lost),
            Event::Places(lost) if is_gone => Some(count.all_places(lost)),
            Event::Places(lost) => count.places(lost),
            Event::Partition(side, others) if count.is_placed() => count.partition(side, others),
            Event::Partition(..) | Event::Isolated => count.isolated(),
        };
        Self { writes: writes.unwrap_or_default(), is_of_region: event.has_region(), ..out }
    }

    /// The time without writes, if a failover ends it.
    pub fn pause(&self, d: &DatasetView<'_>, t: &mut Provenance) -> Option<Takeover> {
        (self.writes == Writes::AfterFailover)
            .then(|| takeover_after(d.system(), d, self.is_of_region, t)?.ok())
            .flatten()
    }

    /// The same for readers. The default timer of an election says nothing about a controller or a named product.
    pub fn shown_pause(&self, d: &DatasetView<'_>) -> Option<Takeover> {
        let is_plain_election = d.replication().scheme().value.is_some_and(Scheme::is_consensus)
            && (d.stated().product().is_none_or(|product| product == StoreProduct::Other)
                || d.replication().leader_lease().stated());
        self.pause(d, &mut Provenance::new()).filter(|_| has_timers(d) || is_plain_election)
    }

    /// The longest pause by stated timers or those of the product, also where the zones are not known, ms.
    pub fn longest_pause(&self, d: &DatasetView<'_>) -> Option<f64> {
        (self.writes == Writes::AfterFailover && has_timers(d)).then_some(())?;
        self.shown_pause(d).map(|time| time.longest).or_else(|| unplaced_takeover_ms(d, &mut Provenance::new()))
    }

    /// The span of the writes that are lost, ms; a lag that is not stated counts as none.
    pub fn lost_ms(&self, d: &DatasetView<'_>) -> f64 {
        let lag = || match d.replication().async_lag_max().value {
            Some(Or::A(most)) => most.get(),
            _ => lag_of(d, &mut Provenance::new()).map_or(0.0, |(ms, _)| ms),
        };
        match self.lost {
            Lost::Nothing | Lost::Unknown => 0.0,
            Lost::Recent => self.old_leader_ms + lag(),
            Lost::All => f64::INFINITY,
        }
    }

    /// "up to 30s of writes".
    pub fn loss_in_words(&self, d: &DatasetView<'_>) -> String {
        let r = d.replication();
        let is_percentile = self.old_leader_ms == 0.0 && !matches!(r.async_lag_max().value, Some(Or::A(_)));
        let p99 = r.async_lag_p99();
        match (self.lost, self.lost_ms(d)) {
            (Lost::Nothing, _) => "no acknowledged write".to_owned(),
            (Lost::Unknown, _) => "not known".to_owned(),
            (Lost::All, _) => "all data".to_owned(),
            (_, f64::INFINITY) => "all writes of the old leader until the repair".to_owned(),
            (_, 0.0) => "the writes that are not yet replicated".to_owned(),
            (_, ms) if ms == self.old_leader_ms => format!("up to {} of writes plus the lag", show_ms(ms)),
            (_, ms) if is_percentile && p99.value.is_none() => format!("{} of writes at the median lag", show_ms(ms)),
            (_, ms) if is_percentile && p99.stated() => format!("up to {} of writes at the p99 lag", show_ms(ms)),
            (_, ms) => format!("up to {} of writes", show_ms(ms)),
        }
    }

    /// "resume after 20s to 40s"; it follows "writes".
    pub fn writes_in_words(&self, d: &DatasetView<'_>) -> Phrase {
        let mut words = self.resumption(d);
        if self.writes == Writes::AfterFailover {
            let arbiter = d.at.field("replication.failover.arbiter_placement");
            let is_in_doubt = self.left.is_some_and(|(left, all)| 2 * left <= all)
                && self.inputs.deciding().iter().any(|input| input.at == arbiter);
            words.extend(is_in_doubt.then_some(", if a majority is left to decide it"));
            words.extend((!self.is_of_region).then(|| search_in_words(d)));
        }
        words
    }

    fn resumption(&self, d: &DatasetView<'_>) -> Phrase {
        match (&self.writes, self.shown_pause(d)) {
            (_, Some(time)) => {
                let (least, most) = (show_ms(time.shortest), show_ms(time.longest));
                let typically = if d.replication().fact(|fact| fact.failover).is_some() { "typically " } else { "" };
                let range = if !time.is_range() {
                    // Timers alone are no upper bound.
                    format!("after about {most}")
                } else if time.shortest == 0.0 {
                    format!("within {most}")
                } else {
                    format!("after {least} to {most}")
                };
                phrase!(
                    "{typically}resume {range}{}{}",
                    if has_timers(d) { "" } else { " with default timers" },
                    time.exception()
                )
            }
            (Writes::Continue, _) => phrase!("continue"),
            (Writes::AfterFailover, _) => match self.longest_pause(d) {
                Some(ms) if often_takes_less(d) => phrase!("resume within {}", show_ms(ms)),
                Some(ms) => phrase!("resume after about {}", show_ms(ms)),
                None => phrase!("resume after a failover, whose detection time is not stated"),
            },
            (Writes::ByHand, _) => phrase!("stop until a person promotes a replica"),
            (Writes::Stop { text, .. }, _) => phrase!("stop; {text}"),
            (Writes::Unknown | Writes::Uncovered(_), _) => phrase!("may stop"),
        }
    }
}

/// Whether its longest failover includes a delay that its product has only at times.
fn often_takes_less(d: &DatasetView<'_>) -> bool {
    d.replication().fact(|fact| fact.failover_later).is_some()
}

/// Whether only a person replaces the leader of a dataset.
pub(crate) fn is_promoted_by_hand(d: &DatasetView<'_>) -> bool {
    Outcome::of(d, &Event::Machines(1)).writes == Writes::ByHand
}

/// Whether its longest failover is only the usual time of a provider, or has a known exception.
pub(crate) fn can_take_longer(d: &DatasetView<'_>) -> bool {
    d.replication().fact(|fact| fact.failover).is_some()
        || Outcome::of(d, &Event::Machines(1)).shown_pause(d).is_some_and(|time| time.rare.is_some())
}

/// "up to 28s" for the longest failover of a machine. A bare timer, or the usual time of a provider, is no upper bound.
pub(crate) fn pause_in_words(d: &DatasetView<'_>, longest_ms: f64) -> String {
    let time = Outcome::of(d, &Event::Machines(1)).shown_pause(d);
    let bound = match time.filter(Takeover::is_range) {
        None if time.is_none() && often_takes_less(d) => "up to",
        None => "about",
        Some(_) if can_take_longer(d) => "typically up to",
        Some(_) => "up to",
    };
    format!("{bound} {}", show_ms(longest_ms))
}

/// The time that traffic steering adds to the failover of a machine, as the end of a sentence.
pub(crate) fn search_in_words(d: &DatasetView<'_>) -> String {
    match leader_search_ms(d, &mut Provenance::new()) {
        0.0 => String::new(),
        ms => format!(", and clients need up to {} more to find the new leader", show_ms(ms)),
    }
}

/// Whether the brief or the product gives the time until a lost leader is noticed.
pub(crate) fn has_timers(d: &DatasetView<'_>) -> bool {
    d.replication().failover_detect().stated() || d.replication().election_timeout().stated()
}

/// One case of a tolerated failure.
#[derive(Debug)]
pub(crate) struct Case {
    pub failure: FieldRef,
    pub event: Event,
    pub outcome: Outcome,
}

/// The cases of all tolerated failures that strike a dataset.
pub(crate) fn cases<'a>(d: &DatasetView<'a>) -> &'a [Case] {
    let w = d.system();
    let all = w.memo.outcomes.get_or_init(|| {
        let tolerated = w.failures().filter(FailureView::is_tolerated);
        let failures = tolerated.filter_map(|f| Some((events(&f, &mut Provenance::new())?.0, f))).collect_vec();
        let of = |d: DatasetView<'_>| {
            let mut all = Vec::new();
            for (events, failure) in failures.iter().filter(|(_, failure)| failure.strikes(&d.at)) {
                all.extend(events.iter().map(|event| Case {
                    failure: failure.at,
                    event: event.clone(),
                    outcome: Outcome::of(&d, event),
                }));
            }
            all
        };
        w.datasets().map(of).collect_vec()
    });
    w.stated().dataset().get_index_of(d.id).map_or(&[], |i| &all[i])
}

/// The most certain case in which the lost places can hold acknowledged writes alone.
pub(crate) fn exposed<'a>(d: &DatasetView<'a>) -> Option<&'a Case> {
    cases(d)
        .iter()
        .filter(|case| case.outcome.exposure.is_some())
        .min_by_key(|case| !case.outcome.loss_inputs.is_proven())
}

/// The most certain case that loses more than an RPO for another reason than the lag of counted replicas.
pub(crate) fn beyond_rpo<'a>(d: &DatasetView<'a>, rpo: f64) -> Option<&'a Case> {
    let exceeds = |Case { outcome, event, .. }: &&Case| match outcome.lost {
        Lost::All if event.has_region() && d.backup_off_site().value == Some(false) => true,
        Lost::All => !has_backup_within(d, rpo),
        Lost::Recent => (outcome.old_leader_ms > 0.0 || d.is_opaque()) && (rpo == 0.0 || outcome.lost_ms(d) > rpo),
        Lost::Nothing | Lost::Unknown => false,
    };
    cases(d).iter().filter(exceeds).min_by_key(|case| !case.outcome.loss_inputs.is_proven())
}

pub(crate) fn has_backup_within(d: &DatasetView<'_>, rpo: f64) -> bool {
    d.backup_interval()
        .value
        .map_or(rpo > 0.0 && d.backup_kind().value == Some(BackupKind::Pitr), |interval| interval.get() <= rpo)
}
