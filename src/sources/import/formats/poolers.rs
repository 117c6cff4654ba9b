//! PgBouncer as operators start it: a service between clients and their cluster, with a pool of its own.

use super::lookup::Lookup;
use super::open::Writer;
use super::{Format, name_of, nothing_more};
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{About, Behind, Host, Link, Name, Party, Rank, Resources, Workload};
use crate::sources::import::source::Source;

pub const FORMAT: Format = Format {
    name: "connection poolers",
    kinds: &["postgresql.cnpg.io/Pooler"],
    fits: super::never,
    read,
    values: nothing_more,
};

fn read(node: Node<'_>, out: &mut Resources) {
    let (name, Some(cluster)) = (name_of(node), node.text_at("spec.cluster.name")) else { return };
    let pool = node.count("spec.pgbouncer.parameters.default_pool_size");
    add(node, &name, &Name::new(&name.space, cluster), (node.count("spec.instances"), 1), pool, out);
}

/// The pooler that is part of the resource of a cluster. Returns the name of its host.
pub(super) fn within(node: Node<'_>, out: &mut Resources) -> Option<Name> {
    let cluster = name_of(node);
    let named = |end: &str| Name::new(&cluster.space, &format!("{}-{end}", cluster.name));
    if let Some(block) = node.at("spec.proxy.pgBouncer") {
        let (name, pool) = (named("pgbouncer"), block.count("config.global.default_pool_size"));
        add(block, &name, &cluster, (block.count("replicas"), 1), pool, out);
        return Some(name);
    }
    // Zalando's operator starts one for a block of settings too, unless it is switched off.
    node.boolean("spec.enableConnectionPooler").stated().unwrap_or(node.at("spec.connectionPooler").is_some()).then(
        || {
            let name = named("pooler");
            add(node, &name, &cluster, (node.count("spec.connectionPooler.numberOfInstances"), 2), Lookup::Absent, out);
            name
        },
    )
}

fn add(
    node: Node<'_>,
    name: &Name,
    cluster: &Name,
    (instances, usual): (Lookup<u64>, u64),
    pool: Lookup<u64>,
    out: &mut Resources,
) {
    let (place, mut pooler) = (node.place(), Workload::new(name.clone(), node.place()));
    pooler.replicas = match instances {
        Lookup::Stated(n, place) => Some((n, Source::at(place))),
        Lookup::Absent => Some((usual, Source::Default { product: "the operator", because: place.clone() })),
        Lookup::Open(_) => None,
    };
    out.workloads.push(pooler);
    let behind = Behind::Workload(name.name.clone());
    out.hosts.push(Host { name: name.clone(), place: place.clone(), behind, ports: Vec::new(), layered: false });
    let (from, to) = (Party::Name(name.clone()), Party::Name(cluster.clone()));
    out.links.push(Link {
        from: from.clone(),
        to: to.clone(),
        port: None,
        place: place.clone(),
        confidence: Confidence::High,
    });
    // The size counts for each pair of user and database, so it is a lower bound.
    let fields = Writer::new(&mut out.facts, About::Calls { from: Some(from), to }, Rank::Client, "PgBouncer", place);
    fields.confidence(Confidence::Med).set("max_concurrency", pool.whole());
}
