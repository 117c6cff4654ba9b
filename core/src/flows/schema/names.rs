//! The names that a server gives to constraints and indexes without one, so that a migration can drop them.

use super::cursor::Cursor;
use super::{Constraint, ConstraintKind, LONGEST_NAME, Name, Schema, Table};
use crate::flows::design::Engine;

const MOST_NAMESAKES: usize = 1_000;

/// As `makeObjectName` of PostgreSQL, which shortens the longer part.
fn shortened(table: &str, columns: &[String], ending: &str) -> String {
    let (mut table, mut columns) = (table.to_owned(), columns.join("_"));
    let room = LONGEST_NAME - ending.len() - 1 - usize::from(!columns.is_empty());
    while table.len() + columns.len() > room {
        let longer = if table.len() > columns.len() { &mut table } else { &mut columns };
        longer.pop();
    }
    if columns.is_empty() { format!("{table}_{ending}") } else { format!("{table}_{columns}_{ending}") }
}

/// A column or a function gives its name to a part of an index, also under a cast.
fn name_of_part(mut part: Cursor<'_>) -> String {
    while part.eat("(") {}
    let name = part.path().ok().map(|path| path.name.key);
    if part.starts_with("(") {
        part.skip();
    }
    let has_operator = part.words.iter().any(|word| word.text.starts_with(|sign| "+-*/%|<>=#~".contains(sign)));
    name.filter(|_| !has_operator).unwrap_or_else(|| "expr".to_owned())
}

impl Schema {
    /// The name of an index is unique within its schema in PostgreSQL, and within its table in MySQL.
    pub(super) fn is_taken(&self, table: usize, key: &str) -> bool {
        let has_name = |own: &Table| own.constraints.iter().any(|constraint| constraint.is_named(key));
        let table = &self.tables[table];
        match self.engine {
            Engine::MySql => has_name(table),
            Engine::PostgreSql => {
                self.tables.iter().any(|own| has_name(own) && own.path.schema() == table.path.schema())
            }
        }
    }

    /// A name that is taken gets a number.
    fn free_name(&self, table: usize, columns: &[String], ending: &str) -> Name {
        let (own, first) = (&self.tables[table].path.name.key, columns.first().cloned().unwrap_or_default());
        let candidate = |taken: usize| match (self.engine, ending, taken) {
            (Engine::PostgreSql, _, 0) => shortened(own, columns, ending),
            (Engine::PostgreSql, ..) => shortened(own, columns, &format!("{ending}{taken}")),
            (Engine::MySql, "pkey", 0) => "primary".to_owned(),
            (Engine::MySql, "fkey", _) => format!("{own}_ibfk_{}", taken + 1),
            (Engine::MySql, "check", _) => format!("{own}_chk_{}", taken + 1),
            (Engine::MySql, _, 0) => first.clone(),
            (Engine::MySql, ..) => format!("{first}_{}", taken + 1),
        };
        let is_free = |key: &String| !self.is_taken(table, key);
        Name { key: (0..MOST_NAMESAKES).map(candidate).find(is_free).unwrap_or_default(), written: String::new() }
    }

    /// From the words that list its columns.
    pub(super) fn name_of_index(&self, table: usize, mut words: Cursor<'_>, ending: &str) -> Name {
        words.until(&["("]);
        let lists = [Some(words), words.behind("include")].into_iter().filter_map(|list| list?.group().ok());
        let parts: Vec<String> = lists.flat_map(Cursor::items).map(name_of_part).collect();
        let numbered = parts.iter().enumerate().map(|(place, part)| {
            match parts[..place].iter().filter(|earlier| *earlier == part).count() {
                0 => part.clone(),
                count => format!("{part}{count}"),
            }
        });
        self.free_name(table, &numbered.collect::<Vec<_>>(), ending)
    }

    pub(super) fn name_of_constraint(&self, table: usize, constraint: &Constraint) -> Name {
        let own = &self.tables[table];
        let mut columns: Vec<String> = constraint.parts.iter().map(|part| Name::new(&part.text).key).collect();
        match constraint.kind {
            ConstraintKind::PrimaryKey => self.free_name(table, &[], "pkey"),
            ConstraintKind::ForeignKey(_) => self.free_name(table, &columns, "fkey"),
            ConstraintKind::Check => {
                columns.extend(own.columns_in(constraint).map(|column| own.columns[column].name.key.clone()));
                self.free_name(table, if columns.len() == 1 { &columns } else { &[] }, "check")
            }
            _ => self.free_name(table, &columns, "key"),
        }
    }
}
