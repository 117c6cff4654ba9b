//! ROL-14: new members count in a quorum before they have the data.

use crate::evaluation::rules::course;
use crate::evaluation::rules::prelude::*;
use crate::text::number::whole_percent;

rule!("ROL-14" "empty-members-count" Error Justified Data, "new members count in a quorum while they are empty", topic Rollout);

fn ways(n: u64, k: u64) -> f64 {
    if k > n { 0.0 } else { (0..k).map(|i| (n - i) as f64 / (i + 1) as f64).product() }
}

/// The hypergeometric share of keys with at least `r` of their `n` replicas on new nodes.
fn unreadable(old: u64, new: u64, n: u64, r: u64) -> f64 {
    (r..=n).map(|empty| ways(new, empty) * ways(old, n - empty)).sum::<f64>() / ways(old + new, n).max(1.0)
}

fn members(dataset: &Dataset) -> Option<u64> {
    dataset
        .partitioning
        .as_ref()
        .and_then(|own| own.nodes)
        .or_else(|| dataset.replication.as_ref().and_then(|own| own.voters.or(own.n)))
}

/// The harm, and whether it is certain.
fn harm(d: &DatasetView<'_>, old: u64, new: u64) -> Option<(Phrase, Severity)> {
    let (replication, joining) = (d.replication(), crate::text::count(new, "empty member"));
    match replication.scheme().value? {
        Scheme::LeaderlessQuorum => {
            let (n, r) = (replication.n().value?, replication.r().value?);
            let share = Some(unreadable(old, new, n, r)).filter(|share| *share > 0.0)?;
            Some((
                phrase!(
                    "{} has {joining} beside {old}, so a read of {r} replicas can find nothing for {} of the keys",
                    d.id,
                    whole_percent(share.max(0.01))
                ),
                Severity::Error,
            ))
        }
        scheme
            if scheme.is_consensus()
                && replication.voters().value == Some(old + new)
                && u64::midpoint(old, new) > old / 2 =>
        {
            let quorum = u64::midpoint(old, new) + 1;
            let text = phrase!("{} has {joining}, so a write needs {quorum} voters while {old} have the data", d.id);
            Some((text, if quorum > old { Severity::Error } else { Severity::Warn }))
        }
        _ => None,
    }
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut seen = std::collections::HashSet::new();
    for (phase, before, after) in course(w).iter().flat_map(|course| course.steps()) {
        for (id, dataset) in &after.dataset {
            let Some((old, all)) =
                before.dataset.get(id).and_then(members).zip(members(dataset)).filter(|(old, all)| all > old)
            else {
                continue;
            };
            let was_learner =
                before.dataset.get(id).and_then(|own| own.replication.as_ref()?.learners) >= Some(all - old);
            let stated = dataset
                .replication
                .as_ref()
                .and_then(|own| own.bootstrap.or(own.rejoin.map(|how| how != Rejoin::VoteImmediately)));
            let system = System::new(after);
            let found = system
                .dataset(id)
                .filter(|d| stated != Some(true) && !was_learner && !d.is_managed())
                .and_then(|d| harm(&d, old, all - old));
            let Some((text, severity)) = found.filter(|_| seen.insert(*id)) else { continue };
            let (at, mut t) = (FieldRef::entity("dataset", id), out.trace());
            if stated.is_none() {
                t.wait_for(at.field("replication.bootstrap"));
            }
            out.report_at(severity, rule, &[&at], t, |f| {
                let edits = w.written().filed_in(phase, &[set(&at, "replication.bootstrap", true)]);
                f.says(text)
                    .in_phase(phase)
                    .fields(["replication.bootstrap"])
                    .condition("they count before they have their data")
                    .fix(1, "stream the data to a member before it counts", edits)
            });
        }
    }
}
