//! The dataset that holds the messages of a queue, so that its replicas count when a failure is judged.

use crate::collect::CollectVec;
use crate::model::brief::{Brief, Edit, QueueKind, StoreProduct, Value};
use crate::model::system::System;

/// Kafka with `acks=all` and `min.insync.replicas=2`.
const IN_SYNC: &str = r#"
scheme = "single_leader_syncall"
n = 3
acks = "all"
in_sync = { set = "dynamic", min = 2 }
unclean_election = false
read_path = "leader_local"
ack_level = "k_received"
failover = { mode = "auto", promote_rule = "most_advanced_after_fence", fence_old = true }
"#;

/// A quorum queue of `RabbitMQ`, or a stream of NATS.
const RAFT: &str = "scheme = \"consensus_raft\"\nvoters = 3";

/// The edits for all brokers without a dataset; `how` is the last word of the action of an option.
pub(super) fn edits(brief: &Brief, how: &str) -> Vec<Edit> {
    let system = System::new(brief);
    let bare = |id: &crate::model::brief::Id| {
        system.dataset(id).is_none() && system.queue(id).is_some_and(|q| q.topic().is_none())
    };
    let all = crate::evaluation::questions::parts::brokers(brief).into_iter().filter(bare);
    all.map(|id| Edit::set(format!("dataset.{id}"), dataset(brief, &id, how))).collect_vec()
}

pub(in crate::evaluation::questions) fn dataset(brief: &Brief, id: &str, how: &str) -> toml::Table {
    let table = |text: &str| text.parse::<toml::Table>().unwrap_or_default();
    let product = id.parse::<StoreProduct>().ok().filter(|product| product.carries_messages());
    let is_log = brief.queue.get(id).is_some_and(|queue| queue.kind == Some(QueueKind::BrokerLog));
    let is_managed = how == "managed" || product.is_some_and(StoreProduct::is_only_managed);
    let mut replication = table(match how {
        _ if is_managed => r#"scheme = "external_managed""#,
        "single" => r#"scheme = "none""#,
        _ if is_log => IN_SYNC,
        _ => RAFT,
    });
    let is_single = how == "single" && !is_managed;
    let mut zones =
        brief.region.iter().flat_map(|(id, region)| region.zone.keys().map(move |zone| format!("{id}/{zone}")));
    if let Some(first) = zones.next() {
        let zones = if is_single { vec![first] } else { crate::evaluation::questions::parts::spread_zones(brief) };
        let zones = Value::Array(zones.into_iter().map(Value::from).collect_vec());
        if let Some(Value::Table(failover)) = replication.get_mut("failover") {
            failover.insert("arbiter_placement".into(), zones.clone());
        }
        replication.insert("placement".into(), zones);
    }
    let mut dataset = table(r#"class = "log""#);
    dataset.extend((!is_single).then(|| ("rpo".into(), "0s".into())));
    dataset.extend(product.map(|product| ("product".into(), product.word().into())));
    dataset.insert("semantics".into(), if is_log { "append_log" } else { "queue" }.into());
    dataset.insert("replication".into(), replication.into());
    dataset
}
