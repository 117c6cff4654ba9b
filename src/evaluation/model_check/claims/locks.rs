//! Maps locks in a brief to a lease model that compares the margin with drift, pause and delivery time.

use super::Numbers;
use super::case::{Case, Machine};
use super::claim::Claim;
use crate::evaluation::model_check::models::Property;
use crate::evaluation::model_check::models::lease::{self, Lease};
use crate::evaluation::numbers::prelude::*;

/// Claims for every lock that is needed for correctness, and for those that a `[model_check]` row requests.
pub(super) fn claims(w: &System<'_>, figures: &Numbers<'_>) -> Vec<Claim> {
    let mut out: Vec<Claim> = Vec::new();
    for l in w.locks() {
        let mut properties = Vec::new();
        if *l.stated().purpose() == Some(LockPurpose::Correctness) && !l.in_the_transaction() {
            // Fencing orders writes, but does not stop an expired holder from writing first.
            properties.push(if fenced(&l, &mut Provenance::new()) { Property::Order } else { Property::Exclusion });
        }
        let rows = w.stated().model_check().iter().map(|(_, row)| row);
        let asked = rows.filter(|row| row.lock.as_ref().is_some_and(|r| r.id == *l.id)).filter_map(|row| row.property);
        properties.extend(asked.filter_map(super::data::asked).filter(|p| lease::JUDGES.contains(p)));
        for property in properties {
            let mut claim = Claim::new(&l.at, l.id, property);
            if out.iter().any(|c| c.id == claim.id) {
                continue;
            }
            claim.paths = vec![l.at.field("client_margin"), l.at.field("fencing.token")];
            let case = case(&l, figures, &mut claim.trace);
            out.push(claim.case(Ok(case)));
        }
    }
    out
}

fn fenced(l: &LockView<'_>, t: &mut Provenance) -> bool {
    let checked = || l.stated().fencing().as_ref().and_then(|f| f.checked_by.as_ref()).is_none_or(|by| !by.is_empty());
    t.take(l.fencing_token()) == Some(FencingToken::Monotonic) && checked()
}

/// Scales the lease to small units. The verdict depends only on whether the delays are bounded and fit the margin.
fn case(l: &LockView<'_>, figures: &Numbers<'_>, t: &mut Provenance) -> Case {
    let expires = !matches!(t.take(l.ttl()), Some(Or::B(_)));
    let figure = |part: &'static str| figures.get(&(l.at, part)).copied();
    let slack = figure("slack").inspect(|f| t.extend(&f.trace)).and_then(|f| f.amount.number());
    if let Some(f) = figure("needed").filter(|_| slack.is_none() && expires) {
        t.extend(&f.trace);
    }
    let stops = t.take(l.on_loss()) != Some(LockOnLoss::Continue);
    let bounded = slack.is_some() && stops;
    let covered = slack.is_some_and(|ms| ms >= 0.0);
    let stated = t.num(l.client_margin()).is_some_and(|ms| ms > 0.0);
    let lease = Lease {
        drift: 1,
        margin: if covered { 2 } else { u8::from(stated) },
        max_pause: bounded.then_some(1),
        fencing: fenced(l, t),
        expires,
        split: splits(l, t),
        ..Lease::new(4, 12)
    };
    let margin = match figure("needed").map(|f| &f.amount) {
        _ if !expires => "no expiry".to_owned(),
        Some(Amount::Ms(ms)) => format!(
            "a margin that {} the requirement ({})",
            if covered { "covers" } else { "is smaller than" },
            Amount::Ms(*ms)
        ),
        _ => "unbounded pauses".to_owned(),
    };
    let goes_on = if stops { "" } else { ", a holder that continues after losing the lock" };
    let side = if lease.split { ", a store that can partition" } else { "" };
    Case {
        machine: Machine::Lease(lease),
        bounds: format!("2 clients, 12 time units, lease of 4 units, {margin}{goes_on}{side}"),
    }
}

/// Whether the lock's store can grant it on both sides of a network partition.
fn splits(l: &LockView<'_>, t: &mut Provenance) -> bool {
    let Some(d) = l.stated().store().as_ref().and_then(|s| l.system().dataset(&s.id)) else { return false };
    let r = d.replication();
    match t.take(r.scheme()) {
        Some(Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt) => true,
        Some(Scheme::LeaderlessQuorum) => t.take(r.sloppy_quorum()) == Some(true),
        Some(s) if s.is_single_leader() => {
            t.take(r.failover_mode()) == Some(FailoverMode::Auto)
                && t.take(r.failover_fence_old()) == Some(false)
                && t.take(r.failover_promote_rule()) != Some(PromoteRule::MajorityElection)
        }
        _ => false,
    }
}
