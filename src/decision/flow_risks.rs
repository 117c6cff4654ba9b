//! The risks on the paths of a design that no finding reports: its providers, its failovers and its consumers.

use super::design::Design;
use super::headlines::RiskText;
use super::prose;
use super::risks::{budget, window};
use crate::brief::escape::code;
use crate::brief::{DataClass, Id, Or};
use crate::numbers::dependencies;
use crate::system::facts::{CallView, ServiceView, TransactionView};

/// Each risk with the share of the error budget that it uses.
pub(super) fn flow_risks(design: &Design<'_>) -> Vec<(RiskText, f64)> {
    [provider(design), failover(design), backlog(design)].into_iter().flatten().collect()
}

/// The external service whose failures use the most error budget, if that is at least 10%.
fn provider(design: &Design<'_>) -> Option<(RiskText, f64)> {
    let (slo, budget) = (design.objective()?, prose::time(budget(design)?));
    let workload = design.system().workload(slo.stated().workload().as_ref()?)?;
    let allowed = 1.0 - slo.objective().value?.get();
    let needs = dependencies(design.system(), &workload)?.services.into_iter().filter(|n| n.service.is_external());
    let costs = needs.filter_map(|n| {
        let promised = *n.service.stated().availability();
        promised.map(|up| (n.share * (1.0 - up.get()) / allowed, up, n.service.id))
    });
    let (cost, up, id) = costs.reduce(|a, b| if b.0 > a.0 { b } else { a }).filter(|(cost, ..)| *cost >= 0.1)?;
    let used = prose::share(cost);
    let words = RiskText {
        headline: format!("The external service {} fails", code(id)),
        consequence: format!(
            "Requests that need it fail as well. At its availability of {}, this uses {} of the error budget of {}{}.",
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
    const NOTICED_MS: f64 = 5_000.0;
    let d = design.data.as_ref().filter(|d| d.replication().scheme().stated())?;
    let figure = design.figure("D14", "longest", &d.at)?;
    let (longest, budget) = (figure.amount.number().filter(|ms| *ms >= NOTICED_MS)?, budget(design)?);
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
    let queued = design.system().calls().filter(|c| !c.is_awaited());
    let queued =
        queued.filter_map(|c| Some((c.load()?, design.system().queue(c.stated().queue().as_ref()?)?, c.callee()?)));
    let (load, queue, consumer) = queued.max_by(|a, b| a.0.total_cmp(&b.0).then(b.2.id.cmp(a.2.id)))?;
    let (rate, hour) = (prose::rate(load, "messages"), prose::plain_rate(load * 3_600.0));
    let grows = if rated {
        format!("grows by up to {}, or {} in an hour", rate.beside(&hour), hour.beside(&rate))
    } else {
        "grows".to_owned()
    };
    let expires = match queue.stated().max_age() {
        Some(Or::A(age)) => format!(" Messages older than {} are lost.", prose::stated_time(*age)),
        _ => String::new(),
    };
    let words = RiskText {
        headline: format!("{} falls behind", code(consumer.id)),
        consequence: format!(
            "While it is down, requests succeed, and its backlog in {} {grows}.{expires}",
            code(queue.id)
        ),
        ..RiskText::default()
    };
    Some((words, 0.0))
}

/// The provider that a service waits for beside a write of money or stock, if the brief has no transaction for both.
pub(crate) fn uncoordinated_provider<'a>(service: &ServiceView<'a>) -> Option<(CallView<'a>, Id)> {
    let system = service.system();
    let mut stores = service.stated().datasets().iter().flatten().filter_map(|d| system.dataset(d));
    let store = stores.find(|d| matches!(d.stated().class(), Some(DataClass::Money | DataClass::Inventory)))?;
    let uncoordinated = |provider: &ServiceView<'_>| {
        let covers = |t: TransactionView<'_>| {
            t.stated().participants().as_ref().is_none_or(|parts| parts.iter().any(|part| part.id == *provider.id))
        };
        provider.is_external() && !system.transactions().any(covers)
    };
    let call =
        system.calls_from(service.id).find(|c| c.is_awaited() && c.callee().is_some_and(|to| uncoordinated(&to)))?;
    Some((call, *store.id))
}

/// The open question of a request that has its effect at a provider and then fails to store it.
pub(super) fn effect_without_record(design: &Design<'_>) -> Option<RiskText> {
    let (call, store) =
        design.system().services().filter_map(|s| uncoordinated_provider(&s)).min_by_key(|(call, _)| *call.id)?;
    let (from, to, store) = (code(call.caller()?.id), code(call.callee()?.id), code(&store));
    let keyed = call.stated().idempotency().as_ref().is_some_and(|i| i.mode.is_some());
    let again = if keyed {
        ""
    } else {
        " A client that then tries again repeats the effect, unless the call has an idempotency key."
    };
    Some(RiskText {
        headline: format!("a request can succeed at {to} and be missing in {store}"),
        consequence: format!(
            "{from} can fail between the call and the write, and no saga or reconciliation is stated.{again}"
        ),
        requirement: format!("{to} and {store} must stay consistent"),
        question: format!("How should {from} find and repair a request that only {to} knows of?"),
        task: format!("how {to} and {store} are reconciled"),
    })
}
