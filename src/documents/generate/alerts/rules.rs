//! The rule file of an objective. The recorded series have the names that Sloth uses.

use serde_json::{Map, Value, json};

use super::promql::{Matcher, Selector};
use super::{Objective, Pair};
use crate::collect::CollectVec;
use crate::documents::generate::syntax::{Labels, decimal, prometheus_duration, time, yaml};
use crate::formulas::slo::DAY_MS;
use crate::text::number::show_short;

/// Prometheus finds a series for five minutes after its last sample; the alert for missing metrics waits as long again.
pub(super) const ABSENT_MS: f64 = 300_000.0;

/// An alert as Alertmanager receives it.
pub(super) struct Alert {
    pub name: String,
    pub labels: Labels,
    pub annotations: Labels,
}

pub(super) fn file(o: &Objective) -> String {
    let record = |name: &str, expr: String, more: Labels| json!({ "record": name, "expr": expr, "labels": object(&[identity(o), more].concat(), str::to_owned) });
    let threshold = o.threshold.map(|threshold| label("threshold", threshold.to_string()));
    let kind: Labels = [label("sli", o.sli.word())].into_iter().chain(threshold).collect_vec();
    let mut rules = vec![
        record("slo:objective:ratio", format!("vector({})", decimal(o.target.get())), kind),
        record("slo:time_period:days", format!("vector({})", decimal(o.window.get() / DAY_MS)), Labels::new()),
    ];
    rules.extend(o.windows().into_iter().map(|ms| record(&ratio(o, ms).metric, o.events.ratio(ms), Labels::new())));
    for pair in &o.pairs {
        let above = |ms: f64| format!("{} > ({} * {})", ratio(o, ms), decimal(pair.burn), decimal(o.budget()));
        rules.push(rule(
            &burn_alert(o, pair),
            &format!("{}\nand\n{}\n", above(pair.long_ms), above(pair.short_ms)),
            None,
        ));
    }
    rules.push(rule(&absent_alert(o), &format!("absent(count({}))", o.events.required()), Some(ABSENT_MS)));

    let mut header = vec![
        format!("Objective {}: {}. Bad event: {}.", o.id, o.in_words(), o.events.in_words()),
        "When every event is bad, the alerts fire after these times, plus the scrape and evaluation intervals:"
            .to_owned(),
    ];
    header.extend(o.pairs.iter().map(|pair| {
        let (long, short) = (prometheus_duration(pair.long_ms), prometheus_duration(pair.short_ms));
        let (severity, burn) = (pair.severity(), decimal(pair.burn));
        format!(" {}: {severity} at burn rate {burn} over {long} and {short}", time(pair.detection_ms))
    }));
    // One group, so that an alert reads the ratios of the same evaluation.
    yaml(&header, &json!({ "groups": [{ "name": format!("{}-{}", o.brief, o.id), "rules": rules }] }))
}

/// The recorded share of bad events in a window.
pub(super) fn ratio(o: &Objective, window_ms: f64) -> Selector {
    Selector {
        metric: format!("slo:sli_error:ratio_rate{}", prometheus_duration(window_ms)),
        matchers: identity(o).iter().map(|(name, value)| Matcher::equal(name, value)).collect_vec(),
    }
}

/// All pairs share one name, so that Alertmanager groups them into one notification.
pub(super) fn burn_alert(o: &Objective, pair: &Pair) -> Alert {
    let (long, short) = (prometheus_duration(pair.long_ms), prometheus_duration(pair.short_ms));
    let summary = format!("{} uses its error budget at a burn rate above {}", o.id, decimal(pair.burn));
    let description = format!(
        "More than {}% of the events were bad over the last {long} and {short}. The objective is {}. At this rate, a \
         full error budget lasts at most {}.",
        show_short(pair.burn * o.budget() * 100.0),
        o.in_words(),
        time(o.window.get() / pair.burn)
    );
    let mut alert = alert(o, "ErrorBudgetBurn", pair.severity(), summary, description);
    alert.labels.extend(pair_labels(pair));
    alert
}

/// The labels that distinguish the alerts of one objective.
pub(super) fn pair_labels(pair: &Pair) -> Labels {
    vec![
        label("burn_rate", decimal(pair.burn)),
        label("long_window", prometheus_duration(pair.long_ms)),
        label("short_window", prometheus_duration(pair.short_ms)),
    ]
}

pub(super) fn absent_alert(o: &Objective) -> Alert {
    let description = "Its burn-rate alerts cannot fire. Check that the service runs and is scraped, and that the \
                       metric names, labels and bucket bounds of the rules exist.";
    alert(o, "MetricsMissing", "ticket", format!("{} has no metrics", o.id), description.to_owned())
}

fn alert(o: &Objective, suffix: &str, severity: &str, summary: String, description: String) -> Alert {
    let capital = |word: &str| word.get(..1).unwrap_or_default().to_uppercase() + word.get(1..).unwrap_or_default();
    let prefix = if o.id.starts_with(|c: char| c.is_ascii_digit()) { "Slo" } else { "" };
    let name = format!("{prefix}{}{suffix}", o.id.split('-').map(capital).collect::<String>());
    let mut labels = vec![label("severity", severity)];
    labels.extend(identity(o));
    labels.extend(o.owner.iter().map(|owner| label("owner", owner)));
    let mut annotations = vec![label("summary", summary), label("description", description)];
    annotations.extend(o.runbook.iter().map(|runbook| {
        let is_url = runbook.starts_with("https://") || runbook.starts_with("http://");
        label(if is_url { "runbook_url" } else { "runbook" }, runbook)
    }));
    Alert { name, labels, annotations }
}

fn rule(alert: &Alert, expr: &str, hold_ms: Option<f64>) -> Value {
    // Labels and annotations of alerts are Go templates.
    let literal = |text: &str| text.replace("{{", r#"{{ "{{" }}"#);
    let mut rule = json!({ "alert": alert.name, "expr": expr });
    if let Some(ms) = hold_ms {
        rule["for"] = prometheus_duration(ms).into();
    }
    rule["labels"] = object(&alert.labels, literal);
    rule["annotations"] = object(&alert.annotations, literal);
    rule
}

pub(super) fn object(labels: &Labels, value: impl Fn(&str) -> String) -> Value {
    labels.iter().map(|(name, text)| (name.clone(), Value::from(value(text)))).collect::<Map<_, _>>().into()
}

fn identity(o: &Objective) -> Labels {
    vec![label("brief", &o.brief), label("slo", o.id)]
}

fn label(name: &str, value: impl Into<String>) -> (String, String) {
    (name.to_owned(), value.into())
}
