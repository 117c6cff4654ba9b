//! D23: the utilisation above which retries alone can sustain an overload.

use super::path::{PathInputs, Paths};
use crate::evaluation::numbers::prelude::*;
use crate::formulas::retry::stable_below;
use crate::model::system::resolved::entity;

number! {
    "D23" "metastable-threshold" "metastable threshold", compute;
    formula "vulnerable if utilisation x amplification > 1; threshold 1 / amplification";
    assumes "under overload every request fails and is retried; useful capacity does not drop";
    Upper "METAHOT, METAOSDI";
    THRESHOLD = "threshold" "metastable threshold" Higher "Utilisation above which retries alone can sustain an overload after its cause is gone.";
    STORM = "storm" "retry-storm load" Lower "Load relative to capacity while every request fails and is retried; above 1x the service does not recover without load shedding.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let Some(paths) = Paths::new(w) else { return };
    let mut inputs = PathInputs::new(w, true);
    for (v, id) in w.graph.services.iter().enumerate() {
        let path = paths.to(v);
        let Some((loads, _)) = w.graph.amplified(v).filter(|_| path.last.is_some()) else { continue };
        let mut t = inputs.to(v, &paths, &paths.calls(w, v));
        let factor = loads.budgeted[v] / loads.base[v];
        let threshold = or_undefined(stable_below(factor).map(Amount::Share));
        let at = entity("service", id);
        let f = out.push(&THRESHOLD, &at, threshold, &t);
        f.say("above this utilisation, retries alone can sustain an overload");
        let Some(busy) = w.service_at(v).map(|s| s.load()) else { continue };
        if let Some((rho, _)) = busy.utilisation {
            t.extend(&busy.inputs);
            let f = out.push(&STORM, &at, Amount::Factor(rho * factor), &t);
            f.say("relative to capacity");
            // Default attempts or a default utilisation would miss it in nearly every brief.
            let stated = !busy.inputs.any_assumed() && w.graph.budgeted_at(id).is_some_and(|factor| factor > 1.0);
            f.aim(stated.then_some(Amount::Factor(1.0)));
        }
    }
}
