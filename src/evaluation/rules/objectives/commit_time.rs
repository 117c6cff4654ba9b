//! SLO-04: a synchronous write cannot commit within its latency objective.

use super::latency;
use crate::evaluation::rules::prelude::*;

rule!("SLO-04" "latency-below-commit-floor" Error Never Latency, "a write cannot commit within the latency objective", topic Objectives, breaks [Objective]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (s, x) in latency(w) {
        let mut own = out.trace();
        let (Some(objective), Some(threshold)) =
            (own.mention(s.objective()).map(Fraction::get), own.num(s.threshold()))
        else {
            continue;
        };
        // An objective of 99% is met even if 1% of the requests are slow writes.
        let writes = x.mix_writes();
        if writes.stated() && writes.value.is_some_and(|share| share.get() <= 1.0 - objective) {
            continue;
        }
        let used = w.stated().workload().get_index_of(x.id).and_then(|i| w.graph.reach.get(i));
        for d in used.into_iter().flat_map(|r| r.datasets.iter()).filter_map(|id| w.dataset(id)) {
            let hot = d.operations().find(|o| {
                let own_scheme = o.stated().replication().as_ref().is_some_and(|r| r.scheme.is_some() || r.w.is_some());
                o.writes() && o.hot_path().value == Some(true) && !own_scheme
            });
            let Some(write) = hot else { continue };
            let (mut t, mut times) = (own.clone(), out.trace());
            let client = t.take(x.main_region());
            let floor = match commit_from(w, &d, client.as_deref(), None, &mut times) {
                Some(Ok(commit)) => commit.ms,
                Some(Err(_)) => {
                    if d.replication().placement_short().is_some() {
                        t.missing.push(d.at.field("replication.placement"));
                        out.unjudged(rule, &[s.at, write.at], &t);
                    }
                    continue;
                }
                None => {
                    out.unjudged(rule, &[s.at, write.at], &times);
                    continue;
                }
            };
            if threshold >= floor {
                continue;
            }
            // The network alone can be too slow, whatever the disks take.
            let disks = 2.0 * d.replication().fsync_p50().value.map_or(0.0, Span::get);
            t.extend_except(
                &times,
                if floor - disks > threshold { &["replication.ack_level", "replication.fsync.p50"] } else { &[] },
            );
            t.take(write.hot_path());
            out.report(rule, &[&s.at, &write.at], t, |finding| {
                let text = phrase!(
                    "the p{} threshold is {}, but {}.{} needs at least {} to commit ({})",
                    crate::text::number::show_number(objective * 100.0),
                    show_ms(threshold),
                    d.id,
                    write.id,
                    show_ms(floor),
                    path(&d, client.as_deref())
                );
                let mut finding = finding
                    .about(text)
                    .fields(["threshold"])
                    .condition(format!("a commit takes longer than {}", show_ms(threshold)))
                    .because(d.at.field("replication.placement"));
                if d.replication().scheme().value.is_some_and(Scheme::has_leader) {
                    finding = finding.because(d.at.field("replication.leader_home"));
                    finding = closer_leader(finding, w, &d, client.as_deref(), threshold);
                }
                // The commit time is a median, so the threshold needs some room above it.
                let room = (floor * 1.5 / 10.0).ceil() * 10.0;
                finding.set(
                    0,
                    format!("raise the threshold to {}", show_ms(room)),
                    "threshold",
                    Span::base(room).to_string(),
                )
            });
        }
    }
}

/// Suggests the zone of a replica from which a leader commits within the threshold.
fn closer_leader(
    finding: Finding,
    w: &System<'_>,
    d: &DatasetView<'_>,
    client: Option<&str>,
    threshold: f64,
) -> Finding {
    let mut zones: Vec<Id> = w.zones_of(&d.replication().placement().value.unwrap_or_default());
    zones.sort_unstable();
    zones.dedup();
    let moved = zones.into_iter().filter_map(|zone| {
        let commit = commit_from(w, d, client, Some(&zone), &mut Provenance::new())?.ok()?;
        Some((commit.ms, zone))
    });
    match moved.min_by(|a, b| a.0.total_cmp(&b.0)).filter(|(ms, _)| *ms <= threshold) {
        Some((ms, zone)) => finding.fix(
            1,
            phrase!("place the leader in {zone}, close to the clients: {}", show_ms(ms)),
            vec![set(&d.at, "replication.leader_home", &*zone)],
        ),
        None => finding,
    }
}

/// The path of a commit, in words.
fn path(d: &DatasetView<'_>, client: Option<&str>) -> Phrase {
    let r = d.replication();
    let count = r.w().value.unwrap_or(1);
    match (r.scheme().value.is_some_and(Scheme::has_leader), r.leader_home().value) {
        (true, Some(home)) => {
            let from = client.map_or_else(Phrase::new, |c| phrase!("{} to ", Named(c)));
            if count > 1 { phrase!("{from}{home}, then {count} replicas") } else { phrase!("{from}{home}") }
        }
        _ => phrase!("{count} replicas{}", client.map_or_else(Phrase::new, |c| phrase!(" from {}", Named(c)))),
    }
}
