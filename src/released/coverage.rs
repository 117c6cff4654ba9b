//! The claims of a brief as earlier releases listed them, before there were promises.

use crate::collect::CollectVec;
use crate::evaluation::coverage::row;
pub use crate::evaluation::coverage::{Claim, KINDS, Kind, Row};
use crate::model::brief::record::in_prose;
use crate::model::brief::{Brief, Consistency, IdempotencyMode, Level, LockPurpose, Or, Stance};

/// Every claim of a brief with its evidence.
pub fn coverage(brief: &Brief) -> Vec<Row> {
    let finders = [survives, objectives, one_order, session, bounded_age, no_loss, back_within, one_holder, once];
    let mut rows = Vec::new();
    for (kind, find) in KINDS.iter().zip(finders) {
        rows.extend(find(brief).into_iter().map(|(at, text)| row(brief, kind.claim(brief, at, text))));
    }
    rows
}

fn survives(brief: &Brief) -> Vec<(String, String)> {
    let tolerated = |s: Option<Stance>| match s {
        Some(Stance::TolerateTransparent) => Some("unnoticed"),
        Some(Stance::TolerateDegraded) => Some("in degraded mode"),
        _ => None,
    };
    brief
        .failure
        .iter()
        .filter_map(|(id, f)| Some((id, f.mode?, tolerated(f.stance)?)))
        .map(|(id, mode, how)| (format!("failure.{id}"), format!("survives {}, {how}", mode.in_prose())))
        .collect_vec()
}

fn objectives(brief: &Brief) -> Vec<(String, String)> {
    let text = |s: &crate::model::brief::Slo| {
        let what = in_prose(s.sli.map_or("availability", |s| s.word()));
        let within = s.threshold.map_or_else(String::new, |t| format!(" within {t}"));
        s.objective.map(|o| format!("{what} {o}{within}"))
    };
    brief.slo.iter().filter_map(|(id, s)| Some((format!("slo.{id}"), text(s)?))).collect_vec()
}

/// The path and the consistency level of each operation that states one.
fn promised(brief: &Brief) -> impl Iterator<Item = (String, &Consistency)> {
    brief.dataset.iter().flat_map(|(d, set)| {
        set.operation
            .iter()
            .filter_map(move |(o, op)| Some((format!("dataset.{d}.operation.{o}"), op.consistency.as_ref()?)))
    })
}

fn one_order(brief: &Brief) -> Vec<(String, String)> {
    let strong = |c: &Consistency| match c {
        Consistency::Level(l) => {
            !matches!(l, Level::Eventual | Level::Causal | Level::ReadCommitted | Level::ReadUncommitted | Level::Mav)
        }
        _ => false,
    };
    promised(brief).filter(|(_, c)| strong(c)).map(|(at, c)| (at, format!("is {}", consistency_name(c)))).collect_vec()
}

fn session(brief: &Brief) -> Vec<(String, String)> {
    use crate::model::brief::Guarantee as G;
    let say = |g: &G| match g {
        G::Ryw => "provides read-your-writes",
        G::Mr => "provides monotonic reads",
        G::Mw => "provides monotonic writes",
        G::Wfr => "provides writes-follow-reads",
    };
    let text = |c: &Consistency| match c {
        Consistency::Session(list) => Some(list.iter().map(say).collect_vec().join(", ")),
        Consistency::Level(Level::Causal) => Some("is causally consistent".to_owned()),
        _ => None,
    };
    promised(brief).filter_map(|(at, c)| Some((at, text(c)?))).collect_vec()
}

fn bounded_age(brief: &Brief) -> Vec<(String, String)> {
    let text = |c: &Consistency| match c {
        Consistency::Bounded(bound) => Some(format!("returns data at most {bound} old")),
        _ => None,
    };
    promised(brief).filter_map(|(at, c)| Some((at, text(c)?))).collect_vec()
}

fn no_loss(brief: &Brief) -> Vec<(String, String)> {
    let text = |rpo: &Or<crate::model::brief::Span, crate::model::brief::UnboundedWord>| match rpo {
        Or::A(span) if span.get() <= 0.0 => Some("loses no acknowledged write".to_owned()),
        Or::A(span) => Some(format!("loses at most {span} of acknowledged writes")),
        Or::B(_) => None,
    };
    brief.dataset.iter().filter_map(|(id, d)| Some((format!("dataset.{id}"), text(d.rpo.as_ref()?)?))).collect_vec()
}

fn back_within(brief: &Brief) -> Vec<(String, String)> {
    let text = |rto: &Or<crate::model::brief::Span, crate::model::brief::UnboundedWord>| match rto {
        Or::A(span) => Some(format!("recovers within {span}")),
        Or::B(_) => None,
    };
    brief.dataset.iter().filter_map(|(id, d)| Some((format!("dataset.{id}"), text(d.rto.as_ref()?)?))).collect_vec()
}

fn one_holder(brief: &Brief) -> Vec<(String, String)> {
    let correct = brief.lock.iter().filter(|(_, l)| l.purpose == Some(LockPurpose::Correctness));
    correct
        .map(|(id, _)| (format!("lock.{id}"), "never has two holders whose writes are accepted".to_owned()))
        .collect_vec()
}

fn once(brief: &Brief) -> Vec<(String, String)> {
    let keyed = |i: &Option<crate::model::brief::Idempotency>| {
        i.as_ref().is_some_and(|i| i.mode == Some(IdempotencyMode::Keyed))
    };
    let text = || "takes effect once, however often it is sent".to_owned();
    let calls = brief.call.iter().filter(|(_, c)| keyed(&c.idempotency)).map(|(id, _)| (format!("call.{id}"), text()));
    let queues = brief.queue.iter().filter(|(_, q)| keyed(&q.idempotency));
    calls.chain(queues.map(|(id, _)| (format!("queue.{id}"), text()))).collect_vec()
}

fn consistency_name(consistency: &Consistency) -> String {
    in_prose(&consistency.to_string())
}
