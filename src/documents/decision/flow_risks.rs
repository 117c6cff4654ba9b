//! The advice that the page lists as risks, each with its worst case: providers, failovers and consumers.

use super::design::Design;
use super::headlines::RiskText;
use super::prose;
use super::risks::{budget, window};
use crate::evaluation::numbers::dependencies;
use crate::evaluation::rules::Topic;
use crate::model::brief::Or;
use crate::model::brief::escape::code;
use crate::model::system::FieldRef;

/// Each risk with the share of the error budget that it uses.
pub(super) fn flow_risks(design: &Design<'_>) -> Vec<(RiskText, f64)> {
    [provider(design), failover(design), backlog(design)].into_iter().flatten().collect()
}

/// Whether an open finding of this topic is about an entity.
fn is_reported(design: &Design<'_>, topic: Topic, at: &FieldRef) -> bool {
    design.report.open.iter().any(|f| f.rule.topic == topic && f.at.contains(at))
}

/// The external service whose failures use the most error budget.
fn provider(design: &Design<'_>) -> Option<(RiskText, f64)> {
    let (slo, budget) = (design.objective()?, prose::time(budget(design)?));
    let workload = design.system().workload(slo.stated().workload().as_ref()?)?;
    let allowed = 1.0 - slo.objective().value?.get();
    let needs = dependencies(design.system(), &workload)?
        .services
        .into_iter()
        .filter(|n| n.service.is_external() && is_reported(design, Topic::WeakDependency, &n.service.at));
    let costs = needs.filter_map(|n| {
        let promised = *n.service.stated().availability();
        promised.map(|up| (n.share * (1.0 - up.get()) / allowed, up, n.service.id, n.share))
    });
    let (cost, up, id, share) = costs.reduce(|a, b| if b.0 > a.0 { b } else { a })?;
    let used = prose::share(cost);
    let needing = if share < 1.0 { format!("{} of the", prose::share(share).beside(&used)) } else { "All".to_owned() };
    let words = RiskText {
        headline: format!("The external service {} fails", code(id)),
        consequence: format!(
            "{needing} requests need it, and fail with it. At its availability of {}, this uses {} of the error budget of {}{}.",
            prose::stated_share(up),
            used.beside(&budget),
            budget.beside(&used),
            window(design)
        ),
        ..RiskText::default()
    };
    Some((words, cost))
}

/// The failover of the main dataset, if users notice it.
fn failover(design: &Design<'_>) -> Option<(RiskText, f64)> {
    let d = design.data.as_ref().filter(|d| is_reported(design, Topic::NoticedFailover, &d.at))?;
    let figure = design.figure("D14", "longest", &d.at)?;
    let (longest, budget) = (figure.amount.number()?, budget(design)?);
    let users = design.system().services().filter(|s| s.stated().datasets().iter().flatten().any(|of| of.id == *d.id));
    let users: Vec<&str> = users.map(|s| s.id.text()).collect();
    let of = if users.is_empty() { String::new() } else { format!(" of {}", prose::names(&users, 3)) };
    let assumed = if figure.trace.assumed().next().is_some() { " (with default timings)" } else { "" };
    let (time, used) = (prose::time(longest), prose::share(longest / budget));
    let words = RiskText {
        headline: format!("The leader of {} fails", code(d.id)),
        consequence: format!(
            "Writes{of} fail for up to {}{assumed}, which is {} of the error budget of {}{}.",
            time.beside(&used),
            used.beside(&time),
            prose::time(budget).beside(&time),
            window(design)
        ),
        ..RiskText::default()
    };
    Some((words, longest / budget))
}

/// The consumer with the most messages, whose outage no request shows.
fn backlog(design: &Design<'_>) -> Option<(RiskText, f64)> {
    let rated = design.system().workloads().all(|x| x.stated().rate_peak().is_some());
    let queued = design.system().calls().filter(|c| is_reported(design, Topic::Backlog, &c.at));
    let queued = queued
        .filter_map(|c| Some((c.admitted_peak()?, design.system().queue(c.stated().queue().as_ref()?)?, c.callee()?)));
    let (load, queue, consumer) = queued.max_by(|a, b| a.0.total_cmp(&b.0).then(b.2.id.cmp(a.2.id)))?;
    let (rate, hour) = (prose::rate(load, "messages"), prose::plain_rate(load * 3_600.0));
    let grows = if rated {
        format!("grows by up to {}, or {} in an hour", rate.beside(&hour), hour.beside(&rate))
    } else {
        "grows".to_owned()
    };
    let expires = match queue.stated().max_age() {
        Some(Or::A(age)) => format!(" Messages expire after {}.", prose::stated_time(*age)),
        _ => String::new(),
    };
    let words = RiskText {
        headline: format!("An outage of {} delays its messages", code(consumer.id)),
        consequence: format!("Requests still succeed, and the backlog in {} {grows}.{expires}", code(queue.id)),
        ..RiskText::default()
    };
    Some((words, 0.0))
}
