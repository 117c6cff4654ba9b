//! The promise that a dataset takes writes again within its RTO.

use super::data::tolerated;
use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::numbers::failover::{takeover, unplaced_takeover_ms};
use crate::evaluation::numbers::outcome::{Case, Event, Lost, Outcome, Writes, cases};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{Resource, Row, Step, Weight, sizing};
use crate::evaluation::rules::{PromiseKind, SLOW_RECOVERY};

/// The timers of an election may be this many times their defaults.
const PLAUSIBLE: f64 = 10.0;

pub(super) fn recovery(judge: &mut Judge<'_>) {
    for d in judge.system.datasets() {
        let Some(Or::A(rto)) = *d.stated().rto() else { continue };
        let subject = Subject {
            kind: PromiseKind::Recovery,
            slug: "back-within",
            at: d.at,
            text: phrase!("{} recovers within {rto}", d.id),
        };
        let holds = |lock: &LockView<'_>| lock.stated().protects().elements().any(|p| p.id == *d.id);
        let of_lock = |at: &FieldRef| {
            at.kind == "lock" && at.id.and_then(|id| d.system().lock(&id)).is_some_and(|lock| holds(&lock))
        };
        let rows: Vec<&Row> = sizing(judge.system)
            .rows
            .iter()
            .filter(|row| row.resource == Resource::Recovery && row.field == d.at.field("rto"))
            .collect_vec();
        let restore = rows
            .iter()
            .copied()
            .filter(|row| row.has_restore() || row.doubt == Some(d.backup_restore_time().at))
            .max_by_key(|row| row.weight);
        let is_timed = |outcome: &Outcome| {
            outcome.writes == Writes::ByHand
                || outcome.lost == Lost::All && restore.is_some_and(|row| row.weight == Weight::Error)
        };
        let evidence =
            failover(&d, rto.get(), restore).over(cases(&d), |Case { event, outcome, .. }| match &outcome.writes {
                _ if !outcome.inputs.is_proven() => Some(Evidence::pending(outcome.inputs.clone())),
                Writes::Continue | Writes::AfterFailover | Writes::Unknown => None,
                _ if is_timed(outcome) => None,
                Writes::Uncovered(why) => Some(Evidence::NoMethod(why.clone())),
                Writes::ByHand | Writes::Stop { .. } => {
                    Some(Evidence::NoMethod(phrase!("{}, writes {}", event.opening(), outcome.writes_in_words(&d))))
                }
            });
        let evidence = evidence.over(tolerated(&d), |f| match ((*f.stated().mode())?, *f.stated().detect()) {
            (FailureMode::DepDown | FailureMode::DepSlow | FailureMode::Overload, _) => None,
            (_, Some(detect)) if detect.get() >= rto.get() => {
                Some(Evidence::Gap(phrase!("{} is noticed only after {detect}", f.event())))
            }
            (FailureMode::DiskStall, Some(detect)) => {
                let total = detect.get() + takeover(d.system(), &d, &mut Provenance::new())?.ok()?.longest;
                (total > rto.get()).then(|| {
                    Evidence::Gap(phrase!("noticing {} and a failover take up to {}", f.event(), show_ms(total)))
                })
            }
            (FailureMode::ConfigPush, _) => f
                .stated()
                .duration()
                .as_ref()?
                .p50
                .filter(|time| time.get() > rto.get())
                .map(|time| Evidence::Gap(phrase!("{} reaches every replica, and lasts {time}", f.event()))),
            (FailureMode::PartitionPartial, _)
                if [d.replication().prevote(), d.replication().check_quorum()]
                    .iter()
                    .any(|on| on.value == Some(false)) =>
            {
                Some(Evidence::Gap(phrase!("{} can keep it without a stable leader", f.event())))
            }
            (FailureMode::OperatorError, _) => restore
                .is_none()
                .then(|| Evidence::NoMethod(phrase!("{} needs a restore, and no backup is stated", f.event()))),
            (FailureMode::DiskStall, None) => Some(Evidence::needs(f.at.field("detect"))),
            _ => None,
        });
        // A failover alone is among the evidence already.
        let is_failover = |row: &Row| match row.doubt {
            Some(field) => field == d.at.field("replication.failover.detect"),
            None => row.steps == [Step::Failover],
        };
        let more = rows.iter().filter(|row| {
            row.weight == Weight::Error && !is_failover(row) || row.is_exceeded() && row.steps != [Step::Failover]
        });
        let evidence = evidence.over(more, |row| Some(timed(row)));
        // A dataset that stops for lack of a replica can still be restored in time.
        let is_restored = rows.iter().any(|row| row.weight == Weight::Error && row.has_restore());
        let is_moot = |rule: &str| {
            is_restored
                && matches!(rule, "FLV-09" | "QUO-03" | "QUO-04")
                && cases(&d)
                    .iter()
                    .all(|case| !matches!(case.outcome.writes, Writes::Stop { .. }) || case.outcome.lost == Lost::All)
        };
        judge.add(subject, evidence, &|finding| {
            is_about(finding, &d.at) && !is_moot(finding.rule.id) || finding.at.iter().any(of_lock)
        });
    }
}

/// The evidence of a row of the table of capacity.
fn timed(row: &Row) -> Evidence {
    let text = phrase!(
        "{}{}",
        row.because,
        row.need
            .filter(|ms| ms.is_finite() && row.steps.len() > 1)
            .map_or_else(String::new, |ms| format!(" = {}", row.measure.show(ms)))
    );
    match row.doubt {
        _ if row.is_exceeded() && row.weight > Weight::Advice => {
            Evidence::Refuted { text, inputs: row.trace.clone(), rule: &SLOW_RECOVERY, entities: vec![row.at] }
        }
        _ if row.is_exceeded() => Evidence::Shown(phrase!("but not after every failure: {text}"), Provenance::new()),
        Some(field) => Evidence::needs(field),

        None => Evidence::Shown(text, row.trace.clone()),
    }
}

fn failover(d: &DatasetView<'_>, rto: f64, restore: Option<&Row>) -> Evidence {
    let (w, r, mut t) = (d.system(), d.replication(), Provenance::new());
    let Some(scheme) = t.require(r.scheme()).filter(|_| t.is_proven()) else { return Evidence::pending(t) };
    let is_managed = d.is_opaque();
    // A product alone does not say that there is a replica to fail over to.
    if !is_managed && !r.is_described() && scheme.has_leader() && r.failover_mode().value == Some(FailoverMode::Auto) {
        return Evidence::needs(d.at.field("replication.n"));
    }
    let one = Outcome::of(d, &Event::Machines(1));
    match &one.writes {
        Writes::Continue if is_managed => {
            return Evidence::Shown(
                phrase!("{} has no failover that its customers wait for, as its provider documents", d.product_title()),
                t,
            );
        }
        Writes::Unknown if is_managed && r.failover_detect().origin != Origin::Stated => {
            return Evidence::pending(one.inputs);
        }
        Writes::Stop { text, .. } if one.inputs.is_proven() && r.n().value > Some(1) && !scheme.is_multi_writer() => {
            return Evidence::NoMethod(phrase!("without one machine, {text}"));
        }
        _ => {}
    }
    if scheme == Scheme::Custom
        || !is_managed
            && (r.n().value == Some(1) || scheme.has_leader() && r.failover_mode().value == Some(FailoverMode::None))
    {
        let restored = restore.filter(|row| row.weight == Weight::Error && d.stated().backup().is_some());
        return match (restored, d.stated().backup()) {
            (Some(_), _) => Evidence::pending(t),
            (None, Some(_)) => Evidence::NoMethod(phrase!("no replica takes over, and no backup replaces it")),
            (None, None) => Evidence::NoMethod(phrase!("no replica takes over, and the brief states no backup")),
        };
    }
    if scheme.is_single_leader() && r.failover_mode().value == Some(FailoverMode::Manual) {
        if !r.is_described() {
            return Evidence::needs(d.at.field("replication.scheme"));
        }
        let stated = r.stated().failover().clone().unwrap_or_default();
        let Some(promotion) = stated.promotion else {
            return Evidence::needs(d.at.field("replication.failover.promotion"));
        };
        let ms = promotion.get() + stated.detect.map_or(0.0, Span::get);
        return Evidence::Shown(phrase!("a person promotes a replica within {}", show_ms(ms)), t);
    }
    if scheme.is_multi_writer() {
        return match d.quorums(&mut t) {
            Some(quorums) if quorums.tolerance() == 0 => {
                Evidence::NoMethod(phrase!("its quorum needs every replica, and no field holds the time of a repair"))
            }
            _ => Evidence::Shown(phrase!("it has no leader, so the other replicas go on at once"), t),
        };
    }
    let mut timers = Provenance::new();
    let found = takeover(w, d, &mut timers).and_then(Result::ok);
    let later = r.fact(|fact| Some(fact.failover_later?.ms())).unwrap_or(0.0);
    let ms = found.map(|time| time.longest).or_else(|| unplaced_takeover_ms(d, &mut timers));
    // A controller or a person can take minutes to notice, unlike the members of a group.
    if !scheme.is_consensus() && !r.failover_detect().stated() {
        return Evidence::needs(d.at.field("replication.failover.detect"));
    }
    let Some(ms) = ms else { return Evidence::needs(d.at.field("replication.election_timeout")) };
    let stated = [r.election_timeout(), r.failover_detect()].iter().any(Known::stated);
    t.include(&timers, (ms - later) * if stated { 1.25 } else { PLAUSIBLE } > rto);
    if ms > rto {
        return Evidence::NoMethod(phrase!("a failover takes about {}", show_ms(ms)));
    }
    if !stated && d.has_known_product() && one.shown_pause(d).is_none() {
        let text =
            phrase!("its timers are not stated, but {PLAUSIBLE} times a usual election of {} would fit", show_ms(ms));
        return Evidence::Shown(text, t);
    }
    let rare = r
        .fact(|fact| fact.rare.as_ref())
        .map(|rare| (ms + rare.adds.ms(), rare.cause.as_str()))
        .or(found.and_then(|time| time.rare));
    let rare = rare.map_or_else(Phrase::new, |(ms, cause)| phrase!(", or {} if {cause}", show_ms(ms)));
    if r.fact(|fact| fact.failover).is_some() && r.failover_detect().origin != Origin::Stated {
        return Evidence::Shown(
            phrase!("a failover typically takes up to {}, as its provider documents{rare}", show_ms(ms)),
            t,
        );
    }
    // One measured time is no upper bound.
    let is_measured = r.failover_detect().origin == Origin::Stated && !found.is_some_and(|time| time.is_range());
    Evidence::Shown(
        phrase!("a failover takes {} {}{rare}", if is_measured { "about" } else { "up to" }, show_ms(ms)),
        t,
    )
}
