//! Names of products: what makes a call, and what stores data.

use crate::words;

words! {
    /// A client library, proxy or mesh that makes calls. The same names as in `calc retry --products`.
    ClientProduct {
        Envoy = "envoy", Istio = "istio", Linkerd = "linkerd", Nginx = "nginx",
        IngressNginx = "ingress_nginx", Haproxy = "haproxy", Traefik = "traefik", Kong = "kong",
        Grpc = "grpc", AwsSdk = "aws_sdk", AwsStandard2026 = "aws_standard_2026", Boto3 = "boto3",
        Botocore = "botocore", AwsStandard = "aws_standard", Resilience4j = "resilience4j",
        SpringRetry = "spring_retry", SpringFramework = "spring_framework", Spring = "spring",
        SpringCloudGateway = "spring_cloud_gateway", Feign = "feign", Openfeign = "openfeign",
        Microprofile = "microprofile", Quarkus = "quarkus", Polly = "polly", Dotnet = "dotnet",
        DotnetHttp = "dotnet_http", GoRetryablehttp = "go_retryablehttp", KafkaProducer = "kafka_producer",
        Kafka = "kafka"
    }

    /// A database, broker, cache or object store.
    StoreProduct {
        Postgresql = "postgresql", Postgres = "postgres", Patroni = "patroni",
        CloudnativePg = "cloudnative_pg", Cnpg = "cnpg", Mysql = "mysql", Mariadb = "mariadb",
        Cockroachdb = "cockroachdb", Crdb = "crdb", Kafka = "kafka", Etcd = "etcd", Consul = "consul",
        Zookeeper = "zookeeper", Cassandra = "cassandra", Mongodb = "mongodb", Mongo = "mongo",
        Redis = "redis", RedisSentinel = "redis_sentinel", Dynamodb = "dynamodb",
        DynamodbGlobalTables = "dynamodb_global_tables", Rds = "rds", RdsMultiAz = "rds_multi_az",
        S3 = "s3", Spanner = "spanner", Aurora = "aurora", Yugabytedb = "yugabytedb", Tidb = "tidb",
        Vitess = "vitess", Oracle = "oracle", SqlServer = "sql_server", Scylladb = "scylladb",
        Cosmosdb = "cosmosdb", Bigtable = "bigtable", Hbase = "hbase", Couchbase = "couchbase",
        Firestore = "firestore", Documentdb = "documentdb", Foundationdb = "foundationdb",
        Valkey = "valkey", Memcached = "memcached", Redpanda = "redpanda", Pulsar = "pulsar",
        Rabbitmq = "rabbitmq", Nats = "nats", Sqs = "sqs", Kinesis = "kinesis", Pubsub = "pubsub",
        Elasticsearch = "elasticsearch", Opensearch = "opensearch", Clickhouse = "clickhouse",
        Snowflake = "snowflake", Bigquery = "bigquery", Influxdb = "influxdb", Neo4j = "neo4j", Gcs = "gcs",
        AzureBlob = "azure_blob", Minio = "minio", Ceph = "ceph"
    }
}

impl StoreProduct {
    /// Whether concurrent versions of a value are kept, in a conflict feed, until the application merges them.
    pub fn keeps_versions(self) -> bool {
        self == Self::Cosmosdb
    }

    /// Whether clients stamp their writes with their own time, as the drivers of Cassandra do since native protocol 3.
    pub fn stamped_by_clients(self) -> bool {
        matches!(self, Self::Cassandra | Self::Scylladb)
    }

    /// Whether a read returns the latest write unless it asks for less, as the manuals of these services say.
    pub(crate) fn reads_latest_by_default(self) -> bool {
        matches!(self, Self::S3 | Self::Gcs | Self::Spanner)
    }

    /// Whether the product is a coordination service.
    pub(crate) fn coordinates(self) -> bool {
        matches!(self, Self::Etcd | Self::Consul | Self::Zookeeper)
    }

    /// Whether the product is an object store, which spreads its files by itself.
    pub(crate) fn stores_objects(self) -> bool {
        matches!(self, Self::S3 | Self::Gcs | Self::AzureBlob | Self::Minio | Self::Ceph)
    }

    /// Whether only a provider runs the product.
    pub(crate) fn is_only_managed(self) -> bool {
        matches!(self, Self::Sqs | Self::Kinesis | Self::Pubsub)
    }

    /// Whether the product is a message broker.
    pub fn carries_messages(self) -> bool {
        matches!(
            self,
            Self::Kafka
                | Self::Redpanda
                | Self::Pulsar
                | Self::Rabbitmq
                | Self::Nats
                | Self::Sqs
                | Self::Kinesis
                | Self::Pubsub
        )
    }
}
