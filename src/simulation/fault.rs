//! The kinds of fault, and a fault as it is typed and shown.

use std::fmt;

use super::options::{Error, parse_span};
use crate::brief::units::show_ms;
use crate::brief::{Fraction, ServiceRole};
use crate::numbers::failover::takeover;
use crate::order::Order;
use crate::system::System;
use crate::system::loss::{Part, parts};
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
    /// A service, or the consumers of a queue.
    Service,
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
const FACTOR: (f64, f64) = (1.0, 1000.0);

/// In the order of [`Kind`].
#[rustfmt::skip]
const KINDS: [Record; 11] = {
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
        kind(K::Cold, "cold", T::Cache, None, None, "every cache entry is lost"),
        kind(K::Instance, "instance", T::Service, None, Some(60.0), "one instance is lost"),
        kind(K::Zone, "zone", T::Zone, None, Some(60.0), "its instances and leaders are lost"),
        kind(K::Region, "region", T::Region, None, Some(60.0), "the same for a region"),
        kind(K::Leader, "leader", T::Dataset, None, Some(60.0), "requests wait for the failover time"),
    ]
};

/// The start of a fault that states none, ms.
const FROM: f64 = 20_000.0;

impl Kind {
    fn record(self) -> &'static Record {
        &KINDS[self as usize]
    }

    pub fn word(self) -> &'static str {
        self.record().word
    }

    pub(super) fn target(self) -> Target {
        self.record().target
    }

    pub(super) fn has_length(self) -> bool {
        self.record().seconds.is_some()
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
                let mut all: Vec<_> = w.services().collect();
                let busy = |s: &crate::system::facts::ServiceView<'_>| match (s.load().admitted, s.capacity().value) {
                    _ if s.role().value == Some(ServiceRole::Client) => -2.0,
                    (Some(load), Some(capacity)) => load / capacity.get(),
                    _ => -1.0,
                };
                all.order_by(|a, b| busy(b).total_cmp(&busy(a)));
                let queues = w.queues().filter(|q| w.service(q.id).is_none()).map(|q| q.id.to_string());
                all.iter().map(|s| s.id.to_string()).chain(queues).collect()
            }
            Self::Workload => w.workloads().map(|x| x.id.to_string()).collect(),
            Self::Cache => w.caches().map(|c| c.id.to_string()).collect(),
            Self::Zone => parts(w)
                .into_iter()
                .filter_map(|part| if let Part::Zone(zone) = part { Some(zone) } else { None })
                .collect(),
            Self::Region => w.stated().region().keys().map(ToString::to_string).collect(),
            Self::Dataset => {
                let mut all: Vec<_> = w.datasets().map(|d| d.id.to_string()).collect();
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
        format!("{:<28}{}", format!("{}:{}{strength}", r.word, r.target.noun().to_uppercase()), r.about)
    };
    KINDS.iter().map(line).collect()
}

#[derive(Debug, Clone, PartialEq)]
pub struct Fault {
    pub kind: Kind,
    /// The part that it strikes; None for all workloads or all caches.
    pub on: Option<String>,
    pub from_ms: f64,
    pub length_ms: f64,
    /// The value of the key of its kind: `left`, `factor` or `share`.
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
        let mut fault = Self::new(w, record.kind, on.as_deref());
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
                (_, Some(Strength { key: known, range: (least, most), .. })) if key == *known => {
                    let number = value.parse().ok().or_else(|| Fraction::parse(value).ok().map(Fraction::get));
                    let number = number.filter(|x| (*least..=*most).contains(x));
                    fault.amount = number.ok_or_else(|| wrong(format!("expected a number from {least} to {most}")))?;
                }
                _ => {
                    let keys = [Some("from"), record.seconds.map(|_| "length"), record.kind.key()];
                    let keys: Vec<_> = keys.into_iter().flatten().map(str::to_owned).collect();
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

    /// The fault as a clause: "database is down for 10s".
    pub fn title(&self) -> String {
        let (on, x) = (self.on.as_deref().unwrap_or_default(), self.amount);
        let what = match self.kind {
            Kind::Capacity if x == 0.0 => format!("{on} is down"),
            Kind::Capacity => format!("{on} has {} of its capacity", whole_percent(x)),
            Kind::Slow => format!("{on} is {} times slower", amount(x)),
            Kind::Refuses => format!("{on} refuses connections"),
            Kind::Errors => format!("{on} fails {} of the attempts", whole_percent(x)),
            Kind::Silent if x == 1.0 => format!("{on} does not answer"),
            Kind::Silent => format!("{on} loses {} of the attempts", whole_percent(x)),
            Kind::Load if on.is_empty() => format!("the load is {} times higher", amount(x)),
            Kind::Load => format!("the load of {on} is {} times higher", amount(x)),
            Kind::Cold if on.is_empty() => return "the caches are emptied".to_owned(),
            Kind::Cold => return format!("cache {on} is emptied"),
            Kind::Instance => format!("an instance of {on} is lost"),
            Kind::Zone => format!("zone {on} is lost"),
            Kind::Region => format!("region {on} is lost"),
            Kind::Leader => format!("dataset {on} has no leader"),
        };
        format!("{what} for {}", show_ms(self.length_ms))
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
        f.write_str(self.kind.word())?;
        if let Some(on) = &self.on {
            write!(f, ":{on}")?;
        }
        if let Some(key) = self.kind.key() {
            write!(f, ",{key}={}", show_number(self.amount))?;
        }
        if self.from_ms != FROM {
            write!(f, ",from={}s", show_number(self.from_ms / 1000.0))?;
        }
        if self.kind.has_length() {
            write!(f, ",length={}s", show_number(self.length_ms / 1000.0))?;
        }
        Ok(())
    }
}
