//! PRT-09: too little capacity remains after a tolerated failure.

use foldhash::HashSet;

use super::node_use;
use crate::evaluation::numbers::capacity::{MAX_AFTER_FAILURE, busiest_first};
use crate::evaluation::rules::prelude::*;
use crate::model::system::loss::{Unit, tolerated_losses, utilisation_after};
use crate::text::number::whole_percent;
use crate::text::{agree, count};

rule!(
    "PRT-09" "survivors-overloaded" Error Justified Overload, "too little capacity remains after a tolerated failure", suppressed_by ["OVL-02"], topic Survivors, breaks [MachineLoss, ZoneLoss, RegionLoss],
    headline "{part} has too little capacity left after a failure"
);

/// A tolerated loss and the utilisation after it.
struct Loss {
    unit: Unit,
    lost: u64,
    of: u64,
    /// Infinite if nothing remains.
    after: f64,
    at: FieldRef,
    /// Whether the stance is stated.
    promised: bool,
}

impl Loss {
    /// Requests fail from 100% on; below that, they only wait longer.
    fn severity(&self) -> Severity {
        if self.promised && self.after > 1.0 + 1e-9 { Severity::Error } else { Severity::Warn }
    }

    /// "losing 1 of 3 zones raises utilisation from 70% to 105%".
    /// A utilisation that is not known gives only the factor.
    fn describe(&self, now: f64, is_known: bool) -> String {
        let Self { unit, lost, of, after, .. } = self;
        let units = match unit {
            Unit::Instance => "instances",
            Unit::Node => "nodes",
            Unit::Zone => "zones",
            Unit::Region => "regions",
        };
        if after.is_finite() && !is_known {
            format!("losing {lost} of {of} {units} gives the others {} times their load", show_short(after / now))
        } else if after.is_finite() {
            let harm = if *after < 1.0 {
                format!("; that fits, but waits grow steeply above {}", whole_percent(MAX_AFTER_FAILURE))
            } else {
                String::new()
            };
            let (now, after) = (show_short(now * 100.0), show_short(after * 100.0));
            format!("losing {lost} of {of} {units} raises utilisation from {now}% to {after}%{harm}")
        } else {
            let (all, them) = (count(*of, &units[..units.len() - 1]), agree(*of, "its", "their"));
            let verb = if matches!(unit, Unit::Zone | Unit::Region) { "runs in" } else { "has" };
            format!("it {verb} only {all}, but {them} loss must be tolerated")
        }
    }
}

/// The tolerated losses of instances, zones and regions that overload a service.
fn overloading_losses(s: &ServiceView<'_>, failures: &[&FailureView<'_>], now: f64, t: &mut Provenance) -> Vec<Loss> {
    let mut found = Vec::new();
    for f in failures.iter().filter(|f| f.strikes(&s.at)) {
        let Some((unit, of)) = f.stated().mode().and_then(|mode| s.spread_against(mode)) else { continue };
        let Some(lost) = f.concurrent_max().value else { continue };
        let left = served::least_left(s, f);
        let after = if left > 0.0 { now / left } else { f64::INFINITY };
        if left < 1.0 && after > MAX_AFTER_FAILURE + 1e-9 {
            if unit == Unit::Zone && s.is_spread_unevenly() {
                t.take(s.replicas());
            }
            match unit {
                Unit::Instance => drop(t.take(s.replicas())),
                // The default spreads instances over all zones, which is the best case.
                Unit::Zone => drop(t.mention(s.placement())),
                _ => drop(t.take(s.placement())),
            }
            if f.stance().stated() {
                t.take(f.stance());
            }
            found.push(Loss { unit, lost, of, after, at: f.at, promised: f.stance().stated() });
        }
    }
    found
}

/// Highest utilisation at the peak, in whole percent, that leaves a service enough capacity after each tolerated loss.
pub(in crate::evaluation::rules) fn highest_safe_utilisation(w: &System<'_>, s: &ServiceView<'_>) -> Option<f64> {
    let tolerated = tolerated_losses(w);
    let found = overloading_losses(s, &tolerated.iter().collect_vec(), 1.0, &mut Provenance::new());
    let growth = found.iter().map(|l| l.after).filter(|after| after.is_finite()).reduce(f64::max)?;
    Some((MAX_AFTER_FAILURE / growth * 100.0 + 1e-9).floor() / 100.0).filter(|most| *most > 0.0)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let tolerated = tolerated_losses(w);

    let all = tolerated.iter().collect_vec();
    let sheds: HashSet<&str> = w
        .sheds()
        .filter(|x| x.stated().kind().is_some_and(|k| k != ShedKind::None))
        .filter_map(|x| x.stated().on().as_ref().map(|on| on.id.as_ref()))
        .collect();
    // Shedding hurts users, so it helps only where a degraded service is accepted.
    let visible = tolerated.iter().filter(|f| f.stance().value == Some(Stance::TolerateTransparent)).collect_vec();
    for s in busiest_first(w).filter(|s| *s.stated().role() != Some(ServiceRole::Client)) {
        let counting = if sheds.contains(s.id.as_ref()) { &visible } else { &all };
        if (counting.is_empty() || !check_service(rule, w, &s, counting, out)) && !sheds.contains(s.id.as_ref()) {
            check_unstated_loss(rule, &s, out);
        }
    }
    for d in w.datasets() {
        check_dataset(rule, &d, &tolerated, out);
    }
}

/// Checks the loss of one instance, for a brief that lists no such failure.
fn check_unstated_loss(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(of @ 2..) = s.active_instances() else { return };
    let mut t = out.trace();
    let Some((now, _)) = s.take_utilisation(&mut t).filter(|_| t.is_proven()) else { return };
    let after = utilisation_after(now, 1, of);
    if after <= 1.0 + 1e-9 || s.is_external() || s.system().failure_of(&[FailureMode::NodeLoss], &s.at).is_some() {
        return;
    }
    t.take(s.replicas());
    out.report_at(Severity::Warn, rule, &[&s.at], t, |finding| {
        let loss = Loss { unit: Unit::Instance, lost: 1, of, after, at: s.at, promised: false };
        let enough = (of as f64 * now / MAX_AFTER_FAILURE).ceil() + 1.0;
        finding
            .about(loss.describe(now, true))
            .fields(["replicas"])
            .advise(format!("run {enough} instances of this size"))
    });
}

/// Reports the worst tolerated loss of a service, and returns whether there is one.
fn check_service(
    rule: &'static Rule,
    w: &System<'_>,
    s: &ServiceView<'_>,
    tolerated: &[&FailureView<'_>],
    out: &mut Out<'_>,
) -> bool {
    let mut t = out.trace();
    // Without replicas and placement, the remaining part is unknown.
    if s.stated().replicas().is_none() && s.stated().placement().is_none() {
        t.take(s.replicas());
        out.unjudged(rule, std::slice::from_ref(&s.at), &t);
        return false;
    }
    let mut load = out.trace();
    let Some(now) = load.take(s.util_peak()) else { return false };
    let found = overloading_losses(s, tolerated, now, &mut t);
    let Some(worst) = found.iter().max_by(|a, b| a.after.total_cmp(&b.after)) else { return false };
    // Its partitions set the load of an instance, which SIZ-01 compares with the capacity.
    if worst.after.is_finite() && worst.promised && s.load().capacity.is_some() && s.has_idle_instances() {
        return true;
    }
    t.include(&load, worst.after.is_finite());
    let is_known = s.load().is_known && load.is_proven();
    // No request fails without a service that only consumes messages, or that only optional calls lead to.
    let consumer = w.calls_to(s.id).next().is_some()
        && (!served::Model::of(w).is_needed[w.graph.index[s.id]]
            && w.graph.reach.iter().any(|reach| reach.services[w.graph.index[s.id]])
            || w.calls_to(s.id).all(|c| !c.is_awaited() || c.is_optional()));
    out.report_at(if consumer { Severity::Warn } else { worst.severity() }, rule, &[&s.at], t, |finding| {
        if worst.of == 1 && worst.unit == Unit::Instance {
            let finding = finding.says(phrase!("{} has one instance, but its loss must be tolerated", s.id));
            return finding
                .fields(["replicas"])
                .because(worst.at.field("stance"))
                .advise("run 2 instances or more, each with room for the load of a lost one");
        }
        // Partitions seldom divide evenly among the instances.
        let mean = if s.most_readers().is_some() && worst.after.is_finite() { "on average, " } else { "" };
        let mut text = format!("{mean}{}", worst.describe(now, is_known));
        // The goals and the rows of those failures cite this finding too.
        let is_cited =
            |other: &Loss| other.severity() == Severity::Error || other.promised && other.after >= served::SATURATED;
        for other in found.iter().filter(|other| other.unit != worst.unit && is_cited(other)) {
            text += &format!(". Also, {mean}{}", other.describe(now, is_known));
        }
        let mut finding = finding.about(text).fields(["util_peak"]);
        if worst.after.is_finite() {
            let most = show_short(MAX_AFTER_FAILURE * now / worst.after * 100.0);
            finding = finding.condition(phrase!("{} runs above {most}% at the peak", s.id));
        }
        // Highest utilisation at the peak that leaves enough capacity after each loss.
        let most = found
            .iter()
            .map(|l| match l.unit {
                // The zones of a standby site take no load from an active one.
                Unit::Zone if s.stated().sites().is_some() => MAX_AFTER_FAILURE * now / l.after + 1e-9,
                _ => MAX_AFTER_FAILURE * l.of.saturating_sub(l.lost) as f64 / l.of as f64,
            })
            .map(|most| (most * 100.0).floor() / 100.0)
            .fold(f64::INFINITY, f64::min);
        let standby = s.stated().sites().elements().enumerate().find(|(_, site)| site.standby == Some(true));
        if let Some((i, site)) =
            standby.filter(|(_, site)| site.replicas.is_some() && worst.unit == Unit::Region && worst.after.is_finite())
        {
            let more = (site.replicas.unwrap_or(1) as f64 * worst.after / MAX_AFTER_FAILURE).ceil();
            let edit = Edit::set(format!("{}.sites[{i}].replicas", s.at), more as i64);
            finding = finding.fix(3, format!("run {more} standby instances"), vec![edit]);
        } else if most > 0.0 {
            // Each zone or region gets the same number of instances, or its loss would cost more than its share.
            let places = found.iter().filter(|l| matches!(l.unit, Unit::Zone | Unit::Region));
            let places = places.map(|l| l.of as f64).fold(1.0, f64::max);
            let instances = s.stated().replicas().map(|n| n as f64);
            let more = instances.map(|n| ((n * now / most).max(n + 1.0) / places - 1e-9).ceil() * places);
            let growth = more.zip(instances).map_or(now / most, |(more, n)| more / n);
            let then = (now / growth * 100.0 - 1e-9).ceil() / 100.0;
            let mut edits = vec![match (*s.stated().util_peak(), *s.stated().capacity()) {
                (None, Some(capacity)) => set(&s.at, "capacity", per_s_at_least(capacity.get() * growth)),
                _ => set(&s.at, "util_peak", then),
            }];
            edits.extend(more.map(|more| set(&s.at, "replicas", more as i64)));
            let step = more.map_or_else(|| "add capacity".to_owned(), |more| format!("run {more} instances"));
            let bound = if mean.is_empty() { "at most" } else { "a mean of" };
            let words = format!("{step}, for {bound} {}% utilisation at the peak", show_short(then * 100.0));
            finding = match s.partitions_for(growth) {
                Some(needed) => finding
                    .advise(format!("use {needed} partitions and {words}"))
                    .at_price("one key still has one instance"),
                None => finding.fix(3, words, edits),
            }
            .fields(["replicas"]);
        }
        finding = finding.because(worst.at.field("stance"));
        if !worst.after.is_finite() {
            let place = if worst.unit == Unit::Region { "another region" } else { "more zones" };
            return finding.advise(phrase!("run instances of {} in {place}", s.id));
        }
        // A consumer that sheds would drop messages which their queue can hold.
        let consumes = w.queues().any(|q| !q.is_awaited() && q.worker().is_some_and(|own| own.id == s.id));
        if consumes || w.stated().shed().contains_key(s.id) {
            return finding;
        }
        let path = format!("shed.{}", s.id);
        let mut edits = vec![
            Edit::set(format!("{path}.on"), s.id.as_ref()),
            Edit::set(format!("{path}.kind"), "priority"),
            Edit::set(format!("{path}.threshold"), 0.9),
        ];
        let stances = found.iter().map(|l| l.at.field("stance").to_string());
        let accepted = tolerated.iter().filter(|f| f.stance().value == Some(Stance::TolerateTransparent));
        let visible: Vec<String> = accepted.map(|f| f.at.field("stance").to_string()).collect_vec();
        edits.extend(stances.filter(|at| visible.contains(at)).map(|at| Edit::set(at, "tolerate_degraded")));
        let words = if edits.len() > 3 { ", and accept that users notice the failure" } else { "" };
        // Shedding is the smaller change only against an overload in which most requests are still served.
        let shed = 1.0 - 0.9 / worst.after;
        let price = if shed > 0.0 {
            format!("up to {} of the requests are then rejected", whole_percent(shed))
        } else {
            String::new()
        };
        finding
            .fix(
                if shed > 1.0 / 3.0 || worst.after <= 1.0 { 4 } else { 1 },
                format!("shed the lowest priority from 90% utilisation{words}"),
                edits,
            )
            .at_price(price)
    });
    true
}

/// Checks the nodes of a partitioned dataset. The capacity of a shard is that of a node only if each node has one.
fn check_dataset(rule: &'static Rule, d: &DatasetView<'_>, tolerated: &[FailureView<'_>], out: &mut Out<'_>) {
    let Some(p) = d.stated().partitioning().as_ref().filter(|p| p.shard_cap.is_some()) else { return };
    let Some(nodes) = p.nodes.filter(|n| p.shards.is_none_or(|s| s <= *n)) else { return };
    let node_loss = |f: &&FailureView<'_>| *f.stated().mode() == Some(FailureMode::NodeLoss) && f.strikes(&d.at);
    let Some(f) = tolerated.iter().find(node_loss) else { return };
    let mut t = out.trace();
    t.take(d.partitioning().nodes());
    let (Some(now), Some(lost)) = (node_use(d, nodes, &mut t), t.take(f.concurrent_max())) else { return };
    let after = utilisation_after(now, lost, nodes);
    if after <= MAX_AFTER_FAILURE {
        return;
    }
    if f.stance().stated() {
        t.take(f.stance());
    }
    let loss = Loss { unit: Unit::Node, lost, of: nodes, after, at: f.at, promised: f.stance().stated() };
    out.report_at(loss.severity(), rule, &[&d.at], t, |finding| {
        let finding = finding.condition(format!(
            "the nodes run above {}% at the peak",
            show_short(MAX_AFTER_FAILURE * now / after * 100.0)
        ));
        let need = ((now * nodes as f64 / MAX_AFTER_FAILURE).ceil() as u64).saturating_add(lost).max(lost + 1);
        finding.about(loss.describe(now, true)).fields(["partitioning.nodes"]).because(f.at.field("stance")).set(
            3,
            format!("use {need} nodes"),
            "partitioning.nodes",
            whole(need),
        )
    });
}
