//! The life of a run: its start, its steps, its failures and its end.

use crate::flows::caption::Caption;
use std::rc::Rc;

use super::changes;
use super::eval::known;
use super::pack::Unpacked;
use super::query::Found;
use super::script::{Command, Expected};
use super::state::{Client, Frame, Lease, Repeat, Run, Transaction};
use super::story::{show, show_list};
use super::transition::{Failure, Halt, Origin, Outcome, Transition, other_frames};
use crate::flows::design::Engine;
use crate::flows::program::{Op, Times, Trigger};
use crate::flows::sql::{Expr, Statement, TableId};
use crate::flows::value::{Row, Value, same_values};

/// The occasion of a new run.
#[derive(Clone, Copy)]
pub(super) enum Start {
    Request(usize),
    Timer(usize),
    /// By its place in the state.
    Repeat(usize),
    Message(usize),
}

/// The result of a step on another part.
pub(super) enum Reply {
    Value(Value),
    Rows(Found),
}

impl Transition<'_> {
    /// A frame at the first step. `given` are its first variables, and `with` chooses those that are left.
    fn frame(&mut self, number: usize, given: &[Value]) -> Frame {
        let flow = &self.program.flows[number];
        let mut variables = vec![Value::Null; flow.variables.len()];
        variables[..given.len()].copy_from_slice(given);
        for (variable, values) in flow.with.iter().filter(|(variable, _)| *variable >= given.len()) {
            // Each request tries another value first, so that a counterexample tells them apart.
            let first = usize::from(self.state.requests[number]);
            variables[*variable] = values[(first + self.choose(values.len())) % values.len()];
        }
        let is_free = |lane: &u8| {
            self.events.is_none() || !self.state.frames().any(|other| other.flow == number && other.lane.0.0 == *lane)
        };
        Frame {
            flow: number,
            variables,
            lane: Unpacked(((0..u8::MAX).find(is_free).unwrap_or_default(), false)),
            ..Frame::default()
        }
    }

    pub fn start(&mut self, start: Start) {
        self.is_running = true;
        match start {
            Start::Timer(flow) => self.run.frame = self.frame(flow, &[]),
            Start::Request(flow) => {
                self.run.frame = Frame { lane: Unpacked((self.state.requests[flow], false)), ..self.frame(flow, &[]) };
                let arguments = Row::from(&self.run.frame.variables[..self.program.flows[flow].with.len()]);
                // Endless requests include every retry. Pending ones would pile up behind a step that always fails.
                let is_endless = self.setup.has_endless_requests && self.setup.runs_of(flow) > 1;
                self.run.client = Some(Client { arguments, may_repeat: !is_endless });
                self.state.requests[flow] += u8::from(!is_endless);
                self.label.origin = Origin::Request;
            }
            Start::Repeat(place) => {
                let Repeat { flow, arguments, number } = self.state.pending_mut().repeats.remove(place);
                self.run.frame = Frame { lane: Unpacked((number.0, true)), ..self.frame(flow, &arguments) };
                self.run.client = self.replies().map(|_| Client { arguments, may_repeat: false });
                self.label.origin = Origin::Chance;
            }
            Start::Message(place) => {
                let mut message = self.state.pending_mut().messages.remove(place);
                message.receives +=
                    usize::from(self.program.subscriptions[message.subscription].max_receives.is_some());
                self.run.frame = self.frame(message.flow, &message.fields);
                self.run.message = Some(Box::new(message));
            }
        }
        self.tell_start();
    }

    /// The table for the reply of the current flow, if it is recorded.
    fn replies(&self) -> Option<TableId> {
        match self.program.flows[self.run.frame.flow].trigger {
            Trigger::Request { replies } if self.setup.is_read(replies) => Some(replies),
            _ => None,
        }
    }

    /// Takes the local steps up to the next one that other runs can notice.
    pub fn settle(&mut self) -> Outcome<()> {
        while self.is_running && self.setup.reductions.merge_local_steps && self.instruction().is_local {
            self.step()?;
        }
        Ok(())
    }

    /// Whether only its end is left, and that changes no table. Ending earlier then only allows more.
    pub fn is_at_silent_end(&self) -> bool {
        self.is_running
            && self.run.callers.is_empty()
            && self.run.frame.sessions.is_empty()
            && matches!(self.instruction().op, Op::End(_))
            && (self.run.client.is_none() || self.replies().is_none())
    }

    pub fn forget_dead_variables(&mut self) {
        let mut variables = std::mem::take(&mut self.run.frame.variables);
        self.forget(&mut variables, self.instruction().live);
        self.run.frame.variables = variables;
    }

    fn mark_as_run(&mut self) {
        if let Some(step) = self.instruction().step {
            self.coverage.ran[step] = true;
        }
    }

    /// Binds the results of the current instruction, and moves to the next.
    fn finish(&mut self, results: &[Value]) {
        self.mark_as_run();
        for (place, &variable) in self.instruction().binds.iter().enumerate() {
            self.run.frame.variables[variable] = results.get(place).copied().unwrap_or_default();
        }
        self.run.frame.pc += 1;
    }

    fn jump(&mut self, pc: usize) {
        self.mark_as_run();
        self.run.frame.pc = pc;
    }

    pub fn step(&mut self) -> Outcome<()> {
        let instruction = self.instruction();
        match &instruction.op {
            Op::Assign(expr) => {
                let value = self.eval().value(expr)?;
                self.tell(|own| own.describe_clock(""));
                self.script_clock(value);
                self.finish(&[value]);
            }
            Op::JumpUnless(test, otherwise) => {
                let holds = self.eval().holds(Some(test))?;
                self.tell(|own| own.describe_clock(if holds { " yes" } else { " no" }));
                self.jump(if holds { self.run.frame.pc + 1 } else { *otherwise });
            }
            Op::Jump(targets) => {
                let target = targets[self.choose(targets.len())];
                self.jump(target);
            }
            Op::Next { depth, done } => {
                if let Some(row) = self.run.frame.loops[*depth].pop() {
                    self.finish(&row);
                } else {
                    self.run.frame.loops.pop();
                    self.jump(*done);
                }
            }
            &Op::Begin { store, level } => {
                self.run.frame.transactions.push(Transaction { store, level, ..Transaction::default() });
                self.finish(&[]);
            }
            &Op::StartTime { store, clock, is_with_statement } => {
                let time = clock.map_or(Ok(Value::Null), |node| self.eval().value(&Expr::Now(node)))?;
                self.finish(&[time]);
                if !instruction.is_local && !is_with_statement {
                    self.after_start(store)?;
                }
            }
            Op::Unlock => {
                self.tell(Self::summary);
                self.run.frame.leases.pop();
                self.finish(&[]);
            }
            Op::Call { flow, arguments } => self.call(*flow, arguments)?,
            Op::Fail => {
                self.tell(|_| "fails".to_owned());
                self.mark_as_run();
                self.fail();
            }
            Op::End(result) => {
                let result = self.eval().value(result)?;
                self.end(result);
            }
            op => match (self.request(), op) {
                (Ok(Reply::Value(value)), _) => self.finish(&[value]),
                (Ok(Reply::Rows(rows)), Op::Sql(step)) if step.feeds.is_some() => {
                    let width = step.feeds.unwrap_or_default();
                    self.run.frame.loops.push(rows.iter().rev().map(|row| Row::from(&row[..width])).collect());
                    self.finish(&[]);
                }
                (Ok(Reply::Rows(rows)), _) => self.finish(rows.first().map_or(&[], |row| row)),
                (Err(Halt::Failure(failure)), _) => self.reject_among(failure, []),
                (Err(Halt::Yields), _) => {}
                (Err(halt), _) => return Err(halt),
            },
        }
        Ok(())
    }

    /// Going on at once is the shorter way to the same state, which a counterexample prefers.
    fn after_start(&mut self, store: usize) -> Outcome<()> {
        if self.choose(2) == 0 {
            let is_own =
                matches!(&self.instruction().op, Op::Sql(step) if step.store == Some(store) && !step.depends_on_moment);
            return if is_own { self.step().map_err(|_| Halt::Impossible) } else { Err(Halt::Impossible) };
        }
        self.tell(|own| Caption::at(&own.program.design.stores[store].name, "begin, which fixes now()"));
        self.script(|own| {
            let block = own.run.frame.transactions.iter().find(|open| open.store == store);
            Some(Command::Begin(store, block.map(|open| open.level).unwrap_or_default()))
        });
        Ok(())
    }

    pub fn holds_only_transactions(&self) -> bool {
        self.run.callers.is_empty() && self.run.frame.leases.is_empty() && self.run.frame.sessions.is_empty()
    }

    /// Whether its next step commutes with all steps of other runs, so that taking it at once loses no outcome.
    pub fn is_at_private_step(&self) -> bool {
        let (frame, program) = (&self.run.frame, self.program);
        if !(self.is_running && self.holds_only_transactions()) {
            return false;
        }
        match (&self.instruction().op, &frame.transactions[..]) {
            (Op::Effect { table, .. }, []) => !self.setup.is_read(*table),
            (Op::Commit(store), [own]) => {
                own.changes.is_empty()
                    && own.gaps.is_empty()
                    && own.checks.is_empty()
                    && own.conflicts.is_none()
                    && !self.setup.can_fail_over(*store)
                    && own.locks.iter().all(|lock| {
                        lock.table != super::session::ADVISORY && program.locked_by_key >> lock.table & 1 == 1
                    })
            }
            _ => false,
        }
    }

    /// Carries out a step on another part, without moving on.
    pub fn request(&mut self) -> Outcome<Reply> {
        Ok(Reply::Value(match &self.instruction().op {
            Op::Sql(step) => {
                let (generated, is_written) = (self.counters.generated.get(), self.run.frame.is_before_lone_commit());
                let answer = self.varied_sql(step);
                if answer == Err(Halt::Yields) {
                    self.tell(|own| own.describe_first_half(step));
                    self.script(|own| own.run.frame.statement(own.program, generated, Expected::Pending));
                }
                let answer = answer?;
                self.tell(
                    |own| if is_written { Caption::at(&step.part, "commit") } else { own.describe_sql(step, &answer) },
                );
                self.script_result(&step.statement.action, &answer.rows, generated);
                return Ok(Reply::Rows(answer.rows));
            }
            Op::Key(step) => self.key_command(step)?,
            &Op::Commit(store) => {
                if self.run.frame.transactions.iter().any(|own| !own.checks.is_empty()) {
                    self.execute(store, &Statement::CHECK_DEFERRED, false)?;
                }
                let own = self.run.frame.transactions.pop().unwrap_or_default();
                self.commit(own)?;
                self.tell(Self::summary);
                self.script(|_| Some(Command::Commit(store, Expected::Count(0))));
                Value::Null
            }
            Op::Lock { lock, key } => self.lock(*lock, key)?,
            Op::Publish { table, arguments } => {
                let fields = self.fields(*table, arguments)?;
                self.publish(*table, || {
                    (arguments.iter().take(1).map(|(column, _)| fields[*column]).collect(), fields.clone())
                });
                Value::Null
            }
            Op::Effect { table, arguments, key_window, is_key_implied } => {
                let fields = self.fields(*table, arguments)?;
                let implied_at = self.instruction().step.filter(|_| *is_key_implied);
                self.take_effect(*table, &fields, *key_window, implied_at)
            }
            _ => return Err(Halt::Impossible),
        }))
    }

    /// The row of a message or effect.
    pub fn fields(&mut self, table: TableId, arguments: &[(usize, Expr)]) -> Outcome<Vec<Value>> {
        let mut fields = vec![Value::Null; self.program.tables[table].columns.len()];
        for (column, expr) in arguments {
            fields[*column] = self.eval().value(expr)?;
        }
        let own = &self.program.tables[table];
        let key = if own.owner == crate::flows::sql::Owner::Provider {
            own.column("key")
        } else {
            arguments.first().map(|(column, _)| *column)
        };
        known(key.map(|column| fields[column]).as_slice())?;
        self.tell(|own| super::story::describe_fields(own.program, table, arguments, &fields));
        Ok(fields)
    }

    fn lock(&mut self, lock: usize, key: &[Expr]) -> Outcome<Value> {
        let (program, settings, key) = (self.program, &self.program.design.locks[lock], known(self.eval().row(key)?)?);
        let is_same = |lease: &Lease| lease.lock == lock && same_values(&lease.key, &key);
        let frames = other_frames(&self.state.runs, &self.run.callers).chain([(None, &self.run.frame)]);
        self.waits_for =
            frames.filter(|(_, frame)| frame.leases.iter().flatten().any(is_same)).map(|(holder, _)| holder).collect();
        if !self.waits_for.is_empty() || self.state.pending.leases.iter().any(is_same) {
            return Err(Halt::Waits);
        }
        let token =
            if self.instruction().binds.is_empty() { Value::Null } else { Value::Token(self.counters.generate()?) };
        self.tell(|own| {
            let given = if token.is_null() { String::new() } else { format!(" gives {}", show(token, program)) };
            own.summary().then(format!("({}){given}", show_list(&key, program)))
        });
        let deadline =
            self.state.deadline(settings.ttl, if settings.is_renewed { Times::RENEWED_LEASE } else { Times::LEASE });
        self.run.frame.leases.push(Some(Lease { lock, key, deadline }));
        Ok(token)
    }

    fn call(&mut self, flow: usize, arguments: &[(usize, Expr)]) -> Outcome<()> {
        let (mut callee, values) = (self.frame(flow, &[]), self.eval().row(arguments.iter().map(|(_, expr)| expr))?);
        for ((variable, _), value) in arguments.iter().zip(values.iter()) {
            callee.variables[*variable] = *value;
        }
        self.tell(|own| own.summary().then(format!("({})", show_list(&values, own.program))));
        self.mark_as_run();
        self.forget_dead_variables();
        self.run.callers.push(std::mem::replace(&mut self.run.frame, callee));
        Ok(())
    }

    fn end(&mut self, result: Value) {
        self.mark_as_run();
        self.tell(|own| own.describe_end(result));
        self.script_disconnect();
        if let Some(caller) = self.run.callers.pop() {
            self.run.frame = caller;
            return self.finish(&[result]);
        }
        self.is_running = false;
        if let (Some(table), Some(client)) = (self.replies(), &self.run.client) {
            let reply: Row = client.arguments.iter().copied().chain([result]).collect();
            let rows = Rc::make_mut(&mut self.state.tables[table]);
            let (Ok(place) | Err(place)) = changes::locate(rows, &reply, table, self.program);
            rows.insert(place, reply);
            self.note_change(table);
        }
    }

    /// A store rejects the current step, in a deadlock while others wait.
    pub fn reject_among<'f>(&mut self, failure: Failure, waiting: impl IntoIterator<Item = &'f Frame>) {
        self.tell(|own| own.summary().then(format!(" fails: {}", failure.words())));
        waiting.into_iter().for_each(|frame| self.script_wait(Some(frame)));
        let first = &mut self.coverage.rejections[self.run.frame.flow];
        *first = first.or(self.run.frame.place(self.program).step().map(|step| (step, failure.words())));
        self.script_failure(failure);
        self.end_statement(failure == Failure::Deadlock);
        self.fail();
    }

    /// In PostgreSQL a failed statement aborts its transaction, and in MySQL only a deadlock does.
    pub fn end_statement(&mut self, is_deadlock: bool) {
        let Op::Sql(step) = &self.instruction().op else { return };
        if step.level.is_none() {
            self.script(|_| step.store.map(Command::Rollback));
        }
        self.run.frame.transactions.retain(|open| !open.is_implicit);
        for open in
            self.run.frame.transactions.iter_mut().filter(|open| Some(open.store) == step.store && !step.is_stale)
        {
            open.end_statement();
            match self.program.design.stores[open.store].engine {
                Engine::PostgreSql => open.fail(),
                Engine::MySql if is_deadlock => open.abort(),
                Engine::MySql => {}
            }
        }
        if self.run.frame.transactions.iter().any(|open| open.is_aborted && open.savepoints.is_empty()) {
            self.script_rollback();
        }
    }

    /// Goes on at the `catch` of the current step, if it has one.
    pub fn fail(&mut self) {
        let Some(handler) = self.instruction().handler else { return self.abandon() };
        if !handler.in_transaction {
            self.script_rollback();
        }
        let frame = &mut self.run.frame;
        frame.pc = handler.pc;
        frame.transactions.truncate(handler.in_transaction.into());
        frame.leases.truncate(handler.locks);
        frame.loops.truncate(handler.loops);
    }

    /// Ends the current flow with a failure.
    pub fn abandon(&mut self) {
        self.script_rollback();
        self.script_disconnect();
        if let Some(caller) = self.run.callers.pop() {
            self.run.frame = caller;
            self.tell(|own| own.summary().then(" fails"));
            return self.fail();
        }
        self.is_running = false;
        self.release_message();
        self.release_client();
    }

    pub fn release_client(&mut self) {
        if let Some(Client { arguments, may_repeat: true }) = self.run.client.take() {
            let first = self.run.outermost();
            self.state.pending_mut().repeats.push(Repeat {
                flow: first.flow,
                arguments,
                number: Unpacked(first.lane.0.0),
            });
        }
    }

    /// Returns to the caller at `depth`, while the flows that it has called go on as a run by themselves.
    pub fn detach(&mut self, depth: usize, is_delayed: bool) {
        if depth < self.run.callers.len() {
            self.forget_dead_variables();
            let mut callers = self.run.callers.split_off(depth);
            let frame = std::mem::replace(&mut self.run.frame, callers.remove(0));
            self.state.runs.push(Rc::new(Run { frame, callers, is_delayed, ..Run::default() }));
        }
    }
}
