//! The promtool unit tests of an objective. promtool accepts a misspelt alert that is expected to be quiet, so every
//! alert has a case in which it fires.

use serde_json::{Value, json};

use super::events::Events;
use super::promql::{Matcher, Selector};
use super::rules::{ABSENT_MS, Alert, absent_alert, burn_alert, object, pair_labels, ratio};
use super::{Objective, Pair};
use crate::collect::CollectVec;
use crate::documents::generate::syntax::{decimal, prometheus_duration, time, yaml};

/// The events between two samples.
const EVENTS: f64 = 6000.0;
/// The evaluations that a case may spend on waiting; promtool needs about a second for a thousand.
const EVALUATIONS: f64 = 200.0;
/// An alert must be quiet this share before its detection time, and fire this share after it.
const MARGIN: f64 = 0.02;

/// A number of samples, each with these good and bad events.
#[derive(Clone, Copy)]
struct Stretch {
    samples: u64,
    good: f64,
    bad: f64,
}

struct Tests<'a> {
    o: &'a Objective,
    /// The time between samples and between evaluations.
    step_ms: f64,
}

/// The number of cases and the text of the file.
pub(super) fn file(o: &Objective, rule_file: &str) -> (usize, String) {
    let tests = Tests { o, step_ms: step_ms(&o.pairs) };
    let mut cases: Vec<Value> = o.pairs.iter().map(|pair| tests.outage(pair)).collect_vec();
    cases.extend([tests.notifications(), tests.healthy()]);
    cases.extend(tests.idle());
    cases.push(tests.absent());
    let history = match o.events {
        Events::Queries { .. } => "The cases supply the recorded ratios, so they check the alerts but not the queries.",
        _ => "In an outage case, the first increase represents all good requests that the long window still holds.",
    };
    let header = [format!("Unit tests of {rule_file}. {history}"), format!(" promtool test rules {}.test.yaml", o.id)];
    let file = json!({ "rule_files": [rule_file], "evaluation_interval": tests.time(1), "tests": cases });
    (cases.len(), yaml(&header, &file))
}

/// A round interval that resolves the fastest alert, reaches the slowest soon, and fits four times into each window.
fn step_ms(pairs: &[Pair]) -> f64 {
    let times = || pairs.iter().map(|pair| pair.detection_ms);
    let wanted = (times().fold(f64::INFINITY, f64::min) / 5.0).max(times().fold(0.0, f64::max) / EVALUATIONS);
    let round = [60_000.0, 30_000.0, 10_000.0, 5000.0].into_iter().find(|ms| *ms <= wanted).unwrap_or(1000.0);
    pairs.iter().map(|pair| pair.short_ms / 4.0).fold(round, f64::min)
}

impl Tests<'_> {
    fn time(&self, samples: u64) -> String {
        prometheus_duration(samples as f64 * self.step_ms)
    }

    /// The whole samples in a time.
    fn samples(&self, ms: f64) -> u64 {
        (ms / self.step_ms) as u64
    }

    fn case(&self, name: &str, series: &[Value], key: &str, checks: &[Value]) -> Value {
        json!({ "name": name, "interval": self.time(1), "input_series": series, key: checks })
    }

    /// The alert is quiet just before its detection time, fires just after it, and ends with its short window.
    fn outage(&self, pair: &Pair) -> Value {
        let before = self.samples(pair.detection_ms * (1.0 - MARGIN));
        let after = self.samples(pair.detection_ms * (1.0 + MARGIN)) + 1;
        let mut alerts = Selector { metric: "ALERTS".to_owned(), matchers: vec![Matcher::equal("slo", self.o.id)] };
        alerts.matchers.extend(pair_labels(pair).iter().map(|(name, value)| Matcher::equal(name, value)));
        let check = |samples: u64, firing: u8| self.count(&alerts.to_string(), 1 + samples, firing);
        let mut checks = vec![check(before, 0), check(after, 1)];
        let mut name = format!("burn rate {} fires {} into a full outage", decimal(pair.burn), time(pair.detection_ms));
        let healed = Some(self.samples(pair.short_ms) + 2)
            .filter(|samples| *samples as f64 <= EVALUATIONS && !matches!(self.o.events, Events::Queries { .. }));
        if let Some(healed) = healed {
            let end = 2 * after + healed;
            checks.push(check(end, 0));
            // The long window must still hold the outage, which proves that the short one has ended the alert.
            if (end + 1) as f64 * self.step_ms < pair.long_ms {
                let (long, limit) = (ratio(self.o, pair.long_ms), decimal(pair.burn * self.o.budget()));
                checks.push(self.count(&format!("{long} > {limit}"), end + 1, 1));
            }
            name += &format!(" and ends within {} after it", time(pair.short_ms));
        }
        self.case(&name, &self.outage_series(pair, 2 * after, healed.unwrap_or(0)), "promql_expr_test", &checks)
    }

    /// Expects a number of series from an expression.
    fn count(&self, expr: &str, samples: u64, series: u8) -> Value {
        json!({
            "expr": format!("count({expr}) or vector(0)"),
            "eval_time": self.time(samples),
            "exp_samples": [{ "labels": "{}", "value": series }],
        })
    }

    /// The labels and texts of all alerts.
    fn notifications(&self) -> Value {
        let samples = self.o.pairs.iter().map(|pair| self.samples(pair.detection_ms)).max().unwrap_or(0) + 2;
        let series = self.steady(samples, EVENTS, 1.0);
        let alerts: Vec<Alert> = self.o.pairs.iter().map(|pair| burn_alert(self.o, pair)).collect_vec();
        let check = self.firing(samples, &alerts[0].name, &alerts);
        self.case("a long outage fires every alert", &series, "alert_rule_test", &[check])
    }

    fn healthy(&self) -> Value {
        let burn = self.o.pairs.iter().map(|pair| pair.burn).fold(1.0, f64::min) * 0.9;
        let name = format!("burn rate {} fires no alert", decimal(burn));
        self.quiet(&name, EVENTS, burn * self.o.budget())
    }

    /// Without traffic the user's queries record no ratio, as in the case of missing metrics.
    fn idle(&self) -> Option<Value> {
        (!matches!(self.o.events, Events::Queries { .. })).then(|| self.quiet("no traffic fires no alert", 0.0, 0.0))
    }

    fn quiet(&self, name: &str, events: f64, share: f64) -> Value {
        let samples = self.samples(ABSENT_MS) + 2;
        let mut checks = vec![self.firing(samples, &burn_alert(self.o, &self.o.pairs[0]).name, &[])];
        if !matches!(self.o.events, Events::Queries { .. }) {
            checks.push(self.firing(samples, &absent_alert(self.o).name, &[]));
        }
        self.case(name, &self.steady(samples, events, share), "alert_rule_test", &checks)
    }

    fn absent(&self) -> Value {
        let (samples, alert) = (self.samples(ABSENT_MS) + 2, absent_alert(self.o));
        let checks = [
            self.firing(samples, &burn_alert(self.o, &self.o.pairs[0]).name, &[]),
            self.firing(samples, &alert.name, std::slice::from_ref(&alert)),
        ];
        self.case("missing metrics open a ticket", &[], "alert_rule_test", &checks)
    }

    fn firing(&self, samples: u64, name: &str, alerts: &[Alert]) -> Value {
        let expected = |alert: &Alert| {
            json!({
                "exp_labels": object(&alert.labels, str::to_owned),
                "exp_annotations": object(&alert.annotations, str::to_owned),
            })
        };
        let alerts: Vec<Value> = alerts.iter().map(expected).collect_vec();
        json!({ "eval_time": self.time(samples), "alertname": name, "exp_alerts": alerts })
    }

    /// A constant share of bad events.
    fn steady(&self, samples: u64, events: f64, share: f64) -> Vec<Value> {
        match self.o.events {
            Events::Queries { .. } => self.ratios(|_| format!("{}+0x{samples}", decimal(share))),
            _ => self.counters(&[Stretch { samples, good: events * (1.0 - share), bad: events * share }]),
        }
    }

    /// One sample of history, `down` samples of bad events, and `healed` samples of good ones.
    fn outage_series(&self, pair: &Pair, down: u64, healed: u64) -> Vec<Value> {
        if let Events::Queries { .. } = self.o.events {
            return self.ratios(|window_ms| format!("0 0+{}x{down}", decimal(self.step_ms / window_ms)));
        }
        let history = (EVENTS * (pair.long_ms - pair.detection_ms) / self.step_ms).round();
        self.counters(&[
            Stretch { samples: 1, good: history, bad: 0.0 },
            Stretch { samples: down, good: 0.0, bad: EVENTS },
            Stretch { samples: healed, good: EVENTS, bad: 0.0 },
        ])
    }

    fn ratios(&self, values: impl Fn(f64) -> String) -> Vec<Value> {
        let series = |ms: f64| json!({ "series": ratio(self.o, ms).sample(&[]), "values": values(ms) });
        self.o.windows().into_iter().map(series).collect_vec()
    }

    /// The counters of the standard metrics. The bad events are spread over all kinds of error, so each must count.
    fn counters(&self, stretches: &[Stretch]) -> Vec<Value> {
        let series = |name: String, increase: &dyn Fn(&Stretch) -> f64| {
            let (mut values, mut sum) = (String::from("0"), 0.0);
            for stretch in stretches.iter().filter(|stretch| stretch.samples > 0) {
                let step = crate::documents::generate::syntax::rounded(increase(stretch));
                values += &match stretch.samples {
                    1 => format!(" {}", sum + step),
                    samples => format!(" {}+{step}x{}", sum + step, samples - 1),
                };
                sum += step * stretch.samples as f64;
            }
            json!({ "series": name, "values": values })
        };
        match &self.o.events {
            Events::Errors { total, errors, metrics, .. } => {
                let failing =
                    errors.iter().map(|e| series(e.sample(metrics.success), &|s| s.bad / errors.len() as f64));
                [series(total.sample(metrics.success), &|s| s.good)].into_iter().chain(failing).collect_vec()
            }
            Events::Slow { total, fast, .. } => {
                vec![series(total.sample(&[]), &|s| s.good + s.bad), series(fast.sample(&[]), &|s| s.good)]
            }
            Events::Queries { .. } => Vec::new(),
        }
    }
}
