//! The kinds of fault, and a fault as it is typed and shown.

use crate::text::{Named, Phrase, phrase};
use std::fmt;

use super::options::{Error, parse_span};
use crate::collect::CollectVec;
use crate::evaluation::numbers::failover::takeover;
use crate::model::brief::units::show_ms;
use crate::model::brief::{Fraction, ServiceRole};
use crate::model::system::System;

use crate::model::system::loss::{Part, parts};
use crate::order::Order;
use crate::text::number::{amount, show_number, whole_percent};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Capacity,
    Slow,
    Refuses,
    Errors,
    Silent,
    Load,
    Cold,
    Instance,
    Zone,
    Region,
    Leader,
}

/// The parts that a kind of fault can strike.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Target {
    /// A service, the consumers of a queue, or the shards of a dataset.
    Service,
    Call,
    Workload,
    Cache,
    Zone,
    Region,
    Dataset,
}

/// The key that gives the strength of a fault.
struct Strength {
    key: &'static str,
    default: f64,
    range: (f64, f64),
}

struct Record {
    kind: Kind,
    word: &'static str,
    target: Target,
    strength: Option<Strength>,
    /// The default length; None for a fault that takes no time.
    seconds: Option<f64>,
    about: &'static str,
}

const fn strength(key: &'static str, default: f64, range: (f64, f64)) -> Strength {
    Strength { key, default, range }
}

const SHARE: (f64, f64) = (0.0, 1.0);
/// The share of the replicas that a fault strikes, which is at least one of them.
const STRUCK: (f64, f64) = (0.001, 1.0);
const FACTOR: (f64, f64) = (1.0, 1000.0);

const COUNT: (f64, f64) = (1.0, 1e9);

/// In the order of [`Kind`]. The last is a load on a call.
#[rustfmt::skip]
const KINDS: [Record; 12] = {
    use {Kind as K, Target as T};
    const fn kind(
        kind: Kind, word: &'static str, target: Target, strength: Option<Strength>, seconds: Option<f64>,
        about: &'static str,
    ) -> Record {
        Record { kind, word, target, strength, seconds, about }
    }
    [
        kind(K::Capacity, "capacity", T::Service, Some(strength("left", 0.0, SHARE)), Some(10.0), "only this share of the servers works"),
        kind(K::Slow, "slow", T::Service, Some(strength("factor", 5.0, FACTOR)), Some(10.0), "work takes this many times as long"),
        kind(K::Refuses, "refuses", T::Service, None, Some(10.0), "every attempt fails to connect"),
        kind(K::Errors, "errors", T::Service, Some(strength("share", 0.5, SHARE)), Some(10.0), "this share of the attempts fails"),
        kind(K::Silent, "silent", T::Service, Some(strength("share", 1.0, SHARE)), Some(10.0), "this share of the attempts is lost"),
        kind(K::Load, "load", T::Workload, Some(strength("factor", 2.0, FACTOR)), Some(10.0), "this many times the load arrives"),
        kind(K::Cold, "cold", T::Cache, Some(strength("share", 1.0, SHARE)), None, "this share of the entries is lost"),
        kind(K::Instance, "instance", T::Service, Some(strength("count", 1.0, COUNT)), Some(60.0), "this many instances are lost"),
        kind(K::Zone, "zone", T::Zone, None, Some(60.0), "its instances and leaders are lost"),
        kind(K::Region, "region", T::Region, None, Some(60.0), "the same for a region"),
        kind(K::Leader, "leader", T::Dataset, None, Some(60.0), "requests wait for the failover time"),
        kind(K::Load, "reconnect", T::Call, Some(strength("clients", 1000.0, COUNT)), Some(0.0), "this many clients call until they succeed"),
    ]
};

const RECONNECT: &Record = &KINDS[11];

/// The start of a fault that states none, ms.
const FROM: f64 = 20_000.0;

impl Kind {
    fn record(self) -> &'static Record {
        &KINDS[self as usize]
    }

    pub fn word(self) -> &'static str {
        self.record().word
    }

    /// The key of its strength.
    pub fn key(self) -> Option<&'static str> {
        self.record().strength.as_ref().map(|strength| strength.key)
    }
}

impl Target {
    fn noun(self) -> &'static str {
        match self {
            Self::Service => "service",
            Self::Call => "call",
            Self::Workload => "workload",
            Self::Cache => "cache",
            Self::Zone => "zone",
            Self::Region => "region",
            Self::Dataset => "dataset",
        }
    }

    /// The names of its parts; the first is the default.
    pub fn names(self, w: &System<'_>) -> Vec<String> {
        match self {
            Self::Service => {
                let mut all = w.nodes().filter(|s| s.at.kind != "queue").collect_vec();
                let busy =
                    |s: &crate::model::system::facts::ServiceView<'_>| match (s.load().admitted, s.capacity().value) {
                        _ if s.role().value == Some(ServiceRole::Client) => -2.0,
                        (Some(load), Some(capacity)) => load / capacity.get(),
                        _ => -1.0,
                    };
                all.order_by(|a, b| busy(b).total_cmp(&busy(a)));
                let queues = w.queues().filter(|q| w.service(q.id).is_none()).map(|q| q.id.to_string());
                let datasets = w.datasets().filter(|d| w.node(d.id).is_none() && w.queue(d.id).is_none());
                all.iter()
                    .map(|s| s.id.to_string())
                    .chain(queues)
                    .chain(datasets.map(|d| d.id.to_string()))
                    .collect_vec()
            }
            Self::Call => {
                let mut all = w.calls().collect_vec();
                all.order_by_key(|c| std::cmp::Reverse(c.clients().value));
                all.iter().map(|c| c.id.to_string()).collect_vec()
            }
            Self::Workload => w.workloads().map(|x| x.id.to_string()).collect_vec(),
            Self::Cache => w.caches().map(|c| c.id.to_string()).collect_vec(),
            Self::Zone => parts(w)
                .into_iter()
                .filter_map(|part| if let Part::Zone(zone) = part { Some(zone) } else { None })
                .collect_vec(),
            Self::Region => w.stated().region().keys().map(ToString::to_string).collect_vec(),
            Self::Dataset => {
                let mut all = w.datasets().map(|d| d.id.to_string()).collect_vec();
                all.order_by_cached_key(|id| failover_ms(w, id).is_none());
                all
            }
        }
    }
}

/// The mean failover time of a dataset (D14); None without an automatic failover.
pub(super) fn failover_ms(w: &System<'_>, dataset: &str) -> Option<f64> {
    Some(takeover(w, &w.dataset(dataset)?, &mut w.trace())?.ok()?.mean)
}

/// The kinds of fault with their keys and defaults, one a line.
pub fn kinds_help() -> Vec<String> {
    let line = |r: &Record| {
        let strength = r.strength.as_ref().map(|s| format!(",{}={}", s.key, s.default)).unwrap_or_default();
        format!("{:<29}{}", format!("{}:{}{strength}", r.word, r.target.noun().to_uppercase()), r.about)
    };
    KINDS.iter().map(line).collect_vec()
}

#[derive(Debug, Clone, PartialEq)]
pub struct Fault {
    pub kind: Kind,
    /// The part that it strikes: a name, `50% of NAME`, or `call.NAME` for the load of clients that reconnect. None for all
    /// workloads or all caches.
    pub on: Option<String>,
    pub from_ms: f64,
    pub length_ms: f64,
    /// The value of the key of its kind: `left`, `factor`, `share`, `count` or `clients`.
    pub amount: f64,
}

impl Fault {
    /// A fault with the defaults of its kind. The loss of a leader lasts for its failover time.
    pub fn new(w: &System<'_>, kind: Kind, on: Option<&str>) -> Self {
        let record = kind.record();
        let failover = on.filter(|_| kind == Kind::Leader).and_then(|dataset| failover_ms(w, dataset));
        Self {
            kind,
            on: on.map(str::to_owned),
            from_ms: FROM,
            length_ms: failover.map_or(record.seconds.unwrap_or(0.0) * 1000.0, f64::round),
            amount: record.strength.as_ref().map_or(1.0, |strength| strength.default),
        }
    }

    /// The clients of a call reconnect within their spread.
    pub(super) fn reconnect(w: &System<'_>, call: &str) -> Self {
        let c = w.call(call);
        let spread = c.as_ref().and_then(|c| c.reconnect_spread().value).map_or(0.0, crate::model::brief::Span::get);
        let amount = c.and_then(|c| c.clients().value).unwrap_or(1) as f64;
        Self { amount, length_ms: spread, ..Self::new(w, Kind::Load, Some(&format!("call.{call}"))) }
    }

    /// A fault that changes nothing.
    pub(crate) fn none() -> Self {
        Self { kind: Kind::Load, on: None, from_ms: FROM, length_ms: 0.0, amount: 1.0 }
    }

    fn record(&self) -> &'static Record {
        if self.reconnecting().is_some() { RECONNECT } else { self.kind.record() }
    }

    pub(super) fn target(&self) -> Target {
        self.record().target
    }

    /// Whether a longer one is a harder one.
    pub(super) fn has_length(&self) -> bool {
        self.record().seconds.is_some() && self.reconnecting().is_none()
    }

    /// The call whose clients reconnect.
    pub(super) fn reconnecting(&self) -> Option<&str> {
        self.on.as_deref().filter(|_| self.kind == Kind::Load)?.strip_prefix("call.")
    }

    /// The name of the part, and the share of its replicas that the fault strikes.
    pub(crate) fn part(&self) -> (&str, f64) {
        let on = self.reconnecting().or(self.on.as_deref()).unwrap_or_default();
        let shared = on.split_once("% of ").and_then(|(share, name)| Some((name, share.parse::<f64>().ok()? / 100.0)));
        shared.unwrap_or((on, 1.0))
    }

    /// Reads `KIND[:PART][,key=value...]`.
    pub fn parse(w: &System<'_>, text: &str) -> Result<Self, Error> {
        let mut items = text.split(',').map(str::trim);
        let head = items.next().unwrap_or_default();
        let (word, on) = head.split_once(':').map_or((head, None), |(word, on)| (word.trim(), Some(on.trim())));
        let Some(record) = KINDS.iter().find(|r| r.word == word) else {
            if w.service(word).is_some() {
                let hint = format!("write the kind first: capacity:{word}");
                return Err(Error::input(format!("\"{word}\" is a service, not a kind of fault"), hint));
            }
            return Err(Error::unknown("kind of fault", word, &KINDS.each_ref().map(|r| r.word.to_owned())));
        };
        let on = part_named(w, record, on)?;
        let mut fault = match &on {
            Some(call) if record.target == Target::Call => Self::reconnect(w, call),
            on => Self::new(w, record.kind, on.as_deref()),
        };
        let has_share = matches!(record.kind, Kind::Capacity | Kind::Slow);
        let number = |value: &str, (least, most): (f64, f64)| {
            let number = value.parse().ok().or_else(|| Fraction::parse(value).ok().map(Fraction::get));
            number.filter(|x| (least..=most).contains(x)).ok_or(format!("expected a number from {least} to {most}"))
        };
        let mut has_length = false;
        for item in items.filter(|item| !item.is_empty()) {
            let (key, value) = item.split_once('=').map_or((item, ""), |(key, value)| (key.trim(), value.trim()));
            let wrong =
                |why: String| Error::input(format!("{key}={value} in the fault: {why}"), format!("example: {fault}"));
            match (key, &record.strength) {
                ("from", _) => fault.from_ms = parse_span(value).map_err(wrong)?,
                ("length", _) if record.seconds.is_some() => {
                    (fault.length_ms, has_length) = (parse_span(value).map_err(wrong)?, true);
                }
                (_, Some(Strength { key: known, range, .. })) if key == *known => {
                    fault.amount = number(value, *range).map_err(wrong)?;
                }
                ("share", _) if has_share => {
                    let (share, name) = (number(value, STRUCK).map_err(wrong)?, fault.part().0.to_owned());
                    fault.on =
                        Some(if share < 1.0 { format!("{}% of {name}", show_number(share * 100.0)) } else { name });
                }
                _ => {
                    let keys = [
                        Some("from"),
                        record.seconds.map(|_| "length"),
                        record.strength.as_ref().map(|s| s.key),
                        has_share.then_some("share"),
                    ];
                    let keys = keys.into_iter().flatten().map(str::to_owned).collect_vec();
                    return Err(Error::unknown(&format!("key of the fault {word} named"), key, &keys));
                }
            }
        }
        match on.filter(|on| record.kind == Kind::Leader && !has_length && failover_ms(w, on).is_none()) {
            Some(on) => Err(Error::input(
                format!("dataset {on} has no automatic failover, so its failover time is not known"),
                format!("give the time: leader:{on},length=5min"),
            )),
            None => Ok(fault),
        }
    }

    pub fn end_ms(&self) -> f64 {
        self.from_ms + self.length_ms
    }

    /// The fault as a clause: "database hangs for 10s".
    pub fn title(&self) -> String {
        self.in_words().into_string()
    }

    /// The same with the names marked.
    pub(crate) fn in_words(&self) -> Phrase {
        let (on, x) = (self.on.as_deref().unwrap_or_default(), self.amount);
        let on = match on.strip_prefix("queue.") {
            Some(queue) => phrase!("queue {}", Named(queue)),
            None => Phrase::of(Named(on)),
        };
        if let Some(call) = self.reconnecting() {
            let within =
                if self.length_ms > 0.0 { phrase!("within {}", show_ms(self.length_ms)) } else { "at once".into() };
            return phrase!("{} clients of {} reconnect {within}", amount(x), Named(call));
        }
        let what = match self.kind {
            Kind::Capacity if x == 0.0 => phrase!("{on} hangs"),
            Kind::Capacity => phrase!("{on} has {} of its capacity", whole_percent(x)),
            Kind::Slow => phrase!("{on} is {} times slower", amount(x)),
            Kind::Refuses => phrase!("{on} refuses connections"),
            Kind::Errors => phrase!("{on} fails {} of the attempts", whole_percent(x)),
            Kind::Silent if x == 1.0 => phrase!("{on} does not answer"),
            Kind::Silent => phrase!("{on} loses {} of the attempts", whole_percent(x)),
            Kind::Load if x == 1.0 && !on.is_empty() => phrase!("the load of {on} stays at its peak"),
            Kind::Load if on.is_empty() => phrase!("the load is {} times higher", amount(x)),
            Kind::Load => phrase!("the load of {on} is {} times higher", amount(x)),
            Kind::Cold if x < 1.0 => {
                let whose = if on.is_empty() { "the caches lose".into() } else { phrase!("cache {on} loses") };
                return phrase!("{whose} {} of the entries", whole_percent(x));
            }
            Kind::Cold if on.is_empty() => return "the caches are emptied".into(),
            Kind::Cold => return phrase!("cache {on} is emptied"),
            Kind::Instance if x > 1.0 => phrase!("{} instances of {on} are lost", amount(x)),
            Kind::Instance => phrase!("an instance of {on} is lost"),
            Kind::Zone => phrase!("zone {on} is lost"),
            Kind::Region => phrase!("region {on} is lost"),
            Kind::Leader => phrase!("dataset {on} has no leader"),
        };
        phrase!("{what} for {}", show_ms(self.length_ms))
    }
}

/// The part that a typed name means, or the default part.
fn part_named(w: &System<'_>, record: &Record, name: Option<&str>) -> Result<Option<String>, Error> {
    let (names, noun) = (record.target.names(w), record.target.noun());
    let Some(name) = name else {
        let Some(first) = names.first() else {
            let message = format!("the fault {} needs a {noun}, and the brief has none", record.word);
            return Err(Error::input(message, "choose another fault, or omit --fault to run all that apply"));
        };
        return Ok((!matches!(record.target, Target::Workload | Target::Cache)).then(|| first.clone()));
    };
    // A queue may have the name of its consumer.
    if let Some(q) = name.strip_prefix("queue.").and_then(|id| w.queue(id)).filter(|_| record.target == Target::Service)
    {
        return Ok(Some(if w.service(q.id).is_some() { name.to_owned() } else { q.id.to_string() }));
    }
    if let Some(store) =
        w.nodes().find(|node| node.is_store() && node.at.reads(name) && record.target == Target::Service)
    {
        return Ok(Some(store.id.to_string()));
    }
    let bare = name.strip_prefix(noun).and_then(|rest| rest.strip_prefix('.')).unwrap_or(name);
    let mut fitting = names.iter().filter(|known| *known == bare || known.rsplit('/').next() == Some(bare));
    match (fitting.next(), fitting.next()) {
        (Some(only), None) => Ok(Some(only.clone())),
        _ => Err(Error::unknown(noun, name, &names)),
    }
}

impl fmt::Display for Fault {
    /// The text that [`Fault::parse`] reads.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (record, (name, share)) = (self.record(), self.part());
        f.write_str(record.word)?;
        if self.on.is_some() {
            write!(f, ":{name}")?;
        }
        // These two keys are newer than their faults, whose text programs compare.
        let is_implied = matches!(self.kind, Kind::Cold | Kind::Instance) && self.amount == 1.0;
        if let Some(Strength { key, .. }) = record.strength.as_ref().filter(|_| !is_implied) {
            write!(f, ",{key}={}", show_number(self.amount))?;
        }
        if share < 1.0 {
            write!(f, ",share={}", show_number(share))?;
        }
        if self.from_ms != FROM {
            write!(f, ",from={}s", show_number(self.from_ms / 1000.0))?;
        }
        if record.seconds.is_some() {
            write!(f, ",length={}s", show_number(self.length_ms / 1000.0))?;
        }
        Ok(())
    }
}
