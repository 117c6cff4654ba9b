//! FLW-04: in a brief without invariants, concurrent requests end in a way that they never do one at a time.

use crate::evaluation::flows::{Excerpt, bounded};
use crate::evaluation::rules::prelude::*;

rule!("FLW-04" "concurrent-outcome" Warn Justified Data, "concurrent requests can end as no sequence of them does", topic Flows);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let Some(compared) = &bounded(w).comparison else { return };
    let mut flows = std::collections::HashSet::new();
    for way in compared.ways().iter().filter(|way| flows.insert(way.spot.field)) {
        let mut inputs = out.trace();
        inputs.wait_for(FieldRef { kind: "invariant", ..way.spot.field }.field("always"));
        out.report(rule, &[&way.spot.field.field("")], inputs, |f| {
            f.about(format!("only when runs overlap, {}", way.story.ending))
                .quoting(Excerpt { spot: way.spot, story: Some(way.story.clone()) })
                .condition("that outcome is wrong")
                .advise("state what must hold as an invariant")
                .at_price("the search then adds faults, and looks for a fix")
        });
    }
}
