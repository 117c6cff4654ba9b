//! Operators of databases, and Strimzi.

use super::{Read, read};

fn resource(kind: &str, name: &str, spec: &str) -> String {
    let (group, kind) = kind.split_once('/').unwrap();
    format!(
        "---\napiVersion: {group}/v1\nkind: {kind}\nmetadata: {{name: {name}, labels: {{strimzi.io/cluster: log}} }}\nspec: {{ {spec} }}\n"
    )
}

fn all(resources: &[String]) -> Read {
    read(&[("all.yaml", &resources.concat())])
}

const CNPG: &str = "postgresql.cnpg.io/Cluster";
const CRUNCHY: &str = "postgres-operator.crunchydata.com/PostgresCluster";

#[test]
fn each_operator_replicates_as_its_manual_says() {
    let patroni = |settings: &str| {
        format!("instances: [{{replicas: 2}}, {{name: b}}], patroni: {{dynamicConfiguration: {{ {settings} }} }}")
    };
    for (kind, spec, want) in [
        (
            "mysql.oracle.com/InnoDBCluster",
            "instances: 5".to_owned(),
            "scheme = consensus_multipaxos; voters = 5; sync_degrade = absent",
        ),
        ("pxc.percona.com/PerconaXtraDBCluster", "pxc: {size: 3}".into(), "scheme = multi_leader_certified"),
        ("k8s.mariadb.com/MariaDB", "replicas: 3, galera: {enabled: true}".into(), "scheme = multi_leader_certified"),
        (
            CRUNCHY,
            patroni("synchronous_mode: quorum, synchronous_node_count: 2"),
            "n = 3; scheme = single_leader_semisync; k = 2; ack_level = k_fsync",
        ),
        (CRUNCHY, patroni("synchronous_mode: $MODE"), "ack_level = open; scheme = absent"),
        (CNPG, "instances: 3, minSyncReplicas: 1, maxSyncReplicas: 2".into(), "k = 2; sync_degrade = true"),
        (CNPG, "instances: 3, postgresql: {synchronous: {number: 1}}".into(), "sync_degrade = false"),
        (
            CNPG,
            "instances: 3, postgresql: {parameters: {synchronous_commit: 'false'}}".into(),
            "ack_level = leader_mem",
        ),
        (CNPG, "instances: 3, failoverDelay: 5".into(), "failover.detect = open"),
        ("psmdb.percona.com/PerconaServerMongoDB", "replsets: [{size: 3}, {size: 3}]".into(), "voters = 3; n = absent"),
        (
            "mongodbcommunity.mongodb.com/MongoDBCommunity",
            "members: 2, arbiters: 1".into(),
            "voters = 2; witnesses = 1",
        ),
    ] {
        all(&[resource(kind, "db", &spec)]).of("dataset.db.replication", want);
    }
    let sentinel = "sentinel: {customConfig: [down-after-milliseconds 2000]}";
    all(&[resource("databases.spotahome.com/RedisFailover", "db", sentinel)]).says("failover.detect = \"2s\"");
}

fn client(address: &str) -> String {
    resource(
        "apps/Deployment",
        "shop",
        &format!(
            "template: {{spec: {{containers: [{{image: shop, env: [{{name: DB_ADDR, value: '{address}'}}]}}]}} }}"
        ),
    )
}

#[test]
fn nodes_are_no_replicas() {
    let cassandra = resource("cassandra.datastax.com/CassandraDatacenter", "dc1", "clusterName: orders, size: 12");
    all(&[cassandra, client("orders-dc1-service:9042")])
        .of("dataset.dc1", "partitioning.nodes = 12; replication.n = absent")
        .has("call.shop-dc1.to = dc1");
    all(&[resource("crdb.cockroachlabs.com/CrdbCluster", "db", "nodes: 9")])
        .of("dataset.db", "partitioning.nodes = 9; replication.n = absent");
}

#[test]
fn a_pooler_is_a_service_between_its_clients_and_the_cluster() {
    let pooler = resource("postgresql.cnpg.io/Pooler", "pool", "cluster: {name: db}, instances: 2");
    let entry = resource("networking.k8s.io/Ingress", "in", "defaultBackend: {service: {name: shop}}");
    all(&[resource(CNPG, "db", "instances: 3"), pooler, client("pool:5432"), entry]).has(
        "call.shop-pool.to = pool; call.pool-db.to = db; service.pool.replicas = 2; dataset.pool.product = absent",
    );
}

#[test]
fn a_topic_takes_its_settings_from_itself_then_from_its_cluster() {
    let kafka = |config: &str| {
        resource("kafka.strimzi.io/Kafka", "log", &format!("kafka: {{replicas: 3, config: {{ {config} }} }}"))
    };
    let topic = |config: &str| {
        resource("kafka.strimzi.io/KafkaTopic", "orders", &format!("replicas: 3, config: {{ {config} }}"))
    };
    for (shared, own, want) in [
        ("log.retention.hours: 24", "", "queue.orders.max_age = 1d"),
        ("log.retention.hours: 24, log.retention.minutes: 5", "", "queue.orders.max_age = 5min"),
        ("log.retention.hours: 24", "retention.ms: -1", "queue.orders.max_age = unbounded"),
        ("", "cleanup.policy: compact", "queue.orders.max_age = unbounded"),
        ("", "unclean.leader.election.enable: true", "dataset.orders.replication.unclean_election = true"),
        ("min.insync.replicas: 2", "min.insync.replicas: $N", "dataset.orders.replication.in_sync.min = open"),
    ] {
        all(&[kafka(shared), topic(own)]).has(want);
    }
    all(&[topic("")]).has("dataset.orders.replication.in_sync.min = open; queue.orders.max_age = absent");
    let pool = |name| resource("kafka.strimzi.io/KafkaNodePool", name, "replicas: 1, roles: [controller, broker]");
    all(&["a", "b", "c"].map(pool)).has("dataset.log-metadata.replication.voters = 3");
}
