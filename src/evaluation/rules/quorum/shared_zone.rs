//! QUO-05: replicas share a zone whose failure removes the quorum, so node failures are not independent.

use super::place::{regions, spread};
use crate::evaluation::rules::losses::Loss;
use crate::evaluation::rules::prelude::*;
use crate::formulas::availability::{Zone, k_of_n, zoned};

rule!("QUO-05" "zones-counted-as-independent" Warn Acknowledged Outage, "one zone decides whether a quorum remains", suppressed_by ["QUO-03", "QUO-04", "QUO-07"], topic Replication);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets().filter(|d| d.replication().stated().placement().is_some()) {
        let mut t = out.trace();
        let Some(quorums) = d.quorums(&mut t) else { continue };
        let (n, Some(need)) = (quorums.count, quorums.most()) else { continue };
        let Some(Ok(zones)) = d.replication().zones(&mut t) else { continue };
        let mut groups: Vec<(&str, usize)> = Vec::new();
        for z in &zones {
            match groups.iter_mut().find(|(p, _)| *p == z.as_ref()) {
                Some((_, count)) => *count += 1,
                None => groups.push((z.as_ref(), 1)),
            }
        }
        let Some((zone, big)) = groups.iter().max_by_key(|(_, c)| *c).copied() else { continue };
        // A shared zone that does not remove the quorum has little effect on availability.
        if big < 2 || n.saturating_sub(big as u64) >= need || need < 2 {
            continue;
        }
        let Some(loss) = Loss::expected(w, FailureMode::ZoneLoss, &d.at, &mut t) else { continue };
        let Some(node) = t.mention(w.topology().node_availability()).map(Fraction::get) else { continue };
        let layout: Vec<Zone> = groups
            .iter()
            .map(|(z, count)| Zone {
                up: t.mention(w.zone_availability(z)).map_or(1.0, Fraction::get),
                nodes: vec![node; *count],
            })
            .collect_vec();
        let Ok(least) = usize::try_from(need) else { continue };
        let (Ok(alone), Ok(together)) = (k_of_n(least, zones.len(), node), zoned(least, &layout)) else { continue };
        out.report(rule, &[&d.at], t, |finding| {
            let text = format!(
                "{big} of {n} replicas are in {zone}, so its loss removes the quorum of {need}; \
                 availability is {}, not {}",
                show_availability(together.up(), together.down()),
                show_availability(alone.up(), alone.down())
            );
            let most = n - need;
            let finding = finding.about(text).fields(["replication.placement"]);
            let each: Vec<Vec<String>> = regions(w).into_iter().flatten().map(|z| vec![z]).collect_vec();
            let finding = match spread(&each, zones.len(), most) {
                Some(to) => finding.fix(
                    3,
                    format!("place at most {most} in each zone"),
                    vec![Edit::set(d.at.field("replication.placement").to_string(), to)],
                ),
                None if most == 0 => finding.advise("add replicas in other zones"),
                None => finding.advise(format!("use {} zones, with at most {most} in each", n.div_ceil(most))),
            };
            loss.accepted(w, finding, phrase!("accept that {} stops when {zone} is lost", d.id))
        });
    }
}
