//! The answers that the five sections of the document cannot do without. Other fields that the guide asks for are
//! required only while an open point waits for them.

use crate::model::system::FieldRef;

/// Tables with their fields, by section. The conditions of the field table still apply.
const ESSENTIAL: &[(&str, &[&str])] = &[
    // 1: goals, stance, consistency and assumed failures.
    ("brief", &["title", "owner", "criticality"]),
    ("goal", &["text"]),
    ("workload", &["entry_service", "rate_peak"]),
    ("slo", &["workload", "sli", "objective", "threshold"]),
    ("failure", &["mode", "stance"]),
    ("dataset", &["kind", "consistency", "cap_on_partition", "pacelc_else", "rpo"]),
    // 2: replication, quorums, timeouts, retries, idempotency and transactions.
    ("dataset", &["replication.scheme", "replication.voters", "replication.n", "replication.r", "replication.w"]),
    ("dataset", &["replication.k", "replication.acks", "replication.custom_reason", "idempotent"]),
    ("dataset", &["partitioning.shard_key", "partitioning.shards"]),
    ("call", &["from", "to", "timeout", "attempts", "idempotency", "queue"]),
    ("queue", &["on", "kind", "idempotency"]),
    ("cache", &["on"]),
    ("limiter", &["on"]),
    ("shed", &["on"]),
    ("limit", &["service", "kind", "limit"]),
    ("transaction", &["protocol", "participants", "steps"]),
    ("lock", &["purpose", "ttl", "fencing"]),
    // 3: partitions, split brain and degraded modes.
    ("dataset", &["replication.failover", "conflict_policy", "degraded_mode"]),
    ("risk", &["text", "mitigation"]),
    // 4: phases, experiments and alerts.
    ("phase", &["exit_gate", "rollback"]),
    ("experiment", &["failure", "inject", "steady_state", "abort_when"]),
    ("metric", &["expr"]),
    ("alert", &["threshold"]),
    // 5: changes with their owners, guardrails and rollback.
    ("change", &["target", "owner", "guardrail", "rollback"]),
];

/// Required fields that a dedicated rule reports, with a fix; MET-02 would count them twice.
const OWN_RULE: &[(&str, &[&str])] = &[
    ("dataset", &["cap_on_partition", "pacelc_else"]),
    ("phase", &["exit_gate", "rollback"]),
    ("experiment", &["steady_state", "abort_when"]),
    ("change", &["owner", "guardrail", "rollback"]),
];

fn among(tables: &[(&str, &[&str])], at: &FieldRef) -> bool {
    tables.iter().any(|(kind, fields)| *kind == at.kind && fields.contains(&at.field))
}

/// Whether the document needs a field, or a whole table.
pub(super) fn is_essential(at: &FieldRef) -> bool {
    at.field.is_empty() || among(ESSENTIAL, at)
}

pub(super) fn has_own_rule(at: &FieldRef) -> bool {
    among(OWN_RULE, at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief::path::field_at;
    use crate::model::brief::record::Need;

    #[test]
    fn every_field_is_one_that_the_guide_asks_for() {
        for (kind, field) in ESSENTIAL.iter().chain(OWN_RULE).flat_map(|(kind, all)| all.iter().map(move |f| (kind, f)))
        {
            let paths =
                [format!("{kind}.{field}"), format!("{kind}.x.{field}"), format!("{kind}.x.operation.y.{field}")];
            assert!(paths.iter().filter_map(|path| field_at(path)).any(|f| f.need == Need::H), "{kind}.{field}");
        }
    }
}
