//! Service level objectives: Sloth, OpenSLO and Pyrra.

use super::open::Writer;
use super::{Format, name_of, nothing_more};
use crate::collect::CollectVec;
use crate::model::brief::Value;
use crate::sources::import::doc::Node;
use crate::sources::import::ids::draft;
use crate::sources::import::resources::{About, Fact, Rank, Resources};
use crate::sources::import::source::Source;
use crate::sources::import::units::{go_duration, number, per_cent, span, table};

pub const FORMAT: Format = Format {
    name: "Sloth, OpenSLO and Pyrra",
    kinds: &[
        "sloth.slok.dev/PrometheusServiceLevel",
        "openslo/SLO",
        "openslo.com/SLO",
        "pyrra.dev/ServiceLevelObjective",
    ],
    fits,
    read,
    values: nothing_more,
};

fn fits(node: Node<'_>) -> bool {
    node.get("slos").is_some() && node.text_at("version").is_some_and(|v| v.starts_with("prometheus/"))
}

fn read(node: Node<'_>, out: &mut Resources) {
    match node.text_at("kind") {
        Some("SLO") => open_slo(node, out),
        Some("ServiceLevelObjective") => pyrra(node, out),
        _ => sloth(node, out),
    }
}

/// Adds fields of one objective.
struct Slo<'o> {
    id: String,
    out: &'o mut Resources,
}

impl Slo<'_> {
    fn add(&mut self, field: &'static str, value: impl Into<Value>, node: Node<'_>) {
        let about = About::Entity(format!("slo.{}", self.id));
        self.out.facts.push(Fact::stated(about, field, value, node.place(), Rank::Service));
    }

    fn default(&mut self, field: &'static str, value: Value, product: &'static str, because: Node<'_>) {
        let about = About::Entity(format!("slo.{}", self.id));
        let mut fact = Fact::stated(about, field, value, because.place(), Rank::Default);
        fact.source = Source::Default { product, because: because.place() };
        self.out.facts.push(fact);
    }
}

fn sloth(node: Node<'_>, out: &mut Resources) {
    let spec = node.get("spec").unwrap_or(node);
    let service = spec.text_at("service").unwrap_or_default();
    for one in spec.get("slos").into_iter().flat_map(Node::items) {
        let Some(name) = one.text_at("name") else { continue };
        let mut slo = Slo { id: draft(&format!("{service}-{name}")), out };
        if let Some((n, percent)) = one.get("objective").and_then(|n| Some((n, n.number()?))) {
            slo.add("objective", per_cent(percent), n);
        }
        slo.default("window", "30d".into(), "Sloth", one);
        // Sloth calls the two pairs of fast burn rates a page, and the two of slow ones a ticket.
        let on = |key: &str| one.at(key).and_then(Node::flag) != Some(true);
        let pairs = [
            (
                on("alerting.page_alert.disable") && on("alerting.pageAlert.disable"),
                [(14.4, "1h", "5min", "2%"), (6.0, "6h", "30min", "5%")],
            ),
            (
                on("alerting.ticket_alert.disable") && on("alerting.ticketAlert.disable"),
                [(3.0, "1d", "2h", "10%"), (1.0, "3d", "6h", "10%")],
            ),
        ];
        let pairs: Vec<Value> =
            pairs.into_iter().filter(|(on, _)| *on).flat_map(|(_, pairs)| pairs).map(pair).collect_vec();
        if !pairs.is_empty() {
            slo.default("alert_pairs", Value::Array(pairs), "Sloth", one);
        }
    }
}

fn pair((burn, long, short, budget): (f64, &str, &str, &str)) -> Value {
    table([("burn", burn.into()), ("long", long.into()), ("short", short.into()), ("budget", budget.into())])
}

fn open_slo(node: Node<'_>, out: &mut Resources) {
    let name = name_of(node).name;
    let Some(spec) = node.get("spec") else { return };
    let targets: Vec<Node<'_>> = spec.get("objectives").into_iter().flat_map(Node::items).collect_vec();
    for (i, target) in targets.iter().enumerate() {
        let id = if i == 0 { draft(&name) } else { draft(&format!("{name}-{}", i + 1)) };
        let mut slo = Slo { id, out };
        let share = target.get("target").and_then(|n| Some((n, n.number()? * 100.0)));
        if let Some((n, percent)) = share.or_else(|| target.get("targetPercent").and_then(|n| Some((n, n.number()?)))) {
            slo.add("objective", per_cent(percent), n);
        }
        let window = spec.get("timeWindow").or_else(|| spec.get("timeWindows"));
        if let Some((n, ms)) = window.and_then(|w| length(w.items().next().unwrap_or(w))) {
            slo.add("window", span(ms), n);
        }
        let accounting = spec.word("budgetingMethod").known(|method| match method.to_ascii_lowercase().as_str() {
            "occurrences" => Some("request_based"),
            "timeslices" | "ratiotimeslices" => Some("time_based"),
            _ => None,
        });
        let about = About::Entity(format!("slo.{}", slo.id));
        Writer::new(&mut out.facts, about, Rank::Service, "OpenSLO", node.place()).set("accounting", accounting);
    }
}

/// `duration: 4w`, or `count` and `unit` in older versions.
fn length(window: Node<'_>) -> Option<(Node<'_>, f64)> {
    if let Some(duration) = window.get("duration") {
        return Some((duration, duration.parsed(window_length)?));
    }
    let days = match window.text_at("unit")?.to_ascii_lowercase().trim_end_matches('s') {
        "second" => 1.0 / 86_400.0,
        "minute" => 1.0 / 1440.0,
        "hour" => 1.0 / 24.0,
        "day" => 1.0,
        "week" => 7.0,
        "month" => 30.0,
        "quarter" => 90.0,
        "year" => 365.0,
        _ => return None,
    };
    let count = window.get("count")?;
    Some((count, (count.number()? * days * 86_400_000.0).round()))
}

/// A duration of Prometheus, or of OpenSLO with its months, quarters and years.
fn window_length(text: &str) -> Option<f64> {
    let long = [('M', 30.0), ('Q', 90.0), ('Y', 365.0), ('y', 365.0)];
    let days = long.iter().find_map(|(unit, days)| Some(number(text.trim().strip_suffix(*unit)?)? * days));
    days.map(|days| days * 86_400_000.0).or_else(|| go_duration(text))
}

fn pyrra(node: Node<'_>, out: &mut Resources) {
    let mut slo = Slo { id: draft(&name_of(node).name), out };
    if let Some((n, percent)) = node.at("spec.target").and_then(|n| Some((n, n.number()?))) {
        slo.add("objective", per_cent(percent), n);
    }
    if let Some((n, ms)) = node.at("spec.window").and_then(|n| Some((n, n.parsed(window_length)?))) {
        slo.add("window", span(ms), n);
    }
}
