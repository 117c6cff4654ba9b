//! The conditions of the registry: their notation, parsed once, and a three-valued evaluation over [`Facts`].
//!
//! `= != < <= > >= in is is_in says and or not ( )`; `*` in a path means any, `all(..)` all, `any(table.*; ..)` all of
//! it for one entity. An input that is not stated makes a comparison unknown; `is`, `is_in` and `stated` are then
//! false. A comparison on an entity that does not exist is false. The caller interprets unknown: true for asked_when
//! and for picks, false for every other condition.

mod eval;
mod lexer;
mod parser;
mod words;

use std::collections::BTreeMap;
use std::sync::{PoisonError, RwLock};

use crate::collect::CollectVec;

pub use eval::{Context, Truth, expand};
pub use parser::{parse, pattern};
pub use words::why_false;

/// A parsed condition.
#[derive(Debug, Clone, PartialEq)]
pub enum Expr {
    Const(bool),
    Or(Vec<Expr>),
    And(Vec<Expr>),
    Not(Box<Expr>),
    /// `any(..)`: the inner condition.
    Any(Box<Expr>),
    /// `all(..)`: a comparison, for every entity that its `*` matches.
    All(Box<Expr>),
    /// `any(table.*; ..)`: one entity of the table fits, field names relative to it.
    One(Pattern, Box<Expr>),
    Exists(Pattern),
    Stated(Pattern),
    /// `begun(..)`: an entity is unchanged from the skeleton of a new brief.
    Begun(Pattern),
    /// `touches({dataset})`: the call at hand carries an operation of that dataset.
    Touches(String),
    Compare(Operand, Op, Operand),
}

impl Expr {
    /// The paths that it reads. Paths relative to an entity are represented by their table.
    pub fn patterns(&self) -> Vec<&Pattern> {
        match self {
            Self::Const(_) | Self::Touches(_) => Vec::new(),
            Self::Or(parts) | Self::And(parts) => parts.iter().flat_map(Self::patterns).collect_vec(),
            Self::Not(inner) | Self::Any(inner) | Self::All(inner) => inner.patterns(),
            Self::One(table, _) => vec![table],
            Self::Exists(pattern) | Self::Stated(pattern) | Self::Begun(pattern) => vec![pattern],
            Self::Compare(left, _, right) => {
                let mut out = Vec::new();
                for side in [left, right] {
                    if let Operand::Path(p) | Operand::Count(p) | Operand::Times(_, p) = side {
                        out.push(p);
                    }
                }
                out
            }
        }
    }
}

/// One side of a comparison.
#[derive(Debug, Clone, PartialEq)]
pub enum Operand {
    Path(Pattern),
    Text(String),
    Num(f64),
    Bool(bool),
    List(Vec<Operand>),
    /// A number of the catalogue, by id.
    Figure(String),
    Count(Pattern),
    /// The kinds of the operations a call carries.
    Kinds(String),
    /// A factor times a field.
    Times(f64, Pattern),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Op {
    Eq,
    Ne,
    Lt,
    Le,
    Gt,
    Ge,
    In,
    Is,
    IsIn,
    /// A text has a word that begins like one of the list.
    Says,
}

/// A dotted path with stars and names.
#[derive(Debug, Clone, PartialEq)]
pub struct Pattern(pub Vec<Segment>);

#[derive(Debug, Clone, PartialEq)]
pub enum Segment {
    Word(String),
    Star,
    Name(String),
}

/// The queries that conditions make on a brief.
pub trait Facts {
    /// Ids in a table of entities (`dataset`, `dataset.orders.operation`), in file order; empty when there are none.
    fn ids(&self, table: &str) -> Vec<String>;
    /// Whether the entity that holds `path` exists; true for singletons.
    fn exists(&self, path: &str) -> bool;
    /// Whether an entity is unchanged from the skeleton of a new brief.
    fn begun(&self, _path: &str) -> bool {
        false
    }
    /// The stated value at a path, quantities in base units.
    fn value(&self, path: &str) -> Option<Datum>;
    /// A number of the catalogue for an entity.
    fn figure(&self, id: &str, entity: &str) -> Option<f64>;
    /// Open findings of a kind (`error`, `untested`, `undetected`), when they are known.
    fn findings(&self, kind: &str) -> Option<usize>;
}

/// A value as conditions see it.
#[derive(Debug, Clone, PartialEq)]
pub enum Datum {
    Bool(bool),
    Num(f64),
    Word(String),
    List(Vec<Datum>),
    /// A table: stated, equal to no single value.
    Table,
}

/// The parsed form of a condition of the registry; parsed with all others on first use.
/// `None` for a text that does not parse (a test proves that each one of the questions does).
pub fn parsed(text: &'static str) -> Option<&'static Expr> {
    static ALL: RwLock<BTreeMap<&'static str, Option<&'static Expr>>> = RwLock::new(BTreeMap::new());
    if let Some(known) = ALL.read().unwrap_or_else(PoisonError::into_inner).get(text) {
        return *known;
    }
    let mut all = ALL.write().unwrap_or_else(PoisonError::into_inner);
    *all.entry(text).or_insert_with(|| Some(Box::leak(Box::new(parse(text).ok()?))))
}

#[cfg(test)]
mod tests;
