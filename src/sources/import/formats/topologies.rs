//! The replication that an operator sets up, where it differs from the default of its product.

use super::lookup::{Lookup, Open};
use super::open::Writer;
use crate::model::brief::StoreProduct;
use crate::sources::import::doc::Node;
use crate::sources::import::units::{count, number};

/// The limit of MongoDB on the members that vote.
const MONGODB_VOTERS: u64 = 7;

/// Whether the members of a cluster each hold a part of the data, with a number of replicas that the data sets.
pub(super) fn has_nodes(product: StoreProduct) -> bool {
    use StoreProduct::{Cassandra, Cockroachdb, Elasticsearch, Rabbitmq, Redpanda, Scylladb};
    matches!(product, Cassandra | Scylladb | Cockroachdb | Elasticsearch | Rabbitmq | Redpanda)
}

/// Writes the replication of a cluster with several members.
pub(super) fn read(node: Node<'_>, product: StoreProduct, members: Lookup<u64>, fields: &mut Writer<'_>) {
    let here = node.place();
    let voters = |fields: &mut Writer<'_>, voters: Lookup<u64>| {
        fields.set("replication.voters", voters.whole());
        fields.without("replication.n");
    };
    let galera = |fields: &mut Writer<'_>| {
        fields.stated("replication.scheme", "multi_leader_certified", here.clone());
        fields.without("replication.ack_level");
        fields.without("replication.sync_degrade");
    };
    match node.text_at("kind").unwrap_or_default() {
        _ if has_nodes(product) => {
            fields.set("partitioning.nodes", members.whole());
            fields.without("replication.n");
        }
        // Group Replication orders transactions with a variant of Paxos, and elects its primary.
        "InnoDBCluster" => {
            fields.stated("replication.scheme", "consensus_multipaxos", here.clone());
            fields.without("replication.ack_level");
            fields.without("replication.sync_degrade");
            voters(fields, members);
        }
        "PerconaXtraDBCluster" => galera(fields),
        "MariaDB" => match node.boolean("spec.galera.enabled") {
            Lookup::Stated(true, _) => galera(fields),
            Lookup::Open(open) => fields.open("replication.scheme", open),
            _ => {
                let semisync =
                    node.boolean("spec.replication.semiSyncEnabled").or(|| Lookup::Stated(true, here.clone()));
                fields.set(
                    "replication.scheme",
                    semisync.map(|on| if on { "single_leader_semisync" } else { "single_leader_async" }),
                );
                fields.without("replication.ack_level");
                let automatic = node.boolean("spec.replication.primary.autoFailover");
                let automatic = automatic.or(|| node.boolean("spec.replication.primary.automaticFailover"));
                let proxy =
                    node.at("spec.maxScaleRef").map(|one| Open::new(one.place(), "MaxScale performs the failover"));
                let automatic = proxy.map_or(automatic, Lookup::Open);
                fields.set(
                    "replication.failover.mode",
                    automatic.or(|| Lookup::Stated(true, here.clone())).map(|on| if on { "auto" } else { "manual" }),
                );
            }
        },
        "Postgres" => {
            fields.stated("replication.failover.mode", "auto", here.clone());
            if let Some(place) = node.word("spec.streamingMode").filter(|mode| mode == "Synchronous").place() {
                fields.stated("replication.scheme", "single_leader_semisync", place.clone());
                fields.without("replication.ack_level");
            }
        }
        "MongoDBCommunity" | "PerconaServerMongoDB" => {
            let set = node.list("spec.replsets").next();
            let arbiter =
                set.and_then(|set| set.get("arbiter")).filter(|a| a.get("enabled").and_then(Node::flag) == Some(true));
            let arbiters = arbiter.map_or_else(|| node.count("spec.arbiters"), |arbiter| arbiter.count("size"));
            fields.set("replication.witnesses", arbiters.filter(|n| *n > 0).whole());
            // Each replica set is a shard.
            let shards = node.list("spec.replsets").count() as u64;
            fields.set("partitioning.shards", Lookup::Stated(shards, here.clone()).filter(|n| *n > 1).whole());
            voters(fields, set.map_or(members, |set| set.count("size")).map(|n| n.min(MONGODB_VOTERS)));
        }
        "ZookeeperCluster" => voters(fields, members),
        "RedisReplication" => fields.open(
            "replication.failover.mode",
            Open::new(here.clone(), "the operator or a RedisSentinel may promote a replica"),
        ),
        "RedisFailover" => {
            let detect = line(node, "spec.sentinel.customConfig", "down-after-milliseconds", number);
            // The operator replaces the 30 s of Sentinel.
            fields.set("replication.failover.detect", detect.or(|| Lookup::Stated(5000.0, here.clone())).span());
            let least = line(node, "spec.redis.customConfig", "min-replicas-to-write", count).filter(|n| *n > 0);
            fields.set("replication.in_sync.min", least.map(|n| n + 1).whole());
        }
        _ => {}
    }
}

/// A setting in a list of lines such as `down-after-milliseconds 2000`.
fn line<T>(node: Node<'_>, path: &str, name: &str, parse: fn(&str) -> Option<T>) -> Lookup<T> {
    let stated = node.list(path).filter(|line| line.text().is_some_and(|text| text.starts_with(name))).last();
    stated
        .map_or(Lookup::Absent, |line| Lookup::Stated(line, line.place()).parse(|text| parse(text.strip_prefix(name)?)))
}
