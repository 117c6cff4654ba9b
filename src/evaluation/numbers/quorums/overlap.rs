//! D10: the replicas that read and write quorums share, and the failures that they tolerate.

use super::counted::{counted, voids};
use super::target::losses_assumed;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::quorum::{System as QuorumSystem, nwr};

number! {
    "D10" "quorum-overlap" "quorum overlap", compute;
    formula "R + W - N; 2W - N; tolerated failures N - R and N - W";
    assumes "R and W refer to the same N replicas; replicas keep what they have acknowledged";
    Exact "ABD, DYNAMO, GIFFORD";
    READ_WRITE = "read-write" "read/write overlap" Higher "R + W - N. At least 1 means that every read quorum contains a replica with the latest write.";
    WRITE_WRITE = "write-write" "write/write overlap" Higher "2W - N. At least 1 means that two writes cannot complete without a common replica.";
    READ_LOSSES = "read-losses" "read fault tolerance" Higher "Replicas that can fail while reads still reach their quorum.";
    WRITE_LOSSES = "write-losses" "write fault tolerance" Higher "Replicas that can fail while writes still reach their quorum.";
    COMMIT_VOTE = "commit-vote" "commit/election overlap" Higher "Replicas that any commit quorum and any election quorum have in common; at least 1 is required.";
}

/// The target overlap: 1 if an operation's guarantee does not allow a missed write.
fn overlap_wanted(d: &DatasetView<'_>) -> Option<Amount> {
    // A compare-and-set is decided by consensus, whatever the quorums are.
    let wants = d.operations().filter(|o| *o.stated().kind() != Some(OperationKind::Cas)).any(|o| {
        match o.stated().consistency() {
            Some(Consistency::Level(level)) => !matches!(
                level,
                Level::Eventual | Level::ReadUncommitted | Level::ReadCommitted | Level::Mav | Level::Causal
            ),
            _ => false,
        }
    });
    wants.then_some(Amount::Count(1.0))
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let w = d.system();
    let r = d.replication();
    let mut t = w.trace();
    if r.stated().quorum().is_some() {
        expressions(d, out);
    } else if let Some((n, reads, writes)) = counted(d, &r, &mut t) {
        let found = nwr::overlap(n, reads, writes);
        let shared = found.clone().map(|_| Amount::Count(f64::from(reads) + f64::from(writes) - f64::from(n)));
        let f = out.push(&READ_WRITE, &d.at, or_undefined(shared), &t);
        f.aim(overlap_wanted(d));
        for why in voids(&r) {
            f.tell(|| why);
        }
        let twice = found.clone().map(|_| Amount::Count(2.0 * f64::from(writes) - f64::from(n)));
        let f = out.push(&WRITE_WRITE, &d.at, or_undefined(twice), &t);
        for why in voids(&r) {
            f.tell(|| why);
        }
        tolerances(w, d, out, &t, found.map(|o| (o.read_tolerance, o.write_tolerance)));
    } else {
        consensus(w, d, out);
    }
}

fn tolerances(
    w: &System<'_>,
    d: &DatasetView<'_>,
    out: &mut Figures,
    t: &Provenance,
    found: crate::formulas::Result<(u32, u32)>,
) {
    let target = losses_assumed(w, d);
    let reads = or_undefined(found.clone().map(|(r, _)| Amount::Count(f64::from(r))));
    let writes = or_undefined(found.map(|(_, w)| Amount::Count(f64::from(w))));
    out.push(&READ_LOSSES, &d.at, reads, t).aim(target.clone());
    out.push(&WRITE_LOSSES, &d.at, writes, t).aim(target);
}

/// Consensus: the commit quorum has to intersect the election quorum.
fn consensus(w: &System<'_>, d: &DatasetView<'_>, out: &mut Figures) {
    let r = d.replication();
    let mut t = w.trace();
    if !t.take(r.scheme()).is_some_and(Scheme::is_consensus) {
        return;
    }
    let small = |x: Option<u64>| x.and_then(|x| u32::try_from(x).ok());
    let (Some(n), Some(commit), Some(elect)) =
        (small(t.take(r.n())), small(t.take(r.w())), small(t.take(r.election_quorum())))
    else {
        return;
    };
    let found = nwr::overlap(n, elect, commit);
    let shared = found.clone().map(|_| Amount::Count(f64::from(elect) + f64::from(commit) - f64::from(n)));
    let f = out.push(&COMMIT_VOTE, &d.at, or_undefined(shared), &t);
    f.aim(Some(Amount::Count(1.0)));
    let survived = d.quorums(&mut t).map_or(0, |q| u32::try_from(q.tolerance()).unwrap_or(u32::MAX));
    tolerances(w, d, out, &t, found.map(|_| (survived, survived)));
}

/// Quorum systems that are written as expressions.
fn expressions(d: &DatasetView<'_>, out: &mut Figures) {
    let r = d.replication();
    let Some(pair) = r.stated().quorum() else { return };
    let (Some(reads), Some(writes)) = (&pair.reads, &pair.writes) else { return };
    let mut t = d.system().trace();
    t.note(
        r.at.field("replication.quorum"),
        Origin::Stated,
        Shown::Text(format!("reads {reads}, writes {writes}").into()),
    );
    let system = QuorumSystem::from_both(&reads.0, &writes.0);
    let count = |f: fn(&QuorumSystem) -> crate::formulas::quorum::Result<usize>| match system.as_ref().map(f) {
        Ok(Ok(n)) => Amount::Count(n as f64),
        Ok(Err(why)) => Amount::Undefined(why.to_string()),
        Err(why) => Amount::Undefined(why.to_string()),
    };
    let (read, write) = (count(QuorumSystem::read_resilience), count(QuorumSystem::write_resilience));
    out.push(&READ_LOSSES, &d.at, read, &t);
    out.push(&WRITE_LOSSES, &d.at, write, &t);
}
