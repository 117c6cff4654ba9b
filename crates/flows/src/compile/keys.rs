//! Compiles the commands of a store of keys, which are spelled as in Redis.

use super::dataflow::{Atom, Test};
use super::scope::{Symbols, Typed, require};
use super::steps::Builder;
use crate::design::{Feature, Literal, StaleReads, Store};
use crate::error::{Result, Source};
use crate::limits::INITIAL_ROWS;
use crate::program::{KEY, KeyCommand, KeyCondition, KeyStep, Op, VALUE};
use crate::sql::{Expr, Node, Operator, Owner, TableId};
use crate::syntax::{Item, Piece, Request};
use crate::value::{Type, Value};
use dsbench_core::flows::caption::Caption;

/// Each command with its usage and its options. Redis has no `ifeq` for `del` and `expire`; stored briefs use both.
const COMMANDS: [(&str, &str, &[&str]); 10] = [
    ("get", "get KEY", &[]),
    ("set", "set KEY VALUE [nx | xx | ifeq VALUE] [ex SECONDS]", &["nx", "xx", "ifeq", "ex", "px"]),
    ("del", "del KEY", &["ifeq"]),
    ("delex", "delex KEY [ifeq VALUE]", &["ifeq"]),
    ("delifeq", "delifeq KEY VALUE", &[]),
    ("incr", "incr KEY", &[]),
    ("decr", "decr KEY", &[]),
    ("incrby", "incrby KEY NUMBER", &[]),
    ("decrby", "decrby KEY NUMBER", &[]),
    ("expire", "expire KEY SECONDS", &["ifeq"]),
];

/// Defines the table of keys, and gives its first rows.
pub(super) fn define(symbols: &mut Symbols, number: usize, store: &Store) -> Result<Vec<(TableId, [Value; 3])>> {
    let at = Source::Keys(number).at(0);
    if store.keys.len() > INITIAL_ROWS {
        return Err(
            at.error(format!("a dataset starts with at most {INITIAL_ROWS} keys"), "keep those that the flows use")
        );
    }
    let table = symbols.add_table(Owner::Store(number), &store.name, "keys", at)?;
    for (name, kind) in [("key", Some(Type::Text)), ("value", None), ("", None)] {
        symbols.add_column(table, name, kind);
    }
    symbols.tables[table].indexes[0].columns = vec![KEY];
    let mut stored = |literal: &Literal, column: usize| {
        let (value, node) = symbols.literal(literal, at)?;
        symbols.flow.connect(node, symbols.tables[table].columns[column].node);
        Ok(value)
    };
    store
        .keys
        .iter()
        .map(|(key, value)| {
            Ok((table, [stored(&Literal::Text(key.clone()), KEY)?, stored(value, VALUE)?, Value::Null]))
        })
        .collect()
}

impl Builder<'_> {
    pub fn key_command(&mut self, item: &Item, request: &Request, store: usize) -> Result<()> {
        let (settings, verb, at) = (&self.design.stores[store], request.verb(), request.text.at);
        if request.is_sql() && verb != "delete" {
            return Err(at.error(
                format!("{} has no tables", settings.name),
                "add `tables` with their `create table` to the dataset",
            ));
        }
        if let Some(option) = ["nx", "ex 30"].iter().find(|option| verb.strip_prefix("set") == option.get(..2)) {
            return Err(at.error(format!("unknown command `{verb}`"), format!("write `set KEY VALUE {option}`")));
        }
        let Some((_, usage, options)) = COMMANDS.iter().find(|(name, ..)| *name == verb) else {
            return Err(at.unknown("command", &verb, COMMANDS.map(|(name, ..)| name)));
        };
        let incomplete = || at.error("the command is incomplete", format!("write `{usage}`"));
        let mut words = request.text.word().1.templates().ok_or_else(incomplete)?.into_iter();
        let table = self.symbols.find_table(&settings.name, "keys").unwrap_or_default();
        let [keys, values] = [KEY, VALUE].map(|column| self.symbols.tables[table].columns[column].node);

        let key = words.next().ok_or_else(incomplete)?;
        if let Some(name) = key.text.split("::").skip(1).find(|name| self.variables.find(name).is_some()) {
            return Err(key.at.error("a variable within a key needs braces", format!("write `{{{name}}}`")));
        }
        let key = if key.text.starts_with([':', '\'']) { self.expression(&key)? } else { self.template(&key)? };
        let key = self.scope(&request.text).joined(vec![key]);
        let mut ttl = None;
        let (command, result) = match verb.as_str() {
            "get" => (KeyCommand::Get, None),
            "del" | "delex" | "delifeq" => (KeyCommand::Delete, Some(Atom::Bool)),
            "set" => {
                let value = self.operand(&words.next().ok_or_else(incomplete)?)?;
                self.symbols.flow.connect(value.node, values);
                (KeyCommand::Set(value.expr), Some(Atom::Bool))
            }
            "expire" => {
                ttl = Some((self.number(&words.next().ok_or_else(incomplete)?)?, 1000));
                (KeyCommand::Expire, Some(Atom::Bool))
            }
            _ => {
                let sign = Expr::Constant(Value::Int(if verb.starts_with("incr") { 1 } else { -1 }));
                let amount = if verb.ends_with("by") {
                    Expr::binary(Operator::Multiply, sign, self.number(&words.next().ok_or_else(incomplete)?)?)
                } else {
                    sign
                };
                self.symbols.flow.add(values, Atom::Int);
                (KeyCommand::Add(amount), Some(Atom::Int))
            }
        };
        let mut only = None;
        if verb == "delifeq" {
            only = Some(self.if_equal(values, &words.next().ok_or_else(incomplete)?)?);
        }
        while let Some(word) = words.next() {
            match options.iter().copied().find(|option| *option == word.name()) {
                Some("nx") if only.is_none() => only = Some(KeyCondition::Absent),
                Some("xx") if only.is_none() => only = Some(KeyCondition::Present),
                Some("ifeq") if only.is_none() => {
                    only = Some(self.if_equal(values, &words.next().ok_or_else(incomplete)?)?);
                }
                Some(unit @ ("ex" | "px")) if ttl.is_none() => {
                    ttl = Some((
                        self.number(&words.next().ok_or_else(incomplete)?)?,
                        if unit == "ex" { 1000 } else { 1 },
                    ));
                }
                _ => return Err(word.at.error(format!("unexpected `{}`", word.text), format!("write `{usage}`"))),
            }
        }
        if only.is_some() {
            require(settings, Feature::ConditionalWrites, at)?;
        }
        let is_read = matches!(command, KeyCommand::Get);
        if request.at_replica && !is_read {
            return Err(at.error("a replica only takes reads", "remove `.replica`"));
        }
        if matches!(command, KeyCommand::Set(_) | KeyCommand::Add(_)) {
            self.symbols.flow.connect(key.node, keys);
            self.symbols.updated.push(values);
        }
        let is_stale = is_read && (request.at_replica || settings.stale_reads == StaleReads::All);
        self.symbols.has_deadlines |= ttl.is_some();
        self.uses.access.reads |= 1 << table;
        self.uses.access.stale_reads |= u128::from(is_stale) << table;
        self.uses.access.writes |= u128::from(!is_read) << table;
        let result = result.map_or(values, |atom| {
            self.symbols.flow.calculated(atom, matches!(command, KeyCommand::Add(_)).then_some(values))
        });
        let step = KeyStep { store, table, is_stale, key: key.expr, command, only, ttl };
        self.line(item, Caption::at(request.part.name(), verb), Op::Key(Box::new(step)), &[result])
    }

    /// The condition that a key has this value. `values` is the column of all values.
    fn if_equal(&mut self, values: Node, word: &Piece) -> Result<KeyCondition> {
        let expected = self.operand(word)?;
        self.symbols.flow.test(values, expected.node, Test::Equality, word.at);
        Ok(KeyCondition::Equal(expected.expr))
    }

    fn number(&mut self, word: &Piece) -> Result<Expr> {
        let value = self.operand(word)?;
        self.symbols.flow.expect(value.node, Type::Int, word.at);
        Ok(value.expr)
    }

    /// A variable, a literal of SQL, or a bare word.
    fn operand(&mut self, word: &Piece) -> Result<Typed> {
        let is_literal = word.text.parse::<i64>().is_ok() || ["true", "false"].contains(&word.name().as_str());
        if is_literal || word.text.starts_with([':', '\'', '"']) || word.text.ends_with(')') {
            return self.expression(word);
        }
        if self.variables.find(&word.name()).is_some() {
            let repair = format!("write `:{0}` for the variable, or `'{0}'` for the text", word.text);
            return Err(word.at.error(format!("`{}` is ambiguous", word.text), repair));
        }
        self.template(word)
    }

    /// A word with expressions in braces.
    fn template(&mut self, word: &Piece) -> Result<Typed> {
        let (mut parts, mut start) = (Vec::new(), 0);
        for (number, text) in word.text.split(['{', '}']).enumerate() {
            if number % 2 == 1 {
                parts.push(self.expression(&word.slice(start..start + text.len()))?);
            } else if !text.is_empty() {
                parts.push(self.scope(word).literal(&Literal::Text(text.to_owned()))?);
            }
            start += text.len() + 1;
        }
        Ok(if parts.len() == 1 { parts.swap_remove(0) } else { self.scope(word).joined(parts) })
    }
}
