//! A compiled design: the instructions of its flows and the conditions of its invariants.

use super::caption::Caption;
use super::design::{Channel, Design, Level};
use super::error::{Error, Position};
use super::sql::{Comparison, Expr, ForeignKey, Node, Owner, Statement, Table, TableId, TableSet, Variable};
use super::texts::Texts;
use super::value::Value;

pub struct Program {
    pub design: Design,
    pub steps: Vec<Step>,
    pub tables: Vec<Table>,
    pub foreign_keys: Vec<ForeignKey>,
    /// Whether anything takes the row lock that only a change of the key disturbs.
    pub shares_keys: bool,
    /// The tables in which a run cannot tell a row that was locked for a while from one that was locked for an instant.
    pub locked_by_key: TableSet,
    pub opaque: Vec<Opaque>,
    pub guards: Vec<Guard>,
    pub flows: Vec<Flow>,
    pub invariants: Vec<Condition>,
    pub subscriptions: Vec<Channel>,
    pub times: Times,
    /// The columns of whole seconds that a step tests for equality.
    pub coarse_times: Vec<Node>,
    /// About SQL that has one meaning, but that its server rejects; each with the number of its flow.
    pub remarks: Vec<(usize, String)>,
    pub texts: Texts,
    /// Whether any uuid or token can come up.
    pub generates: bool,
    /// The first state, packed.
    pub initial: Vec<u8>,
}

impl std::fmt::Debug for Program {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.design.fmt(f)
    }
}

impl Program {
    pub fn tables_in(&self, set: TableSet) -> impl Iterator<Item = (TableId, &Table)> {
        self.tables.iter().enumerate().filter(move |(id, _)| set >> id & 1 == 1)
    }

    /// Those of datasets come first, and queues have none.
    pub fn shown_tables(&self, set: TableSet) -> impl Iterator<Item = (TableId, &Table)> {
        let stored = self.tables_in(set).filter(|(_, table)| matches!(table.owner, Owner::Store(_)));
        stored.chain(self.tables_in(set).filter(|(_, table)| !matches!(table.owner, Owner::Store(_) | Owner::Queue(_))))
    }

    pub(crate) fn store_of(&self, table: TableId) -> Option<usize> {
        match self.tables[table].owner {
            Owner::Store(store) => Some(store),
            _ => None,
        }
    }

    /// The table of each store of keys, with its store.
    pub(crate) fn key_tables(&self) -> impl Iterator<Item = (TableId, usize)> {
        let all = (0..self.tables.len()).filter_map(|table| Some((table, self.store_of(table)?)));
        all.filter(|&(_, store)| self.design.stores[store].tables.is_none())
    }
}

/// The reason for which a value is not modelled.
#[derive(Debug)]
pub struct Opaque {
    pub error: Error,
    /// Whether a unique index can take it as different from all others: it is a default, or left out of the first rows.
    pub is_distinct: bool,
}

/// A comparison whose results the search records.
#[derive(Debug)]
pub struct Guard {
    pub step: StepId,
    pub comparison: Comparison,
    /// Whether a write tests its own row with it, so that no other run can come between.
    pub is_in_write: bool,
}

pub type StepId = usize;

/// A line of a flow, or the commit, unlock or end that it implies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    pub flow: usize,
    pub at: Position,
    /// As written, on one line and without its comment.
    pub text: String,
    /// Its comment.
    pub label: Option<String>,
    /// A few words that outlast most edits: `stripe: charge`, `db: update orders`.
    pub summary: Caption,
    /// The earlier steps of its flow that have the same summary.
    pub namesakes: usize,
    pub is_implied: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trigger {
    Request {
        replies: TableId,
    },
    Call,
    Timer,
    /// A message, webhook or captured change. Its fields are the first variables.
    Message {
        table: TableId,
        subscription: usize,
    },
}

#[derive(Debug)]
pub struct Flow {
    pub trigger: Trigger,
    /// Those of the compiler have no name.
    pub variables: Vec<String>,
    pub with: Vec<(Variable, Vec<Value>)>,
    pub code: Vec<Instruction>,
    pub access: Access,
    /// Texts such as `{guest}`, each with the variable that it spells.
    pub quoted_variables: Vec<(String, String)>,
}

impl Flow {
    /// The tables that it writes, with that of its replies.
    pub fn changes(&self) -> TableSet {
        self.access.writes | if let Trigger::Request { replies } = self.trigger { 1 << replies } else { 0 }
    }

    pub fn statements(&self) -> impl Iterator<Item = &SqlStep> {
        self.code.iter().filter_map(|own| if let Op::Sql(step) = &own.op { Some(&**step) } else { None })
    }
}

/// The tables, locks and flows that a flow or condition uses.
#[derive(Debug, Clone, Default)]
pub struct Access {
    pub reads: TableSet,
    pub stale_reads: TableSet,
    pub writes: TableSet,
    /// The tables in which it can make other runs wait or fail.
    pub blocks: TableSet,
    pub locks: Vec<usize>,
    /// The stores in which it takes advisory locks.
    pub advisory: Vec<usize>,
    pub calls: Vec<usize>,
}

#[derive(Debug)]
pub struct Instruction {
    pub op: Op,
    pub step: Option<StepId>,
    /// The variables that get its result.
    pub binds: Vec<Variable>,
    pub handler: Option<Handler>,
    /// A bit for each variable that it or a later instruction reads.
    pub live: u128,
    /// Whether it only touches its own run, so that its order among other runs does not matter.
    pub is_local: bool,
}

/// The place at which a failure is caught, and the blocks that are still open there.
#[derive(Debug, Clone, Copy)]
pub struct Handler {
    pub pc: usize,
    pub in_transaction: bool,
    pub locks: usize,
    pub loops: usize,
}

#[derive(Debug)]
pub enum Op {
    Assign(Expr),
    JumpUnless(Expr, usize),
    /// To any of the targets.
    Jump(Vec<usize>),
    /// Binds the next row of the loop at this depth.
    Next {
        depth: usize,
        done: usize,
    },
    Begin {
        store: usize,
        level: Level,
    },
    /// Binds the time at which a transaction on this store begins, if the transaction reads it.
    StartTime {
        store: usize,
        clock: Option<Node>,
        /// Whether it shares its step with the statement behind it.
        is_with_statement: bool,
    },
    /// With its store.
    Commit(usize),
    Lock {
        lock: usize,
        key: Vec<Expr>,
    },
    Unlock,
    Sql(Box<SqlStep>),
    Key(Box<KeyStep>),
    /// Arguments are values for columns, in the order of the step.
    Publish {
        table: TableId,
        arguments: Vec<(usize, Expr)>,
    },
    Effect {
        table: TableId,
        arguments: Vec<(usize, Expr)>,
        key_window: Option<i64>,
        /// Whether a variable is passed as `key` without `key =`, and so need not be meant as an idempotency key.
        is_key_implied: bool,
    },
    Call {
        flow: usize,
        arguments: Vec<(Variable, Expr)>,
    },
    Fail,
    End(Expr),
}

#[derive(Debug)]
pub struct SqlStep {
    /// As the step names it.
    pub part: String,
    /// `None` for a read at a provider.
    pub store: Option<usize>,
    pub is_stale: bool,
    pub statement: Statement,
    /// That of the transaction around it.
    pub level: Option<Level>,
    pub commit: LoneCommit,
    /// Whether its result after a wait for a lock is that of a later start.
    pub can_start_later: bool,
    /// Whether a later commit could see its test of the clock fail.
    pub depends_on_moment: bool,
    pub text: super::piece::Piece,
    /// The number of variables of the loop that takes the rows.
    pub feeds: Option<usize>,
}

/// How a write outside a transaction commits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LoneCommit {
    Atomic,
    /// In a second step, which no other run can tell from the first.
    Unnoticed,
    Apart,
}

/// The columns of a table of keys.
pub const KEY: usize = 0;
pub const VALUE: usize = 1;
pub(crate) const DEADLINE: usize = 2;

#[derive(Debug)]
pub struct KeyStep {
    pub store: usize,
    pub table: TableId,
    pub is_stale: bool,
    pub key: Expr,
    pub command: KeyCommand,
    pub only: Option<KeyCondition>,
    /// A count, and the milliseconds of its unit.
    pub ttl: Option<(Expr, i64)>,
}

#[derive(Debug)]
pub enum KeyCommand {
    Get,
    Set(Expr),
    Delete,
    Add(Expr),
    Expire,
}

#[derive(Debug)]
pub enum KeyCondition {
    Absent,
    Present,
    Equal(Expr),
}

#[derive(Debug)]
pub enum Test {
    Holds(Expr),
    Final(FinalRows),
    Sequential,
}

/// Rows that keep some columns, and are never deleted, once they pass the filter.
#[derive(Debug)]
pub struct FinalRows {
    pub table: TableId,
    pub slot: usize,
    pub filter: Option<Expr>,
    pub columns: Vec<usize>,
}

#[derive(Debug)]
pub struct Condition {
    pub test: Test,
    pub reads: TableSet,
    /// Those that it names.
    pub columns: Vec<Node>,
    /// Those that bear on it.
    pub guards: Vec<usize>,
    /// The guards that are its own comparisons.
    pub bounds: Vec<usize>,
    /// Texts that it compares with and that cannot occur there, each with the nearest that can.
    pub impossible_texts: Vec<(String, Option<String>)>,
}

#[derive(Debug, Default)]
pub struct Times {
    /// Whether a deadline can come up, or a time that is compared.
    pub are_used: bool,
    pub classes: Vec<TimeClass>,
    /// For each node.
    pub class_of: Vec<u16>,
    /// For each domain, the furthest that a comparison moves the present back.
    pub look_back: Vec<i64>,
}

impl Times {
    pub const UNUSED: u16 = 0;
    pub const LEASE: u16 = 1;
    pub const RENEWED_LEASE: u16 = 2;

    pub fn key_deadline(store: usize) -> u16 {
        3 + store as u16
    }
}

/// The uses of a time, which decide how much of it a state must keep.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TimeClass {
    /// Times of different domains are never compared. The deadline of a key or lease has none.
    pub domain: Option<usize>,
    /// The ages at which a comparison with the present changes its result.
    pub ages: Vec<i64>,
    /// The least and the most by which it is moved before a comparison.
    pub reach: (i64, i64),
    /// Whether it is taken or stored in whole seconds.
    pub is_coarse: bool,
}
