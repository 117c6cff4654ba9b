//! The effect of each kind of statement on a schema.

use super::cursor::Cursor;
use super::{ConstraintKind, Enum, Name, Path, Routine, Schema, Table};
use crate::flows::error::{Position, Result};

/// They define nothing that a step can notice.
const WITHOUT_EFFECT: [&str; 17] = [
    "set", "reset", "select", "comment", "grant", "revoke", "begin", "start", "commit", "end", "lock", "unlock", "use",
    "analyze", "vacuum", "refresh", "security",
];
pub(super) const WRITES: [&str; 3] = ["insert", "update", "delete"];
const OBJECTS: [&str; 7] = ["table", "index", "type", "view", "trigger", "rule", "policy"];
const OTHER_OBJECTS: [&str; 27] = [
    "sequence",
    "function",
    "procedure",
    "extension",
    "schema",
    "database",
    "domain",
    "aggregate",
    "operator",
    "cast",
    "collation",
    "text",
    "statistics",
    "publication",
    "subscription",
    "server",
    "data",
    "role",
    "user",
    "event",
    "default",
    "language",
    "tablespace",
    "access",
    "conversion",
    "transform",
    "large",
];

/// Reads up to the kind of object; `None` for one that no table depends on.
fn object<'a>(words: &mut Cursor<'a>) -> Result<(Cursor<'a>, Option<&'static str>)> {
    let start = *words;
    let modifiers = words.until(&[&OBJECTS[..], &OTHER_OBJECTS].concat());
    if words.is_empty() {
        return Err(start.expected("`table`, `index` or another kind of object"));
    }
    let kind = words.eat_any(&OBJECTS);
    words.eat("concurrently");
    Ok((modifiers, kind))
}

impl Schema {
    pub(super) fn statement(&mut self, mut words: Cursor<'_>) -> Result<()> {
        let whole = words;
        if words.starts_with_any(&["set", "alter database", "alter role"])
            && whole.piece().text.to_lowercase().contains("isolation")
        {
            return Err(whole.at().error(
                "a default isolation level is not modelled",
                "name the level in each block: `transaction db serializable:`",
            ));
        }
        match words.eat_any(&["create", "alter", "drop", "rename table", "do", "copy"]) {
            Some("create") => self.create(words),
            Some("alter") => self.alter(words),
            Some("drop") => self.drop(words),
            Some("rename table") => words.items().try_for_each(|mut pair| {
                let table = self.known(&mut pair)?;
                pair.eat("to");
                pair.path().map(|path| self.rename_table(table, path))
            }),
            Some("do") => self.do_block(words),
            Some(_) => {
                let table = self.known(&mut words)?;
                self.change(table, |_| {
                    Err(whole.at().error("`copy` is not modelled", "give the first rows with `insert`"))
                });
                Ok(())
            }
            None if words.starts_with_any(&WITHOUT_EFFECT) => Ok(()),
            None => self.write(words),
        }
    }

    pub(super) fn known(&self, words: &mut Cursor<'_>) -> Result<usize> {
        words.eat("only");
        let (at, path) = (words.at(), words.path()?);
        self.find_path(&path).ok_or_else(|| {
            at.unknown("table", &path.name.key, self.existing().map(|(_, table)| table.path.name.key.as_str()))
        })
    }

    /// The table keeps the first error, for a step that reaches it.
    pub(super) fn change(&mut self, table: usize, apply: impl FnOnce(&mut Self) -> Result<()>) {
        if let Err(error) = apply(self) {
            self.tables[table].error.get_or_insert(error);
        }
    }

    /// A migration of data does nothing while its tables are empty.
    fn write(&mut self, whole: Cursor<'_>) -> Result<()> {
        const VERBS: [&str; 6] = ["insert", "replace", "update", "delete", "truncate", "merge"];
        let mut words = whole;
        if words.eat("with") {
            words.until(&VERBS);
        }
        let verb = words.eat_any(&VERBS).ok_or_else(|| whole.expected("an SQL statement"))?;
        let sources = whole.words.windows(2).enumerate().filter(|(_, pair)| pair[0].is("from"));
        let mut sources = sources.filter_map(|(place, _)| {
            let mut rest = whole;
            rest.take(place + 1);
            self.find_path(&rest.path().ok()?)
        });
        let copies_nothing =
            words.behind("from").is_some() && sources.next().is_some_and(|table| !self.tables[table].has_rows);
        while words.eat_any(&["ignore", "into", "from", "table"]).is_some() {}
        let table = match self.known(&mut words) {
            found if matches!(verb, "insert" | "replace") => Some(found?).filter(|_| !copies_nothing),
            found => found.ok().filter(|&table| self.tables[table].has_rows),
        };
        if let Some(table) = table {
            self.tables[table].has_rows = true;
            self.rows.push((table, whole.piece()));
        }
        Ok(())
    }

    pub(super) fn add_table(&mut self, path: Path, at: Position) -> usize {
        self.by_name.entry(path.name.key.clone()).or_default().push(self.tables.len());
        self.tables.push(Table {
            path,
            at,
            columns: Vec::new(),
            constraints: Vec::new(),
            options: String::new(),
            routines: Vec::new(),
            has_rows: false,
            error: None,
        });
        self.tables.len() - 1
    }

    pub(super) fn unlist(&mut self, table: usize) {
        if let Some(namesakes) = self.by_name.get_mut(&self.tables[table].path.name.key) {
            namesakes.retain(|&own| own != table);
        }
    }

    fn create(&mut self, mut words: Cursor<'_>) -> Result<()> {
        let (modifiers, Some(kind)) = object(&mut words)? else { return Ok(()) };
        let (may_exist, at) = (words.eat("if not exists") || modifiers.starts_with("or replace"), words.at());
        if kind == "index" {
            let name = (!words.starts_with("on")).then(|| words.name()).transpose()?;
            let mut words = words.behind("on").ok_or_else(|| words.expected("`on`"))?;
            let table = self.known(&mut words)?;
            let kind = if modifiers.starts_with("unique") { ConstraintKind::Unique } else { ConstraintKind::Index };
            let is_skipped = may_exist && name.as_ref().is_some_and(|name| self.is_taken(table, &name.key));
            if !(modifiers.starts_with_any(&["fulltext", "spatial"]) || is_skipped) {
                let name = name.unwrap_or_else(|| self.name_of_index(table, words, "idx"));
                self.change(table, |own| own.index(table, Some(name), kind, words));
            }
            return Ok(());
        }
        let path = words.path()?;
        match kind {
            "type" if words.eat("as enum") && !self.enums.iter().any(|own| own.has_path(&path)) => {
                let labels = words.group()?.items().map(|mut label| label.quoted()).collect::<Result<_>>()?;
                self.enums.push(Enum { path: Some(path), labels });
            }
            "type" => {}
            "table" | "view" => {
                match self.find_path(&path).filter(|&own| self.tables[own].path.schema() == path.schema()) {
                    Some(_) if may_exist => {}
                    Some(table) => self.change(table, |_| {
                        Err(at.error(format!("{} is defined twice", path.name.key), "keep one definition"))
                    }),
                    None => {
                        let (name, table) = (path.name.key.clone(), self.add_table(path, at));
                        self.change(table, |own| match kind {
                            "view" => {
                                Err(at.error(format!("the view {name} is not modelled"), "write its query in the step"))
                            }
                            _ if modifiers.is_empty() => own.define(table, words),
                            _ => Err(at.not_modelled(&format!("the {} table {name}", modifiers.piece().name()))),
                        });
                    }
                }
            }
            _ => {
                let events = words.until(&[if kind == "rule" { "to" } else { "on" }]);
                words.skip();
                let named = WRITES.into_iter().filter(|verb| kind == "policy" || events.behind(verb).is_some());
                let verbs = named.chain((kind == "policy").then_some("select")).collect();
                let table = self.known(&mut words)?;
                self.tables[table].routines.push(Routine { title: title(kind, &path.name), verbs });
            }
        }
        Ok(())
    }

    fn alter(&mut self, mut words: Cursor<'_>) -> Result<()> {
        let (_, Some(kind)) = object(&mut words)? else { return Ok(()) };
        let may_be_missing = words.eat("if exists");
        match kind {
            // Dumps also give the owner of a sequence in this way.
            "table" if words.behind("owner to").is_some() && words.behind(",").is_none() => {}
            "table" => match self.known(&mut words) {
                Ok(table) => words.items().for_each(|action| self.change(table, |own| own.alter_table(table, action))),
                Err(_) if may_be_missing || words.starts_with("rename to") => {}
                Err(error) => return Err(error),
            },
            "type" => {
                if let Some(own) = self.find_enum(&words.path()?.name.key) {
                    self.enums[own].alter(words)?;
                    if words.eat("rename value") {
                        let old = words.quoted()?;
                        words.eat("to");
                        self.rename_label(own, [&old, &words.quoted()?]);
                    }
                }
            }
            "index" => {
                let old = words.path()?;
                if words.eat("rename to") {
                    let new = words.name()?;
                    let tables = self.tables.iter_mut().filter(|table| table.path.may_share_schema(&old));
                    tables.for_each(|table| table.rename_constraint(&old.name, &new));
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn drop(&mut self, mut words: Cursor<'_>) -> Result<()> {
        let (_, Some(kind)) = object(&mut words)? else { return Ok(()) };
        words.eat("if exists");
        for mut item in words.items() {
            let path = item.path()?;
            let on = item.eat("on").then(|| item.path()).transpose()?.map(|on| self.find_path(&on));
            let tables =
                self.tables.iter_mut().enumerate().filter(|(number, _)| on.is_none_or(|on| on == Some(*number)));
            match kind {
                "type" => self.enums.iter_mut().filter(|own| own.has_path(&path)).for_each(|own| own.path = None),
                "table" | "view" => self.drop_table(&path),
                "index" => tables
                    .filter(|(_, table)| table.path.may_share_schema(&path))
                    .for_each(|(_, table)| table.drop_index(&path.name)),
                _ => tables.for_each(|(_, table)| table.routines.retain(|own| own.title != title(kind, &path.name))),
            }
        }
        self.cascade(words);
        Ok(())
    }

    fn drop_table(&mut self, path: &Path) {
        if let Some(table) = self.find_path(path) {
            for (child, constraint) in self.references_to(table).into_iter().rev() {
                self.tables[child].constraints.remove(constraint);
            }
            self.tables[table].constraints.clear();
            self.unlist(table);
        }
    }
}

fn title(kind: &str, name: &Name) -> String {
    format!("the {kind} {}", name.key)
}

impl Enum {
    fn has_path(&self, path: &Path) -> bool {
        self.path.as_ref().is_some_and(|own| own.name.key == path.name.key && own.schema() == path.schema())
    }

    fn alter(&mut self, mut words: Cursor<'_>) -> Result<()> {
        let place = |words: &mut Cursor<'_>| {
            let (at, label) = (words.at(), words.quoted()?);
            self.labels
                .iter()
                .position(|own| *own == label)
                .ok_or_else(|| at.unknown("label", &label, self.labels.iter().map(String::as_str)))
        };
        if words.eat_any(&["add value if not exists", "add value"]).is_some() {
            let label = words.quoted()?;
            let place = match words.eat_any(&["before", "after"]) {
                Some(side) => place(&mut words)? + usize::from(side == "after"),
                None => self.labels.len(),
            };
            if !self.labels.contains(&label) {
                self.labels.insert(place, label);
            }
        } else if words.eat("rename value") {
            let place = place(&mut words)?;
            words.eat("to");
            self.labels[place] = words.quoted()?;
        } else if let Some(path) = self.path.as_mut().filter(|_| words.eat("rename to")) {
            path.name = words.name()?;
        }
        Ok(())
    }
}
