//! LIF-04: the liveness probe fails when a dependency does.

use super::outage::longer_than;
use super::seconds;
use crate::evaluation::rules::prelude::*;

rule!("LIF-04" "liveness-needs-dependency" Error Justified Outage, "the outage of a dependency restarts all instances", topic Lifecycle);

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(probe) = s.stated().liveness() else { return };
    // A service often has the name of its dataset.
    let other = |name: &&str| *name != s.id.text() || s.system().dataset(name).is_some();
    let names: Vec<&str> = probe.depends_on.elements().map(|name| name.id.text()).filter(other).collect_vec();
    let Some(first) = names.first() else { return };
    let mut t = out.trace();
    t.take(s.liveness_depends_on());
    let after = probe.after.and_then(|_| t.num(s.liveness_after()));
    let outage = names.iter().find_map(|name| Some((*name, longer_than(after.unwrap_or(0.0), s, name)?)));
    if let Some((_, outage)) = &outage {
        t.extend(&outage.trace);
    }
    let startup = s.stated().startup().and_then(|_| t.mention(s.startup()));
    let severity = if outage.is_some() { Severity::Error } else { Severity::Warn };
    out.report_at(severity, rule, &[&s.at], t, |finding| {
        let name = outage.as_ref().map_or(*first, |(name, _)| *name);
        let when = after.map_or_else(String::new, |ms| format!(" after {}", seconds(ms)));
        let mut text = phrase!("the liveness probe needs {name}, whose outage restarts all instances{when}");
        if let Some((_, outage)) = outage.as_ref().filter(|(_, outage)| outage.ms.is_finite()) {
            text = phrase!("{text}. {} takes up to {}", outage.what, seconds(outage.ms));
            if let Some(startup) = startup {
                text = phrase!("{text}, and the startup {} more", seconds(startup.get()));
            }
        }
        let edit = Edit::set(s.at.field("liveness.depends_on").to_string(), Value::Array(Vec::new()));
        finding.about(text).fields(["liveness.depends_on", "liveness.after"]).fix(
            1,
            "let the liveness probe check only the process, and check dependencies in the readiness probe",
            vec![edit],
        )
    });
}
