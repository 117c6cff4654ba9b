//! The commands and queries of products that answer a question. dsbench runs none of them.

use std::borrow::Cow;

use serde::Serialize;

use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;

#[derive(Debug, Clone, PartialEq, Serialize)]
#[expect(clippy::struct_field_names, reason = "the fields are keys of JSON")]
pub(crate) struct Command {
    pub product: &'static str,
    pub command: Cow<'static, str>,
    pub look_for: Cow<'static, str>,
}

/// The product of the commands that work everywhere.
const ANY: &str = "any";

/// Other names of products.
const ALIASES: [(&str, &str); 6] = [
    ("eks", "kubernetes"),
    ("gke", "kubernetes"),
    ("aks", "kubernetes"),
    ("k8s", "kubernetes"),
    ("pod", "kubernetes"),
    ("pods", "kubernetes"),
];

/// Each with the ids that it is for.
pub(super) fn all() -> impl Iterator<Item = (&'static str, Command)> {
    include_str!("table/commands.tsv").lines().filter_map(|line| {
        let mut cells = line.split('\t');
        let (ids, product) = (cells.next()?, cells.next()?);
        Some((ids, Command { product, command: cells.next()?.into(), look_for: cells.next()?.into() }))
    })
}

/// The products that have commands.
pub(crate) fn products() -> Vec<&'static str> {
    let all: indexmap::IndexSet<_> = all().map(|(_, one)| one.product).filter(|product| *product != ANY).collect();
    all.into_iter().collect_vec()
}

/// A product by any of its names.
pub(crate) fn product(name: &str) -> Option<&'static str> {
    let name = ALIASES.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(name)).map_or(name, |(_, own)| own);
    let engine = |name: &str| {
        let store = StoreProduct::named(name)?;
        Some(store.engine().unwrap_or(store).title())
    };
    let title = |name: &str| StoreProduct::named(name).map(StoreProduct::title);
    let is_related = |own: &&str| engine(name).is_some_and(|title| engine(own) == Some(title));
    products()
        .into_iter()
        .find(|own| own.eq_ignore_ascii_case(name) || title(own).is_some_and(|own| title(name) == Some(own)))
        .or_else(|| products().into_iter().find(is_related))
}

pub(super) fn find(id: &str, products: &[&str]) -> Vec<Command> {
    let fits = |(ids, one): &(&str, Command)| {
        ids.split(' ').any(|own| own == id) && (one.product == ANY || products.contains(&one.product))
    };
    all().filter(fits).map(|(_, one)| one).collect_vec()
}
