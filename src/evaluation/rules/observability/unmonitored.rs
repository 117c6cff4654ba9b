//! OBS-04: replication is not fully monitored.

use foldhash::HashSet;

use crate::evaluation::rules::prelude::*;
use crate::text::join;

rule!("OBS-04" "replication-unwatched" Warn Justified Review, "replication is not fully monitored", topic Monitoring);

/// A metric to add: its name, the entries of the metrics catalogue that cover it, an expression for the first of them.
const NEEDED: [(&str, &[&str], &str); 3] = [
    ("lag", &["K15"], "replica_lag p99 and max"),
    ("divergence", &["K18"], "rows that differ between replicas"),
    ("leader changes", ELECTIONS, "leader_changes per hour"),
];

const ELECTIONS: &[&str] = &["K11", "K12", "K13"];

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    // A metric without `on` covers all datasets.
    let mut covered: HashSet<(&str, &str)> = HashSet::default();
    for m in w.stated().metric().values() {
        if let Some(entry) = m.catalogue.as_deref() {
            covered.insert((m.on.as_ref().map_or("", |on| on.id.as_ref()), entry));
        }
    }
    for d in w.datasets() {
        let Some(scheme) = d.replication().stated().scheme().filter(|s| *s != Scheme::None) else { continue };
        let mut t = out.trace();
        t.take(d.replication().scheme());
        let name = d.at.to_string();
        let monitored =
            |entries: &[&str]| entries.iter().any(|e| covered.contains(&(&name, *e)) || covered.contains(&("", *e)));
        let applies = |entries: &[&str]| entries != ELECTIONS || scheme.has_leader();
        let lacks = NEEDED.into_iter().filter(|(_, entries, _)| applies(entries) && !monitored(entries)).collect_vec();
        if lacks.is_empty() {
            continue;
        }
        out.report(rule, &[&d.at], t, |finding| {
            let mut edits = Vec::new();
            let mut free = true;
            for (what, entries, expr) in &lacks {
                let id = format!("{}-{}", d.id, what.replace(' ', "-"));
                free &= is_id(&id) && !w.stated().metric().contains_key(id.as_str());
                edits.push(Edit::set(format!("metric.{id}.expr"), *expr));
                edits.push(Edit::set(format!("metric.{id}.catalogue"), entries[0]));
                edits.push(Edit::set(format!("metric.{id}.on"), name.as_str()));
            }
            let names: Vec<&str> = lacks.iter().map(|(what, ..)| *what).collect_vec();
            let entries: Vec<String> = lacks.iter().map(|(what, of, _)| format!("{what} ({})", of[0])).collect_vec();
            let finding = finding.about(format!("no metric for {}", join(&names, "or"))).fields(["replication.scheme"]);
            let advice = format!("add metrics for {}", entries.join(", "));
            if free { finding.fix(1, advice, edits) } else { finding.advise(advice) }
        });
    }
}
