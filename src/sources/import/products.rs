//! Products by the name of a container image.

use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;

/// Words of an image name and the store that they mean.
const STORES: &[(&str, StoreProduct)] = &[
    ("postgres", StoreProduct::Postgresql),
    ("postgresql", StoreProduct::Postgresql),
    ("postgis", StoreProduct::Postgresql),
    ("timescaledb", StoreProduct::Postgresql),
    ("spilo", StoreProduct::Patroni),
    ("mysql", StoreProduct::Mysql),
    ("percona", StoreProduct::Mysql),
    ("mariadb", StoreProduct::Mariadb),
    ("mssql", StoreProduct::SqlServer),
    ("cockroach", StoreProduct::Cockroachdb),
    ("cockroachdb", StoreProduct::Cockroachdb),
    ("yugabyte", StoreProduct::Yugabytedb),
    ("tidb", StoreProduct::Tidb),
    ("mongo", StoreProduct::Mongodb),
    ("documentdb", StoreProduct::Documentdb),
    ("mongodb", StoreProduct::Mongodb),
    ("redis", StoreProduct::Redis),
    ("valkey", StoreProduct::Valkey),
    ("memcached", StoreProduct::Memcached),
    ("cassandra", StoreProduct::Cassandra),
    ("scylla", StoreProduct::Scylladb),
    ("couchbase", StoreProduct::Couchbase),
    ("elasticsearch", StoreProduct::Elasticsearch),
    ("opensearch", StoreProduct::Opensearch),
    ("clickhouse", StoreProduct::Clickhouse),
    ("influxdb", StoreProduct::Influxdb),
    ("neo4j", StoreProduct::Neo4j),
    ("dynamodb", StoreProduct::Dynamodb),
    ("minio", StoreProduct::Minio),
    ("etcd", StoreProduct::Etcd),
    ("consul", StoreProduct::Consul),
    ("zookeeper", StoreProduct::Zookeeper),
    ("kafka", StoreProduct::Kafka),
    ("redpanda", StoreProduct::Redpanda),
    ("pulsar", StoreProduct::Pulsar),
    ("rabbitmq", StoreProduct::Rabbitmq),
    ("nats", StoreProduct::Nats),
];

/// Words that make an image a tool beside a store.
const BESIDE: &[&str] = &[
    "exporter",
    "operator",
    "proxy",
    "ui",
    "admin",
    "express",
    "commander",
    "insight",
    "manager",
    "console",
    "connect",
    "rest",
    "client",
    "consumer",
    "producer",
    "bridge",
    "backup",
    "restore",
    "init",
    "migrate",
    "migration",
    "migrations",
    "agent",
    "sidecar",
    "adapter",
    "metrics",
    "cli",
    "tools",
    "config",
    "reloader",
    "dashboards",
    "dashboard",
    "kibana",
    "haproxy",
    "pgbouncer",
    "pgpool",
    "proxysql",
    "sentinel",
];

/// Products that only observe other workloads, by the first word of their image.
const TELEMETRY: &[&str] = &[
    "otel",
    "otelcol",
    "opentelemetry",
    "jaeger",
    "zipkin",
    "tempo",
    "loki",
    "promtail",
    "prometheus",
    "alertmanager",
    "pushgateway",
    "grafana",
    "kibana",
    "fluentd",
    "fluent",
    "fluentbit",
    "filebeat",
    "metricbeat",
    "telegraf",
    "statsd",
    "cadvisor",
    "datadog",
    "mimir",
    "thanos",
    "pyroscope",
];

/// Words that mark an observer anywhere in the name of an image.
const OBSERVER: &[&str] = &[
    "exporter",
    "fluentd",
    "fluentbit",
    "filebeat",
    "metricbeat",
    "promtail",
    "cadvisor",
    "heapster",
    "kibana",
    "alertmanager",
    "logstash",
    "logspout",
];

/// Whole names of images that only observe other workloads.
const METRICS: &[&str] = &["kube-state-metrics", "metrics-server", "node-problem-detector", "log-server"];

/// Publishers of images that only observe other workloads.
const OBSERVERS: &[&str] = &["jaegertracing", "openzipkin", "otel", "prom", "grafana"];

/// Default ports of stores, which identify the store in a custom image.
const PORTS: &[(u16, StoreProduct)] = &[
    (5432, StoreProduct::Postgresql),
    (3306, StoreProduct::Mysql),
    (1433, StoreProduct::SqlServer),
    (26257, StoreProduct::Cockroachdb),
    (27017, StoreProduct::Mongodb),
    (6379, StoreProduct::Redis),
    (11211, StoreProduct::Memcached),
    (9042, StoreProduct::Cassandra),
    (9092, StoreProduct::Kafka),
    (5672, StoreProduct::Rabbitmq),
    (4222, StoreProduct::Nats),
    (2379, StoreProduct::Etcd),
    (2181, StoreProduct::Zookeeper),
];

/// The words of the last part of an image name, without its version: `bitnami/redis-cluster:7` gives `redis`,
/// `cluster`.
fn image_words(image: &str) -> impl Iterator<Item = &str> {
    let image = image.split('@').next().unwrap_or(image);
    let last = image.rsplit('/').next().unwrap_or(image);
    let name = last.split(':').next().unwrap_or(last);
    // `mcr.microsoft.com/mssql/server` names the product in the previous part.
    let name = if name == "server" { image.rsplit('/').nth(1).unwrap_or(name) } else { name };
    name.split(['-', '_', '.'])
}

/// The store that an image runs.
pub fn store(image: &str) -> Option<StoreProduct> {
    let name = |word: &str| word.trim_end_matches(|c: char| c.is_ascii_digit()).to_ascii_lowercase();
    if telemetry(image) || image_words(image).any(|w| BESIDE.contains(&w)) {
        return None;
    }
    image_words(image)
        .find_map(|w| STORES.iter().find(|(store, _)| *store == w || *store == name(w)).map(|(_, product)| *product))
}

/// The store that a workload is named after, for an image that is built in the repository: `kafka`, `my-sql` is none.
pub fn named(workload: &str) -> Option<StoreProduct> {
    STORES.iter().find(|(store, _)| *store == workload.to_ascii_lowercase()).map(|(_, product)| *product)
}

/// The store that listens on the port of a workload, unless the name of the workload marks it as a proxy.
pub fn listening(id: &str, port: Option<u16>) -> Option<StoreProduct> {
    if id.split('-').any(|word| BESIDE.contains(&word)) {
        return None;
    }
    PORTS.iter().find(|(number, _)| Some(*number) == port).map(|(_, product)| *product)
}

/// The name of a store without the words that say what it stores in: `orders-db`, `mongodb-orders` and `orders-cache`
/// give `orders`.
pub fn owner_of(store: &str) -> Option<String> {
    let kind = |word: &&str| {
        let word = word.trim_end_matches(|c: char| c.is_ascii_digit());
        matches!(word, "db" | "database" | "cache" | "store" | "data" | "sql" | "pg")
            || STORES.iter().any(|(store, _)| *store == word)
    };
    let rest: Vec<&str> = store.split('-').filter(|word| !kind(word)).collect_vec();
    (!rest.is_empty() && rest.len() < store.split('-').count()).then(|| rest.join("-"))
}

/// Whether an image only observes other workloads.
pub fn telemetry(image: &str) -> bool {
    let publisher = image.rsplit('/').nth(1).unwrap_or_default();
    OBSERVERS.contains(&publisher)
        || image_words(image).next().is_some_and(|first| TELEMETRY.contains(&first))
        || image_words(image).any(|word| OBSERVER.contains(&word))
        || METRICS.contains(&image_words(image).collect_vec().join("-").as_str())
}

/// Whether an image only helps the other containers of its pod.
pub fn helps(image: &str) -> bool {
    image_words(image).any(|word| matches!(word, "sidecar" | "reloader" | "reload" | "pause" | "proxyv2" | "daprd"))
}

/// Words of the names of programs that only create traffic.
const TESTS: &[&str] = &["loadgenerator", "loadgen", "loadtest", "locust", "k6", "jmeter", "gatling", "vegeta"];

/// Whether a workload only creates test traffic, by its name.
pub fn test_client(id: &str) -> bool {
    let joined = id.replace(['-', '_'], "");
    id == "load"
        || TESTS.iter().any(|t| id.split('-').any(|w| w == *t))
        || TESTS[..3].iter().any(|t| joined.starts_with(t))
}

/// The same by its image.
pub fn test_image(image: &str) -> bool {
    test_client(&image_words(image).collect_vec().join("-"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_names_its_store_but_not_the_tools_beside_it() {
        for (image, want) in [
            ("redis:alpine", Some(StoreProduct::Redis)),
            ("docker.io/bitnami/postgresql:16@sha256:abc", Some(StoreProduct::Postgresql)),
            ("registry:5000/library/postgres", Some(StoreProduct::Postgresql)),
            ("istio/examples-bookinfo-mongodb:1", Some(StoreProduct::Mongodb)),
            ("mcr.microsoft.com/mssql/server:2022", Some(StoreProduct::SqlServer)),
            ("neo4j:5", Some(StoreProduct::Neo4j)),
            ("oliver006/redis_exporter", None),
            ("provectuslabs/kafka-ui", None),
            ("shop/orders:redis", None),
        ] {
            assert_eq!(store(image), want, "{image}");
        }
        for image in ["otel/opentelemetry-collector-contrib:0.1", "jaegertracing/all-in-one", "prom/mysqld-exporter"] {
            assert!(telemetry(image), "{image}");
        }
        // A system may be built with a tracer, or be an observer itself.
        for image in ["shop/orders", "shop/orders-with-jaeger:2", "getsentry/sentry"] {
            assert!(!telemetry(image), "{image}");
        }
    }

    #[test]
    fn a_store_is_named_after_its_owner() {
        for (store, owner) in [
            ("orders-db", Some("orders")),
            ("mongodb-geo", Some("geo")),
            ("ts-auth-mongo", Some("ts-auth")),
            ("redis", None),
            ("orders", None),
        ] {
            assert_eq!(owner_of(store).as_deref(), owner, "{store}");
        }
    }
}
