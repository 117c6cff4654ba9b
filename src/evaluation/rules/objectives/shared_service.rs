//! SLO-10: a discovery, configuration or coordination service is a single point of failure.

use foldhash::HashSet;

use crate::evaluation::rules::prelude::*;

rule!("SLO-10" "everything-leans-on-one-service" Warn Justified Outage, "a shared service is a single point of failure", topic Objectives);

/// A path from the tools that repair a service back to that service.
fn cycle(w: &System<'_>, service: &ServiceView<'_>) -> Option<Vec<String>> {
    let tools = service.stated().recovery_depends_on().as_ref()?;
    let mut seen: HashSet<&str> = HashSet::default();
    let mut stack: Vec<Vec<&str>> = tools.iter().map(|x| vec![&**x]).collect_vec();
    while let Some(path) = stack.pop() {
        let last = *path.last()?;
        if last == &**service.id {
            return Some(path.iter().map(|s| (*s).to_owned()).collect_vec());
        }
        if !seen.insert(last) {
            continue;
        }
        let Some(here) = w.service(last) else { continue };
        let called =
            w.calls_from(last).filter(|c| *c.stated().r#async() != Some(true)).filter_map(|c| c.stated().to().as_ref());
        for next in called.chain(here.stated().recovery_depends_on().elements()) {
            let mut longer = path.clone();
            longer.push(next);
            stack.push(longer);
        }
    }
    None
}

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(role) = s.stated().role().filter(|r| !matches!(r, ServiceRole::Request | ServiceRole::Client)) else {
        return;
    };
    let mut t = out.trace();
    t.take(s.role());
    let callers: Vec<String> =
        s.system().calls_to(s.id).filter_map(|c| c.stated().from().as_ref().map(ToString::to_string)).collect_vec();
    let shared = matches!(role, ServiceRole::Discovery | ServiceRole::Config | ServiceRole::Coordination);
    let uncached = shared && !callers.is_empty() && t.take(s.local_copy()) == Some(false);
    let cycle = cycle(s.system(), s);
    if cycle.is_some() {
        t.take(s.recovery_depends_on());
    } else if !uncached {
        return;
    }
    let severity = if cycle.is_some() || s.local_copy().stated() { Severity::Warn } else { Severity::Info };
    out.report_at(severity, rule, &[&s.at], t, |mut finding| {
        let (mut why, mut edits) = (Vec::new(), Vec::new());
        if uncached {
            let who = match callers.len() {
                1 => format!("{} fails", callers[0]),
                n => format!("{} and {} more fail", callers[0], n - 1),
            };
            why.push(format!("{who} when it is down, because clients keep no copy of its last response"));
            edits.push(set(&s.at, "local_copy", true));
            finding = finding.fields(["local_copy"]);
        }
        if let Some(cycle) = &cycle {
            why.push(format!("its recovery depends on the service itself ({})", cycle.join(" > ")));
            let field = s.at.field("recovery_depends_on");
            let tools = s.stated().recovery_depends_on().elements();
            let keep = tools.filter(|x| cycle.first().is_none_or(|f| **f != ***x)).map(|x| Value::from(&**x));
            edits.push(Edit::set(field.to_string(), Value::Array(keep.collect_vec())));
            finding = finding.because(field);
        }
        let words = match (uncached, cycle.is_some()) {
            (true, false) => "keep the last good response in each client, and use it during an outage",
            (true, true) => "keep the last good response in each client, and provide an independent recovery path",
            _ => "provide a recovery path that does not need the service",
        };
        finding.about(why.join("; ")).fix(if cycle.is_some() { 3 } else { 2 }, words, edits)
    });
}
