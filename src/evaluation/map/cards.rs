//! The deciding numbers of each box and line.

use super::graph::{Graph, Kind, Link, LinkKind};
use super::look::{Card, Label, Look, Row, Tone};
use crate::collect::CollectVec;
use crate::evaluation::numbers::{Amount, Figure};
use crate::evaluation::rules::dismissed::is_throughput_dismissed;
use crate::model::brief::{Or, Scheme};
use crate::model::system::facts::{CacheView, CallView, DatasetView, QueueView, ServiceView};
use crate::model::system::replicas::{Need, Purpose};
use crate::model::system::{FieldRef, Provenance, System};
use crate::text::count;
use crate::text::number::{compact_percent, compact_rate};

/// More replicas are counted instead of drawn.
const MOST_DOTS: usize = 5;

fn marked(text: &str, assumed: bool) -> String {
    format!("{}{text}", if assumed { "~" } else { "" })
}

/// The replicas of a dataset.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Replicas {
    pub count: usize,
    /// The zone of each; empty if the placement is unknown.
    pub zones: Vec<String>,
    pub leader: Option<usize>,
    /// How many replicas confirm a write.
    pub confirm: Option<u64>,
    /// The number or the placement is a default.
    pub assumed: bool,
}

impl Replicas {
    /// One sign for each replica, or their number.
    pub(crate) fn dots(&self, is_up: impl Fn(usize) -> bool) -> String {
        let sign = |i| match (is_up(i), self.leader == Some(i)) {
            (false, _) => '○',
            (true, true) => '◆',
            (true, false) => '●',
        };
        let up = || (0..self.count).filter(|i| is_up(*i)).count();
        if self.count > MOST_DOTS { format!("{}●", up()) } else { (0..self.count).map(sign).collect() }
    }
}

/// `None` unless the brief states something about the replication.
pub(crate) fn replicas(d: &DatasetView<'_>) -> Option<Replicas> {
    let r = d.replication();
    let (scheme, n) = (r.scheme(), r.n());
    if !scheme.stated() && d.stated().replication().is_none() {
        return None;
    }
    let single = scheme.value == Some(Scheme::None);
    let count = if single { 1 } else { usize::try_from(n.value?).ok()? };
    let zones = r.zones_for(count, &mut Provenance::new()).and_then(Result::ok).unwrap_or_default();
    let home = r.leader_home().value.and_then(|home| zones.iter().position(|zone| *zone == home.id));
    let quorums = d.quorums(&mut Provenance::new()).map_or_else(Vec::new, |q| q.all);
    let confirm = quorums.iter().find_map(|q| match q.need {
        Need::Count { least, .. } if q.purpose == Purpose::Write => Some(least),
        _ => None,
    });
    // A leader that may go on without its standby still waits for a healthy one.
    let confirm = confirm.max(r.w().value.filter(|_| scheme.value.is_some_and(Scheme::is_single_leader)));
    Some(Replicas {
        count,
        leader: (!single && scheme.value.is_some_and(Scheme::has_leader)).then(|| home.unwrap_or(0)),
        zones: zones.iter().map(ToString::to_string).collect_vec(),
        confirm,
        assumed: !single && n.origin.assumed(),
    })
}

/// The requests per second on a dataset if each request of its services accesses it once. The caches before it answer
/// their share of the reads, unless they are `cold`.
pub(crate) fn data_load<'a>(w: &'a System<'a>, graph: &Graph, part: usize, cold: &[usize]) -> Option<f64> {
    let arriving = |link: &Link| {
        let from = &graph.parts[link.from];
        if from.table() != "cache" {
            return w.service_at(link.from)?.load().admitted;
        }
        let cache = w.cache(from.name())?;
        Some(cache.admitted_peak()? * if cold.contains(&link.from) { 1.0 } else { cache.passing_share() })
    };
    let links = graph.links.iter().filter(|link| link.to == part && link.kind == LinkKind::Data);
    links.filter_map(arriving).reduce(|a, b| a + b).filter(|load| *load > 0.0)
}

/// Without any stated rate, every load would be a multiple of the same default.
pub(crate) fn is_rate_stated<'a>(w: &'a System<'a>) -> bool {
    let mut entering = w.workloads().filter(|x| x.stated().entry_service().is_some());
    entering.any(|x| x.stated().rate_peak().is_some() || x.stated().rate_avg().is_some())
}

/// The kind of a database, cache or queue and what it is for, in a few words; empty for a service.
pub(crate) fn purpose<'a>(w: &'a System<'a>, graph: &Graph, part: usize) -> String {
    let (own, words) = (&graph.parts[part], |word: String| word.replace('_', " "));
    let behind =
        || crate::text::some_of(graph.links.iter().filter(|l| l.from == part).map(|l| graph.parts[l.to].name()), 1);
    let detail = match (own.kind, graph.dataset_of(w, part)) {
        (Kind::Service, _) => return String::new(),
        (Kind::External, _) => None,
        (Kind::Cache | Kind::Queue, _) if !behind().is_empty() => Some(format!("for {}", behind())),
        (_, Some(d)) => {
            let class =
                d.stated().class().map(|class| words(class.to_string())).filter(|class| class != own.kind.word());
            let product = d.stated().product().map(|product| format!("({})", words(product.to_string())));
            class.map(|class| format!("({class})")).or(product)
        }
        _ => None,
    };
    detail.map_or_else(|| own.kind.word().to_owned(), |detail| format!("{} {detail}", own.kind.word()))
}

type Figures<'f> = foldhash::HashMap<(&'f str, &'f str, FieldRef), &'f Figure>;

impl Look {
    /// The values at the peak. Without `figures`, the load after a zone loss and under retries is left out.
    pub fn new<'a>(w: &'a System<'a>, graph: &Graph, figures: &[Figure]) -> Self {
        let of_load = figures.iter().filter(|f| matches!(f.id, "D19" | "D20" | "D23") && f.at.kind == "service");
        let figures: Figures<'_> = of_load.map(|f| ((f.id, f.part, f.at), f)).collect();
        let is_rate_stated = is_rate_stated(w);
        let rows = |(i, part): (usize, &super::Part)| match part.table() {
            "service" => w.service(part.name()).map(|s| {
                let mut rows = service(&s, &figures, is_rate_stated);
                let at = rows.iter().take_while(|row| row.tone != Tone::Muted).count();
                rows.splice(at..at, graph.dataset_of(w, i).iter().flat_map(|d| dataset(d, None)));
                rows
            }),
            "queue" => w.queue(part.name()).map(|q| queue(&q, is_rate_stated)),
            "cache" => w.cache(part.name()).map(|c| cache(&c, is_rate_stated)),
            _ => w.dataset(part.name()).map(|d| dataset(&d, store_load(w, graph, i).filter(|_| is_rate_stated))),
        };
        let card = |part| Card { rows: rows(part).unwrap_or_default(), ..Card::default() };
        let label = |link: &Link| link.call().and_then(|id| w.call(id)).map(|c| call(&c)).unwrap_or_default();
        Self {
            cards: graph.parts.iter().enumerate().map(card).collect_vec(),
            labels: graph.links.iter().map(label).collect_vec(),
        }
    }
}

fn service(s: &ServiceView<'_>, figures: &Figures<'_>, is_rate_stated: bool) -> Vec<Row> {
    let (mut rows, known) = (Vec::new(), s.load());
    let load = known.admitted.filter(|load| is_rate_stated && *load > 0.0);
    rows.extend(load.map(|load| Row::text(marked(&compact_rate(load), known.sources.any_assumed()), Tone::Plain)));
    let is_shown = (load.is_some() || s.stated().util_peak().is_some()) && !is_throughput_dismissed(s.system(), &s.at);
    let used = if is_shown { known.known_utilisation() } else { None };
    rows.extend(used.map(|used| Row::usage(used, known.inputs.any_assumed())));
    let is_missed = |f: &Figure| f.distance().is_some_and(|d| d > 0.0);
    let row = |(id, part, name): (&str, &str, &str)| {
        let figure = figures.get(&(id, part, s.at)).filter(|_| used.is_some())?;
        let value = match figure.amount {
            Amount::Share(x) => compact_percent(x),
            Amount::PerSecond(x) if load.is_some_and(|load| x > load * 1.001) => compact_rate(x),
            _ => return None,
        };
        // The worst case leaves retry budgets out; the load of a storm counts them.
        let is_budgeted = id == "D20" && figures.get(&("D23", "storm", s.at)).is_some_and(|storm| !is_missed(storm));
        let tone = if is_missed(figure) && !is_budgeted { Tone::Error } else { Tone::Muted };
        Some(Row::new(name, marked(&value, figure.assumed()), tone))
    };
    let risks = [("D20", "load", "worst"), ("D19", "lost", "zone down")].into_iter().filter_map(row);
    rows.extend(risks.reduce(|a, b| if b.tone > a.tone { b } else { a }));
    rows.extend(s.stated().replicas().map(|n| Row::text(count(n, "instance"), Tone::Muted)));
    rows.extend(s.is_external().then(|| Row::text("external", Tone::Muted)));
    rows
}

/// The rate in the box of a dataset: that of its calls, or else the estimate from the services that list it.
fn store_load<'a>(w: &'a System<'a>, graph: &Graph, part: usize) -> Option<String> {
    let Some(called) = w.node(graph.parts[part].name()).filter(|node| node.at.kind == "dataset") else {
        return data_load(w, graph, part, &[]).map(|load| marked(&compact_rate(load), true));
    };
    let load = called.load();
    load.admitted.filter(|rate| *rate > 0.0).map(|rate| marked(&compact_rate(rate), load.sources.any_assumed()))
}

fn dataset(d: &DatasetView<'_>, load: Option<String>) -> Vec<Row> {
    let mut rows: Vec<Row> = load.into_iter().map(|load| Row::text(load, Tone::Plain)).collect_vec();
    if let Some(all) = replicas(d).filter(|all| !all.assumed) {
        let mut zones: Vec<&String> = all.zones.iter().collect_vec();
        zones.sort_unstable();
        zones.dedup();
        let mut regions: Vec<&str> =
            zones.iter().map(|zone| crate::model::system::facts::region_of(zone)).collect_vec();
        regions.dedup();
        let places = match (all.count, zones.len()) {
            (1, _) => "1 replica".to_owned(),
            _ if regions.len() > 1 => count(regions.len(), "region"),
            (_, 0) => String::new(),
            (_, zones) => count(zones, "zone"),
        };
        let text = format!("{} {places}", all.dots(|_| true));
        rows.push(Row::text(text.trim_end(), Tone::Plain));
        let confirm = all.confirm.filter(|_| all.count > 1);
        rows.extend(confirm.map(|least| Row::text(format!("{least} of {} confirm", all.count), Tone::Muted)));
    }
    let product = d.stated().product().map(|product| product.to_string());
    rows.extend(product.map(|product| Row::text(product, Tone::Muted)));
    rows
}

fn cache(c: &CacheView<'_>, is_rate_stated: bool) -> Vec<Row> {
    let hits =
        c.stated().hit_ratio().map(|hits| Row::text(format!("{} hits", compact_percent(hits.get())), Tone::Plain));
    let mut rows = vec![hits.unwrap_or_else(|| Row::text("? hits", Tone::Muted))];
    // Only some kinds of request may ask it.
    let of_some = c.system().calls_to(c.id).find(|call| call.stated().workloads().is_some());
    rows.extend(
        of_some
            .as_ref()
            .map_or_else(|| c.admitted_peak(), CallView::admitted_peak)
            .filter(|load| is_rate_stated && *load > 0.0)
            .map(|load| Row::text(compact_rate(load), Tone::Plain)),
    );
    let misses = c.stated().hit_ratio().map_or(1.0, |hits| 1.0 - hits.get());
    let writes =
        Some((c.passing_share() - misses) / (1.0 - misses)).filter(|writes| *writes >= 0.005 && of_some.is_none());
    rows.extend(writes.map(|writes| Row::text(format!("{} writes", compact_percent(writes)), Tone::Muted)));
    if let Some(Or::A(ttl)) = c.stated().ttl() {
        rows.push(Row::text(format!("TTL {ttl}"), Tone::Muted));
    }
    rows
}

fn queue(q: &QueueView<'_>, is_rate_stated: bool) -> Vec<Row> {
    let arriving = q
        .rate_in()
        .value
        .filter(|_| is_rate_stated || q.rate_in().stated())
        .map(crate::model::brief::units::Quantity::get);
    let mut rows: Vec<Row> = arriving.iter().map(|load| Row::text(compact_rate(*load), Tone::Plain)).collect_vec();
    let most = q.rate_out().value.map(crate::model::brief::units::Quantity::get).filter(|most| *most > 0.0);
    rows.extend(arriving.zip(most).map(|(load, most)| Row::usage(load / most, false)));
    rows.extend(q.stated().consumers().map(|n| Row::text(count(n, "consumer"), Tone::Muted)));
    rows.extend(q.stated().delivery().map(|word| Row::text(word.to_string().replace('_', " "), Tone::Muted)));
    rows
}

/// The timeout above the line; below it the attempts, else the share of the caller's requests that make the call.
fn call(c: &CallView<'_>) -> Label {
    let timeout = c.stated().timeout().as_ref().filter(|_| c.is_awaited()).map(ToString::to_string);
    let attempts =
        c.attempts().value.filter(|n| *n > 1 && c.attempts().stated() && !c.retries_by_time()).map(|n| format!("x{n}"));
    let share = c.load().zip(c.caller().and_then(|s| s.load_peak())).map(|(own, all)| own / all);
    // The share of some kinds of request follows from the rates of all.
    let is_known = c.stated().workloads().is_none()
        || c.system().workloads().all(|x| x.stated().rate_peak().or(*x.stated().rate_avg()).is_some());
    let share = share.filter(|share| is_known && *share > 0.0 && *share < 0.995).map(compact_percent);
    let texts = match (timeout, share, attempts) {
        (Some(timeout), Some(share), Some(attempts)) if share.len() + attempts.len() < 7 => {
            [timeout, format!("{share} {attempts}")]
        }
        (None, Some(share), attempts) => [share, attempts.unwrap_or_default()],
        (None, None, attempts) => [attempts.unwrap_or_default(), String::new()],
        (Some(timeout), share, attempts) => [timeout, attempts.or(share).unwrap_or_default()],
    };
    Label { texts, ..Label::default() }
}
