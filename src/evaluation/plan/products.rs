//! The shapes that each product offers, with their settings. `reference/plan.md` names the manual for each.

use super::shapes::{self as s, Shape};
use crate::model::brief::StoreProduct as P;

/// A shape as one product builds it.
#[derive(Debug)]
pub(super) struct Offer {
    pub shape: &'static Shape,
    /// Fields of the replication, as lines of TOML; the numbers of replicas and their zones follow from the shape.
    pub settings: &'static [&'static str],
    /// The same in the words of the product; empty without one.
    pub setup: &'static str,
    /// A further condition; it follows "only if".
    pub condition: &'static str,
    /// The sets of regions that it is limited to, each with its name. The last region of a set cannot lead.
    pub only_in: &'static [(&'static str, [&'static str; 3])],
    /// The regions among which it can choose freely; empty for all.
    pub among: &'static [&'static str],
    /// The longest round trip between its replicas, ms.
    pub longest_ms: f64,
}

#[derive(Debug)]
pub(super) struct Family {
    pub title: &'static str,
    pub products: &'static [P],
    /// The provider that it is bound to.
    pub provider: Option<&'static str>,
    /// Whether replicas without a vote can be added anywhere, to serve stale reads.
    pub has_read_replicas: bool,
    pub offers: &'static [Offer],
}

const fn offer(shape: &'static Shape, settings: &'static [&'static str], setup: &'static str) -> Offer {
    let condition = match shape.spread {
        s::Spread::Homes => "the users of each tenant are in one region, and no transaction spans two homes",
        _ => "",
    };
    Offer { shape, settings, setup, condition, only_in: &[], among: &[], longest_ms: f64::INFINITY }
}

const RAFT: &str = "scheme = 'consensus_raft'";
const PAXOS: &str = "scheme = 'consensus_multipaxos'";
const ANY_ONE: &str = "scheme = 'single_leader_semisync'\nk = 1\nsync_degrade = false\nack_level = 'k_fsync'";
const IN_SYNC: &str = "scheme = 'single_leader_syncall'\nacks = 'all'\nin_sync.set = 'dynamic'\nin_sync.min = 2";
const FLUSHED: &str = "ack_level = 'k_fsync'\nunclean_election = false";
const ASYNC: &str = "scheme = 'single_leader_async'";
const COORDINATOR: &str = "failover.mode = 'auto'\nfailover.arbiter = 'coordinator'";
const PATRONI: &str =
    "read_path = 'leader_local'\nfailover.mode = 'auto'\nfailover.arbiter = 'coordinator'\nfailover.detect = '30s'";
const SENTINEL: &str =
    "failover.mode = 'auto'\nfailover.arbiter = 'monitors'\nfailover.detect = '30s'\nin_sync.min = 2";
const BY_HAND: &str =
    "failover.mode = 'manual'\nfailover.promote_rule = 'most_advanced_after_fence'\nfailover.fence_old = true";
/// Group Replication suspects a member after 5 s, and expels it after another 5 s.
const REPLICATION_GROUP: &str = "scheme = 'consensus_multipaxos'\nfailover.detect = '10s'";
const LOCAL: &str = "scheme = 'leaderless_quorum'\nquorum_scope = 'local'\nr = 2\nw = 2";
const OF_THREE: &str = "scheme = 'leaderless_quorum'\nquorum_scope = 'global'\nr = 2\nw = 2";
const OF_NINE: &str = "scheme = 'leaderless_quorum'\nquorum_scope = 'global'\nr = 5\nw = 5";
const LWW: &str = "scheme = 'multi_leader_lww'\nread_path = 'nearest'";
const CRDT: &str = "scheme = 'crdt'\nread_path = 'nearest'";
const MAJORITY: &str = "scheme = 'consensus_raft'\ndirty_reads = false\nread_path = 'read_index'";
const CONFIRMED: &str = "read_path = 'read_index'";
const WITNESS: &str = "witnesses = 1\nwitness_acks = true";

const MERGES: &str = "the data consists of counters, sets and registers";

/// For a brief that names no product.
pub(super) static ANY: Family = Family {
    title: "",
    products: &[],
    provider: None,
    has_read_replicas: true,
    offers: &[
        offer(&s::ZONES, &[RAFT], ""),
        offer(&s::STANDBY, &[ANY_ONE, BY_HAND], ""),
        offer(&s::TWO_REGIONS, &[RAFT], ""),
        offer(&s::THREE_REGIONS, &[RAFT], ""),
        offer(&s::FIVE_IN_THREE, &[RAFT], ""),
        offer(&s::FIVE_REGIONS, &[RAFT], ""),
        offer(&s::HOME_ZONES, &[RAFT], ""),
        offer(&s::HOME_VOTERS, &[RAFT], ""),
        offer(&s::LOCAL_QUORUMS, &[LOCAL], ""),
        offer(&s::LAST_WRITE_WINS, &[LWW], ""),
        Offer { condition: MERGES, ..offer(&s::MERGED, &[CRDT], "") },
    ],
};

const QUORUM_COMMIT: &str = "Patroni with synchronous_mode = quorum and synchronous_mode_strict";
const ALL_STANDBYS: &str =
    "Patroni with synchronous_mode_strict and synchronous_node_count = 3; etcd in all three sites";
const GROUP: &str = "InnoDB Cluster with one primary, group_replication_consistency = BEFORE";
const REPLICA_SET: &str = "write and read concern majority, and the highest priority in the region of the leader";
const TOPIC: &str = "acks = all, min.insync.replicas = 2 and broker.rack";
const STRONG_TABLE: &str =
    "a global table with MultiRegionConsistency = STRONG; the times assume that the first region orders the writes";
/// Confluent's limit for a stretched cluster, ms.
const STRETCHED_MS: f64 = 100.0;

/// The base configurations that use only public regions.
const SPANNER: &[(&str, [&str; 3])] = &[
    ("asia1", ["asia-northeast1", "asia-northeast2", "asia-northeast3"]),
    ("eur3", ["europe-west1", "europe-west4", "europe-north1"]),
    ("eur5", ["europe-west2", "europe-west1", "europe-west4"]),
    ("eur6", ["europe-west4", "europe-west3", "europe-west6"]),
    ("eur7", ["europe-west8", "europe-west3", "europe-west12"]),
    ("nam3", ["us-east4", "us-east1", "us-central1"]),
    ("nam8", ["us-west2", "us-west1", "us-west3"]),
    ("nam9", ["us-east4", "us-central1", "us-east1"]),
    ("nam14", ["us-east4", "northamerica-northeast1", "us-east1"]),
    ("nam15", ["us-south1", "us-east4", "us-central1"]),
    ("nam16", ["us-central1", "us-east4", "us-east5"]),
];

/// The regions in which global tables can be strongly consistent.
const STRONG_TABLES: &[&str] = &[
    "us-east-1",
    "us-east-2",
    "us-west-2",
    "ca-central-1",
    "eu-west-1",
    "eu-west-2",
    "eu-west-3",
    "eu-central-1",
    "eu-north-1",
    "eu-south-2",
    "ap-northeast-1",
    "ap-northeast-2",
    "ap-northeast-3",
    "ap-south-1",
    "ap-southeast-1",
];

pub(super) static FAMILIES: &[Family] = &[
    Family {
        title: "PostgreSQL",
        products: &[P::Postgres, P::Postgresql, P::Patroni],
        offers: &[
            offer(&s::ZONES, &[ANY_ONE, PATRONI], QUORUM_COMMIT),
            offer(&s::STANDBY, &[ANY_ONE, BY_HAND], "a standby cluster of Patroni, which a person promotes"),
            offer(&s::TWO_REGIONS, &[IN_SYNC, FLUSHED, PATRONI], "Patroni with synchronous_mode_strict"),
            offer(&s::ARBITER, &[IN_SYNC, FLUSHED, PATRONI], ALL_STANDBYS),
            offer(&s::THREE_REGIONS, &[ANY_ONE, PATRONI], QUORUM_COMMIT),
            offer(&s::HOME_ZONES, &[ANY_ONE, PATRONI], "one Patroni cluster for each home; the application routes"),
            offer(
                &s::HOME_ARBITER,
                &[IN_SYNC, FLUSHED, PATRONI],
                "one Patroni cluster for each home; the application routes",
            ),
            Offer {
                condition: "an extension replicates logically in both directions",
                ..offer(&s::LAST_WRITE_WINS, &[LWW], "")
            },
        ],
        ..ANY
    },
    Family {
        title: "MySQL",
        products: &[P::Mysql],
        offers: &[
            offer(&s::ZONES, &[REPLICATION_GROUP], GROUP),
            offer(&s::STANDBY_CLUSTER, &[ANY_ONE, BY_HAND], "InnoDB ClusterSet, whose failover a person starts"),
            offer(&s::TWO_REGIONS, &[REPLICATION_GROUP], GROUP),
            offer(&s::THREE_REGIONS, &[REPLICATION_GROUP], GROUP),
            offer(&s::FIVE_IN_THREE, &[REPLICATION_GROUP], GROUP),
            offer(&s::FIVE_REGIONS, &[REPLICATION_GROUP], GROUP),
            offer(&s::HOME_ZONES, &[REPLICATION_GROUP], "one InnoDB Cluster for each home; the application routes"),
            offer(&s::HOME_VOTERS, &[REPLICATION_GROUP], "one InnoDB Cluster for each home; the application routes"),
        ],
        ..ANY
    },
    Family {
        title: "CockroachDB",
        products: &[P::Cockroachdb, P::Crdb],
        offers: &[
            offer(&s::ZONES, &[RAFT], "SURVIVE ZONE FAILURE"),
            offer(&s::TWO_REGIONS, &[RAFT], ""),
            offer(&s::FIVE_IN_THREE, &[RAFT], "SURVIVE REGION FAILURE, with PRIMARY REGION and SECONDARY REGION"),
            offer(&s::FIVE_REGIONS, &[RAFT], "num_voters = 5 with voter_constraints"),
            offer(&s::HOME_ZONES, &[RAFT], "REGIONAL BY ROW with SURVIVE ZONE FAILURE"),
            offer(&s::HOME_VOTERS, &[RAFT], "REGIONAL BY ROW with SURVIVE REGION FAILURE"),
        ],
        ..ANY
    },
    Family {
        title: "Spanner",
        products: &[P::Spanner],
        provider: Some("gcp"),
        has_read_replicas: false,
        offers: &[
            offer(&s::ZONES, &[PAXOS], "a regional instance configuration"),
            Offer { only_in: SPANNER, ..offer(&s::WITNESS, &[PAXOS, WITNESS], "the instance configuration") },
            offer(&s::HOME_ZONES, &[PAXOS], "geo-partitioning, with a regional instance partition for each home"),
        ],
    },
    Family {
        title: "etcd",
        products: &[P::Etcd],
        has_read_replicas: false,
        offers: &[
            offer(&s::ZONES, &[RAFT], ""),
            offer(&s::TWO_REGIONS, &[RAFT], ""),
            offer(&s::THREE_REGIONS, &[RAFT], "etcdctl move-leader after each election"),
            offer(&s::FIVE_IN_THREE, &[RAFT], "etcdctl move-leader after each election"),
            offer(&s::FIVE_REGIONS, &[RAFT], "etcdctl move-leader after each election"),
        ],
        ..ANY
    },
    Family {
        title: "Cassandra",
        products: &[P::Cassandra, P::Scylladb],
        has_read_replicas: false,
        offers: &[
            offer(&s::ZONES, &[OF_THREE], "a rack for each zone; QUORUM for reads and writes"),
            offer(&s::GLOBAL_QUORUM, &[OF_NINE], "NetworkTopologyStrategy; QUORUM for reads and writes"),
            offer(&s::LOCAL_QUORUMS, &[LOCAL], "NetworkTopologyStrategy; LOCAL_QUORUM for reads and writes"),
        ],
        ..ANY
    },
    Family {
        title: "MongoDB",
        products: &[P::Mongodb, P::Mongo],
        offers: &[
            offer(&s::ZONES, &[MAJORITY], REPLICA_SET),
            offer(&s::TWO_REGIONS, &[MAJORITY], REPLICA_SET),
            offer(&s::THREE_REGIONS, &[MAJORITY], REPLICA_SET),
            offer(&s::FIVE_IN_THREE, &[MAJORITY], REPLICA_SET),
            offer(&s::FIVE_REGIONS, &[MAJORITY], REPLICA_SET),
            offer(&s::HOME_ZONES, &[MAJORITY], "zone sharding, with one shard for each home"),
            offer(&s::HOME_VOTERS, &[MAJORITY], "zone sharding, with one shard for each home"),
        ],
        ..ANY
    },
    Family {
        title: "Kafka",
        products: &[P::Kafka],
        has_read_replicas: false,
        offers: &[
            offer(&s::ZONES, &[IN_SYNC, COORDINATOR], TOPIC),
            offer(
                &s::STANDBY_CLUSTER,
                &[ANY_ONE, "in_sync.min = 2", BY_HAND],
                "two clusters and MirrorMaker; clients switch over",
            ),
            Offer { longest_ms: STRETCHED_MS, ..offer(&s::TWO_REGIONS, &[IN_SYNC, COORDINATOR], TOPIC) },
            Offer { longest_ms: STRETCHED_MS, ..offer(&s::ARBITER, &[IN_SYNC, COORDINATOR], TOPIC) },
            Offer { longest_ms: STRETCHED_MS, ..offer(&s::THREE_IN_SYNC, &[IN_SYNC, COORDINATOR], TOPIC) },
            offer(&s::HOME_ZONES, &[IN_SYNC, COORDINATOR], "one cluster for each home"),
        ],
        ..ANY
    },
    Family {
        title: "Redis",
        products: &[P::Redis, P::RedisSentinel, P::Valkey],
        offers: &[
            offer(&s::ZONES, &[ASYNC, SENTINEL], "a Sentinel in each zone, and min-replicas-to-write 1"),
            offer(&s::STANDBY, &[ASYNC, BY_HAND], "REPLICAOF NO ONE by a person"),
            offer(&s::WATCHED_STANDBY, &[ASYNC, SENTINEL], "a Sentinel in each site, and min-replicas-to-write 1"),
            offer(&s::HOME_ZONES, &[ASYNC, SENTINEL], "one primary for each home"),
            Offer {
                condition: "it is Redis Enterprise, which has Active-Active databases",
                ..offer(&s::MERGED, &[CRDT], "")
            },
        ],
        ..ANY
    },
    Family {
        title: "DynamoDB",
        products: &[P::Dynamodb, P::DynamodbGlobalTables],
        provider: Some("aws"),
        has_read_replicas: false,
        offers: &[
            offer(&s::ZONES, &[PAXOS, "read_path = 'leader_lease'"], "a table, read with ConsistentRead"),
            Offer {
                among: STRONG_TABLES,
                condition: "the table needs no transactions, TTL or local secondary index",
                ..offer(&s::THREE_MANAGED, &[PAXOS, CONFIRMED], STRONG_TABLE)
            },
            offer(&s::LAST_WRITE_WINS, &[LWW], "a global table with eventual consistency"),
        ],
    },
];

impl Family {
    pub fn of(product: P) -> Option<&'static Self> {
        FAMILIES.iter().find(|family| family.products.contains(&product))
    }

    /// The usual name of each product that can be planned.
    pub fn names() -> Vec<&'static str> {
        FAMILIES.iter().filter_map(|family| family.products.first()).map(|product| product.word()).collect()
    }
}

impl Offer {
    /// Its settings by their paths below the replication.
    pub fn fields(&self) -> impl Iterator<Item = (&'static str, crate::model::brief::Value)> {
        let field = |line: &'static str| {
            let (path, value) = line.split_once(" = ")?;
            Some((path, value.parse().ok()?))
        };
        self.settings.iter().flat_map(|text| text.lines()).filter_map(field)
    }
}
