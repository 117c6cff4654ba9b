//! PostgreSQL behind an operator: who confirms a write, and how a failed leader is replaced.

use super::lookup::{Lookup, Open};
use super::open::Writer;
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::Text;
use crate::sources::import::units::{count, flag, go_duration, number, span, table};

/// Where the operators take the parameters of the server.
const PARAMETERS: [&str; 3] =
    ["spec.config.parameters", "spec.postgresql.parameters", "spec.patroni.dynamicConfiguration.postgresql.parameters"];

fn parameter<'d>(node: Node<'d>, key: &str) -> Lookup<Node<'d>> {
    PARAMETERS.iter().fold(Lookup::Absent, |found, path| found.or(|| node.find(path).find(key)))
}

/// The limit on connections in the form of an argument of the server.
pub(super) fn connections(node: Node<'_>) -> Option<Text> {
    let limit = parameter(node, "max_connections").parse(count);
    let place = limit.place()?.clone();
    let text = format!("max_connections={}", limit.stated().map_or("${}".to_owned(), |n| n.to_string()));
    Some(Text { name: String::new(), text, place, trust: Confidence::High })
}

/// The standbys that confirm a write, and whether writes go on without them.
type Standbys = Lookup<(Lookup<u64>, Lookup<bool>)>;

/// Reads the settings of Zalando's, CloudNativePG's, Crunchy's and Percona's resources.
pub(super) fn read(node: Node<'_>, members: Option<u64>, fields: &mut Writer<'_>) {
    let follows = node
        .at("spec.replica.enabled")
        .filter(|on| on.flag() == Some(true))
        .or_else(|| node.at("spec.standby").filter(|all| all.boolean("enabled").stated() != Some(false)));
    if let Some(setting) = follows {
        return fields.open("replication.scheme", Open::new(setting.place(), "this cluster follows another one"));
    }
    let by_hand = parameter(node, "synchronous_standby_names")
        .place()
        .map(|p| Open::new(p.clone(), "the list of standbys is not read"));
    let standbys = patroni(node, fields).or(|| cloud_native(node, fields)).unless(by_hand);
    // Without a standby, both operators leave synchronous replication off.
    let alone = |(_, degrades): &(_, Lookup<bool>)| members == Some(1) && degrades.get() == Ok(Some(true));
    let standbys = standbys.filter(|standbys| !alone(standbys));
    fields.set("replication.scheme", standbys.clone().map(|_| "single_leader_semisync"));
    let most = members.map_or(u64::MAX, |n| n.saturating_sub(1).max(1));
    let confirming = |(k, degrades): (Lookup<u64>, Lookup<bool>), _| {
        k.map(|k| if degrades.get() == Ok(Some(true)) { k.min(most) } else { k })
    };
    fields.set("replication.k", standbys.clone().and_then(confirming).whole());
    fields.set("replication.sync_degrade", standbys.clone().and_then(|(_, degrades), _| degrades));
    let level = |commit: &str| {
        Some(match (commit, flag(commit).or(count(commit).map(|n| n > 0)), !standbys.is_absent()) {
            (_, Some(false), _) => "leader_mem",
            ("local", ..) | ("remote_write" | "remote_apply", _, false) | (_, Some(true), false) => "leader_fsync",
            ("remote_write", ..) => "k_received",
            ("remote_apply", ..) => "k_applied",
            (_, Some(true), _) => "k_fsync",
            _ => return None,
        })
    };
    let commit = parameter(node, "synchronous_commit").parse(|text| level(&text.to_ascii_lowercase()));
    let known = Lookup::combined(|| standbys.get().map(|_| commit));
    fields.set("replication.ack_level", known.or(|| standbys.map(|_| "k_fsync")));
}

fn patroni(node: Node<'_>, fields: &mut Writer<'_>) -> Standbys {
    let settings = node.find("spec.patroni.dynamicConfiguration").or(|| node.find("spec.patroni"));
    // Crunchy's operator overwrites the `ttl` of the dynamic configuration.
    let own = node.at("spec.instances").is_some();
    let ttl =
        if own { node.decimal("spec.patroni.leaderLeaseDurationSeconds") } else { settings.find("ttl").parse(number) };
    fields.set("replication.failover.detect", ttl.map(|seconds| seconds * 1000.0).span());
    let mode = settings.find("synchronous_mode").parse(|text| flag(text).or((text == "quorum").then_some(true)));
    if let Lookup::Stated(false, place) = &mode {
        fields.stated("replication.scheme", "single_leader_async", place.clone());
    }
    mode.filter(|on| *on).and_then(|_, place| {
        let k = settings.find("synchronous_node_count").parse(count).or(|| Lookup::Stated(1, place.clone()));
        let strict = settings.find("synchronous_mode_strict").parse(flag).or(|| Lookup::Stated(false, place.clone()));
        Lookup::Stated((k, strict.map(|strict| !strict)), place)
    })
}

fn cloud_native(node: Node<'_>, fields: &mut Writer<'_>) -> Standbys {
    if let Some(place) = node.decimal("spec.failoverDelay").filter(|seconds| *seconds > 0.0).place() {
        let why = "this delay starts only after the failure was detected";
        fields.open("replication.failover.detect", Open::new(place.clone(), why));
    }
    let archives = |plugin: &Node<'_>| plugin.get("isWALArchiver").and_then(Node::flag) == Some(true);
    if let Some(store) = node.at("spec.backup.barmanObjectStore").or_else(|| node.list("spec.plugins").find(archives)) {
        let time = |text: &str| {
            number(text).map(|seconds| seconds * 1000.0).or_else(|| go_duration(&text.replace("min", "m")))
        };
        let interval = parameter(node, "archive_timeout").parse(time).or(|| Lookup::Stated(300_000.0, store.place()));
        fields.set("backup", interval.map(|ms| table([("kind", "pitr".into()), ("interval", span(ms).into())])));
    }
    let block = node.find("spec.postgresql.synchronous").and_then(|block, place| {
        let preferred =
            block.word("dataDurability").map(|word| word == "preferred").or(|| Lookup::Stated(false, place.clone()));
        Lookup::Stated((block.count("number").or(|| Lookup::Stated(1, place.clone())), preferred), place)
    });
    // With the older settings, as many standbys confirm as are ready, up to the maximum and down to none.
    let most = node.count("spec.maxSyncReplicas").filter(|n| *n > 0);
    block.or(|| {
        most.and_then(|n, place| {
            Lookup::Stated((Lookup::Stated(n, place.clone()), Lookup::Stated(true, place.clone())), place)
        })
    })
}
