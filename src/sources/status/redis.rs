//! `INFO replication` of Redis, with `INFO sentinel` and `SENTINEL CKQUORUM` of the Sentinel beside it.

use super::history::Segment;
use super::rows::{Output, Row};
use super::{Files, History, Member, Members, Role};
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;

fn replication(output: &Output) -> Option<&Row> {
    output.with("role").rfind(|row| matches!(row.get("role"), Some("master" | "slave")))
}

pub(super) fn fits(output: &Output) -> bool {
    replication(output).is_some() || output.last("sentinel_masters").is_some()
}

fn log(row: &Row) -> Option<Vec<Segment>> {
    // A replica in a full synchronisation has dropped its data, or is about to.
    let own = row.get("master_replid").filter(|_| row.get("master_sync_in_progress") != Some("1"))?;
    let end = row.get("master_repl_offset")?.parse().ok()?;
    // The second offset is the first byte under the new id, or -1.
    let first: i64 = row.get("second_repl_offset")?.parse().ok()?;
    let former = row.get("master_replid2").zip(first.checked_sub(1).and_then(|last| u64::try_from(last).ok()));
    Some(former.into_iter().chain([(own, end)]).map(|(id, end)| (id.to_owned(), end)).collect_vec())
}

/// Adds the earlier ids that other members know: an id is random, and so has one past.
fn completed(mut log: Vec<Segment>, all: &[Vec<Segment>]) -> Vec<Segment> {
    let before = |log: &[Segment]| {
        let pairs = all.iter().filter_map(|other| other.first().zip(other.get(1)));
        let mut earlier = pairs.filter(|(_, later)| later.0 == log[0].0).map(|(earlier, _)| earlier);
        earlier.find(|earlier| log.iter().all(|own| own.0 != earlier.0))
    };
    while let Some(earlier) = before(&log) {
        log.insert(0, earlier.clone());
    }
    log
}

pub(super) fn read(files: &Files<'_>) -> Members {
    let logs: Vec<Vec<Segment>> = files.iter().filter_map(|(_, output)| log(replication(output)?)).collect_vec();
    let (mut all, mut notes, mut product) = (Vec::new(), Vec::new(), StoreProduct::Redis);
    for (name, output) in files {
        let mut member = Member::new(name);
        // A Sentinel may watch several masters, and then does not say which is that of the member.
        let watched = output.last("master0").filter(|_| output.last("sentinel_masters") == Some("1"));
        member.cluster = watched.and_then(|line| line.split(',').next()).map(str::to_owned);
        member.sees_no_majority = output.text.contains("NOQUORUM ");
        if output.last("sentinel_masters").is_some() || output.text.contains("usable Sentinels") {
            product = StoreProduct::RedisSentinel;
        }
        let Some(row) = replication(output) else {
            notes.push(format!("{name} has only the view of a Sentinel. Ask Redis itself for INFO replication."));
            all.push(member);
            continue;
        };
        member.role = if row.get("role") == Some("master") { Role::Leader } else { Role::Replica };
        member.history = log(row).map(|log| History::Offsets(completed(log, &logs)));
        member.is_linked = row.get("master_link_status") == Some("up");
        member.server = row.get("master_replid").filter(|_| member.role == Role::Leader).map(str::to_owned);
        if row.get("master_sync_in_progress") == Some("1") {
            notes.push(format!("{name} is being overwritten with the data of its master."));
        } else if member.history.is_none() {
            notes.push(format!("{name} lacks the ids or offsets of INFO replication; it seems cut off."));
        }
        if row.get("slave_read_only") == Some("0") {
            notes.push(format!("{name} is a replica that accepts writes, which no offset counts."));
        }
        all.push(member);
    }
    Members { product, all, notes, left_out: Vec::new() }
}
