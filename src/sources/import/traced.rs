//! Traces as values of a brief: services, calls and their order, attempts, pauses and timeouts. Each value has its
//! number of samples. Traces may be a sample themselves, so no rate is written.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use super::formats::traffic::{party, rounded, services};
use super::ids::unused;
use super::join::System;
use super::merge::{Merge, Row, State};
use super::resources::{About, Entry, Fact, Link, Rank, Remark, RemarkKind, Resources};
use super::source::{Imported, Place, Source};
use super::units::{span, whole};
use crate::collect::CollectVec;
use crate::model::brief::{Brief, Confidence, Note, NoteSource, Span, Value, to_id};
use crate::sources::traces::chance;
use crate::sources::traces::edges::{Edge, FEWEST, Served};
use crate::sources::traces::{Flow, Line};
use crate::text::number::{self, show_number, whole_percent};
use crate::text::{count, join};

/// Shorter pauses are the work of a loop, ms.
const SHORTEST_PAUSE: f64 = 5.0;

/// The evidence for a value from traces.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Evidence {
    pub samples: usize,
    /// Whether the true value may be higher.
    pub is_lower_bound: bool,
    /// Of a call that only some kinds of request make: its calls for each request of any kind.
    overall: Option<f64>,
    /// The values that chance explains, as multiples of the measured one.
    chance: [f64; 2],
}

/// The part of an import that comes from traces.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Measured {
    pub files: Vec<Arc<str>>,
    /// By the path of the value.
    pub evidence: HashMap<String, Evidence>,
    /// Entities, each with what the traces show of it.
    pub lines: Vec<(String, String)>,
    /// The entities that another recording of the same system may lack.
    rare: HashSet<String>,
}

pub(super) struct Observed {
    flow: Flow,
    edges: Vec<Edge>,
    served: Vec<Served>,
}

/// A whole number as an integer, which is how a brief reads it back.
fn times(n: f64) -> Value {
    if n.fract() == 0.0 { whole(n as u64) } else { n.into() }
}

/// The facts of one entity.
struct Writer<'a> {
    entity: String,
    place: Place,
    facts: &'a mut Vec<Fact>,
    measured: &'a mut Measured,
}

impl Writer<'_> {
    fn add(&mut self, field: &'static str, value: impl Into<Value>, samples: usize) -> Option<&mut Evidence> {
        let confidence = if samples < FEWEST { Confidence::Low } else { Confidence::High };
        let (about, source) = (About::Entity(self.entity.clone()), Source::Measured(self.place.clone()));
        self.facts.push(Fact {
            about,
            field: field.into(),
            value: value.into(),
            source,
            confidence,
            rank: Rank::Service,
        });
        let path = format!("{}.{field}", self.entity);
        self.measured
            .evidence
            .insert(path.clone(), Evidence { samples, is_lower_bound: false, overall: None, chance: [1.0; 2] });
        self.measured.evidence.get_mut(&path)
    }

    /// Any stated setting says more than a bound does.
    fn bound(&mut self, field: &'static str, value: Value, samples: usize) {
        self.add(field, value, samples).into_iter().for_each(|evidence| evidence.is_lower_bound = true);
        self.facts
            .last_mut()
            .into_iter()
            .for_each(|fact| (fact.rank, fact.confidence) = (Rank::Program, Confidence::Low));
    }

    /// Writes the attempts, their pauses and their timeout, and returns them in words.
    fn retries(&mut self, edge: &Edge) -> Vec<String> {
        let (mut said, most) = (Vec::new(), u64::from(edge.most_attempts));
        if most > 1 && edge.exhausted > 0 || most == 1 && edge.timeout.is_some() {
            self.add("attempts", whole(most), edge.exhausted);
            said.push(format!("{} ({} gave up)", count(most, "attempt"), count(edge.exhausted, "call")));
        } else if most > 1 {
            self.bound("attempts", whole(most), edge.attempts - edge.calls);
            said.push(format!("at least {most} attempts ({})", count(edge.attempts - edge.calls, "retry")));
        }
        let [first, second] = &edge.pauses;
        if first.median() >= SHORTEST_PAUSE {
            let base = span(number::rounded(first.median(), 2));
            // With jitter, the median is not the setting.
            if first.quantile(0.9) <= 1.5 * first.quantile(0.1) {
                self.add("backoff.base", base.clone(), first.len());
                let kind = if second.median() >= 1.5 * first.median() { "exponential" } else { "fixed" };
                (second.len() > 0).then(|| self.add("backoff.kind", kind, second.len()));
            }
            said.push(format!("a first pause of about {base}"));
        }
        if let Some(timeout) = edge.timeout {
            self.add("timeout", span(timeout.ms), timeout.fired);
            said.push(format!("a timeout of {} (fired {})", span(timeout.ms), count(timeout.fired, "time")));
        }
        said
    }

    /// `kinds` are the ids of the workloads, if the kinds of request are told apart.
    fn call(&mut self, edge: &Edge, kinds: &[String]) {
        let own: Vec<&str> =
            edge.kinds.iter().filter_map(|kind| kinds.get(usize::from(*kind))).map(String::as_str).collect_vec();
        let (of_kinds, overall) = (rounded(edge.per_request.0), rounded(edge.per_request.1));
        let each = if own.is_empty() { overall } else { of_kinds };
        self.add("per_request", times(each), edge.calls).into_iter().for_each(|evidence| {
            (evidence.overall, evidence.chance) = (Some(overall), chance::range_of_rate(1.0, edge.calls));
        });
        let of = if own.is_empty() { "request".to_owned() } else { format!("request of {}", join(&own, "or")) };
        let mut said = vec![format!("{}, {} for each {of}", count(edge.calls, "call"), show_number(each))];
        if !own.is_empty() {
            self.add("workloads", own, edge.calls);
        }
        if edge.is_async {
            self.add("async", true, edge.calls);
            self.add("critical", false, edge.calls);
        }
        edge.parallel.and_then(|parallel| self.add("parallel", parallel, edge.calls));
        said.extend(match edge.parallel {
            _ if edge.is_async => Some("as messages".to_owned()),
            Some(parallel) => Some(if parallel { "in parallel" } else { "in turn" }.to_owned()),
            None => (edge.at_once > 1).then(|| format!("at most {} at once", edge.at_once)),
        });
        said.extend(self.retries(edge));
        self.measured.rare.extend((edge.requests < chance::RARE).then(|| self.entity.clone()));
        self.measured.lines.push((self.entity.clone(), said.join("; ")));
    }
}

impl Observed {
    pub fn new(flow: Flow) -> Self {
        Self { edges: flow.edges(), served: flow.served(), flow }
    }

    pub fn files(&self) -> &[Arc<str>] {
        self.flow.files()
    }

    fn place(&self, (file, line): Line) -> Place {
        Place { file: Arc::clone(&self.files()[file as usize]), line }
    }

    /// Adds the calls, and without other files the services too. Returns whether the traces alone define the system.
    pub fn add_parts(&self, found: &mut Resources) -> bool {
        let (is_alone, name) = (found.workloads.is_empty(), |name| self.flow.name(name));
        let mut known = HashSet::new();
        let named = self
            .served
            .iter()
            .map(|one| (one.service, one.line))
            .chain(self.edges.iter().map(|edge| (edge.to, edge.line)));
        for (service, line) in named.filter(|(service, _)| is_alone && known.insert(*service)) {
            services(name(service), &self.place(line), found);
        }
        // A service whose caller is missing is the entry only if the traces have no other.
        let is_whole = self.served.iter().any(|one| one.is_entry);
        let is_called = |one: &Served| self.edges.iter().any(|edge| edge.to == one.service);
        let entries =
            self.served.iter().filter(|one| one.is_entry || !is_whole && one.has_unseen_caller && !is_called(one));
        found.entries.extend(entries.map(|one| Entry {
            to: party(name(one.service)),
            place: self.place(one.line),
            rank: if is_whole { 1 } else { 3 },
        }));
        found.links.extend(self.edges.iter().map(|edge| {
            let (from, to) = (party(name(edge.from)), party(name(edge.to)));
            Link { from, to, port: None, place: self.place(edge.line), confidence: Confidence::High }
        }));
        is_alone
    }

    /// Adds the values, now that the ids are known.
    pub fn values(
        &self,
        system: &System,
        is_alone: bool,
        facts: &mut Vec<Fact>,
        remarks: &mut Vec<Remark>,
    ) -> Measured {
        let mut measured = Measured { files: self.files().to_vec(), ..Measured::default() };
        if measured.files.is_empty() {
            return measured;
        }
        let files = super::report::listed(&measured.files.iter().map(|file| &**file).collect_vec());
        measured.lines.push((files.clone(), format!("{}. Traces give no rates", self.flow.extent())));
        let kind =
            if self.flow.is_cut_off() || self.flow.spans == 0 { RemarkKind::NotRead } else { RemarkKind::LeftOut };
        remarks.extend(self.flow.left_out().map(|text| Remark { kind, what: files, text, question: None }));
        let named = |name| party(self.flow.name(name));
        let path = |about: About| system.paths(&about).into_iter().next();
        let (mut kinds, all): (Vec<String>, usize) =
            (Vec::new(), self.flow.kinds.iter().map(|kind| kind.requests).sum());
        for kind in self.flow.kinds.iter().filter(|_| is_alone && self.flow.kinds.len() > 1) {
            let wanted = Some(to_id(&kind.label)).filter(|id| !id.is_empty()).unwrap_or("requests".to_owned());
            let id = unused(&wanted, |id| id != "main" && kinds.iter().all(|own| own != id));
            let entry = path(About::Service(named(kind.service))).unwrap_or_default();
            // The kinds replace the workload that every entry gets.
            let is_general = |fact: &Fact| fact.field == "entry_service" && !matches!(fact.source, Source::Measured(_));
            facts.retain(|fact| !is_general(fact) || fact.value.as_str() != entry.strip_prefix("service."));
            let entity = format!("workload.{id}");
            measured.lines.push((
                entity.clone(),
                format!(
                    "{}, {} of all",
                    count(kind.requests, "request"),
                    whole_percent(kind.requests as f64 / all as f64)
                ),
            ));
            let mut writer = Writer { entity, place: self.place(kind.line), facts, measured: &mut measured };
            writer.add("entry_service", entry.trim_start_matches("service."), kind.requests);
            kinds.push(id);
        }
        for (one, entity) in self.served.iter().filter_map(|one| Some((one, path(About::Service(named(one.service)))?)))
        {
            measured.rare.extend((one.times.len() < chance::RARE).then(|| entity.clone()));
            let mut writer = Writer { entity, place: self.place(one.line), facts, measured: &mut measured };
            for (field, share) in
                [("latency.p50", 0.5), ("latency.p99", 0.99)].into_iter().filter(|_| one.times.median() > 0.0)
            {
                let ms = one.times.quantile(share);
                if let Some(evidence) = writer.add(field, span(rounded(ms)), one.times.len()) {
                    evidence.chance = chance::range_of_quantile(&one.times, share).map(|end| end / ms);
                }
            }
        }
        for edge in &self.edges {
            if let Some(entity) = path(About::Calls { from: Some(named(edge.from)), to: named(edge.to) }) {
                Writer { entity, place: self.place(edge.line), facts, measured: &mut measured }.call(edge, &kinds);
            }
        }
        measured
    }
}

impl Measured {
    /// The evidence for a value, if it comes from traces.
    pub fn of(&self, path: &str, source: &Source) -> Option<&Evidence> {
        self.evidence.get(path).filter(|_| self.has(source))
    }

    pub fn has(&self, source: &Source) -> bool {
        source.place().is_some_and(|place| self.files.contains(&place.file))
    }

    /// Whether a stated value is within the precision of the measurement, or above its bound.
    pub fn agrees(&self, stated: &Value, value: &Imported) -> bool {
        let number = |value: &Value| match value {
            Value::String(text) => Span::parse(text).ok().map(Span::get),
            _ => value.as_float().or(value.as_integer().map(|n| n as f64)),
        };
        let (Some(evidence), Some(old), Some(new)) =
            (self.of(&value.path, &value.source), number(stated), number(&value.value))
        else {
            return false;
        };
        let factor = match value.path.rsplit('.').next() {
            Some("attempts") => 1.0,
            Some("timeout") => 1.1,
            _ => 1.25,
        };
        // A number of calls that is the same in each request does not vary.
        let [low, high] = if stated.is_integer() && value.value.is_integer() { [1.0; 2] } else { evidence.chance };
        new * low <= old * factor && (evidence.is_lower_bound || old <= new * high * factor)
    }

    /// Whether a brief from another recording differs only in rare requests. A new call is drift for any other brief.
    pub fn differs_by_chance(&self, brief: &Brief, merge: &Merge) -> bool {
        let is_measured = |note: &Note| note.source == Some(NoteSource::Measured) && super::merge::by_import(note);
        let is_chance = |row: &Row| {
            let (entity, field) = super::merge::split(&row.path);
            let varies = field == "per_request" || field.starts_with("latency.");
            // A new service counts through its calls, and their order and pauses need enough of them to show.
            let is_detail = entity.starts_with("service.") || field == "parallel" || field.starts_with("backoff.");
            // "At least three attempts" agrees with an earlier "at least two", which has a low confidence.
            let note = brief.notes.get(row.path.as_str()).or_else(|| brief.notes.get(entity));
            let raises_bound = self.evidence.get(&row.path).is_some_and(|own| own.is_lower_bound)
                && note.is_some_and(|note| is_measured(note) && note.confidence == Some(Confidence::Low));
            row.source.as_ref().is_some_and(|source| self.has(source))
                && match row.state {
                    State::New => self.rare.contains(entity) || is_detail,
                    State::Updated => self.rare.contains(entity) && varies || raises_bound,
                    _ => false,
                }
        };
        let mut changed = merge.rows.iter().filter(|row| row.state != State::Same).peekable();
        brief.notes.values().any(is_measured) && changed.peek().is_some() && changed.all(is_chance)
    }

    /// A brief that has workloads of its own keeps them, and its calls then count for all requests unless it says otherwise.
    pub fn fit(&self, brief: &Brief, values: &mut Vec<Imported>) {
        let is_workload = |value: &Imported| value.path.starts_with("workload.") && self.has(&value.source);
        let is_known = |value: &Imported| brief.has(super::merge::split(&value.path).0);
        if brief.workload.is_empty() || values.iter().filter(|value| is_workload(value)).all(is_known) {
            return;
        }
        values.retain(|value| !(is_workload(value) || value.path.ends_with(".workloads") && self.has(&value.source)));
        for value in values {
            let is_for_all = !brief.has(&format!("{}.workloads", super::merge::split(&value.path).0));
            if let Some(overall) =
                self.of(&value.path, &value.source).and_then(|evidence| evidence.overall).filter(|_| is_for_all)
            {
                value.value = times(overall);
            }
        }
    }
}
