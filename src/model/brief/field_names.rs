//! Fields and edits in the words of a sentence, for readers who do not know the file.

use indexmap::{IndexMap, IndexSet};

use super::record::in_prose;
use super::{Edit, Value};
use crate::collect::CollectVec;
use crate::text::{NamedIn, Phrase, join, phrase};

/// The name of a field whose own words do not read as prose.
fn usual_name(field: &str) -> Option<&'static str> {
    const NAMES: &[(&str, &str)] = &[
        ("bake", "duration"),
        ("in_sync.min", "minimum of in-sync replicas"),
        ("invariants.operations", "operations of the invariant"),
        ("idempotency.mode", "handling of duplicates"),
        ("replication.scheme", "replication scheme"),
        ("concurrent_writers", "number of writers of one item"),
        ("instance_capacity", "capacity of an instance"),
        ("service_time.mean", "service time"),
        ("rate_peak", "peak rate"),
        ("max_parallel", "number of parallel moves"),
        ("parallel", "parallel execution"),
        ("client_regions", "regions of the clients"),
        ("max_receives", "number of deliveries"),
        ("backup.off_site", "place of the backup"),
        ("failover.promotion", "time of a promotion"),
        ("dlq_replay", "retention of dead letters"),
        ("term_start_barrier", "commit at the start of a term"),
        ("ack_level", "durability of an acknowledged write"),
        ("duration.p50", "typical duration"),
        ("rtt", "round-trip time"),
        ("point_of_no_return", "consent to the loss in a rollback"),
        ("rps_w", "write capacity"),
        ("rps_r", "read capacity"),
        ("replication.n", "number of replicas"),
        ("replication.w", "write quorum"),
        ("replication.r", "read quorum"),
        ("replication.k", "number of synchronous standbys"),
        ("shard_cap", "shard capacity"),
        ("arbiter_placement", "zones of the nodes that elect the leader"),
        ("cap_on_partition", "behaviour in a partition"),
        ("pacelc_else", "choice of latency or consistency"),
        ("lease_recheck_after_read", "lease check after a read"),
        ("max_pause", "longest process pause"),
        ("drift", "clock drift"),
        ("retry_on", "retried errors"),
        ("skew_bound", "clock skew"),
        ("read_path", "read path"),
        ("latency.p999", "p99.9 latency"),
        ("util_peak", "peak utilisation"),
        ("invariants.guard", "enforcement of the invariant"),
        ("on_failure", "response to a failed compensation"),
        ("version_source", "clock that orders writes"),
        ("async_lag.p99", "replication lag"),
        ("fence_old", "fencing of the old leader"),
        ("promote_rule", "promotion rule"),
        ("failover.detect", "failure detection time"),
        ("leader_home", "zone of the leader"),
        ("latency.p99", "p99 latency"),
        ("latency.p50", "median latency"),
        ("idempotency.window", "deduplication window"),
        ("atomic_with_effect", "atomic storage of the key"),
        ("max_age", "retention"),
        ("rate_out", "consumer capacity"),
        ("rpo", "RPO"),
        ("rto", "RTO"),
    ];
    NAMES.iter().find(|(end, _)| field.ends_with(end)).map(|(_, name)| *name)
}

/// The entity of a path, if it has a name, and its field in words.
fn split(path: &str) -> (Option<&str>, String) {
    let (id, field) = match path.splitn(3, '.').collect_vec()[..] {
        ["topology" | "brief" | "clock", ..] => (None, path.split_once('.').map_or(path, |(_, field)| field)),
        [_, id, field] => (Some(id), field),
        _ => (None, path),
    };
    let field = field.strip_prefix("operation.").and_then(|rest| rest.split_once('.')).map_or(field, |(_, own)| own);
    let own = field.trim_start_matches("replication.").trim_start_matches("partitioning.");
    (id, usual_name(field).map_or_else(|| own.replace(['.', '_'], " "), str::to_owned))
}

/// "write quorum" for `dataset.orders.replication.w`.
pub(crate) fn field_in_words(path: &str) -> String {
    split(path).1
}

/// "the RPO and the RTO of orders". Beyond two fields, the others are counted.
pub(crate) fn fields_in_words(paths: impl IntoIterator<Item = impl ToString>) -> Phrase {
    const NAMED: usize = 2;
    let paths: Vec<String> = paths.into_iter().map(|path| path.to_string()).collect_vec();
    let mut all: IndexMap<String, IndexSet<NamedIn<'_, &str>>> = IndexMap::new();
    for path in &paths {
        let (id, name) = split(path);
        let table = path.split('.').next().unwrap_or_default();
        all.entry(name).or_default().extend(id.map(|id| NamedIn(table, id)));
    }
    let shares_entities = all.len() == 2 && all[0] == all[1];
    let mut named = Vec::new();
    for (place, (name, ids)) in all.iter().take(NAMED).enumerate() {
        let is_bare = ids.is_empty() || shares_entities && place == 0;
        named.push(if is_bare { phrase!("the {name}") } else { phrase!("the {name} of {}", Phrase::listed(ids, 3)) });
    }
    named.extend((all.len() > NAMED).then(|| phrase!("{} more", all.len() - NAMED)));
    Phrase::join(named, "and")
}

/// The usual words for giving a field of a dataset a value, where "set ... to" would not be understood.
fn usual_action(field: &str, value: &Value) -> Option<String> {
    let word = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let action = match (field, &*word) {
        ("n", "3") => "add a third replica",
        ("scheme", "single_leader_semisync") | ("k", "1") => "wait for one follower before acknowledging",
        ("k", followers) => return Some(format!("wait for {followers} followers before acknowledging")),
        ("scheme", "single_leader_syncall") | ("acks", "all") => "wait for all in-sync replicas",
        ("scheme", "consensus_raft") => "replicate by consensus",
        ("in_sync.min", "2") => "require two in-sync replicas for a write",
        ("sync_degrade", "false") => "never fall back to asynchronous replication",
        ("ack_level", "k_fsync") => "let followers flush a write before they confirm it",
        ("unclean_election", "false") => "elect only in-sync replicas",
        ("dirty_reads", "false") => "return only committed writes",
        ("read_path", "leader_local") => "read from the leader",
        ("read_path", "read_index") => "confirm each read with a quorum",
        ("session_token", "epoch_index") => "send a session token with the term of the leader",
        ("vote_rule", "term_index") => "vote only for an up-to-date replica",
        ("rejoin", "catch_up_before_vote") => "let a replica catch up before it votes",
        ("reconfig", "single_server") => "change one member at a time",
        ("failover.fence_old", "true") => "fence the old leader",
        ("failover.promote_rule", "most_advanced_after_fence") => "promote the most up-to-date replica",
        ("failover.promote_rule", "majority_election") => "promote by majority election",
        _ => return None,
    };
    Some(action.to_owned())
}

/// The fields that follow from another one, and need no words beside it.
const IMPLIED: &[(&str, &[&str])] = &[
    ("replication.n", &["replication.placement", "partitioning.nodes"]),
    ("replication.k", &["replication.scheme", "replication.w", "replication.ack_level"]),
    ("replication.acks", &["replication.w", "replication.ack_level"]),
];

/// "set the write quorum to 2 and fence the old leader".
pub(crate) fn edits_in_words(edits: &[Edit]) -> String {
    let causes = IMPLIED.iter().filter(|(cause, _)| edits.iter().any(|edit| edit.path().ends_with(cause)));
    let implied: Vec<&str> = causes.flat_map(|(_, fields)| fields.iter().copied()).collect_vec();
    let words = |edit: &Edit| {
        let field = field_in_words(edit.path());
        let Edit::Set { path, value } = edit else { return format!("remove the {field}") };
        let usual = path.rsplit_once(".replication.").and_then(|(_, own)| usual_action(own, value));
        usual.unwrap_or_else(|| match (value.as_bool(), value.as_str()) {
            (Some(is_on), _) => format!("turn {} the {field}", if is_on { "on" } else { "off" }),
            (_, Some(word)) => format!("set the {field} to {}", in_prose(word)),
            _ => format!("set the {field} to {value}"),
        })
    };
    let told = edits.iter().filter(|edit| !implied.iter().any(|field| edit.path().ends_with(field)));
    join(told.map(words).collect::<IndexSet<_>>(), "and")
}
