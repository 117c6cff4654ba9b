//! D12: the time until a quorum has acknowledged a write.

use super::quorum_commit::commit_of;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::latency::Commit;

number! {
    "D12" "commit-latency" "replicated commit latency", compute;
    formula "leader: client RTT + (q-1)-th smallest leader-follower RTT + fsync; leaderless: W-th smallest RTT";
    assumes "medians are added; follower flushes overlap with the leader's; the leader is in its home zone";
    Lower "RAFT, SPANNER";
    COMMIT = "commit" "commit latency" Lower "Median time until a write is acknowledged by its quorum.";
    NEAREST_LOST = "nearest-lost" "degraded commit latency" Lower "Commit latency after the nearest follower has failed.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    if d.stated().replication().is_none() && d.operations().all(|o| !o.writes()) {
        return;
    }
    let mut t = d.system().trace();
    let Some(found) = commit_of(d.system(), d, &mut t) else { return };
    let ms = found.clone().map_or_else(Amount::Undefined, |c| Amount::Ms(c.ms));
    let f = out.push(&COMMIT, &d.at, ms, &t);
    f.say("median, excluding queueing and lock waits");
    if d.stated().replication().as_ref().and_then(|r| r.scheme) == Some(Scheme::ConsensusBft) {
        f.say("Byzantine agreement adds two message rounds");
    }
    if let Ok(Commit { nearest_lost_ms, .. }) = found {
        let amount = match nearest_lost_ms {
            Some(ms) => Amount::Ms(ms),
            None => Amount::Undefined("no quorum remains after another failure".to_owned()),
        };
        out.push(&NEAREST_LOST, &d.at, amount, &t);
    }
}
