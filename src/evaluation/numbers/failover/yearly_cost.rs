//! D03: the time without a leader in a year, and its share of the error budget.

use super::takeover::takeover;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::failover::{YEAR_MS, yearly_cost_of};
use crate::formulas::slo;

number! {
    "D03" "failover-cost" "failover cost", compute;
    formula "leader failures per year x failover time + planned moves x handover; share = that / error budget per year";
    assumes "every request that needs the leader fails during a failover; failovers do not overlap";
    Upper "RAFT";
    YEAR = "year" "failover downtime per year" Lower "Time per year in which the dataset has no leader: unplanned failovers and planned leader moves.";
    SHARE = "share" "failover budget share" Lower "Share of the yearly error budget that failovers consume.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let w = d.system();
    let mut t = w.trace();
    let found = match takeover(w, d, &mut t) {
        Some(Ok(found)) => found,
        Some(Err(why)) => {
            out.push(&YEAR, &d.at, Amount::Undefined(why), &t);
            return;
        }
        None => return,
    };
    let Some(planned) = t.num(d.replication().failover_planned()) else { return };
    let handover = d.replication().failover_handover(Span::base(found.mean));
    let Some(handover) = (if planned > 0.0 { t.num(handover) } else { Some(0.0) }) else { return };
    let mut per_second = 0.0;
    let name = d.at.to_string();
    for f in w.failures() {
        let kills = matches!(*f.stated().mode(), Some(FailureMode::NodeLoss | FailureMode::ZoneLoss));
        let here = f.stated().scope().as_ref().is_none_or(|s| s.iter().any(|x| **x == *name));
        if kills && here {
            per_second += t.num(f.rate()).unwrap_or(0.0);
        }
    }
    // Rates are stored per second; a year has 31,536,000 seconds.
    let (losses, planned) = (per_second * YEAR_MS / 1000.0, planned * YEAR_MS / 1000.0);
    let slo = d.workloads().find_map(|x| x.slos().find(|s| *s.stated().sli() == Some(Sli::Availability)));
    let objective = slo.as_ref().and_then(|s| t.num(s.objective()));
    let moves = [(losses, found.mean), (planned, handover)];
    let priced = yearly_cost_of(&moves, 1.0, objective.unwrap_or(0.0));
    let amount = or_undefined(priced.clone().map(|c| Amount::Ms(c.cost_ms)));
    let f = out.push(&YEAR, &d.at, amount, &t);
    if planned > 0.0 {
        f.tell(|| format!("{} planned leader moves of {}", show_short(planned), show_ms(handover)));
    }
    if losses > 0.0 {
        let word = if (losses - 1.0).abs() < 1e-9 { "loss" } else { "losses" };
        f.tell(|| format!("{} {word} of {}", show_short(losses), show_ms(found.mean)));
    }
    if let Some(o) = objective {
        f.aim(slo::budget_ms(o, YEAR_MS).ok().map(Amount::Ms));
        if let Ok(c) = &priced
            && let Some(share) = c.budget_share
        {
            out.push(&SHARE, &d.at, Amount::Share(share), &t);
        }
    }
}
