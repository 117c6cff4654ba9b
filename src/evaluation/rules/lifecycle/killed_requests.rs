//! LIF-03: the grace period ends before the last request does.

use super::{beyond, seconds};
use crate::evaluation::rules::prelude::*;

rule!("LIF-03" "grace-period-too-short" Error Justified Outage, "an instance is killed before its requests end", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "{} is killed before it stops serving",
    many: "{} services are killed before they stop serving",
    applies: Parts::OnPath,
    in_pods: "a terminationGracePeriodSeconds above the sleep and the longest request",
    ..InFiles::new(120, Proof::Files)
};

/// The longest time that a request is stated to take at a service, ms.
pub(super) fn longest_request(s: &ServiceView<'_>, t: &mut Provenance) -> Option<f64> {
    let mut times =
        vec![s.latency_p999(), s.latency_p99(), s.latency_p50(), s.service_time_p99(), s.service_time_p50()];
    let mut add = |time: &Option<ServiceTime>, at: FieldRef| {
        let Some(time) = time else { return };
        for (value, field) in
            [(time.p99, "service_time.p99"), (time.p50, "service_time.p50"), (time.mean, "service_time.mean")]
        {
            times.push(Known { value, at: at.field(field), origin: Origin::Stated });
        }
    };
    add(s.stated().service_time(), s.at);
    for x in s.system().workloads().filter(|x| x.stated().entry_service().as_ref().is_some_and(|e| e.id == *s.id)) {
        add(x.stated().service_time(), x.at);
    }
    let ms = |known: &Known<Span>| known.value.map_or(0.0, Span::get);
    let stated = times.into_iter().filter(|known| known.stated() && known.value.is_some());
    t.num(stated.max_by(|a, b| ms(a).total_cmp(&ms(b)))?)
}

/// The longest stated time for which a caller waits for a service, ms.
fn longest_wait(s: &ServiceView<'_>) -> Option<(f64, FieldRef)> {
    let calls = s.system().calls_to(s.id).filter_map(|c| match c.stated().timeout() {
        Some(Or::A(timeout)) => Some((timeout.get(), c.at.field("timeout"))),
        _ => None,
    });
    let entering =
        s.system().workloads().filter(|x| x.stated().entry_service().as_ref().is_some_and(|e| e.id == *s.id));
    let deadlines = entering.filter_map(|x| Some((x.stated().deadline().as_ref()?.get(), x.at.field("deadline"))));
    calls.chain(deadlines).max_by(|a, b| a.0.total_cmp(&b.0))
}

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(shutdown) = s.stated().shutdown().as_ref().filter(|x| x.grace.is_some()) else { return };
    let mut t = out.trace();
    let (Some(grace), Some(delay)) = (t.num(s.shutdown_grace()), t.num(s.shutdown_delay())) else { return };
    // The last request arrives when the instance is deregistered, or when it stops accepting.
    let last =
        shutdown.deregistration.and_then(|_| t.num(s.shutdown_deregistration())).map_or(delay, |ms| ms.min(delay));
    let (left, longest) = (grace - last, longest_request(s, &mut t));
    let mut cause = None;
    let (needed, why) = match (longest, longest_wait(s)) {
        (Some(longest), _) if longest > left => (longest, format!("requests take up to {}", seconds(longest))),
        (None, _) if left <= 0.0 => (0.0, "it is still serving then".to_owned()),
        (None, Some((wait, at))) if wait > left => {
            t.wait_for(s.at.field("latency.p99"));
            cause = Some(at);
            (wait, format!("callers wait up to {}", seconds(wait)))
        }
        (Some(_), _) | (None, Some(_)) => return,
        (None, None) => {
            t.take(s.latency_p99());
            return out.unjudged(rule, std::slice::from_ref(&s.at), &t);
        }
    };
    out.report(rule, &[&s.at], t, |finding| {
        let accepts = if last > 0.0 { format!("accepts requests for {} and ", seconds(last)) } else { String::new() };
        let text = format!(
            "a stopping instance {accepts}is killed after {}, but {why}; deployments cut requests off",
            seconds(grace)
        );
        let longer = beyond(delay + needed);
        let finding = finding.about(text).fields(["shutdown.grace", "shutdown.delay"]);
        cause
            .into_iter()
            .fold(finding, Finding::because)
            .condition(format!("a request takes longer than {}", seconds(left)))
            .set(0, format!("use a grace period of {longer}"), "shutdown.grace", longer)
            .advise("move long work to a queue, so that another instance can resume it")
    });
}
