//! Fields and edits in the words of a sentence, for readers who do not know the file.

use indexmap::{IndexMap, IndexSet};

use super::Edit;
use super::record::in_prose;
use crate::text::{join, listed};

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
        ("arbiter_placement", "zones of the failover arbiter"),
        ("cap_on_partition", "behaviour in a partition"),
        ("pacelc_else", "choice of latency or consistency"),
        ("lease_recheck_after_read", "lease check after a read"),
        ("max_pause", "longest process pause"),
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
    let (id, field) = match path.splitn(3, '.').collect::<Vec<_>>()[..] {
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
pub(crate) fn fields_in_words(paths: impl IntoIterator<Item = impl ToString>) -> String {
    const NAMED: usize = 2;
    let paths: Vec<String> = paths.into_iter().map(|path| path.to_string()).collect();
    let mut all: IndexMap<String, IndexSet<&str>> = IndexMap::new();
    for path in &paths {
        let (id, name) = split(path);
        all.entry(name).or_default().extend(id);
    }
    let shares_entities = all.len() == 2 && all[0] == all[1];
    let mut named = Vec::new();
    for (place, (name, ids)) in all.iter().take(NAMED).enumerate() {
        let is_bare = ids.is_empty() || shares_entities && place == 0;
        named.push(if is_bare { format!("the {name}") } else { format!("the {name} of {}", listed(ids, 3)) });
    }
    named.extend((all.len() > NAMED).then(|| format!("{} more", all.len() - NAMED)));
    join(named, "and")
}

/// "set the write quorum to 2 and turn on the commit wait".
pub(crate) fn edits_in_words(edits: &[Edit]) -> String {
    let words = |edit: &Edit| {
        let field = field_in_words(edit.path());
        let Edit::Set { value, .. } = edit else { return format!("remove the {field}") };
        match (value.as_bool(), value.as_str()) {
            (Some(is_on), _) => format!("turn {} the {field}", if is_on { "on" } else { "off" }),
            (_, Some(word)) => format!("set the {field} to {}", in_prose(word)),
            _ => format!("set the {field} to {value}"),
        }
    };
    join(edits.iter().map(words), "and")
}
