//! Edits that take the time of the step in place of the start of its transaction.

use super::clauses::Clauses;
use super::{Cost, Rewrite, Site, replacement};
use crate::design::Engine;
use crate::error::Source;
use crate::schema::{Name, Schema};
use crate::syntax::Piece;

/// The words that give the start of the transaction, each with its replacement.
fn start_times(text: &Piece) -> impl Iterator<Item = (Piece, &'static str)> {
    text.identifiers().into_iter().filter_map(|word| match &*word.name() {
        "now" => Some((word, "clock_timestamp")),
        "current_timestamp" => Some((word, "clock_timestamp()")),
        _ => None,
    })
}

pub(super) fn in_step(site: &Site<'_>) -> Option<Rewrite> {
    let request = site.item.request().filter(|_| site.is_in_transaction())?;
    site.store(&request.part).filter(|(_, store)| store.engine == Engine::PostgreSql)?;
    let splices: Vec<_> = start_times(&request.text).map(|(old, new)| replacement(&old, new)).collect();
    let words = "use clock_timestamp(), since now() is the start of the transaction".to_owned();
    (!splices.is_empty()).then(|| site.rewrite(Cost::InPlace, words, splices))
}

pub(super) fn in_default(site: &Site<'_>) -> Option<Rewrite> {
    let insert = Clauses::of(site.item, &["insert"]).filter(|_| site.is_in_transaction())?;
    let (number, store) = site.store(insert.part).filter(|(_, store)| store.engine == Engine::PostgreSql)?;
    let schema = Schema::of(store, number).ok()?;
    let table = &schema.tables[schema.find("public", &Name::new(&insert.table).key)?];
    let column =
        &table.columns.iter().find(|own| own.default.iter().any(|value| start_times(value).next().is_some()))?.name;
    let change = format!("alter table {} alter {} set default clock_timestamp()", table.path.written(), column.written);
    let words = format!(
        "let {}.{} default to clock_timestamp(), since now() is the start of the transaction",
        insert.table, column.key
    );
    Some(Rewrite {
        source: Source::Tables(number),
        text: super::with_statement(store, &change)?,
        words,
        cost: Cost::Default,
    })
}
