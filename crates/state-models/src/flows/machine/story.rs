//! The words for each step of a counterexample.

use super::Fault;
use super::canonical::FAR_MS;
use super::state::{Answer, Frame};
use super::transition::Transition;
use crate::flows::caption::Caption;
use crate::flows::fixed_time;
use crate::flows::program::{DEADLINE, KeyCommand, KeyStep, Op, Program, SqlStep, StepId, Times, Trigger, VALUE};
use crate::flows::sql::{Action, Expr, TableId, Write, WriteKind};
use crate::flows::texts::{marked, uuid_mark};
use crate::flows::value::{Row, Value};

/// A run of a counterexample. Runs of a timer, handler or called flow that follow each other share a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Actor {
    pub flow: usize,
    pub number: u8,
    pub is_repeat: bool,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Event {
    /// `None` for time, and for stores and providers that act by themselves.
    pub actor: Option<Actor>,
    pub step: Option<StepId>,
    pub text: Caption,
    /// Whether its step reads from its part.
    pub is_read: bool,
    pub fault: Option<Fault>,
    pub commands: Vec<(Actor, super::script::Command)>,
    /// The values that a run has chosen, if the event is only its start: `amount = 5`.
    pub start_values: Option<String>,
    /// Whether time passes.
    pub takes_time: bool,
    /// The committed rows after it.
    pub tables: std::sync::Arc<[crate::flows::search::TableRows]>,
}

/// In the largest unit that divides it.
pub(super) fn duration(ms: i64) -> String {
    let units = [(86_400_000, "d"), (3_600_000, "h"), (60_000, "min"), (1000, "s")];
    let (size, unit) = units.into_iter().find(|(size, _)| ms % size == 0).unwrap_or((1, "ms"));
    format!("{}{unit}", ms / size)
}

pub(super) fn unquoted(value: Value, program: &Program) -> String {
    match value {
        Value::Null => "null".to_owned(),
        Value::Opaque { .. } => "?".to_owned(),
        Value::Bool(flag) => flag.to_string(),
        Value::Int(number) => number.to_string(),
        Value::Token(number) => format!("token-{}", number + 1),
        Value::FixedTime(time) => fixed_time::print(time),
        Value::Time { ms: 0, .. } => "now".to_owned(),
        Value::Time { ms: ms @ 1.., .. } => format!("now + {}", duration(ms)),
        Value::Time { ms, .. } if ms > -FAR_MS / 2 => format!("now - {}", duration(-ms)),
        Value::Time { class: Times::UNUSED, .. } => "a time".to_owned(),
        Value::Time { ms, .. } if ms < -5 * FAR_MS / 2 => "a still earlier time".to_owned(),
        Value::Time { ms, .. } if ms < -3 * FAR_MS / 2 => "an earlier time".to_owned(),
        Value::Time { .. } => "a past time".to_owned(),
        Value::Text(text) => {
            let spell = |letter| match marked(letter) {
                Some(number) => {
                    format!("{}-{}", if letter == uuid_mark(number) { "uuid" } else { "token" }, number + 1)
                }
                None => letter.to_string(),
            };
            program.texts.get(text).chars().map(spell).collect()
        }
    }
}

pub(crate) fn show(value: Value, program: &Program) -> String {
    let text = unquoted(value, program);
    if matches!(value, Value::Text(_) | Value::FixedTime(_)) { format!("'{}'", text.replace('\'', "''")) } else { text }
}

fn commas(parts: impl Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join(", ")
}

pub(super) fn show_list(values: &[Value], program: &Program) -> String {
    commas(values.iter().map(|value| show(*value, program)))
}

fn show_rows(rows: &[Row], program: &Program) -> String {
    commas(rows.iter().map(|row| format!("({})", show_list(row, program))))
}

/// `stripe: charge(1, key = 1)`.
pub(super) fn describe_fields(
    program: &Program,
    table: TableId,
    arguments: &[(usize, Expr)],
    row: &[Value],
) -> Caption {
    let table = &program.tables[table];
    let argument = |&(column, _): &(usize, Expr)| {
        format!("{}{}", if table.columns[column].name == "key" { "key = " } else { "" }, show(row[column], program))
    };
    Caption::at(&*table.part, format!("{}({})", table.name, commas(arguments.iter().map(argument))))
}

impl Frame {
    pub(super) fn actor(&self) -> Actor {
        Actor { flow: self.flow, number: self.lane.0.0, is_repeat: self.lane.0.1 }
    }
}

impl Transition<'_> {
    fn record(&mut self, event: Event) {
        if let Some(events) = self.events.as_mut().filter(|_| !event.text.action.is_empty()) {
            events.push(event);
        }
    }

    /// An event of the current step, unless its text is empty.
    pub fn tell<T: Into<Caption>>(&mut self, text: impl FnOnce(&Self) -> T) {
        if self.events.is_some() {
            self.record(Event {
                actor: Some(self.run.frame.actor()),
                step: self.instruction().step,
                text: text(self).into(),
                is_read: match &self.instruction().op {
                    Op::Sql(step) => {
                        matches!(step.statement.action, Action::Select(_)) && step.statement.writes().next().is_none()
                    }
                    Op::Key(step) => matches!(step.command, KeyCommand::Get),
                    _ => false,
                },
                ..Event::default()
            });
        }
    }

    /// An event of the whole run, and not of one step.
    pub fn tell_of_run(&mut self, text: impl FnOnce(&Self) -> String) {
        if self.events.is_some() {
            self.record(Event {
                actor: Some(self.run.outermost().actor()),
                step: None,
                text: text(self).into(),
                fault: self.label.cause.fault,
                ..Event::default()
            });
        }
    }

    pub fn tell_all(&mut self, text: impl FnOnce() -> String) {
        if self.events.is_some() {
            self.record(Event { text: text().into(), ..Event::default() });
        }
    }

    /// Extends the last event.
    pub fn tell_more(&mut self, text: impl FnOnce() -> String) {
        if let Some(last) = self.events.as_mut().and_then(|events| events.last_mut()) {
            last.text.action.push_str(&text());
        }
    }

    pub fn mark_fault(&mut self) {
        if let Some(last) = self.events.as_mut().and_then(|events| events.last_mut()) {
            last.fault = self.label.cause.fault;
        }
    }

    pub fn summary(&self) -> Caption {
        self.run
            .frame
            .place(self.program)
            .step()
            .map(|step| self.program.steps[step].summary.clone())
            .unwrap_or_default()
    }

    fn named(&self, variables: impl Iterator<Item = usize>) -> String {
        let (names, values) = (&self.program.flows[self.run.frame.flow].variables, &self.run.frame.variables);
        commas(
            variables
                .filter(|&own| !values[own].is_null())
                .map(|own| format!("{} = {}", names[own], show(values[own], self.program))),
        )
    }

    /// The message that a run receives, or the values that it chooses.
    pub fn tell_start(&mut self) {
        if self.events.is_none() {
            return;
        }
        let flow = &self.program.flows[self.run.frame.flow];
        if let (Trigger::Message { table, .. }, Some(message)) = (flow.trigger, &self.run.message) {
            let text = format!("receives {}({})", self.program.tables[table].name, self.named(0..message.fields.len()));
            return self.tell_of_run(|_| text);
        }
        let chosen = self.named(flow.with.iter().filter(|(_, values)| values.len() > 1).map(|(variable, _)| *variable));
        if chosen.is_empty() {
            return;
        }
        self.tell_of_run(|_| format!("starts with {chosen}"));
        if let Some(last) = self.events.as_mut().and_then(|events| events.last_mut()) {
            last.start_values = Some(chosen);
        }
    }

    /// Local steps are left out, unless they read the clock.
    pub fn describe_clock(&self, answer: &str) -> String {
        let step = self.instruction().step.filter(|_| !self.instruction().is_local);
        step.map(|step| format!("{}{answer}", self.program.steps[step].text)).unwrap_or_default()
    }

    pub fn describe_end(&self, result: Value) -> String {
        match result {
            Value::Null if self.is_at_silent_end() => String::new(),
            Value::Null => "returns".to_owned(),
            _ => format!("returns {}", show(result, self.program)),
        }
    }

    pub fn describe_crash(&self, is_waiting: bool) -> String {
        match self.instruction().op {
            _ if is_waiting => format!("crashes during {}", self.summary()),
            Op::End(_) if self.run.message.is_some() && self.run.callers.is_empty() => {
                "crashes before it acknowledges".to_owned()
            }
            Op::End(_) => "crashes before it replies".to_owned(),
            _ => format!("crashes before {}", self.summary()),
        }
    }

    fn lag_note(&self, store: Option<usize>, is_stale: bool) -> &'static str {
        if is_stale && store.is_some_and(|store| self.is_behind(store)) { " (the replica lags)" } else { "" }
    }

    pub fn describe_first_half(&self, step: &SqlStep) -> Caption {
        if self.run.frame.progress().is_some_and(|progress| progress.is_between_rows) {
            let last = self.run.frame.transactions.last().and_then(|own| own.locks.last());
            let key = last.map_or_else(String::new, |lock| show_list(&lock.key, self.program));
            return self.summary().then(format!(" has locked ({key}), and not yet its next row"));
        }
        match self.run.frame.progress().and_then(|progress| progress.answer.as_ref()) {
            Some(answer) => self.describe_sql(step, answer).then(", not yet committed"),
            None if step.statement.writes().next().is_none() => self.summary().then(" takes its snapshot"),
            None => self.summary().then(" reads its subquery"),
        }
    }

    pub fn describe_sql(&self, step: &SqlStep, answer: &Answer) -> Caption {
        let (program, part, binds) = (self.program, &step.part, &self.instruction().binds);
        let found = match (&step.statement.action, answer.rows.first()) {
            (Action::Write(write), _) => return Caption::at(part, describe_write(program, write, &answer.written)),
            (Action::Savepoint(..), _) => return Caption::at(part, step.text.on_one_line()),
            (Action::Advisory(lock), row) => {
                let key = self.eval().row(&lock.key).unwrap_or_default();
                let refusal = if row.is_some_and(|row| row[0] == Value::Bool(false)) { " gives false" } else { "" };
                return self.summary().then(format!(" ({}){refusal}", show_list(&key, program)));
            }
            (_, None) => self.summary().then(" finds no row"),
            (_, Some(_)) if binds.is_empty() => {
                let noun = if answer.rows.len() == 1 { "row" } else { "rows" };
                self.summary().then(format!(" returns the {noun} {}", show_rows(&answer.rows, program)))
            }
            (_, Some(row)) => {
                let names = &program.flows[self.run.frame.flow].variables;
                Caption::at(
                    part,
                    commas(
                        binds
                            .iter()
                            .zip(row.iter())
                            .map(|(&own, value)| format!("{} is {}", names[own], show(*value, program))),
                    ),
                )
            }
        };
        let locks = if step.statement.stages.is_empty() || answer.rows.is_empty() { "" } else { " (locked)" };
        found.then(locks).then(self.lag_note(step.store, step.is_stale))
    }

    pub fn describe_key(&self, step: &KeyStep, key: Value, row: Option<&Row>, result: Value) -> Caption {
        let program = self.program;
        let (command, key) = (self.summary(), unquoted(key, program));
        let value = row.map_or_else(|| "missing".to_owned(), |row| show(row[VALUE], program));
        let ttl = match row.map(|row| row[DEADLINE]) {
            Some(Value::Time { ms, .. }) => format!(", TTL {}", duration(ms)),
            _ => String::new(),
        };
        match step.command {
            KeyCommand::Get => Caption::at(&*program.tables[step.table].part, format!("{key} is {value}"))
                .then(self.lag_note(Some(step.store), step.is_stale)),
            _ if result == Value::Bool(false) => command.then(format!(" {key} has no effect")),
            KeyCommand::Set(_) => command.then(format!(" {key} to {value}{ttl}")),
            KeyCommand::Add(_) => command.then(format!(" {key} to {value}")),
            KeyCommand::Delete | KeyCommand::Expire => command.then(format!(" {key}{ttl}")),
        }
    }
}

fn describe_write(program: &Program, write: &Write, rows: &[Row]) -> String {
    let table = &program.tables[write.table];
    let name = &table.name;
    let keys = show_rows(&rows.iter().map(|row| table.key().of(row)).collect::<Vec<_>>(), program);
    let shown: Vec<usize> = table.shown_columns().collect();
    let value = |row: &Row, column: usize| {
        let name = (shown.len() < table.named_columns().count()).then(|| format!("{} = ", table.columns[column].name));
        name.unwrap_or_default() + &show(row[column], program)
    };
    let whole = commas(rows.iter().map(|row| format!("({})", commas(shown.iter().map(|&column| value(row, column))))));
    let keys = if table.key().columns.iter().all(|column| shown.contains(column)) { keys } else { whole.clone() };
    match &write.kind {
        WriteKind::Insert { .. } if rows.is_empty() => format!("insert into {name} adds no row"),
        WriteKind::Insert { on_conflict: Some(conflict), .. } if !conflict.set.is_empty() => {
            format!("upsert {name} {whole}")
        }
        WriteKind::Insert { .. } => format!("insert into {name} {whole}"),
        WriteKind::Delete if rows.is_empty() => format!("delete from {name} finds no row"),
        WriteKind::Delete => format!("delete from {name} {keys}"),
        WriteKind::Update(_) if rows.is_empty() => format!("update {name} changes no row"),
        WriteKind::Update(set) => {
            let assignment = |&(column, _): &(usize, Expr)| {
                let values: indexmap::IndexSet<String> = rows.iter().map(|row| show(row[column], program)).collect();
                format!("{} = {}", table.columns[column].name, Vec::from_iter(values).join(" and "))
            };
            format!("update {name} {keys} to {}", commas(set.iter().map(assignment)))
        }
    }
}
