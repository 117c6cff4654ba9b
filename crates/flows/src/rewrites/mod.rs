//! Small edits of steps and tables that often close a race. They are only candidates, which a search must confirm.

mod arguments;
mod clauses;
mod clock;
mod guards;
mod structure;

use std::ops::Range;

use crate::design::{Design, Store, identifier};
use crate::error::Source;
use crate::order::Order;
use crate::syntax::{self, Item, Kind, Piece, flatten};

/// The kinds of edit, the least costly first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cost {
    InPlace,
    LeaderRead,
    RowLock,
    Condition,
    UniqueIndex,
    Default,
    Key,
    BehindCommit,
    Transaction,
    Level,
    Setting,
    Swap,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rewrite {
    pub source: Source,
    /// The whole new text.
    pub text: String,
    /// Without its flow: "read seats with `for update`".
    pub words: String,
    pub cost: Cost,
}

/// A step with its surroundings.
struct Site<'a> {
    design: &'a Design,
    flow: usize,
    item: &'a Item,
    /// The earlier and the later steps of its block.
    preceding: &'a [Item],
    rest: &'a [Item],
    /// The outermost comes first.
    parents: &'a [&'a Item],
    /// The steps of its flow that are written before it.
    earlier: &'a [&'a Item],
}

const KINDS: [fn(&Site<'_>) -> Option<Rewrite>; 19] = [
    guards::in_place,
    guards::unchanged_values,
    guards::repeated_filter,
    guards::only_if_absent,
    guards::unique_index,
    arguments::idempotency_key,
    arguments::message_key,
    structure::leader_read,
    structure::row_lock,
    structure::claim_lock,
    structure::lock_inside_with,
    structure::lock_beside_foreign_key,
    clock::in_step,
    clock::in_default,
    structure::transaction,
    |site| structure::level(site, crate::design::Level::Serializable),
    |site| structure::level(site, crate::design::Level::RepeatableRead),
    structure::behind_commit,
    structure::swap,
];

pub fn rewrites(design: &Design, flow: usize) -> Vec<Rewrite> {
    let body = syntax::parse(&design.flows[flow].steps, flow).unwrap_or_default();
    let (all, mut found) = (flatten(&body), Vec::new());
    let mut blocks = vec![(&body, Vec::new())];
    while let Some((block, parents)) = blocks.pop() {
        for (place, item) in block.iter().enumerate() {
            let earlier = &all[..all.partition_point(|other| other.line.at < item.line.at)];
            let site = Site {
                design,
                flow,
                item,
                preceding: &block[..place],
                rest: &block[place + 1..],
                parents: &parents,
                earlier,
            };
            found.extend(KINDS.iter().filter_map(|kind| kind(&site)).chain(guards::status_order(&site)));
            blocks.extend(item.blocks().into_iter().map(|inner| (inner, [&parents[..], &[item]].concat())));
        }
    }
    found
}

/// Bytes of the steps, and the text that replaces them.
type Splice = (Range<usize>, String);

fn insertion(offset: usize, text: impl Into<String>) -> Splice {
    (offset..offset, text.into())
}

fn replacement(piece: &Piece, text: impl Into<String>) -> Splice {
    (piece.at.offset..piece.end(), text.into())
}

/// The tables of a store, with one more statement at their end.
fn with_statement(store: &Store, statement: &str) -> Option<String> {
    let old = store.tables.as_deref()?.trim_end();
    let last = old.lines().last()?;
    let end = match last.split_once("--") {
        Some((code, _)) if !code.trim_end().ends_with(';') => "\n;",
        None if !last.ends_with(';') && !last.starts_with('\\') => ";",
        _ => "",
    };
    Some(format!("{old}{end}\n{statement};\n"))
}

impl Site<'_> {
    fn steps(&self) -> &str {
        &self.design.flows[self.flow].steps
    }

    fn store(&self, part: &Piece) -> Option<(usize, &Store)> {
        self.design.stores.iter().enumerate().find(|(_, store)| identifier(&store.name) == part.name())
    }

    fn is_in_transaction(&self) -> bool {
        self.parents.iter().any(|parent| matches!(parent.kind, Kind::Transaction { .. }))
    }

    /// The lines of a step and of its blocks, without the last line end.
    fn lines(&self, item: &Item) -> Range<usize> {
        let (text, end) = (self.steps(), flatten(std::slice::from_ref(item)).last().map_or(0, |last| last.line.end()));
        text[..item.line.at.offset].rfind('\n').map_or(0, |i| i + 1)
            ..text[end..].find(['\r', '\n']).map_or(text.len(), |i| end + i)
    }

    fn indent(&self, item: &Item) -> &str {
        &self.steps()[self.lines(item).start..item.line.at.offset]
    }

    /// Splices at one offset keep their order.
    fn rewrite(&self, cost: Cost, words: String, mut splices: Vec<Splice>) -> Rewrite {
        let mut text = self.steps().to_owned();
        splices.order_by_key(|(bytes, _)| bytes.start);
        for (bytes, new) in splices.into_iter().rev() {
            text.replace_range(bytes, &new);
        }
        Rewrite { source: Source::Steps(self.flow), text, words, cost }
    }
}
