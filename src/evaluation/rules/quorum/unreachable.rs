//! QUO-14: a setting asks for more replicas than there are.

use crate::evaluation::rules::prelude::*;
use crate::model::system::replicas::Purpose;
use crate::model::system::unreachable::Unreachable;
use crate::text::agree;

rule!("QUO-14" "quorum-above-replicas" Error Justified Outage, "a quorum needs more replicas than there are", topic Replication, scan IN_FILES, breaks [Recovery, MachineLoss, ZoneLoss]);

const IN_FILES: InFiles = InFiles::new(220, Proof::Stated);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let all = d.unreachable();
    let Some(worst) = all.iter().min_by_key(|u| !u.fails) else { return };
    let mut t = out.trace();
    t.take(worst.setting.clone());
    let Some(replicas) = t.take(worst.replicas.clone()) else { return };
    out.report_at(if worst.fails { Severity::Error } else { Severity::Warn }, rule, &[&d.at], t, |finding| {
        let (what, effect) = match worst.purpose {
            Purpose::Write => ("a write", "no write is accepted"),
            Purpose::Read => ("a read", "no read is answered"),
            Purpose::Election => ("an election", "no leader is elected"),
        };
        let of = worst.setting.at.sub.map_or_else(Phrase::new, |operation| phrase!(" of {operation}"));
        let setting = phrase!("the {}{of} is {}", name(worst), worst.setting.value.unwrap_or(0));
        let witnessed = worst.replicas.at.field == "replication.voters" && d.replication().n().value > Some(replicas);
        let with_data = if witnessed { " with data" } else { "" };
        let exist = format!("there {} only {replicas}{with_data}", agree(replicas, "is", "are"));
        let text = if worst.fails {
            phrase!("{setting}, so {what} needs {} replicas, but {exist}; {effect}", worst.needed)
        } else {
            phrase!("{setting} and asks for {} replicas, but {exist}; the setting protects nothing", worst.needed)
        };
        let finding = all.iter().fold(finding.about(text), |finding, u| finding.because(u.setting.at));
        let finding =
            finding.because(worst.replicas.at).condition(format!("it has fewer than {} replicas", worst.needed));
        repaired(finding, d, &all)
    });
}

fn name(u: &Unreachable) -> String {
    field_names::field_in_words(&u.setting.at.to_string())
}

/// Adds more replicas, and as an alternative lower settings.
fn repaired(mut finding: Finding, d: &DatasetView<'_>, all: &[Unreachable]) -> Finding {
    let (count, needed) = (&all[0].replicas, all.iter().map(|u| u.needed).max().unwrap_or(1));
    // One more than is needed, so that one can fail.
    let more = if count.at.field == "replication.voters" { (needed + 1) | 1 } else { needed + 1 };
    let words = format!("use {more} replicas");
    let placed = d.replication().stated().placement().is_some();
    finding = if placed || all.iter().any(|u| u.replicas.at != count.at) {
        finding.advise(words)
    } else {
        finding.fix(1, words, vec![Edit::set(count.at.to_string(), whole(more))])
    };
    let lower = |u: &Unreachable| {
        // A consistency level overrides the number.
        d.system().written().has(&u.setting.at.to_string()).then_some(())?;
        let leader = u.needed - u.setting.value?;
        Some(majority(u.replicas.value?) - leader).filter(|value| *value > 0)
    };
    let Some(values) = all.iter().map(lower).collect::<Option<Vec<u64>>>() else { return finding };
    let words: Vec<String> =
        all.iter().zip(&values).map(|(u, value)| format!("{value} as the {}", name(u))).collect_vec();
    let edits = all.iter().zip(&values).map(|(u, value)| Edit::set(u.setting.at.to_string(), whole(*value)));
    finding.fix(2, format!("require a majority of the replicas: {}", words.join(", ")), edits.collect_vec())
}
