//! SLO-07: an objective has no burn-rate alert, or one that can never fire.

use super::alert_pairs::{fitting, value};
use crate::evaluation::rules::prelude::*;
use crate::formulas::alert_windows::Severity;

rule!("SLO-07" "alert-cannot-fire" Warn Acknowledged Review, "an objective has no working burn-rate alert", topic Objectives);

fn check(rule: &'static Rule, s: &SloView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let at = s.at.field("alert_pairs");
    let (Some(objective), Some(window)) = (t.num(s.objective()), t.num(s.window())) else { return };
    let pairs = s.stated().alert_pairs().as_deref().unwrap_or_default();
    let never = pairs.iter().filter_map(|p| p.burn).find(|burn| burn * (1.0 - objective) >= 1.0 - 1e-9);
    if never.is_none() && !pairs.is_empty()
        || pairs.is_empty() && s.system().set_aside(&at) == Some(Origin::NotApplicable)
    {
        return;
    }
    out.report(rule, &[&s.at], t, |finding| {
        let text = match never {
            None => phrase!("{} has no burn-rate alert, so its error budget can run out unnoticed", s.id),
            Some(burn) => phrase!(
                "{}: the alert for a burn rate of {} cannot fire; the highest possible rate is {}",
                s.id,
                show_short(burn),
                show_short(1.0 / (1.0 - objective))
            ),
        };
        let mut finding = finding.says(text).because(at).fields(["objective"]);
        let fitting = fitting(objective, window);
        if !fitting.is_empty() {
            finding = finding.fix(
                1,
                "use the standard alerts, scaled to the SLO window",
                vec![Edit::set(at.to_string(), value(&fitting))],
            );
        }
        if fitting.iter().any(|p| p.severity == Severity::Page) {
            return finding;
        }
        finding.advise("alert on the error rate: half of all requests fail for 5 minutes")
    });
}
