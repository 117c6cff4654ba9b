//! `SHOW REPLICA STATUS` of MySQL with `@@read_only` and `@@gtid_executed`, and the members of a replication group.

use super::gtid::{Gtids, is_uuid};
use super::rows::{Output, Row, flag};
use super::{Files, History, Member, Members, Role};
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;

/// A variable, whether it was selected or shown.
fn variable<'a>(output: &'a Output, name: &'a str) -> Option<&'a str> {
    let shown = || output.with("variable_name").rfind(|row| row.get("variable_name") == Some(name))?.get("value");
    output.last(name).or_else(shown)
}

/// The rows of `SHOW REPLICA STATUS`, or of its former name.
fn channels(output: &Output) -> Vec<&Row> {
    output.rows.iter().filter(|row| row.get("source_host").or(row.get("master_host")).is_some()).collect_vec()
}

pub(super) fn fits(output: &Output) -> bool {
    let is_mariadb = output.last("using_gtid").is_some() || output.text.contains("wsrep_");
    let columns =
        ["gtid_executed", "server_uuid", "executed_gtid_set", "replica_io_state", "slave_io_state", "member_role"];
    !is_mariadb && columns.into_iter().any(|column| variable(output, column).is_some())
}

fn receiver(channel: &Row) -> Option<&str> {
    channel.get("replica_io_running").or(channel.get("slave_io_running"))
}

fn own_id(output: &Output) -> Option<String> {
    variable(output, "server_uuid").filter(|id| is_uuid(id)).map(str::to_lowercase)
}

fn source_id(output: &Output) -> Option<String> {
    let channel = channels(output).pop()?;
    channel.get("source_uuid").or(channel.get("master_uuid")).filter(|id| is_uuid(id)).map(str::to_lowercase)
}

fn executed(output: &Output) -> Option<Gtids> {
    let set = variable(output, "gtid_executed").or(output.last("executed_gtid_set")).and_then(Gtids::parse);
    set.filter(|set| !set.is_empty())
}

fn read_only(output: &Output) -> Option<bool> {
    ["read_only", "super_read_only"].into_iter().find_map(|own| flag(variable(output, own)?))
}

/// `read_only` is off by default, so a writable server that has a source leads only if the files show more.
fn role(output: &Output, files: &Files<'_>) -> Role {
    let (id, channels) = (own_id(output), channels(output));
    let others = || files.iter().map(|(_, other)| other).filter(|other| !std::ptr::eq(*other, output));
    let follows = |other: &&Output| id.is_some() && source_id(other) == id;
    let is_receiving = channels.iter().copied().filter_map(receiver).any(|state| state != "No");
    let is_in_a_ring =
        || others().filter(follows).any(|other| own_id(other).is_some_and(|own| Some(own) == source_id(output)));
    let has_written = || {
        let Some((set, id)) = executed(output).zip(id.as_ref()) else { return false };
        let mut theirs = others().filter_map(executed);
        set.has_server(id) && theirs.all(|other| set.beyond(&other, |server| server == id) > 0)
    };
    match read_only(output) {
        Some(false) if channels.is_empty() || is_in_a_ring() => Role::Leader,
        Some(false) if !is_receiving && (others().any(|other| follows(&other)) || has_written()) => Role::Leader,
        Some(true) if output.last("sources") == Some("0") => Role::ReadOnly,
        None if !is_receiving => Role::Unknown,
        _ => Role::Replica,
    }
}

pub(super) fn read(files: &Files<'_>) -> Members {
    let (mut all, mut notes) = (Vec::new(), Vec::new());
    for (name, output) in files {
        let (mut member, channels, executed) = (Member::new(name), channels(output), executed(output));
        (member.server, member.role) = (own_id(output), role(output, files));
        let states: Vec<&str> = output.rows.iter().filter_map(|row| row.get("member_state")).collect_vec();
        let unreachable = states.iter().filter(|state| **state == "UNREACHABLE").count();
        let is_in_group = states.contains(&"ONLINE");
        member.sees_no_majority = unreachable > 0 && 2 * unreachable >= states.len();
        member.is_linked = is_in_group || channels.iter().copied().filter_map(receiver).any(|state| state == "Yes");

        let retrieved: Option<Vec<Gtids>> =
            channels.iter().map(|channel| Gtids::parse(channel.get("retrieved_gtid_set")?)).collect();
        let is_source = matches!(member.role, Role::Leader | Role::ReadOnly);
        let lacks_relay_log = !is_source && (channels.is_empty() || retrieved.is_none());
        let is_broken = channels.iter().any(|channel| channel.get("last_sql_errno").is_some_and(|code| code != "0"));
        member.is_partial = lacks_relay_log || is_broken && !is_source;
        let mut note = |text: &str| notes.push(format!("{name} {text}"));
        match executed {
            Some(executed) => {
                let held = retrieved.into_iter().flatten().fold(executed.clone(), Gtids::with);
                let waiting = held.beyond(&executed, |_| true);
                let (set, writer) = if is_source { (executed, own_id(output)) } else { (held, source_id(output)) };
                let history = member.history.insert(History::Transactions { set, writer, is_in_group });
                let advice = match () {
                    () if is_source => "No loss above counts that; save the relay log",
                    () if is_broken => "Save it before a reset",
                    () => "Let it catch up before a promotion or a reset",
                };
                if waiting > 0 {
                    note(&format!("has {} only in its relay log. {advice}.", history.shown(waiting)));
                }
                if lacks_relay_log && !is_in_group {
                    note("shows no Retrieved_Gtid_Set of SHOW REPLICA STATUS, so it may hold more.");
                }
            }
            None => note("shows no whole set of GTIDs: they are off, or its file is cut off."),
        }
        if is_broken {
            note("has stopped applying with an error: read its Last_SQL_Error.");
        }
        match (member.role, read_only(output)) {
            (Role::Replica, Some(false)) => note("has a source, but accepts writes: read_only is off."),
            (_, None) => note("does not show @@read_only, so it may accept writes."),
            _ => {}
        }
        all.push(member);
    }
    Members { product: StoreProduct::Mysql, all, notes, left_out: Vec::new() }
}
