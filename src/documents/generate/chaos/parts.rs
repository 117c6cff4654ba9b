//! The services and datasets that a fault hits, and the selectors of their pods.

use serde_json::{Map, Value, json};

use super::Case;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::generate::entry::{is_client, server_of};
use crate::documents::generate::syntax::{Labels, json_string, labels};
use crate::documents::generate::{Output, Question};
use crate::model::brief::{ChaosSettings, ChaosTarget, FailureMode, Id, Span};
use crate::model::system::facts::{DatasetView, ExperimentView, ServiceView};
use crate::model::system::{FieldRef, System};

#[derive(Clone)]
pub(super) enum Part<'a> {
    Service(ServiceView<'a>),
    Dataset(DatasetView<'a>),
}

impl<'a> Part<'a> {
    pub(super) fn at(&self) -> FieldRef {
        match self {
            Self::Service(service) => service.at,
            Self::Dataset(dataset) => dataset.at,
        }
    }

    pub(super) fn id(&self) -> &'static str {
        match self {
            Self::Service(service) => service.id.text(),
            Self::Dataset(dataset) => dataset.id.text(),
        }
    }

    /// "orders", or "the dataset orders".
    pub(super) fn name(&self) -> String {
        match self {
            Self::Service(service) => service.id.to_string(),
            Self::Dataset(dataset) => format!("the dataset {}", dataset.id),
        }
    }

    pub(super) fn rto(&self) -> Option<Span> {
        let Self::Dataset(dataset) = self else { return None };
        dataset.stated().rto().as_ref()?.value().copied()
    }

    /// Whether it has no pods: another company runs it, it is a client, or its host is stated.
    pub(super) fn is_outside(&self) -> bool {
        let (system, outside) = match self {
            Self::Service(s) => {
                (s.system(), s.is_external() || is_client(s) || s.owner().value.as_deref() == Some("external"))
            }
            Self::Dataset(d) => (d.system(), d.is_managed()),
        };
        let stated = system.validation().stated().chaos().as_ref().and_then(|settings| target(settings, self));
        stated.map_or(outside, |(_, target)| target.labels.is_none() && (outside || target.host.is_some()))
    }

    /// The services in the cluster that send requests to it.
    pub(super) fn callers(&self) -> Vec<Part<'a>> {
        let uses = |caller: &ServiceView<'a>| match self {
            Self::Service(s) => {
                s.system().calls_to(s.id).any(|call| call.from().value.is_some_and(|from| from.id == *caller.id))
            }
            Self::Dataset(d) => caller.datasets().value.elements().any(|used| used.id == *d.id),
        };
        let system = match self {
            Self::Service(service) => service.system(),
            Self::Dataset(dataset) => dataset.system(),
        };
        system.services().filter(uses).map(Part::Service).filter(|part| !part.is_outside()).collect_vec()
    }

    /// Its zones, the one of a preferred leader first.
    pub(super) fn zones(&self) -> Vec<Id> {
        match self {
            Self::Service(s) => s.system().zones_of(&s.placement().value.unwrap_or_default()),
            Self::Dataset(d) => {
                let replication = d.replication();
                let names = replication
                    .leader_home()
                    .value
                    .into_iter()
                    .chain(replication.placement().value.unwrap_or_default());
                d.system().zones_of(&names.collect_vec())
            }
        }
    }
}

/// The parts that a case hits, as one list for each workflow. Only the loss of a place hits several parts at once.
pub(super) fn targets<'a>(case: &Case<'a>, out: &mut Output) -> Vec<Vec<Part<'a>>> {
    let system = case.failure.system();
    let place = matches!(case.mode, FailureMode::ZoneLoss | FailureMode::RegionLoss);
    let dependency = matches!(case.mode, FailureMode::DepDown | FailureMode::DepSlow);
    let scope = case.failure.scope().value.unwrap_or_default();
    let scope: Vec<Part<'a>> = scope.iter().flat_map(|name| named(system, name)).collect_vec();
    let mut parts = match case.experiment.as_ref().map(ExperimentView::target).filter(|known| known.value.is_some()) {
        Some(known) => {
            let text = known.value.as_deref().unwrap_or_default();
            let mut parts = named(system, text);
            if parts.is_empty() && scope.is_empty() && !place {
                let question =
                    Question::new(known.at, "Which service or dataset does the fault hit?", r#""service.shop""#);
                out.ask(question, Some(format!("{} names no service or dataset", json_string(text))));
                return Vec::new();
            }
            // A service and a dataset can share an id. The scope decides; else a dependency is the service.
            let scoped = |part: &Part<'_>| scope.iter().any(|named| named.at() == part.at());
            if parts.iter().any(scoped) {
                parts.retain(scoped);
            } else if parts.len() > 1 && !place {
                parts.remove(usize::from(dependency));
            }
            parts
        }
        None => Vec::new(),
    };
    if parts.is_empty() {
        parts = scope;
    }
    if place {
        let all = system.services().map(Part::Service).chain(system.datasets().map(Part::Dataset));
        return vec![if parts.is_empty() { all.collect_vec() } else { parts }];
    }
    if parts.is_empty() {
        let question = format!("Which service or dataset does {} hit?", case.failure.id);
        let question = Question::new(case.failure.at.field("scope"), question, r#"["service.shop"]"#);
        parts.extend(out.need(usual(system, case.mode).filter(|_| !dependency), question));
    }
    parts.into_iter().map(|part| vec![part]).collect_vec()
}

/// The parts that `service.ID`, `dataset.ID` or a bare id names, the service first.
fn named<'a>(system: &'a System<'a>, name: &str) -> Vec<Part<'a>> {
    let service = system.service(name.strip_prefix("service.").unwrap_or(name)).map(Part::Service);
    let dataset = system.dataset(name.strip_prefix("dataset.").unwrap_or(name)).map(Part::Dataset);
    service.into_iter().chain(dataset).collect_vec()
}

/// The target of a failure that can hit anything: the first replicated dataset, else the first server of a workload.
fn usual<'a>(system: &'a System<'a>, mode: FailureMode) -> Option<Part<'a>> {
    let replicated = |d: &DatasetView<'_>| d.replication().scheme().stated() && d.replication().n().value > Some(1);
    let data = system.datasets().filter(replicated).filter(|_| mode != FailureMode::DnsFail).map(Part::Dataset);
    let servers = system.workloads().filter_map(|workload| server_of(&workload)).chain(system.services());
    data.chain(servers.map(Part::Service)).find(|part| !part.is_outside())
}

/// The row of `validation.chaos.targets` for a part, with its position.
fn target<'s>(settings: &'s ChaosSettings, part: &Part<'_>) -> Option<(usize, &'s ChaosTarget)> {
    settings.targets.elements().enumerate().find(|(_, t)| t.of.as_ref().is_some_and(|of| part.at().reads(of)))
}

/// The cluster in which the experiments run.
pub(super) struct Cluster<'a> {
    pub system: &'a System<'a>,
    pub settings: &'a ChaosSettings,
    pub namespace: &'a str,
}

impl Cluster<'_> {
    /// The selector of all pods of a part.
    pub(super) fn pods(&self, part: &Part<'_>, out: &mut Output) -> Option<Value> {
        let stated = target(self.settings, part).and_then(|(_, target)| target.labels.as_deref());
        // The common label cannot separate a dataset from the service of the same id.
        let ambiguous = matches!(part, Part::Dataset(d) if self.system.service(d.id).is_some());
        let labels = if stated.is_some() || ambiguous {
            let question = format!("Which labels do the pods of {} have?", part.name());
            out.parsed(stated, pod_labels, self.question(part, "labels", &question, &format!("app={}-db", part.id())))?
        } else {
            let question =
                "Which pod label holds the id of a service or dataset? List exceptions in validation.chaos.targets.";
            let question = Question::new("validation.chaos.pod_label", question, r#""app.kubernetes.io/name""#);
            let label = |name: &str| pod_labels(&format!("{name}={}", part.id())).and_then(single);
            vec![out.parsed(self.settings.pod_label.as_deref(), label, question)?]
        };
        let labels: Map<String, Value> = labels.into_iter().map(|(name, value)| (name, value.into())).collect();
        Some(json!({ "namespaces": [self.namespace], "labelSelectors": labels }))
    }

    /// The selectors of the leader of a dataset, and of its other replicas.
    pub(super) fn leader(&self, part: &Part<'_>, out: &mut Output) -> Option<(Value, Value)> {
        let pods = self.pods(part, out);
        let stated = target(self.settings, part).and_then(|(_, target)| target.leader.as_deref());
        let question = format!("Which label does only the leader of {} have?", part.name());
        let question = self.question(part, "leader", &question, "role=leader");
        let (name, value) = out.parsed(stated, |text| pod_labels(text).and_then(single), question)?;
        let (mut leader, mut others) = (pods.clone()?, pods?);
        others["expressionSelectors"] = json!([{ "key": name, "operator": "NotIn", "values": [value] }]);
        leader["labelSelectors"][name] = value.into();
        Some((leader, others))
    }

    /// The host of a part outside the cluster.
    pub(super) fn host(&self, part: &Part<'_>, out: &mut Output) -> Option<String> {
        let stated = target(self.settings, part).and_then(|(_, target)| target.host.as_deref());
        let question = format!("At which host do the pods reach {}?", part.name());
        let host = |text: &str| {
            let fits = is_name(text, "-.", 253);
            fits.then(|| text.to_owned())
                .ok_or_else(|| format!("{} is not a host name or an IPv4 address", json_string(text)))
        };
        out.parsed(stated, host, self.question(part, "host", &question, "sandbox.example.com"))
    }

    /// The question for a field of the row of a part, or for the whole row if there is none.
    fn question(&self, part: &Part<'_>, field: &str, text: &str, example: &str) -> Question {
        match target(self.settings, part) {
            Some((i, _)) => {
                Question::new(format!("validation.chaos.targets[{i}].{field}"), text, format!("\"{example}\""))
            }
            None => Question::new(
                "validation.chaos.targets",
                text,
                format!(r#"[{{ of = "{}", {field} = "{example}" }}]"#, part.at()),
            ),
        }
    }
}

/// A namespace of Kubernetes, but none of its own.
pub(super) fn namespace(text: &str) -> Result<String, String> {
    if !is_name(text, "-", 63) || text.contains(char::is_uppercase) {
        Err(format!("{} is not the name of a namespace", json_string(text)))
    } else if text.starts_with("kube-") {
        Err(format!("{text} belongs to Kubernetes itself"))
    } else {
        Ok(text.to_owned())
    }
}

/// The value of a node or pod label.
pub(super) fn label_value(text: &str) -> Result<String, String> {
    is_name(text, "-_.", 63)
        .then(|| text.to_owned())
        .ok_or_else(|| format!("{} is not a label value", json_string(text)))
}

fn pod_labels(text: &str) -> Result<Labels, String> {
    labels(text, |name, value| {
        let (prefix, name) = name.split_once('/').map_or((None, name), |(prefix, name)| (Some(prefix), name));
        prefix.is_none_or(|prefix| is_name(prefix, "-.", 253)) && is_name(name, "-_.", 63) && label_value(value).is_ok()
    })
}

fn single(mut labels: Labels) -> Result<(String, String), String> {
    labels.pop().filter(|_| labels.is_empty()).ok_or_else(|| "it names more than one label".to_owned())
}

/// Letters and digits, with the characters of `between` inside.
fn is_name(text: &str, between: &str, longest: usize) -> bool {
    let plain = |c: char| c.is_ascii_alphanumeric();
    text.len() <= longest
        && text.starts_with(plain)
        && text.ends_with(plain)
        && text.chars().all(|c| plain(c) || between.contains(c))
}
