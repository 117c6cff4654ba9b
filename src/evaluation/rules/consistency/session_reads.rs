//! CON-06: session guarantees are claimed for reads that can switch replicas.

use super::{latest, read_path_of, tied};
use crate::evaluation::rules::prelude::*;

rule!("CON-06" "session-across-replicas" Error Never Data, "sessions can read from a replica that is behind", topic OwnWrites, breaks [Consistency]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for o in w.datasets().flat_map(|d| d.operations()).filter(looks) {
        let mut t = out.trace();
        let Some(path) = t.take(o.read_path()) else { continue };
        if !matches!(path, ReadPath::Follower | ReadPath::Nearest) {
            continue;
        }
        let Some(claim) = t.take(o.claimed()) else { continue };
        let promised = claim.has(Guarantee::Ryw) || claim.has(Guarantee::Mr) || claim.is(Level::Causal);
        if !promised || tied(&o, &mut t) {
            continue;
        }
        out.report(rule, &[&o.at], t, |finding| {
            let found = finding
                .says(phrase!(
                    "{} claims {}, but its next read can reach a replica that is behind",
                    named(&o),
                    claim.as_noun()
                ))
                .because(read_path_of(&o).field("replication.read_path"))
                .fields(["consistency"]);
            let has_sites = o.scheme().value.is_some_and(|s| s.is_multi_writer() && s != Scheme::LeaderlessQuorum);
            let found = if has_sites {
                let words = "keep each session at one site, and read the latest value there; \
                     a rerouted session can miss writes";
                found.fix(2, words, vec![set(&o.dataset.at, "replication.sticky_sessions", true)])
            } else {
                latest(found, &o)
            };
            let found = match crate::evaluation::numbers::failover::lag_of(&o.dataset, &mut Provenance::new()) {
                Some((ms, _))
                    if !has_sites
                        && claim.has(Guarantee::Ryw)
                        && o.dataset.replication().stated().async_lag().is_some() =>
                {
                    found
                        .advise(phrase!(
                            "after a write, send the reads of that user to the leader for at least {}",
                            show_ms(ms)
                        ))
                        .at_price("a replica that is further behind has to be taken out")
                }
                _ => found,
            };
            found.fix(
                2,
                "send a session token: a follower that is behind waits or forwards the read",
                vec![
                    set(&o.at, "replication.read_path", "follower_session"),
                    set(&o.at, "replication.session_token", "epoch_index"),
                ],
            )
        });
    }
}
