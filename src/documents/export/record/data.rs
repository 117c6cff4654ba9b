//! Section 2, data: topology, replication and quorums, partitioning.

use super::{Source, mermaid};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::block::{Block, Table};
use crate::documents::export::cell::{entity, field, known, stated};
use crate::documents::export::escape::{code, markdown};
use crate::documents::export::figures;
use crate::documents::export::rest::Place;
use crate::model::brief::{Id, Scheme};
use crate::model::system::Shown;
use crate::model::system::facts::{DatasetView, ReplicationView};

/// Regions, zones, round-trip times and shared dependencies.
pub fn topology(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().region().is_empty() {
        block.text("**not stated** (Q14): no regions.");
    }
    block.mermaid(&mermaid::topology(w));
    regions(s, &mut block);
    let mut table = Table::new(&["Between", "And", "Round trip p50", "p99", "Packet loss", "Measured"]);
    let rtt = w.stated().topology().as_ref().and_then(|t| t.rtt.as_ref());
    s.mark_rows_printed("topology.rtt", rtt);
    for row in rtt.into_iter().flatten() {
        let ends = row.between.as_deref().unwrap_or_default();
        let end = |i: usize| ends.get(i).map_or_else(|| "**not stated**".to_owned(), |z| code(z));
        let show = |v: Option<crate::model::brief::Span>| v.map_or_else(String::new, |v| v.to_string());
        let measured = match row.measured {
            Some(true) => "yes".to_owned(),
            Some(false) => "no".to_owned(),
            None => String::new(),
        };
        let lost = row.loss.map_or_else(String::new, |x| Shown::Share(x.get()).to_string());
        table.row(vec![end(0), end(1), show(row.p50), show(row.p99), lost, measured]);
    }
    block.table(&table);
    let t = w.topology();
    let mut facts = Table::new(&["Topology", ""]);
    facts.row(vec!["Node availability (zone up)".into(), known(s, &t.node_availability())]);
    facts.pair("Node capacity", stated(s, "topology.node_capacity"));
    let steering = "topology.traffic_steering";
    let moved = if w.stated().region().len() > 1 { field(s, steering) } else { stated(s, steering) };
    facts.pair("Traffic steering", moved);
    facts.pair("Last changed", stated(s, "topology.changed"));
    facts.pair("Egress price", stated(s, "cost.egress"));
    facts.pair("Storage price", stated(s, "cost.storage"));
    block.table(&facts);
    block.rest([Place::one("topology")]);
    block.rest([Place::one("cost")]);
    let shared = w.stated().topology().as_ref().and_then(|t| t.shared_fate.as_ref());
    s.mark_rows_printed("topology.shared_fate", shared);
    let shared: Vec<String> = shared
        .into_iter()
        .flatten()
        .map(|f| {
            let zones: Vec<String> = f.zones.elements().map(|z| code(z)).collect_vec();
            format!(
                "{}: {}",
                f.cause.as_deref().map_or_else(|| "**not stated**".to_owned(), markdown),
                zones.join(", ")
            )
        })
        .collect_vec();
    if !shared.is_empty() {
        block.text("Shared dependencies of zones:");
        block.list(&shared);
    }
    block
}

/// Lists only regions with stated details, because the diagram already shows all of them.
fn regions(s: &Source<'_>, block: &mut Block) {
    let mut table = Table::new(&["Region", "Provider name", "Latitude", "Longitude", "Zones and their availability"]);
    for (id, region) in s.system.stated().region() {
        let at = |f: &str| stated(s, &format!("region.{id}.{f}"));
        let up = |zone: &Id| stated(s, &format!("region.{id}.zone.{zone}.availability"));
        let zones: Vec<(&Id, String)> = region.zone.keys().map(|zone| (zone, up(zone))).collect_vec();
        let mut cells = vec![code(id), at("name"), at("lat"), at("lon")];
        if zones.iter().any(|(_, up)| !up.is_empty()) {
            let words = zones.iter().map(|(zone, up)| format!("{} {up}", code(zone)).trim_end().to_owned());
            cells.push(words.collect_vec().join(", "));
        }
        if cells[1..].iter().any(|c| !c.is_empty()) {
            table.row(cells);
        }
    }
    block.table(&table);
    block.rest([Place::each("region")]);
}

/// The replication and the quorums of each dataset, with the calculated numbers.
pub fn replication(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().dataset().is_empty() {
        block.text("**not stated** (Q22): no datasets.");
    }
    for d in w.datasets() {
        block.heading(format!("Dataset {}", code(d.id)));
        let r = d.replication();
        let cell = |f: &str| stated(s, &format!("{}.{f}", d.at));
        let mut table = Table::new(&["Decision", ""]);
        storage_rows(s, &d, &mut table);
        let scheme = r.scheme().value.unwrap_or(Scheme::ConsensusRaft);
        table.row(vec!["Scheme".into(), known(s, &r.scheme())]);
        replica_rows(s, &r, scheme, &mut table);
        table.row(vec!["Placement".into(), known(s, &r.placement())]);
        if scheme.has_leader() {
            table.row(vec!["Preferred leader zone".into(), known(s, &r.leader_home())]);
        }
        table.row(vec!["Read path".into(), known(s, &r.read_path())]);
        table.pair("Session token", cell("replication.session_token"));
        table.pair("Dirty reads possible", cell("replication.dirty_reads"));
        table.row(vec!["Write acknowledged when".into(), known(s, &r.ack_level())]);
        table.pair("Replication lag", cell("replication.async_lag"));
        if scheme.has_leader() {
            table.row(vec!["Failover".into(), known(s, &r.failover_mode())]);
            if r.arbiter().is_some() {
                table.row(vec!["Arbiter".into(), known(s, &r.failover_arbiter())]);
            }
            table.row(vec!["Promotion rule".into(), known(s, &r.failover_promote_rule())]);
            table.pair("Replicas outside the in-sync set may lead", cell("replication.unclean_election"));
            table.row(vec!["Old leader fenced".into(), known(s, &r.failover_fence_old())]);
            table.pair("Leader lease", cell("replication.leader_lease"));
        }
        if scheme.is_consensus() {
            table.row(vec!["Election timeout".into(), known(s, &r.election_timeout())]);
            table.row(vec!["Heartbeat".into(), known(s, &r.heartbeat())]);
            table.row(vec!["Replica rejoin".into(), known(s, &r.rejoin())]);
        }
        if scheme == Scheme::LeaderlessQuorum {
            table.row(vec!["Sloppy quorum".into(), known(s, &r.sloppy_quorum())]);
            table.row(vec!["Read repair".into(), known(s, &r.read_repair())]);
        }
        table.pair("Reason for custom scheme", cell("replication.custom_reason"));
        block.table(&table);
        block.rest([Place::one(d.at.to_string())]);
        let ids = ["D07", "D08", "D09", "D10", "D11", "D12", "D14", "D16", "D57"];
        figures::add_calculated(&mut block, &figures::for_entity(s.figures, &d.at, &ids));
    }
    block
}

/// Adds the stated size, residency, retention, durability and backup of a dataset.
fn storage_rows(s: &Source<'_>, d: &DatasetView<'_>, table: &mut Table) {
    for (what, field) in [
        ("Data type", "semantics"),
        ("System of record", "system_of_record"),
        ("Size", "size"),
        ("Item size", "item_bytes"),
        ("Residency", "residency"),
        ("Retention", "retention"),
        ("Delete semantics", "delete_semantics"),
        ("Staleness bound", "staleness_bound"),
        ("Durability", "durability"),
        ("Backup", "backup"),
    ] {
        table.pair(what, stated(s, &d.at.field(field).to_string()));
    }
}

fn replica_rows(s: &Source<'_>, r: &ReplicationView<'_>, scheme: Scheme, table: &mut Table) {
    let cell = |f: &'static str| stated(s, &r.at.field(f).to_string());
    if let Some(quorum) = r.stated().quorum() {
        s.mark_printed(&r.at.field("replication.quorum").to_string());
        let show = |q: &Option<crate::model::brief::QuorumText>| {
            q.as_ref().map_or_else(|| "derived from the read quorums".to_owned(), |q| code(&q.0))
        };
        table.pair("Replicas (N)", cell("replication.n"));
        table.row(vec!["Read quorums".into(), show(&quorum.reads)]);
        table.row(vec!["Write quorums".into(), show(&quorum.writes)]);
    } else if scheme.is_consensus() {
        table.row(vec!["Voters".into(), known(s, &r.voters())]);
        table.pair("Witnesses", cell("replication.witnesses"));
        table.pair("Learners", cell("replication.learners"));
        table.row(vec!["Commit quorum".into(), known(s, &r.w())]);
        table.row(vec!["Election quorum".into(), known(s, &r.election_quorum())]);
    } else if scheme != Scheme::None {
        table.row(vec!["Replicas (N)".into(), known(s, &r.n())]);
        if scheme == Scheme::LeaderlessQuorum {
            table.row(vec!["Read quorum (R)".into(), known(s, &r.r())]);
        }
        table.row(vec!["Write quorum (W)".into(), known(s, &r.w())]);
        table.pair("Standbys that must confirm", cell("replication.k"));
        table.pair("In-sync set", cell("replication.in_sync"));
        table.pair("Write acknowledged by", cell("replication.acks"));
    }
    table.pair("Quorum scope", cell("replication.quorum_scope"));
}

/// The partitioning of each dataset and the balance of its shards.
pub fn partitioning(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    let mut any = false;
    for d in w.datasets() {
        let at = d.at.field("partitioning").to_string();
        let p = d.partitioning();
        if d.stated().partitioning().is_none() {
            let cell = field(s, &at);
            if w.set_aside(&d.at.field("partitioning")) == Some(crate::model::system::Origin::NotApplicable) {
                block.text(format!("{}: {cell}.", entity(&d.at)));
                any = true;
            }
            continue;
        }
        any = true;
        let mut table = Table::new(&["Decision", ""]).caption(format!("{}:", entity(&d.at)));
        let cell = |f: &str| stated(s, &format!("{at}.{f}"));
        table.row(vec!["Shard key".into(), known(s, &p.shard_key())]);
        table.row(vec!["Key order".into(), known(s, &p.key_shape())]);
        table.pair("Distinct shard keys", cell("key_cardinality"));
        table.row(vec!["Scheme".into(), known(s, &p.scheme())]);
        table.row(vec!["Shards".into(), known(s, &p.shards())]);
        table.row(vec!["Nodes".into(), known(s, &p.nodes())]);
        table.pair("Virtual nodes per node", cell("vnodes_per_node"));
        table.row(vec!["Shard capacity".into(), field(s, &format!("{at}.shard_cap"))]);
        table.pair("Splitting", cell("split"));
        table.row(vec!["Hot-key handling".into(), known(s, &p.hot_key())]);
        table.pair("Salts per hot key", cell("salts"));
        table.pair("Cross-shard operations", cell("cross_shard_ops"));
        table.pair("Secondary index", cell("secondary_index"));
        table.row(vec!["Rebalancing".into(), field(s, &format!("{at}.rebalance"))]);
        table.pair("Request routing", cell("routing"));
        block.table(&table);
        block.rest([Place::one(at)]);
        figures::add_calculated(&mut block, &figures::for_entity(s.figures, &d.at, &["D35", "D36", "D38", "D39"]));
    }
    if !any {
        block.text("No dataset is partitioned; each fits on one node.");
    }
    block
}
