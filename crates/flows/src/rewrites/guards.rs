//! Edits that make a write depend on what an earlier step has read.

use super::clauses::{Clauses, equation, path};
use super::{Cost, Rewrite, Site, Splice, insertion, replacement};
use crate::design::Engine;
use crate::error::Source;
use crate::schema::{Name, Schema};
use crate::syntax::{Item, Kind, Piece, flatten};

impl Site<'_> {
    /// The step as a write, and the last read of its table before it.
    fn write_after_read(&self, verbs: &[&str]) -> Option<(Clauses<'_>, Clauses<'_>)> {
        let write = Clauses::of(self.item, verbs)?;
        let mut reads = self.earlier.iter().filter_map(|item| Clauses::of(item, &["select"]));
        let read = reads.rfind(|read| read.table == write.table && read.part.name() == write.part.name())?;
        Some((write, read))
    }

    /// Binds the result of the step, and fails if `test` holds for it. A step that binds it already decides by itself.
    fn failing_if(&self, test: fn(&str) -> String) -> Vec<Splice> {
        let steps = Piece { text: self.steps().replace('\'', " "), at: self.item.line.at };
        let taken: Vec<String> = steps.identifiers().iter().map(Piece::name).collect();
        let name = std::iter::once("won".to_owned())
            .chain((2..99).map(|n| format!("won_{n}")))
            .find(|name| !taken.contains(name));
        let Some(name) = name.filter(|_| self.item.binds.is_empty()) else { return Vec::new() };
        let indent = self.indent(self.item);
        vec![
            insertion(self.item.line.at.offset, format!("{name} = ")),
            insertion(self.lines(self.item).end, format!("\n{indent}if {}:\n{indent}  fail", test(&name))),
        ]
    }

    /// Whether a failure here would leave an earlier write or effect standing, and only hide it from the client.
    fn follows_lasting_write(&self) -> bool {
        let begin = self
            .parents
            .iter()
            .find(|parent| matches!(parent.kind, Kind::Transaction { .. }))
            .map(|parent| parent.line.at);
        let is_in_own_branch = |item: &&&Item| {
            self.indent(item).len() < self.indent(self.item).len()
                || self.preceding.iter().any(|own| own.line == item.line)
        };
        self.earlier.iter().filter(is_in_own_branch).any(|item| {
            let is_effect =
                item.request().is_some_and(|request| matches!(request.form, crate::syntax::Form::Named { .. }));
            is_effect
                || Clauses::of(item, &["insert", "update", "delete"]).is_some()
                    && begin.is_none_or(|begin| item.line.at < begin)
        })
    }

    fn guarded(&self, write: &Clauses<'_>, conditions: &[String], fails: bool) -> Option<Rewrite> {
        let added =
            Some(conditions.join(" and ")).filter(|all| !(all.is_empty() || fails && self.follows_lasting_write()))?;
        let first = match write.behind("where") {
            Some(_) => insertion(write.conditions().last()?.end(), format!(" and {added}")),
            None => insertion(write.end(), format!(" where {added}")),
        };
        let words = format!(
            "write to {} only if {added}{}",
            write.table,
            if fails && self.item.binds.is_empty() { ", else fail" } else { "" }
        );
        Some(self.rewrite(
            Cost::Condition,
            words,
            [vec![first], if fails { self.failing_if(|name| format!("{name} = 0")) } else { Vec::new() }].concat(),
        ))
    }

    /// `is null` or `= 'new'`, where an `if` has settled that for a variable.
    fn known_about(&self, variable: &str) -> Option<String> {
        self.earlier.iter().rev().find_map(|item| {
            let Kind::If(test, then, _) = &item.kind else { return None };
            let (_, rest) = Some(test.word()).filter(|(name, _)| name.name() == variable)?;
            let is_inside = flatten(then).iter().any(|inner| inner.line == self.item.line);
            let words: Vec<String> = rest.words().into_iter().map(|word| word.text).collect();
            match (&words.iter().map(String::as_str).collect::<Vec<_>>()[..], is_inside) {
                (["is", "null"], true) | (["is", "not", "null"], false) => Some("is null".to_owned()),
                (["=", text], true) if text.starts_with('\'') => Some(format!("= {text}")),
                _ => None,
            }
        })
    }
}

/// `set n = :n + 1` becomes `set n = n + 1`.
pub(super) fn in_place(site: &Site<'_>) -> Option<Rewrite> {
    let (write, read) = site.write_after_read(&["update"])?;
    write.assignments().into_iter().find_map(|(column, value)| {
        let (old, rest) = value.behind(":")?.word();
        (!rest.is_empty() && read.bound().contains(&(column.clone(), old.name()))).then(|| {
            let words = format!("let the update calculate {column} from the stored value");
            site.rewrite(Cost::InPlace, words, vec![(value.at.offset..old.end(), column)])
        })
    })
}

/// Compare and set.
pub(super) fn unchanged_values(site: &Site<'_>) -> Option<Rewrite> {
    let (write, read) = site.write_after_read(&["update", "delete"])?;
    let mut columns = read.bound();
    columns.retain(|(column, _)| write.conditions().iter().all(|known| path(known).0 != *column));
    let is_written = |(column, _): &(String, String)| write.assignments().iter().any(|(own, _)| own == column);
    if columns.iter().any(is_written) {
        columns.retain(is_written);
    }
    let test = |(column, variable): &(String, String)| {
        format!("{column} {}", site.known_about(variable).unwrap_or_else(|| format!("= :{variable}")))
    };
    site.guarded(&write, &columns.iter().map(test).collect::<Vec<_>>(), true)
}

/// The write repeats the conditions by which the row was chosen.
pub(super) fn repeated_filter(site: &Site<'_>) -> Option<Rewrite> {
    let (write, read) = site.write_after_read(&["update", "delete"])?;
    let known: Vec<String> = write.conditions().iter().map(Piece::on_one_line).collect();
    let new: Vec<String> =
        read.conditions().iter().map(Piece::on_one_line).filter(|one| !known.contains(one)).collect();
    site.guarded(&write, &new, true)
}

/// An update of a status spares the rows that have another one, which some other step sets.
pub(super) fn status_order(site: &Site<'_>) -> Vec<Rewrite> {
    let Some(write) = Clauses::of(site.item, &["update"]) else { return Vec::new() };
    let statuses = |write: &Clauses<'_>| {
        write.assignments().into_iter().filter(|(_, value)| value.text.starts_with('\'') && value.words().len() == 1)
    };
    let bodies: Vec<_> =
        site.design.flows.iter().filter_map(|flow| crate::syntax::parse(&flow.steps, 0).ok()).collect();
    let updates = bodies.iter().flat_map(|body| flatten(body)).filter_map(|item| Clauses::of(item, &["update"]));
    let others = updates.filter(|other| other.table == write.table).flat_map(|other| statuses(&other));
    let is_tested =
        |column: &str| write.conditions().iter().any(|known| equation(known).is_some_and(|(own, _)| own == column));
    let others = others.filter(|(column, value)| {
        !is_tested(column) && statuses(&write).any(|(own, new)| own == *column && new.text != value.text)
    });
    // A late message is dropped, while a client must learn that its request did nothing.
    let fails = site.design.flows[site.flow].on.as_ref().is_none_or(|on| on == "call") || !site.rest.is_empty();
    others.filter_map(|(column, value)| site.guarded(&write, &[format!("{column} <> {}", value.text)], fails)).collect()
}

/// `set` behind a `get` of the same key gains `nx`.
pub(super) fn only_if_absent(site: &Site<'_>) -> Option<Rewrite> {
    let words = |item: &Item, verb: &str| item.request().filter(|request| request.verb() == verb)?.text.templates();
    let [_, key, value, ..] = &words(site.item, "set")?[..] else { return None };
    site.earlier
        .iter()
        .filter_map(|item| words(item, "get"))
        .find(|read| read.last().is_some_and(|own| own.text == key.text))?;
    let splices =
        [vec![replacement(value, format!("{} nx", value.text))], site.failing_if(|name| format!("not {name}"))];
    Some(site.rewrite(Cost::Condition, format!("set {} only if it is absent", key.text), splices.concat()))
}

/// MySQL can index only the start of one.
fn is_long_text(schema: &Schema, table: &str, column: &str) -> bool {
    let table = schema.find("public", &Name::new(table).key).map(|table| &schema.tables[table]);
    let kind = table.and_then(|table| Some(table.columns[table.column(&Name::new(column).key)?].kind.name()));
    kind.is_some_and(|kind| kind.ends_with("text") || kind.ends_with("blob"))
}

/// Only behind a test for presence: a limit of one row can be an accident of the example's data.
pub(super) fn unique_index(site: &Site<'_>) -> Option<Rewrite> {
    const PRESENCE: [&str; 8] = ["? = 0", "? > 0", "? <> 0", "? >= 1", "? is null", "? is not null", "?", "not ?"];
    let (write, read) = site.write_after_read(&["insert"])?;
    let found = read.item.binds.first()?.name();
    let is_presence =
        |test: &Piece| PRESENCE.iter().any(|form| form.replace('?', &found) == test.on_one_line().to_lowercase());
    site.earlier.iter().find(|item| matches!(&item.kind, Kind::If(test, ..) if is_presence(test)))?;
    let (mut keys, mut fixed): (Vec<_>, Vec<_>) = read.conditions().into_iter().partition(|one| one.text.contains(':'));
    if keys.is_empty() {
        (keys, fixed) = fixed.into_iter().partition(|one| equation(one).is_some());
    }
    let columns =
        keys.iter().map(|one| Some(equation(one)?.0)).collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())?;
    let only: Vec<String> = fixed.iter().map(Piece::on_one_line).collect();
    let only = if only.is_empty() { String::new() } else { format!(" where {}", only.join(" and ")) };
    let (number, store) = site.store(write.part)?;
    let schema = Schema::of(store, number).ok()?;
    let parts: Vec<String> = columns
        .iter()
        .map(|column| {
            // The longest prefix that every row format allows in utf8mb4.
            let prefix =
                if store.engine == Engine::MySql && is_long_text(&schema, &write.table, column) { "(191)" } else { "" };
            format!("{column}{prefix}")
        })
        .collect();
    let on = format!("{} ({}){only}", write.table, parts.join(", "));
    let name = format!("{}_{}", write.table, columns.join("_")).replace(['"', '`'], "");
    Some(Rewrite {
        source: Source::Tables(number),
        text: super::with_statement(store, &format!("create unique index {name} on {on}"))?,
        words: format!("add a unique index on {on}"),
        cost: Cost::UniqueIndex,
    })
}
