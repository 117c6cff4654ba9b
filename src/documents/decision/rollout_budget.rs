//! The error budget that a failed phase of a rollout uses.

use crate::collect::CollectVec;
use crate::formulas::slo::{detection_ms, outage_spend};
use crate::model::system::facts::{PhaseView, SloView};

/// The first alert of the standard set: 14.4 times the budget over an hour.
const FIRST_ALERT: (f64, f64) = (14.4, 3_600_000.0);

/// Burn rate and longer window of each alert; none where it is stated that there is none.
pub fn alerts(slo: &SloView<'_>) -> Vec<(f64, f64)> {
    let Some(pairs) = slo.stated().alert_pairs() else { return vec![FIRST_ALERT] };
    pairs.iter().filter_map(|p| Some((p.burn?, p.long?.get()))).collect_vec()
}

/// The error budget that a failed phase uses: every affected request fails until the first alert or the end of the bake
/// time, and then until the rollback.
pub struct PhaseCost {
    /// Share of the traffic that is affected.
    pub hit: f64,
    /// Time until the failure is detected, ms; `undo` is the rollback time.
    pub noticed: f64,
    pub undo: f64,
    /// Share of the error budget.
    pub spent: f64,
}

/// The time until an alert fires while a share of the requests fails, ms.
fn first_alert(slo: &SloView<'_>, share: f64) -> Option<f64> {
    let objective = slo.objective().value?.get();
    // A small share burns the budget too slowly for the fastest alert; a slower one then fires.
    let found = alerts(slo).into_iter().filter_map(|(burn, over)| detection_ms(objective, burn, over, share).ok()?);
    found.min_by(f64::total_cmp)
}

/// Share of the error budget that a phase can use; none without traffic or without a rollback time.
pub fn of_phase(p: &PhaseView<'_>, slo: &SloView<'_>) -> Option<PhaseCost> {
    let (objective, window) = (slo.objective().value?.get(), slo.window().value?.get());
    let hit = p.share().value.map(crate::model::brief::Fraction::get).filter(|x| *x > 0.0)?;
    let undo = p.rollback_time().value?.get();
    let alert = first_alert(slo, hit);
    let bake = p.bake().value.map(crate::model::brief::Span::get).filter(|bake| *bake > 0.0 || alert.is_none());
    let noticed = match (alert, bake) {
        (Some(a), Some(b)) => a.min(b),
        (a, b) => a.or(b)?,
    };
    let spent = outage_spend(objective, window, noticed + undo, hit).ok()?;
    Some(PhaseCost { hit, noticed, undo, spent })
}
