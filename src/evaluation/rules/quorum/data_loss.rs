//! QUO-09: a replica that has lost its data can vote immediately.

use super::tolerated;
use crate::evaluation::rules::prelude::*;

rule!("QUO-09" "amnesiac-replica-votes" Error Never Data, "a replica that has lost its data can vote", topic Elections, breaks [NoLoss, Consistency]);

/// How a replica can lose data, and the field that states it.
fn loses(w: &System<'_>, d: &DatasetView<'_>, t: &mut Provenance) -> Option<(String, FieldRef)> {
    let unsynced = [AckLevel::LeaderMem, AckLevel::LeaderReceived, AckLevel::KMem, AckLevel::KReceived];
    let ack = d.replication().ack_level();
    if ack.value.is_some_and(|level| unsynced.contains(&level)) {
        let at = ack.at;
        t.take(ack);
        return Some(("restarts before its log is on disk".to_owned(), at));
    }
    let repaired = d.durability_integrity().value == Some(DurabilityIntegrity::ChecksumRepair);
    for mode in [FailureMode::DiskLoss, FailureMode::BitRot] {
        if mode == FailureMode::BitRot && repaired {
            continue;
        }
        if let Some(f) = tolerated(w, mode, &d.at, t) {
            return Some((format!("rejoins after {}", mode.in_prose()), f.at.field("stance")));
        }
    }
    d.stated().backup().as_ref().and_then(|b| b.kind).filter(|k| *k != BackupKind::None)?;
    t.take(d.backup_kind());
    Some(("is restored from a backup".to_owned(), d.at.field("backup.kind")))
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets().filter(|d| *d.replication().stated().rejoin() == Some(Rejoin::VoteImmediately)) {
        let mut t = out.trace();
        let r = d.replication();
        let Some(scheme) = t.take(r.scheme()) else { continue };
        if !scheme.is_consensus() && scheme != Scheme::LeaderlessQuorum {
            continue;
        }
        t.take(r.rejoin());
        let Some((how, at)) = loses(w, &d, &mut t) else { continue };
        let (Some(n), Some(commit)) = (t.mention(r.n()), t.mention(r.w())) else { continue };
        out.report(rule, &[&d.at], t, |finding| {
            let text = format!(
                "a replica that {how} can vote without its data, so a write on {commit} of {n} replicas can be lost"
            );
            finding
                .about(text)
                .fields(["replication.rejoin"])
                .because(at)
                .set(
                    1,
                    "wipe the replica, add it as a learner, then promote it",
                    "replication.rejoin",
                    "wipe_and_learn",
                )
                .set(
                    2,
                    "allow votes only after the replica has caught up with a quorum",
                    "replication.rejoin",
                    "catch_up_before_vote",
                )
        });
    }
}
