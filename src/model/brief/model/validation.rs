//! The fields of tracing, experiments, model checks, load tests, metrics, alerts: declarations only.

use super::prelude::*;
use crate::words;

words! {
    /// The library or mesh whose metrics count requests.
    MetricNames { Istio = "istio", Linkerd = "linkerd", OpenTelemetry = "opentelemetry", Spring = "spring" }
}

record! {
    /// Part of the chaos settings: where a service or a dataset runs.
    ChaosTarget {
        /// The service or dataset.
        of: Ref<ToEntity> = O effect Recorded;
        /// Labels of its pods, written app=orders,tier=data.
        labels: String = O range (1.0, 400.0) effect Recorded;
        /// Label that only the pod of the leader has, written role=leader.
        leader: String = O range (1.0, 400.0) effect Recorded;
        /// Host name or address, if it runs outside the cluster.
        host: String = O range (1.0, 253.0) effect Recorded;
    }
}

record! {
    /// Part of the validation: where chaos experiments run.
    ChaosSettings {
        /// Kubernetes namespace to which every experiment is limited.
        namespace: String = O range (1.0, 63.0) effect Recorded;
        /// URL that answers with 2xx while users are served; an experiment aborts when it fails.
        health_url: String = O range (1.0, 400.0) effect Recorded;
        /// Pod label whose value is the id of a service or dataset, such as app.
        pod_label: String = O range (1.0, 317.0) effect Recorded;
        /// Services and datasets that this label does not select.
        targets: Vec<ChaosTarget> = O;
    }
}

record! {
    /// Tracing of the whole system.
    Validation {
        /// Header that propagates trace context.
        propagation: ValidationPropagation = D unstated "none" default r#""none""# suggest "w3c";
        /// Header or field with the correlation id.
        correlation_id: String = H range (1.0, 80.0) unstated "none" suggest "traceparent";
        /// Share of traces that are kept (head sampling).
        sample_head: Fraction = D range (0.0, 1.0) unstated "1%" default r#""1%""# suggest "1%" effect Recorded;
        /// Whether traces with errors are always kept.
        sample_tail_on_error: bool = D unstated "true" default "true" suggest "true" effect Recorded;
        /// Whether queues and retries are linked to traces.
        span_links_async: bool = D unstated "false" default "false" suggest "true";
        /// Whether traces record the attempt number.
        attempt_number_recorded: bool = D unstated "false" default "false" suggest "true";
        /// Whether traces record hedged calls.
        hedge_recorded: bool = D unstated "false" default "false" suggest "true";
        /// Library or mesh whose metric names the generated alert rules use.
        metrics: MetricNames = O since 3 effect Recorded;
        /// Where generated chaos experiments run.
        chaos: ChaosSettings = O since 3;
    }
}

record! {
    /// A fault-injection experiment.
    Experiment {
        /// Tested failure modes.
        failure: Or<Ref<ToFailure>, Vec<Ref<ToFailure>>> = H when "one per tolerated mode";
        /// Its entry in the catalogue of experiments, such as E04.
        catalogue: String = O suggest "as its entry in the catalogue of experiments";
        /// The injected fault.
        inject: String = H range (1.0, 200.0) suggest "as its entry in the catalogue of experiments" effect Recorded;
        /// Target of the fault.
        target: Ref<ToAnything> = D effect Recorded;
        /// Magnitude of the fault.
        magnitude: String = O range (1.0, 80.0) effect Recorded;
        /// How long the fault lasts.
        duration: Span = D range (0.0, f64::INFINITY) unstated "10min" default r#""10min""# suggest "10min" effect Recorded;
        /// Metric and range that define the steady state.
        steady_state: String = H range (1.0, 200.0) remark "CHA-02 fires without it" suggest "as its entry in the catalogue of experiments";
        /// Behaviour that the experiment should confirm.
        hypothesis: String = H range (1.0, 200.0) suggest "as its entry in the catalogue of experiments" effect Recorded;
        /// Condition for aborting the experiment.
        abort_when: String = H range (1.0, 200.0) remark "CHA-02 fires without it" suggest "burn > 14.4 over 5 min";
        /// Largest part of the system that the experiment can affect.
        blast_radius: String = D range (1.0, 200.0) unstated "everything" effect Recorded;
        /// The environment in which it runs.
        env: ExperimentEnv = D unstated "staging" default r#""staging""# suggest "staging first" effect Recorded;
        /// Tool that injects the fault.
        tool: String = O range (1.0, 80.0) suggest "as its entry in the catalogue of experiments" effect Recorded;
        /// Date of the last run.
        last_run: Date = O unstated "never";
    }
}

record! {
    /// Part of a model_check: scope.
    CheckScope {
        /// Number of replicas in the model.
        replicas: u64 = D range (1.0, 7.0);
        /// Number of operations in the model.
        operations: u64 = D range (1.0, 10.0) default "4";
        /// Number of faults in the model.
        faults: u64 = D range (0.0, 4.0) default "1";
    }
}

record! {
    /// A claim to verify with a bounded model.
    ModelCheck {
        /// The dataset whose design is checked.
        dataset: Ref<ToDataset> = O;
        /// The lock that is checked, in place of a dataset.
        lock: Ref<ToLock> = O;
        /// Property that must always hold.
        property: Property = O unstated "all that the brief claims";
        /// Bounds of the model.
        scope: CheckScope = O unstated "replicas as in the brief, to 5" remark "operations 4, faults 1";
    }
}

record! {
    /// A load test.
    LoadTest {
        /// Workload that the test simulates.
        workload: Ref<ToWorkload> = D effect Recorded;
        /// Load profile over time.
        shape: LoadTestShape = D suggest "step" effect Recorded;
        /// Load relative to the peak rate.
        rate_multiple: f64 = D range (0.0, 1000000.0) was (0.0, 1000.0) unstated "2" default "2" suggest "2" effect Recorded;
        /// How long it runs.
        duration: Span = D range (0.0, f64::INFINITY) unstated "30min" default r#""30min""# suggest "30min" effect Recorded;
        /// Whether the test checks recovery from overload.
        metastability_probe: bool = D unstated "false" remark "CHA-04 fires without it" default "false" suggest "true (Metastable Failures in the Wild)";
        /// Date of the last run.
        last_run: Date = O unstated "never" effect Recorded;
    }
}

record! {
    /// A metric.
    Metric {
        /// How it is computed.
        expr: String = H range (1.0, 400.0) suggest "as its entry in the list of metrics" effect Recorded;
        /// Unit in which the metric is counted.
        unit: String = D range (1.0, 20.0) effect Recorded;
        /// Its entry in the list of metrics.
        catalogue: String = D suggest "as its entry in the list of metrics";
        /// Entity that is measured.
        on: Ref<ToEntity> = D;
        /// Failure modes that it detects.
        detects: Vec<Ref<ToFailure>> = H when "one per tolerated mode" unstated "none";
    }
}

record! {
    /// An alert.
    Alert {
        /// Metric that triggers it.
        metric: Ref<ToMetric> = D;
        /// Objective that it protects.
        slo: Ref<ToSlo> = H suggest "one per SLO";
        /// Threshold with its unit.
        threshold: String = H range (1.0, 80.0) suggest "as its entry in the list of metrics" effect Recorded;
        /// Time for which the condition must hold before the alert fires.
        r#for: Span = D range (0.0, f64::INFINITY) unstated "0s" default r#""0s""# suggest "5min";
        /// Whether the alert pages someone or creates a ticket.
        severity: AlertSeverity = D unstated "ticket" default r#""ticket""# suggest "as its entry in the list of metrics" effect Recorded;
        /// Runbook for the person on call.
        runbook: String = H when "if page" range (1.0, 200.0) effect Recorded;
    }
}
