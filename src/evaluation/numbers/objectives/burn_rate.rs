//! D02: how fast an alert notices that an error budget burns.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::{alert_windows, slo};

number! {
    "D02" "burn-rate" "burn rate and alert threshold", compute;
    formula "budget share x window / long window; detection = threshold x (1 - SLO) x long window / error ratio";
    assumes "both windows are evaluated without delay; the error rate is constant from the start of the fault";
    Lower "SREWB";
    MOST = "most" "maximum burn rate" Neither "Burn rate when every request fails: 1 / (1 - objective).";
    ALERT_1 = "alert-1" "alert 1 burn threshold" Neither "This alert fires when the error budget burns at least this many times faster than planned.";
    DETECT_1 = "detect-1" "alert 1 detection time" Lower "Time until this alert fires when every request fails.";
    ALERT_2 = "alert-2" "alert 2 burn threshold" Neither "This alert fires when the error budget burns at least this many times faster than planned.";
    DETECT_2 = "detect-2" "alert 2 detection time" Lower "Time until this alert fires when every request fails.";
    ALERT_3 = "alert-3" "alert 3 burn threshold" Neither "This alert fires when the error budget burns at least this many times faster than planned.";
    DETECT_3 = "detect-3" "alert 3 detection time" Lower "Time until this alert fires when every request fails.";
    ALERT_4 = "alert-4" "alert 4 burn threshold" Neither "This alert fires when the error budget burns at least this many times faster than planned.";
    DETECT_4 = "detect-4" "alert 4 detection time" Lower "Time until this alert fires when every request fails.";
}

/// Burn threshold and detection time of up to four alerts.
const ALERTS: [(&Part, &Part); 4] =
    [(&ALERT_1, &DETECT_1), (&ALERT_2, &DETECT_2), (&ALERT_3, &DETECT_3), (&ALERT_4, &DETECT_4)];

fn compute(s: &SloView<'_>, out: &mut Figures) {
    let mut t = s.system().trace();
    let (Some(objective), Some(window)) = (t.num(s.objective()), t.num(s.window())) else { return };
    let workload = s.stated().workload().as_ref().and_then(|id| s.system().workload(id));
    // Only a stated rate is evidence of low traffic.
    let stated = workload.filter(|x| x.stated().rate_avg().is_some() || x.stated().rate_peak().is_some());
    let rate = stated.and_then(|x| x.rate_avg().value).map(crate::model::brief::units::Quantity::get);
    let most = slo::max_burn(objective);
    let amount = or_undefined(most.clone().map(Amount::Factor));
    out.push(&MOST, &s.at, amount, &t);
    for ((threshold, long), (alert, detect)) in alerts(s, window, &mut t).into_iter().zip(ALERTS) {
        let figure = out.push(alert, &s.at, Amount::Factor(threshold), &t);
        figure.tell(|| format!("over a {} window", show_ms(long)));
        if most.as_ref().is_ok_and(|m| threshold >= *m) {
            figure.say("never fires: a total outage burns the budget more slowly than this threshold");
        }
        if let Some(rate) = rate
            && let Ok(few) = slo::low_traffic(objective, window, long, rate, (rate * long / 1000.0).min(1.0))
            && few.burn >= threshold
        {
            let (requests, allowed) = (show_short(few.requests), show_short(few.allowed_errors));
            figure.tell(|| {
                format!(
                    "a single error triggers it: {requests} requests expected in the window, {allowed} errors allowed"
                )
            });
        }
        let amount = match slo::detection_ms(objective, threshold, long, 1.0) {
            Ok(Some(ms)) => Amount::Ms(ms),
            Ok(None) => Amount::Undefined("never: a total outage burns the budget more slowly".to_owned()),
            Err(why) => Amount::Undefined(why.to_string()),
        };
        out.push(detect, &s.at, amount, &t);
    }
}

/// Burn-rate threshold and long window of each alert: stated, else the usual four for the window.
fn alerts(s: &SloView<'_>, window: f64, t: &mut Provenance) -> Vec<(f64, f64)> {
    let at = s.at.field("alert_pairs");
    if let Some(stated) = s.stated().alert_pairs() {
        t.note(at, Origin::Stated, Shown::Count(stated.len() as u64));
        return stated
            .iter()
            .filter_map(|p| Some((p.burn?, p.long?.get())))
            .filter(|(b, l)| *b > 0.0 && *l > 0.0)
            .collect_vec();
    }
    let Ok(pairs) = alert_windows::fitting_pairs(window) else { return Vec::new() };
    match s.system().set_aside(&at) {
        Some(Origin::NotApplicable) => return Vec::new(),
        aside => t.note(at, aside.unwrap_or(Origin::Assumed), Shown::Count(pairs.len() as u64)),
    }
    pairs.iter().map(|p| (p.threshold, p.long_ms)).collect_vec()
}
