//! The faults of Chaos Mesh that stand for each failure mode.

use serde_json::{Value, json};

use super::Case;
use super::parts::{Cluster, Part, label_value};
use crate::collect::CollectVec;
use crate::documents::generate::syntax::{decimal, go_duration};
use crate::documents::generate::{Output, Question};
use crate::evaluation::numbers::show_ms;
use crate::model::brief::{FailureMode as Mode, Fraction, Id, Or, Span};
use crate::model::system::facts::region_of;
use crate::text::{join, some_of};

/// The magnitudes of the experiments E08 to E10.
const LINK_DELAY_MS: f64 = 100.0;
const PACKET_SHARE: f64 = 0.05;
const CLOCK_STEP_IN_SKEW_BOUNDS: f64 = 4.0;

/// Chaos Mesh matches pod addresses, which a packet to the address of a Service does not yet carry on some clusters.
const THROUGH_A_SERVICE: &str =
    "If not, the fault misses traffic to a Service address on this cluster, and proves nothing";

/// The faults that one workflow injects at the same time.
pub(super) struct Fault {
    /// The kind and the spec of each.
    pub chaos: Vec<(&'static str, Value)>,
    pub in_words: String,
    /// The sign that the fault took effect.
    pub observation: String,
}

impl Fault {
    fn one(kind: &'static str, spec: Value, in_words: String, observation: impl Into<String>) -> Self {
        Self { chaos: vec![(kind, spec)], in_words, observation: observation.into() }
    }
}

/// The reason why a mode has no workflow.
pub(super) fn unsupported(mode: Mode) -> Option<&'static str> {
    Some(match mode {
        Mode::Overload => "the kind load-test causes an overload",
        Mode::ProcessPause => "Chaos Mesh cannot pause a process (see `dsbench reference E11`)",
        Mode::DiskStall => "a slow disk needs the path of the volume (see `dsbench reference E12`)",
        Mode::DiskLoss | Mode::BitRot => "the fault destroys data (see `dsbench reference E13`)",
        Mode::MembershipChange => "it is an operation of the product (see `dsbench reference E19`)",
        Mode::ConfigPush | Mode::OperatorError => "it needs a deployment (see `dsbench reference E22`)",
        Mode::Byzantine => "Chaos Mesh cannot make a node lie",
        _ => return None,
    })
}

pub(super) fn of(cluster: &Cluster<'_>, case: &Case<'_>, parts: &[Part<'_>], out: &mut Output) -> Option<Fault> {
    if matches!(case.mode, Mode::ZoneLoss | Mode::RegionLoss) {
        return place(cluster, case, parts, out);
    }
    let part = parts.first()?;
    match case.mode {
        Mode::DepSlow | Mode::LinkSlow | Mode::MsgLoss | Mode::MsgDup | Mode::MsgReorder => {
            link(cluster, case, part, out)
        }
        Mode::DepDown | Mode::PartitionFull | Mode::PartitionPartial if part.is_outside() => {
            let in_words = |from: &str| format!("{from} cannot reach {}", part.name());
            from_callers(cluster, case, part, &json!({ "action": "partition" }), in_words, "calls time out", out)
        }
        _ if part.is_outside() => {
            out.note(format!(
                "{} has no workflow for {}, which runs outside the cluster.",
                case.failure.at,
                part.name()
            ));
            None
        }
        Mode::DepDown => {
            let spec = json!({ "action": "pod-failure", "mode": "all", "selector": cluster.pods(part, out)? });
            Some(Fault::one("PodChaos", spec, format!("all pods of {} stop", part.name()), "no pod is ready"))
        }
        Mode::PartitionFull | Mode::PartitionPartial => partition(cluster, case, part, out),
        Mode::ClockStep | Mode::ClockDrift => clock(cluster, case, part, out),
        Mode::DnsFail => {
            let spec = json!({ "action": "error", "mode": "all", "selector": cluster.pods(part, out)? });
            let observation = "new lookups fail; this needs the DNS server of Chaos Mesh";
            Some(Fault::one("DNSChaos", spec, format!("DNS fails for all pods of {}", part.name()), observation))
        }
        _ => pod(cluster, case, part, out),
    }
}

/// A crash kills pods, which restart at once; a lost machine keeps them down.
fn pod(cluster: &Cluster<'_>, case: &Case<'_>, part: &Part<'_>, out: &mut Output) -> Option<Fault> {
    let kills = case.mode == Mode::ProcessCrash || case.is(&["E01", "E03"]);
    let action =
        if kills { json!({ "action": "pod-kill", "gracePeriod": 0 }) } else { json!({ "action": "pod-failure" }) };
    let pods = case.failure.concurrent_max().value.unwrap_or(1);
    let (hit, who, several) = if case.is(&["E03"]) && matches!(part, Part::Dataset(_)) {
        (json!({ "mode": "one", "selector": cluster.leader(part, out)?.0 }), "the leader".to_owned(), false)
    } else if pods > 1 {
        let hit = json!({ "mode": "fixed", "value": pods.to_string(), "selector": cluster.pods(part, out)? });
        (hit, format!("{pods} pods"), true)
    } else {
        (json!({ "mode": "one", "selector": cluster.pods(part, out)? }), "one pod".to_owned(), false)
    };
    let (verb, observation) = match (kills, several) {
        (true, true) => ("are killed once", "new pods start"),
        (true, false) => ("is killed once", "a new pod starts"),
        (false, true) => ("stop", "the pods are not ready; without a readiness probe they still receive requests"),
        (false, false) => ("stops", "the pod is not ready; without a readiness probe it still receives requests"),
    };
    Some(Fault::one("PodChaos", merged(&action, hit), format!("{who} of {} {verb}", part.name()), observation))
}

/// Stops the pods of the parts in one zone or region. Other pods of the namespace keep running.
fn place(cluster: &Cluster<'_>, case: &Case<'_>, parts: &[Part<'_>], out: &mut Output) -> Option<Fault> {
    let system = cluster.system;
    let inside: Vec<&Part<'_>> = parts.iter().filter(|part| !part.is_outside()).collect_vec();
    let scope = case.failure.scope().value.unwrap_or_default();
    let scoped = scope
        .iter()
        .filter(|name| name.contains('/'))
        .map(|name| crate::model::brief::refs::Ref::new(name))
        .collect_vec();
    // The zone of a leader is the hardest to lose.
    let datasets_first = inside.iter().filter(|p| matches!(p, Part::Dataset(_))).chain(&inside);
    let zone = system.zones_of(&scoped).into_iter().chain(datasets_first.flat_map(|part| part.zones())).next();
    let question =
        Question::new("region.home.zone.a", "In which zones do the services run?", r#"{ name = "eu-west-1a" }"#);
    let zone: Id = out.need(zone, question)?;
    let (kind, id, name) = if case.mode == Mode::ZoneLoss {
        let name = system.zone_name(&zone);
        let question = format!("Which value does the node label topology.kubernetes.io/zone have in {zone}?");
        (
            "zone",
            zone.text(),
            out.parsed(name.value.as_deref(), label_value, Question::new(name.at, question, r#""eu-west-1a""#)),
        )
    } else {
        let region = region_of(zone.text());
        let name = system.stated().region().get(region).and_then(|region| region.name.as_deref());
        let question = format!("Which value does the node label topology.kubernetes.io/region have in {region}?");
        (
            "region",
            region,
            out.parsed(name, label_value, Question::new(format!("region.{region}.name"), question, r#""eu-west-1""#)),
        )
    };
    let there = |part: &&Part<'_>| part.zones().iter().any(|z| *z == zone || (kind == "region" && region_of(z) == id));
    let hit: Vec<&Part<'_>> = inside.into_iter().filter(there).collect_vec();
    if hit.is_empty() {
        out.note(format!("{} has no workflow: none of its targets has pods in {id}.", case.failure.at));
        return None;
    }
    let selectors: Vec<Option<Value>> = hit.iter().map(|part| cluster.pods(part, out)).collect_vec();
    let names: Vec<String> = hit.iter().copied().map(Part::name).collect_vec();
    let nodes = json!({ "nodeSelectors": { format!("topology.kubernetes.io/{kind}"): name? } });
    let spec =
        |pods: Value| json!({ "action": "pod-failure", "mode": "all", "selector": merged(&pods, nodes.clone()) });
    Some(Fault {
        chaos: selectors.into_iter().map(|pods| Some(("PodChaos", spec(pods?)))).collect::<Option<_>>()?,
        in_words: format!(
            "the pods of {} in {kind} {id} stop",
            if hit.len() > 4 { some_of(&names, 3) } else { join(&names, "and") }
        ),
        observation: format!(
            "no pod of these parts is ready in {id}; load balancers and managed services keep running"
        ),
    })
}

/// Isolates one replica from its peers, which clients still reach, or one instance from the namespace.
fn partition(cluster: &Cluster<'_>, case: &Case<'_>, part: &Part<'_>, out: &mut Output) -> Option<Fault> {
    let (who, from, (selector, target)) = match part {
        Part::Dataset(_) if case.is(&["E06"]) => ("the leader", "the other replicas", cluster.leader(part, out)?),
        Part::Dataset(_) => ("one replica", "the others", cluster.pods(part, out).map(|pods| (pods.clone(), pods))?),
        Part::Service(_) => (
            "one pod",
            "the other pods of the namespace",
            (cluster.pods(part, out)?, json!({ "namespaces": [cluster.namespace] })),
        ),
    };
    let (direction, verb) =
        if case.mode == Mode::PartitionFull { ("both", "is cut off from") } else { ("to", "cannot send to") };
    let spec = json!({
        "action": "partition", "mode": "one", "selector": selector,
        "direction": direction, "target": { "mode": "all", "selector": target },
    });
    Some(Fault::one(
        "NetworkChaos",
        spec,
        format!("{who} of {} {verb} {from}", part.name()),
        "its connections to them time out",
    ))
}

/// Delays or damages packets: from the callers to a dependency or a service, or from one replica to its peers.
fn link(cluster: &Cluster<'_>, case: &Case<'_>, part: &Part<'_>, out: &mut Output) -> Option<Fault> {
    let by_share = matches!(case.mode, Mode::MsgLoss | Mode::MsgDup | Mode::MsgReorder);
    let percent = if by_share { percent(case, out) } else { String::new() };
    let (action, effect, sign) = match case.mode {
        Mode::MsgLoss => (
            json!({ "action": "loss", "loss": { "loss": percent } }),
            format!("{percent}% lost"),
            "TCP retransmissions rise",
        ),
        Mode::MsgDup => {
            let action = json!({ "action": "duplicate", "duplicate": { "duplicate": percent } });
            (
                action,
                format!("{percent}% duplicated"),
                "duplicate TCP acknowledgements rise; applications see no duplicates",
            )
        }
        Mode::MsgReorder => {
            // netem reorders by letting some packets skip a delay.
            let delay = json!({ "latency": "10ms", "reorder": { "reorder": percent, "gap": 1 } });
            (json!({ "action": "delay", "delay": delay }), format!("{percent}% reordered"), "the latency rises by 10ms")
        }
        _ => {
            let stated = stated_ms(case, out);
            let question = format!("By how much does {} slow down each call to {}?", case.failure.id, part.name());
            let question = Question::new(case.failure.at.field("magnitude"), question, r#""2s""#);
            let ms = out.need(stated.or((case.mode == Mode::LinkSlow).then_some(LINK_DELAY_MS)), question);
            // The pods are looked up before the delay is required, so that one run names all missing inputs.
            let action = ms.map(|ms| json!({ "action": "delay", "delay": { "latency": go_duration(ms) } }));
            let sign = "the latency rises by at least the delay, and by a multiple for new connections";
            (action.unwrap_or_default(), format!("delayed by {}", show_ms(ms.unwrap_or_default())), sign)
        }
    };
    let fault = if case.mode != Mode::DepSlow
        && !part.is_outside()
        && (matches!(part, Part::Dataset(_)) || part.callers().is_empty())
    {
        let pods = cluster.pods(part, out)?;
        let (peers, to) = match part {
            Part::Dataset(_) => {
                (json!({ "direction": "to", "target": { "mode": "all", "selector": pods } }), " to the other replicas")
            }
            Part::Service(_) => (json!({ "direction": "to" }), ""),
        };
        let spec = merged(&merged(&action, json!({ "mode": "one", "selector": pods })), peers);
        Fault::one("NetworkChaos", spec, format!("packets from one pod of {}{to}: {effect}", part.name()), sign)
    } else {
        let in_words = |from: &str| format!("packets from {from} to {}: {effect}", part.name());
        from_callers(cluster, case, part, &action, in_words, sign, out)?
    };
    (!action.is_null()).then_some(fault)
}

/// A network fault on the outgoing packets of each caller, which is where Chaos Mesh applies it.
fn from_callers(
    cluster: &Cluster<'_>,
    case: &Case<'_>,
    part: &Part<'_>,
    action: &Value,
    in_words: impl Fn(&str) -> String,
    sign: &str,
    out: &mut Output,
) -> Option<Fault> {
    let callers = part.callers();
    if callers.is_empty() {
        out.note(format!(
            "{} has no workflow for {}: no service in the cluster calls it.",
            case.failure.at,
            part.name()
        ));
        return None;
    }
    let selectors: Vec<Option<Value>> = callers.iter().map(|caller| cluster.pods(caller, out)).collect_vec();
    let (to, observation) = if part.is_outside() {
        let caveat = "If not, the host has other addresses than when the fault began";
        (json!({ "externalTargets": [cluster.host(part, out)?] }), format!("{sign}. {caveat}"))
    } else {
        (
            json!({ "target": { "mode": "all", "selector": cluster.pods(part, out)? } }),
            format!("{sign}. {THROUGH_A_SERVICE}"),
        )
    };
    let spec = |pods: Value| {
        merged(&merged(action, json!({ "mode": "all", "selector": pods, "direction": "to" })), to.clone())
    };
    Some(Fault {
        chaos: selectors.into_iter().map(|pods| Some(("NetworkChaos", spec(pods?)))).collect::<Option<_>>()?,
        in_words: in_words(&join(callers.iter().map(Part::name), "and")),
        observation,
    })
}

/// Sets the wall clock of one pod back, which breaks more assumptions than setting it forward.
fn clock(cluster: &Cluster<'_>, case: &Case<'_>, part: &Part<'_>, out: &mut Output) -> Option<Fault> {
    let usual = cluster.system.clock().skew_bound().value?.get() * CLOCK_STEP_IN_SKEW_BOUNDS;
    let ms = stated_ms(case, out).unwrap_or(usual).max(1.0);
    if case.mode == Mode::ClockDrift {
        out.note(format!("Chaos Mesh cannot make a clock drift, so {} is tested with a step.", case.failure.at));
    }
    let spec = json!({
        "mode": "one", "selector": cluster.pods(part, out)?,
        "timeOffset": format!("-{}", go_duration(ms)), "clockIds": ["CLOCK_REALTIME"],
    });
    let in_words = format!("the clock of one pod of {} steps back by {}", part.name(), show_ms(ms));
    Some(Fault::one(
        "TimeChaos",
        spec,
        in_words,
        "timestamps in its log jump back; `kubectl exec date` shows no change",
    ))
}

/// The stated delay or clock step, in milliseconds.
fn stated_ms(case: &Case<'_>, out: &mut Output) -> Option<f64> {
    let of_failure = || case.failure.stated().magnitude().as_ref()?.value().copied();
    of_experiment::<Span>(case, out).or_else(of_failure).map(Span::get)
}

/// The share of the packets that a fault hits, in per cent.
fn percent(case: &Case<'_>, out: &mut Output) -> String {
    let of_failure = match case.failure.stated().magnitude() {
        Some(Or::B(Or::B(Or::A(share)))) => Some(*share),
        // A value in per cent is read as a drift, in parts per million.
        Some(Or::B(Or::A(drift))) => Some(Fraction::base(drift.get() / 1e6)),
        _ => None,
    };
    decimal(of_experiment(case, out).or(of_failure).map_or(PACKET_SHARE, Fraction::get).clamp(0.0, 1.0) * 100.0)
}

/// The magnitude of an experiment is free text.
fn of_experiment<T: std::str::FromStr>(case: &Case<'_>, out: &mut Output) -> Option<T> {
    let text = case.text(|e| e.magnitude().value)?;
    let parsed = text.parse().ok();
    if parsed.is_none() {
        out.note(format!("The magnitude of {} (\"{text}\") is not used, because it is no single value.", case.name()));
    }
    parsed
}

/// The keys of two objects together.
fn merged(first: &Value, second: Value) -> Value {
    let mut all = first.as_object().cloned().unwrap_or_default();
    if let Value::Object(more) = second {
        all.extend(more);
    }
    all.into()
}
