//! Words of the file as they read in a sentence.

/// Words that need more than replacing underscores with spaces.
const PROSE: &[(&str, &str)] = &[
    ("abort_work", "stops its work"),
    ("accept_diverge", "accept and reconcile later"),
    ("any_after_fence", "any replica after fencing"),
    ("any_alive", "any live replica"),
    ("bit_rot", "data corruption"),
    ("broker_log", "log-based broker"),
    ("broker_queue", "message broker"),
    ("cas", "compare-and-set"),
    ("catch_up_before_vote", "votes after catching up"),
    ("client_attempt", "client, once per attempt"),
    ("client_intent", "client, once per action"),
    ("config_push", "faulty configuration"),
    ("connect_fail", "connection failure"),
    ("consensus_bft", "Byzantine consensus"),
    ("consensus_kv", "consensus store"),
    ("consensus_multipaxos", "Multi-Paxos"),
    ("consensus_raft", "Raft"),
    ("consensus_vr", "Viewstamped Replication"),
    ("consensus_zab", "Zab"),
    ("db_advisory", "advisory lock"),
    ("db_outbox", "outbox table"),
    ("db_row", "database row"),
    ("dep_down", "dependency down"),
    ("dep_slow", "slow dependency"),
    ("dns_fail", "DNS failure"),
    ("edge_lb", "load balancer"),
    ("fail_stop", "stops"),
    ("follower_session", "follower with session token"),
    ("hlc", "hybrid logical clock"),
    ("leader_lease", "leader with lease"),
    ("leader_local", "leader"),
    ("link_slow", "slow network link"),
    ("local_acid", "local transaction"),
    ("mav", "monotonic atomic view"),
    ("med", "medium"),
    ("merge_fn", "merge function"),
    ("most_advanced_after_fence", "most up-to-date replica after fencing"),
    ("mr", "monotonic reads"),
    ("msg_dup", "duplicated messages"),
    ("msg_loss", "packet loss"),
    ("msg_reorder", "reordered messages"),
    ("multi_leader_certified", "multi-leader (certification)"),
    ("multi_leader_lww", "multi-leader (last write wins)"),
    ("multi_leader_vc", "multi-leader (version vectors)"),
    ("multi_read", "multi-key read"),
    ("multi_write", "multi-key write"),
    ("mw", "monotonic writes"),
    ("mysql_rr", "MySQL repeatable read"),
    ("one_per_key", "one writer per key"),
    ("one_way", "irreversible"),
    ("parallel_snapshot", "parallel snapshot isolation"),
    ("partition_full", "network partition"),
    ("partition_partial", "partial network partition"),
    ("pm20", "+/- 20%"),
    ("queue_and_reconcile", "queue writes and reconcile"),
    ("queue_write", "queue the write"),
    ("replay_log", "log replay"),
    ("request_based", "per request"),
    ("request_coalesce", "request coalescing"),
    ("rmw", "read-modify-write"),
    ("ryw", "read-your-writes"),
    ("saga_choreo", "choreographed saga"),
    ("saga_orchestrated", "orchestrated saga"),
    ("self_fence", "fences itself"),
    ("single_flight", "request coalescing"),
    ("single_leader_async", "single leader, asynchronous"),
    ("single_leader_semisync", "single leader, semi-synchronous"),
    ("single_leader_syncall", "single leader, synchronous"),
    ("single_server", "one member at a time"),
    ("slo_miss_backlog", "missed objective: backlog"),
    ("slo_miss_saturation", "missed objective: saturation"),
    ("slo_miss_tail", "missed objective: tail latency"),
    ("stale_serve", "serve stale data"),
    ("synthetic", "synthetic probe"),
    ("time_based", "per time period"),
    ("tolerate_degraded", "tolerated in degraded mode"),
    ("tolerate_transparent", "tolerated, invisible to users"),
    ("truetime", "TrueTime"),
    ("tso", "timestamp oracle"),
    ("two_way", "reversible"),
    ("unavailable_after_send", "unavailable after sending"),
    ("vote_immediately", "votes immediately"),
    ("w3c", "W3C Trace Context"),
    ("wfr", "writes follow reads"),
    ("wipe_and_learn", "rejoins as a learner"),
    ("xfetch", "probabilistic early refresh"),
    ("zk", "ZooKeeper"),
    ("2pc_db_internal", "two-phase commit within the database"),
    ("2pc_xa", "two-phase commit (XA)"),
];

impl super::FailureMode {
    /// The failure as an event: "the loss of two machines". `some` turns a noun into the affected ones.
    pub(crate) fn event(self, some: &dyn Fn(&str) -> String) -> String {
        let counted = |what: &str, noun: &str| format!("the {what} of {}", some(noun));
        match self {
            Self::ProcessCrash => counted("crash", "process"),
            Self::OsCrash => counted("crash", "operating system"),
            Self::PowerLoss => "a power loss".to_owned(),
            Self::ProcessPause => "a process pause".to_owned(),
            Self::MembershipChange => "a membership change".to_owned(),
            Self::NodeLoss => counted("loss", "machine"),
            Self::DiskLoss => counted("loss", "disk"),
            Self::DiskStall => "a stalled disk".to_owned(),
            Self::BitRot => "silent data corruption".to_owned(),
            Self::ZoneLoss => counted("loss", "zone"),
            Self::RegionLoss => counted("loss", "region"),
            Self::PartitionFull => "a network partition".to_owned(),
            Self::PartitionPartial => "a partial network partition".to_owned(),
            Self::LinkSlow => "a slow network link".to_owned(),
            Self::MsgLoss => "lost messages".to_owned(),
            Self::MsgDup => "duplicated messages".to_owned(),
            Self::MsgReorder => "reordered messages".to_owned(),
            Self::ClockStep => "a clock step".to_owned(),
            Self::ClockDrift => "clock drift".to_owned(),
            Self::DnsFail => "a DNS failure".to_owned(),
            Self::DepDown => "the outage of a dependency".to_owned(),
            Self::DepSlow => "a slow dependency".to_owned(),
            Self::Overload => "an overload".to_owned(),
            Self::ConfigPush => "a faulty configuration change".to_owned(),
            Self::OperatorError => "an operator error".to_owned(),
            Self::Byzantine => "a replica that sends wrong data".to_owned(),
        }
    }
}

/// A word of the file as it reads in a sentence: `zone loss` for `zone_loss`, `Raft` for `consensus_raft`.
pub fn in_prose(word: &str) -> String {
    match PROSE.iter().find(|(of, _)| *of == word) {
        Some((_, prose)) => (*prose).to_owned(),
        None => word.replace('_', " "),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief::Brief;
    use crate::model::brief::record::{Field, Record, Ty};

    fn gather(ty: &Ty, out: &mut Vec<&'static str>) {
        let all = |fields: &'static [Field], out: &mut Vec<_>| fields.iter().for_each(|f| gather(&(f.ty)(), out));
        match ty {
            Ty::Words(words) => out.extend(*words),
            Ty::List(of) | Ty::Shares(of) => gather(of, out),
            Ty::Either(a, b) => {
                gather(a, out);
                gather(b, out);
            }
            Ty::Record(fields) | Ty::Map(fields) => all(fields, out),
            _ => {}
        }
    }

    #[test]
    fn every_entry_is_a_word_of_the_file() {
        let mut words = Vec::new();
        gather(&Ty::Record(Brief::fields()), &mut words);
        for (word, _) in PROSE {
            assert!(words.contains(word), "no field takes {word}");
        }
        assert_eq!((in_prose("consensus_raft").as_str(), in_prose("zone_loss").as_str()), ("Raft", "zone loss"));
    }
}
