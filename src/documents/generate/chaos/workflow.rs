//! The workflow around a fault: a health check before, during and after it, each of which aborts the workflow.

use serde_json::{Map, Value, json};

use crate::collect::CollectVec;
use crate::documents::export::hash;
use crate::documents::generate::syntax::{go_duration, yaml};
use crate::evaluation::numbers::show_ms;

/// A status check keeps 100 results, and counts failures only among them.
const MOST_FAILURES: f64 = 60.0;
/// The time in which the system must be healthy again after the fault.
const RECOVERY_MS: f64 = 300_000.0;
/// The successes in a row that count as healthy.
const SUCCESSES: u64 = 3;
const INTERVAL_S: u64 = 5;

/// The check that aborts a workflow.
pub(super) struct Check<'a> {
    url: &'a str,
    interval_s: u64,
    failures: u64,
}

impl<'a> Check<'a> {
    /// A check that tolerates failures for this time.
    pub(super) fn new(url: &'a str, tolerance_ms: f64) -> Self {
        let seconds = (tolerance_ms / 1000.0).max(1.0);
        let interval = (seconds / MOST_FAILURES).ceil().max((INTERVAL_S as f64).min(seconds.floor()));
        Self { url, interval_s: interval as u64, failures: (seconds / interval).ceil() as u64 }
    }

    pub(super) fn in_words(&self) -> String {
        format!("when {} fails for {}", self.url, show_ms((self.interval_s * self.failures) as f64 * 1000.0))
    }

    fn template(&self, name: &str, mode: &str, interval_s: u64, failures: u64) -> Value {
        json!({
            "name": name,
            "templateType": "StatusCheck",
            "abortWithStatusCheck": true,
            "statusCheck": {
                "mode": mode,
                "type": "HTTP",
                "intervalSeconds": interval_s,
                "timeoutSeconds": interval_s.min(INTERVAL_S),
                "failureThreshold": failures,
                "http": { "url": self.url, "method": "GET", "criteria": { "statusCode": "200-299" } },
            },
        })
    }

    /// Waits for successes in a row. The limit is the check's own duration, because a deadline would not abort.
    fn until_healthy(&self, name: &str, limit_ms: f64) -> Value {
        let failures = (limit_ms / 1000.0) as u64 / INTERVAL_S;
        let mut template = self.template(name, "Synchronous", INTERVAL_S, failures);
        template["statusCheck"]["successThreshold"] = SUCCESSES.into();
        template["statusCheck"]["duration"] = go_duration(limit_ms).into();
        template
    }
}

pub(super) struct Workflow<'a> {
    pub brief: &'a str,
    /// The name of its file without the extension.
    pub stem: &'a str,
    pub namespace: &'a str,
    pub duration_ms: f64,
    pub check: Check<'a>,
    /// The annotations, such as the hypothesis.
    pub texts: Vec<(&'a str, String)>,
}

impl Workflow<'_> {
    pub(super) fn file(&self, chaos: &[(&'static str, Value)]) -> String {
        let deadline = go_duration(self.duration_ms);
        let names: Vec<String> = (1..=chaos.len()).map(|i| format!("fault-{i}")).collect_vec();
        let mut watch = self.check.template("watch", "Continuous", self.check.interval_s, self.check.failures);
        watch["deadline"] = deadline.as_str().into();
        let children: Vec<&str> = names.iter().map(String::as_str).chain(["watch"]).collect_vec();
        let mut templates = vec![
            json!({ "name": "experiment", "templateType": "Serial", "children": ["healthy-before", "inject", "healthy-after"] }),
            self.check.until_healthy("healthy-before", 60_000.0),
            json!({ "name": "inject", "templateType": "Parallel", "deadline": deadline, "children": children }),
        ];
        // Chaos Mesh rejects a duration inside a workflow; the deadline of the template ends the fault.
        templates.extend(names.iter().zip(chaos).map(|(name, (kind, spec))| {
            let key = format!("{}Chaos", kind.trim_end_matches("Chaos").to_lowercase());
            json!({ "name": name, "templateType": kind, "deadline": deadline, key: spec })
        }));
        templates.extend([watch, self.check.until_healthy("healthy-after", RECOVERY_MS)]);

        let (name, namespace, stem) = (self.name(), self.namespace, self.stem);
        let annotations: Map<String, Value> =
            self.texts.iter().map(|(key, text)| (format!("dsbench/{key}"), text.as_str().into())).collect();
        let header = [
            "Applying this file starts the experiment. Send load while it runs, and apply one experiment at a time."
                .to_owned(),
            format!(" start: kubectl apply -f {stem}.yaml"),
            format!(
                " abort: kubectl -n {namespace} annotate workflows.chaos-mesh.org {name} workflow.chaos-mesh.org/abort=true"
            ),
            format!(" remove, also before another run: kubectl delete -f {stem}.yaml"),
        ];
        let workflow = json!({
            "apiVersion": "chaos-mesh.org/v1alpha1",
            "kind": "Workflow",
            "metadata": { "name": name, "namespace": namespace, "annotations": annotations },
            "spec": { "entry": "experiment", "templates": templates },
        });
        yaml(&header, &workflow)
    }

    /// Chaos Mesh copies the name into a label, which holds 63 ASCII characters. A hash keeps shortened names apart.
    fn name(&self) -> String {
        let whole = format!("{}-{}", self.brief, self.stem);
        if whole.is_ascii() && whole.len() <= 63 && !whole.ends_with('-') {
            return whole;
        }
        let start: String = self.stem.chars().take(54).collect();
        format!("{}-{}", start.trim_end_matches('-'), &hash(&whole)[..8])
    }
}
