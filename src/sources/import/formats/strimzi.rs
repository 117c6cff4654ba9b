//! Strimzi: a Kafka cluster, its node pools and its topics.

use super::lookup::{Lookup, Open};
use super::open::Writer;
use super::operators::defaults;
use super::{Format, name_of};
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::sources::import::doc::Node;
use crate::sources::import::expand::filled;
use crate::sources::import::ids::draft;
use crate::sources::import::join::System;
use crate::sources::import::resources::{
    About, Behind, Fact, Host, Kept, Name, Party, Rank, Resources, Setting, Workload,
};
use crate::sources::import::source::Source;
use crate::sources::import::units::{count, flag, number, span};

pub const FORMAT: Format = Format {
    name: "Strimzi",
    kinds: &["kafka.strimzi.io/Kafka", "kafka.strimzi.io/KafkaNodePool", "kafka.strimzi.io/KafkaTopic"],
    fits: super::never,
    read,
    values,
};

const PRODUCT: &str = "Apache Kafka";

/// The label by which pools and topics name their cluster.
const CLUSTER: &str = "strimzi.io/cluster";

/// The key of the kept setting that marks a block to which a template adds settings.
const MORE: &str = "";

fn read(node: Node<'_>, out: &mut Resources) {
    match node.text_at("kind").unwrap_or_default() {
        "Kafka" => cluster(node, out),
        "KafkaNodePool" => pool(node, out),
        _ => {
            let mut settings = settings(node.get("spec"));
            settings.extend(self::settings(node.at("spec.config")));
            let cluster = cluster_of(node);
            settings.push(Setting { key: CLUSTER.to_owned(), text: cluster.name.clone(), place: node.place() });
            let name = node.text_at("spec.topicName").map_or_else(|| name_of(node), |n| Name::new(&cluster.space, n));
            out.kept.push(Kept { kind: "KafkaTopic", name, place: node.place(), settings });
        }
    }
}

fn brokers(cluster: &Name, name: Name, node: Node<'_>, replicas: Option<Node<'_>>) -> Workload {
    let mut brokers = Workload::new(name, node.place());
    brokers.store = Some(StoreProduct::Kafka);
    brokers.labels = vec![(CLUSTER.to_owned(), cluster.name.clone())];
    brokers.replicas = replicas.and_then(|n| Some((n.whole()?, Source::at(n.place()))));
    brokers
}

fn cluster(node: Node<'_>, out: &mut Resources) {
    let name = name_of(node);
    // With node pools, which hold the brokers, the operator ignores this number.
    let pools = node.at("metadata.annotations").and_then(|all| all.get("strimzi.io/node-pools")?.flag());
    let replicas = node.at("spec.kafka.replicas").filter(|_| pools != Some(true));
    let mut own = brokers(&name, name.clone(), node, replicas);
    if replicas.is_none() {
        own.replicas = Some((0, Source::at(node.place())));
    }
    out.workloads.push(own);
    for host in ["*", "*-kafka-bootstrap", "*-kafka-brokers", "*-kafka-external-bootstrap"] {
        out.hosts.push(Host {
            name: Name::new(&name.space, &host.replace('*', &name.name)),
            place: node.place(),
            behind: Behind::Labels(vec![(CLUSTER.to_owned(), name.name.clone())]),
            ports: Vec::new(),
            layered: false,
        });
    }
    let about = About::Dataset(Party::Name(name.clone()));
    defaults(StoreProduct::Kafka, &about, node, out);
    let kept = Kept { kind: "Kafka", name, place: node.place(), settings: settings(node.at("spec.kafka.config")) };
    let mut fields = Writer::new(&mut out.facts, about, Rank::Service, PRODUCT, node.place()).defaults_at(Rank::Client);
    fields.set("replication.n", setting(&kept, "default.replication.factor", count).whole());
    fields.set("replication.in_sync.min", setting(&kept, "min.insync.replicas", count).whole());
    fields.set("replication.unclean_election", setting(&kept, UNCLEAN, flag));
    fields.set("replication.async_lag.max", setting(&kept, "replica.lag.time.max.ms", number).span());
    fields.set("partitioning.shards", setting(&kept, "num.partitions", count).whole());
    let session = setting(&kept, "broker.session.timeout.ms", number).span();
    if node.at("spec.zookeeper").is_some() {
        fields.set_or(
            "replication.failover.detect",
            setting(&kept, "zookeeper.session.timeout.ms", number).span(),
            "18s",
        );
        voters(&kept.name, node.count("spec.zookeeper.replicas"), "consensus_zab", &mut out.facts);
    } else {
        fields.set("replication.failover.detect", session);
    }
    out.kept.push(kept);
}

const UNCLEAN: &str = "unclean.leader.election.enable";

fn settings(node: Option<Node<'_>>) -> Vec<Setting> {
    let entries = node.map(Node::entries).unwrap_or_default();
    let setting = |(key, value): (&str, Node<'_>)| {
        Some(Setting { key: key.to_owned(), text: value.text()?.to_owned(), place: value.place() })
    };
    let more = node.and_then(|block| block.template_line().or_else(|| block.text().map(|_| block.place())));
    entries
        .into_iter()
        .filter_map(setting)
        .chain(more.map(|place| Setting { key: MORE.into(), text: String::new(), place }))
        .collect_vec()
}

fn setting<T>(kept: &Kept, key: &str, parse: impl Fn(&str) -> Option<T>) -> Lookup<T> {
    let Some(Setting { text, place, .. }) = kept.get(key) else {
        return Lookup::Absent
            .unless(kept.get(MORE).map(|more| Open::new(more.place.clone(), "a template adds settings here")));
    };
    Lookup::parsed(&filled(text, &|_| None), place, parse)
}

fn cluster_of(node: Node<'_>) -> Name {
    let label = node.at("metadata.labels").and_then(|l| l.get(CLUSTER)).and_then(Node::text);
    Name::new(&name_of(node).space, label.unwrap_or_default())
}

fn pool(node: Node<'_>, out: &mut Resources) {
    let cluster = cluster_of(node);
    let has = |role: &str| node.list("spec.roles").any(|one| one.text() == Some(role));
    if has("broker") {
        out.workloads.push(brokers(&cluster, name_of(node), node, node.at("spec.replicas")));
    }
    if has("controller") {
        out.kept.push(Kept {
            kind: "controllers",
            name: cluster,
            place: node.place(),
            settings: settings(node.get("spec")),
        });
    }
}

/// Adds the metadata of a cluster as a separate dataset with a quorum.
fn voters(cluster: &Name, voters: Lookup<u64>, scheme: &str, out: &mut Vec<Fact>) {
    let Some(place) = voters.place().cloned() else { return };
    let about = About::Entity(format!("dataset.{}", draft(&format!("{}-metadata", cluster.name))));
    let mut fields = Writer::new(out, about, Rank::Service, PRODUCT, place.clone());
    fields.stated("replication.scheme", scheme, place);
    fields.set("replication.voters", voters.whole());
}

fn values(system: &System, found: &Resources, out: &mut Vec<Fact>) {
    let of_kind = |kind: &'static str| found.kept.iter().filter(move |kept| kept.kind == kind);
    // The controllers of all pools of a cluster vote.
    let mut clusters: Vec<&Name> = of_kind("controllers").map(|pool| &pool.name).collect_vec();
    clusters.sort_unstable();
    clusters.dedup();
    for name in clusters {
        let sizes =
            of_kind("controllers").filter(|pool| pool.name == *name).map(|pool| setting(pool, "replicas", count));
        let sum = sizes.reduce(|sum, size| size.and_then(|n, _| sum.map(|others| others + n)));
        voters(name, sum.unwrap_or(Lookup::Absent), "consensus_raft", out);
    }
    for topic in of_kind("KafkaTopic") {
        let named = topic.get(CLUSTER).map(|s| s.text.as_str()).unwrap_or_default();
        let cluster = of_kind("Kafka").find(|c| (named.is_empty() || c.name.name == named) && c.name.near(&topic.name));
        self::topic(topic, cluster, system, out);
    }
}

/// The settings of a topic override those of its cluster.
fn topic(topic: &Kept, cluster: Option<&Kept>, system: &System, out: &mut Vec<Fact>) {
    fn either<T>(kept: (&Kept, Option<&Kept>), own: &str, shared: &str, parse: fn(&str) -> Option<T>) -> Lookup<T> {
        setting(kept.0, own, parse).or(|| kept.1.map_or(Lookup::Absent, |cluster| setting(cluster, shared, parse)))
    }
    let (id, here, both) = (draft(&topic.name.name), &topic.place, (topic, cluster));
    let unread = cluster.is_none().then(|| Open::new(here.clone(), "the cluster of this topic is not among the files"));
    let mut fields = Writer::new(out, About::Entity(format!("dataset.{id}")), Rank::Service, PRODUCT, here.clone());
    fields.stated("product", "kafka", here.clone());
    fields.default("replication.scheme", "single_leader_syncall");
    fields.default("replication.in_sync.set", "dynamic");
    let mut fields = fields.unless(unread.clone());
    let copies = either(both, "replicas", "default.replication.factor", count);
    fields.set_or("replication.n", copies.clone().whole(), 1);
    // Kafka never asks for more replicas than a topic has.
    let most = copies.stated().unwrap_or(u64::MAX);
    let least = either(both, "min.insync.replicas", "min.insync.replicas", count).map(|n| n.min(most).max(1));
    fields.set_or("replication.in_sync.min", least.whole(), 1);
    fields.set("replication.unclean_election", either(both, UNCLEAN, UNCLEAN, flag));
    fields.set("partitioning.shards", either(both, "partitions", "num.partitions", count).whole());
    let mut fields =
        Writer::new(out, About::Entity(format!("queue.{id}")), Rank::Service, PRODUCT, here.clone()).unless(unread);
    if let Some(broker) = cluster.and_then(|c| system.find(&c.name)) {
        fields.stated("on", system.services[broker].id.clone(), here.clone());
    }
    fields.stated("kind", "broker_log", here.clone());
    let of_cluster = |key: &str, unit: f64| {
        cluster.map_or(Lookup::Absent, |cluster| setting(cluster, key, number)).map(|n| n * unit)
    };
    // Compaction alone keeps the last message of each key for ever.
    let compacted = either(both, "cleanup.policy", "log.cleanup.policy", |text| Some(!text.contains("delete")))
        .filter(|only| *only);
    let retention = (compacted.map(|_| -1.0).or(|| either(both, "retention.ms", "log.retention.ms", number)))
        .or(|| of_cluster("log.retention.minutes", 60_000.0))
        .or(|| of_cluster("log.retention.hours", 3_600_000.0));
    let by_size = either(both, "retention.bytes", "log.retention.bytes", number).filter(|bytes| *bytes >= 0.0);
    let retention = by_size
        .and_then(|_, place| Lookup::Open(Open::new(place, "the limit of the size may delete messages earlier")))
        .or(|| retention);
    fields.set_or("max_age", retention.map(|ms| if ms < 0.0 { "unbounded".to_owned() } else { span(ms) }), "7d");
}
