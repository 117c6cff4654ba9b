//! CON-04: linearizability is claimed for a leaderless quorum whose settings do not provide it.

use super::{counted, session};
use crate::evaluation::rules::prelude::*;
use crate::model::brief::catalogue::Ability;

rule!("CON-04" "overlap-taken-for-linearizable" Error Never Data, "the quorum settings do not provide linearizability", topic MissedWrites, breaks [Consistency]);

fn check(rule: &'static Rule, o: &OperationView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if t.take(o.scheme()) != Some(Scheme::LeaderlessQuorum) {
        return;
    }
    // Conditional updates of these products are decided by Paxos.
    let decided = o.dataset.ability(Ability::ConditionalWrites) == Some(true);
    if decided && *o.stated().kind() == Some(OperationKind::Cas) {
        return;
    }
    let Some(claim) = t.take(o.claimed()).filter(Consistency::linearizable) else { return };
    let r = o.dataset.replication();
    let (mut why, mut edits, mut at, mut words) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let (mut sizes, mut repair, mut order, mut reasons) = (out.trace(), out.trace(), out.trace(), Vec::new());
    if let (None, Some(n), Some(reads), Some(writes)) =
        (r.stated().quorum(), sizes.take(o.dataset.counted_copies()), sizes.take(o.r()), sizes.take(o.w()))
        && reads + writes <= n
    {
        reasons.push(sizes);
        why.push(format!("read and write quorums may not overlap (R={reads}, W={writes}, N={n})"));
        let m = majority(n);
        edits.extend([counted(o, "replication.r", m), counted(o, "replication.w", m)]);
        words.push("use overlapping quorums");
        at.extend([r.at.field("replication.r"), r.at.field("replication.w")]);
    }
    if let Some(apart) = r.disjoint() {
        why.push(apart);
        reasons.push(out.trace());
        edits.push(Edit::unset(r.at.field("replication.quorum").to_string()));
        words.push("use majority quorums");
        at.push(r.at.field("replication.quorum"));
    }
    if repair.take(r.read_repair()) != Some(ReadRepair::Blocking) {
        reasons.push(repair);
        why.push("without blocking read repair, a later read can return an older value".to_owned());
        edits.push(set(&r.at, "replication.read_repair", "blocking"));
        words.push("use blocking read repair");
        at.push(r.at.field("replication.read_repair"));
    }
    let lww = *o.dataset.stated().conflict_policy() == Some(ConflictPolicy::Lww);
    let clocked = order.take(r.version_source()).is_some_and(by_clock);
    if lww || clocked {
        let skew = t.mention(o.system().clock().skew_bound()).map_or(500.0, Span::get);
        reasons.push(if lww { out.trace() } else { order });
        words.push("use logical versions with compare-and-set");
        why.push(format!("clocks order the writes, and can be wrong by {}", show_ms(skew)));
        if lww {
            edits.push(set(&o.dataset.at, "conflict_policy", "reject"));
            at.push(o.dataset.at.field("conflict_policy"));
        }
        if clocked {
            edits.push(set(&r.at, "replication.version_source", "logical"));
            at.push(r.at.field("replication.version_source"));
        }
    }
    if why.is_empty() {
        return;
    }
    t.any_of(&reasons);
    out.report(rule, &[&o.at], t, |finding| {
        let finding = finding.says(phrase!("{} claims {}, but {}", named(o), claim.as_noun(), why.join("; ")));
        let finding = at.into_iter().fold(finding, Finding::because).fields(["consistency"]);
        // A majority of two replicas would stop with the first lost machine.
        let (weight, first, third) = if r.n().value == Some(2) {
            (3, "add a third replica, and ", o.dataset.more_replicas(3))
        } else {
            (1, "", Vec::new())
        };
        edits.extend(third.clone());
        // A product that orders plain writes by clocks has no setting for logical versions.
        let is_fixed = (lww || clocked) && o.dataset.has_known_product();
        let finding =
            if is_fixed { finding } else { finding.fix(weight, format!("{first}{}", words.join(", ")), edits) };
        let mut consensus = vec![set(&o.at, "replication.scheme", "consensus_raft")];
        // It would otherwise commit with the small quorum of plain writes.
        let commit = o.dataset.counted_copies().value.map(majority).filter(|least| o.w().value < Some(*least));
        consensus.extend(commit.map(|least| counted(o, "replication.w", least)));
        let writes = if commit.is_some() { "write to a majority and " } else { "" };
        finding
            .fix(
                weight,
                format!("{first}{writes}use consensus for this operation (conditional writes and serial reads)"),
                [consensus, third].concat(),
            )
            .set(2, "claim session guarantees only", "consistency", session())
    });
}
