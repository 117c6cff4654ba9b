//! CHA-03: leases or elections are not tested against partitions and clock errors.

use super::injection;
use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::required::tests_of;
use crate::text::some_of;

rule!("CHA-03" "leases-never-tried" Warn Justified Review, "leases or elections are not tested with injected faults", topic Experiments);

/// Entities with leases, and datasets that elect a leader without one.
fn timed(w: &System<'_>, t: &mut Provenance) -> (Vec<FieldRef>, Vec<FieldRef>) {
    let (mut leases, mut leaders) = (Vec::new(), Vec::new());
    for l in w.locks() {
        if l.purpose().value == Some(LockPurpose::Correctness) && matches!(l.ttl().value, Some(Or::A(_))) {
            t.take(l.ttl());
            leases.push(l.at);
        }
    }
    for d in w.datasets() {
        let r = d.replication();
        if r.stated().leader_lease().is_some_and(|x| x.get() > 0.0)
            || *r.stated().read_path() == Some(ReadPath::LeaderLease)
        {
            t.take(r.leader_lease());
            leases.push(d.at);
        } else if r.stated().scheme().is_some_and(Scheme::has_leader)
            && r.failover_mode().value == Some(FailoverMode::Auto)
        {
            t.take(r.failover_mode());
            leaders.push(d.at);
        }
    }
    (leases, leaders)
}

/// Whether experiments test a partition, and a clock error.
fn tested(w: &System<'_>) -> (bool, bool) {
    let (mut partition, mut clock) = (false, false);
    for e in w.experiments() {
        match e.stated().catalogue().as_deref() {
            Some("E05" | "E06" | "E07") => partition = true,
            Some("E10") => clock = true,
            _ => {}
        }
        for f in e.stated().failure().as_ref().into_iter().flat_map(tests_of) {
            match w.stated().failure().get(f.as_str()).and_then(|f| f.mode) {
                Some(FailureMode::PartitionFull | FailureMode::PartitionPartial) => partition = true,
                Some(FailureMode::ClockStep | FailureMode::ClockDrift) => clock = true,
                _ => {}
            }
        }
    }
    (partition, clock)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let (leases, leaders) = timed(w, &mut t);
    if leases.is_empty() && leaders.is_empty() {
        return;
    }
    let (partition, clock) = tested(w);
    let clock = clock || leases.is_empty();
    if partition && clock {
        return;
    }
    out.report(rule, &[&FieldRef::single("experiment", "")], t, |finding| {
        let who: Vec<&FieldRef> =
            if partition { leases.iter().collect_vec() } else { leases.iter().chain(&leaders).collect_vec() };
        let names = some_of(who, 3);
        let (lacks, words) = match (partition, clock) {
            (false, false) => ("a partition or a clock error", "test both outside production"),
            (false, true) => ("a partition", "test a partition outside production"),
            _ => ("a clock error", "test a clock error outside production"),
        };
        let words = format!("{words}, and check the recorded history for lost writes");
        let finding = finding.says(phrase!("no experiment tests {names} with {lacks}"));
        match experiments(w, !partition, !clock) {
            Some(edits) => finding.fix(1, words, edits),
            None => finding.advise(words),
        }
    });
}

/// The missing experiments, or `None` if one of their names is taken.
fn experiments(w: &System<'_>, partition: bool, clock: bool) -> Option<Vec<Edit>> {
    let partition = partition.then_some((FailureMode::PartitionFull, "E05", "split"));
    let clock = clock.then_some((FailureMode::ClockStep, "E10", "clock"));
    let mut edits = Vec::new();
    for (mode, entry, name) in partition.into_iter().chain(clock) {
        // An experiment refers to a failure of the brief, so a missing one is added as well.
        let known = w.stated().failure().iter().find(|(_, f)| f.mode == Some(mode)).map(|(id, _)| id.to_string());
        let failure = match known {
            Some(id) => id,
            None if w.stated().failure().contains_key(name) => return None,
            None => {
                edits.push(Edit::set(format!("failure.{name}.mode"), mode.word()));
                name.to_owned()
            }
        };
        if w.stated().experiment().contains_key(format!("try-{name}").as_str()) {
            return None;
        }
        let path = format!("experiment.try-{name}");
        edits.push(Edit::set(format!("{path}.failure"), failure));
        edits.push(Edit::set(format!("{path}.catalogue"), entry));
        edits.push(Edit::set(format!("{path}.inject"), injection(mode).1));
        edits.push(Edit::set(format!("{path}.steady_state"), "every acknowledged write is read afterwards"));
        edits.push(Edit::set(format!("{path}.abort_when"), "a write is acknowledged on both sides"));
        edits.push(Edit::set(format!("{path}.hypothesis"), "no acknowledged write is lost and one side refuses"));
    }
    Some(edits)
}
