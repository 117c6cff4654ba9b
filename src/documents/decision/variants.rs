//! Small variants of a dataset's replication, for the table of options.

use super::prose::{capital, count};
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::model::brief::{
    AckLevel, ConcurrentWriters, ConflictPolicy, DegradedMode, Edit, Scheme, UnderPartition, Value,
};
use crate::model::system::System;
use crate::model::system::facts::{DatasetView, OperationView, region_of};

/// Whether a variant gives stronger or weaker guarantees than the design.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    Stronger,
    Weaker,
}

/// A changed design.
#[derive(Debug, Clone)]
pub struct Variant {
    pub side: Side,
    /// The change as an instruction: "allow one writer per key".
    pub task: String,
    pub edits: Vec<Edit>,
    /// The distinguishing phrase if the label is the same as that of the design: "one writer per key".
    pub with: &'static str,
}

/// The design of a dataset in a few words: "Three replicas, write quorum of two".
pub fn label(d: &DatasetView<'_>) -> String {
    let r = d.replication();
    let (Some(scheme), Some(n), Some(w)) = (r.scheme().value, r.n().value, r.w().value) else {
        return "The present design".to_owned();
    };
    match scheme {
        _ if n == 1 => "One replica".to_owned(),
        Scheme::SingleLeaderAsync => format!("{} replicas, replicated asynchronously", capital(&count(n))),
        Scheme::SingleLeaderSemisync => format!("{} of {} replicas confirm a write", capital(&count(w)), count(n)),
        Scheme::SingleLeaderSyncall => "All in-sync replicas confirm a write".to_owned(),
        Scheme::LeaderlessQuorum => {
            let local = if r.counts_in_region() { "Local write" } else { "Write" };
            format!("{local} quorum of {}{}", count(w), resolution(d))
        }
        Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt => {
            format!("{}{}", if r.spans_regions() { "One leader per region" } else { "Several leaders" }, resolution(d))
        }
        s if s.is_consensus() => format!("{} replicas, write quorum of {}", capital(&count(n)), count(w)),
        s => capital(&s.in_prose()),
    }
}

fn resolution(d: &DatasetView<'_>) -> String {
    match d.stated().conflict_policy() {
        Some(ConflictPolicy::Lww) => ", last write wins".to_owned(),
        Some(ConflictPolicy::VectorClockSiblings) => ", all versions kept".to_owned(),
        Some(ConflictPolicy::Crdt) => ", merged by type (CRDT)".to_owned(),
        Some(ConflictPolicy::AppMerge) => ", merged by the application".to_owned(),
        _ => String::new(),
    }
}

/// The zones of the regions in use, round-robin by region, those with replicas first.
fn in_turn(d: &DatasetView<'_>) -> Vec<String> {
    let Some(stated) = d.replication().stated().placement() else { return Vec::new() };
    let used: Vec<String> = d.system().zones_of(stated).iter().map(ToString::to_string).collect_vec();
    let mut regions: Vec<Vec<String>> = Vec::new();
    for zone in &used {
        let region = region_of(zone);
        if regions.iter().any(|r| r.first().is_some_and(|z| region_of(z) == region)) {
            continue;
        }
        let mut zones: Vec<String> = used.iter().filter(|z| region_of(z) == region).cloned().collect_vec();
        zones.dedup();
        let all = d.system().stated().region().get(region).into_iter().flat_map(|r| r.zone.keys());
        for other in all.map(|z| format!("{region}/{z}")) {
            if !zones.contains(&other) {
                zones.push(other);
            }
        }
        regions.push(zones);
    }
    let longest = regions.iter().map(Vec::len).max().unwrap_or(0);
    (0..longest).flat_map(|i| regions.iter().filter_map(move |zones| zones.get(i).cloned())).collect_vec()
}

/// The edits that make the minority side reject requests.
fn rejecting(d: &DatasetView<'_>) -> Vec<Edit> {
    if !d.replication().scheme().value.is_some_and(Scheme::is_multi_writer) {
        return Vec::new();
    }
    let mut edits = vec![Edit::set(d.at.field("cap_on_partition").to_string(), "CP")];
    edits.extend(d.operations().map(|o| Edit::set(o.at.field("under_partition").to_string(), "fail")));
    edits
}

/// Unsets the product, whose defaults do not apply to another replication scheme.
pub fn other_system(d: &DatasetView<'_>) -> Option<Edit> {
    d.stated().product().map(|_| Edit::unset(d.at.field("product").to_string()))
}

/// The product that some edits replace.
pub fn replaced(system: &System<'_>, edits: &[Edit]) -> Option<&'static str> {
    let data = system.datasets().find(|d| other_system(d).is_some_and(|edit| edits.contains(&edit)))?;
    // "Replaces Redis with Sentinel" would be misread.
    data.product_title().split(" with ").next()
}

/// The variants of a dataset: of each kind the stronger ones, then the weaker ones.
pub fn variants(d: &DatasetView<'_>) -> Vec<Variant> {
    let r = d.replication();
    let (Some(scheme), Some(n), Some(w)) = (r.scheme().value, r.n().value, r.w().value) else { return Vec::new() };
    let mut all = Vec::new();
    let field = |name: &str, value: Value| Edit::set(format!("dataset.{}.{name}", d.id), value);
    let number = |n: u64| Value::from(i64::try_from(n).unwrap_or(3));
    let mut add = |side: Side, task: String, edits: Vec<Edit>| {
        all.push(Variant { side, task, edits, with: "" });
    };
    let placed = |n: u64| -> Option<Edit> {
        let zones = in_turn(d);
        let turn = zones.iter().cycle().take(usize::try_from(n).ok()?).map(|z| Value::from(z.as_str())).collect_vec();
        (!zones.is_empty()).then(|| field("replication.placement", Value::Array(turn)))
    };
    // Stated quorums belong to the stated number of replicas.
    let quorums = || ["w", "r", "election_quorum"].map(|f| Edit::unset(format!("dataset.{}.replication.{f}", d.id)));
    let sized = |name: &str, n: u64| -> Vec<Edit> {
        [Some(field(name, number(n))), placed(n)].into_iter().flatten().chain(quorums()).collect_vec()
    };
    // The new acknowledgement level keeps the durability of the present one, but waits for a replica.
    let waits = match r.ack_level().value {
        Some(AckLevel::LeaderMem) => "k_mem",
        Some(AckLevel::LeaderReceived) => "k_received",
        _ => "k_fsync",
    };
    if scheme.is_consensus() {
        add(Side::Stronger, format!("use {} replicas", count(n + 2)), sized("replication.voters", n + 2));
        if n > 3 {
            add(Side::Weaker, format!("use {} replicas", count(n - 2)), sized("replication.voters", n - 2));
        }
        let mut edits = vec![field("replication.scheme", Value::from("single_leader_async"))];
        edits.extend(sized("replication.n", n));
        edits.extend(other_system(d));
        add(Side::Weaker, "replicate asynchronously".to_owned(), edits);
    } else if scheme.is_single_leader() || scheme.is_multi_writer() {
        if scheme == Scheme::SingleLeaderAsync && n > 1 {
            let mut edits = vec![
                field("replication.scheme", Value::from("single_leader_semisync")),
                field("replication.ack_level", Value::from(waits)),
                field("replication.failover.fence_old", Value::from(true)),
                field("replication.failover.promote_rule", Value::from("most_advanced_after_fence")),
            ];
            edits.extend(
                other_system(d).filter(|_| d.stated().product().is_some_and(StoreProduct::is_only_asynchronous)),
            );
            let task = "acknowledge a write after one more replica has it, and promote only the most up-to-date one";
            add(Side::Stronger, task.to_owned(), edits);
        } else if scheme == Scheme::SingleLeaderSemisync {
            add(
                Side::Weaker,
                "replicate asynchronously".to_owned(),
                vec![field("replication.scheme", Value::from("single_leader_async"))],
            );
        }
        if scheme == Scheme::LeaderlessQuorum && w > 1 {
            add(
                Side::Weaker,
                format!("acknowledge a write after {} replicas", count(w - 1)),
                vec![field("replication.w", number(w - 1))],
            );
        }
        let rejecting = rejecting(d);
        if *r.stated().sloppy_quorum() == Some(true) {
            let mut edits = vec![field("replication.sloppy_quorum", Value::from(false))];
            edits.extend(rejecting.iter().cloned());
            let task = "use a strict quorum, without fallback nodes".to_owned();
            all.push(Variant { side: Side::Stronger, task, edits, with: "a strict quorum" });
        }
        let voters = if n % 2 == 1 { n.min(7) } else { (n - 1).clamp(3, 7) };
        let mut edits = vec![field("replication.scheme", Value::from("consensus_raft"))];
        edits.extend(sized("replication.voters", voters));
        edits.push(field("replication.ack_level", Value::from("k_fsync")));
        edits.extend(
            ["r", "w", "n", "quorum_scope", "sloppy_quorum", "failover"]
                .map(|f| Edit::unset(format!("dataset.{}.replication.{f}", d.id))),
        );
        edits.push(field("replication.read_path", Value::from("read_index")));
        edits.extend(other_system(d));
        // Reads that may be old come from followers, so that they continue without a quorum.
        let old =
            |o: &OperationView<'_>| *o.stated().under_partition() == Some(UnderPartition::StaleRead) && !o.writes();
        if scheme.is_multi_writer() {
            // Versions come from the log of the leader.
            edits.extend(rejecting);
            edits.extend(
                ["conflict_policy", "concurrent_writers", "reconcile", "replication.version_source"]
                    .map(|f| Edit::unset(format!("dataset.{}.{f}", d.id))),
            );
        } else {
            for o in d.operations().filter(old) {
                edits.push(Edit::set(o.at.field("replication.read_path").to_string(), "follower_session"));
                edits.push(Edit::set(o.at.field("replication.session_token").to_string(), "epoch_index"));
            }
        }
        // Each of the other reads needs a quorum.
        let continues = matches!(d.stated().degraded_mode(), Some(DegradedMode::ReadOnly | DegradedMode::StaleServe));
        if continues && (scheme.is_multi_writer() || !d.operations().any(|o| old(&o))) {
            edits.push(field("degraded_mode", Value::from("reject")));
        }
        all.push(Variant {
            side: Side::Stronger,
            task: format!("replicate by consensus with {} replicas", count(voters)),
            edits,
            with: "",
        });
    }
    if scheme.is_multi_writer() && d.concurrent_writers().value == Some(ConcurrentWriters::Many) {
        let first = Variant {
            side: Side::Stronger,
            task: "allow one writer per key".to_owned(),
            edits: vec![field("concurrent_writers", Value::from("one_per_key"))],

            with: "one writer per key",
        };
        all.insert(0, first);
    }
    all
}
