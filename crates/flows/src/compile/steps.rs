//! Compiles the blocks of a flow into instructions with jumps.

use super::dataflow::Atom;
use super::guards::Guarding;
use super::parts::{Head, unknown_part};
use super::scope::{Scope, Symbols, Typed, Uses, Variables, require};
use super::tokens;
use crate::design::{Design, Engine, Feature, Level, identifier};
use crate::error::{Position, Result, Source};
use crate::program::{Flow, Handler, Instruction, Op, Step, StepId};
use crate::sql::{Comparison, Expr, Node, Operator, Variable};
use crate::syntax::{Block, Item, Kind, Piece, flatten};
use crate::value::{Type, Value};
use dsbench_core::flows::caption::Caption;

/// A jump target, which becomes an index when the flow is complete.
type Label = usize;

/// A transaction or lock around the current step.
#[derive(Clone, Copy)]
struct Open {
    /// The store and level of a transaction.
    transaction: Option<(usize, Level)>,
    closing: StepId,
    handler: Option<Handler>,
}

pub(super) struct Builder<'a> {
    pub design: &'a Design,
    pub heads: &'a [Head],
    pub number: usize,
    pub symbols: &'a mut Symbols,
    pub variables: Variables,
    pub uses: Uses,
    /// The instruction that binds the start of the open transaction.
    pub started: Option<usize>,
    /// The variables for that time, outside and inside a transaction block.
    start_times: [Option<Variable>; 2],
    steps: &'a mut Vec<Step>,
    code: Vec<Instruction>,
    labels: Vec<usize>,
    open: Vec<Open>,
    loops: usize,
    handler: Option<Handler>,
    result: Variable,
}

/// The label of the last instruction.
const END: Label = 0;

pub(super) fn flow(
    design: &Design,
    heads: &[Head],
    number: usize,
    body: &Block,
    symbols: &mut Symbols,
    steps: &mut Vec<Step>,
) -> Result<Flow> {
    let head = &heads[number];
    let last = flatten(body).last().map_or(Source::Steps(number).at(0), |item| item.line.at);
    let mut variables = head.variables.clone();
    let result = variables.declare("", &mut symbols.flow, last)?;
    let (uses, code, labels, open) = (Uses::default(), Vec::new(), vec![0], Vec::new());
    let mut builder = Builder {
        design,
        heads,
        number,
        symbols,
        variables,
        uses,
        steps,
        code,
        labels,
        open,
        loops: 0,
        started: None,
        start_times: [None; 2],
        handler: None,
        result,
    };
    builder.block(body)?;
    if builder.steps.len() >= usize::from(u16::MAX) {
        return Err(last.error("the flows have too many steps", "split the brief"));
    }
    builder.place(END);
    let (end, result) = (builder.implied(last, "end"), builder.read(result));
    builder.emit(Op::End(result), Some(end), Vec::new());

    let Builder { mut code, labels, variables, uses, .. } = builder;
    resolve(&mut code, &labels);
    mark_live_variables(&mut code);
    Ok(Flow {
        trigger: head.trigger,
        variables: variables.names,
        with: head.with.clone(),
        code,
        access: uses.access,
        quoted_variables: uses.quoted_variables,
    })
}

fn resolve(code: &mut [Instruction], labels: &[usize]) {
    for instruction in code {
        let targets = match &mut instruction.op {
            Op::JumpUnless(_, target) | Op::Next { done: target, .. } => std::slice::from_mut(target),
            Op::Jump(targets) => targets,
            _ => &mut [][..],
        };
        for target in targets.iter_mut().chain(instruction.handler.as_mut().map(|handler| &mut handler.pc)) {
            *target = labels[*target];
        }
    }
}

/// Extends `live` from the variables that an instruction reads to those that any later one reads.
fn mark_live_variables(code: &mut [Instruction]) {
    let mut has_changed = true;
    while std::mem::take(&mut has_changed) {
        for pc in (0..code.len()).rev() {
            let own = &code[pc];
            let next =
                own.binds.iter().fold(code.get(pc + 1).map_or(0, |next| next.live), |live, bound| live & !(1 << bound));
            let later = match &own.op {
                Op::JumpUnless(_, target) | Op::Next { done: target, .. } => next | code[*target].live,
                Op::Jump(targets) => targets.iter().fold(0, |live, &target| live | code[target].live),
                Op::Fail => 0,
                _ => next,
            };
            let live = own.live | later | own.handler.map_or(0, |handler| code[handler.pc].live);
            has_changed |= std::mem::replace(&mut code[pc].live, live) != live;
        }
    }
}

impl Builder<'_> {
    pub fn scope<'s>(&'s mut self, text: &'s Piece) -> Scope<'s> {
        Scope::new(self.symbols, &self.variables, &mut self.uses, text)
    }

    pub fn expression(&mut self, text: &Piece) -> Result<Typed> {
        let written = tokens::expression(text, Engine::PostgreSql, &self.variables.names)?;
        Scope { guarding: Some(Guarding::If), ..self.scope(text) }.value(&written)
    }

    fn condition(&mut self, text: &Piece) -> Result<Typed> {
        let written = tokens::expression(text, Engine::PostgreSql, &self.variables.names)?;
        Scope { guarding: Some(Guarding::If), is_in_condition: true, ..self.scope(text) }.value(&written)
    }

    /// Emits the instruction for the `now()` of a transaction of PostgreSQL, and gives its index.
    pub fn start_time(&mut self, store: usize, is_of_block: bool, at: Position) -> Result<Option<usize>> {
        let settings = &self.design.stores[store];
        if settings.engine != Engine::PostgreSql || settings.lacks.contains(&Feature::RowLocks) {
            return Ok(None);
        }
        let variable = self.start_times[usize::from(is_of_block)].map_or_else(|| self.temporary(at), Ok)?;
        self.start_times[usize::from(is_of_block)] = Some(variable);
        self.variables.nodes[variable] = self.symbols.flow.node(Some(Type::Time));
        self.emit(Op::StartTime { store, clock: None, is_with_statement: !is_of_block }, None, vec![variable]);
        Ok(Some(self.code.len() - 1))
    }

    pub fn bound_by(&self, pc: usize) -> Variable {
        self.code[pc].binds[0]
    }

    /// Lets that instruction read the clock, if the last statement needs its time.
    pub fn keep_start_time(&mut self, pc: Option<usize>) {
        if let Some(Instruction { op: Op::StartTime { clock: clock @ None, .. }, binds, .. }) =
            pc.map(|pc| &mut self.code[pc])
            && self.uses.variables >> binds[0] & 1 == 1
        {
            let now = *clock.insert(self.symbols.flow.source(Atom::Time(0)));
            self.symbols.flow.connect(now, self.variables.nodes[binds[0]]);
        }
    }

    pub fn read(&mut self, variable: Variable) -> Expr {
        self.uses.variables |= 1 << variable;
        Expr::Variable(variable)
    }

    pub fn temporary(&mut self, at: Position) -> Result<Variable> {
        self.variables.declare("", &mut self.symbols.flow, at)
    }

    /// The level of the open transaction, if it is on this store.
    pub fn level_on(&self, store: usize) -> Option<Level> {
        self.open.iter().filter_map(|open| open.transaction).find(|(own, _)| *own == store).map(|(_, level)| level)
    }

    /// It reads the variables of all expressions that were compiled since the last instruction.
    pub fn emit(&mut self, op: Op, step: Option<StepId>, binds: Vec<Variable>) {
        self.uses.tests_deadline = false;
        let reads_clock = std::mem::take(&mut self.uses.clock);
        let is_local = !reads_clock
            && matches!(op, Op::Assign(_) | Op::JumpUnless(..) | Op::Jump(_) | Op::Next { .. } | Op::Begin { .. });
        let live = std::mem::take(&mut self.uses.variables);
        self.code.push(Instruction { op, step, binds, handler: self.handler, live, is_local });
    }

    fn label(&mut self) -> Label {
        self.labels.push(0);
        self.labels.len() - 1
    }

    fn place(&mut self, label: Label) {
        self.labels[label] = self.code.len();
    }

    fn jump(&mut self, to: Label) {
        self.emit(Op::Jump(vec![to]), None, Vec::new());
    }

    fn implied(&mut self, at: Position, summary: impl Into<Caption>) -> StepId {
        let (flow, summary) = (self.number, summary.into());
        let namesakes = self.steps.iter().filter(|step| step.flow == flow && step.summary == summary).count();
        self.steps.push(Step {
            flow,
            at,
            text: summary.to_string(),
            summary,
            label: None,
            namesakes,
            is_implied: true,
        });
        self.steps.len() - 1
    }

    pub fn step(&mut self, item: &Item, name: impl Into<Caption>) -> StepId {
        let id = self.implied(item.line.at, name);
        let step = &mut self.steps[id];
        (step.text, step.label, step.is_implied) = (item.line.on_one_line(), item.label.clone(), false);
        id
    }

    /// The variables of an item, which get the values of `results`.
    pub fn binds(&mut self, item: &Item, results: &[Node]) -> Result<Vec<Variable>> {
        if let Some(extra) = item.binds.get(results.len()) {
            return Err(extra.at.error(
                format!("the step gives no value for `{}`", extra.text),
                "remove the variable, or select a column for it",
            ));
        }
        let variables: Vec<Variable> = item.binds.iter().filter_map(|name| self.variables.find(&name.name())).collect();
        for (&variable, &result) in variables.iter().zip(results) {
            self.symbols.flow.connect(result, self.variables.nodes[variable]);
        }
        Ok(variables)
    }

    /// The instruction for the line of an item.
    pub fn line(&mut self, item: &Item, name: impl Into<Caption>, op: Op, results: &[Node]) -> Result<()> {
        let (step, binds) = (self.step(item, name), self.binds(item, results)?);
        self.emit(op, Some(step), binds);
        Ok(())
    }

    fn block(&mut self, block: &Block) -> Result<()> {
        block.iter().try_for_each(|item| self.item(item))
    }

    fn item(&mut self, item: &Item) -> Result<()> {
        match &item.kind {
            Kind::Pass => {}
            Kind::Request(request) => self.request(item, request)?,
            Kind::Fail => self.line(item, "fail", Op::Fail, &[])?,
            Kind::Assign(text) => {
                let value = self.expression(text)?;
                self.line(item, format!("set {}", item.binds[0].name()), Op::Assign(value.expr), &[value.node])?;
            }
            Kind::Return(text) => self.leave(item, text.as_ref())?,
            Kind::If(text, then, otherwise) => {
                let (test, second, done) = (self.condition(text)?, self.label(), self.label());
                self.symbols.flow.expect(test.node, Type::Bool, text.at);
                self.line(item, "if", Op::JumpUnless(test.expr, second), &[])?;
                self.block(then)?;
                self.jump(done);
                self.place(second);
                self.block(otherwise)?;
                self.place(done);
            }
            Kind::Either(blocks) => {
                let (starts, done): (Vec<Label>, _) = (blocks.iter().map(|_| self.label()).collect(), self.label());
                self.line(item, "either", Op::Jump(starts.clone()), &[])?;
                for (start, block) in starts.into_iter().zip(blocks) {
                    self.place(start);
                    self.block(block)?;
                    self.jump(done);
                }
                self.place(done);
            }
            Kind::For(request, body) => {
                let (depth, next, done) = (self.loops, self.label(), self.label());
                let binds = self.loop_rows(item, request)?;
                self.place(next);
                self.emit(Op::Next { depth, done }, None, binds);
                self.loops += 1;
                self.block(body)?;
                self.loops -= 1;
                self.jump(next);
                self.place(done);
            }
            Kind::Try(body, catch) => self.guarded(|own| own.block(body), |own| own.block(catch))?,
            Kind::Retry(attempts, body) => self.retried(*attempts, item.line.at, |own| own.block(body))?,
            Kind::Transaction { store, level, body } => self.transaction(item, store, *level, body)?,
            Kind::Lock { name, key, body } => self.lock(item, name, key, body)?,
        }
        Ok(())
    }

    fn leave(&mut self, item: &Item, value: Option<&Piece>) -> Result<()> {
        let value = value.map(|text| self.expression(text)).transpose()?;
        if let Some(value) = &value {
            self.symbols.flow.connect(value.node, self.heads[self.number].result);
        }
        let step = self.step(item, "return");
        self.emit(Op::Assign(value.map_or(Expr::NULL, |value| value.expr)), Some(step), vec![self.result]);
        for open in self.open.clone().into_iter().rev() {
            self.close(open);
        }
        self.jump(END);
        Ok(())
    }

    fn guarded(
        &mut self,
        body: impl FnOnce(&mut Self) -> Result<()>,
        catch: impl FnOnce(&mut Self) -> Result<()>,
    ) -> Result<()> {
        let (pc, done) = (self.label(), self.label());
        let locks = self.open.iter().filter(|open| open.transaction.is_none()).count();
        let outer =
            self.handler.replace(Handler { pc, in_transaction: locks < self.open.len(), locks, loops: self.loops });
        body(self)?;
        self.handler = outer;
        self.jump(done);
        self.place(pc);
        // The commit of a `return` can fail after its result is set.
        self.emit(Op::Assign(Expr::NULL), None, vec![self.result]);
        catch(self)?;
        self.place(done);
        Ok(())
    }

    pub fn retried(&mut self, attempts: u64, at: Position, body: impl FnOnce(&mut Self) -> Result<()>) -> Result<()> {
        let number = |value| Expr::Constant(Value::Int(value));
        let (left, again) = (self.temporary(at)?, self.label());
        self.emit(Op::Assign(number(attempts as i64)), None, vec![left]);
        self.place(again);
        self.guarded(body, |own| {
            let fewer = Expr::binary(Operator::Subtract, own.read(left), number(1));
            own.emit(Op::Assign(fewer), None, vec![left]);
            let is_last = Expr::binary(Operator::Compare(Comparison::Equal), own.read(left), number(0));
            own.emit(Op::JumpUnless(is_last, again), None, Vec::new());
            let step = own.implied(at, "give up");
            own.emit(Op::Fail, Some(step), Vec::new());
            Ok(())
        })
    }

    /// A failure of the commit is caught outside the block, also where a `return` within a `try` causes it.
    fn close(&mut self, open: Open) {
        let inner = std::mem::replace(&mut self.handler, open.handler);
        self.emit(open.transaction.map_or(Op::Unlock, |(store, _)| Op::Commit(store)), Some(open.closing), Vec::new());
        self.handler = inner;
    }

    fn within(&mut self, transaction: Option<(usize, Level)>, closing: StepId, body: &Block) -> Result<()> {
        let open = Open { transaction, closing, handler: self.handler };
        self.open.push(open);
        self.block(body)?;
        self.open.pop();
        self.close(open);
        Ok(())
    }

    pub fn store(&self, name: &Piece) -> Option<usize> {
        self.design.stores.iter().position(|store| identifier(&store.name) == name.name())
    }

    fn transaction(&mut self, item: &Item, name: &Piece, level: Option<Level>, body: &Block) -> Result<()> {
        let (store, at) = (self.store(name).ok_or_else(|| unknown_part(self.design, name))?, item.line.at);
        let settings = &self.design.stores[store];
        require(settings, Feature::Transactions, at)?;
        if settings.tables.is_none() {
            return Err(at.error(
                format!("{} has no tables for a transaction", name.text),
                "add `tables`, or use `set ... ifeq`",
            ));
        }
        if self.open.iter().any(|open| open.transaction.is_some()) {
            return Err(at.error(
                "transactions do not nest",
                "for a nested block of a mapper, write its steps `db: savepoint a` and `db: rollback to a`",
            ));
        }
        let level = level.map_or(settings.default_level, |level| {
            settings.levels.iter().find(|(named, _)| *named == level).map_or(level, |(_, actual)| *actual)
        });
        self.line(item, Caption::at(name.name(), "begin"), Op::Begin { store, level }, &[])?;
        self.started = self.start_time(store, true, at)?;
        let commit = self.implied(at, Caption::at(name.name(), "commit"));
        self.within(Some((store, level)), commit, body)
    }

    fn lock(&mut self, item: &Item, name: &Piece, key: &[Piece], body: &Block) -> Result<()> {
        let known: Vec<String> = self.design.locks.iter().map(|lock| identifier(&lock.name)).collect();
        let Some(lock) = known.iter().position(|known| *known == name.name()) else {
            let mut error = name.at.unknown("lock", &name.text, known.iter().map(String::as_str));
            if known.is_empty() {
                error.repair = format!("add `[lock.{}]` with its `provider` and `ttl`", name.name().replace('_', "-"));
            }
            return Err(error);
        };
        let mut values = Vec::new();
        for part in key {
            let value = self.expression(part)?;
            self.symbols.flow.identifies(value.node, part.at);
            values.push(value.expr);
        }
        self.uses.access.locks.push(lock);
        self.symbols.has_deadlines |= self.design.locks[lock].ttl.is_some();
        let token: Vec<Node> = item.binds.iter().map(|_| self.symbols.flow.source(Atom::Token)).collect();
        self.line(item, format!("lock {}", name.name()), Op::Lock { lock, key: values }, &token)?;
        let unlock = self.implied(item.line.at, format!("unlock {}", name.name()));
        self.within(None, unlock, body)
    }
}
