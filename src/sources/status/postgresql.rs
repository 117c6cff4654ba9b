//! The role, the position and the timelines of PostgreSQL, and the list and the history of Patroni.
//!
//! Only a member says whether it is a primary. Patroni has listed a second primary as a replica without lag, and a
//! diverged replica with the timeline of the leader.

use super::history::Segment;
use super::rows::{Output, Row, flag};
use super::{Files, History, Member, Members, Role};
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;

/// A timeline, and the byte at which it ended.
type Switch = (u32, u64);

pub(super) fn fits(output: &Output) -> bool {
    ["pg_is_in_recovery", "xlogpos", "pg_current_wal_lsn", "pg_last_wal_replay_lsn", "tl"]
        .into_iter()
        .any(|column| output.last(column).is_some())
}

/// `0/5B06878`.
fn lsn(text: &str) -> Option<u64> {
    let (high, low) = text.split_once('/')?;
    Some(u64::from(u32::from_str_radix(high, 16).ok()?) << 32 | u64::from(u32::from_str_radix(low, 16).ok()?))
}

/// The timeline in the name of a file of the log.
fn timeline_of(file: &str) -> Option<u32> {
    u32::from_str_radix(file.get(..8)?, 16).ok()
}

/// The row of a member in Patroni's list. The list in another file may be older than the member's position.
fn listed<'a>(name: &str, own: &'a Output) -> Option<&'a Row> {
    own.with("member").rfind(|row| {
        row.get("member") == Some(name) || row.get("host").and_then(|host| host.split(':').next()) == Some(name)
    })
}

/// The content of the history file of a timeline.
fn history_file(output: &Output, timeline: u32) -> Option<Vec<Switch>> {
    let name = format!("{timeline:08X}.history");
    let row = output.rows.iter().rfind(|row| row.values().any(|value| value == name))?;
    let switch = |line: &str| {
        let mut words = line.split_whitespace();
        Some((words.next()?.parse().ok()?, lsn(words.next()?)?))
    };
    let all: Vec<Switch> = row.values().flat_map(str::lines).filter_map(switch).collect_vec();
    // A format that wraps or drops lines could leave an earlier switch as the last one.
    let lines = row.values().flat_map(str::lines).filter(|line| *line != name).count();
    Some(all).filter(|all| !all.is_empty() && all.len() == lines && !output.is_cut_off)
}

/// The switches of `patronictl history` that lead to a timeline. It lacks a promotion by hand.
fn patroni_history(output: &Output, timeline: u32) -> Option<Vec<Switch>> {
    let switch = |row: &Row| {
        let end = row.get("lsn")?;
        Some((row.get("tl")?.parse().ok()?, end.parse().ok().or_else(|| lsn(end))?))
    };
    let mut all: Vec<Switch> = output.rows.iter().filter_map(switch).filter(|(own, _)| *own < timeline).collect_vec();
    all.sort_unstable();
    all.dedup();
    (all.last()?.0 + 1 == timeline).then_some(all)
}

fn log(timeline: u32, end: u64, own: &Output, files: &Files<'_>) -> History {
    let anywhere = |read: fn(&Output, u32) -> Option<Vec<Switch>>| {
        read(own, timeline).or_else(|| files.iter().find_map(|(_, output)| read(output, timeline)))
    };
    let earlier = anywhere(history_file).or_else(|| anywhere(patroni_history)).unwrap_or_default();
    let segment = |(timeline, end): Switch| -> Segment { (timeline.to_string(), end) };
    History::Timelines(earlier.into_iter().chain([(timeline, end)]).map(segment).collect_vec())
}

fn system_id(output: &Output) -> Option<String> {
    let in_title = || {
        let title = output.text.lines().find(|line| line.contains(" Cluster: "))?;
        title.split_once('(')?.1.split_once(')').map(|(id, _)| id)
    };
    let id = output.last("systemid").or(output.last("system_identifier")).or_else(in_title)?;
    id.parse::<u64>().ok().map(|id| id.to_string())
}

pub(super) fn read(files: &Files<'_>) -> Members {
    let (mut all, mut notes) = (Vec::new(), Vec::new());
    for (name, output) in files {
        let (mut member, row) = (Member::new(name), listed(name, output));
        let cell = |column: &str| row.and_then(|row| row.get(column));
        member.cluster = system_id(output);
        member.role = match output.last("pg_is_in_recovery").and_then(flag) {
            Some(true) => Role::Replica,
            Some(false) => Role::Leader,
            None => Role::Unknown,
        };
        member.sees_no_majority = output.text.contains("is not responding properly");
        let receiver = output.last("received_tli").and_then(|own| own.parse::<u32>().ok());
        member.is_linked = cell("state") == Some("streaming") || receiver.is_some();

        let position = |column: &'static str| output.last(column).and_then(lsn);
        let identified = output.last("timeline").and_then(|own| own.parse().ok()).zip(position("xlogpos"));
        let written = output.last("pg_walfile_name").and_then(timeline_of).zip(position("pg_current_wal_lsn"));
        // After a restart, the received position can be below the replayed one.
        let received = position("pg_last_wal_receive_lsn").max(position("pg_last_wal_replay_lsn"));
        let listed_timeline = cell("tl").and_then(|own| own.parse::<u32>().ok());
        let mut place = identified.or(written.filter(|_| member.role == Role::Leader));
        if place.is_none() && member.role == Role::Replica {
            member.is_partial = cell("state") != Some("streaming");
            // The two values of a row are of the same moment.
            let end = if member.is_partial { cell("replay lsn").and_then(lsn).or(received) } else { received };
            place = listed_timeline.zip(end);
        }
        member.history = place.map(|(timeline, end)| log(timeline, end, output, files));

        if member.role == Role::Unknown {
            notes.push(format!(
                "{name} lacks pg_is_in_recovery(). Only the member itself knows whether it is a primary."
            ));
        } else if member.history.is_none() {
            notes.push(format!("{name} shows no timeline with its position, so it cannot be compared."));
        } else if member.is_partial {
            notes.push(format!(
                "{name} does not stream. Patroni can list a diverged replica with the leader's timeline."
            ));
        }
        if member.role == Role::Leader && cell("role").is_some_and(|role| role != "Leader") {
            notes.push(format!("Patroni does not list {name} as the leader, but {name} says that it is a primary."));
        }
        all.push(member);
    }
    let has_patroni =
        files.iter().any(|(_, output)| output.text.to_lowercase().contains("patroni") || output.last("tl").is_some());
    Members {
        product: if has_patroni { StoreProduct::Patroni } else { StoreProduct::Postgresql },
        all,
        notes,
        left_out: Vec::new(),
    }
}
