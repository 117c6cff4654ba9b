//! DUR-02: the expected annual data loss exceeds the target.

use crate::evaluation::numbers::durability::copy_loss;
use crate::evaluation::rules::prelude::*;
use crate::formulas::durability::{Repair, YEAR_H, annual_loss, mttdl_h, mttf_from_afr_h};
use crate::text::number::probability;

rule!("DUR-02" "loss-above-target" Error Justified Data, "the expected annual loss exceeds the target", reads ["D17"], topic Replication);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let Some(figure) = out.figure(rule, "D17", "object", &d.at) else { return };
    let Amount::Share(loss) = figure.amount else { return };
    let Some(failure) = copy_loss(d.system(), &d.at) else { return };
    // Most lost nodes come back with their data, so the default target applies to lost disks only.
    let stated = d.stated().durability().as_ref();
    let asked = stated.is_some_and(|x| x.target_annual_loss.is_some());
    if !asked && *failure.stated().mode() != Some(FailureMode::DiskLoss) {
        return;
    }
    let mut t = out.trace();
    t.extend(&figure.trace);
    let Some(target) = t.take(d.durability_target_annual_loss()).filter(|target| loss > *target) else { return };
    let groups = match stated.and_then(|x| x.copysets) {
        Some(_) => t.mention(d.durability_copysets()),
        None => t.mention(d.partitioning().shards()),
    };
    out.report_at(if asked { Severity::Error } else { Severity::Warn }, rule, &[&d.at], t, |finding| {
        let all = match groups {
            Some(n) if n > 1 => format!(". For all {n} replica groups it is {}", show_short(loss * n as f64)),
            _ => String::new(),
        };
        let text = format!(
            "the annual loss probability is {}, above the target of {}{all}",
            show_short(loss),
            probability(target)
        );
        let field = if asked { d.at.field("durability.target_annual_loss") } else { failure.at.field("repair") };
        let mut finding = finding
            .about(text)
            .condition("replicas fail and are replaced at the default rates")
            .because(field)
            .because(failure.at.field("rate"));
        let rate = failure.rate().value.map_or(0.0, Rate::get);
        let repair = failure.repair().value.map_or(0.0, Span::get);
        let replicas = match stated.and_then(|x| x.copies) {
            Some(n) => n,
            None => d.replication().data_copies().value.unwrap_or(1),
        };
        let enough = |replicas: u64, repair: f64| {
            let n = u32::try_from(replicas).unwrap_or(u32::MAX);
            mttf_from_afr_h(rate * 365.0 * 86_400.0, YEAR_H)
                .and_then(|mttf| mttdl_h(n, n.saturating_sub(1), mttf, repair / 3_600_000.0, Repair::Serial))
                .and_then(|hours| annual_loss(hours, YEAR_H))
                .is_ok_and(|x| x <= target)
        };
        let mut faster = [2.0, 4.0, 6.0, 12.0, 24.0, 48.0, 96.0].into_iter().map(|x| repair / x);
        if let Some(ms) = faster.find(|ms| *ms >= 60_000.0 && enough(replicas, *ms)) {
            let span = round_span(ms, false);
            let edits = vec![Edit::set(failure.at.field("repair").to_string(), span.as_str())];
            finding = finding.condition(format!("replacing a lost replica takes longer than {span}"));
            finding = finding.fix(1, format!("replace a lost replica within {span}"), edits);
        }
        let (name, step) = match d.replication().scheme().value {
            _ if stated.is_some_and(|x| x.copies.is_some()) => ("durability.copies", 1),
            Some(s) if s.is_consensus() => ("replication.voters", 2),
            _ => ("replication.n", 1),
        };
        if let Some(n) = (1..4).map(|i| replicas + i * step).find(|n| enough(*n, repair)) {
            finding = finding.set(3, format!("use {n} replicas"), name, whole(n));
        }
        let accepted = 10f64.powf(loss.log10().ceil()).min(1.0);
        finding.set(1, format!("relax the target to {accepted:e}"), "durability.target_annual_loss", accepted)
    });
}
