//! A Chaos Mesh workflow for each tolerated failure, limited to one stated namespace.

mod faults;
mod parts;
mod workflow;

use super::entry::{server_of, workload_of};
use super::syntax::{decimal, json_string, line};
use super::{Input, Kind, Output, Question};
use crate::evaluation::numbers::show_ms;
use crate::evaluation::rules::required::tests_of;
use crate::model::brief::record::Defaults;
use crate::model::brief::{Experiment, FailureMode, Sli, Span, Stance};
use crate::model::system::System;
use crate::model::system::facts::{ExperimentView, FailureView};
use crate::text::join;
use parts::{Cluster, Part};

use crate::collect::CollectVec;

pub(super) const KIND: Kind = Kind {
    name: "chaos",
    title: "chaos experiments",
    about: "A Chaos Mesh workflow for each tolerated failure, in one stated namespace",
    topic: "test_plan",
    command: "kubectl apply -f {file}",
    write,
};

/// The health URL may fail this long before an experiment aborts, unless the RTO of its target is longer.
const TOLERANCE_MS: f64 = 30_000.0;

/// One failure, with the experiment of the brief that tests it.
struct Case<'a> {
    failure: FailureView<'a>,
    mode: FailureMode,
    experiment: Option<ExperimentView<'a>>,
}

impl Case<'_> {
    fn text(&self, field: fn(&ExperimentView<'_>) -> Option<String>) -> Option<String> {
        self.experiment.as_ref().and_then(field).map(|text| line(&text)).filter(|text| !text.is_empty())
    }

    /// Whether the experiment is one of these entries of the catalogue.
    fn is(&self, entries: &[&str]) -> bool {
        self.text(|e| e.catalogue().value).is_some_and(|entry| entries.contains(&entry.to_uppercase().as_str()))
    }

    fn name(&self) -> &'static str {
        self.experiment.as_ref().map_or(self.failure.id, |experiment| experiment.id).text()
    }
}

fn write(input: &Input<'_>, out: &mut Output) {
    let system = input.system;
    let tolerated =
        |f: &FailureView<'_>| matches!(f.stance().value, Some(Stance::TolerateTransparent | Stance::TolerateDegraded));
    let failures: Vec<FailureView<'_>> = system.failures().filter(tolerated).collect_vec();
    let settings = system.validation().stated().chaos().clone().unwrap_or_default();
    let question = "In which Kubernetes namespace may the experiments run?";
    let namespace = out.parsed(
        settings.namespace.as_deref(),
        parts::namespace,
        Question::new("validation.chaos.namespace", question, r#""shop-staging""#),
    );
    let question =
        "Which URL in the cluster answers with 2xx while users are served? An experiment aborts when it fails.";
    let health_url = out.parsed(
        settings.health_url.as_deref(),
        url,
        Question::new("validation.chaos.health_url", question, r#""http://shop.shop-staging.svc/health""#),
    );
    if failures.is_empty() {
        let example = r#"{ mode = "node_loss", stance = "tolerate_transparent" }"#;
        out.ask(Question::new("failure.node", "Which failures must the system tolerate?", example), None);
    }
    // The faults are planned even without a namespace, so that one run names all missing inputs.
    let cluster = Cluster { system, settings: &settings, namespace: namespace.as_deref().unwrap_or_default() };
    let place = namespace.as_deref().zip(health_url.as_deref());
    for failure in failures {
        let question =
            Question::new(failure.at.field("mode"), format!("What fails in {}?", failure.id), r#""node_loss""#);
        let Some(mode) = out.need(failure.mode().value, question) else { continue };
        if let Some(reason) = faults::unsupported(mode) {
            out.note(format!("{} has no workflow: {reason}.", failure.at));
            continue;
        }
        let tests =
            |e: &ExperimentView<'_>| e.stated().failure().iter().flat_map(tests_of).any(|id| id == **failure.id);
        let experiments = system.experiments().filter(tests).map(Some).collect_vec();
        for experiment in if experiments.is_empty() { vec![None] } else { experiments } {
            let case = Case { failure: failure.clone(), mode, experiment };
            let groups = parts::targets(&case, out);
            for parts in &groups {
                let several = parts.first().filter(|_| groups.len() > 1);
                let stem = several.map_or(case.name().to_owned(), |part| format!("{}-{}", case.name(), part.id()));
                plan(input, &cluster, place, (&case, parts), &stem, out);
            }
        }
    }
}

/// Writes one workflow. `place` holds the namespace and the health URL.
fn plan(
    input: &Input<'_>,
    cluster: &Cluster<'_>,
    place: Option<(&str, &str)>,
    (case, parts): (&Case<'_>, &[Part<'_>]),
    stem: &str,
    out: &mut Output,
) -> Option<()> {
    let fault = faults::of(cluster, case, parts, out)?;
    let stated = case.experiment.as_ref().map(ExperimentView::duration);
    let duration_ms = stated.as_ref().and_then(|known| known.value).or(*Defaults::<Experiment>::duration())?.get();
    if let Some(stated) = stated.filter(|_| duration_ms < 1000.0) {
        let question = Question::new(stated.at, "How long should the fault last?", r#""10min""#);
        out.ask(question, Some("it is shorter than a second".to_owned()));
        return None;
    }
    let (namespace, health_url) = place?;
    let rto = parts.iter().filter_map(Part::rto).map(Span::get).fold(TOLERANCE_MS, f64::max);
    // An abort must still be possible before the fault ends by itself.
    let check = workflow::Check::new(health_url, rto.min(duration_ms / 2.0));
    if let Some(tool) = case.text(|e| e.tool().value).filter(|tool| !tool.to_lowercase().contains("mesh")) {
        out.note(format!(
            "{} names the tool {tool}. Check that its Chaos Mesh fault tests the same hypothesis.",
            case.name()
        ));
    }
    if case.text(|e| e.abort_when().value).is_some() {
        out.note("A workflow aborts by itself only when the health URL fails. A person must watch for abort_when.");
    }
    let texts = [
        ("failure", Some(format!("{} ({})", case.failure.id, case.mode.in_prose()))),
        ("hypothesis", Some(case.text(|e| e.hypothesis().value).unwrap_or_else(|| hypothesis(case)))),
        ("steady-state", case.text(|e| e.steady_state().value).or_else(|| objectives(input.system))),
        ("fault", Some(format!("{}, for {}", fault.in_words, show_ms(duration_ms)))),
        ("expect", Some(fault.observation.clone())),
        ("abort", Some(check.in_words())),
        ("abort-by-hand", case.text(|e| e.abort_when().value)),
        ("environment", case.experiment.as_ref().and_then(|e| *e.stated().env()).map(|env| env.word().to_owned())),
    ];
    let stem = out.unused(stem, "yaml");
    let texts: Vec<(&str, String)> = texts.into_iter().filter_map(|(key, text)| Some((key, text?))).collect_vec();
    let workflow = workflow::Workflow { brief: input.name, stem: &stem, namespace, duration_ms, check, texts };
    out.file(format!("{stem}.yaml"), fault.in_words.clone(), workflow.file(&fault.chaos));
    Some(())
}

/// The stance of the brief as a hypothesis.
fn hypothesis(case: &Case<'_>) -> String {
    if case.failure.stance().value == Some(Stance::TolerateTransparent) {
        "users notice nothing: the steady state holds throughout".to_owned()
    } else {
        "users are still served, possibly in a degraded mode, and the steady state returns after the fault".to_owned()
    }
}

/// The stated objectives for requests as a steady state.
fn objectives(system: &System<'_>) -> Option<String> {
    let told = system.slos().filter_map(|slo| {
        let share = decimal(slo.stated().objective().as_ref()?.get() * 100.0);
        let to = workload_of(&slo).as_ref().and_then(server_of).map(|s| format!(" to {}", s.id)).unwrap_or_default();
        match slo.sli().value? {
            Sli::Availability => Some(format!("{share}% of the requests{to} succeed")),
            Sli::Latency => {
                Some(format!("{share}% of the requests{to} take at most {}", slo.stated().threshold().as_ref()?))
            }
            _ => None,
        }
    });
    Some(join(told, "and")).filter(|text| !text.is_empty())
}

fn url(text: &str) -> Result<String, String> {
    let host = text.strip_prefix("http://").or_else(|| text.strip_prefix("https://"));
    if host.is_some_and(|host| host.starts_with(|c: char| c != '/')) && text.chars().all(|c| c.is_ascii_graphic()) {
        Ok(text.to_owned())
    } else {
        Err(format!("{} is not an http or https URL", json_string(text)))
    }
}
