//! SLO-12: the burn rates of alerts do not match the window of their objective.

use super::alert_pairs::{fitting, rounded, value};
use crate::evaluation::rules::prelude::*;
use crate::formulas::slo::threshold;

rule!("SLO-12" "burn-rate-of-another-window" Warn Acknowledged Operations, "the burn rates do not match the SLO window", topic Objectives);

/// Relative difference up to which two shares are equal: burn rates are rounded, and some tools use 14 instead of 14.4.
const ROUNDED: f64 = 0.2;

/// An alert that does not match its window.
struct Mismatch {
    /// Place in `alert_pairs`.
    place: usize,
    burn: f64,
    long: Span,
    /// The stated share of the error budget.
    budget: Option<f64>,
    /// Whether the alert spends another share than stated.
    differs: bool,
    /// The burn rate that spends the whole budget within `long`; `None` if `long` exceeds the window.
    whole: Option<f64>,
}

impl Mismatch {
    fn new(place: usize, pair: &AlertPair, window: Span) -> Option<Self> {
        let (burn, long) = (pair.burn?, pair.long?);
        let whole = threshold(1.0, window.get(), long.get()).ok();
        let budget = pair.budget.map(Fraction::get);
        let differs = whole.zip(budget).is_some_and(|(whole, b)| (burn / whole / b - 1.0).abs() > ROUNDED);
        (whole.is_none() || differs || burn < 1.0).then_some(Self { place, burn, long, budget, differs, whole })
    }

    /// The burn rate that spends the stated share. Below 1, the budget outlasts the window.
    fn right(&self) -> Option<f64> {
        Some(self.budget? * self.whole?).filter(|right| *right >= 1.0)
    }

    /// The share that the alert spends, if it can be stated instead.
    fn spent(&self) -> Option<f64> {
        Some(self.burn / self.whole?).filter(|spent| *spent <= 1.0 && self.burn >= 1.0)
    }

    fn text(&self, window: Span) -> String {
        let Self { burn, long, .. } = self;
        match (self.whole, self.budget.filter(|_| self.differs)) {
            (None, _) => format!("an alert covers {long}, longer than the SLO window of {window}"),
            (Some(whole), Some(budget)) => {
                let right = self
                    .right()
                    .map_or_else(String::new, |r| format!("; for {} it is {}", percent(budget), show_short(r)));
                let spent = percent(burn / whole);
                format!(
                    "a burn rate of {burn} for {long} uses {spent} of the {window} budget, not {}{right}",
                    percent(budget)
                )
            }
            _ => format!("at a burn rate of {burn}, the error budget outlasts the SLO window of {window}"),
        }
    }
}

fn check(rule: &'static Rule, s: &SloView<'_>, out: &mut Out<'_>) {
    let (Some(window), Some(pairs)) = (*s.stated().window(), s.stated().alert_pairs()) else { return };
    let wrong = pairs.iter().enumerate().filter_map(|(place, pair)| Mismatch::new(place, pair, window)).collect_vec();
    let Some(first) = wrong.first() else { return };
    let mut t = out.trace();
    t.take(s.window());
    out.report(rule, &[&s.at], t, |finding| {
        let at = s.at.field("alert_pairs");
        let finding = finding.about(first.text(window)).because(at).fields(["window"]);
        let burn = |m: &Mismatch| Some(Edit::set(format!("{at}[{}].burn", m.place), rounded(m.right()?)));
        let budget = |m: &Mismatch| Some(Edit::set(format!("{at}[{}].budget", m.place), percent(m.spent()?)));
        if let Some(burns) = wrong.iter().map(burn).collect() {
            let finding = finding.fix(0, "use the burn rates for this window", burns);
            return match wrong.iter().map(budget).collect() {
                Some(budgets) => finding.fix(0, "state the shares that these burn rates use", budgets),
                None => finding,
            };
        }
        let pairs = s.objective().value.map_or_else(Vec::new, |o| fitting(o.get(), window.get()));
        if pairs.is_empty() {
            return finding;
        }
        let edits = vec![Edit::set(at.to_string(), value(&pairs))];
        finding.fix(1, "use the standard alerts, scaled to the SLO window", edits)
    });
}
