//! Edits of transactions, locks and the order of steps.

use super::clauses::Clauses;
use super::{Cost, Rewrite, Site, Splice, insertion};
use crate::design::{Engine, Level};
use crate::schema::{Name, Schema};
use crate::syntax::{Form, Item, Kind, Piece, flatten};

const WRITES: [&str; 3] = ["insert", "update", "delete"];

fn inside(item: &Item) -> Vec<&Item> {
    flatten(std::slice::from_ref(item))
}

/// `stripe: charge`, `db: update orders`.
fn summary(item: &Item) -> String {
    let table = Clauses::of(item, &[&WRITES[..], &["select"]].concat()).map(|sql| format!(" {}", sql.table));
    item.request().map_or_else(
        || item.line.on_one_line().trim_end_matches(':').to_owned(),
        |request| format!("{}: {}{}", request.part.text, request.verb(), table.unwrap_or_default()),
    )
}

/// Whether `user` names a variable that `source` sets.
fn depends(user: &Item, source: &Item) -> bool {
    let set: Vec<String> = inside(source).iter().flat_map(|item| &item.binds).map(Piece::name).collect();
    inside(user).iter().flat_map(|item| item.line.identifiers()).any(|name| set.contains(&name.name()))
}

impl Site<'_> {
    /// Puts the step and those up to the last write of its block into a transaction.
    fn wrapped(&self, part: &Piece) -> Option<Vec<Splice>> {
        let is_write = |item: &&Item| {
            item.line != self.item.line && Clauses::of(item, &WRITES).is_some_and(|sql| sql.part.name() == part.name())
        };
        let last = std::iter::once(self.item).chain(self.rest).rfind(|item| inside(item).iter().any(is_write))?;
        let (start, end) = (self.lines(self.item).start, self.lines(last).end);
        let head = insertion(start, format!("{}transaction {}:\n  ", self.indent(self.item), part.text));
        Some(
            self.steps()[start..end]
                .match_indices('\n')
                .map(|(i, _)| insertion(start + i + 1, "  "))
                .chain([head])
                .collect(),
        )
    }
}

pub(super) fn leader_read(site: &Site<'_>) -> Option<Rewrite> {
    let request = site.item.request().filter(|request| request.at_replica)?;
    let words = format!("read from the leader of {}", request.part.text);
    Some(site.rewrite(Cost::LeaderRead, words, vec![(request.part.end()..request.text.at.offset, ": ".to_owned())]))
}

pub(super) fn row_lock(site: &Site<'_>) -> Option<Rewrite> {
    let read = Clauses::of(site.item, &["select"]).filter(|read| read.behind("for").is_none())?;
    let (lock, words) = (vec![insertion(read.end(), " for update")], format!("read {} with `for update`", read.table));
    Some(if site.is_in_transaction() {
        site.rewrite(Cost::RowLock, words, lock)
    } else {
        site.rewrite(Cost::Transaction, words + " in a transaction", [lock, site.wrapped(read.part)?].concat())
    })
}

pub(super) fn transaction(site: &Site<'_>) -> Option<Rewrite> {
    let part = &site.item.request().filter(|_| !site.is_in_transaction())?.part;
    let words = format!("begin a transaction before \"{}\"", summary(site.item));
    Some(site.rewrite(Cost::Transaction, words, site.wrapped(part)?))
}

pub(super) fn level(site: &Site<'_>, higher: Level) -> Option<Rewrite> {
    let Kind::Transaction { store, level, .. } = &site.item.kind else { return None };
    (level.unwrap_or(site.store(store)?.1.default_level) < higher).then(|| {
        let words =
            format!("use the level {}, at which a conflict fails the transaction and needs a retry", higher.words());
        site.rewrite(Cost::Level, words, vec![(store.end()..site.item.line.end(), format!(" {}:", higher.words()))])
    })
}

pub(super) fn behind_commit(site: &Site<'_>) -> Option<Rewrite> {
    let parent = site.parents.last()?;
    let (Kind::Transaction { store, .. }, Kind::Request(request)) = (&parent.kind, &site.item.kind) else {
        return None;
    };
    (store.name() != request.part.name() && !site.rest.iter().any(|later| depends(later, site.item))).then(|| {
        let lines = site.lines(site.item);
        let moved = format!("\n{}{}", site.indent(parent), &site.steps()[site.item.line.at.offset..lines.end]);
        let words = format!("move \"{}\" behind the commit", summary(site.item));
        site.rewrite(
            Cost::BehindCommit,
            words,
            vec![(lines.start - 1..lines.end, String::new()), insertion(site.lines(parent).end, moved)],
        )
    })
}

pub(super) fn swap(site: &Site<'_>) -> Option<Rewrite> {
    let (first, second) = (site.item, site.rest.first()?);
    let can_move = |item: &Item| {
        matches!(item.kind, Kind::Request(_) | Kind::Transaction { .. })
            || matches!(&item.kind, Kind::Assign(value) if value.text.contains("now("))
    };
    (can_move(first) && can_move(second) && !depends(second, first) && !depends(first, second)).then(|| {
        let is_effect = first.request().is_some_and(|request| matches!(request.form, Form::Named { .. }));
        let risk = if is_effect { ", although a crash between them then leaves the second undone" } else { "" };
        let words = format!("put \"{}\" before \"{}\"{risk}", summary(second), summary(first));
        let text = |item| site.steps()[site.lines(item)].to_owned();
        site.rewrite(Cost::Swap, words, vec![(site.lines(first), text(second)), (site.lines(second), text(first))])
    })
}

/// Behind the insert of a child, `for update` of its parent would deadlock on the lock of the foreign key.
pub(super) fn lock_beside_foreign_key(site: &Site<'_>) -> Option<Rewrite> {
    let read =
        Clauses::of(site.item, &["select"]).filter(|read| site.is_in_transaction() && read.behind("for").is_none())?;
    let (number, store) = site.store(read.part).filter(|(_, store)| store.engine == Engine::PostgreSql)?;
    let (schema, parent) = (Schema::of(store, number).ok()?, Name::new(&read.table).key);
    let mut children = site
        .earlier
        .iter()
        .filter_map(|item| schema.find("public", &Name::new(&Clauses::of(item, &["insert"])?.table).key));
    children.find(|&child| schema.tables[child].references().any(|(_, own)| own.parent.name.key == parent))?;
    let words = format!("read {} with `for no key update`", read.table);
    Some(site.rewrite(Cost::RowLock, words, vec![insertion(read.end(), " for no key update")]))
}

/// A write that picks its rows in a subquery with `limit` claims them only if that locks.
pub(super) fn claim_lock(site: &Site<'_>) -> Option<Rewrite> {
    let text = &site.item.request().filter(|request| request.is_write())?.text;
    let words = text.identifiers();
    let count = &words.windows(2).find(|pair| pair[0].name() == "limit")?[1];
    text.slice(count.end() - text.at.offset..text.text.len()).behind(")")?;
    let words = "pick the rows with `for update skip locked`".to_owned();
    Some(site.rewrite(Cost::RowLock, words, vec![insertion(count.end(), " for update skip locked")]))
}

/// A locking clause behind a `with` query locks none of its rows.
pub(super) fn lock_inside_with(site: &Site<'_>) -> Option<Rewrite> {
    let text = &site.item.request().filter(|request| request.verb() == "with")?.text;
    let (queries, _) = text.around("select")?;
    let (statement, lock) = text.around("for")?;
    if !queries.text.trim_end().ends_with(')') {
        return None;
    }
    let bracket = queries.at.offset + queries.text.trim_end().len() - 1;
    let outside = statement.at.offset + statement.text.trim_end().len()..text.end();
    let clause = format!(" for {}", lock.text.trim().trim_end_matches(';'));
    let words = "move the locking clause into the `with` query".to_owned();
    Some(site.rewrite(Cost::RowLock, words, vec![insertion(bracket, clause), (outside, String::new())]))
}
