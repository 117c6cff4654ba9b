//! An upper bound on the error budget that a failed phase or experiment uses, from its share of the traffic and the
//! time until the rollback.

use super::Source;
use crate::documents::decision::{PhaseCost, alerts, of_phase};
use crate::documents::export::block::{Block, Table};
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::numbers::figure::show_ms;
use crate::formulas::slo::outage_spend;
use crate::model::brief::{ExperimentEnv, Sli};
use crate::model::system::System;
use crate::model::system::facts::SloView;
use crate::text::number::{percent, show_short};

/// An experiment that causes an outage is assumed to be aborted after five minutes.
const ABORT_MS: f64 = 300_000.0;

/// Adds a table for each availability objective; nothing where no phase and no experiment is planned.
pub fn steps(s: &Source<'_>, block: &mut Block) {
    let w = s.system;
    let available = |o: &SloView<'_>| o.sli().value == Some(Sli::Availability);
    for slo in w.slos().filter(available) {
        let (Some(objective), Some(window)) = (slo.objective().value, slo.window().value) else { continue };
        let (objective, window) = (objective.get(), window.get());
        let mut table = Table::new(&["Step", "Traffic affected", "Duration", "Budget used"])
            .caption(format!("Worst-case budget use of a failed step, {}:", code(&slo.at.to_string())));
        let first = alerts(&slo).into_iter().max_by(|a, b| a.0.total_cmp(&b.0));
        phases(w, &slo, &mut table);
        experiments(w, objective, window, &mut table);
        if !table.rows.is_empty() {
            block.table(&table);
            let alert = first.map_or_else(String::new, |(burn, over)| {
                format!("first alert at burn rate {} over {}, or ", show_short(burn), show_ms(over))
            });
            block.text(format!(
                "Assumes that every affected request fails until the problem is detected ({alert}the end of the bake \
                  time) and rolled back. Experiments are aborted after 5 min.",
            ));
        }
    }
}

fn phases(w: &System<'_>, slo: &SloView<'_>, table: &mut Table) {
    for p in w.phases() {
        let Some(hit) = p.share().value.map(crate::model::brief::Fraction::get).filter(|x| *x > 0.0) else { continue };
        if p.rollback_time().value.is_none() {
            let none = "**not stated**: no rollback time".to_owned();
            table.row(vec![code(&p.at.to_string()), percent(hit), none, String::new()]);
            continue;
        }
        let Some(PhaseCost { hit, noticed, undo, spent }) = of_phase(&p, slo) else { continue };
        let assumed = p.share().origin.assumed() || p.rollback_time().origin.assumed();
        let tilde = if assumed { "~" } else { "" };
        table.row(vec![
            code(&p.at.to_string()),
            format!("{tilde}{}", percent(hit)),
            format!("{tilde}{} to detect + {} to roll back", markdown(&show_ms(noticed)), markdown(&show_ms(undo))),
            format!("{tilde}{}", percent(spent)),
        ]);
    }
}

fn experiments(w: &System<'_>, objective: f64, window: f64, table: &mut Table) {
    for e in w.experiments() {
        let name = code(&e.at.to_string());
        match e.env().value {
            Some(ExperimentEnv::Production) => {}
            _ => continue,
        }
        let most = e.duration().value.map_or(ABORT_MS, |d| d.get().min(ABORT_MS));
        let Ok(spent) = outage_spend(objective, window, most, 1.0) else { continue };
        let hits = e.blast_radius().value.map_or_else(|| "~everything".to_owned(), |b| markdown(&b));
        table.row(vec![name, hits, markdown(&show_ms(most)), percent(spent)]);
    }
}
