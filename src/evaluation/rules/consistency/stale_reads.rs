//! CON-03: linearizable reads can return stale data.

use super::{latest, read_path_of};
use crate::evaluation::rules::prelude::*;

rule!(
    "CON-03" "linearizable-but-stale-reads" Error Never Data, "linearizable reads can return stale data", topic MissedWrites, breaks [Consistency],
    headline "{part} can return stale data"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for o in w.datasets().flat_map(|d| d.operations()).filter(looks) {
        let mut t = out.trace();
        let Some(claim) = t.take(o.claimed()).filter(Consistency::linearizable) else { continue };
        let mut replication = out.trace();
        let (Some(path), Some(scheme)) = (t.take(o.read_path()), replication.take(o.scheme())) else { continue };
        t.include(&replication, !from_copy(path));
        // A managed store lets each request ask for the latest value, whatever its default is.
        if scheme == Scheme::ExternalManaged && o.read_path().origin != Origin::Stated {
            continue;
        }
        // CON-02 reports sites that certify writes.
        if scheme == Scheme::MultiLeaderCertified {
            continue;
        }
        let r = o.dataset.replication();
        let why = match path {
            ReadPath::Nearest => "the nearest replica can lag behind the leader".to_owned(),
            p if from_copy(p) => "followers lag behind the leader".to_owned(),
            ReadPath::LeaderLocal if scheme.is_consensus() => {
                // A lease beside local reads is a leader lease by another name.
                if r.stated().leader_lease().is_some_and(|l| l.get() > 0.0) {
                    continue;
                }
                let timeout = t.mention(r.election_timeout()).map_or(1000.0, Span::get);
                format!("a deposed leader can serve stale reads for {} or longer", show_ms(timeout))
            }
            ReadPath::LeaderLocal if scheme.is_single_leader() && is_elected(&r, &mut t) => {
                "a deposed leader serves stale reads until it learns of the election".to_owned()
            }
            // CON-02 reports a single leader that is not fenced.
            _ => continue,
        };
        out.report(rule, &[&o.at], t, |finding| {
            let bounded = table([("bounded", "5s")]);
            let found = finding
                .says(phrase!("{} claims {}, but {why}", named(&o), claim.as_noun()))
                .because(read_path_of(&o).field("replication.read_path"))
                .fields(["consistency"]);
            latest(found, &o).fix(
                2,
                "state a staleness bound",
                vec![Edit::set(o.at.field("consistency").to_string(), bounded)],
            )
        });
    }
}

/// Whether it is stated that a majority replaces the leader, which stops its writes but not its reads.
fn is_elected(r: &ReplicationView<'_>, t: &mut Provenance) -> bool {
    let rule = r.failover_promote_rule();
    rule.stated()
        && t.take(rule) == Some(PromoteRule::MajorityElection)
        && t.take(r.failover_mode()) == Some(FailoverMode::Auto)
        && r.stated().leader_lease().is_none()
}
