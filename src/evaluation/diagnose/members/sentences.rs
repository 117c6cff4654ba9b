//! The sentences of a comparison: its summary, and the facts that its picture cannot show.

use super::{Side, are_related, fork, leads, listed, strangers, surplus};
use crate::collect::CollectVec;
use crate::sources::status::{Member, Role, Surplus};
use crate::text::{agree, count};

pub(super) fn summary(all: &[Member], sides: &[Side<'_>], diverged: &[&Member], left_out: usize) -> String {
    let leaders: Vec<&Member> = all.iter().filter(|member| leads(member)).collect_vec();
    let unknown: Vec<&Member> = all.iter().filter(|member| member.role == Role::Unknown).collect_vec();
    let (leading, strangers) = (listed(&leaders), strangers(all));
    let is_split = leaders.iter().enumerate().any(|(i, a)| leaders[..i].iter().any(|b| are_related(a, b)));
    let found = match leaders[..] {
        [] if sides.len() > 1 => Some("The histories fork, and no member says that it leads.".to_owned()),
        [] => unknown.is_empty().then(|| "None of these members says that it leads.".to_owned()),
        [_] if !strangers.is_empty() => Some(format!(
            "The leader, {leading}, shows no common history with {}. Copy a replica before it reconnects and is overwritten.",
            listed(&strangers)
        )),
        [_] if diverged.is_empty() => Some(format!("Only {leading} says that it leads.")),
        [_] => {
            let verb = agree(diverged.len(), "has", "have");
            Some(format!("{} {verb} diverged from the leader, {leading}.", listed(diverged)))
        }
        _ if is_split => Some(format!("Split brain: {leading} each act as the leader.")),
        _ => Some(format!(
            "{leading} each lead, and their files show no common history. That is a split brain, unless they are of \
             different shards or clusters."
        )),
    };
    let open = (!unknown.is_empty()).then(|| format!("The role of {} is not known.", listed(&unknown)));
    let missing = (left_out > 0).then(|| format!("{} left out.", count(left_out, "file")));
    [found, open, missing].into_iter().flatten().collect_vec().join(" ")
}

fn parting(side: &Side<'_>, main: &Member) -> Option<String> {
    let pair = listed(&[main, side.head]);
    match fork(side.head, main) {
        Some(fork) => Some(format!("{pair} fork at {fork}.")),
        None if leads(side.head) && surplus(side.head, main) == Surplus::Unknown => Some(format!(
            "{pair} are on one timeline: one server was asked twice, or both were promoted at one position."
        )),
        None => (surplus(main, side.head).number().is_none())
            .then(|| format!("The fork of {pair} is not known, because no file has the history of the timelines.")),
    }
}

pub(super) fn limits(all: &[Member], sides: &[Side<'_>]) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some((main, others)) = sides.split_first() {
        notes.extend(others.iter().filter_map(|side| parting(side, main.head)));
        if others.iter().any(|side| fork(side.head, main.head).is_some()) {
            notes.push("Bytes count the log, which also grows without writes.".to_owned());
        } else if !main.rest.is_empty() && main.all().count() == all.iter().filter(|own| own.history.is_some()).count()
        {
            notes.push("These files show no fork. That does not prove that the members hold the same data.".to_owned());
        }
    }
    let alone: Vec<&Member> = all.iter().filter(|member| member.sees_no_majority).collect_vec();
    if !alone.is_empty() {
        notes.push(format!("No majority is seen from {}. The silent members may still run.", listed(&alone)));
    }
    if !all.iter().any(leads) {
        notes.push("A leader without a file may still run, and may have writes that none of these has.".to_owned());
    }
    notes
}

/// `is_fed` says that a leader may still send writes.
pub(super) fn rank(best: &Result<Vec<&Member>, String>, has_diverged: bool, is_fed: bool) -> String {
    let among = if has_diverged { "the replicas that have not diverged" } else { "these replicas" };
    let timing = if is_fed { " While a leader writes, that depends on when each file was made." } else { "" };
    match best.as_deref() {
        Ok([one]) => format!("{} is the most advanced of {among}.{timing}", one.name),
        Ok(level) => format!("{} are the most advanced of {among}, and level.", listed(level)),
        Err(why) => format!("The most advanced replica is not known: {why}."),
    }
}
