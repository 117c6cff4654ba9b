//! Reports datasets that lose a quorum with a zone or region, and suggests a placement. Shared by QUO-03 and QUO-04.

use crate::evaluation::rules::losses::Loss;
use crate::evaluation::rules::prelude::*;
use crate::model::system::loss::{LostQuorum, stated_zones, worst_place};
use crate::model::system::replicas::{Need, Purpose, Quorums};
use crate::text;

/// The advice against a lost region for a hosted database, whose standby stays in its region.
pub(in crate::evaluation::rules) const BEYOND_STANDBY: &str =
    "keep a replica in another region, and promote it after the loss";

pub(super) fn whole(zone: &str) -> &str {
    zone
}

/// The zones of the brief, by region.
pub(in crate::evaluation::rules) fn regions(w: &System<'_>) -> Vec<Vec<String>> {
    w.stated()
        .region()
        .iter()
        .map(|(r, region)| region.zone.keys().map(|z| format!("{r}/{z}")).collect_vec())
        .collect_vec()
}

/// A placement of n replicas with at most `most` in each place, distributed round-robin.
pub(super) fn spread(places: &[Vec<String>], n: usize, most: u64) -> Option<Value> {
    let most = usize::try_from(most).ok()?;
    let used = places.iter().filter(|zones| !zones.is_empty());
    if most == 0 || used.count().saturating_mul(most) < n {
        return None;
    }
    Some(Value::Array(round_robin(places, n).iter().map(|z| Value::from(z.as_str())).collect_vec()))
}

/// A zone for each of n replicas, distributed over the places round-robin.
pub(in crate::evaluation::rules) fn round_robin(places: &[Vec<String>], n: usize) -> Vec<String> {
    let used = places.iter().filter(|zones| !zones.is_empty()).collect_vec();
    let each = |i: usize| {
        let zones = used[i % used.len()];
        zones[i / used.len() % zones.len()].clone()
    };
    if used.is_empty() { Vec::new() } else { (0..n).map(each).collect_vec() }
}

/// Reports datasets that stop after a tolerated loss of a place: with the stated placement or, if none is stated, with
/// any.
pub(super) fn judge(
    rule: &'static Rule,
    w: &System<'_>,
    out: &mut Out<'_>,
    mode: FailureMode,
    key: fn(&str) -> &str,
    places: &[Vec<String>],
) {
    for d in w.datasets() {
        let mut t = out.trace();
        let Some(loss) = Loss::expected(w, mode, &d.at, &mut t) else { continue };
        // Without a stated failure, QUO-05 judges stated placements, and default replication is not judged.
        if loss.failure.is_none()
            && (d.replication().stated().placement().is_some() || d.stated().replication().is_none())
        {
            continue;
        }
        let mut sizes = out.trace();
        let Some(quorums) = out.needed(d.quorums(&mut sizes), rule, &d.at, &sizes) else { continue };
        let count = usize::try_from(quorums.count).unwrap_or(usize::MAX);
        let placed = stated_zones(w, &d, count);
        let known = placed.is_some();
        if known {
            t.take(d.replication().placement());
        }
        // One of two places holds at least half of the voters, however many they are; a full placement gives their
        // number.
        let listed = d.replication().stated().placement().as_ref().is_some_and(|zones| zones.len() == count);
        let any_number = listed || !known && places.iter().filter(|zones| !zones.is_empty()).count() <= 2;
        let irrelevant: &[&str] = match d.replication().stated().scheme() {
            Some(scheme) if any_number && scheme.is_consensus() => &["replication.voters", "replication.w"],
            Some(scheme) if listed && *scheme != Scheme::LeaderlessQuorum => &["replication.n", "replication.w"],
            _ => &[],
        };
        t.extend_except(&sizes, irrelevant);
        let zones = placed.unwrap_or_else(|| round_robin(places, count));
        let Some(lost) = worst_place(&quorums, &zones, key, loss.failure.as_ref()) else {
            // It is unknown whether replicas without a zone survive.
            if loss.failure.is_some() && zones.len() < count && count > 1 && (mode == FailureMode::RegionLoss || !known)
            {
                t.missing.push(d.at.field("replication.placement"));
                out.unjudged(rule, std::slice::from_ref(&d.at), &t);
            }
            continue;
        };
        out.report_at(loss.severity(), rule, &[&d.at], t, |finding| {
            let kind = if mode == FailureMode::RegionLoss { "region" } else { "zone" };
            let start = if known {
                phrase!("{} has", Named(&lost.place))
            } else {
                let among = places.iter().filter(|zones| !zones.is_empty()).count();
                phrase!("with {}, one of them has at least", text::count(among, kind))
            };
            let finding = finding
                .about(phrase!("{start} {}", describe_shortfall(&quorums, &lost)))
                .fields(["replication.placement"]);
            loss.accepted(
                w,
                if mode == FailureMode::RegionLoss && d.replication().idle_standbys() > 0 {
                    finding.advise(BEYOND_STANDBY)
                } else {
                    with_placement_fix(finding, &d, &quorums, kind, places)
                },
                phrase!("accept that {} stops when a {kind} is lost", d.id),
            )
        });
    }
}

/// The replicas that are lost, and those that are needed.
fn describe_shortfall(quorums: &Quorums, lost: &LostQuorum<'_>) -> String {
    match &lost.quorum.need {
        Need::Count { least, of } => {
            let there = lost.replicas.iter().filter(|i| (**i as u64) < *of).count() as u64;
            let with_data = if *of < quorums.count { " with data" } else { "" };
            let left = of.saturating_sub(there);
            let remain = text::agree(left, "remains", "remain");
            format!(
                "{there} of {of} replicas{with_data}; without it, {left} {remain}, but {least} {} needed",
                text::agree(*least, "is", "are")
            )
        }
        Need::Each(regions) => {
            let there = |of: &[usize]| of.iter().filter(|i| lost.replicas.contains(i)).count() as u64;
            let worst = regions.iter().find(|(least, of)| there(of) > 0 && of.len() as u64 - there(of) < *least);
            let Some((least, of)) = worst else { return String::new() };
            let left = of.len() as u64 - there(of);
            let remain = text::agree(left, "remains", "remain");
            format!(
                "{} of the {} replicas of its region; without it, {left} {remain}, but {least} are needed",
                there(of),
                of.len()
            )
        }
        Need::Sets(system, purpose) => {
            let (what, sets) =
                if *purpose == Purpose::Read { ("read", system.reads()) } else { ("write", system.writes()) };
            let names = system.label(&lost.replicas).join(", ");
            format!("{names}; without it, no {what} quorum of {} is left", system.text(sets))
        }
    }
}

/// Suggests a placement that survives the loss, if there is one.
fn with_placement_fix(
    finding: Finding,
    d: &DatasetView<'_>,
    quorums: &Quorums,
    kind: &str,
    places: &[Vec<String>],
) -> Finding {
    let most = quorums.tolerance();
    let count = usize::try_from(quorums.count).unwrap_or(usize::MAX);
    let Some(to) = spread(places, count, most) else {
        return finding.advise(if most == 0 {
            "add replicas: the dataset tolerates no loss".to_owned()
        } else if quorums.count.div_ceil(most) > 3 && quorums.count == 2 * most + 2 {
            // An even number of replicas wastes one.
            format!("use three {kind}s, and an odd number of replicas with a majority in any two of them")
        } else {
            format!("use {} {kind}s, with at most {most} in each", quorums.count.div_ceil(most))
        });
    };
    // The leader needs a zone with a replica.
    let home = d.replication().stated().leader_home().as_ref();
    let homeless = home.is_some_and(|home| !to.as_array().is_some_and(|zones| zones.contains(&home.id.text().into())));
    let mut edits = vec![Edit::set(d.at.field("replication.placement").to_string(), to)];
    if homeless {
        edits.push(Edit::unset(d.at.field("replication.leader_home").to_string()));
    }
    finding.fix(3, format!("place at most {most} in each {kind}"), edits)
}

/// Whether the dataset survives the loss of any of these zones.
pub(super) fn survives(quorums: &Quorums, zones: &[String], failure: Option<&FailureView<'_>>) -> bool {
    failure.is_none_or(|f| worst_place(quorums, zones, whole, Some(f)).is_none())
}

/// The quorums without their inputs.
pub(super) fn quorums_of(d: &DatasetView<'_>) -> Option<Quorums> {
    d.quorums(&mut Provenance::new())
}
