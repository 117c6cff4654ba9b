//! Compiles steps on other parts: SQL, messages, calls and effects.

use super::parts::{Receiver, receiver, unknown_part};
use super::scope::{Scope, Visible};
use super::steps::Builder;
use super::tokens;
use crate::design::{Engine, StaleReads, identifier};
use crate::error::Result;
use crate::limits::ATTEMPTS;
use crate::program::{LoneCommit, Op, SqlStep};
use crate::sql::{Action, Comparison, Expr, Node, Owner, Statement, Variable, Write};
use crate::syntax::{Form, Item, Piece, Request};
use dsbench_core::flows::caption::Caption;

impl Builder<'_> {
    pub fn request(&mut self, item: &Item, request: &Request) -> Result<()> {
        if let Form::Named { name, arguments } = &request.form {
            return self.named(item, request, name, arguments);
        }
        if let Some(store) = self.store(&request.part).filter(|&store| self.design.stores[store].tables.is_none()) {
            return self.key_command(item, request, store);
        }
        let (step, name, results) = self.sql(request)?;
        self.line(item, name, Op::Sql(Box::new(step)), &results)
    }

    /// Emits the statement of a loop, and gives the variables for each row.
    pub fn loop_rows(&mut self, item: &Item, request: &Request) -> Result<Vec<Variable>> {
        let (step, name, results) = self.sql(request)?;
        if matches!(step.statement.action, Action::Write(Write { returning: None, .. })) {
            return Err(request
                .text
                .at
                .error("the write gives no rows for the loop", "add `returning` and the columns"));
        }
        let (id, binds) = (self.step(item, name), self.binds(item, &results)?);
        self.emit(Op::Sql(Box::new(SqlStep { feeds: Some(binds.len()), ..step })), Some(id), Vec::new());
        Ok(binds)
    }

    /// The step, its name, and the nodes of its results.
    fn sql(&mut self, request: &Request) -> Result<(SqlStep, Caption, Vec<Node>)> {
        let (design, part, at) = (self.design, request.part.name(), request.text.at);
        let store = self.store(&request.part);
        let is_provider =
            design.services.iter().any(|service| service.is_external && identifier(&service.name) == part);
        let settings = store.map(|store| &design.stores[store]);
        if settings
            .map_or(!is_provider || request.verb() != "select" || request.at_replica, |store| store.tables.is_none())
        {
            return Err(unknown_part(design, &request.part));
        }
        let written = tokens::statements(&request.text, settings.map_or(Engine::PostgreSql, |store| store.engine))?;
        let [(_, written)] = &written[..] else {
            return Err(written
                .get(1)
                .map_or(at, |(at, _)| *at)
                .error("a step has one statement", "write each on its line"));
        };
        let level = store.filter(|_| !request.at_replica).and_then(|store| self.level_on(store));
        let lone = store
            .filter(|_| level.is_none() && request.is_write())
            .map(|store| self.start_time(store, false, at))
            .transpose()?
            .flatten();
        let started = if level.is_some() { self.started } else { lone }.map(|pc| self.bound_by(pc));
        let (statement, results) =
            Scope { visible: Visible::OfPart(&part), store: settings, level, started, ..self.scope(&request.text) }
                .statement(written)?;
        self.keep_start_time(if level.is_some() { self.started } else { lone });
        self.uses.access.advisory.extend(store.filter(|_| matches!(statement.action, Action::Advisory(_))));
        if request.at_replica && !statement.is_plain_read() {
            return Err(at.error("a replica only takes reads without locks", "remove `.replica`"));
        }
        let lags = match settings.map(|store| store.stale_reads).unwrap_or_default() {
            StaleReads::None => false,
            StaleReads::Searches => !self.reads_by_key(&statement),
            StaleReads::Indexes => statement.reads.iter().any(|(table, parts)| {
                !parts.is_empty()
                    && parts.iter().all(|part| part.column != self.symbols.tables[*table].key().columns[0])
            }),
            StaleReads::All => true,
        };
        let is_stale = request.at_replica || (lags && level.is_none() && statement.is_plain_read());
        for (table, _) in statement.reads.iter().filter(|_| is_stale) {
            self.uses.access.stale_reads |= 1 << table;
        }
        let table = |table: usize| &*self.symbols.tables[table].name;
        let action = match (&statement.action, statement.writes().next()) {
            (_, Some(write)) => format!("{} {}", write.verb(), table(write.table)),
            (Action::Advisory(lock), _) => {
                format!("advisory {}", if lock.if_locked.is_some() { "lock" } else { "unlock" })
            }
            (Action::Select(_), _) => {
                format!("select {}", statement.reads.last().map_or("", |(id, _)| table(*id)))
            }
            _ => request.verb(),
        };
        let name = Caption::at(&part, action.trim_end());
        let part = if request.at_replica { format!("{part}.replica") } else { part };
        Ok((
            SqlStep {
                part,
                store,
                is_stale,
                statement,
                level,
                commit: LoneCommit::Atomic,
                can_start_later: false,
                depends_on_moment: self.uses.clock
                    || self.uses.tests_deadline && started.is_some_and(|time| self.uses.variables >> time & 1 == 1),
                text: request.text.clone(),
                feeds: None,
            },
            name,
            results,
        ))
    }

    fn reads_by_key(&self, statement: &Statement) -> bool {
        statement.reads.iter().all(|(table, parts)| {
            let is_given = |column: &usize| {
                parts.iter().any(|part| part.column == *column && part.comparison == Comparison::Equal)
            };
            self.symbols.tables[*table].key().columns.iter().all(is_given)
        })
    }

    fn named(&mut self, item: &Item, request: &Request, name: &Piece, written: &[(Piece, Piece)]) -> Result<()> {
        let (design, part) = (self.design, request.part.name());
        let receiver = receiver(design, request, name)?;
        let is_message = matches!(receiver, Receiver::Table(Owner::Queue(_)));
        let table = self.symbols.find_table(&part, &name.name()).unwrap_or_default();
        let calls = design.calls.iter().filter(|call| !is_message && identifier(&call.to) == part);
        let own = calls.clone().filter(|call| call.from == design.flows[self.number].service);
        let attempts = own.map(|call| call.attempts.min(ATTEMPTS)).max().unwrap_or(1);

        let mut arguments = Vec::new();
        let mut saved = 0;
        for (field, text) in written {
            let mut value = self.expression(text)?;
            let (place, node) = if let Receiver::Flow(flow) = receiver {
                let variables = &self.heads[flow].variables;
                let variable = variables.find(&field.name()).unwrap_or_default();
                (variable, variables.nodes[variable])
            } else {
                let column = self.symbols.add_column(table, &field.name(), None);
                (column, self.symbols.tables[table].columns[column].node)
            };
            self.symbols.flow.connect(value.node, node);
            if field.name() == "key" || (is_message && arguments.is_empty()) {
                self.symbols.flow.identifies(node, text.at);
            }
            if attempts > 1 {
                // Each attempt sends the same values, also of `uuid()`.
                let variable = self.temporary(text.at)?;
                self.emit(Op::Assign(value.expr), None, vec![variable]);
                value.expr = Expr::Variable(variable);
                saved |= 1 << variable;
            }
            arguments.push((place, value.expr));
        }
        let (op, result) = match receiver {
            Receiver::Flow(flow) => {
                self.uses.access.calls.push(flow);
                (Op::Call { flow, arguments }, Some(self.heads[flow].result))
            }
            Receiver::Table(_) if is_message => (Op::Publish { table, arguments }, None),
            Receiver::Table(_) => {
                let key_window = calls.filter_map(|call| call.key_window).min();
                self.symbols.has_deadlines |= key_window.is_some();
                self.uses.access.reads |= u128::from(!item.binds.is_empty()) << table;
                // Without `=`, the name and the value are one piece of the text.
                let is_key_implied =
                    written.iter().any(|(field, value)| field.name() == "key" && field.at.offset == value.at.offset);
                let id = self.symbols.tables[table].columns[0].node;
                (Op::Effect { table, arguments, key_window, is_key_implied }, Some(id))
            }
        };
        self.uses.access.writes |= u128::from(matches!(receiver, Receiver::Table(_))) << table;
        let send = |own: &mut Self| {
            own.uses.variables |= saved;
            own.line(item, Caption::at(&part, name.name()), op, result.as_slice())
        };
        if attempts > 1 { self.retried(attempts, item.line.at, send) } else { send(self) }
    }
}
