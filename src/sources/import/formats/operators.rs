//! Operators of databases, caches and brokers: one resource describes a whole cluster, without a Deployment or a
//! Service.

use super::lookup::Lookup;
use super::open::Writer;
use super::{Format, name_of, nothing_more, poolers, postgres, topologies};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, StoreProduct, Value};
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{About, Behind, Fact, Host, Name, Party, Rank, Resources, Workload};
use crate::sources::import::source::Source;
use crate::sources::import::units::size;

pub const FORMAT: Format = Format {
    name: "operators of databases",
    kinds: &{
        let mut kinds = [""; OPERATORS.len()];
        let mut i = 0;
        while i < kinds.len() {
            kinds[i] = OPERATORS[i].kind;
            i += 1;
        }
        kinds
    },
    fits: super::never,
    read,
    values: nothing_more,
};

/// A resource that describes a cluster.
struct Operator {
    /// Its group and kind.
    kind: &'static str,
    product: StoreProduct,
    /// Where it states its members; all matches of `*` count together.
    members: &'static [&'static str],
    /// The default number of members.
    usual: Option<u64>,
    /// Host names that clients use; `*` is the name of the resource.
    hosts: &'static [&'static str],
    /// Where it states the size of a volume.
    volume: &'static [&'static str],
}

const fn operator(
    kind: &'static str,
    product: StoreProduct,
    members: &'static [&'static str],
    usual: Option<u64>,
    hosts: &'static [&'static str],
    volume: &'static [&'static str],
) -> Operator {
    Operator { kind, product, members, usual, hosts, volume }
}

/// From the reference documentation of each operator.
const OPERATORS: &[Operator] = &[
    operator(
        "acid.zalan.do/postgresql",
        StoreProduct::Patroni,
        &["spec.numberOfInstances"],
        None,
        &["*", "*-repl", "*-pooler", "*-pooler-repl"],
        &["spec.volume.size"],
    ),
    operator(
        "postgresql.cnpg.io/Cluster",
        StoreProduct::CloudnativePg,
        &["spec.instances"],
        Some(1),
        &["*-rw", "*-ro", "*-r"],
        &["spec.storage.size"],
    ),
    operator(
        "postgres-operator.crunchydata.com/PostgresCluster",
        StoreProduct::Patroni,
        &["spec.instances.*.replicas"],
        Some(1),
        &["*-primary", "*-replicas", "*-ha", "*-pgbouncer"],
        &["spec.instances.*.dataVolumeClaimSpec.resources.requests.storage"],
    ),
    operator(
        "pgv2.percona.com/PerconaPGCluster",
        StoreProduct::Patroni,
        &["spec.instances.*.replicas"],
        Some(1),
        &["*-primary", "*-replicas", "*-ha", "*-pgbouncer"],
        &["spec.instances.*.dataVolumeClaimSpec.resources.requests.storage"],
    ),
    operator(
        "kubedb.com/Postgres",
        StoreProduct::Postgresql,
        &["spec.replicas"],
        Some(1),
        &["*", "*-standby"],
        &["spec.storage.resources.requests.storage"],
    ),
    operator("mysql.oracle.com/InnoDBCluster", StoreProduct::Mysql, &["spec.instances"], Some(1), &["*"], &[]),
    operator(
        "pxc.percona.com/PerconaXtraDBCluster",
        StoreProduct::Mysql,
        &["spec.pxc.size"],
        None,
        &["*-haproxy", "*-proxysql", "*-pxc"],
        &["spec.pxc.volumeSpec.persistentVolumeClaim.resources.requests.storage"],
    ),
    operator(
        "k8s.mariadb.com/MariaDB",
        StoreProduct::Mariadb,
        &["spec.replicas"],
        Some(1),
        &["*", "*-primary", "*-secondary"],
        &["spec.storage.size"],
    ),
    operator(
        "mongodbcommunity.mongodb.com/MongoDBCommunity",
        StoreProduct::Mongodb,
        &["spec.members"],
        None,
        &["*-svc"],
        &[],
    ),
    operator(
        "psmdb.percona.com/PerconaServerMongoDB",
        StoreProduct::Mongodb,
        &["spec.replsets.*.size"],
        None,
        &["*-rs0", "*-mongos"],
        &["spec.replsets.*.volumeSpec.persistentVolumeClaim.resources.requests.storage"],
    ),
    operator(
        "cassandra.datastax.com/CassandraDatacenter",
        StoreProduct::Cassandra,
        &["spec.size"],
        None,
        &["*", "*-service", "*-all-pods-service"],
        &["spec.storageConfig.cassandraDataVolumeClaimSpec.resources.requests.storage"],
    ),
    operator(
        "k8ssandra.io/K8ssandraCluster",
        StoreProduct::Cassandra,
        &["spec.cassandra.datacenters.*.size"],
        None,
        &["*", "*-service"],
        &["spec.cassandra.storageConfig.cassandraDataVolumeClaimSpec.resources.requests.storage"],
    ),
    operator(
        "scylla.scylladb.com/ScyllaCluster",
        StoreProduct::Scylladb,
        &["spec.datacenter.racks.*.members"],
        None,
        &["*-client"],
        &["spec.datacenter.racks.*.storage.capacity"],
    ),
    operator(
        "crdb.cockroachlabs.com/CrdbCluster",
        StoreProduct::Cockroachdb,
        &["spec.nodes"],
        None,
        &["*-public", "*"],
        &["spec.dataStore.pvc.spec.resources.requests.storage"],
    ),
    operator(
        "redis.redis.opstreelabs.in/Redis",
        StoreProduct::Redis,
        &[],
        Some(1),
        &["*"],
        &["spec.storage.volumeClaimTemplate.spec.resources.requests.storage"],
    ),
    operator(
        "redis.redis.opstreelabs.in/RedisReplication",
        StoreProduct::Redis,
        &["spec.clusterSize"],
        None,
        &["*", "*-master", "*-replica"],
        &["spec.storage.volumeClaimTemplate.spec.resources.requests.storage"],
    ),
    operator(
        "databases.spotahome.com/RedisFailover",
        StoreProduct::RedisSentinel,
        &["spec.redis.replicas"],
        Some(3),
        &["rfs-*", "rfr-*", "rfrm-*", "rfrs-*"],
        &["spec.redis.storage.persistentVolumeClaim.spec.resources.requests.storage"],
    ),
    operator(
        "elasticsearch.k8s.elastic.co/Elasticsearch",
        StoreProduct::Elasticsearch,
        &["spec.nodeSets.*.count"],
        None,
        &["*-es-http"],
        &[],
    ),
    operator("rabbitmq.com/RabbitmqCluster", StoreProduct::Rabbitmq, &["spec.replicas"], Some(1), &["*"], &[]),
    operator(
        "cluster.redpanda.com/Redpanda",
        StoreProduct::Redpanda,
        &["spec.clusterSpec.statefulset.replicas"],
        Some(3),
        &["*"],
        &[],
    ),
    operator(
        "zookeeper.pravega.io/ZookeeperCluster",
        StoreProduct::Zookeeper,
        &["spec.replicas"],
        Some(3),
        &["*-client"],
        &[],
    ),
];

fn read(node: Node<'_>, out: &mut Resources) {
    let kind = super::kind_of(node).unwrap_or_default();
    let Some(operator) = OPERATORS.iter().find(|o| o.kind == kind) else { return };
    let name = name_of(node);
    let mut cluster = Workload::new(name.clone(), node.place());
    cluster.store = Some(operator.product);
    let members = members(node, operator);
    cluster.replicas = match &members {
        Lookup::Stated(n, place) => Some((*n, Source::at(place.clone()))),
        Lookup::Absent => operator.usual.map(|n| (n, default(operator.product, node))),
        Lookup::Open(_) => None,
    };
    let size_of_cluster = cluster.replicas.as_ref().map(|(n, _)| *n);
    let of_postgres = matches!(operator.product, StoreProduct::Patroni | StoreProduct::CloudnativePg);
    cluster.texts.extend(postgres::connections(node).filter(|_| of_postgres));
    out.workloads.push(cluster);
    let pooler = of_postgres.then(|| poolers::within(node, out)).flatten();
    for host in hosts(node, operator)
        .iter()
        .map(|host| Name::new(&name.space, host))
        .filter(|host| Some(host) != pooler.as_ref())
    {
        let behind = Behind::Workload(name.name.clone());
        out.hosts.push(Host { name: host, place: node.place(), behind, ports: Vec::new(), layered: false });
    }
    let party = Party::Name(name);
    if let Lookup::Open(open) = members.clone() {
        Writer::new(&mut out.facts, About::Service(party.clone()), Rank::Service, "the operator", node.place())
            .open("replicas", open);
    }
    let about = About::Dataset(party);
    // A volume limits the data and says little about its size.
    if let Some((text, volume)) =
        operator.volume.iter().flat_map(|path| every(node, path)).find_map(|n| Some((n.parsed(size)?, n)))
    {
        let mut fact = Fact::stated(about.clone(), "size", text, volume.place(), Rank::Service);
        fact.confidence = Confidence::Low;
        out.facts.push(fact);
    }
    let several = size_of_cluster.is_some_and(|n| n > 1);
    if several {
        defaults(operator.product, &about, node, out);
    }
    let mut fields = Writer::new(&mut out.facts, about, Rank::Route, "the operator", node.place());
    if of_postgres {
        postgres::read(node, size_of_cluster, &mut fields);
    } else if several {
        let members = members.or(|| Lookup::Stated(size_of_cluster.unwrap_or_default(), node.place()));
        topologies::read(node, operator.product, members, &mut fields);
    }
}

/// The sum of all groups of members. A group without a number has the usual one.
fn members(node: Node<'_>, operator: &Operator) -> Lookup<u64> {
    let Some(path) = operator.members.first() else { return Lookup::Absent };
    let Some((groups, key)) = path.rsplit_once(".*.") else { return node.count(path) };
    let size = |group: Node<'_>| {
        group.count(key).or(|| operator.usual.map_or(Lookup::Absent, |n| Lookup::Stated(n, group.place())))
    };
    // Masters and coordinators of Elasticsearch hold no shards.
    let holds_data = |group: &Node<'_>| {
        let roles = group.get("config").and_then(|config| config.get("node.roles"));
        roles.is_none_or(|roles| roles.items().filter_map(Node::text).any(|role| role.starts_with("data")))
    };
    let sum = node
        .list(groups)
        .filter(holds_data)
        .map(size)
        .reduce(|sum, size| size.and_then(|n, _| sum.map(|others| others + n)));
    sum.unwrap_or_else(|| node.find(groups).and_then(|_, _| Lookup::Absent))
}

/// The host names of a cluster. Those of Cassandra name the cluster and a datacenter.
fn hosts(node: Node<'_>, operator: &Operator) -> Vec<String> {
    let name = name_of(node).name;
    let mut names = vec![name.clone()];
    // The operator removes what a host name cannot hold.
    let cleaned = |text: &str| text.to_lowercase().replace(|c: char| !c.is_ascii_alphanumeric() && c != '-', "");
    let datacenter = node.text_at("spec.datacenterName").map_or(name.clone(), cleaned);
    names.extend(node.text_at("spec.clusterName").map(|cluster| format!("{}-{datacenter}", cleaned(cluster))));
    let cluster = node.text_at("spec.cassandra.clusterName").map_or(name, cleaned);
    names.extend(
        node.list("spec.cassandra.datacenters")
            .filter_map(|one| Some(format!("{cluster}-{}", one.text_at("metadata.name")?))),
    );
    names.iter().flat_map(|name| operator.hosts.iter().map(move |host| host.replace('*', name))).collect_vec()
}

/// The source of a default of a product.
pub(super) fn default(product: StoreProduct, because: Node<'_>) -> Source {
    let title = product.defaults().next().map_or("the operator", |_| product.title());
    Source::Default { product: title, because: because.place() }
}

/// The defaults of a replicated store.
pub(super) fn defaults(product: StoreProduct, about: &About, because: Node<'_>, out: &mut Resources) {
    for (field, value) in product.defaults() {
        out.facts.push(Fact {
            about: about.clone(),
            field: field.into(),
            value: typed(value),
            source: default(product, because),
            confidence: Confidence::High,
            rank: Rank::Default,
        });
    }
}

/// A value of the table of stores in the type of its field.
fn typed(text: &str) -> Value {
    match text {
        "true" => true.into(),
        "false" => false.into(),
        _ => text.parse::<i64>().map_or_else(|_| text.into(), Into::into),
    }
}

/// All nodes at a path in which `*` matches each element of a list.
fn every<'d>(node: Node<'d>, path: &str) -> Vec<Node<'d>> {
    match path.split_once(".*.") {
        Some((before, after)) => {
            node.at(before).into_iter().flat_map(Node::items).flat_map(|item| every(item, after)).collect_vec()
        }
        None => node.at(path).into_iter().collect_vec(),
    }
}
