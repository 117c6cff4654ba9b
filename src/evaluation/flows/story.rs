//! A counterexample in words: its cause, who does what, and the rows at its end.

use std::sync::Arc;

use dsbench_flows::design::Claim;
use dsbench_flows::script::Command;
use dsbench_flows::{Actor, Caption, Cause, Counterexample, Design, Fault, Place, Program, Source, TableRows};
use indexmap::IndexSet;

use super::Spot;
use crate::collect::CollectVec;
use crate::model::brief::{Id, Span, to_id};
use crate::model::system::FieldRef;
use crate::order::Order;
use crate::text::{Named, Phrase, join, phrase, some_of};

const SHOWN_ROWS: usize = 4;

/// One distinct way to violate an invariant.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Way {
    /// Its fault and its step, without a line number so that a waiver outlasts edits: `flow.pay.crash-at-db-commit`.
    pub key: FieldRef,
    pub faults: Vec<Fault>,
    /// "if pay crashes before db: commit".
    pub cause: Phrase,
    pub spot: Spot,
    pub story: Arc<Story>,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Story {
    /// "pay, first request".
    pub actors: Vec<Phrase>,
    /// "pay 1".
    pub short_names: Vec<String>,
    runs: IndexSet<Actor>,
    pub events: Vec<Event>,
    /// "then stripe.charge has 2 rows with order_id = 1".
    pub end: String,
    /// The rows of that end, for another sentence.
    pub ending: String,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Event {
    /// `None` for time, and for parts that act by themselves.
    pub actor: Option<usize>,
    pub text: Caption,
    pub fault: Option<Fault>,
    pub spot: Option<Spot>,
    /// The values that a run has chosen, if the event is only its start.
    pub start_values: Option<String>,
    pub is_read: bool,
    pub takes_time: bool,
    /// The committed rows after it.
    pub tables: Arc<[TableRows]>,
    pub commands: Vec<(Actor, Command)>,
}

impl Story {
    /// From events in words, each with the name of its actor.
    pub(super) fn told(all: Vec<(Option<String>, String)>, end: &str) -> Self {
        let mut names = IndexSet::new();
        let event = |(name, text): (Option<String>, String)| Event {
            actor: name.map(|name| names.insert_full(name).0),
            text: text.into(),
            fault: None,
            spot: None,
            start_values: None,
            is_read: false,
            takes_time: false,
            tables: Arc::new([]),
            commands: Vec::new(),
        };
        let events = all.into_iter().map(event).collect_vec();
        let actors = Vec::from_iter(names);
        Self {
            actors: actors.iter().map(Phrase::from).collect_vec(),
            short_names: actors,
            runs: IndexSet::new(),
            events,
            end: end.to_owned(),
            ending: String::new(),
        }
    }

    /// Each event with its actor, and the end.
    pub fn sentences(&self) -> Vec<String> {
        self.phrases().into_iter().map(Phrase::into_string).collect_vec()
    }

    /// The same with the names marked.
    pub fn phrases(&self) -> Vec<Phrase> {
        self.events.iter().map(|event| self.sentence(event)).chain([Phrase::from(&self.end)]).collect_vec()
    }

    /// The same with one sentence for all that an actor does before another one acts.
    pub fn turns(&self) -> Vec<Phrase> {
        let turns = self.events.chunk_by(|a, b| a.actor == b.actor && a.fault.is_none());
        let sentence =
            |turn: &[Event]| turn[1..].iter().fold(self.sentence(&turn[0]), |all, next| all + "; " + &next.text);
        turns.map(sentence).chain([Phrase::from(&self.end)]).collect_vec()
    }

    pub fn short_name(&self, run: Actor) -> Option<String> {
        self.runs.get_index_of(&run).map(|place| self.short_names[place].clone())
    }

    pub fn sentence(&self, event: &Event) -> Phrase {
        event.actor.map_or_else(|| Phrase::of(&event.text), |actor| phrase!("{}: {}", self.actors[actor], event.text))
    }
}

impl Way {
    /// Its cause names the step of the victim.
    pub(super) fn of_deadlock(program: &Program, invariant: usize, found: &Counterexample) -> Self {
        let mut way = Self::new(program, invariant, found);
        "then the request fails, since nothing catches or retries it"
            .clone_into(&mut Arc::make_mut(&mut way.story).end);
        let step = found.cause.place.step().map(|step| program.steps[step].summary.to_string()).unwrap_or_default();
        Self { cause: phrase!("at \"{step}\""), ..way }
    }

    pub(super) fn new(program: &Program, invariant: usize, found: &Counterexample) -> Self {
        let design = &program.design;
        let spot = |step: usize| Spot::new(design, program.steps[step].at);
        let actors: IndexSet<Actor> = found.events.iter().filter_map(|event| event.actor).collect();
        let events = found.events.iter().map(|event| Event {
            actor: event.actor.and_then(|actor| actors.get_index_of(&actor)),
            text: event.text.clone(),
            fault: event.fault,
            spot: event.step.map(spot),
            start_values: event.start_values.clone(),
            is_read: event.is_read,
            takes_time: event.takes_time,
            tables: Arc::clone(&event.tables),
            commands: event.commands.clone(),
        });
        let ending = ending(design, invariant, found);
        let story = Story {
            actors: actors.iter().map(|actor| actor_name(design, *actor, &actors)).collect_vec(),
            events: events.collect_vec(),
            end: format!("then {ending}"),
            ending,
            short_names: actors.iter().map(|actor| short_name(design, *actor, &actors)).collect_vec(),
            runs: actors,
        };
        let last = found.events.iter().filter_map(|event| event.step).rfind(|&step| !program.steps[step].is_implied);
        Self {
            key: key(program, found.cause),
            faults: found.faults.clone(),
            cause: cause(program, found),
            spot: found
                .cause
                .place
                .step()
                .or(last)
                .map_or_else(|| Spot::new(design, Source::Condition(invariant).at(0)), spot),
            story: Arc::new(story),
        }
    }
}

fn short_name(design: &Design, actor: Actor, all: &IndexSet<Actor>) -> String {
    let (name, runs) = (&design.flows[actor.flow].name, || all.iter().filter(|other| other.flow == actor.flow));
    let place = runs().position(|other| *other == actor).filter(|_| runs().count() > 1);
    place.map_or_else(|| name.clone(), |place| format!("{name} {}", place + 1))
}

fn actor_name(design: &Design, actor: Actor, all: &IndexSet<Actor>) -> Phrase {
    let flow = &design.flows[actor.flow];
    let numbers: IndexSet<u8> = all.iter().filter(|other| other.flow == actor.flow).map(|other| other.number).collect();
    let place = numbers.get_index_of(&actor.number).unwrap_or_default();
    let noun = if flow.on.is_none() { "request" } else { "run" };
    let which = ["first", "second", "third"]
        .get(place)
        .map_or_else(|| format!("{noun} {}", place + 1), |word| format!("{word} {noun}"));
    let name = Named(&flow.name);
    match (numbers.len(), actor.is_repeat) {
        (1, false) => Phrase::of(name),
        (1, true) => phrase!("{name}, repeated by its client"),
        (_, false) => phrase!("{name}, {which}"),
        (_, true) => phrase!("{name}, {which} repeated"),
    }
}

pub(super) fn key(program: &Program, cause: Cause) -> FieldRef {
    let entity = |kind, name: &str| FieldRef::entity(kind, &Id::from(name));
    let (design, word) = (&program.design, cause.fault.map_or("no-fault", Fault::word));
    match cause.place {
        Place::Step(step) => {
            let step = &program.steps[usize::from(step)];
            let number = if step.namesakes > 0 { format!("-{}", step.namesakes + 1) } else { String::new() };
            let name = Id::from(format!("{word}-at-{}{number}", to_id(&step.summary.to_string())).as_str());
            entity("flow", &design.flows[step.flow].name).field(name.text())
        }
        Place::Flow(flow) => entity("flow", &design.flows[usize::from(flow)].name).field(word),
        Place::Store(store) => entity("dataset", &design.stores[usize::from(store)].name).field(word),
        Place::Anywhere => FieldRef::single("flow", word),
    }
}

fn cause(program: &Program, found: &Counterexample) -> Phrase {
    let design = &program.design;
    let step = found.cause.place.step().map(|step| &program.steps[step]);
    let name = match found.cause.place {
        Place::Flow(flow) => Some(&design.flows[usize::from(flow)].name),
        Place::Store(store) => Some(&design.stores[usize::from(store)].name),
        Place::Step(_) | Place::Anywhere => step.map(|step| &design.flows[step.flow].name),
    };
    let owner = name.map_or_else(|| "a run".into(), |name| Phrase::of(Named(name)));
    let step =
        step.map(
            |step| if step.summary.is_keyword("end") { "its end".to_owned() } else { format!("\"{}\"", step.summary) },
        );
    let last = match (found.cause.fault, step) {
        (None, _) if found.events.is_empty() => "from the start".into(),
        (None, Some(step)) => phrase!("without any fault, when {owner} reaches {step}"),
        (None, None) => "without any fault".into(),
        (Some(Fault::Crash), Some(step)) => phrase!("if {owner} crashes before {step}"),
        (Some(Fault::Crash), None) => phrase!("if a crash loses a message for {owner}"),
        (Some(Fault::Timeout), Some(step)) => phrase!("if {step} times out in {owner}"),
        (Some(Fault::Timeout), None) => phrase!("if the client of {owner} stops waiting"),
        (Some(Fault::Duplicate), _) => phrase!("if {owner} gets a message twice"),
        (Some(Fault::Pause), Some(step)) => phrase!("if {owner} pauses before {step}"),
        (Some(Fault::Pause), None) => phrase!("if {owner} pauses"),
        (Some(Fault::Failover), _) => design
            .stores
            .iter()
            .find(|store| Some(&store.name) == name)
            .map(|store| phrase!("if {}", store.failover()))
            .unwrap_or_default(),
    };
    match found.faults.split_last() {
        Some((_, earlier @ [_, ..])) => {
            phrase!("{last}, after {}", join(earlier.iter().map(|own| format!("a {}", own.word())), "and"))
        }
        _ => last,
    }
}

fn ending(design: &Design, invariant: usize, found: &Counterexample) -> String {
    let null = found.is_null.then(|| "the condition is null, which counts as false".to_owned());
    let invariant = &design.invariants[invariant];
    let is_comparison = invariant.claim == Claim::Sequential;
    let was_filled = |table: &&TableRows| {
        found
            .events
            .iter()
            .flat_map(|event| event.tables.iter())
            .any(|own| own.name == table.name && !own.rows.is_empty())
    };
    let mut facts: Vec<String> = found
        .tables
        .iter()
        .filter(|table| !is_comparison || was_filled(table))
        .map(|table| rows_in_words(&changed_rows_first(table, found), invariant.claim != Claim::Once))
        .chain(null)
        .collect_vec();
    if facts.is_empty() {
        facts.push("the condition is false".to_owned());
    }
    if invariant.claim == Claim::Final {
        facts.push("a final row has changed".to_owned());
    } else if invariant.claim.is_eventual() && !is_comparison {
        let within = invariant.within.map(|ms| format!(" within {}", Span::natural(ms as f64)));
        facts.push(format!("no later step corrects that{}", within.unwrap_or_default()));
    }
    facts.join("; ")
}

/// Where not all rows are shown, those of the start say the least.
fn changed_rows_first(table: &TableRows, found: &Counterexample) -> TableRows {
    let mut sorted = table.clone();
    let start = found.events.first().and_then(|event| event.tables.iter().find(|own| own.name == table.name));
    if let Some(start) = start.filter(|_| table.rows.len() > SHOWN_ROWS) {
        sorted.rows.order_by_key(|row| start.rows.contains(row));
    }
    sorted
}

fn rows_in_words(table: &TableRows, with_numbers: bool) -> String {
    let values = |row: &[String], from: usize| {
        let pairs = table
            .columns
            .iter()
            .zip(row)
            .skip(from)
            .filter(|(name, value)| !matches!((name.as_str(), value.as_str()), ("result", "null") | (_, "?")));
        pairs.map(|(name, value)| format!("{name} = {value}")).collect_vec().join(", ")
    };
    let (name, from) = (&table.name, usize::from(table.is_numbered && table.rows.len() > 1));
    match &table.rows[..] {
        [] => format!("{name} is empty"),
        [first, rest @ ..] if rest.iter().all(|row| row[from..] == first[from..]) => {
            let with = Some(values(first, from)).filter(|all| !all.is_empty()).map(|all| format!(" with {all}"));
            format!("{name} has {}{}", crate::text::count(table.rows.len(), "row"), with.unwrap_or_default())
        }
        rows => format!(
            "{name} has {}",
            some_of(
                rows.iter().map(|row| format!("({})", values(row, if with_numbers { 0 } else { from }))),
                SHOWN_ROWS
            )
        ),
    }
}
