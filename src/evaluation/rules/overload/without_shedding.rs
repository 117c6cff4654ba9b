//! OVL-04: a critical service has no load shedding.

use crate::evaluation::rules::prelude::*;

rule!("OVL-04" "overload-undefined" Info Justified Overload, "a critical service has no load shedding", topic Protection);

/// Whether each service has a load shedding policy or a limiter, on itself or on a call to it.
fn guarded(w: &System<'_>) -> Vec<bool> {
    let mut guarded = vec![false; w.graph.services.len()];
    let mut mark = |on: &Id| {
        let service = w.stated().call().get(on).and_then(|c| c.to.as_ref()).map_or(on, |to| &to.id);
        if let Some(place) = w.graph.index.get(service) {
            guarded[*place] = true;
        }
    };
    for shed in w.stated().shed().values().filter(|x| x.kind.is_some_and(|kind| kind != ShedKind::None)) {
        shed.on.iter().for_each(|on| mark(&on.id));
    }
    for limit in w.stated().limiter().values().filter(|x| x.kind.is_some_and(|kind| kind != LimiterKind::None)) {
        limit.on.iter().for_each(|on| mark(&on.id));
    }
    guarded
}

/// Whether all callers shed load for a service. They can do so only if its capacity is known.
fn shielded(w: &System<'_>, s: &ServiceView<'_>, guarded: &[bool]) -> bool {
    let entry = w.graph.index.get(s.id).is_some_and(|place| w.graph.reach.iter().any(|r| r.entry == Some(*place)));
    let known = s.stated().capacity().is_some() || s.stated().util_peak().is_some();
    let mut callers =
        w.calls_to(s.id).filter_map(|c| w.graph.index.get(&c.stated().from().as_ref()?.id).copied()).peekable();
    known && !entry && callers.peek().is_some() && callers.all(|caller| guarded[caller])
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let guarded = guarded(w);
    for s in w.services() {
        let own = w.graph.index.get(s.id).is_some_and(|place| guarded[*place]);
        let is_exempt = s.is_external() || *s.stated().role() == Some(ServiceRole::Client) || s.only_consumes();
        if own || is_exempt || shielded(w, &s, &guarded) {
            continue;
        }
        let mut t = out.trace();
        let Some(tier @ (Tier::Tier0 | Tier::Tier1)) = t.mention(s.tier()) else { continue };
        out.report(rule, &[&s.at], t, |finding| {
            let tier = if s.tier().stated() { format!(" ({tier})") } else { String::new() };
            let finding = finding
                .says(phrase!("{}{tier} states no load shedding; without it, overload slows every request", s.id))
                .fields(["tier"]);
            if w.stated().shed().contains_key(s.id) {
                return finding.advise("choose a kind of load shedding, such as priority from 90% utilisation");
            }
            let path = format!("shed.{}", s.id);
            let order = Value::Array(["sheddable", "sheddable_plus"].map(Into::into).to_vec());
            let edits = vec![
                Edit::set(format!("{path}.on"), s.id.as_ref()),
                Edit::set(format!("{path}.kind"), "priority"),
                Edit::set(format!("{path}.threshold"), 0.9),
                Edit::set(format!("{path}.order"), order),
            ];
            finding.fix(1, "shed the lowest priority from 90% utilisation", edits)
        });
    }
}
