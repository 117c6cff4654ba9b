//! One row of the table of capacity.

use super::ITEM_AS_REQUEST;
use super::cases::{Kind, Worst};
use super::measure::{Measure, number, time_left};
use super::{Member, Step, Subject};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::load::exceeds;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Resource {
    Requests,
    /// The requests of one shard or partition.
    Partition,
    /// A limiter, or the limit of a provider.
    RateLimit,
    /// Threads, workers, and the connections of a pool that calls keep busy.
    Threads,
    Connections,
    Disk,
    Bandwidth,
    ReplicationLog,
    Backlog,
    /// The time for which a message waits.
    Delay,
    Recovery,
    DataLoss,
}

impl Resource {
    /// Its name in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::Requests => "requests",
            Self::Partition => "partition",
            Self::RateLimit => "rate_limit",
            Self::Threads => "threads",
            Self::Connections => "connections",
            Self::Disk => "disk",
            Self::Bandwidth => "bandwidth",
            Self::ReplicationLog => "replication_log",
            Self::Backlog => "backlog",
            Self::Delay => "delay",
            Self::Recovery => "recovery",
            Self::DataLoss => "data_loss",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Verdict {
    Short,
    /// Nothing stated is exceeded, but the need is a hazard in itself.
    Risk,
    /// A value that decides it is not stated.
    Open,
    Enough,
}

impl Verdict {
    pub fn word(self) -> &'static str {
        match self {
            Self::Short => "short",
            Self::Risk => "risk",
            Self::Open => "open",
            Self::Enough => "enough",
        }
    }
}

/// The harm of a row that falls short.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// It needs an event that the brief does not promise to tolerate.
    Advice,
    Warning,
    /// The stated values disprove a promise.
    Error,
}

/// The reason why a shortage fails no request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Relief {
    /// A queue holds the excess until the load falls.
    Queue,
    /// The caller does without the callee.
    Fallback,
}

/// The rate of the consumers at which a wait meets its limit.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NeededRate {
    pub per_s: f64,
    /// Whether autoscaling comes early enough to provide it.
    pub is_after_scaling: bool,
    /// The consumer, if nothing but its capacity is below that rate.
    pub consumer: Option<Id>,
    /// A part behind the consumers that allows less.
    pub behind: Option<Id>,
    /// Whether one partition alone would be too much for an instance.
    pub exceeds_partition: bool,
}

/// The time for which one request takes a thread or a connection.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Occupancy {
    /// None stands for the peak.
    pub failure: Option<FieldRef>,
    pub ms: f64,
}

#[derive(Debug, Clone)]
pub(crate) struct Row {
    pub at: FieldRef,
    pub resource: Resource,
    pub subject: Subject,
    pub measure: Measure,
    /// At the peak without a failure.
    pub usual: Option<f64>,
    pub need: Option<f64>,
    pub has: Option<f64>,
    /// The field that states the supply, or that would.
    pub field: FieldRef,
    /// The arithmetic of the need, and what follows from it.
    pub because: Phrase,
    pub remarks: Vec<Phrase>,
    /// A field that is not stated and can raise the need. Those that can lower it are the deciding inputs.
    pub doubt: Option<FieldRef>,
    pub is_risk: bool,
    pub relief: Option<Relief>,
    pub weight: Weight,
    /// The failure with the highest need, and the need in each tolerated one; none stands for the peak.
    pub failure: Option<FieldRef>,
    pub by_failure: Vec<(Option<FieldRef>, f64)>,
    /// For threads and pools: at the peak, and in each slowdown that users must not notice.
    pub occupancy: Vec<Occupancy>,
    /// The multiple of the peak at which it runs out, in the case with the highest need.
    pub runs_out_at: Option<f64>,
    pub runs_out_in: Option<Phrase>,
    /// The equal units, such as instances, that each have this need.
    pub(super) units: f64,
    /// The load of that case as a multiple of the peak.
    pub(super) surge: f64,
    /// The time until its disk is full, ms.
    pub full_in: Option<f64>,
    /// The same if each write adds an item, which is not stated.
    pub(super) may_fill_in: Option<f64>,
    /// The place of its data: "disk" or "memory".
    pub medium: &'static str,
    /// Whether some of its backlog is never worked off.
    pub is_endless: bool,
    /// Whether the size of a request stands in for that of an item.
    pub takes_request_size: bool,
    pub needed_rate: Option<NeededRate>,
    /// For a wait that grows evenly during a burst, the time that the mean rate takes to send as many messages, ms.
    pub(super) burst_ms: Option<f64>,
    /// For the busiest partition, the load of the average one.
    pub mean: Option<f64>,
    /// For a backlog, the time in which it is worked off, ms.
    pub drains_in: Option<f64>,
    /// Whether that time follows from a limit behind the consumers, whose own rate is not known.
    pub drains_at_best: bool,
    /// The known steps of a recovery, in their order.
    pub steps: Vec<Step>,
    pub trace: Provenance,
}

impl Row {
    pub(super) fn new(
        at: FieldRef,
        resource: Resource,
        subject: impl Into<Subject>,
        measure: Measure,
        field: FieldRef,
    ) -> Self {
        Self {
            at,
            resource,
            subject: subject.into(),
            measure,
            usual: None,
            need: None,
            has: None,
            field,
            because: Phrase::new(),
            remarks: Vec::new(),
            doubt: None,
            is_risk: false,
            relief: None,
            weight: Weight::Warning,
            failure: None,
            by_failure: Vec::new(),
            occupancy: Vec::new(),
            runs_out_at: None,
            runs_out_in: None,
            units: 1.0,
            surge: 1.0,
            full_in: None,
            may_fill_in: None,
            medium: "disk",
            is_endless: false,
            takes_request_size: false,
            needed_rate: None,
            burst_ms: None,
            drains_in: None,
            drains_at_best: false,
            mean: None,
            steps: Vec::new(),
            trace: Provenance::new(),
        }
    }

    /// Takes a need that grows with the load. `arithmetic` follows the name of its world.
    pub(super) fn needing(mut self, worst: Worst<'_>, has: Option<f64>, arithmetic: impl std::fmt::Display) -> Self {
        self.because = match worst.case.opening() {
            Some(opening) => phrase!("{opening}, {arithmetic}"),
            None => Phrase::of(arithmetic),
        };
        let uncached = worst.case.uncached.iter().find(|(at, _)| *at == self.at);
        self.remarks.extend(uncached.map(|(_, cache)| phrase!("the cache {cache} is lost too")));
        let is_short = worst.by_failure.iter().any(|(_, need)| has.is_some_and(|has| exceeds(*need, has)));
        self.weight = if worst.case.kind == Kind::Cold && !is_short { Weight::Advice } else { self.weight };
        self.runs_out_at = has.filter(|_| self.trace.is_proven()).map(|has| has / worst.need);
        self.runs_out_in = self.runs_out_at.and_then(|_| worst.case.opening());
        self.surge = worst.case.world.load;
        self.usual = worst.usual.filter(|_| self.trace.is_proven());
        Self { need: Some(worst.need), has, failure: worst.case.failure, by_failure: worst.by_failure, ..self }
    }

    pub fn name(&self) -> &'static Name {
        self.at.name()
    }

    /// "rails, each instance".
    pub fn title(&self) -> Phrase {
        if self.name().is_empty() { Phrase::of(self.subject) } else { phrase!("{}, {}", self.at.named(), self.subject) }
    }

    /// Its id as a statement: `limit/service.rails#each-instance`.
    pub fn id(&self) -> String {
        format!("limit/{}#{}", self.at, crate::text::slug(&self.subject.to_string()))
    }

    /// Whether the need is above the supply, proven or not.
    pub fn is_exceeded(&self) -> bool {
        self.need.zip(self.has).is_some_and(|(need, has)| exceeds(need, has))
    }

    /// Whether it is a wait above the threshold of an objective.
    pub fn misses(&self, slo: &FieldRef) -> bool {
        self.field == slo.field("threshold") && self.is_exceeded() && self.weight != Weight::Advice
    }

    /// The share of an objective's error budget that one burst uses, until its backlog is gone.
    pub fn budget_per_burst(&self, slo: &SloView<'_>) -> Option<f64> {
        let late = 1.0 - slo.threshold().value?.get() / self.need?;
        let budget_ms = (1.0 - slo.objective().value?.get()) * slo.window().value?.get();
        (late > 0.0 && self.weight != Weight::Advice && self.trace.is_proven())
            .then_some(late * self.burst_ms? / budget_ms)
    }

    /// Whether each peak exceeds it, and a queue holds the excess.
    pub fn levels_peak(&self) -> bool {
        self.relief == Some(Relief::Queue) && self.usual.zip(self.has).is_some_and(|(usual, has)| exceeds(usual, has))
    }

    /// The time for which a queue can level a load before new messages wait for so long, ms.
    pub fn levels_for(&self, load: f64, wait_ms: f64) -> Option<f64> {
        self.falls_behind_in(load, wait_ms).filter(|_| self.relief == Some(Relief::Queue))
    }

    /// The time until the excess of a load amounts to so long a wait, ms.
    pub fn falls_behind_in(&self, load: f64, wait_ms: f64) -> Option<f64> {
        let has = self.has.filter(|has| exceeds(load, *has))?;
        Some(wait_ms * has / (load - has))
    }

    /// Names the instances that would be enough, where so many equal ones are too few.
    pub(super) fn count_instances(&mut self, running: f64) {
        let needed = self.need.zip(self.has).map(|(need, has)| (running * need / has - 1e-9).ceil());
        let needed = needed.filter(|needed| needed.is_finite() && self.is_exceeded());
        self.remarks.extend(
            needed.map(|needed| phrase!("that takes {} running instances, not {}", number(needed), number(running))),
        );
    }

    /// Whether steps that are not stated add to its time.
    pub fn is_lower_bound(&self) -> bool {
        self.resource == Resource::Recovery && self.doubt.is_some()
    }

    /// Whether it is a recovery from a backup.
    pub fn has_restore(&self) -> bool {
        self.steps.contains(&Step::Restore)
    }

    /// Whether its supply is the limit of an external service, which rejects the calls above it.
    pub fn is_of_provider(&self) -> bool {
        self.resource == Resource::RateLimit && self.at.kind == "service" && self.field == self.at.field("capacity")
    }

    pub fn is_problem(&self) -> bool {
        self.is_exceeded() || self.is_risk
    }

    pub fn verdict(&self) -> Verdict {
        match self.need.zip(self.has) {
            _ if self.is_exceeded() && self.trace.is_proven() => Verdict::Short,
            _ if self.is_risk => Verdict::Risk,
            Some(_) if !self.is_exceeded() && self.doubt.is_none() => Verdict::Enough,
            _ => Verdict::Open,
        }
    }

    /// Its verdict for a reader, unless it is open. A time has a target, and is not "short".
    pub fn mark(&self) -> Option<&'static str> {
        match (self.verdict(), self.measure) {
            (Verdict::Open, _) => None,
            (Verdict::Short, Measure::Time) => Some("missed"),
            (Verdict::Enough, Measure::Time) => Some("met"),
            (Verdict::Enough, _) if self.resource == Resource::Requests && self.is_used_up() => Some("no headroom"),
            (other, _) => Some(other.word()),
        }
    }

    fn is_used_up(&self) -> bool {
        self.need.zip(self.has).is_some_and(|(need, has)| !exceeds(has, need))
    }

    /// Its need in a tolerated failure, or at the peak.
    pub fn need_in(&self, failure: Option<FieldRef>) -> Option<f64> {
        self.by_failure.iter().find(|(own, _)| *own == failure).map(|(_, need)| *need)
    }

    /// The least value of a field that would state its missing supply. The capacity of a service is that of all instances.
    pub fn least_for(&self, path: &str) -> Option<String> {
        let need =
            self.need.filter(|_| self.has.is_none() && self.trace.is_proven() && self.measure != Measure::Time)?;
        let is_total =
            self.resource == Resource::Requests && self.at.kind == "service" && self.at.field("capacity").reads(path);
        let units = if is_total { self.units } else { self.field.reads(path).then_some(1.0)? };
        Some(self.measure.show(self.measure.at_least(need * units)))
    }

    /// The field whose value would decide an open row.
    pub fn waits_for(&self) -> Option<FieldRef> {
        let deciding = || self.trace.deciding().first().map(|input| input.at);
        match (self.verdict(), self.need, self.has) {
            (Verdict::Open, Some(_), None) => Some(self.field),
            (Verdict::Open, ..) if self.is_exceeded() => deciding(),
            (Verdict::Open, ..) => self.doubt,
            _ => None,
        }
    }

    /// The need as it is printed: rounded up, but not past a supply that meets it.
    pub fn least(&self) -> Option<f64> {
        let least = self.measure.at_least(self.need?);
        Some(self.has.filter(|_| !self.is_exceeded()).map_or(least, |has| has.min(least)))
    }

    /// Its usual load, its need and its supply; empty where one is not known.
    pub fn cells(&self) -> [String; 3] {
        let usual =
            self.usual.map(|usual| if Some(usual) == self.need { self.least().unwrap_or(usual) } else { usual });
        let [usual, need, has] =
            [usual, self.least(), self.has].map(|x| x.map_or_else(String::new, |x| self.measure.show(x)));
        let target = match self.field.field {
            _ if has.is_empty() => "",
            "rto" => "RTO ",
            "rpo" => "RPO ",
            "threshold" => "target ",
            "objective" => "budget ",
            _ => "",
        };
        // Pools open their connections on demand.
        let is_ceiling = self.resource == Resource::Connections && !usual.is_empty();
        let usual = if is_ceiling { format!("up to {usual}") } else { usual };
        [usual, need, format!("{target}{has}")]
    }

    pub fn may_fill_within_a_year(&self) -> bool {
        self.full_in.or(self.may_fill_in).is_some_and(|ms| ms < super::measure::YEAR_MS)
    }

    /// Whether it falls short if, and only if, an item is as large as a request.
    pub fn waits_for_item_size(&self) -> bool {
        self.is_exceeded() && matches!(&self.trace.deciding()[..], [only] if only.at.field == "item_bytes")
    }

    /// The question that decides whether its disk is too small, or is full within a year.
    pub fn question_on_disk(&self) -> Option<Phrase> {
        let ([_, need, has], name, medium) = (self.cells(), self.name(), self.medium);
        if self.resource == Resource::Disk && self.waits_for_item_size() {
            return Some(phrase!(
                "Is an item of {name} as large as a request? Then a node needs {need} of {medium}, and has {has}"
            ));
        }
        if let Some(ms) = self.full_in.filter(|_| self.may_fill_within_a_year() && !self.is_problem()) {
            return Some(phrase!("When does {name} get more {medium}? It is full in {}", time_left(ms)));
        }
        let ms = self.may_fill_in.filter(|_| self.may_fill_within_a_year())?;
        Some(phrase!(
            "How fast does {name} grow? If each write adds an item, its {medium} is full in {}",
            time_left(ms)
        ))
    }

    /// Its arithmetic, and what follows from it.
    pub fn arithmetic(&self) -> Phrase {
        self.arithmetic_with(self.takes_request_size.then(|| Phrase::from(ITEM_AS_REQUEST)).as_ref())
    }

    /// The same with or without its assumption, which a document states only once.
    pub fn arithmetic_with(&self, assumption: Option<&Phrase>) -> Phrase {
        let full = self.full_in.map(|ms| phrase!("full in {}", time_left(ms)));
        let all = std::iter::once(&self.because).chain(&self.remarks).chain(assumption).chain(&full);
        all.filter(|text| !text.is_empty()).joined("; ")
    }

    /// The same with the answer that it waits for beside its supply.
    pub fn explanation(&self) -> Phrase {
        let doubt = self.doubt.filter(|_| self.verdict() == Verdict::Open);
        match (self.arithmetic(), self.waits_for().filter(|at| *at != self.field).or(doubt)) {
            (text, None) => text,
            (text, Some(at)) if text.is_empty() => phrase!("state {at}"),
            (text, Some(at)) => phrase!("{text}; state {at}"),
        }
    }

    /// "needs 38/s, has 50/s", after a colon.
    fn amounts(&self) -> String {
        let [_, need, has] = self.cells();
        let limit = if has.starts_with(char::is_numeric) { "limit " } else { "" };
        match (need.is_empty(), has.is_empty(), self.measure == Measure::Time) {
            (true, true, _) => String::new(),
            (true, false, true) => format!(": {limit}{has}"),
            (true, false, false) => format!(": has {has}"),
            (false, true, true) => format!(": {need}"),
            (false, true, false) => format!(": needs {need}"),
            (false, false, true) => format!(": {need} ({limit}{has})"),
            (false, false, false) => format!(": needs {need}, has {has}"),
        }
    }

    /// "rails, each instance: needs 38/s, has 50/s".
    pub fn comparison(&self) -> Phrase {
        phrase!("{}{}", self.title(), self.amounts())
    }

    /// The same as a clause: "each instance of rails gets 38/s, but handles 30/s".
    pub fn statement(&self) -> Phrase {
        let ([_, need, has], name, subject) = (self.cells(), self.name(), self.subject);
        let but = |verb: &str| if has.is_empty() { String::new() } else { format!(", but {verb} {has}") };
        match (subject, self.measure) {
            _ if need.is_empty() || name.is_empty() => self.comparison(),
            (Subject::Each(_), Measure::Rate) => phrase!("{subject} of {name} gets {need}{}", but("handles")),
            (Subject::Busiest(_), Measure::Rate) => phrase!("the {subject} of {name} gets {need}{}", but("handles")),
            (Subject::OfBusiest(..), Measure::Rate) => {
                phrase!("the {subject} of {name} reach {need}{}", but("it handles"))
            }
            (Subject::Gate { noun, callee, is_each }, Measure::Count) => {
                let owner = if is_each { phrase!("each instance of {name}") } else { Phrase::of(name) };
                let noun = if noun == "pool" { "connections in its pool" } else { noun };
                let purpose = callee.map_or_else(Phrase::new, |callee| phrase!(" for {callee}"));
                phrase!("{owner} needs {need} {noun}{purpose}{}", but("has"))
            }
            _ if self.resource == Resource::Connections => {
                phrase!("the callers of {name} can open {need} connections{}", but("it accepts"))
            }
            (_, Measure::Time) if has.is_empty() => phrase!("for {name}, the {subject} is {need}"),
            (_, Measure::Time) => phrase!("for {name}, the {subject} is {need} ({has})"),
            _ => phrase!("{name} needs {need} ({subject}){}", but("has")),
        }
    }

    /// The condition on a supply that is not stated: "each instance of rails handles 38/s".
    pub fn requirement(&self) -> Phrase {
        let ([_, need, _], name, subject) = (self.cells(), self.name(), self.subject);
        match (subject, self.resource) {
            _ if name.is_empty() => phrase!("the {subject} can carry {need}"),
            _ if self.measure == Measure::Time => phrase!("for {name}, {need} is acceptable as the {subject}"),
            (Subject::Each(Member::ActiveInstance) | Subject::Busiest(_), _) => {
                phrase!("the {subject} of {name} handles {need}")
            }
            (Subject::Each(_), _) => phrase!("{subject} of {name} handles {need}"),
            (_, Resource::Connections) => phrase!("{name} accepts {need} connections"),
            (Subject::Gate { noun, callee: None, is_each: true }, Resource::Threads) => {
                phrase!("each instance of {name} has {need} {noun}")
            }
            (Subject::Plain(noun), Resource::Threads) => phrase!("{name} has {need} {noun}"),
            (_, Resource::Threads) => phrase!("{name} has {need} ({subject})"),
            (_, Resource::Disk | Resource::Backlog | Resource::ReplicationLog) => {
                phrase!("{name} has room for {need} ({subject})")
            }
            (Subject::Plain(_), Resource::Requests | Resource::RateLimit)
                if self.field == self.at.field("capacity") =>
            {
                phrase!("{name} handles {need}")
            }
            _ => phrase!("{name} handles {need} ({subject})"),
        }
    }

    /// "each instance: needs 38/s, has 50/s: enough".
    pub fn headline(&self) -> String {
        format!(
            "{}{}{}",
            self.subject,
            self.amounts(),
            self.mark().map_or_else(String::new, |mark| format!(": {mark}"))
        )
    }

    /// The whole row in one line.
    pub fn sentence(&self) -> Phrase {
        let name = if self.name().is_empty() { Phrase::new() } else { phrase!("{}, ", self.at.named()) };
        phrase!("{name}{}; {}", self.headline(), self.explanation())
    }
}
