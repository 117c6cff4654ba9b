//! Lists all transitions that leave a state.

use std::rc::Rc;

use super::Assumption;
use super::coverage::Coverage;
use super::eval::{Context, Counters};
use super::runs::Start;
use super::setup::Setup;
use super::state::{Change, Run, State, Transaction};
use super::story::describe_fields;
use super::transition::{Choices, Control, Failure, Halt, Label, Origin, Outcome, Place, Transition};
use super::{Event, Fault};
use crate::flows::error::{Error, Position, Result, Source};
use crate::flows::limits::{BRANCHES, EQUAL_MESSAGES, INITIAL_ROWS, Limit, MESSAGES};
use crate::flows::program::{Op, Program, Test, Trigger};
use crate::flows::sql::{Statement, TableId};
use crate::flows::value::Value;

pub(crate) struct Successor {
    pub state: State,
    pub label: Label,
    pub control: Control,
    pub changes_rows: bool,
    pub events: Vec<Event>,
}

pub(crate) struct Machine<'a> {
    setup: &'a Setup<'a>,
    choices: Choices,
    pub coverage: Coverage,
    /// Whether transitions describe themselves.
    pub narrates: bool,
    /// Set when a transition is left out.
    pub limit: Option<Limit>,
    pub mistake: Option<Error>,
}

impl<'a> Machine<'a> {
    pub fn new(setup: &'a Setup<'a>) -> Self {
        Self {
            setup,
            choices: Choices::default(),
            coverage: Coverage::new(setup.program),
            narrates: false,
            limit: None,
            mistake: None,
        }
    }

    pub fn first_state(&self) -> State {
        let mut state = State::from_bytes(self.setup.first, self.setup.program);
        state.renumber_times(self.setup);
        state
    }

    /// The value of an invariant; `None` for null.
    pub fn truth(&mut self, state: &State, invariant: usize) -> Option<bool> {
        let holds = match &self.setup.program.invariants[invariant].test {
            Test::Holds(holds) => holds,
            Test::Final(_) => return Some(!state.has_changed_final_row),
            Test::Sequential => {
                let compared = self
                    .setup
                    .endings
                    .as_ref()
                    .and_then(|known| Some(state.ending(self.setup.program)?.occurs_in(known)));
                return compared.or(Some(true));
            }
        };
        let counters = Counters { generated: state.generated.into(), ..Counters::default() };
        let context = Context {
            program: self.setup.program,
            tables: &state.tables,
            variables: &[],
            tick: state.tick,
            counters: &counters,
            variation: None,
        };
        let truth = context.eval().truth(holds);
        self.coverage.count(&counters);
        truth.unwrap_or_else(|halt| {
            self.note(halt, Source::Condition(invariant).at(0));
            Some(true)
        })
    }

    fn note(&mut self, halt: Halt, at: Position) {
        match halt {
            Halt::ValueTooLarge => self.limit = Some(Limit::Values),
            Halt::TooManyReads => self.limit = Some(Limit::RowsRead),
            Halt::Mistake(mistake) => _ = self.mistake.get_or_insert_with(|| mistake.at(at, self.setup.program)),
            Halt::Failure(failure) => {
                _ = self.mistake.get_or_insert_with(|| at.error(failure.words(), "use an aggregate, or `exists`"));
            }
            Halt::Waits | Halt::Yields | Halt::Impossible => {}
        }
    }

    fn transition(&mut self, state: State, faults_left: usize) -> Transition<'_> {
        Transition {
            program: self.setup.program,
            setup: self.setup,
            variation: self.setup.variation,
            counters: Counters { generated: state.generated.into(), ..Counters::default() },
            state,
            run: Run::default(),
            is_running: false,
            faults_left,
            label: Label::default(),
            control: Control::Client,
            changes_rows: false,
            waits_for: Vec::new(),
            choices: &mut self.choices,
            coverage: &mut self.coverage,
            events: self.narrates.then(Vec::new),
        }
    }

    pub fn successors(&mut self, state: &State, faults_left: usize, found: &mut dyn FnMut(Successor)) {
        let faults_left = if state.is_settling { 0 } else { faults_left };
        let mut expansion = Expansion { setup: self.setup, machine: self, state, faults_left, found };
        let is_idle = expansion.runs();
        if !expansion.setup.is_sequential || state.runs.is_empty() {
            expansion.starts();
        }
        expansion.late_effects();
        expansion.time(is_idle);
        if !state.is_settling {
            expansion.losses();
        }
    }
}

struct Expansion<'e, 'a> {
    machine: &'e mut Machine<'a>,
    setup: &'a Setup<'a>,
    state: &'e State,
    faults_left: usize,
    found: &'e mut dyn FnMut(Successor),
}

impl Transition<'_> {
    fn resume(&mut self, run: usize) {
        self.run = Rc::unwrap_or_clone(self.state.runs.remove(run));
        self.is_running = true;
        if self.run.frame.progress().is_some_and(|progress| !progress.is_done) {
            self.control = Control::Server;
        }
    }

    /// Whether no run can tell its wait from a later start. One that holds a lock can be part of a deadlock.
    fn waits_unnoticed(&self) -> bool {
        let is_bare = |open: &Transaction| {
            open.locks.is_empty() && open.changes.is_empty() && !self.setup.can_fail_over(open.store)
        };
        self.setup.reductions.merge_private_steps
            && self.holds_only_transactions()
            && self.run.frame.transactions.iter().all(is_bare)
            && matches!(&self.instruction().op, Op::Sql(step) if step.can_start_later)
    }

    /// Starting to wait is a step if the statement has taken a snapshot or locks on its way.
    fn act_or_wait(&mut self, before: Option<&Run>) -> Outcome<()> {
        match self.act() {
            Err(Halt::Waits)
                if self.run.frame.progress().is_some()
                    && !self.waits_unnoticed()
                    && before.is_none_or(|before| before.frame.transactions != self.run.frame.transactions) =>
            {
                self.tell(|own| own.summary().then(" waits for a lock"));
                self.script_wait(None);
                Ok(())
            }
            outcome => outcome,
        }
    }

    fn conclude(mut self) -> std::result::Result<Successor, Limit> {
        let setup = self.setup;
        if self.is_running {
            self.forget_dead_variables();
            self.state.runs.push(Rc::new(self.run));
        }
        let mut state = self.state;
        state.generated = self.counters.generated.get();
        if self.faults_left == 0
            && setup.stale_reads == 0
            && setup.reductions.forget_dead_values
            && !state.pending.log.is_empty()
        {
            state.pending_mut().log.clear();
        }
        if let Some(table) = state.tables.iter().zip(&setup.most_rows).position(|(rows, most)| rows.len() > *most) {
            return Err(Limit::Rows(setup.program.tables[table].title()));
        }
        if state.pending.messages.len() > MESSAGES {
            return Err(Limit::Messages);
        }
        state.renumber_times(setup);
        Ok(Successor {
            state,
            label: self.label,
            control: self.control,
            changes_rows: self.changes_rows,
            events: self.events.unwrap_or_default(),
        })
    }
}

impl Expansion<'_, '_> {
    /// Reports the result of `body` for each combination of its choices.
    fn each(&mut self, body: &mut dyn FnMut(&mut Transition<'_>) -> Outcome<()>) {
        let program = self.setup.program;
        for _ in 0..BRANCHES {
            let mut transition = self.machine.transition(self.state.clone(), self.faults_left);
            let outcome = body(&mut transition);
            transition.coverage.count(&transition.counters);
            // An `if` compares times too.
            if transition.counters.relies_on[Assumption::DistinctTimes as usize].get() {
                transition
                    .coverage
                    .assumptions
                    .extend(transition.label.cause.place.step().map(|step| (Assumption::DistinctTimes, step)));
            }
            match outcome {
                Ok(()) => match transition.conclude() {
                    Ok(successor) => (self.found)(successor),
                    Err(limit) => self.machine.limit = Some(limit),
                },
                Err(Halt::Waits | Halt::Impossible) => {}
                Err(halt) => {
                    let at = program.steps[transition.run.frame.place(program).step().unwrap_or_default()].at;
                    self.machine.note(halt, at);
                }
            }
            if !self.machine.choices.advance() {
                return;
            }
        }
        (self.machine.choices, self.machine.limit) = (Choices::default(), Some(Limit::Branches));
    }

    fn fault(&mut self, fault: Fault, place: Place, body: &mut dyn FnMut(&mut Transition<'_>) -> Outcome<()>) {
        if self.faults_left > 0 && self.setup.allows(fault) {
            self.each(&mut |own| {
                own.spend(fault, place);
                body(own)?;
                own.events.iter_mut().flatten().take(1).for_each(|first| first.fault = Some(fault));
                Ok(())
            });
        }
    }

    /// The steps and faults of the runs; true if no begun run can take a step.
    fn runs(&mut self) -> bool {
        let (runs, mut waits, mut is_idle) = (&self.state.runs, Vec::new(), true);
        for (number, run) in runs.iter().enumerate() {
            if self.setup.reductions.sort_runs && waits.is_empty() && number > 0 && runs[number - 1] == *run {
                continue;
            }
            let mut is_waiting = false;
            self.each(&mut |own| {
                own.resume(number);
                let outcome = own.act_or_wait(Some(run));
                if outcome == Err(Halt::Waits) {
                    is_waiting = true;
                    waits.extend(
                        own.waits_for.iter().flatten().map(|&other| (number, other + usize::from(other >= number))),
                    );
                }
                outcome
            });
            is_idle &= is_waiting || run.is_delayed;
        }
        let cycle = self.deadlocked(waits);
        for &victim in &cycle {
            is_idle = false;
            self.each(&mut |own| {
                own.resume(victim);
                own.label.cause.place = own.run.frame.place(own.program);
                own.control = Control::DeadlockDetector;
                own.label.is_deadlock = own.run.client.is_some()
                    && own.run.frames().all(|frame| frame.instruction(own.program).handler.is_none());
                own.reject_among(Failure::Deadlock, cycle.iter().map(|&run| &runs[run].frame));
                own.go_on()
            });
        }
        is_idle
    }

    /// The runs on a cycle of waits within one store, whose advisory locks count as part of it.
    fn deadlocked(&self, mut waits: Vec<(usize, usize)>) -> Vec<usize> {
        let program = self.setup.program;
        let op = |run: usize| &self.state.runs[run].frame.instruction(program).op;
        waits.retain(|&(run, holder)| match (op(run), op(holder)) {
            (Op::Sql(own), Op::Sql(other)) => own.store == other.store,
            (Op::Lock { lock, .. }, _) => program.design.locks[*lock].detects_deadlocks,
            _ => true,
        });
        let is_on_cycle = |start: &usize| {
            let mut reached: Vec<usize> = Vec::new();
            while let Some(&(_, next)) =
                waits.iter().find(|(run, holder)| (run == start || reached.contains(run)) && !reached.contains(holder))
            {
                reached.push(next);
            }
            reached.contains(start)
        };
        (0..self.state.runs.len()).filter(is_on_cycle).collect()
    }

    fn start(&mut self, start: Start) {
        self.each(&mut |own| {
            own.start(start);
            own.settle()?;
            if own.setup.reductions.merge_local_steps { own.act_or_wait(None) } else { Ok(()) }
        });
    }

    fn starts(&mut self) {
        let (program, state) = (self.setup.program, self.state);
        let runs = |flow: usize| self.setup.runs_of(flow);
        let has_room = |flow: usize| state.runs.iter().filter(|run| run.outermost().flow == flow).count() < runs(flow);
        for &flow in &self.setup.flows {
            match program.flows[flow].trigger {
                Trigger::Request { .. } if !state.is_settling && usize::from(state.requests[flow]) < runs(flow) => {
                    self.start(Start::Request(flow));
                }
                Trigger::Timer if self.has_backlog(flow) => self.machine.coverage.has_held_timer = true,
                Trigger::Timer if has_room(flow) => self.start(Start::Timer(flow)),
                _ => {}
            }
        }
        for place in (0..state.pending.repeats.len()).filter(|_| !state.is_settling) {
            self.start(Start::Repeat(place));
        }
        for (place, message) in state.pending.messages.iter().enumerate() {
            if has_room(message.flow)
                && state.is_deliverable(place)
                && !state.pending.messages[..place].contains(message)
            {
                self.start(Start::Message(place));
            }
        }
    }

    /// A timer that sends a message until it is handled would otherwise fill the queue for ever.
    fn has_backlog(&self, timer: usize) -> bool {
        let (flows, messages) = (&self.setup.program.flows, &self.state.pending.messages);
        messages.len() >= EQUAL_MESSAGES
            && messages.iter().any(|message| {
                matches!(flows[message.flow].trigger, Trigger::Message { table, .. } if flows[timer].access.writes >> table & 1 == 1)
                    && messages.iter().filter(|other| *other == message).count() >= EQUAL_MESSAGES
            })
    }

    fn late_effects(&mut self) {
        let program = self.setup.program;
        for (place, late) in self.state.pending.effects.iter().enumerate() {
            let instruction = &program.flows[late.flow].code[late.pc];
            let Op::Effect { table, arguments, key_window, is_key_implied } = &instruction.op else { continue };
            let implied_at = instruction.step.filter(|_| *is_key_implied);
            self.each(&mut |own| {
                own.state.pending_mut().effects.remove(place);
                own.tell_all(|| format!("{} arrives late", describe_fields(program, *table, arguments, &late.row)));
                own.take_effect(*table, &late.row, *key_window, implied_at);
                Ok(())
            });
        }
    }

    fn time(&mut self, is_idle: bool) {
        let deadlines = self.state.deadlines(&self.setup.program.times);
        let Some(&next) = deadlines.first() else { return };
        let is_effect_due = !self.state.pending.effects.is_empty()
            && self.setup.program.design.max_delay.is_some_and(|most| most < next.ms);
        if next.ms == 0 {
            self.each(&mut |own| {
                own.pass_deadline(next);
                Ok(())
            });
        } else if is_idle && !is_effect_due {
            self.each(&mut |own| own.idle(&deadlines));
        }
        let place = match &self.state.runs[..] {
            [] => return,
            [only] => only.frame.place(self.setup.program),
            _ => Place::Anywhere,
        };
        self.fault(Fault::Pause, place, &mut |own| own.pause(&deadlines));
    }

    /// Evictions, failovers, and messages that their queue drops.
    fn losses(&mut self) {
        let (program, state) = (self.setup.program, self.state);
        let design = &program.design;
        for &store in &self.setup.stores {
            if design.stores[store].evicts {
                self.evictions(store);
            }
            if design.stores[store].is_asynchronous {
                self.fault(Fault::Failover, Place::Store(store as u16), &mut |own| {
                    own.fail_over(store);
                    Ok(())
                });
            }
        }
        for (place, message) in state.pending.messages.iter().enumerate() {
            let channel = &program.subscriptions[message.subscription];
            let can_age = channel.max_age.is_some_and(|age| design.max_pause.is_none_or(|longest| longest >= age));
            let ways = [
                (channel.is_volatile, Fault::Crash, "a crash loses"),
                (can_age, Fault::Pause, "a pause beyond max_age drops"),
            ];
            for (_, fault, words) in ways.into_iter().filter(|(applies, ..)| *applies) {
                self.fault(fault, Place::Flow(message.flow as u16), &mut |own| {
                    own.state.pending_mut().messages.remove(place);
                    own.tell_all(|| format!("{words} the message for {}", design.flows[message.flow].name));
                    Ok(())
                });
            }
        }
    }

    fn evictions(&mut self, store: usize) {
        let (program, state) = (self.setup.program, self.state);
        let mut evict = |body: &dyn Fn(&mut Transition<'_>)| {
            self.each(&mut |own| {
                (own.label.origin, own.label.cause.place) = (Origin::Chance, Place::Store(store as u16));
                body(own);
                Ok(())
            });
        };
        for (table, _) in program.key_tables().filter(|(_, own)| *own == store) {
            state.tables[table]
                .iter()
                .for_each(|row| evict(&|own| own.remove_key(table, store, row.clone(), "is evicted")));
        }
        for lease in state.leases().filter(|lease| program.design.locks[lease.lock].store == Some(store)) {
            evict(&|own| {
                own.tell_all(|| format!("the lock {} is evicted", program.design.locks[lease.lock].name));
                own.state.lose_leases(|other| other == lease);
            });
        }
    }
}

/// The packed state after the inserts of all `tables`.
pub fn initial_state(
    program: &Program,
    inserts: &[(Position, Statement)],
    keys: &[(TableId, [Value; 3])],
) -> Result<Vec<u8>> {
    let setup = Setup::without_flows(program);
    let mut machine = Machine::new(&setup);
    let mut own = machine.transition(State::empty(program), 0);
    for &(table, row) in keys {
        own.apply(
            program.store_of(table).unwrap_or_default(),
            vec![Change { table, old: None, new: Some(row.into()) }],
        );
    }
    for (at, insert) in inserts {
        let Source::Tables(store) = at.source else { continue };
        let outcome = own
            .execute(store, insert, false)
            .or_else(|halt| if halt == Halt::Yields { own.execute(store, insert, false) } else { Err(halt) });
        match outcome {
            Err(Halt::Failure(failure)) => {
                return Err(at.error(format!("the insert fails: {}", failure.words()), "correct its values"));
            }
            Err(Halt::Mistake(mistake)) => return Err(mistake.at(*at, program)),
            Ok(_) if own.state.tables.iter().all(|rows| rows.len() <= INITIAL_ROWS) => {}
            _ => {
                return Err(at.error(
                    format!("a table starts with at most {INITIAL_ROWS} small rows"),
                    "keep those that the flows use",
                ));
            }
        }
        // Serials go on behind the stated ids, as after a restore.
        for (table, rows) in program.tables.iter().zip(&own.state.tables) {
            if let Some((column, counter)) = table.serial {
                own.state.serials[counter] = rows.iter().filter_map(|row| row[column].number()).fold(0, i64::max);
            }
        }
    }
    let mut bytes = Vec::new();
    State { generated: own.counters.generated.get(), ..own.state }.write_to(&mut bytes);
    Ok(bytes)
}

/// For each table.
pub fn initial_row_counts(program: &Program) -> Vec<usize> {
    State::from_bytes(&program.initial, program).tables.iter().map(|rows| rows.len()).collect()
}
