//! How long writes wait for a new leader.

use crate::evaluation::numbers::distance::between;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::failover as model;
use crate::formulas::failover::Election;

/// Failover of one dataset: mean and longest, ms.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Takeover {
    pub mean: f64,
    pub longest: f64,
    pub split: f64,
}

/// How long writes wait for a new leader; None when there is no automatic failover or no leader.
pub(crate) fn takeover(w: &System<'_>, d: &DatasetView<'_>, t: &mut Provenance) -> Option<Result<Takeover, String>> {
    let r = d.replication();
    let scheme = t.take(r.scheme())?;
    let managed =
        r.failover_detect().stated() && (scheme == Scheme::ExternalManaged || r.arbiter() == Some(Arbiter::Provider));
    if !scheme.has_leader() && !managed || t.take(r.failover_mode()) != Some(FailoverMode::Auto) {
        return None;
    }
    // Providers publish the whole time, and their replicas do not vote.
    if managed {
        let total = t.num(r.failover_detect())? + t.num(r.failover_catch_up())?;
        return Some(Ok(Takeover { mean: total, longest: total, split: 0.0 }));
    }
    let n = t.take(r.n())?;
    let placement = match r.zones(t)? {
        Ok(zones) => zones,
        Err(why) => return Some(Err(why)),
    };
    let home = t.take(r.leader_home())?.id;
    let mut slowest = 0.0_f64;
    for zone in placement.iter().filter(|z| **z != home) {
        slowest = slowest.max(between(w, &home, zone, t).p50);
    }
    let catch_up = t.num(r.failover_catch_up())?;
    let lease = t.num(r.leader_lease()).unwrap_or(0.0);
    if scheme.is_consensus() {
        let stated = r.stated().failover().as_ref().is_some_and(|f| f.detect.is_some());
        // A stated value replaces T; the random part of the draw comes on top all the same.
        let spread_ms = t.num(r.election_timeout())?;
        let timeout_ms = if stated { t.num(r.failover_detect())? } else { spread_ms };
        let (beat, tick) = (r.heartbeat().value?.get(), r.tick().value?.get());
        // Detection faster than a missed heartbeat must use another signal, such as a closed connection.
        let missed = !stated || beat < timeout_ms && beat + tick <= timeout_ms;
        let (heartbeat_ms, tick_ms) = if missed { (t.num(r.heartbeat())?, t.num(r.tick())?) } else { (0.0, 0.0) };
        let election = Election {
            voters: u32::try_from(n).unwrap_or(u32::MAX),
            timeout_ms,
            spread_ms,
            heartbeat_ms,
            tick_ms,
            rtt_ms: slowest,
            catch_up_ms: catch_up,
            rediscovery_ms: 0.0,
        };
        let found = model::failover(&election).map_err(|why| why.to_string());
        return Some(found.map(|f| Takeover {
            // Followers wait until the old leader's lease is surely over.
            mean: f.mean_ms + (lease - f.detect_ms).max(0.0),
            longest: f.longest_ms.max(lease + slowest + catch_up),
            split: f.split_vote,
        }));
    }
    let detect = t.num(r.failover_detect())?;
    let total = detect.max(lease) + slowest + catch_up;
    Some(Ok(Takeover { mean: total, longest: total, split: 0.0 }))
}
