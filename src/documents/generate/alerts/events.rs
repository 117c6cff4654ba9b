//! The series that count the good and bad events of an objective: standard metrics, or the user's queries.

use super::metrics::{self, Metrics};
use super::promql::{Matcher, Selector, WINDOW, query, series_labels};
use crate::collect::CollectVec;
use crate::documents::generate::entry::{server_of, workload_of};
use crate::documents::generate::syntax::{decimal, prometheus_duration};
use crate::documents::generate::{Output, Question};
use crate::model::brief::{MeasuredAt, Or, Sli, SloSeries, Span};
use crate::model::system::facts::SloView;
use crate::text::join;

pub(super) enum Events {
    /// Failed requests: each selector of `errors` narrows `total`.
    Errors { total: Selector, errors: Vec<Selector>, metrics: &'static Metrics, codes: Vec<u64> },
    /// Slow requests: those that the bucket `fast` does not count.
    Slow { total: Selector, fast: Selector, bound: Span },
    /// The user's queries.
    Queries { errors: String, total: String },
}

impl Events {
    /// The share of bad events in a window. Sums are divided, so instances weigh by their load; without events the
    /// result is empty instead of NaN.
    pub(super) fn ratio(&self, window_ms: f64) -> String {
        let window = prometheus_duration(window_ms);
        let rate = |selector: &Selector| format!("rate({selector}[{window}])");
        let (bad, total) = match self {
            Self::Errors { total, errors, .. } => {
                // A series that two selectors match counts once.
                let errors: Vec<String> = errors.iter().map(rate).collect_vec();
                (format!("(\n  sum(\n    {}\n  ) or vector(0)\n)", errors.join("\n    or ")), rate(total))
            }
            Self::Slow { total, fast, .. } => (format!("1 - sum({})", rate(fast)), rate(total)),
            Self::Queries { errors, total } => {
                (format!("(sum({}) or vector(0))", errors.replace(WINDOW, &window)), total.replace(WINDOW, &window))
            }
        };
        format!("{bad}\n/ (sum({total}) > 0)\n")
    }

    /// The series without which no alert can fire.
    pub(super) fn required(&self) -> String {
        match self {
            Self::Errors { total, .. } => total.to_string(),
            Self::Slow { fast, .. } => fast.to_string(),
            Self::Queries { total, .. } => format!("sum({})", total.replace(WINDOW, "5m")),
        }
    }

    /// The definition of a bad event.
    pub(super) fn in_words(&self) -> String {
        match self {
            Self::Errors { metrics, codes, .. } if codes.is_empty() => metrics.errors_in_words.to_owned(),
            Self::Errors { metrics, codes, .. } => {
                format!("{}; also status {}", metrics.errors_in_words, join(codes, "or"))
            }
            Self::Slow { bound, .. } => format!("a response after more than {bound}"),
            Self::Queries { .. } => "as counted by series.error_query".to_owned(),
        }
    }
}

pub(super) fn of(slo: &SloView<'_>, out: &mut Output) -> Option<Events> {
    let series = slo.stated().series().clone().unwrap_or_default();
    let sli = slo.sli().value?;
    if series.error_query.is_some() || series.total_query.is_some() || !matches!(sli, Sli::Availability | Sli::Latency)
    {
        return queries(slo, &series, out);
    }
    let names = slo.system().validation().stated().metrics().map(metrics::of);
    let question = "Which metrics count the requests: istio, linkerd, opentelemetry or spring? For other metrics, \
                    state series.error_query and series.total_query in each objective.";
    let metrics = out.need(names, Question::new("validation.metrics", question, r#""opentelemetry""#));
    let question = Question::new(slo.at.field("threshold"), "Up to which latency is a response good?", r#""250ms""#);
    let threshold = (sli == Sli::Latency).then(|| out.need(*slo.stated().threshold(), question));
    let metrics = metrics?;
    let matchers = matchers(slo, &series, metrics, out);
    if let Some(threshold) = threshold {
        let bound = bound(slo, &series, threshold?, metrics, out)?;
        return Some(slow(metrics, &matchers?, bound));
    }
    let total = Selector { metric: metrics.requests.to_owned(), matchers: matchers? };
    let mut errors: Vec<Selector> = metrics
        .errors
        .iter()
        .map(|(label, pattern, sample)| total.and(Matcher::like(label, pattern, sample)))
        .collect_vec();
    let codes = series.error_codes.unwrap_or_default();
    if let Some(first) = codes.first() {
        let pattern = codes.iter().map(u64::to_string).collect_vec().join("|");
        errors.push(total.and(Matcher::like(metrics.status, &pattern, &first.to_string())));
    }
    Some(Events::Errors { total, errors, metrics, codes })
}

fn queries(slo: &SloView<'_>, series: &SloSeries, out: &mut Output) -> Option<Events> {
    let mut read = |text: &Option<String>, field: &'static str, which: &str, metric: &str| {
        let question = format!("Which PromQL query gives the rate of {which} events of {}?", slo.id);
        let example = format!("'rate({metric}[{WINDOW}])'");
        out.parsed(text.as_deref(), query, Question::new(slo.at.field(field), question, example))
    };
    let errors = read(&series.error_query, "series.error_query", "bad", "jobs_failed_total");
    let total = read(&series.total_query, "series.total_query", "all", "jobs_total");
    let events = Events::Queries { errors: errors?, total: total? };
    out.note(format!("The unit tests of {} check its alerts, but not your two queries.", slo.id));
    Some(events)
}

/// The matchers for the requests of an objective.
fn matchers(slo: &SloView<'_>, series: &SloSeries, metrics: &Metrics, out: &mut Output) -> Option<Vec<Matcher>> {
    let only_at_server = match slo.stated().measured_at() {
        Some(Or::A(place)) => *place == MeasuredAt::Server,
        Some(Or::B(places)) => places == &[MeasuredAt::Server],
        None => false,
    };
    let at_caller = metrics.at_caller.as_ref().filter(|_| !only_at_server);
    let side = at_caller.unwrap_or(&metrics.at_server);
    let server = workload_of(slo).as_ref().and_then(server_of);
    let own = if let (None, Some(server)) = (&series.labels, &server) {
        let sharing = slo.system().workloads().filter(|w| server_of(w).is_some_and(|other| other.id == server.id));
        if sharing.count() > 1 {
            out.note(format!(
                "The rules of {} count all requests to {}, also those of other workloads. Narrow them with {}.",
                slo.id,
                server.id,
                slo.at.field("series.labels")
            ));
        }
        let (service, namespace) = ((side.service)(server.id), metrics.namespace[usize::from(at_caller.is_some())]);
        if !namespace.is_empty() {
            out.note(format!(
                "The rules of {} count {} in every namespace. If it runs in several, set {} = \"{}={},{namespace}=NAME\".",
                slo.id,
                server.id,
                slo.at.field("series.labels"),
                service.label,
                server.id
            ));
        }
        vec![service]
    } else {
        let question = format!("Which labels select the requests of {}?", slo.id);
        let example = format!("\"{}=shop\"", (side.service)("").label);
        let question = Question::new(slo.at.field("series.labels"), question, example);
        let reserved =
            |label: &str| label == "le" || label == metrics.status || metrics.errors.iter().any(|e| e.0 == label);
        let parse = |text: &str| {
            let labels = series_labels(text)?;
            match labels.iter().find(|(label, _)| reserved(label)) {
                Some((label, _)) => Err(format!("the rules need {label} to separate good from bad requests")),
                None => Ok(labels),
            }
        };
        let labels = out.parsed(series.labels.as_deref(), parse, question)?;
        labels.iter().map(|(label, value)| Matcher::equal(label, value)).collect_vec()
    };
    if at_caller.is_none() && slo.sli().value == Some(Sli::Availability) {
        out.note(format!(
            "{} is measured in the service itself. If all its instances are down, only the alert for missing metrics \
             fires, as a ticket.",
            slo.id
        ));
    }
    if at_caller.is_some() && !metrics.counts_outage && slo.sli().value == Some(Sli::Availability) {
        out.note(format!(
            "{} counts no request while no pod is ready. In such an outage of {}, only the alert for missing metrics \
             fires, as a ticket.",
            metrics.product, slo.id
        ));
    }
    let fixed = (side.fixed)().into_iter().filter(|matcher| own.iter().all(|stated| stated.label != matcher.label));
    Some(fixed.chain(own.iter().cloned()).collect_vec())
}

/// The bound of the bucket that counts good requests. A rule for a bound that does not exist would never fire.
fn bound(slo: &SloView<'_>, series: &SloSeries, threshold: Span, metrics: &Metrics, out: &mut Output) -> Option<Span> {
    let bound = series.bucket.unwrap_or(threshold);
    let standard = metrics.bounds_ms.iter().any(|ms| (ms - bound.get()).abs() < 1e-9);
    if metrics.bounds_ms.is_empty() {
        out.note(format!(
            "{} needs a bucket at {bound}: set management.metrics.distribution.slo.http.server.requests={}.",
            slo.id,
            prometheus_duration(bound.get())
        ));
    } else if !standard && series.bucket.is_some() {
        out.note(format!("{} needs a bucket at {bound}, which {} has only if you add it.", slo.id, metrics.product));
    } else if !standard {
        let below = metrics.bounds_ms.iter().rev().find(|ms| **ms < bound.get());
        let above = metrics.bounds_ms.iter().find(|ms| **ms > bound.get());
        let near: Vec<Span> = below.into_iter().chain(above).map(|ms| Span::natural(*ms)).collect_vec();
        let question = format!(
            "{} has no histogram bucket at {bound} by default. Which bound should the rules use: {}, or {bound} \
             after you have added it?",
            metrics.product,
            near.iter().map(Span::to_string).collect_vec().join(", ")
        );
        out.ask(Question::new(slo.at.field("series.bucket"), question, format!("\"{}\"", near.first()?)), None);
        return None;
    }
    if bound.get() != threshold.get() {
        let effect = if bound.get() < threshold.get() { "earlier" } else { "later" };
        out.note(format!("The rules of {} use {bound} instead of {threshold}, so they can alert {effect}.", slo.id));
    }
    Some(bound)
}

fn slow(metrics: &Metrics, matchers: &[Matcher], bound: Span) -> Events {
    let (histogram, unit_ms) = metrics.latency;
    let part = |suffix: &str| Selector { metric: format!("{histogram}_{suffix}"), matchers: matchers.to_vec() };
    let le = decimal(bound.get() / unit_ms);
    // Prometheus 3 stores the bound 1 as "1.0".
    let pattern = if le.contains('.') { le.clone() } else { format!("{le}(\\.0)?") };
    Events::Slow { total: part("count"), fast: part("bucket").and(Matcher::like("le", &pattern, &le)), bound }
}
