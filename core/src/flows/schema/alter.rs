//! The actions of `alter table`.

use std::collections::BTreeSet;

use super::cursor::Cursor;
use super::table::timing;
use super::{Column, Constraint, ConstraintKind, Name, Path, Reference, Schema, Table, mentions};
use crate::flows::error::Result;
use crate::flows::syntax::Piece;

/// They change how a table is stored or replicated. A trigger or policy counts even while it is disabled.
const WITHOUT_EFFECT: [&str; 18] = [
    "owner to",
    "enable",
    "disable",
    "force",
    "no force",
    "validate",
    "replica identity",
    "cluster on",
    "set (",
    "reset (",
    "set tablespace",
    "set without",
    "set logged",
    "algorithm",
    "lock",
    "auto_increment",
    "comment",
    "row_format",
];

fn rename_in(expression: &mut Piece, old: &Name, new: &Name) {
    for bytes in mentions(expression, old).into_iter().rev() {
        expression.text.replace_range(bytes, &new.written);
    }
}

/// The column beside the value at this offset: the last before it, unless an operator follows the value.
fn compared_column<'a>(expression: &Piece, value: usize, columns: &'a [Column]) -> Option<&'a Column> {
    let rest = expression.text[value + 1..].split_once('\'')?.1;
    let is_on_left = rest.trim_start().starts_with(['=', '<', '>', '!']);
    let named =
        columns.iter().flat_map(|own| mentions(expression, &own.name).into_iter().map(move |at| (at.start, own)));
    named.min_by_key(|(at, _)| ((*at < value) == is_on_left, at.abs_diff(value))).map(|(_, own)| own)
}

impl Constraint {
    fn is_reference(&self) -> bool {
        matches!(self.kind, ConstraintKind::ForeignKey(_))
    }
}

impl Table {
    pub(super) fn known_column(&self, words: &mut Cursor<'_>) -> Result<usize> {
        let (at, name) = (words.at(), words.name()?);
        self.column(&name.key)
            .ok_or_else(|| at.unknown("column", &name.key, self.columns.iter().map(|own| own.name.key.as_str())))
    }

    pub(super) fn known_constraint(&self, words: &mut Cursor<'_>) -> Result<usize> {
        let (at, name) = (words.at(), words.name()?);
        // In MySQL a foreign key shares its name with its index.
        let named = self.constraints.iter().enumerate().filter(|(_, own)| own.is_named(&name.key));
        let found = named.max_by_key(|(_, own)| own.is_reference()).map(|(place, _)| place);
        found.ok_or_else(|| {
            at.unknown("constraint", &name.key, self.constraints.iter().map(|own| own.name.key.as_str()))
        })
    }

    pub(super) fn rename_constraint(&mut self, old: &Name, new: &Name) {
        let named = self.constraints.iter_mut().filter(|own| own.is_named(&old.key));
        if let Some(constraint) = named.min_by_key(|own| own.is_reference()) {
            constraint.name = new.clone();
        }
    }

    pub(super) fn drop_index(&mut self, name: &Name) {
        self.constraints.retain(|own| own.is_reference() || !own.is_named(&name.key));
    }
}

impl Schema {
    pub(super) fn alter_table(&mut self, table: usize, mut words: Cursor<'_>) -> Result<()> {
        match words.eat_any(&[
            "add",
            "drop",
            "alter constraint",
            "alter",
            "rename",
            "modify",
            "change",
            "set schema",
            "attach partition",
        ]) {
            Some("add") => {
                words.eat("column");
                let exists = words.eat("if not exists") && self.tables[table].known_column(&mut { words }).is_ok();
                if exists { Ok(()) } else { self.add(table, words) }
            }
            Some("drop") => self.drop_part(table, words).map(|()| self.cascade(words)),
            Some("alter constraint") => {
                let constraint = self.tables[table].known_constraint(&mut words)?;
                if let ConstraintKind::ForeignKey(reference) = &mut self.tables[table].constraints[constraint].kind {
                    reference.is_deferred = timing(&mut words).contains(&"initially deferred");
                }
                Ok(())
            }
            Some("alter") => self.alter_column(table, words),
            Some("rename") => self.rename_part(table, words),
            Some("set schema") => words.name().map(|schema| {
                self.rename_table(table, Path { schema: Some(schema), ..self.tables[table].path.clone() });
            }),
            Some("attach partition") => {
                let (at, partition) = (words.at(), self.known(&mut words)?);
                let repair = format!("name its table, {}", self.title(table));
                self.change(partition, |_| Err(at.error("a single partition is not modelled", repair)));
                Ok(())
            }
            Some(verb) => {
                words.eat("column");
                let column = self.tables[table].known_column(&mut { words })?;
                if verb == "change" {
                    words.skip();
                    self.rename_column(table, column, &{ words }.name()?);
                }
                self.tables[table].columns.remove(column);
                self.add_column(table, column, words)
            }
            None if words.starts_with_any(&WITHOUT_EFFECT) => Ok(()),
            None => Err(words.not_modelled()),
        }
    }

    fn drop_part(&mut self, table: usize, mut words: Cursor<'_>) -> Result<()> {
        let (engine, table) = (self.engine, &mut self.tables[table]);
        let kind = words.eat_any(&["constraint", "foreign key", "check", "index", "key", "primary key", "column"]);
        let may_be_missing = words.eat("if exists");
        let dropped = match kind {
            Some("primary key") => {
                table.constraints.retain(|own| !matches!(own.kind, ConstraintKind::PrimaryKey));
                Ok(())
            }
            Some("index" | "key") => words.name().map(|name| table.drop_index(&name)),
            Some("column") | None => table.known_column(&mut words).map(|column| {
                let name = table.columns.remove(column).name;
                // MySQL keeps the other columns of an index.
                for own in table
                    .constraints
                    .iter_mut()
                    .filter(|own| engine == crate::flows::design::Engine::MySql && own.parts.len() > 1)
                {
                    own.parts.retain(|part| mentions(part, &name).is_empty());
                }
                table.constraints.retain(|own| {
                    !own.mentions(&name) && own.included.iter().all(|part| mentions(part, &name).is_empty())
                });
            }),
            Some(_) => table.known_constraint(&mut words).map(|constraint| drop(table.constraints.remove(constraint))),
        };
        if may_be_missing { Ok(()) } else { dropped }
    }

    fn alter_column(&mut self, table: usize, mut words: Cursor<'_>) -> Result<()> {
        words.eat("column");
        let column = self.tables[table].known_column(&mut words)?;
        let kind = words.eat_any(&["type", "set data type"]).map(|_| self.column_type(&mut words)).transpose()?;
        let column = &mut self.tables[table].columns[column];
        if let Some(kind) = kind {
            (column.kind, column.labels) = kind;
            column.collation = words.eat("collate").then(|| words.path()).transpose()?.map(|path| path.name.key);
        } else if let Some(action) = words.eat_any(&["set not null", "drop not null"]) {
            column.is_required = action == "set not null";
        } else if words.eat_any(&["set default", "drop default"]).is_some() {
            column.set_default(words);
        } else if let Some(action) = words.eat_any(&["add generated", "drop identity"]) {
            column.is_serial = action == "add generated";
        } else if !words.starts_with_any(&[
            "set statistics",
            "set storage",
            "set compression",
            "set generated",
            "set (",
            "reset (",
            "restart",
        ]) {
            return Err(words.not_modelled());
        }
        Ok(())
    }

    fn rename_part(&mut self, table: usize, mut words: Cursor<'_>) -> Result<()> {
        let new_name = |words: Cursor<'_>| words.behind("to").ok_or_else(|| words.expected("`to`"))?.name();
        match words.eat_any(&["to", "as", "constraint", "index", "key", "column"]) {
            Some("to" | "as") => self.rename_table(table, words.path()?),
            None if words.words.len() == 1 => self.rename_table(table, words.path()?),
            Some("column") | None => {
                self.rename_column(table, self.tables[table].known_column(&mut words)?, &new_name(words)?);
            }
            Some(_) => self.tables[table].rename_constraint(&words.name()?, &new_name(words)?),
        }
        Ok(())
    }

    /// A `drop` that ends in `cascade` takes the foreign keys along that have lost the key of their parent.
    pub(super) fn cascade(&mut self, words: Cursor<'_>) {
        if !words.words.last().is_some_and(|last| last.is("cascade")) {
            return;
        }
        for child in 0..self.tables.len() {
            while let Some(place) = self.tables[child].constraints.iter().position(|own| self.lacks_parent_key(own)) {
                self.tables[child].constraints.remove(place);
            }
        }
    }

    fn lacks_parent_key(&self, constraint: &Constraint) -> bool {
        let ConstraintKind::ForeignKey(Reference { parent, columns, .. }) = &constraint.kind else { return false };
        let names = |parts: &[Piece]| parts.iter().map(|part| Name::new(&part.text).key).collect::<BTreeSet<_>>();
        let is_key = |own: &Constraint| match own.kind {
            ConstraintKind::PrimaryKey if columns.is_empty() => true,
            ConstraintKind::PrimaryKey | ConstraintKind::Unique => names(&own.parts) == names(columns),
            _ => false,
        };
        self.find_path(parent).is_some_and(|parent| !self.tables[parent].constraints.iter().any(is_key))
    }

    /// Defaults, checks and indexes hold the value of an enum, whatever its label.
    pub(super) fn rename_label(&mut self, labels: usize, [old, new]: [&str; 2]) {
        let [old, new] = [old, new].map(|label| format!("'{}'", label.replace('\'', "''")));
        for Table { columns, constraints, .. } in &mut self.tables {
            for default in columns.iter_mut().filter(|own| own.labels == Some(labels)).flat_map(|own| &mut own.default)
            {
                default.text = default.text.replace(&old, &new);
            }
            for expression in constraints.iter_mut().flat_map(|own| own.parts.iter_mut().chain(&mut own.condition)) {
                let places: Vec<usize> = expression.text.rmatch_indices(&old).map(|(place, _)| place).collect();
                for place in places {
                    if compared_column(expression, place, columns).is_some_and(|own| own.labels == Some(labels)) {
                        expression.text.replace_range(place..place + old.len(), &new);
                    }
                }
            }
        }
    }

    /// The foreign keys that point to a table, by the indexes of their table and constraint.
    pub(super) fn references_to(&self, parent: usize) -> Vec<(usize, usize)> {
        let mut all = Vec::new();
        for (child, table) in self.tables.iter().enumerate() {
            for (place, own) in table.constraints.iter().enumerate() {
                if matches!(&own.kind, ConstraintKind::ForeignKey(reference) if self.find_path(&reference.parent) == Some(parent))
                {
                    all.push((child, place));
                }
            }
        }
        all
    }

    fn change_references_to(&mut self, parent: usize, change: impl Fn(&mut Reference)) {
        for (child, place) in self.references_to(parent) {
            if let ConstraintKind::ForeignKey(reference) = &mut self.tables[child].constraints[place].kind {
                change(reference);
            }
        }
    }

    pub(super) fn rename_table(&mut self, table: usize, new: Path) {
        let path = Path { schema: new.schema.or_else(|| self.tables[table].path.schema.clone()), name: new.name };
        self.change_references_to(table, |reference| reference.parent = path.clone());
        self.unlist(table);
        self.by_name.entry(path.name.key.clone()).or_default().push(table);
        self.tables[table].path = path;
    }

    fn rename_column(&mut self, table: usize, column: usize, new: &Name) {
        let Table { columns, constraints, .. } = &mut self.tables[table];
        let old = std::mem::replace(&mut columns[column].name, new.clone());
        let of_constraints = constraints
            .iter_mut()
            .flat_map(|own| own.parts.iter_mut().chain(&mut own.included).chain(&mut own.condition));
        for expression in of_constraints.chain(columns.iter_mut().flat_map(|own| &mut own.generated)) {
            rename_in(expression, &old, new);
        }
        self.change_references_to(table, |reference| {
            reference.columns.iter_mut().for_each(|own| rename_in(own, &old, new));
        });
    }
}
