//! Prometheus recording rules and multi-window burn-rate alerts for each objective, with their promtool unit tests.

mod events;
mod metrics;
mod promql;
mod rules;
mod unit_tests;

use super::syntax::{budget, decimal, line, prometheus_duration, rounded, time};
use super::{Input, Kind, Output, Question};
use crate::formulas::alert_windows::fitting_pairs;
use crate::formulas::slo::{DAY_MS, detection_ms};
use crate::model::brief::{Fraction, Sli, SloAccounting, Span};
use crate::model::system::facts::SloView;
use crate::order::Order;
use crate::text::{agree, count, some_of};
use events::Events;

use crate::collect::CollectVec;

pub(super) const KIND: Kind = Kind {
    name: "alerts",
    title: "alert rules",
    about: "Prometheus burn-rate alerts for each objective, with promtool unit tests",
    topic: "metrics_alerts",
    command: "promtool test rules {dir}/*.test.yaml",
    write,
};

/// A window needs two samples, and Prometheus scrapes once a minute by default.
const SHORTEST_SAFE_WINDOW_MS: f64 = 120_000.0;

/// An objective with everything that its rules need.
struct Objective {
    id: &'static str,
    /// The name of the brief, which keeps the series of two briefs apart.
    brief: String,
    sli: Sli,
    target: Fraction,
    window: Span,
    threshold: Option<Span>,
    events: Events,
    /// The fastest first.
    pairs: Vec<Pair>,
    owner: Option<String>,
    runbook: Option<String>,
}

/// One alert: it fires while both windows burn the budget faster than `burn`.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Pair {
    burn: f64,
    long_ms: f64,
    short_ms: f64,
    /// The time until it fires when every event is bad.
    detection_ms: f64,
}

impl Pair {
    /// A burn rate of 1 or less leaves time until the end of the window, so it pages no one.
    fn severity(&self) -> &'static str {
        if self.long_ms < DAY_MS && self.burn > 1.0 { "page" } else { "ticket" }
    }
}

impl Objective {
    /// The share of events that may be bad.
    fn budget(&self) -> f64 {
        budget(self.target.get())
    }

    /// The windows of all pairs, each once, the shortest first.
    fn windows(&self) -> Vec<f64> {
        let mut all: Vec<f64> = self.pairs.iter().flat_map(|pair| [pair.short_ms, pair.long_ms]).collect_vec();
        all.order_by(f64::total_cmp);
        all.dedup();
        all
    }

    /// "99% within 2s over 30d".
    fn in_words(&self) -> String {
        let within = self.threshold.map(|threshold| format!(" within {threshold}")).unwrap_or_default();
        format!("{}%{within} over {}", decimal(self.target.get() * 100.0), self.window)
    }
}

fn write(input: &Input<'_>, out: &mut Output) {
    let system = input.system;
    if system.slos().next().is_none() {
        let example = r#"{ sli = "availability", objective = "99.9%" }"#;
        return out.ask(Question::new("slo.availability", "Which objective should the alerts protect?", example), None);
    }
    for slo in system.slos() {
        let Some(objective) = objective(&slo, input.name, out) else { continue };
        let (name, first) = (format!("{}.rules.yaml", objective.id), objective.pairs[0]);
        let about = format!(
            "{}; if all requests fail, it {} after {}",
            count(objective.pairs.len(), "burn-rate alert"),
            if first.severity() == "page" { "pages" } else { "opens a ticket" },
            time(first.detection_ms)
        );
        let (cases, tests) = unit_tests::file(&objective, &name);
        out.file(name, about, rules::file(&objective));
        out.file(format!("{}.test.yaml", objective.id), count(cases, "unit test"), tests);
    }
    let others = system.alerts().filter(|alert| alert.metric().stated()).map(|alert| alert.id).collect_vec();
    if !others.is_empty() && !out.files.is_empty() {
        out.note(format!(
            "Not included: the {} {}. Only burn-rate alerts are generated.",
            agree(others.len(), "alert", "alerts"),
            some_of(&others, 5)
        ));
    }
}

fn objective(slo: &SloView<'_>, brief: &str, out: &mut Output) -> Option<Objective> {
    let (id, sli, window) = (slo.id.text(), slo.sli().value?, slo.window().value?);
    let question = format!("Which share of events must be good for {id}?");
    let target = out.need(*slo.stated().objective(), Question::new(slo.at.field("objective"), question, r#""99.9%""#));
    let events = events::of(slo, out);
    let target = target?;
    let pairs = pairs(slo, target.get(), window.get(), out)?;
    let events = events?;
    if slo.accounting().value == Some(SloAccounting::TimeBased) {
        out.note(format!("{id} counts time periods, but its rules count events."));
    }
    // An alert of the brief that names the objective and no metric describes its burn-rate alerts.
    let described =
        slo.system().alerts().filter(|a| !a.metric().stated() && a.slo().value.is_some_and(|of| *of == *id));
    Some(Objective {
        id,
        brief: brief.to_owned(),
        sli,
        target,
        window,
        threshold: slo.stated().threshold().filter(|_| sli != Sli::Availability),
        events,
        pairs,
        owner: slo.system().head().owner().value.as_deref().map(line).filter(|owner| !owner.is_empty()),
        runbook: described.filter_map(|alert| alert.runbook().value).map(|text| line(&text)).find(|t| !t.is_empty()),
    })
}

/// The stated pairs, else the usual ones for the window; `None` if no pair can fire.
fn pairs(slo: &SloView<'_>, target: f64, window_ms: f64, out: &mut Output) -> Option<Vec<Pair>> {
    let (id, at) = (slo.id, slo.at.field("alert_pairs"));
    let question = || {
        let example = r#"[{ burn = 6, long = "6h", short = "30min" }]"#;
        Question::new(at, format!("At which burn rates and over which windows should {id} alert?"), example)
    };
    let wanted: Option<Vec<(f64, f64, f64)>> = match slo.stated().alert_pairs() {
        Some(stated) if stated.is_empty() => {
            out.note(format!("{id} has no rules, because {at} is empty."));
            return None;
        }
        Some(stated) => stated
            .iter()
            .map(|pair| {
                let long = pair.long?.get();
                Some((pair.burn.filter(|burn| *burn > 0.0)?, long, pair.short.map_or(long / 12.0, Span::get)))
            })
            .collect(),
        None => fitting_pairs(window_ms)
            .ok()
            .map(|all| all.iter().map(|p| (p.threshold, p.long_ms, p.short_ms)).collect_vec()),
    };
    let Some(wanted) = wanted else {
        out.ask(question(), Some("each pair needs a burn rate above 0 and a long window".to_owned()));
        return None;
    };
    let mut all: Vec<Pair> = Vec::new();
    let whole_seconds = |ms: f64| (ms / 1000.0).round().max(1.0) * 1000.0;
    for (burn, long_ms, short_ms) in wanted {
        let (burn, long_ms, short_ms) = (rounded(burn), whole_seconds(long_ms), whole_seconds(short_ms));
        let detection = detection_ms(target, burn, long_ms.max(short_ms), 1.0).ok().flatten();
        let Some(detection_ms) = detection.filter(|_| rounded(burn * budget(target)) < 1.0) else {
            out.note(format!(
                "{id} has no alert at burn rate {}: even a full outage reaches only {}.",
                decimal(burn),
                crate::text::number::show_short(1.0 / budget(target))
            ));
            continue;
        };
        let pair = Pair { burn, long_ms: long_ms.max(short_ms), short_ms: short_ms.min(long_ms), detection_ms };
        if !all.contains(&pair) {
            all.push(pair);
        }
    }
    all.order_by(|a, b| a.detection_ms.total_cmp(&b.detection_ms));
    let Some(shortest) = all.iter().map(|pair| pair.short_ms).min_by(f64::total_cmp) else {
        out.ask(question(), Some("none of the alerts can fire".to_owned()));
        return None;
    };
    if shortest < SHORTEST_SAFE_WINDOW_MS {
        out.note(format!(
            "{id} has a window of {}, which needs a scrape interval of at most {}.",
            prometheus_duration(shortest),
            prometheus_duration(shortest / 4.0)
        ));
    }
    Some(all)
}
